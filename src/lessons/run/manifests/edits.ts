/** The small edits with which a person corrects one line of a manifest. Most of them are wrong; `repair.ts` tries them. */
import type { TypeRef } from '../../../sim/k8s/api/schema.ts';
import { code } from '../../texts/inline-markdown.ts';
import { nearest } from '../../texts/nearest.ts';
import { chainOf, keysOf, type ManifestLine } from './lines.ts';
import { asValueOf, below, dotted, type FieldWay, fieldsOf, typeAt, usualMapsOf, waysTo } from './shape.ts';
import type { ManifestSentence } from './words.ts';

/** Replaces `count` rows, from that of `line`, with `rows`. */
export type LineEdit = { readonly line: ManifestLine; readonly count: number; readonly rows: readonly string[] } & (
  | { readonly kind: 'spelling'; readonly sentence: ManifestSentence }
  | { readonly kind: 'addDash' | 'removeDash' | 'move' | 'needless' }
  | { readonly kind: 'parents'; readonly parents: string }
);

export interface EditedDocument {
  readonly rows: readonly string[];
  readonly lines: readonly ManifestLine[];
  /** Undefined for a custom resource. */
  readonly root: TypeRef | undefined;
}

const MOST_PARENTS = 3;

export function editsOf(line: ManifestLine, document: EditedDocument): LineEdit[] {
  const reshaped = blocksFrom(line, document).flatMap((block) => [
    ...dashEdits(line, block),
    ...moves(line, block, document),
    ...parentEdits(line, block, document),
    ...withoutParent(line, block),
  ]);
  return [...spellings(line, document), ...reshaped];
}

function spellings(line: ManifestLine, { root }: EditedDocument): LineEdit[] {
  const { column, key, parent, text, value } = line;
  const edit = (right: string, sentence: ManifestSentence): LineEdit[] => [
    { kind: 'spelling', line, count: 1, rows: [text.slice(0, column) + right], sentence },
  ];
  if (/^ *-\w/.test(text)) return edit(`- ${text.slice(column + 1)}`, (words) => words.dashSpace);
  if (key === undefined) {
    const [, word, sign, rest] = /^([\w./-]+)( *[=;] *|:| +|$)(.*)$/.exec(value) ?? [];
    const right = `${word}: ${rest}`.trim();
    return word ? edit(right, (words) => (sign === ':' ? words.colonSpace : words.colon)(code(right))) : [];
  }
  if (/^(\{\}|\[\])$/.test(value)) return edit(`${key}:`, (words) => words.notEmpty(code(key), code(value)));
  const quoted = `${key}: ${JSON.stringify(value)}`;
  if (/^[^"'[{].*:( |$)/.test(value)) return edit(quoted, (words) => words.secondColon);
  if (/^[*@%`]/.test(value)) return edit(quoted, (words) => words.sign(code(quoted)));
  const names = fieldsOf(typeAt(root, keysOf(parent))).map(({ name }) => name);
  // The lines below `env` may be those of `envFrom`.
  const related = value === '' ? names.filter((name) => name !== key && name.slice(0, 3) === key.slice(0, 3)) : [];
  const meant = names.includes(key) ? related : [nearest(key, names) ?? []].flat();
  return meant.flatMap((name) => edit(`${name}: ${value}`, (words) => words.misspelt(code(key), code(name))));
}

/** @returns the rows of the line alone, with what is nested in it, and with each of the next lines of its level */
function blocksFrom(line: ManifestLine, { lines, rows }: EditedDocument): (readonly string[])[] {
  const later = lines.filter(({ number }) => number > line.number);
  const levelEnd = later.find(({ column }) => column < line.column)?.number ?? rows.length + 1;
  const siblings = later.filter(({ column, number }) => column === line.column && number < levelEnd).slice(0, 4);
  const ends = new Set([line.number + 1, ...siblings.map(({ number }) => number), levelEnd]);
  return [...ends].map((end) => rows.slice(line.number - 1, end - 1));
}

function dashEdits(line: ManifestLine, [first = '', ...rest]: readonly string[]): LineEdit[] {
  const { column, dash } = line;
  const edit = (kind: 'addDash' | 'removeDash', lead: string): LineEdit => ({
    kind,
    line,
    count: rest.length + 1,
    rows: [lead + first.slice(column), ...shifted(rest, lead.length - column)],
  });
  if (dash !== undefined) return [column, dash].map((width) => edit('removeDash', ' '.repeat(width)));
  return [column, column + 2, column + 1].map((width) => edit('addDash', '- '.padStart(width)));
}

function moves(line: ManifestLine, block: readonly string[], { lines }: EditedDocument): LineEdit[] {
  const next = lines.find(({ number }) => number >= line.number + block.length)?.column ?? 0;
  const open = chainOf(line.previous).map(({ column }) => column);
  const columns = new Set([...open, (open[0] ?? 0) + 2, next, next - 2]);
  return [...columns]
    .map((column) => column - line.column)
    .filter((by) => by !== 0 && (line.dash ?? line.column) + by >= 0)
    .map((by) => ({ kind: 'move', line, count: block.length, rows: shifted(block, by) }));
}

/** Puts the block below new parents, which continue one of the fields that are open above it. */
function parentEdits(line: ManifestLine, block: readonly string[], { root }: EditedDocument): LineEdit[] {
  const open = chainOf(line.previous);
  const owners = [...open.filter(({ column, value }) => value === '' && column < line.column), undefined];
  const isAstray = line.parent?.value !== '' || !line.parent.parent;
  const content = shifted(block, -(line.dash ?? line.column));
  return owners.flatMap((owner) => {
    const type = typeAt(root, keysOf(owner));
    const sibling = open.find(({ parent }) => parent === owner);
    return newParentsOf(line.key ?? '', type, root).flatMap((way) => {
      const nested = below(way, content);
      const asField = sibling ? [shifted(nested, sibling.column)] : [];
      const column = sibling ? sibling.column - 2 : (owner?.column ?? -2);
      const asFirst = !sibling || type?.kind === 'list' ? [shifted(asValueOf(type, nested), column)] : [];
      // A block that stands deep inside a field leaves it only if nothing but the parents' lines is missing.
      const likely = [...asField, ...asFirst].filter(
        (rows) => owner === owners[0] || isAstray || rows[way.length] === line.text,
      );
      return likely.map(
        (rows): LineEdit => ({ kind: 'parents', line, count: block.length, rows, parents: dotted(way) }),
      );
    });
  });
}

/** A key that is a field anywhere in the kind is not taken for a label. */
function newParentsOf(key: string, type: TypeRef | undefined, root: TypeRef | undefined): FieldWay[] {
  const ways = waysTo(key, type, MOST_PARENTS).filter((way) => way.length > 0);
  const maps = ways.length > 0 ? [] : usualMapsOf(type);
  return maps.length > 0 && waysTo(key, root, MOST_PARENTS + 1).length === 0 ? maps : ways;
}

function withoutParent(line: ManifestLine, [, ...inner]: readonly string[]): LineEdit[] {
  const by = line.column - (inner[0]?.search(/\S/) ?? 0);
  if (line.value !== '' || line.dash !== undefined || inner.length === 0 || by >= 0) return [];
  return [{ kind: 'needless', line, count: inner.length + 1, rows: shifted(inner, by) }];
}

export function shifted(rows: readonly string[], by: number): string[] {
  return rows.map((row) => row.replace(/^ */, (spaces) => ' '.repeat(Math.max(0, spaces.length + by))));
}
