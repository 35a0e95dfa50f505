/** A LimitRange bounds each object of a namespace, and a ResourceQuota bounds their sum. */
import { describe, expect, it } from 'vitest';
import type { Pod, ResourceQuota } from '../../../../src/sim/k8s/api/types.ts';
import { CONTAINER, create, createNamespace, DRY, objectOf, pod, verdict, worldWith } from './requests.ts';

const world = worldWith();
const cpu = (amount?: string) => (amount === undefined ? {} : { cpu: amount });
const using = (request?: string, limit?: string) => ({
  containers: [{ ...CONTAINER, resources: { requests: cpu(request), limits: cpu(limit) } }],
});
const claim = (storage: string) => ({
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
});

function limited(name: string, ...limits: object[]): string {
  const namespace = createNamespace(world, name);
  create(world, `${namespace}/limitranges`, { metadata: { name }, spec: { limits } });
  return namespace;
}

describe('a LimitRange', () => {
  const claims = { type: 'PersistentVolumeClaim', min: { storage: '1Gi' }, max: { storage: '2Gi' } };
  const bounded = limited('bounded', { type: 'Pod', min: cpu('1'), max: cpu('4') }, claims);
  const ratio = limited('ratio', { type: 'Pod', maxLimitRequestRatio: cpu('2') });
  const [MIN, MAX] = ['minimum cpu usage per Pod is 1', 'maximum cpu usage per Pod is 4'];
  const RATIO = '403 cpu max limit to request ratio per Pod is 2, but';

  it.each([
    ['1', '4', 'ok'],
    ['1', '1', 'ok'],
    ['4', '4', 'ok'],
    ['999m', '4', `403 ${MIN}, but request is 999m`],
    ['1', '4001m', `403 ${MAX}, but limit is 4001m`],
    ['1', undefined, `403 ${MAX}.  No limit is specified`],
    [undefined, undefined, `403 [${MIN}.  No request is specified, ${MAX}.  No limit is specified]`],
  ])('from 1 to 4 CPUs judges the request %s with the limit %s', (request, limit, expected) => {
    expect(verdict(world.post(`${bounded}/pods`, pod('web', using(request, limit)), DRY))).toBe(expected);
  });

  it.each([
    ['1', '500m', `403 ${MIN}, but limit is 500m`],
    ['4', '1', `403 ${MAX}, but request is 5`],
  ])('for pods adds a container that only requests %s CPUs to one with the limit %s', (request, limit, expected) => {
    const containers = [...using(limit, limit).containers, { ...using(request).containers[0], name: 'second' }];
    expect(verdict(world.post(`${bounded}/pods`, pod('web', { containers }), DRY))).toBe(expected);
  });

  it.each([
    ['1', '2', 'ok'],
    ['1', '2500m', `${RATIO} provided ratio is 2.500000`],
    ['0', '1', `${RATIO} no request is specified or request is 0`],
    ['1', undefined, `${RATIO} no limit is specified or limit is 0`],
  ])('with the ratio 2 judges the request %s with the limit %s', (request, limit, expected) => {
    expect(verdict(world.post(`${ratio}/pods`, pod('web', using(request, limit)), DRY))).toBe(expected);
  });

  it.each([
    ['1Gi', 'ok'],
    ['2Gi', 'ok'],
    ['1023Mi', '403 minimum storage usage per PersistentVolumeClaim is 1Gi, but request is 1023Mi'],
    ['2049Mi', '403 maximum storage usage per PersistentVolumeClaim is 2Gi, but request is 2049Mi'],
  ])('from 1Gi to 2Gi judges a claim of %s', (size, expected) => {
    expect(verdict(world.post(`${bounded}/persistentvolumeclaims`, claim(size), DRY))).toBe(expected);
  });

  it('fills in only what a container lacks, and says so in an annotation', () => {
    const namespace = limited('defaults', { type: 'Container', defaultRequest: { memory: '1Mi', cpu: '1' } });
    const body = pod('web', { ...using('2'), initContainers: [{ name: 'init', image: 'i' }] });
    const { metadata, spec } = objectOf<Pod>(world.post(`${namespace}/pods`, body));
    expect(spec.containers[0]?.resources).toEqual({ requests: { cpu: '2', memory: '1Mi' } });
    expect(spec.initContainers?.[0]?.resources).toEqual({ requests: { cpu: '1', memory: '1Mi' } });
    expect(metadata.annotations).toEqual({
      'kubernetes.io/limit-ranger':
        'LimitRanger plugin set: memory request for container c; cpu, memory request for init container init',
    });
  });
});

describe('a ResourceQuota', () => {
  function withQuota(name: string, hard: object, used?: object) {
    const namespace = createNamespace(world, name);
    const nothing = Object.fromEntries(Object.keys(hard).map((resource) => [resource, '0']));
    create(
      world,
      `${namespace}/resourcequotas`,
      { metadata: { name: 'q' }, spec: { hard } },
      { hard, used: used ?? nothing },
    );
    return { namespace, used: () => objectOf<ResourceQuota>(world.get(`${namespace}/resourcequotas/q`)).status?.used };
  }

  it('needs the requests and limits that it counts, from the containers or from the pod', () => {
    const { namespace, used } = withQuota('cpus', { 'limits.cpu': '2', 'requests.cpu': '2' });
    const tried = (spec: object) => verdict(world.post(`${namespace}/pods`, pod('web', spec), DRY));
    expect(tried({ initContainers: [{ name: 'a', image: 'i' }] })).toBe(
      '403 failed quota: q: must specify limits.cpu for: a,c; requests.cpu for: a,c',
    );
    expect(tried(using('1'))).toBe('403 failed quota: q: must specify limits.cpu for: c');
    expect(tried({ resources: { limits: cpu('2') } })).toBe('ok');
    expect(tried(using('2', '3'))).toBe(
      '403 exceeded quota: q, requested: limits.cpu=3, used: limits.cpu=0, limited: limits.cpu=2',
    );
    expect(used()).toEqual({ 'limits.cpu': '0', 'requests.cpu': '0' });
  });

  it('refuses objects until the controller has counted all that it limits', () => {
    const { namespace } = withQuota('unknown', { pods: '1', 'count/pods': '1' }, { pods: '0' });
    expect(verdict(world.post(`${namespace}/pods`, pod('web')))).toBe(
      '403 status unknown for quota: q, resources: count/pods,pods',
    );
    expect(verdict(world.post(`${namespace}/configmaps`, { metadata: { name: 'free' } }))).toBe('ok');
  });

  it('is charged for an update that needs more, and is not lowered by the API server', () => {
    const { namespace, used } = withQuota('ports', { 'services.nodeports': '1' });
    for (const name of ['a', 'b'])
      create(world, `${namespace}/services`, { metadata: { name }, spec: { ports: [{ port: 80 }] } });
    const expose = (name: string) =>
      verdict(world.patch(`${namespace}/services/${name}`, { spec: { type: 'NodePort' } }));
    expect([expose('a'), expose('a'), expose('b')]).toEqual([
      'ok',
      'ok',
      expect.stringContaining('403 exceeded quota: q'),
    ]);
    world.delete(`${namespace}/services/a`);
    expect(used()).toEqual({ 'services.nodeports': '1' });
  });

  it('is charged for the growth of a claim, which its StorageClass must allow', () => {
    const { namespace, used } = withQuota('disks', { 'requests.storage': '4Gi' });
    const claims = `${namespace}/persistentvolumeclaims`;
    for (const [name, allowVolumeExpansion] of [
      ['fixed', false],
      ['elastic', true],
    ] as const) {
      create(world, '/apis/storage.k8s.io/v1/storageclasses', {
        metadata: { name },
        provisioner: 'p',
        allowVolumeExpansion,
      });
      const spec = { ...claim('1Gi').spec, storageClassName: name, volumeName: name };
      create(world, claims, { metadata: { name }, spec }, { phase: 'Bound', capacity: { storage: '1Gi' } });
    }
    const grow = (name: string, storage: string) =>
      verdict(world.patch(`${claims}/${name}`, { spec: { resources: { requests: { storage } } } }));
    expect(grow('fixed', '1Gi')).toBe('ok');
    expect(grow('fixed', '2Gi')).toContain('403 only dynamically provisioned pvc can be resized');
    expect(grow('elastic', '4Gi')).toContain('403 exceeded quota: q, requested: requests.storage=3Gi');
    expect(grow('elastic', '3Gi')).toBe('ok');
    expect(used()).toEqual({ 'requests.storage': '4Gi' });
  });
});
