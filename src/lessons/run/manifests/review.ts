/** Says how far a document is right, so that two versions of it can be compared. It asks the parser, the schema and the API server's validation. */
import { decodeObject } from '../../../sim/k8s/api/encoding/decode.ts';
import type { FieldError } from '../../../sim/k8s/api/field-error.ts';
import type { Kind } from '../../../sim/k8s/api/kind.ts';
import { findKind, kindOf } from '../../../sim/k8s/api/kinds.ts';
import { text as textAt } from '../../../sim/lib/fields.ts';
import { YamlError } from '../../../sim/lib/yaml/cursor.ts';
import { readYaml, type YamlNode } from '../../../sim/lib/yaml/nodes.ts';
import { toValue } from '../../../sim/lib/yaml/values.ts';
import { headerLine, linesIn } from './lines.ts';
import { type Misfit, misfitsIn } from './misfits.ts';
import { rootOf } from './shape.ts';

export type Flaw = Misfit | { readonly kind: 'syntax'; readonly line: number };

export interface ManifestReview {
  /** In the order of their lines. Nothing after a syntax error is read. */
  readonly flaws: readonly Flaw[];
  /** Of the part that can be read. Undefined if that cannot be decoded. */
  readonly errors: readonly FieldError[] | undefined;
}

/** The parser notices a mistake on its line or a few lines later. */
const MOST_LINES_LATE = 8;

export function review(rows: readonly string[], kind: Kind | undefined): ManifestReview {
  let count = rowsOfDocument(rows);
  let read = parsed(rows.slice(0, count));
  if (read instanceof YamlError) count = Math.min(count, lineOfError(read, rows) + 1);
  const fewest = Math.max(0, count - MOST_LINES_LATE);
  while (read instanceof YamlError && count > fewest) read = parsed(rows.slice(0, --count));
  const syntax: Flaw[] = count < rows.length ? [{ kind: 'syntax', line: count + 1 }] : [];
  if (read instanceof YamlError || !kind) return { flaws: syntax, errors: undefined };
  return { flaws: [...misfitsIn(read.node, rootOf(kind)), ...syntax], errors: errorsOf(read.value, kind) };
}

/** Some errors, such as an unknown alias, name no line. Theirs ends the shortest beginning of the text that has the error too. */
function lineOfError({ message }: YamlError, rows: readonly string[]): number {
  const named = /^line (\d+)/.exec(message)?.[1];
  if (named !== undefined) return Number(named);
  let [first, last] = [1, rows.length];
  while (first < last) {
    const middle = Math.floor((first + last) / 2);
    const read = parsed(rows.slice(0, middle));
    if (read instanceof YamlError && read.message === message) last = middle;
    else first = middle + 1;
  }
  return first;
}

/** A quick test for the beginning of a document. */
export function isFlawless(rows: readonly string[], kind: Kind | undefined): boolean {
  const read = parsed(rows);
  return !(read instanceof YamlError) && (!kind || misfitsIn(read.node, rootOf(kind)).length === 0);
}

/** The parser stops without an error at a line that begins further left than the first. */
function rowsOfDocument(rows: readonly string[]): number {
  const indents = rows.map((row) => /^ *(?=\w)/.exec(row)?.[0].length ?? Number.NaN);
  const first = rows.find((row) => /^ *[^\s#]/.test(row))?.search(/\S/) ?? 0;
  const end = indents.findIndex((indent) => indent < first);
  return end < 0 ? rows.length : end;
}

/** Also for a text that cannot be parsed, or that lacks its `apiVersion`. @returns undefined for a custom resource */
export function kindIn(rows: readonly string[]): Kind | undefined {
  const [name, version] = [headerValue(rows, 'kind'), headerValue(rows, 'apiVersion')];
  return kindOf(version, name) ?? (version.includes('.') ? undefined : findKind(name));
}

export function headerValue(rows: readonly string[], key: 'kind' | 'apiVersion'): string {
  return valueIn(rows, key) || (headerLine(linesIn(rows), key)?.value.replace(/["']/g, '') ?? '');
}

/** @returns '' if the text cannot be parsed or lacks the field */
export function valueIn(rows: readonly string[], ...path: readonly string[]): string {
  const read = parsed(rows);
  return read instanceof YamlError ? '' : textAt(read.value, ...path);
}

export function parsed(rows: readonly string[]): { readonly node: YamlNode; readonly value: unknown } | YamlError {
  try {
    const node = readYaml(`${rows.join('\n')}\n`);
    return { node, value: toValue(node) };
  } catch (error) {
    if (error instanceof YamlError) return error;
    throw error;
  }
}

function errorsOf(value: unknown, kind: Kind): readonly FieldError[] | undefined {
  const decoded = decodeObject(kind.schema, value);
  if (!decoded.ok || kind.undecodable?.(decoded.value) !== undefined) return undefined;
  // The API server fills these in before it validates.
  const filled = {
    name: textAt(value, 'metadata', 'name'),
    uid: 'uid',
    ...(kind.namespaced && { namespace: 'default' }),
  };
  const metadata = { ...decoded.value.metadata, ...filled };
  return kind.validate(kind.prepareCreate(kind.defaults({ ...decoded.value, metadata })));
}
