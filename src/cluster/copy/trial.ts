/** Boots a copy on trial, and keeps the result, so that the same cluster need not boot again. */
import type { Pod } from '../../k8s/api/types.ts';
import { SECOND } from '../../lib/units.ts';
import type { ClusterCopy } from '../spec/copy.ts';
import type { ClusterSpec } from '../spec/spec.ts';
import { type Booted, createWorld } from '../world.ts';
import { hasControlPlane, podsThatFail, watchForRest } from './rest.ts';

export const TRIAL_SEED = 1;

const trials = new WeakMap<ClusterSpec, Booted>();

/** @returns the pods that do not become ready again; undefined if the control plane does not start */
export function tryOut(spec: ClusterSpec & { readonly copy: ClusterCopy }): Pod[] | undefined {
  const world = createWorld(spec, TRIAL_SEED);
  const isAtRest = watchForRest(spec.copy);
  do world.advance(SECOND);
  while (!isAtRest(world.kernel.state));
  const { state, trace } = world.kernel;
  if (!hasControlPlane(state)) return undefined;
  // Another world made from this state would not report the crashes.
  if (world.crashes.length === 0) trials.set(spec, { state, trace });
  return podsThatFail(state, spec.copy);
}

/** The state at which the trial of this very spec has ended; undefined if there was none. */
export function afterTrial(spec: ClusterSpec): Booted | undefined {
  return trials.get(spec);
}
