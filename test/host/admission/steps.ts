/** Requests that make each admission plugin change or refuse an object. They run in this order. */
import {
  by,
  claim,
  container,
  create,
  differs,
  get,
  namespace,
  patch,
  pod,
  quota,
  remove,
  type Step,
  says,
  signingRequest,
  sized,
  uidOf,
} from './requests.ts';

const resize = (path: string, spec: object) => patch(`${path}/resize`, { spec });
const cpu = (request: string, limit = request) => ({ containers: [sized({ cpu: request }, { cpu: limit })] });
const own = (cores: string) => ({
  resources: { requests: { cpu: cores, memory: '100M' }, limits: { cpu: cores, memory: '100M' } },
});
const service = (inside: string, name: string, spec: object = {}) =>
  create(`${inside}:services`, name, { spec: { ports: [{ port: 80 }], ...spec } });
const grow = (path: string, storage: string) => patch(path, { spec: { resources: { requests: { storage } } } });
const limitRange = (inside: string, ...limits: object[]) => create(`${inside}:limitranges`, 'l', { spec: { limits } });
const debug = (path: string, fields: object) =>
  patch(`${path}/ephemeralcontainers`, { spec: { ephemeralContainers: [container({ name: 'debug', ...fields })] } });
const evict = (inside: string, name: string) => create(`${inside}:pods/${name}/eviction`, name);
const bind = (inside: string, name: string) =>
  create(`${inside}:pods/${name}/binding`, name, { target: { kind: 'Node', name: 'n' } });
const secretVariable = { env: [{ name: 'A', valueFrom: { secretKeyRef: { name: 's', key: 'k' } } }] };
const MIRROR = { annotations: { 'kubernetes.io/config.mirror': 'x' } };
const OWNER = { apiVersion: 'v1', kind: 'Node', name: 'n', uid: uidOf('nodes/n'), controller: true };
const mirror = (spec: object, ...ownerReferences: object[]) =>
  pod('node', 'mirror', { nodeName: 'n', ...spec }, { ...MIRROR, ownerReferences });
const boundTo = (name: string, uid = uidOf(`node:pods/${name}`)) => ({
  boundObjectRef: { apiVersion: 'v1', kind: 'Pod', name, uid },
});
const token = (spec: object) => create('node:serviceaccounts/default/token', 'default', { spec });
const slice = (nodeName: string) =>
  create('resourceslices', nodeName, {
    spec: { nodeName, driver: 'example.com', pool: { name: 'p', resourceSliceCount: 1 } },
  });
const allow = (name: string, kind: string, rule: object) => [
  create('clusterroles', name, { rules: [rule] }),
  create('clusterrolebindings', name, { roleRef: { kind: 'ClusterRole', name }, subjects: [{ kind, name }] }),
];
const CREATED_MAPS = [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] }];
const labelled = (name: string) => create('hooks:configmaps', 'x', {}, { labels: { name } });
const failingHook = (name: string, error: string, matchConditions: object[] = []) => [
  create('validatingwebhookconfigurations', name, {
    webhooks: [
      {
        name: 'a.example.com',
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        clientConfig: { service: { namespace: 'hooks', name } },
        rules: CREATED_MAPS,
        objectSelector: { matchLabels: { name } },
        matchConditions,
      },
    ],
  }),
  says(error, labelled(name)),
];
const failingPolicy = (name: string, spec: object) => [
  create('validatingadmissionpolicies', name, {
    spec: { matchConstraints: { resourceRules: CREATED_MAPS, objectSelector: { matchLabels: { name } } }, ...spec },
  }),
  create('validatingadmissionpolicybindings', name, { spec: { policyName: name, validationActions: ['Deny'] } }),
  says('no such key', labelled(name)),
];
const KUBELET = 'system:node:n/system:nodes';
const NEWER_RESIZE = 'since 1.36, init containers and the resources of the pod itself can be resized';
const NEWER_PLUGIN = 'the plugin is newer than 1.34';

export const STEPS: Readonly<Record<string, readonly Step[]>> = {
  TaintNodesByCondition: [
    says(
      'node.kubernetes.io/not-ready',
      create(
        'nodes',
        'n',
        { status: { allocatable: { cpu: '2', memory: '1Gi' } } },
        { labels: { 'topology.kubernetes.io/zone': 'a' } },
      ),
    ),
    create('nodes', 'windows', {}, { labels: { 'kubernetes.io/os': 'windows' } }),
    create('customresourcedefinitions', 'nodes.example.com', {
      spec: {
        group: 'example.com',
        scope: 'Cluster',
        names: { plural: 'nodes', kind: 'Node' },
        versions: [
          {
            name: 'v1',
            served: true,
            storage: true,
            schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
          },
        ],
      },
    }),
    says(
      '"spec":{"size":1}',
      create('/apis/example.com/v1/nodes', 'n', { apiVersion: 'example.com/v1', kind: 'Node', spec: { size: 1 } }),
    ),
  ],
  NamespaceLifecycle: [
    says('may not be deleted', remove('namespaces/kube-public')),
    says('"missing" not found', create('missing:configmaps', 'a')),
    ...namespace('ending'),
    pod('ending', 'a'),
    remove('namespaces/ending'),
    says('being terminated', create('ending:configmaps', 'a')),
    says('being terminated', bind('ending', 'a')),
    says('being terminated', evict('ending', 'a')),
  ],
  DefaultTolerationSeconds: [
    ...namespace('plain'),
    says('"tolerationSeconds":300', pod('plain', 'a')),
    says('"tolerations":[{"operator":"Exists"}]', pod('plain', 'tolerant', { tolerations: [{ operator: 'Exists' }] })),
  ],
  AlwaysPullImages: [
    says(
      '"image":"busybox:1","imagePullPolicy":"Always"',
      pod('plain', 'pulls', { initContainers: [container({ name: 'i', image: 'busybox:1' })] }),
    ),
    says('"image":"busybox:2","imagePullPolicy":"IfNotPresent"', debug('plain:pods/pulls', { image: 'busybox:2' })),
  ],
  DenyServiceExternalIPs: [says('external IPs is denied', service('plain', 'a', { externalIPs: ['192.0.2.1'] }))],
  ServiceAccount: [
    says('kube-api-access', pod('plain', 'token', { automountServiceAccountToken: true })),
    says('error looking up service account', pod('plain', 'x', { serviceAccountName: 'missing' })),
    says('not reference service accounts', pod('plain', 'x', { serviceAccountName: 'default' }, MIRROR)),
    says('not reference secrets', pod('plain', 'x', { containers: [container(secretVariable)] }, MIRROR)),
    says(
      'volume projections',
      pod(
        'plain',
        'x',
        { volumes: [{ name: 'v', projected: { sources: [{ serviceAccountToken: { path: 't' } }] } }] },
        MIRROR,
      ),
    ),
    create(
      'plain:serviceaccounts',
      'strict',
      { secrets: [{ name: 'listed' }], imagePullSecrets: [{ name: 'pull' }] },
      { annotations: { 'kubernetes.io/enforce-mountable-secrets': 'true' } },
    ),
    says(
      '"imagePullSecrets":[{"name":"pull"}]',
      pod('plain', 'strict', {
        serviceAccountName: 'strict',
        volumes: [{ name: 'v', secret: { secretName: 'listed' } }],
      }),
    ),
    says(
      'volume with secret',
      pod('plain', 'x', { serviceAccountName: 'strict', volumes: [{ name: 'v', secret: { secretName: 's' } }] }),
    ),
    says(
      'container c with envVar',
      pod('plain', 'x', { serviceAccountName: 'strict', containers: [container(secretVariable)] }),
    ),
    says(
      'init container i with envFrom',
      pod('plain', 'x', {
        serviceAccountName: 'strict',
        initContainers: [container({ name: 'i', envFrom: [{ secretRef: { name: 's' } }] })],
      }),
    ),
    says('imagePullSecrets[0]', pod('plain', 'x', { serviceAccountName: 'strict', imagePullSecrets: [{ name: 's' }] })),
    says('ephemeral container debug', debug('plain:pods/strict', secretVariable)),
    remove('plain:serviceaccounts/strict'),
    says('error looking up service account', debug('plain:pods/strict', {})),
  ],
  LimitRanger: [
    ...namespace('limits'),
    pod('limits', 'older', { containers: [sized({ cpu: '300m' })] }),
    limitRange(
      'limits',
      {
        type: 'Container',
        min: { cpu: '100m' },
        max: { cpu: '500m' },
        defaultRequest: { cpu: '250m' },
        maxLimitRequestRatio: { cpu: '2' },
      },
      { type: 'PersistentVolumeClaim', min: { storage: '1Gi' }, max: { storage: '2Gi' } },
    ),
    says('is 100m, but request is 50m', pod('limits', 'x', cpu('50m'))),
    says('is 500m, but limit is 1', pod('limits', 'x', cpu('1'))),
    says('provided ratio is 4.000000', pod('limits', 'x', cpu('100m', '400m'))),
    says('request is 0]', pod('limits', 'x', cpu('0', '400m'))),
    says(
      'limit for container c; cpu request for init container i',
      pod('limits', 'a', { initContainers: [container({ name: 'i' })] }),
    ),
    pod('limits', 'r', cpu('300m')),
    says('maximum cpu usage per Container', resize('limits:pods/r', cpu('900m'))),
    says('"limits":{"cpu":"500m"}', resize('limits:pods/older', { containers: [sized({ cpu: '400m' })] })),
    says('minimum storage', claim('limits', 'x', '1Mi')),
    says('maximum storage', claim('limits', 'x', '3Gi')),
    ...namespace('claims'),
    limitRange('claims', { type: 'PersistentVolumeClaim', min: { storage: '1', cpu: '1' }, max: { memory: '1' } }),
    says('No request is specified', claim('claims', 'x', '1Gi')),
    ...namespace('sums'),
    limitRange('sums', {
      type: 'Pod',
      min: { memory: '100M' },
      max: { memory: '1G' },
      maxLimitRequestRatio: { memory: '4' },
    }),
    says('No request is specified', pod('sums', 'x')),
    says('No limit is specified', pod('sums', 'x', { containers: [sized({ memory: '200M' })] })),
    says(
      'but limit is 1200M',
      pod('sums', 'x', { containers: ['c', 'd'].map((name) => sized({}, { memory: '600M' }, name)) }),
    ),
    says(
      'is 1G, but request is 2200M',
      pod('sums', 'x', { containers: [sized({}, { memory: '200M' }), sized({ memory: '2G' }, {}, 'd')] }),
    ),
    says(
      'is 100M, but limit is 50M',
      pod('sums', 'x', { containers: [sized({}, { memory: '50M' }), sized({ memory: '200M' }, {}, 'd')] }),
    ),
  ],
  PodSecurity: [
    says(
      'must be one of',
      create('namespaces', 'x', {}, { labels: { 'pod-security.kubernetes.io/enforce': 'strict' } }),
    ),
    says(
      'must be \\"latest\\"',
      create('namespaces', 'x', {}, { labels: { 'pod-security.kubernetes.io/warn-version': '1' } }),
    ),
    ...namespace('secure', { 'pod-security.kubernetes.io/enforce': 'baseline' }),
    says('violates PodSecurity', pod('secure', 'x', { hostPID: true })),
    pod('secure', 'a'),
    says('violates PodSecurity', debug('secure:pods/a', { securityContext: { capabilities: { add: ['SYS_ADMIN'] } } })),
    says(
      'would violate',
      create('secure:podtemplates', 'a', { template: { spec: { hostPID: true, containers: [container()] } } }),
    ),
    says(
      'existing pods',
      patch('namespaces/secure', { metadata: { labels: { 'pod-security.kubernetes.io/enforce': 'restricted' } } }),
    ),
  ],
  RuntimeClass: [
    create('runtimeclasses', 'box', {
      handler: 'box',
      overhead: { podFixed: { cpu: '100m' } },
      scheduling: { nodeSelector: { box: 'yes' }, tolerations: [{ key: 'box', operator: 'Exists' }] },
    }),
    says(
      '"overhead":{"cpu":"100m"}',
      pod('plain', 'boxed', { runtimeClassName: 'box', tolerations: [{ key: 'box', operator: 'Equal', value: 'a' }] }),
    ),
    says('"missing" not found', pod('plain', 'x', { runtimeClassName: 'missing' })),
    says('may not be empty', pod('plain', 'x', { runtimeClassName: '' })),
    says('invalid resource name', pod('plain', 'x', { runtimeClassName: 'a/b' })),
    says("doesn't match", pod('plain', 'x', { runtimeClassName: 'box', overhead: { cpu: '1' } })),
    says('conflict', pod('plain', 'x', { runtimeClassName: 'box', nodeSelector: { box: 'no' } })),
    says('without corresponding', pod('plain', 'x', { overhead: { cpu: '1' } })),
  ],
  'DefaultStorageClass, StorageObjectInUseProtection and PersistentVolumeClaimResize': [
    says('pvc-protection', claim('plain', 'fixed', '1Gi')),
    says(
      'pv-protection',
      create('persistentvolumes', 'a', {
        spec: { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, hostPath: { path: '/a' } },
      }),
    ),
    create(
      'storageclasses',
      'fast',
      { provisioner: 'example.com/a', allowVolumeExpansion: true },
      { annotations: { 'storageclass.beta.kubernetes.io/is-default-class': 'true' } },
    ),
    says('"storageClassName":"fast"', claim('plain', 'grows', '1Gi')),
    patch('plain:persistentvolumeclaims/fixed/status', { status: { phase: 'Bound' } }),
    says('only dynamically provisioned', grow('plain:persistentvolumeclaims/fixed', '2Gi')),
    patch('plain:persistentvolumeclaims/grows/status', { status: { phase: 'Bound' } }),
    says('2Gi', grow('plain:persistentvolumeclaims/grows', '2Gi')),
  ],
  DefaultIngressClass: [
    create(
      'ingressclasses',
      'web',
      { spec: { controller: 'example.com/web' } },
      { annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' } },
    ),
    says(
      '"ingressClassName":"web"',
      create('plain:ingresses', 'a', { spec: { defaultBackend: { service: { name: 'a', port: { number: 80 } } } } }),
    ),
  ],
  'CertificateSubjectRestriction, CertificateApproval and CertificateSigning': [
    says('system:masters group is not allowed', signingRequest('x', 'masters')),
    signingRequest('a', 'developers'),
    signingRequest('b', 'masters', 'kubelet-serving'),
    ...allow('jane', 'User', {
      apiGroups: ['*'],
      resources: ['certificatesigningrequests/approval', 'certificatesigningrequests/status'],
      verbs: ['patch'],
    }),
    ...by('jane', [
      says(
        'not permitted to approve',
        patch('certificatesigningrequests/a/approval', {
          status: { conditions: [{ type: 'Approved', status: 'True' }] },
        }),
      ),
      says(
        'not permitted to sign',
        patch('certificatesigningrequests/a/status', { status: { conditions: [{ type: 'Failed', status: 'True' }] } }),
      ),
    ]),
  ],
  ResourceQuota: [
    ...namespace('quota'),
    ...quota('quota', 'q', { cpu: '800m', 'requests.memory': '1G', 'requests.example.com/card': '1' }),
    says('must specify cpu for: b,c', pod('quota', 'x', { containers: [container(), container({ name: 'b' })] })),
    says(
      'requests.example.com/card=2',
      pod('quota', 'x', { containers: [sized({ cpu: '1m', memory: '1M' }, { 'example.com/card': '2' })] }),
    ),
    pod('quota', 'r', { containers: [sized({ cpu: '300m', memory: '500M' })] }),
    says(
      'requested: cpu=600m, used: cpu=300m',
      resize('quota:pods/r', { containers: [sized({ cpu: '900m', memory: '500M' })] }),
    ),
    resize('quota:pods/r', { containers: [sized({ cpu: '500m', memory: '100M' })] }),
    pod('quota', 'own', own('100m')),
    says(
      '"used":{"cpu":"600m","requests.example.com/card":"0","requests.memory":"600M"}',
      get('quota:resourcequotas/q'),
    ),
    differs(NEWER_RESIZE, says('exceeded quota', resize('quota:pods/own', own('400m')))),
    ...quota('quota', 'objects', {
      'count/podtemplates': '0',
      'count/events': '0',
      'services.nodeports': '0',
      'services.loadbalancers': '1',
      'fast.storageclass.storage.k8s.io/requests.storage': '2Gi',
    }),
    says(
      'count/podtemplates=1',
      create('quota:podtemplates', 'x', { template: { spec: { containers: [container()] } } }),
    ),
    create('quota:events', 'a', { involvedObject: { namespace: 'quota' } }),
    service('quota', 'a'),
    says('services.nodeports=1', patch('quota:services/a', { spec: { type: 'NodePort' } })),
    service('quota', 'b', { type: 'LoadBalancer', allocateLoadBalancerNodePorts: false }),
    says(
      'services.loadbalancers=1',
      service('quota', 'x', { type: 'LoadBalancer', allocateLoadBalancerNodePorts: false }),
    ),
    claim('quota', 'a', '1Gi'),
    patch('quota:persistentvolumeclaims/a/status', { status: { phase: 'Bound' } }),
    says('requests.storage=2Gi, used', grow('quota:persistentvolumeclaims/a', '3Gi')),
    patch('quota:persistentvolumeclaims/a/status', { status: { allocatedResources: { storage: '3Gi' } } }),
    says('requests.storage":"3Gi"', get('quota:resourcequotas/objects')),
    create('quota:resourcequotas', 'new', { spec: { hard: { secrets: '0' } } }),
    differs('here a new quota applies at once', says('exceeded quota', create('quota:secrets', 'x'))),
    patch('quota:resourcequotas/new/status', { status: { hard: { secrets: '0' } } }),
    says('status unknown', create('quota:secrets', 'x')),
    ...quota('quota', 'devices', { 'count/resourceclaims.resource.k8s.io': '1' }),
    create('quota:resourceclaims', 'x', { spec: {} }),
    says('exceeded quota', create('quota:resourceclaims', 'y', { spec: {} })),
  ],
  'ResourceQuota with scopes': [
    ...namespace('scopes'),
    pod('scopes', 'a'),
    ...['Terminating', 'BestEffort', 'CrossNamespacePodAffinity'].flatMap((scope) =>
      quota('scopes', scope.toLowerCase(), { pods: '0' }, { scopes: [scope] }),
    ),
    ...quota(
      'scopes',
      'critical',
      { pods: '0' },
      {
        scopeSelector: {
          matchExpressions: [{ scopeName: 'PriorityClass', operator: 'In', values: ['system-node-critical'] }],
        },
      },
    ),
    ...quota(
      'scopes',
      'gold',
      { persistentvolumeclaims: '0' },
      {
        scopeSelector: { matchExpressions: [{ scopeName: 'VolumeAttributesClass', operator: 'In', values: ['gold'] }] },
      },
    ),
    says('quota: gold', claim('scopes', 'x', '1Gi', { volumeAttributesClassName: 'gold' })),
    says('quota: besteffort', pod('scopes', 'x', { containers: [sized({ 'ephemeral-storage': '1Gi' })] })),
    says('quota: critical', pod('scopes', 'x', { ...cpu('1'), priorityClassName: 'system-node-critical' })),
    says(
      'quota: crossnamespace',
      pod('scopes', 'x', {
        ...cpu('1'),
        affinity: {
          podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'a', namespaces: ['b'] }] },
        },
      }),
    ),
    pod('scopes', 'own', own('1')),
    says('quota: terminating', patch('scopes:pods/own', { spec: { activeDeadlineSeconds: 10 } })),
  ],
  NodeRestriction: [
    ...namespace('node'),
    pod('node', 'mine', { nodeName: 'n', automountServiceAccountToken: true }),
    pod('node', 'other', { nodeName: 'm' }),
    claim('node', 'a', '1Gi'),
    slice('m'),
    // Without this, the Node authorizer would refuse many of the requests first.
    ...allow('system:nodes', 'Group', { apiGroups: ['*'], resources: ['*'], verbs: ['create', 'patch', 'delete'] }),
    ...by('system:node:/system:nodes', [says('could not determine node', create('node:configmaps', 'x'))]),
    ...by('system:node:m/system:nodes', [
      says('set the following labels', create('nodes', 'm', {}, { labels: { 'node-role.kubernetes.io/worker': '' } })),
      says('non-nil configSource', create('nodes', 'm', { spec: { configSource: {} } })),
    ]),
    ...by(KUBELET, [
      says('modify node "windows"', patch('nodes/windows', { spec: { unschedulable: true } })),
      says('modify taints', patch('nodes/n', { spec: { taints: null } })),
      says('update configSource', patch('nodes/n', { spec: { configSource: {} } })),
      says('modify ownerReferences', patch('nodes/n', { metadata: { ownerReferences: [OWNER] } })),
      says(
        'modify labels',
        patch('nodes/n/status', { metadata: { labels: { 'node-restriction.kubernetes.io/a': 'b' } } }),
      ),
      patch('nodes/n', { metadata: { labels: { 'node.kubernetes.io/a': 'b' } } }),
      says('only create mirror pods', pod('node', 'x')),
      says('spec.nodeName set to itself', mirror({ nodeName: 'm' })),
      says('an owner reference', mirror({})),
      says('a single owner', mirror({}, OWNER, { ...OWNER, name: 'm', uid: 'm', controller: false })),
      says('a controller owner', mirror({}, { ...OWNER, controller: false })),
      says('blockOwnerDeletion', mirror({}, { ...OWNER, blockOwnerDeletion: true })),
      says('UID mismatch', mirror({}, { ...OWNER, uid: 'old' })),
      says('reference configmaps', mirror({ volumes: [{ name: 'v', configMap: { name: 'a' } }] }, OWNER)),
      says('reference resourceclaims', mirror({ resourceClaims: [{ name: 'a', resourceClaimName: 'a' }] }, OWNER)),
      says(
        'reference persistentvolumeclaims',
        mirror({ volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'a' } }] }, OWNER),
      ),
      mirror({}, OWNER),
      says('unexpected operation', patch('node:pods/mine', { metadata: { labels: { a: 'b' } } })),
      says('unexpected pod subresource', debug('node:pods/mine', {})),
      says('only update pod status', patch('node:pods/other/status', { status: { message: 'a' } })),
      says('cannot update labels', patch('node:pods/mine/status', { metadata: { labels: { a: 'b' } } })),
      says(
        'update resource claim',
        patch('node:pods/mine/status', { status: { resourceClaimStatuses: [{ name: 'a' }] } }),
      ),
      says(
        'extended resource claim',
        patch('node:pods/mine/status', { status: { extendedResourceClaimStatus: { resourceClaimName: 'a' } } }),
      ),
      says('only delete', remove('node:pods/other')),
      says('only evict', evict('node', 'other')),
      says('only update PVC status', grow('node:persistentvolumeclaims/a', '2Gi')),
      differs(
        'the real message ends with a diff of Go values',
        says('fields other than', patch('node:persistentvolumeclaims/a/status', { status: { phase: 'Bound' } })),
      ),
      patch('node:persistentvolumeclaims/a/status', { status: { capacity: { storage: '1Gi' } } }),
      says('system namespace', create('node:leases', 'n')),
      says('lease with the same name', create('kube-node-lease:leases', 'm')),
      says('CSINode with the same name', create('csinodes', 'm')),
      says('create ResourceSlice', slice('o')),
      says('delete ResourceSlice', remove('resourceslices/m')),
      says('CN=system:node:n', signingRequest('x', 'developers', 'kubelet-serving')),
      says('not bound to a pod', token({})),
      says('without a uid', token(boundTo('mine', ''))),
      says('not found', token(boundTo('missing', 'a'))),
      says('does not match the UID', token(boundTo('mine', 'old'))),
      says('a different node', token(boundTo('other'))),
      says('0 or 1 audiences', token({ ...boundTo('mine'), audiences: ['a', 'b'] })),
      says('not found in pod spec', token({ ...boundTo('mine'), audiences: ['a'] })),
      token(boundTo('mine')),
    ]),
    says('do not support ephemeral containers', debug('node:pods/mirror', {})),
  ],
  'the subresource resize': [
    pod('plain', 'r', { ...cpu('1'), initContainers: [sized({ cpu: '1' }, {}, 'i')] }),
    pod('plain', 'own', own('200m')),
    says('"generation":1', resize('plain:pods/r', { activeDeadlineSeconds: 5 })),
    says('"generation":2', resize('plain:pods/r', cpu('2'))),
    says('limits cannot be removed', resize('plain:pods/r', { containers: [sized({ cpu: '1' })] })),
    says('QOS Class may not change', resize('plain:pods/a', cpu('1'))),
    says(
      'only cpu and memory',
      resize('plain:pods/r', {
        containers: [
          { ...sized({}, { cpu: '2' }), resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }] },
        ],
      }),
    ),
    says('renamed or reordered', resize('plain:pods/r', { containers: [sized({}, { cpu: '2' }, 'd')] })),
    says('added or removed', resize('plain:pods/r', { initContainers: null })),
    says('static pods', resize('node:pods/mirror', cpu('1'))),
    differs(
      NEWER_RESIZE,
      says('"generation":3', resize('plain:pods/r', { initContainers: [sized({ cpu: '2' }, {}, 'i')] })),
    ),
    differs(
      NEWER_RESIZE,
      says(
        'for non-sidecar initContainers',
        pod('plain', 'x', {
          initContainers: [
            {
              ...sized({ cpu: '1' }, {}, 'i'),
              resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }],
            },
          ],
        }),
      ),
    ),
    differs(NEWER_RESIZE, says('"limits":{"cpu":"400m"', resize('plain:pods/own', own('400m')))),
    differs(NEWER_RESIZE, says('"limits":{"cpu":"400m"', resize('plain:pods/own', { resources: null }))),
  ],
  'PodTopologyLabels and PodResizeValidator': [
    says('"topology.kubernetes.io/zone":"a"', pod('plain', 'n', { ...cpu('1'), nodeName: 'n' })),
    bind('plain', 'a'),
    says('"topology.kubernetes.io/zone":"a"', get('plain:pods/a')),
    pod('plain', 'windows', { ...cpu('1'), nodeName: 'windows' }),
    pod('plain', 'lost', { ...cpu('1'), nodeName: 'lost' }),
    differs(NEWER_PLUGIN, says('enough allocatable', resize('plain:pods/n', cpu('3')))),
    differs(NEWER_PLUGIN, says('only supported on linux', resize('plain:pods/windows', cpu('3')))),
    pod('plain', 'whole', { ...own('200m'), nodeName: 'lost' }),
    differs(NEWER_PLUGIN, says('node "lost" not found', resize('plain:pods/whole', own('400m')))),
    differs(NEWER_PLUGIN, says('node "lost" not found', resize('plain:pods/lost', cpu('3')))),
  ],
  'webhooks that cannot be called': [
    ...namespace('hooks'),
    service('hooks', 'headless', { clusterIP: 'None' }),
    service('hooks', 'other-port'),
    ...failingHook('headless', 'ClusterIP "None"'),
    ...failingHook('other-port', 'no service port 443'),
    ...failingHook('missing', 'no such key', [{ name: 'a', expression: 'object.a == 1' }]),
  ],
  ValidatingAdmissionPolicy: [
    ...failingPolicy('validation', { validations: [{ expression: 'object.a == 1' }] }),
    ...failingPolicy('annotation', { auditAnnotations: [{ key: 'a', valueExpression: 'string(object.a)' }] }),
  ],
  Priority: [
    says('no PriorityClass', pod('plain', 'x', { priorityClassName: 'missing' })),
    create('priorityclasses', 'usual', { value: 5, globalDefault: true }),
    says('"priority":5', pod('plain', 'usual')),
    says('integer value of priority', pod('plain', 'x', { priority: 6 })),
    says('string value of PreemptionPolicy', pod('plain', 'x', { preemptionPolicy: 'Never' })),
    says('"priority":5', patch('plain:pods/usual', { spec: { priority: null } })),
    says('already marked as default', create('priorityclasses', 'x', { value: 6, globalDefault: true })),
  ],
};
