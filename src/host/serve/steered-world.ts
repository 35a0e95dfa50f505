/** A world in real time that a test in another process can also advance, snapshot and restore. */

import { nextTurn } from '../../platform/next-turn.ts';
import type { AnswerEvent, World } from '../../sim/cluster/world.ts';
import type { CallId } from '../../sim/kernel/io.ts';
import type { Us } from '../../sim/lib/units.ts';
import { realSleep } from '../nodejs/real-time.ts';
import { expireBrokenWatches } from './broken-watches.ts';
import { lastEventsOf } from './last-events.ts';
import type { ClientRequest, LiveWorld, RealTimeWorld } from './live-world.ts';

export interface SteeredWorld extends LiveWorld, Pick<RealTimeWorld, 'setClock'> {
  /** Lets this much time pass as fast as clients can follow; less if the signal is aborted. */
  advance(us: Us, signal: AbortSignal): Promise<void>;
  /** A copy of the world without the calls of clients. */
  snapshot(): World;
  /** Ends the calls of clients and continues from a copy of the snapshot. */
  restore(snapshot: World): void;
}

interface OpenCall {
  readonly id: CallId;
  readonly clientRequest: ClientRequest;
  listener(event: AnswerEvent): void;
  isStream: boolean;
}

/** `advance` moves in such steps. After one with a watch event, clients get some real time to react. */
const STEP_US = 1_000_000;
const REACTION_MS = 50;

export function steerWorld(live: RealTimeWorld): SteeredWorld {
  const { world } = live;
  /** By ticket. A restored world uses its IDs again, so a late `closeConnections` with an ID would hit another client's call. */
  const calls = new Map<CallId, OpenCall>();
  let tickets = 0;
  let streamed = 0;

  function closeConnections(ticket: CallId): void {
    const call = calls.get(ticket);
    calls.delete(ticket);
    if (call !== undefined) live.closeConnections(call.id);
  }

  return expireBrokenWatches<SteeredWorld>({
    ...live,
    ask<Body, Item>(clientRequest: ClientRequest, listener: (event: AnswerEvent<Body, Item>) => void) {
      const ticket = ++tickets;
      const id = live.ask<Body, Item>(clientRequest, (event) => {
        if (event.type === 'REPLY') calls.delete(ticket);
        else streamed++;
        listener(event);
      });
      if (typeof id === 'string') return id;
      calls.set(ticket, { id, clientRequest, listener, isStream: false });
      return ticket;
    },
    feed(ticket, item) {
      const call = calls.get(ticket);
      if (call !== undefined) live.feed(call.id, item);
    },
    whenOpen(ticket, tell) {
      const call = calls.get(ticket);
      if (call === undefined) return;
      call.isStream = true;
      live.whenOpen(call.id, () => calls.has(ticket) && tell());
    },
    closeConnections,
    async advance(us, signal) {
      const end = world.now + us;
      while (world.now < end && !signal.aborted) {
        if (live.isCallingOut()) {
          await realSleep(1);
          continue;
        }
        const before = streamed;
        world.runUntil(Math.min(end, world.now + STEP_US), live.isCallingOut);
        live.setClock();
        await (streamed > before ? realSleep(REACTION_MS) : nextTurn());
      }
    },
    snapshot() {
      const copy = world.fork();
      for (const { id } of calls.values()) copy.inject({ type: 'cancel', call: id });
      return copy;
    },
    restore(snapshot) {
      for (const [ticket, { clientRequest, listener, isStream }] of [...calls]) {
        closeConnections(ticket);
        for (const event of lastEventsOf(clientRequest, isStream)) listener(event);
      }
      world.become(snapshot.fork());
      live.setClock();
    },
  });
}
