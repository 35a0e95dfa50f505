/**
 * The official manifest of Longhorn, which replicates volumes between the nodes.
 * @source longhorn/longhorn:deploy/longhorn.yaml
 */
import type { KubeObject } from '../../k8s/api/types.ts';
import { binding, configMap } from '../../k8s/manifests/objects.ts';
import { CONFIRMATION } from './objects.ts';

const NAMESPACE = 'longhorn-system';
const ACCOUNT = 'longhorn-service-account';
const PRIORITY = 'longhorn-critical';
const MANAGER = 'longhorn-manager';
const REGISTRY = 'docker.io/longhornio';
const ALL = ['*'];

export function longhornObjects(version: string): KubeObject[] {
  const subjects = [{ kind: 'ServiceAccount', name: ACCOUNT, namespace: NAMESPACE }];
  return [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE } },
    {
      apiVersion: 'scheduling.k8s.io/v1',
      kind: 'PriorityClass',
      metadata: { name: PRIORITY },
      description:
        'Ensure Longhorn pods have the highest priority to prevent any unexpected eviction by the Kubernetes scheduler under node pressure',
      globalDefault: false,
      preemptionPolicy: 'PreemptLowerPriority',
      value: 1_000_000_000,
    },
    ...[ACCOUNT, 'longhorn-ui-service-account', 'longhorn-support-bundle'].map((name) => ({
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { name, namespace: NAMESPACE },
    })),
    configMap('longhorn-default-resource', { 'default-resource.yaml': '' }, NAMESPACE),
    configMap('longhorn-default-setting', { 'default-setting.yaml': `priority-class: "${PRIORITY}"` }, NAMESPACE),
    configMap('longhorn-storageclass', { 'storageclass.yaml': STORAGE_CLASS }, NAMESPACE),
    ...Object.entries(KINDS).map(([plural, [kind, shortName]]) => definition(plural, kind, shortName)),
    ...roles(),
    binding('ClusterRole', 'longhorn-bind', 'longhorn-role', subjects),
    binding('ClusterRole', 'longhorn-support-bundle', 'cluster-admin', [
      { kind: 'ServiceAccount', name: 'longhorn-support-bundle', namespace: NAMESPACE },
    ]),
    binding('Role', 'longhorn', 'longhorn', subjects, NAMESPACE),
    service('longhorn-backend', { name: 'manager', port: 9_500, targetPort: 'manager' }, { app: MANAGER }),
    service('longhorn-frontend', { name: 'http', port: 80, targetPort: 'http' }, { app: 'longhorn-ui' }),
    service(
      'longhorn-admission-webhook',
      { name: 'admission-webhook', port: 9_502, targetPort: 'admission-wh' },
      { 'longhorn.io/admission-webhook': 'longhorn-admission-webhook' },
    ),
    service(
      'longhorn-recovery-backend',
      { name: 'recovery-backend', port: 9_503, targetPort: 'recov-backend' },
      { 'longhorn.io/recovery-backend': 'longhorn-recovery-backend' },
    ),
    manager(version),
    deployer(version),
    userInterface(version),
  ];
}

const STORAGE_CLASS = `kind: StorageClass
apiVersion: storage.k8s.io/v1
metadata:
  name: longhorn
  annotations:
    storageclass.kubernetes.io/is-default-class: "true"
provisioner: driver.longhorn.io
allowVolumeExpansion: true
reclaimPolicy: "Delete"
volumeBindingMode: Immediate
parameters:
  numberOfReplicas: "3"
  staleReplicaTimeout: "30"
  fromBackup: ""
  fsType: "ext4"
  dataLocality: "disabled"
  unmapMarkSnapChainRemoved: "ignored"
  disableRevisionCounter: "true"
  dataEngine: "v1"
  backupTargetName: "default"
`;

/** Plural name → kind and short name. */
const KINDS: Readonly<Record<string, readonly [string, string]>> = {
  backingimagedatasources: ['BackingImageDataSource', 'lhbids'],
  backingimagemanagers: ['BackingImageManager', 'lhbim'],
  backingimages: ['BackingImage', 'lhbi'],
  backupbackingimages: ['BackupBackingImage', 'lhbbi'],
  backups: ['Backup', 'lhb'],
  backuptargets: ['BackupTarget', 'lhbt'],
  backupvolumes: ['BackupVolume', 'lhbv'],
  enginefrontends: ['EngineFrontend', 'lhef'],
  engineimages: ['EngineImage', 'lhei'],
  engines: ['Engine', 'lhe'],
  instancemanagers: ['InstanceManager', 'lhim'],
  nodes: ['Node', 'lhn'],
  orphans: ['Orphan', 'lho'],
  recurringjobs: ['RecurringJob', 'lhrj'],
  replicas: ['Replica', 'lhr'],
  settings: ['Setting', 'lhs'],
  shardgroups: ['ShardGroup', 'lhsg'],
  shards: ['Shard', 'lhsd'],
  sharemanagers: ['ShareManager', 'lhsm'],
  snapshots: ['Snapshot', 'lhsnap'],
  supportbundles: ['SupportBundle', 'lhbundle'],
  systembackups: ['SystemBackup', 'lhsb'],
  systemrestores: ['SystemRestore', 'lhsr'],
  volumeattachments: ['VolumeAttachment', 'lhva'],
  volumes: ['Volume', 'lhv'],
};

const AGE = ['Age', '.metadata.creationTimestamp', 'date'] as const;
const SCHEDULABLE = ".status.conditions[?(@.type=='Schedulable')].status";
const COLUMNS: Readonly<Record<string, readonly (readonly [string, string, string])[]>> = {
  volumes: [
    ['Data Engine', '.spec.dataEngine', 'string'],
    ['State', '.status.state', 'string'],
    ['Robustness', '.status.robustness', 'string'],
    ['Scheduled', SCHEDULABLE, 'string'],
    ['Size', '.spec.size', 'string'],
    ['Node', '.status.currentNodeID', 'string'],
    AGE,
  ],
  settings: [['Value', '.value', 'string'], AGE],
  replicas: [
    ['Data Engine', '.spec.dataEngine', 'string'],
    ['State', '.status.currentState', 'string'],
    ['Node', '.spec.nodeID', 'string'],
    ['Disk', '.spec.diskID', 'string'],
    AGE,
  ],
  nodes: [
    ['Ready', ".status.conditions[?(@.type=='Ready')].status", 'string'],
    ['AllowScheduling', '.spec.allowScheduling', 'boolean'],
    ['Schedulable', SCHEDULABLE, 'string'],
    AGE,
  ],
};

const SIMULATED_KINDS = ['Node', 'Replica', 'Setting', 'Volume'];

const ONE_SETTING = {
  'x-kubernetes-validations': [
    {
      rule: `self.metadata.name == '${CONFIRMATION}'`,
      message: `not simulated: Longhorn's settings other than ${CONFIRMATION}`,
    },
  ],
};

function definition(plural: string, kind: string, shortName: string): KubeObject {
  const free = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  const fields = kind === 'Setting' ? { value: { type: 'string' } } : { spec: free };
  const columns = (COLUMNS[plural] ?? [AGE]).map(([name, jsonPath, type]) => ({ name, jsonPath, type }));
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.longhorn.io`, labels: { 'longhorn-manager': '' } },
    spec: {
      group: 'longhorn.io',
      names: { kind, listKind: `${kind}List`, plural, singular: kind.toLowerCase(), shortNames: [shortName] },
      scope: 'Namespaced',
      versions: [
        {
          name: 'v1beta2',
          served: true,
          storage: true,
          subresources: { status: {} },
          additionalPrinterColumns: columns,
          schema: {
            openAPIV3Schema: {
              type: 'object',
              properties: { ...fields, status: free },
              ...(kind === 'Setting' && ONE_SETTING),
            },
          },
          ...(!SIMULATED_KINDS.includes(kind) && {
            deprecated: true,
            deprecationWarning: `not simulated: Longhorn's ${kind}s. It creates none, and yours have no effect`,
          }),
        },
      ],
    },
  };
}

function roles(): KubeObject[] {
  const rule = (group: string, resources: readonly string[], verbs = ALL) => ({ apiGroups: [group], resources, verbs });
  const read = ['get', 'list', 'watch'];
  const resources = Object.keys(KINDS).flatMap((plural) => [plural, `${plural}/status`]);
  const workloads = ['daemonsets', 'statefulsets', 'deployments', 'replicasets'];
  const snapshots = [
    'volumesnapshotclasses',
    'volumesnapshots',
    'volumesnapshotcontents',
    'volumesnapshotcontents/status',
  ];
  const own = ['pods', 'pods/log', 'events', 'secrets', 'services', 'endpoints', 'configmaps', 'serviceaccounts'];
  const claims = ['persistentvolumeclaims', 'persistentvolumeclaims/status'];
  const storage = [
    'storageclasses',
    'volumeattachments',
    'volumeattachments/status',
    'volumeattributesclasses',
    'csinodes',
  ];
  return [
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: 'longhorn-role' },
      rules: [
        rule('apiextensions.k8s.io', ['customresourcedefinitions']),
        rule('', ['pods'], [...read, 'delete', 'deletecollection']),
        rule('', ['secrets', 'services', 'endpoints', 'configmaps', 'serviceaccounts', 'pods/log'], read),
        rule('', ['events', 'persistentvolumes', ...claims, 'nodes']),
        rule('', ['namespaces'], ['get', 'list']),
        rule('apps', workloads, read),
        rule('batch', ['jobs', 'cronjobs'], read),
        rule('policy', ['poddisruptionbudgets'], read),
        rule('scheduling.k8s.io', ['priorityclasses'], ['watch', 'list']),
        rule('storage.k8s.io', [...storage, 'csidrivers', 'csistoragecapacities']),
        rule('snapshot.storage.k8s.io', snapshots),
        rule('longhorn.io', resources),
        rule('coordination.k8s.io', ['leases'], read),
      ],
    },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'Role',
      metadata: { name: 'longhorn', namespace: NAMESPACE },
      rules: [
        rule('', [...own, ...claims]),
        rule('apps', workloads),
        rule('batch', ['jobs', 'cronjobs']),
        rule('policy', ['poddisruptionbudgets']),
        rule('coordination.k8s.io', ['leases']),
      ],
    },
  ];
}

function service(name: string, port: object, selector: Readonly<Record<string, string>>): KubeObject {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: NAMESPACE },
    spec: { type: 'ClusterIP', selector, ports: [port] },
  };
}

function field(name: string, fieldPath: string): object {
  return { name, valueFrom: { fieldRef: { fieldPath } } };
}

function workload(kind: 'DaemonSet' | 'Deployment', name: string, spec: object, more: object = {}): KubeObject {
  const labels = { app: name };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name, namespace: NAMESPACE, labels },
    spec: {
      ...more,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { priorityClassName: PRIORITY, serviceAccountName: ACCOUNT, ...spec } },
    },
  };
}

function manager(version: string): KubeObject {
  const image = (name: string, tag = version) => `${REGISTRY}/${name}:${tag}`;
  const container = {
    name: MANAGER,
    image: image(MANAGER),
    imagePullPolicy: 'IfNotPresent',
    securityContext: { privileged: true },
    command: [
      MANAGER,
      '-d',
      'daemon',
      ...['--engine-image', image('longhorn-engine')],
      ...['--instance-manager-image', image('longhorn-instance-manager')],
      ...['--share-manager-image', image('longhorn-share-manager')],
      ...['--backing-image-manager-image', image('backing-image-manager')],
      ...['--support-bundle-manager-image', image('support-bundle-kit', 'v0.0.92')],
      ...['--manager-image', image(MANAGER)],
      ...['--service-account', ACCOUNT],
      '--upgrade-version-check',
    ],
    ports: [
      { containerPort: 9_500, name: 'manager' },
      { containerPort: 9_502, name: 'admission-wh' },
      { containerPort: 9_503, name: 'recov-backend' },
    ],
    readinessProbe: { httpGet: { path: '/v1/healthz', port: 9_502, scheme: 'HTTPS' } },
    volumeMounts: [{ name: 'longhorn', mountPath: '/var/lib/longhorn/', mountPropagation: 'Bidirectional' }],
    env: [
      field('POD_NAME', 'metadata.name'),
      field('POD_NAMESPACE', 'metadata.namespace'),
      field('POD_IP', 'status.podIP'),
      field('NODE_NAME', 'spec.nodeName'),
      { name: 'LONGHORN_DATA_PATH', value: '/var/lib/longhorn/' },
    ],
  };
  const share = {
    name: 'pre-pull-share-manager-image',
    image: image('longhorn-share-manager'),
    imagePullPolicy: 'IfNotPresent',
    command: ['sh', '-c', 'echo share-manager image pulled && sleep infinity'],
  };
  const volumes = [{ name: 'longhorn', hostPath: { path: '/var/lib/longhorn/' } }];
  return workload('DaemonSet', MANAGER, { containers: [container, share], volumes });
}

/** Versions of the sidecars in the release v1.12.1. */
const SIDECARS = {
  CSI_ATTACHER_IMAGE: 'csi-attacher:v4.12.0',
  CSI_PROVISIONER_IMAGE: 'csi-provisioner:v5.3.0',
  CSI_NODE_DRIVER_REGISTRAR_IMAGE: 'csi-node-driver-registrar:v2.17.0',
  CSI_RESIZER_IMAGE: 'csi-resizer:v2.2.1',
  CSI_SNAPSHOTTER_IMAGE: 'csi-snapshotter:v8.6.0',
  CSI_LIVENESS_PROBE_IMAGE: 'livenessprobe:v2.19.0',
};

const WAIT =
  'while [ $(curl -m 1 -s -o /dev/null -w "%{http_code}" http://longhorn-backend:9500/v1) != "200" ]; do echo waiting; sleep 2; done';

function deployer(version: string): KubeObject {
  const image = `${REGISTRY}/${MANAGER}:${version}`;
  const flags = ['--manager-image', image, '--manager-url', 'http://longhorn-backend:9500/v1'];
  const container = {
    name: 'longhorn-driver-deployer',
    image,
    imagePullPolicy: 'IfNotPresent',
    command: [MANAGER, '-d', 'deploy-driver', ...flags],
    env: [
      field('POD_NAMESPACE', 'metadata.namespace'),
      field('NODE_NAME', 'spec.nodeName'),
      field('SERVICE_ACCOUNT', 'spec.serviceAccountName'),
      ...Object.entries(SIDECARS).map(([name, value]) => ({ name, value: `${REGISTRY}/${value}` })),
    ],
  };
  const initContainers = [{ name: 'wait-longhorn-manager', image, command: ['sh', '-c', WAIT] }];
  const spec = { initContainers, containers: [container], securityContext: { runAsUser: 0 } };
  return workload('Deployment', 'longhorn-driver-deployer', spec, { replicas: 1 });
}

function userInterface(version: string): KubeObject {
  const container = {
    name: 'longhorn-ui',
    image: `${REGISTRY}/longhorn-ui:${version}`,
    imagePullPolicy: 'IfNotPresent',
    ports: [{ containerPort: 8_000, name: 'http' }],
    env: [
      { name: 'LONGHORN_MANAGER_IP', value: 'http://longhorn-backend:9500' },
      { name: 'LONGHORN_UI_PORT', value: '8000' },
    ],
  };
  const spec = { serviceAccountName: 'longhorn-ui-service-account', containers: [container] };
  return workload('Deployment', 'longhorn-ui', spec, { replicas: 2 });
}
