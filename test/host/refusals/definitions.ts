/** CustomResourceDefinitions that the API server refuses. */
import { create, differs, type Step, says, type Table, update, vary } from '../admission/requests.ts';

const ROOT = 'spec.versions.0.schema.openAPIV3Schema';
const [OBJECT, TEXT, INTEGER] = [{ type: 'object' }, { type: 'string' }, { type: 'integer' }];

function definition(plural: string, group = 'refused.example.com'): Step {
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: OBJECT } }];
  const names = { plural, kind: `K${plural}` };
  return create('customresourcedefinitions', `${plural}.${group}`, {
    spec: { group, scope: 'Cluster', names, versions },
  });
}

const BASE = definition('things');
const version = (text: string, fields: object) =>
  says(
    text,
    vary(BASE, Object.fromEntries(Object.entries(fields).map(([name, value]) => [`spec.versions.0.${name}`, value]))),
  );
const root = (text: string, schema: object) => says(text, vary(BASE, { [ROOT]: { ...OBJECT, ...schema } }));
const field = (text: string, a: object) => root(text, { properties: { a } });
const rule = (text: string, fields: object) =>
  field(text, { ...OBJECT, 'x-kubernetes-validations': [{ rule: 'true', ...fields }] });
const listOf = (type: string | undefined, items: object | undefined, keys?: readonly string[]) => ({
  type: 'array',
  items,
  'x-kubernetes-list-type': type,
  'x-kubernetes-list-map-keys': keys,
});
const keyed = (key: object) => ({ ...OBJECT, required: ['k'], properties: { k: key } });
const EMBEDDED = { ...OBJECT, 'x-kubernetes-embedded-resource': true };
const PRESERVED = { 'x-kubernetes-preserve-unknown-fields': true };
const webhook = (clientConfig: object | undefined, conversionReviewVersions = ['v1']) => ({
  'spec.conversion': { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions } },
});
const URL = { url: 'https://convert.example.com' };
const selecting = (text: string, ...paths: readonly string[]) =>
  version(text, {
    selectableFields: paths.map((jsonPath) => ({ jsonPath })),
    'schema.openAPIV3Schema.properties': { spec: { ...OBJECT, additionalProperties: TEXT }, metadata: OBJECT },
  });
const APPROVED = { 'metadata.annotations': { 'api-approved.kubernetes.io': 'unapproved' } };

export const DEFINITIONS: Table = {
  'structure of a schema': [
    root('must be object at the root', TEXT),
    root('must not be used at the root', { additionalProperties: TEXT }),
    root('nullable cannot be true at the root', { nullable: true }),
    root('must be string', { properties: { kind: INTEGER } }),
    root('must be object', { properties: { metadata: TEXT } }),
    root('anything other than name', { properties: { metadata: { ...OBJECT, description: 'a' } } }),
    root('anything other than name', { properties: { metadata: { ...OBJECT, properties: { uid: TEXT } } } }),
    root('because it is defined in', { anyOf: [{ items: { minLength: 1 } }, { not: { properties: { b: {} } } }] }),
    field('must be specified', { type: 'array' }),
    field('must not be empty for specified object fields', { anyOf: [INTEGER, TEXT] }),
    field('must be object if x-kubernetes-embedded', { ...EMBEDDED, ...TEXT }),
    field('must be object if x-kubernetes-embedded', { ...EMBEDDED, ...PRESERVED, type: undefined }),
    field('must not be used if x-kubernetes-embedded', { ...EMBEDDED, additionalProperties: TEXT }),
    field('must be false if x-kubernetes-int-or-string', {
      ...EMBEDDED,
      ...PRESERVED,
      'x-kubernetes-int-or-string': true,
    }),
    field('must be empty to be structural', { 'x-kubernetes-int-or-string': true, anyOf: [TEXT, INTEGER] }),
    field('must be undefined to be structural', { ...INTEGER, not: { default: 0 } }),
    field('must be undefined to be structural', { ...OBJECT, not: { ...OBJECT, 'x-kubernetes-map-type': 'atomic' } }),
    field('in a nested context', { ...OBJECT, not: { properties: { metadata: {} } } }),
    field('valid regular expression', { ...TEXT, not: { pattern: '(' } }),
  ],
  'keywords of a schema': [
    field('must be true or undefined', { ...OBJECT, 'x-kubernetes-preserve-unknown-fields': false }),
    field('mutual exclusive', { ...keyed(TEXT), additionalProperties: TEXT }),
    field('inside of resource meta', { ...EMBEDDED, properties: { metadata: { ...EMBEDDED, ...PRESERVED } } }),
    field('must be object if x-kubernetes-map-type', { ...TEXT, 'x-kubernetes-map-type': 'some' }),
    field('must be array if', { ...PRESERVED, 'x-kubernetes-list-type': 'some' }),
    field('must be map if', listOf(undefined, TEXT, ['k'])),
    field('must be map if', listOf('set', { ...TEXT, nullable: true }, ['k'])),
    field('must be atomic as item', listOf('set', OBJECT)),
    field('must be atomic as item', listOf('set', listOf('set', TEXT))),
    field('must have a schema', listOf('map', undefined)),
    field('must be object if parent', listOf('map', TEXT, ['k', 'k'])),
    field('names of item properties', listOf('map', OBJECT, ['k'])),
    field('duplicate entries', listOf('map', keyed(TEXT), ['k', 'k'])),
    field('must be a scalar type', listOf('map', keyed({ ...OBJECT, nullable: true }), ['k'])),
    field('must have a default', listOf('map', { ...keyed(TEXT), required: [] }, ['k'])),
    version('only "object" is allowed', { 'subresources.status': {}, 'schema.openAPIV3Schema': TEXT }),
    differs(
      'the real server quotes every field of its internal schema',
      version('fields are allowed at the root', {
        'subresources.status': {},
        'schema.openAPIV3Schema.minProperties': 1,
      }),
    ),
    field('failed to construct type information', { ...PRESERVED, 'x-kubernetes-validations': [{ rule: 'true' }] }),
    field('contributed to estimated rule cost total', {
      ...listOf(undefined, TEXT),
      'x-kubernetes-validations': [{ rule: "self.all(a, a.contains('b'))" }],
    }),
    field('by factor of 1.', {
      ...listOf(undefined, INTEGER),
      maxItems: 2_500_000,
      'x-kubernetes-validations': [{ rule: 'self.all(a, a > 0)' }],
    }),
    field('[1].rule: Forbidden: contributed', {
      ...listOf(undefined, TEXT),
      'x-kubernetes-validations': [{ rule: 'self.all(a, a.size() > 0)' }, { rule: "self.all(a, a.contains('b'))" }],
    }),
    rule("no viable alternative at input '.'", { rule: 'self.' }),
    rule("no viable alternative at input '.('", { rule: 'self.(' }),
    rule("undeclared reference to 'Object'", { rule: 'Object{} == 1' }),
    rule('rule is not specified', { rule: ' ' }),
    rule('must be non-empty', { message: ' ', messageExpression: ' ' }),
    rule('must not contain line breaks', { message: 'a\nb', reason: 'Other' }),
    rule('message must be specified', { rule: 'true ||\nfalse' }),
    rule('must not contain line breaks', { fieldPath: '\n' }),
  ],
  'defaults of a schema': [
    field('must not have unknown fields', { ...keyed(TEXT), default: { k: 'a', b: 1 } }),
    field('default.k: Required', { ...keyed(TEXT), default: {} }),
    field('division by zero', { ...INTEGER, default: 0, 'x-kubernetes-validations': [{ rule: '1 / self > 0' }] }),
    root('must not be set in top-level kind', { properties: { kind: { ...TEXT, default: 'A' } } }),
    field('applying to object metadata', {
      ...EMBEDDED,
      properties: { metadata: { ...OBJECT, additionalProperties: { ...TEXT, default: 'a' } } },
    }),
  ],
  'versions of a definition': [
    version('must not be an empty string', { deprecated: true, deprecationWarning: '' }),
    version('found at index 258', { deprecated: true, deprecationWarning: `${'ñ'.repeat(129)}\t` }),
    version('<= 256 characters', { deprecated: true, deprecationWarning: 'a'.repeat(257) }),
    says('is not included', vary(BASE, { 'spec.versions.1': { name: 'v2', selectableFields: [{ jsonPath: '.a' }] } })),
    selecting('must not point to fields in metadata', '.metadata'),
    selecting('Duplicate value', '.spec.a', '.spec.a', ''),
    selecting('is an invalid path', 'spec', '.', '..', '.[', '.spec[0]', '.spec]', '.other'),
    selecting('at most 8 items', ...[...'abcdefghi'].map((name) => `.spec.${name}`)),
    version('under .spec', { 'subresources.scale': { specReplicasPath: '.a', statusReplicasPath: '.status.a' } }),
    says('at least one dot', definition('things', 'a')),
    says(
      'either a URL',
      vary(definition('things', 'refused.k8s.io'), { 'metadata.annotations': { 'api-approved.kubernetes.io': 'yes' } }),
    ),
    says('may not be the same', vary(BASE, { 'spec.names.listKind': 'Kthings' })),
    says('must have approval annotation', definition('things', 'refused.k8s.io')),
    vary(definition('things', 'refused.k8s.io'), APPROVED),
    says(
      'must have approval annotation',
      update('customresourcedefinitions/things.refused.k8s.io', { 'metadata.annotations': {} }),
    ),
  ],
  'conversion of a definition': [
    says('required when strategy is set', vary(BASE, webhook(undefined))),
    says('exactly one of url or service', vary(BASE, webhook({}, []))),
    says('query parameters', vary(BASE, webhook({ url: 'http://a@example.com/?b#c' }))),
    says('url must be a valid URL', vary(BASE, webhook({ url: 'https://example.com:a' }))),
    says('port is not valid', vary(BASE, webhook({ service: { name: 'a', port: 0, path: 'a//B' } }))),
    says('service.namespace: Required', vary(BASE, webhook({ service: { namespace: 'a' } }))),
    says('duplicate version', vary(BASE, webhook(URL, ['V2', 'V2']))),
    definition('bundles'),
    says(
      'unable to load root certificates',
      update('customresourcedefinitions/bundles.refused.example.com', webhook({ ...URL, caBundle: 'YQ==' })),
    ),
  ],
};
