/** What every create, update and delete checks, whatever the kind. */
import { describe, expect, it } from 'vitest';
import type { HttpRequest } from '../../../../src/sim/k8s/api/http.ts';
import { signingRequestPem } from '../../../../src/sim/lib/certificates/certificate.ts';
import { CONTAINER, CORE, create, DRY, objectOf, pod, verdict, worldWith } from './requests.ts';

const world = worldWith(['--allow-privileged=false', '--enable-admission-plugins=DenyServiceExternalIPs']);
const MAPS = `${CORE}/configmaps`;
const KEPT = `${MAPS}/kept`;
const kept = create(world, MAPS, { metadata: { name: 'kept' } }).metadata;
const named = (name: string, metadata: object = {}) => ({ metadata: { name, ...metadata } });
const merge = { method: 'PATCH', contentType: 'application/merge-patch+json', body: {} } as const;
const apply = { method: 'PATCH', contentType: 'application/apply-patch+yaml', query: { fieldManager: 'm' } } as const;
const MAP = { apiVersion: 'v1', kind: 'ConfigMap' };

it.each<[string, Partial<HttpRequest>, RegExp]>([
  ['a create for another namespace', { body: named('a', { namespace: 'other' }) }, /^400 the namespace of the provided object does not match/],
  ['a create without a body', { body: undefined }, /^400 the object provided is unrecognized \(must be of type ConfigMap\)/],
  ['a create with two slashes in apiVersion', { body: { apiVersion: 'a/b/c' } }, /^400 .*unexpected GroupVersion string: a\/b\/c/],
  ['a create without a namespace', { path: '/api/v1/configmaps' }, /^405 /],
  ['a create of a node in a namespace', { path: `${CORE}/nodes` }, /^404 /],
  ['a create of an unknown resource', { path: `${CORE}/lamps` }, /^404 /],
  ['a create with a manager of 128 characters', { query: { fieldManager: 'm'.repeat(128) } }, /^ok$/],
  ['a create with a manager of 129 characters', { query: { fieldManager: 'm'.repeat(129) } }, /^422 fieldManager: Too long/],
  ['a create with a line break in the manager', { query: { fieldManager: 'a\n' } }, /^422 .*invalid character U\+000A \(at position 1\)/],
  ['a create with a wrong timeout', { query: { timeout: 'soon' } }, /^400 invalid timeout specified in the request URL/],
  ['a create with the timeout 0', { query: { timeout: '0s' } }, /^ok$/],
  ['a create of more than 3 MiB', { body: { ...named('a'), data: { k: 'x'.repeat(3 * 1024 * 1024) } } }, /^413 .*limit is 3145728$/],
  ['an update for another namespace', { method: 'PUT', path: KEPT, body: named('kept', { namespace: 'other' }) }, /^400 the namespace/],
  ['an update with the version 0', { method: 'PUT', path: KEPT, body: named('kept', { resourceVersion: '0' }) }, /^ok$/],
  ['an update with a version that is no number', { method: 'PUT', path: KEPT, body: named('kept', { resourceVersion: 'x' }) }, /strconv.ParseUint: parsing "x"/],
  ['a patch with force', { ...merge, path: KEPT, query: { force: 'true' } }, /^422 force: Forbidden: may not be specified for non-apply patch$/],
  ['a patch of the kind', { ...merge, path: KEPT, body: { kind: 'Lamp' } }, /^422 /],
  ['an apply of a list', { ...apply, path: KEPT, body: [] }, /^400 .*cannot unmarshal array into/],
  ['an apply of another kind', { ...apply, path: KEPT, body: { ...MAP, kind: 'Secret' } }, /^400 invalid object type: \/v1, Kind=Secret$/],
  ['an apply of another version', { ...apply, path: KEPT, body: { ...MAP, apiVersion: 'v2' } }, /^400 /],
  ['an apply with the UID of a deleted object', { ...apply, path: `${MAPS}/a`, body: { ...MAP, ...named('a', { uid: 'u' }) } }, /^409 .*uid mismatch/],
  ['a delete with the right preconditions', { method: 'DELETE', path: KEPT, body: { dryRun: ['All'], preconditions: { uid: kept.uid, resourceVersion: kept.resourceVersion } } }, /^ok$/],
  ['a delete of an old version', { method: 'DELETE', path: KEPT, body: { preconditions: { resourceVersion: '1' } } }, /^409 .*the ResourceVersion in the precondition \(1\)/],
  ['a delete with two policies', { method: 'DELETE', path: KEPT, body: { propagationPolicy: 'Orphan', orphanDependents: true } }, /^422 .*cannot be both set$/],
  ['a delete of a name with a percent sign', { method: 'DELETE', path: `${MAPS}/a%25b`, body: undefined }, /^400 .*may not contain '%'/],
  ['a delete of one page', { method: 'DELETE', body: undefined, query: { limit: '1' } }, /not simulated/],
])('%s', (_what, request, expected) => {
  expect(verdict(world.ask({ method: 'POST', path: MAPS, body: named('a'), ...request, query: { ...DRY, ...request.query } }))).toMatch(expected);
}); // biome-ignore format: a table

it('an update that creates the object also needs the permission to create', () => {
  const rbac = '/apis/rbac.authorization.k8s.io/v1/namespaces/default';
  create(world, `${rbac}/roles`, {
    ...named('r'),
    rules: [{ verbs: ['patch'], apiGroups: [''], resources: ['configmaps'] }],
  });
  create(world, `${rbac}/rolebindings`, {
    ...named('r'),
    roleRef: { kind: 'Role', name: 'r' },
    subjects: [{ kind: 'User', name: 'jane' }],
  });
  const applied = (name: string) =>
    verdict(world.ask({ ...apply, path: `${MAPS}/${name}`, body: { ...MAP, ...named(name) } }, 'jane'));
  expect([applied('kept'), applied('new')]).toEqual([
    'ok',
    expect.stringContaining('403 User "jane" cannot create resource "configmaps"'),
  ]);
});

it('repeated owner references are dropped with a warning, but only exact copies', () => {
  const [a, b] = ['a', 'b'].map((name) => ({ ...MAP, name, uid: name }));
  const owned = (...ownerReferences: unknown[]) => world.post(MAPS, named('owned', { ownerReferences }), DRY);
  expect(objectOf(owned(a, b, a)).metadata.ownerReferences).toEqual([a, b]);
  expect(owned(a, b, a).warnings).toEqual([expect.stringMatching(/contains duplicate entries; .* observed: a$/)]);
  expect(owned(a, { ...b, uid: 'a' }).warnings).toBeUndefined();
});

it('unknown and repeated fields are reported in the order of the text, unless the client wants them ignored', () => {
  const body = {
    first: 1,
    metadata: { name: 'a', ownerReferences: [{ ...MAP, name: 'o', uid: 'u', inner: 1 }] },
    data: {},
    last: 1,
  };
  const request = {
    method: 'POST',
    path: MAPS,
    body,
    complaints: ['duplicate field "data"'],
    fieldsBefore: [10],
  } as const;
  expect(world.ask({ ...request, query: DRY }).warnings).toEqual([
    'unknown field "first"',
    'unknown field "metadata.ownerReferences[0].inner"',
    'duplicate field "data"',
    'unknown field "last"',
  ]);
  expect(world.ask({ ...request, query: { ...DRY, fieldValidation: 'Ignore' } }).warnings).toBeUndefined();
});

it.each([
  ['kubectl/v1.36', 'kubectl'],
  ['curl', 'curl'],
])('the manager of a write by %s is %s', (userAgent, manager) => {
  const { metadata } = objectOf(
    world.ask({ method: 'POST', path: MAPS, query: DRY, body: { ...named('a'), data: { k: 'v' } }, userAgent }),
  );
  expect(metadata.managedFields).toMatchObject([{ manager }]);
});

describe('a delete', () => {
  const HOLD = 'example.com/hold';
  let made = 0;

  it.each<[string[], Record<string, string>, string[]]>([
    [[], { propagationPolicy: 'Foreground' }, ['foregroundDeletion']],
    [[], { orphanDependents: 'true' }, ['orphan']],
    [['orphan'], {}, ['orphan']],
    [['orphan'], { propagationPolicy: 'Foreground' }, ['foregroundDeletion']],
    [['foregroundDeletion'], { propagationPolicy: 'Orphan' }, ['orphan']],
    [['foregroundDeletion'], { propagationPolicy: 'Background' }, []],
  ])('of an object with the finalizers %j and the options %j leaves %j', (before, query, after) => {
    const name = `held-${made++}`;
    create(world, `${CORE}/pods`, pod(name, {}, { finalizers: [HOLD, ...before] }));
    expect(objectOf(world.ask({ method: 'DELETE', path: `${CORE}/pods/${name}`, query })).metadata.finalizers).toEqual([
      HOLD,
      ...after,
    ]);
  });

  it('can shorten the grace period, counted from the first delete, but not extend it', () => {
    create(world, `${CORE}/pods`, pod('slow', { nodeName: 'a' }));
    const deleted = (gracePeriodSeconds: number) =>
      objectOf(world.delete(`${CORE}/pods/slow`, { gracePeriodSeconds })).metadata;
    const first = deleted(30);
    world.run(5);
    expect(deleted(60)).toEqual(first);
    const sooner = deleted(10);
    expect(sooner.deletionGracePeriodSeconds).toBe(10);
    expect(Date.parse(first.deletionTimestamp ?? '') - Date.parse(sooner.deletionTimestamp ?? '')).toBe(20_000);
    expect(deleted(-5).deletionGracePeriodSeconds).toBe(1);
  });

  it('of a namespace waits for the finalizers of its spec, also when it is repeated', () => {
    create(world, '/api/v1/namespaces', named('slow'));
    for (const _ of [1, 2]) world.delete('/api/v1/namespaces/slow');
    expect(world.get('/api/v1/namespaces/slow').body).toMatchObject({ status: { phase: 'Terminating' } });
  });
});

describe('admission of other kinds', () => {
  it.each<[object, RegExp]>([
    [{ privileged: false }, /^ok$/],
    [
      { privileged: true },
      /^422 spec.containers\[0\].securityContext.privileged: Forbidden: disallowed by cluster policy$/,
    ],
    [{ windowsOptions: { hostProcess: true } }, /^422 .*hostProcess containers are disallowed by cluster policy/],
  ])('without --allow-privileged, a container with %j', (securityContext, expected) => {
    const containers = [
      { ...CONTAINER, securityContext },
      { name: 'plain', image: 'i' },
    ];
    expect(verdict(world.post(`${CORE}/pods`, pod('root', { containers }), DRY))).toMatch(expected);
  });

  it('a new node has the taint not-ready exactly once', () => {
    const notReady = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' };
    const others = [
      { key: 'gpu', effect: 'NoSchedule' },
      { ...notReady, effect: 'NoExecute' },
    ];
    for (const taints of [others, [...others, notReady]])
      expect(objectOf(world.post('/api/v1/nodes', { ...named('n'), spec: { taints } }, DRY))['spec']).toEqual({
        taints: [...others, notReady],
      });
  });

  it('a new claim without a class gets the newest default StorageClass, and one protecting finalizer', () => {
    const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
    for (const name of ['a', 'c', 'b', 'plain']) {
      create(world, '/apis/storage.k8s.io/v1/storageclasses', {
        ...named(name, name === 'plain' ? {} : { annotations }),
        provisioner: 'p',
      });
      world.run(1);
    }
    const finalizers = ['kubernetes.io/pvc-protection'];
    const claimed = (metadata: object, storageClassName?: string) => {
      const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1' } }, storageClassName };
      return objectOf(world.post(`${CORE}/persistentvolumeclaims`, { ...named('c', metadata), spec }, DRY));
    };
    expect(claimed({ finalizers })).toMatchObject({ metadata: { finalizers }, spec: { storageClassName: 'b' } });
    expect(claimed({}, '')).toMatchObject({ metadata: { finalizers }, spec: { storageClassName: '' } });
    expect(claimed({ annotations: { 'volume.beta.kubernetes.io/storage-class': 'old' } })).not.toHaveProperty(
      'spec.storageClassName',
    );
  });

  it('DenyServiceExternalIPs refuses only Services with external IPs', () => {
    const exposed = (externalIPs: string[]) =>
      verdict(world.post(`${CORE}/services`, { ...named('s'), spec: { ports: [{ port: 80 }], externalIPs } }, DRY));
    expect([exposed([]), exposed(['192.0.2.1'])]).toEqual([
      'ok',
      '403 Use of external IPs is denied by admission control',
    ]);
  });

  it.each([
    ['kubernetes.io/kube-apiserver-client', 'system:masters', 403],
    ['kubernetes.io/kube-apiserver-client', 'devs', 201],
    ['example.com/other', 'system:masters', 201],
  ])('a request to %s for a certificate of the group %s is answered with %i', (signerName, group, status) => {
    const request = btoa(signingRequestPem({ subject: { cn: 'jane', o: [group] }, sans: [], keyId: 'k' }));
    const body = { ...named('r'), spec: { request, signerName, usages: ['client auth'] } };
    expect(world.post('/apis/certificates.k8s.io/v1/certificatesigningrequests', body, DRY).status).toBe(status);
  });
});
