/** One run of the learner's command, with a port and a kubeconfig of its own. So each request is known to come from this run. */
import type { StartSeconds } from '../../lessons/projects/start-wait.ts';
import type { SentRequest } from '../../shell/laptop/gateway/logged-request.ts';
import { type AnswerEvent, type CallId, isChange, type World } from '../../sim/cluster/world.ts';
import { type ClientCalls, createClientCalls } from '../library/client-calls.ts';
import { openEndpoint } from '../library/endpoint.lazy.ts';
import { NO_CALL, replyWith } from '../serve/last-events.ts';
import type { ClientRequest, LiveWorld } from '../serve/live-world.ts';
import { type Child, type ChildOptions, startChild } from './child.ts';
import { HeldLeases } from './held-leases.ts';
import type { Environment } from './user-environment.ts';

export interface CommandSettings {
  readonly line: string;
  /** With it, the input log marks the program's changes as not the learner's. */
  readonly name?: string;
  readonly folder: string;
  /** Simulated seconds per real second. */
  readonly speed: number;
  readonly environment: Environment;
  /** Tests shorten them, and the learner's own cluster has no limit. */
  readonly startSeconds?: StartSeconds;
}

/** What all starts of a command share. */
export type StartSettings = CommandSettings & Pick<ChildOptions, 'onLeftFiles'>;

export interface ChildListeners extends Pick<ChildOptions, 'onOutput' | 'onExit'> {
  /** @returns undefined if the request is to be dropped */
  onRequest(body: unknown): SentRequest | undefined;
}

export interface ConnectedChild {
  /** Its requests and their answers wait here until they are exchanged. */
  readonly calls: ClientCalls;
  /** Passes on the events of late watches whose time has come. */
  deliverLate(): void;
  kill(): void;
}

/** @throws if no port can be opened, or no kubeconfig written */
export function startConnected(world: World, settings: StartSettings, listeners: ChildListeners): ConnectedChild {
  const { kernel } = world;
  const entry = entryOf(world, settings.name);
  const calls = createClientCalls(world, () => {}, entry);
  const open = new Map<CallId | string, SentRequest>();
  const leases = new HeldLeases();
  /** For each call, what has come and is not due yet. */
  const late = new Map<SentRequest, { readonly dueUs: number; deliver(): void }[]>();

  function deliverDue(sent: SentRequest): void {
    const queue = late.get(sent) ?? [];
    while (queue[0] && queue[0].dueUs <= world.now) queue.shift()?.deliver();
    if (queue.length === 0) late.delete(sent);
  }

  function ask(request: ClientRequest, { listener }: { listener(event: AnswerEvent): void }): CallId | string {
    const sent = listeners.onRequest(request.body);
    if (sent?.refusal) listener(replyWith(sent.refusal));
    if (!sent || sent.refusal) return NO_CALL;
    const call = calls.live.ask(request, (event) => {
      if (event.type === 'REPLY' && open.delete(call)) sent.end(event);
      if (sent.logged) leases.notice(request, sent.logged, event);
      const queue = late.get(sent) ?? [];
      queue.push({ dueUs: sent.dueUs(world.now), deliver: () => listener(event) });
      late.set(sent, queue);
      deliverDue(sent);
    });
    open.set(call, sent);
    return call;
  }

  const live: LiveWorld = {
    ...calls.live,
    ask: (request, listener) => ask(request, { listener }),
    closeConnections(call) {
      const sent = open.get(call);
      sent?.end();
      if (sent) late.delete(sent);
      open.delete(call);
      calls.live.closeConnections(call);
    },
  };
  const endpoint = openEndpoint(live, { staysOpen: true });
  let child: Child | undefined;
  // The port listens only after this turn, and a compiled program could find it closed.
  const starting = setImmediate(() => {
    child = startChild({ ...settings, ...listeners, kubeconfig: endpoint.kubeconfig });
  });
  return {
    calls,
    deliverLate() {
      for (const sent of late.keys()) deliverDue(sent);
    },
    kill() {
      clearImmediate(starting);
      child?.kill();
      endpoint.close();
      for (const sent of open.values()) sent.end();
      // After a rewind, these IDs belong to other calls.
      if (world.kernel !== kernel) return;
      for (const call of calls.ids()) world.inject({ type: 'cancel', call });
      leases.release(entry);
    },
  };
}

/** `undo` skips the changes of a program, and `slowly` names their sender. */
function entryOf(world: World, program: string | undefined): Pick<World, 'inject'> {
  if (program === undefined) return world;
  const command = () => ({ host: 'laptop', line: program, at: world.now, program });
  return { inject: (input) => world.inject(input, isChange(input) ? command() : undefined) };
}
