/**
 * The configuration that the controller derives from Ingresses, Services and Secrets: a server for each host, with locations for its paths.
 * @source internal/ingress/controller/controller.go getBackendServers
 */

import type {
  ConfigMap,
  EndpointSlice,
  Ingress,
  IngressBackend,
  KubeObject,
  Secret,
  Service,
  StringMap,
} from '../../k8s/api/types.ts';
import { type Caches, indexed } from '../../k8s/client/informer.ts';
import { nameProblem, parseCertificates } from '../../lib/certificates/certificate.ts';
import { portOf, readyAddresses } from '../shared/service-endpoints.ts';
import { type KeyPair, keyPairOf } from '../shared/tls-secret.ts';
import { type Canary, listOf, PREFIX, type Rules, rangesProblem, rulesOf } from './annotations.ts';
import { type Authentication, authenticationOf } from './authentication.ts';

export type Watched = {
  ingresses: Ingress;
  classes: KubeObject;
  services: Service;
  slices: EndpointSlice;
  secrets: Secret;
  configMaps: ConfigMap;
};

export interface Upstream {
  /** `namespace-service-port`, as in the access log. */
  readonly name: string;
  readonly service: string;
  readonly addresses: readonly string[];
}

export interface Location {
  readonly path: string;
  readonly type: 'Exact' | 'Prefix' | 'ImplementationSpecific';
  /** Absent: the controller's own backend, which answers 404. */
  readonly upstream: Upstream | undefined;
  readonly canary: { readonly upstream: Upstream; readonly when: Canary } | undefined;
  readonly rules: Rules;
  readonly authentication?: Authentication | undefined;
  /** Answers when the upstream has no pods, if the Ingress names it, and for `custom-http-errors`. */
  readonly errorBackend?: Upstream | undefined;
  /** From ConfigMaps: for the backend, and for the client. */
  readonly requestHeaders?: StringMap;
  readonly responseHeaders?: StringMap;
  /** `namespace/name` of the Ingress. */
  readonly ingress: string;
}

export interface Server {
  /** `_` for requests to all other hosts. */
  readonly host: string;
  /** Further names of the host. */
  readonly aliases: readonly string[];
  /** `from-to-www-redirect`: the name with or without `www.`, which is redirected to the host. */
  readonly twin: string | undefined;
  /** Longer paths first. */
  readonly locations: readonly Location[];
  /** If one location needs a regular expression, all paths of the host are regular expressions. */
  readonly usesRegex: boolean;
  /** Whether an Ingress lists the host under `tls`; without a usable certificate, it gets the default one. */
  readonly hasTls: boolean;
  readonly certificate: KeyPair | undefined;
}

export interface Configuration {
  readonly servers: readonly Server[];
  /** Log lines: source and message. */
  readonly warnings: readonly (readonly [source: string, message: string])[];
}

export const DEFAULT_HOST = '_';

type Warn = (source: string, message: string) => void;

/**
 * @param ingresses       those of this controller
 * @param defaultBackend  `namespace/name` of the Service for all other requests, or nothing
 */
export function configure(
  caches: Caches<Watched>,
  ingresses: readonly Ingress[],
  settings: StringMap,
  defaultBackend: string,
): Configuration {
  const warnings = new Map<string, readonly [string, string]>();
  const warn: Warn = (source, message) => warnings.set(message, [source, message]);
  const sorted = ingresses.toSorted((a, b) => (ageOf(a) < ageOf(b) ? -1 : 1));
  const [namespace = '', name] = defaultBackend.split('/');
  const fallback = name && upstreamOf(caches, namespace, { service: { name } }, warn);
  const standard = rulesOf({ metadata: {}, spec: {} } as Ingress, settings);
  const hosts = new Map<string, Location[]>([[DEFAULT_HOST, []]]);
  const canaries: [host: string, location: Location][] = [];
  const headersIn = (key = '') => caches.configMaps.objects.get(key)?.data;
  for (const ingress of sorted) {
    const rules = rulesOf(ingress, settings);
    const annotation = (name: string) => ingress.metadata.annotations?.[PREFIX + name];
    const custom = annotation('custom-headers');
    const refusal =
      rangesProblem(ingress) ??
      (custom === undefined ? undefined : headersProblem(custom, headersIn(custom), settings));
    const authentication: Authentication | undefined =
      refusal === undefined ? authenticationOf(ingress, caches.secrets.objects) : { k: 'denied', error: refusal };
    const standIn = annotation('default-backend');
    const ownBackend =
      standIn === undefined
        ? undefined
        : upstreamOf(caches, ingress.metadata.namespace ?? '', { service: { name: standIn } }, warn);
    const shared = {
      authentication,
      errorBackend: ownBackend ?? (fallback || undefined),
      requestHeaders: { ...headersIn(settings['proxy-set-headers']) },
      responseHeaders: { ...headersIn(settings['add-headers']), ...(refusal === undefined && headersIn(custom)) },
    };
    if (authentication?.k === 'denied')
      warn('annotations.go:215', `error reading Ingress annotation: ${authentication.error}`);
    const own = rules.canary === undefined ? hosts : undefined;
    for (const [host, location] of locationsOf(caches, ingress, rules, warn)) {
      if (own === undefined) canaries.push([host, location]);
      else {
        const upstream =
          location.upstream?.addresses.length === 0 ? (ownBackend ?? location.upstream) : location.upstream;
        addLocation(own, host, { ...location, ...shared, upstream });
      }
    }
  }
  const servers = [...hosts].map(([host, locations]) => {
    const all = locations.some(({ path }) => path === '/')
      ? locations
      : [...locations, root(fallback || undefined, standard, locations[0]?.ingress ?? '')];
    const annotated = (name: string) =>
      sorted.flatMap(({ metadata, spec }) =>
        spec.rules?.some((rule) => rule.host === host) ? listOf(metadata.annotations?.[PREFIX + name]) : [],
      );
    const twin = host.startsWith('www.') ? host.slice(4) : `www.${host}`;
    const ownCanaries = canaries.filter(([other]) => other === host).map(([, location]) => location);
    return {
      host,
      aliases: annotated('server-alias'),
      twin: annotated('from-to-www-redirect').includes('true') && !hosts.has(twin) ? twin : undefined,
      locations: all.map((location) => withCanary(location, ownCanaries)).sort(longestFirst),
      usesRegex: locations.some(needsRegex),
      hasTls: sorted.some(({ spec }) => spec.tls?.some(({ hosts: names }) => names?.includes(host))),
      certificate: certificateOf(caches, host, sorted, warn),
    };
  });
  return { servers, warnings: [...warnings.values()] };
}

/** Why `custom-headers` cannot be used. @source internal/ingress/annotations/customheaders/main.go */
function headersProblem(configMap: string, headers: StringMap | undefined, settings: StringMap): string | undefined {
  if (headers === undefined) return `unable to find configMap "${configMap}"`;
  const allowed = listOf(settings['global-allowed-response-headers']);
  const other = Object.keys(headers).find((name) => !allowed.includes(name));
  return (
    other &&
    `header ${other} is not allowed, defined allowed headers inside global-allowed-response-headers [${allowed.join(' ')}]`
  );
}

function ageOf({ metadata }: Ingress): string {
  return `${metadata.creationTimestamp ?? '9'} ${metadata.namespace}/${metadata.name}`;
}

function root(upstream: Upstream | undefined, rules: Rules, ingress: string): Location {
  return { path: '/', type: 'Prefix', upstream, canary: undefined, rules, ingress };
}

export function needsRegex({ path, rules }: Location): boolean {
  return rules.usesRegex || (rules.rewriteTarget !== '' && rules.rewriteTarget !== path);
}

const longestFirst = (a: Location, b: Location) => b.path.length - a.path.length || (a.path < b.path ? 1 : -1);

/** The oldest Ingress wins a path. */
function addLocation(hosts: Map<string, Location[]>, host: string, location: Location): void {
  const known = hosts.get(host) ?? [];
  hosts.set(host, known);
  if (!known.some(({ path, type }) => path === location.path && type === location.type)) known.push(location);
}

function* locationsOf(
  caches: Caches<Watched>,
  { metadata, spec }: Ingress,
  rules: Rules,
  warn: Warn,
): Generator<[host: string, location: Location]> {
  const { namespace = '', name } = metadata;
  const ingress = `${namespace}/${name}`;
  const upstream = (backend: IngressBackend) => upstreamOf(caches, namespace, backend, warn);
  for (const { host, http } of spec.rules ?? [])
    for (const { path, pathType, backend } of http?.paths ?? []) {
      const type = (pathType ?? 'ImplementationSpecific') as Location['type'];
      const location = { path: path || '/', type, upstream: upstream(backend), canary: undefined, rules, ingress };
      yield [host || DEFAULT_HOST, location];
    }
  if (spec.defaultBackend === undefined) return;
  const location = root(upstream(spec.defaultBackend), rules, ingress);
  const hosts = (spec.rules ?? []).map(({ host }) => host || DEFAULT_HOST);
  for (const host of hosts.length === 0 ? [DEFAULT_HOST] : hosts) yield [host, location];
}

/** A canary replaces no location: it takes a part of the requests for the same host and path. */
function withCanary(location: Location, canaries: readonly Location[]): Location {
  const found = canaries.find(
    ({ path, type, upstream }) => path === location.path && type === location.type && upstream !== undefined,
  );
  const when = found?.rules.canary;
  if (found?.upstream === undefined || when === undefined) return location;
  return { ...location, canary: { upstream: found.upstream, when } };
}

function upstreamOf(
  { services, slices }: Caches<Watched>,
  namespace: string,
  { service: wanted }: IngressBackend,
  warn: Warn,
): Upstream | undefined {
  if (wanted === undefined || wanted === null) return undefined;
  const key = `${namespace}/${wanted.name}`;
  const service = services.objects.get(key);
  const port = String(wanted.port?.name ?? wanted.port?.number ?? service?.spec.ports?.[0]?.port ?? 80);
  const names = { name: `${namespace}-${wanted.name}-${port}`, service: wanted.name };
  if (service === undefined) {
    warn(
      'controller.go:1135',
      `Error obtaining Endpoints for Service "${key}": no object matching key "${key}" in local store`,
    );
    return { ...names, addresses: [] };
  }
  if (service.spec.type === 'ExternalName') return { ...names, addresses: [`${service.spec.externalName}:${port}`] };
  const found = portOf(service, port);
  const addresses = found && readyAddresses(found, indexed(slices, 'byService', key));
  if (addresses?.length === 0) warn('controller.go:1241', `Service "${key}" does not have any active Endpoint.`);
  return { ...names, addresses: addresses ?? [] };
}

function certificateOf(
  { secrets }: Caches<Watched>,
  host: string,
  ingresses: readonly Ingress[],
  warn: Warn,
): KeyPair | undefined {
  for (const { metadata, spec } of ingresses) {
    const { secretName } = spec.tls?.find(({ hosts }) => hosts?.includes(host)) ?? {};
    if (secretName === undefined || secretName === '') continue;
    const key = `${metadata.namespace}/${secretName}`;
    const pair = keyPairOf(secrets.objects.get(key));
    if (pair === undefined) {
      const why = `local SSL certificate ${key} was not found`;
      warn('controller.go:1468', `Error getting SSL certificate "${key}": ${why}. Using default certificate`);
      continue;
    }
    const [leaf] = parseCertificates(pair.certificate);
    const problem = leaf && nameProblem(leaf, host);
    if (problem === undefined) return pair;
    warn('controller.go:1482', `Unexpected error validating SSL certificate "${key}" for server "${host}": ${problem}`);
    warn('controller.go:1483', 'Validating certificate against DNS names. This will be deprecated in a future version');
    if (leaf?.sans.length === 0 && nameProblem({ ...leaf, sans: [leaf.subject.cn] }, host) === undefined) return pair;
    warn('controller.go:1489', 'Using default certificate');
  }
  return undefined;
}
