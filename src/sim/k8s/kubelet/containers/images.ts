/**
 * Pulls images: pull policy, back-off after failures, and the queue of serial pulls.
 * @source pkg/kubelet/images/image_manager.go, puller.go
 */

import type { Io } from '../../../kernel/io.ts';
import { imageTag } from '../../api/pods/pod-defaults.ts';
import type { Container } from '../../api/types.ts';
import type { KubeletMemory, PullJob } from '../memory.ts';
import type { ContainerWorker, PodWorker } from '../pods/worker.ts';
import { recordContainerEvent, recordPodEvent } from '../record.ts';
import { criRequest } from '../runtime.ts';
import type { ContainerContext } from './container-context.ts';

export const MAX_BACK_OFF_MS = 300_000;

/** An image that a container needs: its own, or that of an image volume. */
export interface WantedImage {
  readonly image: string;
  readonly policy: string;
  /** Name of the image volume; empty for the container's own image. */
  readonly volume: string;
}

/** Makes sure that all images are present, those of image volumes first. Results in IMAGE_READY or IMAGE_FAILED. */
export function ensureImages(context: ContainerContext, spec: Container): void {
  context.container.volumeImages.clear();
  ensureNext(context, spec);
}

/** @source pkg/kubelet/kuberuntime/kuberuntime_manager.go getImageVolumes */
export function wantedImage(pod: PodWorker, container: ContainerWorker, spec: Container): WantedImage {
  for (const { name, image: given } of pod.pod.spec.volumes ?? []) {
    const isMounted = spec.volumeMounts?.some((mount) => mount.name === name) === true;
    if (given === undefined || !isMounted || container.volumeImages.has(name)) continue;
    const { reference = '', pullPolicy } = given as { readonly reference?: string; readonly pullPolicy?: string };
    return { image: reference, policy: policyOf(reference, pullPolicy), volume: name };
  }
  const { image = '', imagePullPolicy } = spec;
  return { image, policy: policyOf(image, imagePullPolicy), volume: '' };
}

function ensureNext({ me, io, pod, container }: ContainerContext, spec: Container): void {
  const wanted = wantedImage(pod, container, spec);
  const { image } = wanted;
  const wrong = invalidName(image);
  if (wrong !== undefined) {
    const message = `Failed to apply default image tag "${image}": couldn't parse image name "${image}": ${wrong}`;
    recordContainerEvent(me, io, pod, container, 'Warning', 'InspectFailed', message);
    container.next.push({ type: 'IMAGE_FAILED', reason: 'InvalidImageName', message });
    return;
  }
  if (wanted.policy === 'Always') {
    pull(me, io, pod, container, wanted);
    return;
  }
  const known = findLocal(me, image);
  // The image may have been removed since the last list, so ask the runtime unless that list is current.
  if (known !== undefined && !me.imagesChanged) imagePresent({ me, io, pod, container }, spec, known);
  else
    criRequest<'ImageStatus'>(
      io,
      { method: 'ImageStatus', image: withTag(image) },
      { uid: pod.uid, container: container.name, detail: image },
    );
}

/** Lists the images of the runtime, for the node's status and to avoid later queries. */
export function refreshImages(me: KubeletMemory, io: Io): void {
  me.imagesChanged = true;
  criRequest<'ListImages'>(io, { method: 'ListImages' });
}

export function pull(me: KubeletMemory, io: Io, pod: PodWorker, container: ContainerWorker, wanted: WantedImage): void {
  const { image } = wanted;
  const sinceMs = io.wallMs() - container.pullBackOffAtMs;
  if (container.pullBackOffMs > 0 && sinceMs <= 2 * MAX_BACK_OFF_MS && sinceMs < container.pullBackOffMs) {
    const message = `Back-off pulling image "${image}"`;
    recordImageEvent(me, io, pod, container, wanted, 'Normal', 'BackOff', message);
    const why = container.pullError === '' ? message : `${message}: ${container.pullError}`;
    container.next.push({ type: 'IMAGE_FAILED', reason: 'ImagePullBackOff', message: why });
    return;
  }
  recordImageEvent(me, io, pod, container, wanted, 'Normal', 'Pulling', `Pulling image "${image}"`);
  const asking = { uid: pod.uid, container: container.name, requestedAtUs: io.now };
  const job: PullJob = { image, waiting: [asking], startedAtUs: -1 };
  me.pulls.push(job);
  startPulls(me, io);
}

/** Pulls images one at a time unless `serializeImagePulls` is false. */
export function startPulls(me: KubeletMemory, io: Io): void {
  const { serializeImagePulls = true, maxParallelImagePulls = 0 } = me.config ?? {};
  const limit = serializeImagePulls ? 1 : maxParallelImagePulls || Number.MAX_SAFE_INTEGER;
  let running = me.pulls.filter(({ startedAtUs }) => startedAtUs >= 0).length;
  for (const job of me.pulls) {
    if (running >= limit) return;
    if (job.startedAtUs >= 0) continue;
    running++;
    job.startedAtUs = io.now;
    criRequest<'PullImage'>(io, { method: 'PullImage', image: withTag(job.image) }, { detail: job.image }, 0);
  }
}

export function imagePresent(context: ContainerContext, spec: Container, id: string): void {
  const { me, io, pod, container } = context;
  const wanted = wantedImage(pod, container, spec);
  const message = `Container image "${wanted.image}" already present on machine and can be accessed by the pod`;
  recordImageEvent(me, io, pod, container, wanted, 'Normal', 'Pulled', message);
  imageReady(context, spec, id);
}

/** Continues with the next image, or lets the container be created after the last one. */
export function imageReady(context: ContainerContext, spec: Container, id: string): void {
  const { pod, container } = context;
  const { volume } = wantedImage(pod, container, spec);
  if (volume === '') {
    container.imageRef = id;
    container.next.push({ type: 'IMAGE_READY' });
    return;
  }
  container.volumeImages.set(volume, id);
  ensureNext(context, spec);
}

/** Events about an image volume belong to the pod, those about a container's image to the container. */
export function recordImageEvent(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  container: ContainerWorker,
  { volume }: WantedImage,
  type: 'Normal' | 'Warning',
  reason: string,
  message: string,
): void {
  if (volume === '') recordContainerEvent(me, io, pod, container, type, reason, message);
  else recordPodEvent(me, io, pod, type, reason, message);
}

function findLocal(me: KubeletMemory, image: string): string | undefined {
  const name = withTag(image);
  const short = name.replace(/^docker\.io\//, '');
  for (const { id, repoTags } of me.images)
    if (repoTags.some((tag) => tag === name || tag === `docker.io/library/${short}` || tag === `docker.io/${short}`))
      return id;
  return undefined;
}

function withTag(image: string): string {
  if (image.includes('@')) return image;
  return image.lastIndexOf(':') > image.lastIndexOf('/') ? image : `${image}:latest`;
}

function policyOf(image: string, given: string | undefined): string {
  return given ?? (imageTag(image) === 'latest' ? 'Always' : 'IfNotPresent');
}

function invalidName(image: string): string | undefined {
  const name = image.replace(/@.*$/, '').replace(/:[^/]*$/, '');
  const path = /^[^/.:]*[.:][^/]*\//.test(image) ? name.slice(name.indexOf('/') + 1) : name;
  if (path !== path.toLowerCase() && /^[A-Za-z0-9._/-]+$/.test(path))
    return `invalid reference format: repository name (${path.includes('/') ? path : `library/${path}`}) must be lowercase`;
  if (!/^[a-z0-9]+([._-]+[a-z0-9]+)*(\/[a-z0-9]+([._-]+[a-z0-9]+)*)*$/.test(path)) return 'invalid reference format';
  if (/:[^/]*$/.test(image) && !image.includes('@') && !/:[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$/.test(image))
    return 'invalid reference format';
  return image.includes('@') ? invalidDigest(image.slice(image.indexOf('@') + 1)) : undefined;
}

const DIGEST_LENGTHS = new Map([
  ['sha256', 64],
  ['sha384', 96],
  ['sha512', 128],
]);

/** @source github.com/distribution/reference, github.com/opencontainers/go-digest */
function invalidDigest(digest: string): string | undefined {
  const [, algorithm = '', hex] = /^([A-Za-z][\w+.-]*):([\dA-Fa-f]{32,})$/.exec(digest) ?? [];
  if (hex === undefined) return 'invalid reference format';
  if (!DIGEST_LENGTHS.has(algorithm)) return 'unsupported digest algorithm';
  if (hex.length !== DIGEST_LENGTHS.get(algorithm)) return 'invalid checksum digest length';
  return hex === hex.toLowerCase() ? undefined : 'invalid checksum digest format';
}
