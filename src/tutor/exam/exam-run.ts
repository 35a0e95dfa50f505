/** Connects a practice exam to the screens: the cluster of a task runs in real time, as that of a lesson does. */
import type { Grade } from '../../lessons/exam.ts';
import type { ExamPlan } from '../../lessons/exam-plan.ts';
import { resultOf } from '../../lessons/exam-result.ts';
import { beginSitting, gradeAll } from '../../lessons/exam-sitting.ts';
import type { Lesson } from '../../lessons/lesson.ts';
import type { ShellOptions } from '../../shell/shell.ts';
import { createWorldProvider, type WorldProvider } from '../cluster/provider.ts';
import type { ExamRun } from './exam-state.ts';

export interface ExamRunOptions {
  readonly lessons: readonly Lesson[];
  readonly shellOptions: ShellOptions;
  /** Simulated seconds per real second. */
  readonly speed: number;
}

export function beginExamRun(plan: ExamPlan, { lessons, shellOptions, speed }: ExamRunOptions): ExamRun {
  const sitting = beginSitting(lessons, plan, () => Date.now(), shellOptions);
  const { tasks } = sitting;
  const clusters = new Map<number, WorldProvider>();
  let grades: readonly (Grade | undefined)[] | undefined;
  return {
    tasks,
    leftMs: sitting.leftMs,
    toggleFlag(index) {
      const task = tasks[index];
      if (task) task.isFlagged = !task.isFlagged;
    },
    async open(index) {
      const { gateway, shell, world } = await tasks[index]!.open();
      const cluster =
        clusters.get(index) ??
        createWorldProvider({ world, gateway, openShell: () => shell, speed, earliestUs: world.now });
      clusters.set(index, cluster);
      return cluster;
    },
    clusterOf: (index) => clusters.get(index),
    contextOf(index) {
      const laptop = clusters.get(index)?.world.kernel.state.hosts.get('laptop');
      const kubeconfig = laptop?.files.get('/root/.kube/config')?.content ?? '';
      return laptop && (/^current-context: *"?([^"\n]*)/m.exec(kubeconfig)?.[1] ?? '');
    },
    async end() {
      grades = await gradeAll(sitting);
    },
    result: (language) => grades && resultOf(sitting, grades, language),
  };
}
