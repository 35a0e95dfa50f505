/**
 * Calls that leave the simulation, to a server on the user's own machine or to a node's shell. Such a call is first offered to a hook. If an input accepts it
 * at once, it stays open until another input answers it or its deadline passes. Otherwise it fails as any call to a closed port does.
 * So only the inputs decide what happens, and a replay needs no server.
 */
import { isLoopback, parseIp, splitHostPort } from '../lib/address.ts';
import type { EventOf, InternalEvent } from './events.ts';
import type { CallId, ClientTls } from './io.ts';
import type { Kernel } from './kernel.ts';
import type { Call } from './state.ts';

/** The shell of the caller's machine. No process listens there. */
export const SHELL_ADDRESS = 'unix:///run/node-shell.sock';

export interface OutsideCall {
  readonly id: CallId;
  /** `localhost` or a loopback address. */
  readonly host: string;
  readonly port: number;
  readonly body: unknown;
  readonly tls: ClientTls | undefined;
  readonly timeoutMs: number | undefined;
}

export type OutsideAnswer =
  /** `isPart`: an item of a stream, after which the call stays open. */
  | { readonly ok: true; readonly body: unknown; readonly isPart?: boolean }
  | { readonly ok: false; readonly error: string };

export interface OutsideCalls {
  /** @param error  what the caller gets if nobody accepts @returns false if the call may not leave */
  offer(call: Call, error: string): boolean;
  accept(id: CallId): void;
  answer(id: CallId, answer: OutsideAnswer): void;
  kernelEvent(event: EventOf<InternalEvent, 'OFFER' | 'OFFER_ENDS'>): void;
}

interface CallActions {
  fail(call: Call, error: string, delayUs: number): void;
  setDeadline(call: Call): void;
}

export function createOutsideCalls(kernel: Kernel, { fail, setDeadline }: CallActions): OutsideCalls {
  const { calls, network } = kernel.state;

  function leaving(id: CallId): Call | undefined {
    const call = calls.get(id);
    return call?.options.mayLeave === true && call.server === undefined ? call : undefined;
  }

  return {
    offer({ id, address, options }, error) {
      if (options.mayLeave !== true) return false;
      if (address !== SHELL_ADDRESS && !isLoopbackHost(splitHostPort(address).host)) return false;
      kernel.enqueue(0, '', { type: 'OFFER', call: id, error });
      return true;
    },
    accept(id) {
      const call = leaving(id);
      if (call === undefined || call.connected) return;
      call.connected = true;
      setDeadline(call);
    },
    answer(id, answer) {
      const call = leaving(id);
      if (call?.connected !== true) return;
      const { caller, tag } = call;
      const event =
        answer.ok && answer.isPart === true
          ? { type: 'STREAM', call: id, tag, item: answer.body }
          : { type: 'REPLY', call: id, tag, ...answer };
      kernel.enqueue(network.loopbackUs, caller.id, event, '', caller.life);
    },
    kernelEvent(event) {
      const call = leaving(event.call);
      if (call === undefined || call.connected) return;
      if (event.type === 'OFFER_ENDS') {
        fail(call, event.error, 0);
        return;
      }
      kernel.enqueue(2 * network.loopbackUs, '', { ...event, type: 'OFFER_ENDS' });
      const { id, address, body, tls, options } = call;
      const { host, port = 0 } = splitHostPort(address);
      if (address === SHELL_ADDRESS) kernel.hooks.offerToShell?.(call);
      else kernel.hooks.offer?.({ id, host, port, body, tls, timeoutMs: options.timeoutMs });
    },
  };
}

function isLoopbackHost(host: string): boolean {
  const ip = parseIp(host);
  return ip === undefined ? host === 'localhost' : isLoopback(ip);
}
