/** Compares parsed YAML with the schema of its kind. The API server's errors often name neither the field nor the line. */
import { parseQuantity } from '../../../sim/k8s/api/quantity.ts';
import { type TypeRef, valuesOf } from '../../../sim/k8s/api/schema.ts';
import type { YamlEntry, YamlNode } from '../../../sim/lib/yaml/nodes.ts';
import { isMerge, toValue } from '../../../sim/lib/yaml/values.ts';
import { code } from '../../texts/inline-markdown.ts';
import { nearest } from '../../texts/nearest.ts';
import { RESOURCES, typeAt } from './shape.ts';
import type { ManifestSentence } from './words.ts';

/** Lines count from 1. */
interface FieldPlace {
  /** The field and its parents, without the indexes of lists. */
  readonly keys: readonly string[];
  readonly line: number;
}

export type Misfit = FieldPlace &
  (
    | { readonly kind: 'unknown'; readonly value: YamlNode }
    | { readonly kind: 'repeated'; readonly firstLine: number }
    | { readonly kind: 'shape'; readonly isItem: boolean }
    | { readonly kind: 'value'; readonly sentence: ManifestSentence }
  );

const NODE_KINDS = { object: 'mapping', map: 'mapping', list: 'sequence', scalar: 'scalar' } as const;

/** @returns the misfits in the order of their lines */
export function misfitsIn(node: YamlNode, type: TypeRef, keys: readonly string[] = [], isItem = false): Misfit[] {
  if (type.kind === 'scalar' && type.scalar === 'any') return [];
  if (node.kind === 'scalar' && toValue(node) === null) return [];
  const place = { keys, line: lineOf(node) };
  if (node.kind !== NODE_KINDS[type.kind]) return [{ ...place, kind: 'shape', isItem }];
  if (node.kind === 'mapping') return misfitsOfEntries(node.entries, type, keys);
  if (node.kind === 'sequence')
    return type.kind === 'list' ? node.items.flatMap((item) => misfitsIn(item, type.of, keys, true)) : [];
  const sentence = aboutValue(node, type, keys.at(-1) ?? '', isItem);
  return sentence ? [{ ...place, kind: 'value', sentence }] : [];
}

function misfitsOfEntries(entries: readonly YamlEntry[], type: TypeRef, parents: readonly string[]): Misfit[] {
  const seen = new Map<string, number>();
  return entries.flatMap(([key, value]): Misfit[] => {
    if (key.kind !== 'scalar' || isMerge(key)) return [];
    const place = { keys: [...parents, key.text], line: lineOf(key) };
    const firstLine = seen.get(key.text);
    seen.set(key.text, place.line);
    const inner = typeAt(type, [key.text]);
    if (!inner) return [{ ...place, kind: 'unknown', value }];
    const inside = misfitsIn(value, inner, place.keys);
    return firstLine === undefined ? inside : [{ ...place, kind: 'repeated', firstLine }, ...inside];
  });
}

function lineOf(node: YamlNode): number {
  const first = node.kind === 'mapping' ? node.entries[0]?.[0] : undefined;
  return (node.line ?? first?.line ?? 0) + 1;
}

function aboutValue(
  node: Extract<YamlNode, { kind: 'scalar' }>,
  type: TypeRef,
  key: string,
  isItem: boolean,
): ManifestSentence | undefined {
  const { text } = node;
  const value = toValue(node);
  const written = (right: string) => code(isItem ? right : `${key}: ${right}`);
  switch (type.kind === 'scalar' && type.scalar) {
    case 'int32':
    case 'int64':
      return Number.isInteger(value) ? undefined : (words) => words.number(code(key));
    case 'bool':
      return typeof value === 'boolean' ? undefined : (words) => words.truth(code(key));
    case 'IntOrString':
      return !node.plain && /^\d+$/.test(text) ? (words) => words.unquote(written(text)) : undefined;
    case 'bytes':
      return typeof value === 'string' && isBase64(value) ? undefined : (words) => words.base64;
    case 'Quantity': {
      const meant = nearest(key, RESOURCES);
      if (meant) return (words) => words.misspelt(code(key), code(meant));
      if (parseQuantity(text).ok) return undefined;
      const [, amount, unit] = (key !== 'cpu' && /^(\d+(?:\.\d+)?) *([kmgt])[a-z]*$/i.exec(text)) || [];
      return (words) => (unit ? words.unit(code(text), written(`${amount}${unit.toUpperCase()}i`)) : words.quantity);
    }
    case 'string': {
      if (typeof value !== 'string') return (words) => words.text(written(`"${text}"`));
      const choices = valuesOf(type) ?? [];
      const meant = choices.includes(text) ? undefined : nearest(text, choices);
      return meant === undefined ? undefined : (words) => words.write(written(meant));
    }
    default:
      return undefined;
  }
}

function isBase64(text: string): boolean {
  const joined = text.replace(/[\r\n]/g, '');
  return joined.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(joined);
}
