/**
 * The kinds defined by a CustomResourceDefinition: one for each served version; all share the same stored objects.
 * @source staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresource/{strategy,validator}.go
 */

import { goText } from '../../../lib/go-template/format.ts';
import { ageOf, parseTime } from '../../../lib/time/time.ts';
import { type DecodeResult, decodeObject } from '../encoding/decode.ts';
import { deepEqual } from '../equal.ts';
import { fieldErrorText } from '../field-error.ts';
import { parseJsonPath } from '../json-path/json-path.ts';
import { findResults, printResult } from '../json-path/json-path-eval.ts';
import { defineKind, type Kind } from '../kind.ts';
import type { CustomResourceDefinition, PrinterColumn } from '../kinds/cluster/customresourcedefinitions.ts';
import { LEDGER, ledgerOf } from '../managed-fields/ledger.ts';
import { type Cell, type Column, columns, isConditionTrue } from '../table.ts';
import type { Condition, KubeObject } from '../types.ts';
import { scaleBy } from './custom-scale.ts';
import { finalizerWarnings, withCustomValidation } from './custom-validation.ts';
import { undecodableEmbedded } from './extension-validation.ts';
import { complete, type Fields, isFields, prune, type Schema } from './structural-schema.ts';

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
  const schema = schemaOf(version);
  const apiVersion = `${group}/${version.name}`;
  const subresources = version.subresources ?? {};
  const hasStatus = subresources.status !== undefined;
  const paths = subresources.scale;
  const stored = spec.versions.find(({ storage }) => storage)?.name ?? version.name;
  const { clientConfig, conversionReviewVersions = [] } =
    (spec.conversion?.strategy === 'Webhook' ? spec.conversion.webhook : undefined) ?? {};
  const selectable = (version.selectableFields ?? []).map(({ jsonPath }) => jsonPath);
  const own = version.additionalPrinterColumns ?? [];
  const printed = own.length === 0 ? [AGE] : untilInvalid(own);
  const kind = defineKind<KubeObject>({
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
    raisesGeneration: (object, old) => !deepEqual(withoutMetadata(object), withoutMetadata(old)),
    prepareStatusUpdate: (object, old) => ({ ...object, metadata: old.metadata }),
    warnings: (object, old) => [...finalizerWarnings(object, old), ...(hasRoundedInteger(object) ? [ROUNDED] : [])],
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
  });
  return {
    ...withCustomValidation(kind, schema, paths),
    listKind: names.listKind ?? `${names.kind}List`,
    custom: schema,
    customVersions: new Map(spec.versions.map((each) => [`${group}/${each.name}`, schemaOf(each)])),
    isTerminating: metadata.deletionTimestamp !== undefined,
    ...(clientConfig !== undefined && {
      converter: { clientConfig, reviewVersions: conversionReviewVersions, generation: metadata.generation ?? 0 },
    }),
  };
}

const ROUNDED = 'not simulated: integers above 2^53; this object has one, which is rounded';

function hasRoundedInteger(value: unknown): boolean {
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER && Math.abs(value) <= 2 ** 63;
  return typeof value === 'object' && value !== null && Object.values(value).some(hasRoundedInteger);
}

function schemaOf({ schema }: Version): Schema {
  return schema?.openAPIV3Schema ?? {};
}

/**
 * Decodes an object of a built-in or custom kind.
 * @param schema     type name of a built-in kind
 * @param isApplied  the object is the result of server-side apply, which does not remove nulls from a custom resource
 */
export function decodeAs(
  { custom }: Pick<Kind, 'custom'>,
  schema: string,
  value: unknown,
  isApplied = false,
): DecodeResult {
  if (custom === undefined) return decodeObject(schema, value);
  if (!isFields(value))
    return { ok: false, error: 'json: cannot unmarshal into Go value of type map[string]interface {}' };
  return decodeCustom(custom, value, isApplied);
}

/** Decodes a custom resource: prunes and reports unknown fields, and fills in defaults. */
function decodeCustom(schema: Schema, value: Fields, keepsNulls: boolean): DecodeResult {
  const metadata = decodeObject('meta.ObjectMeta', value['metadata'] ?? {});
  if (!metadata.ok) return metadata;
  const unknownFields = metadata.unknownFields.map((field) => `metadata.${field}`);
  const pruned = prune(schema, value, true, '', unknownFields);
  const wrong = undecodableEmbedded(schema, value);
  if (wrong !== undefined) return { ok: false, error: fieldErrorText(wrong) };
  const completed = complete(schema, pruned, keepsNulls);
  return { ok: true, value: { ...(completed as KubeObject), metadata: metadata.value as never }, unknownFields };
}

/** Cache of `readAs`, by kind and stored object. */
const read = new WeakMap<Kind, WeakMap<KubeObject, KubeObject>>();

/** A stored object in this version. It gets the current defaults of its own version, and loses the fields that either version does not know. */
export function readAs(kind: Kind, object: KubeObject): KubeObject {
  const { custom = {}, apiVersion } = kind;
  const known = read.get(kind) ?? new WeakMap<KubeObject, KubeObject>();
  read.set(kind, known);
  let shown = known.get(object);
  if (shown === undefined) {
    const own = kind.customVersions?.get(object.apiVersion) ?? custom;
    const completed = complete(own, prune(own, object, true, '', []));
    const fields = (own === custom ? completed : prune(custom, completed, true, '', [])) as KubeObject;
    // Keep the metadata, and the managed fields attached to the object.
    const whole = { ...fields, apiVersion, metadata: object.metadata, [LEDGER]: ledgerOf(object) };
    shown = deepEqual(whole, object) ? object : Object.freeze(whole);
    known.set(object, shown);
  }
  return shown;
}

function withoutStatus({ status: _status, ...object }: KubeObject & { readonly status?: unknown }): KubeObject {
  return object as KubeObject;
}

function withoutMetadata({ metadata: _metadata, ...rest }: KubeObject): Fields {
  return rest;
}

/** The first value at a JSON path; undefined when there is none. */
function valueAt(object: KubeObject, path: string): unknown {
  try {
    return findResults(`{${path}}`, object, true)[0]?.[0];
  } catch {
    return undefined;
  }
}

function textAt(object: KubeObject, path: string): string {
  const value = valueAt(object, path);
  return value === undefined || value === null ? '' : goText(value);
}

/** The column of a definition without additionalPrinterColumns. */
const AGE: PrinterColumn = { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' };

/** The API server accepts a column whose path does not parse, and drops it and the columns after it. */
function untilInvalid(own: readonly PrinterColumn[]): readonly PrinterColumn[] {
  const valid: PrinterColumn[] = [];
  for (const column of own) {
    try {
      parseJsonPath(`{${column.jsonPath}}`);
    } catch {
      break;
    }
    valid.push(column);
  }
  return valid;
}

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
  if (value === undefined) return null;
  switch (type) {
    case 'integer':
      return typeof value === 'number' ? Math.trunc(value) : null;
    case 'number':
      return typeof value === 'number' ? value : null;
    case 'boolean':
      return typeof value === 'boolean' ? value : null;
    case 'date':
      return typeof value === 'string' ? (parseTime(value) === undefined ? '<invalid>' : ageOf(value, nowMs)) : null;
    default:
      return printResult(value ?? undefined);
  }
}
