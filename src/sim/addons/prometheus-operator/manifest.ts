/**
 * The manifest of prometheus-operator. The real schemas of its resources have 90,000 lines; these know the defaults, the required fields and a few types.
 * @source prometheus-operator/prometheus-operator:bundle.yaml
 */
import type { KubeObject } from '../../k8s/api/types.ts';
import { account, type Identity, RESTRICTED, rule, service, workload } from '../../k8s/manifests/monitoring-objects.ts';

const GROUP = 'monitoring.coreos.com';
const IDENTITY: Identity = {
  name: 'prometheus-operator',
  namespace: 'default',
  selector: { 'app.kubernetes.io/component': 'controller', 'app.kubernetes.io/name': 'prometheus-operator' },
  labels: { 'app.kubernetes.io/component': 'controller', 'app.kubernetes.io/name': 'prometheus-operator' },
};

export function prometheusOperatorObjects(version: string): KubeObject[] {
  return [...operatorDefinitions(), ...operatorWorkload(IDENTITY, version, ['--kubelet-service=kube-system/kubelet'])];
}

export function operatorDefinitions(): KubeObject[] {
  return KINDS.map(definition);
}

/** The operator with its rights and its Service. @param args  its first arguments */
export function operatorWorkload(identity: Identity, version: string, args: readonly string[]): KubeObject[] {
  const image = 'quay.io/prometheus-operator/prometheus';
  const pod = {
    automountServiceAccountToken: true,
    containers: [
      {
        name: IDENTITY.name,
        image: `${image}-operator:${version}`,
        args: [
          ...args,
          `--prometheus-config-reloader=${image}-config-reloader:${version}`,
          '--kubelet-endpoints=true',
          '--kubelet-endpointslice=false',
        ],
        env: [{ name: 'GOGC', value: '30' }],
        ports: [{ name: 'http', containerPort: 8_080 }],
        resources: { limits: { cpu: '200m', memory: '200Mi' }, requests: { cpu: '100m', memory: '100Mi' } },
        securityContext: RESTRICTED,
      },
    ],
    nodeSelector: { 'kubernetes.io/os': 'linux' },
    securityContext: { runAsNonRoot: true, runAsUser: 65_534, seccompProfile: { type: 'RuntimeDefault' } },
  };
  return [
    ...account(identity, RULES),
    workload('Deployment', identity, pod),
    service(identity, [{ name: 'http', port: 8_080, targetPort: 'http' }], undefined, { clusterIP: 'None' }),
  ];
}

const WRITE = ['get', 'create', 'update', 'delete'];
const RULES = [
  rule(GROUP, ['*'], ['*']),
  rule('apps', ['statefulsets', 'daemonsets'], ['*']),
  rule('', ['configmaps', 'secrets'], ['*']),
  rule('', ['pods'], ['list', 'delete']),
  rule('', ['services', 'services/finalizers', 'endpoints'], WRITE),
  rule('', ['nodes'], ['list', 'watch']),
  rule('', ['namespaces'], ['get', 'list', 'watch']),
  rule('events.k8s.io', ['events'], ['patch', 'create']),
  rule('networking.k8s.io', ['ingresses'], ['get', 'list', 'watch']),
  rule('storage.k8s.io', ['storageclasses'], ['get']),
  rule('discovery.k8s.io', ['endpointslices'], ['list', ...WRITE]),
];

interface Kind {
  readonly kind: string;
  readonly plural?: string;
  readonly short: string;
  readonly version?: string;
  readonly required?: readonly string[];
  /** Default values, for the kinds that run pods. */
  readonly defaults?: Readonly<Record<string, string | number>>;
  /** The field with a monitor's endpoints. */
  readonly endpoints?: string;
  /** What `kubectl scale` changes. */
  readonly scales?: 'replicas' | 'shards';
}

const SERVER = { portName: 'web', scrapeInterval: '30s', shards: 1 };
const KINDS: readonly Kind[] = [
  { kind: 'AlertmanagerConfig', short: 'amcfg', version: 'v1alpha1' },
  { kind: 'Alertmanager', short: 'am', defaults: { portName: 'web', retention: '120h' }, scales: 'replicas' },
  { kind: 'PodMonitor', short: 'pmon', required: ['selector'], endpoints: 'podMetricsEndpoints' },
  { kind: 'Probe', short: 'prb' },
  { kind: 'PrometheusAgent', short: 'promagent', version: 'v1alpha1', defaults: SERVER, scales: 'shards' },
  {
    kind: 'Prometheus',
    plural: 'prometheuses',
    short: 'prom',
    defaults: { ...SERVER, evaluationInterval: '30s' },
    scales: 'shards',
  },
  { kind: 'PrometheusRule', short: 'promrule' },
  { kind: 'ScrapeConfig', short: 'scfg', version: 'v1alpha1' },
  { kind: 'ServiceMonitor', short: 'smon', required: ['endpoints', 'selector'], endpoints: 'endpoints' },
  { kind: 'ThanosRuler', short: 'ruler', defaults: { portName: 'web', retention: '24h', evaluationInterval: '15s' } },
];

function definition({ kind, plural, short, version = 'v1', required, defaults, endpoints, scales }: Kind): KubeObject {
  const singular = kind.toLowerCase();
  const names = plural ?? `${singular}s`;
  const open = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  const fields: [string, object][] = Object.entries(defaults ?? {}).map(([name, value]) => [
    name,
    { type: typeof value === 'number' ? 'integer' : 'string', default: value },
  ]);
  const texts = ['interval', 'path', 'port', 'scheme', 'scrapeTimeout'].map((name) => [name, { type: 'string' }]);
  if (endpoints) fields.push([endpoints, { type: 'array', items: { ...open, properties: Object.fromEntries(texts) } }]);
  const spec = { ...open, properties: Object.fromEntries(fields), ...(required && { required }) };
  const properties = {
    apiVersion: { type: 'string' },
    kind: { type: 'string' },
    metadata: { type: 'object' },
    spec,
    status: open,
  };
  const scale = {
    labelSelectorPath: '.status.selector',
    specReplicasPath: `.spec.${scales}`,
    statusReplicasPath: `.status.${scales}`,
  };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${names}.${GROUP}` },
    spec: {
      group: GROUP,
      names: {
        categories: ['prometheus-operator'],
        kind,
        listKind: `${kind}List`,
        plural: names,
        shortNames: [short],
        singular,
      },
      scope: 'Namespaced',
      versions: [
        {
          name: version,
          served: true,
          storage: true,
          schema: { openAPIV3Schema: { type: 'object', required: ['spec'], properties } },
          subresources: { status: {}, ...(scales && { scale }) },
          ...(defaults && {
            additionalPrinterColumns: columns(kind.startsWith('Prometheus') ? 'Desired' : 'Replicas'),
          }),
        },
      ],
    },
  };
}

function columns(replicas: string): readonly object[] {
  const condition = (type: string) => `.status.conditions[?(@.type == '${type}')].status`;
  return [
    { name: 'Version', type: 'string', jsonPath: '.spec.version' },
    { name: replicas, type: 'integer', jsonPath: '.spec.replicas' },
    { name: 'Ready', type: 'integer', jsonPath: '.status.availableReplicas' },
    { name: 'Reconciled', type: 'string', jsonPath: condition('Reconciled') },
    { name: 'Available', type: 'string', jsonPath: condition('Available') },
    { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
    { name: 'Paused', type: 'boolean', jsonPath: '.status.paused', priority: 1 },
  ];
}
