/** `grep`, `egrep` and `fgrep` */

import { cached } from '../../api/regex/cached.ts';
import { quoteRegex } from '../../api/regex/quote.ts';
import { steadyRegex, validSteadyRegex } from '../../api/regex/steady-regex.ts';
import { listNames, readText, stat } from '../shell/files.ts';
import { write } from '../shell/streams.ts';
import { type Run, ShellError } from '../shell/task.ts';
import type { Tool } from '../shell/tool.ts';
import { hasCoreutils } from './coreutils.ts';
import { filter } from './filter.ts';
import { fail, readOptions, usage } from './options.ts';
import { regexOf } from './regex.ts';

interface Search {
  readonly files: readonly string[];
  /** 2 if files are missing, which `-s` does not report. */
  readonly status: number;
  readonly flags: string;
  readonly pattern: string;
  readonly isNamed: boolean;
  readonly most: number;
  readonly before: number;
  readonly after: number;
  /** Line number and number of matches in the current file. */
  at: number;
  count: number;
  /** Lines kept for `-B`, and number of lines still to print for `-A`. */
  readonly kept: string[];
  left: number;
  printedTo: number;
  /** In any of the files. */
  hasMatched: boolean;
}

/** Perl's patterns are almost the same as JavaScript's; `\K` becomes a lookbehind. */
function perlSource(pattern: string): string {
  const at = pattern.indexOf('\\K');
  const source = at < 0 ? pattern : `(?<=${pattern.slice(0, at)})${pattern.slice(at + 2)}`;
  if (validSteadyRegex(source) === undefined) throw new ShellError(`invalid regular expression: ${pattern}`);
  return source;
}

export const grep: Tool = filter<Search>({
  missing: 2,
  begin(run, args, name) {
    const options = readOptions(run, 'grep', args, {
      letters: `EFHRiwcnqvslLohrxe:f:m:A:B:C:zI${hasCoreutils(run) ? 'P' : ''}`,
      long: { color: 'I', include: 'X', 'line-buffered': 'I', colour: 'I' },
      status: 2,
    });
    if (typeof options === 'number') return options;
    const rest = [...options.rest];
    const given = [
      ...options.all('e'),
      ...options.all('f').flatMap((file) => (readText(run, file) ?? '').replace(/\n$/, '').split('\n')),
    ];
    if (given.length === 0) {
      const first = rest.shift();
      if (first === undefined) return usage(run, 'grep', '', 2);
      given.push(...first.split('\n'));
    }
    const isExtended = options.has('E') || name.endsWith('egrep');
    const isFixed = options.has('F') || name.endsWith('fgrep');
    const flags = [...'iwcnqvslLohxr']
      .filter((letter) => options.has(letter) || (letter === 'r' && options.has('R')))
      .join('');
    // Alpine's C library, musl, knows `\d`.
    const hasDigits = stat(run, '/etc/alpine-release') !== undefined;
    const source = (given: string) => {
      const one =
        hasDigits && !isFixed ? given.replace(/\\(.)/g, (all, letter) => (letter === 'd' ? '[0-9]' : all)) : given;
      const plain = isFixed ? quoteRegex(one) : options.has('P') ? perlSource(one) : regexOf(one, isExtended).source;
      return flags.includes('x') ? `^(?:${plain})$` : flags.includes('w') ? `(?<!\\w)(?:${plain})(?!\\w)` : plain;
    };
    let pattern: string;
    try {
      pattern = given.map(source).join('|');
    } catch (error) {
      if (!(error instanceof ShellError)) throw error;
      return fail(run, `grep: ${error.message}`, 2);
    }
    const files = flags.includes('r')
      ? (rest.length === 0 ? ['.'] : rest).flatMap((path) => filesBelow(run, path))
      : rest;
    const around = Number(options.get('C') ?? 0);
    const readable = flags.includes('s')
      ? files.filter((file) => file === '-' || stat(run, file) !== undefined)
      : files;
    return {
      files: files.length > 0 && readable.length === 0 ? ['/dev/null'] : readable,
      status: readable.length < files.length ? 2 : 0,
      flags,
      pattern,
      isNamed: (files.length > 1 || flags.includes('r') || options.has('H')) && !flags.includes('h'),
      most: Number(options.get('m') ?? Number.MAX_SAFE_INTEGER),
      before: Number(options.get('B') ?? around),
      after: Number(options.get('A') ?? around),
      at: 0,
      count: 0,
      kept: [],
      left: 0,
      printedTo: 0,
      hasMatched: false,
    };
  },
  fileBegins(_run, state) {
    state.at = 0;
    state.count = 0;
    state.left = 0;
    state.printedTo = 0;
    state.kept.length = 0;
  },
  lines(run, state, lines, file) {
    const { flags, pattern, most, before, after } = state;
    const regex = compiled(pattern, flags.includes('i') ? 'gi' : 'g');
    let out = '';
    const put = (line: string, number: number, mark: string) => {
      const name = state.isNamed ? `${file === '-' ? '(standard input)' : file}${mark}` : '';
      out += `${name}${flags.includes('n') ? `${number}${mark}` : ''}${line}\n`;
    };
    for (const line of lines) {
      state.at++;
      regex.lastIndex = 0;
      if (regex.test(line) === flags.includes('v')) {
        if (state.left > 0) {
          state.left--;
          put(line, state.at, '-');
          state.printedTo = state.at;
        } else if (before > 0 && state.kept.push(line) > before) state.kept.shift();
        continue;
      }
      state.count++;
      state.hasMatched = true;
      if (flags.includes('q')) return true;
      if (/[lL]/.test(flags)) break;
      if (!flags.includes('c')) {
        if (flags.includes('o') && !flags.includes('v')) {
          for (const part of line.match(regex) ?? []) if (part !== '') put(part, state.at, ':');
        } else {
          const first = state.at - state.kept.length;
          if ((before > 0 || after > 0) && state.printedTo > 0 && first > state.printedTo + 1) out += '--\n';
          for (const [index, kept] of state.kept.entries()) put(kept, first + index, '-');
          put(line, state.at, ':');
          state.printedTo = state.at;
          state.left = after;
        }
        state.kept.length = 0;
      }
      if (state.count >= most) {
        write(run, out);
        return true;
      }
    }
    write(run, out);
    return /[lL]/.test(flags) && state.count > 0;
  },
  fileEnds(run, { flags, count, isNamed }, file) {
    const name = file === '-' ? '(standard input)' : file;
    if (flags.includes('q')) return;
    if (flags.includes('l') ? count > 0 : flags.includes('L') && count === 0) write(run, `${name}\n`);
    else if (flags.includes('c')) write(run, `${isNamed ? `${name}:` : ''}${count}\n`);
  },
  end: (_run, { hasMatched, status }) => status || (hasMatched ? 0 : 1),
});

const compiled = cached((source, flags) => steadyRegex(source, `${flags}s`));

function filesBelow(run: Run, path: string): string[] {
  if (stat(run, path)?.kind !== 'directory') return [path];
  return listNames(run, path).flatMap((name) => filesBelow(run, `${path.replace(/\/$/, '')}/${name}`));
}
