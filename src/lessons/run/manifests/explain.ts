/** Explains why kubectl has refused a manifest: on which line the mistake is, and what to write. README.md describes how. */
import type { Kind } from '../../../sim/k8s/api/kind.ts';
import { allKinds, findKind, kindOf } from '../../../sim/k8s/api/kinds.ts';
import { YamlError } from '../../../sim/lib/yaml/cursor.ts';
import { pasteMistakeIn } from '../../../sim/lib/yaml/paste-mistakes.ts';
import { code } from '../../texts/inline-markdown.ts';
import { nearest } from '../../texts/nearest.ts';
import { lineOfField } from './field-lines.ts';
import { linesIn } from './lines.ts';
import { aboutMisfit } from './misfit-advice.ts';
import { repairAt } from './repair.ts';
import { headerValue, kindIn, parsed, review } from './review.ts';
import { aboutRule } from './rule-advice.ts';
import { rootOf } from './shape.ts';
import { documentsOf, lineNumberAt, type Problem } from './syntax.ts';
import type { LineAdvice } from './words.ts';

const LONGEST_DOCUMENT = 50_000;
/** Other errors, such as a quota or a lost connection, say nothing about the text. */
const ABOUT_TEXT =
  /YAML|pars|valid|decod|unmarshal|unknown field|unrecognized|cannot (convert|restore)|no matches|no kind|not set|is missing|be empty|quantit|base64|patch|value|Not found/;

/**
 * @param problems  kubectl's errors about this text, from `refusals.ts`
 * @returns undefined if there is nothing to add to them
 */
export function explainRefusal(text: string, problems: readonly Problem[]): LineAdvice | undefined {
  for (const { body, start } of documentsOf(text)) {
    const isHere = ({ at = start }: Problem) => at >= start && at < start + body.length;
    const own = problems.filter((problem) => isHere(problem) && ABOUT_TEXT.test(problem.message));
    if (own.length === 0 || body.length > LONGEST_DOCUMENT) continue;
    const rows = rowsOf(body, lineNumberAt(text, start));
    const errors = own.map(({ message }) => message).join('\n');
    const kind = kindIn(rows);
    const advice =
      secondObjectIn(rows) ??
      aboutSigns(rows) ??
      aboutKind(rows, errors) ??
      aboutFirstFlaw(rows, kind) ??
      aboutHeader(rows, kind, errors) ??
      own
        .map((problem) => aboutRule(problem.message, lineNumberAt(text, problem.at ?? start), rows, kind))
        .find(Boolean);
    if (advice) return advice;
  }
  return undefined;
}

/** @returns the lines of a document after enough empty ones that they keep their numbers in the file */
export function rowsOf(body: string, firstLine: number): string[] {
  const own = body.replace(/^\uFEFF?(---.*)?/, '').trimEnd();
  return ('\n'.repeat(firstLine - 1) + own).split(/\r?\n/);
}

/** Two objects without `---` between them. kubectl may apply only the second, without a word. */
export function secondObjectIn(rows: readonly string[]): LineAdvice | undefined {
  // A `kind` with an indented line below it is an inner field that has lost its indentation.
  const isInner = (row: string, index: number) => row.startsWith('kind:') && /^ +\w/.test(rows[index + 1] ?? '');
  const keys = rows.map((row, index) => (isInner(row, index) ? undefined : /^(\w+):/.exec(row)?.[1]));
  if (keys.indexOf('kind') === keys.lastIndexOf('kind')) return undefined;
  const index = keys.findIndex((key, row) => key !== undefined && keys.indexOf(key) < row);
  return { line: index + 1, sentence: (words) => words.secondObject };
}

/** kubectl accepts a repeated field, and drops the first without a word. */
export function repeatedFieldIn(rows: readonly string[]): LineAdvice | undefined {
  const kind = kindIn(rows);
  return review(rows, kind).flaws[0]?.kind === 'repeated' ? aboutFirstFlaw(rows, kind) : undefined;
}

/** The parser reports these mistakes in other words, and often much later. */
function aboutSigns(rows: readonly string[]): LineAdvice | undefined {
  const read = parsed(rows);
  const pasted = pasteMistakeIn(rows.join('\n'));
  if (pasted && (read instanceof YamlError || pasted.kind === 'noBreakSpace'))
    return { line: pasted.line, sentence: (words) => words[pasted.kind] };
  if (!(read instanceof YamlError)) return undefined;
  const lines = linesIn(rows);
  const isOpen = (value: string) =>
    /^["'[{]/.test(value) && /end of stream|expected ',' or|node content/.test(`${parsed([value])}`);
  const open = lines.find((line, index) => lines[index + 1]?.parent !== line && isOpen(line.value));
  return open && { line: open.number, sentence: (words) => words.unclosed };
}

function aboutKind(rows: readonly string[], errors: string): LineAdvice | undefined {
  if (!/no matches for kind|no kind "/.test(errors)) return undefined;
  const [typed, version] = [headerValue(rows, 'kind'), headerValue(rows, 'apiVersion')];
  if (!errors.includes(`"${typed}"`)) return undefined;
  const names = allKinds.map((each) => each.kind);
  const kind = findKind(typed) ?? findKind(nearest(typed, names) ?? '');
  // The definition of a custom resource may be missing.
  if (!kind || kindOf(version, typed) || (version.includes('.') && !/k8s/i.test(version))) return undefined;
  const lineOf = (key: string) => lineOfField(rows.join('\n'), key) + 1;
  if (kind.kind !== typed)
    return { line: lineOf('kind'), sentence: (words) => words.kind(code(typed), code(`kind: ${kind.kind}`)) };
  return versionAdvice(lineOf('apiVersion'), kind);
}

function versionAdvice(line: number, { apiVersion, kind }: Kind): LineAdvice {
  return { line, sentence: (words) => words.version(kind, code(`apiVersion: ${apiVersion}`)) };
}

function aboutFirstFlaw(rows: readonly string[], kind: Kind | undefined): LineAdvice | undefined {
  const [flaw] = review(rows, kind).flaws;
  if (!flaw) return undefined;
  const lines = linesIn(rows);
  const isContinued = lines.some(({ parent }) => parent?.number === flaw.line);
  const repair = flaw.kind === 'value' && !isContinued ? undefined : repairAt(flaw.line, rows, kind);
  if (repair) return repair;
  if (flaw.kind === 'syntax' || !kind) return { line: flaw.line, sentence: (words) => words.unreadable };
  return aboutMisfit(flaw, rootOf(kind), lines);
}

function aboutHeader(rows: readonly string[], kind: Kind | undefined, errors: string): LineAdvice | undefined {
  const line = linesIn(rows)[0]?.number;
  if (line === undefined || !/not set|'Kind' is missing/.test(errors)) return undefined;
  if (headerValue(rows, 'kind') === '') return { line, sentence: (words) => words.noKind };
  return kind && headerValue(rows, 'apiVersion') === '' ? versionAdvice(line, kind) : undefined;
}
