/**
 * A restored cluster uses its revisions again. A client whose watch broke before the restore would resume at a revision that now means
 * something else, and silently keep a wrong cache. So it gets the same 410 Expired as the watches that were open.
 */
import { type HttpRequest, type HttpResponse, isOn } from '../k8s/api/http.ts';
import type { CallId } from '../kernel/io.ts';
import type { KernelEvent } from '../kernel/queue.ts';
import { isRecord } from '../lib/is-record.ts';
import { lastEventsOf } from './last-events.ts';
import type { Asking, LiveWorld } from './live-world.ts';

interface Watch {
  readonly asking: Asking;
  /** A restore or rewind replaces it. */
  readonly kernel: object;
  /** Where its client will resume. */
  resourceVersion: string | undefined;
}

/** For a request that is answered at once. */
const NO_CALL: CallId = -1;

export function expireBrokenWatches<Live extends LiveWorld>(live: Live): Live {
  const { world } = live;
  const open = new Map<CallId, Watch>();
  const broken: Watch[] = [];

  function end(call: CallId, isBroken: boolean): void {
    const watch = open.get(call);
    open.delete(call);
    if (isBroken && watch?.resourceVersion !== undefined) broken.push(watch);
  }

  function takeBroken(path: string, resourceVersion: string | undefined): Watch | undefined {
    const index = broken.findIndex(
      (watch) => watch.resourceVersion === resourceVersion && requestOf(watch.asking).path === path,
    );
    return index < 0 ? undefined : broken.splice(index, 1)[0];
  }

  function askWatch(asking: Asking, hear: (event: KernelEvent) => void): CallId | string {
    const { path, query } = requestOf(asking);
    const from = query?.['resourceVersion'];
    const resumed = takeBroken(path, from);
    // A watch that begins with the whole state needs no history.
    if (resumed !== undefined && resumed.kernel !== world.kernel && !isOn(query, 'sendInitialEvents')) {
      for (const event of lastEventsOf(asking, true)) hear(event);
      return NO_CALL;
    }
    const watch: Watch = { asking, kernel: world.kernel, resourceVersion: Number(from) > 0 ? from : undefined };
    const call = live.ask(asking, (event) => {
      const item = event['item'];
      if (Array.isArray(item) && item.length > 0) watch.resourceVersion = versionOf(item.at(-1).object);
      if (event.type === 'REPLY' && typeof call !== 'string') end(call, event['ok'] !== true);
      hear(event);
    });
    if (typeof call !== 'string') open.set(call, watch);
    return call;
  }

  // The port closes with its API server, before the simulated connections time out.
  live.onMove(() => {
    for (const [call, { asking, kernel }] of open)
      if (kernel === world.kernel && !world.kernel.state.listeners.has(asking.address)) end(call, true);
  });

  const own: Pick<LiveWorld, 'ask' | 'closeConnections'> = {
    ask(asking, hear) {
      const { method, path, query } = requestOf(asking);
      if (method !== 'GET') return live.ask(asking, hear);
      if (isOn(query, 'watch')) return askWatch(asking, hear);
      return live.ask(asking, (event) => {
        // A client that has just listed may watch from there.
        takeBroken(path, versionOf((event['body'] as HttpResponse | undefined)?.body));
        hear(event);
      });
    },
    closeConnections(call) {
      end(call, false);
      live.closeConnections(call);
    },
  };
  return { ...live, ...own };
}

function requestOf({ body }: Asking): HttpRequest {
  return body as HttpRequest;
}

function versionOf(object: unknown): string | undefined {
  const version = isRecord(object) && isRecord(object['metadata']) ? object['metadata']['resourceVersion'] : undefined;
  return typeof version === 'string' ? version : undefined;
}
