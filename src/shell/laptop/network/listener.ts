/** The process that would accept a connection from a machine. */

import type { Listener } from '../../../sim/kernel/state.ts';
import { listenerKey } from '../../../sim/linux/network/connection-routing.ts';
import { lookingView } from '../../../sim/linux/network/looking.ts';
import { type Departure, isUnsent, route } from '../../../sim/linux/network/network.ts';
import type { Gateway } from '../gateway/gateway.ts';

/** A machine, or a pod's network on it. */
export type Caller = Pick<Departure, 'host' | 'podIp'>;

/** The fields by which an input names its caller. */
export function senderOf({ host, podIp }: Caller): { readonly host: string; readonly ip?: string } {
  return podIp === undefined ? { host } : { host, ip: podIp };
}

export type ListenerResult =
  | { readonly outcome: 'delivered'; readonly listener: Listener | undefined }
  | { readonly outcome: 'dropped' | 'noRoute' | 'refused' | 'rejected'; readonly isUnsent: boolean };

/** Follows a packet through routes and Services to its end, without sending it. */
export function listenerAt(gateway: Gateway, { host, podIp }: Caller, ip: string, port: number): ListenerResult {
  const { state } = gateway.world.kernel;
  const end = route(lookingView(state), { host, podIp, destination: { ip, port } });
  if (end.outcome !== 'delivered') return { outcome: end.outcome, isUnsent: isUnsent(end) };
  const key = listenerKey(state, end.host, end.ip, end.port, end.toPod);
  return { outcome: 'delivered', listener: state.listeners.get(key) };
}
