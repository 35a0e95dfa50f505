/** Runs the commands of a sed script. */
import { bytesOf } from '../../../lib/bytes.ts';
import { readText } from '../../files.ts';
import { checkAllocation } from '../../memory.ts';
import { ShellError, type ShellRun, type Wait } from '../../task.ts';
import { checkLocale } from './locale.ts';
import { type Matcher, matcherOf } from './matcher.ts';
import { endOfLine, hasLine, put, putInFile, putPattern, type SedState, takeLine } from './sed-files.ts';
import type { Address, Pattern, ReplacementPart, SedCommand, Substitution } from './sed-script.ts';

/** The index of the next command after `q`. */
export const QUIT = Number.MAX_SAFE_INTEGER;

export function endCycle(state: SedState, prints: boolean): void {
  if (prints && !state.isQuiet) putPattern(state);
  putAppended(state);
  state.at = -1;
}

function putAppended(state: SedState): void {
  if (state.after !== '') put(state, state.after);
  state.after = '';
}

/** @returns what to wait for, if the command needs a line that has not arrived yet; it is then tried again */
export function execute(run: ShellRun, state: SedState, command: SedCommand): Wait | undefined {
  const isSelected = state.isSelected ? !command.isNot : applies(run, state, command);
  if (typeof isSelected === 'object') return isSelected;
  if (isSelected === command.isNot) {
    state.at = command.name === '{' ? command.target : state.at + 1;
    return undefined;
  }
  const hasNext = (command.name === 'n' || command.name === 'N') && hasLine(run, state, !state.separate);
  state.isSelected = typeof hasNext === 'object';
  if (typeof hasNext === 'object') return hasNext;
  state.at++;
  ACTIONS[command.name]?.(state, command, run, hasNext);
  checkAllocation(state.pattern);
  return undefined;
}

function matcherFor(run: ShellRun, state: SedState, pattern: Pattern, use: 'line' | 'parts'): Matcher {
  state.lastPattern = pattern ?? state.lastPattern;
  if (state.lastPattern === undefined)
    throw new ShellError(
      state.isGnu ? '-e expression #1, char 0: no previous regular expression' : 'no previous regexp',
    );
  checkLocale(run, state.lastPattern, state.pattern, use);
  return matcherOf(...state.lastPattern);
}

function selects(run: ShellRun, state: SedState, address: Address): boolean | Wait {
  switch (address.kind) {
    case 'line':
      return state.number === address.line;
    case 'last': {
      const hasNext = hasLine(run, state, !state.separate);
      return typeof hasNext === 'object' ? hasNext : !hasNext;
    }
    case 'step':
      return state.number >= address.first && (state.number - address.first) % address.step === 0;
    case 'regex':
      return matcherFor(run, state, address.pattern, 'line').test(state.pattern);
    default:
      return false;
  }
}

function applies(run: ShellRun, state: SedState, { from, to }: SedCommand): boolean | Wait {
  if (from === undefined) return true;
  if (to === undefined) return selects(run, state, from);
  const { ranges, number, at } = state;
  const end = ranges[at];
  if (end === undefined || end < 0) {
    // In GNU's sed, a range also starts if an earlier command has skipped its first line.
    const isLate =
      from.kind === 'line' && number > from.line && end === undefined && (to.kind !== 'line' || number <= to.line);
    const begins = (isLate && state.isGnu) || selects(run, state, from);
    if (begins !== true) return begins;
    const last = lastLineOf(to, number);
    ranges[at] = last === undefined ? 0 : last > number ? last : -1;
    return true;
  }
  const isOver = end > 0 ? number >= end : selects(run, state, to);
  if (typeof isOver === 'object') return isOver;
  if (isOver) ranges[at] = -1;
  return end === 0 || number <= end;
}

function lastLineOf(to: Address, first: number): number | undefined {
  if (to.kind === 'line') return to.line;
  if (to.kind === 'more') return first + to.lines;
  return to.kind === 'multiple' ? Math.ceil(first / (to.lines || 1)) * (to.lines || 1) : undefined;
}

type Action = (state: SedState, command: SedCommand, run: ShellRun, hasNext: boolean) => unknown;

const ACTIONS: Readonly<Record<string, Action>> = {
  s(state, { substitution, text }, run) {
    if (substitution === undefined || !substitute(run, state, substitution)) return;
    state.hasReplaced = true;
    if (substitution.prints) putPattern(state);
    if (text !== '') putInFile(state, text, state.pattern + endOfLine(state));
  },
  y(state, { characters }) {
    state.pattern = Array.from(state.pattern, (char) => characters?.get(char) ?? char).join('');
  },
  d: (state) => endCycle(state, false),
  D(state) {
    const end = state.pattern.indexOf(endOfLine(state));
    endCycle(state, false);
    if (end < 0) return;
    state.pattern = state.pattern.slice(end + 1);
    state.at = 0;
  },
  p: putPattern,
  P: (state) => put(state, firstLine(state)),
  w: (state, { text }) => putInFile(state, text, state.pattern + endOfLine(state)),
  W: (state, { text }) => putInFile(state, text, firstLine(state)),
  '=': (state) => put(state, `${state.number}\n`),
  F: (state) => put(state, `${state.file}\n`),
  l: (state, { text }) => put(state, visible(state.pattern, text === '' ? (state.width ?? 70) : Number(text))),
  i: (state, { text }) => put(state, text),
  a(state, { text }) {
    // `$a\` only adds the newline that the last line lacks.
    state.isCut &&= text !== '' || state.isQuiet;
    state.after = checkAllocation(state.after + text);
  },
  c(state, { to, isNot, text }, run) {
    const isInRange = to !== undefined && !isNot && (state.ranges[state.at - 1] ?? -1) >= 0;
    if (!isInRange || (to.kind === 'last' && hasLine(run, state, !state.separate) === false)) put(state, text);
    endCycle(state, false);
  },
  r(state, { text: file }, run) {
    state.after = checkAllocation(state.after + (state.included?.get(`r${file}`) ?? readText(run, file) ?? ''));
    if (file.startsWith('/dev/')) state.included?.set(`r${file}`, '');
  },
  R(state, { text: file }) {
    const left = state.included?.get(`R${file}`) ?? '';
    const length = left.indexOf('\n') + 1 || left.length;
    state.after += left.slice(0, length);
    state.included?.set(`R${file}`, left.slice(length));
  },
  h: (state) => Object.assign(state, { hold: state.pattern }),
  H: (state) => Object.assign(state, { hold: checkAllocation(state.hold + endOfLine(state) + state.pattern) }),
  g: (state) => Object.assign(state, { pattern: state.hold }),
  G: (state) => Object.assign(state, { pattern: state.pattern + endOfLine(state) + state.hold }),
  x: (state) => Object.assign(state, { pattern: state.hold, hold: state.pattern }),
  z: (state) => Object.assign(state, { pattern: '' }),
  n: appendNextLine,
  N: appendNextLine,
  q: quit,
  Q: quit,
  b: (state, { target }) => Object.assign(state, { at: target }),
  t: branch,
  T: branch,
};

function firstLine(state: SedState): string {
  const end = state.pattern.indexOf(endOfLine(state));
  return end < 0 ? state.pattern + endOfLine(state) : state.pattern.slice(0, end + 1);
}

function appendNextLine(state: SedState, { name }: SedCommand, _run: ShellRun, hasNext: boolean): void {
  if (!hasNext) {
    endCycle(state, true);
    return;
  }
  if (name === 'n' && !state.isQuiet) putPattern(state);
  putAppended(state);
  state.pattern = (name === 'N' ? state.pattern + endOfLine(state) : '') + takeLine(state);
}

function quit(state: SedState, { name, text }: SedCommand): void {
  if (name === 'q') endCycle(state, true);
  state.status = Number(text) & 255 || state.status;
  state.at = QUIT;
}

function branch(state: SedState, { name, target }: SedCommand): void {
  if (state.hasReplaced === (name === 't')) state.at = target;
  state.hasReplaced = false;
}

function substitute(run: ShellRun, state: SedState, { pattern, parts, first, isGlobal }: Substitution): boolean {
  const most = isGlobal ? Number.POSITIVE_INFINITY : first;
  const result = matcherFor(run, state, pattern, 'parts').replace(state.pattern, most, (found, count) =>
    count < first ? undefined : expandReplacement(parts, found),
  );
  state.pattern = result ?? state.pattern;
  return result !== undefined;
}

function expandReplacement(parts: readonly ReplacementPart[], found: RegExpExecArray): string {
  let out = '';
  let caseOfAll = 'E';
  let caseOfNext = '';
  for (const part of parts) {
    if (typeof part === 'object') {
      if (part.letter === 'u' || part.letter === 'l') caseOfNext = part.letter.toUpperCase();
      else caseOfAll = part.letter;
      continue;
    }
    const text = inCase(typeof part === 'string' ? part : (found[part] ?? ''), caseOfAll);
    out += caseOfNext === '' ? text : inCase(text.slice(0, 1), caseOfNext) + text.slice(1);
    if (text !== '') caseOfNext = '';
  }
  return out;
}

function inCase(text: string, letter: string): string {
  return letter === 'U' ? text.toUpperCase() : letter === 'L' ? text.toLowerCase() : text;
}

/** The output of `l`. */
function visible(text: string, width: number): string {
  let out = '';
  let column = 0;
  for (const byte of bytesOf(text)) {
    const letter = byte === 92 ? '\\' : 'abtnvfr'[byte - 7];
    const isPlain = byte >= 32 && byte < 127 && byte !== 92;
    const shown = isPlain ? String.fromCharCode(byte) : `\\${letter ?? byte.toString(8).padStart(3, '0')}`;
    const isFolded = width > 0 && column + shown.length >= width;
    out += isFolded ? `\\\n${shown}` : shown;
    column = (isFolded ? 0 : column) + shown.length;
  }
  return `${out}$\n`;
}
