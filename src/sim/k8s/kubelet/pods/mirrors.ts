/** Mirror pods: read-only copies of static pods in the API, created again when they are deleted. @source pkg/kubelet/pod/mirror_client.go */

import type { ReplyEvent } from '../../../kernel/events.ts';
import type { Io } from '../../../kernel/io.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { SECOND } from '../../../lib/units.ts';
import type { KubeObject, Pod } from '../../api/types.ts';
import { apiRequest, readReply } from '../../client/api-client.ts';
import { klog } from '../../client/klog.ts';
import type { KubeletMemory } from '../memory.ts';
import { setTimer } from '../timers.ts';
import { observedByApi } from './status-manager.ts';
import type { PodWorker } from './worker.ts';

export interface MirrorTag {
  readonly for: 'mirror';
  /** `namespace/name` */
  readonly key: string;
  readonly action: 'create' | 'delete';
}

const MIRROR = 'kubernetes.io/config.mirror';
const RETRY_US = 2 * SECOND;

export function reconcileMirrors(me: KubeletMemory, io: Io): void {
  for (const worker of me.pods.values()) if (worker.isStatic) reconcileMirror(me, io, worker);
}

/** Creates the mirror pod of a static pod, or replaces one that is being deleted or is outdated. Needs the Node object as its owner. */
export function reconcileMirror(me: KubeletMemory, io: Io, worker: PodWorker): void {
  if (me.client === undefined || me.node === undefined || !me.informers.pods.synced) return;
  if (worker.state === 'Terminating' || worker.state === 'Terminated') return;
  const known = me.mirrors.get(worker.key);
  if (known !== undefined) {
    if ((known.hash !== worker.uid || known.ending) && !known.deleting) removeMirror(me, io, worker.key);
    return;
  }
  const tag: MirrorTag = { for: 'mirror', key: worker.key, action: 'create' };
  const { namespace = 'default' } = worker.pod.metadata;
  apiRequest(
    me.client,
    io,
    { method: 'POST', path: `/api/v1/namespaces/${namespace}/pods`, body: mirrorOf(me, io, worker, me.node) },
    tag,
    10_000,
  );
}

export function removeMirror(me: KubeletMemory, io: Io, key: string): void {
  const known = me.mirrors.get(key);
  if (known === undefined || me.client === undefined) return;
  me.mirrors.set(key, { ...known, deleting: true });
  const [namespace, name] = key.split('/');
  const body = { apiVersion: 'v1', kind: 'DeleteOptions', gracePeriodSeconds: 0, preconditions: { uid: known.uid } };
  const tag: MirrorTag = { for: 'mirror', key, action: 'delete' };
  apiRequest(
    me.client,
    io,
    { method: 'DELETE', path: `/api/v1/namespaces/${namespace}/pods/${name}`, body },
    tag,
    10_000,
  );
}

export function mirrorChanged(me: KubeletMemory, io: Io, pod: Pod, hash: string): void {
  const key = `${pod.metadata.namespace}/${pod.metadata.name}`;
  const uid = pod.metadata.uid ?? '';
  const before = me.mirrors.get(key);
  const ending = pod.metadata.deletionTimestamp !== undefined;
  me.mirrors.set(key, { uid, hash, ending, deleting: before?.uid === uid ? before.deleting : false });
  const worker = workerOf(me, key);
  if (before?.uid !== uid && worker !== undefined) {
    // The new object has no status yet.
    worker.reported = undefined;
    me.dirty.add(worker.uid);
  } else if (worker?.uid === hash) observedByApi(me, worker, pod);
  const isWanted = worker !== undefined && worker.uid === hash && !ending;
  if (!isWanted && me.manifestsRead && me.mirrors.get(key)?.deleting !== true) removeMirror(me, io, key);
}

export function mirrorGone(me: KubeletMemory, io: Io, pod: Pod): void {
  const key = `${pod.metadata.namespace}/${pod.metadata.name}`;
  if (me.mirrors.get(key)?.uid !== pod.metadata.uid) return;
  me.mirrors.delete(key);
  const worker = workerOf(me, key);
  if (worker !== undefined) reconcileMirror(me, io, worker);
}

export function handleMirrorReply(me: KubeletMemory, io: Io, { key, action }: MirrorTag, event: ReplyEvent): void {
  const reply = readReply(event);
  if (reply.ok || (action === 'delete' && reply.status === 404)) return;
  const known = me.mirrors.get(key);
  if (action === 'delete' && known !== undefined) me.mirrors.set(key, { ...known, deleting: false });
  if (action === 'create' && reply.status !== 409)
    klog(io, 'E', 'kubelet.go:3222', `"Failed creating a mirror pod" err=${JSON.stringify(reply.error)} pod="${key}"`);
  setTimer(io, `mirror/${key}`, RETRY_US, { type: 'MIRROR_RETRY', key });
}

export function retryMirror(me: KubeletMemory, io: Io, key: string): void {
  const worker = workerOf(me, key);
  if (worker !== undefined) reconcileMirror(me, io, worker);
  else if (me.mirrors.get(key)?.deleting === false) removeMirror(me, io, key);
}

function workerOf(me: KubeletMemory, key: string): PodWorker | undefined {
  for (const uid of me.byName.get(key) ?? []) {
    const worker = me.pods.get(uid);
    if (worker?.isStatic === true && worker.state !== 'Terminating' && worker.state !== 'Terminated') return worker;
  }
  return undefined;
}

function mirrorOf(me: KubeletMemory, io: Io, worker: PodWorker, node: KubeObject): Pod {
  const { uid: _uid, ...metadata } = worker.pod.metadata;
  return {
    ...worker.pod,
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      annotations: {
        ...metadata.annotations,
        'kubernetes.io/config.seen': formatTime(worker.startedAtMs || io.wallMs()),
        [MIRROR]: worker.uid,
      },
      ownerReferences: [
        {
          apiVersion: 'v1',
          kind: 'Node',
          name: me.config?.nodeName ?? '',
          uid: node.metadata.uid ?? '',
          controller: true,
        },
      ],
    },
  };
}
