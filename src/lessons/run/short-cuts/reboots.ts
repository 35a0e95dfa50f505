/** Notices that the learner has rebooted a machine, by whatever command. That ends many faults without showing their cause. */
import { processesRunning } from '../../../sim/cluster/observe/processes.ts';
import type { KernelState } from '../../../sim/cluster/world.ts';
import { isChapterCase, type Listed } from '../../format/lesson/course.ts';
import type { Work } from '../../format/task/task.ts';
import { matchesCommand } from '../../texts/same-command.ts';
import type { Boots } from './inventory.ts';
import type { TakenShortCut } from './notice.ts';
import { localized } from './words.ts';

/** An opener invites the learner to switch machines off, and a lesson whose own solution reboots cannot object to that. */
export function remarksOnReboots(lesson: Listed & Pick<Work, 'solutions'>): boolean {
  return isChapterCase(lesson) && !lesson.solutions.flat().some((line) => matchesCommand(line, 'reboot'));
}

export function bootsOf(state: KernelState): Boots {
  return Object.fromEntries(processesRunning(state, 'systemd').map(({ host, startedAt }) => [host, startedAt]));
}

/** Switching on a machine that was off before is no reboot. */
export function rebootSince(state: KernelState, before: Boots = {}): TakenShortCut | undefined {
  const machines = Object.entries(bootsOf(state)).flatMap(([name, now]) => (now > (before[name] ?? now) ? name : []));
  if (machines.length === 0) return undefined;
  return { kind: 'reboot', ruling: 'remark', text: localized((words) => words.reboot(machines.sort().join(', '))) };
}
