/** Parses scripts with unbash and lowers its tree to ours. Equal texts share one cached syntax tree. */
import { parse, type Statement } from 'unbash';
import { isStackOverflow } from '../../api/stack-overflow.ts';
import { errorStatement, firstError, TOO_DEEP } from './syntax/errors.ts';
import { lowerScript, lowerStatement } from './syntax/lower-commands.ts';
import { newSource, type Source, TooDeep } from './syntax/source.ts';
import type { StatementNode } from './syntax/tree.ts';

interface Parsed {
  /** A shell reads line by line, so the lines before a syntax error are here, followed by a statement that reports it. */
  readonly statements: readonly StatementNode[];
  readonly isUnfinished: boolean;
}

const MOST_KEPT = 500;
const parsed = new Map<string, Parsed>();

export function parseScript(text: string, isBash: boolean): Parsed {
  const name = (isBash ? 'b' : 'a') + text;
  let result = parsed.get(name);
  if (result === undefined) {
    result = parseText(text, isBash);
    if (parsed.size >= MOST_KEPT) parsed.clear();
    parsed.set(name, result);
  }
  return result;
}

/** Whether the command is incomplete, so that the shell has to read another line. */
export function isUnfinished(text: string): boolean {
  return parseScript(text, true).isUnfinished;
}

function parseText(text: string, isBash: boolean): Parsed {
  const source = newSource(/[^\n\\]$/.test(text.slice(-1)) ? `${text}\n` : text, 1, { isBash, depth: 0, lowerScript });
  try {
    return lowerLines(source, isBash ? Infinity : source.lineAt(text.length));
  } catch (error) {
    if (!(error instanceof TooDeep) && !isStackOverflow(error)) throw error;
    return { statements: [errorStatement(1, { message: TOO_DEEP, token: '' })], isUnfinished: false };
  }
}

/** @param lastLine  bash reports the end of the file one line after the last, even without a final newline; ash does not */
function lowerLines(source: Source, lastLine: number): Parsed {
  const { text, documents } = source;
  const script = parse(text);
  for (const error of script.errors ?? []) source.errors.push(error);
  const lowered = script.commands.map((statement) => lowerStatement(source, statement));
  const problem = firstError(source);
  if (problem !== undefined) {
    const count = script.commands.findLastIndex((statement) => endOfLine(text, statement) <= problem.pos) + 1;
    const statement = { ...problem.statement, line: Math.min(lastLine, problem.statement.line ?? 1) };
    return { statements: [...lowered.slice(0, count), statement], isUnfinished: problem.isUnfinished };
  }
  const isOpen = documents.some(({ missing }) => missing !== undefined);
  return { statements: lowered, isUnfinished: isOpen || isContinued(text) };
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
