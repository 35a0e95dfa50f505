/**
 * Limits the work that one answer does in copies of the world. It counts events and objects, not real time, so the answer is the same on
 * every computer. The unit is one event of an idle cluster.
 */

import { clusterStore } from '../../../sim/cluster/observe/etcd.ts';
import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { KernelState, LoggedInput, World } from '../../../sim/cluster/world.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { wallMs } from '../../../sim/kernel/kernel.ts';
import { text } from '../../../sim/lib/fields.ts';
import { parseTime } from '../../../sim/lib/time/time.ts';
import { MILLISECOND, SECOND } from '../../../sim/lib/units.ts';
import { runInPieces } from './pieces.ts';

/** The part of the budget that one step may use. */
export interface Share {
  left: number;
  /** Set once the step has left work undone. The answer then says so. */
  hasRunOut: boolean;
}

/** Each step has a share of its own, so that a long search for origins leaves time for trials. A restart in a copy is a trial. */
export type Budget = Readonly<Record<'origins' | 'trials', Share>>;

const SHARES = {
  /** For each look ahead, because every symptom needs a verdict. Three control planes need 50,000 events for 330 s. */
  ahead: 80_000,
  /** Three quarters of an hour of a small cluster. */
  origins: 90_000,
  trials: 140_000,
};

export function shareFor(step: keyof typeof SHARES): Share {
  return { left: SHARES[step], hasRunOut: false };
}

export function newBudget(): Budget {
  return { origins: shareFor('origins'), trials: shareFor('trials') };
}

/** The fixed prices already allow for this many objects. */
const USUAL_OBJECTS = 1_200;
/** Copying a world and asking the rules both read every object. */
const PER_OBJECT = 2;
/** Controllers and kubelets go through their objects again and again. With this many more, an event takes twice as long. */
const OBJECTS_TO_DOUBLE = 1_500;
/** A ReplicaSet can add ten failed pods a second without end. Their events are slow, and show nothing new. */
const PER_FAILED_POD = 500;
const PAY_EVERY_US = 5 * SECOND;

function failedPodsIn(state: KernelState): readonly KubeObject[] {
  return objectsOf(state, 'pods').filter((pod) => text(pod, 'status', 'phase') === 'Failed');
}

function priceOfEvent(state: KernelState): number {
  return 1 + extraObjectsIn(state) / OBJECTS_TO_DOUBLE;
}

function extraObjectsIn(state: KernelState): number {
  return Math.max(0, (clusterStore(state)?.keys.size ?? 0) - USUAL_OBJECTS);
}

/**
 * The price of copying a world, or of asking the rules in it.
 * @param fixed  the price in a cluster of the usual size
 */
export function priceIn(state: KernelState, fixed: number): number {
  return fixed + PER_OBJECT * extraObjectsIn(state);
}

/** The price of running the history again from an input to the present. */
export function priceSince(state: KernelState, { at, step }: LoggedInput): number {
  const sinceMs = wallMs(state, 'laptop') - (state.now - at) / MILLISECOND;
  const added = failedPodsIn(state).filter(({ metadata }) => (parseTime(metadata.creationTimestamp) ?? 0) > sinceMs);
  return (state.steps - step) * priceOfEvent(state) + PER_FAILED_POD * added.length;
}

/** Whether more than this amount is left. Ask only for work that is needed, because a refusal is reported. */
export function canAfford(share: Share, amount = 0): boolean {
  share.hasRunOut ||= share.left <= amount;
  return share.left > amount;
}

/**
 * Runs a copy up to a time, and pays for it piece by piece.
 * @returns false if the share has run out before; the copy then proves nothing
 */
export function* runWithin(share: Share, copy: World, timeUs: number): Generator<undefined, boolean> {
  const { state } = copy.kernel;
  while (copy.now < timeUs && canAfford(share)) {
    const { steps, now } = state;
    const failed = failedPodsIn(state).length;
    const price = priceOfEvent(state);
    const spent = () => (state.steps - steps) * price;
    yield* runInPieces(copy, Math.min(timeUs, now + PAY_EVERY_US), () => spent() >= share.left);
    share.left -= spent() + PER_FAILED_POD * Math.max(0, failedPodsIn(state).length - failed);
  }
  return copy.now >= timeUs;
}
