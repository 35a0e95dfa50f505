/** Pods that the API server refuses or warns about. */
import {
  container,
  create,
  differs,
  many,
  namespace,
  pod,
  says,
  sized,
  type Table,
  update,
} from '../admission/requests.ts';

const spec = (fields: object, metadata: object = {}) => pod('pods', 'a', fields, metadata);
const annotated = (annotations: object, fields: object = {}) => spec(fields, { annotations });
const inContainer = (fields: object, more: object = {}) => spec({ containers: [container(fields)], ...more });
const secure = (securityContext: object) => inContainer({ securityContext });
const windowsUser = (runAsUserName: string) => secure({ windowsOptions: { runAsUserName } });
const variable = (valueFrom: object) => inContainer({ env: [{ name: 'A', valueFrom }] });
const restarting = (restartPolicyRules: object[]) => inContainer({ restartPolicy: 'Never', restartPolicyRules });
const onExit = (values: number[]) => ({ action: 'Restart', exitCodes: { operator: 'In', values } });
const using = (...claims: object[]) => inContainer({ resources: { claims } }, { resourceClaims: [DEVICE] });
const volume = (source: object) => spec({ volumes: [{ name: 'v', ...source }] });
const projected = (...sources: object[]) => volume({ projected: { sources } });
const downward = (item: object) => volume({ downwardAPI: { items: [item] } });
const onNodes = (term: object) => ({ affinity: { nodeAffinity: { [HARD]: { nodeSelectorTerms: [term] } } } });
const edit = (name: string, changes: Readonly<Record<string, unknown>>) => update(`pods:pods/${name}`, changes);

const HARD = 'requiredDuringSchedulingIgnoredDuringExecution';
const COST = 'controller.kubernetes.io/pod-deletion-cost';
const MIRROR = 'kubernetes.io/config.mirror';
const SECCOMP = 'seccomp.security.alpha.kubernetes.io/pod';
const APP_ARMOR = 'container.apparmor.security.beta.kubernetes.io';
const DEVICE = { name: 'gpu', resourceClaimName: 'gpu' };
const EPHEMERAL = {
  name: 'v',
  ephemeral: {
    volumeClaimTemplate: { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } },
  },
};
const CLAIM = { name: 'data', persistentVolumeClaim: { claimName: 'a-v' } };
const FILE = { name: 'a', items: [{ key: 'k', path: 'p' }] };
const ISCSI = { targetPortal: 'a', iqn: 'iqn.2020-01.com.example:a' };
const GATED = { schedulingGates: [{ name: 'a' }], nodeSelector: { a: 'b' }, ...onNodes({}) };
const RESTARTS = { resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }] };
const MAPPING = { containerName: 'c', resourceName: 'example.com/gpu', requestName: 'a' };
const extended = (status: object) => edit('devices/status', { 'status.extendedResourceClaimStatus': status });
const health = (allocatedResourcesStatus: object[], list = 'containerStatuses') =>
  edit('devices/status', { [`status.${list}`]: [{ name: 'c', allocatedResourcesStatus }] });
const NEWER_RESIZE = 'since 1.36, init containers and the resources of the pod itself can be resized';

export const PODS: Table = {
  'a new pod': [
    ...namespace('pods'),
    says('must set spec.nodeName', annotated({ [MIRROR]: 'a' })),
    says('static pods', annotated({ [MIRROR]: 'a' }, { nodeName: 'n', resourceClaims: [DEVICE] })),
    says('32bit', annotated({ [COST]: '2147483648' })),
    says(
      '201',
      pod('pods', 'cheap', { nodeSelector: { constructor: 'a' } }, { annotations: { [COST]: '-2147483648' } }),
    ),
    says('shareProcessNamespace: Forbidden', spec({ os: { name: 'windows' }, shareProcessNamespace: false })),
    says('at least one DNS', spec({ dnsPolicy: 'None', dnsConfig: {} })),
    says(
      '2048 characters',
      spec({
        dnsConfig: { nameservers: many(4, () => '192.0.2.1'), searches: ['.', ...many(33, () => 'a'.repeat(63))] },
      }),
    ),
    says(
      'spec.resources: Forbidden',
      spec({ os: { name: 'windows' }, hostUsers: false, resources: { limits: { cpu: '1' } } }),
    ),
    says(
      "'In' or 'NotIn'",
      spec(
        onNodes({
          matchExpressions: [
            { key: 'a', operator: 'In' },
            { key: 'a', operator: 'Exists', values: ['a'] },
          ],
        }),
      ),
    ),
    differs(
      'the operators Lt and Gt are newer than 1.34',
      says('"Lt", "Gt"', spec({ tolerations: [{ key: 'a', operator: 'Lt', value: '1' }] })),
    ),
    says(
      'is deprecated since',
      pod('pods', 'spread', {
        topologySpreadConstraints: [
          { maxSkew: 1, topologyKey: 'beta.kubernetes.io/os', whenUnsatisfiable: 'DoNotSchedule' },
        ],
      }),
    ),
    says(
      'is invalid, a valid label',
      pod('pods', 'prefers', {
        affinity: {
          nodeAffinity: {
            preferredDuringSchedulingIgnoredDuringExecution: [
              { weight: 1, preference: { matchExpressions: [{ key: 'a', operator: 'In', values: ['-'] }] } },
            ],
          },
        },
      }),
    ),
  ],
  'a container': [
    says('env[0].name: Required', inContainer({ env: [{ name: '' }] })),
    differs('1.34 calls the list too long', says('Too many: 21', restarting(many(21, () => onExit([1]))))),
    differs('1.34 calls the list too long', says('Too many: 256', restarting([onExit(many(256, Number))]))),
    says('does not support subscript', variable({ fieldRef: { fieldPath: "metadata.name['a']" } })),
    says('"-a": name part', variable({ fieldRef: { fieldPath: "metadata.annotations['-A']" } })),
    says('Unsupported value', variable({ fieldRef: { fieldPath: 'status.phase' } })),
    says('local ephemeral', variable({ resourceFieldRef: { resource: 'limits.ephemeral-storage', divisor: '2' } })),
    says('must be equal', spec({ containers: [sized({ 'example.com/gpu': '1' }, { 'example.com/gpu': '2' })] })),
    says('name standard', spec({ containers: [sized({}, { 'requests.example.com/gpu': '1' })] })),
    says(
      'Duplicate value: "gpu/a"',
      using({ name: 'gpu', request: 'a' }, { name: 'gpu', request: 'a' }, { name: 'gpu' }),
    ),
    says(
      'is None or not',
      inContainer(
        {
          volumeMounts: [
            {
              name: 'v',
              mountPath: '/a',
              readOnly: true,
              recursiveReadOnly: 'Enabled',
              mountPropagation: 'HostToContainer',
            },
          ],
        },
        { volumes: [{ name: 'v' }] },
      ),
    ),
    says(
      'must be unique',
      inContainer({ volumeDevices: many(2, (i) => ({ name: 'data', devicePath: `/${i}` })) }, { volumes: [CLAIM] }),
    ),
  ],
  'a security context': [
    says('CAP_SYS_ADMIN', secure({ allowPrivilegeEscalation: false, capabilities: { add: ['CAP_SYS_ADMIN'] } })),
    says(
      "'hostNetwork' is true",
      spec({ hostNetwork: true, securityContext: { sysctls: [{ name: 'net/core/somaxconn' }] } }),
    ),
    says("'hostIPC' is true", spec({ hostIPC: true, securityContext: { sysctls: [{ name: 'kernel/sem' }] } })),
    says('4095 bytes', secure({ appArmorProfile: { type: 'Localhost', localhostProfile: ' '.repeat(4096) } })),
    says('can only be set', secure({ appArmorProfile: { type: 'Unconfined', localhostProfile: 'a' } })),
    says('one backslash', windowsUser('a\\b\\c')),
    says('cannot be empty', windowsUser('a\\')),
    says('periods or spaces', windowsUser('.'.repeat(105))),
    says("must not contain '..'", annotated({ [SECCOMP]: 'localhost/../a' })),
    says('container not found', annotated({ [`${APP_ARMOR}/other`]: 'unconfined' })),
    says(
      'type in annotation',
      annotated({ [SECCOMP]: 'runtime/default' }, { securityContext: { seccompProfile: { type: 'Unconfined' } } }),
    ),
    says(
      'profile in annotation',
      annotated(
        { [SECCOMP]: 'localhost/a' },
        { securityContext: { seccompProfile: { type: 'Localhost', localhostProfile: 'b' } } },
      ),
    ),
  ],
  "a pod's volume": [
    says('Duplicate value', spec({ volumes: [{ name: 'v' }, { name: 'v' }] })),
    says("must not start with '..'", volume({ secret: { items: [{ path: '..a' }] } })),
    says('reference: Required', volume({ image: {} })),
    says('one of fieldRef', downward({})),
    says('simultaneously', downward({ path: 'a', fieldRef: { fieldPath: 'metadata.name' }, resourceFieldRef: {} })),
    says('containerName: Required', downward({ path: 'a', resourceFieldRef: { resource: 'limits.cpu' } })),
    says('2^32', projected({ serviceAccountToken: { path: 'a', expirationSeconds: 2 ** 33 } })),
    says('type per source', projected({ secret: {}, configMap: { name: 'a' } })),
    says('conflicting duplicate', projected({ secret: FILE }, { configMap: FILE })),
    says(
      'overlapping paths',
      pod('pods', 'hidden', {
        volumes: [{ name: 'v', projected: { sources: [{ secret: FILE }, { serviceAccountToken: { path: 'p' } }] } }],
      }),
    ),
    says('volumeClaimTemplate: Required', volume({ ephemeral: {} })),
    says('must not reference a PVC', spec({ volumes: [EPHEMERAL, CLAIM] })),
    says('PVC name', pod('pods', 'a'.repeat(253), { volumes: [EPHEMERAL] })),
    says('/subscriptions/', volume({ azureDisk: { diskName: 'a', diskURI: 'a', kind: 'Managed', cachingMode: 'a' } })),
    says('lun is required', volume({ fc: { targetWWNs: ['a'], wwids: ['a'] } })),
    says('between 0 and 255', volume({ fc: { targetWWNs: ['a'], lun: 256 } })),
    says('are reserved', volume({ flexVolume: { driver: 'a', options: { 'k8s.io/a': 'a' } } })),
    says("must not contain '/'", volume({ flocker: { datasetName: 'a/b', datasetUUID: 'a' } })),
    says('starting with iqn', volume({ iscsi: { ...ISCSI, chapAuthSession: true, initiatorName: 'a' } })),
    says('must be a UUID', volume({ quobyte: { registry: 'a:1', volume: 'a', tenant: 'a'.repeat(65) } })),
    says('secretRef.name', volume({ storageos: { volumeName: 'A', secretRef: {} } })),
  ],
  'an update of a pod': [
    pod('pods', 'timed', { activeDeadlineSeconds: 5 }),
    says('to nil value', edit('timed', { 'spec.activeDeadlineSeconds': undefined })),
    says('between 0 and', edit('timed', { 'spec.activeDeadlineSeconds': -1 })),
    says('previous value', edit('timed', { 'spec.activeDeadlineSeconds': 6 })),
    says('whitespace', edit('timed', { 'spec.containers.0.image': ' a' })),
    says('may not add AppArmor', edit('timed', { 'metadata.annotations': { [`${APP_ARMOR}/c`]: 'unconfined' } })),
    pod('pods', 'mirror', { nodeName: 'n' }, { annotations: { [MIRROR]: 'a' } }),
    says('may not remove or update mirror', edit('mirror', { 'metadata.annotations': {} })),
    pod('pods', 'gated', GATED),
    says('additions to spec.nodeSelector', edit('gated', { 'spec.nodeSelector.a': 'c' })),
    says(
      'only additions are allowed',
      edit('gated', { 'spec.affinity': onNodes({ matchExpressions: [{ key: 'a', operator: 'Exists' }] }).affinity }),
    ),
    pod('pods', 'ephemeral', { volumes: [EPHEMERAL] }),
    says(
      'may not change fields',
      edit('ephemeral', { 'spec.volumes.0.ephemeral.volumeClaimTemplate.metadata.labels.a': 'b' }),
    ),
  ],
  'a resize': [
    pod('pods', 'windows', { os: { name: 'windows' } }),
    says('windows pods', edit('windows/resize', {})),
    says('added or removed', edit('timed/resize', { 'spec.containers.1': container({ name: 'd' }) })),
    says('renamed or reordered', edit('timed/resize', { 'spec.containers.0.name': 'd' })),
    pod('pods', 'sidecar', {
      initContainers: [{ ...sized({}, { 'ephemeral-storage': '1Mi' }, 'i'), restartPolicy: 'Always' }],
    }),
    differs(
      '1.34 does not name the container',
      says(
        'initContainers[0]: Forbidden: only cpu and memory',
        edit('sidecar/resize', { 'spec.initContainers.0.resources.limits.ephemeral-storage': '1Gi' }),
      ),
    ),
    pod('pods', 'init', {
      initContainers: [container({ name: 'i' })],
      resources: { limits: { cpu: '1', memory: '1Gi' } },
    }),
    ...[
      says(
        'non-sidecar init containers with',
        edit('init/resize', { 'spec.initContainers.0': container({ name: 'i', ...RESTARTS }) }),
      ),
      says('resource limits cannot be removed', edit('init/resize', { 'spec.resources.limits.cpu': undefined })),
      says('mutable at pod-level', edit('init/resize', { 'spec.resources.limits.hugepages-2Mi': '2Mi' })),
    ].map((step) => differs(NEWER_RESIZE, step)),
  ],
  "a pod's status": [
    update('pods:pods/timed/status', { 'status.nominatedNodeName': 'n' }),
    create('pods:pods/timed/binding', 'timed', { target: { name: 'n' } }),
    says('already bound', edit('timed/status', { 'status.nominatedNodeName': 'n' })),
    edit('timed/status', {
      'status.ephemeralContainerStatuses': [{ name: 'e', state: { terminated: { exitCode: 1 } } }],
    }),
    says(
      'non-terminated state',
      edit('timed/status', { 'status.ephemeralContainerStatuses.0.state': { running: {} } }),
    ),
    pod('pods', 'devices', {
      resourceClaims: [DEVICE],
      containers: [container({ resources: { limits: { 'example.com/gpu': '1' }, claims: [{ name: 'gpu' }] } })],
    }),
    says('at least one request mapping', extended({})),
    says(
      'must match the name',
      extended({ resourceClaimName: 'A', requestMappings: [{}, { ...MAPPING, resourceName: 'a' }, MAPPING] }),
    ),
    differs(
      '1.34 does not compare the requests',
      says('[1].requestName: Duplicate', extended({ requestMappings: [MAPPING, MAPPING] })),
    ),
    says(
      "container's resource claims",
      health(['a', 'example.com/gpu', 'claim:a', 'claim:gpu'].map((name) => ({ name }))),
    ),
    says(
      'resourceID: Duplicate',
      health([{ name: 'claim:gpu', resources: many(2, () => ({ resourceID: 'a', health: 'a' })) }]),
    ),
    says('must not be specified in container status', health([{ name: 'a' }], 'ephemeralContainerStatuses')),
    ...[
      says('message: Required value: must be non-empty', health([{ name: 'claim:gpu', resources: [{ message: '' }] }])),
      says('message: Too long', health([{ name: 'claim:gpu', resources: [{ message: 'a'.repeat(1_025) }] }])),
    ].map((step) => differs('the message is newer than 1.34', step)),
  ],
};
