/** `grep`, `egrep` and `fgrep` */
import { byteLength } from '../../../lib/bytes.ts';
import { checkAllocation } from '../../memory.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { filter } from '../filter.ts';
import { type GrepState, readSearch } from './grep-options.ts';
import { checkLocale } from './locale.ts';
import { type Matcher, matcherOf } from './matcher.ts';

export const grep: Tool = filter<GrepState>({
  begin: readSearch,
  unreadable(run, state, file, why) {
    if (!state.flags.includes('s') && !isSatisfied(state)) write(run, `grep: ${file}: ${why}\n`, 2);
    state.status = 2;
    return 0;
  },
  fileBegins(_run, state) {
    Object.assign(state, { at: 0, count: 0, left: 0, printedTo: 0, offset: 0, rest: '', isBinary: false });
    state.kept.length = 0;
  },
  piece(run, state, text, file) {
    if (isSatisfied(state)) return true;
    const hasZeros = !/[az]/.test(state.flags) && text.includes('\0');
    state.isBinary ||= hasZeros;
    if (hasZeros && state.flags.includes('I')) return true;
    if (wantsLines(state)) return false;
    // In a binary file, zeros end lines too, which keeps them short.
    const end = state.flags.includes('z') ? '\0' : '\n';
    const lines = (hasZeros ? text.replace(/\0+/g, end) : text).split(end);
    lines[0] = checkAllocation((state.rest ?? '') + lines[0]);
    state.rest = lines.pop()!;
    return search(run, state, lines, file);
  },
  wantsLines,
  lines: search,
  fileEnds(run, state, file) {
    if (state.rest && !isFinished(state)) search(run, state, [state.rest], file);
    const { flags, count, isNamed } = state;
    const name = paint(state, 'name', nameOf(state, file));
    if (flags.includes('q')) return;
    if (/[lL]/.test(flags)) {
      if (count > 0 === flags.includes('l')) write(run, name + (flags.includes('Z') ? '\0' : '\n'));
    } else if (flags.includes('c')) write(run, `${isNamed ? name + afterName(state, ':') : ''}${count}\n`);
  },
  end: (_run, state) => (isSatisfied(state) ? 0 : state.status || (state.hasMatched ? 0 : 1)),
});

function wantsLines({ flags, isBinary }: GrepState): boolean {
  return !flags.includes('z') && isBinary !== true;
}

/** With `-q`, one match in any file is enough. */
function isSatisfied({ flags, hasMatched }: GrepState): boolean {
  return hasMatched && flags.includes('q');
}

/** Whether the rest of the file cannot change the output. */
function isFinished({ flags, count, most, left, isBinary }: GrepState): boolean {
  if (count > 0 && (/[lLq]/.test(flags) || (isBinary === true && !flags.includes('c')))) return true;
  return count >= most && left === 0;
}

function search(run: ShellRun, state: GrepState, lines: readonly string[], file: string): boolean {
  const { flags, most, before } = state;
  const pattern = [state.pattern, state.regexFlags ?? (flags.includes('i') ? 'is' : 's')] as const;
  const matcher = matcherOf(...pattern);
  const use = flags.includes('o') ? 'parts' : 'line';
  const isInverted = flags.includes('v');
  const isPrinted = !/[clLq]/.test(flags);
  const countsBytes = flags.includes('b');
  let out = '';
  let isOver = most === 0;
  for (const line of lines) {
    if (isOver) break;
    state.at++;
    checkLocale(run, pattern, line, use);
    if (state.count < most && matcher.test(line) !== isInverted) {
      state.count++;
      state.hasMatched = true;
      if (isPrinted && state.isBinary) write(run, `grep: ${nameOf(state, file)}: binary file matches\n`, 2);
      else if (isPrinted) out += selected(state, matcher, line, file);
      isOver = isFinished(state);
    } else if (state.left > 0) {
      state.left--;
      state.printedTo = state.at;
      out += shown(state, matcher, { line, file, number: state.at, offset: state.offset ?? 0, mark: '-' });
      isOver = isFinished(state);
    } else if (before > 0 && state.kept.push(line) > before) state.kept.shift();
    if (countsBytes) state.offset = (state.offset ?? 0) + byteLength(line) + 1;
  }
  write(run, out);
  return isOver;
}

/** A selected line, after the lines of context before it. */
function selected(state: GrepState, matcher: Matcher, line: string, file: string): string {
  const { kept, before, after, printedTo, separator = before + after > 0 ? '--' : null } = state;
  const first = state.at - kept.length;
  const needsSeparator = printedTo > 0 ? first > printedTo + 1 : state.hasPrinted === true;
  let out = needsSeparator && separator !== null ? `${paint(state, 'mark', separator)}\n` : '';
  let offset = kept.reduce((at, one) => at - byteLength(one) - 1, state.offset ?? 0);
  for (const [index, one] of kept.splice(0).entries()) {
    out += shown(state, matcher, { line: one, file, number: first + index, offset, mark: '-' });
    offset += byteLength(one) + 1;
  }
  state.printedTo = state.at;
  state.hasPrinted = true;
  state.left = after;
  return out + shown(state, matcher, { line, file, number: state.at, offset, mark: ':' });
}

interface Line {
  readonly line: string;
  readonly file: string;
  readonly number: number;
  readonly offset: number;
  /** `:` for a selected line, `-` for context. */
  readonly mark: string;
}

function shown(state: GrepState, matcher: Matcher, place: Line): string {
  const { flags } = state;
  const { line, offset, mark } = place;
  const end = flags.includes('z') ? '\0' : '\n';
  if (!flags.includes('o') && !state.hasColors) return prefix(state, place, offset) + line + end;
  const parts = (mark === ':') === flags.includes('v') ? [] : partsOf(state, matcher, line);
  let out = '';
  let at = 0;
  for (const [from, to] of parts) {
    const part = paint(state, 'match', line.slice(from, to));
    if (!flags.includes('o')) out += line.slice(at, from) + part;
    else out += prefix(state, place, flags.includes('b') ? offset + byteLength(line.slice(0, from)) : 0) + part + end;
    at = to;
  }
  return flags.includes('o') ? out : prefix(state, place, offset) + out + line.slice(at) + end;
}

/** The bounds of the matches that are not empty. */
function partsOf({ restarts = [] }: GrepState, matcher: Matcher, line: string): (readonly [number, number])[] {
  return Array.from(matcher.all(line), ({ 0: text, index, indices }) => {
    const from = Math.max(index, ...restarts.map((group) => indices?.[group]?.[0] ?? 0));
    return [from, index + text.length] as const;
  }).filter(([from, to]) => from < to);
}

function prefix(state: GrepState, { file, number, mark }: Line, offset: number): string {
  let text = state.isNamed ? paint(state, 'name', nameOf(state, file)) + afterName(state, mark) : '';
  if (state.flags.includes('n')) text += paint(state, 'number', String(number)) + paint(state, 'mark', mark);
  if (state.flags.includes('b')) text += paint(state, 'number', String(offset)) + paint(state, 'mark', mark);
  return text;
}

function nameOf({ label = '(standard input)' }: GrepState, file: string): string {
  return file === '-' ? label : file;
}

function afterName(state: GrepState, mark: string): string {
  return state.flags.includes('Z') ? '\0' : paint(state, 'mark', mark);
}

const COLORS = { match: '01;31', name: '35', number: '32', mark: '36' };

function paint({ hasColors }: GrepState, kind: keyof typeof COLORS, text: string): string {
  return hasColors ? `\x1b[${COLORS[kind]}m\x1b[K${text}\x1b[m\x1b[K` : text;
}
