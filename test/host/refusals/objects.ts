/** Refusals that all kinds share, and those of the kinds with few rules. */
import {
  type Changes,
  container,
  create,
  differs,
  get,
  namespace,
  pod,
  reworded,
  says,
  type Table,
  update,
  vary,
} from '../admission/requests.ts';

const docker = (text: string, json: string) =>
  says(text, create('objects:secrets', 'a', { type: 'kubernetes.io/dockercfg', stringData: { '.dockercfg': json } }));
const FIRST = '/apis/autoscaling/v1/namespaces/objects/horizontalpodautoscalers';
const autoscaler = (name: string, key: string, json: string) =>
  create(
    FIRST,
    name,
    {
      spec: {
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name },
        maxReplicas: 2,
        targetCPUUtilizationPercentage: 50,
      },
    },
    { annotations: { [`autoscaling.alpha.kubernetes.io/${key}`]: json } },
  );

const POD = pod('objects', 'a');
const inPod = (text: string, changes: Changes) => says(text, vary(POD, changes));
const OWNER = { apiVersion: 'v1', kind: 'Pod', name: 'a', uid: '1', controller: true };
const keyed = (text: string, key: string) => says(text, create('objects:configmaps', 'a', { data: { [key]: '' } }));
const listed = (text: string, query: Readonly<Record<string, string>>, plural = 'objects:pods') =>
  says(text, { ...get(plural), query });
const secret = (text: string, fields: object) => says(text, create('objects:secrets', 'a', fields));
const EVENT = create('/apis/events.k8s.io/v1/namespaces/objects/events', 'a', {
  eventTime: '2020-01-01T00:00:00.000000Z',
  regarding: { namespace: 'objects' },
  reportingController: 'a',
  reportingInstance: 'a',
  action: 'a',
  reason: 'a',
  type: 'Normal',
});
const ingressClass = (text: string, spec: object) => says(text, create('ingressclasses', 'objects', { spec }));
const restricted = (text: string, changes: Changes) => says(text, vary(pod('objects-baseline', 'a'), changes));

export const OBJECTS: Table = {
  metadata: [
    ...namespace('objects'),
    inPod('disallowed from being an owner', { 'metadata.ownerReferences': [{ ...OWNER, kind: 'Event' }] }),
    inPod('Only one reference', { 'metadata.ownerReferences': [OWNER, { ...OWNER, uid: '2' }] }),
    inPod('must not be empty', { 'metadata.ownerReferences': [{ ...OWNER, name: '' }] }),
    inPod('cannot be both set', { 'metadata.finalizers': ['orphan', 'foregroundDeletion'] }),
    says('greater than or equal to 0', create('objects:configmaps', 'a', {}, { generation: -1 })),
    inPod('no more than 253', { 'metadata.name': 'a'.repeat(254) }),
    inPod('no more than 253', { 'spec.dnsConfig.searches': ['a'.repeat(254)] }),
    reworded(
      '253 characters',
      '253 bytes',
      inPod('prefix part', { 'metadata.labels': { [`${'a'.repeat(254)}/a`]: '' } }),
    ),
    inPod('consecutive hyphens', { 'spec.containers.0.ports.0': { name: '-a--b', containerPort: 1 } }),
    keyed("must not be '.'", '.'),
    keyed("must not start with '..'", `..${'a'.repeat(252)}`),
  ],
  decoding: [
    inPod('of type bool', { 'spec.hostPID': 'yes' }),
    inPod('number 2147483648', { 'spec.priority': 2 ** 31 }),
    inPod('quantities must match', { 'spec.overhead.cpu': true }),
    inPod('cannot unmarshal number', { 'metadata.creationTimestamp': 1 }),
    inPod('parsing time', { 'metadata.creationTimestamp': 'today' }),
    inPod('parsing time', { 'metadata.creationTimestamp': '2020-01-01' }),
    inPod('parsing time', { 'metadata.creationTimestamp': '2020-01-01T00:00:00' }),
    inPod('month out of range', { 'metadata.creationTimestamp': '2020-13-01T00:00:00Z' }),
    inPod('day out of range', { 'metadata.creationTimestamp': '2020-02-30T00:00:00Z' }),
    differs(
      'we do not read a comma before a fraction',
      inPod('not simulated: the time', { 'metadata.creationTimestamp': '2020-01-01T00:00:00,5Z' }),
    ),
    says('cannot unmarshal array', { ...POD, body: [POD.body] }),
    inPod('extra text', { 'metadata.creationTimestamp': '2020-01-01T00:00:00Zx' }),
    inPod('name: Required', { 'spec.containers': [null], 'spec.nodeSelector.a': null }),
    secret('cannot unmarshal number', { data: { a: 1 } }),
    says(
      'of type float64',
      create('customresourcedefinitions', 'a', {
        spec: { versions: [{ schema: { openAPIV3Schema: { maximum: 'a' } } }] },
      }),
    ),
    says('API version', {
      ...create('objects:horizontalpodautoscalers', 'a', {
        apiVersion: 'autoscaling/v1',
        kind: 'HorizontalPodAutoscaler',
      }),
    }),
  ],
  selectors: [
    listed('invalid escape sequence', { fieldSelector: 'metadata.name=a\\b' }),
    listed('invalid escape sequence', { fieldSelector: 'metadata.name=a\\' }),
    listed('unescaped character', { fieldSelector: ',metadata.name=a=b' }),
    listed('not supported for Job', { fieldSelector: 'a=b' }, 'objects:jobs'),
    listed('not supported', { fieldSelector: 'metadata.namespace=a' }, 'nodes'),
    listed('must be an integer', { labelSelector: 'a>b' }),
    listed('values[0][a]', { labelSelector: 'a>b_' }),
    listed('expected: identifier', { labelSelector: 'a=(' }),
    listed('found', { labelSelector: 'a in (b c)' }),
    listed('found', { labelSelector: 'a in (b=)' }),
    listed('found', { labelSelector: 'a in (=)' }),
  ],
  'kinds with few rules': [
    secret('service-account.name]: Required', { type: 'kubernetes.io/service-account-token' }),
    secret('ssh-privatekey]: Required', { type: 'kubernetes.io/ssh-auth' }),
    secret('Too long', { stringData: { a: 'a'.repeat(2 ** 20 + 1) } }),
    says(
      'at most 1024',
      vary(EVENT, {
        reason: 'a'.repeat(129),
        note: 'a'.repeat(1_025),
        series: { count: 2 },
        type: undefined,
        'metadata.name': 'A',
      }),
    ),
    says(
      'local APIServices',
      create('apiservices', 'v1.objects.example.com', {
        spec: {
          group: 'objects.example.com',
          version: 'v1',
          groupPriorityMinimum: 1,
          versionPriority: 1,
          insecureSkipTLSVerify: true,
        },
      }),
    ),
    says('not a known system priority class', create('priorityclasses', 'system-a')),
    says('must be 2000001000', create('priorityclasses', 'system-node-critical')),
    says('FQDN endpoints are deprecated', create('objects:endpointslices', 'a', { addressType: 'FQDN' })),
    ingressClass('Invalid path', { controller: `example.com/${'?'.repeat(250)}` }),
    says(
      'canonical form',
      create('ipaddresses', '2001:db8:0::1', { spec: { parentRef: { resource: 'a', name: 'a' } } }),
    ),
    says(
      'up to 2 values',
      create('servicecidrs', 'objects', { spec: { cidrs: ['192.0.2.0/24', '2001:db8::/112', '198.51.100.0/24'] } }),
    ),
    says('Duplicate value', create('csidrivers', 'objects', { spec: { tokenRequests: [{}, {}] } })),
    says(
      'can not be empty',
      create('storageclasses', 'objects', {
        provisioner: 'a',
        parameters: { '': 'a' },
        allowedTopologies: [{ matchLabelExpressions: [{ key: 'a', values: ['b', 'b'] }] }],
      }),
    ),
    says(
      'can not be empty',
      create('volumeattributesclasses', 'objects', { driverName: 'a', parameters: { '': 'a' } }),
    ),
    says(
      'non empty persistentVolumeName',
      create('volumeattachments', 'objects', {
        spec: { attacher: 'a', nodeName: 'a', source: { persistentVolumeName: '' } },
      }),
    ),
    says(
      'may only be Retain',
      create('volumeattachments', 'objects', {
        spec: {
          attacher: 'a',
          nodeName: 'a',
          source: {
            inlineVolumeSpec: {
              accessModes: ['ReadWriteOnce'],
              csi: { driver: 'a', volumeHandle: 'a' },
              persistentVolumeReclaimPolicy: 'Delete',
            },
          },
        },
      }),
    ),
    says('valid JSON object', create('objects:controllerrevisions', 'a', { data: [] })),
    create('objects:controllerrevisions', 'empty', { data: {} }),
    says("may not be '..'", create('clusterroles', '..')),
    says('data is mandatory', create('objects:controllerrevisions', 'a')),
    says('greater than 100%', create('objects:poddisruptionbudgets', 'a', { spec: { minAvailable: '101%' } })),
    says(
      'namespace: Required',
      create('clusterrolebindings', 'objects', {
        roleRef: { kind: 'ClusterRole', name: 'a' },
        subjects: [{ kind: 'ServiceAccount' }],
      }),
    ),
    create('objects:leases', 'a'),
    says('must be specified for an update', update('objects:leases/a', { 'metadata.resourceVersion': undefined })),
  ],
  'Pod Security': [
    ...namespace('objects-baseline', { 'pod-security.kubernetes.io/enforce': 'baseline' }),
    restricted('forbidden AppArmor profile', { 'spec.securityContext.appArmorProfile.type': 'Unconfined' }),
    restricted('forbidden AppArmor profiles', {
      'metadata.annotations': { 'container.apparmor.security.beta.kubernetes.io/c': 'unconfined' },
    }),
    restricted('role may not be set', { 'spec.securityContext.seLinuxOptions': { user: 'a', role: 'a' } }),
    restricted('use probe or lifecycle host', {
      'spec.containers': ['a', 'b'].map((name) =>
        container({ name, livenessProbe: { tcpSocket: { host: 'a', port: 1 } } }),
      ),
    }),
  ],
  'Secrets for registries': [
    docker('after object key', '{"a"}'),
    docker('cannot unmarshal array', '[]'),
    docker('unexpected end of JSON input', '{'),
  ],
  'annotations of autoscaling/v1': [
    says(
      'ScaleUp',
      autoscaler(
        'a',
        'behavior',
        '{"ScaleUp":{"SelectPolicy":"Min","policies":[{"Type":"Pods","Value":1,"PeriodSeconds":9}]}}',
      ),
    ),
    says('"selectPolicy":"Min"', get('objects:horizontalpodautoscalers/a')),
    autoscaler(
      'd',
      'metrics',
      JSON.stringify([
        { type: 'External', external: { metricName: 'a', targetValue: '1' } },
        { type: 'Pods', pods: { metricName: 'a', targetAverageValue: '1' } },
      ]),
    ),
    says('"type":"Value"', get('objects:horizontalpodautoscalers/d')),
    says('targetAverageValue', get(`${FIRST}/d`)),
    says('201', autoscaler('b', 'behavior', '{"ScaleUp":1}')),
    says('201', autoscaler('c', 'metrics', '[{"type":1}]')),
  ],
};
