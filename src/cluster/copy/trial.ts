/** Boots a copy on trial, and keeps the result, so that the same cluster need not boot again. */

import type { Pod } from '../../k8s/api/types.ts';
import { SECOND } from '../../lib/units.ts';
import { keepTrial, TRIAL_SEED } from '../save/boot-image.ts';
import type { ClusterCopy } from '../spec/copy.ts';
import type { ClusterSpec } from '../spec/spec.ts';
import { createWorld } from '../world.ts';
import { hasControlPlane, podsThatFail, watchForRest } from './rest.ts';

/** @returns the pods that do not become ready again; undefined if the control plane does not start */
export function bootOnTrial(spec: ClusterSpec & { readonly copy: ClusterCopy }): Pod[] | undefined {
  const world = createWorld(spec, TRIAL_SEED);
  const isAtRest = watchForRest(spec.copy);
  do world.advance(SECOND);
  while (!isAtRest(world.kernel.state));
  const { state, trace } = world.kernel;
  if (!hasControlPlane(state)) return undefined;
  // Another world made from this state would not report the crashes.
  if (world.crashes.length === 0) keepTrial(spec, { state, trace });
  return podsThatFail(state, spec.copy);
}
