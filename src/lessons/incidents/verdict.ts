/** The judge's answer for programs. docs/INCIDENTS.md promises its fields. */
import type { ScriptResult } from '../../shell/laptop/shell.ts';
import type { World } from '../../sim/cluster/world.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { Incident } from './incident.ts';
import { type CheckName, causesLeft, judge } from './judge.ts';
import { requestsLost } from './system-world.ts';

export interface Verdict {
  readonly solved: boolean;
  readonly failed: readonly CheckName[];
  readonly details: readonly string[];
  readonly causesLeft: number;
  readonly simulatedSeconds: number;
  readonly commands: number;
  readonly failedRequests: number;
  readonly notSimulated: number;
}

export interface Referee {
  /** Counts a script that the program has run. */
  count(result: ScriptResult): void;
  verdict(world: World): Promise<Verdict>;
}

export function createReferee(incident: Incident, beganAtUs: number): Referee {
  let [commands, notSimulated] = [0, 0];
  return {
    count({ stdout, stderr }) {
      commands++;
      notSimulated += (stdout + stderr).split('not simulated').length - 1;
    },
    async verdict(world) {
      const failures = await judge(world, incident);
      return {
        solved: failures.length === 0,
        failed: failures.map(({ check }) => check),
        details: failures.map(({ detail }) => detail.en),
        causesLeft: (await causesLeft(world, incident)).length,
        simulatedSeconds: Math.round((world.now - beganAtUs) / SECOND),
        commands,
        failedRequests: requestsLost(world, beganAtUs),
        notSimulated,
      };
    },
  };
}
