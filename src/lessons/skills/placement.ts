/** Finds a learner's level with tasks at the prompt. Only a task that is solved unaided counts, so neither guessing nor Enter waives anything. */

import { FIRST_STEPS, MECHANISMS, OVERVIEW } from '../format/lesson/course.ts';
import type { LessonHead } from '../format/lesson/lesson.ts';
import type { Attempt } from './attempt.ts';
import { type PlannedExercise, withSeeds } from './day.ts';
import type { ExerciseHead, Skill } from './skill.ts';

export const PLACEMENT_TASKS = 8;
const LONGEST_TASK_MINUTES = 2;
/** After this many misses the level is found, and more would only discourage. */
const LAST_MISS = 3;
/** An experienced user knows at least this many everyday skills, and one more for a slip. */
const LEAST_EVERYDAY = 3;
const MOST_SLIPS = 1;

/** The skills in the order in which they are asked, each with the exercise that is nearest to real work. */
const EVERYDAY = new Map([
  ['logs', 'exercise-logs-keeps-exiting'],
  ['rollouts', 'exercise-rollouts-stuck'],
  ['services', 'exercise-services-selector'],
  ['resources', 'exercise-resources-no-node'],
  ['secrets', 'exercise-secrets-not-starting'],
  ['namespaces', 'exercise-namespaces-find'],
]);
/** Asked last, and only of an experienced user. A success waives a lesson, and a miss changes nothing. */
const RARE = new Map([
  ['placement', 'exercise-placement-select'],
  ['kubelet', 'exercise-kubelet-max-pods'],
]);

interface Assessment {
  /** The skills whose task was solved unaided. */
  readonly shown: readonly Skill[];
  /** The skills on which the shown skills build, and which were not asked. */
  readonly implied: readonly Skill[];
  /** The everyday skills, and those below them, whose task was not solved unaided. */
  readonly gaps: readonly Skill[];
  readonly isExperienced: boolean;
}

export interface PlacementOutcome extends Assessment {
  /** Ids of the lessons that may be skipped. */
  readonly placed: readonly string[];
  /** Id of a lesson: for an experienced user the first lesson on the inside of the cluster, and else the first step that is needed. */
  readonly beginWith: string | undefined;
}

/**
 * Goes through the everyday skills, and leaves out those that build on a gap. After a miss it asks for the skills below, to find where the gap begins.
 * @param done  the attempts of this placement, the oldest first
 * @returns undefined when the placement is over
 */
export function nextPlacementTask(
  skills: readonly Skill[],
  done: readonly Attempt[],
  nowMs: number,
): PlannedExercise | undefined {
  const { gaps, implied, isExperienced } = assessmentOf(skills, done);
  if (done.length >= PLACEMENT_TASKS || gaps.length >= LAST_MISS) return undefined;
  const isOpen = (skill: Skill) =>
    !implied.includes(skill) &&
    !done.some((attempt) => attempt.skills.includes(skill.id)) &&
    !basesOf(skill, skills).some((base) => gaps.includes(base));
  const [next] = [
    ...gaps.flatMap((gap) => basesOf(gap, skills)),
    ...withIds(EVERYDAY.keys(), skills),
    ...(isExperienced ? withIds(RARE.keys(), skills) : []),
  ]
    .filter(isOpen)
    .flatMap(tasksOf);
  return next && withSeeds([next], done, nowMs)[0];
}

/** @returns its short exercises at the prompt: the chosen one first, then the shortest */
function tasksOf({ exercises, id }: Skill): ExerciseHead[] {
  const isChosen = (exercise: ExerciseHead) => Number(exercise.id === (EVERYDAY.get(id) ?? RARE.get(id)));
  return exercises
    .filter(({ hardening, kind, minutes }) => kind !== 'prediction' && minutes <= LONGEST_TASK_MINUTES && !hardening)
    .sort((a, b) => isChosen(b) - isChosen(a) || a.minutes - b.minutes);
}

/** A skill that was shown waives only the lessons that introduce it: the first steps, and its easiest lesson outside the rest of the course. */
export function placementOutcome(
  skills: readonly Skill[],
  lessons: readonly Pick<LessonHead, 'id' | 'skills'>[],
  done: readonly Attempt[],
): PlacementOutcome {
  const assessment = assessmentOf(skills, done);
  const { gaps, implied, isExperienced, shown } = assessment;
  const known = [...shown, ...implied];
  const isKnown = (id: string) => known.some((skill) => skill.id === id);
  // The placement asks what the learner can do, and not how a component works.
  const inside = [OVERVIEW, ...MECHANISMS].flatMap((chapter) => chapter.lessons);
  const easiest = known.map((skill) => skill.lessons.find((id) => !inside.includes(id)));
  const introductions = [...FIRST_STEPS.lessons, ...easiest];
  const placed = lessons
    .filter(({ id, skills: own }) => introductions.includes(id) && own.length > 0 && own.every(isKnown))
    .map(({ id }) => id);
  const firstSteps = FIRST_STEPS.lessons.filter((id) => !placed.includes(id));
  const needed = gaps.flatMap((gap) => [gap, ...basesOf(gap, skills)]).filter((skill) => !known.includes(skill));
  const firstNeeded = firstSteps.find((id) => needed.some((skill) => skill.lessons[0] === id));
  return { ...assessment, placed, beginWith: isExperienced ? inside[0] : (firstNeeded ?? firstSteps[0]) };
}

function assessmentOf(skills: readonly Skill[], done: readonly Attempt[]): Assessment {
  const attemptsAt = ({ id }: Skill) => done.filter((attempt) => attempt.skills.includes(id));
  const missed = skills.filter((skill) => attemptsAt(skill).some(({ outcome }) => outcome !== 'unaided'));
  const shown = skills.filter((skill) => attemptsAt(skill).length > 0 && !missed.includes(skill));
  const bases = shown.flatMap((skill) => basesOf(skill, skills));
  const implied = skills.filter((skill) => bases.includes(skill) && attemptsAt(skill).length === 0);
  const everyday = withIds(EVERYDAY.keys(), skills);
  const gaps = missed.filter((skill) => everyday.some((each) => [each, ...basesOf(each, skills)].includes(skill)));
  const knownCount = everyday.filter((skill) => shown.includes(skill) || implied.includes(skill)).length;
  const isExperienced = gaps.length <= MOST_SLIPS && knownCount >= LEAST_EVERYDAY + gaps.length;
  return { shown, implied, gaps, isExperienced };
}

/** @returns the skills below this one, the nearest first */
function basesOf({ buildsOn }: Skill, skills: readonly Skill[]): Skill[] {
  const parents = skills.filter(({ id }) => buildsOn.includes(id));
  return [...new Set([...parents, ...parents.flatMap((parent) => basesOf(parent, skills))])];
}

function withIds(ids: Iterable<string>, skills: readonly Skill[]): Skill[] {
  return [...ids].flatMap((id) => skills.filter((skill) => skill.id === id));
}
