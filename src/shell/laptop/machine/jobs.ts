/** The background jobs on the laptop and the nodes. They run in a shell and not in the simulation, so a saved session can only name them. */
import { shortLine } from '../../../sim/cluster/save/execs.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { taskRows } from '../../../sim/sh/interpreter/process-list.ts';
import type { ShellMemory } from '../../../sim/sh/task.ts';

type ListJobs = () => readonly string[];

/** The shells that may have jobs. */
const shells = new WeakMap<World, Set<ListJobs>>();

/** Call whenever the tasks of a shell may have changed. */
export function trackJobs(world: World, shell: ShellMemory, list: ListJobs): void {
  const known = shells.get(world) ?? new Set<ListJobs>();
  shells.set(world, known);
  if (shell.tasks.size > (shell.tasks.has(shell.first) ? 1 : 0)) known.add(list);
  else known.delete(list);
}

export function runningJobs(world: World): readonly string[] {
  return [...(shells.get(world) ?? [])].flatMap((list) => list());
}

/**
 * @param linePid  the first pid of the line that runs, if one does
 * @returns        the command line of each job, also of one that its shell has disowned or left behind
 */
export function jobsOf(shell: ShellMemory, host: string, linePid = Number.POSITIVE_INFINITY): readonly string[] {
  const { tasks, jobs, first } = shell;
  const isJob = (pid: number) => {
    const parent = tasks.get(pid)?.parent;
    if (pid === first || parent === undefined) return false;
    return pid < linePid || jobs?.has(pid) === true || !tasks.has(parent);
  };
  const isInJob = (pid: number): boolean => {
    const task = tasks.get(pid);
    return task !== undefined && (isJob(pid) || isInJob(task.parent));
  };
  return taskRows(shell, 0)
    .filter(({ pid, owner, parent }) => pid === owner && isJob(pid) && !isInJob(parent))
    .map(({ pid, command }) => shortLine(jobs?.get(pid)?.text ?? command))
    .map((line) => (host === 'laptop' ? line : `${host} (${line})`));
}
