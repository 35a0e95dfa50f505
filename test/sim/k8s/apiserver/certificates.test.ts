/** ClusterTrustBundles, PodCertificateRequests and the volumes that use them. */
import { describe, expect, it } from 'vitest';
import type { PodCertificateRequest } from '../../../../src/sim/k8s/api/types.ts';
import { bytesToBase64 } from '../../../../src/sim/lib/base64.ts';
import { newKey } from '../../../../src/sim/lib/certificates/new-key.ts';
import { formatTime, parseTime } from '../../../../src/sim/lib/time/time.ts';
import { answered, authority, issuedStatus } from '../../../support/pod-certificates.ts';
import { access, CORE, create, DRY, pod, verdict, worldWith } from './requests.ts';

const BUNDLES = '/apis/certificates.k8s.io/v1/clustertrustbundles';
const REQUESTS = '/apis/certificates.k8s.io/v1/namespaces/default/podcertificaterequests';
const RBAC = '/apis/rbac.authorization.k8s.io/v1';
const world = worldWith();
const ca = authority('ca');
const projecting = (name: string, sources: readonly object[], more = {}) =>
  pod(name, { volumes: [{ name: 'v', projected: { sources } }], ...more });

/** Sends a request in the name of a user, who is in the group of nodes if it is one. */
function as(name: string, method: 'POST' | 'PATCH', path: string, body: object): string {
  const groups = name.startsWith('system:node:') ? ['system:nodes'] : [];
  const contentType = method === 'PATCH' ? 'application/merge-patch+json' : undefined;
  return verdict(world.ask({ method, path, body, contentType, query: DRY, impersonate: { user: name, groups } }));
}

const apiGroups = ['certificates.k8s.io'];
const rules = [
  { apiGroups, resources: ['clustertrustbundles', 'podcertificaterequests/status'], verbs: ['*'] },
  { apiGroups, resources: ['signers'], resourceNames: ['own.io/*'], verbs: ['attest', 'sign'] },
];
create(world, `${RBAC}/clusterroles`, { metadata: { name: 'signer' }, rules });
create(world, `${RBAC}/clusterrolebindings`, {
  metadata: { name: 'signer' },
  roleRef: { kind: 'ClusterRole', name: 'signer' },
  subjects: [{ kind: 'User', name: 'jane' }],
});

// biome-ignore format: one line for each case
it.each([
  ['a', { trustBundle: ca }, 'ok'],
  ['own.io:s:a', { signerName: 'own.io/s', trustBundle: ca }, 'ok'],
  ['x.io:s:a', { signerName: 'x.io/s', trustBundle: ca }, '403 user not permitted to attest for signerName "x.io/s"'],
  ['a', { signerName: 'own.io/s', trustBundle: ca }, 'must be named with prefix own.io:s:'],
  ['a:b', { trustBundle: ca }, 'without signer name must not have ":" in its name'],
  ['a', {}, 'at least one trust anchor must be provided'],
  ['a', { trustBundle: ca + ca }, 'duplicate trust anchor (indices [0 1])'],
  ['a', { trustBundle: ca + authority('leaf', false) }, 'entry 1 does not have the CA bit set'],
])('the ClusterTrustBundle %s, case %#', (name, spec, expected) => {
  expect(as('jane', 'POST', BUNDLES, { metadata: { name }, spec })).toContain(expected);
});

const certificate = { signerName: 'x.io/s', keyType: 'ED25519', keyPath: 'key' };

// biome-ignore format: one line for each case
it.each([
  [{ clusterTrustBundle: { name: 'x.io:s:a', path: 'ca' } }, 'ok'],
  [{ clusterTrustBundle: { path: 'ca' } }, 'either name or signerName must be specified'],
  [{ clusterTrustBundle: { name: 'a', signerName: 'x.io/s', path: 'ca' } }, 'only one of name and signerName may be used'],
  [{ clusterTrustBundle: { name: 'a', labelSelector: {}, path: 'ca' } }, 'labelSelector must be unset if name is specified'],
  [{ clusterTrustBundle: { name: 'a', path: '../ca' } }, "must not contain '..'"],
  [{ podCertificate: certificate }, 'ok'],
  [{ podCertificate: { ...certificate, keyType: 'RSA2048' } }, 'Unsupported value: "RSA2048"'],
  [{ podCertificate: { ...certificate, maxExpirationSeconds: 3_599 } }, 'must be >= 3600'],
  [{ podCertificate: { ...certificate, maxExpirationSeconds: 7_862_401 } }, 'must be <= 7862400'],
  [{ podCertificate: { ...certificate, signerName: 'kubernetes.io/s', maxExpirationSeconds: 86_401 } }, 'must be <= 86400'],
  [{ podCertificate: { ...certificate, certificateChainPath: 'key' } }, 'conflicting duplicate paths'],
  [{ podCertificate: { ...certificate, keyPath: '' } }, 'specify at least one of'],
  [{ podCertificate: { ...certificate, userAnnotations: { a: 'b' } } }, 'must be a domain-prefixed key'],
])('a pod with the projected source %j: %s', (source, expected) => {
  expect(verdict(world.post(`${CORE}/pods`, projecting('p', [source]), DRY))).toContain(expected);
});

describe('a PodCertificateRequest', () => {
  const node = create(world, '/api/v1/nodes', { metadata: { name: 'a' } });
  const web = create(world, `${CORE}/pods`, projecting('web', [{ podCertificate: certificate }], { nodeName: 'a' }));
  const account = create(world, `${CORE}/serviceaccounts`, { metadata: { name: 'other' } });
  const stub = newKey('ED25519', 'seed').request;
  const spec = {
    signerName: 'x.io/s',
    podName: 'web',
    podUID: web.metadata.uid,
    serviceAccountName: 'default',
    serviceAccountUID: (world.get(`${CORE}/serviceaccounts/default`).body as typeof account).metadata.uid,
    nodeName: 'a',
    nodeUID: node.metadata.uid,
    stubPKCS10Request: bytesToBase64(stub),
  };

  // biome-ignore format: one line for each case
  it.each([
    [{}, 'ok'],
    [{ nodeName: 'b' }, '403 PodCertificateRequest.Spec.NodeName="b", which is not the requesting node "a"'],
    [{ nodeUID: 'old' }, 'inconsistent with the running node'],
    [{ podName: 'none' }, '500 while retrieving pod "default/none"'],
    [{ podUID: 'old' }, 'which differs from running pod'],
    [{ serviceAccountName: 'other' }, 'that differs from running pod ("default")'],
    [{ serviceAccountUID: 'old' }, 'which differs from the running service account'],
    [{ signerName: 'y.io/s' }, '403 pod "default/web" does not mount a podCertificate projected volume for signer "y.io/s"'],
    [{ maxExpirationSeconds: 5 }, 'must be in the range [3600, 7862400]'],
    [{ stubPKCS10Request: 'YWJj' }, 'must be a valid PKCS#10 CSR'],
    [{ stubPKCS10Request: bytesToBase64(stub.with(-2, stub.at(-2)! ^ 1)) }, 'invalid signature'],
  ])('of a kubelet, case %#', (change, expected) => {
    const body = { metadata: { name: 'r' }, spec: { ...spec, ...change } };
    expect(as('system:node:a', 'POST', REQUESTS, body)).toContain(expected);
  });

  const stored = (name: string, signerName: string, status?: object) =>
    create(world, REQUESTS, { metadata: { name }, spec: { ...spec, signerName } }, status) as PodCertificateRequest;
  const request = stored('own', 'own.io/s');
  stored('foreign', 'x.io/s');
  stored('denied', 'own.io/s', answered('Denied'));
  const nowMs = parseTime(request.metadata.creationTimestamp) ?? 0;
  const issued = issuedStatus(request, nowMs);

  // biome-ignore format: one line for each case
  it.each([
    ['own', issued, 'ok'],
    ['own', answered('Failed'), 'ok'],
    ['foreign', issued, 'User "jane" is not permitted to "sign" for signer "x.io/s"'],
    ['denied', issued, 'immutable after PodCertificateRequest is issued, denied, or failed'],
    ['own', answered('Denied', 'False'), 'Unsupported value: "False"'],
    ['own', { ...issued, conditions: [] }, 'status is immutable unless transitioning'],
    ['own', { ...issued, ...answered('Denied') }, 'non-condition status fields must be empty'],
    ['own', { ...issued, certificateChain: ca }, 'was not issued to the requested public key'],
    ['own', { ...issued, notAfter: issued.notBefore }, 'must be set to the NotAfter time'],
    ['own', { ...issued, beginRefreshAt: formatTime(nowMs + 599_000) }, 'at least 10 minutes after status.notBefore'],
    ['own', issuedStatus(request, nowMs - 400_000), 'within 5 minutes'],
    ['own', issuedStatus(request, nowMs, 3_599), 'lifetime must be >= 1 hour'],
    ['own', issuedStatus(request, nowMs, 86_401), 'lifetime must be <= spec.maxExpirationSeconds (86400)'],
  ])('gets an answer, case %#', (name, status, expected) => {
    expect(as('jane', 'PATCH', `${REQUESTS}/${name}/status`, { status })).toContain(expected);
  });

  it.each([
    ['a', 'get podcertificaterequests.certificates.k8s.io default/own', 'yes'],
    ['b', 'get podcertificaterequests.certificates.k8s.io default/own', 'no relationship found'],
    ['a', 'list podcertificaterequests.certificates.k8s.io', 'with nodeName field selector'],
    ['a', 'patch podcertificaterequests.certificates.k8s.io/status default/own', 'may not access the status'],
    ['a', 'delete podcertificaterequests.certificates.k8s.io default/own', 'nodes may not delete'],
    ['a', 'list clustertrustbundles.certificates.k8s.io', 'yes'],
  ])('may the node %s %s? %s', (name, question, expected) => {
    expect(access(world, `system:node:${name}/system:nodes`, question)).toContain(expected);
  });
});
