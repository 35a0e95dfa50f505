/** Handles replies of the runtime about images: status and pull. */

import type { Io } from '../../../kernel/io.ts';
import { formatGoDuration } from '../../../lib/time/time.ts';
import type { CriResult } from '../../api/protocols/cri.ts';
import type { Container } from '../../api/types.ts';
import type { KubeletMemory } from '../memory.ts';
import { sendToContainer } from '../pods/run-pod-chart.ts';
import { type ContainerWorker, containerSpec, type PodWorker } from '../pods/worker.ts';
import { recordContainerEvent, recordPodEvent } from '../record.ts';
import { pullSecrets } from '../volumes/volumes.ts';
import {
  ensureImages,
  imagePresent,
  imageReady,
  MAX_BACK_OFF_MS,
  pull,
  recordImageEvent,
  refreshImages,
  startPulls,
  type WantedImage,
  wantedImage,
} from './images.ts';

const FIRST_BACK_OFF_MS = 10_000;

export function handleImageStatusReply(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  spec: Container,
  result: CriResult<'ImageStatus'>,
): void {
  const wanted = wantedImage(pod, container, spec);
  const { image, policy } = wanted;
  if (!result.ok) {
    const message = `Failed to inspect image "": ${result.error}`;
    recordContainerEvent(me, io, pod, container, 'Warning', 'InspectFailed', message);
    sendToContainer(me, io, pod, container, { type: 'IMAGE_FAILED', reason: 'ImageInspectError', message });
  } else if (result.image === undefined && policy === 'Never') {
    const message = `Container image "${image}" is not present with pull policy of Never`;
    recordImageEvent(me, io, pod, container, wanted, 'Warning', 'ErrImageNeverPull', message);
    sendToContainer(me, io, pod, container, { type: 'IMAGE_FAILED', reason: 'ErrImageNeverPull', message });
  } else {
    if (result.image === undefined) pull(me, io, pod, container, wanted);
    else imagePresent({ me, io, pod, container }, spec, result.image.id);
    processQueuedEvents(me, io, pod, container);
  }
}

/** Processes the events that the container queued for itself while a reply was handled. */
function processQueuedEvents(me: KubeletMemory, io: Io, pod: PodWorker, container: ContainerWorker): void {
  for (let own = container.next.shift(); own !== undefined; own = container.next.shift())
    sendToContainer(me, io, pod, container, own);
}

export function handlePullReply(me: KubeletMemory, io: Io, image: string, result: CriResult<'PullImage'>): void {
  const at = me.pulls.findIndex((job) => job.image === image && job.startedAtUs >= 0);
  const job = me.pulls[at];
  if (job === undefined) return;
  me.pulls.splice(at, 1);
  if (result.ok) {
    refreshImages(me, io);
    // The refreshed list arrives too late for the container that is created now.
    if (!me.images.some(({ id }) => id === result.imageRef)) me.images = [...me.images, result.image];
  }
  for (const { uid, container: name, requestedAtUs } of job.waiting) {
    const pod = me.pods.get(uid);
    const container = pod?.containers.find((candidate) => candidate.name === name);
    const spec = pod && containerSpec(pod.pod, name);
    if (pod === undefined || container?.state !== 'Pulling' || spec === undefined) continue;
    const wanted = wantedImage(pod, container, spec);
    if (wanted.image !== image) {
      // The pod got another image during the pull.
      ensureImages({ me, io, pod, container }, spec);
      processQueuedEvents(me, io, pod, container);
    } else if (result.ok) {
      container.pullBackOffMs = 0;
      const took = duration(io.now - job.startedAtUs);
      const waited = duration(io.now - requestedAtUs);
      const message = `Successfully pulled image "${image}" in ${took} (${waited} including waiting). Image size: ${result.image.sizeBytes} bytes.`;
      recordImageEvent(me, io, pod, container, wanted, 'Normal', 'Pulled', message);
      imageReady({ me, io, pod, container }, spec, result.imageRef);
      processQueuedEvents(me, io, pod, container);
    } else pullFailed(me, io, pod, container, wanted, result.error);
  }
  startPulls(me, io);
}

function pullFailed(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  wanted: WantedImage,
  error: string,
): void {
  // `code = Unknown` carries no information.
  const text = error.replace(/^rpc error: code = Unknown desc = /, '');
  const message = `Failed to pull image "${wanted.image}": ${text}`;
  recordImageEvent(me, io, pod, container, wanted, 'Warning', 'Failed', message);
  reportPullSecrets(me, io, pod);
  const nowMs = io.wallMs();
  const isFresh = container.pullBackOffMs === 0 || nowMs - container.pullBackOffAtMs > 2 * MAX_BACK_OFF_MS;
  container.pullBackOffMs = isFresh ? FIRST_BACK_OFF_MS : Math.min(container.pullBackOffMs * 2, MAX_BACK_OFF_MS);
  container.pullBackOffAtMs = nowMs;
  container.pullError = `ErrImagePull: ${text}`;
  sendToContainer(me, io, pod, container, { type: 'IMAGE_FAILED', reason: 'ErrImagePull', message: text });
}

/** Missing pull secrets matter only once a pull has failed, because the image may be public. */
function reportPullSecrets(me: KubeletMemory, io: Io, pod: PodWorker): void {
  const missing = pullSecrets(pod.pod).filter((name) => typeof pod.objects.get(name) !== 'object');
  if (missing.length === 0) return;
  const names = missing.map((name) => name.slice('secret/'.length)).join(', ');
  const message = `Unable to retrieve some image pull secrets (${names}); attempting to pull the image may not succeed.`;
  recordPodEvent(me, io, pod, 'Warning', 'FailedToRetrieveImagePullSecret', message);
}

function duration(us: number): string {
  return formatGoDuration(Math.floor(us / 1_000) * 1_000);
}
