/** Several watches on one gRPC stream; each is a separate call in the simulation. @source etcd:server/etcdserver/api/v3rpc/watch.go */

import type { Fields } from '../../../shell/laptop/network/etcd-messages/fields.ts';
import { etcdErrors, type ResponseHeader, type WatchResponse } from '../../../sim/k8s/api/protocols/etcd.ts';
import { ask, type Call, type CallEvent, type Caller, type Line } from './caller.ts';

/** Watch ID that stands for all watches of the stream, or for a watch that was not created. */
const NO_WATCH = -1;

interface Watcher {
  readonly closeConnections: () => void;
  readonly wantsProgress: boolean;
}

export function watch(caller: Caller, line: Line): Call {
  const watchers = new Map<number, Watcher>();
  /** Watches that have not reported their progress since the client requested it. */
  let unheard: Set<number> | undefined;
  let nextId = 0;
  let lastHeader: ResponseHeader | undefined;
  let isOver = false;

  function closeConnections(): void {
    isOver = true;
    for (const watcher of watchers.values()) watcher.closeConnections();
    watchers.clear();
  }

  function refuse(cancelReason: string): void {
    line.send({ header: lastHeader, watchId: NO_WATCH, created: true, canceled: true, cancelReason });
  }

  function create(request: Fields): void {
    const wanted = Number(request['watchId'] ?? 0);
    if (watchers.has(wanted) && wanted !== 0) {
      refuse('mvcc: duplicate watch ID provided on the WatchStream');
      return;
    }
    while (watchers.has(nextId)) nextId++;
    const watchId = wanted === 0 ? nextId++ : wanted;
    const asked = { ...request, watchId, requireLeader: caller.requiresLeader };
    const giveUp = ask(caller, asked, (received) => listener(watchId, received));
    watchers.set(watchId, { closeConnections: giveUp, wantsProgress: request['progressNotify'] === true });
  }

  function listener(watchId: number, received: CallEvent): void {
    if (isOver) return;
    if (!('item' in received)) {
      // A cancelled watch has already sent its response; any other error ends the whole stream.
      if (!watchers.delete(watchId) || received.ok) return;
      closeConnections();
      line.end(received.error);
      return;
    }
    let response = received.item as WatchResponse;
    // When the leader is lost, the whole stream ends, not only this watch.
    if (response.cancelReason === etcdErrors.noLeader.message) return;
    lastHeader = response.header;
    // A watch that starts at a compacted revision gets the compact revision, without the store's current one.
    if (response.compactRevision > 0) response = { ...response, header: { ...lastHeader, revision: 0 } };
    if (response.canceled) watchers.delete(watchId);
    const isProgress = !response.created && !response.canceled && response.events.length === 0;
    if (!isProgress || watchers.get(watchId)?.wantsProgress === true) line.send(response);
    if (isProgress) progressed(watchId, response.header);
  }

  /** When all watches have reported, sends one progress notification for the whole stream. */
  function progressed(watchId: number, header: ResponseHeader): void {
    if (unheard?.delete(watchId) !== true || unheard.size > 0) return;
    unheard = undefined;
    line.send({ header, watchId: NO_WATCH });
  }

  return {
    take(request) {
      const watchId = Number(request['watchId'] ?? 0);
      switch (request['method']) {
        case 'Watch':
          create(request);
          return;
        case 'WatchCancel':
          watchers.get(watchId)?.closeConnections();
          if (watchers.delete(watchId)) line.send({ header: lastHeader, watchId, canceled: true });
          return;
        case 'WatchProgress':
          if (watchers.size === 0) return;
          unheard = new Set(watchers.keys());
          ask(caller, { method: 'WatchProgress' }, () => {});
      }
    },
    // A client may close its sending side and continue to receive.
    finish: () => {},
    closeConnections,
  };
}
