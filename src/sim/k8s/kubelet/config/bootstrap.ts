/**
 * How the kubelet gets its identity: from its kubeconfig or, if that has no valid certificate, by TLS bootstrap. Then it asks for a
 * certificate with the token in its bootstrap kubeconfig, and joins the cluster as soon as somebody has approved and signed the request.
 * @source pkg/kubelet/certificate/bootstrap/bootstrap.go, staging/src/k8s.io/client-go/util/certificate
 */

import type { ReplyEvent } from '../../../kernel/events.ts';
import type { Io } from '../../../kernel/io.ts';
import type { KernelEvent } from '../../../kernel/queue.ts';
import { decodeBase64, encodeBase64 } from '../../../lib/base64.ts';
import {
  newKeyId,
  parseCertificates,
  privateKeyPem,
  signingRequestPem,
} from '../../../lib/certificates/certificate.ts';
import { installedVersion } from '../../../lib/linux/packages.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { SECOND } from '../../../lib/units.ts';
import { selfSigned } from '../../api/certificates/self-signed.ts';
import type { CertificateSigningRequest } from '../../api/types.ts';
import {
  type ApiClient,
  type ApiConfig,
  apiRequest,
  createApiClient,
  loadKubeconfig,
  readReply,
} from '../../client/api-client.ts';
import { type Caches, defineInformers } from '../../client/informer.ts';
import { klog } from '../../client/klog.ts';
import { setTimer } from '../timers.ts';
import type { KubeletConfig } from './config.ts';

export const REQUESTS = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
const userAgentOf = (io: Io) => `kubelet/${installedVersion(io.readFile, 'kubelet')}`;
/** Time after which a new request replaces one that nobody has signed. */
export const SIGNING_TIMEOUT_US = 15 * 60 * SECOND;

type Watched = { requests: CertificateSigningRequest };

const informers = defineInformers<Watched>({ requests: { path: REQUESTS } });

/** Memory of a TLS bootstrap. */
export interface Bootstrap {
  /** Identified by the bootstrap token. */
  readonly client: ApiClient;
  /** Key of the requested certificate. */
  keyId: string;
  /** Name of the pending request; '' for none. */
  request: string;
  readonly requests: Caches<Watched>;
  failures: number;
}

/** Tag of the request that creates a CertificateSigningRequest. */
export interface BootstrapTag {
  readonly for: 'bootstrap';
}

export type Access =
  | { readonly ok: true; readonly client: ApiClient }
  | { readonly ok: true; readonly bootstrap: Bootstrap }
  | { readonly ok: false; readonly error: string };

/** Reads the kubeconfig; without a valid certificate or token in it, the bootstrap kubeconfig, if there is one. */
export function accessOf(io: Io, own: KubeletConfig): Access {
  const { kubeconfig, bootstrapKubeconfig, certDirectory } = own;
  const known = loadKubeconfig(io, kubeconfig, userAgentOf(io));
  const config = known.ok ? known.config : undefined;
  const { certificate } = config?.tls ?? {};
  const notAfter = certificate === undefined ? undefined : (parseCertificates(certificate)[0]?.notAfter ?? 0);
  const isExpired = notAfter !== undefined && notAfter < io.wallMs();
  if (isExpired)
    klog(
      io,
      'E',
      'bootstrap.go:266',
      `"Part of the existing bootstrap client certificate is expired" file="${kubeconfig}" notAfter="${formatTime(notAfter)}"`,
    );
  const isUsable = !isExpired && (certificate ?? config?.token) !== undefined;
  if (config !== undefined && (isUsable || bootstrapKubeconfig === '')) {
    storeCertificate(io, certDirectory, config);
    return { ok: true, client: createApiClient(config, own.apiQps, own.apiBurst) };
  }
  if (!known.ok && bootstrapKubeconfig === '') return { ok: false, error: known.error };
  const initial = loadKubeconfig(io, bootstrapKubeconfig, userAgentOf(io));
  if (!initial.ok) return { ok: false, error: `unable to load bootstrap kubeconfig: ${initial.error}` };
  io.writeFile(kubeconfig, kubeconfigFor(initial.config, `${certDirectory}/kubelet-client-current.pem`));
  const client = createApiClient(initial.config, 0, 0, 'bootstrap');
  return { ok: true, bootstrap: { client, keyId: '', request: '', requests: informers.create(), failures: 0 } };
}

/** The certificate that `kubeadm init` puts into kubelet.conf is the first one that the kubelet rotates. */
function storeCertificate(io: Io, certDirectory: string, { tls }: ApiConfig): void {
  const path = `${certDirectory}/kubelet-client-current.pem`;
  if (tls.certificate !== undefined && tls.key !== undefined && io.readFile(path) === undefined)
    io.writeFile(path, tls.certificate + tls.key);
}

function kubeconfigFor({ server, tls }: ApiConfig, certificate: string): string {
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(tls.ca ?? '')}
    server: https://${server}
  name: default-cluster
contexts:
- context:
    cluster: default-cluster
    namespace: default
    user: default-auth
  name: default-context
current-context: default-context
kind: Config
users:
- name: default-auth
  user:
    client-certificate: ${certificate}
    client-key: ${certificate}
`;
}

/** Requests a client certificate. */
export function requestCertificate(me: Bootstrap, io: Io, nodeName: string): void {
  me.keyId = newKeyId(() => io.random());
  const body = signingRequest(nodeName, me.keyId, []);
  const tag: BootstrapTag = { for: 'bootstrap' };
  apiRequest(me.client, io, { method: 'POST', path: REQUESTS, body }, tag, 10_000);
}

/** @param sans  the names of a serving certificate; none for a client certificate */
export function signingRequest(nodeName: string, keyId: string, sans: readonly string[]): object {
  const subject = { cn: `system:node:${nodeName}`, o: ['system:nodes'] };
  const isServing = sans.length > 0;
  return {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { generateName: 'csr-' },
    spec: {
      request: encodeBase64(signingRequestPem({ subject, sans, keyId })),
      signerName: `kubernetes.io/${isServing ? 'kubelet-serving' : 'kube-apiserver-client-kubelet'}`,
      usages: ['digital signature', isServing ? 'server auth' : 'client auth'],
    },
  };
}

export function certificateRequested(me: Bootstrap, io: Io, event: ReplyEvent): void {
  const reply = readReply<CertificateSigningRequest>(event);
  if (!reply.ok) {
    const error = `cannot create certificate signing request: ${reply.error}`;
    tryLater(me, io, 'Failed while requesting a signed certificate from the control plane', error);
    return;
  }
  me.request = reply.body.metadata.name;
  me.requests.requests.extraQuery = { fieldSelector: `metadata.name=${me.request}` };
  informers.start(me.requests, me.client, io);
  setTimer(io, 'bootstrap', SIGNING_TIMEOUT_US, { type: 'BOOTSTRAP' });
}

/** Makes a new request after 2, 4, 8, 16 and 32 seconds, then starts over. */
function tryLater(me: Bootstrap, io: Io, what: string, error: string): void {
  me.request = '';
  const logger = 'kubernetes.io/kube-apiserver-client-kubelet.UnhandledError';
  klog(io, 'E', 'certificate_manager.go:596', `"${what}" err=${JSON.stringify(error)} logger="${logger}"`);
  setTimer(io, 'bootstrap', 2 ** ((me.failures++ % 5) + 1) * SECOND, { type: 'BOOTSTRAP' });
}

export interface BootstrapResult {
  /** Whether the event belonged to the bootstrap. */
  readonly isHandled: boolean;
  /** PEM of the issued certificate and its key. */
  readonly identity?: string;
}

/** Follows the pending request. */
export function bootstrapEvent(me: Bootstrap, io: Io, event: KernelEvent): BootstrapResult {
  let certificate = '';
  let refusal = '';
  const isHandled = informers.event(me.requests, me.client, io, event, (_name, { type, object }) => {
    if (object.metadata.name !== me.request) return;
    const { status } = object;
    for (const { type: condition, reason, message } of status?.conditions ?? [])
      if (condition === 'Denied' || condition === 'Failed')
        refusal = `certificate signing request ${condition === 'Denied' ? 'is denied' : 'failed'}, reason: ${reason}, message: ${message}`;
    if (type === 'deleted') refusal = `csr "${me.request}" was deleted`;
    certificate = decodeBase64(status?.certificate ?? '') ?? '';
  });
  if (refusal !== '') {
    const error = `cannot watch on the certificate signing request: ${refusal}`;
    tryLater(me, io, 'Certificate request was not signed', error);
  } else if (certificate !== '') {
    informers.forget(me.requests, 'requests', io);
    io.clearTimer('bootstrap');
    return { isHandled, identity: certificate + privateKeyPem(me.keyId) };
  }
  return { isHandled };
}

/** Creates the self-signed certificate of the kubelet's server, if there is none. @source cmd/kubelet/app/server.go (InitializeTLS) */
export function ensureServingCertificate(io: Io, config: KubeletConfig): void {
  const { certDirectory, hostname, tlsFiles, asksForServingCertificate } = config;
  if (tlsFiles !== undefined || asksForServingCertificate || io.readFile(`${certDirectory}/kubelet.crt`) !== undefined)
    return;
  const { certificate, key } = selfSigned([hostname], io.wallMs(), () => io.random());
  io.writeFile(`${certDirectory}/kubelet.crt`, certificate);
  io.writeFile(`${certDirectory}/kubelet.key`, key);
}
