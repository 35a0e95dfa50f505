/** Options and endpoints that few clients use. The expected answers are those of a real API server. */
import { describe, expect, it } from 'vitest';
import { allKinds } from '../../../../src/sim/k8s/api/kinds.ts';
import { isUncollected } from '../../../../src/sim/k8s/apiserver/write/uncollected.ts';
import { resourceOfKind } from '../../../../src/sim/k8s/controllers/resources.ts';
import { encodeBase64Url } from '../../../../src/sim/lib/base64.ts';
import { at, text } from '../../../../src/sim/lib/fields.ts';
import { createWorld, message } from './world.ts';

const world = createWorld();
const HOME = '/api/v1/namespaces/default';
const MAPS = `${HOME}/configmaps`;
const podSpec = { restartPolicy: 'Never', containers: [{ name: 'c', image: 'nginx' }] };
const finalizersOf = ({ body }: { readonly body: unknown }) => at(body, 'metadata', 'finalizers');

describe('deletion', () => {
  it('orphans the pods of a Job or a ReplicationController unless the client names a policy', () => {
    const jobs = '/apis/batch/v1/namespaces/default/jobs';
    for (const name of ['a', 'b']) world.post(jobs, { metadata: { name }, spec: { template: { spec: podSpec } } });
    const kept = world.delete(`${jobs}/a`);
    expect(finalizersOf(kept)).toEqual(['orphan']);
    expect(kept.warnings?.[0]).toContain('child pods are preserved by default');
    expect(world.delete(`${jobs}/b`, { propagationPolicy: 'Background' }).body).toMatchObject({ status: 'Success' });
    const template = { metadata: { labels: { a: 'b' } }, spec: { containers: podSpec.containers } };
    world.post(`${HOME}/replicationcontrollers`, { metadata: { name: 'a' }, spec: { template } });
    expect(finalizersOf(world.delete(`${HOME}/replicationcontrollers/a`))).toEqual(['orphan']);
  });

  it('removes an Event at once with any policy', () => {
    world.post(`${HOME}/events`, { metadata: { name: 'e' }, involvedObject: { namespace: 'default' } });
    expect(world.delete(`${HOME}/events/e`, { propagationPolicy: 'Orphan' }).body).toMatchObject({ status: 'Success' });
  });

  it('answers 202 to orphanDependents=false if the object stays', () => {
    world.post(MAPS, { metadata: { name: 'held', finalizers: ['ex.com/hold'] } });
    expect(world.delete(`${MAPS}/held`, { orphanDependents: false }).status).toBe(202);
  });

  it.each([
    [{ fieldSelector: 'colour=red' }, 400],
    [{ labelSelector: 'none', propagationPolicy: 'Later' }, 422],
    [{ limit: '1' }, 501],
  ])('of a collection with %o gives %d', (query, status) => {
    expect(world.ask({ method: 'DELETE', path: MAPS, query }).status).toBe(status);
  });

  it('says so where the garbage collector would not act', () => {
    const classes = '/apis/scheduling.k8s.io/v1/priorityclasses';
    const ownerReferences = [{ apiVersion: 'v1', kind: 'Namespace', name: 'default', uid: '1' }];
    expect(world.post(classes, { metadata: { name: 'p', ownerReferences }, value: 1 }).warnings).toEqual([
      'not simulated: garbage collection of priorityclasses',
    ]);
    expect(message(world.delete(`${classes}/p`, { propagationPolicy: 'Foreground' }))).toContain('not simulated');
    const stored = allKinds.filter(({ stored, plural }) => stored && plural !== 'events');
    expect(stored.filter((kind) => isUncollected(kind) !== (resourceOfKind(kind.kind) === undefined))).toEqual([]);
  });
});

describe('lists and watches', () => {
  it('read a first page at exactly the given revision', () => {
    const old = world.post(MAPS, { metadata: { name: 'first', labels: { page: '' } } });
    world.post(MAPS, { metadata: { name: 'second', labels: { page: '' } } });
    const query = { resourceVersion: text(old.body, 'metadata', 'resourceVersion'), limit: '5', labelSelector: 'page' };
    expect(at(world.get(MAPS, query).body, 'items')).toHaveLength(1);
    expect(world.get(MAPS, { resourceVersion: '999999', resourceVersionMatch: 'Exact' }).status).toBe(504);
  });

  it('refuse a continue token without a revision', () => {
    const token = encodeBase64Url('{"v":"meta.k8s.io/v1","rv":0,"start":"a"}');
    expect(message(world.get(MAPS, { continue: token }))).toContain('incorrect encoded start resourceVersion');
  });

  it('report a revision from the future as an event of the watch', () => {
    const query = { sendInitialEvents: 'true', resourceVersionMatch: 'NotOlderThan', resourceVersion: '999999' };
    const events = world.watch(MAPS, query);
    world.run(4);
    expect(events()).toMatchObject([{ type: 'ERROR', object: { code: 504 } }]);
  });

  it('end at the timeout of the request', () => {
    const answer = world.get(MAPS, { resourceVersion: '999999', timeout: '1s' });
    expect(message(answer)).toBe('Timeout: request did not complete within the allotted timeout');
  });
});

it('tells whether the priority level of a FlowSchema exists', () => {
  const root = '/apis/flowcontrol.apiserver.k8s.io/v1';
  const conditions = () => {
    world.run(0.5);
    return at(world.get(`${root}/flowschemas/own`).body, 'status', 'conditions');
  };
  world.post(`${root}/flowschemas`, {
    metadata: { name: 'own' },
    spec: { priorityLevelConfiguration: { name: 'own' } },
  });
  expect(conditions()).toMatchObject([{ type: 'Dangling', status: 'True', reason: 'NotFound' }]);
  const spec = { type: 'Limited', limited: { limitResponse: { type: 'Reject' } } };
  world.post(`${root}/prioritylevelconfigurations`, { metadata: { name: 'own' }, spec });
  expect(conditions()).toMatchObject([{ type: 'Dangling', status: 'False', reason: 'Found' }]);
});

it('answers on the paths without resources', () => {
  expect(world.post('/apis/apps/v1', {}).status).toBe(405);
  expect(world.get('/debug/pprof/heap').body).toContain('not simulated');
  expect(world.get('/metrics/slis').body).toContain('kubernetes_healthcheck{name="etcd",type="readyz"} 1');
  const report = world.get('/readyz', { verbose: '', exclude: 'etcd\nlog' }).body;
  expect(report).toContain('[+]log excluded: ok\n[+]etcd excluded: ok');
});

describe('tokens', () => {
  world.post(`${HOME}/serviceaccounts`, { metadata: { name: 'bot' } });
  const ask = (body: object) => world.post(`${HOME}/serviceaccounts/bot/token`, body);
  const tokenFor = (spec: object) => text(ask({ spec }).body, 'status', 'token');
  const review = (spec: object) =>
    at(world.post('/apis/authentication.k8s.io/v1/tokenreviews', { spec }).body, 'status');

  it('are refused for another UID or a kind of another group', () => {
    expect(ask({ metadata: { uid: '1' } }).status).toBe(409);
    expect(ask({ spec: { boundObjectRef: { apiVersion: 'apps/v1', kind: 'Pod', name: 'p' } } }).status).toBe(400);
  });

  it('are valid for the audiences that token and review share', () => {
    const token = tokenFor({ audiences: ['a', 'b'] });
    expect(review({ token, audiences: ['b', 'c'] })).toMatchObject({ audiences: ['b'] });
  });

  it('end a minute after their object was deleted, even if a finalizer keeps it', () => {
    world.post(`${HOME}/secrets`, { metadata: { name: 's', finalizers: ['ex.com/hold'] } });
    const token = tokenFor({ boundObjectRef: { apiVersion: 'v1', kind: 'Secret', name: 's' } });
    world.delete(`${HOME}/secrets/s`);
    world.run(50);
    expect(review({ token })).toMatchObject({ authenticated: true });
    world.run(12);
    expect(text(review({ token }), 'error')).toContain('has been invalidated');
  });
});

describe('the Node authorizer', () => {
  const secretVolume = (secretName: string) => ({
    ...podSpec,
    nodeName: 'n',
    volumes: [{ name: 'v', secret: { secretName } }],
  });
  world.post(`${HOME}/serviceaccounts`, { metadata: { name: 'default' } });
  world.post(`${HOME}/pods`, { metadata: { name: 'own' }, spec: secretVolume('mounted') });
  const attachment = { attacher: 'ex.com', nodeName: 'other', source: { persistentVolumeName: 'v' } };
  world.post('/apis/storage.k8s.io/v1/volumeattachments', { metadata: { name: 'foreign' }, spec: attachment });
  const onNode = { key: 'spec.nodeName', operator: 'In', values: ['n'] };

  it.each([
    [{ verb: 'get', resource: 'secrets', namespace: 'default', name: 'mounted' }, true],
    [{ verb: 'watch', resource: 'pods', namespace: 'default', name: 'own' }, true],
    [{ verb: 'get', resource: 'pods', namespace: 'default', name: 'missing' }, false],
    [{ verb: 'list', resource: 'pods', fieldSelector: { rawSelector: 'spec.nodeName=n' } }, true],
    [{ verb: 'list', resource: 'pods', fieldSelector: { requirements: [onNode] } }, true],
    [{ verb: 'get', group: 'storage.k8s.io', resource: 'volumeattachments', name: 'foreign' }, false],
    [{ verb: 'create', group: 'resource.k8s.io', resource: 'resourceslices' }, true],
  ])('answers %j with %s', (resourceAttributes, allowed) => {
    const spec = { user: 'system:node:n', groups: ['system:nodes'], resourceAttributes };
    const { body } = world.post('/apis/authorization.k8s.io/v1/subjectaccessreviews', { spec });
    expect(body).toMatchObject({ status: { allowed } });
  });

  it('keeps its rules when the ClusterRole system:node is deleted', () => {
    world.delete('/apis/rbac.authorization.k8s.io/v1/clusterroles/system:node');
    expect(world.ask({ path: '/api/v1/services' }, 'system:node:n/system:nodes').status).toBe(200);
  });
});
