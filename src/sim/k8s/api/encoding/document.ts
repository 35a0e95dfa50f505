/**
 * Decodes a file with `apiVersion` and `kind`, as all components of Kubernetes do. Each decides for itself whether the complaints of strict
 * decoding are an error, a warning or nothing.
 * @source staging/src/k8s.io/apimachinery/pkg/runtime/serializer/json/{json,meta}.go
 */
import { record } from '../../../lib/fields.ts';
import { checkFields } from '../../../lib/flags/settings.ts';
import type { Support } from '../../../lib/flags/support.ts';
import { ANY, STRING, struct, unmarshal, unmarshalValue } from '../../../lib/go-unmarshal.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { loadYaml } from '../../../lib/yaml/load.ts';
import type { YamlNode } from '../../../lib/yaml/nodes.ts';
import { repeatedKeys, unmarshalErrors } from '../../../lib/yaml/repeated-keys.ts';
import { sorted } from '../../../lib/yaml/sorted-yaml.ts';
import { goSyntaxOf, toValue } from '../../../lib/yaml/values.ts';
import { unknownField } from './decode.ts';
import { repeatedFields } from './repeated-fields.ts';

export interface VersionedDocument {
  readonly apiVersion: string;
  readonly kind: string;
  /** Undefined for a file without a value. */
  readonly fields: JsonObject | undefined;
  /** The complaints about repeated keys; only strict decoders need them. */
  readonly repeated: () => readonly string[];
}

/** The kinds that a program knows. */
export interface Scheme {
  /** Where Go creates it, which errors name. */
  readonly source: string;
  readonly has: (apiVersion: string, kind: string) => boolean;
}

export interface DecodedDocument {
  readonly fields: JsonObject;
  /** Repeated keys and unknown fields, for `strictDecodingError`. */
  readonly complaints: readonly string[];
  readonly unsimulated: readonly string[];
}

const TYPE_META = struct(
  String.raw`struct { APIVersion string "json:\"apiVersion,omitempty\""; Kind string "json:\"kind,omitempty\"" }`,
  { apiVersion: STRING, kind: STRING },
);
/** Spares most files a second walk. */
const MAY_NOT_CONVERT = /\.inf|\.nan|~|null/i;
const UNTYPED = "couldn't get version/kind; json parse error";

/** @returns an error message if even lenient decoding fails */
export function decodeDocument(content: string, scheme: Scheme, support: Support): DecodedDocument | string {
  const document = readDocument(content);
  if (typeof document === 'string') return document;
  const { fields = {} } = document;
  const { unknown, mistyped, unsimulated } = checkFields(support, { ...fields, kind: document.kind });
  const complaints = [...document.repeated(), ...unknown.map(unknownField)];
  return kindProblem(document, scheme, content) ?? mistyped[0] ?? { fields, complaints, unsimulated };
}

/** A text that begins with a brace must be JSON. @returns an error message if it cannot be parsed */
export function readDocument(content: string): VersionedDocument | string {
  if (!content.trimStart().startsWith('{')) return readYamlDocument(content);
  const json = unmarshal(content, ANY);
  return json.ok ? toDocument(json.value, () => repeatedFields(content).complaints ?? []) : `${UNTYPED}: ${json.error}`;
}

/** @returns an error message if it cannot be parsed */
export function readYamlDocument(content: string): VersionedDocument | string {
  const yaml = loadYaml(content);
  if (!yaml.ok) return `yaml: ${yaml.error}`;
  const [problem] = MAY_NOT_CONVERT.test(content) ? conversionProblems(yaml.tree) : [];
  if (problem !== undefined) return problem;
  // Go converts YAML to JSON with sorted keys, which decides the order of errors.
  return toDocument(sorted(yaml.value), () => {
    const keys = repeatedKeys(yaml.tree);
    return keys.length === 0 ? [] : [`yaml: ${unmarshalErrors(keys)}`];
  });
}

/** Go's errors for what YAML has and JSON lacks: a key that is null, and numbers that are not finite. */
function conversionProblems(node: YamlNode): string[] {
  if (node.kind === 'sequence') return node.items.flatMap(conversionProblems);
  if (node.kind === 'mapping')
    return node.entries.flatMap(([key, value]) =>
      toValue(key) === null
        ? `unsupported map key of type: %!s(<nil>), key: <nil>, value: ${goSyntaxOf(value)}`
        : conversionProblems(value),
    );
  if (!node.plain || node.tag === '!!str') return [];
  if (/^[-+]?\.(inf|Inf|INF)$/.test(node.text))
    return [`json: unsupported value: ${node.text.startsWith('-') ? '-' : '+'}Inf`];
  return /^\.(nan|NaN|NAN)$/.test(node.text) ? ['json: unsupported value: NaN'] : [];
}

/** For a value that is parsed already. @returns an error message if it is no object */
export function toDocument(
  value: unknown,
  repeated: VersionedDocument['repeated'] = () => [],
): VersionedDocument | string {
  // Unlike all other fields, these two are found in any letter case.
  const find = (name: string) => Object.entries(record(value)).findLast(([key]) => key.toLowerCase() === name)?.[1];
  const meta = unmarshalValue(
    isRecord(value) ? { apiVersion: find('apiversion'), kind: find('kind') } : value,
    TYPE_META,
  );
  if (!meta.ok) return `${UNTYPED}: ${meta.error}`;
  const { apiVersion, kind } = meta.value;
  if (apiVersion.split('/').length > 2) return `unexpected GroupVersion string: ${apiVersion}`;
  return { apiVersion, kind, fields: value === null ? undefined : record(value), repeated };
}

/** @param content  the text that the error quotes */
export function kindProblem(
  { apiVersion, kind }: VersionedDocument,
  scheme: Scheme,
  content: string,
): string | undefined {
  if (kind === '' || apiVersion === '') return `Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${content}'`;
  if (scheme.has(apiVersion, kind)) return undefined;
  return `no kind "${kind}" is registered for version "${apiVersion}" in scheme "${scheme.source}"`;
}
