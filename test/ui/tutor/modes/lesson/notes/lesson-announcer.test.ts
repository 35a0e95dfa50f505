import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { POLICIES } from '../../../../../../src/ui/tutor/core/policy.ts';
import { LessonAnnouncer } from '../../../../../../src/ui/tutor/modes/lesson/notes/lesson-announcer.ts';
import { createScrollback } from '../../../../../../src/ui/tutor/prompt/shell/scrollback.ts';
import { fakeLesson } from '../../../../ink/fake-cluster.ts';
import { inMode } from '../in-mode.ts';
import { remarked } from '../remarks.ts';

interface Setting {
  readonly view?: object;
  readonly project?: readonly object[];
  readonly explained?: readonly string[];
  readonly policy?: object;
}

/** `after` returns what the announcer does when the lesson has these fields. */
function announcing({ view = {}, project, explained = [], policy = POLICIES.lesson }: Setting = {}) {
  const log: string[] = [];
  let lesson = fakeLesson;
  const shell = {
    terminal: { scrollback: createScrollback() },
    tell: (...notes: { key?: string; tone: string }[]) => log.push(...notes.map(({ key, tone }) => key ?? tone)),
    takeBack: (key: string) => log.push(`take back ${key}`),
  };
  const state = { language: 'en' };
  const host = {
    progress: () => ({ explained: () => explained, keepExplained: (id: string) => log.push(`keep ${id}`) }),
    run: () => ({
      extension: project && { takeNotes: () => project },
    }),
    shell: () => shell,
    longOutput: {
      reply: () => log.push('reply'),
      makeRoom: () => log.push('room'),
      showPicture: () => log.push('picture'),
    },
  };
  const announcer = new LessonAnnouncer(
    { state, model: () => ({ lesson, policy, state }) } as never,
    host as never,
    view,
  );
  async function after(fields: object, isNewStep = false) {
    lesson = { ...fakeLesson, ...(project && inMode('project')), hints: [], changeLog: [], ...fields };
    announcer.announce(isNewStep);
    await setImmediate();
    return log.splice(0);
  }
  return { after, announcer };
}

test('a note is printed once, and only a remark is taken back when its cause is gone', async () => {
  const { after } = announcing();
  const notes = { hints: ['a'], ...remarked('aside', 'b') };
  expect([await after(notes), await after(notes), await after({}), await after(notes, true)]).toEqual([
    ['hint a', 'remark b', 'room'],
    [],
    ['take back remark b'],
    ['remark b'],
  ]);
});

test('a reply is not printed again, and a talk prints nothing', async () => {
  const { after, announcer } = announcing();
  await after({});
  announcer.reply({ key: 'hint a', tone: 'hint', markdown: '' });
  expect(await after({ hints: ['a'] })).toEqual(['reply']);
  expect(await announcing({ policy: POLICIES.talk }).after({ hints: ['a'] })).toEqual([]);
});

test('the recent changes are printed unless they have a page', async () => {
  const printed = (view: object) => announcing({ view }).after({ changeLog: ['one'] }, true);
  expect([await printed({}), await printed({ hasPageOfChanges: true })]).toEqual([['changes'], []]);
});

test('a verdict that was shown before this visit is left out', async () => {
  const verdicts = [1, 2, undefined].map((shownAt, step) => ({ step, shownAt, chosen: 'a', answer: 'b', seen: '' }));
  const { after } = announcing();
  await after({ stepIndex: 2 });
  expect(await after({ stepIndex: 3, verdicts }, true)).toEqual(['verdict 1 a b', 'verdict 2 a b']);
});

test.each<[object[], object, boolean, string[]]>([
  [[], {}, false, []],
  [[{ key: 'failed' }], {}, false, ['failed', 'room']],
  [[{ key: 'failed' }], {}, true, ['failed']],
  [[{ key: 'passed' }], { kind: 'do', isStepDone: true }, false, ['passed', 'picture']],
])("a project's notes %j in %j at a new step (%s) lead to %j", async (project, lesson, isNewStep, expected) => {
  expect(await announcing({ project }).after({ isSolved: true, ...lesson }, isNewStep)).toEqual(expected);
});

test('underlining is explained once, at a new step with a new term and no other remark', async () => {
  const [view, lesson] = [{ underlinesTerms: true }, { text: 'A pod.', newTerms: ['pod'] }];
  const { after } = announcing({ view });
  expect([await after({}, true), await after(lesson), await after(lesson, true), await after(lesson, true)]).toEqual([
    [],
    [],
    ['info', 'keep underlinedTerms'],
    [],
  ]);
  expect(await announcing({ view }).after({ ...lesson, hints: ['a'] }, true)).toEqual(['hint a']);
  for (const setting of [{}, { view, explained: ['underlinedTerms'] }])
    expect(await announcing(setting).after(lesson, true)).toEqual([]);
});
