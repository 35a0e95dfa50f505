import { describe, expect, test } from 'vitest';
import type { WrittenLesson } from '../../../../../../src/lessons/format/lesson/lesson.ts';
import type { GoalState } from '../../../../../../src/lessons/goals/goal-state.ts';
import type { LessonPlay } from '../../../../../../src/lessons/run/lesson-play.ts';
import type { RunState } from '../../../../../../src/lessons/run/run-state.ts';
import { SECOND } from '../../../../../../src/sim/lib/units.ts';
import { textFor } from '../../../../../../src/ui/tutor/app/text/text.ts';
import { focusOf, framed, hasSeenCause } from '../../../../../../src/ui/tutor/modes/lesson/view/lesson-frame.ts';
import {
  stepAfterRepair,
  taskOf,
  viewOf,
  withoutAnswers,
} from '../../../../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import {
  bareWorld,
  fileExists,
  goalOf,
  question,
  runAt,
  tinyLesson,
  typeIn,
} from '../../../../../lessons/tiny-lesson.ts';
import { both } from '../../../../../support/both-languages.ts';
import { byKind } from '../remarks.ts';

type State = Partial<RunState>;
const nowUs = bareWorld().now;
const goal = (more: Partial<GoalState> = {}): GoalState => ({
  ...{ since: undefined, met: false, wasOpen: true, detail: both('symptom'), found: both('found') },
  ...{ compared: both('compared'), explained: both('explained'), ...more },
});
const runWith = (lesson: WrittenLesson, state: State, own: Partial<LessonPlay> = {}) =>
  Object.assign(runAt(lesson, state), own);
function view(lesson: WrittenLesson, state: State = {}, own: Partial<LessonPlay> = {}) {
  const run = runWith(lesson, state, own);
  return byKind(viewOf(run, run.state.farthest, 'en'));
}
const changed = { hasOwnChange: () => true };
const hints = ['one', 'two'].map((say) => ({ say, when: [], unasked: false }));
const steps = [
  { id: 'read', commands: ['ssh node-1', 'ls'] },
  { id: 'task', goals: ['a', 'b'], commands: ['pwd'] },
  { id: 'after' },
  { id: 'end' },
];
const words = { hints: { one: 'Hint.', note: 'Note.' }, weak: { weak: 'Weak.' } };
const repair = (more: object = {}, texts: object = {}) =>
  tinyLesson(steps, { hints, changeLog: [both('changed')], ...more }, { ...words, ...texts });
const sequence = tinyLesson(
  [
    { id: 'read', commands: ['ssh node-1'] },
    { id: 'first', goals: ['a'], commands: ['exit', 'ssh node-2'], solution: ['touch a'] },
    { id: 'between' },
    { id: 'second', goals: ['b'], solution: ['touch b'] },
    { id: 'after' },
    { id: 'end' },
  ],
  { changeLog: [both('changed')] },
);
const SOLVED = ['a', 'b'];
const SOLUTION = ['touch a', 'touch b'];

describe('a step', () => {
  test.each<[State, object]>([
    [
      {},
      {
        kind: 'read',
        goals: [],
        needsHelp: true,
        changeLog: ['changed'],
        hosts: ['laptop', 'node-1'],
        solution: [],
      },
    ],
    [{ stepIndex: 1 }, { kind: 'do', goals: [{}, {}], changeLog: ['changed'], commands: ['pwd'], hosts: ['node-1'] }],
    [
      { stepIndex: 1, solved: SOLVED, hints: ['one'] },
      { goals: [{}, {}], needsHelp: false, hints: [], canHint: false, hintInSeconds: undefined },
    ],
    [
      { stepIndex: 1, solved: ['a'], hints: ['one'] },
      { needsHelp: true, hints: ['Hint.'], canHint: true, hintInSeconds: 0 },
    ],
    [
      { stepIndex: 2, solved: ['a'] },
      { kind: 'read', goals: [{ text: 'b exists.' }], changeLog: [] },
    ],
    [
      { stepIndex: 3, solved: SOLVED },
      { kind: 'debrief', goals: [], isFinished: true },
    ],
    [
      { stepIndex: 1, isSolutionShown: true },
      { solution: SOLUTION, commands: SOLUTION, hosts: ['laptop', 'laptop'] },
    ],
    [{ stepIndex: 0, isSolutionShown: true }, { solution: SOLUTION }],
    [{ stepIndex: 1, isSolutionShown: true, solved: SOLVED }, { solution: SOLUTION }],
    [{ stepIndex: 2, isSolutionShown: true, solved: SOLVED }, { solution: [] }],
    [{ stepIndex: 0, shortCut: both('No.') }, { shortCut: 'No.' }],
    [{ stepIndex: 1, shortCut: both('No.'), solved: SOLVED }, { shortCut: 'No.' }],
    [{ stepIndex: 2, shortCut: both('No.'), solved: SOLVED }, { shortCut: undefined }],
    [{ stepIndex: 0, farthest: 1 }, { readTexts: [expect.stringContaining('read'), expect.stringContaining('task')] }],
    [
      { remarks: ['note', 'gone'], weak: ['weak'], shortCutRemarks: [both('a_b')] },
      { asides: ['Note.', 'Weak.', 'a\\_b'] },
    ],
  ])('of a repair at %j has %j', (state, expected) => {
    expect(view(repair(), state)).toMatchObject(expected);
  });

  test.each<[State, object]>([
    [{ stepIndex: 1 }, { changeLog: [], hosts: ['node-1', 'laptop'] }],
    [
      { stepIndex: 1, solutionsShown: ['first'] },
      { commands: ['touch a'], hosts: ['node-2'] },
    ],
    [
      { stepIndex: 2, solved: ['a'] },
      { needsHelp: false, goals: [] },
    ],
  ])('of a sequence of tasks at %j has %j', (state, expected) => {
    expect(view(sequence, state)).toMatchObject(expected);
  });

  test('without goals needs help, unless it belongs to a demo', () => {
    const needsHelp = (more: object) => view(tinyLesson([{ id: 'only' }], more)).needsHelp;
    expect([needsHelp({}), needsHelp({ demo: {} })]).toEqual([true, false]);
  });

  test('shows a goal that no step lists only at the end', () => {
    const lesson = repair({
      goals: { a: goalOf(fileExists('a')), b: goalOf(fileExists('b')), c: goalOf(fileExists('c')) },
    });
    expect([2, 3].map((stepIndex) => view(lesson, { stepIndex, solved: SOLVED }).goals.length)).toEqual([0, 1]);
  });

  test('that is read again knows which of its commands have run', async () => {
    const run = runAt(tinyLesson([{ id: 'one', commands: ['pwd', 'date'], goals: ['a'] }, { id: 'two' }]));
    await typeIn(run, 'date');
    expect([0, 1].map((farthest) => viewOf(run, farthest, 'en').ranBefore)).toEqual([[], [1]]);
    run.peek();
    expect(viewOf(run, 1, 'en', ['date'])).toMatchObject({ commands: ['date'], ranBefore: [] });
  });

  test('rounds the pause before the next hint up', () => {
    expect(view(repair(), {}, { hintInMs: () => 1_200 })).toMatchObject({ canHint: false, hintInSeconds: 2 });
  });

  test("words the hint about the learner's own command", () => {
    const cause = { say: 'own', line: 'rm a', effect: both('The file is gone.'), look: 'ls', undos: 2 };
    expect(view(repair(), {}, { currentHints: () => ['own'], ownCause: () => cause } as never).hints).toEqual([
      'Your command `rm a` has led to this: the file is gone. See it with `ls`. Type `undo` 2 times to go back.',
    ]);
  });

  test.each<[string, State, Partial<LessonPlay>, number]>([
    ['a goal holds after a change', { goals: { a: goal({ since: 0 }) } }, changed, 2],
    ['a goal is on its way after a change', { goals: { a: goal({ expectedAt: 1 }) } }, changed, 2],
    ['the change has no effect', {}, changed, 0],
    ['a goal holds by itself', { goals: { a: goal({ since: 0 }) } }, {}, 0],
    ['it is solved', { goals: { a: goal({ since: 0 }) }, solved: SOLVED }, changed, 0],
    ['a later page is open', { stepIndex: 2, solved: ['a'], goals: { a: goal({ since: 0 }) } }, changed, 1],
  ])("shows the goals on an incident's ticket only while its repair is under way: %s", (_, state, own, count) => {
    expect(view(repair({}, { ticket: {} }), state, own).goals).toHaveLength(count);
    expect(view(repair(), { ...state, stepIndex: 0 }, own).goals).toEqual([]);
  });
});

describe('a goal', () => {
  const held = { since: nowUs - 2.5 * SECOND };
  const goals = { a: goalOf(fileExists('a'), 10), b: goalOf(fileExists('b')) };
  const first = (more: object, a: Partial<GoalState>, state: State = {}, own: Partial<LessonPlay> = changed) => {
    const [{ text, ...rest } = { text: '' }] = view(
      repair({ goals, ...more }),
      { stepIndex: 1, goals: { a: goal(a), b: goal() }, ...state },
      own,
    ).goals;
    return rest;
  };

  test.each<[Partial<GoalState>, State, object]>([
    [{}, {}, { state: 'open', detail: 'found' }],
    [{ reason: 'weak' }, {}, { state: 'open', detail: '', reason: 'Weak.' }],
    [{ repair: 'refused' }, {}, { state: 'open', detail: '', reason: 'found' }],
    [{ repair: 'refused', found: both('') }, {}, { state: 'open', detail: '' }],
    [{ reason: 'weak', expectedAt: nowUs + 0.5 * SECOND }, {}, { state: 'open', detail: 'found', comesInSeconds: 1 }],
    [{ expectedAt: nowUs }, {}, { state: 'open', detail: 'found' }],
    [held, {}, { state: 'holding', detail: '8 s' }],
    [{ since: nowUs - 20 * SECOND }, {}, { state: 'holding', detail: '1 s' }],
    [{ ...held, met: true }, {}, { state: 'met', detail: '' }],
    [{ ...held, met: true }, { shortCut: both('No.') }, { state: 'open', detail: 'found' }],
    [{ ...held, met: true, wasOpen: false }, {}, { state: 'kept', detail: '' }],
    [{ ...held, met: true, wasOpen: false }, { solved: SOLVED }, { state: 'met', detail: '' }],
    [{}, { goals: { a: goal({ ...held, met: true, wasOpen: false }) } }, { state: 'met', detail: '' }],
  ])('in the state %j of a run with %j is shown as %j', (a, state, expected) => {
    expect(first({}, a, state)).toEqual(expected);
  });

  test('that holds without a change of the learner stays open', () => {
    expect(first({}, held, {}, {})).toMatchObject({ state: 'open' });
  });

  test('of an incident shows the progress of its long check, and no refusal as a reason', () => {
    const judgedWith = (progress?: object) => ({
      goals: { ...goals, a: { predicate: { kind: 'judged', progress: () => progress } } },
    });
    expect(first(judgedWith({ percent: 40, detail: both('night') }), {})).toEqual({
      state: 'open',
      detail: 'night',
      checkedPercent: 40,
    });
    expect(first(judgedWith(), { repair: 'refused' })).toEqual({ state: 'open', detail: 'found' });
  });

  const secret = steps.map((step) => ({ show: [], goals: [], creates: [], ...step, symptomOnly: true }));
  test.each<[string, object, Partial<GoalState>, string]>([
    ['a beginner', { mode: 'learn' }, {}, 'compared'],
    ['an incident', { mode: 'incident' }, {}, 'symptom'],
    ['a secret cause', { mode: 'symptom' }, { passed: 1, passedAtFirst: 0 }, 'symptom'],
    ['a beginner with a secret cause', { mode: 'learn', steps: secret }, { passed: 1, passedAtFirst: 1 }, 'symptom'],
    [
      'a beginner who has removed a symptom',
      { mode: 'learn', steps: secret },
      { passed: 1, passedAtFirst: 0 },
      'found',
    ],
    ['a review', { mode: 'symptom', review: {} }, {}, 'explained'],
    ['an exercise', { unstated: [] }, {}, 'found'],
    ['an exercise with a secret cause', { mode: 'symptom', unstated: [] }, {}, 'symptom'],
    ['an exercise whose finding has a value to find', { unstated: ['found'] }, {}, 'symptom'],
  ])('tells %s no more than is right', (_, more, a, detail) => {
    expect(first(more, a)).toMatchObject({ detail });
  });

  test('of an exercise names only the symptom before the first change', () => {
    expect(first({ unstated: [] }, {}, {}, {})).toMatchObject({ detail: 'symptom' });
  });

  test('of an incident that asks for a suspect names only the symptom after the solution too', () => {
    expect(first({ mode: 'incident' }, {}, { isSolutionShown: true })).toMatchObject({ detail: 'symptom' });
  });
});

describe('a question', () => {
  const texts = { options: { 'ask/yes': 'Yes' }, replies: { 'ask/no': 'Because.' } };
  const asking = (ask: object, text = 'Why?') =>
    tinyLesson(
      [
        { id: 'one' },
        { id: 'two' },
        { id: 'ask', text, ask: question(ask) },
        { id: 'try', commands: ['ls'] },
        { id: 'task', goals: ['a'] },
        { id: 'end' },
      ],
      {},
      texts,
    );
  const [prediction, hypothesis] = [asking({ observeAt: 'try' }), asking({ evidence: ['clue'] })];
  const [yes, no] = [{ answers: { ask: 'yes' } }, { answers: { ask: 'no' } }];
  const [ran, saw] = [{ hasRun: () => true }, { seen: () => 'clue' }];

  test.each<[string, WrittenLesson, State, Partial<LessonPlay>, object]>([
    ['an open prediction', prediction, {}, {}, { isOpen: true, chosen: undefined, answer: undefined, seen: undefined }],
    [
      'a prediction before its experiment',
      prediction,
      no,
      ran,
      { isOpen: false, chosen: 'no', answer: undefined, reply: 'Because.' },
    ],
    ['a prediction at its experiment', prediction, { ...no, farthest: 3 }, {}, { answer: undefined }],
    ['a prediction after its experiment', prediction, { ...no, farthest: 3 }, ran, { answer: 'yes' }],
    ['a prediction some steps later', prediction, { ...no, farthest: 4 }, ran, { answer: 'yes' }],
    ['a prediction of a solved lesson', prediction, { ...no, solved: ['a'] }, {}, { answer: 'yes' }],
    ['an open question without an experiment', asking({}), {}, {}, { answer: undefined }],
    ['a question without an experiment', asking({}), no, {}, { answer: 'yes' }],
    ['an open hypothesis', hypothesis, {}, saw, { isOpen: true, answer: undefined, seen: 'clue' }],
    ['a hypothesis without evidence', hypothesis, yes, {}, { isOpen: true, answer: undefined, seen: '' }],
    ['a wrong hypothesis', hypothesis, no, saw, { isOpen: false, answer: 'yes' }],
    ['a confirmed hypothesis', hypothesis, yes, saw, { isOpen: false, answer: 'yes', seen: 'clue' }],
  ])('reveals its answer only when the learner can see it: %s', (_, lesson, state, own, expected) => {
    expect(view(lesson, { stepIndex: 2, ...state }, own)).toMatchObject({ kind: 'predict', question: expected });
  });

  test('gets its verdict later, which repeats it after other steps', () => {
    const verdict = {
      step: 2,
      isPrediction: true,
      chosen: 'no',
      answer: 'Yes',
      isRight: false,
      reply: 'Because.',
      seen: '',
    };
    expect(view(prediction, { stepIndex: 3, ...no }, ran).verdicts).toEqual([{ ...verdict, shownAt: 3 }]);
    expect(view(prediction, { stepIndex: 4, ...no }).verdicts).toEqual([
      { ...verdict, question: 'Why?', unmarked: 'untried' },
    ]);
    expect(
      view(asking({ observeAt: 'try' }, 'Choose.'), { stepIndex: 4, ...no }).verdicts[0]?.question,
    ).toBeUndefined();
  });

  test("is not answered on a follower's screen", () => {
    expect(withoutAnswers(view(asking({}), { stepIndex: 2, ...no })).question).toMatchObject({
      chosen: 'no',
      answer: undefined,
    });
  });

  test('is ahead at its own step and the one before, and a hypothesis from the start', () => {
    const ahead = (lesson: WrittenLesson, state = {}) =>
      [0, 1, 2, 3].map((stepIndex) => view(lesson, { stepIndex, ...state }).hasQuestionAhead);
    expect([ahead(prediction), ahead(hypothesis), ahead(hypothesis, no)]).toEqual([
      [false, true, true, false],
      [true, true, true, false],
      [false, false, false, false],
    ]);
  });

  test('about the cause keeps the remark on a deleted mirror pod back until it is answered', () => {
    const remarks = (lesson: WrittenLesson, state = {}) =>
      view(lesson, { stepIndex: 2, isMirrorDeleted: true, ...state }).asides;
    const remark = textFor('en').learning.mirrorDeleted;
    expect([remarks(hypothesis), remarks(hypothesis, no), remarks(prediction)]).toEqual([[], [remark], [remark]]);
  });

  test.each<[string, WrittenLesson, State, Partial<LessonPlay>, boolean[]]>([
    ['before a prediction', prediction, { stepIndex: 2, ...no }, { shown: () => 'clue' }, [true, false, false]],
    ['before a hypothesis', hypothesis, {}, {}, [true, true, false]],
    ['after a wrong one', hypothesis, { stepIndex: 2, ...no }, saw, [true, false, true]],
    ['after a confirmed one', hypothesis, { stepIndex: 2, ...yes }, saw, [true, false, true]],
    ['after a skipped one', hypothesis, { stepIndex: 3 }, {}, [true, false, false]],
    ['after the solution', hypothesis, { isSolutionShown: true }, {}, [true, false, true]],
    [
      'at the task',
      tinyLesson([{ id: 'task', goals: ['a', 'b'], ask: question({ evidence: ['clue'] }) }]),
      { solved: ['a'] },
      {},
      [true, true, false],
    ],
    ['after the repair', hypothesis, { solved: ['a'] }, {}, [false, false, false]],
  ])(
    'decides whether the task is open, its cause secret, and the cause drawn: %s',
    (_, lesson, state, own, expected) => {
      const run = runWith(lesson, state, own);
      const { isOpen, isSecret } = taskOf(run, run.state.farthest);
      expect([isOpen, isSecret, focusOf(run, 'en').showsCauses]).toEqual(expected);
    },
  );

  test('of an earlier task does not show the cause of this one', () => {
    const ask = question({ evidence: ['clue'] });
    const lesson = tinyLesson([
      { id: 'ask', ask, goals: ['a'], solution: ['touch a'] },
      { id: 'second', goals: ['b'], solution: ['touch b'] },
    ]);
    expect([0, 1].map((stepIndex) => hasSeenCause(runWith(lesson, { stepIndex, ...yes }, saw)))).toEqual([true, false]);
  });
});

test('a lesson about a mechanism draws no result of its goals until its prediction is answered', () => {
  const lesson = tinyLesson(
    [
      { id: 'bet', ask: question() },
      { id: 'fix', goals: ['a'] },
    ],
    { picture: ['close-up/packet'] },
  );
  const drawn = (answers: RunState['answers']) => Object.keys(focusOf(runAt(lesson, { answers }), 'en').goals);
  expect([drawn({}), drawn({ bet: 'yes' })]).toEqual([[], ['a']]);
});

describe('the frame of a step', () => {
  const debrief = '**Cause.** One.\n\n**History.** Two.';
  const ending = (texts: object) =>
    tinyLesson(
      [
        { id: 'task', text: debrief, goals: ['a'] },
        { id: 'end', text: debrief },
      ],
      {},
      { ...words, ...texts },
    );
  const frame = (run: LessonPlay, showsMore = false, report = '') =>
    framed(viewOf(run, run.state.farthest, 'en'), run, 'en', showsMore, {
      report,
      route: '',
      page: undefined,
      recheck: undefined,
    });
  const keep = { success: 'Keep this.' };
  const ticket = { ticket: { appendix: 'Appendix.' } };

  test.each<[object, State, boolean, string, boolean]>([
    [{}, {}, false, `${debrief}\n\nEnd.`, false],
    [{}, {}, true, `${debrief}\n\nEnd.`, false],
    [keep, {}, false, '**Cause.** One.\n\nEnd.', true],
    [keep, {}, true, '**History.** Two.', false],
    [keep, { weak: ['weak'] }, false, '**One more thing:** Weak.\n\n**Cause.** One.\n\nEnd.', true],
    [{ ...keep, ...ticket }, { stepIndex: 0, weak: ['weak'] }, false, `${debrief}\n\nEnd.`, false],
    [ticket, {}, false, debrief, true],
    [ticket, {}, true, 'Appendix.\n\nEnd.', false],
  ])('divides the debrief with the texts %j at %j, if more is %s', (texts, state, showsMore, text, hasMore) => {
    expect(frame(runAt(ending(texts), { stepIndex: 1, ...state }), showsMore, 'End.')).toMatchObject({ text, hasMore });
  });

  test('names the first step with an open goal, and the goals of the task in focus', () => {
    expect(frame(runAt(repair(), { solved: ['a'] }))).toMatchObject({
      taskStep: 1,
      allGoals: ['a exists.', 'b exists.'],
      hasExplanation: false,
    });
    expect(frame(runAt(repair(), { stepIndex: 3, solved: SOLVED }))).toMatchObject({ taskStep: 0, text: 'Step end.' });
  });

  test('has the lesson that explains a review, and the result of an incident', () => {
    const run = runWith(repair({ review: { study: 'other' } }), {}, { resultLine: () => 'Shared.' });
    expect(frame(run)).toMatchObject({ explainedBy: 'other', result: 'Shared.' });
  });

  test.each<[State, number | undefined]>([
    [{ solved: SOLVED }, 2],
    [{ solved: SOLVED, farthest: 1 }, undefined],
    [{ solved: ['a'] }, undefined],
  ])('leads past the task only after an early repair: %j', (state, step) => {
    expect(stepAfterRepair(runAt(repair(), state))).toBe(step);
  });

  test("gives the scene the open task's goals and moments, and the last repair again at the end", () => {
    const moments = [1, 3].flatMap((task) => [
      { task, id: `cause ${task}` },
      { task, id: `repair ${task}`, repair: {} },
    ]);
    const seen = sequence.steps.map((_, stepIndex) => {
      const focus = focusOf(runWith(sequence, { stepIndex }, { moments: () => moments } as never), 'en');
      return [
        ...Object.keys(focus.lesson.goals),
        ...(focus.moments ?? []).map((each) => moments.find((one) => one === (each as object))?.id),
      ].join();
    });
    expect(seen).toEqual(['', 'a,cause 1,repair 1', '', 'b,cause 3,repair 3', 'b,cause 3', 'b,cause 3,repair 3']);
  });
});
