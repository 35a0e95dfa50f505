/** Records events about pods, containers and the node. Events about a static pod refer to its mirror pod. */

import type { Io } from '../../kernel/io.ts';
import { goQuote } from '../../lib/go-quote.ts';
import type { ObjectReference } from '../api/types.ts';
import { type ApiClient, createApiClient } from '../client/api-client.ts';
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

/** @source pkg/kubelet/kubelet_node_status.go nodeRefWithUID */
export function recordNodeEvent(
  me: KubeletMemory,
  io: Io,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): void {
  const name = me.config?.nodeName ?? me.host;
  // `kubectl describe node` also finds events whose UID is the node's name, which is known before the Node is.
  record(me, io, { apiVersion: 'v1', kind: 'Node', name, uid: me.node?.metadata.uid ?? name }, type, reason, message);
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
  else recordEvent(me.recorder, eventClientOf(me, me.client), io, about, type, reason, message);
}

/** It follows the main client's credentials, which change when the certificate is renewed. */
function eventClientOf(me: KubeletMemory, { config }: ApiClient): ApiClient {
  me.eventClient ??= createApiClient(config, me.config?.eventQps, me.config?.eventBurst, 'events');
  if (me.eventClient.config !== config) me.eventClient = { ...me.eventClient, config };
  return me.eventClient;
}

export function logSkippedPod(io: Io, { key, uid }: PodWorker, error: string): void {
  klog(
    io,
    'E',
    'pod_workers.go:1324',
    `"Error syncing pod, skipping" err=${goQuote(error)} pod="${key}" podUID="${uid}"`,
  );
}
