/** Commands that were started in running containers: by `kubectl exec`, `crictl exec`, a hook or a probe. They continue without their clients. */

import type { Kernel } from '../../kernel/kernel.ts';
import type { Process } from '../../kernel/state.ts';
import { baseName } from '../../lib/paths.ts';
import { containerConfigOf } from '../../linux/container/container-process.ts';
import { isStandIn } from '../../linux/containerd/command.ts';
import { memoryOf } from '../observe/processes.ts';
import { readCheckpoint } from './checkpoint.ts';
import type { SavedExec, SavedState } from './saved-state.ts';

const MAX_TITLE_LENGTH = 80;

/** @returns undefined for other processes, and for a probe or a hook that the kubelet waits for, because the next kubelet decides about those */
export function savedExec({ state, programs }: Kernel, process: Process): SavedExec | undefined {
  const shim = memoryOf(state.processes.get(process.parent), 'containerd-shim');
  const command = shim?.execs.get(process.id);
  const config = containerConfigOf(process.config);
  if (command === undefined || config === undefined || (config.isProbe && !command.isDone)) return undefined;
  const { host, name, program, args, memory } = process;
  const parts = programs.get(program)?.parts?.(memory) ?? [];
  const roots = parts.filter(({ parent }) => !parts.some(({ pid }) => pid === parent));
  const hasName = program === 'busybox' || baseName(args[0] ?? '') === program;
  const own = hasName ? args : isStandIn(program) ? args.slice(1) : [program.split(' ')[0], ...args];
  const line = command.isDone && roots.length > 0 ? roots.map((root) => root.command).join(' & ') : own.join(' ');
  return {
    host,
    process: name,
    title: `${name.replace(/\/exec-\d+$/, '')} (${shortLine(line)})`,
    container: command.container,
    id: command.id,
    program,
    args,
    ...(config.stdin !== undefined && { stdin: config.stdin }),
    keepsStdin: config.keepsStdin,
    tty: config.terminal !== undefined,
    ...(config.isProbe && { isProbe: true }),
  };
}

/** Without its checkpoint a command is not started again, because it would repeat what it has done. */
export function resumableExecs({ programs }: Kernel, { execs = [], hosts }: SavedState): readonly SavedExec[] {
  return execs.filter(
    ({ host, process, program }) =>
      readCheckpoint(hosts[host]?.processes?.[process], programs.get(program)) !== undefined,
  );
}

/** A command line for a list of names. */
export function shortLine(text: string): string {
  const line = text.replace(/\s+/g, ' ').trim();
  return line.length > MAX_TITLE_LENGTH ? `${line.slice(0, MAX_TITLE_LENGTH)}…` : line;
}
