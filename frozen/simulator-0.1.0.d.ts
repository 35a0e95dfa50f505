import type { Traced } from '../src/sim/cluster/observe/trace.ts';
import type { ClusterSpec, LoggedInput, SavedState } from '../src/sim/cluster/world.ts';

/** A session as version 0.1.0 saved it. */
export interface FirstSession {
  readonly format: 'k8s-descompuesto-session';
  readonly version: 1;
  readonly seed: number;
  readonly spec: ClusterSpec;
  readonly inputs: readonly LoggedInput[];
  readonly step: number;
  readonly at: number;
  readonly hash: string;
}

/** A world of that simulator: nothing else can run it. */
export interface FirstWorld extends Traced {
  readonly kernel: Traced['kernel'] & { nextAt(): number | undefined };
  readonly now: number;
  hashChain(): string;
}

export function replayInPieces(session: FirstSession, until?: number): Generator<number, FirstWorld, void>;
export function imageOf(world: FirstWorld): SavedState;
export function replaySession(session: FirstSession, until?: number): FirstWorld;
export function freshImage(spec: ClusterSpec, seed: number): SavedState;
export function credentialsOf(spec: ClusterSpec): readonly string[];
