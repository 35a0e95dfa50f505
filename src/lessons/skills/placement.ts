/** Finds a learner's level with drills at the prompt. Only a drill that is solved unaided counts, so neither guessing nor Enter waives anything. */
import type { LessonHead } from '../lesson.ts';
import type { Attempt } from './attempt.ts';
import { DAY_MINUTES, type PlannedExercise, totalMinutes, withSeeds } from './day.ts';
import type { ExerciseHead, Skill } from './skill.ts';

export const PLACEMENT_DRILLS = 8;
const LONGEST_DRILL_MINUTES = 2;
/** After this many misses in a row the level is found, and more would only discourage. */
const LAST_MISS = 3;
const LONG_STRIDE = 2;
/** Deep enough to spare somebody who knows Kubernetes the first commands, and two drills away from them for a beginner. */
const FIRST_DEPTH = 2;
/** A success implies about this many further skills: with fewer the time runs out, and with more a drill is a leap. */
const BASES_AT_ONCE = 2;

export interface PlacementOutcome {
  /** The skills whose drill was solved unaided. */
  readonly shown: readonly Skill[];
  /** The skills on which the shown skills build. */
  readonly implied: readonly Skill[];
  /** Ids of the lessons that may be skipped. */
  readonly placed: readonly string[];
  /** Id of a lesson. */
  readonly beginWith: string | undefined;
}

/**
 * Asks only for skills that the results so far leave open: no base of a solved drill, and no skill that builds on a missed drill.
 * @param done  the attempts of this placement, the oldest first
 * @returns undefined when the placement is over
 */
export function nextPlacementDrill(
  skills: readonly Skill[],
  done: readonly Attempt[],
  nowMs: number,
): PlannedExercise | undefined {
  const missesInARow = done.length - 1 - done.findLastIndex(({ outcome }) => outcome === 'unaided');
  if (done.length >= PLACEMENT_DRILLS || missesInARow >= LAST_MISS) return undefined;
  const { depthOf, basesOf } = treeOf(skills);
  const { shown, implied, missed } = findingsOf(skills, done);
  const known = [...shown, ...implied];
  const asked = done.flatMap((attempt) => skills.filter(({ id }) => attempt.skills.includes(id)));
  const [last, isUp] = [asked.at(-1), done.at(-1)?.outcome === 'unaided'];
  // Long strides find the level, and short ones follow once there is both a success and a miss.
  const stride = (shown.length > 0 && missed.length > 0 ? 1 : LONG_STRIDE) * (isUp ? 1 : -1);
  const target = last ? depthOf(last) + stride : FIRST_DEPTH;
  const deepest = last && !isUp ? depthOf(last) : Number.POSITIVE_INFINITY;
  const minutesLeft = DAY_MINUTES - totalMinutes(done);
  // A miss below a solved drill may have been a slip, so it bars nothing.
  const barriers = missed.filter((skill) => shown.every((each) => depthOf(each) <= depthOf(skill)));
  const open = skills
    .filter((skill) => depthOf(skill) <= deepest)
    .filter(
      (skill) => ![...known, ...missed].includes(skill) && !basesOf(skill).some((base) => barriers.includes(base)),
    )
    .flatMap((skill) => drillsOf(skill, minutesLeft).map((drill) => ({ skill, drill })));
  const isOnward = (rise: number) => rise * stride > 0 && rise <= LONG_STRIDE;
  const onward = open.filter(({ skill }) => !last || isOnward(depthOf(skill) - depthOf(last)));
  // Of drills at the right depth, prefer another area, a short drill, and a drill that builds on a few skills which were not asked yet.
  const costOf = ({ skill, drill }: (typeof open)[number]) =>
    Math.abs(depthOf(skill) - target) +
    asked.filter(({ area }) => area === skill.area).length / 2 +
    drill.minutes +
    Math.abs(basesOf(skill).filter((base) => !known.includes(base)).length - BASES_AT_ONCE) / 2;
  const [next] = (onward.length > 0 ? onward : open)
    .map((choice) => ({ ...choice, cost: costOf(choice) }))
    .sort((a, b) => a.cost - b.cost);
  return next && withSeeds([next.drill], done, nowMs)[0];
}

function drillsOf({ exercises }: Skill, minutesLeft: number): ExerciseHead[] {
  const longest = Math.min(LONGEST_DRILL_MINUTES, minutesLeft);
  return exercises.filter(({ kind, minutes, hardening }) => kind === 'drill' && minutes <= longest && !hardening);
}

/** A skill that was shown waives only the lessons that introduce it: the first steps, and its easiest lesson. */
export function placementOutcome(
  skills: readonly Skill[],
  lessons: readonly Pick<LessonHead, 'id' | 'skills' | 'track'>[],
  done: readonly Attempt[],
): PlacementOutcome {
  const { depthOf, basesOf } = treeOf(skills);
  const { shown, implied, missed } = findingsOf(skills, done);
  const known = [...shown, ...implied];
  const isKnown = (id: string) => known.some((skill) => skill.id === id);
  const firstSteps = lessons.filter(({ track }) => track === 'basics').map(({ id }) => id);
  const introductions = [...firstSteps, ...known.map((skill) => skill.lessons[0])];
  const placed = lessons
    .filter(({ id, skills: own }) => introductions.includes(id) && own.length > 0 && own.every(isKnown))
    .map(({ id }) => id);
  const firstLesson = (skill: Skill) => skill.lessons.find((id) => firstSteps.includes(id)) ?? skill.lessons[0];
  const isLater = (skill: Skill) => Number(!firstSteps.includes(firstLesson(skill) ?? ''));
  const unknown = skills
    .filter((skill) => !known.includes(skill))
    .sort((a, b) => depthOf(a) - depthOf(b) || isLater(a) - isLater(b));
  // A skill below the learner's level that was not asked is probably known. Its lessons are not waived, but the learner does not begin there.
  const level = Math.min(Math.max(0, ...shown.map(depthOf)), ...missed.map(depthOf));
  const ahead = unknown.filter((skill) => depthOf(skill) >= level);
  const gaps = ahead.filter((skill) => missed.some((each) => each === skill || basesOf(each).includes(skill)));
  const [beginWith] = [...gaps, ...ahead, ...unknown.toReversed()].flatMap((skill) => firstLesson(skill) ?? []);
  return { shown, implied, placed, beginWith };
}

function findingsOf(skills: readonly Skill[], done: readonly Attempt[]) {
  const { basesOf } = treeOf(skills);
  const attemptsAt = ({ id }: Skill) => done.filter((attempt) => attempt.skills.includes(id));
  const missed = skills.filter((skill) => attemptsAt(skill).some(({ outcome }) => outcome !== 'unaided'));
  const shown = skills.filter((skill) => attemptsAt(skill).length > 0 && !missed.includes(skill));
  const bases = shown.flatMap(basesOf);
  const implied = skills.filter((skill) => bases.includes(skill) && attemptsAt(skill).length === 0);
  return { shown, implied, missed };
}

function treeOf(skills: readonly Skill[]) {
  const parentsOf = ({ buildsOn }: Skill) => skills.filter(({ id }) => buildsOn.includes(id));
  /** The length of the longest chain of skills below it. */
  const depthOf = (skill: Skill): number => Math.max(0, ...parentsOf(skill).map((parent) => 1 + depthOf(parent)));
  const basesOf = (skill: Skill): Skill[] => [...new Set(parentsOf(skill).flatMap((each) => [each, ...basesOf(each)]))];
  return { depthOf, basesOf };
}
