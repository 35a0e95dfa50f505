/** The schema that a draft's schemas must meet, built from the table of keywords. Its nesting shows in error messages, so it follows the published one. */
import type { JsonObject } from '../is-record.ts';
import { type Draft, type Form, keywordsOf } from './keywords.ts';

export const DRAFT_URLS: ReadonlyMap<Draft, string> = new Map([
  [4, 'http://json-schema.org/draft-04/schema'],
  [6, 'http://json-schema.org/draft-06/schema'],
  [7, 'http://json-schema.org/draft-07/schema'],
  [2019, 'https://json-schema.org/draft/2019-09/schema'],
  [2020, 'https://json-schema.org/draft/2020-12/schema'],
]);

/** The metaschema is a cyclic object, so it needs no references. */
export function metaschemaOf(draft: Draft): JsonObject {
  const root: JsonObject = { type: draft === 4 ? 'object' : ['object', 'boolean'] };
  const forms = formsOf(draft, root);
  const vocabularies = new Map<string, JsonObject>();
  for (const [name, { vocabulary, form }] of keywordsOf(draft)) {
    const group = draft < 2019 ? 'legacy' : vocabulary;
    vocabularies.set(group, { ...vocabularies.get(group), [name]: forms[form] });
  }
  root['properties'] = vocabularies.get('legacy');
  vocabularies.delete('legacy');
  root['allOf'] = [...vocabularies.values()].map((properties) => ({ properties }));
  if (draft === 4) root['dependencies'] = { exclusiveMinimum: ['minimum'], exclusiveMaximum: ['maximum'] };
  return root;
}

function formsOf(draft: Draft, schema: JsonObject): Readonly<Record<Form, unknown>> {
  const mapOf = (each: unknown) => ({ type: 'object', additionalProperties: each });
  const setOf = (items: unknown, minItems: number) => ({ type: 'array', items, minItems, uniqueItems: true });
  const text = (format: string, pattern?: string) => ({ type: 'string', format, pattern });
  const count = { type: 'integer', minimum: 0 };
  const names = setOf({ type: 'string' }, draft === 4 ? 1 : 0);
  const schemas = { type: 'array', minItems: 1, items: schema };
  const typeName = { enum: ['array', 'boolean', 'integer', 'null', 'number', 'object', 'string'] };
  return {
    any: true,
    boolean: { type: 'boolean' },
    string: { type: 'string' },
    number: { type: 'number' },
    array: { type: 'array' },
    positive: { type: 'number', exclusiveMinimum: 0 },
    count,
    minimumCount: draft < 2019 ? { allOf: [count] } : count,
    names,
    namesByName: mapOf(names),
    types: { anyOf: [typeName, setOf(typeName, 1)] },
    choices: draft < 2019 ? setOf(true, 1) : { type: 'array' },
    regex: text('regex'),
    uri: text('uri'),
    reference: text('uri-reference'),
    id: text('uri-reference', draft < 2019 ? undefined : '^[^#]*#?$'),
    anchor: text('', draft === 2019 ? '^[A-Za-z][-A-Za-z0-9.:_]*$' : '^[A-Za-z_][-A-Za-z0-9._]*$'),
    vocabularies: { ...mapOf({ type: 'boolean' }), propertyNames: text('uri') },
    schema,
    schemaOrBoolean: draft === 4 ? { anyOf: [{ type: 'boolean' }, schema] } : schema,
    schemas,
    schemaOrSchemas: { anyOf: [schema, schemas] },
    schemasByName: mapOf(schema),
    schemasByPattern: { ...mapOf(schema), propertyNames: draft === 4 || text('regex') },
    dependencies: mapOf({ anyOf: [schema, names] }),
  };
}
