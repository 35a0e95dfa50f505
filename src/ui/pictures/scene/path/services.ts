/** Which workload a Service is meant for, and which objects stand behind a URL. */

import { customObjects, isOver, isTrue, objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { Service } from '../../../../sim/k8s/api/types.ts';
import { all, named, targetOf, textAt, textsAt, valuesAt } from '../../subject/objects.ts';
import { selectionOf, serviceNamed } from '../../subject/services.ts';
import { podsOfEntry, templateOf, workloadsIn } from '../../subject/workloads.ts';
import { boxesOfPods, boxKeyOf } from './boxes.ts';
import { referencesOf } from './references.ts';

/** The boxes of the pods that the Service selects. */
export function selectedBy(world: World, target: string): string[] {
  const entry = selectionOf(world, target);
  if (entry === undefined) return [];
  return boxesOfPods(world, entry).filter((box) => box !== entry || podsOfEntry(world, entry).length > 0);
}

/** What is drawn below a Service. */
export interface Backends {
  /** The box that the Service's name or labels suggest. */
  readonly meant: string | undefined;
  /** The boxes whose pods it selects. While it selects no pod, the one that it is meant for. */
  readonly boxes: readonly string[];
  /** The entry of the selected pods, unless they are just those of `meant`. */
  readonly selection?: string;
}

export function backendsOf(world: World, target: string): Backends {
  const service = serviceNamed(world, target);
  const selection = selectionOf(world, target);
  // An external name, or endpoints that were written by hand, may lead anywhere.
  if (service && (service.spec.type === 'ExternalName' || (!selection && hasEndpoints(world, service))))
    return { meant: undefined, boxes: [] };
  const meant = meantFor(world, target);
  const livePodsOf = (entry: string | undefined) =>
    entry ? podsOfEntry(world, entry).filter((pod) => !isOver(pod) && !pod.metadata.deletionTimestamp) : [];
  const [selected, own] = [new Set(livePodsOf(selection)), new Set(livePodsOf(meant))];
  const isAsMeant =
    [...selected].every((pod) => own.has(pod)) && [...own].every((pod) => selected.has(pod) || !isTrue(pod, 'Ready'));
  if (!selection || selected.size === 0 || isAsMeant) return { meant, boxes: meant ? [meant] : [] };
  const byOwner = new Map([...selected].map((pod) => [(pod.metadata.ownerReferences?.[0] ?? pod.metadata).uid, pod]));
  return { meant, boxes: [...new Set([...byOwner.values()].map((pod) => boxKeyOf(world, pod)))], selection };
}

/** A name counts more than the selector, so that a selector that matches nothing does not show. */
function meantFor(world: World, target: string): string | undefined {
  const { namespace, name } = partsOfTarget(target);
  const workloads = workloadsIn(world, namespace).filter(({ kind }) => !kind.endsWith('Job'));
  const namesake = named(workloads, name) ?? named(all(world, 'Pod', namespace), name);
  if (namesake) return targetOf(namesake);
  const selected = selectedBy(world, target);
  if (selected.length > 0) return selected.find((box) => podsOfEntry(world, box).length > 0) ?? selected[0];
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

/** The other Services among which a route divides the requests that it sends to the drawn ones. */
export function otherBackendsOf(world: World, target: string, drawn: readonly unknown[]): string[] {
  const route = target.startsWith('httproute/') ? objectNamed(world.kernel.state, target) : undefined;
  const others = valuesAt(route, 'spec.rules').flatMap((rule) => {
    const backendRefs = valuesAt(rule, 'backendRefs').filter((backend) => textAt(backend, 'weight') !== '0');
    const backends = referencesOf('HTTPRoute', { spec: { rules: [{ backendRefs }] } }, route?.metadata.namespace);
    return backends.some((each) => drawn.includes(each)) ? backends.filter((each) => !drawn.includes(each)) : [];
  });
  return [...new Set(others)].flatMap((each) => serviceNamed(world, each)?.metadata.name ?? []);
}
