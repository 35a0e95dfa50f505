/**
 * API discovery: which resources the server has, and which one a word such as `po`, `deploy.apps` or `Widget` means.
 * Cached in ~/.kube/cache/discovery for six hours, as in the real client.
 * @source staging/src/k8s.io/client-go/discovery, restmapper
 */

import { objects, text, texts } from '../../lib/fields.ts';
import type { JsonObject } from '../../lib/is-record.ts';

export interface Resource {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  /** Plural, as in paths: `deployments`. */
  readonly name: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly namespaced: boolean;
  readonly verbs: readonly string[];
  readonly categories: readonly string[];
  readonly subresources: readonly string[];
}

export class Discovery {
  readonly resources: readonly Resource[];
  constructor(resources: readonly Resource[]) {
    this.resources = resources;
  }

  /** Finds a resource by plural, singular, short name or kind, optionally with `.group` (or a prefix of it) or `.version.group`. */
  find(word: string): Resource | undefined {
    const [name = '', ...rest] = word.split('.');
    const lower = name.toLowerCase();
    const exact = this.resources.filter((each) => each.name === lower || each.singular === lower || each.kind === name);
    const candidates =
      exact.length > 0
        ? exact
        : this.resources.filter((each) => each.shortNames.includes(name) || each.kind.toLowerCase() === lower);
    if (rest.length === 0) return candidates[0];
    const suffix = rest.join('.');
    const [version = '', ...group] = rest;
    return (
      candidates.find((each) => group.length > 0 && each.version === version && each.group === group.join('.')) ??
      candidates.find((each) => each.group === suffix) ??
      candidates.find((each) => each.group.startsWith(suffix))
    );
  }

  byKind(apiVersion: string, kind: string): Resource | undefined {
    const { group, version } = splitApiVersion(apiVersion);
    const found = this.resources.filter((each) => each.group === group && each.version === version);
    // A kind in lower case is accepted here; the server then rejects the object.
    return found.find((each) => each.kind === kind || each.kind.toLowerCase() === kind);
  }

  /** The resources of a category such as `all`; undefined if the category does not exist. */
  category(name: string): readonly Resource[] | undefined {
    const found = this.resources.filter((each) => each.categories.includes(name));
    return found.length === 0 ? undefined : found;
  }
}

export function splitApiVersion(apiVersion: string): { group: string; version: string } {
  const slash = apiVersion.indexOf('/');
  return slash === -1
    ? { group: '', version: apiVersion }
    : { group: apiVersion.slice(0, slash), version: apiVersion.slice(slash + 1) };
}

export const apiVersionOf = (resource: Resource): string =>
  resource.group === '' ? resource.version : `${resource.group}/${resource.version}`;

/** Name in results: `deployment.apps`, `pod`. */
export const kindName = (resource: Resource): string =>
  resource.group === '' ? resource.kind.toLowerCase() : `${resource.kind.toLowerCase()}.${resource.group}`;

/** Name in error messages: `deployments.apps`, `pods`. */
export const qualifiedName = (resource: Resource): string =>
  resource.group === '' ? resource.name : `${resource.name}.${resource.group}`;

export function pathOf(resource: Resource, namespace: string, name = '', subresource = ''): string {
  const base = resource.group === '' ? `/api/${resource.version}` : `/apis/${resource.group}/${resource.version}`;
  const scope = resource.namespaced && namespace !== '' ? `/namespaces/${namespace}` : '';
  const tail = name === '' ? '' : `/${name}${subresource === '' ? '' : `/${subresource}`}`;
  return `${base}${scope}/${resource.name}${tail}`;
}

/** Resources of an aggregated discovery document (`APIGroupDiscoveryList`). */
export function fromAggregated(list: unknown): Resource[] {
  return objects(list, 'items').flatMap((group) =>
    currentVersions(group).flatMap((version) =>
      objects(version, 'resources').map((entry) => ({
        group: text(entry, 'responseKind', 'group') || text(group, 'metadata', 'name'),
        version: text(version, 'version'),
        kind: text(entry, 'responseKind', 'kind'),
        name: text(entry, 'resource'),
        singular: text(entry, 'singularResource'),
        shortNames: texts(entry, 'shortNames'),
        namespaced: text(entry, 'scope') === 'Namespaced',
        verbs: texts(entry, 'verbs'),
        categories: texts(entry, 'categories'),
        subresources: objects(entry, 'subresources').map((each) => text(each, 'subresource')),
      })),
    ),
  );
}

/** The group versions of an aggregated discovery document: `apps/v1`, `batch/v1`, … */
export function groupVersionsOf(list: unknown): string[] {
  return objects(list, 'items').flatMap((group) =>
    currentVersions(group).map((each) => `${text(group, 'metadata', 'name')}/${text(each, 'version')}`),
  );
}

/** A version is stale while the server of its APIService does not answer, and kubectl then leaves it out. */
function currentVersions(group: JsonObject): readonly JsonObject[] {
  return objects(group, 'versions').filter((each) => text(each, 'freshness') !== 'Stale');
}

/** The resource of a built-in kind, known without asking the server. */
export function builtinResource(object: JsonObject): Resource {
  const { group, version } = splitApiVersion(text(object, 'apiVersion'));
  const kind = text(object, 'kind');
  const singular = kind.toLowerCase();
  const namespaced = ![
    'Namespace',
    'Node',
    'PersistentVolume',
    'ClusterRole',
    'ClusterRoleBinding',
    'PriorityClass',
  ].includes(kind);
  const name = singular.endsWith('s') ? `${singular}es` : `${singular}s`;
  return {
    group,
    version,
    kind,
    name,
    singular,
    shortNames: [],
    namespaced,
    verbs: [],
    categories: [],
    subresources: [],
  };
}
