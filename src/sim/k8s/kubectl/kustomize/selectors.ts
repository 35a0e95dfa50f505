/**
 * The `target` of a patch.
 * @source sigs.k8s.io/kustomize/api/resmap/reswrangler.go Select
 */

import { errorMessage } from '../../../lib/engine/error-message.ts';
import { record, text } from '../../../lib/fields.ts';
import type { JsonObject } from '../../../lib/is-record.ts';
import { type GoRegex, goRegex } from '../../../lib/regex/go-regex.ts';
import { matchesSelector, parseSelector } from '../../api/selector.ts';
import { KubectlError } from '../errors.ts';
import { type BuiltResource, idOf, idsOf, namespaceOf, type ResourceId } from './resources.ts';

export function selectorOf(target: JsonObject): (item: BuiltResource) => boolean {
  const patterns = new Map(
    ['kind', 'name', 'group', 'version', 'namespace'].map((field) => {
      const wanted = text(target, field);
      return [field, patternOf(wanted && `^(?:${wanted})$`)];
    }),
  );
  const matches = (field: string, value: string) => patterns.get(field)?.test(value) === true;
  const selects = (field: string, pairs: JsonObject) => {
    const parsed = parseSelector(text(target, field));
    if (!parsed.ok) throw new KubectlError(parsed.error);
    const values = Object.fromEntries(Object.entries(pairs).map(([key, value]) => [key, String(value)]));
    return matchesSelector(parsed.selector, values);
  };
  return (item) => {
    const present = idOf(item.object);
    const ids: ResourceId[] = [...idsOf(item).slice(0, 1), present];
    return (
      (['kind', 'group', 'version'] as const).every((field) => matches(field, present[field])) &&
      ids.some((id) => matches('name', id.name)) &&
      ids.some((id) => matches('namespace', namespaceOf(id))) &&
      selects('labelSelector', record(item.object, 'metadata', 'labels')) &&
      selects('annotationSelector', record(item.object, 'metadata', 'annotations'))
    );
  };
}

export function patternOf(source: string): GoRegex {
  try {
    return goRegex(source);
  } catch (error) {
    throw new KubectlError(errorMessage(error));
  }
}
