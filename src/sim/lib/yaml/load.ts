/** Reads the YAML files of simulated Go programs. Like Go's libraries, it ignores all but the first document, unless asked. */
import { YamlError } from './cursor.ts';
import { splitYamlDocuments } from './documents.ts';
import { readYaml, type YamlNode } from './nodes.ts';
import { unmarshalErrors } from './repeated-keys.ts';
import { decodeTyped, type YamlType, type YamlVersion } from './typed.ts';
import { toValue } from './values.ts';

export type YamlResult =
  | { readonly ok: true; readonly value: unknown; readonly tree: YamlNode }
  /** `error` is Go's message without `yaml: `: `line 12: did not find expected key`. */
  | { readonly ok: false; readonly error: string };

/** Like sigs.k8s.io/yaml: `yes` is a boolean, and the last of two equal keys wins. */
export function loadYaml(text: string): YamlResult {
  return withTree(text, 'v2', (tree) => ({ ok: true, value: toValue(tree), tree }));
}

/** Like the YAMLOrJSONDecoder of Kubernetes' tools; empty documents are left out. @returns their values, or the whole error message */
export function loadYamlDocuments(text: string): unknown[] | string {
  const { documents, error } = splitYamlDocuments(text);
  const values: unknown[] = [];
  for (const document of documents) {
    const yaml = loadYaml(document);
    if (!yaml.ok) return `error converting YAML to JSON: yaml: ${yaml.error}`;
    if (yaml.value !== null) values.push(yaml.value);
  }
  return error ?? values;
}

/** Like go-yaml's strict decoding into a Go type: repeated keys, unknown fields and wrong types are errors. */
export function loadTypedYaml(text: string, type: YamlType, version: YamlVersion): YamlResult {
  return withTree(text, version, (tree) => {
    const { value, errors } = decodeTyped(tree, type, version);
    return errors.length === 0 ? { ok: true, value, tree } : { ok: false, error: unmarshalErrors(errors) };
  });
}

function withTree(text: string, version: YamlVersion, decode: (tree: YamlNode) => YamlResult): YamlResult {
  try {
    return decode(readYaml(text));
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    return { ok: false, error: version === 'v2' ? error.message : error.messageOfV3 };
  }
}
