/** The way of a request: client → a node's rules or an Ingress or a Gateway → Service → endpoints → pods. */
import { formatSelector, matchesSelector, selectorOfMap } from '../../sim/api/selector.ts';
import type { KubeObject, Service } from '../../sim/api/types.ts';
import { customObjects, objectNamed, partsOfTarget } from '../../sim/observe.ts';
import { processOf } from '../cluster/cluster-view.ts';
import { iptablesTabOf } from '../xray/iptables.ts';
import { objectBox } from './objects.ts';
import { type Box, isTrouble, plainLink, type State, untold } from './picture.ts';
import { box, broken, fullTarget, good, listAt, named, type Sight, targetOf, textAt, type Verdict } from './sight.ts';
import { groupOf, podBox, podsBox } from './workloads.ts';

/** A pod or machine. Its link shows the first goal not yet drawn that sends a request from it. */
export function clientBox(sight: Sight, from: string): Box {
  const goal = sight.goals.find(
    (each) =>
      !sight.drawn.has(each) && 'from' in each.predicate && fullTarget(each.predicate.from) === fullTarget(from),
  );
  if (goal) sight.drawn.add(goal);
  const own = from.includes('/') ? podBox(sight, from) : box('', from);
  const client = isTrouble(own) || !goal ? own : { ...own, ...untold, kind: '' };
  return { ...client, link: { ...plainLink, ...(goal && requestState(sight, goal)) } };
}

function requestState({ words, isSecret }: Sight, { predicate, isMet, reason }: Verdict): State {
  if (isMet === undefined) return untold;
  if (predicate.kind === 'reach' && predicate.status === 0)
    return isMet ? good(words.blocked) : broken(words.getsThrough);
  if (isMet) return good(words.answers);
  if (isSecret) return broken(words.fails);
  if (reason.includes('%')) return broken(words.wrongAnswers);
  if (reason.includes('resolve')) return broken(words.unknownName);
  if (reason.includes('refused')) return broken(words.refused);
  return broken(/HTTP \d+/.exec(reason)?.[0] ?? words.noAnswer);
}

/** What stands between a client and the pods that answer `url`, as entries of a picture. */
export function entriesOfUrl(sight: Sight, url: string, from: string): string[] {
  const { state } = sight.world.kernel;
  const [, host = '', port = '', path = ''] = /^(?:\w+:\/\/)?([^:/]*):?(\d*)(.*)$/s.exec(url) ?? [];
  const services = sight.all('Service');
  if (state.hosts.has(host)) {
    const service = services.find(({ spec }) => spec.ports?.some(({ nodePort }) => String(nodePort) === port));
    return [`rules/${host}`, service ? targetOf(service) : `service/:${port}`];
  }
  for (const ingress of sight.all('Ingress')) {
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
  if (known) return [targetOf(known)];
  const [name, namespace = from.includes('/') ? partsOfTarget(from).namespace : 'default'] = host.split('.');
  return [`service/${namespace}/${name}`];
}

function backendEntry({ metadata }: KubeObject, service: string | undefined): string[] {
  return service ? [`service/${metadata.namespace}/${service}`] : [];
}

/** An Ingress or a Gateway works once a controller has given it an address. */
export function entranceBox(sight: Sight, target: string): Box {
  const object = objectNamed(sight.world.kernel.state, target);
  const addresses = [...listAt(object, 'status.loadBalancer.ingress'), ...listAt(object, 'status.addresses')];
  const className = textAt(object, 'spec.gatewayClassName');
  return objectBox(sight, target, {
    ...(addresses.length === 0 ? broken(sight.words.noAddress) : good(sight.words.hasAddress)),
    ...(className !== '' && !sight.isSecret && { detail: `class ${className}` }),
  });
}

export function routeBox(sight: Sight, target: string): Box {
  const backends = listAt(objectNamed(sight.world.kernel.state, target), 'spec.rules.0.backendRefs');
  const weights = backends.map((backend) => `${textAt(backend, 'name')} ${textAt(backend, 'weight')}`);
  return objectBox(sight, target, { detail: sight.isSecret || weights.length < 2 ? '' : weights.join(', ') });
}

export function serviceOf(sight: Sight, target: string): Service | undefined {
  const { namespace, name } = partsOfTarget(target);
  return named(sight.all('Service', namespace), name);
}

export function serviceChain(sight: Sight, target: string): Box[] {
  const { words, isSecret } = sight;
  const { namespace, name } = partsOfTarget(target);
  const service = serviceOf(sight, target);
  const selector = selectorOfMap(service?.spec.selector);
  const hasSelector = Object.keys(service?.spec.selector ?? {}).length > 0;
  const selected = sight
    .all('Pod', namespace)
    .filter((pod) => hasSelector && matchesSelector(selector, pod.metadata.labels));
  // A Service that selects nothing is drawn with the pods that it is probably meant for.
  const meant = groupOf(sight, `pods/${namespace}/${name}-`);
  const group = selected.length > 0 ? { namespace, name, pods: selected, labels: service?.spec.selector } : meant;
  if (!service) return [objectBox(sight, target), ...(group.pods.length > 0 ? [podsBox(sight, group)] : [])];
  const endpoints = sight
    .all('EndpointSlice', namespace)
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
    .flatMap((slice) => slice.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false);
  const link = { ...plainLink, ...(endpoints.length > 0 ? good : broken)(words.endpoints(endpoints.length)) };
  const [port] = service.spec.ports ?? [];
  const ports = port ? words.port(`${port.port} → ${port.targetPort ?? port.port}`) : '';
  if (!hasSelector) {
    const addresses = endpoints.flatMap((endpoint) => endpoint.addresses).join(', ');
    return [{ ...objectBox(sight, target), link }, box('', isSecret || addresses === '' ? 'endpoints' : addresses)];
  }
  const labels = group.pods[0]?.metadata.labels ?? {};
  const compared = Object.keys(service.spec.selector ?? {}).flatMap((key) =>
    labels[key] === undefined ? [] : `${key}=${labels[key]}`,
  );
  const declared = group.pods[0]?.spec.containers.flatMap((container) => container.ports ?? []) ?? [];
  const isOtherPort =
    declared.length > 0 &&
    !declared.some(({ containerPort, name: portName }) => [containerPort, portName].includes(port?.targetPort));
  const [own, theirs] =
    isOtherPort && selected.length > 0
      ? [ports, words.port(String(declared[0]?.containerPort))]
      : [`selector ${formatSelector(selector)}`, compared.length > 0 ? words.label(compared.join(',')) : ''];
  const pods = podsBox(sight, group);
  return [
    { ...objectBox(sight, target, { detail: isSecret ? '' : own }), link },
    isSecret || isTrouble(pods) ? pods : { ...pods, detail: theirs },
  ];
}

/** What the node's iptables rules do with a packet for the Service, compared with what the API says. */
export function rulesBox(sight: Sight, node: string, service: Service | undefined): Box {
  const { words, isSecret, world } = sight;
  const { state } = world.kernel;
  if (!state.hosts.has(node)) return box(words.rules, node, broken(words.missing));
  const id = `${node}/kube-proxy`;
  if (isSecret || !service) return box(words.rules, node, { id });
  const own = `${service.metadata.namespace}/${service.metadata.name}`;
  const rules = iptablesTabOf(state, node).services.find(({ port }) => port.split(':')[0] === own);
  const isProxyDown = processOf(state, id) === undefined;
  const detail = isProxyDown ? words.isDown('kube-proxy') : '';
  const isStale = rules?.endpoints.some((endpoint) => endpoint.state !== 'current') === true;
  // A running kube-proxy may write nftables instead.
  const absent = isProxyDown ? broken(words.noRule) : untold;
  const found = isStale ? broken(words.outOfDate) : good(words.upToDate);
  return box(words.rules, node, { id, detail, ...(!rules || rules.state === 'unknown' ? absent : found) });
}
