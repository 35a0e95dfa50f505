/**
 * Discovery of resources: group by group (legacy) or all in one document (aggregated).
 * @source staging/src/k8s.io/apiserver/pkg/endpoints/{discovery,installer.go}
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { bytesToBase64 } from '../../../lib/base64.ts';
import type { Kind } from '../../api/kind.ts';
import { formatApiVersion } from '../../api/path.ts';
import { groupPriority, remoteService, remoteServices } from '../aggregate/api-services.ts';
import type { ApiResource, Server } from '../memory.ts';
import { servedKinds } from '../resources.ts';

/** The served groups except the core group, by descending priority. */
export function servedGroups({ me }: Server): readonly string[] {
  const remote = remoteServices(me).map(({ spec }) => spec?.group ?? '');
  const served = [...new Set([...servedKinds(me).map(({ group }) => group), ...remote])].filter(
    (group) => group !== '',
  );
  const priority = new Map(served.map((group) => [group, groupPriority(group)]));
  for (const { spec } of remoteServices(me)) priority.set(spec?.group ?? '', spec?.groupPriorityMinimum ?? 0);
  return served.sort((a, b) => priority.get(b)! - priority.get(a)! || (a < b ? -1 : 1));
}

export function apiGroupList(server: Server): object {
  const groups = servedGroups(server).map((name) => groupOf(server, name));
  return { kind: 'APIGroupList', apiVersion: 'v1', groups };
}

export function apiGroup(server: Server, name: string): object | undefined {
  if (!servedGroups(server).includes(name)) return undefined;
  return { kind: 'APIGroup', apiVersion: 'v1', ...groupOf(server, name) };
}

function groupOf(server: Server, name: string) {
  const versions = versionsOf(server, name).map((version) => ({ groupVersion: `${name}/${version}`, version }));
  return { name, versions, preferredVersion: versions[0] };
}

/** By Kubernetes' version order: newest first, stable before beta before alpha. */
export function versionsOf(server: Server, group: string): readonly string[] {
  const kinds = servedKinds(server.me).filter((kind) => kind.group === group);
  const remote = remoteServices(server.me).filter(({ spec }) => spec?.group === group);
  const versions = [...kinds.map(({ version }) => version), ...remote.map(({ spec }) => spec?.version ?? '')];
  return [...new Set(versions)].sort(compareVersions);
}

/**
 * Order: `v2`, `v1`, `v1beta1`, `v1alpha2`, then all other names alphabetically.
 * @source staging/src/k8s.io/apimachinery/pkg/version/helpers.go CompareKubeAwareVersionStrings
 */
export function compareVersions(left: string, right: string): number {
  const [a, b] = [rank(left), rank(right)];
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return (b[i] ?? 0) - (a[i] ?? 0);
  return left < right ? -1 : left === right ? 0 : 1;
}

function rank(version: string): readonly number[] {
  const match = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version);
  if (match === null) return [-1, 0, 0];
  const [, major, stage, minor = '0'] = match;
  return [stage === undefined ? 2 : stage === 'beta' ? 1 : 0, Number(major), Number(minor)];
}

export function apiResourceList(server: Server, group: string, version: string): object | undefined {
  const kinds = servedKinds(server.me).filter((kind) => kind.group === group && kind.version === version);
  if (kinds.length === 0) return undefined;
  const resources = kinds.flatMap((kind) => [
    mainResource(kind),
    ...kind.subresources.map((name) => subresource(kind, name)),
  ]);
  resources.sort((a, b) => (a.name < b.name ? -1 : 1));
  // The core group's list is older than this field.
  const type = group === '' ? { kind: 'APIResourceList' } : { kind: 'APIResourceList', apiVersion: 'v1' };
  return { ...type, groupVersion: formatApiVersion(group, version), resources };
}

function mainResource(kind: Kind) {
  return {
    name: kind.plural,
    singularName: kind.singular,
    namespaced: kind.namespaced,
    kind: kind.kind,
    verbs: announcedVerbs(kind),
    ...(kind.shortNames.length > 0 && { shortNames: kind.shortNames }),
    ...(kind.categories.length > 0 && { categories: kind.categories }),
    ...(kind.stored && { storageVersionHash: storageVersionHash(kind) }),
  };
}

/**
 * A custom resource has its own order. While its definition is being deleted, it announces no writes, although updates are still served.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_discovery_controller.go
 */
function announcedVerbs({ custom, isTerminating, verbs }: Kind): readonly string[] {
  if (custom === undefined) return verbs;
  return [
    'delete',
    'deletecollection',
    'get',
    'list',
    ...(isTerminating ? [] : ['patch', 'create', 'update']),
    'watch',
  ];
}

/** Changes when the storage version of the kind changes, so that clients notice. */
function storageVersionHash(kind: Kind): string {
  const { group, version } = kind.storageVersion;
  return bytesToBase64(sha256(utf8ToBytes(`${group}/${version}/${kind.kind}`)).subarray(0, 8));
}

export interface SubresourceInfo {
  readonly group?: string;
  readonly version?: string;
  readonly kind: string;
  readonly verbs: readonly string[];
  /** The request and response type, if it is not the kind's own. */
  readonly schema?: string;
}

const CHANGING = ['get', 'patch', 'update'] as const;
const CONNECTING = ['create', 'get'] as const;
const PROXYING = ['create', 'delete', 'get', 'patch', 'update'] as const;
const SUBRESOURCES: Readonly<Record<string, SubresourceInfo>> = {
  scale: { group: 'autoscaling', version: 'v1', kind: 'Scale', verbs: CHANGING, schema: 'scale.Scale' },
  eviction: { group: 'policy', version: 'v1', kind: 'Eviction', verbs: ['create'], schema: 'policy.Eviction' },
  binding: { kind: 'Binding', verbs: ['create'], schema: 'core.Binding' },
  token: {
    group: 'authentication.k8s.io',
    version: 'v1',
    kind: 'TokenRequest',
    verbs: ['create'],
    schema: 'authentication.TokenRequest',
  },
  exec: { kind: 'PodExecOptions', verbs: CONNECTING },
  attach: { kind: 'PodAttachOptions', verbs: CONNECTING },
  portforward: { kind: 'PodPortForwardOptions', verbs: CONNECTING },
};

/** The type and verbs of a subresource. */
export function subresourceInfo(kind: Kind, name: string): SubresourceInfo {
  if (name === 'proxy') return { kind: `${kind.kind}ProxyOptions`, verbs: PROXYING };
  if (name === 'log') return { kind: kind.kind, verbs: ['get'] };
  if (name === 'finalize') return { kind: kind.kind, verbs: ['update'] };
  return SUBRESOURCES[name] ?? { kind: kind.kind, verbs: CHANGING };
}

function subresource(kind: Kind, name: string) {
  const { group, version, kind: answered, verbs } = subresourceInfo(kind, name);
  return {
    name: `${kind.plural}/${name}`,
    singularName: '',
    namespaced: kind.namespaced,
    ...(group !== undefined && { group, version }),
    kind: answered,
    verbs,
  };
}

/** apidiscovery.k8s.io/v2: all groups in one document. */
export function aggregatedDiscovery(server: Server, names: readonly string[]): object {
  return {
    kind: 'APIGroupDiscoveryList',
    apiVersion: 'apidiscovery.k8s.io/v2',
    metadata: {},
    items: names.map((group) => ({
      metadata: group === '' ? {} : { name: group },
      versions: versionsOf(server, group).map((version) => aggregatedVersion(server, group, version)),
    })),
  };
}

function aggregatedVersion({ me }: Server, group: string, version: string) {
  const remote = remoteService(me, group, version);
  if (remote !== undefined) {
    const { resources = [], isStale = true } = me.aggregated.get(remote.metadata.name) ?? {};
    return { version, resources: remoteResources(resources), freshness: isStale ? 'Stale' : 'Current' };
  }
  const kinds = servedKinds(me).filter((kind) => kind.group === group && kind.version === version);
  return { version, resources: kinds.map((kind) => aggregatedResource(kind)), freshness: 'Current' };
}

/** Converts an aggregated API's legacy resource list to the aggregated format, with subresources nested under their resource. */
function remoteResources(resources: readonly ApiResource[]) {
  const kindOfEntry = ({ group = '', version = '', kind }: ApiResource) => ({ group, version, kind });
  return resources
    .filter(({ name }) => !name.includes('/'))
    .map((entry) => {
      const { name, namespaced, singularName = '', verbs, shortNames, categories } = entry;
      const subresources = resources
        .filter((one) => one.name.startsWith(`${name}/`))
        .map((one) => ({
          subresource: one.name.slice(name.length + 1),
          responseKind: kindOfEntry(one),
          verbs: one.verbs,
        }));
      return {
        resource: name,
        responseKind: kindOfEntry(entry),
        scope: namespaced ? 'Namespaced' : 'Cluster',
        singularResource: singularName,
        verbs,
        ...(shortNames !== undefined && { shortNames }),
        ...(categories !== undefined && { categories }),
        ...(subresources.length > 0 && { subresources }),
      };
    });
}

/** Built-in kinds leave group and version empty, which means those of the enclosing list. */
function aggregatedResource(kind: Kind) {
  const { shortNames, categories } = kind;
  const subresources = [...kind.subresources].sort().map((name) => {
    const { group = '', version = '', kind: answered, verbs } = subresourceInfo(kind, name);
    return { subresource: name, responseKind: { group, version, kind: answered }, verbs };
  });
  return {
    resource: kind.plural,
    responseKind: { group: '', version: '', kind: kind.kind },
    scope: kind.namespaced ? 'Namespaced' : 'Cluster',
    singularResource: kind.singular,
    verbs: announcedVerbs(kind),
    ...(shortNames.length > 0 && { shortNames }),
    ...(categories.length > 0 && { categories }),
    ...(subresources.length > 0 && { subresources }),
  };
}
