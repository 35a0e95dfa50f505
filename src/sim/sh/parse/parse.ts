/** Parses scripts with unbash and lowers its tree to ours. Equal texts share one cached syntax tree. */
import { parse, type Statement } from 'unbash';
import { isStackOverflow } from '../../lib/engine/stack-overflow.ts';
import { errorStatement, firstError, TOO_DEEP } from './errors.ts';
import { lowerScript, lowerStatement } from './lower-commands.ts';
import { newSource, refuseToken, type Source, TooDeep } from './source.ts';
import type { Line, StatementNode } from './tree.ts';

interface ParsedScript {
  /** A shell reads line by line, so the lines before a syntax error are here, followed by a statement that reports it. */
  readonly statements: readonly StatementNode[];
  /** For each statement, the line that begins with it. */
  readonly lines: readonly (Line | null)[];
  readonly isUnfinished: boolean;
  readonly isValid: boolean;
}

interface ParseOptions {
  readonly firstLine: number;
  readonly hasExtglob: boolean;
}

const MAX_CACHED = 500;
const parsed = new Map<string, ParsedScript>();

export function parseScript(
  text: string,
  isBash: boolean,
  reading: ParseOptions = { firstLine: 1, hasExtglob: true },
): ParsedScript {
  const name = `${isBash} ${reading.firstLine} ${reading.hasExtglob} ${text}`;
  let result = parsed.get(name);
  if (result === undefined) {
    result = parseText(text, isBash, reading);
    if (parsed.size >= MAX_CACHED) parsed.clear();
    parsed.set(name, result);
  }
  return result;
}

/** Whether the command is incomplete, so that the shell has to read another line. */
export function isUnfinished(text: string): boolean {
  return parseScript(text, true).isUnfinished;
}

/** Whether it has more nesting than we parse, so that nobody knows where it ends. */
export function isTooDeep(text: string): boolean {
  return parseScript(text, true).statements.some(({ deferredError }) => deferredError?.message === TOO_DEEP);
}

/** Whether bash finds no syntax error in it. */
export function parses(text: string): boolean {
  return parseScript(`${text}\n`, true).isValid;
}

function parseText(text: string, isBash: boolean, { firstLine, hasExtglob }: ParseOptions): ParsedScript {
  const ended = text.endsWith('\n') || text.endsWith('\\') ? text : `${text}\n`;
  const source = newSource(ended, firstLine, { isBash, depth: 0, lowerScript });
  try {
    const { commands, errors = [] } = parse(ended);
    for (const error of errors) source.errors.push(error);
    const lowered = commands.map((statement) => ({ statement, node: lowerStatement(source, statement) }));
    if (!hasExtglob) for (const pos of source.extendedGlobs) refuseToken(source, pos);
    // bash reports the end of the file one line after the last, even without a final newline.
    return inLines(source, lowered, source.lineAt(isBash ? ended.length : text.length));
  } catch (error) {
    if (!(error instanceof TooDeep) && !isStackOverflow(error)) throw error;
    return {
      statements: [errorStatement(firstLine, { message: TOO_DEEP, token: '' })],
      lines: [],
      isUnfinished: false,
      isValid: false,
    };
  }
}

/** Statements of one line, which starts at `pos`. */
interface Group {
  readonly pos: number;
  readonly nodes: StatementNode[];
}

function inLines(
  source: Source,
  lowered: readonly { statement: Statement; node: StatementNode }[],
  lastLine: number,
): ParsedScript {
  const { text, lineAt } = source;
  const openDocument = source.documents.find(
    ({ closing, delimiter }) => closing === undefined && delimiter !== undefined,
  );
  const problem = firstError(source);
  const groups: Group[] = [];
  let open: Group | undefined;
  for (const { statement, node } of lowered) {
    if (statement.pos > (problem?.pos ?? Infinity)) break;
    open ??= { pos: statement.pos, nodes: [] };
    open.nodes.push(node);
    if (endOfLine(text, statement) > (problem?.pos ?? text.length)) continue;
    groups.push(open);
    open = undefined;
  }
  if (problem !== undefined) {
    const line = Math.min(lastLine, problem.statement.line ?? 1);
    groups.push({ pos: open?.pos ?? problem.pos, nodes: [{ ...problem.statement, line }] });
  } else if (open !== undefined) groups.push(open);
  if (openDocument !== undefined && source.isBash) {
    const { pos, delimiter } = openDocument;
    const message = `warning: here-document at line ${lineAt(pos)} delimited by end-of-file (wanted \`${delimiter?.value}')`;
    groups.at(-1)?.nodes.unshift(errorStatement(lineAt(text.length - 1), { message, token: '', isWarning: true }));
  }
  return {
    statements: groups.flatMap(({ nodes }) => nodes),
    lines: Object.freeze(linesOf(source, groups)),
    isUnfinished: problem?.isUnfinished ?? (openDocument !== undefined || isContinued(text)),
    isValid: problem === undefined,
  };
}

function linesOf({ text, extendedGlobs, lineAt }: Source, groups: readonly Group[]): (Line | null)[] {
  const globs = extendedGlobs.toSorted((a, b) => b - a);
  return groups.flatMap(({ pos, nodes }, index) => {
    const end = groups[index + 1]?.pos ?? text.length;
    const { length } = globs;
    while ((globs.at(-1) ?? end) < end) globs.pop();
    const line = {
      text: text.slice(pos, end),
      number: lineAt(pos),
      count: nodes.length,
      hasExtendedGlob: globs.length < length,
    };
    return nodes.map((_node, at) => (at === 0 ? line : null));
  });
}

/** The position after the newline that ends a statement; infinite if something else follows on its line. */
function endOfLine(text: string, { end }: Statement): number {
  const rest = /(?:[ \t;]|\\\n)*(?:#.*)?\n/y;
  rest.lastIndex = end;
  return rest.test(text) ? rest.lastIndex : Infinity;
}

/** Whether a final backslash joins the next line. It does not in a comment, or if it is escaped. */
function isContinued(text: string): boolean {
  if (!text.endsWith('\\\n')) return false;
  // In the place of the newline, a semicolon would be escaped too, and so be part of a word.
  const { commands, errors } = parse(`${text.slice(0, -1)};`);
  return errors !== undefined || commands.at(-1)?.end === text.length;
}
