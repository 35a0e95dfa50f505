/** Connects a practice exam to the screens: the cluster of a task runs in real time, as that of a lesson does. */

import type { Grade } from '../../../../lessons/exam/grade.ts';
import { openExamLibrary } from '../../../../lessons/exam/library.ts';
import type { ExamPlan } from '../../../../lessons/exam/plan.ts';
import { type ExamResult, resultOf } from '../../../../lessons/exam/result.ts';
import type { Sitting } from '../../../../lessons/exam/sitting.ts';
import type { OpenedLessons } from '../../../../lessons/format/load/open-lessons.ts';
import { loadSkills } from '../../../../lessons/skills/load-skills.ts';
import type { Files } from '../../../../platform/files.ts';
import type { ShellOptions } from '../../../../shell/laptop/prompt/shell.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { WorldProvider } from '../../live-cluster/provider.ts';
import type { ExamStore } from '../../saving/exam/exam-store.ts';
import { beginSaved, openSaved, type SittingSaver } from '../../saving/exam/sitting-saver.ts';
import { disabledAids } from './typed-commands.ts';

interface ExamRunOptions {
  readonly files: Files;
  readonly lessons: Pick<OpenedLessons, 'heads' | 'lessonOf'>;
  readonly shellOptions: ShellOptions;
  /** Simulated seconds per real second. */
  readonly speed: number;
  readonly exams: ExamStore;
}

/** Starts the clock. @param plan  undefined for the saved sitting. @returns undefined if that cannot be opened */
export function openExamRun(plan: ExamPlan | undefined, options: ExamRunOptions): ExamRun | undefined {
  const { exams, files, lessons, shellOptions } = options;
  const withoutAids = { ...shellOptions, replacements: disabledAids() };
  const library = openExamLibrary(files, lessons);
  const saver = plan ? beginSaved(exams, library, plan, withoutAids) : openSaved(exams, library, withoutAids);
  return saver && new ExamRun(saver, options);
}

export class ExamRun {
  readonly saver: SittingSaver;
  readonly skills: ReturnType<typeof loadSkills>;
  gradedCount = 0;
  readonly #options: ExamRunOptions;
  readonly #sitting: Sitting;
  readonly #clusters = new Map<number, WorldProvider>();
  #grades: readonly (Grade | undefined)[] | undefined;

  constructor(saver: SittingSaver, options: ExamRunOptions) {
    this.saver = saver;
    this.#options = options;
    this.skills = loadSkills(options.files);
    this.#sitting = saver.sitting;
  }

  get tasks(): Sitting['tasks'] {
    return this.#sitting.tasks;
  }

  /** Real time that is left; 0 when it is up. */
  leftMs(): number {
    return this.#sitting.leftMs();
  }

  /** Starts the task's cluster if necessary. */
  async open(index: number): Promise<WorldProvider> {
    const { gateway, shell, world } = await this.tasks[index]!.open();
    const { speed } = this.#options;
    const cluster =
      this.#clusters.get(index) ??
      new WorldProvider({ world, gateway, openShell: () => shell, speed, earliestUs: world.now });
    this.#clusters.set(index, cluster);
    return cluster;
  }

  /** @returns undefined until the cluster has started */
  clusterOf(index: number): WorldProvider | undefined {
    return this.#clusters.get(index);
  }

  /** @returns the current context of kubectl on the task's laptop; undefined until its cluster has started */
  contextOf(index: number): string | undefined {
    const laptop = this.#clusters.get(index)?.world.kernel.state.hosts.get('laptop');
    const kubeconfig = laptop?.files.get('/root/.kube/config')?.content ?? '';
    return laptop && (/^current-context: *"?([^"\n]*)/m.exec(kubeconfig)?.[1] ?? '');
  }

  /** Grades the tasks, and records them as attempts. */
  async grade(onProgress: () => void): Promise<void> {
    this.#grades = await this.saver.grade(() => {
      this.gradedCount++;
      onProgress();
    });
  }

  /** @returns undefined until the tasks are graded */
  result(language: Language): ExamResult | undefined {
    return this.#grades && resultOf(this.#sitting, this.#grades, language, this.skills);
  }
}
