import { describe, expect, it } from 'vitest';
import { at, objects, text } from '../../../../src/sim/lib/fields.ts';
import { simplePod, type TestCluster, testCluster } from '../kubelet/cluster.ts';

const CORE = '/api/v1/namespaces/default';
const GROUP = '/apis/resource.k8s.io/v1';
const CLAIMS = `${GROUP}/namespaces/default/resourceclaims`;
const MERGE = 'application/merge-patch+json';
const REFUSAL = 'not simulated: allocation of devices';

const cameras = (count: number) => ({
  devices: { requests: [{ name: 'eye', exactly: { deviceClassName: 'camera', count } }] },
});
const claimsIn = (cluster: TestCluster) => objects(cluster.ask('GET', CLAIMS).body, 'items');
const scheduling = (cluster: TestCluster, name: string) => cluster.pod(name)?.status?.conditions?.[0]?.message;

describe('devices', () => {
  it('are refused by the API server, the scheduler and the kubelet', () => {
    const cluster = testCluster();
    const resourceClaims = [{ name: 'eye', resourceClaimName: 'eye' }];
    const { warnings } = cluster.ask('POST', `${CORE}/pods`, simplePod('waits', {}, { resourceClaims }));
    cluster.create(simplePod('placed', {}, { resourceClaims, nodeName: 'node-1' }));
    cluster.run(5);
    expect(warnings).toEqual([expect.stringContaining(`spec.resourceClaims: ${REFUSAL}`)]);
    expect(scheduling(cluster, 'waits')).toContain(REFUSAL);
    expect(cluster.events('waits').join()).toContain(REFUSAL);
    expect(cluster.pod('placed')?.status?.phase).toBe('Pending');
    expect(cluster.events('placed').join()).toContain(REFUSAL);
  });

  it('are refused as an extended resource, unless a node offers that', () => {
    const cluster = testCluster();
    const pod = (name: string) => simplePod(name, { resources: { limits: { 'shop.test/camera': 1 } } });
    cluster.create(pod('p'));
    cluster.run(2);
    expect(scheduling(cluster, 'p')).toContain('Insufficient shop.test/camera');
    const spec = { extendedResourceName: 'shop.test/camera' };
    cluster.ask('POST', `${GROUP}/deviceclasses`, { metadata: { name: 'camera' }, spec });
    cluster.run(2);
    expect(scheduling(cluster, 'p')).toContain(REFUSAL);
    expect(cluster.ask('POST', `${CORE}/pods`, pod('q')).warnings).toEqual([expect.stringContaining(REFUSAL)]);
    cluster.ask('PATCH', '/api/v1/nodes/node-1/status', { status: { capacity: { 'shop.test/camera': 2 } } }, MERGE);
    cluster.run(25);
    expect(cluster.pod('p')?.spec.nodeName).toBe('node-1');
  });
});

describe('a ResourceClaim', () => {
  it("is made from a pod's template, and deleted with the pod", () => {
    const cluster = testCluster();
    cluster.create(simplePod('p', {}, { resourceClaims: [{ name: 'eye', resourceClaimTemplateName: 'one' }] }));
    cluster.run(2);
    expect(cluster.events('p').join()).toContain('PodResourceClaim eye: resource claim template "one"');
    const template = { metadata: { name: 'one' }, spec: { spec: cameras(1) } };
    cluster.create({ apiVersion: 'resource.k8s.io/v1', kind: 'ResourceClaimTemplate', ...template });
    cluster.run(2);
    const names = claimsIn(cluster).map((claim) => text(claim, 'metadata', 'name'));
    expect(names).toEqual([expect.stringMatching(/^p-eye-\w{5}$/)]);
    expect(cluster.pod('p')?.status?.['resourceClaimStatuses']).toEqual([{ name: 'eye', resourceClaimName: names[0] }]);
    cluster.ask('DELETE', `${CORE}/pods/p`);
    cluster.run(2);
    expect(claimsIn(cluster)).toEqual([]);
  });

  it('loses its allocation and its finalizer with the last pod that reserved it', () => {
    const cluster = testCluster();
    const finalizers = ['resource.kubernetes.io/delete-protection'];
    cluster.ask('POST', CLAIMS, { metadata: { name: 'eye', finalizers }, spec: cameras(1) });
    const pod = simplePod('p', {}, { resourceClaims: [{ name: 'eye', resourceClaimName: 'eye' }] });
    const uid = text(cluster.ask('POST', `${CORE}/pods`, pod).body, 'metadata', 'uid');
    const status = { allocation: {}, reservedFor: [{ resource: 'pods', name: 'p', uid }] };
    cluster.ask('PATCH', `${CLAIMS}/eye/status`, { status }, MERGE);
    cluster.run(2);
    expect(claimsIn(cluster)).toMatchObject([{ metadata: { finalizers }, status }]);
    cluster.ask('DELETE', `${CORE}/pods/p`);
    cluster.run(2);
    expect(claimsIn(cluster).map((claim) => [claim['status'], at(claim, 'metadata', 'finalizers')])).toEqual([
      [{}, undefined],
    ]);
  });

  it('may ask for admin access only in a namespace with the label', () => {
    const spec = {
      devices: { requests: [{ name: 'eye', exactly: { deviceClassName: 'camera', adminAccess: true } }] },
    };
    const cluster = testCluster();
    const create = () => cluster.ask('POST', CLAIMS, { metadata: { name: 'eye' }, spec }).body;
    expect(text(create(), 'message')).toContain('spec.devices.requests[0].adminAccess: Forbidden: admin access');
    const labels = { 'resource.kubernetes.io/admin-access': 'true' };
    cluster.ask('PATCH', '/api/v1/namespaces/default', { metadata: { labels } }, MERGE);
    expect(text(create(), 'kind')).toBe('ResourceClaim');
  });

  it('counts against quotas, as an object and by its devices', () => {
    const cluster = testCluster();
    const [count, devices] = ['count/resourceclaims.resource.k8s.io', 'camera.deviceclass.resource.k8s.io/devices'];
    const claim = (name: string, n: number) => cluster.ask('POST', CLAIMS, { metadata: { name }, spec: cameras(n) });
    const used = () => {
      cluster.run(2);
      return at(cluster.ask('GET', `${CORE}/resourcequotas/q`).body, 'status', 'used');
    };
    claim('a', 3);
    cluster.ask('POST', `${CORE}/resourcequotas`, {
      metadata: { name: 'q' },
      spec: { hard: { [count]: 5, [devices]: 4 } },
    });
    expect(used()).toEqual({ [count]: '1', [devices]: '3' });
    expect(text(claim('b', 2).body, 'message')).toContain(`exceeded quota: q, requested: ${devices}=2`);
    expect(claim('c', 1).status).toBe(201);
    cluster.ask('DELETE', `${CLAIMS}/a`);
    expect(used()).toEqual({ [count]: '1', [devices]: '1' });
  });
});
