import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../src/sim/k8s/api/types.ts';
import { clonePlain } from '../../../../src/sim/kernel/clone.ts';
import { ControlPlane, node, pod } from './small-api-server.ts';

const UNSCHEDULABLE_CPU =
  '0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption: 0/1 nodes are available: 1 Preemption is not helpful for scheduling.';

describe('kube-scheduler', () => {
  it('binds a pod and records an event', () => {
    const plane = new ControlPlane();
    plane.create(node('node-1'), node('node-2'), pod('web'));
    plane.advance(1);
    expect(plane.stateOf('scheduler')).toBe('idle');
    expect(plane.pod('web').spec.nodeName).toMatch(/^node-[12]$/);
    expect(plane.events('Scheduled')).toEqual([
      `Successfully assigned default/web to ${plane.pod('web').spec.nodeName}`,
    ]);
  });

  it('spreads pods by their requests', () => {
    const plane = new ControlPlane();
    plane.create(node('node-1'), node('node-2'), ...['a', 'b', 'c', 'd'].map((name) => pod(name)));
    plane.advance(2);
    const nodes = ['a', 'b', 'c', 'd'].map((name) => plane.pod(name).spec.nodeName);
    expect(nodes.sort()).toEqual(['node-1', 'node-1', 'node-2', 'node-2']);
  });

  it('reports why no node is feasible, and retries when a suitable node is added', () => {
    const plane = new ControlPlane();
    plane.create(node('node-1', '1'), pod('big', '2'));
    plane.advance(2);
    expect(plane.events('FailedScheduling')).toEqual([UNSCHEDULABLE_CPU]);
    const condition = plane.pod('big').status?.conditions?.[0];
    expect(condition).toMatchObject({
      type: 'PodScheduled',
      status: 'False',
      reason: 'Unschedulable',
      message: UNSCHEDULABLE_CPU,
    });
    plane.create(node('node-2', '1'));
    plane.advance(5);
    expect(plane.scheduler.counts.attempts).toBe(1);
    plane.create(node('node-3', '4'));
    plane.advance(5);
    expect(plane.pod('big').spec.nodeName).toBe('node-3');
  });

  it('retries unschedulable pods after five minutes', () => {
    const plane = new ControlPlane();
    plane.create(node('node-1', '1'), pod('big', '2'));
    plane.advance(299);
    expect(plane.scheduler.counts.attempts).toBe(1);
    plane.advance(60);
    expect(plane.scheduler.counts.attempts).toBe(2);
  });

  it('ignores gated pods and those of other schedulers', () => {
    const plane = new ControlPlane();
    plane.create(
      node('node-1'),
      pod('other', '1', { schedulerName: 'mine' }),
      pod('gated', '1', { schedulingGates: [{ name: 'g' }] }),
    );
    plane.advance(5);
    expect(plane.pod('other').spec.nodeName).toBeUndefined();
    expect(plane.pod('gated').spec.nodeName).toBeUndefined();
    const gated = plane.pod('gated');
    plane.create({ ...gated, spec: { ...gated.spec, schedulingGates: [] } } as Pod);
    plane.advance(5);
    expect(plane.pod('gated').spec.nodeName).toBe('node-1');
  });

  it('preempts a pod of lower priority', () => {
    const plane = new ControlPlane();
    plane.create(node('node-1', '2'), pod('small', '2', { priority: 1 }));
    plane.advance(2);
    plane.create(pod('important', '2', { priority: 1000 }));
    plane.advance(10);
    expect(plane.pod('small')).toBeUndefined();
    expect(plane.pod('important').spec.nodeName).toBe('node-1');
    expect(plane.events('Preempted')).toEqual(['Preempted by pod uid-important on node node-1']);
    expect(plane.objects('/api/v1/events').flatMap((each) => each['related'] ?? [])).toMatchObject([
      { name: 'important' },
    ]);
    expect(plane.events('FailedScheduling')).toEqual([
      '0/1 nodes are available: 1 Insufficient cpu. preemption: found a potential placement for pod on node node-1, preempting 1 victims',
    ]);
  });

  it('preempts again after the deletion of a victim has failed', () => {
    const plane = new ControlPlane();
    plane.create(node('node-1', '2'), pod('small', '2', { priority: 1 }));
    plane.advance(2);
    plane.api.denied = 'DELETE pods';
    plane.create(pod('important', '2', { priority: 1000 }));
    plane.advance(1);
    expect([plane.pod('important').spec.nodeName, plane.events('Preempted')]).toEqual([undefined, []]);
    plane.api.denied = '';
    plane.advance(15);
    expect(plane.pod('important').spec.nodeName).toBe('node-1');
  });

  it('puts a victim that waits for its volume back into the queue, without deleting it', () => {
    const plane = new ControlPlane();
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    plane.create(
      node('node-1', '2'),
      {
        apiVersion: 'storage.k8s.io/v1',
        kind: 'StorageClass',
        metadata: { name: 'slow' },
        provisioner: 'disks.test',
        volumeBindingMode: 'WaitForFirstConsumer',
      },
      {
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name: 'data', namespace: 'default' },
        spec: { storageClassName: 'slow' },
      },
      pod('small', '2', { priority: 1, volumes }),
    );
    plane.advance(2);
    plane.create(pod('important', '2', { priority: 1000 }));
    plane.advance(10);
    expect(plane.pod('small').spec.nodeName).toBeUndefined();
    expect(plane.pod('important').spec.nodeName).toBe('node-1');
    expect(plane.events('Preempted')).toEqual([expect.stringContaining('(in kube-scheduler memory)')]);
  });

  it("counts what a pod still holds while the pod's own request is lowered", () => {
    const plane = new ControlPlane();
    const requests = (cpu: string) => ({ resources: { requests: { cpu } } });
    const shrinking = pod('shrinking', '1', { nodeName: 'node-1', ...requests('1') });
    plane.create(node('node-1', '4'), { ...shrinking, status: requests('3') }, pod('next', '2'));
    plane.advance(2);
    expect(plane.events('FailedScheduling')).toEqual([expect.stringContaining('1 Insufficient cpu')]);
  });

  it('backs off 1, 2, 4, 8, 10 seconds when the API server rejects the binding', () => {
    const plane = new ControlPlane();
    plane.advance(1);
    plane.api.refusal = 'no';
    plane.create(node('node-1'), pod('web'));
    const attempts: number[] = [];
    for (let second = 0; second < 40; second++) {
      plane.advance(1);
      attempts.push(plane.scheduler.counts.attempts);
    }
    expect(attempts.at(-1)).toBeGreaterThanOrEqual(6);
    expect(attempts.at(-1)).toBeLessThanOrEqual(7);
    expect(plane.events('FailedScheduling')[0]).toBe('running Bind plugin "DefaultBinder": no');
    plane.api.refusal = '';
    plane.advance(12);
    expect(plane.pod('web').spec.nodeName).toBe('node-1');
  });

  it('schedules nothing while another instance is the leader, and takes over when that one stops', () => {
    const plane = new ControlPlane(['--leader-elect=true']);
    plane.advance(3);
    plane.start('second', ['--leader-elect=true', '--secure-port=0']);
    plane.advance(5);
    expect([plane.stateOf('scheduler'), plane.stateOf('second')]).toEqual(['idle', 'standby']);
    plane.kernel.processes.signal('cp-1/scheduler', 'SIGTERM');
    plane.advance(10);
    expect([plane.stateOf('scheduler'), plane.stateOf('second')]).toEqual(['gone', 'idle']);
    plane.create(node('node-1'), pod('web'));
    plane.advance(2);
    expect(plane.pod('web').spec.nodeName).toBe('node-1');
  });

  it.each(['policy-config-file', 'algorithm-provider', 'scheduler-name', 'foo'])(
    'rejects the removed or unknown flag --%s',
    (flag) => {
      const plane = new ControlPlane([`--${flag}=x`]);
      plane.advance(1);
      expect(plane.stateOf('scheduler')).toBe('gone');
      expect(plane.log('scheduler')[0]).toBe(`Error: unknown flag: --${flag}`);
    },
  );

  it('reads profiles from --config', () => {
    const config = `
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: { kubeconfig: /etc/kubernetes/scheduler.conf }
leaderElection: { leaderElect: false }
profiles:
- schedulerName: default-scheduler
- schedulerName: packer
  pluginConfig:
  - name: NodeResourcesFit
    args: { scoringStrategy: { type: MostAllocated } }
  plugins: { score: { disabled: [{ name: NodeResourcesBalancedAllocation }, { name: PodTopologySpread }] } }
`;
    const plane = new ControlPlane(['--config=/etc/kubernetes/packer.yaml'], { '/etc/kubernetes/packer.yaml': config });
    plane.create(
      node('node-1'),
      node('node-2'),
      ...['a', 'b', 'c'].map((name) => pod(name, '1', { schedulerName: 'packer' })),
    );
    plane.advance(2);
    const nodes = new Set(['a', 'b', 'c'].map((name) => plane.pod(name).spec.nodeName));
    expect(nodes.size).toBe(1);
  });

  it('exits on an unsupported or invalid configuration', () => {
    const old = 'apiVersion: kubescheduler.config.k8s.io/v1beta3\nkind: KubeSchedulerConfiguration\n';
    const plane = new ControlPlane(['--config=/c.yaml'], { '/c.yaml': old });
    plane.advance(1);
    expect(plane.stateOf('scheduler')).toBe('gone');
    expect(plane.log('scheduler').join('\n')).toContain(
      'no kind \\"KubeSchedulerConfiguration\\" is registered for version \\"kubescheduler.config.k8s.io/v1beta3\\"',
    );
  });

  it('binds volumes that wait for their first consumer before the pod', () => {
    const plane = new ControlPlane();
    const claim = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data', namespace: 'default', uid: 'data' },
      spec: { storageClassName: 'local', accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      status: { phase: 'Pending' },
    };
    plane.create(
      node('node-1'),
      node('node-2'),
      {
        apiVersion: 'storage.k8s.io/v1',
        kind: 'StorageClass',
        metadata: { name: 'local' },
        provisioner: 'kubernetes.io/no-provisioner',
        volumeBindingMode: 'WaitForFirstConsumer',
      },
      {
        apiVersion: 'v1',
        kind: 'PersistentVolume',
        metadata: { name: 'disk' },
        spec: {
          storageClassName: 'local',
          capacity: { storage: '2Gi' },
          accessModes: ['ReadWriteOnce'],
          nodeAffinity: {
            required: {
              nodeSelectorTerms: [
                { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-2'] }] },
              ],
            },
          },
        },
        status: { phase: 'Available' },
      },
      claim,
      pod('db', '1', { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] }),
    );
    plane.advance(3);
    expect(plane.objects('/api/v1/persistentvolumes')[0]?.['spec']).toMatchObject({
      claimRef: { name: 'data', uid: 'data' },
    });
    expect(plane.pod('db').spec.nodeName).toBeUndefined();
    expect(plane.pod('db').status?.nominatedNodeName).toBe('node-2');
    const annotations = { 'pv.kubernetes.io/bind-completed': 'yes' };
    plane.create({
      ...claim,
      metadata: { ...claim.metadata, annotations },
      spec: { ...claim.spec, volumeName: 'disk' },
    });
    plane.advance(1);
    expect(plane.pod('db').spec.nodeName).toBe('node-2');
  });

  it('keeps plain data in memory, with the last decisions', () => {
    const plane = new ControlPlane();
    plane.create(node('node-1'), node('node-2'), pod('web'), pod('big', '9'));
    plane.advance(2);
    expect(() => clonePlain(plane.scheduler)).not.toThrow();
    const [first, second] = [...plane.scheduler.decisions].sort((a, b) => (a.pod < b.pod ? -1 : 1));
    expect(first?.rejected.get('node-1')).toEqual({ plugin: 'NodeResourcesFit', reasons: ['Insufficient cpu'] });
    expect(second?.scores?.plugins).toContain('NodeResourcesFit');
    expect([...(second?.feasible ?? [])].sort()).toEqual(['node-1', 'node-2']);
  });
});

const HEAD = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';
const scoring = (strategy: string) =>
  `${HEAD}profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: ${strategy}}}]}]`;

// The texts are those in the source of v1.36; v1.34 does not check the strategy's type against its ratio.
// biome-ignore format: one line for each case
it.each([
  ['--config=/none', '', 'open /none: no such file or directory'],
  ['--config=/c', 'a: [b', "yaml: line 1: did not find expected ',' or ']'"],
  ['--config=/c', scoring('{type: RequestedToCapacityRatio}'), 'Required value: must be specified when type is RequestedToCapacityRatio'],
  ['--config=/c', scoring('{type: MostAllocated, requestedToCapacityRatio: {shape: []}}'), 'Forbidden: must be nil when type is not RequestedToCapacityRatio'],
  ['--client-ca-file=/none', '', 'unable to load client CA provider: open /none: no such file or directory'],
])('kube-scheduler refuses to start with %s %j', (flag, file, error) => {
  const plane = new ControlPlane([flag], { '/c': file });
  plane.advance(1);
  expect(plane.log('scheduler').join()).toContain(error);
});

// Only a pod that was stored without validation has such a selector.
it.each([
  [{ operator: 'In' }, "values: Invalid value: null: for 'in', 'notin' operators, values set can't be empty"],
  [{ operator: 'Exists', values: ['a'] }, 'values: Invalid value: ["a"]: values set must be empty for exists'],
  [{ operator: 'Near' }, '"Near" is not a valid label selector operator'],
  [{ key: '-', operator: 'Exists' }, 'key: Invalid value: "-": name part must consist of'],
])('kube-scheduler cannot parse the affinity %j', (requirement, error) => {
  const term = { topologyKey: 'zone', labelSelector: { matchExpressions: [{ key: 'app', ...requirement }] } };
  const affinity = { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
  const plane = new ControlPlane();
  plane.create(node('node-1'), pod('web', '1', { affinity }));
  plane.advance(1);
  expect(plane.events('FailedScheduling').join()).toContain(error);
});

it('kube-scheduler lists all problems of the affinities of a pod', () => {
  const terms = (labelSelector: object) => ({
    requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'zone', labelSelector }],
  });
  const affinity = {
    podAffinity: terms({ matchLabels: { '-': '-' } }),
    podAntiAffinity: terms({ matchLabels: { a: '-' } }),
  };
  const plane = new ControlPlane();
  plane.create(node('node-1'), pod('web', '1', { affinity }));
  plane.advance(1);
  expect(plane.events('FailedScheduling').join()).toMatch(
    /parsing pod: \[requiredAffinityTerms: \[key: Invalid value: .*, values\[0\]\[-\]: .*\], requiredAntiAffinityTerms: values/,
  );
});

describe('a pod with a claim', () => {
  const storage = (kind: string, fields: object) => ({
    apiVersion: 'storage.k8s.io/v1',
    kind,
    metadata: { name: 'disk' },
    ...fields,
  });
  const claim = (spec: object, annotations = {}) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data', namespace: 'default', uid: 'data', annotations },
    spec: { storageClassName: 'disk', resources: { requests: { storage: '1Gi' } }, ...spec },
  });
  const disk = storage('StorageClass', { provisioner: 'disk', volumeBindingMode: 'WaitForFirstConsumer' });
  const driver = storage('CSIDriver', { spec: { preventPodSchedulingIfMissing: true } });
  const without = (...names: string[]) =>
    `${HEAD}profiles: [{plugins: {multiPoint: {disabled: ${JSON.stringify(names.map((name) => ({ name })))}}}}]`;

  // biome-ignore format: one line for each case
  it.each([
    ['PreBind plugin "VolumeBinding": binding volumes: context deadline exceeded', [disk, claim({})], HEAD, 610],
    ['bound to non-existent pv(s)', [claim({ volumeName: 'gone' }, { 'pv.kubernetes.io/bind-completed': 'yes' })], without('VolumeZone'), 1],
    ['disk CSI driver is not installed on the node', [disk, driver, claim({})], HEAD, 1],
    ['looking up PVC default/data', [], without('VolumeZone', 'VolumeBinding', 'VolumeRestrictions'), 1],
  ])('is not placed: %s', (error, objects, config, seconds) => {
    const connection = '\nclientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}\nleaderElection: {leaderElect: false}';
    const plane = new ControlPlane(['--config=/c', '--feature-gates=VolumeLimitScaling=true'], { '/c': config + connection });
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    plane.create(node('node-1'), ...objects, pod('db', '1', { volumes }));
    plane.advance(seconds);
    expect(plane.events('FailedScheduling').join()).toContain(error);
  });

  it('is not placed if the selected node cannot be written to the claim', () => {
    const plane = new ControlPlane();
    plane.api.denied = 'PUT persistentvolumeclaims';
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
    plane.create(node('node-1'), disk, claim({}), pod('db', '1', { volumes }));
    plane.advance(1);
    expect(plane.events('FailedScheduling')).toContain('running PreBind plugin "VolumeBinding": denied');
  });
});
