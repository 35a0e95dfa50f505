/** Finds the fields of a valid cluster file that have no effect, or not the one that they seem to have. */

import { compareQuantities, formatMilli, quantityMilliValue, quantityValue } from '../../k8s/api/quantity.ts';
import { canonicalIp } from '../../lib/address.ts';
import type { YamlPosition } from '../../lib/schema/yaml-position.ts';
import { installationsOf } from './addons.ts';
import { allHostsOf } from './hosts.ts';
import type { ClusterSpec, HostCapacity } from './spec.ts';

const MIN_DISK_BYTES = 2 ** 20;

/** @param file  the fields from which `spec` was read */
export function warningsOf(file: YamlPosition, spec: ClusterSpec): string[] {
  const warnings = [
    ...capacityWarnings(spec),
    ...rangeWarnings(file, spec),
    ...(spec.machines === 'bare' ? bareWarnings(file) : []),
  ];
  const domain = file.at('domain').value;
  if (domain !== undefined && domain !== spec.domain)
    warnings.push(`domain: ${JSON.stringify(domain)} is not a name, so ${spec.domain} is used`);
  for (const { key, needsCloud } of installationsOf(spec.addons))
    if (needsCloud && spec.cloud === undefined)
      warnings.push(`addons.${key}: does not start without a cloud; add the field cloud`);
  if (spec.cloud !== undefined && spec.addons.cloudController !== true && spec.machines !== 'bare')
    warnings.push('cloud: its nodes stay tainted until a cloud controller runs; add addons.cloudController: true');
  return warnings;
}

function capacityWarnings(spec: ClusterSpec): string[] {
  const { controlPlane, worker, hosts } = spec.capacity;
  const places: (readonly [string, Partial<HostCapacity>])[] = [
    ['capacity.controlPlane', controlPlane],
    ['capacity.worker', worker],
    ...Object.entries(hosts).map(([name, capacity]) => [`capacity.hosts.${name}`, capacity] as const),
    ...(spec.cloud?.groups ?? []).map(({ capacity }, index) => [`cloud.groups[${index}].capacity`, capacity] as const),
  ];
  const warnings: string[] = [];
  for (const [where, { cpu = '1', disk }] of places) {
    const used = formatMilli(quantityMilliValue(cpu));
    if (compareQuantities(cpu, used) !== 0) warnings.push(`${where}.cpu: ${cpu} is rounded up to ${used}`);
    if (disk !== undefined && quantityValue(disk) < MIN_DISK_BYTES)
      warnings.push(`${where}.disk: ${disk} is a number of bytes; add a unit, as in 60Gi`);
  }
  for (const { name, role } of Object.keys(hosts).length === 0 ? [] : allHostsOf(spec))
    if (Object.hasOwn(hosts, name) && role !== 'controlPlane' && role !== 'worker')
      warnings.push(`capacity.hosts.${name}: not simulated: the size of a machine that is no node`);
  return warnings;
}

function rangeWarnings(file: YamlPosition, { cidrs }: ClusterSpec): string[] {
  const given = file.at('cidrs').fields;
  const addresses = (ranges: string) => ranges.split(',').map((range) => canonicalIp(range.trim().split('/')[0] ?? ''));
  return (['pods', 'services'] as const)
    .filter((name) => addresses(String(given[name] ?? cidrs[name])).join() !== addresses(cidrs[name]).join())
    .map((name) => `cidrs.${name}: ${given[name]} is not the start of a network, so ${cidrs[name]} is used`);
}

/** These are settings of `kubeadm init`, which the user runs. */
function bareWarnings(file: YamlPosition): string[] {
  const flags = Object.keys(file.at('flags').fields).filter((component) => component !== 'kubelet');
  return [
    ...['zones', 'cidrs', 'domain', 'addons'].filter((name) => file.at(name).value !== undefined),
    ...(file.at('network').value === 'bridge' ? ['network'] : []),
    ...flags.map((component) => `flags.${component}`),
  ].map((name) => `${name}: is not applied with machines: bare, because you set up the cluster yourself`);
}
