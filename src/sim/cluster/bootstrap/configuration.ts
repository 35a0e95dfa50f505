/**
 * kubeadm's ClusterConfiguration: what all control planes of a cluster have in common. kubeadm stores it in the ConfigMap `kubeadm-config`.
 * @source cmd/kubeadm/app/apis/kubeadm/v1beta4/types.go
 */

import type { ClusterDns } from '../../addons/coredns/manifest.ts';
import { formatGoDuration } from '../../lib/time/time.ts';
import { releaseOf } from '../../lib/versions/releases.ts';
import { sorted, yamlOf } from '../../lib/yaml/sorted-yaml.ts';
import { API_PORT, controlPlaneEndpoint, serviceIp } from '../spec/hosts.ts';
import type { ClusterSpec, FlaggedComponent, HostSpec } from '../spec/spec.ts';

export interface ClusterConfiguration {
  readonly kubernetesVersion: string;
  /** Of the kubeadm that is running, whose release decides on etcd, CoreDNS and pause. Default: `kubernetesVersion`. Not stored. */
  readonly kubeadmVersion?: string;
  /** This machine has the CA's certificate without its key. Not stored. */
  readonly hasExternalCa?: boolean;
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
  readonly extraArgs: Readonly<Partial<Record<FlaggedComponent, ExtraArgs>>>;
  readonly extraVolumes?: Readonly<Partial<Record<FlaggedComponent, readonly ExtraVolume[]>>>;
  /** Environment variables, as in a container. */
  readonly extraEnvs?: Readonly<Partial<Record<FlaggedComponent, readonly object[]>>>;
  /** Default: `kubernetes`. */
  readonly clusterName?: string | undefined;
  /** Lifetimes of new certificates. Defaults: ten years for CAs, one for the others. */
  readonly validityMs?: number | undefined;
  readonly caValidityMs?: number | undefined;
  readonly dns?: OwnImage & { readonly disabled?: true | undefined };
  readonly proxy?: { readonly disabled?: true | undefined };
  readonly etcd?: OwnImage & { readonly serverCertSANs?: readonly string[]; readonly peerCertSANs?: readonly string[] };
}

/** Flags without their dashes. One that is given several times has a list. */
export type ExtraArgs = Readonly<Record<string, string | readonly string[]>>;

export function listOfArgs(args: ExtraArgs = {}): { readonly name: string; readonly value: string }[] {
  return Object.entries(args).flatMap(([name, values]) => [values].flat().map((value) => ({ name, value })));
}

/** A path of the machine that a component of the control plane mounts. */
export interface ExtraVolume {
  readonly name: string;
  readonly hostPath: string;
  readonly mountPath: string;
  readonly readOnly?: true | undefined;
  readonly pathType?: string | undefined;
}

/** Replaces parts of the image that belongs to the version of Kubernetes. */
export interface OwnImage {
  readonly imageRepository?: string | undefined;
  readonly imageTag?: string | undefined;
}

export const CLUSTER_NAME = 'kubernetes';
export const YEAR_MS = 365 * 24 * 3_600_000;

/** The machine of one control plane. */
export interface ControlPlaneNode extends Pick<HostSpec, 'name' | 'ip'> {
  /** Port of its API server (default 6443). */
  readonly port?: number;
}

export function configurationOf(spec: ClusterSpec): ClusterConfiguration {
  return {
    kubernetesVersion: spec.kubernetesVersion,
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
  return listOfArgs(extraArgs.etcd).findLast(({ name }) => name === 'data-dir')?.value ?? '/var/lib/etcd';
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
  kubeadmVersion = kubernetesVersion,
  dns,
  etcd,
}: Pick<
  ClusterConfiguration,
  'imageRepository' | 'kubernetesVersion' | 'kubeadmVersion' | 'dns' | 'etcd'
>): ClusterImages {
  const release = releaseOf(kubeadmVersion);
  const dnsFrom = dns?.imageRepository ?? from;
  return {
    apiServer: `${from}/kube-apiserver:${kubernetesVersion}`,
    controllerManager: `${from}/kube-controller-manager:${kubernetesVersion}`,
    scheduler: `${from}/kube-scheduler:${kubernetesVersion}`,
    proxy: `${from}/kube-proxy:${kubernetesVersion}`,
    coredns: `${dnsFrom}/${dnsFrom === 'registry.k8s.io' ? 'coredns/' : ''}coredns:${dns?.imageTag ?? release.coredns}`,
    pause: `${from}/pause:${release.pause}`,
    etcd: `${etcd?.imageRepository ?? from}/etcd:${etcd?.imageTag ?? release.etcd}`,
  };
}

/** The text in the ConfigMap. */
export function configurationText(configuration: ClusterConfiguration): string {
  const extras = (component: FlaggedComponent) => {
    const flags = listOfArgs(configuration.extraArgs[component]);
    return {
      extraArgs: flags.length === 0 ? undefined : flags,
      extraEnvs: configuration.extraEnvs?.[component],
      extraVolumes: configuration.extraVolumes?.[component],
    };
  };
  const { certSans, podSubnet, validityMs = YEAR_MS, caValidityMs = 10 * YEAR_MS } = configuration;
  return yamlOf(
    sorted({
      apiVersion: 'kubeadm.k8s.io/v1beta4',
      apiServer: { certSANs: certSans.length === 0 ? undefined : certSans, ...extras('kube-apiserver') },
      caCertificateValidityPeriod: formatGoDuration(caValidityMs * 1_000),
      certificateValidityPeriod: formatGoDuration(validityMs * 1_000),
      certificatesDir: '/etc/kubernetes/pki',
      clusterName: configuration.clusterName ?? CLUSTER_NAME,
      controlPlaneEndpoint: configuration.controlPlaneEndpoint || undefined,
      controllerManager: extras('kube-controller-manager'),
      dns: configuration.dns ?? {},
      encryptionAlgorithm: 'RSA-2048',
      etcd: { local: { dataDir: etcdDataDir(configuration), ...configuration.etcd, ...extras('etcd') } },
      imageRepository: configuration.imageRepository,
      kind: 'ClusterConfiguration',
      kubernetesVersion: configuration.kubernetesVersion,
      networking: {
        dnsDomain: configuration.dnsDomain,
        podSubnet: podSubnet || undefined,
        serviceSubnet: configuration.serviceSubnet,
      },
      proxy: configuration.proxy ?? {},
      scheduler: extras('kube-scheduler'),
    }),
  );
}

export function dnsOf(cluster: ClusterConfiguration): ClusterDns {
  return {
    domain: cluster.dnsDomain,
    image: imagesOf(cluster).coredns,
    serviceIp: serviceIp(cluster.serviceSubnet, 10),
  };
}
