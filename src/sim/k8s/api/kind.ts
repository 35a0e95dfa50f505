/**
 * The definition of an API kind: its names, and how objects are stored, defaulted, validated, updated, printed and selected.
 * Each kind is a file under `kinds/` that calls `defineKind`; `kinds.ts` lists them all.
 */
import { withFields } from '../../lib/map-same.ts';
import type { Schema } from './custom/structural-schema.ts';
import { decodedEqual } from './equal.ts';
import { type FieldError, invalid } from './field-error.ts';
import { validateKubeFinalizers, validateMetadata, validateMetadataUpdate } from './metadata.ts';
import { nameIsDnsSubdomain, nameIsPathSegment } from './names.ts';
import { type Cell, type Column, createdAtColumns, createdAtRow } from './table.ts';
import type { KubeObject } from './types.ts';
import { withDeclaredErrors } from './validation/declared/declared-errors.ts';
import type { Webhook } from './validation/webhook-validation.ts';

export interface Kind<T extends KubeObject = KubeObject> {
  /** Empty for the core group. */
  readonly group: string;
  readonly version: string;
  /** `v1`, `apps/v1` */
  readonly apiVersion: string;
  readonly kind: string;
  readonly listKind: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly namespaced: boolean;
  /** `status`, `scale`, `log`, `exec`, `binding`, `eviction`, … */
  readonly subresources: readonly string[];
  readonly verbs: readonly string[];
  /** False for reviews and bindings, which are answered but not stored. */
  readonly stored: boolean;
  /** The version in which objects are stored, if it differs from the served one. */
  readonly storageVersion: { readonly group: string; readonly version: string };
  /** Converts between the served and the stored version; absent when they are the same. */
  readonly conversion?: Conversion | undefined;
  /** Schema of a custom resource; absent for built-in kinds. */
  readonly custom?: Schema | undefined;
  /** The schemas of all versions of a custom resource, by apiVersion. */
  readonly customVersions?: ReadonlyMap<string, Schema> | undefined;
  /** The definition of this custom resource is being deleted, so no object can be created. */
  readonly isTerminating?: boolean | undefined;
  /** The conversion webhook of a custom resource; absent when versions differ only in `apiVersion`. */
  readonly converter?: Converter | undefined;
  /** `/registry/pods`; followed by `/namespace/name` or `/name`. */
  readonly storagePrefix: string;
  /** The type's name in `schema.ts`: `core.Pod`. */
  readonly schema: string;
  /** A PUT creates the object if it does not exist. */
  readonly createOnUpdate: boolean;
  /** An update may omit resourceVersion. */
  readonly unconditionalUpdate: boolean;
  /** Why an object that fits the schema still cannot be decoded; undefined if it can. */
  readonly undecodable?: ((object: KubeObject) => string | undefined) | undefined;
  /** Fills in defaults. Idempotent; returns the same object when nothing was missing. */
  defaults(object: T): T;
  /** Drops fields a client may not set on creation (status), and sets generation 1. */
  prepareCreate(object: T): T;
  /** Keeps fields that an update may not change (status), and increments the generation when the spec changed. */
  prepareUpdate(object: T, old: T): T;
  /**
   * For the status subresource: keeps everything except the status.
   * @param now  RFC 3339: `2026-01-01T09:00:00Z`
   */
  prepareStatusUpdate(object: T, old: T, now: string): T;
  /** All errors of a new object, including its metadata. */
  validate(object: T): readonly FieldError[];
  /**
   * All errors of an update, including changes of immutable fields.
   * @param warn  receives the errors that are tolerated because the old object had them too
   */
  validateUpdate(object: T, old: T, warn?: (text: string) => void): readonly FieldError[];
  validateStatusUpdate(object: T, old: T, warn?: (text: string) => void): readonly FieldError[];
  /** Texts of `Warning:` headers. @param sent  the new object before `prepareCreate` */
  warnings(object: T, old?: T, sent?: T): readonly string[];
  /** The warning for every request to a deprecated API. */
  readonly deprecation?: string | undefined;
  /**
   * The grace period of a deletion in seconds, in which the object stays so that its owner can clean up; undefined: it is removed
   * at once.
   * @param requestedSeconds  from the DeleteOptions, if set
   */
  deletionGraceSeconds(object: T, requestedSeconds: number | undefined): number | undefined;
  /** Finalizer added on deletion, for the controller that has to clean up. */
  readonly cleanupFinalizer?: string | undefined;
  readonly columns: readonly Column[];
  /**
   * The cells of a table row, one for each column.
   * @param nowMs  simulated wall clock, for ages
   * @param wide   always true in the API server; false shortens long load-balancer addresses
   */
  row(object: T, nowMs: number, wide?: boolean): readonly Cell[];
  /** The order of table rows; by default sorted by name. Equal rows stay sorted by name. */
  compareRows?(left: T, right: T): number;
  /** The name that the table of a list marks with `(default)`. The table of a single object marks none. */
  defaultOfList?(objects: readonly T[]): string | undefined;
  /** The fields that field selectors support. */
  selectableFields(object: T): Readonly<Record<string, string>>;
  /** The error for a field that field selectors do not support, or undefined. */
  unselectable(field: string): string | undefined;
  /** The fields behind the scale subresource; absent: the kind cannot be scaled. */
  readonly scale?: ScaleAccess<T> | undefined;
}

export interface Conversion {
  toStored(object: KubeObject): KubeObject;
  fromStored(object: KubeObject): KubeObject;
  /** The stored version's name for a field of a field selector; absent when the names are the same. */
  storedLabel?(field: string): string;
}

/** The conversion webhook of a CustomResourceDefinition. */
export interface Converter {
  readonly clientConfig: Webhook['clientConfig'];
  readonly reviewVersions: readonly string[];
  /** Generation of the definition; objects converted for an older one are converted again. */
  readonly generation: number;
}

export interface ScaleAccess<T extends KubeObject = KubeObject> {
  /** Where the wanted number is, if not at `spec.replicas`. */
  readonly path?: readonly string[];
  replicas(object: T): number;
  statusReplicas(object: T): number;
  /** As a string: `app=web`. */
  selector(object: T): string;
  withReplicas(object: T, replicas: number): T;
  /** Why the Scale of this object cannot be read; undefined if it can. */
  unreadable?(object: T): string | undefined;
}

/** What a file under `kinds/` defines; everything else has a default. */
export interface KindDefinition<T extends KubeObject> {
  readonly group?: string;
  readonly version?: string;
  readonly kind: string;
  readonly plural: string;
  readonly singular?: string;
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly namespaced: boolean;
  readonly subresources?: readonly string[];
  readonly verbs?: readonly string[];
  readonly stored?: boolean;
  readonly storageVersion?: { readonly group: string; readonly version: string };
  readonly storagePrefix?: string;
  readonly schema: string;
  readonly createOnUpdate?: boolean;
  readonly unconditionalUpdate?: boolean;
  /** Validates a name, or with `isPrefix` a generateName. */
  readonly validateName?: (name: string, isPrefix: boolean, object: T) => readonly string[];
  readonly undecodable?: (object: KubeObject) => string | undefined;
  readonly defaults?: (object: T) => T;
  readonly prepareCreate?: (object: T) => T;
  readonly prepareUpdate?: (object: T, old: T) => T;
  readonly prepareStatusUpdate?: (object: T, old: T, now: string) => T;
  /** Validates everything except the metadata. */
  readonly validate?: (object: T) => readonly FieldError[];
  /** Errors of an update that neither `validate` nor the metadata checks report. */
  readonly validateUpdate?: (object: T, old: T) => readonly FieldError[];
  /** False: updates are checked by `validateUpdate` only. */
  readonly revalidateOnUpdate?: boolean;
  readonly validateStatusUpdate?: (object: T, old: T) => readonly FieldError[];
  readonly warnings?: (object: T, old?: T, sent?: T) => readonly string[];
  readonly deprecation?: string;
  readonly deletionGraceSeconds?: (object: T, requestedSeconds: number | undefined) => number | undefined;
  readonly cleanupFinalizer?: string;
  /** Status of a new object; absent: the kind has no status. */
  readonly initialStatus?: Readonly<Record<string, unknown>>;
  /** Whether an update increments `metadata.generation`; absent: the kind has no generation. */
  readonly raisesGeneration?: (object: T, old: T, given: T) => boolean;
  readonly columns?: readonly Column[];
  readonly row?: (object: T, nowMs: number, wide: boolean) => readonly Cell[];
  readonly compareRows?: (left: T, right: T) => number;
  readonly defaultOfList?: (objects: readonly T[]) => string | undefined;
  readonly selectableFields?: (object: T) => Readonly<Record<string, string>>;
  /** Names of the selectable fields, without those of the metadata. */
  readonly fieldLabels?: readonly string[];
  readonly scale?: ScaleAccess<T>;
}

export const ALL_VERBS = ['create', 'delete', 'deletecollection', 'get', 'list', 'patch', 'update', 'watch'] as const;

export function defineKind<T extends KubeObject>(definition: KindDefinition<T>): Kind<T> {
  const { group = '', version = 'v1', namespaced, plural, kind } = definition;
  const { validateName = nameIsDnsSubdomain } = definition;
  const metadataErrors = (object: T) =>
    validateMetadata(object.metadata, namespaced, (name, isPrefix) => validateName(name, isPrefix, object));
  const validateSpec = definition.validate ?? noErrors;
  const { raisesGeneration } = definition;
  const hasStatus = definition.subresources?.includes('status') ?? false;
  const initialStatus = definition.initialStatus;
  const metadataFields = (object: T): Readonly<Record<string, string>> => ({
    'metadata.name': object.metadata.name,
    ...(namespaced && { 'metadata.namespace': object.metadata.namespace ?? '' }),
  });
  const isGeneric = GENERIC_GROUPS.test(group) || (group.includes('.') && !group.endsWith('.k8s.io'));
  const isValidatedAsNew = definition.schema !== '' && VALIDATED_AS_NEW.test(plural);
  const finalizerErrors = ({ metadata: { finalizers } }: T): readonly FieldError[] => {
    if (isGeneric || finalizers === undefined) return NO_ERRORS;
    const errors: FieldError[] = [];
    validateKubeFinalizers(errors, finalizers, (i) => `metadata.finalizers[${i}]`);
    return errors;
  };
  /** The real server validates the metadata of an update several times, and reports each error as often. */
  const updatedMetadataErrors = (object: T, old: T, asNew: boolean): readonly FieldError[] => {
    const { metadata } = object;
    const errors = joined(validateMetadataUpdate(metadata, old.metadata), finalizerErrors(object));
    const isSame =
      metadata.generateName === old.metadata.generateName && metadata.finalizers === old.metadata.finalizers;
    if (errors.length === 0 && isSame) return errors;
    const anew = asNew ? metadataErrors(object) : [];
    return [...errors, ...errors, ...validateMetadata(metadata, namespaced, nameIsPathSegment), ...anew];
  };
  return {
    group,
    version,
    apiVersion: group === '' ? version : `${group}/${version}`,
    kind,
    listKind: `${kind}List`,
    plural,
    singular: definition.singular ?? kind.toLowerCase(),
    shortNames: definition.shortNames ?? [],
    categories: definition.categories ?? [],
    namespaced,
    subresources: definition.subresources ?? [],
    verbs: definition.verbs ?? ALL_VERBS,
    stored: definition.stored ?? true,
    storageVersion: definition.storageVersion ?? { group, version },
    storagePrefix: definition.storagePrefix ?? `/registry/${plural}`,
    schema: definition.schema,
    createOnUpdate: definition.createOnUpdate ?? false,
    unconditionalUpdate: definition.unconditionalUpdate ?? true,
    undecodable: definition.undecodable,
    defaults: definition.defaults ?? same,
    prepareCreate(object) {
      let prepared: T = object;
      if (hasStatus && initialStatus !== undefined) prepared = { ...prepared, status: initialStatus };
      if (raisesGeneration !== undefined) prepared = withGeneration(prepared, 1);
      return definition.prepareCreate === undefined ? prepared : definition.prepareCreate(prepared);
    },
    prepareUpdate(object, old) {
      let prepared: T = object;
      if (hasStatus) prepared = withField(prepared, 'status', old['status']);
      if (definition.prepareUpdate !== undefined) prepared = definition.prepareUpdate(prepared, old);
      if (raisesGeneration === undefined) return prepared;
      return withGeneration(
        prepared,
        (old.metadata.generation ?? 0) + (raisesGeneration(prepared, old, object) ? 1 : 0),
      );
    },
    prepareStatusUpdate(object, old, now) {
      const prepared: T = withField({ ...old, metadata: object.metadata }, 'status', object['status']);
      return definition.prepareStatusUpdate === undefined
        ? prepared
        : definition.prepareStatusUpdate(prepared, old, now);
    },
    validate(object) {
      const errors = joined(joined(metadataErrors(object), finalizerErrors(object)), validateSpec(object));
      return withDeclaredErrors(joined(errors, reservedNameErrors(group, object)), definition.schema, object);
    },
    validateUpdate(object, old) {
      const metadata = updatedMetadataErrors(object, old, isValidatedAsNew);
      const spec = definition.revalidateOnUpdate === false ? NO_ERRORS : validateSpec(object);
      const errors = joined(joined(metadata, spec), definition.validateUpdate?.(object, old) ?? NO_ERRORS);
      const isTolerated = errors.some(lacksImageReference) && validateSpec(old).some(lacksImageReference);
      const refused = isTolerated ? errors.filter((error) => !lacksImageReference(error)) : errors;
      return withDeclaredErrors(refused, definition.schema, object, old);
    },
    validateStatusUpdate(object, old) {
      const metadata = updatedMetadataErrors(object, old, false);
      const errors = joined(metadata, definition.validateStatusUpdate?.(object, old) ?? NO_ERRORS);
      return withDeclaredErrors(errors, definition.schema, object, old);
    },
    warnings: definition.warnings ?? noErrors,
    deprecation: definition.deprecation,
    deletionGraceSeconds: definition.deletionGraceSeconds ?? noGrace,
    cleanupFinalizer: definition.cleanupFinalizer,
    columns: definition.columns ?? createdAtColumns,
    row(object, nowMs, wide = true) {
      return definition.row === undefined ? createdAtRow(object) : definition.row(object, nowMs, wide);
    },
    ...(definition.compareRows !== undefined && { compareRows: definition.compareRows }),
    ...(definition.defaultOfList !== undefined && { defaultOfList: definition.defaultOfList }),
    selectableFields(object) {
      const own = definition.selectableFields;
      return own === undefined ? metadataFields(object) : { ...metadataFields(object), ...own(object) };
    },
    unselectable(field) {
      const { fieldLabels } = definition;
      if (field === 'metadata.name' || (field === 'metadata.namespace' && (namespaced || fieldLabels === undefined))) {
        return undefined;
      }
      if (fieldLabels === undefined) {
        return `"${field}" is not a known field selector: only "metadata.name", "metadata.namespace"`;
      }
      if (fieldLabels.includes(field)) return undefined;
      return kind === 'Job' ? `field label "${field}" not supported for Job` : `field label not supported: ${field}`;
    },
    scale: definition.scale,
  };
}

/** @source pkg/apis/admissionregistration/validation ValidateStaticSuffix */
function reservedNameErrors(group: string, { metadata: { name } }: KubeObject): readonly FieldError[] {
  if (group !== 'admissionregistration.k8s.io' || !name?.endsWith('.static.k8s.io')) return NO_ERRORS;
  const detail =
    'names ending with ".static.k8s.io" are reserved for static manifest-based configurations and cannot be managed via the API';
  return [invalid('metadata.name', name, detail)];
}

/** Older releases accepted a template with an image volume that names no image, and such an object can still be updated. */
function lacksImageReference({ type, field }: FieldError): boolean {
  return type === 'FieldValueRequired' && field.endsWith('.image.reference');
}

/** Built-in kinds whose update strategy also runs the validation of new objects. */
const VALIDATED_AS_NEW =
  /role|^(config|ingress|namespa|persist|pods|runtime|secret|servicea|storage|nodes|endpoint|csinodes|volume|limit|controller|ipadd|device|resourceclaims|validating|mutating|leases|flow|prioritylevel|certif|clustertrust|apiserv)/;

/** Groups whose metadata is validated like that of custom resources: finalizers need no domain. */
const GENERIC_GROUPS = /^(admissionregistration|apiextensions|apiregistration|coordination)\.k8s\.io$|^policy$/;

/** A `prepareStatusUpdate` for kinds whose status subresource cannot change the metadata. */
export function withOldMetadata<T extends KubeObject>(object: T, old: T): T {
  const { labels, annotations, finalizers, ownerReferences, deletionTimestamp } = old.metadata;
  const kept = { labels, annotations, finalizers, ownerReferences, deletionTimestamp };
  return { ...object, metadata: withFields(object.metadata, kept) };
}

/** The usual `raisesGeneration`. */
export function specChanged(object: KubeObject, old: KubeObject): boolean {
  return object['spec'] !== old['spec'] && !decodedEqual(object['spec'], old['spec']);
}

/** The object with one field changed; undefined removes the field. */
export function withField<T extends KubeObject>(object: T, field: string, value: unknown): T {
  if (object[field] === value) return object;
  if (value !== undefined) return { ...object, [field]: value };
  const { [field]: _dropped, ...rest } = object as KubeObject;
  return rest as unknown as T;
}

function withGeneration<T extends KubeObject>(object: T, generation: number): T {
  if ((object.metadata.generation ?? 0) === generation) return object;
  return { ...object, metadata: { ...object.metadata, generation } };
}

const NO_ERRORS: readonly never[] = [];

function noErrors(): readonly never[] {
  return NO_ERRORS;
}

function noGrace(): undefined {
  return undefined;
}

function same<T>(object: T): T {
  return object;
}

function joined(first: readonly FieldError[], second: readonly FieldError[]): readonly FieldError[] {
  if (first.length === 0) return second;
  return second.length === 0 ? first : [...first, ...second];
}
