/**
 * CertificateSigningRequest controllers: approve kubelets' requests if RBAC allows, sign approved requests with the cluster CA, delete old
 * ones. Models pkg/controller/certificates (approver, signer, cleaner).
 */
import { decodeBase64, encodeBase64 } from '../../../lib/base64.ts';
import {
  checkKeyPair,
  issue,
  type KeyUsage,
  parseCertificates,
  parseSigningRequest,
  type SigningRequest,
} from '../../../lib/certificates/certificate.ts';
import { record } from '../../../lib/fields.ts';
import { flagText, type ParsedFlags } from '../../../lib/flags/flag-table.ts';
import { durationMs, formatTime, parseTime } from '../../../lib/time/time.ts';
import type { CertificateSigningRequest, Condition } from '../../api/types.ts';
import { defineController, NOTHING_TO_DO, type ReconcileResult, type View, type Write } from '../controller.ts';
import { objectPath } from '../resources.ts';
import { apiClientProblem, isKubeletClient, kubeletClientProblem, kubeletServingProblem } from './signing-rules.ts';

const SIGNERS: Readonly<
  Record<string, { readonly flag: string; problem(r: SigningRequest, usages: readonly string[]): string | undefined }>
> = {
  'kubernetes.io/kubelet-serving': { flag: 'kubelet-serving', problem: kubeletServingProblem },
  'kubernetes.io/kube-apiserver-client-kubelet': { flag: 'kubelet-client', problem: kubeletClientProblem },
  'kubernetes.io/kube-apiserver-client': {
    flag: 'kube-apiserver-client',
    problem: (_r, usages) => apiClientProblem(usages),
  },
  'kubernetes.io/legacy-unknown': { flag: 'legacy-unknown', problem: () => undefined },
};
const KUBELET_CLIENT = 'kubernetes.io/kube-apiserver-client-kubelet';
const BACKDATE_MS = 300_000;
const SHORT_MS = 8 * 3_600_000;
const MIN_MS = 600_000;
const HOUR_MS = 3_600_000;
/** Delay before a request that RBAC did not allow is checked again. */
const RETRY_MS = 60_000;

export const csrApprovingController = defineController({
  name: 'certificatesigningrequest-approving-controller',
  account: 'certificate-controller',
  watches: ['certificatesigningrequests'],
  workers: 5,
  keysOf: ({ type, key }) => (type === 'deleted' ? [] : [key]),
  reconcile: approve,
});

export const csrSigningController = defineController({
  name: 'certificatesigningrequest-signing-controller',
  account: 'certificate-controller',
  watches: ['certificatesigningrequests'],
  workers: 5,
  keysOf: ({ type, key }) => (type === 'deleted' ? [] : [key]),
  flagProblem: signerProblem,
  reconcile: sign,
});

export const csrCleanerController = defineController({
  name: 'certificatesigningrequest-cleaner-controller',
  account: 'certificate-controller',
  watches: ['certificatesigningrequests'],
  workers: 1,
  keysOf: () => [],
  every: {
    periodMs: HOUR_MS,
    keys: (view) => [...view.list('certificatesigningrequests')].map(({ metadata }) => metadata.name),
  },
  reconcile: clean,
});

function requestNamed(name: string, view: View): CertificateSigningRequest | undefined {
  return view.get('certificatesigningrequests', name);
}

function has(request: CertificateSigningRequest, type: string): boolean {
  return (
    request.status?.conditions?.some((condition) => condition.type === type && condition.status === 'True') === true
  );
}

function isIssued({ status }: CertificateSigningRequest): boolean {
  return (status?.certificate ?? '') !== '';
}

/** Approves only kubelet client certificates, and only when a SubjectAccessReview allows the requester to have them. */
function approve(name: string, view: View): ReconcileResult {
  const request = requestNamed(name, view);
  if (request === undefined || isIssued(request) || has(request, 'Approved') || has(request, 'Denied'))
    return NOTHING_TO_DO;
  const { signerName, username, usages = [] } = request.spec;
  const asked = parseSigningRequest(decodeBase64(request.spec.request) ?? '');
  if (signerName !== KUBELET_CLIENT || asked === undefined || !isKubeletClient(asked, usages)) return NOTHING_TO_DO;
  // A node that renews its own certificate needs either of the two rights.
  if (username === asked.subject.cn) {
    const reply = view.readReply;
    if (reply === undefined) return { read: accessReview(request, 'selfnodeclient'), writes: [] };
    if (!reply.ok) return { writes: [], requeueAfterMs: RETRY_MS };
    if (record(reply.body, 'status')['allowed'] === true)
      return { writes: [approval(request, 'self kubelet', view)], requeueAfterMs: RETRY_MS };
  }
  const check: Write = { request: accessReview(request, 'nodeclient'), continueIf: 'allowed' };
  return { writes: [check, approval(request, 'kubelet', view)], requeueAfterMs: RETRY_MS };
}

function accessReview({ spec }: CertificateSigningRequest, subresource: string): Write['request'] {
  const { username: user, uid, groups, extra } = spec;
  const resourceAttributes = {
    group: 'certificates.k8s.io',
    resource: 'certificatesigningrequests',
    subresource,
    verb: 'create',
    version: '*',
  };
  const body = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SubjectAccessReview',
    spec: { user, uid, groups, extra, resourceAttributes },
  };
  return { method: 'POST', path: '/apis/authorization.k8s.io/v1/subjectaccessreviews', body };
}

function approval(request: CertificateSigningRequest, owner: string, view: View): Write {
  const now = formatTime(view.nowMs);
  const condition: Condition = {
    type: 'Approved',
    status: 'True',
    reason: 'AutoApproved',
    message: `Auto approving ${owner} client certificate after SubjectAccessReview.`,
    lastUpdateTime: now,
    lastTransitionTime: now,
  };
  const body = {
    ...request,
    status: { ...request.status, conditions: [...(request.status?.conditions ?? []), condition] },
  };
  const path = `${objectPath('certificatesigningrequests', request)}/approval`;
  return { request: { method: 'PUT', path, body }, tolerate: [404, 409] };
}

function sign(name: string, view: View): ReconcileResult {
  const request = requestNamed(name, view);
  if (
    request === undefined ||
    isIssued(request) ||
    !has(request, 'Approved') ||
    has(request, 'Denied') ||
    has(request, 'Failed')
  )
    return NOTHING_TO_DO;
  const { signerName, usages = [], expirationSeconds } = request.spec;
  const signer = Object.hasOwn(SIGNERS, signerName) ? SIGNERS[signerName] : undefined;
  if (signer === undefined) return NOTHING_TO_DO;
  const asked = parseSigningRequest(decodeBase64(request.spec.request) ?? '');
  if (asked === undefined) {
    view.log(`"Unhandled Error" err="unable to parse csr \\"${name}\\""`);
    return NOTHING_TO_DO;
  }
  const problem = signer.problem(asked, usages);
  if (problem !== undefined) {
    const now = formatTime(view.nowMs);
    const newCondition = {
      type: 'Failed',
      status: 'True',
      reason: 'SignerValidationFailure',
      message: problem,
    } as const;
    const condition: Condition = { ...newCondition, lastUpdateTime: now, lastTransitionTime: now };
    return statusPut(request, { conditions: [...(request.status?.conditions ?? []), condition] });
  }
  const authority = authorityFor(signer.flag, view);
  if (authority === undefined) return NOTHING_TO_DO;
  const longest = durationMs(view.flag('cluster-signing-duration')) ?? 0;
  const ttlMs =
    expirationSeconds === undefined ? longest : Math.min(longest, Math.max(MIN_MS, expirationSeconds * 1_000));
  const [ca] = parseCertificates(authority.certificate);
  const notAfter = view.nowMs + (ttlMs <= SHORT_MS ? ttlMs : ttlMs - BACKDATE_MS);
  const certificate = issue(authority, {
    subject: asked.subject,
    sans: asked.sans,
    keyId: asked.keyId,
    notBefore: view.nowMs - BACKDATE_MS,
    notAfter: Math.min(notAfter, ca?.notAfter ?? notAfter),
    usages: usages.filter((usage): usage is KeyUsage => usage === 'client auth' || usage === 'server auth'),
  });
  return statusPut(request, { certificate: encodeBase64(certificate) });
}

/** The paths of a signer's CA: --cluster-signing-<signer>-*-file if set, else --cluster-signing-*-file. */
function authorityPaths(signer: string, flag: View['flag']): string[] {
  return ['cert', 'key'].map(
    (what) => flag(`cluster-signing-${signer}-${what}-file`) || flag(`cluster-signing-${what}-file`),
  );
}

function authorityFor(signer: string, view: View): { certificate: string; key: string } | undefined {
  const paths = authorityPaths(signer, (name) => view.flag(name));
  const [certificate, key] = paths.map((path) => (path === '' ? undefined : view.readFile(path)));
  return certificate === undefined || key === undefined ? undefined : { certificate, key };
}

/** Each signer that has files must find a certificate and its key in them. @source pkg/controller/certificates/signer/ca_provider.go */
function signerProblem(flags: ParsedFlags, readFile: View['readFile']): string | undefined {
  for (const [name, { flag }] of Object.entries(SIGNERS)) {
    const paths = authorityPaths(flag, (each) => flagText(flags, each));
    if (paths.includes('')) continue;
    const missing = paths.find((path) => readFile(path) === undefined);
    const [certificate = '', key = ''] = paths.map(readFile);
    const problem =
      missing === undefined ? checkKeyPair(certificate, key) : `open ${missing}: no such file or directory`;
    if (problem !== undefined)
      return `failed to init ${name} certificate controller: error reading CA cert file "${paths[0]}": ${problem}`;
  }
  return undefined;
}

function statusPut(request: CertificateSigningRequest, more: object): ReconcileResult {
  const body = { ...request, status: { ...request.status, ...more } };
  const path = `${objectPath('certificatesigningrequests', request)}/status`;
  return { writes: [{ request: { method: 'PUT', path, body }, tolerate: [404, 409] }] };
}

/** Deletes issued, denied and failed requests after 1 h, pending and unsigned ones after 24 h, and those whose certificate has expired. */
function clean(name: string, view: View): ReconcileResult {
  const request = requestNamed(name, view);
  if (request === undefined) return NOTHING_TO_DO;
  const conditions = request.status?.conditions ?? [];
  const older = (time: string | undefined, limitMs: number) => view.nowMs - (parseTime(time) ?? view.nowMs) > limitMs;
  const past = conditions.some(({ type, lastUpdateTime }) =>
    type === 'Approved'
      ? older(lastUpdateTime, isIssued(request) ? HOUR_MS : 24 * HOUR_MS)
      : older(lastUpdateTime, HOUR_MS),
  );
  const pending = conditions.length === 0 && older(request.metadata.creationTimestamp, 24 * HOUR_MS);
  const [issued] = parseCertificates(decodeBase64(request.status?.certificate ?? '') ?? '');
  const expired = issued !== undefined && issued.notAfter < view.nowMs;
  if (!past && !pending && !expired) return NOTHING_TO_DO;
  const path = objectPath('certificatesigningrequests', request);
  return { writes: [{ request: { method: 'DELETE', path }, tolerate: [404] }] };
}
