/** Routers from IngressRoutes, Middlewares and TraefikServices. @source pkg/provider/kubernetes/crd, pkg/server/router/router.go */

import type { EndpointSlice, KubeObject, Secret, Service } from '../../k8s/api/types.ts';
import { type Caches, indexed } from '../../k8s/client/informer.ts';
import { shaHash } from '../../lib/apache-password.ts';
import { decodeBase64 } from '../../lib/base64.ts';
import { sha256Hex } from '../../lib/certificates/certificate.ts';
import { goRegexProblem } from '../../lib/regex/go-regex.ts';
import { readyAddresses } from '../shared/service-endpoints.ts';
import type { Middleware } from './middlewares.ts';
import type { Options } from './options.ts';
import type { Backend, Router } from './routers.ts';
import { parseRule } from './rules.ts';
import type { Settings } from './settings.ts';
import { type CookieSettings, stickyCookie } from './sticky.ts';
import { firstRefused, unsimulatedFields, unsimulatedScheme } from './unsimulated.ts';

export type RouteObjects = {
  services: Service;
  slices: EndpointSlice;
  secrets: Secret;
  ingressRoutes: IngressRoute;
  middlewares: KubeObject;
  traefikServices: KubeObject;
};
type RouteCaches = Caches<RouteObjects>;

interface Reference {
  readonly name: string;
  readonly namespace?: string;
}

interface ServiceReference extends Reference {
  readonly kind?: string;
  readonly port?: number | string;
  readonly weight?: number;
  readonly scheme?: string;
  readonly sticky?: { readonly cookie?: CookieSettings };
  readonly middlewares?: readonly Reference[];
}

/** What Ingresses and HTTPRoutes can use of Traefik's own resources. Each returns an error message if it does not work. */
export interface OwnResources {
  /** @param names  such as `default-auth@kubernetescrd` */
  middlewares(names: readonly string[]): readonly Middleware[] | string;
  /** The backends of a TraefikService. */
  backends(namespace: string, name: string, weight: number): readonly Backend[] | string;
}

/** @param fail  gets a line for the log about each Middleware that does not work */
export function ownResources(caches: RouteCaches, options: Options, fail: (line: string) => void): OwnResources {
  const known = readMiddlewares(caches, options, fail);
  const own: OwnResources = {
    middlewares: (names) => chained(names, known),
    backends(namespace, name, weight) {
      try {
        return backendsOf(caches, options, own, namespace, { kind: 'TraefikService', name, weight });
      } catch (error) {
        if (!(error instanceof RouteError)) throw error;
        return error.message;
      }
    },
  };
  return own;
}

export interface IngressRoute extends KubeObject {
  readonly spec: {
    readonly entryPoints?: readonly string[];
    readonly ingressClassName?: string;
    readonly parentRefs?: readonly Reference[];
    readonly routes: readonly {
      readonly match: string;
      readonly priority?: number;
      readonly services?: readonly ServiceReference[];
      readonly middlewares?: readonly Reference[];
    }[];
    readonly tls?: { readonly secretName?: string };
  };
}

/** An error that keeps a route from becoming a router. */
class RouteError extends Error {}

/** Deeper chains of Middlewares or TraefikServices are taken for loops. */
const MAX_DEPTH = 10;
const PROVIDER = '@kubernetescrd';
/** Entry point of the dashboard, which only routes that name it use. */
const INTERNAL = 'traefik';

/** @param fail  gets a line for the log about each object that does not work */
export function routeRouters(
  caches: RouteCaches,
  options: Options,
  own: OwnResources,
  fail: (line: string) => void,
): Router[] {
  return ownRoutes(caches, options).flatMap((route) => {
    const { name, namespace = '' } = route.metadata;
    const { entryPoints = [], routes, tls, parentRefs } = route.spec;
    const points = options.entryPoints.filter((point) =>
      entryPoints.length === 0 ? point.name !== INTERNAL : entryPoints.includes(point.name),
    );
    const where = `ingress=${name} namespace=${namespace} providerName=kubernetescrd`;
    for (const missing of entryPoints.filter((each) => !options.entryPoints.some((point) => point.name === each)))
      fail(`ERR EntryPoint doesn't exist entryPointName=${missing} ${where}`);
    return routes.flatMap(({ services = [], ...entry }) => {
      const { match, priority, middlewares: wanted = [] } = entry;
      const id = `${namespace}-${name}-${sha256Hex(match).slice(0, 20)}${PROVIDER}`;
      try {
        const backends = services.flatMap((each) => backendsOf(caches, options, own, namespace, each));
        const foreign = wanted.find((each) => isForeign(options, namespace, each));
        if (foreign !== undefined) throw new RouteError(foreignReference(foreign));
        const found = own.middlewares(wanted.map((each) => middlewareName(namespace, each)));
        const rule = parseRule(match);
        const problem =
          typeof found === 'string'
            ? found
            : typeof rule === 'string'
              ? `error while parsing rule ${match}: ${rule}`
              : '';
        return points.map((point): Router => {
          if (problem !== '')
            fail(`ERR error=${JSON.stringify(problem)} entryPointName=${point.name} routerName=${id}`);
          return {
            name: id,
            source: `ingressroute/${namespace}/${name}`,
            provider: 'kubernetescrd',
            entryPoint: point.name,
            isTls: tls !== undefined || point.isTls,
            hosts: [],
            path: { type: 'PathPrefix', value: '/' },
            headers: [],
            query: [],
            filters: [],
            middlewares: typeof found === 'string' ? [] : found,
            problem,
            priority: priority || match.length,
            backends,
            lacks: firstRefused(unsimulatedFields('IngressRoute', { tls, parentRefs, routes: [entry] })),
            own: {
              text: match,
              rule: typeof rule === 'string' ? undefined : rule,
              isInternal: services.some((each) => each.name.endsWith('@internal')),
            },
          };
        });
      } catch (error) {
        if (!(error instanceof RouteError)) throw error;
        fail(`ERR error=${JSON.stringify(error.message)} ${where}`);
        return [];
      }
    });
  });
}

/** IngressRoutes of this Traefik's class. */
export function ownRoutes(
  { ingressRoutes }: RouteCaches,
  { routeClass, servesRoutes }: Options,
): readonly IngressRoute[] {
  if (!servesRoutes) return [];
  return [...ingressRoutes.objects.values()].filter(({ spec, metadata }) => {
    const name = spec.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class'] ?? '';
    return name === routeClass || (routeClass === '' && name === 'traefik');
  });
}

function backendsOf(
  caches: RouteCaches,
  options: Options,
  own: OwnResources,
  parent: string,
  reference: ServiceReference,
  depth = 0,
): readonly Backend[] {
  const { kind = 'Service', name, namespace = parent, port, weight = 1, sticky, middlewares: wanted = [] } = reference;
  if (name.endsWith('@internal')) return [];
  if (namespace !== parent && !options.crossesNamespaces)
    throw new RouteError(`service ${namespace}/${name} not in the parent resource namespace ${parent}`);
  const key = `${namespace}/${name}`;
  if (kind === 'TraefikService') {
    const { weighted, ...others } = (caches.traefikServices.objects.get(key)?.['spec'] ?? {}) as {
      readonly weighted?: Pick<ServiceReference, 'sticky'> & { readonly services?: readonly ServiceReference[] };
    };
    const id = `${namespace}-${name}${PROVIDER}`;
    const [other] = Object.keys(others);
    if (other !== undefined) return [{ name: id, weight, addresses: [], isBroken: false, lacks: `Traefik's ${other}` }];
    if (weighted === undefined) throw new RouteError(`the service "${id}" does not exist`);
    if (depth > MAX_DEPTH) throw new RouteError(`recursion detected in ${id}`);
    const members = (weighted.services ?? []).flatMap((each) =>
      backendsOf(caches, options, own, namespace, each, depth + 1),
    );
    const total = members.reduce((sum, member) => sum + member.weight, 0) || 1;
    const stickyChoice = stickyCookie(weighted.sticky?.cookie, id);
    return members.map((member) => ({
      ...member,
      weight: (weight * member.weight) / total,
      ...(stickyChoice && { stickyChoice }),
    }));
  }
  const service = caches.services.objects.get(key);
  if (service === undefined) throw new RouteError(`kubernetes service not found: ${key}`);
  if (service.spec.type === 'ExternalName') throw new RouteError(`externalName services not allowed: ${key}`);
  if (!port) throw new RouteError('ingressRoute service port not defined');
  const found = service.spec.ports?.find((each) => (typeof port === 'number' ? each.port : each.name) === port);
  if (found === undefined) throw new RouteError(`service port not found: ${port}`);
  const addresses = readyAddresses(found, indexed(caches.slices, 'byService', key));
  if (addresses.length === 0 && !options.allowsEmptyServices) throw new RouteError(`no servers found for ${key}`);
  const middlewares = own.middlewares(wanted.map((each) => middlewareName(parent, each)));
  if (typeof middlewares === 'string') throw new RouteError(middlewares);
  const id = `${namespace}-${name}-${port}`;
  const lacks =
    unsimulatedScheme(found, reference.scheme) ??
    firstRefused(unsimulatedFields('IngressRoute', reference, 'routes.services'));
  return [
    { name: id, weight, addresses, isBroken: false, sticky: stickyCookie(sticky?.cookie, id), middlewares, lacks },
  ];
}

function isForeign({ crossesNamespaces }: Options, parent: string, { namespace = parent }: Reference): boolean {
  return namespace !== parent && !crossesNamespaces;
}

const foreignReference = ({ name }: Reference): string =>
  `invalid reference to middleware ${name}: allowCrossNamespace is disabled, cross-namespace are disallowed`;

export function middlewareName(parent: string, { name, namespace = parent }: Reference): string {
  return name.includes('@') ? name : `${namespace}-${name}${PROVIDER}`;
}

type MiddlewaresByName = ReadonlyMap<string, Middleware>;

/** Middlewares by name. A chain keeps the names of its members. */
function readMiddlewares(
  { middlewares, secrets }: RouteCaches,
  options: Options,
  fail: (line: string) => void,
): MiddlewaresByName {
  const known = new Map<string, Middleware>();
  for (const { metadata, spec } of middlewares.objects.values()) {
    const { name, namespace = '' } = metadata;
    const id = `${namespace}-${name}`;
    const [type = '', settings = {}] = Object.entries((spec ?? {}) as Readonly<Record<string, Settings>>)[0] ?? [];
    const users = type === 'basicAuth' ? usersOf(secrets.objects, namespace, settings) : [];
    if (typeof users === 'string') {
      const error = JSON.stringify(users);
      fail(
        `ERR Error while reading basic auth middleware error=${error} middlewareName=${id} providerName=kubernetescrd`,
      );
      continue;
    }
    const members = ((type === 'chain' && settings['middlewares']) || []) as readonly Reference[];
    const foreign = members.find((each) => isForeign(options, namespace, each));
    if (foreign !== undefined) {
      const error = JSON.stringify(foreignReference(foreign));
      fail(`ERR Error while reading chain middleware error=${error} middlewareName=${id} providerName=kubernetescrd`);
      continue;
    }
    known.set(`${id}${PROVIDER}`, {
      name: `${id}${PROVIDER}`,
      type: type === 'ipWhiteList' ? 'ipAllowList' : type,
      settings: type === 'chain' ? { names: members.map((each) => middlewareName(namespace, each)) } : settings,
      ...(type === 'basicAuth' && { users }),
    });
  }
  return known;
}

/** @returns lines `user:hash`, or an error message */
function usersOf(
  secrets: ReadonlyMap<string, Secret>,
  namespace: string,
  { secret: name }: Settings,
): readonly string[] | string {
  const quotedName = `'${namespace}/${name}'`;
  const secret = secrets.get(`${namespace}/${name}`);
  if (name === undefined) return 'auth secret must be set';
  if (secret === undefined) return `secret ${quotedName} not found`;
  const data = Object.entries(secret.data ?? {});
  const problem = 'failed to load basic auth credentials';
  if (secret.type === 'kubernetes.io/basic-auth') {
    const { username, password } = Object.fromEntries(data);
    if (!username || !password) return `${problem}: secret ${quotedName} must contain both username and password keys`;
    return [`${decodeBase64(username)}:${shaHash(decodeBase64(password) ?? '')}`];
  }
  if (data.length !== 1)
    return `${problem}: found ${data.length} elements for secret ${quotedName}, must be single element exactly`;
  const lines = (decodeBase64(data[0]?.[1] ?? '') ?? '').split('\n').filter((line) => line !== '');
  return lines.length === 0 ? `${problem}: secret ${quotedName} does not contain any credentials` : lines;
}

/** The middlewares, with the members of chains in their place. @returns an error message if one does not work */
function chained(names: readonly string[], known: MiddlewaresByName, depth = 0): readonly Middleware[] | string {
  const all: Middleware[] = [];
  for (const name of names) {
    const middleware = known.get(name);
    if (middleware === undefined) return `middleware "${name}" does not exist`;
    const { type, settings } = middleware;
    if (type === '')
      return `invalid middleware "${name}" configuration: invalid middleware type or middleware does not exist`;
    const { regex } = settings;
    for (const pattern of Array.isArray(regex) ? regex : [regex ?? '']) {
      const problem = goRegexProblem(String(pattern));
      if (problem !== undefined) return `error compiling regular expression ${pattern}: ${problem}`;
    }
    if (type !== 'chain') {
      all.push(middleware);
      continue;
    }
    if (depth > MAX_DEPTH) return `recursion detected in ${name}`;
    const members = chained(settings['names'] as readonly string[], known, depth + 1);
    if (typeof members === 'string') return members;
    all.push(...members);
  }
  return all;
}
