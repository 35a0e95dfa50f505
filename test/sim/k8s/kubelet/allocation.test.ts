import { describe, expect, it } from 'vitest';
import { containerOf, LoneKubelet, MI, podOf } from './lone-kubelet.ts';

const requests = (cpu: string, memory = '10Mi') => ({ resources: { requests: { cpu, memory } } });
const exactly = (cpu: string, memory = '10Mi') => ({
  resources: { requests: { cpu, memory }, limits: { cpu, memory } },
});
const CRITICAL = { priority: 2_000_000_000 };

describe('a node that admits a pod', () => {
  const port = (fields: object = {}) => ({
    ports: [{ containerPort: 80, hostPort: 80, hostIP: '10.0.0.2', ...fields }],
  });

  // biome-ignore format: one line for each case
  it.each([
    [requests('1'), {}, undefined],
    [requests('1001m'), {}, 'OutOfcpu'],
    [requests('0', '4Gi'), {}, 'OutOfmemory'],
    [{ resources: { requests: { 'a.io/unknown': '1' } } }, {}, undefined],
    [port(), {}, 'NodePorts'],
    [port({ hostIP: '0.0.0.0' }), {}, 'NodePorts'],
    [port({ hostIP: undefined, protocol: 'TCP' }), {}, 'NodePorts'],
    [port({ hostIP: '10.0.0.3' }), {}, undefined],
    [port({ protocol: 'UDP' }), {}, undefined],
    [port({ hostPort: 81 }), {}, undefined],
    [{}, { os: { name: 'windows' } }, 'PodOSNotSupported'],
    [{}, { nodeSelector: { zone: 'a' } }, 'NodeAffinity'],
    [{}, { securityContext: { sysctls: [{ name: 'kernel.msgmax', value: '1' }] } }, 'SysctlForbidden'],
    [requests('3'), CRITICAL, 'UnexpectedAdmissionError'],
  ])('counts all its other pods: %j %j gives %s', (container, spec, reason) => {
    const node = new LoneKubelet().put(podOf('a', { ...requests('500m'), ...port() }), podOf('b', requests('500m')));
    expect(node.run(1).start(container, spec).status().reason).toBe(reason);
  });

  it.each([
    ['NoExecute', [], 'TaintToleration'],
    ['NoExecute', [{ key: 'k', operator: 'Exists' }], undefined],
    ['NoSchedule', [], undefined],
  ])('with a %s taint and the tolerations %j gives %s', (effect, tolerations, reason) => {
    const node = new LoneKubelet().patch('nodes/node', { spec: { taints: [{ key: 'k', effect }] } }).run(1);
    expect(node.start({}, { tolerations }).status().reason).toBe(reason);
  });

  it('counts terminating pods, but not those that have finished, were rejected or are gone', () => {
    const node = new LoneKubelet({ config: { maxPods: 1 } });
    const admits = (name: string) =>
      node
        .put(podOf(name, {}, { restartPolicy: 'Never' }))
        .run(1)
        .running()
        .includes(name);
    node.runtime.stopSeconds.set('c', 30);
    expect([admits('a'), admits('b')]).toEqual([true, false]);
    node.exit('a', 0);
    expect(admits('c')).toBe(true);
    node.terminate(30, 'c');
    expect(admits('d')).toBe(false);
    node.remove('pods/c');
    expect(admits('e')).toBe(true);
  });

  // biome-ignore format: one line for each case
  it.each([
    ['the one that fits best', { a: requests('400m'), b: requests('1'), c: requests('600m') }, '900m', ['b']],
    ['the smaller in memory of two that suffice', { a: requests('500m', '20Mi'), b: requests('1500m') }, '500m', ['b']],
    ['the smaller in CPU', { a: requests('1500m'), b: requests('500m') }, '500m', ['b']],
    ['Burstable ones before a Guaranteed one', { a: exactly('1'), b: requests('500m'), c: requests('500m') }, '1', ['b', 'c']],
    ['only the Guaranteed one if that is needed anyway', { a: exactly('1500m'), b: requests('500m'), c: {} }, '1', ['a']],
  ])('preempts for a critical pod %s', (_, pods, cpu, victims) => {
    const node = new LoneKubelet().put(...Object.entries(pods).map(([name, container]) => podOf(name, container)));
    node.run(1).start(requests(cpu), CRITICAL).run(2);
    expect(Object.keys(pods).filter((name) => node.status(name).reason === 'Preempting')).toEqual(victims);
    expect(node.running()).toContain('web');
  });

  it.each([
    [0, ['old']],
    [1, ['web']],
  ])('preempts a critical pod only for a higher priority: %i more', (more, running) => {
    const node = new LoneKubelet().put(podOf('old', requests('2'), CRITICAL)).run(1);
    expect(
      node
        .start(requests('1'), { priority: CRITICAL.priority + more })
        .run(2)
        .running(),
    ).toEqual(running);
  });
});

describe('a resize', () => {
  const resize = (node: LoneKubelet, container: object, name = 'web') =>
    node.patch(`pods/${name}`, { spec: { containers: [containerOf(name, container)] } }).run(2);
  const conditions = (node: LoneKubelet, name = 'web') =>
    node
      .status(name)
      .conditions!.flatMap(({ type, reason }) => (type.startsWith('PodResize') ? `${type} ${reason}` : []));
  const allocated = (node: LoneKubelet, name = 'web') => node.containerStatus(name, name)['allocatedResources'];

  // biome-ignore format: one line for each case
  it.each([
    ['cpu', exactly('2'), 1],
    ['cpu', exactly('1', '20Mi'), 0],
    ['memory', exactly('2'), 0],
    ['memory', exactly('1', '20Mi'), 1],
  ])('with a restart for %s to %j restarts %i times', (resourceName, wanted, restartCount) => {
    const resizePolicy = [{ resourceName, restartPolicy: 'RestartContainer' }];
    const node = resize(new LoneKubelet().start({ ...exactly('1'), resizePolicy }), { ...wanted, resizePolicy }).run(2);
    expect(node.containerStatus()).toMatchObject({ ...wanted, restartCount });
    expect([conditions(node), node.events('ResizeCompleted').length]).toEqual([[], 1]);
  });

  it('is deferred while there is no room, also over a restart of the kubelet, and can be taken back', () => {
    const node = resize(new LoneKubelet().put(podOf('other', requests('1'))).start(requests('1')), requests('1500m'));
    const deferred = [['PodResizePending Deferred'], requests('1').resources.requests];
    expect([conditions(node.run(10)), allocated(node)]).toEqual(deferred);
    expect([conditions(node.restart().run(10)), allocated(node)]).toEqual(deferred);
    expect(node.events('ResizeDeferred')).toHaveLength(1);
    expect([conditions(resize(node, requests('1'))), node.events('ResizeStarted')]).toEqual([[], []]);
  });

  // biome-ignore format: one line for each case
  it.each([
    ['that has waited longest', requests, {}, 'first'],
    ['with the higher priority', requests, { priority: 1 }, 'second'],
    ['that is Guaranteed', exactly, {}, 'second'],
  ])('that is deferred goes first to the pod %s', (_, resources, spec, winner) => {
    const node = new LoneKubelet().put(podOf('first', requests('500m')), podOf('second', resources('500m'), spec));
    resize(resize(node.start(requests('1')), requests('1500m'), 'first'), resources('1500m'), 'second');
    node.terminate().run(3);
    expect(['first', 'second'].filter((name) => conditions(node, name).length === 0)).toEqual([winner]);
  });

  it('does not lower a memory limit to the usage or below, but tries again', () => {
    const node = new LoneKubelet().start(exactly('1', '20Mi'));
    node.runtime.memoryBytes.set('web', 10 * MI);
    expect(conditions(resize(node, exactly('1', '10Mi')).run(10))).toEqual(['PodResizeInProgress Error']);
    expect(node.events('ResizeError')).toEqual([
      expect.stringMatching(/pod memory limit \(10485760\).*container \\"web\\" memory limit/),
    ]);
    expect(node.containerStatus()).toMatchObject({
      resources: { limits: { memory: '20Mi' } },
      allocatedResources: { memory: '10Mi' },
    });
    node.runtime.memoryBytes.set('web', 10 * MI - 1);
    expect([conditions(node.run(10)), node.container().config.memoryLimitBytes]).toEqual([[], 10 * MI]);
  });

  it.each(['UpdateContainerResources', 'ListContainerStats'])(
    'goes on after %s has failed and the kubelet has restarted',
    (method) => {
      const node = new LoneKubelet().start(exactly('1', '20Mi'));
      node.runtime.errors.set(method, 'broken');
      expect(conditions(resize(node, exactly('1')))).toEqual(['PodResizeInProgress Error']);
      node.restart(() => node.runtime.errors.clear()).run(10);
      expect([conditions(node), node.container().config.memoryLimitBytes]).toEqual([[], 10 * MI]);
    },
  );

  it('is noticed if it was requested while the kubelet was down', () => {
    const node = new LoneKubelet().start(requests('1'));
    node.restart(() => resize(node, requests('2'))).run(10);
    expect([node.container().config.cpuRequestMillis, node.events('ResizeCompleted').length]).toEqual([2_000, 1]);
  });
});

it("reports a pod's own CPU request as it is, although cpu.weight rounds it", () => {
  const node = new LoneKubelet().start({}, requests('100m'));
  expect(node.status()['resources']).toMatchObject({ requests: { cpu: '100m' } });
});

it('reports the resources of a pod as its cgroups have them while it runs, and else as in its spec', () => {
  const node = new LoneKubelet().put(podOf('plain', requests('100m')));
  node.start(exactly('100m'), { restartPolicy: 'Never' });
  // The kubelet reads the CPU request back from the cgroup, where it is rounded to cpu.weight 4, which converts to 79m.
  const measured = { limits: { cpu: '100m', memory: '10Mi' }, requests: { cpu: '79m', memory: '10Mi' } };
  expect(node.status()['resources']).toEqual(measured);
  expect(node.containerStatus().resources).toEqual(exactly('100m').resources);
  expect(node.containerStatus('plain', 'plain').resources).toEqual(requests('100m').resources);
  expect(node.exit('web', 0).status()['resources']).toEqual(measured);
  const waiting = (cpu: string) => ({ ...requests(cpu), image: '?' });
  node.put(podOf('waits', waiting('100m'))).run(1);
  node.patch('pods/waits', { spec: { containers: [containerOf('waits', waiting('200m'))] } }).run(2);
  expect(node.status('waits')['resources']).toEqual(requests('200m').resources);
});
