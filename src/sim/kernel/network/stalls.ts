/**
 * Open connections whose packets a filter or a route stops. TCP needs acknowledgements, so a connection that loses one direction stalls in both.
 * Its messages wait until a retransmission gets through, or until both ends give up.
 */
import type { Us } from '../../lib/units.ts';
import type { KernelEvent } from '../queue.ts';
import type { Call, KernelState, Passage, Socket, Stall } from '../state.ts';
import { CONNECTION_LOST_US, RETRANSMIT_US } from './network.ts';

export interface Stalls {
  /** Examines the connections that pass this host, and those that are stalled. */
  networkChanged(host: string): void;
  retransmit(stall: number, waitedUs: Us): void;
}

interface StallKernel {
  readonly state: KernelState;
  enqueue(delayUs: Us, to: string, event: KernelEvent): void;
}

interface CallActions {
  examine(socket: Socket): Passage;
  deliver(call: Call, toServer: boolean, message: KernelEvent): void;
  breakCall(call: Call, error?: string): void;
}

const RESET = 'read: connection reset by peer';

export function createStalls(kernel: StallKernel, { examine, deliver, breakCall }: CallActions): Stalls {
  const { state } = kernel;
  const { network } = state;

  function begin(socket: Socket, calls: readonly Call[]): Stall {
    const stall = { id: network.nextStall++, socket, calls, endsAt: state.now + CONNECTION_LOST_US };
    network.stalls.set(stall.id, stall);
    socket.isBlocked = true;
    for (const call of calls) call.waiting ??= [];
    return stall;
  }

  function wait({ id, endsAt }: Stall, waitedUs: Us): void {
    kernel.enqueue(Math.min(waitedUs, endsAt - state.now), '', { type: 'STALLED', stall: id, waitedUs });
  }

  function retry(stall: Stall): void {
    const passage = examine(stall.socket);
    if (passage === 'passes') resume(stall);
    else if (passage === 'reset') giveUp(stall, RESET);
    else if (state.now >= stall.endsAt) giveUp(stall);
  }

  function resume({ id, socket, calls }: Stall): void {
    network.stalls.delete(id);
    socket.isBlocked = false;
    for (const call of calls) if (!call.sockets?.some(({ isBlocked }) => isBlocked)) release(call);
  }

  function giveUp({ id, calls }: Stall, error?: string): void {
    network.stalls.delete(id);
    for (const call of calls) {
      // If the caller has hung up meanwhile, the server learns it now.
      call.waiting = call.waiting?.filter(({ message }) => message.type === 'CANCELLED');
      release(call);
      if (state.calls.has(call.id)) breakCall(call, error);
    }
  }

  function release(call: Call): void {
    const { waiting = [] } = call;
    call.waiting = undefined;
    for (const { toServer, message } of waiting) deliver(call, toServer, message);
  }

  return {
    networkChanged(host) {
      network.revision++;
      for (const stall of [...network.stalls.values()]) retry(stall);
      for (const [socket, calls] of socketsThrough(host, state.calls.values())) {
        const passage = examine(socket);
        if (passage === 'reset') giveUp(begin(socket, calls), RESET);
        else if (passage === 'lost') wait(begin(socket, calls), RETRANSMIT_US);
      }
    },

    retransmit(id, waitedUs) {
      const stall = network.stalls.get(id);
      if (stall === undefined) return;
      retry(stall);
      if (network.stalls.has(id)) wait(stall, 2 * waitedUs);
    },
  };
}

/** The working connections that pass a host, each with the calls that share it. */
function socketsThrough(host: string, calls: Iterable<Call>): ReadonlyMap<Socket, readonly Call[]> {
  const found = new Map<Socket, Call[]>();
  for (const call of calls) {
    if (call.sockets === undefined || call.caller.hasEnded || call.server?.hasEnded === true) continue;
    for (const socket of call.sockets) {
      const { from, to, tracked, isBlocked } = socket;
      if (isBlocked || (from.host !== host && to !== host && !tracked?.some((entry) => entry.host === host))) continue;
      const sharing = found.get(socket);
      if (sharing === undefined) found.set(socket, [call]);
      else sharing.push(call);
    }
  }
  return found;
}
