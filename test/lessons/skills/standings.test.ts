/** What follows from a learner's attempts, for a made-up skill: the taught exercises, the fresh lessons and the standing. */
import { expect, test } from 'vitest';
import type { Attempt } from '../../../src/lessons/skills/attempt.ts';
import { learnerOf, standingsOf } from '../../../src/lessons/skills/learner.ts';
import { practisedToday } from '../../../src/lessons/skills/successes.ts';
import {
  freshIdeasOf,
  type LearnerHistory,
  promisedIdeas,
  taughtExercises,
} from '../../../src/lessons/skills/taught.ts';
import { attempt, head, idsOf, msOn, NOW, skillOf, TODAY, timeOn } from './small-skills.ts';

const skill = skillOf(
  [
    head('a1'),
    head('a2', { lesson: 'later', alsoTaughtBy: ['aside'] }),
    head('a3', { lesson: 'later', hardening: 1 }),
    head('a4', { kind: 'incident' }),
  ],
  { lessons: ['lesson-a', 'later', 'uses'] },
);
const history = (fields: Partial<LearnerHistory>) => ({ attempts: [], done: [], placed: [], ...fields });
const lesson = (id: string, day: number, outcome: Attempt['outcome'] = 'offered'): Attempt => ({
  id,
  kind: 'lesson',
  skills: ['a'],
  at: timeOn(day),
  outcome,
});
const exam = (outcome: Attempt['outcome']) => attempt('a-task', -1, outcome, { kind: 'exam' });
const isPlacement = true;

test.each<[string, Partial<LearnerHistory>, string]>([
  ['nothing', {}, ''],
  ['its lesson', { done: ['lesson-a'] }, 'a1 a4'],
  ['another lesson that teaches one', { done: ['aside'] }, 'a2'],
  ['a waived lesson', { placed: ['lesson-a'] }, 'a1'],
  ['a waived lesson without exercises', { placed: ['uses'] }, 'a1 a2 a3'],
  ['an unfinished lesson', { attempts: [lesson('lesson-a', -1, 'unaided')] }, ''],
  ['an exercise on request', { attempts: [attempt('a3', -2), attempt('a2', -1, 'wrong')] }, 'a1 a2 a3'],
  ['an exercise on request beside a lesson', { done: ['lesson-a'], attempts: [attempt('a2', -1)] }, 'a1 a2 a4'],
  ['an exercise of another skill', { attempts: [attempt('b1', -1)] }, ''],
  ['a hardening drill', { attempts: [attempt('a3', -1)] }, 'a3'],
  ['a solved task of an exam', { attempts: [exam('unaided')] }, 'a1 a2 a3'],
  ['a failed task of an exam', { attempts: [exam('wrong')] }, ''],
  ['one of its incidents', { attempts: [attempt('a4', -1, 'unaided', { kind: 'incident' })] }, ''],
  ['a success in the placement', { attempts: [attempt('a1', -1, 'unaided', { isPlacement })] }, 'a1 a2 a3'],
  ['a miss in the placement', { attempts: [attempt('a1', -1, 'wrong', { isPlacement })] }, ''],
])('the exercises that are taught after %s', (_, fields, ids) => {
  expect(idsOf(taughtExercises(skill, history(fields)))).toBe(ids);
});

test.each<[string, Attempt[], string[]]>([
  ['of a week ago', [lesson('lesson-a', -7)], ['a1']],
  ['of eight days ago', [lesson('lesson-a', -8)], []],
  ['with a hardening drill', [lesson('later', 0)], ['a2']],
  ['without exercises of its own', [lesson('uses', 0)], ['a1 a2']],
  ['practised on the same day', [lesson('uses', -2), attempt('a1', -2), attempt('b1', -1)], ['a1 a2']],
  ['practised on a later day', [lesson('uses', -2), attempt('a1', -1)], []],
])('the exercises that bring back a lesson %s', (_, attempts, ids) => {
  const ideas = freshIdeasOf(skill, skill.exercises, history({ attempts, done: skill.lessons }), TODAY);
  expect(ideas.map(({ exercises }) => idsOf(exercises))).toEqual(ids);
});

test('only the first two lessons of the day before that have a short exercise are promised', () => {
  const idea = (id: string, day: number, ...minutes: number[]) => ({
    lesson: id,
    skill,
    atMs: msOn(day),
    exercises: minutes.map((each) => head('a1', { minutes: each })),
  });
  const fresh = [
    idea('old', -2, 1),
    idea('long', -1, 4),
    idea('one', -1, 4, 3),
    idea('two', -1, 1),
    idea('three', -1, 1),
  ];
  expect(promisedIdeas(fresh, TODAY).map((each) => each.lesson)).toEqual(['one', 'two']);
});

const solvedOn = (finishedAt?: string) => ({ lessons: { 'lesson-a': { done: true, finishedAt } } });
const after = (attempts: Attempt[], progress: object = solvedOn(timeOn(-20))) =>
  learnerOf({ lessons: {}, ...progress, learner: { attempts } }, [skill], NOW);
const guess = (day: number, outcome: Attempt['outcome'] = 'unaided') =>
  attempt('a9', day, outcome, { kind: 'prediction' });
const proved = [attempt('a1', -19), attempt('a2', -18)];

test.each<[string, Attempt[], object | undefined, object]>([
  [
    'an unfinished lesson',
    [],
    { lessons: { 'lesson-a': { done: false } } },
    { state: 'new', dueAt: undefined, weakness: 0 },
  ],
  [
    'a lesson of today',
    [lesson('lesson-a', 0)],
    solvedOn(timeOn(0)),
    { state: 'learning', dueInDays: 1, dueAt: timeOn(1, -540), promisedBy: ['lesson-a'], weakness: 3 },
  ],
  ['an old lesson', [], undefined, { state: 'due', dueInDays: -19, promisedBy: [] }],
  ['a lesson without a time', [], solvedOn(), { state: 'due', dueInDays: 0 }],
  ['a lesson in the future', [], solvedOn(timeOn(3)), { state: 'due', dueInDays: 0 }],
  [
    'a lesson that the placement has waived',
    [attempt('b1', -1, 'unaided', { isPlacement })],
    { placed: ['lesson-a'] },
    { dueInDays: 30, weakness: 0 },
  ],
  ['a miss in the placement', [attempt('a1', 0, 'wrong', { isPlacement })], {}, { state: 'new' }],
  ['a miss in the placement after its lesson', [attempt('a1', 0, 'wrong', { isPlacement })], undefined, { misses: 1 }],
  [
    'a success in the placement',
    [attempt('a1', 0, 'unaided', { isPlacement }), attempt('b1', 0)],
    {},
    { state: 'learning', weakness: 0 },
  ],
  [
    'an old success in the placement',
    [attempt('a1', -9, 'unaided', { isPlacement })],
    {},
    { state: 'due', weakness: 1 },
  ],
  ['a hint in the placement', [attempt('a1', 0, 'hint', { isPlacement })], {}, { dueInDays: 1, weakness: 3 }],
  ['one success', [attempt('a1', 0)], {}, { state: 'learning', weakness: 1 }],
  [
    'two misses',
    [attempt('a1', -1, 'wrong'), attempt('a2', 0, 'skipped')],
    undefined,
    { dueInDays: 1, misses: 2, weakness: 6 },
  ],
  ['two old proofs', proved, undefined, { state: 'due', weakness: 0.5 }],
  ['a right answer once it is proved', [...proved, guess(0)], undefined, { state: 'solid', weakness: 0 }],
  ['a right answer before it is proved', [attempt('a1', -1), guess(0)], undefined, { dueInDays: 2 }],
  ['a right answer when it is due', [guess(0)], undefined, { dueInDays: 1, weakness: 3 }],
  ['a right answer after a hint', [attempt('a1', 0, 'hint'), guess(0)], undefined, { dueInDays: 1 }],
  ['a hint once it is proved', [...proved, attempt('a1', 0, 'hint')], undefined, { dueInDays: 2, weakness: 2 }],
  ['a hint on the day before it is due', [attempt('a1', -2), attempt('a2', 0, 'hint')], undefined, { dueInDays: 1 }],
  ['a mistake in a lesson while it is due', [lesson('uses', 0, 'wrong')], undefined, { dueInDays: -19, misses: 1 }],
  ['a success from the future', [attempt('a1', 9)], undefined, { state: 'due', dueInDays: 0 }],
  ['a miss, and a success from the future', [attempt('a1', -1, 'wrong'), attempt('a2', 9)], undefined, { misses: 1 }],
  [
    'a miss, and a miss from the future',
    [attempt('a1', -1, 'wrong'), attempt('a2', 9, 'wrong')],
    undefined,
    { misses: 2 },
  ],
  [
    'a miss and a success, both from the future',
    [attempt('a1', 8, 'wrong'), attempt('a2', 9)],
    undefined,
    { misses: 0 },
  ],
])('the standing of a skill after %s', (_, attempts, progress, standing) => {
  expect(standingsOf(after(attempts, progress), NOW)).toMatchObject([standing]);
});

test.each<[string, Attempt[], unknown[]]>([
  ['an exercise of yesterday', [attempt('a1', -1)], []],
  ['a task of the placement', [attempt('a1', 0, 'unaided', { isPlacement })], []],
  ['a lesson', [lesson('lesson-a', 0, 'unaided')], []],
  ['offered commands', [attempt('a1', 0, 'offered')], [undefined]],
  ['an answer with help', [guess(0, 'hint')], ['withHint']],
  ['a remark that nobody asked for', [{ ...attempt('a1', 0, 'hint'), hints: ['remark 1'] }], ['solved']],
  ['a second hint', [attempt('a1', -1, 'hint'), attempt('a2', 0, 'hint')], ['withHint']],
  [
    'a success after misses in a lesson and in another skill',
    [lesson('uses', -2, 'wrong'), attempt('b1', -1, 'wrong'), attempt('a1', 0)],
    ['nearlySolid'],
  ],
])('what went well today after %s', (_, attempts, successes) => {
  expect(practisedToday(after(attempts.slice(0, -1)), after(attempts), NOW).map(({ success }) => success)).toEqual(
    successes,
  );
});

test('a new lesson brings a solid skill back on the next day, and one that no longer claims the skill does not count', () => {
  const lessons = { 'lesson-a': { done: true, finishedAt: timeOn(-20) }, later: { done: true, finishedAt: timeOn(0) } };
  expect(
    standingsOf(after([attempt('a1', -2), attempt('a2', -1), lesson('later', 0)], { lessons }), NOW),
  ).toMatchObject([{ state: 'solid', dueInDays: 1 }]);
  const missesAfter = (id: string) => {
    const learner = learnerOf(
      { ...solvedOn(), learner: { attempts: [lesson(id, 0, 'wrong')] } },
      [skill, skillOf([head('b1')])],
      NOW,
    );
    return learner.memories.get('a')?.misses;
  };
  expect(['uses', 'of-a-pack', 'lesson-b'].map(missesAfter)).toEqual([1, 1, 0]);
});

test('a skill without a taught exercise is never due', () => {
  expect(standingsOf(after([exam('wrong')], {}), NOW)).toMatchObject([
    { state: 'learning', dueInDays: undefined, dueAt: undefined },
  ]);
});
