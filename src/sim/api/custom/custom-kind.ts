/**
 * The kinds defined by a CustomResourceDefinition: one for each served version; all share the same stored objects.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresource/{strategy,validator}.go
 */
import { type DecodeResult, decodeObject } from '../decode.ts';
import { deepEqual, semanticEqual } from '../equal.ts';
import { type FieldError, goJson, invalid } from '../field-error.ts';
import { findResults, sprint } from '../json-path/json-path-eval.ts';
import { defineKind, type Kind, type ScaleAccess } from '../kind.ts';
import type { CustomResourceDefinition, PrinterColumn } from '../kinds/customresourcedefinitions.ts';
import { LEDGER, ledgerOf } from '../managed-fields/ledger.ts';
import { type Cell, type Column, columns, isConditionTrue } from '../table.ts';
import { ageOf } from '../time.ts';
import type { Condition, KubeObject } from '../types.ts';
import { validateValue } from './schema-validation.ts';
import { complete, type Fields, isFields, prune, type Schema } from './structural-schema.ts';
import { hasRules, validateRules } from './validation-rules.ts';

type Version = CustomResourceDefinition['spec']['versions'][number];

const known = new WeakMap<KubeObject, readonly Kind[]>();

/** The kinds of a definition, storage version first; none until its names are accepted and it is established. */
export function kindsOfDefinition(definition: CustomResourceDefinition): readonly Kind[] {
  let kinds = known.get(definition);
  if (kinds === undefined) {
    const established = isConditionTrue(conditionsOf(definition), 'Established');
    const versions = established ? definition.spec.versions.filter(({ served, storage }) => served || storage) : [];
    const inOrder = [...versions].sort((a, b) => Number(b.storage) - Number(a.storage));
    kinds = inOrder.map((version) => customKind(definition, version));
    known.set(definition, kinds);
  }
  return kinds;
}

export function conditionsOf(definition: KubeObject): readonly Condition[] {
  const status = definition['status'] as { readonly conditions?: readonly Condition[] | null } | undefined;
  return status?.conditions ?? [];
}

function customKind({ spec, metadata }: CustomResourceDefinition, version: Version): Kind {
  const { group, names } = spec;
  const schema: Schema = version.schema?.openAPIV3Schema ?? {};
  const apiVersion = `${group}/${version.name}`;
  const subresources = version.subresources ?? {};
  const hasStatus = subresources.status !== undefined;
  const paths = subresources.scale;
  const stored = spec.versions.find(({ storage }) => storage)?.name ?? version.name;
  const { clientConfig, conversionReviewVersions = [] } =
    (spec.conversion?.strategy === 'Webhook' ? spec.conversion.webhook : undefined) ?? {};
  const ruled = hasRules(schema);
  const validate = (object: KubeObject, old?: KubeObject): readonly FieldError[] => {
    const errors = [...validateValue(schema, object, ''), ...(paths === undefined ? [] : validateScale(paths, object))];
    if (!ruled) return errors;
    if (errors.some(({ type }) => BLOCKING.has(type))) return [...errors, NOT_CHECKED];
    return [...errors, ...validateRules(schema, object, old)];
  };
  const selectable = (version.selectableFields ?? []).map(({ jsonPath }) => jsonPath);
  const own = version.additionalPrinterColumns ?? [];
  const printed = own.length === 0 ? [AGE] : own;
  return {
    ...defineKind<KubeObject>({
      group,
      version: version.name,
      kind: names.kind,
      plural: names.plural,
      singular: names.singular ?? names.kind.toLowerCase(),
      shortNames: names.shortNames ?? [],
      categories: names.categories ?? [],
      namespaced: spec.scope === 'Namespaced',
      subresources: [...(paths === undefined ? [] : ['scale']), ...(hasStatus ? ['status'] : [])],
      schema: '',
      storagePrefix: `/registry/${group}/${names.plural}`,
      storageVersion: { group, version: stored },
      unconditionalUpdate: false,
      ...(hasStatus && { prepareCreate: withoutStatus }),
      raisesGeneration: (object, old) => !semanticEqual(withoutMetadata(object), withoutMetadata(old)),
      validate: (object) => validate(object),
      validateUpdate: (object, old) => validate(object, old),
      revalidateOnUpdate: false,
      validateStatusUpdate: (object, old) => validate(object, old),
      columns: columnsOf(printed),
      row: (object, nowMs) => [
        object.metadata.name,
        ...printed.map(({ type, jsonPath }) => cellOf(type, valueAt(object, jsonPath), nowMs)),
      ],
      fieldLabels: selectable.map((path) => path.replace(/^\./, '')),
      selectableFields: (object) =>
        Object.fromEntries(selectable.map((path) => [path.replace(/^\./, ''), textAt(object, path)])),
      ...(paths !== undefined && { scale: scaleBy(paths) }),
      ...(version.deprecated === true && {
        deprecation: version.deprecationWarning ?? `${apiVersion} ${names.kind} is deprecated`,
      }),
    }),
    listKind: names.listKind ?? `${names.kind}List`,
    custom: schema,
    ...(clientConfig !== undefined && {
      converter: { clientConfig, reviewVersions: conversionReviewVersions, generation: metadata.generation ?? 0 },
    }),
  };
}

/** Decodes an object of a built-in or custom kind. @param schema  type name of a built-in kind */
export function decodeAs({ custom }: Pick<Kind, 'custom'>, schema: string, value: unknown): DecodeResult {
  if (custom === undefined) return decodeObject(schema, value);
  if (!isFields(value))
    return { ok: false, error: 'json: cannot unmarshal into Go value of type map[string]interface {}' };
  return decodeCustom(custom, value);
}

/** Decodes a custom resource: prunes and reports unknown fields, and fills in defaults. */
export function decodeCustom(schema: Schema, value: Fields): DecodeResult {
  const metadata = decodeObject('meta.ObjectMeta', value['metadata'] ?? {});
  if (!metadata.ok) return metadata;
  const unknownFields = metadata.unknownFields.map((field) => `metadata.${field}`);
  const pruned = prune(schema, value, true, '', unknownFields);
  const completed = complete(schema, pruned);
  return { ok: true, value: { ...(completed as KubeObject), metadata: metadata.value as never }, unknownFields };
}

/** Cache of `readAs`, by schema and stored object. */
const read = new WeakMap<Schema, WeakMap<KubeObject, KubeObject>>();

/** A stored object in this version, by its current schema: fields no longer known are pruned, and new defaults filled in. */
export function readAs(
  { custom = {}, apiVersion }: Pick<Kind, 'custom' | 'apiVersion'>,
  object: KubeObject,
): KubeObject {
  const known = read.get(custom) ?? new WeakMap<KubeObject, KubeObject>();
  read.set(custom, known);
  let shown = known.get(object);
  if (shown === undefined) {
    const fields = complete(custom, prune(custom, object, true, '', [])) as KubeObject;
    // Keep the metadata, and the managed fields attached to the object.
    const whole = { ...fields, apiVersion, metadata: object.metadata, [LEDGER]: ledgerOf(object) };
    shown = deepEqual(whole, object) ? object : Object.freeze(whole);
    known.set(object, shown);
  }
  return shown;
}

/** With any of these errors the CEL rules are skipped, because they rely on the types. */
const BLOCKING: ReadonlySet<string> = new Set([
  'FieldValueNotSupported',
  'FieldValueRequired',
  'FieldValueTooLong',
  'FieldValueTooMany',
  'FieldValueTypeInvalid',
]);
const NOT_CHECKED = invalid(
  '<nil>',
  null,
  'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation',
);

function withoutStatus({ status: _status, ...object }: KubeObject & { readonly status?: unknown }): KubeObject {
  return object as KubeObject;
}

function withoutMetadata({ metadata: _metadata, ...rest }: KubeObject): Fields {
  return rest;
}

type ScalePaths = NonNullable<NonNullable<Version['subresources']>['scale']>;

function scaleBy({ specReplicasPath, statusReplicasPath, labelSelectorPath }: ScalePaths): ScaleAccess {
  return {
    path: steps(specReplicasPath),
    replicas: (object) => numberAt(object, specReplicasPath),
    statusReplicas: (object) => numberAt(object, statusReplicasPath),
    selector: (object) => (labelSelectorPath === undefined ? '' : textAt(object, labelSelectorPath)),
    withReplicas: (object, replicas) => withValue(object, steps(specReplicasPath), replicas) as KubeObject,
  };
}

/** @source ValidateScaleSpec: spec.replicas must be a number */
function validateScale({ specReplicasPath: path }: ScalePaths, object: KubeObject): readonly FieldError[] {
  let value: unknown = object;
  for (const step of steps(path)) {
    if (value === undefined) return [];
    if (!isFields(value)) return [invalid(path, 0, accessorError(path, value, 'map[string]interface{}'))];
    value = value[step];
  }
  if (value === undefined) return [];
  if (typeof value !== 'number') return [invalid(path, 0, accessorError(path, value, 'int64'))];
  return value < 0 ? [invalid(path, value, 'should be a non-negative integer')] : [];
}

function accessorError(path: string, value: unknown, expected: string): string {
  const type = Array.isArray(value) ? '[]interface {}' : value === null ? '<nil>' : typeof value;
  return `${path} accessor error: ${sprint(value)} is of the type ${type === 'boolean' ? 'bool' : type}, expected ${expected}`;
}

function steps(path: string): readonly string[] {
  return path.split('.').filter((step) => step !== '');
}

function withValue(object: unknown, path: readonly string[], value: unknown): unknown {
  const [step, ...rest] = path;
  if (step === undefined) return value;
  const fields = isFields(object) ? object : {};
  return { ...fields, [step]: withValue(fields[step], rest, value) };
}

/** The first value at a JSON path; undefined when there is none. */
function valueAt(object: KubeObject, path: string): unknown {
  try {
    return findResults(`{${path}}`, object, true)[0]?.[0];
  } catch {
    return undefined;
  }
}

function numberAt(object: KubeObject, path: string): number {
  const value = valueAt(object, path);
  return typeof value === 'number' ? value : 0;
}

function textAt(object: KubeObject, path: string): string {
  const value = valueAt(object, path);
  return value === undefined || value === null ? '' : sprint(value);
}

/** The column of a definition without additionalPrinterColumns. */
const AGE: PrinterColumn = { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' };

function columnsOf(own: readonly PrinterColumn[]): readonly Column[] {
  return [
    ...columns('Name'),
    ...own.map((column) => {
      const { name, type, format = '', description = '', priority = 0, jsonPath } = column;
      const text = description || `Custom resource definition column (in JSONPath format): ${jsonPath}`;
      return { name, type, format, description: column === AGE ? '' : text, priority };
    }),
  ];
}

function cellOf(type: string, value: unknown, nowMs: number): Cell {
  if (value === undefined || value === null) return null;
  switch (type) {
    case 'integer':
      return typeof value === 'number' ? Math.trunc(value) : null;
    case 'number':
      return typeof value === 'number' ? value : null;
    case 'boolean':
      return typeof value === 'boolean' ? value : null;
    case 'date':
      return typeof value === 'string' ? ageOf(value, nowMs) : '<unknown>';
    default:
      // Lists and maps are printed as JSON.
      return typeof value === 'object' ? goJson(value) : String(value);
  }
}
