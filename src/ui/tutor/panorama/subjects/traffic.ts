/** The way of a request up to its Service: the visitor, DNS, and an Ingress or a Gateway. */

import { customObjects, objectNamed, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { type Card, isTrouble, type State, unrevealed } from '../panorama.ts';
import {
  broken,
  card,
  fullTarget,
  good,
  listAt,
  named,
  type PictureContext,
  type ShownGoal,
  targetOf,
  textAt,
  worstOf,
} from './context.ts';
import { objectCard } from './objects.ts';
import { endpointsOf, serviceOf } from './services.ts';
import { groupOf, lightGroup, podState } from './workloads.ts';

/** A pod or machine, with the result of the first goal not yet drawn that sends a request from it. */
export function visitorCard(context: PictureContext, from: string): Card {
  const { drawn, goals, isSecret, subject } = context;
  const goal = goals.find(
    (each) => !drawn.has(each) && 'from' in each.predicate && fullTarget(each.predicate.from) === fullTarget(from),
  );
  if (goal) drawn.add(goal);
  const state = goal ? requestState(context, goal) : unrevealed;
  const path = goal && 'to' in goal.predicate ? (/^\w+:\/\/[^/]+(\/.+)$/.exec(goal.predicate.to)?.[1] ?? '') : '';
  const detail = isSecret ? '' : path;
  if (!from.includes('/')) return card('visitor', '', from, { key: from, detail, ...state, link: state.health });
  const [pod] = groupOf(context, from).pods;
  const own = objectCard(context, from, { shape: 'visitor', ...(pod && podState(context, pod)) });
  const { health, word } = isTrouble(own) || !pod ? own : state;
  if (!isTrouble(own)) subject.visitors.add(own.key);
  return { ...own, kind: '', detail, health, word, link: state.health };
}

function mustBeBlocked(predicate: ShownGoal['predicate']): boolean {
  return predicate.kind === 'reach' && predicate.status === 0;
}

function requestState({ words, isSecret }: PictureContext, { predicate, isMet, detail }: ShownGoal): State {
  if (isMet === undefined) return unrevealed;
  if (mustBeBlocked(predicate)) return isMet ? good(words.blocked) : broken(words.getsThrough);
  if (isMet) return good(words.answers);
  const failures: readonly (readonly [RegExp, string])[] = [
    [/refused/, words.refused],
    [/resolve/, words.unknownName],
    [/Nobody answers/, words.noAnswer],
    [/page/, words.wrongPage],
  ];
  const failure = /HTTP \d+/.exec(detail)?.[0] ?? failures.find(([pattern]) => pattern.test(detail))?.[1];
  return broken((isSecret ? undefined : failure) ?? words.fails);
}

/** What stands between a client and the pods that answer `url`, as entries of a picture. */
export function entriesOfUrl(context: PictureContext, url: string, from: string): string[] {
  const { state } = context.world.kernel;
  const [, host = '', port = '', path = ''] = /^(?:\w+:\/\/)?([^:/]*):?(\d*)(.*)$/s.exec(url) ?? [];
  const services = context.all('Service');
  if (state.hosts.has(host)) {
    const service = services.find(({ spec }) => spec.ports?.some(({ nodePort }) => String(nodePort) === port));
    return [service ? targetOf(service) : `node/${host}`];
  }
  for (const ingress of context.all('Ingress')) {
    const paths = ingress.spec.rules?.find((rule) => rule.host === host)?.http?.paths;
    const [best] = (paths ?? [])
      .filter((each) => (path || '/').startsWith(each.path ?? ''))
      .sort((a, b) => (b.path ?? '').length - (a.path ?? '').length);
    if (paths) return [targetOf(ingress), ...backendEntry(ingress, (best ?? paths[0])?.backend.service?.name)];
  }
  const route = customObjects(state, 'httproute').find((each) => listAt(each, 'spec.hostnames').includes(host));
  if (route) {
    const gateway = `gateway/${route.metadata.namespace}/${textAt(route, 'spec.parentRefs.0.name')}`;
    return [gateway, targetOf(route), ...backendEntry(route, textAt(route, 'spec.rules.0.backendRefs.0.name'))];
  }
  const known = services.find(
    ({ spec, metadata }) => spec.clusterIP === host || Object.values(metadata.annotations ?? {}).includes(host),
  );
  const outside = from.includes('/') || known?.spec.clusterIP === host ? [] : [`dns/${host}`];
  if (known) return [...outside, targetOf(known)];
  // Only pods know the names of Services.
  if (!from.includes('/')) return outside;
  const [name, namespace = partsOfTarget(from).namespace] = host.split('.');
  return [`service/${namespace}/${name}`];
}

function backendEntry({ metadata }: KubeObject, service: string | undefined): string[] {
  return service ? [`service/${metadata.namespace}/${service}`] : [];
}

/** Not every controller writes an address into an Ingress, so only a request tells whether it works. */
export function ingressCard(context: PictureContext, target: string): Card {
  const { isBuilding, isSecret, words } = context;
  const { namespace, name } = partsOfTarget(target);
  const spec = named(context.all('Ingress', namespace), name)?.spec;
  const [rule] = spec?.rules ?? [];
  const paths = (rule?.http?.paths ?? [])
    .slice(0, 2)
    .map(
      ({ path = '/', pathType }) => `${pathType === 'Exact' ? 'Exact ' : ''}${path}${pathType === 'Exact' ? '' : '*'}`,
    );
  const backend = rule?.http?.paths[0]?.backend.service;
  const port = backend?.port?.number;
  const ports = serviceOf(context, `service/${namespace}/${backend?.name}`)?.spec.ports;
  const lacksPort = !isSecret && port !== undefined && ports?.some((each) => each.port === port) === false;
  const className = spec?.ingressClassName ? `class ${spec.ingressClassName}` : words.noClass;
  return objectCard(context, target, {
    shape: 'pill',
    detail: isBuilding ? `${rule?.host ?? '*'} → :${port ?? backend?.port?.name}` : [...paths, className].join(', '),
    ...(lacksPort && { ...broken(words.noPort(String(port))), link: 'broken' }),
  });
}

export function gatewayCard(context: PictureContext, target: string): Card {
  const gateway = objectNamed(context.world.kernel.state, target);
  return objectCard(context, target, {
    shape: 'pill',
    ...(listAt(gateway, 'status.addresses').length === 0 && broken(context.words.noAddress)),
    detail: `class ${textAt(gateway, 'spec.gatewayClassName')}`,
  });
}

export function routeCard(context: PictureContext, target: string): Card {
  const backends = listAt(objectNamed(context.world.kernel.state, target), 'spec.rules.0.backendRefs');
  const weights = backends.map((backend) => `${textAt(backend, 'name')} ${textAt(backend, 'weight')}`.trim());
  return objectCard(context, target, { shape: 'pill', detail: weights.join(', ') });
}

/** The cluster's DNS as one card. Its pods get tiles only when they are in trouble. */
export function dnsCard(context: PictureContext): Card {
  const { isSecret, words } = context;
  const target = 'service/kube-system/kube-dns';
  const entry = 'pods/kube-system/k8s-app=kube-dns';
  const { pods } = groupOf(context, entry);
  const service = serviceOf(context, target);
  const state = worstOf(
    !service && broken(words.missing),
    pods.length === 0 && broken(words.pods(0)),
    ...pods.map((pod) => podState(context, pod)).filter(isTrouble),
    service && endpointsOf(context, service).length === 0 && broken(words.endpoints(0)),
    good(words.up),
  );
  if (isTrouble(state) && !isSecret) lightGroup(context, entry);
  const { health, word } = isSecret ? unrevealed : state;
  return card('pill', '', 'DNS', { key: 'dns', id: service && target, health, word });
}
