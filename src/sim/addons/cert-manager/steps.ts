/** Decides the next steps of cert-manager's controller for an object. */

import type { HttpRequest } from '../../k8s/api/http.ts';
import type { KubeObject } from '../../k8s/api/types.ts';
import type { InformerSet } from '../../k8s/client/informer.ts';
import { decodeBase64, encodeBase64 } from '../../lib/base64.ts';
import {
  issue,
  newKeyId,
  parseCertificates,
  parseSigningRequest,
  privateKeyPem,
  signingRequestPem,
} from '../../lib/certificates/certificate.ts';
import { record } from '../../lib/fields.ts';
import { durationMs, formatTime, rfc1123 } from '../../lib/time/time.ts';
import { type CertificateSpec, changedFields, type IssuerRef, issuerName, type RequestSpec } from './specs.ts';
import { SHORTEST_DURATION_MS, unsimulatedAnnotations, unsimulatedFields } from './unsimulated.ts';

export type CertManagerCaches = InformerSet<
  'certificates' | 'clusterissuers' | 'ingresses' | 'issuers' | 'requests' | 'secrets'
>;

export interface ReconcileContext {
  readonly caches: CertManagerCaches;
  /** Private keys of certificates that are being issued, by `namespace/name`. */
  readonly keys: Map<string, string>;
  /** cert-manager's own namespace, in which ClusterIssuers look for their Secrets. */
  readonly namespace: string;
  readonly nowMs: number;
  random(): number;
}

export type IssuanceStep =
  | { readonly kind: 'write'; readonly request: HttpRequest }
  /** Reconcile again after a delay. */
  | { readonly kind: 'later'; readonly delayMs: number }
  | {
      readonly kind: 'event';
      readonly component: string;
      readonly about: KubeObject;
      readonly type: 'Normal' | 'Warning';
      readonly reason: string;
      readonly message: string;
    };

interface Condition {
  readonly type: string;
  readonly status: 'True' | 'False';
  readonly reason: string;
  readonly message: string;
}

const DEFAULT_DURATION_MS = 90 * 24 * 3_600_000;
const GROUP = '/apis/cert-manager.io/v1';

const specOf = <Spec>(object: KubeObject) => object['spec'] as Spec;
const statusOf = (object: KubeObject) => (object['status'] ?? {}) as { readonly conditions?: readonly (Condition & { readonly lastTransitionTime?: string; readonly observedGeneration?: number })[]; readonly certificate?: string; readonly ca?: string; readonly revision?: number; readonly renewalTime?: string }; // biome-ignore format: a type
const keyOf = ({ metadata }: KubeObject) => `${metadata.namespace ?? ''}/${metadata.name}`.replace(/^\//, '');
const isTrue = (object: KubeObject, type: string) => statusOf(object).conditions?.some((one) => one.type === type && one.status === 'True') === true; // biome-ignore format: one expression

export function nextSteps(kind: string, object: KubeObject, context: ReconcileContext): IssuanceStep[] {
  switch (kind) {
    case 'issuers':
    case 'clusterissuers':
      return issuerSteps(object, context);
    case 'certificates':
      return certificateSteps(object, context);
    case 'requests':
      return requestSteps(object, context);
    default:
      return ingressSteps(object, context);
  }
}

function event(
  component: string,
  about: KubeObject,
  reason: string,
  message: string,
  type: 'Normal' | 'Warning' = 'Normal',
): IssuanceStep {
  return { kind: 'event', component, about, type, reason, message };
}

/** Updates the status if conditions or other fields have changed. */
function statusSteps(
  resource: string,
  object: KubeObject,
  conditions: readonly Condition[],
  { nowMs }: ReconcileContext,
  more: object = {},
): IssuanceStep[] {
  const { namespace, name, generation } = object.metadata;
  const before = statusOf(object).conditions ?? [];
  const isSame = (one: Condition) => before.some((other) => other.type === one.type && other.status === one.status && other.reason === one.reason && other.message === one.message); // biome-ignore format: one expression
  if (conditions.every(isSame) && Object.keys(more).length === 0) return [];
  const changed = conditions.map((one) => {
    const previous = before.find(({ type, status }) => type === one.type && status === one.status);
    const lastTransitionTime = previous?.lastTransitionTime ?? formatTime(nowMs);
    return {
      ...one,
      lastTransitionTime,
      ...(resource !== 'certificaterequests' && { observedGeneration: generation ?? 1 }),
    };
  });
  const others = before.filter(({ type }) => !conditions.some((one) => one.type === type));
  const scope = namespace === undefined ? '' : `/namespaces/${namespace}`;
  const body = { status: { conditions: [...others, ...changed], ...more } };
  const path = `${GROUP}${scope}/${resource}/${name}/status`;
  return [{ kind: 'write', request: { method: 'PATCH', path, body, contentType: 'application/merge-patch+json' } }];
}

function issuerSteps(issuer: KubeObject, context: ReconcileContext): IssuanceStep[] {
  const { namespace } = issuer.metadata;
  const spec = specOf<{ readonly selfSigned?: object; readonly ca?: { readonly secretName: string } }>(issuer); // biome-ignore format: a type
  const resource = namespace === undefined ? 'clusterissuers' : 'issuers';
  const ready = (status: 'True' | 'False', reason: string, message: string): Condition[] => [{ type: 'Ready', status, reason, message }]; // biome-ignore format: one expression
  if (spec.selfSigned !== undefined) return statusSteps(resource, issuer, ready('True', 'IsReady', ''), context);
  if (spec.ca !== undefined) {
    const secret = context.caches.secrets.objects.get(`${namespace ?? context.namespace}/${spec.ca.secretName}`);
    const why = `Error getting keypair for CA issuer: secrets "${spec.ca.secretName}" not found`;
    const conditions = secret === undefined ? ready('False', 'ErrGetKeyPair', why) : ready('True', 'KeyPairVerified', 'Signing CA verified'); // biome-ignore format: one expression
    return statusSteps(resource, issuer, conditions, context);
  }
  const why = `not simulated: issuers of the type ${Object.keys(record(issuer, 'spec')).join(', ')}; only selfSigned and ca`;
  return statusSteps(resource, issuer, ready('False', 'NotSimulated', why), context);
}

function issuerOf(
  { caches }: ReconcileContext,
  namespace: string,
  { kind = 'Issuer', name }: IssuerRef,
): KubeObject | undefined {
  return kind === 'ClusterIssuer'
    ? caches.clusterissuers.objects.get(name)
    : caches.issuers.objects.get(`${namespace}/${name}`);
}

const decoded = (secret: KubeObject | undefined, key: string) => decodeBase64(((secret?.['data'] ?? {}) as Record<string, string>)[key] ?? '') ?? ''; // biome-ignore format: one expression

const namesOf = ({ dnsNames = [], ipAddresses = [] }: CertificateSpec) => [...dnsNames, ...ipAddresses];

/** The request from which the Secret has its certificate. The status counts it only a moment later. */
function currentRequest(
  certificate: KubeObject,
  secret: KubeObject | undefined,
  { caches }: ReconcileContext,
): KubeObject | undefined {
  const next = nextRevision(certificate);
  return [next, next - 1]
    .map((revision) => caches.requests.objects.get(`${keyOf(certificate)}-${revision}`))
    .find((request) => request && decodeBase64(statusOf(request).certificate ?? '') === decoded(secret, 'tls.crt'));
}

/** Why a certificate must be issued; undefined if its Secret contains a valid one. */
function issuingReason(
  spec: CertificateSpec,
  secret: KubeObject | undefined,
  request: KubeObject | undefined,
  nowMs: number,
): readonly [string, string] | undefined {
  if (secret === undefined) return ['DoesNotExist', 'Issuing certificate as Secret does not exist'];
  const [certificate] = parseCertificates(decoded(secret, 'tls.crt'));
  if (certificate === undefined) return ['MissingData', 'Issuing certificate as Secret does not contain a certificate'];
  const { 'cert-manager.io/issuer-name': name, 'cert-manager.io/issuer-kind': kind } =
    secret.metadata.annotations ?? {};
  const earlier = issuerName(name === undefined ? spec.issuerRef : { name, kind: kind || 'Issuer' });
  if (earlier !== issuerName(spec.issuerRef))
    return ['IncorrectIssuer', `Issuing certificate as Secret was previously issued by "${earlier}"`];
  const changed = request === undefined ? [] : changedFields(specOf<RequestSpec>(request), spec);
  if (changed.length > 0)
    return ['RequestChanged', `Fields on existing CertificateRequest resource not up to date: [${changed.join(' ')}]`];
  if (request === undefined && namesOf(spec).join() !== certificate.sans.join()) return ['SecretMismatch', 'Existing issued Secret is not up to date for spec: [spec.dnsNames]']; // biome-ignore format: a message
  const renewal = renewalMs(certificate, spec);
  if (nowMs >= renewal) return ['Renewing', `Renewing certificate as renewal was scheduled at ${formatTime(renewal)}`]; // biome-ignore format: a message
  return undefined;
}

/** By default, after two thirds of the certificate's lifetime. @source cert-manager/cert-manager pkg/util/pki/renewaltime.go */
function renewalMs(
  { notBefore, notAfter }: { readonly notBefore: number; readonly notAfter: number },
  { renewBefore = '', renewBeforePercentage: percentage = 0 }: CertificateSpec,
): number {
  const lifetimeMs = notAfter - notBefore;
  const givenMs = durationMs(String(renewBefore)) ?? 0;
  const share = percentage > 0 && percentage < 100 ? percentage / 100 : 1 / 3;
  const renewal = notAfter - (givenMs > 0 && givenMs < lifetimeMs ? givenMs : Math.round(lifetimeMs * share));
  // At least a second, so that a new certificate is not due at once.
  return Math.max(renewal - (renewal % 1_000), notBefore + 1_000);
}

function notSimulatedEvents(object: KubeObject, names: readonly string[]): IssuanceStep[] {
  const message = `not simulated: ${names.join(', ')}`;
  return names.length === 0 ? [] : [event('certificates-trigger', object, 'NotSimulated', message, 'Warning')];
}

function certificateSteps(certificate: KubeObject, context: ReconcileContext): IssuanceStep[] {
  const { caches, nowMs } = context;
  const { namespace = '', name } = certificate.metadata;
  const spec = specOf<CertificateSpec>(certificate);
  const secret = caches.secrets.objects.get(`${namespace}/${spec.secretName}`);
  const why = issuingReason(spec, secret, currentRequest(certificate, secret, context), nowMs);
  if (why === undefined) return readySteps(certificate, secret, context);
  const [reason, message] = why;
  const request = caches.requests.objects.get(`${namespace}/${name}-${nextRevision(certificate)}`);
  if (request === undefined) {
    const issuing: Condition = { type: 'Issuing', status: 'True', reason, message };
    // During a renewal, the old certificate stays Ready.
    const conditions = reason === 'Renewing' ? [issuing] : [issuing, { ...issuing, type: 'Ready', status: 'False' } as const]; // biome-ignore format: one list
    return [
      ...notSimulatedEvents(certificate, unsimulatedFields(certificate)),
      event('certificates-trigger', certificate, 'Issuing', message),
      event(
        'certificates-key-manager',
        certificate,
        'Generated',
        `Stored new private key in temporary Secret resource "${name}-${newKeyId(context.random).slice(0, 5)}"`,
      ),
      event(
        'certificates-request-manager',
        certificate,
        'Requested',
        `Created new CertificateRequest resource "${name}-${nextRevision(certificate)}"`,
      ),
      ...statusSteps('certificates', certificate, conditions, context),
      { kind: 'write', request: newRequest(certificate, context) },
    ];
  }
  if (changedFields(specOf<RequestSpec>(request), spec).length > 0) {
    const path = `${GROUP}/namespaces/${namespace}/certificaterequests/${request.metadata.name}`;
    return [{ kind: 'write', request: { method: 'DELETE', path } }];
  }
  if (isTrue(request, 'Ready')) return storeCertificate(certificate, request, secret, context);
  return reason === 'Renewing' ? expirySteps(certificate, secret, context) : [];
}

/** A certificate whose renewal is stuck is Ready until it expires. */
function expirySteps(
  certificate: KubeObject,
  secret: KubeObject | undefined,
  context: ReconcileContext,
): IssuanceStep[] {
  const [issued] = parseCertificates(decoded(secret, 'tls.crt'));
  if (issued === undefined) return [];
  if (context.nowMs < issued.notAfter) return [{ kind: 'later', delayMs: issued.notAfter - context.nowMs }];
  const message = `Certificate expired on ${rfc1123(issued.notAfter, 'UTC')}`;
  return statusSteps(
    'certificates',
    certificate,
    [{ type: 'Ready', status: 'False', reason: 'Expired', message }],
    context,
  );
}

/** Updates the status of a certificate whose Secret is valid. */
function readySteps(
  certificate: KubeObject,
  secret: KubeObject | undefined,
  context: ReconcileContext,
): IssuanceStep[] {
  const [issued] = parseCertificates(decoded(secret, 'tls.crt'));
  if (issued === undefined) return [];
  const renewal = renewalMs(issued, specOf<CertificateSpec>(certificate));
  const later: IssuanceStep = { kind: 'later', delayMs: renewal - context.nowMs };
  const isIssuing = isTrue(certificate, 'Issuing');
  const isReported = statusOf(certificate).renewalTime === formatTime(renewal);
  const { conditions = [] } = statusOf(certificate);
  const isEdited =
    conditions.find(({ type }) => type === 'Ready')?.observedGeneration !== certificate.metadata.generation;
  const template = templateSteps(certificate, secret, isEdited);
  if (isTrue(certificate, 'Ready') && !isIssuing && isReported && !isEdited) return [...template, later];
  const ready: Condition = { type: 'Ready', status: 'True', reason: 'Ready', message: 'Certificate is up to date and has not expired' }; // biome-ignore format: one object
  const status = {
    notBefore: formatTime(issued.notBefore),
    notAfter: formatTime(issued.notAfter),
    renewalTime: formatTime(renewal),
    ...(isIssuing && { revision: nextRevision(certificate) }),
  };
  return [
    ...notSimulatedEvents(certificate, isEdited && !isIssuing ? unsimulatedFields(certificate) : []),
    ...template,
    ...statusSteps('certificates', withoutIssuing(certificate), [ready], context, status),
    later,
  ];
}

/** Server-side apply also removes the labels and annotations that the template no longer has. */
function templateSteps(certificate: KubeObject, secret: KubeObject | undefined, isEdited: boolean): IssuanceStep[] {
  const { secretName: name, secretTemplate = {} } = specOf<CertificateSpec>(certificate);
  const lacks = (field: 'labels' | 'annotations') =>
    Object.entries(secretTemplate[field] ?? {}).some(([key, value]) => secret?.metadata[field]?.[key] !== value);
  if (!isEdited && !lacks('labels') && !lacks('annotations')) return [];
  const { labels, annotations } = secretTemplate;
  const request: HttpRequest = {
    method: 'PATCH',
    path: `/api/v1/namespaces/${certificate.metadata.namespace}/secrets/${name}`,
    query: { fieldManager: 'cert-manager-certificates-issuing', force: 'true' },
    contentType: 'application/apply-patch+yaml',
    body: { apiVersion: 'v1', kind: 'Secret', metadata: { name, uid: secret?.metadata.uid, labels, annotations } },
  };
  return [{ kind: 'write', request }];
}

function withoutIssuing(certificate: KubeObject): KubeObject {
  const status = statusOf(certificate);
  return {
    ...certificate,
    status: { ...status, conditions: status.conditions?.filter(({ type }) => type !== 'Issuing') },
  };
}

/** Number of the next issuance, counted in the status. */
function nextRevision(certificate: KubeObject): number {
  return (statusOf(certificate).revision ?? 0) + 1;
}

function newRequest(certificate: KubeObject, { keys, random, namespace: own }: ReconcileContext): HttpRequest {
  const { namespace = '', name, uid } = certificate.metadata;
  const {
    issuerRef,
    commonName = '',
    dnsNames = [],
    ipAddresses = [],
    isCA,
    duration,
    subject,
    usages,
  } = specOf<CertificateSpec>(certificate);
  const keyId = newKeyId(random);
  keys.set(keyOf(certificate), keyId);
  const csr = signingRequestPem({
    subject: { cn: commonName, o: subject?.organizations ?? [] },
    sans: [...dnsNames, ...ipAddresses],
    keyId,
  });
  const owner = {
    apiVersion: 'cert-manager.io/v1',
    kind: 'Certificate',
    name,
    uid,
    controller: true,
    blockOwnerDeletion: true,
  };
  const revision = nextRevision(certificate);
  const annotations = {
    'cert-manager.io/certificate-name': name,
    'cert-manager.io/certificate-revision': String(revision),
  };
  return {
    method: 'POST',
    path: `${GROUP}/namespaces/${namespace}/certificaterequests`,
    body: {
      apiVersion: 'cert-manager.io/v1',
      kind: 'CertificateRequest',
      metadata: { name: `${name}-${revision}`, namespace, annotations, ownerReferences: [owner] },
      spec: {
        request: encodeBase64(csr),
        issuerRef,
        username: `system:serviceaccount:${own}:cert-manager`,
        ...(isCA === true && { isCA }),
        ...(duration && { duration }),
        ...(usages && { usages }),
      },
    },
  };
}

function storeCertificate(
  certificate: KubeObject,
  request: KubeObject,
  secret: KubeObject | undefined,
  { keys }: ReconcileContext,
): IssuanceStep[] {
  const { namespace = '', name } = certificate.metadata;
  const { secretName, issuerRef, dnsNames = [] } = specOf<CertificateSpec>(certificate);
  const { certificate: pem = '', ca = '' } = statusOf(request);
  const keyId = keys.get(keyOf(certificate));
  // The private key is only in memory, so a request whose key was lost in a restart is deleted.
  if (keyId === undefined) return [{ kind: 'write', request: { method: 'DELETE', path: `${GROUP}/namespaces/${namespace}/certificaterequests/${request.metadata.name}` } }]; // biome-ignore format: one list
  const annotations = {
    'cert-manager.io/alt-names': dnsNames.join(','),
    'cert-manager.io/certificate-name': name,
    'cert-manager.io/issuer-kind': issuerRef.kind ?? 'Issuer',
    'cert-manager.io/issuer-name': issuerRef.name,
  };
  const data = { 'ca.crt': ca, 'tls.crt': pem, 'tls.key': encodeBase64(privateKeyPem(keyId)) };
  const labels = { 'controller.cert-manager.io/fao': 'true' };
  const path = `/api/v1/namespaces/${namespace}/secrets`;
  const body = { apiVersion: 'v1', kind: 'Secret', metadata: { name: secretName, namespace, annotations, labels }, type: 'kubernetes.io/tls', data }; // biome-ignore format: one object
  const write: HttpRequest =
    secret === undefined
      ? { method: 'POST', path, body }
      : { method: 'PATCH', path: `${path}/${secretName}`, body: { metadata: { annotations, labels }, data }, contentType: 'application/merge-patch+json' }; // biome-ignore format: one object
  return [
    { kind: 'write', request: write },
    event('certificates-issuing', certificate, 'Issuing', 'The certificate has been successfully issued'),
  ];
}

function requestSteps(request: KubeObject, context: ReconcileContext): IssuanceStep[] {
  if (isTrue(request, 'Ready')) return [];
  const { namespace = '' } = request.metadata;
  const { issuerRef } = specOf<RequestSpec>(request);
  const kind = issuerRef.kind ?? 'Issuer';
  const approved: Condition = { type: 'Approved', status: 'True', reason: 'cert-manager.io', message: 'Certificate request has been approved by cert-manager.io' }; // biome-ignore format: one object
  const pending = (message: string): Condition[] => [approved, { type: 'Ready', status: 'False', reason: 'Pending', message }]; // biome-ignore format: one list
  const issuer = issuerOf(context, namespace, issuerRef);
  if (issuer === undefined) {
    const text = `Referenced "${kind}" not found: ${kind.toLowerCase()}.cert-manager.io "${issuerRef.name}" not found`;
    const steps = statusSteps('certificaterequests', request, pending(text), context);
    return steps.length === 0
      ? []
      : [...steps, event('certificaterequests-issuer-selfsigned', request, 'IssuerNotFound', text)];
  }
  if (!isTrue(issuer, 'Ready')) return statusSteps('certificaterequests', request, pending('Referenced issuer does not have a Ready status condition'), context); // biome-ignore format: one line
  const signed = sign(request, issuer, context);
  if (signed === undefined) return [];
  const ready: Condition = { type: 'Ready', status: 'True', reason: 'Issued', message: 'Certificate fetched from issuer successfully' }; // biome-ignore format: one object
  return [
    ...statusSteps('certificaterequests', request, [approved, ready], context, signed),
    event('certificaterequests-issuer-ca', request, 'CertificateIssued', ready.message),
  ];
}

function sign(
  request: KubeObject,
  issuer: KubeObject,
  { caches, nowMs, namespace: own }: ReconcileContext,
): { certificate: string; ca: string } | undefined {
  const { request: text, isCA = false, duration = '', usages = [] } = specOf<RequestSpec>(request);
  const csr = parseSigningRequest(decodeBase64(text) ?? '');
  if (csr === undefined) return undefined;
  const lifetimeMs = Math.max(durationMs(String(duration)) ?? DEFAULT_DURATION_MS, SHORTEST_DURATION_MS);
  // A certificate that names neither use is good for both.
  const both = ['server auth', 'client auth'] as const;
  const named = both.filter((usage) => usages.includes(usage));
  const notBefore = nowMs - (nowMs % 1_000);
  const wanted = { subject: csr.subject, keyId: csr.keyId, notBefore, notAfter: notBefore + lifetimeMs, sans: csr.sans, isCa: isCA, usages: named.length > 0 ? named : both }; // biome-ignore format: one object
  const { ca } = specOf<{ readonly ca?: { readonly secretName: string } }>(issuer);
  if (ca === undefined) {
    const own = encodeBase64(issue('self', wanted));
    return { certificate: own, ca: own };
  }
  const secret = caches.secrets.objects.get(`${issuer.metadata.namespace ?? own}/${ca.secretName}`);
  const authority = { certificate: decoded(secret, 'tls.crt'), key: decoded(secret, 'tls.key') };
  return { certificate: encodeBase64(issue(authority, wanted)), ca: encodeBase64(authority.certificate) };
}

/** An annotated Ingress gets a Certificate for each of its TLS Secrets. */
function ingressSteps(ingress: KubeObject, { caches }: ReconcileContext): IssuanceStep[] {
  const { namespace = '', name, uid, annotations = {} } = ingress.metadata;
  const cluster = annotations['cert-manager.io/cluster-issuer'];
  const issuer = cluster ?? annotations['cert-manager.io/issuer'];
  if (issuer === undefined) return [];
  const { tls = [] } = specOf<{ readonly tls?: readonly { readonly hosts?: readonly string[]; readonly secretName?: string }[] }>(ingress); // biome-ignore format: a type
  const issuerRef = {
    name: issuer,
    kind: cluster === undefined ? 'Issuer' : 'ClusterIssuer',
    group: 'cert-manager.io',
  };
  const owner = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    name,
    uid,
    controller: true,
    blockOwnerDeletion: true,
  };
  const steps = tls.flatMap(({ hosts = [], secretName = '' }, index): IssuanceStep[] => {
    if (secretName === '') return [];
    const existing = caches.certificates.objects.get(`${namespace}/${secretName}`);
    // Of several entries with one Secret, the first decides.
    if (tls.findIndex((entry) => entry.secretName === secretName) < index) return [];
    if (existing !== undefined) return followIngress(existing, ingress, { dnsNames: hosts, issuerRef });
    const body = {
      apiVersion: 'cert-manager.io/v1',
      kind: 'Certificate',
      metadata: { name: secretName, namespace, ownerReferences: [owner] },
      spec: { secretName, dnsNames: hosts, issuerRef, usages: ['digital signature', 'key encipherment'] },
    };
    return [
      { kind: 'write', request: { method: 'POST', path: `${GROUP}/namespaces/${namespace}/certificates`, body } },
      event('ingress-shim', ingress, 'CreateCertificate', `Successfully created Certificate "${secretName}"`),
    ];
  });
  return [...notSimulatedEvents(ingress, unsimulatedAnnotations(ingress)), ...steps];
}

/** The Certificate of an Ingress follows its hosts and its issuer. */
function followIngress(
  certificate: KubeObject,
  ingress: KubeObject,
  spec: Required<Pick<CertificateSpec, 'dnsNames' | 'issuerRef'>>,
): IssuanceStep[] {
  const { namespace, name, ownerReferences = [] } = certificate.metadata;
  const { dnsNames = [], issuerRef } = specOf<CertificateSpec>(certificate);
  const isSame = dnsNames.join() === spec.dnsNames.join() && issuerName(issuerRef) === issuerName(spec.issuerRef);
  if (isSame || !ownerReferences.some(({ uid }) => uid === ingress.metadata.uid)) return [];
  const path = `${GROUP}/namespaces/${namespace}/certificates/${name}`;
  return [
    { kind: 'write', request: { method: 'PATCH', path, body: { spec }, contentType: 'application/merge-patch+json' } },
    event('ingress-shim', ingress, 'UpdateCertificate', `Successfully updated Certificate "${name}"`),
  ];
}
