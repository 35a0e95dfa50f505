/** Shared informer caches of the controller manager: one informer per resource, with the indexes the controllers need. */

import { text } from '../../lib/fields.ts';
import type { APIService } from '../api/kinds/cluster/apiservices.ts';
import type { CustomResourceDefinition } from '../api/kinds/cluster/customresourcedefinitions.ts';
import type { DeviceTaintRule } from '../api/kinds/cluster/devicetaintrules.ts';
import type { StorageVersionMigration } from '../api/kinds/cluster/storageversionmigrations.ts';
import type { CSIDriver } from '../api/kinds/storage/csidrivers.ts';
import type { VolumeAttachment } from '../api/kinds/storage/volumeattachments.ts';
import { allKinds, kindOf } from '../api/kinds.ts';
import { claimNamesOf } from '../api/pods/pod-claims.ts';
import type * as api from '../api/types.ts';
import type { ResourceClaim, ResourceClaimTemplate } from '../api/validation/devices/device-claim.ts';
import type { ResourceSlice } from '../api/validation/devices/device-slice.ts';
import { defineInformers, type InformerDefinition } from '../client/informer.ts';
import { logWatchFailure } from '../client/watch-failure.ts';

/** The type of the objects in each cache that always runs. */
type BuiltInTypes = {
  pods: api.Pod;
  nodes: api.Node;
  namespaces: api.Namespace;
  services: api.Service;
  endpoints: api.Endpoints;
  endpointslices: api.EndpointSlice;
  serviceaccounts: api.ServiceAccount;
  configmaps: api.ConfigMap;
  deployments: api.Deployment;
  replicasets: api.ReplicaSet;
  statefulsets: api.StatefulSet;
  daemonsets: api.DaemonSet;
  controllerrevisions: api.ControllerRevision;
  jobs: api.Job;
  cronjobs: api.CronJob;
  horizontalpodautoscalers: api.HorizontalPodAutoscaler;
  replicationcontrollers: api.ReplicationController;
  poddisruptionbudgets: api.PodDisruptionBudget;
  resourcequotas: api.ResourceQuota;
  limitranges: api.LimitRange;
  secrets: api.Secret;
  podtemplates: api.KubeObject;
  persistentvolumeclaims: api.PersistentVolumeClaim;
  persistentvolumes: api.PersistentVolume;
  storageclasses: api.StorageClass;
  ingresses: api.Ingress;
  networkpolicies: api.NetworkPolicy;
  roles: api.RoleObject;
  rolebindings: api.RoleBindingObject;
  clusterroles: api.RoleObject;
  clusterrolebindings: api.RoleBindingObject;
  certificatesigningrequests: api.CertificateSigningRequest;
  customresourcedefinitions: CustomResourceDefinition;
  apiservices: APIService;
  leases: api.Lease;
  clustertrustbundles: api.ClusterTrustBundle;
  podcertificaterequests: api.PodCertificateRequest;
  storageversionmigrations: StorageVersionMigration;
  devicetaintrules: DeviceTaintRule;
};

export const VOLUME_ATTACHMENTS = '/apis/storage.k8s.io/v1/volumeattachments';
export const CSI_DRIVERS = '/apis/storage.k8s.io/v1/csidrivers';
export const RESOURCE_CLAIMS = '/apis/resource.k8s.io/v1/resourceclaims';
export const RESOURCE_SLICES = '/apis/resource.k8s.io/v1/resourceslices';
export const CLAIM_TEMPLATES = '/apis/resource.k8s.io/v1/resourceclaimtemplates';

/** Namespaced kinds that few clusters use. Their caches start when a quota or a controller needs them. */
export const RARE_RESOURCES: readonly CustomName[] = [
  RESOURCE_CLAIMS,
  CLAIM_TEMPLATES,
  '/apis/storage.k8s.io/v1/csistoragecapacities',
];

type BuiltIn = keyof BuiltInTypes;
/** Caches that start at run time, such as those of custom resources, are named by their collection path. */
export type CustomName = `/apis/${string}`;
export type ResourceName = BuiltIn | CustomName;

export type ResourceTypes = BuiltInTypes & {
  [VOLUME_ATTACHMENTS]: VolumeAttachment;
  [CSI_DRIVERS]: CSIDriver;
  [RESOURCE_CLAIMS]: ResourceClaim;
  [RESOURCE_SLICES]: ResourceSlice;
  [CLAIM_TEMPLATES]: ResourceClaimTemplate;
  [path: CustomName]: api.KubeObject;
};
export type ObjectOf<Name extends ResourceName> = ResourceTypes[Name];

const byOwner = (object: api.KubeObject): readonly string[] => {
  const owners = object.metadata.ownerReferences;
  if (owners === undefined || owners.length === 0) return NONE;
  return owners.map((owner) => owner.uid);
};
/** Objects without a controller, by namespace: candidates for adoption. */
const orphans = (object: api.KubeObject): readonly string[] =>
  object.metadata.ownerReferences?.some((owner) => owner.controller === true) ? NONE : byNamespace(object);
const byNamespace = (object: api.KubeObject): readonly string[] => [object.metadata.namespace ?? ''];
const NONE: readonly string[] = Object.freeze([]);

const owned = { byOwner, byNamespace };
const clusterOwned = { byOwner };

const definitions: { readonly [Name in BuiltIn]: InformerDefinition<BuiltInTypes[Name]> } = {
  pods: {
    path: '/api/v1/pods',
    indexes: {
      ...owned,
      byNode: (pod) => {
        const node = pod.spec.nodeName;
        return node === undefined || node === '' ? NONE : [node];
      },
      byClaim: (pod) => claimNamesOf(pod).map((name) => `${pod.metadata.namespace}/${name}`),
      orphans,
    },
  },
  nodes: { path: '/api/v1/nodes', indexes: clusterOwned },
  namespaces: { path: '/api/v1/namespaces', indexes: clusterOwned },
  services: { path: '/api/v1/services', indexes: owned },
  endpoints: { path: '/api/v1/endpoints', indexes: owned },
  endpointslices: {
    path: '/apis/discovery.k8s.io/v1/endpointslices',
    indexes: {
      ...owned,
      byService: (slice) => {
        const service = slice.metadata.labels?.['kubernetes.io/service-name'];
        return service === undefined ? NONE : [`${slice.metadata.namespace}/${service}`];
      },
    },
  },
  serviceaccounts: { path: '/api/v1/serviceaccounts', indexes: owned },
  configmaps: { path: '/api/v1/configmaps', indexes: owned },
  deployments: { path: '/apis/apps/v1/deployments', indexes: owned },
  replicasets: { path: '/apis/apps/v1/replicasets', indexes: { ...owned, orphans } },
  statefulsets: { path: '/apis/apps/v1/statefulsets', indexes: owned },
  daemonsets: { path: '/apis/apps/v1/daemonsets', indexes: owned },
  controllerrevisions: { path: '/apis/apps/v1/controllerrevisions', indexes: { ...owned, orphans } },
  jobs: { path: '/apis/batch/v1/jobs', indexes: { ...owned, orphans } },
  cronjobs: { path: '/apis/batch/v1/cronjobs', indexes: owned },
  horizontalpodautoscalers: { path: '/apis/autoscaling/v2/horizontalpodautoscalers', indexes: owned },
  replicationcontrollers: { path: '/api/v1/replicationcontrollers', indexes: owned },
  poddisruptionbudgets: { path: '/apis/policy/v1/poddisruptionbudgets', indexes: owned },
  resourcequotas: { path: '/api/v1/resourcequotas', indexes: owned },
  limitranges: { path: '/api/v1/limitranges', indexes: owned },
  secrets: { path: '/api/v1/secrets', indexes: owned },
  podtemplates: { path: '/api/v1/podtemplates', indexes: owned },
  persistentvolumeclaims: {
    path: '/api/v1/persistentvolumeclaims',
    indexes: {
      ...owned,
      byVolume: (claim) => {
        const volume = claim.spec.volumeName;
        return volume === undefined || volume === '' ? NONE : [volume];
      },
    },
  },
  persistentvolumes: { path: '/api/v1/persistentvolumes', indexes: clusterOwned },
  storageclasses: { path: '/apis/storage.k8s.io/v1/storageclasses', indexes: clusterOwned },
  ingresses: { path: '/apis/networking.k8s.io/v1/ingresses', indexes: owned },
  networkpolicies: { path: '/apis/networking.k8s.io/v1/networkpolicies', indexes: owned },
  roles: { path: '/apis/rbac.authorization.k8s.io/v1/roles', indexes: owned },
  rolebindings: { path: '/apis/rbac.authorization.k8s.io/v1/rolebindings', indexes: owned },
  clusterroles: { path: '/apis/rbac.authorization.k8s.io/v1/clusterroles', indexes: clusterOwned },
  clusterrolebindings: { path: '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', indexes: clusterOwned },
  certificatesigningrequests: {
    path: '/apis/certificates.k8s.io/v1/certificatesigningrequests',
    indexes: clusterOwned,
  },
  customresourcedefinitions: { path: '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', indexes: clusterOwned },
  apiservices: { path: '/apis/apiregistration.k8s.io/v1/apiservices', indexes: clusterOwned },
  leases: { path: '/apis/coordination.k8s.io/v1/leases', indexes: owned },
  clustertrustbundles: { path: '/apis/certificates.k8s.io/v1/clustertrustbundles', indexes: clusterOwned },
  podcertificaterequests: { path: '/apis/certificates.k8s.io/v1/podcertificaterequests', indexes: owned },
  storageversionmigrations: {
    path: '/apis/storagemigration.k8s.io/v1/storageversionmigrations',
    indexes: clusterOwned,
  },
  devicetaintrules: { path: '/apis/resource.k8s.io/v1/devicetaintrules', indexes: clusterOwned },
};

export const resourceNames = Object.keys(definitions) as BuiltIn[];
const customIndexes = { ...owned, orphans };
const attachmentIndexes = {
  ...customIndexes,
  byNode: (attachment: api.KubeObject) => [text(attachment, 'spec', 'nodeName')],
  byVolume: (attachment: api.KubeObject) => [text(attachment, 'spec', 'source', 'persistentVolumeName')],
};
export const resources = defineInformers<ResourceTypes>(definitions, logWatchFailure, (path) =>
  path === VOLUME_ATTACHMENTS ? attachmentIndexes : customIndexes,
);

/** Collection path of a resource, in a namespace if given. */
export function collectionPath(resource: ResourceName, namespace?: string): string {
  const path = isResource(resource) ? definitions[resource].path : resource;
  if (namespace === undefined || namespace === '') return path;
  const slash = path.lastIndexOf('/');
  return `${path.slice(0, slash)}/namespaces/${namespace}${path.slice(slash)}`;
}

export function objectPath(
  resource: ResourceName,
  object: { readonly metadata: { readonly namespace?: string | undefined; readonly name: string } },
): string {
  return `${collectionPath(resource, object.metadata.namespace)}/${object.metadata.name}`;
}

/** Resources with the index `byOwner`: their objects may have owners. */
export const ownedResources: readonly ResourceName[] = resourceNames.filter((name) => {
  const { indexes } = definitions[name];
  return indexes !== undefined && 'byOwner' in indexes;
});

const KINDS: ReadonlyMap<string, BuiltIn> = new Map(
  allKinds.flatMap((kind) => {
    const root = kind.group === '' ? '/api' : `/apis/${kind.group}`;
    const resource = resourceNames.find((name) => definitions[name].path === `${root}/${kind.version}/${kind.plural}`);
    return resource === undefined ? [] : [[kind.kind, resource] as const];
  }),
);

export function resourceOfKind(kind: string): BuiltIn | undefined {
  return KINDS.get(kind);
}

/** The cache in which an owner of a built-in kind is found. Those of rare kinds start when an object first names such an owner. */
export function builtInOwnerCache({ apiVersion, kind }: api.OwnerReference): ResourceName | undefined {
  const found = kindOf(apiVersion, kind);
  if (found?.stored !== true || found.plural === 'events') return undefined;
  return KINDS.get(kind) ?? `/apis/${found.apiVersion}/${found.plural}`;
}

export function isResource(name: string): name is BuiltIn {
  return Object.hasOwn(definitions, name);
}
