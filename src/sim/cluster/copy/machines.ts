/** Derives a machine from each Node, with its name, address, size and pod range. */

import { quantityMilliValue, quantityValue } from '../../k8s/api/quantity.ts';
import type { Node, Pod } from '../../k8s/api/types.ts';
import {
  addressAt,
  type Cidr,
  contains,
  formatCidr,
  formatIp,
  isLoopback,
  parseCidr,
  parseIp,
  subnetAt,
} from '../../lib/address.ts';
import { isOver } from '../observe/objects.ts';
import type { CopiedMachine } from '../spec/copy.ts';
import { BALANCER_IP, hostIp, LAPTOP_IP } from '../spec/hosts.ts';
import { CONTROL_PLANE, WORKER } from '../spec/named-clusters.ts';
import type { HostCapacity } from '../spec/spec.ts';
import { all, type Dump, note, put } from './dump.ts';
import { isControlPlane, podsByNode } from './nodes.ts';
import { ipv4Of, podRange, rangeAround } from './ranges.ts';

const MAX_CONTROL_PLANES = 5;
/** For machines, if the laptop's network is full or in the range of Services. */
const SPARE_NETWORK = parseCidr('198.19.0.0/16')!;
/** The kubelet's default thresholds for eviction, which are part of the difference between capacity and allocatable. */
const MEMORY_THRESHOLD_BYTES = 100 * 2 ** 20;
const DISK_THRESHOLD_SHARE = 0.1;

export interface Machines {
  readonly machines: readonly CopiedMachine[];
  readonly podRange: string;
}

/**
 * Also writes the addresses and ranges that it had to choose into the Node objects.
 * @param inUse  the result of `addressesInUse`
 */
export function machinesOf(dump: Dump, serviceRange: string, inUse: ReadonlySet<string>): Machines {
  const pods = podsByNode(dump);
  const nodes = all<Node>(dump, 'Node');
  const podsOn = ({ metadata }: Node) => pods.get(metadata.name) ?? [];
  const controlPlanes = nodes.filter((node) => isControlPlane(node, podsOn(node))).slice(0, MAX_CONTROL_PLANES);
  const ownRanges = rangesOf(nodes, pods);
  const used = [serviceRange.replace(/\/.*/, ''), LAPTOP_IP, ...nodes.flatMap(addressesOf)];
  const range = podRange(dump, [...ownRanges.values()], used, nodes.length + 1);
  const freeRanges = rangesIn(parseCidr(range)!, [...ownRanges.values()], used);
  const takeAddress = addressBook();
  // The API server refuses to start with an address in the range of Services.
  const usable = (node: Node) =>
    addressesOf(node).filter((ip) => !controlPlanes.includes(node) || !isIn(serviceRange, ip));
  const ownIps = new Map(nodes.map((node) => [node, usable(node).find(takeAddress)]));
  const spareIps = addressesIn((ip) => !isIn(serviceRange, ip) && !inUse.has(ip) && takeAddress(ip));
  // Without a majority of its control planes, the copy would not start.
  const isStopped = (node: Node) => !controlPlanes.includes(node) && isNotReady(node);

  const machines = [...controlPlanes, ...nodes.filter((node) => !controlPlanes.includes(node))].map((node) => {
    const { name } = node.metadata;
    const ip = ownIps.get(node) ?? spareIps.next().value;
    const podCidr = ownRanges.get(name) ?? freeRanges.next().value;
    put(dump, withAddresses(node, ip, podCidr));
    if (ownIps.get(node) === undefined && internalAddressesOf(node).length > 0) note(dump, 'addresses', `Node ${name}`);
    if (isStopped(node)) note(dump, 'stoppedNodes', name);
    const podIps = podsOn(node).flatMap((pod) =>
      podIpsOf(pod)
        .filter(takeAddress)
        .map((each) => [pod.metadata.uid, each]),
    );
    return {
      name,
      role: controlPlanes.includes(node) ? 'controlPlane' : 'worker',
      ip,
      zone: '',
      podCidr,
      ...sizeOf(node),
      podIps: Object.fromEntries(podIps),
      ...(isStopped(node) && { isOff: true }),
    } satisfies CopiedMachine;
  });
  if (controlPlanes.length > 0) return { machines, podRange: range };
  const hidden = hiddenControlPlane(machines, spareIps.next().value, freeRanges.next().value);
  note(dump, 'controlPlane', hidden.name);
  return { machines: [hidden, ...machines], podRange: range };
}

function hiddenControlPlane(others: readonly CopiedMachine[], ip: string, podCidr: string): CopiedMachine {
  let number = 1;
  while (others.some(({ name }) => name === `cp-${number}`)) number++;
  const place = { name: `cp-${number}`, role: 'controlPlane', ip, zone: '', podCidr } as const;
  return { ...place, capacity: CONTROL_PLANE, kubeletFlags: { 'register-node': 'false' }, podIps: {}, isHidden: true };
}

function isNotReady({ status }: Node): boolean {
  return status?.conditions?.some(({ type, status: value }) => type === 'Ready' && value !== 'True') === true;
}

/** Of nodes and pods. */
export function addressesInUse(dump: Dump): string[] {
  return [...all<Node>(dump, 'Node').flatMap(addressesOf), ...all<Pod>(dump, 'Pod').flatMap(podIpsOf)];
}

function internalAddressesOf({ status }: Node): string[] {
  return (status?.addresses ?? []).filter(({ type }) => type === 'InternalIP').map(({ address }) => address);
}

function addressesOf(node: Node): string[] {
  return ipv4Of(internalAddressesOf(node))
    .filter((ip) => !isLoopback(ip))
    .map(formatIp);
}

function isIn(range: string, address: string): boolean {
  return contains(parseCidr(range)!, parseIp(address)!);
}

function podIpsOf(pod: Pod): string[] {
  if (isOver(pod) || pod.spec.hostNetwork === true) return [];
  const { podIP = '', podIPs = [] } = pod.status ?? {};
  return ipv4Of([podIP, ...podIPs.map(({ ip }) => ip)])
    .slice(0, 1)
    .map(formatIp);
}

/** @returns a function that takes an address, and returns false if it was taken before */
function addressBook(): (ip: string) => boolean {
  const taken = new Set([LAPTOP_IP, BALANCER_IP]);
  return (ip) => !taken.has(ip) && taken.add(ip).has(ip);
}

function* addressesIn(take: (ip: string) => boolean): Generator<string, never, void> {
  for (let number = 11; number < 255; number++) if (take(hostIp(number))) yield hostIp(number);
  for (let index = 1; ; index++) if (take(addressAt(SPARE_NETWORK, index))) yield addressAt(SPARE_NETWORK, index);
}

/** The ranges of /24 in and after `range` that contain no node's range and no used address. */
function* rangesIn(range: Cidr, taken: readonly string[], used: readonly string[]): Generator<string, never, void> {
  const others = taken.flatMap((each) => parseCidr(each) ?? []);
  const ips = [...others, ...ipv4Of(used)];
  for (let index = 0; ; index++) {
    const next = subnetAt(range, 24, index);
    if (!others.some((other) => contains(other, next)) && !ips.some((ip) => contains(next, ip))) yield formatCidr(next);
  }
}

/** The pod range by node name. For a node without one, it is the /24 of its pods, if no other pod or node has an address there. */
function rangesOf(nodes: readonly Node[], pods: ReadonlyMap<string, readonly Pod[]>): ReadonlyMap<string, string> {
  const ipsOn = ({ metadata }: Node) => ipv4Of((pods.get(metadata.name) ?? []).flatMap(podIpsOf));
  const everyIp = nodes.flatMap((node) => [...ipsOn(node), ...ipv4Of(addressesOf(node))]);
  const declared = ({ spec }: Node) =>
    [spec?.podCIDR ?? '', ...(spec?.podCIDRs ?? [])].map((text) => parseCidr(text)).find((each) => each?.family === 4);
  const inferred = (node: Node) => {
    const own = ipsOn(node);
    const range = rangeAround(own, 24);
    const isOwn = own.length > 0 && range.prefix === 24;
    return isOwn && everyIp.filter((ip) => contains(range, ip)).length === own.length ? range : undefined;
  };
  const ranges = nodes.some(declared) ? nodes.map(declared) : nodes.map(inferred);
  // Addresses that lie apart only on some nodes do so by chance.
  const isChance = !nodes.some(declared) && nodes.some((node, index) => ipsOn(node).length > 0 && !ranges[index]);
  const entries = nodes.flatMap(({ metadata }, index) => {
    const range = ranges[index];
    // A route to these pods would cut off the laptop.
    return range === undefined || isChance || isIn(formatCidr(range), LAPTOP_IP)
      ? []
      : [[metadata.name, formatCidr(range)] as const];
  });
  return new Map(entries);
}

function withAddresses(node: Node, ip: string, podCIDR: string): Node {
  const { volumesAttached: _attached, volumesInUse: _inUse, addresses = [], ...status } = node.status ?? {};
  const others = addresses.filter(({ type }) => type !== 'InternalIP');
  if (!others.some(({ type }) => type === 'Hostname')) others.push({ type: 'Hostname', address: node.metadata.name });
  return {
    ...node,
    spec: { ...node.spec, podCIDR, podCIDRs: [podCIDR] },
    status: { ...status, addresses: [{ type: 'InternalIP', address: ip }, ...others] },
  };
}

/** The machine's size, and the flags with which its kubelet reports the node's allocatable resources. */
function sizeOf({ status }: Node): Pick<CopiedMachine, 'capacity' | 'kubeletFlags'> {
  const given = { ...status?.allocatable, ...status?.capacity };
  const millis = quantityMilliValue(given['cpu'] ?? WORKER.cpu);
  const capacity: HostCapacity = {
    cpu: String(Math.ceil(millis / 1_000)),
    memory: String(given['memory'] ?? WORKER.memory),
    disk: String(given['ephemeral-storage'] ?? WORKER.disk),
    pods: quantityValue(status?.allocatable?.['pods'] ?? given['pods'] ?? WORKER.pods),
  };
  const {
    cpu = `${millis}m`,
    memory = capacity.memory,
    'ephemeral-storage': disk = capacity.disk,
  } = status?.allocatable ?? {};
  const keptMillis = Math.max(0, quantityMilliValue(capacity.cpu) - quantityMilliValue(cpu));
  const keptMemory = Math.max(0, quantityValue(capacity.memory) - quantityValue(memory));
  const keptDisk = Math.max(0, quantityValue(capacity.disk) - quantityValue(disk));
  const memoryThreshold = Math.min(keptMemory, MEMORY_THRESHOLD_BYTES);
  const diskThreshold = Math.min(keptDisk, Math.floor(DISK_THRESHOLD_SHARE * quantityValue(capacity.disk)));
  const kubeletFlags = {
    'max-pods': String(capacity.pods),
    'kube-reserved': `cpu=${keptMillis}m,memory=${keptMemory - memoryThreshold},ephemeral-storage=${keptDisk - diskThreshold}`,
    'eviction-hard': `memory.available<${memoryThreshold || '0%'},nodefs.available<${diskThreshold || '0%'}`,
  };
  return { capacity, kubeletFlags };
}
