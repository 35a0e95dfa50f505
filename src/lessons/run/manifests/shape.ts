/** The shape of a built-in kind: which type a field has, where a field belongs, and how it is written. */
import type { Kind } from '../../../sim/k8s/api/kind.ts';
import { type FieldSchema, type TypeRef, typeSchema } from '../../../sim/k8s/api/schema.ts';

/** Fields that lead from one type down to another. */
export type FieldWay = readonly Pick<FieldSchema, 'name' | 'type' | 'required'>[];

/** People rarely write these, and they repeat the fields of more usual ones. */
const UNUSUAL = /^(status|initContainers|ephemeralContainers|ephemeral|managedFields|ownerReferences|overhead)$/;
/** Any key fits any map, so only these are suggested. */
const USUAL_MAPS = /^(labels|matchLabels|selector|data|stringData)$/;
export const RESOURCES = ['cpu', 'memory', 'storage', 'ephemeral-storage'];

export function rootOf({ kind, schema }: Kind): TypeRef {
  return { kind: 'object', typeName: schema, goName: kind };
}

/** For a list, the fields of its items. */
export function fieldsOf(type: TypeRef | undefined): readonly FieldSchema[] {
  if (type?.kind === 'list') return fieldsOf(type.of);
  return (type?.kind === 'object' && typeSchema(type.typeName)?.fields) || [];
}

/** @param keys  without the indexes of lists */
export function typeAt(type: TypeRef | undefined, [key, ...rest]: readonly string[]): TypeRef | undefined {
  if (key === undefined) return type;
  return typeAt(type?.kind === 'map' ? type.of : fieldsOf(type).find(({ name }) => name === key)?.type, rest);
}

/** @returns the parents under which the key can stand below this type, the fewest first; an empty way if it is a field of the type itself */
export function waysTo(key: string, type: TypeRef | undefined, mostParents: number): FieldWay[] {
  if (type?.kind === 'map') return type.of.goName === 'Quantity' && RESOURCES.includes(key) ? [[]] : [];
  const fields = fieldsOf(type);
  const deeper = fields
    .filter(({ name }) => mostParents > 0 && !UNUSUAL.test(name))
    // A pod has `resources` too, but people mean those of a container.
    .filter(({ name }) => name !== 'resources' || type?.goName !== 'v1.PodSpec')
    .flatMap((field) => waysTo(key, field.type, mostParents - 1).map((way) => [field, ...way]));
  return [...(fields.some(({ name }) => name === key) ? [[]] : []), ...deeper].sort((a, b) => a.length - b.length);
}

/** @returns the maps of this type that take keys of the writer's choice */
export function usualMapsOf(type: TypeRef | undefined): FieldWay[] {
  return fieldsOf(type).flatMap((field) => (field.type.kind === 'map' && USUAL_MAPS.test(field.name) ? [[field]] : []));
}

export function dotted(way: FieldWay): string {
  return way.map(({ name }) => name).join('.');
}

/** @param lines  begin at the left edge. @returns them below their parents, indented as kubectl prints */
export function below(way: FieldWay, lines: readonly string[]): readonly string[] {
  return way.reduceRight((inner, { name, type }) => [`${name}:`, ...asValueOf(type, inner)], lines);
}

export function asValueOf(type: TypeRef | undefined, lines: readonly string[]): readonly string[] {
  if (type?.kind !== 'list') return lines.map((line) => `  ${line}`);
  return lines[0]?.startsWith('- ') ? lines : lines.map((line, index) => `${index === 0 ? '-' : ' '} ${line}`);
}

/** @returns a field with the first fields that it needs, and `…` for their values */
export function skeletonOf(name: string, type: TypeRef | undefined): readonly string[] {
  if (type === undefined || type.kind === 'scalar') return [`${name}: …`];
  const fields = fieldsOf(type);
  const needed = fields.filter((field) => field.required || field.name === 'value');
  const usual =
    needed.length > 0 ? needed.slice(0, 2) : fields.filter((field) => /^(name|matchLabels)$/.test(field.name));
  const inner = usual.flatMap((field) => skeletonOf(field.name, field.type));
  const open = type.kind === 'map' || fields.length > 0 ? '…: …' : '…';
  return [`${name}:`, ...asValueOf(type, inner.length > 0 ? inner : [open])];
}
