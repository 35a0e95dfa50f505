/**
 * The time that a script needs to start programs. As under the CFS bandwidth control of Linux, a script may run ahead by one period and is
 * then throttled. So a few commands take no time, and a loop of them runs as fast as their starts and the container's CPU limit allow.
 */

import type { Io } from '../../kernel/io.ts';
import { CPU_PERIOD_US } from '../../kernel/throttling.ts';
import { baseName } from '../../lib/paths.ts';
import { MILLISECOND, type Us } from '../../lib/units.ts';
import type { ShellMemory } from '../../sh/task.ts';

/** Estimates for fork, exec, libraries and the first connection: of a network tool, a database client and any other program. */
const USUAL_MS = { fetch: 10, question: 15, process: 20 };
const LARGER_MS: ReadonlyMap<string, number> = new Map([
  ['curl', 15],
  ['kubectl', 80],
]);
/** The part of that time in which the program computes. For the rest it waits. */
const CPU_SHARE = 0.3;

export function loadProgram(me: ShellMemory, io: Io, name: string, kind: keyof typeof USUAL_MS): void {
  const us = (LARGER_MS.get(baseName(name)) ?? USUAL_MS[kind]) * MILLISECOND;
  const withoutLimit = Math.max(me.loadsUntil ?? 0, io.now) + us;
  me.loadsUntil = Math.max(withoutLimit, io.now + io.compute(us * CPU_SHARE));
}

/** How long the script has to wait before it runs on; 0 unless it is throttled. */
export function throttledUs({ loadsUntil = 0 }: ShellMemory, now: Us): Us {
  return loadsUntil - now > CPU_PERIOD_US ? loadsUntil - now : 0;
}
