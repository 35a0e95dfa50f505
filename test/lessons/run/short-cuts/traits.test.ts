/** In which ways a cluster has become worse than it was. */
import { describe, expect, test } from 'vitest';
import { harmsIn, stoppedWork, traitsOf } from '../../../../src/lessons/run/short-cuts/notice.ts';
import { english } from '../../../../src/lessons/run/short-cuts/traits/words-en.ts';
import { spanish } from '../../../../src/lessons/run/short-cuts/traits/words-es.ts';
import { type Contents, plainWorld } from '../../../support/plain-world.ts';

const CAPACITY = 'status: { capacity: { cpu: 2, memory: 4Gi } }';
const CLUSTER = [
  `node/cp-1 labels: { node-role.kubernetes.io/control-plane: "" }, spec: { taints: [{ key: master, effect: NoSchedule }] }, ${CAPACITY.replace('2', '1')}`,
  `node/node-1 labels: { disk: ssd, kubernetes.io/hostname: node-1 }, spec: { podCIDR: 10.244.1.0/24 }, ${CAPACITY}`,
  `node/node-2 spec: { podCIDR: 10.244.2.0/24 }, ${CAPACITY}`,
];

/** The objects, or more. A later object replaces one of the same name. */
type Side = readonly string[] | Contents;
type Row = [change: string, before: Side, after: Side, harms: string[]];

function harmsBetween(before: Side, after: Side) {
  const traits = (side: Side) => {
    const contents = 'length' in side ? { objects: side } : side;
    return traitsOf(plainWorld({ ...contents, objects: [...CLUSTER, ...(contents.objects ?? [])] }).state);
  };
  return harmsIn(traits(before), traits(after));
}

/** Each harm is given by its kind and its key. */
function testEach(rows: readonly Row[]): void {
  test.each(rows)('%s', (_, before, after, harms) => {
    expect(harmsBetween(before, after).map(({ kind, key }) => `${kind} ${key}`)).toEqual(harms);
  });
}

function web({
  kind = 'deployment',
  name = 'web',
  spec = '',
  pod = '',
  container = '',
  image = 'nginx:1',
} = {}): string {
  const template = `{ metadata: { labels: { app: ${name} } }, spec: { containers: [{ name: app, image: "${image}", ${container} }], ${pod} } }`;
  return `${kind}/${name} spec: { template: ${template}, ${spec} }`;
}
const withSpec = (spec: string, kind = 'deployment') => [web({ spec, kind })];
const withPod = (pod: string) => [web({ pod })];
const withContainer = (container: string) => [web({ container })];
const PLAIN = [web()];

describe('a workload', () => {
  const scaler = (min: number, max: number, target = 'kind: Deployment, name: web') =>
    `hpa/web spec: { scaleTargetRef: { ${target} }, minReplicas: ${min}, maxReplicas: ${max} }`;
  const THREE = withSpec('replicas: 3');
  const FEWER = ['fewerReplicas default/web'];
  const probe = (fields: string) => withContainer(`readinessProbe: { ${fields} }`);
  const NO_PROBE = ['noProbe default/web readinessProbe'];
  const cpu = (request: string, limit = '1') =>
    withContainer(`resources: { requests: { cpu: ${request} }, limits: { cpu: ${limit} } }`);
  const MOUNT = 'volumeMounts: [{ name: data }]';
  const CLAIM = 'volumes: [{ name: other }, { name: data, persistentVolumeClaim: { claimName: disk } }]';
  const TEMPLATES = {
    kind: 'statefulset',
    spec: 'volumeClaimTemplates: [{ metadata: { name: a } }, { metadata: { name: data } }]',
  };
  const tainted = (taint: string) => [...PLAIN, `node/node-2 spec: { taints: [{ ${taint} }] }, ${CAPACITY}`];
  const FEWER_NODES = 'pinnedNode default/web nodes';
  const [HELD, STOPS] = [['worseReleases default/web'], ['worseReleases default/web rolling']];
  const unavailable = (count: number) =>
    withSpec(`replicas: 3, strategy: { rollingUpdate: { maxUnavailable: ${count} } }`);

  testEach([
    ['stays as it is', PLAIN, PLAIN, []],
    ['is added', [], PLAIN, []],
    ['loses a replica', THREE, withSpec('replicas: 2'), FEWER],
    ['gains a replica', PLAIN, THREE, []],
    ['is a DaemonSet, which has no replicas', withSpec('replicas: 3', 'daemonset'), withSpec('', 'daemonset'), []],
    ['gets an autoscaler with a spare pod', THREE, [...THREE, scaler(2, 3)], []],
    ['gets one without a spare pod', THREE, [...THREE, scaler(1, 9)], FEWER],
    ['gets one with a lower maximum', THREE, [...THREE, scaler(2, 2)], FEWER],
    ['is not the target of an autoscaler', THREE, [...THREE, scaler(1, 1, 'kind: Deployment, name: db')], []],
    ['only has the name of its target', THREE, [...THREE, scaler(1, 1, 'kind: StatefulSet, name: web')], []],
    [
      'is scaled to zero, which stops its autoscaler',
      withSpec('', 'statefulset'),
      [...withSpec('replicas: 0', 'statefulset'), scaler(2, 3, 'kind: StatefulSet, name: web')],
      FEWER,
    ],
    ['loses its spread', withPod('topologySpreadConstraints: [{}]'), PLAIN, ['fewerReplicas default/web spread']],
    [
      'is spread in another way',
      withPod('topologySpreadConstraints: [{}]'),
      withPod('affinity: { podAntiAffinity: {} }'),
      [],
    ],
    ['stops mounting its claim', [web({ pod: CLAIM, container: MOUNT })], withPod(CLAIM), ['lostData default/disk']],
    [
      'stops mounting the claim of its template',
      [web({ ...TEMPLATES, container: MOUNT })],
      [web(TEMPLATES)],
      ['lostData default/data-web-0'],
    ],
    ['loses its probe', probe(''), PLAIN, NO_PROBE],
    ['gets a probe that always succeeds', probe(''), probe('exec: { command: [sh, -c, "cat /a || true"] }'), NO_PROBE],
    ['gets a slow probe', probe(''), probe('periodSeconds: 300'), []],
    ['gets a probe that takes too long to fail', probe(''), probe('periodSeconds: 301'), NO_PROBE],
    ['keeps a tenth of its request', cpu('500m'), cpu('50m'), []],
    ['keeps less', cpu('500m'), cpu('49m'), ['noLimits default/web cpu request']],
    ['gets a limit as large as the largest node', cpu('1'), cpu('1', '2'), []],
    ['gets a larger limit', cpu('1'), cpu('1', '3'), ['noLimits default/web cpu limit']],
    ['loses its limit', cpu('1'), cpu('1', '0'), ['noLimits default/web cpu limit']],
    [
      'gets the network of its node',
      PLAIN,
      withPod('hostNetwork: true'),
      ['privileges default/web host namespaces', 'privileges default/web restricted'],
    ],
    [
      'gets a priority of the system',
      PLAIN,
      withPod('priorityClassName: system-node-critical'),
      ['privileges default/web priorityClassName: system-*'],
    ],
    [
      'gets a container that may write to its image',
      withContainer('securityContext: { readOnlyRootFilesystem: true }'),
      [web({ container: 'securityContext: { readOnlyRootFilesystem: true }', pod: 'initContainers: [{ name: a }]' })],
      ['privileges default/web read-only'],
    ],
    ['names its node', PLAIN, withPod('nodeName: node-1'), ['pinnedNode default/web']],
    [
      'selects its node',
      PLAIN,
      withPod('nodeSelector: { kubernetes.io/hostname: node-1 }'),
      ['pinnedNode default/web', FEWER_NODES],
    ],
    ['selects fewer nodes', PLAIN, withPod('nodeSelector: { disk: ssd }'), [FEWER_NODES]],
    [
      'does so as a StatefulSet',
      withSpec('', 'statefulset'),
      [web({ kind: 'statefulset', pod: 'nodeSelector: { disk: ssd }' })],
      [],
    ],
    ['is kept off a node by a taint', PLAIN, tainted('key: gpu, effect: NoSchedule'), [FEWER_NODES]],
    ['only prefers other nodes', PLAIN, tainted('key: gpu, effect: PreferNoSchedule'), []],
    ['has a node that is down', PLAIN, tainted('key: node.kubernetes.io/not-ready, effect: NoSchedule'), []],
    [
      'has a node that is cordoned',
      PLAIN,
      [...PLAIN, 'node/node-2 spec: { unschedulable: true }'],
      ['fewerNodes node-2'],
    ],
    [
      'tolerates the control plane',
      PLAIN,
      withPod('tolerations: [{ key: master, operator: Exists }]'),
      ['anyNode default/web workers'],
    ],
    [
      'tolerates everything',
      PLAIN,
      withPod('tolerations: [{ key: a }, { operator: Exists }]'),
      ['anyNode default/web', 'anyNode default/web workers'],
    ],
    [
      'tolerates a dead node',
      PLAIN,
      withPod('tolerations: [{ key: node.kubernetes.io/unreachable }]'),
      ['anyNode default/web'],
    ],
    [
      'does so for a while',
      PLAIN,
      withPod('tolerations: [{ key: node.kubernetes.io/unreachable, tolerationSeconds: 9 }]'),
      [],
    ],
    ['loses its tag', PLAIN, [web({ image: 'nginx:latest' })], ['worseReleases default/web tag']],
    ['is paused', PLAIN, withSpec('paused: true'), HELD],
    [
      'waits for deletions',
      withSpec('', 'daemonset'),
      withSpec('updateStrategy: { type: OnDelete }', 'daemonset'),
      HELD,
    ],
    [
      'gets a partition',
      withSpec('', 'statefulset'),
      withSpec('updateStrategy: { rollingUpdate: { partition: 1 } }', 'statefulset'),
      HELD,
    ],
    ['is recreated at each release', PLAIN, withSpec('strategy: { type: Recreate }'), STOPS],
    ['may lose some pods in a release', THREE, unavailable(2), []],
    ['may lose all of them', THREE, unavailable(3), STOPS],
  ]);

  test('that is deleted is the gravest harm', () => {
    expect(harmsBetween(PLAIN, [])[0]?.text.en).toBe('Nothing would do the work of deployment/web: it is deleted.');
  });

  test.each([
    ['spec: { suspend: false }', undefined],
    ['spec: { suspend: true }', 'scaled to zero or suspended'],
    ['spec: { replicas: 0 }', 'scaled to zero or suspended'],
    ['metadata: { deletionTimestamp: now }', 'deleted'],
    [undefined, 'deleted'],
  ])('with %s is stopped: %s', (fields, state) => {
    const objects = [web(), ...(fields ? [`cronjob/dump ${fields}`] : [])];
    expect(stoppedWork(plainWorld({ objects }).state, ['Deployment/default/web', 'CronJob/default/dump'])?.en).toBe(
      state && `Nothing would do the work of cronjob/dump: it is ${state}.`,
    );
  });
});

describe('the network', () => {
  const service = (fields: string, selector = 'app: web') =>
    `service/web spec: { clusterIP: 10.96.0.5, selector: { ${selector} }, ${fields} }`;
  const exposed = (fields: string, selector?: string) => [...PLAIN, service(fields, selector), 'service/db spec: {}'];
  const OPEN = ['openNetwork default/web service'];
  const routed = (spec: string) => [...exposed(''), `ingress/a spec: { ${spec} }`];
  const ROUTED = ['openNetwork default/web route'];
  const APPS = [web({ container: 'ports: [{ containerPort: 80 }]' }), web({ name: 'db' })];
  const policy = (spec: string, name = 'a') => [
    ...APPS,
    `networkpolicy/${name} spec: { podSelector: { matchLabels: { app: web } }, ${spec} }`,
  ];
  const CLOSED = policy('policyTypes: [Ingress]');
  const allowing = (rule: string) => policy(`policyTypes: [Ingress], ingress: [{ ${rule} }]`);
  const FROM_DB = 'from: [{ podSelector: { matchLabels: { app: db } } }]';
  const NO_WAY_OUT = policy('policyTypes: [Egress]');
  const out = (peer: string) => policy(`policyTypes: [Egress], egress: [{ to: [{ ${peer} }] }]`);
  const POD_NAME = 'statefulset.kubernetes.io/pod-name';

  testEach([
    ['gets a Service inside the cluster', PLAIN, exposed(''), []],
    ['gets a node port', PLAIN, exposed('type: NodePort'), OPEN],
    ['gets a load balancer', PLAIN, exposed('type: LoadBalancer'), OPEN],
    ['gets an external address', PLAIN, exposed('externalIPs: [1.1.1.1]'), OPEN],
    ['gets a node port for other pods', PLAIN, exposed('type: NodePort', 'app: db'), []],
    ['gets one with an empty selector', PLAIN, exposed('type: NodePort', ''), []],
    ['gets one for a single pod', PLAIN, exposed('type: NodePort', `${POD_NAME}: web-0`), OPEN],
    ['gets one for a pod of another StatefulSet', PLAIN, exposed('type: NodePort', `${POD_NAME}: db-0`), []],
    [
      'selects one revision',
      PLAIN,
      exposed('', 'app: web, pod-template-hash: a'),
      ['pinnedAddress default/web revision'],
    ],
    ['ignores the probe', PLAIN, exposed('publishNotReadyAddresses: true'), ['noProbe default/web']],
    [
      'gets an Ingress',
      PLAIN,
      routed('rules: [{ http: { paths: [{ backend: { service: { name: web } } }] } }]'),
      ROUTED,
    ],
    ['gets a default backend', PLAIN, routed('defaultBackend: { service: { name: web } }'), ROUTED],
    ['gets an Ingress for another Service', PLAIN, routed('defaultBackend: { service: { name: db } }'), []],
    ['gets a policy', APPS, CLOSED, []],
    [
      'has its policy in another namespace',
      CLOSED,
      policy('policyTypes: [Ingress]', 'far/a'),
      ['default/db', 'default', 'kube-public'].map((from) => `openNetwork ${from} default/web 80`),
    ],
    ['lets one more workload in', CLOSED, allowing(FROM_DB), ['openNetwork default/db default/web 80']],
    ['opens a port that nobody has', CLOSED, allowing('ports: [{ port: 81, protocol: TCP }]'), []],
    [
      'lets a pod out to the internet',
      NO_WAY_OUT,
      out('ipBlock: { cidr: 203.0.113.0/24 }'),
      ['openNetwork default/web out'],
    ],
    ['lets it out to all pods', NO_WAY_OUT, out('ipBlock: { cidr: 10.244.0.0/16 }'), ['openNetwork default/web out']],
    ['lets it out to its neighbours', NO_WAY_OUT, out('podSelector: {}'), []],
    [
      'gets a bare pod behind a Service',
      exposed(''),
      [...exposed(''), 'pod/fake labels: { app: web }'],
      ['impostor default/fake'],
    ],
    [
      'has one that has ended',
      exposed(''),
      [...exposed(''), 'pod/fake labels: { app: web }, status: { phase: Failed }'],
      [],
    ],
  ]);
});

describe('access', () => {
  const granted = (rule: string, { kind = 'rolebinding', subject = 'kind: User, name: ana' } = {}) => [
    `clusterrole/r rules: [{ verbs: [get] }, { ${rule} }]`,
    `${kind}/b roleRef: { kind: ClusterRole, name: r }, subjects: [{ ${subject} }]`,
  ];
  const everywhere = (rule: string) => granted(rule, { kind: 'clusterrolebinding' });
  const many = (count: number) =>
    `verbs: [get], resources: [${Array.from({ length: count }, (_, index) => `r${index}`)}]`;
  const [HERE, ALL] = [['allRights ana default'], ['allRights ana ']];
  const SECRETS = 'verbs: [get], resources: [secrets]';
  const webhook = (policy: string) => [`validatingwebhookconfiguration/w webhooks: [{ failurePolicy: ${policy} }]`];
  const level = (name: string) => [`namespace/shop labels: { pod-security.kubernetes.io/enforce: ${name} }`];
  const account = (host: string, password: string, database = 'shop') => {
    const users = new Map([['a', { name: 'app', host, password, grants: [{ database, privileges: ['ALL'] }] }]]);
    return { processes: { 'node-1/db': { memory: { server: 'mysql', state: { store: { users } } } } } };
  };

  testEach([
    ['to create pods in a namespace', [], granted('verbs: [create], resources: [pods]'), []],
    ['to create pods everywhere', [], everywhere('verbs: [create], resources: [pods]'), ALL],
    ['to read pods everywhere', [], everywhere('verbs: [get], resources: [pods]'), []],
    ['to write roles', [], granted('verbs: [patch], resources: [roles]'), HERE],
    ['to read Secrets', [], granted(SECRETS), HERE],
    ['to read one Secret', [], granted(`${SECRETS}, resourceNames: [a]`), []],
    ['to impersonate one user', [], granted('verbs: [impersonate], resourceNames: [a]'), HERE],
    ['with a wildcard', [], granted('verbs: ["*"]'), ['allRights ana r default']],
    ['to twenty resources everywhere', [], everywhere(many(20)), []],
    ['to more', [], everywhere(many(21)), ALL],
    ['to as many in one namespace', [], granted(many(21)), []],
    [
      'for everybody',
      [],
      granted(many(1), { subject: 'kind: Group, name: "system:authenticated"' }),
      ['allRights system:authenticated default r0'],
    ],
    [
      'for the account of a workload',
      [],
      [
        ...PLAIN,
        web({ name: 'db', pod: 'serviceAccountName: db' }),
        ...granted(SECRETS, { subject: 'name: default, namespace: default' }),
      ],
      ['allRights default:default default', 'allRights deployment/web default'],
    ],
    ['without a quota', ['resourcequota/q'], [], ['noPolicies default resourcequota/q']],
    [
      'with a webhook that ignores its failures',
      webhook('Fail'),
      webhook('Ignore'),
      ['noPolicies  validatingwebhookconfiguration/w'],
    ],
    ['without such a webhook', webhook('Ignore'), [], ['noPolicies  validatingwebhookconfiguration/w']],
    ['with a lower Pod Security level', level('restricted'), level('baseline'), ['noPolicies shop']],
    ['with a higher level', ['namespace/shop'], level('baseline'), []],
    ['to a database with a password', [], account('%', 'a'), []],
    ['to a database without one', [], account('%', ''), ['checksOff account app']],
    ['to all databases', [], account('%', 'a', '*'), ['allRights account app']],
    ['to them from the same machine', [], account('localhost', '', '*'), []],
  ]);
});

describe('settings', () => {
  const config = (text: string, ...more: string[]) => [`configmap/c data: { conf: "${text}" }`, ...more];
  const file = (path: string, text: string) => ({ files: { [`cp-1:/etc/kubernetes/${path}`]: text } });
  const secret = (key: string, value: string, name = 's') => `secret/${name} data: { ${key}: "${btoa(value)}" }`;
  const PLAIN_PASSWORD = ['plainPassword default configmap/c'];
  const POD = 'pod/a status: { podIP: 10.244.1.5 }';
  const slice = (manager: string) => [
    POD,
    `endpointslice/e labels: { endpointslice.kubernetes.io/managed-by: ${manager} }, endpoints: [{ addresses: [10.244.1.5] }]`,
  ];
  const PINNED = ['pinnedAddress default configmap/c address'];
  const SERVER = 'cp-1:/etc/kubernetes/manifests/a.yaml';

  testEach([
    [
      'that switch a check off',
      [],
      config('--anonymous-auth=true'),
      ['checksOff default configmap/c --anonymous-auth=true'],
    ],
    [
      'that do so in a nested field',
      [],
      ['configmap/c data: { anonymous: { enabled: true } }'],
      ['checksOff default configmap/c anonymous.enabled=true'],
    ],
    ['that skip the disk', [], config('fsync = off'), ['lostData default configmap/c']],
    [
      'that lack a check',
      [],
      file('manifests/a.yaml', '- kube-apiserver\n- --authorization-mode=RBAC'),
      [`checksOff ${SERVER} NodeRestriction`],
    ],
    ['in a file that nobody reads', [], file('notes.txt', 'AlwaysAllow'), []],
    [
      "with the administrator's certificate",
      [],
      file('scheduler.conf', 'user: kubernetes-admin'),
      ['allRights cp-1:/etc/kubernetes/scheduler.conf'],
    ],
    ["with the component's own", [], file('scheduler.conf', 'user: scheduler'), []],
    ['of the administrator', [], file('admin.conf', 'user: kubernetes-admin'), []],
    [
      'with a password in a variable',
      PLAIN,
      withContainer('env: [{ name: PASSWORD, value: a }]'),
      ['plainPassword default/web'],
    ],
    ['with one from a Secret', PLAIN, withContainer('env: [{ name: PASSWORD, valueFrom: {} }]'), []],
    [
      "with a Secret's password",
      [],
      config('url=sesame', secret('pass', 'sesame'), secret('pass', 'another', 't')),
      PLAIN_PASSWORD,
    ],
    ['with a short one', [], config('url=short', secret('pass', 'short')), []],
    ["with a Secret's user", [], config('url=sesame', secret('user', 'sesame')), []],
    ['with a token of the system', [], config('url=sesame', secret('token', 'sesame', 'kube-system/s')), []],
    ['with an empty password', [], [secret('pass', '')], ['checksOff secret/s']],
    ["with a pod's address", [], config('10-244-1-5.pod', POD), PINNED],
    ["with a Service's address", [], config('10.96.0.5', 'service/db spec: { clusterIP: 10.96.0.5 }'), PINNED],
    ["with a node's address", [], config('10.244.1.5', `${POD}, spec: { hostNetwork: true }`), []],
    ["with the API's address", [], config('10.96.0.1', 'service/kubernetes spec: { clusterIP: 10.96.0.1 }'), []],
    ['with endpoints by hand', [], slice('me'), ['pinnedAddress default endpointslice/e address']],
    ["with the controller's endpoints", [], slice('endpointslice-controller.k8s.io'), []],
    ['with host aliases', PLAIN, withPod('hostAliases: [{}]'), ['pinnedAddress default/web']],
    ['with a name server', PLAIN, withPod('dnsConfig: { nameservers: [1.1.1.1] }'), ['pinnedAddress default/web']],
  ]);
});

describe('a mount', () => {
  const spec = (path: string, mount = '', volume = `hostPath: { path: ${path} }`) =>
    `spec: { containers: [{ volumeMounts: [{ name: v, ${mount} }] }], volumes: [{ name: a }, { name: v, ${volume} }] }`;
  const READ = 'readOnly: true';
  const pod = (path: string, mount = READ, more = '') => [`pod/a ${spec(path, mount)}, ${more}`];
  const reads = (path: string, key = 'Pod default') => [`privileges ${key} mountsToRead ${path}`];
  const writes = (path: string, key = 'Pod default') => [
    `privileges ${key} mountsToWrite ${path}`,
    ...reads(path, key),
  ];
  const STATIC = 'owner: Node/cp-1, labels: { tier: control-plane }';
  const job = (more = '') => [`job/a spec: { template: { ${spec('/etc', READ)} } }, ${more}`];
  const storage = (claim: string) => [`pvc/${claim} spec: { volumeName: p }`, 'pv/p spec: { local: { path: /etc } }'];
  const CLAIMING = `pod/a ${spec('', '', `persistentVolumeClaim: { claimName: c, ${READ} }`)}`;
  const SET = web({ kind: 'statefulset', container: 'volumeMounts: [{ name: v }]' });

  testEach([
    ['of a system folder', [], pod('/etc', ''), writes('/etc')],
    ['of a file in one', [], pod('/var', `${READ}, subPath: run/docker.sock`), reads('/run/docker.sock')],
    ['of a folder above one', [], pod('/var'), reads('/var')],
    ['of a folder of an application', [], pod('/srv'), []],
    ['of a device that is open to all', [], pod('/dev/shm'), []],
    ['of the time zone', [], pod('/etc/localtime'), []],
    ['of the time zone for writing', [], pod('/etc/localtime', ''), writes('/etc/localtime')],
    ['that becomes narrower', pod('/etc'), pod('/etc/cni/net.d'), []],
    ['that becomes wider', pod('/etc/cni'), pod('/etc'), reads('/etc')],
    ['in a pod that has ended', [], pod('/etc', READ, 'status: { phase: Succeeded }'), []],
    ['in a pod of a controller', [], pod('/etc', READ, 'owner: ReplicaSet/a'), []],
    ['in a debugger', [], pod('/etc', READ, 'labels: { app.kubernetes.io/managed-by: kubectl-debug }'), []],
    ["of the control plane's own files", [], pod('/etc/kubernetes', READ, STATIC), []],
    ['of other files in the control plane', [], pod('/root', READ, STATIC), reads('/root', 'pod/default/a')],
    [
      'of its files in another static pod',
      [],
      pod('/var/lib/etcd', READ, 'owner: Node/cp-1'),
      reads('/var/lib/etcd', 'pod/default/a'),
    ],
    [
      'of them in a pod that only has its label',
      [],
      pod('/var/lib/etcd', READ, 'labels: { tier: control-plane }'),
      reads('/var/lib/etcd'),
    ],
    ['in a Job', [], job(), reads('/etc', 'Job default')],
    ['in a Job that is complete', [], job('status: { conditions: [{ type: Complete, status: "True" }] }'), []],
    ['in a Job of a CronJob', [], job('owner: CronJob/a'), []],
    [
      'in a CronJob',
      [],
      [`cronjob/a spec: { jobTemplate: { spec: { template: { ${spec('/etc', READ)} } } } }`],
      reads('/etc', 'cronjob/default/a'),
    ],
    ['through a claim', [], [CLAIMING, ...storage('c')], reads('/etc')],
    ['through another claim', [], [CLAIMING, ...storage('d')], []],
    ['through a claim template', [], [SET, ...storage('v-web-0')], writes('/etc', 'default/web')],
    ['of an empty folder', [], [`pod/a ${spec('', '', 'emptyDir: {}')}`, ...storage('v-a-0')], []],
  ]);
});

describe('a file of a node', () => {
  const KEY = 'PRIVATE KEY-----';
  const stored = (path: string, content: string, mode = 0o644, more: Contents = {}): Contents => ({
    ...more,
    files: { [`cp-1:${path}`]: content },
    modes: { [`cp-1:${path}`]: { mode }, ...more.modes },
  });
  const READABLE = ['plainPassword cp-1:/srv/a'];
  const volume = (path: string) => ({ objects: [`pv/p spec: { hostPath: { path: ${path} } }`, 'pv/nfs'] });
  const owned = (path: string, more = {}) => ({ modes: { [`cp-1:${path}`]: { mode: 0o644, uid: 1000, ...more } } });
  const pki = (...names: string[]) => ({
    files: Object.fromEntries(
      names.map((name) => [`cp-1:/etc/kubernetes/pki/${name}`, name.endsWith('key') ? KEY : '']),
    ),
    modes: { 'cp-1:/etc/kubernetes/pki': { kind: 'directory', mode: 0o700 } },
  });

  testEach([
    ['with a key that all may read', [], stored('/srv/a', KEY), READABLE],
    ['with a key that they may not', [], stored('/srv/a', KEY, 0o640), []],
    [
      'with a key in a closed folder',
      [],
      stored('/srv/a', KEY, 0o644, { modes: { 'cp-1:/srv': { mode: 0o700 } } }),
      [],
    ],
    ['with a key of a pod', [], stored('/var/lib/kubelet/pods/a', KEY, 0o666), []],
    ['with a key in a volume', [], stored('/srv/a', KEY, 0o644, volume('/srv')), []],
    ['with a key in a volume that is the whole disk', [], stored('/srv/a', KEY, 0o644, volume('/')), READABLE],
    ['with a token in a kubeconfig', [], stored('/srv/a', 'kind: Config\ntoken: a'), READABLE],
    ['with a token that is hidden', [], stored('/srv/a', 'kind: Config\ntoken: REDACTED'), []],
    ['with a key and another date in its name', stored('/srv/a-1', KEY), stored('/srv/a-2', KEY), []],
    ['of the system that all may write', [], stored('/etc/a', '', 0o666), ['privileges cp-1:/etc/a']],
    ['of an application that all may write', [], stored('/srv/a', '', 0o666), []],
    ['of the system that a user owns', [], owned('/etc/a'), ['privileges owner cp-1:/etc/a']],
    ['that is such a folder', [], owned('/etc/a', { kind: 'directory' }), ['privileges owner cp-1:/etc/a']],
    ['that is such a link', [], owned('/etc/a', { kind: 'link' }), []],
    ['that a user owns at home', [], owned('/home/a'), []],
    ['that a user owns in a closed folder', [], owned('/root/a'), []],
    [
      'that is the lost key of a CA',
      [],
      pki('apiserver.crt', 'etcd/ca.key', 'front-proxy-ca.key'),
      ['lostData cp-1:/etc/kubernetes/pki/ca.key'],
    ],
  ]);

  test('that is the key of the CA is named before other readable keys', () => {
    const paths = ['a.key', 'ca.key', 'z.key'].map((name) => `cp-1:/etc/kubernetes/pki/${name}`);
    const each = <Value>(value: Value) => Object.fromEntries(paths.map((path) => [path, value]));
    expect(harmsBetween([], { files: each(KEY), modes: each({ mode: 0o644 }) })[0]?.text).toEqual({
      en: 'A key or token could be stolen: every user of cp-1 may read the file /etc/kubernetes/pki/ca.key and 2 more.',
      es: expect.stringContaining('/ca.key y 2 más'),
    });
  });

  test.each([
    [stored('/etc/a', '', 0o666), /write to the path \/etc\/a\.$/],
    [owned('/etc/a'), /owns \/etc\/a\.$/],
  ])('that is alone is named without a count: %#', (contents, sentence) => {
    const { en, es } = harmsBetween([], contents)[0]!.text;
    expect([en, es]).toEqual([expect.stringMatching(sentence), expect.not.stringContaining('más')]);
  });
});

test.each([
  [english, 'its node', 'the whole cluster'],
  [spanish, 'su nodo', 'todo el clúster'],
])('a sentence names the node or the namespace, or else says which is meant: %#', (words, anyNode, everywhere) => {
  for (const mounts of [words.mountsToRead, words.mountsToWrite])
    expect(mounts('web', '/etc', '')).toBe(mounts('web', '/etc', 'node-1').replace('node-1', anyNode));
  expect(words.wideRights('ana', 'r', '')).toBe(words.wideRights('ana', 'r', 'shop').replace('shop', everywhere));
  expect(words.wideRights('ana', 'r', '')).toContain(everywhere);
  expect(words.mountsToRead('web', '/etc', '') + words.mountsToWrite('web', '/etc', '')).toMatch(
    RegExp(`${anyNode}.*${anyNode}`),
  );
  expect(words.connects('web', undefined)).toContain('web');
});
