/** The rules of a skill's state, and of the plans. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { attemptsIn, type Outcome, withAttempts } from '../../../src/lessons/skills/attempt.ts';
import { daysUntilPractice, planHardening, planSkill, totalMinutes } from '../../../src/lessons/skills/day.ts';
import { learnerOf } from '../../../src/lessons/skills/learner.ts';
import type { ExerciseHead } from '../../../src/lessons/skills/skill.ts';
import { practisedToday, type Success } from '../../../src/lessons/skills/successes.ts';
import { joinProgress } from '../../../src/ui/tutor/saving/progress/join-progress.ts';
import { packProgress, unpackProgress } from '../../../src/ui/tutor/saving/progress/portable-progress.ts';
import type { Progress } from '../../../src/ui/tutor/saving/progress/progress-file.ts';
import {
  afterLesson,
  afterLessons,
  attemptAt,
  firstSteps,
  NO_PROGRESS,
  planOn,
  skills,
  standingsOn,
  timeOf,
} from './scripted-learner.ts';

const exercises = skills.flatMap((skill) => skill.exercises);
const exercise = (name: string) => exercises.find(({ id }) => id === `exercise-services-${name}`)!;
const [drill, repair, prediction] = [exercise('expose'), exercise('selector'), exercise('endpoints')];

type Play = readonly [day: number, exercise: ExerciseHead, outcome: Outcome];

function afterPlays(plays: readonly Play[], start = afterLessons(['first-service'])): Progress {
  return withAttempts(
    start,
    plays.map(([day, played, outcome], minute) => attemptAt(played, outcome, timeOf(day, minute))),
  );
}

const servicesOn = (progress: Progress, day: number) =>
  standingsOn(progress, day).find(({ skill }) => skill.id === 'services')!;
const proved: readonly Play[] = [
  [1, drill, 'unaided'],
  [4, repair, 'unaided'],
];

function opened(text: string): Progress {
  const progress = unpackProgress(text);
  if (typeof progress === 'string') throw new Error(`the progress is ${progress}`);
  return progress;
}

describe('a skill', () => {
  test('is new, then learning, solid and due', () => {
    expect(servicesOn(NO_PROGRESS, 0).state).toBe('new');
    expect(servicesOn(afterPlays([]), 0)).toMatchObject({ state: 'learning', dueInDays: 1 });
    const { state, dueInDays = 0 } = servicesOn(afterPlays(proved), 4);
    expect([state, dueInDays > 7]).toEqual(['solid', true]);
    expect(servicesOn(afterPlays(proved), 4 + dueInDays).state).toBe('due');
  });

  test.each<[string, Play]>([
    ['the same exercise', [4, drill, 'unaided']],
    ['the same day', [1, repair, 'unaided']],
    ['a right prediction', [4, prediction, 'unaided']],
    ['a hint', [4, repair, 'hint']],
    ['offered commands', [4, repair, 'offered']],
  ])('does not become solid by %s', (_, play) => {
    expect(servicesOn(afterPlays([[1, drill, 'unaided'], play]), play[0]).state).not.toBe('solid');
  });

  test('is not solid again by a right guess after a miss, but by a typed task', () => {
    const missed: Play[] = [...proved, [5, drill, 'solution'], [6, prediction, 'unaided']];
    expect(servicesOn(afterPlays(missed), 6)).toMatchObject({ state: 'learning', dueInDays: 1, misses: 1 });
    expect(servicesOn(afterPlays([...missed, [7, repair, 'unaided']]), 7).state).toBe('solid');
  });

  test('comes back later after no help than after a hint, and soonest after the solution', () => {
    const days = (['unaided', 'hint', 'solution'] as const).map(
      (outcome) => servicesOn(afterPlays([[1, drill, outcome]]), 1).dueInDays,
    );
    expect(days).toEqual([3, 2, 1]);
  });

  test('comes back within days after a hint, and no later until it is solved unaided', () => {
    const long: Play[] = [...proved, [18, drill, 'unaided'], [75, repair, 'hint']];
    expect(servicesOn(afterPlays(long), 75)).toMatchObject({ state: 'learning', dueInDays: 2 });
    const again: Play[] = [...long, [77, drill, 'hint'], [78, repair, 'hint']];
    expect(servicesOn(afterPlays(again), 78).dueInDays).toBe(1);
    expect(servicesOn(afterPlays([...again, [79, drill, 'unaided']]), 79).dueInDays).toBeLessThan(14);
  });

  test('is never weaker after a hint than after only pressing Enter', () => {
    for (const earlier of [[], proved]) {
      const inExercise = (outcome: Outcome) => servicesOn(afterPlays([...earlier, [9, drill, outcome]]), 9);
      const inLesson = (outcome: Outcome) =>
        servicesOn(afterLesson(afterPlays(earlier), 'first-service', 9, outcome), 9);
      expect(inExercise('hint').weakness).toBeLessThan(inExercise('skipped').weakness);
      expect(inLesson('hint')).toEqual(inLesson('offered'));
    }
  });
});

describe('the plan of a day', () => {
  test('has something on the day after the first lesson', () => {
    expect(planOn(NO_PROGRESS, 1)).toEqual([]);
    expect(planOn(afterLessons(['first-look']), 1)).toMatchObject([{ skill: 'look-around', lesson: 'first-look' }]);
  });

  test('begins with the skill of a wrong answer in a lesson', () => {
    const progress = afterLesson(afterLessons(firstSteps), 'first-chart', 3, 'wrong');
    expect(planOn(progress, 4)[0]?.skill).toBe('helm');
  });

  test('offers typed exercises until a skill is solid, and predictions only then', () => {
    const kindsAfter = (plays: readonly Play[]) =>
      planOn(afterPlays(plays), 400).flatMap(({ skill, kind }) => (skill === 'services' ? [kind] : []));
    const typed = exercises.filter(({ skill, kind }) => skill === 'services' && kind !== 'prediction');
    const playedOn = (day: (index: number) => number) =>
      typed.map((each, index): Play => [day(index), each, 'unaided']);
    expect(kindsAfter(playedOn(() => 1))).toEqual([expect.stringMatching(/drill|repair/)]);
    expect(kindsAfter(playedOn((index) => index + 1))).toEqual(['prediction']);
  });

  test('counts what was done today, and keeps the rest as it was', () => {
    const progress = afterLessons(firstSteps);
    const [first, ...rest] = planOn(progress, 1);
    const left = planOn(afterPlays([[1, first!, 'unaided']], progress), 1);
    expect(totalMinutes([first!, ...left])).toBeLessThanOrEqual(10);
    expect(rest).toContainEqual(left[0]);
  });

  test.each<[string, readonly Play[], Success | undefined]>([
    ['a second proof', proved, 'solid'],
    ['a first proof', [[4, drill, 'unaided']], 'nearlySolid'],
    [
      'a success after a hint',
      [
        [1, drill, 'hint'],
        [4, repair, 'unaided'],
      ],
      'better',
    ],
    [
      'a hint after the solution',
      [
        [1, drill, 'solution'],
        [4, repair, 'hint'],
      ],
      'better',
    ],
    [
      'a skill that was solid before',
      [
        [1, drill, 'unaided'],
        [2, repair, 'unaided'],
        [4, drill, 'unaided'],
      ],
      'unaided',
    ],
    ['a right answer', [[4, prediction, 'unaided']], 'predicted'],
    ['a first hint', [[4, drill, 'hint']], 'withHint'],
    ['a skipped exercise', [[4, drill, 'skipped']], undefined],
  ])('ends with what went well: %s', (_, plays, success) => {
    const nowMs = timeOf(4, 30);
    const learner = (played: readonly Play[]) => learnerOf(afterPlays(played), skills, nowMs);
    const practised = practisedToday(learner(plays.slice(0, -1)), learner(plays), nowMs);
    expect(practised.map((each) => [each.skill.id, each.success])).toEqual([['services', success]]);
  });

  test('ends with when to come back', () => {
    const [now, nowMs] = [afterPlays(proved), timeOf(4, 30)];
    const backInDays = daysUntilPractice(learnerOf(now, skills, nowMs), nowMs);
    expect(planOn(now, 3 + backInDays!)).toEqual([]);
    expect(planOn(now, 4 + backInDays!)).toHaveLength(1);
  });
});

test('each skill can be practised while it is new, with three different exercises and no incident', () => {
  const learner = learnerOf(NO_PROGRESS, skills, timeOf(0));
  for (const { id } of skills) {
    const plan = planSkill(learner, id, timeOf(0)).filter(({ kind }) => kind !== 'incident');
    expect([id, new Set(plan.map((each) => each.id)).size]).toEqual([id, 3]);
  }
  expect(planSkill(learner, 'no-such-skill', timeOf(0))).toEqual([]);
});

test('the hardening path goes on with the drills that are not solved', () => {
  const planAfter = (plays: readonly Play[]) =>
    planHardening(learnerOf(afterPlays(plays), skills, timeOf(1, 30)), timeOf(1, 30));
  const [first, second] = planAfter([]);
  expect([first?.hardening, second?.hardening]).toEqual([1, 2]);
  const next = planAfter([
    [1, first!, 'hint'],
    [1, second!, 'solution'],
  ]);
  expect(next.slice(0, 2).map(({ hardening }) => hardening)).toEqual([3, 4]);
  const others = skills.flatMap(({ exercises }) => exercises).filter(({ hardening = 0 }) => hardening > 2);
  const solved = [first!, ...others].map((drill): Play => [1, drill, 'unaided']);
  expect(planAfter([[1, second!, 'skipped'], ...solved]).map(({ id }) => id)).toEqual([second?.id]);
  expect(totalMinutes(next)).toBeLessThanOrEqual(10);
});

describe('saved progress', () => {
  test.each([
    ['built-in/progress.json', []],
    ['files/progress.json', ['look-around', 'services', 'etcd']],
    ['files/exported-progress.txt', ['look-around', 'services', 'etcd']],
    ['version-1.0.0/progress.json', ['services']],
    ['version-1.0.0/exported-progress.txt', ['services']],
  ])('of a release marks its skills as due, and stays whole: %s', (file, marked) => {
    const progress = opened(readFileSync(new URL(`../../released/${file}`, import.meta.url), 'utf8'));
    const met = standingsOn(progress, 1).filter(({ state }) => state !== 'new');
    expect(met.map(({ skill }) => skill.id)).toEqual(expect.arrayContaining(marked));
    expect(met.filter(({ state }) => state !== 'due')).toEqual([]);
    expect(planOn(progress, 1).length > 0).toBe(marked.length > 0);
    expect(opened(packProgress(afterPlays(proved, progress)))).toMatchObject(progress);
  });

  test('of two machines merges into what one machine would have, however often', () => {
    const [here, there] = [afterPlays(proved.slice(0, 1)), opened(packProgress(afterPlays(proved.slice(1))))];
    const joined = joinProgress(here, there);
    expect(servicesOn(joined, 4)).toEqual(servicesOn(afterPlays(proved), 4));
    expect(joinProgress(joined, there)).toEqual(joined);
    expect(attemptsIn(joinProgress(there, here))).toEqual(attemptsIn(joined));
  });

  test.each([null, 7, 'text', { attempts: 3 }, { attempts: [null, { id: 1 }] }])(
    'loses nothing else if its learner is %j',
    (learner) => {
      const { lessons } = afterPlays([]);
      const progress = opened(JSON.stringify({ version: 1, lessons, learner }));
      expect(progress.lessons).toEqual(lessons);
      expect(servicesOn(progress, 1).state).toBe('due');
      expect(servicesOn(joinProgress(progress, afterPlays(proved)), 4).state).toBe('solid');
    },
  );

  test('keeps the attempts beside a damaged one', () => {
    const attempts = attemptsIn(afterPlays(proved));
    const damaged = [{ at: 'soon' }, { minutes: -5 }, { skills: 'services' }].map((bad) => ({
      ...attempts[1],
      ...bad,
    }));
    expect(attemptsIn({ learner: { attempts: [...damaged, ...attempts] } })).toEqual(attempts);
  });
});
