/**
 * Calico's manifest for clusters that store its settings in Kubernetes.
 * @source projectcalico/calico manifests/calico.yaml
 */
import type { KubeObject } from '../../k8s/api/types.ts';
import { accountSubject, binding, configMap, serviceAccount } from '../../k8s/manifests/objects.ts';

const NODE = 'calico-node';
const CONTROLLERS = 'calico-kube-controllers';
const GROUP = 'crd.projectcalico.org';
const READ = ['get', 'list', 'watch'];

/** Kind → whether its objects belong to a namespace. */
const RESOURCES: Readonly<Record<string, boolean>> = {
  BGPConfiguration: false,
  BGPPeer: false,
  BlockAffinity: false,
  ClusterInformation: false,
  FelixConfiguration: false,
  GlobalNetworkPolicy: false,
  GlobalNetworkSet: false,
  HostEndpoint: false,
  IPAMBlock: false,
  IPPool: false,
  KubeControllersConfiguration: false,
  NetworkPolicy: true,
  NetworkSet: true,
};

/** Objects of the other kinds are only stored. */
const USED = ['IPAMBlock', 'IPPool'];

export function calicoObjects(version: string): KubeObject[] {
  return [
    ...[CONTROLLERS, NODE].map(serviceAccount),
    configMap('calico-config', {
      calico_backend: 'bird',
      cni_network_config: JSON.stringify(cniConfiguration(), undefined, 2).replace('"__CNI_MTU__"', '__CNI_MTU__'),
      typha_service_name: 'none',
      veth_mtu: '0',
    }),
    ...calicoDefinitions(),
    role(CONTROLLERS, [
      rule('', ['nodes', 'pods', 'namespaces', 'serviceaccounts']),
      rule('networking.k8s.io', ['networkpolicies']),
      rule(GROUP, ['*'], [...READ, 'create', 'update', 'delete']),
    ]),
    role(NODE, [
      rule('', ['pods', 'nodes', 'namespaces', 'serviceaccounts', 'endpoints', 'services', 'configmaps']),
      rule('', ['nodes/status'], ['patch', 'update']),
      rule('discovery.k8s.io', ['endpointslices']),
      rule('networking.k8s.io', ['networkpolicies']),
      rule(GROUP, ['*'], [...READ, 'create', 'update', 'delete']),
    ]),
    ...[CONTROLLERS, NODE].map((name) => binding('ClusterRole', name, name, [accountSubject(name)])),
    daemonSet(version),
    controllers(version),
  ];
}

/** Its installer replaces the words in capitals. */
function cniConfiguration(): object {
  const calico = {
    type: 'calico',
    log_level: 'info',
    log_file_path: '/var/log/calico/cni/cni.log',
    datastore_type: 'kubernetes',
    nodename: '__KUBERNETES_NODE_NAME__',
    mtu: '__CNI_MTU__',
    ipam: { type: 'calico-ipam' },
    policy: { type: 'k8s' },
    kubernetes: { kubeconfig: '__KUBECONFIG_FILEPATH__' },
  };
  const portmap = { type: 'portmap', snat: true, capabilities: { portMappings: true } };
  return { name: 'k8s-pod-network', cniVersion: '0.3.1', plugins: [calico, portmap] };
}

function rule(group: string, resources: readonly string[], verbs: readonly string[] = READ): object {
  return { apiGroups: [group], resources, verbs };
}

function role(name: string, rules: readonly object[]): KubeObject {
  return { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name }, rules };
}

export function calicoDefinitions(): KubeObject[] {
  return Object.entries(RESOURCES).map(([kind, isNamespaced]) => definition(kind, isNamespaced));
}

function definition(kind: string, isNamespaced: boolean): KubeObject {
  const singular = kind.toLowerCase();
  const plural = singular.replace(/y$/, 'ie').replace(/$/, 's');
  const any = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  const schema = { type: 'object', properties: { spec: any, status: any } };
  // The only way in which a definition can make the API server warn its clients.
  const warning = !USED.includes(kind) && {
    deprecated: true,
    deprecationWarning: kind.endsWith('NetworkPolicy')
      ? "not simulated: Calico's own policies have no effect; those of networking.k8s.io do"
      : `not simulated: Calico's ${kind}; it is neither read nor written`,
  };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${GROUP}` },
    spec: {
      group: GROUP,
      names: { kind, listKind: `${kind}List`, plural, singular },
      scope: isNamespaced ? 'Namespaced' : 'Cluster',
      versions: [{ name: 'v1', served: true, storage: true, ...warning, schema: { openAPIV3Schema: schema } }],
    },
  };
}

function daemonSet(version: string): KubeObject {
  const labels = { 'k8s-app': NODE };
  const probe = (...checks: string[]) => ({
    exec: { command: ['/bin/calico-node', ...checks] },
    periodSeconds: 10,
    timeoutSeconds: 10,
  });
  const field = (name: string, fieldPath: string) => ({ name, valueFrom: { fieldRef: { fieldPath } } });
  const setting = (name: string, key: string) => ({
    name,
    valueFrom: { configMapKeyRef: { name: 'calico-config', key } },
  });
  const mount = (name: string, mountPath: string, readOnly = false) => ({
    name,
    mountPath,
    ...(readOnly && { readOnly }),
  });
  const host = (name: string, path: string, type = '') => ({ name, hostPath: { path, ...(type !== '' && { type }) } });
  const container = {
    name: NODE,
    image: `docker.io/calico/node:${version}`,
    imagePullPolicy: 'IfNotPresent',
    env: [
      { name: 'DATASTORE_TYPE', value: 'kubernetes' },
      { name: 'WAIT_FOR_DATASTORE', value: 'true' },
      field('NODENAME', 'spec.nodeName'),
      setting('CALICO_NETWORKING_BACKEND', 'calico_backend'),
      { name: 'CLUSTER_TYPE', value: 'k8s,bgp' },
      { name: 'IP', value: 'autodetect' },
      { name: 'CALICO_IPV4POOL_IPIP', value: 'Always' },
      { name: 'CALICO_IPV4POOL_VXLAN', value: 'Never' },
      setting('FELIX_IPINIPMTU', 'veth_mtu'),
      setting('FELIX_VXLANMTU', 'veth_mtu'),
      { name: 'FELIX_IPV6SUPPORT', value: 'false' },
      { name: 'FELIX_HEALTHENABLED', value: 'true' },
    ],
    securityContext: { privileged: true },
    resources: { requests: { cpu: '250m' } },
    livenessProbe: { ...probe('-felix-live', '-bird-live'), initialDelaySeconds: 10, failureThreshold: 6 },
    readinessProbe: probe('-felix-ready', '-bird-ready'),
    volumeMounts: [
      mount('lib-modules', '/lib/modules', true),
      mount('xtables-lock', '/run/xtables.lock'),
      mount('var-run-calico', '/var/run/calico'),
      mount('var-lib-calico', '/var/lib/calico'),
      mount('cni-net-dir', '/host/etc/cni/net.d'),
    ],
  };
  const installer = {
    name: 'install-cni',
    image: `docker.io/calico/cni:${version}`,
    imagePullPolicy: 'IfNotPresent',
    command: ['/opt/cni/bin/install'],
    env: [
      { name: 'CNI_CONF_NAME', value: '10-calico.conflist' },
      setting('CNI_NETWORK_CONFIG', 'cni_network_config'),
      field('KUBERNETES_NODE_NAME', 'spec.nodeName'),
      setting('CNI_MTU', 'veth_mtu'),
      { name: 'SLEEP', value: 'false' },
    ],
    volumeMounts: [mount('cni-bin-dir', '/host/opt/cni/bin'), mount('cni-net-dir', '/host/etc/cni/net.d')],
    securityContext: { privileged: true },
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { name: NODE, namespace: 'kube-system', labels },
    spec: {
      selector: { matchLabels: labels },
      updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: 1 } },
      template: {
        metadata: { labels },
        spec: {
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          hostNetwork: true,
          tolerations: [
            { effect: 'NoSchedule', operator: 'Exists' },
            { key: 'CriticalAddonsOnly', operator: 'Exists' },
            { effect: 'NoExecute', operator: 'Exists' },
          ],
          serviceAccountName: NODE,
          terminationGracePeriodSeconds: 0,
          priorityClassName: 'system-node-critical',
          initContainers: [installer],
          containers: [container],
          volumes: [
            host('lib-modules', '/lib/modules'),
            host('xtables-lock', '/run/xtables.lock', 'FileOrCreate'),
            host('var-run-calico', '/var/run/calico', 'DirectoryOrCreate'),
            host('var-lib-calico', '/var/lib/calico', 'DirectoryOrCreate'),
            host('cni-bin-dir', '/opt/cni/bin', 'DirectoryOrCreate'),
            host('cni-net-dir', '/etc/cni/net.d'),
          ],
        },
      },
    },
  };
}

function controllers(version: string): KubeObject {
  const labels = { 'k8s-app': CONTROLLERS };
  const container = {
    name: CONTROLLERS,
    image: `docker.io/calico/kube-controllers:${version}`,
    imagePullPolicy: 'IfNotPresent',
    env: [
      { name: 'ENABLED_CONTROLLERS', value: 'node,loadbalancer' },
      { name: 'DATASTORE_TYPE', value: 'kubernetes' },
    ],
  };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: CONTROLLERS, namespace: 'kube-system', labels },
    spec: {
      replicas: 1,
      selector: { matchLabels: labels },
      strategy: { type: 'Recreate' },
      template: {
        metadata: { labels },
        spec: {
          nodeSelector: { 'kubernetes.io/os': 'linux' },
          tolerations: [
            { key: 'CriticalAddonsOnly', operator: 'Exists' },
            { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' },
          ],
          serviceAccountName: CONTROLLERS,
          priorityClassName: 'system-cluster-critical',
          containers: [container],
        },
      },
    },
  };
}
