/** Handles API replies about ConfigMaps, Secrets, claims, tokens and certificates that a pod uses. */

import type { ReplyEvent } from '../../kernel/events.ts';
import type { Io } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import type { KubeObject } from '../api/types.ts';
import { type ApiReply, readReply } from '../client/api-client.ts';
import type { KubeletMemory } from './memory.ts';
import { environmentView, fetchObjects, type ObjectTag, REFRESH, ROOT_CA, requestObject, VOLUMES } from './objects.ts';
import { sendToContainer, sendToPod } from './pods/run-pod-chart.ts';
import type { PodWorker } from './pods/worker.ts';
import { setTimer } from './timers.ts';
import { boundVolume } from './volumes/mount-checks.ts';
import { certificateAnswered, isPodCertificate } from './volumes/pod-certificates.ts';
import { growingClaims, growVolumes } from './volumes/remote-growth.ts';
import { mountRemoteVolumes } from './volumes/remote-mount.ts';
import { setUpVolumes, tokenSource } from './volumes/volumes.ts';

/** A token is renewed after this share of its lifetime, or after a day. */
const TOKEN_SHARE = 0.8;
const MAX_TOKEN_AGE_US = 86_400 * SECOND;
/** A failed renewal is repeated at the next periodic sync of the pod. */
const TOKEN_RETRY_US = 60 * SECOND;

/** Stores an object or its error. After the last reply, the volumes or the container continue. */
export function handleObjectReply(me: KubeletMemory, io: Io, tag: ObjectTag, event: ReplyEvent): void {
  const { object, uid, purpose } = tag;
  const pod = me.pods.get(uid);
  if (pod === undefined) return;
  const reply = readReply<KubeObject>(event);
  if (isPodCertificate(object)) {
    const next = certificateAnswered(me, io, pod, object, reply);
    if (next !== undefined) {
      requestObject(me, io, next, tag);
      return;
    }
  } else store(pod, object, reply);
  const found = pod.objects.get(object);
  if (object === ROOT_CA && typeof found === 'object')
    me.rootCas.set(pod.pod.metadata.namespace ?? '', { object: found, atMs: io.wallMs() });
  if (object.startsWith('token/') && (reply.ok || purpose === REFRESH)) armTokenRefresh(io, pod, object, reply.ok);
  const bound = boundVolume(found);
  if (object.startsWith('persistentvolumeclaim/') && bound !== undefined) fetchObjects(me, io, pod, [bound], purpose);
  pod.wanted.delete(`${purpose}|${object}`);
  if ([...pod.wanted].some((key) => key.startsWith(`${purpose}|`))) return;
  if (purpose === VOLUMES) {
    const result = mountRemoteVolumes(me, io, pod);
    if (result !== undefined) sendToPod(me, io, pod, result);
  } else if (purpose === REFRESH) {
    setUpVolumes(me, io, pod, environmentView(me, pod));
    if (growingClaims(pod).length > 0) growVolumes(me, io, pod);
  } else {
    const container = pod.containers.find(({ name }) => name === purpose);
    if (container !== undefined) sendToContainer(me, io, pod, container, { type: 'OBJECTS_READY' });
  }
}

function store(pod: PodWorker, object: string, reply: ApiReply<KubeObject>): void {
  if (reply.ok) {
    pod.objects.set(object, Object.freeze(reply.body));
    return;
  }
  const [kind, name] = object.split('/');
  // If the API server is unreachable, keep the object of the last successful read.
  if (reply.status === 0 && typeof pod.objects.get(object) === 'object') return;
  // The real kubelet reads claims, volumes and tokens directly, and the others through a cache, which has its own errors.
  if (kind === 'persistentvolumeclaim' || kind === 'persistentvolume' || kind === 'token')
    pod.objects.set(object, reply.error);
  else if (reply.status === 404) pod.objects.set(object, `${kind} "${name}" not found`);
  else if (reply.status === 0)
    pod.objects.set(object, `failed to sync ${kind} cache: timed out waiting for the condition`);
  else pod.objects.set(object, reply.error);
}

function armTokenRefresh(io: Io, pod: PodWorker, object: string, isNew: boolean): void {
  const lifeUs = tokenSource(pod.pod, object).expirationSeconds * SECOND;
  const delayUs =
    (isNew ? Math.min(lifeUs * TOKEN_SHARE, MAX_TOKEN_AGE_US) : TOKEN_RETRY_US) + io.random() * 10 * SECOND;
  setTimer(io, `pod/${pod.uid}/${object}`, delayUs, { type: 'REFRESH_TOKEN', uid: pod.uid, object });
}
