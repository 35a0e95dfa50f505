/**
 * Gets the key and the certificate of each `podCertificate` source: reads the pod's ServiceAccount, makes a key, creates a PodCertificateRequest,
 * and looks for the signer's answer. The kubelet takes these steps whenever it tries to mount or to refresh the pod's volumes.
 * A source is one of the pod's objects, with the name `podcertificate/VOLUME/INDEX`.
 * @source pkg/kubelet/podcertificate/podcertificatemanager.go
 */
import type { Io } from '../../../kernel/io.ts';
import { bytesToBase64 } from '../../../lib/base64.ts';
import { newKeyId } from '../../../lib/certificates/certificate.ts';
import { newKey } from '../../../lib/certificates/new-key.ts';
import { cleanCertificates } from '../../../lib/certificates/pem.ts';
import { isKeyType } from '../../../lib/certificates/types.ts';
import { goQuote } from '../../../lib/go-quote.ts';
import { parseTime } from '../../../lib/time/time.ts';
import type { HttpRequest } from '../../api/http.ts';
import { certificateSources } from '../../api/pods/certificate-sources.ts';
import type { KubeObject, PodCertificateRequest } from '../../api/types.ts';
import { outcomeOf } from '../../api/validation/certificates/pod-certificate-status.ts';
import type { ApiReply } from '../../client/api-client.ts';
import { klog } from '../../client/klog.ts';
import type { KubeletMemory } from '../memory.ts';
import type { PodWorker } from '../pods/worker.ts';
import { recordPodEvent } from '../record.ts';

/** The keys exist only in the kubelet's memory, so a kubelet that starts again asks for new certificates. */
export interface PodCertificate {
  issued?: IssuedCertificate;
  /** The key that waits for its certificate. The name is empty until the request has been created. */
  pending?: { readonly key: string; name: string; readonly abandonAtMs: number } | undefined;
  /** A denial or a failure is final for this pod. */
  refusal?: string;
}

interface IssuedCertificate {
  readonly key: string;
  readonly chain: string;
  readonly refreshAtMs: number;
  readonly notAfterMs: number;
  /** The reasons of the events that have been recorded about it. */
  readonly warnings: string[];
}

/** After this time, a request that has vanished is made again, and a refresh is overdue. */
const PATIENCE_MS = 600_000;
const JITTER_MS = 300_000;

export const isPodCertificate = (object: string): boolean => object.startsWith('podcertificate/');

/** @returns the key and the chain, or why there are none */
export function credentialsOf({ certificates }: PodWorker, object: string): IssuedCertificate | string {
  const { refusal, issued } = certificates?.get(object) ?? {};
  return refusal ?? issued ?? 'credential bundle is not issued yet';
}

/** Whether there is nothing to ask the API server about this object, because it is a certificate that is fresh or refused. */
export function isCertificateSettled(io: Io, { certificates }: PodWorker, object: string): boolean {
  const { refusal, issued, pending } = certificates?.get(object) ?? {};
  return refusal !== undefined || (pending === undefined && io.wallMs() < (issued?.refreshAtMs ?? 0));
}

/** The first request of an attempt. It lists by node, because a kubelet may not ask for a request that no longer exists. */
export function certificateQuestion(me: KubeletMemory, { pod, certificates }: PodWorker, object: string): HttpRequest {
  const { namespace = '' } = pod.metadata;
  const name = certificates?.get(object)?.pending?.name;
  if (name === undefined)
    return { method: 'GET', path: `/api/v1/namespaces/${namespace}/serviceaccounts/${pod.spec.serviceAccountName}` };
  const fieldSelector = `spec.nodeName=${me.config?.nodeName},metadata.name=${name}`;
  return { method: 'GET', path: requestsPath(namespace), query: { fieldSelector } };
}

/** @returns the next request of this attempt, if there is one */
export function certificateAnswered(
  me: KubeletMemory,
  io: Io,
  worker: PodWorker,
  object: string,
  reply: ApiReply<KubeObject>,
): HttpRequest | undefined {
  worker.certificates ??= new Map();
  const state = worker.certificates.get(object) ?? {};
  worker.certificates.set(object, state);
  const { pending } = state;
  if (!reply.ok) {
    logFailure(io, worker, state, reply.error);
    if (pending?.name === '') state.pending = undefined;
  } else if (pending === undefined) return newRequest(me, io, worker, object, state, reply.body);
  else if (pending.name === '') pending.name = reply.body.metadata.name;
  else {
    const [request] = reply.body['items'] as readonly PodCertificateRequest[];
    if (request !== undefined) takeAnswer(me, io, worker, state, request);
    else if (io.wallMs() > pending.abandonAtMs) state.pending = undefined;
  }
  if (state.issued !== undefined && state.refusal === undefined) warnIfLate(me, io, worker, state.issued);
  return undefined;
}

function requestsPath(namespace: string): string {
  return `/apis/certificates.k8s.io/v1/namespaces/${namespace}/podcertificaterequests`;
}

function newRequest(
  { node }: KubeletMemory,
  io: Io,
  { pod, uid }: PodWorker,
  object: string,
  state: PodCertificate,
  account: KubeObject,
): HttpRequest | undefined {
  const [, volumeName, index] = object.split('/');
  const volume = pod.spec.volumes?.find(({ name }) => name === volumeName);
  const { signerName, keyType, maxExpirationSeconds, userAnnotations } =
    certificateSources(volume)[Number(index)]?.podCertificate ?? {};
  if (node === undefined || !isKeyType(keyType)) return undefined;
  const { key, request } = newKey(
    keyType,
    newKeyId(() => io.random()),
  );
  state.pending = { key, name: '', abandonAtMs: io.wallMs() + PATIENCE_MS + io.random() * JITTER_MS };
  const { name, namespace = '' } = pod.metadata;
  const body = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'PodCertificateRequest',
    metadata: { generateName: 'req-', namespace, ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name, uid }] },
    spec: {
      signerName,
      podName: name,
      podUID: uid,
      serviceAccountName: account.metadata.name,
      serviceAccountUID: account.metadata.uid,
      nodeName: node.metadata.name,
      nodeUID: node.metadata.uid,
      maxExpirationSeconds,
      stubPKCS10Request: bytesToBase64(request),
      unverifiedUserAnnotations: userAnnotations,
    },
  };
  return { method: 'POST', path: requestsPath(namespace), body };
}

function takeAnswer(
  me: KubeletMemory,
  io: Io,
  worker: PodWorker,
  state: PodCertificate,
  request: PodCertificateRequest,
): void {
  const outcome = outcomeOf(request);
  const key = state.pending?.key;
  if (outcome === undefined || key === undefined) return;
  state.pending = undefined;
  const { metadata, status: { certificateChain = '', beginRefreshAt, notAfter } = {} } = request;
  if (outcome.type === 'Issued') {
    const chain = cleanCertificates(certificateChain).join('');
    const refreshAtMs = (parseTime(beginRefreshAt) ?? 0) + io.random() * JITTER_MS;
    state.issued = { key, chain, refreshAtMs, notAfterMs: parseTime(notAfter) ?? 0, warnings: [] };
    return;
  }
  const { type, reason = '', message = '' } = outcome;
  const details = [`reason=${goQuote(reason)}`, `message=${goQuote(message)}`];
  state.refusal = `PodCertificateRequest was permanently ${type.toLowerCase()}: ${details.join(' ')}`;
  const what = `PodCertificateRequest ${metadata.namespace}/${metadata.name} ${type === 'Denied' ? 'was denied' : 'failed'}`;
  // The real kubelet passes the reason as a format, so Go prints the sentence as a surplus argument.
  recordPodEvent(me, io, worker, 'Warning', type, `${reason}%!(EXTRA string=${[what, ...details].join(', ')})`);
}

function warnIfLate(
  me: KubeletMemory,
  io: Io,
  worker: PodWorker,
  { refreshAtMs, notAfterMs, warnings }: IssuedCertificate,
): void {
  const warnAfter = (deadlineMs: number, reason: string, message: string) => {
    if (io.wallMs() <= deadlineMs || warnings.includes(reason)) return;
    warnings.push(reason);
    recordPodEvent(me, io, worker, 'Warning', reason, message);
  };
  warnAfter(refreshAtMs + PATIENCE_MS, 'CertificateOverdueForRefresh', 'PodCertificate refresh overdue');
  warnAfter(notAfterMs, 'CertificateExpired', 'PodCertificate expired');
}

function logFailure(io: Io, { pod }: PodWorker, { pending, issued }: PodCertificate, error: string): void {
  const creating = `creating ${issued === undefined ? 'initial' : 'refresh'} PodCertificateRequest: while creating on API`;
  const step =
    pending === undefined
      ? 'fetching service account'
      : pending.name === ''
        ? creating
        : 'getting PodCertificateRequest';
  const fields = `err=${goQuote(`while ${step}: ${error}`)} namespace="${pod.metadata.namespace}" pod="${pod.metadata.name}"`;
  klog(io, 'E', 'podcertificatemanager.go:368', `"while handling podCertificate projected volume source" ${fields}`);
}
