/** Removes a pod from the kubelet. */

import type { Io } from '../../../kernel/io.ts';
import { podCgroups } from '../../api/protocols/pod-cgroups.ts';
import { klog } from '../../client/klog.ts';
import type { KubeletMemory } from '../memory.ts';
import { criRequest } from '../runtime.ts';
import { setTimer } from '../timers.ts';
import { releasePodFiles } from '../volumes/remote-unmount.ts';
import { sendToPod } from './run-pod-chart.ts';
import type { PodWorker } from './worker.ts';

/** Removes the pod's sandbox, files and timers, then starts the next pod with the same name, if there is one. */
export function forgetPod(me: KubeletMemory, io: Io, worker: PodWorker): void {
  if (me.pods.get(worker.uid) !== worker) return;
  me.pods.delete(worker.uid);
  podCgroups(io).pods.delete(worker.uid);
  const rest = (me.byName.get(worker.key) ?? []).filter((uid) => uid !== worker.uid);
  if (rest.length === 0) me.byName.delete(worker.key);
  else me.byName.set(worker.key, rest);
  for (const timer of ['refresh', 'sync', 'status', 'deadline']) io.clearTimer(`pod/${worker.uid}/${timer}`);
  for (const id of [...worker.oldSandboxes, worker.sandboxId])
    if (id !== '') criRequest<'RemovePodSandbox'>(io, { method: 'RemovePodSandbox', id });
  releasePodFiles(me, io, worker.uid);
  klog(io, 'I', 'kubelet.go:2694', `"SyncLoop REMOVE" source="api" pods=["${worker.key}"]`);
  if (worker.removed) restartStaticPod(me, io, worker.uid);
  const next = me.pods.get(rest[0] ?? '');
  if (next !== undefined && next.state === '') sendToPod(me, io, next, { type: 'BEGIN' });
}

/** Starts a static pod whose manifest was restored while the old pod was terminating. */
function restartStaticPod(me: KubeletMemory, io: Io, uid: string): void {
  for (const [path, manifest] of me.manifests) {
    if (manifest.uid !== uid || manifest.hiddenBy !== undefined) continue;
    me.manifests.delete(path);
    setTimer(io, 'manifests', 0, { type: 'READ_MANIFESTS' });
  }
}
