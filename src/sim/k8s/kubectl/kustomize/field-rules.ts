/**
 * A rule names a field in objects of some type. Transformers change only the fields that their rules name.
 * @source sigs.k8s.io/kustomize/api/filters/fieldspec/fieldspec.go
 */

import { isRecord, type JsonObject } from '../../../lib/is-record.ts';
import { KubectlError } from '../errors.ts';
import { idOf, idText, type ResourceId } from './resources.ts';

/** An empty part matches everything. */
export type TypePattern = Pick<ResourceId, 'group' | 'version' | 'kind'>;

export interface FieldRule extends TypePattern {
  /** Field names between slashes. It leads through every item of a list. `\/` is a slash in a name, and `[]` marks a list. */
  readonly path: string;
  /** Whether missing fields on the path are created. A list never is. */
  readonly creates: boolean;
}

export const isOfType = (id: TypePattern, wanted: TypePattern) =>
  (['kind', 'group', 'version'] as const).every((part) => wanted[part] === '' || wanted[part] === id[part]);

/** @param change  gets the value of each field that a rule names, or undefined for a new field */
export function rewritten(
  object: JsonObject,
  rules: readonly FieldRule[],
  change: (value: unknown, rule: FieldRule) => unknown,
): JsonObject {
  const id = idOf(object);
  const withRule = (whole: JsonObject, rule: FieldRule): JsonObject => {
    const inMap = (map: JsonObject, [step = '', ...rest]: readonly string[]): JsonObject => {
      const name = step.replace(/\[\]$/, '');
      const value = Object.hasOwn(map, name) ? (map[name] ?? null) : undefined;
      if (name !== step && value === null) return { ...map, [name]: [] };
      if ((value ?? null) === null && (!rule.creates || name !== step)) return map;
      return { ...map, [name]: rest.length === 0 ? change(value ?? undefined, rule) : below(value ?? {}, rest) };
    };
    const below = (value: unknown, path: readonly string[]): unknown => {
      if (Array.isArray(value)) return value.map((item) => (item === null ? item : below(item, path)));
      if (isRecord(value)) return inMap(value, path);
      throw fieldError(rule, id, 'expected sequence or mapping node');
    };
    return inMap(whole, stepsOf(rule.path));
  };
  return rules.filter((rule) => isOfType(id, rule)).reduce(withRule, object);
}

const stepsOf = (path: string) =>
  path
    .replace(/^\//, '')
    .split(/(?<!\\)\//)
    .map((step) => step.replaceAll('\\/', '/'));

export const fieldError = (rule: FieldRule, id: ResourceId, problem: string) =>
  new KubectlError(`considering field '${rule.path}' of object ${idText(id)}: ${problem}`);
