/**
 * The fields of all API types, used by `kubectl explain`, strict decoding and strategic merge patches.
 *
 * A table contains types: each a name and its fields, `name[mark][#number]:type[merge][list]`. `...Type` embeds
 * all fields of another type. Types of other tables are written `group.Type`.
 *   number protobuf field number, if it is not the previous one plus 1 (the first is 1)
 *   mark   none: omitted when empty · `+` the same, but required · `!` required, always written · `?` optional, always written ·
 *          `-` omitted when zero · `%` belongs to a disabled feature: accepted and dropped
 *   type   `*T` pointer (zero is kept) · `[]T` list · `{}T` map · a Go scalar · `Quantity`, `Time`, …; an unknown name is a string
 *   merge  `~key` strategic merge by that key (`~` alone: a set of scalars) · `^` with retainKeys · `=` replaced as a whole
 *   list   `@set`, `@atomic`, or the keys of a map list: `@name`, `@port,protocol`
 * @source staging/src/k8s.io/api (struct tags and markers of the Go types)
 */

import { auditTable } from './schema/audit-table.ts';
import {
  certificatesTable,
  discoveryTable,
  networkingTable,
  rbacTable,
  storagemigrationTable,
  storageTable,
} from './schema/cluster-tables.ts';
import { coreTable } from './schema/core-tables.ts';
import { resourceTable } from './schema/device-tables.ts';
import {
  admissionregistrationTable,
  apiextensionsTable,
  apiregistrationTable,
  flowcontrolTable,
} from './schema/extension-tables.ts';
import {
  authenticationTable,
  authorizationTable,
  coordinationTable,
  eventsTable,
  metaTable,
  scaleTable,
  versionTable,
} from './schema/meta-tables.ts';
import { valueTable } from './schema/value-tables.ts';
import {
  appsTable,
  autoscalingTable,
  batchTable,
  nodeTable,
  podGroupTable,
  policyTable,
  schedulingTable,
} from './schema/workload-tables.ts';

export type ScalarType =
  | 'string'
  | 'int32'
  | 'int64'
  | 'float64'
  | 'bool'
  | 'bytes'
  | 'Quantity'
  | 'IntOrString'
  | 'Time'
  | 'MicroTime'
  | 'any';

export type TypeRef =
  | {
      readonly kind: 'scalar';
      readonly scalar: ScalarType;
      /** The Go name of the type: `int32`, `v1.Protocol`. */
      readonly goName: string;
    }
  | { readonly kind: 'object'; readonly typeName: string; readonly goName: string }
  | { readonly kind: 'list'; readonly of: TypeRef; readonly goName: string }
  | { readonly kind: 'map'; readonly of: TypeRef; readonly goName: string };

export interface FieldSchema {
  readonly name: string;
  /** Name with the embedded types, as in Go's errors: `ProbeHandler.httpGet`. */
  readonly goPath: string;
  readonly type: TypeRef;
  /** A pointer, for which absent and zero differ. */
  readonly pointer: boolean;
  readonly required: boolean;
  /** Written even when empty. */
  readonly always: boolean;
  /** A struct that is omitted when zero. */
  readonly omitZero: boolean;
  /** Accepted but dropped, because its feature is disabled. */
  readonly off: boolean;
  /** Strategic merge: the key that identifies items; empty for a set of scalars; absent: the list is replaced. */
  readonly mergeKey?: string;
  readonly retainKeys: boolean;
  /** Strategic merge: a map that is replaced as a whole. */
  readonly replaced: boolean;
  /** Server-side apply: the keys of a map list. */
  readonly listKeys?: readonly string[];
  readonly listType: 'map' | 'set' | 'atomic';
  /** A map or struct that server-side apply treats as one value. */
  readonly atomic: boolean;
}

export interface TypeSchema {
  /** `core.PodSpec` */
  readonly name: string;
  /** `PodSpec` */
  readonly goName: string;
  readonly fields: readonly FieldSchema[];
  readonly byName: ReadonlyMap<string, FieldSchema>;
  /** Fields that Go writes even when they are not set. */
  readonly written: readonly FieldSchema[];
}

const TABLES: Readonly<Record<string, string>> = {
  core: coreTable,
  meta: metaTable,
  apps: appsTable,
  batch: batchTable,
  podgroup: podGroupTable,
  autoscaling: autoscalingTable,
  policy: policyTable,
  scheduling: schedulingTable,
  node: nodeTable,
  networking: networkingTable,
  discovery: discoveryTable,
  storage: storageTable,
  storagemigration: storagemigrationTable,
  rbac: rbacTable,
  certificates: certificatesTable,
  coordination: coordinationTable,
  events: eventsTable,
  authentication: authenticationTable,
  authorization: authorizationTable,
  admissionregistration: admissionregistrationTable,
  apiextensions: apiextensionsTable,
  apiregistration: apiregistrationTable,
  flowcontrol: flowcontrolTable,
  scale: scaleTable,
  audit: auditTable,
  version: versionTable,
  resource: resourceTable,
};

/** Go types that hold arbitrary JSON. */
const ANYTHING = new Set([
  'RawExtension',
  'FieldsV1',
  'JSON',
  'JSONSchemaPropsOrArray',
  'JSONSchemaPropsOrBool',
  'JSONSchemaPropsOrStringArray',
]);

const SCALARS = new Set<string>([
  'string',
  'int32',
  'int64',
  'float64',
  'bool',
  'bytes',
  'Quantity',
  'IntOrString',
  'Time',
  'MicroTime',
]);

/** Parsed lazily: tables are split into lines, and types parsed, when first used. */
const linesOf = new Map<string, ReadonlyMap<string, string>>();
const types = new Map<string, TypeSchema>();

/** The schema of a type (`core.Pod`); undefined when it is unknown. */
export function typeSchema(name: string): TypeSchema | undefined {
  const known = types.get(name);
  if (known !== undefined) return known;
  const [group = '', goName = ''] = splitName(name);
  const line = linesOfGroup(group).get(goName);
  if (line === undefined) return undefined;
  const fields = parseFields(group, line);
  const byName = new Map(fields.map((field) => [field.name, field]));
  const schema = { name, goName, fields, byName, written: fields.filter(isWritten) };
  types.set(name, schema);
  return schema;
}

/** Whether the field is a pointer that Go writes as null when it is not set. */
export function isNull({ pointer, always, required }: FieldSchema): boolean {
  return pointer && always && !required;
}

function isWritten(field: FieldSchema): boolean {
  const { pointer, omitZero, always, type } = field;
  if (pointer || omitZero) return isNull(field);
  const isTime = type.kind === 'scalar' && (type.scalar === 'Time' || type.scalar === 'MicroTime');
  return always || isTime || type.kind === 'object';
}

/** The schema of a type; throws when it is unknown. */
export function mustTypeSchema(name: string): TypeSchema {
  const schema = typeSchema(name);
  if (schema === undefined) throw new Error(`no schema for ${name}`);
  return schema;
}

const numbered = new Map<string, ReadonlyMap<number, FieldSchema | TypeSchema>>();

/** The fields of a type by protobuf number; an embedded type is one field. */
export function numberedFields(schema: TypeSchema): ReadonlyMap<number, FieldSchema | TypeSchema> {
  const known = numbered.get(schema.name);
  if (known !== undefined) return known;
  const [group = '', goName = ''] = splitName(schema.name);
  const fields = new Map<number, FieldSchema | TypeSchema>();
  let number = 0;
  for (const token of linesOfGroup(group).get(goName)?.split(' ') ?? []) {
    // apiVersion and kind are in the envelope.
    if (token === '' || token.endsWith('TypeMeta')) continue;
    number = Number(/#(\d+)/.exec(token)?.[1] ?? number + 1);
    fields.set(number, token.startsWith('...') ? embedded(group, token) : parseField(group, token));
  }
  numbered.set(schema.name, fields);
  return fields;
}

let choices: ReadonlyMap<string, readonly string[]> | undefined;

/** The values of an enum type (`TCP`, `UDP`, `SCTP`); undefined for other types. */
export function valuesOf(type: TypeRef): readonly string[] | undefined {
  if (type.kind !== 'scalar' || type.scalar !== 'string') return undefined;
  choices ??= new Map(
    valueTable.split('\n').map((line) => {
      const space = line.indexOf(' ');
      return [line.slice(0, space), line.slice(space + 1).split('|')];
    }),
  );
  return choices.get(type.goName.replace(/^.*\./, ''));
}

/** The struct type inside lists and maps; undefined for scalars. */
export function objectTypeOf(type: TypeRef): string | undefined {
  if (type.kind === 'object') return type.typeName;
  return type.kind === 'scalar' ? undefined : objectTypeOf(type.of);
}

function linesOfGroup(group: string): ReadonlyMap<string, string> {
  const known = linesOf.get(group);
  if (known !== undefined) return known;
  const lines = new Map<string, string>();
  for (const line of (TABLES[group] ?? '').replaceAll('\n  ', ' ').split('\n')) {
    const space = line.indexOf(' ');
    if (line !== '') lines.set(space < 0 ? line : line.slice(0, space), space < 0 ? '' : line.slice(space + 1));
  }
  linesOf.set(group, lines);
  return lines;
}

function parseFields(group: string, line: string): readonly FieldSchema[] {
  const fields: FieldSchema[] = [];
  for (const token of line.split(' ')) {
    if (token === '') continue;
    if (!token.startsWith('...')) fields.push(parseField(group, token));
    else {
      const { goName, fields: taken } = embedded(group, token);
      for (const field of taken) fields.push({ ...field, goPath: `${goName}.${field.goPath}` });
    }
  }
  return fields;
}

/** The embedded type of `...Type`. */
function embedded(group: string, token: string): TypeSchema {
  return mustTypeSchema(qualified(group, token.slice(3).replace(/#.*/, '')));
}

const FIELD = /^([^:!?#+%]+?)([!?+%-]?)(?:#\d+)?:(\*?)([^~^@=]+)(?:~([^^@=]*))?(\^?)(=?)(?:@(.*))?$/;

function parseField(group: string, token: string): FieldSchema {
  const match = FIELD.exec(token);
  if (match === null) throw new Error(`cannot read the field ${token} of ${group}`);
  const [, name = '', mark, star, typeText = '', mergeKey, retain, replace, list] = match;
  const type = parseType(group, typeText);
  const mapList = list !== undefined && list !== 'set' && list !== 'atomic';
  return {
    name,
    goPath: name,
    type,
    pointer: star === '*',
    required: mark === '!' || mark === '+',
    always: mark === '!' || mark === '?',
    omitZero: mark === '-',
    off: mark === '%',
    ...(mergeKey !== undefined && { mergeKey }),
    retainKeys: retain === '^',
    replaced: replace === '=',
    ...(mapList && { listKeys: list.split(',') }),
    listType: mapList ? 'map' : list === 'set' ? 'set' : 'atomic',
    atomic: list === 'atomic' && type.kind !== 'list',
  };
}

function parseType(group: string, text: string): TypeRef {
  if (text.startsWith('[]')) {
    const of = parseType(group, text.slice(2));
    return { kind: 'list', of, goName: `[]${of.goName}` };
  }
  if (text.startsWith('{}')) {
    const of = parseType(group, text.slice(2));
    return { kind: 'map', of, goName: text === '{}Quantity' ? 'v1.ResourceList' : `map[string]${of.goName}` };
  }
  if (SCALARS.has(text)) {
    const goName = text === 'bytes' ? '[]uint8' : text === 'Time' || text === 'MicroTime' ? `v1.${text}` : text;
    return { kind: 'scalar', scalar: text as ScalarType, goName };
  }
  if (ANYTHING.has(text)) return { kind: 'scalar', scalar: 'any', goName: text };
  const name = qualified(group, text);
  const [owner = '', own = ''] = splitName(name);
  const goName = `${owner === 'autoscaling' ? 'v2' : 'v1'}.${own}`;
  if (linesOfGroup(owner).has(own)) return { kind: 'object', typeName: name, goName };
  return { kind: 'scalar', scalar: 'string', goName };
}

function qualified(group: string, name: string): string {
  return name.includes('.') ? name : `${group}.${name}`;
}

function splitName(name: string): readonly string[] {
  const dot = name.indexOf('.');
  return [name.slice(0, dot), name.slice(dot + 1)];
}
