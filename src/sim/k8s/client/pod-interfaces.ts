/** The network namespaces of the host's pods: CNI plugins create their interfaces, and the kernel's routing reads them. */

import { hashText, hex } from '../../kernel/hash.ts';
import type { Io } from '../../kernel/io.ts';
import { isIpv6 } from '../../lib/address.ts';

/** A pod's connection to its host. */
export interface PodInterface {
  /** The host's end of the veth pair. */
  readonly device: string;
  /** The bridge to which it is attached; absent: the host has a route to the pod. */
  readonly bridge?: string | undefined;
  /** Whether the bridge returns packets to the pod they came from, so that it can reach itself through its Service. */
  readonly hairpin: boolean;
  readonly mtu: number;
  /** The addresses of a pod that has two, the first one being its main address. */
  readonly addresses?: readonly string[];
  /** Its bridge was deleted, or its veth, which is then missing from the host's `devices`. */
  readonly isDetached?: true;
  /** The CNI network that reserved its address. */
  readonly network: string;
}

export interface NetworkNamespaces {
  /** By the pod's address; a pod with two addresses is listed twice. */
  readonly pods: Map<string, PodInterface>;
}

export const NETNS_DISK = '/run/netns';

/** The IPv6 address of this process's pod. */
export function ipv6OfPod(io: Io): string | undefined {
  return io.machineDisk<NetworkNamespaces>(NETNS_DISK)?.pods.get(io.ip)?.addresses?.find(isIpv6);
}

export function podInterfaces(io: Io): Map<string, PodInterface> {
  return io.disk<NetworkNamespaces>(NETNS_DISK, () => ({ pods: new Map() })).pods;
}

/** Name of the network namespace at the other end of a veth. It has the form of a random UUID, but uses no random number. */
export function netnsName(device: string): string {
  const half = (salt: string) => hex(hashText(`${salt} ${device}`), hashText(`${device} ${salt}`));
  return `cni-${(half('first') + half('second')).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}`;
}
