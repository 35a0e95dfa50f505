/**
 * Parses image names: `nginx` means `docker.io/library/nginx:latest`.
 * @source vendor/github.com/distribution/reference, pkg/util/parsers
 */

export interface ImageReference {
  readonly registry: string;
  /** Without the registry: `library/nginx`. */
  readonly repository: string;
  /** Empty when only a digest was given. */
  readonly tag: string;
  readonly digest: string;
}

export type ReferenceResult =
  | { readonly ok: true; readonly reference: ImageReference }
  | { readonly ok: false; readonly error: string };

const COMPONENT = /^[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*$/;
const REGISTRY = /^(?:[a-z\d](?:[a-z\d-]*[a-z\d])?(?:\.[a-z\d](?:[a-z\d-]*[a-z\d])?)*|\[[a-f\d:]+\])(?::\d+)?$/i;
const TAG = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$/;
const DIGEST = /^[a-z0-9]+(?:[.+_-][a-z0-9]+)*:[0-9a-fA-F]{32,}$/;

export function parseImageReference(image: string): ReferenceResult {
  const wrong = (why = 'invalid reference format') => ({ ok: false, error: why }) as const;
  if (/^[a-f\d]{64}$/.test(image))
    return wrong(`invalid repository name (${image}), cannot specify 64-byte hexadecimal strings`);
  const at = image.indexOf('@');
  const digest = at < 0 ? '' : image.slice(at + 1);
  const named = at < 0 ? image : image.slice(0, at);
  if (digest !== '' && !DIGEST.test(digest)) return wrong();
  const slash = named.indexOf('/');
  const first = slash < 0 ? '' : named.slice(0, slash);
  const hasRegistry = first.includes('.') || first.includes(':') || first === 'localhost';
  const registry = hasRegistry ? first : 'docker.io';
  const rest = hasRegistry ? named.slice(slash + 1) : named;
  const colon = rest.lastIndexOf(':');
  const tagged = colon > rest.lastIndexOf('/');
  const tag = tagged ? rest.slice(colon + 1) : '';
  let repository = tagged ? rest.slice(0, colon) : rest;
  if (registry === 'docker.io' && !repository.includes('/')) repository = `library/${repository}`;
  if (repository !== repository.toLowerCase() && /^[A-Za-z0-9._/-]+$/.test(repository))
    return wrong(`invalid reference format: repository name (${repository}) must be lowercase`);
  // What is no host name may still be the first part of a path, such as `my_team.v2`.
  if (!REGISTRY.test(registry) && !COMPONENT.test(registry)) return wrong();
  if (!repository.split('/').every((component) => COMPONENT.test(component))) return wrong();
  if (tagged && !TAG.test(tag)) return wrong();
  if (repository.length > 255) return wrong('repository name must not be more than 255 characters');
  return { ok: true, reference: { registry, repository, tag: tag === '' && digest === '' ? 'latest' : tag, digest } };
}

/** `docker.io/library/nginx:latest` */
export function formatImageReference({ registry, repository, tag, digest }: ImageReference): string {
  return `${registry}/${repository}${tag === '' ? '' : `:${tag}`}${digest === '' ? '' : `@${digest}`}`;
}

/**
 * Expands an image pattern: `shop` becomes `docker.io/library/shop` and matches any tag, `team/*` becomes `docker.io/team/*`. A digest replaces the tag.
 * @returns undefined if the pattern is invalid
 */
export function parseImagePattern(pattern: string): string | undefined {
  if (pattern === '*') return pattern;
  const isWildcard = pattern.endsWith('/*');
  // Two components, so that `docker.io/*` is not taken for the official images only.
  const parsed = parseImageReference(isWildcard ? `${pattern.slice(0, -1)}x/x` : pattern);
  if (!parsed.ok) return undefined;
  const { registry, repository, tag, digest } = parsed.reference;
  const name = `${registry}/${repository}`;
  if (isWildcard) return digest === '' ? `${name.slice(0, -'x/x'.length)}*` : undefined;
  if (digest !== '') return `${name}@${digest}`;
  return pattern.endsWith(`:${tag}`) ? `${name}:${tag}` : name;
}
