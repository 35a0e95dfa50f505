/**
 * The calls of real clients. Requests and responses wait here until the clock exchanges them, so that the moment at which a request enters the
 * cluster does not depend on the speed of this machine.
 */

import type { AnswerEvent, CallId, World } from '../../sim/cluster/world.ts';
import type { Us } from '../../sim/lib/units.ts';
import { BROKEN, lastEventsOf } from '../serve/last-events.ts';
import type { ClientRequest, LiveWorld } from '../serve/live-world.ts';
import { reportOpenedStreams } from '../serve/streams/opened-streams.ts';

export interface ClientCalls {
  /** For the server. The IDs that it gets are not those of the world, which do not exist yet. */
  readonly live: LiveWorld;
  hasRequests(): boolean;
  hasResponses(): boolean;
  /** Passes what clients have sent to the cluster. */
  admit(): void;
  /** Passes what the cluster has sent to the clients. */
  deliver(): void;
  /** How many responses and watch events clients have got. */
  delivered(): number;
  /** Whether a watch waits to be accepted, which no event announces. */
  isOpening(): boolean;
  /** When the newest call that waits for its answer began; undefined if none waits. */
  askedAt(): Us | undefined;
  /** When a client last sent input to a command that is still running. */
  fedAt(): Us | undefined;
  /** When a client last got an answer or sent something. */
  spokeAt(): Us | undefined;
  /** The world's IDs of all open calls. */
  ids(): CallId[];
  /** Ends all calls after the world was replaced. It has forgotten their listeners, and uses their IDs again. */
  endAll(): void;
}

interface Call {
  readonly clientRequest: ClientRequest;
  listener(event: AnswerEvent): void;
  /** Undefined until it is admitted. */
  id?: CallId;
  askedAt?: Us;
  fedAt?: Us;
  stopListening?: (() => void) | undefined;
  /** Only for streams. */
  onOpen?: () => void;
}

/**
 * @param onRequest  called whenever a client sends something
 * @param entry      takes the requests into the world
 */
export function createClientCalls(
  world: World,
  onRequest: () => void,
  entry: Pick<World, 'inject'> = world,
): ClientCalls {
  const calls = new Map<CallId, Call>();
  const awaited = new Set<CallId>();
  const opening = new Map<CallId, () => void>();
  const moveListeners: ((isElsewhere: boolean) => void)[] = [];
  let asked: CallId[] = [];
  let followUps: { readonly ticket: CallId; readonly act: (id: CallId) => void }[] = [];
  const responses: (() => void)[] = [];
  let tickets = 0;
  let delivered = 0;
  let spokeAt: Us | undefined;

  function open(ticket: CallId, call: Call): void {
    const result = entry.inject(call.clientRequest);
    if (!result.ok || result.call === undefined) {
      respond(ticket, call, BROKEN);
      return;
    }
    call.id = result.call;
    call.askedAt = world.now;
    call.stopListening = world.onAnswer(call.id, (event) => respond(ticket, call, event));
    awaited.add(call.id);
    if (call.onOpen !== undefined) opening.set(call.id, call.onOpen);
  }

  function respond(ticket: CallId, call: Call, event: AnswerEvent): void {
    if (event.type === 'REPLY') forget(ticket);
    responses.push(() => call.listener(event));
  }

  function forget(ticket: CallId): void {
    const { id, stopListening } = calls.get(ticket) ?? {};
    calls.delete(ticket);
    stopListening?.();
    if (id === undefined) return;
    awaited.delete(id);
    opening.delete(id);
    spokeAt = world.now;
  }

  function followUp(ticket: CallId, act: (id: CallId) => void): void {
    followUps.push({ ticket, act });
    onRequest();
  }

  const live: LiveWorld = {
    world,
    isShown: () => true,
    ask(clientRequest, listener) {
      calls.set(++tickets, { clientRequest, listener });
      asked.push(tickets);
      onRequest();
      return tickets;
    },
    feed: (ticket, item) =>
      followUp(ticket, (call) => {
        calls.get(ticket)!.fedAt = world.now;
        world.inject({ type: 'feed', call, item });
      }),
    whenOpen(ticket, tell) {
      const call = calls.get(ticket);
      if (call === undefined) return;
      call.onOpen = () => {
        spokeAt = world.now;
        responses.push(tell);
      };
    },
    closeConnections: (ticket) =>
      followUp(ticket, (call) => {
        forget(ticket);
        world.inject({ type: 'cancel', call });
      }),
    onMove: (listener) => moveListeners.push(listener),
    stop() {},
  };

  return {
    live,
    hasRequests: () => asked.length > 0 || followUps.length > 0,
    hasResponses: () => responses.length > 0,
    admit() {
      // Concurrent requests arrive in any order.
      for (const [ticket, call] of sorted(asked, calls)) open(ticket, call);
      const idOf = (ticket: CallId) => calls.get(ticket)?.id;
      for (const { ticket, act } of followUps.sort((a, b) => (idOf(a.ticket) ?? 0) - (idOf(b.ticket) ?? 0))) {
        const id = idOf(ticket);
        if (id === undefined) continue;
        act(id);
        spokeAt = world.now;
      }
      [asked, followUps] = [[], []];
    },
    delivered: () => delivered,
    deliver() {
      delivered += responses.length;
      for (const respond of responses.splice(0)) respond();
      for (const listener of moveListeners) listener(false);
    },
    isOpening() {
      reportOpenedStreams(world, opening, awaited);
      return opening.size > 0;
    },
    askedAt: () => [...calls.values()].findLast(({ id }) => id !== undefined && awaited.has(id))?.askedAt,
    fedAt() {
      const times = [...calls.values()].flatMap(({ fedAt }) => fedAt ?? []);
      return times.length === 0 ? undefined : Math.max(...times);
    },
    spokeAt: () => spokeAt,
    ids: () => [...calls.values()].flatMap(({ id }) => id ?? []),
    endAll() {
      for (const [ticket, call] of calls) {
        call.stopListening = undefined;
        if (call.id !== undefined)
          for (const event of lastEventsOf(call.clientRequest, call.onOpen !== undefined)) respond(ticket, call, event);
      }
      spokeAt = undefined;
      // The port opens at once if the API server is back.
      for (const listener of moveListeners) listener(true);
    },
  };
}

function sorted(tickets: readonly CallId[], calls: ReadonlyMap<CallId, Call>): [CallId, Call][] {
  const keyed = tickets.map((ticket) => {
    const call = calls.get(ticket)!;
    return { ticket, call, key: tickets.length > 1 ? JSON.stringify(call.clientRequest.body) : '' };
  });
  return keyed.sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key)).map(({ ticket, call }) => [ticket, call]);
}
