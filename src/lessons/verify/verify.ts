/** Verifies a lesson: its tasks (prove-task.ts) and its texts (prove-texts.ts), with several seeds. */

import type { Files } from '../../platform/files.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { WrittenLesson } from '../format/lesson/lesson.ts';
import { type LessonTask, lastTask, stepsBetween, tasksOf } from '../format/lesson/tasks.ts';
import { type Work, withClusterSeed } from '../format/task/task.ts';
import { restartRuling } from '../run/restart-watch.ts';
import { afterText, requiredCommandsAt, scriptOf } from '../run/script/demonstration.ts';
import type { Arrival } from './grader.ts';
import { type OfferedLines, proveControls } from './prove-controls.ts';
import { provePictures } from './prove-pictures.ts';
import { proveProject } from './prove-project.ts';
import { provePremises } from './prove-reading.ts';
import { proveSpellings } from './prove-spellings.ts';
import { proveTalk } from './prove-talk.ts';
import { proveTask, type TaskProof } from './prove-task.ts';
import { proveTexts } from './prove-texts.ts';
import {
  asWarning,
  type Check,
  type CheckResult,
  runScripts,
  type Seeds,
  seedList,
  typeLines,
  withSeed,
} from './proving.ts';
import { type Copier, copyAt, inCopiesOf } from './trial.ts';
import { tutorGrader } from './tutor-grader.ts';
import { type Play, WAIT } from './typist.ts';
import { proveLaws } from './why-laws/laws.ts';

export interface LessonProof {
  readonly id: string;
  readonly ok: boolean;
  readonly checks: readonly Check[];
}

/** One lesson with one seed. Trials do not depend on each other. */
export interface Trial {
  readonly lesson: WrittenLesson;
  readonly seed: number;
  /** Also run every command of the texts, and the general checks; these do not depend on the seed. */
  readonly withTexts: boolean;
  /** Also check the laws of `why`. They test our program, so they are not for other people's lessons. */
  readonly withLaws?: boolean;
}

/** @param seeds  a number of them begins with the lesson's own */
export function trialsOf(lesson: WrittenLesson, seeds: Seeds, withLaws = false): Trial[] {
  return seedList(seeds, lesson.world.seed).map((seed, index) => ({
    lesson,
    seed,
    withTexts: index === 0,
    withLaws: withLaws && index === 0,
  }));
}

export function proofOf({ id }: Pick<WrittenLesson, 'id'>, checks: readonly Check[]): LessonProof {
  return { id, ok: checks.every(({ ok }) => ok), checks };
}

/**
 * @param files    see `bootedWorld`
 * @param offered  without it, the lesson's controls are not checked
 */
export async function runTrial(
  { lesson, seed, withTexts, withLaws = false }: Trial,
  files?: Files,
  offered?: OfferedLines,
): Promise<readonly Check[]> {
  const { project } = lesson;
  if (project)
    return withSeed(seed, await proveProject({ lesson, project, seed, isWhole: withTexts, platformFiles: files }));
  const checks = await inCopiesOf(withClusterSeed(lesson, seed), files, async (start, copyOf) => {
    const again = () => copyOf(start);
    const play: Play = { prepared: again(), done: [] };
    const trial = { lesson, start, play, copyOf, withGeneral: withTexts, withLaws };
    const results: CheckResult[] = [];
    for (const task of tasksOf(lesson)) results.push(...(await proveTaskOf(trial, task)));
    await typeSteps(trial, stepsBetween(lastTask(lesson).openTo, lesson.steps.length));
    results.push(...(await proveTexts(lesson, again, play, withTexts)));
    results.push(...(await provePremises(lesson, again)));
    // A presenter always has the lesson's own seed.
    if (withTexts) results.push(...(await proveTalk(lesson, again)));
    if (withTexts && offered) results.push(...(await proveControls(lesson, start, copyOf, offered)));
    const later = withTexts ? [...provePictures(lesson, start), ...(await proveSpellings(lesson, start, copyOf))] : [];
    // A pack that passed `verify` before it had these checks still does.
    return [...results, ...(lesson.isFromPack ? later.map(asWarning) : later)];
  });
  return withSeed(seed, checks);
}

interface StartedTrial {
  readonly lesson: WrittenLesson;
  /** The proof only copies this world. */
  readonly start: World;
  /** Goes through the steps in order, in one shell, as far as a task needs them. */
  readonly play: Play;
  readonly copyOf: Copier;
  readonly withGeneral: boolean;
  readonly withLaws: boolean;
}

async function proveTaskOf(trial: StartedTrial, task: LessonTask): Promise<CheckResult[]> {
  const { lesson, withGeneral, withLaws } = trial;
  const { results, general, start, solved } = await proveInPlace(trial, task);
  const { steps, goals } = lesson.texts.en;
  const asked = [steps[lesson.steps[task.step]?.id ?? ''], ...Object.keys(task.goals).map((id) => goals[id])];
  const generalResults = withGeneral ? await general(asked.join('\n')) : [];
  // An earlier task may leave faults for the later ones.
  const laws =
    withLaws && solved && task === lastTask(lesson) ? await proveLaws(lesson, start.seed, start, solved) : [];
  const prefix = task.stepId === undefined ? '' : `step ${task.stepId}: `;
  // A pack that passed `verify` before it had these checks still does.
  return [...results, ...(lesson.isFromPack ? generalResults.map(asWarning) : generalResults), ...laws].map((each) => ({
    ...each,
    name: `${prefix}${each.name}`,
  }));
}

/** Proves a task from the start of the lesson if it is meant to work there. Otherwise, or if that fails, the earlier steps run first. */
async function proveInPlace(trial: StartedTrial, task: LessonTask): Promise<TaskProof> {
  const { lesson, start, copyOf } = trial;
  // The command of success belongs to the last task.
  const texts = task === lastTask(lesson) ? lesson.texts : undefined;
  const work = withRepeats(lesson, task);
  const untilRestart = restartRuling(lesson, task);
  const prove = (arrival: Arrival) => proveTask(work, arrival, tutorGrader(work, arrival, untilRestart), texts);
  const holds = ({ results }: TaskProof) => results.every(({ ok }) => ok);
  if (task.needsEarlierSteps) return prove(await playUpTo(trial, task));
  const alone = await prove({ start, copy: async () => copyOf(start), type: runScripts });
  if (holds(alone) || task.leadIn.every((step) => scriptOf(lesson, step, 'en').length === 0)) return alone;
  const after = await prove(await playUpTo(trial, task));
  return holds(after) ? after : alone;
}

/** @returns the cluster at the task, in which its first solution continues the play */
async function playUpTo(trial: StartedTrial, task: LessonTask): Promise<Arrival> {
  const { lesson, play, copyOf } = trial;
  await typeSteps(trial, task.leadIn);
  const arrival = await copyAt(play.prepared, copyOf);
  return {
    start: arrival.world,
    first: play.prepared,
    copy: () => copyAt(arrival, copyOf),
    async type(prepared, fix) {
      const log = prepared === play.prepared ? play.done : [];
      const lastError = await typeLines(prepared, afterText(lesson, task.step, fix, 'en'), log);
      // The proof goes on to wait until the goals are met.
      log.push(WAIT);
      return lastError;
    },
  };
}

async function typeSteps({ lesson, play }: StartedTrial, steps: readonly number[]): Promise<void> {
  for (const step of steps) await typeLines(play.prepared, scriptOf(lesson, step, 'en'), play.done);
}

/** A learner may run all commands of a step before asking for its solution, which then repeats some of them. That must work too. */
function withRepeats(lesson: WrittenLesson, task: LessonTask): Work {
  const [shown, [solution = []]] = [requiredCommandsAt(lesson, task.step, 'en'), task.solutions];
  const isMixed = solution.some((line) => shown.includes(line)) && solution.some((line) => !shown.includes(line));
  return isMixed ? { ...task, solutions: [...task.solutions, [...shown, ...solution]] } : task;
}
