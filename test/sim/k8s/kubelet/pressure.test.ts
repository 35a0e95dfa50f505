import { describe, expect, it } from 'vitest';
import { SYSTEM_BYTES } from '../../../../src/sim/k8s/api/protocols/node-memory.ts';
import { podWith } from './claims.ts';
import { containerOf, GI, LoneKubelet, MI, podOf } from './lone-kubelet.ts';

const CRITICAL = { priority: 2_000_000_000 };
const EMPTY_DIR = '/var/lib/kubelet/pods/web/volumes/kubernetes.io~empty-dir/data';
const hasPressure = (node: LoneKubelet, type: string) =>
  node.node.status?.conditions?.some((condition) => condition.type === type && condition.status === 'True');
const evicted = (node: LoneKubelet) =>
  node.api.events.flatMap((event) => (event['reason'] === 'Evicted' ? (event.metadata.name.split('.')[0] ?? '') : []));
const requesting = (requests: object) => ({ resources: { requests } });

describe('low memory', () => {
  const hard = { evictionHard: { 'memory.available': '1Gi' }, evictionPressureTransitionPeriod: '30s' };
  const ROOM = 3 * GI - SYSTEM_BYTES;

  it('begins below the threshold, and is reported for the transition period after its end', () => {
    const node = new LoneKubelet({ config: hard }).start(requesting({ memory: '1Gi' }));
    node.runtime.memoryBytes.set('web', ROOM);
    expect([hasPressure(node.run(20), 'MemoryPressure'), evicted(node)]).toEqual([false, []]);
    node.runtime.memoryBytes.set('web', ROOM + 4_096);
    expect([20, 10, 20].map((seconds) => hasPressure(node.run(seconds), 'MemoryPressure'))).toEqual([
      true,
      true,
      false,
    ]);
    expect(node.status()).toMatchObject({ phase: 'Failed', reason: 'Evicted' });
    expect(node.status().message).toMatch(
      /^The node was low on resource: memory. Threshold quantity: 1Gi, available: 1048572Ki. Container web was using \d+Ki, request is 1Gi,/,
    );
    expect(node.condition('DisruptionTarget')?.reason).toBe('TerminationByKubelet');
  });

  it('is watched with the default threshold, and without a request to the runtime', () => {
    const node = new LoneKubelet().start();
    node.runtime.memoryBytes.set('web', 4 * GI - SYSTEM_BYTES - 100 * MI);
    expect([evicted(node.run(20)), node.calls('ListContainerStats')]).toEqual([[], []]);
    node.runtime.memoryBytes.set('web', 4 * GI - SYSTEM_BYTES - 99 * MI);
    expect(node.run(20).status().message).toContain('Threshold quantity: 100Mi, available: 101376Ki.');
  });

  it('begins when the pods leave too little of what is not reserved', () => {
    const node = new LoneKubelet({ config: { systemReserved: { memory: '2Gi' } } }).start();
    node.runtime.memoryBytes.set('web', 2 * GI - 99 * MI);
    expect(evicted(node.run(20))).toEqual(['web']);
  });

  it('evicts no other pod while the first one stops', () => {
    const soft = { evictionSoft: { 'memory.available': '1Gi' }, evictionSoftGracePeriod: { 'memory.available': '1s' } };
    const node = new LoneKubelet({ config: { ...soft, evictionMaxPodGracePeriod: 30 } });
    node.put(podOf('small')).start({}, { terminationGracePeriodSeconds: 30 });
    node.runtime.stopSeconds.set('web', 25);
    node.runtime.memoryBytes.set('web', 3 * GI);
    expect([evicted(node.run(90)), node.running()]).toEqual([['web'], ['small']]);
  });

  it('evicts pods above their requests first, then by priority, then by excess, and never critical ones', () => {
    const node = new LoneKubelet({ config: hard });
    const pods = { within: ['100Mi', -1], high: ['1Mi', 5], little: ['90Mi', 0], much: ['10Mi', 0] } as const;
    for (const [name, [memory, priority]] of Object.entries(pods)) {
      node.put(podOf(name, requesting({ memory }), { priority }));
      node.runtime.memoryBytes.set(name, 100 * MI);
    }
    node.start({}, CRITICAL).runtime.memoryBytes.set('web', 3 * GI);
    expect([evicted(node.run(10)), evicted(node.run(40))]).toEqual([['much'], ['much', 'little', 'high', 'within']]);
    expect(node.status('within').message).not.toContain('was using');
    expect(node.logged('no pods are active')).toHaveLength(1);
  });

  it.each([
    [20, 30, 20],
    [20, 5, 5],
  ])(
    'by a soft threshold evicts after its grace period; of the limits %i and %i, the pod gets %i seconds',
    (evictionMaxPodGracePeriod, terminationGracePeriodSeconds, timeoutSeconds) => {
      const soft = {
        evictionSoft: { 'memory.available': '1Gi' },
        evictionSoftGracePeriod: { 'memory.available': '20s' },
      };
      const node = new LoneKubelet({ config: { ...soft, evictionMaxPodGracePeriod } }).start(
        {},
        { terminationGracePeriodSeconds },
      );
      node.runtime.memoryBytes.set('web', 3 * GI);
      expect([hasPressure(node.run(20), 'MemoryPressure'), evicted(node)]).toEqual([true, []]);
      expect(node.run(10).calls('StopContainer')).toMatchObject([{ timeoutSeconds }]);
    },
  );

  it('refuses only BestEffort pods that neither tolerate it nor are critical', () => {
    const node = new LoneKubelet({ config: hard }).start({}, CRITICAL);
    node.runtime.memoryBytes.set('web', 3 * GI);
    const ofClass = (qosClass: string, name: string, spec = {}) => ({
      ...podOf(name, {}, spec),
      status: { phase: 'Pending', qosClass },
    });
    const tolerations = [{ key: 'node.kubernetes.io/memory-pressure', operator: 'Exists' }];
    node.run(18).put(ofClass('BestEffort', 'plain'), ofClass('Burstable', 'burstable'));
    node.put(ofClass('BestEffort', 'tolerant', { tolerations }), ofClass('BestEffort', 'critical', CRITICAL)).run(1);
    expect(node.running().sort()).toEqual(['burstable', 'critical', 'tolerant', 'web']);
    expect(node.status('plain').message).toContain('The node had condition: [MemoryPressure]. ');
  });
});

describe('a full disk', () => {
  it('first loses the files of finished pods, then the pod that has written most, and refuses new pods', () => {
    const node = new LoneKubelet().put(podOf('done', { command: ['exit', '0'] }, { restartPolicy: 'Never' }));
    node
      .put(podOf('layer'), podWith({ emptyDir: {} }))
      .run(3)
      .runtime.layerBytes.set('layer', MI);
    node.write(`${EMPTY_DIR}/file`, '', 2 * MI);
    node.write('/large', '', 7 * GI);
    expect([hasPressure(node.run(10), 'DiskPressure'), evicted(node), node.container('done')]).toEqual([
      true,
      [],
      undefined,
    ]);
    expect(evicted(node.run(10))).toEqual(['web']);
    expect(node.calls('StopContainer')).toMatchObject([{ timeoutSeconds: 2 }]);
    expect(node.put(podOf('late')).run(1).status('late').message).toContain('[DiskPressure]');
  });

  it('stays full until the minimum reclaim is free too', () => {
    const config = {
      evictionHard: { 'nodefs.available': '1Gi' },
      evictionMinimumReclaim: { 'nodefs.available': '1Gi' },
      evictionPressureTransitionPeriod: '1s',
    };
    const node = new LoneKubelet({ config });
    // The system takes 2.3 of the 10 GiB.
    const states = [6, 7, 6, 5].map((size) => {
      node.write('/large', '', size * GI);
      return hasPressure(node.run(10), 'DiskPressure');
    });
    expect(states).toEqual([false, true, true, false]);
  });
});

describe('a limit on ephemeral storage', () => {
  const limited = (name: string, limit: string) =>
    containerOf(name, { resources: { limits: { 'ephemeral-storage': limit } } });
  const two = { containers: [limited('web', '1Ki'), limited('side', '1Ki')] };
  const sidecar = { ...limited('web', '1Ki'), restartPolicy: 'Always' };
  const withSidecar = { initContainers: [sidecar], containers: [limited('main', '1Gi')] };

  // biome-ignore format: one line for each case
  it.each([
    [{ sizeLimit: '1Ki' }, {}, 1_024, 0, undefined],
    [{ sizeLimit: '1Ki' }, {}, 1_025, 0, 'Usage of EmptyDir volume "data" exceeds the limit "1Ki". '],
    [{ sizeLimit: '1Ki' }, CRITICAL, 1_025, 0, undefined],
    [{}, two, 1_024, 1_020, undefined],
    [{}, two, 1_025, 1_020, 'Pod ephemeral local storage usage exceeds the total limit of containers 2Ki. '],
    [{ medium: 'Memory' }, two, 1_025, 1_020, undefined],
    [{}, two, 1, 1_021, 'Container web exceeded its local ephemeral storage limit "1Ki". '],
    [{}, withSidecar, 1, 1_021, 'Container web exceeded its local ephemeral storage limit "1Ki". '],
  ])('counts volume, layer and log: case %#', (emptyDir, spec, volumeBytes, layerBytes, message) => {
    const node = new LoneKubelet().put(podWith({ emptyDir }, spec), podOf('other')).run(1);
    node.write(`${EMPTY_DIR}/file`, '', volumeBytes);
    node.runtime.layerBytes.set('web', layerBytes).set('other', GI);
    node.print('web', ['log']);
    expect([node.run(21).events('Evicted'), node.status().phase]).toEqual(message ? [[message], 'Failed'] : [[], 'Running']);
  });
});
