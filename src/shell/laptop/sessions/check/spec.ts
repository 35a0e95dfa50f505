/** The shape and the limits of the cluster's specification in a saved session. */

import type { ClusterCopy, CopiedMachine } from '../../../../sim/cluster/spec/copy.ts';
import { type ClusterSpec, parseClusterSpec, parseOwnImages } from '../../../../sim/cluster/world.ts';
import { parseQuantity } from '../../../../sim/k8s/api/quantity.ts';
import { formatFieldError } from '../../../../sim/lib/schema/yaml-position.ts';
import {
  between,
  count,
  fields,
  flag,
  listOf,
  mapOf,
  number,
  oneOf,
  optional,
  or,
  satisfying,
  text,
  textMap,
  texts,
} from '../json-shape.ts';
import { date } from './saved-state.ts';

const quantity = satisfying((value) => typeof value === 'string' && !value.startsWith('-') && parseQuantity(value).ok);
const pods = between(1, 1_000, Number.isInteger);
const capacity = fields({ cpu: quantity, memory: quantity, disk: quantity, pods });
const someQuantity = optional(quantity);

const copy = fields<ClusterCopy>({
  machines: listOf(
    fields<CopiedMachine>({
      name: text,
      role: oneOf('controlPlane', 'worker'),
      ip: text,
      zone: text,
      capacity: fields({ cpu: quantity, memory: quantity, disk: quantity, pods: between(0, Number.MAX_VALUE) }),
      podCidr: text,
      kubeletFlags: textMap,
      podIps: textMap,
      isHidden: optional(flag),
      isOff: optional(flag),
    }),
  ),
  store: mapOf(fields({ metadata: fields({ name: optional(text) }) })),
  notice: text,
  standIns: mapOf(fields({ ports: satisfying(Array.isArray), exitCode: optional(number) })),
  claims: texts,
  hostPaths: texts,
});

export const spec = fields<ClusterSpec>({
  name: text,
  controlPlanes: count,
  workers: count,
  capacity: fields({
    controlPlane: capacity,
    worker: capacity,
    hosts: mapOf(fields({ cpu: someQuantity, memory: someQuantity, disk: someQuantity, pods: optional(pods) })),
  }),
  zones: texts,
  cidrs: fields({ pods: text, services: text, nodeMask: between(0, 128) }),
  network: optional(text),
  machines: optional(text),
  kubernetesVersion: optional(text),
  domain: text,
  latencies: fields({ networkUs: number, jitterUs: number, fsyncUs: number, registryMegabytesPerSecond: number }),
  flags: mapOf(textMap),
  addons: fields({ coredns: or(oneOf(false), fields({ replicas: count })), kubeProxy: flag }),
  startMs: optional(date),
  cloud: optional(
    fields({ groups: listOf(fields({ name: text, minimum: count, maximum: count, capacity })), dnsZone: text }),
  ),
  secondCluster: optional(text),
  images: optional(mapOf(fields({}))),
  hostPrefix: optional(text),
  copy: optional(copy),
});

/** A copy has its machines, names and networks from a real cluster, where the limits of a cluster file do not apply. */
const LIMITED_IN_A_COPY = ['latencies', 'network', 'machines'] as const;
const LIMITED = [
  ...LIMITED_IN_A_COPY,
  'name',
  'controlPlanes',
  'workers',
  'zones',
  'cidrs',
  'kubernetesVersion',
  'addons',
  'cloud',
  'secondCluster',
] as const;

/** @returns the first error that a cluster file with these values would get, as `FIELD: what is wrong` */
export function brokenLimit(saved: ClusterSpec): string | undefined {
  const names = saved.copy === undefined ? LIMITED : LIMITED_IN_A_COPY;
  const file = JSON.stringify(Object.fromEntries(names.map((name) => [name, saved[name]])));
  const first = [parseClusterSpec(file), parseOwnImages(saved.images)]
    .flatMap((result) => (result.ok ? [] : result.complaints))
    .find(({ isUnknownField }) => !isUnknownField);
  return first && formatFieldError(first);
}
