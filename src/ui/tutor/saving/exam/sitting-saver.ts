/**
 * Saves a sitting while it runs: its clock every few seconds, and a task's cluster after the learner has worked in it.
 *
 * A sitting has one clock, so it belongs to the tutor that opened it last. Any other tutor finds `sitting.json` changed, and stops saving.
 */

import { composeExam } from '../../../../lessons/exam/composition.ts';
import type { Grade } from '../../../../lessons/exam/grade.ts';
import type { ExamLibrary } from '../../../../lessons/exam/library.ts';
import type { ExamPlan } from '../../../../lessons/exam/plan.ts';
import { resultOf } from '../../../../lessons/exam/result.ts';
import {
  beginSitting,
  continueSitting,
  gradeAll,
  type Sitting,
  type TaskCluster,
} from '../../../../lessons/exam/sitting.ts';
import { tasksFromText, tasksToText } from '../../../../lessons/exam/stored-tasks.ts';
import { lastChange } from '../../../../lessons/goals/last-change.ts';
import { attemptsOfExam } from '../../../../lessons/skills/attempt.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import type { ShellOptions } from '../../../../shell/laptop/prompt/shell.ts';
import { hashText } from '../../../../sim/kernel/hash.ts';
import { SavePace, saveEveryMs } from '../clusters/save-pace.ts';
import { keepAside } from '../clusters/unopened-session.ts';
import { examScoreOf, scoresIn } from '../progress/exam-scores.ts';
import { setAside } from '../set-aside.ts';
import type { ExamStore } from './exam-store.ts';
import { isGraded, parseSitting, type SavedSitting, SITTING_VERSION, sittingPath } from './sitting-file.ts';
import { TaskFiles } from './task-files.ts';

/** A kill gives back at most this much time. */
const clockEveryMs = 2_000;

type Grades = readonly (Grade | undefined)[];

/** Starts the clock of a new sitting, which replaces the last one. */
export function beginSaved(
  store: ExamStore,
  library: ExamLibrary,
  plan: ExamPlan,
  shellOptions: ShellOptions = {},
): SittingSaver {
  const id = Math.max(Date.now(), (store.refresh()?.id ?? 0) + 1);
  const sitting = beginSitting(library, plan, () => Date.now(), shellOptions);
  return new SittingSaver(store, new TaskFiles(store, id), sitting, tasksToText(sitting.tasks));
}

/** Opens the last sitting, but none of its clusters. @returns undefined if there is none, or after a notice of why it cannot be opened */
export function openSaved(
  store: ExamStore,
  library: ExamLibrary,
  shellOptions: ShellOptions = {},
): SittingSaver | undefined {
  const saved = store.refresh();
  if (!saved) return undefined;
  const taskFiles = new TaskFiles(store, saved.id);
  const text = tasksTextOf(saved, store, taskFiles, library);
  const tasks = text === undefined ? [] : tasksFromText(text, store.files);
  if (text === undefined || tasks.length !== saved.tasks.length) {
    const damage = { ok: false, problem: 'damaged', place: 'tasks.json' } as const;
    store.notices.push({ kind: 'unopened', aside: keepAside(store.files, sittingPath(store.directory), damage) });
    store.refresh();
    return undefined;
  }
  const state = { ...saved, interruptions: saved.interruptions + Number(saved.endedAt === undefined) };
  const left = { state, tasks, openCluster: (index: number) => taskFiles.openCluster(index) };
  return new SittingSaver(
    store,
    taskFiles,
    continueSitting(library, left, () => Date.now(), shellOptions),
    text,
    saved,
  );
}

/** Damaged tasks are drawn again, which gives the same ones unless the version or the packs have changed. */
function tasksTextOf(
  saved: SavedSitting,
  { files }: ExamStore,
  { tasksPath }: TaskFiles,
  { templates }: ExamLibrary,
): string | undefined {
  const stored = files.read(tasksPath) ?? '';
  if (hashText(stored) === saved.tasksHash) return stored;
  const drawn = tasksToText(composeExam(templates, saved.certificate, saved.tasks.length, saved.seed, saved.domain));
  if (hashText(drawn) !== saved.tasksHash) return undefined;
  setAside(files, tasksPath, 'damaged');
  return drawn;
}

export class SittingSaver {
  readonly sitting: Sitting;
  readonly #store: ExamStore;
  readonly #taskFiles: TaskFiles;
  readonly #tasks: { readonly text: string; readonly hash: number };
  readonly #path: string;
  /** `sitting.json` as this tutor has last read or written it. */
  #known: string | undefined;
  #isTaken = false;
  #problem: SaveProblem | undefined;
  #end: Pick<SavedSitting, 'endedAt' | 'leftMs'> | undefined;
  #result: { readonly grades: Grades; readonly percent: number | undefined } | undefined;
  #hasCommandEnded = false;
  #lastSave = { atMs: 0, marks: '' };
  readonly #clusterSaves = new Map<TaskCluster, Work & { readonly atMs: number }>();
  readonly #pace = new SavePace();
  /** The clusters that were open when the exam was handed in. Grading opens the others, but does not change them. */
  #clustersAtEnd: readonly (TaskCluster | undefined)[] | undefined;
  /** Set once the grades are saved. The files never change after that. */
  #isFinal: boolean;

  /** @param saved  the file that the sitting continues */
  constructor(store: ExamStore, taskFiles: TaskFiles, sitting: Sitting, tasksText: string, saved?: SavedSitting) {
    this.sitting = sitting;
    this.#store = store;
    this.#taskFiles = taskFiles;
    this.#tasks = { text: tasksText, hash: hashText(tasksText) };
    this.#path = sittingPath(store.directory);
    this.#known = store.files.read(this.#path);
    if (saved?.endedAt !== undefined) this.#end = { endedAt: saved.endedAt, leftMs: saved.leftMs };
    if (saved && isGraded(saved))
      this.#result = { grades: saved.tasks.map(({ grade }) => grade), percent: saved.percent };
    this.#isFinal = this.#result !== undefined;
    store.keep = () => this.save();
    this.save();
  }

  get isHandedIn(): boolean {
    return this.#end !== undefined;
  }

  /** Whether another tutor has continued or replaced this sitting. */
  get isTaken(): boolean {
    return this.#isTaken;
  }

  noticeCommand(): void {
    this.#hasCommandEnded = true;
  }

  /** Cheap enough to call many times a second. */
  saveIfDue(): void {
    const isOld = performance.now() - this.#lastSave.atMs > clockEveryMs;
    const isDue = (cluster: TaskCluster) => this.#isDue(cluster);
    if (this.#problem) {
      if (isOld) this.#save(isDue);
    } else if (!this.isHandedIn && (isOld || this.#hasCommandEnded || this.#marks() !== this.#lastSave.marks))
      this.#save(isDue);
  }

  /** Saves all that has changed. @returns the problem if that failed */
  save(): SaveProblem | undefined {
    return this.#save(() => true);
  }

  /** Stops the clock, grades the tasks unless they have their grades, and adds the result to the progress unless it is there. */
  async grade(afterTask?: () => void): Promise<Grades> {
    const { progress } = this.#store;
    const { endedAt = new Date().toISOString(), leftMs = this.sitting.leftMs() } = this.#end ?? {};
    this.#end = { endedAt, leftMs };
    this.#clustersAtEnd = this.#clusters();
    this.save();
    const grades = this.#result?.grades ?? (await gradeAll(this.sitting, afterTask));
    const score = examScoreOf(resultOf(this.sitting, grades, 'en', []), endedAt);
    if (!scoresIn(progress.progress).some(({ at }) => at === endedAt)) {
      progress.record(attemptsOfExam(this.sitting, grades, endedAt));
      progress.addScore(score);
    }
    this.#result = { grades, percent: score.percent };
    this.save();
    return grades;
  }

  /** A command that has changed the cluster is saved at once. Everything else is saved at the pace of a lesson. */
  #isDue(cluster: TaskCluster): boolean {
    const [last, now] = [this.#clusterSaves.get(cluster), workIn(cluster)];
    if (!last || this.isHandedIn || (this.#hasCommandEnded && now.change !== last.change)) return true;
    const sinceMs = performance.now() - last.atMs;
    const hasWork = now.change !== last.change || now.lines !== last.lines;
    return this.#pace.allowsSave && (hasWork || sinceMs > saveEveryMs);
  }

  #save(isDue: (cluster: TaskCluster) => boolean): SaveProblem | undefined {
    if (this.#isTaken || this.#isFinal || this.sitting.tasks.length === 0) return undefined;
    const { files, notices } = this.#store;
    const problem = files.whileLocked ? files.whileLocked(this.#path, () => this.#write(isDue)) : this.#write(isDue);
    if (problem && !this.#problem) notices.push({ kind: 'unsaved', problem });
    if (!problem && this.#problem && !this.#isTaken) notices.push({ kind: 'saved' });
    this.#problem = problem;
    this.#isFinal = !problem && this.#result !== undefined;
    this.#hasCommandEnded = false;
    this.#lastSave = { atMs: performance.now(), marks: this.#marks() };
    return problem;
  }

  #write(isDue: (cluster: TaskCluster) => boolean): SaveProblem | undefined {
    const { files } = this.#store;
    const inFile = files.read(this.#path);
    this.#isTaken = inFile !== this.#known && this.#store.refresh() !== undefined;
    if (this.#isTaken) return undefined;
    if (files.stat(this.#taskFiles.tasksPath) === undefined) {
      const problem = files.save(this.#taskFiles.tasksPath, this.#tasks.text, true);
      if (problem) return problem;
      this.#clusterSaves.clear();
    }
    // The clock is saved even if the disk has no room for a cluster.
    const problem = this.#writeClusters(isDue);
    return this.#writeSitting(inFile) ?? problem;
  }

  #writeClusters(isDue: (cluster: TaskCluster) => boolean): SaveProblem | undefined {
    for (const [index, cluster] of this.#clusters().entries()) {
      if (!cluster || isSameWork(workIn(cluster), this.#clusterSaves.get(cluster)) || !isDue(cluster)) continue;
      this.#clusterSaves.delete(cluster);
      const problem = this.#pace.measure(() => this.#taskFiles.saveCluster(index, cluster));
      if (problem) return problem;
      this.#clusterSaves.set(cluster, { ...workIn(cluster), atMs: performance.now() });
    }
    return undefined;
  }

  #writeSitting(inFile: string | undefined): SaveProblem | undefined {
    const { files } = this.#store;
    const text = `${JSON.stringify(this.#saved())}\n`;
    const problem = text === inFile ? undefined : files.save(this.#path, text, true);
    if (problem) return problem;
    this.#known = text;
    const before = parseSitting(inFile ?? '');
    if (before.ok && before.saved.id !== this.#taskFiles.id)
      files.remove(new TaskFiles(this.#store, before.saved.id).folder);
    return undefined;
  }

  #saved(): SavedSitting {
    const { certificate, domain, interruptions, leftMs, minutes, openIndex, plannedTasks, seed, shared, tasks } =
      this.sitting;
    return {
      version: SITTING_VERSION,
      id: this.#taskFiles.id,
      tasksHash: this.#tasks.hash,
      certificate,
      domain,
      plannedTasks,
      seed,
      minutes,
      leftMs: leftMs(),
      interruptions,
      openIndex,
      shellSettings: shared?.script(),
      tasks: tasks.map(({ isBegun, isFlagged, settings }, index) => ({
        isBegun,
        isFlagged,
        shellSettings: shared ? undefined : settings.script(),
        grade: this.#result?.grades[index],
      })),
      ...this.#end,
      percent: this.#result?.percent,
    };
  }

  #clusters(): readonly (TaskCluster | undefined)[] {
    return this.#clustersAtEnd ?? this.sitting.tasks.map(({ cluster }) => cluster);
  }

  #marks(): string {
    return [this.sitting.openIndex, ...this.sitting.tasks.map(({ isFlagged }) => isFlagged)].join();
  }
}

/** How far a cluster and its shell have come. */
interface Work {
  readonly change: unknown;
  readonly lines: number;
  readonly nowUs: number;
}

function workIn({ prepared: { shell, world } }: TaskCluster): Work {
  return { change: lastChange(world), lines: shell.history().length, nowUs: world.now };
}

function isSameWork(now: Work, last: Work | undefined): boolean {
  return last !== undefined && now.change === last.change && now.lines === last.lines && now.nowUs === last.nowUs;
}
