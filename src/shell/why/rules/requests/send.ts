/** Sends a request in a copy of the world, and reads its way from the record there. */

import { failedCallOf, isBroken, type Way, wayOf } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { KernelState, World } from '../../../../sim/cluster/world.ts';
import { runsIn } from '../../../../sim/diagnosis/diagnosis.ts';
import { areAlike, type Ref } from '../../../../sim/diagnosis/refs.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { joinHostPort } from '../../../../sim/lib/address.ts';
import type { AppResponse } from '../../../../sim/lib/network/http.ts';
import { MILLISECOND } from '../../../../sim/lib/units.ts';
import type { Investigation } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';

export interface TestRequest {
  /** A pod, or the name of a machine. */
  readonly from: string | { readonly namespace: string; readonly name: string };
  /** A name or an address. */
  readonly host: string;
  readonly port: number;
  readonly sent: Way['sent'];
  /** Text that a right answer has. */
  readonly expected?: string;
}

/** A way, and the state whose logs tell of it. */
export interface Followed {
  readonly way: Way;
  readonly state: KernelState;
  /** The expected text, if the answer does not have it. */
  readonly missing?: string;
}

/** A Service picks a pod at random, and only one of them may be broken. */
const TRIES = 6;
const TIMEOUT_MS = 15_000;
const FIRST_SLICE_US = 5 * MILLISECOND;

/** @returns the first try that fails, or else the last one; undefined if the client does not run */
export function follow(context: Investigation, request: TestRequest, from: Ref): Followed | undefined {
  const client = clientOf(context, from);
  if (client === undefined) return undefined;
  const world = context.fork();
  world.stopKeyframes();
  for (let tries = 1; ; tries++) {
    const followed = send(world, client, request);
    if (followed === undefined || tries === TRIES) return followed;
    if (isBroken(followed.way) || followed.missing !== undefined || !isRepeatable(followed.way)) return followed;
  }
}

/** A second POST may fail because of the first. */
function isRepeatable({ asked }: Way): boolean {
  return 'method' in asked ? asked.method === 'GET' : asked.protocol === 'tcp';
}

interface Client {
  readonly host: string;
  readonly beside?: string;
}

/** Generated names differ in another history, and an edit replaces pods. Another pod of the same workload then stands in. */
function clientOf(context: Investigation, from: Ref): Client | undefined {
  if (from.type !== 'object')
    return context.state.hosts.get(from.name)?.powered === true ? { host: from.name } : undefined;
  const alike = context
    .objects<Pod>('pods')
    .filter((pod) => pod.metadata.namespace === from.namespace && areAlike(refTo(context, pod), from));
  const processes = [...context.running.values()].flat();
  const prefixOf = ({ metadata }: Pod) => `${metadata.namespace}/${metadata.name}/`;
  const rank = ({ metadata }: Pod) => (metadata.deletionTimestamp ? 2 : 0) + Number(metadata.name !== from.name);
  const [process] = alike
    .sort((one, other) => rank(one) - rank(other))
    .flatMap((pod) => [
      ...processes.filter((each) => runsIn(each, pod)),
      // An init container.
      ...processes.filter(({ name, mounts }) => name.startsWith(prefixOf(pod)) && mounts !== undefined),
    ]);
  return process && { host: process.host, beside: process.id };
}

function send(world: World, client: Client, { host, port, sent, expected }: TestRequest): Followed | undefined {
  const protocol = sent.protocol === 'udp' ? 'udp' : 'tcp';
  const address = sent.stopsAfter === 'lookup' ? host : joinHostPort(host, port);
  const result = world.inject({ type: 'request', ...client, ...sent, address, protocol, timeoutMs: TIMEOUT_MS });
  if (!result.ok || result.call === undefined) return undefined;
  let missing: { readonly missing: string } | undefined;
  if (expected !== undefined)
    world.onAnswer<AppResponse>(result.call, (event) => {
      if (event.type === 'REPLY' && event.ok && !event.body.body.includes(expected)) missing = { missing: expected };
    });
  const end = world.now + TIMEOUT_MS * MILLISECOND;
  for (let sliceUs = FIRST_SLICE_US; ; sliceUs *= 2) {
    world.runUntil(Math.min(world.now + sliceUs, end - 1));
    const way = wayOf(world.kernel.state, result.call);
    if (way === undefined) return undefined;
    if (way.answer !== undefined || isLost(way) || world.now >= end - 1)
      return { way, state: world.kernel.state, ...missing };
  }
}

/** Waiting for a timeout would show nothing new. */
function isLost(way: Way): boolean {
  const call = failedCallOf(way);
  if (call !== undefined) return call.answer === undefined && isLost(call);
  return (way.name?.failure?.query ?? way).packet?.outcome === 'dropped';
}
