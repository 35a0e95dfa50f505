/** Routes container-runtime replies to the pod or container that asked. */

import { isOwnEvent, type StreamEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { CriResult, ExecOutput, ContainerEvent as RuntimeEvent } from '../api/protocols/cri.ts';
import { hookDone } from './containers/hook-results.ts';
import { commandError } from './containers/hooks.ts';
import { handleImageStatusReply, handlePullReply } from './containers/image-results.ts';
import { handleExecProbeReply } from './containers/probes.ts';
import { stopLater } from './containers/termination.ts';
import type { KubeletMemory } from './memory.ts';
import { handleRuntimeDown, runtimeStatus } from './node-runtime.ts';
import { armRelist, checkSandbox, sandboxReady } from './pods/pod-actions.ts';
import { containerResized, usageMeasured } from './pods/resize-cgroups.ts';
import { sendToContainer, sendToPod } from './pods/run-pod-chart.ts';
import { type ContainerWorker, containerSpec, isEnding, type PodWorker, type ProbeKind } from './pods/worker.ts';
import { recordContainerEvent, recordPodEvent } from './record.ts';
import { containersListed, listedWithoutSandbox, runtimeEvent, sandboxStopped } from './relist.ts';
import { handleStatsReply } from './resource-metrics.ts';
import { type CriTag, criRequest, criResult, description, isUnavailable } from './runtime.ts';
import {
  endFollowers,
  handleAttachReply,
  handleExecReply,
  handleRunReply,
  streamExecOutput,
} from './server-streams.ts';
import { storageMeasured } from './volumes/storage-limits.ts';

/** Handles a reply of the runtime, or one item of a streamed reply. */
export function handleCriReply(me: KubeletMemory, io: Io, tag: CriTag, event: KernelEvent): void {
  if (tag.cri === 'GetContainerEvents') {
    if (isOwnEvent<StreamEvent<CriTag, RuntimeEvent>>(event, 'STREAM')) runtimeEvent(me, io, event.item);
    else handleRuntimeDown(me, io);
    return;
  }
  if (!handleNodeWideReply(me, io, tag, event)) {
    const pod = me.pods.get(tag.uid);
    const container = pod?.containers.find(({ name }) => name === tag.container);
    if (pod === undefined) handleOrphanReply(io, tag, event);
    else if (container === undefined) handlePodReply(me, io, pod, tag, event);
    else handleContainerReply(me, io, pod, container, tag, event);
  }
  const pod = me.pods.get(tag.uid);
  if (pod !== undefined) endFollowers(me, io, pod);
}

/** @returns whether the reply concerned the node, its images, or a client of the kubelet's server */
function handleNodeWideReply(me: KubeletMemory, io: Io, tag: CriTag, event: KernelEvent): boolean {
  const [purpose, id] = tag.detail.split('/');
  if (tag.cri === 'Status') runtimeStatus(me, io, criResult<'Status'>(event));
  else if (tag.cri === 'PullImage') handlePullReply(me, io, tag.detail, criResult<'PullImage'>(event));
  else if (tag.cri === 'ListImages') imagesListed(me, criResult<'ListImages'>(event));
  else if (tag.cri === 'ListContainerStats') {
    const result = criResult<'ListContainerStats'>(event);
    if (tag.detail === 'storage') storageMeasured(me, io, tag.uid, result);
    else if (tag.detail === 'resize') usageMeasured(me, io, tag.uid, result);
    else handleStatsReply(me, io, Number(tag.detail), result);
  } else if (purpose === 'serve' && isOwnEvent<StreamEvent<CriTag, ExecOutput>>(event, 'STREAM'))
    streamExecOutput(me, io, Number(id), event.item);
  else if (purpose === 'serve') handleExecReply(me, io, Number(id), criResult<'Exec'>(event));
  else if (purpose === 'attach') handleAttachReply(me, io, Number(id), criResult<'Attach'>(event));
  else if (purpose === 'run') handleRunReply(me, io, Number(id), criResult<'ExecSync'>(event));
  else return false;
  return true;
}

function imagesListed(me: KubeletMemory, result: CriResult<'ListImages'>): void {
  if (!result.ok) return;
  me.images = result.images;
  me.imagesVersion++;
  me.imagesChanged = false;
}

function handlePodReply(me: KubeletMemory, io: Io, pod: PodWorker, tag: CriTag, event: KernelEvent): void {
  switch (tag.cri) {
    case 'RunPodSandbox': {
      const result = criResult<'RunPodSandbox'>(event);
      if (result.ok) {
        pod.sandboxId = result.sandbox.id;
        pod.ip = result.sandbox.ip;
        pod.additionalIps = result.sandbox.additionalIps ?? [];
        sandboxReady(me, io, pod);
        sendToPod(me, io, pod, { type: 'SANDBOX_READY' });
        return;
      }
      if (pod.state === 'ContainerCreating')
        recordPodEvent(
          me,
          io,
          pod,
          'Warning',
          'FailedCreatePodSandBox',
          `Failed to create pod sandbox: ${result.error}`,
        );
      sendToPod(me, io, pod, { type: 'SANDBOX_FAILED' });
      return;
    }
    case 'ListContainers':
      if (tag.detail === '') containersListed(me, io, pod, criResult<'ListContainers'>(event));
      else if (tag.detail === pod.sandboxId) listedWithoutSandbox(me, io, pod, criResult<'ListContainers'>(event));
      return;
    case 'PodSandboxStatus': {
      const result = criResult<'PodSandboxStatus'>(event);
      const isGone = result.ok
        ? result.sandbox.state !== 'SANDBOX_READY'
        : result.error.startsWith('rpc error: code = NotFound');
      if (isGone && tag.detail === pod.sandboxId) sandboxStopped(io, pod);
      return;
    }
    case 'StopPodSandbox': {
      const result = criResult<'StopPodSandbox'>(event);
      if (!result.ok)
        recordPodEvent(
          me,
          io,
          pod,
          'Warning',
          'FailedKillPod',
          `error killing pod: failed to "KillPodSandbox" for "${pod.uid}" with KillPodSandboxError: "${result.error}"`,
        );
      sendToPod(me, io, pod, { type: result.ok ? 'STOPPED' : 'STOP_FAILED' });
    }
  }
}

function handleContainerReply(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  tag: CriTag,
  event: KernelEvent,
): void {
  const spec = containerSpec(pod.pod, container.name);
  if (spec === undefined) return;
  switch (tag.cri) {
    case 'ImageStatus':
      if (container.state === 'Pulling')
        handleImageStatusReply(me, io, pod, container, spec, criResult<'ImageStatus'>(event));
      return;
    case 'CreateContainer': {
      const result = criResult<'CreateContainer'>(event);
      if (result.ok) {
        container.createdId = result.id;
        recordContainerEvent(me, io, pod, container, 'Normal', 'Created', 'Container created');
        sendToContainer(me, io, pod, container, { type: 'CREATED' });
      } else {
        // The container may have been created although the reply was lost.
        me.relist.add(pod.uid);
        armRelist(me, io);
        checkSandbox(io, pod);
        sendToContainer(me, io, pod, container, {
          type: 'CREATE_FAILED',
          reason: 'CreateContainerError',
          message: description(result.error),
        });
      }
      return;
    }
    case 'StartContainer': {
      const result = criResult<'StartContainer'>(event);
      if (result.ok) {
        recordContainerEvent(me, io, pod, container, 'Normal', 'Started', 'Container started');
        sendToContainer(me, io, pod, container, { type: 'STARTED' });
      } else {
        checkSandbox(io, pod);
        sendToContainer(me, io, pod, container, {
          type: 'START_FAILED',
          reason: 'RunContainerError',
          message: description(result.error),
        });
      }
      return;
    }
    case 'StopContainer': {
      const result = criResult<'StopContainer'>(event);
      if (!result.ok && isUnavailable(result.error)) {
        sendToPod(me, io, pod, { type: 'STOP_FAILED' });
        if (!isEnding(pod) && container.state === 'Stopping') stopLater({ me, io, pod, container });
      } else criRequest<'ListContainers'>(io, { method: 'ListContainers', podUid: pod.uid }, { uid: pod.uid });
      return;
    }
    case 'UpdateContainerResources':
      containerResized(me, io, pod, container, tag, criResult<'UpdateContainerResources'>(event));
      return;
    case 'ExecSync':
      execDone(me, io, pod, container, tag, event);
  }
}

function execDone(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  tag: CriTag,
  event: KernelEvent,
): void {
  const result = criResult<'ExecSync'>(event);
  if (tag.detail.startsWith('probe/')) {
    handleExecProbeReply(me, io, pod, container, tag.detail.slice(6) as ProbeKind, result);
    return;
  }
  const { preStop, postStart } = containerSpec(pod.pod, container.name)?.lifecycle ?? {};
  const command = (tag.detail.startsWith('preStop/') ? preStop : postStart)?.exec?.command ?? [];
  hookDone(me, io, tag, commandError(command, result));
}

/** The pod was deleted while its sandbox was being created: remove the sandbox. */
function handleOrphanReply(io: Io, tag: CriTag, event: KernelEvent): void {
  if (tag.cri === 'RunPodSandbox') {
    const result = criResult<'RunPodSandbox'>(event);
    if (result.ok)
      criRequest<'StopPodSandbox'>(
        io,
        { method: 'StopPodSandbox', id: result.sandbox.id },
        { detail: `remove/${result.sandbox.id}` },
      );
  } else if (tag.cri === 'StopPodSandbox' && tag.detail.startsWith('remove/')) {
    criRequest<'RemovePodSandbox'>(io, { method: 'RemovePodSandbox', id: tag.detail.slice(7) });
  }
}
