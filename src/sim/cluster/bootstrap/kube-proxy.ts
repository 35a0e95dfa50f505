/**
 * kube-proxy as kubeadm deploys it: a DaemonSet on every node, configured by a ConfigMap.
 * @source cmd/kubeadm/app/phases/addons/proxy, app/componentconfigs/kubeproxy.go
 */
import type { KubeObject } from '../../k8s/api/types.ts';
import { accountSubject, binding, configMap, readRole, serviceAccount } from '../../k8s/manifests/objects.ts';
import { yamlOf } from '../../lib/yaml/sorted-yaml.ts';
import { type ClusterConfiguration, imagesOf } from './configuration.ts';

const BOOTSTRAPPERS = 'system:bootstrappers:kubeadm:default-node-token';

/** @param server  `host:port` of the API @param configuration  text of the KubeProxyConfiguration */
export function kubeProxyObjects(
  cluster: ClusterConfiguration,
  server: string,
  configuration = kubeProxyConfiguration(cluster),
): KubeObject[] {
  return [
    configMap('kube-proxy', { 'config.conf': configuration, 'kubeconfig.conf': kubeconfig(server) }, 'kube-system', {
      app: 'kube-proxy',
    }),
    serviceAccount('kube-proxy'),
    binding('ClusterRole', 'kubeadm:node-proxier', 'system:node-proxier', [accountSubject('kube-proxy')]),
    readRole('kube-proxy', 'kube-system', 'kube-proxy'),
    binding(
      'Role',
      'kube-proxy',
      'kube-proxy',
      [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'Group', name: BOOTSTRAPPERS }],
      'kube-system',
    ),
    daemonSet(imagesOf(cluster).proxy),
  ];
}

export function kubeProxyConfiguration({ podSubnet }: ClusterConfiguration): string {
  return yamlOf({
    apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
    bindAddress: '0.0.0.0',
    bindAddressHardFail: false,
    clientConnection: {
      acceptContentTypes: '',
      burst: 0,
      contentType: '',
      kubeconfig: '/var/lib/kube-proxy/kubeconfig.conf',
      qps: 0,
    },
    clusterCIDR: podSubnet,
    configSyncPeriod: '0s',
    conntrack: {
      maxPerCore: null,
      min: null,
      tcpBeLiberal: false,
      tcpCloseWaitTimeout: null,
      tcpEstablishedTimeout: null,
      udpStreamTimeout: '0s',
      udpTimeout: '0s',
    },
    detectLocal: { bridgeInterface: '', interfaceNamePrefix: '' },
    detectLocalMode: '',
    enableProfiling: false,
    healthzBindAddress: '',
    hostnameOverride: '',
    iptables: {
      localhostNodePorts: null,
      masqueradeAll: false,
      masqueradeBit: null,
      minSyncPeriod: '0s',
      syncPeriod: '0s',
    },
    kind: 'KubeProxyConfiguration',
    metricsBindAddress: '',
    mode: 'iptables',
    nodePortAddresses: null,
    oomScoreAdj: null,
    portRange: '',
    showHiddenMetricsForVersion: '',
  });
}

function kubeconfig(server: string): string {
  return `apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority: /var/run/secrets/kubernetes.io/serviceaccount/ca.crt
    server: https://${server}
  name: default
contexts:
- context:
    cluster: default
    namespace: default
    user: default
  name: default
current-context: default
users:
- name: default
  user:
    tokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token`;
}

function daemonSet(image: string): KubeObject {
  const labels = { 'k8s-app': 'kube-proxy' };
  return {
    apiVersion: 'apps/v1',
    kind: 'DaemonSet',
    metadata: { labels, name: 'kube-proxy', namespace: 'kube-system' },
    spec: {
      selector: { matchLabels: labels },
      updateStrategy: { type: 'RollingUpdate' },
      template: {
        metadata: { labels },
        spec: {
          priorityClassName: 'system-node-critical',
          containers: [container(image)],
          hostNetwork: true,
          serviceAccountName: 'kube-proxy',
          volumes: [
            { name: 'kube-proxy', configMap: { name: 'kube-proxy' } },
            { name: 'xtables-lock', hostPath: { path: '/run/xtables.lock', type: 'FileOrCreate' } },
            { name: 'lib-modules', hostPath: { path: '/lib/modules', type: '' } },
          ],
          tolerations: [{ operator: 'Exists' }],
          nodeSelector: { 'kubernetes.io/os': 'linux' },
        },
      },
    },
  };
}

function container(image: string): object {
  return {
    name: 'kube-proxy',
    image,
    imagePullPolicy: 'IfNotPresent',
    command: [
      '/usr/local/bin/kube-proxy',
      '--config=/var/lib/kube-proxy/config.conf',
      '--hostname-override=$(NODE_NAME)',
    ],
    securityContext: { privileged: true },
    volumeMounts: [
      { mountPath: '/var/lib/kube-proxy', name: 'kube-proxy' },
      { mountPath: '/run/xtables.lock', name: 'xtables-lock', readOnly: false },
      { mountPath: '/lib/modules', name: 'lib-modules', readOnly: true },
    ],
    env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
  };
}
