/** The way that a new connection would take now, there and back. Recorded connections keep theirs in `packet.trip`. */
import type { RoundTrip } from '../../../kernel/network/round-trip.ts';
import { randomStream } from '../../../kernel/random.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { lookingView } from '../../../linux/network/looking.ts';
import { route } from '../../../linux/network/network.ts';
import type { Attempt } from './rules.ts';

export type * from '../../../kernel/network/round-trip.ts';
export { type Failure, failureOf } from '../../../linux/network/failure.ts';

/**
 * It leaves no trace.
 * @param draw  a Service's rules choose the same pod for the same number
 * @returns     undefined if the caller's machine is off or gone
 */
export function roundTripOf(state: KernelState, attempt: Omit<Attempt, 'host'>, draw = 0): RoundTrip | undefined {
  const { fromHost: host, fromPodIp: podIp, ip, port, protocol } = attempt;
  if (state.hosts.get(host)?.powered !== true) return undefined;
  const view = lookingView(state, randomStream(state.seed, `round trip ${draw}`));
  return route(view, { host, podIp, protocol, destination: { ip, port } }, { trace: true }).trip;
}
