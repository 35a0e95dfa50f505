/**
 * kubeadm's ClusterConfiguration: what all control planes of a cluster have in common. kubeadm stores it in the ConfigMap `kubeadm-config`.
 * @source cmd/kubeadm/app/apis/kubeadm/v1beta4/types.go
 */

import { API_PORT, controlPlaneEndpoint } from '../spec/hosts.ts';
import type { ClusterSpec, FlaggedComponent, HostSpec } from '../spec.ts';
import { KUBERNETES_VERSION, releaseOf } from './releases.ts';
import { sorted, yamlOf } from './yaml.ts';

export interface ClusterConfiguration {
  readonly kubernetesVersion: string;
  /** `host:port` of all API servers together; '' if the cluster has no such address. */
  readonly controlPlaneEndpoint: string;
  readonly imageRepository: string;
  /** '' if the nodes get no pod CIDRs. */
  readonly podSubnet: string;
  readonly serviceSubnet: string;
  readonly nodeMask: number;
  readonly dnsDomain: string;
  /** Additional names of the API server's certificate. */
  readonly certSans: readonly string[];
  readonly extraArgs: Readonly<Partial<Record<FlaggedComponent, Readonly<Record<string, string>>>>>;
}

/** The machine of one control plane. */
export interface ControlPlaneNode extends Pick<HostSpec, 'name' | 'ip'> {
  /** Port of its API server (default 6443). */
  readonly port?: number;
}

export function configurationOf(spec: ClusterSpec): ClusterConfiguration {
  return {
    kubernetesVersion: spec.kubernetesVersion ?? KUBERNETES_VERSION,
    controlPlaneEndpoint: spec.controlPlanes > 1 ? controlPlaneEndpoint(spec) : '',
    imageRepository: 'registry.k8s.io',
    podSubnet: spec.cidrs.pods,
    serviceSubnet: spec.cidrs.services,
    nodeMask: spec.cidrs.nodeMask,
    dnsDomain: spec.domain,
    certSans: [],
    extraArgs: spec.flags,
  };
}

/** `host:port` at which the other machines reach the API. */
export function serverOf(configuration: ClusterConfiguration, node: ControlPlaneNode): string {
  return configuration.controlPlaneEndpoint || localServer(node);
}

/** `host:port` of this machine's API server. */
export function localServer({ ip, port = API_PORT }: ControlPlaneNode): string {
  return `${ip}:${port}`;
}

export function etcdDataDir({ extraArgs }: ClusterConfiguration): string {
  return extraArgs.etcd?.['data-dir'] ?? '/var/lib/etcd';
}

export interface ClusterImages {
  readonly apiServer: string;
  readonly controllerManager: string;
  readonly scheduler: string;
  readonly proxy: string;
  readonly coredns: string;
  readonly pause: string;
  readonly etcd: string;
}

/** Images that a control plane needs, in the order in which kubeadm pulls them. */
export function imagesOf({
  imageRepository: from,
  kubernetesVersion,
}: Pick<ClusterConfiguration, 'imageRepository' | 'kubernetesVersion'>): ClusterImages {
  const release = releaseOf(kubernetesVersion);
  return {
    apiServer: `${from}/kube-apiserver:${kubernetesVersion}`,
    controllerManager: `${from}/kube-controller-manager:${kubernetesVersion}`,
    scheduler: `${from}/kube-scheduler:${kubernetesVersion}`,
    proxy: `${from}/kube-proxy:${kubernetesVersion}`,
    coredns: `${from}/${from === 'registry.k8s.io' ? 'coredns/' : ''}coredns:${release.coredns}`,
    pause: `${from}/pause:${release.pause}`,
    etcd: `${from}/etcd:${release.etcd}`,
  };
}

/** The text in the ConfigMap. */
export function configurationText(configuration: ClusterConfiguration): string {
  const extra = (component: FlaggedComponent) => {
    const flags = Object.entries(configuration.extraArgs[component] ?? {});
    return flags.length === 0 ? undefined : flags.map(([name, value]) => ({ name, value }));
  };
  const { certSans, podSubnet } = configuration;
  return yamlOf(
    sorted({
      apiVersion: 'kubeadm.k8s.io/v1beta4',
      apiServer: { certSANs: certSans.length === 0 ? undefined : certSans, extraArgs: extra('kube-apiserver') },
      caCertificateValidityPeriod: '87600h0m0s',
      certificateValidityPeriod: '8760h0m0s',
      certificatesDir: '/etc/kubernetes/pki',
      clusterName: 'kubernetes',
      controlPlaneEndpoint: configuration.controlPlaneEndpoint || undefined,
      controllerManager: { extraArgs: extra('kube-controller-manager') },
      dns: {},
      encryptionAlgorithm: 'RSA-2048',
      etcd: { local: { dataDir: etcdDataDir(configuration), extraArgs: extra('etcd') } },
      imageRepository: configuration.imageRepository,
      kind: 'ClusterConfiguration',
      kubernetesVersion: configuration.kubernetesVersion,
      networking: {
        dnsDomain: configuration.dnsDomain,
        podSubnet: podSubnet || undefined,
        serviceSubnet: configuration.serviceSubnet,
      },
      proxy: {},
      scheduler: { extraArgs: extra('kube-scheduler') },
    }),
  );
}
