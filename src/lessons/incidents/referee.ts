/** Counts the scripts of a program that plays an incident, and gives it the judge's report. */

import type { Files } from '../../platform/files.ts';
import type { ScriptResult } from '../../shell/laptop/prompt/shell.ts';
import type { World } from '../../sim/cluster/world.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { CheckName } from './failure.ts';
import type { Incident } from './incident.ts';
import { causesLeft, judge } from './judge/judge.ts';
import { requestsLost } from './system-world.ts';

/** docs/INCIDENTS.md promises its fields. */
export interface JudgeReport {
  readonly solved: boolean;
  readonly restored: boolean;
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
  report(world: World): Promise<JudgeReport>;
}

export function createReferee(incident: Incident, beganAtUs: number, files: Files | undefined): Referee {
  let [commands, notSimulated] = [0, 0];
  return {
    count({ stdout, stderr }) {
      commands++;
      notSimulated += (stdout + stderr).split('not simulated').length - 1;
    },
    async report(world) {
      const { restored, holds, failures } = await judge(world, incident, files);
      return {
        solved: holds,
        restored,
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
