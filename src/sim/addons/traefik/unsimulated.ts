/**
 * What is not simulated of Traefik's resources and annotations: every field that is not listed here as known. Each gets a notice.
 * If one decides whether a request gets in, or how it is sent on, that request is refused as well.
 */

import type { ServicePort, StringMap } from '../../k8s/api/types.ts';
import { isRecord } from '../../lib/is-record.ts';
import { namePattern } from '../shared/unsimulated.ts';

const ANNOTATION = 'traefik.ingress.kubernetes.io/';

const SERVICE = 'name namespace kind port weight scheme sticky middlewares responseForwarding';
const below = (path: string, names: string) => names.replace(/\S+/g, `${path}.$&`);

/** Kind → the paths in its spec that work, or that no client here can notice, each with all that is below it. */
const KNOWN_FIELDS: Readonly<Record<string, string>> = {
  IngressRoute: `entryPoints ingressClassName tls.secretName tls.domains
    ${below('routes', `kind match priority middlewares observability ${below('services', SERVICE)}`)}`,
  TraefikService: below('weighted', `sticky ${below('services', SERVICE)}`),
  Middleware: `addPrefix basicAuth chain redirectRegex redirectScheme replacePath replacePathRegex stripPrefixRegex stripPrefix.prefixes
    ${below('ipAllowList', 'sourceRange rejectStatusCode')} ${below('ipWhiteList', 'sourceRange rejectStatusCode')}
    ${below('rateLimit', 'average burst period')} ${below('buffering', 'maxRequestBodyBytes mem*')}
    ${below('headers', 'accessControl* addVaryHeader allowedHosts browserXssFilter content* custom* forceSTSHeader frameDeny permissionsPolicy referrerPolicy sts*')}`,
  HTTPRoute: `parentRefs hostnames ${below('rules', 'name matches filters backendRefs')}`,
};

/** Kind → its known paths, and the sections of which only some fields are known. */
const FIELDS = new Map(
  Object.entries(KNOWN_FIELDS).map(([kind, paths]) => {
    const sections = paths.split(/\s+/).map((path) => path.replace(/\.?[^.]*$/, ''));
    return [kind, { known: namePattern(paths), sections: new Set(sections) }];
  }),
);

const KNOWN_ANNOTATION = namePattern(
  'router.entrypoints router.middlewares router.priority router.tls router.tls.domains.* router.observability.* service.sticky.cookie* service.serversscheme',
);

/** The paths and annotations that change every request, in lower case. */
const CHANGES_REQUESTS =
  namePattern(`*tls.options *.pathmatcher *syntax parentrefs *.passhostheader *.serverstransport service.middlewares
  *.ipstrategy *.sourcecriterion digestauth errors forwardauth plugin mirroring failover highestrandomweight`);

/** Values that are the default of their field. */
const DEFAULTS: Readonly<Record<string, string>> = {
  passhostheader: 'true',
  pathmatcher: 'PathPrefix',
  rulesyntax: 'v3',
  strategy: 'wrr',
  syntax: 'v3',
};

/** @param at  the path of the value in the spec, if it is only a part @returns paths without the indexes of lists: `routes.services.nativeLB` */
export function unsimulatedFields(kind: string, value: unknown, at = ''): string[] {
  const fields = FIELDS.get(kind);
  if (fields === undefined || value === undefined || fields.known.test(at)) return [];
  if (Array.isArray(value)) return [...new Set(value.flatMap((item) => unsimulatedFields(kind, item, at)))];
  if (!isRecord(value)) return isDefault(at, String(value)) ? [] : [at];
  if (at !== '' && !fields.sections.has(at)) return [at];
  return Object.entries(value).flatMap(([name, item]) => unsimulatedFields(kind, item, at ? `${at}.${name}` : name));
}

/** Of an Ingress or a Service, without their prefix. */
export function unsimulatedAnnotations(annotations: StringMap = {}): string[] {
  return Object.entries(annotations)
    .filter(([key, value]) => key.startsWith(ANNOTATION) && !isDefault(key, value))
    .map(([key]) => key.slice(ANNOTATION.length))
    .filter((name) => !KNOWN_ANNOTATION.test(name));
}

function isDefault(path: string, value: string): boolean {
  return value === (DEFAULTS[path.toLowerCase().replace(/.*\./, '')] ?? 'false');
}

/** @returns the first of the fields or annotations for which requests are refused, as it follows `not simulated: ` */
export function firstRefused(names: readonly string[]): string | undefined {
  const name = names.find((each) => CHANGES_REQUESTS.test(each.toLowerCase()));
  return name && `Traefik's ${name}`;
}

/** The notice about a field or an annotation, as it follows `not simulated: `. */
export function noticeOf(name: string): string {
  const refused = firstRefused([name]);
  return refused === undefined ? `Traefik's ${name}` : `${refused}, so its requests are refused`;
}

/** Traefik speaks HTTPS to a port with the number 443, or whose name begins with `https`. @param scheme  what the user has set instead */
export function unsimulatedScheme({ port, name = '' }: ServicePort, scheme: string | undefined): string | undefined {
  const used = scheme || (port === 443 || name.startsWith('https') ? 'https' : 'http');
  return /^(http|kubernetes\.io\/ws)$/i.test(used) ? undefined : `${used} from Traefik to pods`;
}
