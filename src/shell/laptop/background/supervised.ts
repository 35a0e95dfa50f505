/** A program that is kept running, and what a trial can do to it. */
import { SECOND } from '../../../sim/lib/units.ts';
import type { RequestLog } from './request-log.ts';
import type { ScriptEvent, ScriptLog } from './script-log.ts';

export const RESTART_US = 10 * SECOND;
/** The time for a write to arrive, before its sender is killed. */
export const ARRIVAL_US = 200_000;

/** `waiting`: for its next start. */
export type ScriptState = 'running' | 'paused' | 'waiting' | 'stopped';

export interface ProgramLogs {
  readonly log: ScriptLog;
  readonly requests: RequestLog;
}

export interface Supervised {
  readonly name: string;
  readonly host: string;
  readonly state: ScriptState;
  /** Its first run is about to begin. */
  readonly isStarting: boolean;
  /** The text that it was last told to pause before, until it is resumed. */
  readonly pausesBefore: string | undefined;
  /** As SIGKILL does. */
  kill(): void;
  /** Kills it for good. */
  stop(event?: ScriptEvent): void;
  /** @param before  it runs on until it is about to send a request that contains this text */
  pause(before?: string): void;
  /** @param before  it pauses again before a later request that contains this text */
  resume(before?: string): void;
  /** Kills it once it has made this many more changes to the cluster. Without a count, it is spared. */
  killAfterWrites(count?: number): void;
}
