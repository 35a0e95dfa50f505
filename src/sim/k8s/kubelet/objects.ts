/** Reads the ConfigMaps, Secrets, claims, tokens and certificates that pods use, and refreshes them while they are mounted. */

import type { Io } from '../../kernel/io.ts';
import { SECOND } from '../../lib/units.ts';
import type { HttpRequest } from '../api/http.ts';
import { apiRequest } from '../client/api-client.ts';
import type { EnvironmentView } from './containers/environment.ts';
import type { KubeletMemory } from './memory.ts';
import { nodeCapacity } from './node-status.ts';
import type { PodWorker } from './pods/worker.ts';
import { setTimer } from './timers.ts';
import { certificateQuestion, isCertificateSettled, isPodCertificate } from './volumes/pod-certificates.ts';
import { growingClaims } from './volumes/remote-growth.ts';
import { mountRemoteVolumes } from './volumes/remote-mount.ts';
import { TRUST_BUNDLES } from './volumes/trust-bundles.ts';
import { refreshedObjects, tokenSource } from './volumes/volumes.ts';

/** What the object was requested for: the pod's volumes (`''`), a container's environment, or a refresh. */
export interface ObjectTag {
  readonly for: 'object';
  readonly object: string;
  readonly uid: string;
  readonly purpose: string;
}

export const ROOT_CA = 'configmap/kube-root-ca.crt';
const ROOT_CA_MS = 60_000;
const REFRESH_US = 60 * SECOND;
export const VOLUMES = '';
export const REFRESH = '*';

export function environmentView(me: KubeletMemory, pod: PodWorker): EnvironmentView {
  const hostIps = me.config?.nodeIps ?? [me.ip];
  return {
    nodeName: me.config?.nodeName ?? '',
    hostIps,
    podIps: pod.pod.spec.hostNetwork === true ? hostIps : [pod.ip, ...pod.additionalIps],
    objects: pod.objects,
    services: pod.isStatic ? [] : [...me.informers.services.objects.values()],
    allocatable: nodeCapacity(me).allocatable,
    nodeMemoryBytes: me.machine?.memoryBytes ?? 0,
    images: me.images,
    seccompDefault: me.config?.seccompDefault === true,
  };
}

/** Requests all of them. After the last reply, the volumes or the container continue. */
export function fetchObjects(
  me: KubeletMemory,
  io: Io,
  pod: PodWorker,
  names: readonly string[],
  container = VOLUMES,
): void {
  let hasRequested = false;
  for (const name of new Set(names)) {
    const key = `${container}|${name}`;
    if (pod.wanted.has(key)) {
      hasRequested = true;
      continue;
    }
    if (isCertificateSettled(io, pod, name)) continue;
    const known =
      name === ROOT_CA && container === VOLUMES ? me.rootCas.get(pod.pod.metadata.namespace ?? '') : undefined;
    if (known !== undefined && io.wallMs() - known.atMs < ROOT_CA_MS) {
      pod.objects.set(name, known.object);
      continue;
    }
    hasRequested = true;
    pod.wanted.add(key);
    requestObject(me, io, requestFor(me, pod, name), { for: 'object', object: name, uid: pod.uid, purpose: container });
  }
  if (!hasRequested && container === VOLUMES) volumesRead(me, io, pod);
}

/** All objects are there: mounts the volumes that need requests to others. */
export function volumesRead(me: KubeletMemory, io: Io, pod: PodWorker): void {
  const result = mountRemoteVolumes(me, io, pod);
  if (result !== undefined) pod.next.push(result);
}

function changingObjects(pod: PodWorker): string[] {
  return [...refreshedObjects(pod.pod), ...growingClaims(pod)];
}

/** Refreshes mounted ConfigMaps, Secrets and certificates, and claims that may grow, about once a minute. */
export function armRefresh(io: Io, pod: PodWorker): void {
  if (changingObjects(pod).length === 0) return;
  const delayUs = REFRESH_US * (1 + io.random() / 2);
  setTimer(io, `pod/${pod.uid}/refresh`, delayUs, { type: 'REFRESH_OBJECTS', uid: pod.uid });
}

export function refreshObjects(me: KubeletMemory, io: Io, pod: PodWorker): void {
  if (pod.state === 'Terminating' || pod.state === 'Terminated') return;
  fetchObjects(me, io, pod, changingObjects(pod), REFRESH);
  armRefresh(io, pod);
}

export function refreshToken(me: KubeletMemory, io: Io, pod: PodWorker, object: string): void {
  if (pod.state === 'Terminating' || pod.state === 'Terminated') return;
  fetchObjects(me, io, pod, [object], REFRESH);
}

export function requestObject(me: KubeletMemory, io: Io, request: HttpRequest, tag: ObjectTag): void {
  if (me.client !== undefined) apiRequest(me.client, io, request, tag, 10_000);
  else
    io.setTimer(`object/${tag.uid}/${tag.object}`, 0, {
      type: 'REPLY',
      tag,
      ok: false,
      error: 'kubernetes client is not set',
    });
}

function requestFor(me: KubeletMemory, pod: PodWorker, object: string): HttpRequest {
  if (object === TRUST_BUNDLES) return { method: 'GET', path: '/apis/certificates.k8s.io/v1/clustertrustbundles' };
  if (isPodCertificate(object)) return certificateQuestion(me, pod, object);
  const { namespace = 'default' } = pod.pod.metadata;
  const [kind, ...rest] = object.split('/');
  if (kind !== 'token') {
    const place = kind === 'persistentvolume' ? '' : `/namespaces/${namespace}`;
    const name = rest.join('/');
    const path =
      kind === 'runtimeclass' ? `/apis/node.k8s.io/v1/runtimeclasses/${name}` : `/api/v1${place}/${kind}s/${name}`;
    return { method: 'GET', path };
  }
  const { audience, expirationSeconds } = tokenSource(pod.pod, object);
  const account = pod.pod.spec.serviceAccountName ?? 'default';
  const body = {
    apiVersion: 'authentication.k8s.io/v1',
    kind: 'TokenRequest',
    metadata: {},
    spec: {
      audiences: audience === undefined || audience === '' ? [] : [audience],
      expirationSeconds,
      boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name: pod.pod.metadata.name, uid: pod.uid },
    },
  };
  return { method: 'POST', path: `/api/v1/namespaces/${namespace}/serviceaccounts/${account}/token`, body };
}
