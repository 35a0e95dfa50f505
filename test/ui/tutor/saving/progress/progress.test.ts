/** The format of the progress, and what is recorded in it. `./progress-store.test.ts` has failing disks and wrong clocks. */
import { expect, test } from 'vitest';
import type { Attempt } from '../../../../../src/lessons/skills/attempt.ts';
import { adviceIn, visitedIn } from '../../../../../src/ui/tutor/saving/progress/advice.ts';
import { joinProgress } from '../../../../../src/ui/tutor/saving/progress/join-progress.ts';
import { hasOpenHelp, wasHelpedAt, wasHelpedToday } from '../../../../../src/ui/tutor/saving/progress/open-help.ts';
import { packProgress, unpackProgress } from '../../../../../src/ui/tutor/saving/progress/portable-progress.ts';
import {
  emptyProgress,
  explainedIn,
  isEmpty,
  type Progress,
  passedIn,
} from '../../../../../src/ui/tutor/saving/progress/progress-file.ts';
import { closeProgress, describeNotice } from '../../../../../src/ui/tutor/saving/progress/progress-notices.ts';
import { ProgressRecorder } from '../../../../../src/ui/tutor/saving/progress/progress-recorder.ts';
import { ProgressStore, readProgress } from '../../../../../src/ui/tutor/saving/progress/progress-store.ts';
import { salvageProgress } from '../../../../../src/ui/tutor/saving/progress/salvage-progress.ts';
import { progressWords } from '../../../../../src/ui/tutor/saving/progress/words.ts';
import { saveWords } from '../../../../../src/ui/tutor/saving/save-words.ts';
import { diskThatFills } from '../disk.ts';

const PATH = '/state/progress.json';
const [NOON, LATER, TOMORROW] = ['2020-01-01T12:00:00Z', '2020-01-01T12:01:00Z', '2020-01-02T12:00:00Z'];
const begun = { step: 1, done: false, unaided: [] };
const solved = { step: 0, done: true, unaided: [] };
const score = { at: NOON, certificate: 'CKA', seed: 1, tasks: 1, minutes: 1, percent: 50, needed: 66, domains: [] };
const progress = (more: object): Progress => ({ ...emptyProgress, ...more });
const attempt = (outcome: Attempt['outcome'], at = NOON): Attempt => ({
  id: 'a',
  kind: 'lesson',
  skills: [],
  at,
  outcome,
});

function open(content?: object) {
  const disk = diskThatFills();
  if (content) disk.save(PATH, JSON.stringify(progress(content)));
  return { disk, store: new ProgressStore(disk, '/state') };
}

test.each([
  [packProgress(progress({ placed: ['a'] })).replace('.', '.\n'), progress({ placed: ['a'] })],
  [' {"version": 1, "lessons": {}}', emptyProgress],
  ['{"version": 2}', 'newer'],
  ['k8sd-progress-2.abc', 'newer'],
  ['k8sd-progress-1.abc', 'damaged'],
  ['other', 'damaged'],
  ['{"lessons": {}}', 'damaged'],
  ['{"version": 1}', 'damaged'],
])('the text %j is imported as %j', (packed, read) => {
  expect(unpackProgress(packed)).toEqual(read);
});

test.each([{ step: 0.5 }, { done: 1 }, { unaided: 1 }, { unaided: [1, '2'] }])(
  'a lesson with %j is kept, but not read',
  (change) => {
    const { disk, store } = open({ lessons: { a: { ...begun, ...change } } });
    store.changeLesson('b', {});
    expect([store.progress.lessons, JSON.parse(disk.read(PATH) ?? '').lessons].map(Object.keys)).toEqual([
      ['b'],
      ['a', 'b'],
    ]);
  },
);

test('lists leave out what is no id, and any result makes a progress worth keeping', () => {
  expect([
    explainedIn(progress({ explained: ['a', 1] })),
    explainedIn(emptyProgress),
    passedIn({ ...begun, passed: ['a', 1] }),
  ]).toEqual([['a'], [], ['a']]);
  const parts = [
    { explained: ['a'] },
    { lessons: { a: begun } },
    { placed: [] },
    { learner: {} },
    { projects: {} },
    { exams: [] },
  ];
  expect(parts.map(progress).map(isEmpty)).toEqual([true, false, false, false, false, false]);
});

test.each([
  [begun, { ...begun, step: 2, stepId: 'c' }, { ...begun, step: 2, stepId: 'c' }],
  [
    { ...begun, stepId: 'b' },
    { ...begun, stepId: 'c' },
    { ...begun, stepId: 'b' },
  ],
  [begun, { ...solved, finishedAt: NOON }, { ...solved, finishedAt: NOON }],
  [
    { ...solved, finishedAt: LATER, streak: 1, unaided: [1] },
    { ...begun, finishedAt: NOON, streak: 0, unaided: [2, 1] },
    { ...solved, finishedAt: LATER, streak: 1, unaided: [1, 2] },
  ],
  [
    { ...solved, streak: 1 },
    { ...solved, streak: 2, passed: ['a'] },
    { ...solved, streak: 1, passed: ['a'] },
  ],
])('the lesson %j and %j of another machine give %j', (own, other, joined) => {
  expect(joinProgress(progress({ lessons: { a: own } }), progress({ lessons: { a: other } })).lessons).toEqual({
    a: joined,
  });
});

test.each(['placed', 'explained', 'helped', 'exams'])('the lists %s are joined, also if one side has none', (name) => {
  const join = (own: object, other: object) => joinProgress(progress(own), progress(other))[name];
  expect([
    join({ [name]: ['a', 'b'] }, { [name]: ['b', 'c'] }),
    join({}, { [name]: ['c'] }),
    join({ [name]: ['a'] }, {}),
  ]).toEqual([['a', 'b', 'c'], ['c'], ['a']]);
});

test('a damaged text gives its whole entries, whatever their strings hold', () => {
  const whole = {
    lessons: { a: { ...begun, stepId: '"}' } },
    explained: ['x'],
    helped: ['y'],
    exams: [score],
    learner: { attempts: [attempt('hint')] },
  };
  const others = '"placed": ["p", 1], "other": ["q"], "helped": {}, [{"id": "b"}, {"at": "c"}, {\\}';
  expect(salvageProgress(`${JSON.stringify(whole)} ${others}`)).toEqual(progress({ ...whole, placed: ['p'] }));
  expect(salvageProgress('{"lessons": {')).toEqual(emptyProgress);
});

test.each([
  [undefined, 'new', []],
  ['{"version": 2}', 'newer', []],
  ['{"version": 1, "lessons": {}}', 'read', []],
  ['{', 'damaged', ['a']],
])('the file %s is %s, with the lessons %j from its damaged copy', (content, state, ids) => {
  const { disk } = open();
  if (content) disk.save(PATH, content);
  disk.save(`${PATH}.bak`, `{"a": ${JSON.stringify(begun)}`);
  const read = readProgress(disk, '/state');
  expect([read.state, Object.keys(read.progress.lessons)]).toEqual([state, ids]);
});

test('the advice of the placement keeps its place among the opened lessons', () => {
  const { store } = open({ lessons: { a: begun, b: begun }, advice: { lesson: 1 } });
  const visitedAfter = (id: string) => {
    store.changeLesson(id, {});
    return visitedIn(store.progress).join('');
  };
  expect(visitedIn(store.progress)).toEqual(['a', 'b']);
  store.advise({ lesson: 'X', isExperienced: true });
  expect(['c', 'b', 'a'].map(visitedAfter)).toEqual(['abXc', 'aXcb', 'Xcba']);
  expect([store.progress, progress({ advice: { lesson: 'X', after: 1 } })].map(adviceIn)).toEqual(
    [true, false].map((isExperienced) => ({ lesson: 'X', isExperienced })),
  );
});

test('help stays open until the next result of its task', () => {
  const { store } = open();
  const isOpenAfter = (action: () => void) => {
    action();
    return hasOpenHelp(store.progress, 'a');
  };
  const help = () => store.keepHelp('a');
  const record = (id: string) => () => store.record([{ ...attempt('hint'), id }]);
  expect([() => store.keepHelp('b'), help, record('b'), record('a'), help].map(isOpenAfter)).toEqual([
    false,
    true,
    true,
    false,
    true,
  ]);
});

test.each([
  ['hint', 'a', NOON, true, true],
  ['solution', 'a', LATER, true, false],
  ['solution', 'a', TOMORROW, false, false],
  ['hint', 'b', NOON, false, false],
  ['wrong', 'a', NOON, false, false],
] as const)('a result with %s is help for %s at %s: that day %s, that time %s', (outcome, id, at, isToday, isThen) => {
  const known = progress({ learner: { attempts: [attempt(outcome), attempt('unaided', '2019-01-01T12:00:00Z')] } });
  expect([wasHelpedToday(known, id, at), wasHelpedAt(known, id, at)]).toEqual([isToday, isThen]);
});

test('a full disk leaves exactly the new results to be rescued', () => {
  const { disk, store } = open({ lessons: { old: solved }, placed: ['p'], exams: [score] });
  expect(closeProgress(store, 'en')).toEqual([]);
  disk.isFull = true;
  store.changeLesson('begun', begun);
  expect([store.unsaved(), closeProgress(store, 'en').length]).toEqual([emptyProgress, 1]);
  store.changeLesson('a', solved);
  store.add('placed', ['q']);
  store.addScore({ ...score, at: LATER } as never);
  expect(store.unsaved()).toEqual(
    progress({ lessons: { a: solved }, placed: ['q'], exams: [{ ...score, at: LATER }] }),
  );
  disk.isFull = false;
  store.save();
  expect([store.takeNotices().map((notice) => describeNotice(notice, 'en')), store.unsaved()]).toEqual([
    [saveWords.en.savedNow],
    emptyProgress,
  ]);
});

test('a file that was set aside is named at the exit', () => {
  expect(closeProgress(open({ version: 2 }).store, 'en')).toEqual([saveWords.en.newer('progress.json.newer-1')]);
});

test.each<[object, boolean]>([
  [{ lessons: { a: solved } }, true],
  [{ exams: [score] }, true],
  [{ learner: { attempts: [attempt('hint')] } }, true],
  [{ lessons: { a: begun } }, false],
])('%j is written again after another tutor has overwritten it: %s', (own, isWritten) => {
  const { disk, store } = open();
  store.join(progress(own));
  disk.save(PATH, JSON.stringify(emptyProgress));
  store.save();
  expect(!isEmpty(readProgress(disk, '/state').progress)).toBe(isWritten);
});

test('only a time in the future is corrected by an import', () => {
  const store = new ProgressStore(diskThatFills(), '/state', () => Date.parse(LATER));
  store.join(progress({ lessons: { a: { ...solved, finishedAt: NOON }, b: { ...solved, finishedAt: TOMORROW } } }));
  expect(Object.values(store.progress.lessons).map(({ finishedAt = '' }) => Date.parse(finishedAt))).toEqual(
    [NOON, LATER].map(Date.parse),
  );
});

function playOf(isSolved: boolean, isFinished: boolean, more: object = {}) {
  const run = {
    isSolved: () => isSolved,
    isFinished: () => isFinished,
    state: { stepIndex: 1 },
    lesson: { steps: [{ id: 'first' }, { id: 'second' }] },
  };
  return { run, seed: 7, ownsFile: true, ...more } as never;
}

test('a success is counted once, and a finished lesson starts again at its first step', () => {
  const { disk, store } = open({ lessons: { a: { ...begun, streak: 5 } } });
  const recorder = new ProgressRecorder('a', store, () => LATER, undefined);
  const after = (...play: Parameters<typeof playOf>) => {
    recorder.record(playOf(...play));
    const { done, finishedAt, stepId, streak } = store.progress.lessons['a']!;
    return [stepId, done, streak, finishedAt, recorder.needsCluster];
  };
  const unaided = { attempt: attempt('unaided') };
  expect(after(false, false, { ownsFile: false })).toEqual([undefined, false, 5, undefined, true]);
  expect(after(true, false, unaided)).toEqual(['second', true, 1, NOON, true]);
  expect(after(true, true, unaided)).toEqual(['first', true, 1, NOON, false]);
  expect(after(false, false)).toEqual(['first', true, 1, NOON, false]);
  recorder.restart();
  expect(after(true, false, unaided)).toEqual(['second', true, 2, NOON, true]);
  recorder.restart();
  disk.isFull = true;
  expect(after(false, true)).toEqual(['first', true, 0, LATER, true]);
});

test.each([
  [['up'], ['up'], solved, undefined, true],
  [['up'], ['up'], solved, NOON, true],
  [['up'], ['up'], solved, LATER, false],
  [['up'], ['up'], begun, undefined, false],
  [['up', 'new'], ['up'], solved, undefined, false],
  [[], [], solved, undefined, false],
])(
  'a saved lesson with the goals %j, of which %j are solved, beside %j and solved at %s, is counted: %s',
  (goals, met, entry, solvedAt, isCounted) => {
    const { store } = open({
      lessons: { a: entry },
      learner: { attempts: [attempt('hint'), attempt('hint', TOMORROW)] },
    });
    const left = { solvedAt, run: { state: { goals: Object.fromEntries(goals.map((id) => [id, {}])), solved: met } } };
    expect(new ProgressRecorder('a', store, () => NOON, left as never).isCounted).toBe(isCounted);
  },
);

test('an import names incidents only if there are any', () => {
  expect(
    Object.values(progressWords).flatMap(({ joined }) =>
      [joined(1, 0), joined(2, 1)].map((line) => line.split(': ')[1]),
    ),
  ).toEqual([
    '1 lesson is solved now.',
    '2 lessons and 1 incident are solved now.',
    'ya tienes 1 lección resuelta.',
    'ya tienes 2 lecciones resueltas y 1 incidente resuelto.',
  ]);
});
