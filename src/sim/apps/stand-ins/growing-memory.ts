/** The memory of an own image that grows with time and with its requests, as that of a leak or a cache does. */

import type { MemoryGrowth } from '../../k8s/api/protocols/own-image.ts';
import { BYTES, settingValue } from '../../k8s/api/protocols/own-setting.ts';
import type { Io } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import { type ContainerProcessConfig, takeMemory } from '../../linux/container/container-process.ts';

interface Growing {
  readonly env: Readonly<Record<string, string>>;
  readonly config: ContainerProcessConfig | undefined;
  /** Absent until it grows. */
  grownBytes?: number;
}

const STEP_SECONDS = 2;

/** Sets the timer for the next event GROW, if there is room to grow. */
export function awaitGrowth(me: Growing, io: Io, growth: MemoryGrowth = {}): void {
  if (settingValue(growth.perSecond, BYTES, me.env) && roomOf(me, growth) > 0)
    io.setTimer('grow', STEP_SECONDS * SECOND, { type: 'GROW' });
}

export function growWithTime(me: Growing, io: Io, growth: MemoryGrowth = {}): void {
  grow(me, io, growth, STEP_SECONDS * (settingValue(growth.perSecond, BYTES, me.env) ?? 0));
  awaitGrowth(me, io, growth);
}

export function growWithRequest(me: Growing, io: Io, growth: MemoryGrowth = {}): void {
  grow(me, io, growth, io.standsFor * (settingValue(growth.perRequest, BYTES, me.env) ?? 0));
}

function roomOf({ env, grownBytes = 0 }: Growing, { upTo }: MemoryGrowth): number {
  return (settingValue(upTo, BYTES, env) ?? Number.MAX_SAFE_INTEGER) - grownBytes;
}

function grow(me: Growing, io: Io, growth: MemoryGrowth, wantedBytes: number): void {
  const bytes = Math.min(wantedBytes, roomOf(me, growth));
  if (bytes <= 0) return;
  me.grownBytes = (me.grownBytes ?? 0) + bytes;
  takeMemory(io, me.config, me.grownBytes);
}
