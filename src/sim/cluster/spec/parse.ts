/** Reads and validates the YAML file that specifies a cluster. */

import type { OwnImages } from '../../k8s/api/protocols/own-image.ts';
import { parseQuantity, quantityMilliValue, quantityValue } from '../../k8s/api/quantity.ts';
import { formatCidr, isIpv6, parseCidr } from '../../lib/address.ts';
import { didYouMean } from '../../lib/schema/did-you-mean.ts';
import {
  choice,
  complainUnlessMap,
  custom,
  fields,
  flag,
  givenFields,
  list,
  mapped,
  optional,
  type Shape,
  scalar,
} from '../../lib/schema/shape.ts';
import { formatFieldError, rootOf, type SchemaError, YamlPosition } from '../../lib/schema/yaml-position.ts';
import { KUBERNETES_VERSION, minorOf, RELEASES, versionsOf } from '../../lib/versions/releases.ts';
import { booleanOf, readSettings } from '../../lib/yaml/settings.ts';
import { namesOtherAddons, optionalAddons } from './addons.ts';
import { allHostsOf, IPV6_NODE_MASK, MAX_WORKERS_OF_TWO } from './hosts.ts';
import { CONTROL_PLANE, NAMED_CLUSTERS, SMALL, WORKER } from './named-clusters.ts';
import { readOwnImages } from './own-images.ts';
import { type ClusterSpec, FLAGGED_COMPONENTS, type HostCapacity } from './spec.ts';
import { warningsOf } from './warnings.ts';

const MAX_BYTES = 100_000;
const MAX_WORKERS = 5_000;

interface Refusal {
  readonly ok: false;
  /** With their lines in the text, for a caller that knows its file. */
  readonly complaints: readonly SchemaError[];
  /** The same as `FIELD: what is wrong`, for fields that have no file of their own. */
  readonly errors: readonly string[];
}

export type SpecResult =
  /** `warnings`: about fields that have no effect. */
  { readonly ok: true; readonly spec: ClusterSpec; readonly warnings: readonly string[] } | Refusal;

/** Parses a cluster name or the text of a YAML file; missing fields default to those of `small`. */
export function parseClusterSpec(text: string): SpecResult {
  if (Object.hasOwn(NAMED_CLUSTERS, text.trim()))
    return { ok: true, spec: NAMED_CLUSTERS[text.trim() as keyof typeof NAMED_CLUSTERS], warnings: [] };
  if (text.length > MAX_BYTES)
    return refusal([{ file: '', line: 0, field: '', message: `is larger than ${MAX_BYTES / 1_000} kB` }]);
  const read = readSettings(text);
  if (!read.ok) {
    const complaint = { file: '', line: read.line, field: '', message: `is not YAML: ${read.problem}` };
    return refusal([complaint], [`not YAML: line ${read.line}: ${read.problem}`]);
  }
  const complaints: SchemaError[] = [];
  const root = rootOf('', read, complaints);
  const spec = readSpec(root);
  if (complaints.length === 0) checkTogether(spec, root);
  // The machines of a cluster that is wrong in itself cannot be listed.
  if (complaints.length === 0) checkHostNames(spec, root.at('capacity').at('hosts'));
  if (complaints.length > 0) return refusal(complaints.sort((a, b) => a.line - b.line));
  // A dump whose command has failed is empty too.
  if (text.trim() === '') return { ok: true, spec, warnings: ['is empty, so the default cluster is used'] };
  return { ok: true, spec, warnings: warningsOf(root, spec) };
}

export function parseOwnImages(value: unknown): { readonly ok: true; readonly images: OwnImages } | Refusal {
  const complaints: SchemaError[] = [];
  const images = readOwnImages(new YamlPosition({ images: value }, { complaints }).at('images'));
  return complaints.length > 0 ? refusal(complaints) : { ok: true, images };
}

function refusal(complaints: readonly SchemaError[], errors = complaints.map(formatFieldError)): Refusal {
  return { ok: false, complaints, errors };
}

/** The order of the keys must stay, because the JSON of a spec names its snapshots. */
function readSpec(root: YamlPosition): ClusterSpec {
  const given = clusterFile.read(root);
  const { capacity, kubernetesVersion = KUBERNETES_VERSION, secondCluster, images } = given;
  const worker = { ...WORKER, ...capacity.worker };
  const { groups = [DEFAULT_GROUP], dnsZone = 'example.org' } = given.cloud;
  const sizedGroups = groups.map((group) => ({ ...group, capacity: { ...worker, ...group.capacity } }));
  const spec: ClusterSpec = {
    name: given.name ?? 'kubernetes',
    controlPlanes: given.controlPlanes ?? SMALL.controlPlanes,
    workers: given.workers ?? SMALL.workers,
    capacity: { controlPlane: { ...CONTROL_PLANE, ...capacity.controlPlane }, worker, hosts: capacity.hosts },
    zones: given.zones.filter((zone) => zone !== undefined),
    cidrs: { ...SMALL.cidrs, ...given.cidrs },
    ...(given.network === 'none' && { network: 'none' }),
    // Bare machines have no pod network either.
    ...(given.machines === 'bare' && { machines: 'bare', network: 'none' }),
    kubernetesVersion,
    domain: given.domain,
    latencies: { ...SMALL.latencies, ...given.latencies },
    flags: given.flags,
    addons: given.addons,
    // `cloud:` without a value asks for the default cloud.
    ...('cloud' in root.fields && { cloud: { groups: sizedGroups, dnsZone } }),
    ...(secondCluster !== undefined && { secondCluster }),
    ...(images !== undefined && { images }),
  };
  return needsExactCapacity(spec) ? { ...spec, exactCapacity: true } : spec;
}

function needsExactCapacity({ capacity: { controlPlane, worker, hosts }, cloud }: ClusterSpec): boolean {
  const groups = cloud?.groups ?? [];
  const sizes = [controlPlane, worker, ...Object.values(hosts), ...groups.map(({ capacity }) => capacity)];
  return (
    sizes.some(({ cpu = '1', pods = WORKER.pods }) => quantityMilliValue(cpu) % 1_000 !== 0 || pods !== WORKER.pods) ||
    Object.keys(hosts).some((host) => groups.some(({ name }) => host.startsWith(`${name}-`)))
  );
}

function checkTogether(spec: ClusterSpec, root: YamlPosition): void {
  const { pods, services, nodeMask } = spec.cidrs;
  const machines = (spec.cloud?.groups ?? []).reduce((sum, { maximum }) => sum + maximum, 0);
  const nodes = spec.controlPlanes + spec.workers + machines;
  if (spec.cloud !== undefined && spec.workers + machines > MAX_CLOUD_MACHINES)
    root.at('cloud').complain(`has addresses for ${MAX_CLOUD_MACHINES} workers, not for ${spec.workers + machines}`);
  for (const range of pods.split(',')) {
    const [prefix, mask] = [Number(range.split('/')[1]), isIpv6(range) ? IPV6_NODE_MASK : nodeMask];
    const room = mask < prefix ? 0 : 2 ** (mask - prefix);
    if (room >= nodes) continue;
    const problem = `${range} has room for ${room} nodes of /${mask}, not for ${nodes}`;
    if ('cidrs' in root.fields) root.at('cidrs').at('pods').complain(problem);
    else
      root.at('workers' in root.fields ? 'workers' : 'cloud').complain(`${problem}; set a larger range in cidrs.pods`);
  }
  for (const field of ['cloud', 'secondCluster'] as const)
    if (spec[field] !== undefined && pods.includes(','))
      root.at(field).complain('not simulated with two address families; name one range in cidrs.pods');
  if (pods.includes(',') !== services.includes(','))
    root.at('cidrs').complain('pods and services must both have one range, or both an IPv4 and an IPv6 range');
  if (spec.secondCluster === spec.name) root.at('secondCluster').complain('must have another name than the first one');
  if (spec.secondCluster !== undefined && spec.workers + machines > MAX_WORKERS_OF_TWO)
    root
      .at('secondCluster')
      .complain(`there are addresses for ${MAX_WORKERS_OF_TWO} workers in each, not for ${spec.workers + machines}`);
}

function checkHostNames(spec: ClusterSpec, hosts: YamlPosition): void {
  const names = allHostsOf(spec).map((host) => host.name);
  for (const name of Object.keys(spec.capacity.hosts))
    if (!names.includes(name))
      hosts.at(name).complain(`there is no such host${didYouMean(name, names) || ' (cp-1…, node-1…)'}`);
}

/** The addresses after those of the workers are for the cloud's load balancers. */
const MAX_CLOUD_MACHINES = 170;
const TAKEN_NAMES = ['cp', 'node', 'laptop', 'lb', 'cloud'];

const DEFAULT_GROUP = { name: 'general', minimum: 0, maximum: 3, capacity: {} };

const clusterName = optional(matching('lower-case letters, digits and dashes', /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/));

const hostCapacity = givenFields('The size of a machine', {
  cpu: size('cpu'),
  memory: size('memory'),
  disk: size('disk'),
  pods: wholeNumber(1, 1_000),
});

const machineGroup = mapped(
  fields('Machines of one size', {
    name: matching('a name such as general', /^[a-z]([-a-z0-9]{0,40}[a-z0-9])?$/),
    minimum: wholeNumber(0, 100),
    maximum: wholeNumber(1, 100),
    capacity: hostCapacity,
  }),
  ({ name = '', minimum = 0, maximum = Math.max(DEFAULT_GROUP.maximum, minimum), capacity }, place) => {
    if (TAKEN_NAMES.includes(name)) place.at('name').complain('other machines have this name; choose another');
    if (minimum > maximum) place.at('minimum').complain('is more than the maximum');
    return { name, minimum, maximum, capacity };
  },
);

const machineGroups = mapped(list('Groups of machines', machineGroup), (groups, place) => {
  const names = groups.map(({ name }) => name);
  for (const [index, name] of names.entries())
    if (name !== '' && names.indexOf(name) < index)
      place.item(index).at('name').complain('an earlier group has this name; choose another');
  return groups;
});

const clusterFile = fields('A cluster', {
  name: clusterName,
  controlPlanes: wholeNumber(1, 5),
  workers: wholeNumber(0, MAX_WORKERS),
  capacity: fields('The sizes of the machines', {
    controlPlane: hostCapacity,
    worker: hostCapacity,
    hosts: custom('Sizes by host name', readHosts),
  }),
  zones: list(
    'The zones of the nodes',
    matching('a lower-case name such as zone-a', /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/),
  ),
  cidrs: givenFields('Address ranges', {
    pods: addressRanges(SMALL.cidrs.pods, [8, 24], [48, IPV6_NODE_MASK]),
    services: addressRanges(SMALL.cidrs.services, [8, 28], [108, 124]),
    nodeMask: wholeNumber(16, 29),
  }),
  network: optional(choice('The pod network', ['bridge', 'none'])),
  machines: optional(choice('Whether kubeadm has run', ['ready', 'bare'])),
  kubernetesVersion: optional(
    scalar(`${RELEASES.map(({ version }) => version).join(' or ')}, or an earlier patch of one`, versionOf),
  ),
  // A wrong value gets only a warning.
  domain: custom('The DNS domain', ({ value }) => (typeof value === 'string' ? value : SMALL.domain)),
  latencies: givenFields('Delays and speeds', {
    networkUs: wholeNumber(10, 1_000_000),
    jitterUs: wholeNumber(0, 1_000_000),
    fsyncUs: wholeNumber(10, 10_000_000),
    registryMegabytesPerSecond: wholeNumber(1, 10_000),
  }),
  flags: givenFields(
    'Flags by component',
    Object.fromEntries(FLAGGED_COMPONENTS.map((name) => [name, custom('Its flags', readFlags)])),
  ),
  addons: custom('What is installed', readAddons),
  cloud: fields('The cloud of the machines', {
    groups: optional(machineGroups),
    dnsZone: optional(matching('a domain such as example.org', /^[a-z0-9-]+(\.[a-z0-9-]+)+$/)),
  }),
  secondCluster: clusterName,
  images: optional(custom('Own images', readOwnImages)),
});

function matching(wanted: string, pattern: RegExp): Shape<string | undefined> {
  return scalar(wanted, (value) => (typeof value === 'string' && pattern.test(value) ? value : undefined));
}

function wholeNumber(low: number, high: number): Shape<number | undefined> {
  const parse = (value: unknown) => {
    // kubectl reads 1_000 as a number.
    const number =
      typeof value === 'string' && /^[1-9]\d*(_\d+)+$/.test(value) ? Number(value.replaceAll('_', '')) : value;
    return typeof number === 'number' && Number.isInteger(number) && number >= low && number <= high
      ? number
      : undefined;
  };
  return optional(scalar(`a whole number from ${low} to ${high}`, parse));
}

function readHosts(place: YamlPosition): ClusterSpec['capacity']['hosts'] {
  complainUnlessMap(place);
  const hosts: Record<string, Partial<HostCapacity>> = {};
  for (const name of Object.keys(place.fields)) hosts[name] = hostCapacity.read(place.at(name));
  return hosts;
}

function size(name: 'cpu' | 'memory' | 'disk'): Shape<string | undefined> {
  const read = (place: YamlPosition) => {
    const text = String(place.value);
    const positive = parseQuantity(text).ok && (name === 'cpu' ? quantityMilliValue(text) : quantityValue(text)) > 0;
    const problem = positive ? sizeProblem(name, text) : 'is not a positive quantity such as "4" or "8Gi"';
    if (problem === undefined) return text;
    place.complain(`${JSON.stringify(place.value)} ${problem}`);
    return undefined;
  };
  return optional(custom('A quantity', read));
}

const MAX_CORES = 100_000;

function sizeProblem(name: 'cpu' | 'memory' | 'disk', quantity: string): string | undefined {
  const value = quantityValue(quantity);
  if (name === 'cpu') return value > MAX_CORES ? `is more than ${MAX_CORES} cores` : undefined;
  if (value > 2 ** 60) return 'is more than 1Ei';
  return name === 'memory' && value < 2 ** 20 ? 'is less than 1Mi; give it a unit, as in 8Gi' : undefined;
}

function readFlags(component: YamlPosition): Record<string, string> {
  complainUnlessMap(component);
  const flags: Record<string, string> = {};
  for (const name of Object.keys(component.fields)) {
    const place = component.at(name);
    const { value = '' } = place;
    // A number would turn the version 1.30 into 1.3.
    const isInexact = typeof value === 'number' && !Number.isSafeInteger(value);
    const bare = name.replace(/^--/, '');
    if (typeof value === 'object') place.complain('must be one value');
    else if (Object.hasOwn(flags, bare)) component.at(bare).complain('is there twice; keep one');
    else flags[bare] = isInexact ? place.typed : String(booleanOf(value) ?? value);
  }
  return flags;
}

function readAddons(place: YamlPosition): ClusterSpec['addons'] {
  const others = namesOtherAddons(place.fields) ? optionalAddons() : [];
  const { coredns, kubeProxy, ...chosen } = fields('Add-ons', {
    coredns: custom('True, false, or its settings', readCoreDns),
    kubeProxy: flag('Install it', true),
    ...Object.fromEntries(others.map((name) => [name, flag('Install it', false)])),
  }).read(place);
  return { coredns, kubeProxy, ...Object.fromEntries(Object.entries(chosen).filter(([, isChosen]) => isChosen)) };
}

function readCoreDns(place: YamlPosition): ClusterSpec['addons']['coredns'] {
  const isInstalled = booleanOf(place.value);
  if (isInstalled !== undefined) return isInstalled && { replicas: 2 };
  return { replicas: 2, ...givenFields('CoreDNS', { replicas: wholeNumber(0, 100) }).read(place) };
}

/** Accepts a minor version, which stands for its newest patch. */
function versionOf(value: unknown): string | undefined {
  const wanted = String(value).replace(/^v?/, 'v');
  return versionsOf(minorOf(wanted)).find((version) => version === wanted || version.startsWith(`${wanted}.`));
}

/** Allowed prefix lengths of a range. */
type PrefixLimits = readonly [shortest: number, longest: number];

/** An IPv4 range, or an IPv4 and an IPv6 range separated by a comma. */
function addressRanges(fallback: string, ipv4: PrefixLimits, ipv6: PrefixLimits): Shape<string> {
  return custom('Address ranges', (place) => {
    const { value } = place;
    if (value === undefined) return fallback;
    const [first = '', second, third] = typeof value === 'string' ? value.split(',').map((text) => text.trim()) : [];
    const ranges = [readCidr(first, 4, ipv4), ...(second === undefined ? [] : [readCidr(second, 6, ipv6)])];
    if (third === undefined && ranges.every((range) => range !== undefined)) return ranges.join();
    if (isIpv6(first)) {
      place.complain('not simulated: a cluster whose first or only address family is IPv6; begin with an IPv4 range');
      return fallback;
    }
    const example = `an IPv4 network from /${ipv4[0]} to /${ipv4[1]} such as "${fallback}"`;
    place.complain(
      `${JSON.stringify(value)} is not ${example}${second === undefined ? '' : `, and an IPv6 network from /${ipv6[0]} to /${ipv6[1]}`}`,
    );
    return fallback;
  });
}

function readCidr(text: string, family: 4 | 6, [shortest, longest]: PrefixLimits): string | undefined {
  const range = parseCidr(text);
  const isAllowed = range?.family === family && range.prefix >= shortest && range.prefix <= longest;
  return isAllowed ? formatCidr(range) : undefined;
}
