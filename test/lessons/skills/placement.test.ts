/** Where the placement puts learners of different levels. */
import { expect, test } from 'vitest';
import { withAttempts } from '../../../src/lessons/skills/attempt.ts';
import { totalMinutes } from '../../../src/lessons/skills/day.ts';
import { PLACEMENT_DRILLS, placementOutcome } from '../../../src/lessons/skills/placement.ts';
import { lessons } from '../all-lessons.ts';
import {
  firstSteps,
  guesses,
  knowsAll,
  NO_PROGRESS,
  onlyPressesEnter,
  planOn,
  type Script,
  skills,
  standingsOn,
  takePlacement,
} from './scripted-learner.ts';

const skillOf = (id: string | undefined) => skills.find((skill) => skill.id === id);
const depthOf = (id: string | undefined): number =>
  Math.max(0, ...(skillOf(id)?.buildsOn ?? []).map((base) => 1 + depthOf(base)));
const knowsUpTo =
  (depth: number): Script =>
  ({ skill }) =>
    depthOf(skill) <= depth ? 'unaided' : 'skipped';
const needsHints: Script = () => 'hint';

test.each(Object.entries({ guesses, onlyPressesEnter, needsHints }))(
  'a learner who %s is done after a few drills, skips nothing and begins with the first lesson',
  (_, script) => {
    const done = takePlacement(script);
    expect(done.length).toBeLessThanOrEqual(3);
    expect(placementOutcome(skills, lessons, done)).toEqual({
      shown: [],
      implied: [],
      placed: [],
      beginWith: 'first-look',
    });
  },
);

test('a miss does not send an untaught skill to practice', () => {
  expect(planOn(withAttempts(NO_PROGRESS, takePlacement(onlyPressesEnter)), 1)).toEqual([]);
});

test('who solves everything gets harder drills in several areas, and begins after the first steps', () => {
  const done = takePlacement(knowsAll);
  const asked = done.map(({ skills: [id] }) => id);
  const { placed, beginWith } = placementOutcome(skills, lessons, done);
  expect(done.length).toBeGreaterThanOrEqual(6);
  expect(asked.slice(0, 3).map(depthOf)).toEqual([...new Set(asked.slice(0, 3).map(depthOf))].sort());
  expect(new Set(asked.map((id) => skillOf(id)?.area)).size).toBeGreaterThanOrEqual(4);
  expect(placed.filter((id) => firstSteps.includes(id)).length).toBeGreaterThanOrEqual(10);
  expect(firstSteps).not.toContain(beginWith);
});

test.each([0, 1, 2, 3, 4, 5, 6, 7, 8])('who knows the skills up to depth %i skips nothing deeper', (depth) => {
  const done = takePlacement(knowsUpTo(depth));
  const { placed, beginWith = '', shown } = placementOutcome(skills, lessons, done);
  expect(done.length).toBeLessThanOrEqual(PLACEMENT_DRILLS);
  expect(totalMinutes(done)).toBeLessThanOrEqual(10);
  expect(done.filter(({ kind, minutes = 0 }) => kind !== 'drill' || minutes > 2)).toEqual([]);
  const waived = lessons.filter(({ id }) => placed.includes(id)).flatMap((lesson) => lesson.skills);
  expect(Math.max(...waived.map(depthOf))).toBeLessThanOrEqual(depth);
  expect(Math.max(...shown.map(({ id }) => depthOf(id)))).toBeGreaterThanOrEqual(Math.min(depth, 6) - 1);
  expect(placed).toContain('first-look');
  expect(placed).not.toContain(beginWith);
});

test('a miss is never followed by a harder drill, and three in a row end it', () => {
  let asked = 0;
  const depths = takePlacement(() => (asked++ < 2 ? 'unaided' : 'skipped')).map(({ skills: [id] }) => depthOf(id));
  expect(depths).toHaveLength(5);
  expect(depths.slice(2)).toEqual(depths.slice(2).sort().reverse());
});

test('one slip at the start does not hide what a learner knows', () => {
  let asked = 0;
  const done = takePlacement(() => (asked++ === 0 ? 'hint' : 'unaided'));
  const { shown, implied } = placementOutcome(skills, lessons, done);
  expect(Math.max(...shown.map(({ id }) => depthOf(id)))).toBeGreaterThanOrEqual(5);
  expect([...shown, ...implied]).not.toContain(skillOf(done[0]?.skills[0]));
});

test('the outcome marks skills as met, and none as solid', () => {
  const done = takePlacement(knowsAll);
  const { placed, shown, implied } = placementOutcome(skills, lessons, done);
  const standings = standingsOn(withAttempts({ ...NO_PROGRESS, placed }, done), 0);
  const met = standings.filter(({ state }) => state !== 'new');
  expect(new Set(met.map(({ state }) => state))).toEqual(new Set(['learning']));
  expect(new Set(met.map(({ skill }) => skill))).toEqual(new Set([...shown, ...implied]));
});
