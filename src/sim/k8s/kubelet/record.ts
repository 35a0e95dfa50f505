/** Records events about pods, containers and the node. Events about a static pod refer to its mirror pod. */

import type { Io } from '../../kernel/io.ts';
import { goQuote } from '../../lib/go-quote.ts';
import type { ObjectReference } from '../api/types.ts';
import { recordEvent } from '../client/event-recorder.ts';
import { klog } from '../client/klog.ts';
import type { KubeletMemory } from './memory.ts';
import { type ContainerWorker, containerReference, type PodWorker, podReference } from './pods/worker.ts';

export function recordContainerEvent(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): void {
  if (pod.isReturning && type === 'Normal') return;
  record(me, io, containerReference(pod, container), type, reason, message);
}

export function recordPodEvent(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): void {
  record(me, io, podReference(pod), type, reason, message);
}

export function recordNodeEvent(
  me: KubeletMemory,
  io: Io,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): void {
  const name = me.config?.nodeName ?? me.host;
  // As in the real kubelet, the UID is the node's name.
  record(me, io, { apiVersion: 'v1', kind: 'Node', name, uid: name }, type, reason, message);
}

export function record(
  me: KubeletMemory,
  io: Io,
  about: ObjectReference,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): void {
  if (me.client === undefined) io.note(message);
  else recordEvent(me.recorder, me.client, io, about, type, reason, message);
}

export function logSkippedPod(io: Io, { key, uid }: PodWorker, error: string): void {
  klog(
    io,
    'E',
    'pod_workers.go:1324',
    `"Error syncing pod, skipping" err=${goQuote(error)} pod="${key}" podUID="${uid}"`,
  );
}
