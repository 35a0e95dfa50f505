/** Pods that the scheduler refuses, places after a change, or makes room for. */
import { claim, container, create, patch, pod, remove, type Step, sized } from '../admission/requests.ts';
import { boundClaim, type Cases, HOST, NODE, shows, volume, warns, ZONE } from './objects.ts';

const WEB = { labels: { app: 'web' } };
const labelSelector = { matchLabels: WEB.labels };
const HIGH = { priorityClassName: 'high' };
const USUAL_TOLERATIONS = ['not-ready', 'unreachable'].map((name) => ({
  key: `node.kubernetes.io/${name}`,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: 300,
}));
const ON_NODE = { nodeName: NODE };

const using = (claimName: string) => ({ volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }] });
const cpu = (amount: string) => ({ containers: [sized({ cpu: amount })] });
const waits = (inside: string, reason: string) => shows(`${inside}:pods/p`, reason);
const isPlaced = (inside: string, name = 'p') => shows(`${inside}:pods/${name}`, 'PodScheduled True');
const isPreempted = (inside: string) => shows(`${inside}:pods/first`, 'PreemptionByScheduler');
const kill = (inside: string) => ({ ...remove(`${inside}:pods/first`), body: { gracePeriodSeconds: 0 } });

/** The pod `first` is placed, `p` is refused, and is placed when `first` is gone. */
function conflict(inside: string, spec: object, reason: string, second = spec): Step[] {
  return [
    pod(inside, 'first', spec, WEB),
    isPlaced(inside, 'first'),
    pod(inside, 'p', second, WEB),
    waits(inside, reason),
    kill(inside),
    isPlaced(inside),
  ];
}

function preemption(inside: string, spec: object): Step[] {
  return [
    pod(inside, 'first', spec, WEB),
    isPlaced(inside, 'first'),
    pod(inside, 'p', { ...spec, ...HIGH }, WEB),
    isPreempted(inside),
    kill(inside),
    isPlaced(inside),
  ];
}

/** The claim `data` waits for the pod `p`. */
function delayed(inside: string, storageClass: object = {}): Step[] {
  return [
    create('storageclasses', inside, {
      provisioner: inside,
      volumeBindingMode: 'WaitForFirstConsumer',
      ...storageClass,
    }),
    claim(inside, 'data', '1Gi', { storageClassName: inside }),
    pod(inside, 'p', using('data')),
  ];
}

const disk = (source: object) => ({ volumes: [{ name: 'v', ...source }] });
const template = { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } };
const EPHEMERAL = disk({ ephemeral: { volumeClaimTemplate: template } });
const driver = (name: string, count: number) => ({ drivers: [{ name, nodeID: NODE, allocatable: { count } }] });

export const SCHEDULER_CASES: Cases = {
  'a host port is taken': (inside) =>
    conflict(inside, { containers: [container({ ports: [{ containerPort: 80, hostPort: 80 }] })] }, 'free ports'),
  'an iSCSI disk is taken': (inside) =>
    conflict(
      inside,
      disk({ iscsi: { targetPortal: 'a', iqn: 'iqn.2026-01.com.example:a', lun: 0 } }),
      'available disk',
    ),
  'an RBD image is taken': (inside) =>
    conflict(inside, disk({ rbd: { monitors: ['a'], image: 'a' } }), 'available disk'),
  'an EBS disk is taken': (inside) =>
    conflict(inside, disk({ awsElasticBlockStore: { volumeID: 'vol-1' } }), 'available disk'),
  'a GCE disk is taken': (inside) => conflict(inside, disk({ gcePersistentDisk: { pdName: 'a' } }), 'available disk'),
  'a ReadWriteOncePod claim is taken': (inside) => [
    ...boundClaim(inside, 'data', { accessModes: ['ReadWriteOncePod'] }),
    ...conflict(inside, using('data'), 'ReadWriteOncePod access mode'),
  ],
  'preemption for a ReadWriteOncePod claim': (inside) => [
    ...boundClaim(inside, 'data', { accessModes: ['ReadWriteOncePod'] }),
    ...preemption(inside, using('data')),
  ],
  'preemption for anti-affinity': (inside) =>
    preemption(inside, {
      affinity: {
        podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector, topologyKey: HOST }] },
      },
    }),
  'preemption for a spread constraint': (inside) =>
    preemption(inside, {
      topologySpreadConstraints: [
        { labelSelector, topologyKey: ZONE, maxSkew: 1, minDomains: 2, whenUnsatisfiable: 'DoNotSchedule' },
      ],
    }),
  'preemption spares a pod with a budget': (inside) => [
    create(`${inside}:poddisruptionbudgets`, 'web', { spec: { minAvailable: 1, selector: labelSelector } }),
    pod(inside, 'spared', { ...cpu('400m'), ...ON_NODE }, WEB),
    pod(inside, 'first', cpu('400m')),
    isPlaced(inside, 'first'),
    pod(inside, 'p', { ...cpu('400m'), ...HIGH }),
    isPreempted(inside),
    shows(`${inside}:pods/spared`, NODE),
  ],
  'a higher priority takes the nominated node': (inside) => [
    ...preemption(inside, cpu('1')).slice(0, 4),
    pod(inside, 'top', { ...cpu('1'), priorityClassName: 'higher' }),
    shows(`${inside}:pods/top`, `Pending ${NODE}`),
    kill(inside),
    isPlaced(inside, 'top'),
  ],
  'a volume is in another zone': (inside) => [
    ...boundClaim(inside, 'data', {}, { labels: { [ZONE]: 'b__c' } }),
    pod(inside, 'p', using('data')),
    waits(inside, 'no available volume zone'),
    patch(`persistentvolumes/${inside}-data`, { metadata: { labels: { [ZONE]: 'a__b' } } }),
    isPlaced(inside),
  ],
  'the volume of a claim is lost': (inside) => [
    ...boundClaim(inside, 'data'),
    remove(`persistentvolumes/${inside}-data`),
    patch(`persistentvolumes/${inside}-data`, { metadata: { finalizers: null } }),
    shows(`${inside}:persistentvolumeclaims/data`, 'Lost'),
    pod(inside, 'p', using('data')),
    waits(inside, 'bound to non-existent persistentvolume'),
  ],
  'a claim is being deleted': (inside) => [
    claim(inside, 'data', '1Gi'),
    patch(`${inside}:persistentvolumeclaims/data`, { metadata: { finalizers: ['example.com/hold'] } }),
    remove(`${inside}:persistentvolumeclaims/data`),
    pod(inside, 'p', using('data')),
    waits(inside, 'is being deleted'),
  ],
  'an ephemeral volume has a foreign claim': (inside) => [
    ...boundClaim(inside, 'p-v'),
    pod(inside, 'p', EPHEMERAL),
    waits(inside, '(pod is not owner)'),
    warns(inside, 'p', 'FailedBinding ephemeral volume v: PVC'),
  ],
  'a class allows only another zone': (inside) => [
    ...delayed(inside, { allowedTopologies: [{ matchLabelExpressions: [{ key: ZONE, values: ['b'] }] }] }),
    waits(inside, "didn't find available persistent volumes"),
    volume(inside),
    isPlaced(inside),
  ],
  'a driver has too little storage': (inside) => [
    create('csidrivers', inside, { spec: { storageCapacity: true } }),
    create(`${inside}:csistoragecapacities`, 'all', { storageClassName: inside, nodeTopology: {}, capacity: '1Mi' }),
    ...delayed(inside),
    waits(inside, 'did not have enough free storage'),
  ],
  'a node has too many volumes': (inside) => [
    create('csinodes', NODE, { spec: driver('disk.example.com', 1) }),
    ...boundClaim(inside, 'one'),
    ...boundClaim(inside, 'two'),
    ...conflict(inside, using('one'), 'exceed max volume count', using('two')),
    remove(`csinodes/${NODE}`),
  ],
  'a pod on the node has a foreign claim': (inside) => [
    create('csinodes', NODE, { spec: driver('disk.example.com', 1) }),
    ...boundClaim(inside, 'first-v'),
    pod(inside, 'first', { ...EPHEMERAL, ...ON_NODE }),
    warns(inside, 'first', 'FailedBinding'),
    pod(inside, 'p', using('first-v')),
    waits(inside, 'SchedulerError'),
    remove(`csinodes/${NODE}`),
  ],
  'a pod gets a toleration': (inside) => [
    patch(`nodes/${NODE}`, { spec: { unschedulable: true } }),
    // Waiting for a claim gives the real scheduler time to see the node's change.
    ...boundClaim(inside, 'data'),
    pod(inside, 'p'),
    waits(inside, 'were unschedulable'),
    patch(`${inside}:pods/p`, { spec: { tolerations: [...USUAL_TOLERATIONS, { operator: 'Exists' }] } }),
    isPlaced(inside),
    patch(`nodes/${NODE}`, { spec: { unschedulable: false } }),
  ],
  'a node gets the label of a spread constraint': (inside) => [
    pod(inside, 'p', {
      topologySpreadConstraints: [
        { labelSelector, topologyKey: 'rack', maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' },
      ],
    }),
    waits(inside, 'missing required label'),
    patch(`nodes/${NODE}`, { metadata: { labels: { rack: 'a' } } }),
    isPlaced(inside),
  ],
  'a node gets the label of an affinity': (inside) => [
    pod(inside, 'first', ON_NODE, WEB),
    pod(inside, 'p', {
      affinity: {
        podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector, topologyKey: 'row' }] },
      },
    }),
    waits(inside, 'pod affinity rules'),
    patch(`nodes/${NODE}`, { metadata: { labels: { row: 'a' } } }),
    isPlaced(inside),
  ],
};
