/**
 * Every kind the API server serves. A new kind is a file under `kinds/`, an import and a line here.
 */
import type { Kind } from './kind.ts';
import {
  mutatingadmissionpolicies,
  mutatingadmissionpolicybindings,
  validatingadmissionpolicies,
  validatingadmissionpolicybindings,
} from './kinds/access/admission-policies.ts';
import { certificatesigningrequests } from './kinds/access/certificatesigningrequests.ts';
import { clusterrolebindings } from './kinds/access/clusterrolebindings.ts';
import { clusterroles } from './kinds/access/clusterroles.ts';
import { clustertrustbundles } from './kinds/access/clustertrustbundles.ts';
import { flowschemas } from './kinds/access/flowschemas.ts';
import { mutatingwebhookconfigurations } from './kinds/access/mutatingwebhookconfigurations.ts';
import { podcertificaterequests } from './kinds/access/podcertificaterequests.ts';
import { prioritylevelconfigurations } from './kinds/access/prioritylevelconfigurations.ts';
import {
  localsubjectaccessreviews,
  selfsubjectaccessreviews,
  selfsubjectreviews,
  selfsubjectrulesreviews,
  subjectaccessreviews,
  tokenreviews,
} from './kinds/access/reviews.ts';
import { rolebindings } from './kinds/access/rolebindings.ts';
import { roles } from './kinds/access/roles.ts';
import { serviceaccounts } from './kinds/access/serviceaccounts.ts';
import { validatingwebhookconfigurations } from './kinds/access/validatingwebhookconfigurations.ts';
import { apiservices } from './kinds/cluster/apiservices.ts';
import { bindings } from './kinds/cluster/bindings.ts';
import { componentstatuses } from './kinds/cluster/componentstatuses.ts';
import { customresourcedefinitions } from './kinds/cluster/customresourcedefinitions.ts';
import { deviceclasses, resourceclaims, resourceclaimtemplates, resourceslices } from './kinds/cluster/devices.ts';
import { devicetaintrules } from './kinds/cluster/devicetaintrules.ts';
import { events } from './kinds/cluster/events.ts';
import { leases } from './kinds/cluster/leases.ts';
import { limitranges } from './kinds/cluster/limitranges.ts';
import { namespaces } from './kinds/cluster/namespaces.ts';
import { nodes } from './kinds/cluster/nodes.ts';
import { priorityclasses } from './kinds/cluster/priorityclasses.ts';
import { resourcequotas } from './kinds/cluster/resourcequotas.ts';
import { runtimeclasses } from './kinds/cluster/runtimeclasses.ts';
import { storageversionmigrations } from './kinds/cluster/storageversionmigrations.ts';
import { endpoints } from './kinds/network/endpoints.ts';
import { endpointslices } from './kinds/network/endpointslices.ts';
import { ingressclasses } from './kinds/network/ingressclasses.ts';
import { ingresses } from './kinds/network/ingresses.ts';
import { ipaddresses } from './kinds/network/ipaddresses.ts';
import { networkpolicies } from './kinds/network/networkpolicies.ts';
import { servicecidrs } from './kinds/network/servicecidrs.ts';
import { services } from './kinds/network/services.ts';
import { autoscalersV1, eventsV1 } from './kinds/other-versions.ts';
import { previewVersions } from './kinds/preview-versions.ts';
import { configmaps } from './kinds/storage/configmaps.ts';
import { csidrivers } from './kinds/storage/csidrivers.ts';
import { csinodes } from './kinds/storage/csinodes.ts';
import { csistoragecapacities } from './kinds/storage/csistoragecapacities.ts';
import { persistentvolumeclaims } from './kinds/storage/persistentvolumeclaims.ts';
import { persistentvolumes } from './kinds/storage/persistentvolumes.ts';
import { secrets } from './kinds/storage/secrets.ts';
import { storageclasses } from './kinds/storage/storageclasses.ts';
import { volumeattachments } from './kinds/storage/volumeattachments.ts';
import { volumeattributesclasses } from './kinds/storage/volumeattributesclasses.ts';
import { controllerrevisions } from './kinds/workloads/controllerrevisions.ts';
import { cronjobs } from './kinds/workloads/cronjobs.ts';
import { daemonsets } from './kinds/workloads/daemonsets.ts';
import { deployments } from './kinds/workloads/deployments.ts';
import { horizontalpodautoscalers } from './kinds/workloads/horizontalpodautoscalers.ts';
import { jobs } from './kinds/workloads/jobs.ts';
import { poddisruptionbudgets } from './kinds/workloads/poddisruptionbudgets.ts';
import { pods } from './kinds/workloads/pods.ts';
import { podtemplates } from './kinds/workloads/podtemplates.ts';
import { replicasets } from './kinds/workloads/replicasets.ts';
import { replicationcontrollers } from './kinds/workloads/replicationcontrollers.ts';
import { statefulsets } from './kinds/workloads/statefulsets.ts';

/** All kinds in the order of `kubectl api-resources`: the core group first, then by group and name. */
export const allKinds: readonly Kind[] = sortKinds([
  apiservices,
  bindings,
  certificatesigningrequests,
  clusterrolebindings,
  clusterroles,
  componentstatuses,
  configmaps,
  controllerrevisions,
  cronjobs,
  csidrivers,
  csinodes,
  customresourcedefinitions,
  daemonsets,
  deployments,
  endpoints,
  endpointslices,
  events,
  horizontalpodautoscalers,
  ingressclasses,
  ingresses,
  jobs,
  leases,
  limitranges,
  mutatingwebhookconfigurations,
  namespaces,
  networkpolicies,
  nodes,
  persistentvolumeclaims,
  persistentvolumes,
  poddisruptionbudgets,
  pods,
  podtemplates,
  priorityclasses,
  replicasets,
  replicationcontrollers,
  resourcequotas,
  localsubjectaccessreviews,
  selfsubjectaccessreviews,
  selfsubjectreviews,
  selfsubjectrulesreviews,
  subjectaccessreviews,
  tokenreviews,
  rolebindings,
  roles,
  runtimeclasses,
  secrets,
  serviceaccounts,
  services,
  statefulsets,
  storageclasses,
  validatingwebhookconfigurations,
  volumeattachments,
  csistoragecapacities,
  flowschemas,
  ipaddresses,
  prioritylevelconfigurations,
  servicecidrs,
  volumeattributesclasses,
  mutatingadmissionpolicies,
  mutatingadmissionpolicybindings,
  validatingadmissionpolicies,
  validatingadmissionpolicybindings,
  deviceclasses,
  resourceclaims,
  resourceclaimtemplates,
  resourceslices,
  devicetaintrules,
  clustertrustbundles,
  podcertificaterequests,
  storageversionmigrations,
]);

/** Second versions of kinds, such as events.k8s.io/v1 Event: the same stored objects in another form. */
export const otherVersions: readonly Kind[] = [eventsV1, autoscalersV1];

export { previewVersions };

const byResource = new Map(allKinds.map((kind) => [`${kind.group}/${kind.plural}`, kind]));
const byKind = new Map(
  [...allKinds, ...otherVersions, ...previewVersions].map((kind) => [`${kind.apiVersion}/${kind.kind}`, kind]),
);

/** The kind for the group and resource in a REST path (`apps`, `deployments`). */
export function kindOfResource(group: string, resource: string): Kind | undefined {
  return byResource.get(`${group}/${resource}`);
}

/** The kind of an object (`apps/v1`, `Deployment`). */
export function kindOf(apiVersion: string, kind: string): Kind | undefined {
  return byKind.get(`${apiVersion}/${kind}`);
}

/** The kind of an object; throws when it is unknown. */
export function mustKindOf(object: { readonly apiVersion: string; readonly kind: string }): Kind {
  const kind = kindOf(object.apiVersion, object.kind);
  if (kind === undefined) throw new Error(`no kind ${object.kind} in ${object.apiVersion}`);
  return kind;
}

/**
 * The kind for a name as users write it: `pods`, `po`, `pod`, `Pod`, `deploy.apps`, `deployments.v1.apps`. The core group wins, then the order of
 * `allKinds`. Includes kinds that are only posted (reviews, bindings).
 */
export function findKind(name: string): Kind | undefined {
  const wanted = name.toLowerCase();
  const [resource = '', ...rest] = wanted.split('.');
  return allKinds.find((kind) => {
    const called = resource === kind.plural || resource === kind.singular || kind.shortNames.includes(resource);
    if (!called) return false;
    const group = rest.join('.');
    return group === '' || group === kind.group || group === `${kind.version}.${kind.group}` || group === kind.version;
  });
}

/** The kinds of a category, such as `all` in `kubectl get all`. */
export function kindsOfCategory(category: string): readonly Kind[] {
  return allKinds.filter((kind) => kind.categories.includes(category));
}

/** The etcd key of an object: `/registry/pods/default/web`. */
export function storageKey(kind: Kind, namespace: string | undefined, name: string): string {
  return kind.namespaced ? `${kind.storagePrefix}/${namespace ?? ''}/${name}` : `${kind.storagePrefix}/${name}`;
}

/** The prefix of a kind's etcd keys, optionally in one namespace: `/registry/pods/default/`. */
export function storageRange(kind: Kind, namespace?: string): string {
  if (!kind.namespaced || namespace === undefined || namespace === '') return `${kind.storagePrefix}/`;
  return `${kind.storagePrefix}/${namespace}/`;
}

/** Kind, namespace and name for an etcd key; undefined when it is not an object of a known kind. */
export function parseStorageKey(key: string): { kind: Kind; namespace: string; name: string } | undefined {
  for (const kind of kindsByLongestPrefix) {
    if (!key.startsWith(`${kind.storagePrefix}/`)) continue;
    const rest = key.slice(kind.storagePrefix.length + 1);
    if (!kind.namespaced) return { kind, namespace: '', name: rest };
    const slash = rest.indexOf('/');
    return slash < 0 ? undefined : { kind, namespace: rest.slice(0, slash), name: rest.slice(slash + 1) };
  }
  return undefined;
}

const kindsByLongestPrefix = allKinds
  .filter((kind) => kind.stored)
  .sort((a, b) => b.storagePrefix.length - a.storagePrefix.length);

function sortKinds(kinds: readonly Kind[]): readonly Kind[] {
  const key = (kind: Kind): string => `${kind.group === '' ? '0' : `1${kind.group}`}/${kind.plural}`;
  return [...kinds].sort((a, b) => (key(a) < key(b) ? -1 : 1));
}

const byPlural = new Map<string, Kind[]>();
for (const kind of [...allKinds, ...otherVersions, ...previewVersions])
  byPlural.set(kind.plural, [kind, ...(byPlural.get(kind.plural) ?? [])]);

/** Built-in kinds only, so it needs no cluster. */
export function builtInKind(group: string, version: string, plural: string): Kind | undefined {
  return byPlural.get(plural)?.find((kind) => kind.group === group && kind.version === version);
}
