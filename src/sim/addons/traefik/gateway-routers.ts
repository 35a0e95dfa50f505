/**
 * Routers from HTTPRoutes, and the status of all objects of the Gateway API that belong to Traefik.
 * @source pkg/provider/kubernetes/gateway
 */
import { matchesSelector, selectorOf } from '../../k8s/api/selector.ts';
import type { EndpointSlice, KubeObject, Secret, Service } from '../../k8s/api/types.ts';
import { type Caches, indexed } from '../../k8s/client/informer.ts';
import { quoteRegex } from '../../lib/regex/quote.ts';
import { readyAddresses } from '../shared/service-endpoints.ts';
import { type KeyPair, keyPairOf } from '../shared/tls-secret.ts';
import {
  type BackendReference,
  condition,
  GATEWAY_GROUP,
  type Gateway,
  type HttpRoute,
  type Listener,
  type NewCondition,
  type ParentReference,
  type Reference,
  type ReferenceGrant,
} from './gateway-api.ts';
import type { Middleware } from './middlewares.ts';
import type { EntryPoint } from './options.ts';
import { middlewareName, type OwnResources } from './route-routers.ts';
import { type Backend, type Filter, matchesHost, type Router } from './routers.ts';
import type { Settings } from './settings.ts';
import { unsimulatedScheme } from './unsimulated.ts';

export type GatewayObjects = {
  services: Service;
  slices: EndpointSlice;
  secrets: Secret;
  namespaces: KubeObject;
  gatewayClasses: KubeObject;
  gateways: Gateway;
  routes: HttpRoute;
  grants: ReferenceGrant;
};
type GatewayCaches = Caches<GatewayObjects>;

export interface GatewayStatus {
  readonly object: KubeObject;
  readonly status: object;
}

const CONTROLLER = 'traefik.io/gateway-controller';
const KINDS = ['HTTPRoute', 'GRPCRoute'].map((kind) => ({ group: GATEWAY_GROUP, kind }));

interface OpenListener {
  readonly listener: Listener;
  readonly gateway: Gateway;
  readonly entryPoint: string;
  /** Empty if it works. */
  readonly problems: readonly NewCondition[];
  attached: number;
}

export interface GatewayResult {
  readonly routers: readonly Router[];
  readonly statuses: readonly GatewayStatus[];
  readonly certificates: readonly KeyPair[];
}

/** What routes refer to, and where their errors go. */
interface Sources {
  readonly caches: GatewayCaches;
  readonly own: OwnResources;
  fail(line: string): void;
}

export function gatewayRouters(
  sources: Sources,
  entryPoints: readonly EntryPoint[],
  addresses: readonly object[],
): GatewayResult {
  const { caches } = sources;
  const classes = [...caches.gatewayClasses.objects.values()].filter(
    ({ spec }) => (spec as { readonly controllerName: string }).controllerName === CONTROLLER,
  );
  const names = new Set(classes.map(({ metadata }) => metadata.name));
  const gateways = [...caches.gateways.objects.values()].filter(({ spec }) => names.has(spec.gatewayClassName));
  const listeners = gateways.flatMap((gateway) =>
    gateway.spec.listeners.map((listener) => openListener(caches, entryPoints, gateway, listener)),
  );
  const routers: Router[] = [];
  const statuses: GatewayStatus[] = classes.map((object) => ({
    object,
    status: { conditions: [condition('Accepted', true, 'Handled', 'Handled by Traefik controller')] },
  }));
  for (const route of caches.routes.objects.values()) {
    const parents = (route.spec.parentRefs ?? []).flatMap((parent) => {
      const own = listeners.filter(({ gateway }) => isParent(gateway, parent, route));
      return own.length === 0 ? [] : [attach(sources, route, parent, own, routers)];
    });
    if (parents.length > 0) statuses.push({ object: route, status: { parents } });
  }
  for (const gateway of gateways) {
    const own = listeners.filter((each) => each.gateway === gateway);
    statuses.push({ object: gateway, status: gatewayStatus(own, addresses) });
  }
  const certificates = listeners.flatMap(({ listener, gateway, problems }) =>
    problems.length > 0
      ? []
      : (listener.tls?.certificateRefs ?? []).flatMap((reference) => keyPair(caches, gateway, reference) ?? []),
  );
  return { routers, statuses, certificates };
}

function openListener(
  caches: GatewayCaches,
  entryPoints: readonly EntryPoint[],
  gateway: Gateway,
  listener: Listener,
): OpenListener {
  const { port, protocol, tls } = listener;
  const entryPoint = entryPoints.find((point) => point.port === port && !(protocol === 'HTTP' && point.isTls))?.name;
  const made = (...problems: NewCondition[]) => ({
    listener,
    gateway,
    entryPoint: entryPoint ?? '',
    problems,
    attached: 0,
  });
  if (entryPoint === undefined) {
    const why = `no matching entryPoint for port ${port} and protocol "${protocol}"`;
    return made(condition('Accepted', false, 'PortUnavailable', `Cannot find entryPoint for Gateway: ${why}`));
  }
  if (protocol === 'HTTP') return made();
  if (protocol !== 'HTTPS')
    return made(condition('Accepted', false, 'UnsupportedProtocol', `not simulated: protocol ${protocol}`));
  const references = tls?.certificateRefs ?? [];
  if (references.length === 0)
    return made(
      condition('ResolvedRefs', false, 'InvalidCertificateRef', 'One TLS CertificateRef is required in Terminate mode'),
    );
  const problems = references.flatMap((reference) => {
    const namespace = reference.namespace ?? gateway.metadata.namespace ?? '';
    const target = `${namespace}/${reference.name}`;
    if (!isGranted(caches, 'Gateway', gateway, { ...reference, namespace, kind: 'Secret' }))
      return [
        condition(
          'ResolvedRefs',
          false,
          'RefNotPermitted',
          `Cannot reference CertificateRef ${target}: missing ReferenceGrant`,
        ),
      ];
    if (keyPair(caches, gateway, reference) !== undefined) return [];
    const error = caches.secrets.objects.has(target)
      ? 'validating certificate'
      : `getting secret: secret "${reference.name}" not found`;
    return [
      condition('ResolvedRefs', false, 'InvalidCertificateRef', `Cannot load CertificateRef ${target}: ${error}`),
    ];
  });
  return problems.length === 0
    ? made()
    : made(...problems, condition('Programmed', false, 'Invalid', 'Invalid CertificateRefs'));
}

function keyPair(
  { secrets }: GatewayCaches,
  { metadata }: Gateway,
  { name, namespace }: Reference,
): KeyPair | undefined {
  return keyPairOf(secrets.objects.get(`${namespace ?? metadata.namespace}/${name}`));
}

/** References to other namespaces need a ReferenceGrant there. */
function isGranted({ grants }: GatewayCaches, fromKind: string, from: KubeObject, to: Reference): boolean {
  const { namespace } = from.metadata;
  if (to.namespace === undefined || to.namespace === namespace) return true;
  return [...grants.objects.values()].some(
    ({ metadata, spec }) =>
      metadata.namespace === to.namespace &&
      spec.from.some((each) => each.kind === fromKind && each.namespace === namespace) &&
      spec.to.some((each) => each.kind === to.kind && (each.name === undefined || each.name === to.name)),
  );
}

function isParent(
  { metadata }: Gateway,
  { name, namespace, kind = 'Gateway' }: ParentReference,
  route: HttpRoute,
): boolean {
  return kind === 'Gateway' && metadata.name === name && metadata.namespace === (namespace ?? route.metadata.namespace);
}

/** Attaches a route to the listeners of one of its parents. @returns the parent's part of its status */
function attach(
  sources: Sources,
  route: HttpRoute,
  parent: ParentReference,
  listeners: readonly OpenListener[],
  routers: Router[],
): object {
  const { caches } = sources;
  let reason = 'NoMatchingParent';
  for (const open of listeners) {
    const { listener, problems } = open;
    if (parent.sectionName !== undefined && parent.sectionName !== listener.name) continue;
    if (parent.port !== undefined && parent.port !== listener.port) continue;
    const hosts = commonHosts(listener.hostname, route.spec.hostnames ?? []);
    if (!allows(caches, open, route)) reason = reason === 'Accepted' ? reason : 'NotAllowedByListeners';
    else if (hosts === undefined) reason = reason === 'Accepted' ? reason : 'NoMatchingListenerHostname';
    else {
      open.attached++;
      if (problems.length > 0) continue;
      reason = 'Accepted';
      routers.push(...routersOf(sources, route, open, hosts));
    }
  }
  const problem = (route.spec.rules ?? [])
    .flatMap(({ backendRefs = [] }) => backendRefs)
    .map((reference) => backendProblem(caches, route, reference))
    .find((found) => found !== undefined);
  const conditions = [
    condition('Accepted', reason === 'Accepted', reason),
    problem ?? condition('ResolvedRefs', true, 'ResolvedRefs'),
  ];
  return { parentRef: parent, controllerName: CONTROLLER, conditions };
}

function allows({ namespaces }: GatewayCaches, { listener, gateway }: OpenListener, { metadata }: HttpRoute): boolean {
  const { kinds = [], namespaces: wanted } = listener.allowedRoutes ?? {};
  if (kinds.length > 0 && !kinds.some(({ kind }) => kind === 'HTTPRoute')) return false;
  if (wanted?.from === 'All') return true;
  if (wanted?.from !== 'Selector') return metadata.namespace === gateway.metadata.namespace;
  const labels = namespaces.objects.get(metadata.namespace ?? '')?.metadata.labels;
  return matchesSelector(selectorOf(wanted.selector), labels);
}

/** The names that listener and route have in common; undefined: none. */
function commonHosts(listener: string | undefined, route: readonly string[]): readonly string[] | undefined {
  if (listener === undefined || listener === '') return route;
  if (route.length === 0) return [listener];
  const common = route.flatMap((host) => {
    if (matchesHost(listener, host)) return [host];
    return matchesHost(host, listener) ? [listener] : [];
  });
  return common.length === 0 ? undefined : common;
}

function routersOf(
  sources: Sources,
  route: HttpRoute,
  { listener, gateway, entryPoint }: OpenListener,
  hosts: readonly string[],
): Router[] {
  const { namespace, name } = route.metadata;
  return (route.spec.rules ?? []).flatMap(({ matches = [{}], filters = [], backendRefs = [] }, rule) => {
    const found = middlewaresOf(sources, route, filters);
    const backends =
      found === undefined ? [] : backendRefs.flatMap((reference) => backendsOf(sources, route, reference));
    const [middlewares, problem] = typeof found === 'string' ? [[], found] : [found ?? [], ''];
    if (problem !== '')
      sources.fail(
        `ERR error=${JSON.stringify(problem)} entryPointName=${entryPoint} routerName=httproute-${namespace}-${name}`,
      );
    return matches.map(({ path, method, headers = [], queryParams = [] }, index) => ({
      name: `httproute-${namespace}-${name}-gw-${gateway.metadata.namespace}-${gateway.metadata.name}-ep-${entryPoint}-${rule}-${index}@kubernetesgateway`,
      source: `httproute/${namespace}/${name}`,
      provider: 'kubernetesgateway' as const,
      entryPoint,
      isTls: listener.protocol === 'HTTPS',
      hosts,
      path: { type: path?.type ?? 'PathPrefix', value: path?.value ?? '/' },
      method,
      headers,
      query: queryParams,
      filters: found === undefined ? [] : filters,
      middlewares,
      problem,
      backends,
    }));
  });
}

/**
 * The Middlewares that filters name or stand for.
 * @returns an error message if one does not work, which disables the router; undefined for an unsupported filter, which makes it answer 500
 */
function middlewaresOf(
  { own, fail }: Sources,
  { metadata }: HttpRoute,
  filters: readonly Filter[],
): readonly Middleware[] | string | undefined {
  const all: Middleware[] = [];
  for (const [position, { type, extensionRef: named, cors }] of filters.entries()) {
    if (
      type === 'RequestMirror' ||
      type === 'ExternalAuth' ||
      (named !== undefined && !isOwnKind(named, 'Middleware'))
    ) {
      const error =
        named === undefined
          ? `unsupported filter ${type}`
          : `loading ExtensionRef filter ${type}: unsupported filter extension ref ${named.group}/${named.kind}/${named.name}`;
      fail(
        `ERR Unable to load HTTPRoute filters error="${error}" http_route=${metadata.name} namespace=${metadata.namespace}`,
      );
      return undefined;
    }
    const found = own.middlewares(named === undefined ? [] : [middlewareName(metadata.namespace ?? '', named)]);
    if (typeof found === 'string') return found;
    all.push(...found.map((middleware) => ({ ...middleware, position })));
    if (cors !== undefined) all.push({ name: 'cors', type: 'headers', settings: corsSettings(cors), position });
  }
  return all;
}

/** As in Traefik 3.8, the first release that has this filter. */
function corsSettings(cors: NonNullable<Filter['cors']>): Settings {
  const patternOf = (origin: string) => `^${origin.split('*').map(quoteRegex).join('.*')}$`;
  return {
    accessControlAllowOriginListRegex: cors.allowOrigins?.map(patternOf),
    accessControlAllowMethods: cors.allowMethods,
    accessControlAllowHeaders: cors.allowHeaders,
    accessControlExposeHeaders: cors.exposeHeaders,
    accessControlAllowCredentials: cors.allowCredentials,
    accessControlMaxAge: cors.maxAge,
  };
}

function isOwnKind({ group, kind }: Reference, wanted: string): boolean {
  return group === 'traefik.io' && kind === wanted;
}

function backendsOf(sources: Sources, route: HttpRoute, reference: BackendReference): readonly Backend[] {
  const { name, namespace = route.metadata.namespace ?? '', weight = 1, filters = [] } = reference;
  const plain = backendOf(sources.caches, route, reference);
  const members =
    isOwnKind(reference, 'TraefikService') && !plain.isBroken ? sources.own.backends(namespace, name, weight) : [plain];
  const middlewares = middlewaresOf(sources, route, filters);
  if (typeof members === 'string' || typeof middlewares !== 'object') return [{ ...plain, isBroken: true }];
  return members.map((member) => ({
    ...member,
    filters,
    middlewares: [...middlewares, ...(member.middlewares ?? [])],
  }));
}

function backendOf(caches: GatewayCaches, route: HttpRoute, reference: BackendReference): Backend {
  const key = `${reference.namespace ?? route.metadata.namespace}/${reference.name}`;
  const port = caches.services.objects.get(key)?.spec.ports?.find((each) => each.port === reference.port);
  const isBroken = backendProblem(caches, route, reference) !== undefined;
  const slices = indexed(caches.slices, 'byService', key);
  return {
    name: key,
    service: `${key.replace('/', '-')}-http-${reference.port}`,
    weight: reference.weight ?? 1,
    addresses: port === undefined ? [] : readyAddresses(port, slices),
    isBroken,
    lacks: port && unsimulatedScheme(port, port.appProtocol),
  };
}

function backendProblem(
  caches: GatewayCaches,
  route: HttpRoute,
  reference: BackendReference,
): NewCondition | undefined {
  const { name, port, kind = 'Service' } = reference;
  const namespace = reference.namespace ?? route.metadata.namespace ?? '';
  const whole = `Cannot load HTTPBackendRef core/${kind}/${namespace}/${name}`;
  if (!isGranted(caches, 'HTTPRoute', route, { ...reference, namespace, kind }))
    return condition('ResolvedRefs', false, 'RefNotPermitted', `${whole}: missing ReferenceGrant`);
  if (isOwnKind(reference, 'TraefikService')) return undefined;
  if (kind !== 'Service')
    return condition('ResolvedRefs', false, 'InvalidKind', `${whole}: unsupported HTTPBackendRef`);
  if (port === undefined) return condition('ResolvedRefs', false, 'UnsupportedProtocol', `${whole}: port is required`);
  const service = caches.services.objects.get(`${namespace}/${name}`);
  if (service?.spec.ports?.some((each) => each.port === port) === true) return undefined;
  const error =
    service === undefined ? `getting service: service "${name}" not found` : `service port ${port} not found`;
  return condition(
    'ResolvedRefs',
    false,
    'BackendNotFound',
    `Cannot load HTTPBackendRef ${namespace}/${name}: ${error}`,
  );
}

function gatewayStatus(listeners: readonly OpenListener[], addresses: readonly object[]): object {
  const isValid = listeners.every(({ problems }) => problems.length === 0);
  const scheduled = 'Gateway successfully scheduled';
  return {
    ...(addresses.length > 0 && { addresses }),
    conditions: isValid
      ? [condition('Accepted', true, 'Accepted', scheduled), condition('Programmed', true, 'Programmed', scheduled)]
      : [condition('Accepted', false, 'ListenersNotValid', 'All Listeners must be valid')],
    listeners: listeners.map(({ listener, attached, problems }) => ({
      name: listener.name,
      attachedRoutes: attached,
      supportedKinds: KINDS,
      conditions:
        problems.length > 0
          ? problems
          : ['Accepted', 'ResolvedRefs', 'Programmed'].map((type) => condition(type, true, type, 'No error found')),
    })),
  };
}
