import type { RoundTrip } from '../../../sim/kernel/network/round-trip.ts';
import { failureOf } from '../../../sim/linux/network/failure.ts';
import { failureText } from '../../../sim/linux/network/hop-text.ts';

export function reasonOf({ trip }: { readonly trip: RoundTrip }): string {
  const failure = failureOf(trip);
  return failure === undefined ? 'nothing listens' : failureText(failure);
}
