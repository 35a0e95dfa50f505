/**
 * Manifests of Tigera's operator, which installs Calico, and what it creates.
 * @source projectcalico/calico manifests/tigera-operator.yaml, operator-crds.yaml, custom-resources.yaml
 */
import type { KubeObject } from '../../k8s/api/types.ts';
import { binding } from '../../k8s/manifests/objects.ts';
import { type PublishedManifest, RAW_GITHUB } from '../addon.ts';
import { calicoDefinitions, calicoObjects } from './manifest.ts';

const NAME = 'tigera-operator';
const GROUP = 'operator.tigera.io';
const SYSTEM_NAMESPACE = 'calico-system';
/** The version of Calico that the operator installs. */
const CALICO_VERSION = 'v3.31.3';
/** Each asks the real operator for one more component. */
const IDLE_KINDS = ['APIServer', 'Goldmane', 'Whisker'];
const ALL_VERBS = ['create', 'get', 'list', 'patch', 'update', 'delete', 'watch'];

/** Until v3.29 the manifest contains the definitions. */
export function operatorObjects(version: string): KubeObject[] {
  const includesDefinitions = Number(/^v3\.(\d+)/.exec(version)?.[1] ?? 30) < 30;
  const labels = { 'k8s-app': NAME };
  return [
    namespace(NAME),
    ...(includesDefinitions ? operatorDefinitions() : []),
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: NAME, namespace: NAME } },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRole',
      metadata: { name: NAME, labels },
      rules: [
        rule('apiextensions.k8s.io', ['customresourcedefinitions'], ['create', 'get', 'list', 'watch']),
        rule('', ['namespaces', 'pods', 'configmaps', 'serviceaccounts'], ALL_VERBS),
        rule('rbac.authorization.k8s.io', ['clusterroles', 'clusterrolebindings'], [...ALL_VERBS, 'bind', 'escalate']),
        rule('apps', ['deployments', 'daemonsets'], ALL_VERBS),
        rule(GROUP, ['installations', 'tigerastatuses', 'tigerastatuses/status'], ALL_VERBS),
        rule('crd.projectcalico.org', ['ippools'], ALL_VERBS),
      ],
    },
    binding('ClusterRole', NAME, NAME, [{ kind: 'ServiceAccount', name: NAME, namespace: NAME }]),
    deployment(),
  ];
}

export function operatorDefinitions(): KubeObject[] {
  const kinds = [...IDLE_KINDS, 'Installation', 'TigeraStatus'].sort();
  return [...kinds.map(definition), ...calicoDefinitions()];
}

/** `custom-resources.yaml`. Its IP pool works only in a cluster that has the same pod subnet. */
export function operatorCustomResources(): KubeObject[] {
  const pool = {
    name: 'default-ipv4-ippool',
    blockSize: 26,
    cidr: '192.168.0.0/16',
    encapsulation: 'VXLANCrossSubnet',
    natOutgoing: 'Enabled',
    nodeSelector: 'all()',
  };
  const metadata = { name: 'default' };
  const others = IDLE_KINDS.map((kind) => ({ apiVersion: `${GROUP}/v1`, kind, metadata }));
  const spec = { calicoNetwork: { ipPools: [pool] } };
  return [{ apiVersion: `${GROUP}/v1`, kind: 'Installation', metadata, spec }, ...others];
}

/** What the operator creates: the objects of `calico.yaml` in a namespace of their own. */
export function calicoSystemObjects(): KubeObject[] {
  const objects = calicoObjects(CALICO_VERSION).filter(({ kind }) => kind !== 'CustomResourceDefinition');
  const moved = JSON.stringify(objects).replaceAll('"kube-system"', `"${SYSTEM_NAMESPACE}"`);
  return [namespace(SYSTEM_NAMESPACE), ...(JSON.parse(moved) as KubeObject[])];
}

function namespace(name: string): KubeObject {
  const labels = { name, 'pod-security.kubernetes.io/enforce': 'privileged' };
  return { apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels } };
}

function rule(group: string, resources: readonly string[], verbs: readonly string[]): object {
  return { apiGroups: [group], resources, verbs };
}

function definition(kind: string): KubeObject {
  const singular = kind.toLowerCase();
  const plural = singular.endsWith('s') ? `${singular}es` : `${singular}s`;
  const any = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  const condition = (type: string) => `.status.conditions[?(@.type=='${type}')]`;
  const columns = ['Available', 'Progressing', 'Degraded'].map((name) => {
    return { name, type: 'string', jsonPath: `${condition(name)}.status` };
  });
  const since = { name: 'Since', type: 'date', jsonPath: `${condition('Available')}.lastTransitionTime` };
  const message = { name: 'Message', type: 'string', jsonPath: `${condition('Degraded')}.message` };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${GROUP}` },
    spec: {
      group: GROUP,
      names: { kind, listKind: `${kind}List`, plural, singular },
      scope: 'Cluster',
      versions: [
        {
          name: 'v1',
          served: true,
          storage: true,
          // The only way in which a definition can make the API server warn its clients.
          ...(IDLE_KINDS.includes(kind) && {
            deprecated: true,
            deprecationWarning: `not simulated: Calico's ${kind}; it gets no pods, and tigerastatus has no row ${singular}`,
          }),
          schema: { openAPIV3Schema: { type: 'object', properties: { spec: any, status: any } } },
          subresources: { status: {} },
          ...(kind === 'TigeraStatus' && { additionalPrinterColumns: [...columns, since, message] }),
        },
      ],
    },
  };
}

function deployment(): KubeObject {
  const labels = { name: NAME, 'k8s-app': NAME };
  const container = {
    name: NAME,
    image: 'quay.io/tigera/operator:v1.40.3',
    imagePullPolicy: 'IfNotPresent',
    command: ['operator'],
    args: ['-manage-crds=true'],
    env: [{ name: 'OPERATOR_NAME', value: NAME }],
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: NAME, namespace: NAME, labels: { 'k8s-app': NAME } },
    spec: {
      replicas: 1,
      selector: { matchLabels: { name: NAME } },
      template: {
        metadata: { labels },
        spec: {
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          tolerations: [
            { effect: 'NoExecute', operator: 'Exists' },
            { effect: 'NoSchedule', operator: 'Exists' },
          ],
          serviceAccountName: NAME,
          terminationGracePeriodSeconds: 60,
          hostNetwork: true,
          dnsPolicy: 'ClusterFirstWithHostNet',
          containers: [container],
        },
      },
    },
  };
}

export const operatorManifests: readonly PublishedManifest[] = [
  {
    urls: [`${RAW_GITHUB}/projectcalico/calico/VERSION/manifests/operator-crds.yaml`],
    newest: 'v3.31.3',
    objects: operatorDefinitions,
  },
  {
    urls: [`${RAW_GITHUB}/projectcalico/calico/VERSION/manifests/tigera-operator.yaml`],
    newest: 'v3.31.3',
    objects: operatorObjects,
  },
  {
    urls: [`${RAW_GITHUB}/projectcalico/calico/VERSION/manifests/custom-resources.yaml`],
    newest: 'v3.31.3',
    objects: operatorCustomResources,
  },
];
