/**
 * Converts the types of `schema.ts` to OpenAPI v3 schemas, with the names used in Kubernetes' own documents.
 * @source staging/src/k8s.io/kube-openapi, api/openapi-spec/v3
 */
import { fieldDescription, listDescriptions, typeDescription } from '../../api/encoding/descriptions.ts';
import type { Kind } from '../../api/kind.ts';
import { allKinds, otherVersions } from '../../api/kinds.ts';
import { type FieldSchema, mustTypeSchema, type TypeRef, valuesOf } from '../../api/schema.ts';
import { publishedInV3 } from './openapi-custom.ts';

export interface GroupVersionKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

/** A schema of OpenAPI 3.0, with Kubernetes' `x-kubernetes-` extensions. */
export interface OpenApiSchema {
  readonly $ref?: string;
  readonly allOf?: readonly OpenApiSchema[];
  readonly oneOf?: readonly OpenApiSchema[];
  readonly description?: string;
  readonly type?: string;
  readonly format?: string;
  readonly default?: unknown;
  readonly enum?: readonly unknown[];
  readonly properties?: Readonly<Record<string, OpenApiSchema>>;
  readonly required?: readonly string[];
  readonly items?: OpenApiSchema;
  readonly additionalProperties?: OpenApiSchema | boolean;
  readonly [extension: `x-kubernetes-${string}`]: unknown;
}

export type Schemas = Record<string, OpenApiSchema>;

const META = 'io.k8s.apimachinery.pkg.apis.meta.v1';

/** The Go package of each group of types, which prefixes the schema name. */
const PACKAGES: Readonly<Record<string, string>> = {
  meta: META,
  autoscaling: 'io.k8s.api.autoscaling.v2',
  podgroup: 'io.k8s.api.scheduling.v1alpha3',
  scale: 'io.k8s.api.autoscaling.v1',
  version: 'io.k8s.apimachinery.pkg.version',
  apiextensions: 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1',
  apiregistration: 'io.k8s.kube-aggregator.pkg.apis.apiregistration.v1',
};

const ANYTHING: OpenApiSchema = { description: 'Any JSON value.' };

/** Types that are scalars in JSON, or allow any JSON. */
const PLAIN: Readonly<Record<string, readonly [name: string, schema: OpenApiSchema]>> = {
  Quantity: [
    'io.k8s.apimachinery.pkg.api.resource.Quantity',
    {
      description: 'An amount: a number with a suffix such as m, k, M, Ki or Mi.',
      oneOf: [{ type: 'string' }, { type: 'number' }],
    },
  ],
  IntOrString: [
    'io.k8s.apimachinery.pkg.util.intstr.IntOrString',
    {
      description: 'A number, or a text such as a name or a percentage.',
      format: 'int-or-string',
      oneOf: [{ type: 'integer' }, { type: 'string' }],
    },
  ],
  Time: [`${META}.Time`, { description: 'A moment, to the second.', format: 'date-time', type: 'string' }],
  MicroTime: [
    `${META}.MicroTime`,
    { description: 'A moment, to the microsecond.', format: 'date-time', type: 'string' },
  ],
  RawExtension: [
    'io.k8s.apimachinery.pkg.runtime.RawExtension',
    { description: 'An object of any kind.', type: 'object' },
  ],
  Patch: [`${META}.Patch`, { description: 'A change, in the form its media type says.', type: 'object' }],
  FieldsV1: [`${META}.FieldsV1`, { description: 'A set of fields, as a tree of their names.', type: 'object' }],
};

const SCALARS: Readonly<Record<string, OpenApiSchema>> = {
  string: { type: 'string', default: '' },
  bool: { type: 'boolean', default: false },
  int32: { format: 'int32', type: 'integer', default: 0 },
  int64: { format: 'int64', type: 'integer', default: 0 },
  float64: { format: 'double', type: 'number', default: 0 },
  bytes: { format: 'byte', type: 'string' },
};

/** `io.k8s.api.core.v1.Pod` for `core.Pod`. */
export function openApiName(typeName: string): string {
  const dot = typeName.indexOf('.');
  const group = typeName.slice(0, dot);
  return `${PACKAGES[group] ?? `io.k8s.api.${group}.v1`}.${typeName.slice(dot + 1)}`;
}

export function schemaRef(name: string): OpenApiSchema {
  return { $ref: `#/components/schemas/${name}` };
}

/** Adds a type and everything it refers to. @returns its name in the document */
export function addType(schemas: Schemas, typeName: string, gvks = kindsOfType(typeName)): string {
  const name = openApiName(typeName);
  if (schemas[name] !== undefined) return name;
  const { fields } = mustTypeSchema(typeName);
  const properties: Record<string, OpenApiSchema> = {};
  // Registered before its fields, because a type may contain itself.
  schemas[name] = {};
  for (const field of fields) properties[field.name] = propertyOf(schemas, typeName, field);
  const required = fields.filter((field) => field.required).map((field) => field.name);
  schemas[name] = {
    ...described(typeDescription(typeName)),
    type: 'object',
    ...(fields.length > 0 && { properties }),
    ...(required.length > 0 && { required }),
    ...(gvks.length > 0 && { 'x-kubernetes-group-version-kind': gvks }),
  };
  return name;
}

/** The group, version and kind of a type, which also marks nested objects such as the claim templates of a StatefulSet. */
function kindsOfType(typeName: string): readonly GroupVersionKind[] {
  return [...allKinds, ...otherVersions]
    .filter(({ schema }) => schema === typeName)
    .map(({ group, version, kind }) => ({ group, version, kind }));
}

/** Adds the schema of a kind. For a custom resource it is named after the group: `com.example.v1.Widget`. */
export function addKind(schemas: Schemas, kind: Kind, publish = publishedInV3): string {
  const { group, version, custom } = kind;
  if (custom === undefined) return addType(schemas, kind.schema);
  const name = customName(kind, kind.kind);
  const metadata = {
    ...described(fieldDescription('core.Pod', 'metadata')),
    allOf: [schemaRef(addType(schemas, 'meta.ObjectMeta'))],
  };
  const selectable = Object.keys(kind.selectableFields({ apiVersion: '', kind: '', metadata: { name: '' } }))
    .filter((path) => !path.startsWith('metadata.'))
    .map((fieldPath) => ({ fieldPath }));
  schemas[name] = {
    ...publish(custom, { ...typeFields(), metadata }),
    'x-kubernetes-group-version-kind': [{ group, version, kind: kind.kind }],
    ...(selectable.length > 0 && { 'x-kubernetes-selectable-fields': selectable }),
  };
  return name;
}

function customName({ group, version }: Kind, goName: string): string {
  return [...group.split('.').reverse(), version, goName].join('.');
}

function typeFields() {
  const field = (name: string) => ({ ...described(fieldDescription('core.Pod', name)), type: 'string' });
  return { apiVersion: field('apiVersion'), kind: field('kind') };
}

/** Adds the schema of a kind's list. */
export function addList(schemas: Schemas, kind: Kind, itemName: string): string {
  const name = kind.custom === undefined ? `${itemName}List` : customName(kind, kind.listKind);
  if (schemas[name] !== undefined) return name;
  const [own, items, metadata] = listDescriptions(kind.schema);
  schemas[name] = {
    description: own || `${kind.listKind} is a list of ${kind.kind}`,
    type: 'object',
    properties: {
      ...typeFields(),
      items: { description: items || `List of ${kind.plural}.`, type: 'array', items: schemaRef(itemName) },
      metadata: {
        ...described(metadata || undefined),
        allOf: [schemaRef(addType(schemas, 'meta.ListMeta'))],
        default: {},
      },
    },
    required: ['items'],
    'x-kubernetes-group-version-kind': [{ group: kind.group, version: kind.version, kind: kind.listKind }],
  };
  return name;
}

function propertyOf(schemas: Schemas, typeName: string, field: FieldSchema): OpenApiSchema {
  const { type } = field;
  const value = schemaOf(schemas, type);
  const { default: zero, ...bare } = value;
  const description = fieldDescription(typeName, field.name);
  const more: OpenApiSchema = {
    ...(type.kind === 'object' && !field.pointer && { default: {} }),
    ...(field.required && !field.pointer && zero !== undefined && { default: zero }),
    ...(type.kind === 'list' && { 'x-kubernetes-list-type': field.listType }),
    ...(field.listKeys !== undefined && { 'x-kubernetes-list-map-keys': field.listKeys }),
    ...(field.atomic && { 'x-kubernetes-map-type': 'atomic' }),
    ...(field.mergeKey !== undefined && field.mergeKey !== '' && { 'x-kubernetes-patch-merge-key': field.mergeKey }),
    ...patchStrategy(field),
  };
  if (value.$ref === undefined) return { ...described(description), ...bare, ...more };
  // OpenAPI 3.0 ignores anything next to a `$ref`, so the reference goes into `allOf`.
  return { ...described(description), allOf: [value], ...more };
}

/** x-kubernetes-patch-strategy for strategic merge patches: `merge`, `merge,retainKeys` or `replace`. */
function patchStrategy(field: FieldSchema): OpenApiSchema {
  const words = [
    ...(field.mergeKey !== undefined ? ['merge'] : []),
    ...(field.retainKeys ? ['retainKeys'] : []),
    ...(field.replaced ? ['replace'] : []),
  ];
  return words.length === 0 ? {} : { 'x-kubernetes-patch-strategy': words.join(',') };
}

function schemaOf(schemas: Schemas, type: TypeRef): OpenApiSchema {
  switch (type.kind) {
    case 'object':
      return schemaRef(addType(schemas, type.typeName));
    case 'list':
      return { type: 'array', items: withoutDefault(schemaOf(schemas, type.of)) };
    case 'map':
      return { type: 'object', additionalProperties: withoutDefault(schemaOf(schemas, type.of)) };
    case 'scalar': {
      const values = valuesOf(type);
      if (values !== undefined) return { ...SCALARS['string'], enum: values };
      return SCALARS[type.scalar] ?? schemaRef(addPlain(schemas, type.scalar === 'any' ? type.goName : type.scalar));
    }
  }
}

/** Items of lists and maps have no default. */
function withoutDefault({ default: _zero, ...value }: OpenApiSchema): OpenApiSchema {
  return value;
}

/** Adds a type that is not a struct. @returns its name in the document */
export function addPlain(schemas: Schemas, goName: string): string {
  const [name, schema] = PLAIN[goName] ?? [`${PACKAGES['apiextensions']}.${goName}`, ANYTHING];
  const group = goName === 'IntOrString' ? 'intstr' : 'meta';
  schemas[name] = { ...schema, ...described(typeDescription(`${group}.${goName}`)) };
  return name;
}

function described(description: string | undefined): OpenApiSchema {
  return description === undefined ? {} : { description };
}
