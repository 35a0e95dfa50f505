/** Finds the hop that is to blame for a failed round trip. That is not always the hop at which the packet ends. */

import type { Bottleneck, Direction, Loss, RoundTrip } from '../../kernel/network/round-trip.ts';
import { isDefaultRange } from '../../lib/address.ts';

export interface Failure {
  readonly direction: Direction;
  /** Index of the hop in that leg. */
  readonly index: number;
  /** The machine on which it can be mended. */
  readonly host: string;
  readonly cause: Loss | MissingRoute | TooBig;
}

/** The machine has no route of its own for the address, so it sent the packet to its gateway, which has none either. */
interface MissingRoute {
  readonly kind: 'onlyDefaultRoute';
  readonly ip: string;
}

/** The connection opens, and only large packets are lost. */
type TooBig = { readonly kind: 'tooBig' } & Bottleneck;

/** @returns undefined if packets of all sizes arrive in both directions */
export function failureOf(trip: RoundTrip): Failure | undefined {
  return lossIn(trip, 'there') ?? lossIn(trip, 'back') ?? bottleneckIn(trip, 'back') ?? bottleneckIn(trip, 'there');
}

function lossIn(trip: RoundTrip, direction: Direction): Failure | undefined {
  const hops = trip[direction]?.hops ?? [];
  const last = hops.at(-1);
  if (last?.kind !== 'lost') return undefined;
  const { host, loss } = last;
  if (loss.kind === 'beyondGateway' || loss.kind === 'loop') {
    const isBefore = (at: string) => loss.kind === 'loop' || at !== host;
    const index = hops.findLastIndex((hop) => hop.kind === 'route' && isDefaultRange(hop.range) && isBefore(hop.host));
    const hop = hops[index];
    if (hop?.kind === 'route')
      return { direction, index, host: hop.host, cause: { kind: 'onlyDefaultRoute', ip: hop.destination } };
  }
  return { direction, index: hops.length - 1, host, cause: loss };
}

function bottleneckIn(trip: RoundTrip, direction: Direction): Failure | undefined {
  const { bottleneck, hops = [] } = trip[direction] ?? {};
  if (bottleneck === undefined) return undefined;
  const { host } = bottleneck;
  const index = hops.findIndex((hop) => hop.kind === 'wire' && (hop.host === host || hop.to === host));
  return { direction, index, host, cause: { kind: 'tooBig', ...bottleneck } };
}
