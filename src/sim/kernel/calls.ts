/** Connections between processes: requests, streamed replies, deadlines, and the error each end gets when a connection breaks. */

import { MILLISECOND, SECOND } from '../lib/units.ts';
import { callOf, type InternalEvent, isEvent } from './events.ts';
import { EXTERNAL } from './hosts.ts';
import type { Address, CallId, RequestOptions } from './io.ts';
import type { Kernel } from './kernel.ts';
import { meetLimitInReply } from './limits.ts';
import { certificateFor, createDialer, type Dialed, restoredSockets } from './network/dial.ts';
import { createLookups } from './network/dns-lookup.ts';
import { getsStuck, losesCertificates } from './network/large-messages.ts';
import { crosses, setLink } from './network/links.ts';
import {
  CONNECTION_LOST_US,
  datagramDelay,
  hold,
  isCut,
  release,
  SYN_WAIT_SECONDS,
  streamDelay,
} from './network/network.ts';
import { closePorts, createPorts, type Ports } from './network/ports.ts';
import { eventOfCall } from './network/samples.ts';
import { createStalls, type Stalls } from './network/stalls.ts';
import { createOutsideCalls, type OutsideCalls } from './outside-calls.ts';
import type { KernelEvent, QueueRow } from './queue.ts';
import { HUNG_UP } from './recorded-calls.ts';
import { partyOf, recordOf } from './recorder.ts';
import type { Call, Link, Lookup, Process, Syn } from './state.ts';

const DEFAULT_TIMEOUT_MS = 30_000;
const NO_HANDSHAKE = 'net/http: TLS handshake timeout';

type Connection = Extract<Dialed, { readonly error?: undefined }>;

export type SavedCall = Pick<Call, 'id' | 'address' | 'body' | 'options' | 'inputTo' | 'heldInput'>;

export interface Calls extends Ports, Pick<Stalls, 'networkChanged'> {
  readonly outside: OutsideCalls;
  /** How many connections the one that is being routed stands for. */
  dialsFor(): number;
  send(from: Process, to: string, event: KernelEvent): void;
  post(from: Process, address: Address, event: KernelEvent, over: CallId | undefined): void;
  request(from: Process, address: Address, body: unknown, options: RequestOptions): CallId;
  /** Sends a request of a saved process again, under its old id. */
  resend(from: Process, call: SavedCall): void;
  /** Restores a call of a saved process that has reached `server`, or whose reply is on its way. */
  reconnect(from: Process, call: SavedCall, server: Process | undefined): void;
  reply(server: Process, call: CallId, body: unknown): void;
  push(server: Process, call: CallId, item: unknown): void;
  feed(caller: Process, call: CallId, item: unknown): void;
  takeInput(server: Process, call: CallId, to: 'own' | CallId): void;
  cancel(process: Process, call: CallId, error?: string): void;
  isOpen(process: Process, call: CallId): boolean;
  connect(
    from: Process,
    address: Address,
    options: {
      readonly tag?: unknown;
      readonly timeoutMs?: number | undefined;
      readonly serverName?: string | undefined;
    },
  ): void;
  /** Updates the call of a row before its process runs. False when the process must not see the row: the call is over, or the kernel handles it. */
  arrived(row: QueueRow): boolean;
  /** Closes the ports and calls of a process that ends. `silently`: its host lost power, so peers notice only after a timeout. */
  closeAll(process: Process, silently: boolean): void;
  /** Handles rows addressed to the kernel itself: deadlines, retransmissions and lost links. */
  kernelEvent(event: InternalEvent): void;
  /** Changes one direction of a link. Healing a cut link delivers the messages held on it. */
  setLink(from: string, to: string, change: Partial<Link>): void;
}

export function createCalls(kernel: Kernel): Calls {
  const { state, recorder } = kernel;
  const { network } = state;
  const { dial, dialAnew, resolve, secure } = createDialer(kernel);
  const { lookUp, lookedUp } = createLookups(kernel, { newCall, open, connect, succeed, fail });
  const outside = createOutsideCalls(kernel, { fail, setDeadline: (call) => setDeadline(call, timeoutOf(call)) });
  const stalls = createStalls(kernel, {
    examine: (socket) => kernel.hooks.examine?.(kernel, socket) ?? 'passes',
    deliver,
    breakCall,
  });
  let dialsFor = 1;

  function toProcess(process: string, life: number, delayUs: number, from: string, event: KernelEvent): void {
    kernel.enqueue(delayUs, process, event, from, life);
  }

  /** Reports an error to the caller. */
  function fail(call: Call, error: string, delayUs: number): void {
    if (isProbe(call)) endProbe(call, { ok: false, error }, delayUs);
    else toCaller(call, { ok: false, error }, delayUs);
  }

  /** Ends a call that sends no request. */
  function succeed(call: Call, body: unknown, delayUs: number): void {
    call.isAnswered = true;
    toCaller(call, { ok: true, body }, delayUs);
  }

  function toCaller(call: Call, result: object, delayUs: number): void {
    const { id, caller, tag, server } = call;
    const reply = eventOfCall(call, { type: 'REPLY', call: id, tag, ...result });
    toProcess(caller.id, caller.life, delayUs, server?.id ?? '', reply);
  }

  function endProbe(call: Call, result: { ok: boolean; error?: string }, delayUs: number): void {
    const { id, caller, tag } = call;
    recorder.end(call, result.error);
    state.calls.delete(id);
    toProcess(caller.id, caller.life, delayUs, '', { type: 'CONNECTED', tag, ...result });
  }

  /** Ends a call at once with an error. That of a DNS query goes to the resolver, because the process knows nothing of the query. */
  function forget(call: Call, error: string): void {
    recorder.end(call, error);
    state.calls.delete(call.id);
    if (call.caller.hasEnded) return;
    if (call.lookup !== undefined) lookedUp(call.caller, call.lookup, { error });
    else if (isProbe(call)) fail(call, error, 0);
    else toCaller(call, { ok: false, error, broken: true }, 0);
  }

  function setDeadline(call: Call, timeoutMs: number): void {
    if (timeoutMs === 0) return;
    let list = state.deadlines.get(timeoutMs);
    if (list === undefined) {
      list = [];
      state.deadlines.set(timeoutMs, list);
    }
    list.push(state.now + timeoutMs * MILLISECOND, call.id);
    if (list.length === 2) kernel.enqueue(timeoutMs * MILLISECOND, '', { type: 'DEADLINE', timeoutMs });
  }

  /** Delivers a message between the two ends of a call: in order, and held while the link is cut or the connection is stalled. */
  function deliver(call: Call, toServer: boolean, message: KernelEvent): void {
    if (call.waiting !== undefined) {
      call.waiting.push({ toServer, message });
      return;
    }
    const event = eventOfCall(call, message);
    const { caller, server, via } = call;
    const to = toServer ? server : caller;
    const from = toServer ? caller : server;
    if (from === undefined || to === undefined || to.hasEnded || (toServer && call.isAnswered)) return;
    if (via?.hasEnded === true || getsStuck(call, toServer, event)) return;
    const middle = via === undefined ? to.host : via.host;
    let delay = streamDelay(network, state.random, from.host, middle);
    let heldFrom = from.host;
    if (delay >= 0 && middle !== to.host) {
      const rest = streamDelay(network, state.random, middle, to.host);
      delay = rest < 0 ? rest : delay + rest;
      heldFrom = middle;
    }
    if (delay < 0) {
      const row = { at: 0, seq: 0, to: to.id, event, from: from.id, cause: 0, life: to.life, timer: undefined };
      hold(network, heldFrom, heldFrom === middle ? to.host : middle, row);
      return;
    }
    const earliest = toServer ? call.toServerAt : call.toCallerAt;
    const at = Math.max(state.now + delay, earliest);
    if (toServer) call.toServerAt = at;
    else call.toCallerAt = at;
    toProcess(to.id, to.life, at - state.now, from.id, event);
  }

  function newCall(
    from: Process,
    address: Address,
    body: unknown,
    options: RequestOptions,
    lookup: Lookup | undefined,
    id = state.nextCall++,
  ): Call {
    const call: Call = {
      id,
      caller: from,
      server: undefined,
      via: undefined,
      sockets: undefined,
      waiting: undefined,
      isAnswered: false,
      address,
      tag: options.tag,
      tls: options.tls,
      body,
      options,
      connected: false,
      toServerAt: state.now,
      toCallerAt: state.now,
      inputTo: undefined,
      heldInput: [],
      lookup,
      trail: undefined,
    };
    state.calls.set(call.id, call);
    recorder.begin(call);
    from.hasCalls = true;
    return call;
  }

  /** @param again  a SYN that was dropped */
  function dialFor(call: Call, again?: Syn): Dialed {
    const record = recordOf(call);
    recorder.dialFor(record);
    const { protocol, sourcePort, entersPod, isNewConnection } = call.options;
    const flow = again ?? (sourcePort === undefined ? undefined : { address: call.address, sourcePort });
    dialsFor = call.options.standsFor ?? 1;
    const dialed = (isNewConnection ? dialAnew : dial)(
      call.caller,
      flow?.address ?? call.address,
      protocol,
      flow,
      entersPod,
    );
    dialsFor = 1;
    recorder.dialFor(undefined);
    if (record !== undefined && dialed.error === undefined)
      record.server = { ...partyOf(dialed.server), port: dialed.port };
    return dialed;
  }

  /** Begins a call: resolves its name, connects and sends the request, or reports why it cannot. */
  function open(call: Call): void {
    const { address, options } = call;
    if (options.stopsAfter === 'lookup') {
      lookUp(call, address);
      return;
    }
    const dialed = dialFor(call);
    const name = dialed.error !== undefined && call.lookup === undefined ? dialed.unknownName : undefined;
    const waits = dialed.error === undefined || name !== undefined || dialed.syn !== undefined;
    if (waits) setDeadline(call, timeoutOf(call));
    // Most connections are made at once, and need no timer.
    const handshakeUs = dialed.error === undefined ? 2 * dialed.delay : dialed.afterUs;
    const limitUs = (options.connectTimeoutMs ?? 0) * MILLISECOND;
    if (limitUs > 0 && (name !== undefined || handshakeUs < 0 || handshakeUs > limitUs)) {
      kernel.enqueue(limitUs, '', { type: 'NO_CONNECTION', call: call.id });
      if (name === undefined && handshakeUs > limitUs) return;
    }
    if (name === undefined) proceed(call, dialed, 1);
    else lookUp(call, name);
  }

  function connect(call: Call): void {
    proceed(call, dialFor(call), 1);
  }

  /** Acts on the outcome of a SYN, or of a datagram. @param sent  how many SYNs this call has sent */
  function proceed(call: Call, dialed: Dialed, sent: number): void {
    if (dialed.error === undefined) {
      if (call.options.stopsAfter === 'connect') reportConnection(call, dialed);
      else sendRequest(call, dialed);
    } else if (dialed.syn !== undefined) awaitAnswer(call, dialed.syn, sent);
    else if (!outside.offer(call, dialed.error)) fail(call, dialed.error, dialed.afterUs);
  }

  /** The packet was dropped. Only TCP sends it again. */
  function awaitAnswer(call: Call, syn: Syn, sent: number): void {
    const { protocol = 'tcp', connectTimeoutMs, timeoutMs } = call.options;
    if (sent === 1 && timeoutMs === 0 && connectTimeoutMs === undefined)
      kernel.enqueue(DEFAULT_TIMEOUT_MS * MILLISECOND, '', { type: 'NO_CONNECTION', call: call.id });
    const seconds = SYN_WAIT_SECONDS[sent - 1] ?? 0;
    if (protocol === 'tcp') kernel.enqueue(seconds * SECOND, '', { type: 'RETRANSMIT', call: call.id, syn, sent });
  }

  function retransmit(call: Call, syn: Syn, sent: number): void {
    if (sent === SYN_WAIT_SECONDS.length) abandon(call, timeoutError(call));
    else if (!call.caller.hasEnded) proceed(call, dialFor(call, syn), sent + 1);
  }

  function reportConnection(call: Call, { listener: { tls }, delay, sockets }: Connection): void {
    const sourcePort = sockets?.[0]?.sourcePort;
    const shown = {
      ...(tls !== undefined && { certificate: certificateFor(tls, call.tls?.serverName) }),
      ...(sourcePort !== undefined && { sourcePort }),
    };
    if (isProbe(call)) endProbe(call, { ok: true, ...shown }, 2 * delay);
    else succeed(call, shown, 2 * delay);
  }

  function sendRequest(call: Call, dialed: Connection): void {
    const { caller: from, address, body, options } = call;
    const { server, listener, delay } = dialed;
    const error = secure(from, server, listener.tls, address, options.tls);
    if (error !== undefined) {
      fail(call, error, 3 * delay);
      return;
    }
    call.server = server;
    call.sockets = dialed.sockets;
    if (options.keepsOpen) for (const socket of dialed.sockets ?? []) kernel.hooks.keepOpen?.(kernel, socket);
    server.hasCalls = true;
    if (dialed.via !== undefined) {
      call.via = dialed.via;
      dialed.via.hasCalls = true;
    }
    setDeadline(call, options.readTimeoutMs ?? 0);
    if (dialed.largest !== undefined) call.largest = dialed.largest;
    // A frozen server's host still accepts TCP connections, so the client waits in the TLS handshake.
    const isMute = listener.tls !== undefined && losesCertificates(call);
    if ((server.paused || isMute) && options.handshakeMs !== undefined)
      kernel.enqueue(options.handshakeMs * MILLISECOND, '', { type: 'NO_HANDSHAKE', call: call.id });
    call.toServerAt = state.now + delay;
    if (isMute) return;
    const request = eventOfCall(call, {
      type: 'REQUEST',
      call: call.id,
      from: from.id,
      fromHost: from.host,
      fromIp: dialed.fromIp,
      port: dialed.port,
      body,
      isSecure: options.tls !== undefined,
      clientCertificate: options.tls?.certificate,
      ...(kernel.programs.get(server.program)?.passesTls && { clientTls: options.tls }),
    });
    if (!getsStuck(call, true, request)) toProcess(server.id, server.life, delay, from.id, request);
  }

  function hangUp(call: Call): void {
    deliver(call, true, { type: 'CANCELLED', call: call.id });
    recorder.end(call, HUNG_UP);
    state.calls.delete(call.id);
  }

  function abandon(call: Call, error: string): void {
    deliver(call, true, { type: 'CANCELLED', call: call.id });
    forget(call, error);
  }

  function expireDeadlines(timeoutMs: number): void {
    const list = state.deadlines.get(timeoutMs);
    if (list === undefined) return;
    let done = 0;
    for (; done < list.length; done += 2) {
      const call = state.calls.get(list[done + 1]!);
      if (call === undefined) continue;
      if (list[done]! > state.now) break;
      abandon(call, timeoutError(call));
    }
    list.splice(0, done);
    if (list[0] === undefined) state.deadlines.delete(timeoutMs);
    else kernel.enqueue(list[0] - state.now, '', { type: 'DEADLINE', timeoutMs });
  }

  function breakCall(call: Call, error = 'http2: client connection lost'): void {
    const { id, caller, server, isAnswered } = call;
    caller.connections.delete(call.address);
    forget(call, error);
    if (server !== undefined && !server.hasEnded && !isAnswered)
      toProcess(server.id, server.life, 0, '', { type: 'CANCELLED', call: id });
  }

  /** Routes data that the caller sent after its request. True when the server reads it itself. */
  function inputArrived(id: CallId, item: unknown): boolean {
    const call = state.calls.get(id);
    if (call === undefined || call.isAnswered) return false;
    if (call.inputTo === 'own') return true;
    if (call.inputTo === undefined) call.heldInput = [...call.heldInput, item];
    else sendInput(call.inputTo, item);
    return false;
  }

  function sendInput(id: CallId, item: unknown): void {
    const call = state.calls.get(id);
    if (call !== undefined) deliver(call, true, { type: 'INPUT', call: id, item });
  }

  function receiverOfPost(from: Process, address: Address, over: Call | undefined): Process | undefined {
    if (over?.address === address && over.server?.hasEnded === false)
      return over.waiting === undefined ? over.server : undefined;
    const target = resolve(from, address, 'tcp');
    return target.error === undefined ? target.listener?.process : undefined;
  }

  return {
    ...createPorts(kernel),
    outside,
    dialsFor: () => dialsFor,
    networkChanged: stalls.networkChanged,
    setLink: (from, to, change) => setLink(kernel, from, to, change),

    send(from, to, event) {
      const target = state.processes.get(to);
      if (target === undefined) return;
      const delay = datagramDelay(network, state.random, from.host, target.host);
      if (delay >= 0) toProcess(to, target.life, delay, from.id, event);
    },

    post(from, address, event, over) {
      const server = receiverOfPost(from, address, state.calls.get(over ?? 0));
      if (server === undefined) return;
      const delay = datagramDelay(network, state.random, from.host, server.host);
      if (delay >= 0) toProcess(server.id, server.life, delay, from.id, event);
    },

    request(from, address, body, options) {
      const call = newCall(from, address, body, options, undefined);
      open(call);
      return call.id;
    },

    resend(from, { id, address, body, options }) {
      open(newCall(from, address, body, options, undefined, id));
    },

    reconnect(from, { id, address, body, options, inputTo, heldInput }, server) {
      const call = newCall(from, address, body, options, undefined, id);
      Object.assign(call, { server, connected: true, isAnswered: server === undefined, inputTo, heldInput });
      if (server !== undefined) {
        server.hasCalls = true;
        call.sockets = restoredSockets(call, server);
      }
      setDeadline(call, timeoutOf(call));
      setDeadline(call, options.readTimeoutMs ?? 0);
    },

    reply(server, id, body) {
      const call = state.calls.get(id);
      if (call === undefined || call.server !== server) return;
      call.isAnswered = true;
      meetLimitInReply(state, server, call.caller, body);
      deliver(call, false, { type: 'REPLY', call: id, tag: call.tag, ok: true, body });
    },

    push(server, id, item) {
      const call = state.calls.get(id);
      if (call === undefined || call.server !== server) return;
      deliver(call, false, { type: 'STREAM', call: id, tag: call.tag, item });
    },

    feed(caller, id, item) {
      if (state.calls.get(id)?.caller === caller) sendInput(id, item);
    },

    takeInput(server, id, to) {
      const call = state.calls.get(id);
      if (call === undefined || call.server !== server) return;
      call.inputTo = to;
      const held = call.heldInput;
      call.heldInput = [];
      for (const item of held) {
        if (to === 'own') toProcess(server.id, server.life, 0, call.caller.id, { type: 'INPUT', call: id, item });
        else sendInput(to, item);
      }
    },

    cancel(process, id, error) {
      const call = state.calls.get(id);
      if (call === undefined) return;
      // A script and the server it started can be one process, the caller and server of the same call; only a server passes an error.
      if (call.caller === process && (call.server !== process || error === undefined)) {
        hangUp(call);
      } else if (call.server === process) {
        call.isAnswered = true;
        meetLimitInReply(state, process, call.caller, { k: 'error', text: error });
        deliver(call, false, { type: 'REPLY', call: id, tag: call.tag, ok: false, error: error ?? 'EOF' });
      }
    },

    isOpen(process, id) {
      const call = state.calls.get(id);
      return call !== undefined && (call.caller === process || (call.server === process && !call.isAnswered));
    },

    connect(from, address, { tag, timeoutMs: connectTimeoutMs = DEFAULT_TIMEOUT_MS, serverName, ...more }) {
      const options = { tag, timeoutMs: 0, connectTimeoutMs, tls: { serverName }, stopsAfter: 'connect' } as const;
      open(newCall(from, address, undefined, { ...options, ...more }, undefined));
    },

    arrived({ event }) {
      if (callOf(event) === undefined) return true;
      if (isEvent(event, 'STREAM')) {
        const call = state.calls.get(event.call);
        return call !== undefined && call.lookup === undefined;
      }
      if (isEvent(event, 'INPUT')) return inputArrived(event.call, event.item);
      if (isEvent(event, 'REQUEST')) {
        const call = state.calls.get(event.call);
        if (call !== undefined) call.connected = true;
        return call !== undefined;
      }
      if (!isEvent(event, 'REPLY')) return true;
      const call = state.calls.get(event.call);
      if (call === undefined) return !event.ok && event.broken === true;
      recorder.end(call, event.error, event.body);
      state.calls.delete(call.id);
      if (call.lookup === undefined) return true;
      lookedUp(call.caller, call.lookup, event);
      return false;
    },

    closeAll(process, silently) {
      closePorts(state, process);
      if (!process.hasCalls) return;
      for (const call of [...state.calls.values()]) {
        const { id, caller, server, via, tag, isAnswered } = call;
        const isServer = server === process && !isAnswered;
        if (caller !== process && via !== process && !isServer) continue;
        if (silently) kernel.enqueue(CONNECTION_LOST_US, '', { type: 'LOST', call: id });
        else if (via === process) breakCall(call, 'EOF');
        else if (caller === process) hangUp(call);
        else {
          const error = call.connected ? 'EOF' : 'connection reset by peer';
          deliver(call, false, { type: 'REPLY', call: id, tag, ok: false, error });
        }
      }
    },

    kernelEvent(event) {
      switch (event.type) {
        case 'DEADLINE':
          expireDeadlines(event.timeoutMs);
          return;
        case 'RETRANSMIT': {
          const call = state.calls.get(event.call);
          if (call !== undefined) retransmit(call, event.syn, event.sent);
          return;
        }
        case 'STALLED':
          stalls.retransmit(event.stall, event.waitedUs);
          return;
        case 'NO_CONNECTION': {
          const call = state.calls.get(event.call);
          const isWaiting = call !== undefined && call.server === undefined && !call.connected && !call.isAnswered;
          if (isWaiting) abandon(call, timeoutError(call));
          return;
        }
        case 'NO_HANDSHAKE': {
          const call = state.calls.get(event.call);
          if (call?.connected === false) abandon(call, call.tls === undefined ? timeoutError(call) : NO_HANDSHAKE);
          return;
        }
        case 'OFFER':
        case 'OFFER_ENDS':
          outside.kernelEvent(event);
          return;
        case 'LOST': {
          const call = state.calls.get(event.call);
          if (call !== undefined) breakCall(call);
          return;
        }
        case 'LINK_LOST': {
          const { from, to } = event;
          if (!isCut(network, from, to)) return;
          release(network, from, to);
          for (const call of [...state.calls.values()]) {
            if (crosses(call, from, to) || crosses(call, to, from)) breakCall(call);
          }
        }
      }
    },
  };
}

function timeoutOf({ options }: Call): number {
  return options.timeoutMs ?? DEFAULT_TIMEOUT_MS;
}

/** A call of `Io.connect`, which ends with CONNECTED. Clients outside of the simulation get a REPLY for every call. */
function isProbe({ options, caller }: Call): boolean {
  return options.stopsAfter === 'connect' && caller.program !== EXTERNAL;
}

function timeoutError({ address, caller, server, tls, options, connected, resolving }: Call): string {
  if (resolving !== undefined) return `dial tcp: lookup ${resolving}: i/o timeout`;
  if (connected) return 'context deadline exceeded';
  // External clients such as kubectl connect anew each time, so a frozen server shows up as a TLS handshake timeout.
  if (server !== undefined && tls !== undefined && caller.program === EXTERNAL) return NO_HANDSHAKE;
  // The host of a frozen server has accepted the connection, which only a client with a connect timeout tells apart.
  if (server !== undefined && options.connectTimeoutMs !== undefined) return 'context deadline exceeded';
  return `dial tcp ${address}: i/o timeout`;
}
