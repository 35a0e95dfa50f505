import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { WrittenLesson } from '../../../../../../src/lessons/format/lesson/lesson.ts';
import { textFor } from '../../../../../../src/ui/tutor/app/text/text.ts';
import type { Watch } from '../../../../../../src/ui/tutor/modes/lesson/open/lesson-reload.ts';
import type { OpenLessonOptions } from '../../../../../../src/ui/tutor/modes/lesson/open/options.ts';
import { OpenExercise } from '../../../../../../src/ui/tutor/modes/practice/exercise-view.ts';
import { fileExists, goalOf, question, type TinyStep, tinyLesson } from '../../../../../lessons/tiny-lesson.ts';
import { inMode } from '../in-mode.ts';
import { byKind } from '../remarks.ts';
import { checkGoals } from '../watchers/check-goals.ts';
import { tinyTutor } from './tiny-provider.ts';

const FILE = '/state/lessons/tiny.json';
const DAY_MS = 86_400_000;
const hints = ['one', 'two'].map((say) => ({ say, when: [], unasked: false }));
const lessonOf = (steps: TinyStep[], more = {}) =>
  tinyLesson([...steps, { id: 'end' }], { hints, ...more }, { hints: { one: 'Hint.' } });
const repair = (more = {}) =>
  lessonOf(
    [
      { id: 'read', text: 'A pod.' },
      { id: 'task', goals: ['done'] },
    ],
    more,
  );
const sequence = (more = {}) =>
  lessonOf(
    [
      { id: 'first', goals: ['one'], solution: ['touch one'] },
      { id: 'timer', holdClock: true },
      { id: 'second', goals: ['done'], solution: ['touch done'] },
    ],
    more,
  );

describe('a lesson', () => {
  test('counts once it is solved, keeps its cluster until its last page, and then says how it went', async () => {
    const tutor = tinyTutor(repair());
    const { run, type, view } = await tutor.open();
    expect([run.arrival, run.attempt, view().mode.policy.isVisit, view().holdsClock]).toEqual([
      'new',
      undefined,
      false,
      undefined,
    ]);
    run.next();
    await type('touch done');
    expect(tutor.attempts()).toMatchObject([{ id: 'tiny', kind: 'lesson', outcome: 'unaided' }]);
    expect(tutor.store.progress.lessons['tiny']).toMatchObject({ done: true, step: 1, unaided: [1] });
    run.keep();
    expect([run.isFinished, view().text, tutor.files.stat(FILE)?.kind]).toEqual([false, 'Step task.', 'file']);
    run.next();
    expect([run.isFinished, tutor.files.stat(FILE)]).toEqual([true, undefined]);
    expect(view().text).toBe('Step end.\n\n**This time.** You solved the task yourself, unaided.');
    run.keep();
    expect([tutor.files.stat(FILE), tutor.attempts().length]).toEqual([undefined, 1]);
  });

  test('is saved by itself after a command, and goes on with its cluster', async () => {
    const tutor = tinyTutor(repair());
    const first = await tutor.open();
    first.run.next();
    vi.advanceTimersByTime(1);
    await first.type('touch done');
    const { run, type, view } = await tutor.open();
    expect([run.arrival, view().stepIndex, run.typedBefore, await type('ls')]).toEqual([
      'back',
      1,
      ['touch done'],
      'done\n',
    ]);
    expect([run.attempt?.at, tutor.attempts().length]).toEqual([first.run.attempt?.at, 1]);
    expect((await tutor.open({ startsAnew: true })).run.arrival).toBe('new');
  });

  test.each<[string, WrittenLesson, object, Partial<OpenLessonOptions>, [string, number]]>([
    ['goes on at its step', repair(), {}, {}, ['lost', 1]],
    ['begins anew if it was solved', repair(), { done: true }, {}, ['again', 0]],
    ['begins anew for a follower', repair(), {}, { startsAnew: true }, ['new', 0]],
    ['is played up to its step if its tasks build on each other', sequence(), {}, {}, ['lost', 1]],
    ['begins anew if it is a demo', repair({ demo: { commandLines: {} } }), {}, {}, ['new', 0]],
  ])('without its cluster %s', async (_, lesson, known, options, expected) => {
    const tutor = tinyTutor(lesson);
    tutor.store.changeLesson('tiny', { step: 1, stepId: lesson.steps[1]?.id, ...known });
    const { run, view } = await tutor.open(options);
    expect([run.arrival, view().stepIndex]).toEqual(expected);
  });

  test('whose file is damaged says so', async () => {
    const tutor = tinyTutor(repair());
    tutor.files.save(FILE, '{');
    const { run } = await tutor.open();
    expect([run.arrival, run.arrivalNotes.keptAside?.file]).toEqual(['lost', expect.stringContaining('tiny')]);
  });

  test('gets another seed after a success without help, except for a follower', async () => {
    const tutor = tinyTutor(repair());
    tutor.store.changeLesson('tiny', { done: true, unaided: [1] });
    const begin = vi.fn(tutor.services.begin);
    for (const startsAnew of [false, true]) await (await tutor.open({ begin, startsAnew })).run.restart();
    expect(begin.mock.calls.map(([, seed]) => seed)).toEqual([2, 2, 1, 1]);
  });

  test('remembers a hint after a kill and a restart, but not after its result', async () => {
    const tutor = tinyTutor(repair());
    (await tutor.open()).run.hint();
    const { run, type, view } = await tutor.open();
    for (let play = 0; play < 2; play++) {
      await run.restart();
      expect([view().stepIndex, view().isSolved, run.attempt]).toEqual([0, false, undefined]);
      run.next();
      await type('touch done');
    }
    expect(tutor.attempts().map(({ outcome }) => outcome)).toEqual(['hint', 'unaided']);
  });

  test('adds a later answer to its result', async () => {
    const tutor = tinyTutor(
      lessonOf([
        { id: 'task', goals: ['done'] },
        { id: 'ask', ask: question() },
      ]),
    );
    const { run, type } = await tutor.open();
    await type('touch done');
    run.next();
    expect(run.autoplay).toEqual({ answer: 'yes', commands: [] });
    run.answer('no');
    expect(tutor.attempts()).toMatchObject([{ outcome: 'wrong', answers: { ask: { option: 'no' } } }]);
  });

  test('marks each goal on the timeline once', async () => {
    const { run, type } = await tinyTutor(repair()).open();
    const note = vi.spyOn(run.cluster.history, 'note');
    run.next();
    await type('touch other');
    expect(note).not.toHaveBeenCalled();
    await type('touch done');
    await type('sleep 2', 'rm done; sleep 2', 'touch done; sleep 2');
    expect(note.mock.calls).toEqual([
      ['goal', 'done exists.'],
      ['goal', 'done exists.'],
    ]);
  });

  test('gives the same view until something changes, and reports a change once', async () => {
    const { run, type, view } = await tinyTutor(repair()).open();
    await checkGoals(run);
    const before = view();
    expect([await checkGoals(run), view() === before, before.newTerms]).toEqual([false, true, ['pod']]);
    await type('ls');
    expect(view()).not.toBe(before);
    run.hint();
    expect([view().hintInSeconds, await checkGoals(run), await checkGoals(run)]).toEqual([15, true, false]);
    vi.advanceTimersByTime(5_000);
    expect(view().hintInSeconds).toBe(10);
    run.showMore();
    expect(view().showsMore).toBe(true);
    run.back();
    expect(view().showsMore).toBe(false);
  });

  test.each([
    [100, 400],
    [60_000, 3_000],
  ])('rests after a check of %i ms for %i ms', async (tookMs, restMs) => {
    const { run } = await tinyTutor(repair()).open();
    const check = checkGoals(run);
    vi.advanceTimersByTime(tookMs);
    await check;
    run.hint();
    vi.advanceTimersByTime(restMs - 1);
    expect(await checkGoals(run)).toBe(false);
    vi.advanceTimersByTime(1);
    expect(await checkGoals(run)).toBe(true);
  });

  test('reports the progress of a long check', async () => {
    let percent = 1;
    const detail = { en: '', es: '' };
    const predicate = {
      kind: 'judged',
      judge: async () => ({ met: false, detail }),
      progress: () => ({ percent, detail }),
    };
    const { run } = await tinyTutor(repair({ goals: { done: { predicate, stableForSeconds: 0 } } })).open();
    await checkGoals(run);
    await checkGoals(run);
    const before = await checkGoals(run);
    percent = 2;
    expect([before, await checkGoals(run)]).toEqual([false, true]);
  });

  test('lets the time pass in which its goal has to hold', async () => {
    const { run, type, view } = await tinyTutor(repair({ goals: { done: goalOf(fileExists('done'), 30) } })).open();
    const seconds = () => Math.round(run.cluster.clock().atUs / 1_000_000);
    const began = seconds();
    run.next();
    await run.goToGoal();
    await type('touch done');
    await run.goToGoal();
    expect([view().isSolved, seconds() - began]).toEqual([true, 30]);
  });

  test('warns before `why`, and counts its answer as help until it is solved', async () => {
    const tutor = tinyTutor(repair());
    const { run, type } = await tutor.open();
    run.next();
    expect(await type('why')).toBe(`${textFor('en').time.why.answerInShell}\n`);
    await type('why', 'touch done');
    expect(run.attempt).toMatchObject({ outcome: 'hint', isCauseNamed: true });
    run.keep();
    expect(await (await tutor.open()).type('why')).not.toContain(textFor('en').time.why.answerInShell);
  });

  test('finds a setback between commands, and fits the solution', async () => {
    const { run, type, view } = await tinyTutor(repair({ solutions: [['touch half', 'cp half done']] })).open();
    run.next();
    await type('touch half');
    await run.tick(() => {});
    expect(view().remarks).toEqual([]);
    await run.prepareSolution();
    run.peek();
    expect(view().solution).toEqual(['cp half done']);

    const erasing = await tinyTutor(repair({ solutions: [['cp /etc/hosts done']] })).open();
    erasing.run.next();
    await erasing.type('rm /etc/hosts');
    const shown: unknown[] = [];
    await erasing.run.tick(() => shown.push(byKind(erasing.view()).setback));
    expect(shown).toEqual([expect.stringContaining('removed')]);
  });

  test('comes back on the machine to which its steps have led', async () => {
    const tutor = tinyTutor(
      lessonOf([
        { id: 'go', commands: ['cd /tmp'] },
        { id: 'task', goals: ['done'], solution: ['true'] },
      ]),
    );
    const first = await tutor.open();
    first.run.next();
    first.run.keep();
    const { run, type } = await tutor.open();
    await run.cluster.shell().returning;
    expect(await type('pwd')).toBe('/tmp\n');
  });

  test('comes back with the new files of a changed lesson, and says that its cluster is old', async () => {
    const tutor = tinyTutor(repair());
    (await tutor.open()).run.keep();
    const changed = lessonOf([{ id: 'read', text: 'Read `added`.' }], {
      world: { ...repair().world, files: { added: '' } },
    });
    const { run, type } = await tinyTutor(changed).open(tutor.services);
    expect([run.arrivalNotes.hasOldCluster, await type('ls')]).toEqual([true, 'added\n']);
  });

  test.each([
    ['a learner', {}, {}, 1],
    ['a talk', {}, { isTalk: true }, 1],
    ['a talk with a strip of requests', { requests: 'client' }, { isTalk: true }, 0],
    ['a talk about an incident', { requests: 'laptop', mode: 'incident' }, { isTalk: true }, 1],
    ['a learner with a strip of requests', { requests: 'client' }, {}, 1],
  ])('predicts its goals after a change for %s', async (_, more, options, count) => {
    const tutor = tinyTutor(repair(more));
    const play = await tutor.services.begin(repair(more), 1);
    const lookAhead = vi.spyOn(play, 'lookAhead').mockResolvedValue();
    const { run, type } = await tutor.open({ ...options, begin: async () => play });
    run.cluster.setPaused(false);
    await type('touch other');
    expect(lookAhead).toHaveBeenCalledTimes(count);
  });

  test('that was opened again is not saved by a check of the old run', async () => {
    const tutor = tinyTutor(repair());
    const { type } = await tutor.open({ isReopened: () => true });
    vi.advanceTimersByTime(1);
    await type('touch other');
    expect(tutor.files.stat(FILE)).toBeUndefined();
  });

  test('hides an answer from a follower while the speaker is at its step, also after a restart', async () => {
    const { run, view } = await tinyTutor(lessonOf([{ id: 'ask', ask: question() }])).open();
    let step = 0;
    const follow = vi.spyOn(Object.getPrototypeOf(run.cluster), 'follow').mockImplementation(() => {});
    onTestFinished(() => follow.mockRestore());
    run.follow({ step: () => step } as never);
    run.answer('no');
    const answers = [view().question?.answer];
    step = 1;
    expect([...answers, view().question?.answer]).toEqual([undefined, 'yes']);
    await run.restart();
    expect(follow).toHaveBeenCalledTimes(2);
  });

  test('is refused by a late proof only while it has no result', async () => {
    const tutor = tinyTutor(repair());
    const { run, type } = await tutor.open({ isRefused: () => true });
    expect([run.isRefused(), (await tutor.open()).run.isRefused()]).toEqual([true, false]);
    run.next();
    await type('touch done');
    expect(run.isRefused()).toBe(false);
  });
});

describe('a sequence of tasks', () => {
  test('holds the clock at a step about a timer', async () => {
    const { run, type, view } = await tinyTutor(sequence()).open();
    await type('touch one');
    run.next();
    expect([run.cluster.clock().isPaused, view().holdsClock]).toEqual([true, true]);
    run.next();
    expect([run.cluster.clock().isPaused, view().holdsClock]).toEqual([false, undefined]);
  });

  test('keeps an experiment, the ticks and the variables for the next visit', async () => {
    const tutor = tinyTutor(lessonOf([{ id: 'show', commands: ['echo a > a', 'touch b'] }, { id: 'end' }]));
    const first = await tutor.open();
    for (const line of ['echo a > a', 'IP=10', 'echo mine > a']) await first.type(line);
    first.run.keep();
    const second = await tutor.open();
    expect([byKind(second.view()).experiment, await second.type('cat a')]).toEqual([expect.any(String), 'mine\n']);
    expect(second.run.timeline.showOpenStep()).toEqual(['~/a.mine']);
    second.run.keep();
    const { run, type, view } = await tutor.open();
    expect([view().progress, await type('cat a a.mine; echo $IP')]).toEqual([
      [{ kind: 'ran' }, undefined],
      'a\nmine\n10\n',
    ]);
    expect([run.timeline.bringBackExperiment(), await type('cat a')]).toEqual([true, 'mine\n']);
  });

  test.each([
    [0, ''],
    [2, 'one\n'],
  ])('opens at step %i of a link, and records nothing', async (linkedStep, files) => {
    const tutor = tinyTutor(sequence());
    const { run, type, view } = await tutor.open({ linkedStep });
    expect([run.arrival, view().mode.policy.isVisit, view().stepIndex, await type('ls')]).toEqual([
      'linked',
      true,
      linkedStep,
      files,
    ]);
    await type('touch done');
    run.next();
    run.keep();
    expect([tutor.attempts(), tutor.store.progress.lessons, tutor.files.stat(FILE)]).toEqual([[], {}, undefined]);
    expect(view().text).not.toContain('This time');
  });

  test('in a talk begins paused, and has no timeline', async () => {
    const { run, view } = await tinyTutor(sequence()).open({ isTalk: true });
    run.next();
    await run.tick(() => {});
    expect([run.cluster.clock().isPaused, byKind(view()).experiment, run.prepareSolution()]).toEqual([
      true,
      undefined,
      undefined,
    ]);
  });
});

test('a review records nothing, and does not guard `why`', async () => {
  const tutor = tinyTutor(repair({ review: { study: undefined } }));
  const { run, type, view } = await tutor.open();
  expect([await type('why'), view().newTerms]).toEqual([
    expect.not.stringContaining(textFor('en').time.why.answerInShell),
    [],
  ]);
  await type('touch done');
  expect([run.attempt?.outcome, tutor.attempts(), tutor.store.progress.lessons]).toEqual(['unaided', [], {}]);
});

test('a lesson that its author edits keeps its step, and names errors and a changed cluster', async () => {
  let onRead: Parameters<Watch>[1] = () => {};
  const { run, view } = await tinyTutor(repair()).open({ watch: (_lesson, call) => (onRead = call) });
  run.next();
  await checkGoals(run);
  onRead('a_mistake');
  expect([await checkGoals(run), await checkGoals(run), view().text]).toEqual([
    true,
    false,
    '> a\\_mistake\n\nStep task.',
  ]);
  const { world } = repair();
  onRead(lessonOf([{ id: 'read' }, { id: 'task', text: 'New.', goals: ['done'] }], { world: { ...world, seed: 2 } }));
  expect(view().text).toBe(`> ${textFor('en').learning.otherWorld}\n\nNew.`);
  await run.restart();
  expect(view().text).toBe('New.');
});

test('a demo remembers the commands of an earlier visit, and its author restarts at the same step', async () => {
  const tutor = tinyTutor(
    lessonOf([{ id: 'one', commands: ['touch a', 'touch b'] }, { id: 'two' }], { demo: { commandLines: {} } }),
  );
  const first = await tutor.open();
  await first.type('touch a');
  first.run.keep();
  const { run, type, view } = await tutor.open({ watch() {} });
  expect(view().ranBefore).toEqual([0]);
  run.next();
  await run.restart();
  expect([view().stepIndex, await type('ls | xargs')]).toEqual([1, 'a b\n']);
  run.next();
  await run.restart();
  expect(view().stepIndex).toBe(0);
});

test.each([false, true])(
  'a project rates no skill, saves no cluster, and counts once (done before: %s)',
  async (done) => {
    const tutor = tinyTutor(sequence());
    tutor.store.changeLesson('tiny', { done });
    const problem = { cause: 'full' };
    const project = {
      ...inMode('project'),
      viewOf: (view: object) => ({ ...view, title: 'Project' }),
      keep: () => problem,
    } as never;
    const { run, type, view } = await tutor.open({ extension: project });
    expect(await type('why')).not.toContain(textFor('en').time.why.answerInShell);
    run.next();
    await run.tick(() => {});
    expect([view().remarks, view().title]).toEqual([[], 'Project']);
    run.next();
    await type('touch one done');
    expect([run.keep(), tutor.attempts(), tutor.files.stat(FILE)]).toEqual([problem, [], undefined]);
    expect(tutor.store.progress.lessons['tiny']).toMatchObject({ done: true, unaided: done ? [] : [1] });
  },
);

describe('an exercise', () => {
  const drill = lessonOf([{ id: 'task', goals: ['done'], commands: ['ls'] }]);
  const prediction = tinyLesson(
    [{ id: 'task', ask: question({ observeAt: 'try' }) }, { id: 'try', commands: ['ls'] }, { id: 'end' }],
    {},
    { options: { 'task/yes': 'Yes' } },
  );
  const following = { id: 'practice', title: 'next' };
  const asExercise = (kind: 'drill' | 'prediction', mode: 'exercise' | 'placement' = 'exercise') => ({
    extension: new OpenExercise(
      { id: 'exercise', skill: 'pods', minutes: 1, lesson: 'tiny', kind },
      {
        place: { series: 'practice', mode, index: 0, count: 1 },
        explainedBy: 'tiny',
        end: ({ outcome }: { outcome: string }) => ({ counted: outcome, study: 'Study.', following }),
      },
    ),
  });

  test('offers no command and reports nothing at first, and records one result and no lesson', async () => {
    const tutor = tinyTutor(drill);
    const { run, type, view } = await tutor.open(asExercise('drill'));
    await checkGoals(run);
    expect([run.id, view()]).toMatchObject([
      'practice',
      { commands: [], mode: { areViewsHelp: true }, goals: [{ detail: '' }] },
    ]);
    await type('ls');
    expect(view().goals[0]?.detail).toContain('done');
    await type('touch done');
    expect([run.isFinished, view().text]).toEqual([false, expect.stringMatching(/^Step task/)]);
    run.peek();
    run.next();
    run.keep();
    expect(view()).toMatchObject({
      text: 'unaided\n\nStep end.\n\nStudy.',
      isFinished: true,
      mode: { following },
      explainedBy: 'tiny',
    });
    expect(tutor.attempts()).toEqual([run.giveUp()]);
    expect(tutor.attempts()).toMatchObject([{ id: 'exercise', kind: 'drill', skills: ['pods'], minutes: 1 }]);
    expect([run.attempt?.isPlacement, tutor.store.progress.lessons, tutor.files.stat(FILE)]).toEqual([
      undefined,
      {},
      undefined,
    ]);
  });

  test.each([
    ['next', 'skipped', 1],
    ['peek', 'solution', 0],
    ['hint', 'hint', 0],
    ['noteView', 'hint', 0],
    ['noteAdvice', 'hint', 0],
  ] as const)('counts after %s as %s, also after a restart', async (action, outcome, stepIndex) => {
    const tutor = tinyTutor(drill);
    const { run, type, view } = await tutor.open(asExercise('drill', 'placement'));
    run[action]();
    expect([view().stepIndex, run.isFinished]).toEqual([stepIndex, stepIndex === 1]);
    await run.restart();
    await type('touch done');
    expect(tutor.attempts()).toMatchObject([{ outcome, isPlacement: true }]);
  });

  test.each(['hint', 'peek'] as const)('remembers a %s after a kill, but not beyond its day', async (help) => {
    const tutor = tinyTutor(drill);
    (await tutor.open(asExercise('drill'))).run[help]();
    const outcomes = [];
    for (const laterMs of [0, DAY_MS]) {
      tutor.clock.nowMs += laterMs;
      const { run, type } = await tutor.open(asExercise('drill'));
      await type('touch done');
      outcomes.push(run.attempt?.outcome);
    }
    expect(outcomes).toEqual(['hint', 'unaided']);
  });

  test.each([
    [[], 'yes', 'unaided\n\nStep end.'],
    [['touch tried'], 'yes', 'hint\n\nStep end.'],
    [[], 'no', 'wrong\n\nThe answer: **Yes**. Step end.'],
  ])('that is a prediction ends after %j and the answer %s with %j', async (lines, answer, text) => {
    const { run, type, view } = await tinyTutor(prediction).open(asExercise('prediction'));
    await type(...lines);
    run.answer(answer);
    run.next();
    expect(view()).toMatchObject({
      stepIndex: 1,
      text: expect.stringMatching(/^Step try/),
      needsHelp: false,
      commands: ['ls'],
    });
    run.next();
    expect(view().text).toBe(`${text}\n\nStudy.`);
  });

  test('that is a prediction shows its solution on the next step', async () => {
    const { run, view } = await tinyTutor(prediction).open(asExercise('prediction'));
    run.peek();
    expect(view().text).toMatch(/^The answer: \*\*Yes\*\*\.\n\nStep try/);
    run.back();
    expect(view().text).toBe('Step task.');
  });
});
