/** Chooses exercises: those of today, of one skill, and of the hardening path. The same learner on the same day gets the same plan. */
import { hashText } from '../../sim/kernel/hash.ts';
import { type Attempt, isMiss } from './attempt.ts';
import { type Learner, type SkillStanding, standingsOf } from './learner.ts';
import { dayOf, isProved } from './memory.ts';
import type { ExerciseHead, Skill } from './skill.ts';
import { type FreshIdea, IDEA_MINUTES, isOfOpener, isTaughtBy, promisedIdeas } from './taught.ts';

export interface PlannedExercise extends ExerciseHead {
  readonly seed: number;
}

export const DAY_MINUTES = 10;
/** A skill that keeps failing gets further exercises until the day has this many minutes. The rest of the day is for other due skills. */
const MISSES_MINUTES = 7;
const MOST_OF_ONE_SKILL = 5;
const EXERCISES_OF_A_SKILL = 3;
const SEEDS = 1_000_000;
/** Among exercises that were never played, the first of these kinds is chosen. */
const KINDS: readonly ExerciseHead['kind'][] = ['drill', 'prediction', 'repair', 'incident'];

/**
 * @returns today's remaining exercises, all of them taught. They are for the openers and yesterday's first lessons, then for skills that went wrong,
 *          then for the other recent lessons, and last for the skills that have been due longest.
 */
export function planDay(learner: Learner, nowMs: number): PlannedExercise[] {
  // An attempt from the future is moved to today, but takes none of its minutes.
  const today = learner.attempts.filter(({ at, clockAt = at }) =>
    [at, clockAt].every((time) => dayOf(time) === dayOf(nowMs)),
  );
  const standings = standingsOf(learner, nowMs).sort((a, b) => (a.dueInDays ?? 0) - (b.dueInDays ?? 0));
  const missed = mixAreas(standings.filter(({ misses }) => misses > 0));
  const others = mixAreas(standings.filter(({ misses }) => misses === 0));
  const fresh = learner.fresh
    .filter(({ atMs }) => dayOf(atMs) < dayOf(nowMs))
    .sort((a, b) => dayOf(b.atMs) - dayOf(a.atMs));
  const plan: ExerciseHead[] = [];
  const minutesUsed = () => totalMinutes([...today, ...plan]);
  const choices = ({ skill, misses }: SkillStanding) => {
    const taught = learner.taught.get(skill.id) ?? [];
    const short = taught.filter(({ kind }) => kind !== 'incident');
    return proofsFirst(learner, skill, nextOf(learner, misses > 0 && short.length > 0 ? short : taught, plan, today));
  };
  const addFirstThatFits = (exercises: readonly ExerciseHead[], limit: number) =>
    plan.push(...exercises.filter(({ minutes }) => minutesUsed() + minutes <= limit).slice(0, 1));
  // A skill whose exercise is too long waits for tomorrow. If it got a shorter exercise instead, a full day would get only predictions.
  const addIfDue = (standing: SkillStanding) => {
    const hasTask = plan.some(({ kind, skill }) => skill === standing.skill.id && kind !== 'prediction');
    const first = choices(standing).slice(0, 1);
    if (standing.state === 'due' && !hasTask && !first.some((exercise) => plan.includes(exercise)))
      addFirstThatFits(first, DAY_MINUTES);
  };
  const addIdea = (idea: FreshIdea) => {
    const isPlanned = idea.exercises.some((exercise) => plan.includes(exercise));
    if (!isPlanned) addFirstThatFits(exercisesFor(learner, idea).slice(0, 1), DAY_MINUTES);
  };

  promisedIdeas(learner.fresh, dayOf(nowMs)).forEach(addIdea);
  missed.forEach(addIfDue);
  fresh.filter(({ atMs }) => dayOf(atMs) === dayOf(nowMs) - 1).forEach(addIdea);
  for (let round = 1; round < MOST_OF_ONE_SKILL; round++)
    for (const standing of missed)
      if (round <= furtherExercises(standing, today)) addFirstThatFits(choices(standing), MISSES_MINUTES);
  fresh.forEach(addIdea);
  others.forEach(addIfDue);
  return withSeeds(plan, learner.attempts, nowMs);
}

/** An opener is about how a component behaves, so it comes back as a prediction. Another lesson comes back as a short task. */
function exercisesFor(learner: Learner, idea: FreshIdea): ExerciseHead[] {
  const rank = ({ kind, minutes }: ExerciseHead) =>
    minutes > IDEA_MINUTES ? 2 : Number((kind === 'prediction') !== isOfOpener(idea));
  return leastRecentFirst(learner, idea.exercises, []).sort((a, b) => rank(a) - rank(b));
}

/** A skill gets an exercise for each miss in a row before today. @returns how many are left after today's first */
function furtherExercises({ skill, state, misses }: SkillStanding, today: readonly Attempt[]): number {
  const own = today.filter(({ skills }) => skills.includes(skill.id));
  const played = state === 'due' ? 1 : own.filter(({ minutes }) => minutes !== undefined).length;
  return played === 0 ? 0 : Math.min(misses - own.filter(isMiss).length, MOST_OF_ONE_SKILL) - played;
}

/** A few different exercises of one skill, whether it is due or not. The learner has asked for it, so untaught exercises follow the taught ones. */
export function planSkill(learner: Learner, skillId: string, nowMs: number): PlannedExercise[] {
  const skill = learner.skills.find(({ id }) => id === skillId);
  if (!skill) return [];
  const plan: ExerciseHead[] = [];
  const isPossible = (exercise: ExerciseHead) =>
    !plan.includes(exercise) && totalMinutes([...plan, exercise]) <= DAY_MINUTES;
  const all = skill.exercises.filter((exercise) => exercise.kind !== 'incident' || isTaughtBy(exercise, learner.done));
  const isUntaught = (exercise: ExerciseHead) => Number(!isTaughtBy(exercise, [...learner.done, ...learner.placed]));
  for (let count = 0; count < EXERCISES_OF_A_SKILL; count++) {
    const next = nextOf(learner, all, plan, []).sort((a, b) => isUntaught(a) - isUntaught(b));
    plan.push(...next.filter(isPossible).slice(0, 1));
  }
  return withSeeds(plan, learner.attempts, nowMs);
}

/** The next hardening drills that were not solved, or only with the solution. A failed drill waits until the others have been tried. */
export function planHardening({ skills, attempts }: Learner, nowMs: number): PlannedExercise[] {
  const solved = new Set(attempts.filter((attempt) => !isMiss(attempt)).map(({ id }) => id));
  const lastTry = ({ id }: ExerciseHead) => attempts.findLastIndex((attempt) => attempt.id === id);
  const open = skills
    .flatMap(({ exercises }) => exercises)
    .filter(({ id, hardening }) => hardening !== undefined && !solved.has(id))
    .sort((a, b) => lastTry(a) - lastTry(b) || (a.hardening ?? 0) - (b.hardening ?? 0));
  const plan = open.filter((_, index) => totalMinutes(open.slice(0, index + 1)) <= DAY_MINUTES);
  return withSeeds(plan, attempts, nowMs);
}

/** @returns 0 if today's plan has more; undefined if no exercise has been taught */
export function daysUntilPractice(learner: Learner, nowMs: number): number | undefined {
  if (planDay(learner, nowMs).length > 0) return 0;
  const days = standingsOf(learner, nowMs).flatMap(({ dueInDays }) => dueInDays ?? []);
  return days.length > 0 ? Math.max(1, Math.min(...days)) : undefined;
}

/** Rounded up, to tell the learner. */
export function minutesOf(plan: readonly Pick<ExerciseHead, 'minutes'>[]): number {
  return Math.ceil(totalMinutes(plan));
}

export function totalMinutes(exercises: readonly Pick<Attempt, 'minutes'>[]): number {
  return exercises.reduce((sum, { minutes = 0 }) => sum + minutes, 0);
}

/** The seed changes with the day and with each play, but not while the learner plays other exercises, so that an exercise can be prepared ahead. */
export function withSeeds(
  plan: readonly ExerciseHead[],
  attempts: readonly Attempt[],
  nowMs: number,
): PlannedExercise[] {
  const today = attempts.filter(({ at }) => dayOf(at) === dayOf(nowMs));
  return plan.map((exercise, index) => {
    const plays = [...today, ...plan.slice(0, index)].filter(({ id }) => id === exercise.id).length;
    return { ...exercise, seed: 1 + (hashText(`${plays} ${dayOf(nowMs)} ${exercise.id}`) % SEEDS) };
  });
}

/** @returns those of these exercises of one skill that may follow the plan, without the one that was played last. An only exercise comes once a day. */
function nextOf(
  learner: Learner,
  exercises: readonly ExerciseHead[],
  plan: readonly ExerciseHead[],
  today: readonly Attempt[],
): ExerciseHead[] {
  const played = [...(exercises.length > 1 ? learner.attempts : today), ...plan];
  const last = played.findLast(({ id }) => exercises.some((exercise) => exercise.id === id));
  return leastRecentFirst(learner, exercises, plan).filter(({ id }) => id !== last?.id);
}

function leastRecentFirst(
  { attempts }: Learner,
  exercises: readonly ExerciseHead[],
  plan: readonly ExerciseHead[],
): ExerciseHead[] {
  const played = [...attempts, ...plan].map(({ id }) => id);
  const isHardening = ({ hardening }: ExerciseHead) => Number(hardening !== undefined);
  return exercises.toSorted(
    (a, b) =>
      played.lastIndexOf(a.id) - played.lastIndexOf(b.id) ||
      isHardening(a) - isHardening(b) ||
      KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind),
  );
}

/** Until a skill is proved, it needs typed exercises, and first the exercises that have not counted for the skill yet. */
function proofsFirst({ memories }: Learner, skill: Skill, exercises: readonly ExerciseHead[]): readonly ExerciseHead[] {
  const memory = memories.get(skill.id);
  if (!memory || isProved(memory)) return exercises;
  const rank = ({ id, kind }: ExerciseHead) =>
    kind === 'prediction' ? 2 : Number(!memory.needsHelp && memory.proofs.some((proof) => proof.id === id));
  return exercises.toSorted((a, b) => rank(a) - rank(b));
}

/** Keeps the order, except that a skill of the same area as its predecessor lets a skill of another area go first. */
function mixAreas(standings: readonly SkillStanding[]): SkillStanding[] {
  const left = standings.filter(({ state }) => state === 'due');
  const mixed: SkillStanding[] = [];
  while (left.length > 0) {
    const other = left.findIndex(({ skill }) => skill.area !== mixed.at(-1)?.skill.area);
    mixed.push(...left.splice(Math.max(0, other), 1));
  }
  return [...mixed, ...standings.filter(({ state }) => state !== 'due')];
}
