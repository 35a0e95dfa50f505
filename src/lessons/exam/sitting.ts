/** A practice exam that is under way: its clock, its tasks and their clusters. The plain shell and the tutor's screen both use it. */

import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { SharedSettings } from '../../shell/laptop/prompt/shared-settings.ts';
import type { ShellOptions } from '../../shell/laptop/prompt/shell.ts';
import type { World } from '../../sim/cluster/world.ts';
import { type Inventory, inventoryOf } from '../run/short-cuts/inventory.ts';
import { enter, type Prepared } from '../start/prepare.ts';
import { setUp } from '../start/set-up.ts';
import { type ChosenTask, composeExam } from './composition.ts';
import { explainerOf } from './failure-cause.ts';
import { type Grade, grade, unmetGoals } from './grade.ts';
import type { ExamLibrary } from './library.ts';
import { type ExamPlan, minutesOf } from './plan.ts';

/** How a task began. Grading compares with it. */
interface TaskStart {
  /** The ids of the goals that were open. */
  readonly unmetAtStart: readonly string[];
  readonly before: Inventory;
  /** The number of inputs of the set-up. */
  readonly inputsBefore: number;
}

export interface TaskCluster extends TaskStart {
  /** The plain shell replaces it, because it opens shells of its own. */
  prepared: Prepared;
}

/** A task's cluster as the learner left it, with the lines typed there. */
export interface LeftCluster extends TaskStart {
  readonly world: World;
  readonly history: readonly string[];
}

export interface SittingTask extends ChosenTask {
  /** The learner wants to come back to this task. */
  isFlagged: boolean;
  isBegun: boolean;
  /** The aliases, variables and functions of its shell. */
  readonly settings: SharedSettings;
  /** Set once its cluster is open. */
  cluster?: TaskCluster;
  /** Starts its cluster on the first call, or opens it as it was left. */
  open(): Promise<Prepared>;
  /** @returns undefined if the task was never opened */
  grade(): Promise<Grade | undefined>;
}

/** A sitting as plain data, without its tasks' content and clusters. */
export interface SittingState {
  readonly certificate: ExamPlan['certificate'];
  readonly domain?: ExamPlan['domain'];
  /** The number of tasks that the learner asked for, if the domain of a drill has fewer. */
  readonly plannedTasks?: number | undefined;
  readonly seed: number;
  readonly minutes: number;
  readonly leftMs: number;
  /** How often it was continued after its clock had stopped. */
  readonly interruptions: number;
  /** The task that the learner works on, from 0. */
  openIndex: number;
  /** Only in a sitting that an earlier release began, whose tasks all share these settings. */
  readonly shellSettings?: string | undefined;
  readonly tasks: readonly TaskState[];
}

interface TaskState extends Pick<SittingTask, 'isBegun' | 'isFlagged'> {
  /** The script that restores the aliases, variables and functions of its shell. */
  readonly shellSettings?: string | undefined;
}

interface LeftSitting {
  readonly state: SittingState;
  readonly tasks: readonly ChosenTask[];
  /** @returns undefined if the task has to start anew */
  openCluster(index: number): Promise<LeftCluster | undefined>;
}

export interface Sitting extends Omit<SittingState, 'leftMs' | 'shellSettings'> {
  /** Set if all tasks have the same `settings`. */
  readonly shared: SharedSettings | undefined;
  readonly tasks: readonly SittingTask[];
  readonly heads: ExamLibrary['heads'];
  /** Real time that is left; 0 when it is up. */
  leftMs(): number;
}

/** @param nowMs  the real clock, in epoch milliseconds */
export function beginSitting(
  library: ExamLibrary,
  plan: ExamPlan,
  nowMs: () => number,
  shellOptions: ShellOptions = {},
): Sitting {
  const { certificate, domain, seed = nowMs() % 1_000_000 } = plan;
  const tasks = composeExam(library.templates, certificate, plan.tasks, seed, domain);
  const isCutShort = domain !== undefined && tasks.length < plan.tasks;
  const minutes = minutesOf(isCutShort ? { ...plan, tasks: tasks.length } : plan);
  const state: SittingState = {
    certificate,
    domain,
    plannedTasks: isCutShort ? plan.tasks : undefined,
    seed,
    minutes,
    leftMs: minutes * 60_000,
    interruptions: 0,
    openIndex: 0,
    tasks: [],
  };
  return continueSitting(library, { state, tasks, openCluster: async () => undefined }, nowMs, shellOptions);
}

/** Starts the clock with the time that was left. */
export function continueSitting(
  { heads, files }: ExamLibrary,
  { openCluster, state, tasks }: LeftSitting,
  nowMs: () => number,
  shellOptions: ShellOptions,
): Sitting {
  const endsAtMs = nowMs() + state.leftMs;
  const shared = state.shellSettings === undefined ? undefined : new SharedSettings(state.shellSettings);
  return {
    ...state,
    shared,
    tasks: tasks.map((chosen, index) => {
      const settings = shared ?? new SharedSettings(state.tasks[index]?.shellSettings);
      const options = { ...shellOptions, shared: settings };
      return sittingTask(chosen, state.tasks[index], settings, async () => {
        const left = await openCluster(index);
        return left ? enterLeft(left, options) : startCluster(chosen, options, files);
      });
    }),
    heads,
    leftMs: () => Math.max(0, endsAtMs - nowMs()),
  };
}

function sittingTask(
  chosen: ChosenTask,
  marks: TaskState | undefined,
  settings: SharedSettings,
  openCluster: () => Promise<TaskCluster>,
): SittingTask {
  let opening: Promise<TaskCluster> | undefined;
  const sat: SittingTask = {
    ...chosen,
    settings,
    isFlagged: marks?.isFlagged === true,
    isBegun: marks?.isBegun === true,
    async open() {
      sat.isBegun = true;
      opening ??= openCluster();
      sat.cluster = await opening;
      return sat.cluster.prepared;
    },
    async grade() {
      // A task that could not be set up has reported that, and must not cost the result of the others.
      if (sat.isBegun)
        await sat.open().catch((error) => (error instanceof InputError ? undefined : Promise.reject(error)));
      if (!sat.cluster) return undefined;
      const { before, prepared, unmetAtStart } = sat.cluster;
      return grade(prepared.world, chosen.task, unmetAtStart, { before, explain: explainerOf(chosen.task) });
    },
  };
  return sat;
}

async function startCluster({ task }: ChosenTask, shellOptions: ShellOptions, files?: Files): Promise<TaskCluster> {
  const { world } = await setUp(task, task.isWorldShared ? files : undefined);
  const prepared = enter(world, shellOptions);
  // The learner cannot rewind into the set-up.
  prepared.shell.forgetHistory();
  const unmetAtStart = await unmetGoals(world, task);
  return { prepared, unmetAtStart, before: inventoryOf(world.kernel.state), inputsBefore: world.inputCount };
}

function enterLeft({ history, world, ...start }: LeftCluster, shellOptions: ShellOptions): TaskCluster {
  return {
    ...start,
    prepared: enter(world, { ...shellOptions, earlier: { history, inputsBefore: start.inputsBefore } }),
  };
}

/** Grades one task after the other. */
export async function gradeAll({ tasks }: Sitting, afterTask?: () => void): Promise<(Grade | undefined)[]> {
  const grades: (Grade | undefined)[] = [];
  for (const task of tasks) {
    grades.push(await task.grade());
    afterTask?.();
  }
  return grades;
}
