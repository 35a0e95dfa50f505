/** The rules of Ingresses and HTTPRoutes, and the objects that stand behind a URL. */

import { customObjects, objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { KubeObject, Service } from '../../../../sim/k8s/api/types.ts';
import { all, targetOf, textAt, textsAt, valuesAt } from '../../subject/objects.ts';

/** A host and a path, with one of the Services that get their requests. */
export interface RouteRule {
  /** Empty for all hosts. */
  readonly host: string;
  /** Empty for the default backend. */
  readonly path: string;
  /** It matches only this path, and none below it. */
  readonly isExact: boolean;
  readonly service: string;
  /** A number or a name. */
  readonly port: string;
  /** Of the requests that match, 0…1. */
  readonly share: number;
}

export function isRoute(target: string): boolean {
  return /^(ingress|httproute)\//.test(target);
}

export function isService(target: string): boolean {
  return target.startsWith('service/');
}

/** The cluster's DNS, or a name in the public DNS. */
export function isName(target: string): boolean {
  return /^dns(\/|$)/.test(target);
}

export function rulesOf(route: KubeObject): RouteRule[] {
  return route.kind === 'Ingress' ? rulesOfIngress(route) : rulesOfHttpRoute(route);
}

function rulesOfIngress(ingress: KubeObject): RouteRule[] {
  const ruleTo = (backend: unknown, host: string, path: string, isExact = false): RouteRule[] =>
    valuesAt(backend, 'service').map((service) => ({
      host,
      path,
      isExact,
      service: `service/${ingress.metadata.namespace}/${textAt(service, 'name')}`,
      port: textAt(service, 'port.number') || textAt(service, 'port.name'),
      share: 1,
    }));
  const listed = valuesAt(ingress, 'spec.rules').flatMap((rule) =>
    valuesAt(rule, 'http.paths').flatMap((path) =>
      ruleTo(
        valuesAt(path, 'backend')[0],
        textAt(rule, 'host'),
        textAt(path, 'path') || '/',
        textAt(path, 'pathType') === 'Exact',
      ),
    ),
  );
  return [...listed, ...ruleTo(valuesAt(ingress, 'spec.defaultBackend')[0], '', '')];
}

function rulesOfHttpRoute(route: KubeObject): RouteRule[] {
  const hosts = textsAt(route, 'spec.hostnames');
  const weightOf = (backend: unknown) => Number(textAt(backend, 'weight') || 1);
  return valuesAt(route, 'spec.rules').flatMap((rule) => {
    const backends = valuesAt(rule, 'backendRefs');
    const total = backends.reduce((sum: number, backend) => sum + weightOf(backend), 0);
    const paths = new Set(textsAt(rule, 'matches.path.value'));
    const isExact = (path: string) =>
      valuesAt(rule, 'matches.path').every(
        (match) => textAt(match, 'value') !== path || textAt(match, 'type') === 'Exact',
      );
    return (hosts.length > 0 ? hosts : ['']).flatMap((host) =>
      [...(paths.size > 0 ? paths : ['/'])].flatMap((path) =>
        backends.map((backend) => ({
          host,
          path,
          isExact: paths.size > 0 && isExact(path),
          service: `service/${textAt(backend, 'namespace') || route.metadata.namespace}/${textAt(backend, 'name')}`,
          port: textAt(backend, 'port'),
          share: total > 0 ? weightOf(backend) / total : 0,
        })),
      ),
    );
  });
}

export function gatewaysOf(route: KubeObject): string[] {
  return valuesAt(route, 'spec.parentRefs').map((parent) => gatewayOf(route, parent));
}

/** @param parent  one of the route's `parentRefs` */
export function gatewayOf(route: KubeObject, parent: unknown): string {
  return `gateway/${textAt(parent, 'namespace') || route.metadata.namespace}/${textAt(parent, 'name')}`;
}

export function partsOfUrl(url: string): Readonly<Record<'host' | 'port' | 'path', string>> {
  const [, host = '', port = '', path = ''] = /^(?:\w+:\/\/)?([^:/]*):?(\d*)(.*)$/s.exec(url) ?? [];
  return { host, port, path: path || '/' };
}

/** Whether its host is a name, and not an address. */
export function hasName(url: string): boolean {
  return /[a-z]/i.test(partsOfUrl(url).host);
}

/** The Service with this address or node port, or with this name in the public DNS. */
export function serviceAt(world: World, host: string, port: string): Service | undefined {
  const { hosts, hostByIp } = world.kernel.state;
  const isMachine = hosts.has(host) || hostByIp.has(host);
  return all(world, 'Service').find((service) =>
    isMachine && textsAt(service, 'spec.ports.nodePort').includes(port)
      ? true
      : [
          ...textsAt(service, 'spec.clusterIP'),
          ...textsAt(service, 'spec.externalIPs'),
          ...textsAt(service, 'status.loadBalancer.ingress.ip'),
          service.metadata.annotations?.['external-dns.alpha.kubernetes.io/hostname'],
        ].includes(host),
  );
}

/**
 * The stops between a client and the pods that answer a URL.
 * @param from  a machine, or a target in the client's namespace
 */
export function targetsOfUrl(world: World, url: string, from: string): string[] {
  const { state } = world.kernel;
  const { host, port, path } = partsOfUrl(url);
  const route = routesIn(world).find((each) => host !== '' && rulesOf(each).some((rule) => rule.host === host));
  if (route) return targetsThrough(route, host, path);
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

export function routesIn(world: World): KubeObject[] {
  return [...all(world, 'Ingress'), ...customObjects(world.kernel.state, 'httproute')];
}

/** The route behind its Gateway, and the Service for the longest path that matches. */
export function targetsThrough(route: KubeObject, host: string, path: string): string[] {
  const rules = rulesOf(route).filter((rule) => rule.host === host || rule.host === '' || rule.host.startsWith('*'));
  const [best = rules[0]] = rules
    .filter((rule) => (rule.isExact ? path === rule.path : path.startsWith(rule.path)))
    .sort((a, b) => b.path.length - a.path.length || Number(b.isExact) - Number(a.isExact) || b.share - a.share);
  return [...gatewaysOf(route).slice(0, 1), targetOf(route), ...(best ? [best.service] : [])];
}
