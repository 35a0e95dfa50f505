/** What a small edit of an object is, and how to walk over the fields that it may change. */

import { applyJsonPatch } from '../../../../sim/k8s/api/patch/patch.ts';
import type { KubeObject } from '../../../../sim/k8s/api/types.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { isRecord } from '../../../../sim/lib/is-record.ts';

/** Names of fields, and indexes of lists. */
export type Path = readonly string[];

export interface Change {
  readonly path: Path;
  /** Undefined removes the field. */
  readonly value?: unknown;
}

export interface Edit {
  readonly object: KubeObject;
  /** None for a restart. */
  readonly changes: readonly Change[];
  /** Edits with a higher one are tried first. */
  readonly likelihood: number;
  /** A larger edit for the next error, which the pods have logged with this one. */
  readonly extend?: (log: string) => Edit | undefined;
}

export interface Field {
  readonly path: Path;
  /** The path with `*` for each index, for patterns: `spec.ports.*.targetPort`. */
  readonly place: string;
  readonly value: unknown;
}

/** All fields and items below a value, parents first. */
export function fieldsOf(parent: unknown, above: Path = []): readonly Field[] {
  if (typeof parent !== 'object' || parent === null) return [];
  return Object.entries(parent).flatMap(([key, value]: [string, unknown]) => {
    if (value === undefined || value === null || (above.length === 0 && key === 'status')) return [];
    const path = [...above, key];
    return [
      { path, place: path.map((each) => (isIndex(each) ? '*' : each)).join('.'), value },
      ...fieldsOf(value, path),
    ];
  });
}

function isIndex(key: string): boolean {
  return /^\d+$/.test(key);
}

export function valueAt(root: unknown, path: Path): unknown {
  const below = (value: unknown, key: string): unknown =>
    Array.isArray(value) ? value[Number(key)] : isRecord(value) ? value[key] : undefined;
  return path.reduce(below, root) ?? undefined;
}

/** Where an object has the spec of its pods. */
export function podSpecPath({ kind }: KubeObject): Path | undefined {
  if (kind === 'Pod') return ['spec'];
  if (kind === 'CronJob') return ['spec', 'jobTemplate', 'spec', 'template', 'spec'];
  return /^(Deployment|(Stateful|Daemon|Replica)Set|Job)$/.test(kind) ? ['spec', 'template', 'spec'] : undefined;
}

/** The labels of an object's pods; undefined if it makes none. */
export function podLabelsOf(object: KubeObject): Readonly<Record<string, string>> | undefined {
  const path = podSpecPath(object);
  if (path === undefined) return undefined;
  const labels = valueAt(object, [...path.slice(0, -1), 'metadata', 'labels']);
  return Object.fromEntries(Object.keys(labels ?? {}).map((key) => [key, text(labels, key)]));
}

/** The changes as a JSON patch, which also creates their missing parents. */
export function patchOf({ object, changes }: Edit): readonly object[] {
  const pointer = (path: Path) => path.map((key) => `/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
  const created = new Set<string>();
  const operation = ({ path, value }: Change): object => {
    if (value === undefined) return { op: 'remove', path: pointer(path) };
    const [parent, key = ''] = [path.slice(0, -1), path.at(-1)];
    if (valueAt(object, parent) === undefined && !created.has(pointer(parent))) {
      created.add(pointer(parent));
      return operation({ path: parent, value: isIndex(key) ? [value] : { [key]: value } });
    }
    return { op: valueAt(object, path) === undefined ? 'add' : 'replace', path: pointer(path), value };
  };
  return changes.map(operation);
}

export function edited(edit: Edit): KubeObject {
  const result = applyJsonPatch(edit.object, patchOf(edit));
  return result.ok && isRecord(result.value) ? { ...edit.object, ...result.value } : edit.object;
}

/** `volumes[script].configMap.defaultMode`: without the way to the pod's spec, or to its only container. */
export function labelOf(object: KubeObject, path: Path): string {
  const spec = podSpecPath(object) ?? [];
  const isInPod = spec.length > 0 && spec.every((key, index) => path[index] === key);
  const isInOnlyContainer =
    isInPod && path[spec.length] === 'containers' && valueAt(object, [...spec, 'containers', '1']) === undefined;
  const skipped = isInPod ? spec.length + (isInOnlyContainer ? 2 : 0) : Number(/^(spec|metadata)$/.test(path[0] ?? ''));
  const nameAt = (index: number) =>
    path[index + 1] !== 'name' && text(valueAt(object, path.slice(0, index + 1)), 'name');
  const parts = path.map((key, index) => (isIndex(key) ? `[${nameAt(index) || key}]` : `.${key}`));
  return parts.slice(skipped).join('').slice(1);
}
