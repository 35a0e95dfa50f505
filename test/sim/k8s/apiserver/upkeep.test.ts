/** What the API server restores or reloads by itself, while it runs and when it starts again. */
import { describe, expect, it } from 'vitest';
import { at, objects, text } from '../../../../src/sim/lib/fields.ts';
import { CORE, create, flagsWith, objectOf, verdict, worldWith } from './requests.ts';
import { clientCertificate, type World } from './world.ts';

const NETWORK = '/apis/networking.k8s.io/v1';
const RANGE = `${NETWORK}/servicecidrs/kubernetes`;
const PKI = '/etc/kubernetes/pki';

function restart(world: World, ...flags: string[]): void {
  world.kernel.processes.signal('cp-1/kube-apiserver', 'SIGKILL');
  world.run(1);
  const name = 'kube-apiserver';
  world.kernel.processes.spawn('cp-1', { name, program: name, args: flagsWith(...flags), log: 'apiserver' });
  world.run(5);
}

describe('while it runs, the server', () => {
  const world = worldWith();

  it('recreates the default ServiceCIDR', () => {
    const before = objectOf(world.delete(RANGE));
    world.patch(RANGE, { metadata: { finalizers: null } });
    world.run(11);
    const after = objectOf(world.get(RANGE));
    expect(after['spec']).toEqual({ cidrs: ['10.96.0.0/12'] });
    expect(after.metadata.uid).not.toBe(before.metadata.uid);
  });

  it('deletes an unused IPAddress, but only its own and only after a minute', () => {
    const spec = { parentRef: { resource: 'services', namespace: 'default', name: 'gone' } };
    const own = { 'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io' };
    const add = (name: string, labels: object) =>
      create(world, `${NETWORK}/ipaddresses`, { metadata: { name, labels }, spec });
    add('10.96.0.2', own);
    add('10.96.0.3', {});
    world.run(130);
    add('10.96.0.4', own);
    // The repair runs every three minutes.
    world.run(50);
    const left = objects(world.get(`${NETWORK}/ipaddresses`).body, 'items').map((item) =>
      text(item, 'metadata', 'name'),
    );
    expect(left).toEqual(['10.96.0.1', '10.96.0.3', '10.96.0.4']);
  });

  it('serves a new certificate as soon as its key fits, and the old one until then', () => {
    const { certificate, key } = clientCertificate('other');
    world.kernel.files.writeHost('cp-1', `${PKI}/apiserver.crt`, certificate);
    world.run(1);
    expect(verdict(world.get('/livez'))).toBe('ok');
    world.kernel.files.writeHost('cp-1', `${PKI}/apiserver.key`, key);
    world.run(1);
    expect(verdict(world.get('/livez'))).toContain('x509');
  });
});

describe('after a restart, the server', () => {
  const world = worldWith(['--kubernetes-service-node-port=30443']);
  const ROLES = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
  const rules = [{ verbs: ['get'], nonResourceURLs: ['/own'] }];
  const annotations = { 'rbac.authorization.kubernetes.io/autoupdate': 'false' };
  const ENDPOINTS = `${CORE}/endpoints/kubernetes`;
  const list = (...ips: string[]) => ({
    subsets: [{ addresses: ips.map((ip) => ({ ip })), ports: [{ name: 'https', port: 6443 }] }],
  });
  world.patch(`${ROLES}/system:discovery`, { rules });
  world.patch(`${ROLES}/system:basic-user`, { rules, metadata: { annotations } });
  restart(
    world,
    '--service-cluster-ip-range=10.96.0.0/12,fd00::/112',
    '--endpoint-reconciler-type=master-count',
    '--apiserver-count=2',
  );

  it('has restored the rules of a system role beside added ones, unless autoupdate is off', () => {
    const rulesOf = (name: string) => objects(world.get(`${ROLES}/${name}`).body, 'rules');
    expect(rulesOf('system:discovery')).toMatchObject([
      ...rules,
      { nonResourceURLs: expect.arrayContaining(['/apis']) },
    ]);
    expect(rulesOf('system:basic-user')).toEqual(rules);
  });

  it('has added a second IP family to the default ServiceCIDR', () => {
    expect(at(world.get(RANGE).body, 'spec', 'cidrs')).toEqual(['10.96.0.0/12', 'fd00::/112']);
  });

  it('still has the node port that the kubernetes Service was created with', () => {
    expect(world.get(`${CORE}/services/kubernetes`).body).toMatchObject({
      spec: { type: 'NodePort', ports: [{ nodePort: 30443 }] },
    });
  });

  it.each([
    [['12'], ['11', '12']],
    [['11', '13'], ['11', '13']],
    [['12', '13'], ['11', '13']],
    [['11', '12', '13'], ['11', '13']],
  ])('with a count of two servers turns the endpoints %j into %j', (before, after) => {
    const listed = (ends: string[]) => list(...ends.map((end) => `192.168.56.${end}`));
    objectOf(world.patch(ENDPOINTS, listed(before)));
    world.run(10);
    expect(world.get(ENDPOINTS).body).toMatchObject(listed(after));
  }); // biome-ignore format: a table
});
