/** Runs scripts and lets time pass in a world that no learner sees. */
import { advanceInPieces } from '../../shell/boot/booted-world.ts';
import type { ScriptResult } from '../../shell/laptop/prompt/shell.ts';
import type { World } from '../../sim/cluster/world.ts';
import { SECOND } from '../../sim/lib/units.ts';
import { enter } from './prepare.ts';
import { withinLimit } from './time-limit.ts';

const SCRIPT_LIMIT_SECONDS = 300;

/** A copy that is never rewound, and so needs no keyframes. */
export function unseenCopyOf(world: World): World {
  const copy = world.fork();
  copy.stopKeyframes();
  return copy;
}

/** Runs a script on the laptop, in a new shell. */
export function runIn(world: World, script: string, limitSeconds = SCRIPT_LIMIT_SECONDS): Promise<ScriptResult> {
  const { gateway, shell } = enter(world);
  return withinLimit(gateway, limitSeconds, (signal) => shell.runScript(script, { signal }));
}

export function letPass(world: World, seconds: number): Promise<void> {
  return advanceInPieces(world, seconds * SECOND);
}
