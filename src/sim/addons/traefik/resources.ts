/**
 * Traefik's own resources and the rights to read them, as its documentation publishes them.
 * @source traefik/traefik docs/content/reference/dynamic-configuration/kubernetes-crd-{definition-v1,rbac}.yml
 */
import type { KubeObject } from '../../k8s/api/types.ts';
import { binding } from '../../k8s/manifests/objects.ts';
import { type PublishedManifest, RAW_GITHUB } from '../addon.ts';

const GROUP = 'traefik.io';
const text = { type: 'string' };
const flag = { type: 'boolean' };
const number = { type: 'integer' };
const anyObject = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const intOrString = { anyOf: [{ type: 'integer' }, { type: 'string' }], 'x-kubernetes-int-or-string': true };
const texts = { type: 'array', items: text };
const map = { type: 'object', additionalProperties: text };
const list = (items: object) => ({ type: 'array', items });
const object = (properties: object, required: readonly string[] = []) => ({
  type: 'object',
  properties,
  ...(required.length > 0 && { required }),
});

const reference = object({ name: text, namespace: text }, ['name']);
const service = object(
  {
    name: text,
    namespace: text,
    kind: { ...text, enum: ['Service', 'TraefikService'] },
    port: intOrString,
    weight: { ...number, minimum: 0 },
    scheme: text,
    strategy: text,
    passHostHeader: flag,
    nativeLB: flag,
    nodePortLB: flag,
    serversTransport: text,
    sticky: anyObject,
    healthCheck: anyObject,
    passiveHealthCheck: anyObject,
    responseForwarding: anyObject,
    middlewares: list(reference),
  },
  ['name'],
);

const INGRESS_ROUTE = object(
  {
    entryPoints: texts,
    ingressClassName: text,
    parentRefs: list(reference),
    routes: list(
      object(
        {
          kind: { ...text, enum: ['Rule'] },
          match: text,
          priority: number,
          syntax: text,
          services: list(service),
          middlewares: list(reference),
          observability: anyObject,
        },
        ['match'],
      ),
    ),
    tls: object({
      secretName: text,
      certResolver: text,
      domains: list(object({ main: text, sans: texts })),
      options: reference,
      store: reference,
    }),
  },
  ['routes'],
);

const HEADERS = object({
  ...Object.fromEntries(
    ['customRequestHeaders', 'customResponseHeaders', 'sslProxyHeaders'].map((name) => [name, map]),
  ),
  ...Object.fromEntries(
    'accessControlAllowHeaders accessControlAllowMethods accessControlAllowOriginList accessControlAllowOriginListRegex accessControlExposeHeaders allowedHosts hostsProxyHeaders'
      .split(' ')
      .map((name) => [name, texts]),
  ),
  ...Object.fromEntries(
    'accessControlAllowCredentials addVaryHeader browserXssFilter contentTypeNosniff forceSTSHeader frameDeny isDevelopment stsIncludeSubdomains stsPreload sslRedirect sslTemporaryRedirect sslForceHost'
      .split(' ')
      .map((name) => [name, flag]),
  ),
  ...Object.fromEntries(
    'contentSecurityPolicy contentSecurityPolicyReportOnly customBrowserXSSValue customFrameOptionsValue featurePolicy permissionsPolicy publicKey referrerPolicy sslHost'
      .split(' ')
      .map((name) => [name, text]),
  ),
  accessControlMaxAge: number,
  stsSeconds: number,
});

const allowList = object({ sourceRange: texts, ipStrategy: anyObject, rejectStatusCode: number });
const MIDDLEWARE = object({
  addPrefix: object({ prefix: { ...text, pattern: '^/' } }),
  basicAuth: object({ secret: text, realm: text, removeHeader: flag, headerField: text }),
  chain: object({ middlewares: list(reference) }),
  headers: HEADERS,
  ipAllowList: allowList,
  ipWhiteList: allowList,
  rateLimit: object({
    average: number,
    burst: number,
    period: intOrString,
    sourceCriterion: anyObject,
    redis: anyObject,
  }),
  redirectRegex: object({ regex: text, replacement: text, permanent: flag }),
  redirectScheme: object({ scheme: text, port: text, permanent: flag, forcePermanentRedirect: flag }),
  replacePath: object({ path: text }),
  replacePathRegex: object({ regex: text, replacement: text }),
  stripPrefix: object({ prefixes: texts, forceSlash: flag }),
  stripPrefixRegex: object({ regex: texts }),
  ...Object.fromEntries(
    'buffering circuitBreaker compress contentType digestAuth encodedCharacters errors forwardAuth grpcWeb inFlightReq passTLSClientCert plugin retry'
      .split(' ')
      .map((name) => [name, anyObject]),
  ),
});

const TRAEFIK_SERVICE = object({
  weighted: object({ services: list(service), sticky: anyObject }),
  mirroring: anyObject,
  highestRandomWeight: anyObject,
  failover: anyObject,
});

/** Kind → schema of its spec. */
const KINDS: Readonly<Record<string, object>> = {
  IngressRoute: INGRESS_ROUTE,
  IngressRouteTCP: anyObject,
  IngressRouteUDP: anyObject,
  Middleware: MIDDLEWARE,
  MiddlewareTCP: anyObject,
  ServersTransport: anyObject,
  ServersTransportTCP: anyObject,
  TLSOption: anyObject,
  TLSStore: anyObject,
  TraefikService: TRAEFIK_SERVICE,
};

export function traefikResources(): KubeObject[] {
  return Object.entries(KINDS).map(([kind, spec]) => {
    const singular = kind.toLowerCase();
    const plural = `${singular}s`;
    const schema = object({ apiVersion: text, kind: text, metadata: { type: 'object' }, spec }, ['metadata', 'spec']);
    return {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.${GROUP}` },
      spec: {
        group: GROUP,
        names: { kind, listKind: `${kind}List`, plural, singular },
        scope: 'Namespaced',
        versions: [
          { name: 'v1alpha1', served: true, storage: true, ...warningFor(kind), schema: { openAPIV3Schema: schema } },
        ],
      },
    };
  });
}

/** Traefik does not read the kinds without a schema. A deprecation is the only way in which a definition can make the API server warn. */
function warningFor(kind: string): object {
  return KINDS[kind] === anyObject
    ? { deprecated: true, deprecationWarning: `not simulated: Traefik's ${kind} has no effect` }
    : {};
}

const READ = ['get', 'list', 'watch'];
export const OWN_RESOURCES: readonly string[] = Object.keys(KINDS).map((kind) => `${kind.toLowerCase()}s`);

/** Rights for a ServiceAccount `traefik-ingress-controller` in the namespace `default`. */
export function traefikRights(): KubeObject[] {
  const name = 'traefik-ingress-controller';
  const rule = (apiGroups: readonly string[], resources: readonly string[], verbs: readonly string[]) => ({
    apiGroups,
    resources,
    verbs,
  });
  const rules = [
    rule([''], ['services', 'secrets', 'nodes', 'configmaps'], READ),
    rule([''], ['pods'], ['get']),
    rule(['discovery.k8s.io'], ['endpointslices'], ['list', 'watch']),
    rule(['extensions', 'networking.k8s.io'], ['ingresses', 'ingressclasses'], READ),
    rule(['extensions', 'networking.k8s.io'], ['ingresses/status'], ['update']),
    rule([GROUP], OWN_RESOURCES, READ),
  ];
  return [
    { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata: { name }, rules },
    binding('ClusterRole', name, name, [{ kind: 'ServiceAccount', name, namespace: 'default' }]),
  ];
}

const TRAEFIK = `${RAW_GITHUB}/traefik/traefik/VERSION/docs/content/reference/dynamic-configuration`;

export const traefikManifests: readonly PublishedManifest[] = [
  {
    urls: [`${TRAEFIK}/kubernetes-crd-definition-v1.yml`],
    newest: 'v3.7',
    objects: traefikResources,
  },
  {
    urls: [`${TRAEFIK}/kubernetes-crd-rbac.yml`],
    newest: 'v3.7',
    objects: traefikRights,
  },
];
