/** What a request passes before it reaches a pod: a name in DNS, a Gateway, a route, a Service. */

import { fullTarget, shortName } from '../../../../lessons/run/moments/target.ts';
import { objectNamed, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { hasFailed, type Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { KubeObject, Service } from '../../../../sim/k8s/api/types.ts';
import { joinHostPort } from '../../../../sim/lib/address.ts';
import { neutraliseLine } from '../../../words/line.ts';
import { hasEntry } from '../../subject/entries.ts';
import { targetOf, textAt, textsAt, valuesAt } from '../../subject/objects.ts';
import { serviceNamed } from '../../subject/services.ts';
import type { Subject } from '../../subject/subject.ts';
import { isYounger } from '../ages.ts';
import { objectThingOf } from '../objects/object-of.ts';
import { broken, type Detail, good, type State, type Thing, warning, working } from '../thing.ts';
import type { Caller } from './callers.ts';
import { refusersOf, remarksOnGateway } from './gateways.ts';
import { nameThingOf } from './names.ts';
import { destinationOf } from './requests.ts';
import { isName, isService, partsOfUrl, type RouteRule, rulesOf, serviceAt } from './routes.ts';
import { endpointsOf, podsPickedBy } from './services.ts';
import { followsApi, type Wiring, wiringOf } from './wires.ts';
import { type TrafficWords, trafficWords } from './words.ts';

const kinds: Readonly<Record<string, string>> = {
  gateway: 'Gateway',
  httproute: 'HTTPRoute',
  ingress: 'Ingress',
  service: 'Service',
};

const mostRules = 8;
/** The controllers may take this long to serve a new object. */
const patienceSeconds = 5;

/** @param entry  a Service, an Ingress, a Gateway, a route, `dns` or `dns/NAME` */
export function entranceThingOf(subject: Subject, entry: string, callers: readonly Caller[] = []): Thing {
  if (isName(entry)) return nameThingOf(subject, entry, callers);
  const { world } = subject;
  const target = fullTarget(entry);
  const plain = objectThingOf(subject, target);
  const kind = kinds[target.slice(0, target.indexOf('/'))];
  if (kind === undefined) return plain;
  const thing: Thing = { ...plain, kind, shape: isService(target) ? 'service' : 'route', details: [] };
  const object = objectNamed(world.kernel.state, target);
  if (!object) return thing;
  const printed = printedStateOfEntrance(subject, object);
  const service = serviceNamed(world, target);
  if (!service)
    return {
      ...thing,
      ...(printed ?? stateOfRoute(subject, object)),
      details: detailsOfRoute(subject, object, callers),
    };
  const state = stateOfService(subject, service, wiringOf(world, target, callers));
  return { ...thing, ...(state.health === 'broken' ? state : (printed ?? state)), details: detailsOfService(service) };
}

export function isNew(world: World, { metadata }: KubeObject): boolean {
  return isYounger(world, metadata.creationTimestamp, patienceSeconds);
}

/** The trouble that `kubectl get` prints. */
export function printedStateOfEntrance({ language, world }: Subject, object: KubeObject): State | undefined {
  const words = trafficWords[language];
  const waiting = isNew(world, object) ? working : warning;
  if (object.metadata.deletionTimestamp) return warning('Terminating');
  if (textAt(object, 'spec.type') === 'LoadBalancer' && valuesAt(object, 'status.loadBalancer.ingress').length === 0)
    return waiting('EXTERNAL-IP <pending>');
  if (object.kind !== 'Gateway') return undefined;
  if (failedIn(object, 'status.conditions', 'Programmed'))
    return (isNew(world, object) ? working : broken)(words.not('Programmed'));
  return textAt(object, 'status.addresses.value') === '' ? waiting(words.without('ADDRESS')) : undefined;
}

function failedIn(object: KubeObject, path: string, type: string): boolean {
  const conditions = valuesAt(object, path).filter((condition) => textAt(condition, 'type') === type);
  return conditions.length > 0 && conditions.every((condition) => textAt(condition, 'status') !== 'True');
}

function stateOfService({ entries, language, world }: Subject, service: Service, { caller, rules }: Wiring): State {
  const words = trafficWords[language];
  if (service.spec.type === 'ExternalName') return good('');
  const { namespace, name } = service.metadata;
  const count = endpointsOf(world, `service/${namespace}/${name}`).filter(({ isReady }) => isReady).length;
  const node = caller?.node ?? '';
  // With the entry `rules`, kube-proxy is drawn and says it.
  if (rules === 'stale' && !hasEntry(entries, 'rules')) return broken(words.on(words.oldRules, node));
  if (count === 0) {
    // The pods say why they are not Ready.
    const isExplained = podsPickedBy(world, service).length > 0;
    return (isNew(world, service) ? working : isExplained ? warning : broken)(words.endpoints(0));
  }
  if (rules === 'localOnly') return warning(words.on(words.endpoints(0), node));
  const isComing = isNew(world, service) && followsApi(world, node);
  if (rules === 'missing' && !isComing) return broken(words.on(words.noRule, node));
  return caller && callsOldAddress(world, caller) ? broken(words.otherAddress) : good(words.endpoints(count));
}

/** A Service that is created again gets a new address, which a caller without DNS does not learn. */
function callsOldAddress(world: World, { loss, requests }: Caller): boolean {
  const way = requests.at(-1);
  if (!way || !loss || way.name || way.route || !hasFailed(way)) return false;
  return !world.kernel.state.hostByIp.has(way.ip) && !serviceAt(world, way.ip, String(way.port));
}

function detailsOfService(service: Service): Detail[] {
  const { clusterIP = '', externalName, ports = [], selector = {} } = service.spec;
  const [first] = ports;
  const at = (ip: string) => (first && ports.length === 1 ? joinHostPort(ip, first.port) : ip);
  const address = (value: string, word?: string): Detail => ({ kind: 'address', name: '', value, word });
  // Such a Service is only a name, and its selector has no effect.
  if (externalName !== undefined) return [address(externalName)];
  return [
    ...Object.entries(selector).map(([name, value]): Detail => ({ kind: 'selector', name, value })),
    ...(clusterIP === '' ? [] : [address(clusterIP === 'None' ? 'headless' : at(clusterIP))]),
    ...textsAt(service, 'status.loadBalancer.ingress.ip').map((ip) => address(at(ip), 'EXTERNAL-IP')),
    ...textsAt(service, 'spec.ports.nodePort').map((port) => address(`:${port}`, 'NodePort')),
  ];
}

/** @returns why no proxy follows the rules of a route */
export function whyUnserved(world: World, route: KubeObject, words: TrafficWords): string | undefined {
  if (route.kind === 'HTTPRoute') {
    const isAccepted =
      valuesAt(route, 'status.parents').length > 0 && !failedIn(route, 'status.parents.conditions', 'Accepted');
    if (isAccepted) return undefined;
    return refusersOf(route).length > 0 ? words.notAllowed : words.not('Accepted');
  }
  if (route.kind !== 'Ingress' || valuesAt(route, 'status.loadBalancer.ingress').length > 0) return undefined;
  const wanted = textAt(route, 'spec.ingressClassName');
  const classes = objectsOf(world.kernel.state, 'ingressclasses');
  return classes.some(({ metadata }) => wanted === '' || metadata.name === wanted)
    ? undefined
    : words.without(`IngressClass ${wanted}`.trim());
}

/** @returns why a rule leads nowhere */
export function faultOfRule(world: World, rule: RouteRule, words: TrafficWords): string | undefined {
  const service = serviceNamed(world, rule.service);
  if (!service) return words.noService;
  const hasPort = service.spec.ports?.some(({ name, port }) => [name, String(port)].includes(rule.port));
  return hasPort || service.spec.type === 'ExternalName' ? undefined : words.noPort(rule.port);
}

function stateOfRoute({ language, world }: Subject, route: KubeObject): State {
  const words = trafficWords[language];
  const isUnresolved = failedIn(route, 'status.parents.conditions', 'ResolvedRefs');
  const fault =
    whyUnserved(world, route, words) ??
    rulesOf(route).flatMap((rule) => faultOfRule(world, rule, words) ?? [])[0] ??
    (isUnresolved ? words.not('ResolvedRefs') : undefined);
  const isComing = isNew(world, route) && refusersOf(route).length === 0;
  return fault === undefined ? good('') : (isComing ? working : warning)(fault);
}

function wasServedBy(world: World, request: Way | undefined, service: string): boolean {
  return request !== undefined && endpointsOf(world, service).some(({ ip }) => ip === destinationOf(request));
}

/** Among several rules, the one that a visitor's last request has matched is well. */
function detailsOfRoute({ language, world }: Subject, route: KubeObject, callers: readonly Caller[]): Detail[] {
  const all = rulesOf(route);
  const matches = (rule: RouteRule, { requests, visitor, way }: Caller) =>
    visitor.health === 'good' &&
    requests.at(-1)?.route?.path === rule.path &&
    ['', partsOfUrl(visitor.request).host].includes(rule.host) &&
    way.includes(targetOf(route)) &&
    // Among the Services that share a rule, only the pod that has answered tells which one was taken.
    (rule.share < 1 ? wasServedBy(world, requests.at(-1), rule.service) : way.includes(rule.service));
  const rules = all.map((rule): Detail => {
    // A prefix ends in `*`, as in `kubectl create ingress`.
    const address = neutraliseLine(`${rule.host}${rule.path}${rule.isExact ? '' : '*'}`);
    const name = rule.isExact ? trafficWords[language].exactly(address) : address;
    const fault = faultOfRule(world, rule, trafficWords[language]);
    const word = fault ?? (rule.share < 1 ? `${Math.round(rule.share * 100)}%` : undefined);
    const isTaken = all.length > 1 && callers.some((caller) => matches(rule, caller));
    const health = fault ? 'broken' : isTaken ? 'good' : undefined;
    return { kind: 'rule', name, value: shortName(rule.service), word, health };
  });
  const addresses = [...textsAt(route, 'status.loadBalancer.ingress.ip'), ...textsAt(route, 'status.addresses.value')];
  return [
    ...rules.slice(0, mostRules),
    ...(route.kind === 'Gateway' ? remarksOnGateway(world, route, trafficWords[language]) : []),
    ...addresses.slice(0, 1).map((value): Detail => ({ kind: 'address', name: '', value })),
  ];
}
