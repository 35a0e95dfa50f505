/**
 * The fields of a kustomization.yaml. Go's JSON decoder refuses unknown fields and wrong types at every level, but ignores the case of names.
 * @source sigs.k8s.io/kustomize/api/types
 */

import { sortedEntries } from '../../../lib/fields.ts';
import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { loadYaml } from '../../../lib/yaml/load.ts';
import { KubectlError, notSimulated } from '../errors.ts';

const NOT_SIMULATED =
  'buildMetadata configurations crds generators helmChartInflationGenerator helmCharts helmGlobals imageTags openapi replacements sortOptions transformers validators vars';

const MAP = 'map[string]string';
const GENERATOR = {
  string: 'name namespace behavior env',
  '[]string': 'literals files envs',
  'types.GeneratorOptions': 'options',
};

/** For each Go struct, the names of its fields by their type. */
const STRUCTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  Kustomization: {
    string: 'apiVersion kind namespace namePrefix nameSuffix',
    '[]string': 'resources bases components patchesStrategicMerge',
    [MAP]: 'commonLabels commonAnnotations',
    'types.ObjectMeta': 'metadata',
    '[]types.Label': 'labels',
    '[]types.Image': 'images',
    '[]types.Replica': 'replicas',
    '[]types.Patch': 'patches patchesJson6902',
    '[]types.ConfigMapArgs': 'configMapGenerator',
    '[]types.SecretArgs': 'secretGenerator',
    'types.GeneratorOptions': 'generatorOptions',
    absent: NOT_SIMULATED,
  },
  ObjectMeta: { string: 'name namespace', [MAP]: 'labels annotations' },
  Label: { [MAP]: 'pairs', bool: 'includeSelectors includeTemplates', '[]types.FieldSpec': 'fields' },
  FieldSpec: { string: 'group version kind path', bool: 'create' },
  Image: { string: 'name newName newTag tagSuffix digest' },
  Replica: { string: 'name', int64: 'count' },
  Patch: { string: 'path patch', 'types.Selector': 'target', 'types.PatchArgs': 'options' },
  Selector: { string: 'group version kind name namespace labelSelector annotationSelector' },
  PatchArgs: { bool: 'allowNameChange allowKindChange' },
  ConfigMapArgs: GENERATOR,
  SecretArgs: { ...GENERATOR, string: `${GENERATOR.string} type` },
  GeneratorOptions: { [MAP]: 'labels annotations', bool: 'disableNameSuffixHash immutable' },
};

/** @returns the fields with their proper names, without those that are null */
export function decodeKustomization(content: string): JsonObject {
  const yaml = loadYaml(content);
  if (!yaml.ok) throw invalid(`yaml: ${yaml.error}`);
  return isRecord(yaml.value) ? decodeStruct(yaml.value, 'Kustomization', '') : {};
}

function decodeStruct(map: JsonObject, struct: string, path: string): JsonObject {
  const fields = Object.entries(STRUCTS[struct] ?? {}).flatMap(([type, names]) =>
    names.split(' ').map((name) => ({ name, type })),
  );
  const entries = sortedEntries(map).flatMap(([key, value]) => {
    const field = fields.find(({ name }) => name.toLowerCase() === key.toLowerCase());
    if (!field) throw invalid(`json: unknown field "${key}"`);
    if (value === null) return [];
    if (field.type === 'absent') throw notSimulated(`kustomize: ${field.name}`);
    return [[field.name, decode(value, field.type, struct, `${path}.${field.name}`)]];
  });
  return Object.fromEntries(entries);
}

function decode(value: unknown, type: string, struct: string, path: string): unknown {
  const inner = (each: unknown, wanted: string) => (each === null ? '' : decode(each, wanted, struct, path));
  const given = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
  if (given === type || (type === 'int64' && Number.isInteger(value))) return value;
  if (Array.isArray(value) && type.startsWith('[]')) return value.map((each) => inner(each, type.slice(2)));
  if (isRecord(value) && type.startsWith('types.')) return decodeStruct(value, type.slice('types.'.length), path);
  if (isRecord(value) && type === MAP)
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, inner(each, 'string')]));
  throw invalid(`json: cannot unmarshal ${given} into Go struct field ${struct}${path} of type ${type}`);
}

const invalid = (problem: string) => new KubectlError(`invalid Kustomization: ${problem}`);
