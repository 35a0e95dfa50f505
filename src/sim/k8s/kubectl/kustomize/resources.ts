/**
 * The objects that a build has gathered, and how they are identified.
 * @source sigs.k8s.io/kustomize/api/resource/resource.go, api/resmap/reswrangler.go, kyaml/resid
 */

import { nameOf, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';

export interface ResourceId {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly name: string;
  /** Empty if the object names none. */
  readonly namespace: string;
}

export interface BuiltResource {
  readonly object: JsonObject;
  /** Oldest first. Patches, generators and references may use any of them. */
  readonly earlierIds: readonly ResourceId[];
  /** Those that its name has got, innermost first. */
  readonly prefixes: readonly string[];
  readonly suffixes: readonly string[];
  /** A generator has made it, and its name gets a hash of its final content. */
  readonly needsHash: boolean;
}

export function resourceOf(object: JsonObject, needsHash = false): BuiltResource {
  return { object, earlierIds: [], prefixes: [], suffixes: [], needsHash };
}

export function idOf(object: unknown): ResourceId {
  const [version = '', group = ''] = text(object, 'apiVersion').split('/').reverse();
  const namespace = text(object, 'metadata', 'namespace');
  return { group, version, kind: text(object, 'kind'), name: nameOf(object), namespace };
}

/** The original id comes first, and the present one last. */
export const idsOf = ({ earlierIds, object }: BuiltResource) => [...earlierIds, idOf(object)];

/** Replaces the object, and remembers the id that it had. */
export function renamed(item: BuiltResource, object: JsonObject): BuiltResource {
  return { ...item, object, earlierIds: idsOf(item) };
}

/** kustomize knows the types of Kubernetes 1.21. It takes every other type for a namespaced one, and replaces its lists whole. */
const CLUSTER_SCOPED = new Set(
  `Namespace Node PersistentVolume ComponentStatus ClusterRole ClusterRoleBinding CustomResourceDefinition APIService
  MutatingWebhookConfiguration ValidatingWebhookConfiguration CertificateSigningRequest IngressClass RuntimeClass
  PodSecurityPolicy PriorityClass StorageClass CSIDriver CSINode VolumeAttachment`.split(/\s+/),
);
const NEWER_KINDS = /AdmissionPolicy|^(FlowSchema|PriorityLevelConfiguration|Resource(Claim|Slice)|DeviceClass)/;

export const isKnownType = ({ group, kind, version }: ResourceId) =>
  /^v1(beta1)?$/.test(version) && /^[^.]*$|\.k8s\.io$/.test(group) && !NEWER_KINDS.test(kind);

export const isClusterScoped = (id: ResourceId) => CLUSTER_SCOPED.has(id.kind) && isKnownType(id);

export const namespaceOf = (id: ResourceId) => (isClusterScoped(id) ? '' : id.namespace || 'default');

const keyOf = (id: ResourceId) => idText({ ...id, namespace: namespaceOf(id) });

export function hasHadId(item: BuiltResource, id: ResourceId): boolean {
  return idsOf(item).some((each) => each.name === id.name && keyOf(each) === keyOf(id));
}

/** `Deployment.v1.apps/web.[noNs]` */
export function idText({ group, kind, name, namespace, version }: ResourceId): string {
  return `${kind || '[noKind]'}.${version || '[noVer]'}.${group || '[noGrp]'}/${name || '[noName]'}.${namespace || '[noNs]'}`;
}

export function repeatedId(items: readonly BuiltResource[]): ResourceId | undefined {
  const seen = new Set<string>();
  for (const id of items.map(({ object }) => idOf(object))) {
    if (seen.has(keyOf(id))) return id;
    seen.add(keyOf(id));
  }
  return undefined;
}

/** @returns kustomize's error if two of them have the same id */
export function clashIn(items: readonly BuiltResource[]): string | undefined {
  const id = repeatedId(items);
  return id && `may not add resource with an already registered id: ${idText(id)}`;
}
