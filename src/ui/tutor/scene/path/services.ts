/** Which workload a Service is meant for, and which objects stand behind a URL. */
import { customObjects, objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { Service } from '../../../../sim/k8s/api/types.ts';
import { all, named, targetOf, textAt, textsAt, valuesAt } from '../objects.ts';
import { podsOfEntry, templateOf, workloadsIn } from '../workloads.ts';
import { boxesOfPods } from './boxes.ts';
import { referencesOf } from './references.ts';

export function serviceNamed(world: World, target: string): Service | undefined {
  const { kind, namespace, name } = partsOfTarget(target);
  return kind === 'service' ? named(all(world, 'Service', namespace), name) : undefined;
}

/** The boxes of the pods that the Service selects. */
export function selectedBy(world: World, target: string): string[] {
  const pairs = Object.entries(serviceNamed(world, target)?.spec.selector ?? {}).map((pair) => pair.join('='));
  const entry = `pods/${partsOfTarget(target).namespace}/${pairs.join(',')}`;
  if (pairs.length === 0) return [];
  return boxesOfPods(world, entry).filter((box) => box !== entry || podsOfEntry(world, entry).length > 0);
}

/** The box below a Service. A name counts more than the selector, so that a wrong selector does not show. */
export function meantFor(world: World, target: string): string | undefined {
  const { namespace, name } = partsOfTarget(target);
  const workloads = workloadsIn(world, namespace).filter(({ kind }) => !kind.endsWith('Job'));
  const namesake = named(workloads, name) ?? named(all(world, 'Pod', namespace), name);
  if (namesake) return targetOf(namesake);
  const [selected] = selectedBy(world, target);
  if (selected !== undefined) return selected;
  const hints = [name, ...Object.values(serviceNamed(world, target)?.spec.selector ?? {})];
  const similar = workloads.find(
    (workload) =>
      `${workload.metadata.name}-`.startsWith(`${name}-`) ||
      name.startsWith(`${workload.metadata.name}-`) ||
      Object.values(templateOf(workload).metadata?.labels ?? {}).some((value) => hints.includes(value)),
  );
  return similar && targetOf(similar);
}

export function hasEndpoints(world: World, { metadata: { name, namespace }, spec }: Service): boolean {
  const slices = all(world, 'EndpointSlice', namespace).filter(
    ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name,
  );
  const endpoints = slices.flatMap((slice) => slice.endpoints ?? []);
  return spec.type === 'ExternalName' || endpoints.some(({ conditions }) => conditions?.ready !== false);
}

export function partsOfUrl(url: string): Readonly<Record<'host' | 'port' | 'path', string>> {
  const [, host = '', port = '', path = ''] = /^(?:\w+:\/\/)?([^:/]*):?(\d*)(.*)$/s.exec(url) ?? [];
  return { host, port, path: path || '/' };
}

/** The Service with this address or node port, or with this name in the public DNS. */
export function serviceAt(world: World, host: string, port: string): Service | undefined {
  return all(world, 'Service').find(
    (service) =>
      [
        service.spec.clusterIP,
        ...textsAt(service, 'status.loadBalancer.ingress.ip'),
        ...Object.values(service.metadata.annotations ?? {}),
      ].includes(host) || textsAt(service, 'spec.ports.nodePort').includes(port),
  );
}

/**
 * The stops between a client and the pods that answer a URL.
 * @param from  a machine, or a target in the client's namespace
 */
export function targetsOfUrl(world: World, url: string, from: string): string[] {
  const { state } = world.kernel;
  const { host, port, path } = partsOfUrl(url);
  const door = targetsOfDoor(world, host, path);
  if (door.length > 0) return door;
  const service = serviceAt(world, host, port);
  if (state.hosts.has(host)) return [service ? targetOf(service) : `node/default/${host}`];
  const isAddress = /^[\d.]*$/.test(host);
  // Only pods know the names of Services.
  const outside = isAddress || from.includes('/') ? [] : [`dns/default/${host}`];
  if (service) return [...outside, targetOf(service)];
  if (isAddress || outside.length > 0) return outside;
  const [name, namespace = partsOfTarget(from).namespace] = host.split('.');
  const isInside = !host.includes('.') || objectNamed(state, `namespace/${namespace}`);
  return [isInside ? `service/${namespace}/${name}` : `dns/default/${host}`];
}

/** The Ingress, or the Gateway and its route, for a host, and the Service for the longest path that matches. */
function targetsOfDoor(world: World, host: string, path: string): string[] {
  const best = (rules: readonly unknown[], field: string) =>
    rules
      .filter((rule) => path.startsWith(textAt(rule, field)))
      .sort((a, b) => textAt(b, field).length - textAt(a, field).length)[0] ?? rules[0];
  for (const ingress of all(world, 'Ingress')) {
    const paths = valuesAt(ingress.spec.rules?.filter((rule) => rule.host === host)[0], 'http.paths');
    const backend = textAt(best(paths, 'path'), 'backend.service.name');
    if (backend !== '') return [targetOf(ingress), `service/${ingress.metadata.namespace}/${backend}`];
  }
  const routes = customObjects(world.kernel.state, 'httproute');
  const route = routes.find((each) => textsAt(each, 'spec.hostnames').includes(host));
  if (!route) return [];
  const rules = [best(valuesAt(route, 'spec.rules'), 'matches.path.value')];
  const spec = { parentRefs: valuesAt(route, 'spec.parentRefs'), rules };
  const targets = referencesOf(route.kind, { spec }, route.metadata.namespace);
  const first = (kind: string) => targets.filter((target) => target.startsWith(`${kind}/`)).slice(0, 1);
  return [...first('gateway'), targetOf(route), ...first('service')];
}
