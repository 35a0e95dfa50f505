/** Types shared by all objects, and those of the API itself, such as Status and WatchEvent. */

export type Opt<T> = T | undefined;
export type StringMap = Readonly<Record<string, string>>;

/** A quantity as written: `250m`, `64Mi`, `2`; parse it with `quantity.ts`. */
export type Quantity = string | number;

/** RFC 3339 in UTC with whole seconds: `2026-01-01T09:00:00Z`. */
export type Time = string;

export interface OwnerReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly controller?: Opt<boolean>;
  readonly blockOwnerDeletion?: Opt<boolean>;
}

export interface ManagedFieldsEntry {
  readonly manager: string;
  readonly operation: 'Apply' | 'Update';
  readonly apiVersion: string;
  readonly time?: Opt<Time>;
  readonly fieldsType: 'FieldsV1';
  readonly fieldsV1: unknown;
  readonly subresource?: Opt<string>;
}

export interface ObjectMeta {
  readonly name: string;
  readonly generateName?: Opt<string>;
  /** No longer stored. */
  readonly selfLink?: Opt<string>;
  readonly namespace?: Opt<string>;
  readonly uid?: Opt<string>;
  readonly resourceVersion?: Opt<string>;
  readonly generation?: Opt<number>;
  readonly creationTimestamp?: Opt<Time>;
  readonly deletionTimestamp?: Opt<Time>;
  readonly deletionGracePeriodSeconds?: Opt<number>;
  readonly labels?: Opt<StringMap>;
  readonly annotations?: Opt<StringMap>;
  readonly ownerReferences?: Opt<readonly OwnerReference[]>;
  readonly finalizers?: Opt<readonly string[]>;
  readonly managedFields?: Opt<readonly ManagedFieldsEntry[]>;
}

/** Any API object; to read `spec`, `status` and others, use the interface of its kind. */
export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: ObjectMeta;
  readonly [field: string]: unknown;
}

export interface Typed<Kind extends string> {
  readonly apiVersion: string;
  readonly kind: Kind;
  readonly metadata: ObjectMeta;
  readonly [field: string]: unknown;
}

export interface ListMeta {
  readonly resourceVersion?: Opt<string>;
  readonly continue?: Opt<string>;
  readonly remainingItemCount?: Opt<number>;
}

export interface KubeList<T extends KubeObject = KubeObject> {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: ListMeta;
  readonly items: readonly T[];
}

/** The API server's answer for failures, and for some successes without an object. */
export interface Status {
  readonly apiVersion: 'v1';
  readonly kind: 'Status';
  readonly metadata: ListMeta;
  readonly status: 'Success' | 'Failure';
  readonly message?: Opt<string>;
  readonly reason?: Opt<string>;
  readonly details?: Opt<StatusDetails>;
  readonly code: number;
}

export interface StatusDetails {
  readonly name?: Opt<string>;
  readonly group?: Opt<string>;
  readonly kind?: Opt<string>;
  readonly uid?: Opt<string>;
  readonly causes?: Opt<readonly StatusCause[]>;
  readonly retryAfterSeconds?: Opt<number>;
}

export interface StatusCause {
  readonly reason?: Opt<string>;
  readonly message?: Opt<string>;
  readonly field?: Opt<string>;
}

export interface WatchEvent<T extends KubeObject = KubeObject> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: T;
}

export interface LabelSelector {
  readonly matchLabels?: Opt<StringMap>;
  readonly matchExpressions?: Opt<readonly LabelSelectorRequirement[]>;
}

export interface LabelSelectorRequirement {
  readonly key: string;
  readonly operator: string;
  readonly values?: Opt<readonly string[]>;
}

export interface Condition {
  readonly type: string;
  readonly status: 'True' | 'False' | 'Unknown';
  readonly reason?: Opt<string>;
  readonly message?: Opt<string>;
  readonly lastTransitionTime?: Opt<Time>;
  readonly lastProbeTime?: Opt<Time | null>;
  readonly lastHeartbeatTime?: Opt<Time>;
  readonly lastUpdateTime?: Opt<Time>;
  readonly observedGeneration?: Opt<number>;
}

export type ResourceList = Readonly<Record<string, Quantity>>;

export interface ResourceRequirements {
  readonly requests?: Opt<ResourceList>;
  readonly limits?: Opt<ResourceList>;
  readonly claims?: Opt<readonly { readonly name: string; readonly request?: Opt<string> }[]>;
}

export interface ObjectReference {
  readonly apiVersion?: Opt<string>;
  readonly kind?: Opt<string>;
  readonly namespace?: Opt<string>;
  readonly name?: Opt<string>;
  readonly uid?: Opt<string>;
  readonly fieldPath?: Opt<string>;
  readonly resourceVersion?: Opt<string>;
}
