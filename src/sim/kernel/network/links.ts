/** Cuts, impairs and heals the link between two hosts, with the calls that cross it. */
import { callOf } from '../events.ts';
import type { KernelEvent } from '../queue.ts';
import type { Call, KernelState, Link } from '../state.ts';
import { CONNECTION_LOST_US, hold, impair, isCut, release, streamDelay } from './network.ts';

interface LinkKernel {
  readonly state: KernelState;
  enqueue(delayUs: number, to: string, event: KernelEvent, from?: string, life?: number): void;
}

export function setLink(kernel: LinkKernel, from: string, to: string, change: Partial<Link>): void {
  const { state } = kernel;
  const { network } = state;
  const wasCut = isCut(network, from, to);
  impair(network, from, to, change);
  const cut = isCut(network, from, to);
  if (cut && !wasCut) kernel.enqueue(CONNECTION_LOST_US, '', { type: 'LINK_LOST', from, to });
  if (wasCut && !cut) {
    let at = state.now;
    for (const row of release(network, from, to)) {
      const call = state.calls.get(callOf(row.event) ?? 0);
      const toServer = call !== undefined && row.to === call.server?.id;
      const receiver = toServer ? call.server : call?.caller;
      // Behind a load balancer the message crosses a second link, which may be cut as well.
      if (receiver !== undefined && call?.via?.host === to && isCut(network, to, receiver.host)) {
        hold(network, to, receiver.host, row);
        continue;
      }
      // Deliver in the order sent, and let no later message overtake them.
      const earliest = (toServer ? call.toServerAt : call?.toCallerAt) ?? 0;
      at = Math.max(at, earliest, state.now + Math.max(0, streamDelay(network, state.random, from, to)));
      kernel.enqueue(at - state.now, row.to, row.event, row.from, row.life);
      if (toServer) call.toServerAt = at;
      else if (call !== undefined) call.toCallerAt = at;
    }
  }
}

export function crosses({ caller, server, via }: Call, from: string, to: string): boolean {
  if (via === undefined) return caller.host === from && server?.host === to;
  return (caller.host === from && via.host === to) || (via.host === from && server?.host === to);
}
