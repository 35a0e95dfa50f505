/** Every keyword of JSON Schema: the drafts that have it, the form of its value, and what it does here. Other keywords are ignored. */
import { isRecord, type JsonObject } from '../is-record.ts';

export type Draft = 4 | 6 | 7 | 2019 | 2020;

/** metaschema.ts defines each form. */
export type Form =
  | 'any'
  | 'boolean'
  | 'string'
  | 'number'
  | 'array'
  | 'positive'
  | 'count'
  | 'minimumCount'
  | 'names'
  | 'namesByName'
  | 'types'
  | 'choices'
  | 'regex'
  | 'uri'
  | 'reference'
  | 'id'
  | 'anchor'
  | 'vocabularies'
  | 'schema'
  | 'schemaOrBoolean'
  | 'schemas'
  | 'schemaOrSchemas'
  | 'schemasByName'
  | 'schemasByPattern'
  | 'dependencies';

/**
 * `works`: it can refuse a value, or a reference can point at it. `harmless`: an annotation, which the real programs do not check either.
 * `storage`: it holds schemas that only references use. document.ts refuses references to other documents as not simulated.
 */
type Effect = 'works' | 'harmless' | 'storage';

type Row = readonly [names: string, form: Form, effect: Effect, first?: Draft, last?: Draft];

/** By vocabulary, in the order in which an invalid schema's errors are reported. `legacy` is in no vocabulary. */
const TABLE: Readonly<Record<string, readonly Row[]>> = {
  core: [
    ['$schema', 'uri', 'works'],
    ['id', 'string', 'works', 4, 4],
    ['$id', 'id', 'works', 6],
    ['$ref', 'any', 'works', 4, 4],
    ['$ref', 'reference', 'works', 6],
    ['$anchor', 'anchor', 'works', 2019],
    ['$recursiveRef', 'reference', 'works', 2019, 2019],
    ['$recursiveAnchor', 'boolean', 'works', 2019, 2019],
    ['$dynamicRef', 'reference', 'works', 2020],
    ['$dynamicAnchor', 'anchor', 'works', 2020],
    ['$defs', 'schemasByName', 'storage', 2019],
    ['$vocabulary', 'vocabularies', 'harmless', 2019],
    ['$comment', 'string', 'harmless', 7],
  ],
  applicator: [
    ['allOf anyOf oneOf', 'schemas', 'works'],
    ['not', 'schema', 'works'],
    ['if then else', 'schema', 'works', 7],
    ['properties', 'schemasByName', 'works'],
    ['patternProperties', 'schemasByPattern', 'works'],
    ['additionalProperties', 'schemaOrBoolean', 'works'],
    ['propertyNames contains', 'schema', 'works', 6],
    ['dependentSchemas', 'schemasByName', 'works', 2019],
    ['items', 'schemaOrSchemas', 'works', 4, 2019],
    ['additionalItems', 'schemaOrBoolean', 'works', 4, 2019],
    ['prefixItems', 'schemas', 'works', 2020],
    ['items', 'schema', 'works', 2020],
  ],
  unevaluated: [['unevaluatedItems unevaluatedProperties', 'schema', 'works', 2019]],
  validation: [
    ['type', 'types', 'works'],
    ['enum', 'choices', 'works'],
    ['const', 'any', 'works', 6],
    ['multipleOf', 'positive', 'works'],
    ['minimum maximum', 'number', 'works'],
    ['exclusiveMinimum exclusiveMaximum', 'boolean', 'works', 4, 4],
    ['exclusiveMinimum exclusiveMaximum', 'number', 'works', 6],
    ['minLength minItems minProperties', 'minimumCount', 'works'],
    ['maxLength maxItems maxProperties', 'count', 'works'],
    ['minContains maxContains', 'count', 'works', 2019],
    ['pattern', 'regex', 'works'],
    ['uniqueItems', 'boolean', 'works'],
    ['required', 'names', 'works'],
    ['dependentRequired', 'namesByName', 'works', 2019],
  ],
  metadata: [
    ['title description', 'string', 'harmless'],
    ['default', 'any', 'harmless'],
    ['examples', 'array', 'harmless', 6],
    ['readOnly writeOnly', 'boolean', 'harmless', 7],
    ['deprecated', 'boolean', 'harmless', 2019],
  ],
  format: [
    ['format', 'string', 'works', 4, 7],
    ['format', 'string', 'harmless', 2019],
  ],
  content: [
    ['contentEncoding contentMediaType', 'string', 'harmless', 7],
    ['contentSchema', 'schema', 'harmless', 2019],
  ],
  legacy: [
    ['definitions', 'schemasByName', 'storage'],
    ['dependencies', 'dependencies', 'works'],
    ['$recursiveRef', 'reference', 'works', 2020],
    ['$recursiveAnchor', 'anchor', 'harmless', 2020],
  ],
};

export interface Keyword {
  readonly vocabulary: string;
  readonly form: Form;
  readonly effect: Effect;
}

const byDraft = new Map<Draft, ReadonlyMap<string, Keyword>>();

export function keywordsOf(draft: Draft): ReadonlyMap<string, Keyword> {
  const known = byDraft.get(draft);
  if (known !== undefined) return known;
  const keywords = new Map<string, Keyword>();
  for (const [vocabulary, rows] of Object.entries(TABLE))
    for (const [names, form, effect, first = 4, last = 2020] of rows)
      if (first <= draft && draft <= last)
        for (const name of names.split(' ')) keywords.set(name, { vocabulary, form, effect });
  byDraft.set(draft, keywords);
  return keywords;
}

/** The keywords of a schema that work in this draft. Before 2019, `$ref` hides its neighbours; helm's library forgets to hide `const`. */
export function activeKeywords(schema: JsonObject, draft: Draft): JsonObject {
  const keywords = keywordsOf(draft);
  const isOnlyReference = draft < 2019 && typeof schema['$ref'] === 'string';
  const active: JsonObject = {};
  for (const name of isOnlyReference ? ['$ref', 'const'] : Object.keys(schema))
    if (keywords.get(name)?.effect === 'works') active[name] = schema[name];
  return active;
}

/** A name as one step of a JSON pointer. */
export function pointerStep(name: string | number): string {
  return `/${String(name).replaceAll('~', '~0').replaceAll('/', '~1')}`;
}

/** The schemas directly inside a schema, each with its JSON pointer from there. */
export function subschemas(schema: JsonObject, draft: Draft): (readonly [pointer: string, schema: JsonObject])[] {
  return Object.entries(schema).flatMap(([name, value]) => {
    const form = keywordsOf(draft).get(name)?.form ?? 'any';
    if (!form.startsWith('schema') && form !== 'dependencies') return [];
    const isSingle = !Array.isArray(value) && (form === 'schema' || form.startsWith('schemaOr'));
    if (isSingle) return isRecord(value) ? [[pointerStep(name), value] as const] : [];
    return Object.entries(value ?? {}).flatMap(([key, each]) =>
      isRecord(each) ? [[pointerStep(name) + pointerStep(key), each] as const] : [],
    );
  });
}
