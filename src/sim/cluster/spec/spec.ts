/**
 * Specification of a cluster: number and size of machines, networks, latencies, flags.
 * Some clusters have names (spec/named-clusters.ts); any other is a YAML file of the same shape (spec/parse.ts).
 */

import type { OwnImages } from '../../k8s/api/protocols/own-image.ts';
import { type ChosenAddons, isProvided } from './addons.ts';
import type { ClusterCopy } from './copy.ts';

/** Amounts are Kubernetes quantities. */
export interface HostCapacity {
  readonly cpu: string;
  readonly memory: string;
  readonly disk: string;
  readonly pods: number;
}

/** Components with configurable flags; `kubelet` is a systemd unit, the others are static pods. */
export const FLAGGED_COMPONENTS = [
  'etcd',
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'kubelet',
] as const;
export type FlaggedComponent = (typeof FLAGGED_COMPONENTS)[number];

/** Machines of one size that the cloud creates and deletes when it is asked to: `general-1`, `general-2`, … */
export interface MachineGroup {
  readonly name: string;
  /** How many exist at the start, and the least and most that there may be. */
  readonly minimum: number;
  readonly maximum: number;
  readonly capacity: HostCapacity;
}

export interface CloudSpec {
  readonly groups: readonly MachineGroup[];
  /** The DNS zone that the cloud serves. */
  readonly dnsZone: string;
}

export interface ClusterSpec {
  readonly name: string;
  /** 1…5; with more than one, the load balancer `lb` is placed in front of the API servers. */
  readonly controlPlanes: number;
  readonly workers: number;
  readonly capacity: {
    readonly controlPlane: HostCapacity;
    readonly worker: HostCapacity;
    /** Overrides by host name. */
    readonly hosts: Readonly<Record<string, Partial<HostCapacity>>>;
  };
  /**
   * Set when `capacity` has a fraction of a core, a number of pods, or a machine of a cloud's group. Earlier releases rounded or ignored these,
   * and the sessions that they saved keep their machines.
   */
  readonly exactCapacity?: true | undefined;
  /** Assigned round-robin, to control planes and workers separately. Empty: no zone labels. */
  readonly zones: readonly string[];
  /** With two address families, `pods` and `services` are an IPv4 and an IPv6 range, separated by a comma. `nodeMask` is for IPv4. */
  readonly cidrs: { readonly pods: string; readonly services: string; readonly nodeMask: number };
  /**
   * Pod network of new machines. `none`: they have no bridge, no routes to other nodes' pods and no /etc/cni/net.d, so nodes stay NotReady
   * until a network plugin is installed. Default: `bridge`.
   */
  readonly network?: 'bridge' | 'none' | undefined;
  /** `bare`: the machines have a container runtime, kubelet and kubeadm, but nobody has run `kubeadm init`. Default: a running cluster. */
  readonly machines?: 'bare' | undefined;
  /** The version with which the cluster began, as `vX.Y.Z`. */
  readonly kubernetesVersion: string;
  readonly domain: string;
  readonly latencies: {
    /** One-way latency between two machines. */
    readonly networkUs: number;
    readonly jitterUs: number;
    readonly fsyncUs: number;
    /** Download speed of images, per node. */
    readonly registryMegabytesPerSecond: number;
  };
  /** Additional flags by component, without dashes. */
  readonly flags: Readonly<Partial<Record<FlaggedComponent, Readonly<Record<string, string>>>>>;
  readonly addons: {
    readonly coredns: { readonly replicas: number } | false;
    readonly kubeProxy: boolean;
  } & ChosenAddons;
  /** Wall-clock time at which the cluster is created, epoch milliseconds; by default a fixed date, so that lessons are reproducible. */
  readonly startMs?: number | undefined;
  /** The cluster's machines belong to a cloud, whose API is served by the machine `cloud`. */
  readonly cloud?: CloudSpec | undefined;
  /**
   * Name of a second cluster like this one, in the same network. The laptop has a context for each, and both use the same cloud. Its machines
   * are called `<name>-cp-1`, `<name>-node-1`, ….
   */
  readonly secondCluster?: string | undefined;
  /** The user's own images, which every node can pull. */
  readonly images?: OwnImages | undefined;
  /** Set for the second cluster: the beginning of its machines' names. */
  readonly hostPrefix?: string | undefined;
  /** Set for the copy of a real cluster. */
  readonly copy?: ClusterCopy | undefined;
}

export type HostRole = 'laptop' | 'balancer' | 'cloud' | 'controlPlane' | 'worker';

/** One machine of the cluster. */
export interface HostSpec {
  readonly name: string;
  readonly role: HostRole;
  readonly ip: string;
  readonly zone: string;
  readonly capacity: HostCapacity;
  /** Range of the bridge, routes and CNI configuration that the machine is created with. '' = it has none of them. */
  readonly podCidr: string;
  /** Its second address, and the range of its pods ('' = none). Absent where IPv6 is disabled. */
  readonly ipv6?: { readonly ip: string; readonly podCidr: string };
  /** The second cluster, if it belongs to that one. */
  readonly cluster?: string;
  /** The group of the cloud to which it belongs. */
  readonly group?: string;
  /** It does not exist until the cloud creates it. */
  readonly isSpare?: boolean;
}

/** Whether pods and Services have addresses of both families. */
export function isDualStack({ cidrs }: Pick<ClusterSpec, 'cidrs'>): boolean {
  return cidrs.pods.includes(',');
}

/** Whether nodes stay NotReady after boot, until somebody installs a network plugin. */
export function lacksPodNetwork({ network, addons }: ClusterSpec): boolean {
  return network === 'none' && !isProvided(addons, 'podNetwork');
}
