/**
 * A restored cluster uses its revisions again. A client whose watch broke before the restore would resume at a revision that now means
 * something else, and silently keep a wrong cache. So it gets the same 410 Expired as the watches that were open.
 */

import type { AnswerEvent } from '../../sim/cluster/world.ts';
import { type HttpRequest, isOn } from '../../sim/k8s/api/http.ts';
import type { CallId } from '../../sim/kernel/io.ts';
import { at } from '../../sim/lib/fields.ts';
import { isRecord } from '../../sim/lib/is-record.ts';
import { lastEventsOf, NO_CALL } from './last-events.ts';
import type { ClientRequest, LiveWorld } from './live-world.ts';

interface Watch {
  readonly clientRequest: ClientRequest;
  /** A restore or rewind replaces it. */
  readonly kernel: object;
  /** Where its client will resume. */
  resourceVersion: string | undefined;
}

/** The clients of older ones have gone. */
const MAX_BROKEN = 1_000;

export function expireBrokenWatches<Live extends LiveWorld>(live: Live): Live {
  const { world } = live;
  const open = new Map<CallId, Watch>();
  const broken: Watch[] = [];

  function end(call: CallId, isBroken: boolean): void {
    const watch = open.get(call);
    open.delete(call);
    if (isBroken && watch?.resourceVersion !== undefined) broken.push(watch);
    if (broken.length > MAX_BROKEN) broken.shift();
  }

  function takeBroken(path: string, resourceVersion: string | undefined): Watch | undefined {
    const index = broken.findIndex(
      (watch) => watch.resourceVersion === resourceVersion && requestOf(watch.clientRequest).path === path,
    );
    return index < 0 ? undefined : broken.splice(index, 1)[0];
  }

  function askWatch(
    clientRequest: ClientRequest,
    { listener }: { listener(event: AnswerEvent): void },
  ): CallId | string {
    const { path, query } = requestOf(clientRequest);
    const from = query?.['resourceVersion'];
    const resumed = takeBroken(path, from);
    // A watch that begins with the whole state needs no history.
    if (resumed !== undefined && resumed.kernel !== world.kernel && !isOn(query, 'sendInitialEvents')) {
      for (const event of lastEventsOf(clientRequest, true)) listener(event);
      return NO_CALL;
    }
    const watch: Watch = { clientRequest, kernel: world.kernel, resourceVersion: Number(from) > 0 ? from : undefined };
    const call = live.ask(clientRequest, (event) => {
      const item = event.type === 'STREAM' ? event.item : undefined;
      if (Array.isArray(item) && item.length > 0) watch.resourceVersion = versionOf(item.at(-1).object);
      if (event.type === 'REPLY' && typeof call !== 'string') end(call, !event.ok);
      listener(event);
    });
    if (typeof call !== 'string') open.set(call, watch);
    return call;
  }

  // The port closes with its API server, before the simulated connections time out.
  live.onMove(() => {
    for (const [call, { clientRequest, kernel }] of open)
      if (kernel === world.kernel && !world.kernel.state.listeners.has(clientRequest.address)) end(call, true);
  });

  const own: Pick<LiveWorld, 'ask' | 'closeConnections'> = {
    ask<Body, Item>(clientRequest: ClientRequest, listener: (event: AnswerEvent<Body, Item>) => void) {
      const { method, path, query } = requestOf(clientRequest);
      if (method !== 'GET') return live.ask(clientRequest, listener);
      if (isOn(query, 'watch')) return askWatch(clientRequest, { listener });
      return live.ask<Body, Item>(clientRequest, (event) => {
        // A client that has just listed may watch from there.
        takeBroken(path, versionOf(event.type === 'REPLY' ? at(event.body, 'body') : undefined));
        listener(event);
      });
    },
    closeConnections(call) {
      end(call, false);
      live.closeConnections(call);
    },
  };
  return { ...live, ...own };
}

function requestOf({ body }: ClientRequest): HttpRequest {
  return body as HttpRequest;
}

function versionOf(object: unknown): string | undefined {
  const version = isRecord(object) && isRecord(object['metadata']) ? object['metadata']['resourceVersion'] : undefined;
  return typeof version === 'string' ? version : undefined;
}
