/** Says from the schema what a field takes or where it belongs, for a misfit that no small edit repairs. */
import type { TypeRef } from '../../../sim/k8s/api/schema.ts';
import type { YamlNode } from '../../../sim/lib/yaml/nodes.ts';
import { code } from '../../texts/inline-markdown.ts';
import { nearest } from '../../texts/nearest.ts';
import { shifted } from './edits.ts';
import { linesAt, type ManifestLine } from './lines.ts';
import type { Misfit } from './misfits.ts';
import { below, dotted, type FieldWay, fieldsOf, skeletonOf, typeAt, usualMapsOf, waysTo } from './shape.ts';
import type { LineAdvice } from './words.ts';

const MOST_PARENTS = 7;
const MOST_NEW_PARENTS = 2;

export function aboutMisfit(misfit: Misfit, root: TypeRef, lines: readonly ManifestLine[]): LineAdvice {
  const { keys, line } = misfit;
  const key = keys.at(-1);
  if (key === undefined) return { line, sentence: (words) => words.unreadable };
  const name = code(key);
  const own = lines.findLast((each) => each.number <= line && each.key === key);
  switch (misfit.kind) {
    case 'value':
      return { line, sentence: misfit.sentence };
    case 'repeated':
      return { line, sentence: (words) => words.repeated(name, misfit.firstLine) };
    case 'shape': {
      const type = typeAt(root, keys);
      const example = inPlaceOf(own, skeletonOf(key, type));
      if (type?.kind === 'scalar') return { line, sentence: (words) => words.single(name) };
      if (type?.kind !== 'list') return { line, sentence: (words) => words.nested(name), example };
      if (!misfit.isItem) return { line, sentence: (words) => words.list(name), example };
      if (type.of.kind === 'scalar') return { line, sentence: (words) => words.text(code('- "…"')) };
      return { line, sentence: (words) => words.item(name), example };
    }
    case 'unknown':
      return { line, ...aboutUnknown(key, keys.slice(0, -1), misfit.value, root, lines, own) };
  }
}

function aboutUnknown(
  key: string,
  parents: readonly string[],
  value: YamlNode,
  root: TypeRef,
  lines: readonly ManifestLine[],
  own: ManifestLine | undefined,
): Omit<LineAdvice, 'line'> {
  const holder = typeAt(root, parents);
  // YAML reads `{port:80}` as one key.
  if (/^\w+:\S/.test(key)) return { sentence: (words) => words.colonSpace(code(key.replace(':', ': '))) };
  const names = fieldsOf(holder).map(({ name }) => name);
  const meant = nearest(key, names) ?? longerName(key, parents, value, root);
  if (meant) {
    const type = typeAt(holder, [meant]);
    const example = fits(value, type) ? [] : inPlaceOf(own, skeletonOf(meant, type));
    return { sentence: (words) => words.misspelt(code(key), code(meant)), example };
  }
  const home = homeOf(key, parents, value, root, lines);
  if (home?.length === 0) return { sentence: (words) => words.leftEdge(code(key)) };
  if (home) {
    const written = `${key}: ${value.kind === 'scalar' && value.plain ? value.text : '…'}`;
    return {
      sentence: (words) => words.parents(code(key), [code(dotted(home))]),
      example: atHome(home, written, lines),
    };
  }
  const [map] = usualMapsOf(holder).map(dotted);
  if (map && parents.at(-1) !== 'spec' && value.kind === 'scalar')
    return { sentence: (words) => words.parents(code(key), [code(map)]) };
  if (map && parents.length === 0) return { sentence: (words) => words.misspelt(code(key), code(map)) };
  const path = [root.goName.toLowerCase(), ...parents].join('.');
  const example = own?.dash === undefined ? [] : inPlaceOf(own.parent, skeletonOf(parents.at(-1) ?? '', holder));
  return { sentence: (words) => words.noField(code(key), code(`kubectl explain ${path}`)), example };
}

/** `containerPort` for `port`. A field of an outer level is more likely indented too far, unless the longer one is required. */
function longerName(key: string, parents: readonly string[], value: YamlNode, root: TypeRef): string | undefined {
  const isOuter = parents.some((_, depth) => typeAt(root, [...parents.slice(0, depth), key]));
  const longer = fieldsOf(typeAt(root, parents)).filter(
    ({ name, type }) => key.length > 3 && name.toLowerCase().includes(key.toLowerCase()) && fits(value, type),
  );
  return (longer.find(({ required }) => required) ?? (longer.length === 1 && !isOuter ? longer[0] : undefined))?.name;
}

/** @returns the field below its parents, from the last one that the document has */
function atHome(home: FieldWay, field: string, lines: readonly ManifestLine[]): readonly string[] {
  const lineOf = (depth: number) => linesAt(lines, dotted(home.slice(0, depth + 1)))[0];
  const depth = home.findLastIndex((_, each) => lineOf(each));
  const missing = below(home.slice(depth + 1), [field]);
  const parent = lineOf(depth);
  const sibling =
    parent && lines.find((line) => line.parent === parent && line.value !== '' && !field.startsWith(`${line.key}:`));
  if (sibling) return [parent.text, sibling.text, ...shifted(missing, sibling.column)];
  return inPlaceOf(parent, below(home.slice(Math.max(0, depth)), [field]));
}

/** @returns the rows with the indentation and the dash of this line */
function inPlaceOf(line: ManifestLine | undefined, [first, ...rest]: readonly string[]): string[] {
  const { column = 0, text = '' } = line ?? {};
  return [text.slice(0, column) + first, ...shifted(rest, column)];
}

/** @returns the way from the top to the place that needs the fewest new parents, and of those the nearest */
function homeOf(
  key: string,
  parents: readonly string[],
  value: YamlNode,
  root: TypeRef,
  lines: readonly ManifestLine[],
): FieldWay | undefined {
  const written = new Set([...parents, ...lines.map((line) => line.key)]);
  const news = (way: FieldWay) => way.filter(({ name, required }) => !required && !written.has(name)).length;
  const shared = (way: FieldWay) => [...parents, ''].findIndex((name, depth) => way[depth]?.name !== name);
  return waysTo(key, root, MOST_PARENTS)
    .filter((way) => news(way) <= MOST_NEW_PARENTS && fits(value, typeAt(way.at(-1)?.type ?? root, [key])))
    .sort((a, b) => news(a) - shared(a) - (news(b) - shared(b)))[0];
}

function fits(value: YamlNode, type: TypeRef | undefined): boolean {
  return value.kind === 'scalar' ? value.text === '' || type?.kind === 'scalar' : type?.kind !== 'scalar';
}
