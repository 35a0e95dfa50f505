/** Routers from Ingresses. @source pkg/provider/kubernetes/ingress */
import type {
  EndpointSlice,
  Ingress,
  IngressBackend,
  KubeObject,
  Secret,
  Service,
  StringMap,
} from '../../k8s/api/types.ts';
import { type Caches, indexed } from '../../k8s/client/informer.ts';
import { readyAddresses } from '../shared/service-endpoints.ts';
import type { Options } from './options.ts';
import type { OwnResources } from './route-routers.ts';
import type { Backend, PathMatch, Router } from './routers.ts';
import { type CookieSettings, stickyCookie } from './sticky.ts';
import { firstRefused, unsimulatedAnnotations, unsimulatedScheme } from './unsimulated.ts';

export type IngressObjects = {
  services: Service;
  slices: EndpointSlice;
  secrets: Secret;
  ingresses: Ingress;
  classes: KubeObject;
};
type IngressCaches = Caches<IngressObjects>;

const CONTROLLER = 'traefik.io/ingress-controller';
const ANNOTATION = 'traefik.ingress.kubernetes.io/router.';
const SCHEME = 'traefik.ingress.kubernetes.io/service.serversscheme';
const STICKY = 'traefik.ingress.kubernetes.io/service.sticky.cookie';

/** Without `ingressclass`, Traefik also serves Ingresses that have no class. */
export function isOwnIngress(
  { spec, metadata }: Ingress,
  classes: ReadonlyMap<string, KubeObject>,
  { ingressClass }: Options,
): boolean {
  const name = spec.ingressClassName;
  if (name !== undefined && name !== null) {
    const { controller } = (classes.get(name)?.['spec'] ?? {}) as { readonly controller?: string };
    return controller === CONTROLLER && (ingressClass === '' || ingressClass === name);
  }
  const annotated = metadata.annotations?.['kubernetes.io/ingress.class'] ?? '';
  return ingressClass === '' ? annotated === '' || annotated === 'traefik' : annotated === ingressClass;
}

/** @param warn  gets each Service or Middleware that cannot be used */
export function ingressRouters(
  caches: IngressCaches,
  ingresses: readonly Ingress[],
  { entryPoints, matchesPrefixStrictly }: Options,
  own: OwnResources,
  warn: (message: string) => void,
): Router[] {
  const routers: Router[] = [];
  for (const { metadata, spec } of ingresses) {
    const { namespace = '', name, annotations = {} } = metadata;
    const list = (setting: string) => annotations[ANNOTATION + setting]?.split(',').map((each) => each.trim());
    const chosen = list('entrypoints');
    const found = own.middlewares(
      (list('middlewares') ?? []).map((each) => (each.includes('@') ? each : `${each}@kubernetes`)),
    );
    const [middlewares, problem] = typeof found === 'string' ? [[], found] : [found, ''];
    const isTls =
      annotations[`${ANNOTATION}tls`] === 'true' ||
      Object.keys(annotations).some((key) => key.startsWith(`${ANNOTATION}tls.`));
    const lacks = firstRefused(unsimulatedAnnotations(annotations).filter((each) => each.startsWith('router.')));
    const add = (host: string, type: PathMatch['type'], value: string, from: IngressBackend) => {
      const backend = serviceBackend(caches, namespace, from, (error) =>
        warn(
          `ERR Cannot create service error="${error}" ingress=${name} namespace=${namespace} providerName=kubernetes serviceName=${from.service?.name}`,
        ),
      );
      if (backend === undefined) return;
      for (const point of entryPoints) {
        if (chosen !== undefined && !chosen.includes(point.name)) continue;
        const id = `${name}-${namespace}-${host.replaceAll('.', '-')}${value === '/' ? '' : value.replaceAll('/', '-')}@kubernetes`;
        if (problem !== '') warn(`ERR error=${JSON.stringify(problem)} entryPointName=${point.name} routerName=${id}`);
        routers.push({
          name: id,
          source: `ingress/${namespace}/${name}`,
          provider: 'kubernetes',
          entryPoint: point.name,
          isTls: isTls || point.isTls,
          hosts: host === '' ? [] : [host],
          path: { type, value },
          headers: [],
          query: [],
          filters: [],
          middlewares,
          problem,
          priority: Number(annotations[`${ANNOTATION}priority`]) || undefined,
          backends: [backend],
          lacks,
        });
      }
    };
    for (const { host = '', http } of spec.rules ?? [])
      for (const { path, pathType, backend } of http?.paths ?? [])
        add(
          host,
          pathType === 'Exact' ? 'Exact' : matchesPrefixStrictly ? 'PathPrefix' : 'TextPrefix',
          path || '/',
          backend,
        );
    if (spec.defaultBackend !== undefined) add('', 'PathPrefix', '/', spec.defaultBackend);
  }
  return routers;
}

function serviceBackend(
  { services, slices }: IngressCaches,
  namespace: string,
  { service: wanted }: IngressBackend,
  fail: (error: string) => void,
): Backend | undefined {
  const key = `${namespace}/${wanted?.name}`;
  const service = services.objects.get(key);
  // Unlike ingress-nginx, Traefik does not accept the Service's targetPort.
  const port = service?.spec.ports?.find(({ name, port }) =>
    wanted?.port?.name ? name === wanted.port.name : port === wanted?.port?.number,
  );
  if (service?.spec.type === 'ExternalName') {
    fail(`externalName services not allowed: ${key}`);
    return undefined;
  }
  if (port === undefined) {
    fail(service === undefined ? 'service not found' : 'service port not found');
    return undefined;
  }
  const addresses = readyAddresses(port, indexed(slices, 'byService', key));
  const name = `${namespace}-${wanted?.name}-${port.port}`;
  const annotations = service?.metadata.annotations;
  const sticky = stickyCookie(cookieSettings(annotations), name);
  const ofService = unsimulatedAnnotations(annotations).filter((each) => each.startsWith('service.'));
  const lacks = unsimulatedScheme(port, annotations?.[SCHEME]) ?? firstRefused(ofService);
  return { name, weight: 1, addresses, isBroken: false, sticky, lacks };
}

/** @param annotations  of the Service, not of the Ingress */
function cookieSettings(annotations: StringMap = {}): CookieSettings | undefined {
  const setting = (name: string) => annotations[`${STICKY}.${name}`];
  if (annotations[STICKY] !== 'true' && !Object.keys(annotations).some((key) => key.startsWith(`${STICKY}.`)))
    return undefined;
  return {
    name: setting('name'),
    path: setting('path'),
    maxAge: Number(setting('maxage') ?? 0),
    httpOnly: setting('httponly') === 'true',
    secure: setting('secure') === 'true',
    sameSite: setting('samesite'),
  };
}
