/** What sixty days of practice do for learners of different kinds. */
import { describe, expect, test } from 'vitest';
import { attemptsIn } from '../../../src/lessons/skills/attempt.ts';
import { totalMinutes } from '../../../src/lessons/skills/day.ts';
import { oneIn, sweep, VARIATION } from '../../support/sweep.ts';
import { lessons } from '../all-lessons.ts';
import {
  afterLessons,
  type Day,
  firstSteps,
  guesses,
  knowsAll,
  live,
  NO_PROGRESS,
  onlyPressesEnter,
  planOn,
  type Script,
  skills,
  standingsOn,
} from './scripted-learner.ts';

const DAYS = 60;
const failsServices: Script = ({ skill }) => (skill === 'services' ? 'wrong' : 'unaided');
const needsHints: Script = () => 'hint';
const guessesLuckily: Script = ({ kind }) => (kind === 'prediction' ? 'unaided' : 'skipped');
const scripts = { knowsAll, guesses, guessesLuckily, onlyPressesEnter, needsHints, failsServices };

const sixtyDaysOf = (script: Script) => live(NO_PROGRESS, script, DAYS, firstSteps);
const playedIn = (days: readonly Day[]) => days.flatMap(({ plan }) => plan);
const solidOn = ({ progress }: Day, index: number) =>
  standingsOn(progress, index + 1).flatMap(({ skill, state }) => (state === 'solid' ? [skill.id] : []));

describe.each(sweep(Object.entries(scripts), oneIn(5)))('a learner who %s', (_, script) => {
  const days = sixtyDaysOf(script);
  const played = playedIn(days);

  test('gets at most ten minutes a day, and nothing more once they are played', () => {
    expect(Math.max(...days.map(({ plan }) => totalMinutes(plan)))).toBeLessThanOrEqual(10);
    expect(days.flatMap(({ progress }, index) => planOn(progress, index + 1))).toEqual([]);
  });

  test('never gets the same exercise twice running, nor with the same seed again', () => {
    expect(played.length).toBeGreaterThan(DAYS / 2);
    for (const own of [played, ...skills.map(({ id }) => played.filter(({ skill }) => skill === id))])
      expect(own.filter(({ id }, index) => id === own[index - 1]?.id)).toEqual([]);
    expect(new Set(played.map(({ id, seed }) => `${id} ${seed}`)).size).toBe(played.length);
  });

  test('gets only what the lessons before that day have taught', () => {
    const untaught = days.flatMap(({ plan }, index) =>
      plan.filter(({ lesson }) => !firstSteps.slice(0, index).includes(lesson)),
    );
    expect(untaught).toEqual([]);
  });
});

test.each(Object.entries({ guesses, guessesLuckily, onlyPressesEnter, needsHints }))(
  'a learner who %s never has a solid skill',
  VARIATION,
  (_, script) => expect(sixtyDaysOf(script).flatMap(solidOn)).toEqual([]),
);

test('a good learner makes every skill of the first steps solid, and has less and less to do', () => {
  const days = sixtyDaysOf(knowsAll);
  const met = skills.filter((skill) => skill.lessons.some((id) => firstSteps.includes(id))).map(({ id }) => id);
  expect(days.map(solidOn).at(-1)).toEqual(met);
  expect(totalMinutes(playedIn(days.slice(-20)))).toBeLessThan(totalMinutes(playedIn(days.slice(5, 25))) / 2);
});

test('a skill that always fails comes first each day, and gets most of the time', VARIATION, () => {
  const days = live(afterLessons(firstSteps), failsServices, DAYS);
  const played = playedIn(days);
  expect(totalMinutes(played.filter(({ skill }) => skill === 'services'))).toBeGreaterThan(totalMinutes(played) / 2);
  expect(new Set(days.slice(5).map(({ plan }) => plan[0]?.skill))).toEqual(new Set(['services']));
  // The others are not starved.
  expect(days.map(solidOn).at(-1)?.length).toBeGreaterThanOrEqual(17);
});

test('who returns after a month with everything due gets ten minutes, in several areas', () => {
  const { progress = NO_PROGRESS } = live(afterLessons(lessons.map(({ id }) => id)), knowsAll, 10).at(-1) ?? {};
  const plan = planOn(progress, 41);
  const areas = plan.map(({ skill }) => skills.find(({ id }) => id === skill)?.area);
  expect(standingsOn(progress, 41).filter(({ state }) => state === 'due').length).toBeGreaterThan(40);
  expect(totalMinutes(plan)).toBeGreaterThanOrEqual(9);
  expect(totalMinutes(plan)).toBeLessThanOrEqual(10);
  expect(new Set(areas).size).toBeGreaterThanOrEqual(3);
});

test('the attempts at a skill stop growing', () => {
  const days = live(afterLessons(['first-service']), failsServices, DAYS);
  expect(playedIn(days).length).toBeGreaterThan(200);
  expect(attemptsIn(days.at(-1)?.progress ?? NO_PROGRESS).length).toBeLessThan(35);
});
