import { expect, test } from 'vitest';
import { headOf } from '../../../../../src/lessons/format/lesson/lesson.ts';
import type { Attempt } from '../../../../../src/lessons/skills/attempt.ts';
import type { LessonSummary } from '../../../../../src/ui/tutor/modes/course/lesson-summary.ts';
import { listLessons } from '../../../../../src/ui/tutor/modes/course/summaries.ts';
import { HARDENING, isSeries, TODAY } from '../../../../../src/ui/tutor/modes/practice/ids.ts';
import { overviewOf } from '../../../../../src/ui/tutor/modes/practice/overview.ts';
import { plannedSeries, planOf, whyNoPlan } from '../../../../../src/ui/tutor/modes/practice/plans.ts';
import { lessons } from '../../../../lessons/all-lessons.ts';
import { NO_PROGRESS, skills, timeOf } from '../../../../lessons/skills/scripted-learner.ts';
import { summary } from '../lesson/summaries.ts';
import { attemptOn, overviewAfter, progressAfter } from './tiny-skills.ts';

test("after the day's practice, a begun project is offered at its stage, and is not called a lesson", () => {
  const progress = {
    ...NO_PROGRESS,
    lessons: { 'my-scheduler': { step: 2, done: false, unaided: [], passed: ['bind'] } },
  };
  const series = plannedSeries(TODAY, {
    list: (language) => listLessons(lessons.map(headOf), progress, language),
    overview: () => overviewOf(progress, skills, timeOf(1)),
    progress: () => progress,
  });
  const { following, paragraphs } = series.lastPage([])('en');
  expect(following).toEqual({ id: 'my-scheduler', title: 'My scheduler, stage 2' });
  expect(paragraphs.join()).not.toContain('lesson');
});

const learned = [attemptOn('pods', 'unaided', -30)];

function seriesAfter(id: string, attempts: Attempt[], list: LessonSummary[] = [], more = {}) {
  const overview = { ...overviewAfter(attempts), ...more };
  return plannedSeries(id, { list: () => list, overview: () => overview, progress: () => progressAfter(attempts) });
}

test.each([
  [TODAY, ['pods']],
  ['practice:logs', ['logs']],
  [HARDENING, ['secrets']],
  ['practice:none', []],
])('the plan of %s trains %j', (id, trained) => {
  expect([...new Set(planOf(id, overviewAfter(learned)).map(({ skill }) => skill))]).toEqual(trained);
});

test('only the ids of the day, the placement and a skill name a series', () => {
  expect(['practice', 'placement', 'practice:pods', 'practices'].map(isSeries)).toEqual([true, true, true, false]);
});

test.each([
  [TODAY, [], 'finish a lesson first'],
  [TODAY, [attemptOn('pods', 'wrong')], 'come back tomorrow'],
  [HARDENING, [], 'No hardening drill is left'],
  ['practice:logs', [], 'The skill logs has no exercise now'],
  ['practice:lgos', [], 'There is no skill "lgos": did you mean logs?'],
  [`practice:${'x'.repeat(99)}`, [], `"${'x'.repeat(60)}"; `],
])('an empty plan of %s after %j says: %s', (id, attempts, sentence) => {
  expect(whyNoPlan(id, overviewAfter(attempts), 'en')).toContain(sentence);
});

test.each([
  ['', '', 1, 4],
  ['a', '', 2, 4],
  ['a', 'b', 3, 3],
  ['a b a', '', 4, 4],
  ['a b a c', '', undefined, 4],
])(
  'after "%s", and without "%s", the plan a b a c goes on at its exercise %s, of %i',
  (done, unproved, seed, count) => {
    const today = ['a', 'b', 'a', 'c'].map((id, index) => ({ id, seed: index + 1 }));
    const series = seriesAfter(TODAY, [], [], { today });
    const results = (done.match(/\w/g) ?? []).map((id) => ({ id }) as Attempt);
    expect([series.next(results, new Set(unproved))?.seed, series.count(results, new Set(unproved))]).toEqual([
      seed,
      count,
    ]);
  },
);

test.each<[Partial<Attempt>, object, string]>([
  [{}, {}, '**✓ Solved without help.**'],
  [{ kind: 'prediction' }, {}, '**✓ Right, without help.**'],
  [{ kind: 'prediction', outcome: 'wrong' }, {}, '**✗ Not this time.**'],
  [{ outcome: 'solution' }, {}, '**○ You saw the solution, so this needs another try.**'],
  [{ outcome: 'solution', isCauseNamed: true }, {}, '**○ `why` named the cause, so this needs another try.**'],
  [
    { outcome: 'hint', isCauseNamed: true },
    { dueInDays: 1 },
    '**◐ Done, with some help.** “Skill logs” comes back tomorrow.',
  ],
  [{ outcome: 'hint', hints: ['remark 1'] }, { dueInDays: 1 }, '**✓ Solved.** “Skill logs” comes back tomorrow.'],
  [{}, { dueInDays: 2, state: 'solid' }, '**✓ Solved without help.** “Skill logs” is solid, and comes back in 2 days.'],
])('the result %j of a skill with %j counts as %s', (result, standing, sentence) => {
  const standings = overviewAfter([]).standings.map((each) => ({ ...each, ...standing }));
  expect(seriesAfter(TODAY, [], [], { standings }).counted({ ...attemptOn('logs', 'unaided'), ...result }, 'en')).toBe(
    sentence,
  );
});

const nextLesson = [summary('first-pod', { isNext: true })];
const missed = [attemptOn('logs', 'wrong')];
const workedOn = 'You found what to work on: “Skill logs”. The next try is usually easier.';
const comeBack = expect.stringMatching(/^\*\*Come back .*\*\*$/);

test.each<[string, Attempt[], LessonSummary[], unknown[], object | undefined]>([
  [TODAY, [], [], ['', ''], undefined],
  [
    TODAY,
    missed,
    nextLesson,
    [workedOn, '**Come back tomorrow.** First steps 0 of 1: the next lesson is “Title first-pod”, 5 min.'],
    { id: 'first-pod', title: 'next lesson: Title first-pod' },
  ],
  [
    TODAY,
    [
      ...learned,
      { ...attemptOn('pods', 'unaided'), id: 'other' },
      attemptOn('logs', 'hint'),
      attemptOn('services', 'wrong'),
    ],
    [],
    ['**What went well**\n\n- Solid now: “Skill pods”\n- Solved with a hint: “Skill logs”', comeBack],
    undefined,
  ],
  ['practice:logs', [...learned, ...missed], nextLesson, [workedOn, ''], { id: TODAY, title: "today's practice" }],
  ['practice:logs', missed, [], [workedOn, comeBack], undefined],
  [
    HARDENING,
    [],
    [],
    ['', 'The path has more hardening drills for you.'],
    { id: HARDENING, title: 'the next hardening drills' },
  ],
  [
    HARDENING,
    [attemptOn('secrets', 'unaided', -30)],
    [],
    ['', 'You have solved every hardening drill.'],
    expect.objectContaining({ id: TODAY }),
  ],
])(
  'the last page of %s after %j says what went well and what comes next',
  (id, attempts, list, paragraphs, following) => {
    const title = id === TODAY ? 'Done for today' : 'Practice done';
    expect(seriesAfter(id, attempts, list).lastPage([])('en')).toEqual({ title, paragraphs, following });
  },
);

test('a skill that was solid before today is not named as newly solid', () => {
  const attempts = [...learned, { ...attemptOn('pods', 'unaided', -20), id: 'other' }, attemptOn('pods', 'unaided')];
  expect(seriesAfter(TODAY, attempts).lastPage([])('en').paragraphs[0]).toContain(
    '- Solved without help: “Skill pods”',
  );
});

test("the day's last page does not offer the day again", () => {
  expect(seriesAfter(TODAY, learned).lastPage([])('en').following).toBeUndefined();
});
