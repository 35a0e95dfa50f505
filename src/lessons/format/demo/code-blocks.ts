/** Finds the fenced blocks of a Markdown file as CommonMark does, and tells from their labels what they hold. */
import { CODE_INDENT, Containers, indentOf, unindented } from './containers.ts';
import { looksLikeCommands } from './shell-text.ts';

export interface CodeBlock {
  /** The indexes of its first and its last line, with the fences. */
  readonly start: number;
  readonly end: number;
  readonly fence: string;
  /** What follows the opening fence. */
  readonly info: string;
  /** What follows the closing fence; undefined if its list, its quote or the file ends first. */
  readonly closing: string | undefined;
  /** It is indented so far that its fences are text. Then they are among its lines. */
  readonly isQuoted: boolean;
  /** In lower case; '' if it names none. */
  readonly language: string;
  /** Without the indentation of its list or quote. */
  readonly lines: readonly string[];
  /** It is meant for a shell. */
  readonly isShell: boolean;
  /** It is a pasted session, with prompts and output. */
  readonly isSession: boolean;
  /** It has Killercoda's `{{exec}}`. */
  readonly isExecuted: boolean;
  /** Directly below commands, such a block is their pasted output. */
  readonly mayBeOutput: boolean;
}

const SCRIPTS = ['sh', 'bash', 'shell', 'zsh'];
const SESSIONS = ['console', 'shell-session', 'shellsession', 'sh-session', 'terminal'];
const OUTPUTS = ['', 'text', 'txt', 'plain', 'plaintext', 'output', 'none', ...SCRIPTS, ...SESSIONS];

const OPENING = /^\s*(`{3,}(?!.*`)|~{3,})(.*)/;
/** Killercoda's mark or a comment may follow the fence. */
const CLOSING = /^\s*(`{3,}|~{3,})(\s*(?:\{\{[^{}]*\}\})?\s*(?:<!--.*)?)$/;
const EXEC = /\{\{exec(?:ute)?\b[^{}]*\}\}/;

/**
 * @param containers  have read the lines above, except those of blocks
 * @returns           undefined if no block begins at the line with this index
 */
export function nextBlock(file: readonly string[], start: number, containers: Containers): CodeBlock | undefined {
  const first = containers.enter(file[start] ?? '');
  const [, fence, info = ''] = OPENING.exec(first.text) ?? [];
  if (fence === undefined) return undefined;
  const indent = indentOf(first);
  const isQuoted = indent >= CODE_INDENT;
  const lines = isQuoted ? [fence + info] : [];
  let [end, closing]: [number, string | undefined] = [start, undefined];
  while (closing === undefined && end + 1 < file.length) {
    const rest = containers.inside(file[end + 1] ?? '');
    if (!rest || (isQuoted && rest.text !== '' && indentOf(rest) < CODE_INDENT)) break;
    end++;
    const [, closer = '', behind] = CLOSING.exec(rest.text) ?? [];
    if (closer.startsWith(fence) && (isQuoted || indentOf(rest) < CODE_INDENT)) closing = behind;
    if (closing === undefined || isQuoted) lines.push(unindented(rest, indent).text);
  }
  const language = isQuoted ? 'markdown' : (/^\s*\{?\.?([\w-]*)/.exec(info)?.[1] ?? '').toLowerCase();
  const isSession = SESSIONS.includes(language);
  const isExecuted = !isQuoted && EXEC.test(closing ?? '');
  const isShell =
    isExecuted || isSession || SCRIPTS.includes(language) || (language === '' && looksLikeCommands(lines));
  const mayBeOutput = OUTPUTS.includes(language);
  return { start, end, fence, info, closing, isQuoted, language, lines, isShell, isSession, isExecuted, mayBeOutput };
}

/** For the lines of `withFlatBlocks`, in which no block is indented. */
export function blockAt(file: readonly string[], start: number): CodeBlock | undefined {
  return /^[`~]/.test(file[start] ?? '') ? nextBlock(file, start, new Containers()) : undefined;
}

export function blocksIn(file: readonly string[]): CodeBlock[] {
  const blocks: CodeBlock[] = [];
  const containers = new Containers();
  for (let at = 0; at < file.length; at++) {
    const block = nextBlock(file, at, containers);
    if (!block) continue;
    blocks.push(block);
    at = block.end;
  }
  return blocks;
}

/** @returns the fence, or a longer one if one of these lines would close it */
export function fenceAround(lines: readonly string[], fence = '```'): string {
  const closers = lines.flatMap((line) => CLOSING.exec(line)?.[1] ?? []);
  return closers.reduce((longest, closer) => (closer.startsWith(longest) ? closer + fence[0] : longest), fence);
}

/** The fences belong to their block. */
export function isInBlock(blocks: readonly CodeBlock[], at: number): boolean {
  return blocks.some(({ end, start }) => start <= at && at <= end);
}
