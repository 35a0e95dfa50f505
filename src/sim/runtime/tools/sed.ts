/** `sed` */

import { changeNode, readText, remove, stat } from '../shell/files.ts';
import { allocated } from '../shell/memory.ts';
import { read, write, writeText } from '../shell/streams.ts';
import { type Run, ShellError } from '../shell/task.ts';
import { INPUT, type Tool, TURN } from '../shell/tool.ts';
import { fail, readOptions, usage } from './options.ts';
import { regexOf } from './regex.ts';
import { type Address, parseSed, type SedCommand } from './sed-script.ts';

interface Editing {
  readonly script: string;
  readonly isExtended: boolean;
  readonly isQuiet: boolean;
  /** Suffix of the backup copy for `-i`; empty for no copy, undefined without `-i`. */
  readonly inPlace: string | undefined;
  readonly separate: boolean;
  readonly files: string[];
  file: string;
  /** Complete lines that have been read. */
  readonly lines: string[];
  /** Index of the next line to process. */
  next: number;
  rest: string;
  hasOpened: boolean;
  isOpen: boolean;
  out: string;
  /** Index of the next command; -1 between two cycles. */
  at: number;
  number: number;
  pattern: string;
  hold: string;
  hasReplaced: boolean;
  /** Output of `a` and `r`, printed at the end of the cycle. */
  after: string;
  /** Active ranges by the index of their command: the last line, or 0 if that is not known yet. */
  readonly ranges: Record<number, number>;
  status: number;
}

export const sed: Tool = {
  start(run, args) {
    const given = args.flatMap((arg) =>
      /^-i.+/.test(arg) ? [`--in-place=${arg.slice(2)}`] : arg === '-i' ? ['--in-place='] : [arg],
    );
    const options = readOptions(run, 'sed', given, {
      letters: 'nrEe:f:si:z',
      long: { 'in-place': 'i', quiet: 'n', silent: 'n', expression: 'e', 'regexp-extended': 'E', separate: 's' },
    });
    if (typeof options === 'number') return options;
    const files = [...options.rest];
    const missing = options.all('f').find((file) => readText(run, file) === undefined);
    if (missing !== undefined) return fail(run, `sed: ${missing}: No such file or directory`);
    const parts = [...options.all('e'), ...options.all('f').map((file) => readText(run, file) ?? '')];
    if (parts.length === 0) {
      const first = files.shift();
      if (first === undefined) return usage(run, 'sed');
      parts.push(first);
    }
    const script = parts.join('\n');
    try {
      parseSed(script);
    } catch (error) {
      if (!(error instanceof ShellError)) throw error;
      return error.status === 64 ? fail(run, error.message, 64) : fail(run, `sed: ${error.message}`);
    }
    return {
      script,
      isExtended: options.has('E') || options.has('r'),
      isQuiet: options.has('n') || script.startsWith('#n\n'),
      inPlace: options.get('i'),
      separate: options.has('s') || options.has('i'),
      files: files.length === 0 ? ['-'] : files,
      file: '',
      lines: [],
      next: 0,
      rest: '',
      hasOpened: false,
      isOpen: false,
      out: '',
      at: -1,
      number: 0,
      pattern: '',
      hold: '',
      hasReplaced: false,
      after: '',
      ranges: {},
      status: 0,
    };
  },
  go(run, given) {
    const state = given as Editing;
    const commands = parseSed(state.script);
    try {
      for (let steps = 0; ; steps++) {
        if (steps > 10_000) {
          // The script loops over one line, so other tasks get their turn.
          run.me.burst += steps;
          print(run, state);
          return TURN;
        }
        if (state.at < 0) {
          const next = nextLine(run, state);
          if (next === null) {
            print(run, state);
            return INPUT;
          }
          if (next === undefined) {
            print(run, state);
            return state.status;
          }
          steps = 0;
          state.pattern = next;
          state.at = 0;
          state.hasReplaced = false;
        }
        const command = commands[state.at];
        if (command === undefined) {
          endCycle(state, true);
          continue;
        }
        const isWaiting = !execute(run, state, command);
        allocated(state.pattern);
        if (isWaiting) {
          print(run, state);
          return INPUT;
        }
        if (state.at === Number.MAX_SAFE_INTEGER) {
          print(run, state);
          closeFile(run, state);
          return state.status;
        }
      }
    } catch (error) {
      if (!(error instanceof ShellError)) throw error;
      return fail(run, `sed: ${error.message}`);
    }
  },
};

/** A file edited in place is written when it has been read completely. */
function print(run: Run, state: Editing): void {
  if (state.inPlace !== undefined) return;
  write(run, state.out);
  state.out = '';
}

function closeFile(run: Run, state: Editing): void {
  if (state.inPlace === undefined || state.file === '' || state.file === '-') return;
  if (state.inPlace !== '') writeText(run, `${state.file}${state.inPlace}`, readText(run, state.file) ?? '');
  // After `q`, the remaining lines stay unchanged.
  const left = state.lines.splice(0).slice(state.next);
  state.next = 0;
  // sed replaces the file by a new one, so other hard links keep the old content.
  const before = stat(run, state.file, false);
  const isLinked = before !== undefined && (before.links > 1 || before.kind === 'link');
  if (isLinked) remove(run, state.file);
  const problem = writeText(run, state.file, state.out + left.map((line) => `${line}\n`).join(''));
  if (isLinked && before.kind === 'file') changeNode(run, state.file, { mode: before.mode });
  if (problem !== undefined) state.status = fail(run, `sed: can't create '${state.file}': ${problem}`);
  state.out = '';
  state.file = '';
}

function waiting({ lines, next }: Editing): number {
  return lines.length - next;
}

/** @returns the next line: null if it has not arrived yet, undefined at the end of input */
function nextLine(run: Run, state: Editing): string | null | undefined {
  const isReady = fill(run, state);
  if (waiting(state) === 0) return isReady ? undefined : null;
  state.number++;
  const line = state.lines[state.next++];
  if (waiting(state) === 0) {
    state.lines.length = 0;
    state.next = 0;
  }
  return line;
}

/** Reads until enough lines are available. @returns false if it has to wait for input */
function fill(run: Run, state: Editing, wanted = 1): boolean {
  while (waiting(state) < wanted) {
    if (!state.hasOpened) {
      if (state.separate && wanted > 1) return true;
      if (waiting(state) === 0) closeFile(run, state);
      const file = state.files.shift();
      if (file === undefined) return true;
      const info = file === '-' ? undefined : stat(run, file);
      if (file !== '-' && info?.kind !== 'file' && info?.kind !== 'device') {
        const why = info === undefined ? 'No such file or directory' : 'Is a directory';
        state.status = fail(
          run,
          info === undefined ? `sed: ${file}: ${why}` : `sed: couldn't edit '${file}': not a regular file`,
        );
        continue;
      }
      state.file = file;
      state.hasOpened = true;
      if (state.separate) state.number = 0;
    }
    const text = state.file === '-' ? read(run) : readText(run, state.file);
    if (text === null) return false;
    state.rest += text ?? '';
    const parts = state.rest.split('\n');
    state.rest = parts.pop()!;
    for (const part of parts) state.lines.push(part);
    if (text !== undefined && state.file === '-') continue;
    state.isOpen = state.rest !== '';
    if (state.rest !== '') state.lines.push(state.rest);
    state.rest = '';
    state.hasOpened = false;
  }
  return true;
}

/** @returns undefined if that is not known yet */
function isLast(run: Run, state: Editing): boolean | undefined {
  if (waiting(state) > 0) return false;
  if (state.separate && !state.hasOpened) return true;
  return fill(run, state) ? waiting(state) === 0 : undefined;
}

function put(state: Editing, text: string): void {
  // If the input lacks its final newline, so does the output.
  const isCut = state.isOpen && !state.hasOpened && waiting(state) === 0 && state.files.length === 0;
  state.out += isCut ? text : `${text}\n`;
}

function endCycle(state: Editing, prints: boolean): void {
  if (prints && !state.isQuiet) put(state, state.pattern);
  state.out += state.after;
  state.after = '';
  state.at = -1;
}

/** @returns undefined if that depends on whether another line follows, which is not known yet */
function selects(run: Run, state: Editing, address: Address): boolean | undefined {
  switch (address.k) {
    case 'line':
      return state.number === address.line;
    case 'last':
      return isLast(run, state);
    case 'step':
      return address.step === 0
        ? state.number === address.first
        : state.number >= address.first && (state.number - address.first) % address.step === 0;
    case 'regex':
      return regexOf(address.pattern, state.isExtended, address.flags).test(state.pattern);
    case 'more':
      return false;
  }
}

function applies(run: Run, state: Editing, { from, to }: SedCommand): boolean | undefined {
  if (from === undefined) return true;
  if (to === undefined) return selects(run, state, from);
  const end = state.ranges[state.at];
  if (end === undefined) {
    const begins = selects(run, state, from);
    if (begins !== true) return begins;
    const last = to.k === 'line' ? to.line : to.k === 'more' ? state.number + to.lines : 0;
    if (last === 0 || last > state.number) state.ranges[state.at] = last;
    return true;
  }
  const isOver = end > 0 ? state.number >= end : selects(run, state, to);
  if (isOver === undefined) return undefined;
  if (isOver) delete state.ranges[state.at];
  return end === 0 || state.number <= end;
}

/** @returns false if the command needs a line that has not arrived yet; it is then tried again */
function execute(run: Run, state: Editing, command: SedCommand): boolean {
  const isIt = applies(run, state, command);
  if (isIt === undefined) return false;
  if (isIt === command.isNot) {
    state.at = command.name === '{' ? command.target : state.at + 1;
    return true;
  }
  const place = state.at;
  state.at++;
  switch (command.name) {
    case 's':
      substitute(state, command);
      return true;
    case 'y': {
      const [from, to] = [command.pattern, command.replacement].map((text) =>
        text.replaceAll('\\n', '\n').replaceAll('\\\\', '\\'),
      );
      state.pattern = state.pattern.replace(/[\s\S]/g, (char) => to![from!.indexOf(char)] ?? char);
      return true;
    }
    case 'd':
      endCycle(state, false);
      return true;
    case 'D': {
      const end = state.pattern.indexOf('\n');
      endCycle(state, false);
      if (end < 0) return true;
      state.pattern = state.pattern.slice(end + 1);
      state.at = 0;
      return true;
    }
    case 'p':
      state.out += `${state.pattern}\n`;
      return true;
    case 'P':
      state.out += `${state.pattern.split('\n')[0]}\n`;
      return true;
    case '=':
      state.out += `${state.number}\n`;
      return true;
    case 'i':
      state.out += `${command.text}\n`;
      return true;
    case 'a':
      state.after += `${command.text}\n`;
      return true;
    case 'r':
      state.after += readText(run, command.text) ?? '';
      return true;
    case 'w':
      writeText(run, command.text, `${readText(run, command.text) ?? ''}${state.pattern}\n`);
      return true;
    case 'c':
      if (command.to === undefined || state.ranges[place] === undefined || command.isNot)
        state.out += `${command.text}\n`;
      endCycle(state, false);
      return true;
    case 'h':
      state.hold = state.pattern;
      return true;
    case 'H':
      state.hold += `\n${state.pattern}`;
      return true;
    case 'g':
      state.pattern = state.hold;
      return true;
    case 'G':
      state.pattern += `\n${state.hold}`;
      return true;
    case 'x':
      [state.pattern, state.hold] = [state.hold, state.pattern];
      return true;
    case 'z':
      state.pattern = '';
      return true;
    case 'l':
      state.out += `${state.pattern.replaceAll('\\', '\\\\').replaceAll('\n', '\\n').replaceAll('\t', '\\t')}$\n`;
      return true;
    case 'n':
    case 'N':
      return further(run, state, command.name === 'N', place);
    case 'q':
    case 'Q':
      endCycle(state, command.name === 'q');
      state.status = Number(command.text);
      state.at = Number.MAX_SAFE_INTEGER;
      return true;
    case 'b':
      state.at = command.target;
      return true;
    case 't':
    case 'T':
      if (state.hasReplaced === (command.name === 't')) state.at = command.target;
      state.hasReplaced = false;
      return true;
    default:
      return true;
  }
}

function further(run: Run, state: Editing, joins: boolean, place: number): boolean {
  const last = isLast(run, state);
  if (last === undefined) {
    state.at = place;
    return false;
  }
  if (last) {
    endCycle(state, true);
    return true;
  }
  if (!joins && !state.isQuiet) put(state, state.pattern);
  const next = nextLine(run, state) ?? '';
  state.pattern = joins ? `${state.pattern}\n${next}` : next;
  return true;
}

function substitute(state: Editing, { pattern, replacement, flags }: SedCommand): void {
  const regex = regexOf(pattern, state.isExtended, `g${/[Ii]/.test(flags) ? 'i' : ''}`);
  const wanted = Number(/\d+/.exec(flags)?.[0] ?? 1);
  let count = 0;
  let hasReplaced = false;
  let end = -1;
  state.pattern = state.pattern.replace(regex, (all: string, ...groups: unknown[]) => {
    // An empty match directly after another match does not count.
    const at = Number(groups.findLast((one) => typeof one === 'number'));
    if (all === '' && at === end) return '';
    end = at + all.length;
    count++;
    if (count < wanted || (count > wanted && !flags.includes('g'))) return all;
    hasReplaced = true;
    return filled(replacement, all, groups);
  });
  if (!hasReplaced) return;
  state.hasReplaced = true;
  if (flags.includes('p')) state.out += `${state.pattern}\n`;
}

/** Expands `&`, `\1`, `\n` and GNU's `\U…\E` in the replacement. */
function filled(replacement: string, all: string, groups: readonly unknown[]): string {
  let out = '';
  let change: ((text: string) => string) | undefined;
  const add = (text: string) => {
    out += change === undefined ? text : change(text);
  };
  for (let at = 0; at < replacement.length; at++) {
    const char = replacement[at]!;
    if (char === '&') add(all);
    else if (char !== '\\') add(char);
    else {
      const next = replacement[++at] ?? '';
      if (/\d/.test(next)) add(next === '0' ? all : String(groups[Number(next) - 1] ?? ''));
      else if (next === 'n') out += '\n';
      else if (next === 't') out += '\t';
      else if (next === 'U') change = (text) => text.toUpperCase();
      else if (next === 'L') change = (text) => text.toLowerCase();
      else if (next === 'E') change = undefined;
      else add(next);
    }
  }
  return out;
}
