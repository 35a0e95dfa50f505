/** Tries the small edits around a flaw, and describes the one after which most of the document is right. */
import type { Kind } from '../../../sim/k8s/api/kind.ts';
import { code } from '../../texts/inline-markdown.ts';
import { type EditedDocument, editsOf, type LineEdit } from './edits.ts';
import { chainOf, emptyLines, keysOf, linesIn, type ManifestLine } from './lines.ts';
import { type Flaw, isFlawless, type ManifestReview, review } from './review.ts';
import { rootOf, typeAt } from './shape.ts';
import type { LineAdvice, ManifestSentence } from './words.ts';

interface TriedEdit {
  readonly edit: LineEdit;
  /** Of the edited document. */
  readonly lines: readonly ManifestLine[];
  /** Compared in order; less is better. */
  readonly costs: readonly number[];
}

/** The likeliest mistake comes first. */
const KINDS = ['spelling', 'addDash', 'removeDash', 'move', 'parents', 'needless'] as const;
/** A field that fits below more parents than these is only a common word, such as `name`. */
const MOST_CHOICES = 3;
/** Each edit is tried on the whole document. This limit on the characters that are parsed keeps a long one from delaying the prompt. */
const MOST_CHARACTERS = 600_000;

/** @param number  the line of the first flaw; in a document without flaws, the line at which a field is missing */
export function repairAt(number: number, rows: readonly string[], kind: Kind | undefined): LineAdvice | undefined {
  const document = { rows, lines: linesIn(rows), root: kind && rootOf(kind) };
  const before = review(rows, kind);
  const suspects = before.flaws.length > 0 ? suspectsAround(number, document.lines) : linesFrom(number, document.lines);
  const edits = suspects.flatMap((line) => editsOf(line, document));
  const byResult = new Map(edits.toReversed().map((edit) => [applied(edit, rows).join('\n'), edit]));
  const distinct = new Set(byResult.values());
  const tried = edits
    .filter((edit) => distinct.has(edit))
    .slice(0, MOST_CHARACTERS / rows.join('\n').length)
    .flatMap((edit) => tryEdit(edit, document, kind, before) ?? [])
    .sort(byCosts);
  const [best] = tried;
  if (!best) return undefined;
  const equals = tried.filter((other) => byCosts(best, other) === 0 && other.edit.line === best.edit.line);
  const choices = [...new Set(equals.flatMap(({ edit }) => (edit.kind === 'parents' ? edit.parents : [])))];
  return choices.length > MOST_CHOICES ? undefined : adviceOf(best, choices, kind);
}

/** A line that stands wrongly is often noticed only at the next one, or at the next line of its level. */
function suspectsAround(number: number, lines: readonly ManifestLine[]): ManifestLine[] {
  const [line, next] = lines.filter((each) => each.number >= number);
  // The flaw is in the text of a block scalar.
  if (line?.number !== number) return [];
  const near = [line, line.previous, next, ...chainOf(line.previous), line.previous?.previous];
  const firstOfLevel = lines.find(({ parent }) => parent === line.previous?.parent);
  return [...new Set([...near, firstOfLevel])].filter((each) => each !== undefined);
}

/** The API server reports a missing field at its parent, so the mistake is there or further down. */
function linesFrom(number: number, lines: readonly ManifestLine[]): ManifestLine[] {
  return lines.filter((line) => line.number >= number).slice(0, 5);
}

function applied({ count, line, rows }: LineEdit, all: readonly string[]): string[] {
  return all.toSpliced(line.number - 1, count, ...rows);
}

/** @returns undefined unless the edit removes the first flaw or, where there is none, makes the object valid */
function tryEdit(
  edit: LineEdit,
  document: EditedDocument,
  kind: Kind | undefined,
  before: ManifestReview,
): TriedEdit | undefined {
  const { rows } = document;
  const edited = applied(edit, rows);
  const leftBefore = rowsLeft(rows, before);
  if (!isFlawless(edited.slice(0, edited.length - leftBefore + 1), kind)) return undefined;
  const [after, lines] = [review(edited, kind), linesIn(edited)];
  const [left, errors, errorsBefore] = [rowsLeft(edited, after), after.errors?.length ?? 0, before.errors?.length ?? 0];
  const added = edit.rows.length - edit.count;

  const becomesValid = left + errors === 0 && errorsBefore > 0 && emptyLines(lines).length === 0;
  if (leftBefore > 0 ? left >= leftBefore : !becomesValid) return undefined;
  const entersBlockScalar = lines.length < document.lines.length + added && edit.line.key !== undefined;
  if (entersBlockScalar || onlyHides(edit, lines, kind, before, after)) return undefined;
  if (left > 0 && wasRight(rows.length - left + 1, document.lines, before)) return undefined;
  // kubectl accepts a repeated field. Another intention is likelier only if it removes errors, or is a valid new item.
  const isAccepted = leftBefore > 0 && before.flaws.every((flaw) => flaw.kind === 'repeated');
  if (isAccepted && (edit.kind === 'addDash' ? errors > errorsBefore : errors >= errorsBefore)) return undefined;

  const replaced = rows.slice(edit.line.number - 1).slice(0, edit.count);
  const changed = edit.rows.filter((row) => !replaced.includes(row)).length;
  const looks = [oddities(lines), Math.abs(added), unevenSteps(lines)];
  return { edit, lines, costs: [left, errors, ...looks, changed, KINDS.indexOf(edit.kind), edit.count] };
}

/** An edit may uncover another mistake, but it must not spoil a line that was read and found right. */
function wasRight(number: number, lines: readonly ManifestLine[], { flaws }: ManifestReview): boolean {
  const chain = chainOf(lines.find((line) => line.number === number));
  // What follows a wrong shape at its level is not compared with the schema.
  const rootOfFlaw = ({ kind, line }: Flaw) =>
    (kind === 'shape' && lines.find((each) => each.number === line)?.parent?.number) || line;
  return !flaws.some((flaw) => flaw.kind === 'syntax' || chain.some((line) => line.number === rootOfFlaw(flaw)));
}

/** Some edits remove any flaw: a map takes every key, and a line that is deleted or has lost its fields cannot be wrong. */
function onlyHides(
  edit: LineEdit,
  lines: readonly ManifestLine[],
  kind: Kind | undefined,
  before: ManifestReview,
  after: ManifestReview,
): boolean {
  const lineAt = (number: number | undefined) => lines.find((line) => line.number === number);
  const line = lineAt(edit.line.number + Math.max(0, edit.rows.length - edit.count));
  const next = lineAt(after.flaws[0]?.line);
  if (edit.kind === 'needless') return !kind || next === line;
  const isInMap = kind && typeAt(rootOf(kind), keysOf(line?.parent))?.kind === 'map';
  if (line?.value === '' && (isInMap || (edit.kind === 'parents' && next?.previous === line))) return true;
  const isReadable = before.flaws.every((flaw) => flaw.kind !== 'syntax');
  return (
    Boolean(isInMap && isReadable) && (after.errors?.length ?? 0) > (before.errors?.length ?? Number.POSITIVE_INFINITY)
  );
}

/** From the first flaw to the end. */
function rowsLeft(rows: readonly string[], { flaws: [first] }: ManifestReview): number {
  return first ? rows.length - first.line + 1 : 0;
}

/** Counts what YAML allows and people rarely mean: a key without a value, a line that continues a value, and an odd indentation. */
function oddities(lines: readonly ManifestLine[]): number {
  return emptyLines(lines).length + lines.filter(({ column, parent }) => parent?.value || column % 2 === 1).length;
}

/** Counts the blocks that are indented otherwise than most. Lists have a habit of their own. */
function unevenSteps(lines: readonly ManifestLine[]): number {
  const firsts = lines.filter(({ parent, previous }) => parent && parent === previous);
  const uneven = (isList: boolean) => {
    const steps = firsts.flatMap(({ column, dash, parent }) =>
      (dash !== undefined) === isList ? column - (parent?.column ?? 0) : [],
    );
    return steps.length - Math.max(0, ...steps.map((step) => steps.filter((other) => other === step).length));
  };
  return uneven(true) + uneven(false);
}

function byCosts(one: TriedEdit, other: TriedEdit): number {
  return one.costs.map((cost, index) => cost - (other.costs[index] ?? 0)).find(Boolean) ?? 0;
}

function adviceOf({ edit, lines }: TriedEdit, choices: readonly string[], kind: Kind | undefined): LineAdvice {
  const { number } = edit.line;
  if (edit.kind === 'spelling') return { line: number, sentence: edit.sentence };
  const edited = lines.filter((each) => each.number >= number && each.number < number + edit.rows.length);
  const [first = edit.line] = edited;
  const { parent } = first;
  const sibling = lines.findLast(
    (each) => each.number < number && each.parent === parent && (first.dash === undefined || each.dash !== undefined),
  );
  const [name, owner] = [nameOf(edit.line), nameOf(parent ?? first)];
  const isInList = kind && typeAt(rootOf(kind), keysOf(parent))?.kind === 'list';
  const place: ManifestSentence = (words) => {
    if (!parent) return words.leftEdge(name);
    return sibling
      ? words.align(name, nameOf(sibling), sibling.number)
      : words.inside(name, owner, parent.number, first.dash ?? first.column);
  };
  const last = edited.at(-1)?.number ?? number;
  const sentences: Record<typeof edit.kind, ManifestSentence> = {
    addDash: (words) => words.list(owner),
    removeDash: (words) => (isInList ? words.extraDash(name) : words.noList(owner)),
    move: (words) => (last > number ? `${place(words)} ${words.movesAlong(last)}` : place(words)),
    needless: (words) => words.needless(name),
    parents: (words) => words.parents(name, choices.map(code)),
  };
  const shown = edited.slice(0, edit.rows.length - edit.count + 2);
  const above = edit.kind === 'parents' && !isInList ? parent : (sibling ?? parent);
  const gap = above && first.previous !== above ? [`${' '.repeat(above.column + 2)}…`] : [];
  const example = [...(above ? [above.text, ...gap] : []), ...shown.map(({ text }) => text)];
  return { line: number, sentence: sentences[edit.kind], example };
}

function nameOf({ key, value }: ManifestLine): string {
  return code(key ?? value);
}
