/** `less` and `more`. They copy their input and never wait for a key. On a terminal they mark their output, and the terminal does the paging. */

import { markPaged, type PagedPiece, type PagerCall } from '../../../lib/linux/paged-output.ts';
import { hasTerminal, write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { Tool } from '../../tool.ts';
import { hasCoreutils, isOnMachine } from '../coreutils.ts';
import { filter } from '../filter.ts';
import { fail, notSimulated, type OptionTable, readOptions } from '../options.ts';

type Program = PagerCall['program'];

interface PagerState {
  readonly files: readonly string[];
  /** Undefined unless the output is a terminal. */
  readonly call: PagerCall | undefined;
  /** The file whose first piece is still to be printed. */
  opened: string | undefined;
}

const OPTIONS: Readonly<Record<Program, OptionTable>> = {
  less: {
    letters: 'NSiIRrFX',
    long: {
      'LINE-NUMBERS': 'N',
      'chop-long-lines': 'S',
      'ignore-case': 'i',
      'IGNORE-CASE': 'I',
      'RAW-CONTROL-CHARS': 'R',
      'raw-control-chars': 'r',
      'quit-if-one-screen': 'F',
      'no-init': 'X',
    },
  },
  more: { letters: '' },
};

const STARTS: Readonly<Record<Program, RegExp>> = { less: /^\+([FGg]|\d+g?|\/.+)$/s, more: /^\+(\d+|\/.+)$/s };

const WITHOUT_INPUT: Readonly<Record<Program, string>> = {
  less: 'Missing filename ("less --help" for help)',
  more: "more: bad usage\nTry 'more --help' for more information.",
};

const RULE = '::::::::::::::\n';

export const less = pager('less');
export const more = pager('more');

function pager(program: Program): Tool {
  return filter<PagerState>({
    copies: true,
    begin: (run, args) => begin(run, program, args),
    unreadable(run, _state, file, why) {
      const inGnu = program === 'less' ? `${file}: ${why}` : `more: cannot open ${file}: ${why}`;
      write(run, `${hasCoreutils(run) ? inGnu : `${program}: can't open '${file}': ${why}`}\n`, 2);
      return 1;
    },
    fileBegins(run, state, file) {
      const isSeries = program === 'more' && state.files.length > 1;
      if (!isSeries) state.opened = file === '-' ? '' : file;
      print(run, state, isSeries && hasCoreutils(run) ? `${RULE}${file}\n${RULE}` : '');
    },
    piece(run, state, text) {
      print(run, state, text);
      return undefined;
    },
    end(run, state) {
      if (state.opened === undefined) print(run, state, '', 'last');
      return 0;
    },
  });
}

function begin(run: ShellRun, program: Program, args: readonly string[]): PagerState | number {
  const refuse = (_: ShellRun, option: string) => notSimulated(run, `${program} ${option}`);
  const read = readOptions(run, program, args, { ...OPTIONS[program], refuse });
  if (typeof read === 'number') return read;
  const starts = read.rest.filter((word) => word.startsWith('+'));
  const unknown = starts.find((word, index) => index > 0 || !STARTS[program].test(word));
  if (unknown !== undefined) return refuse(run, unknown);
  const files = read.rest.filter((word) => !word.startsWith('+'));
  if (files.length === 0 && hasTerminal(run, 0)) return fail(run, WITHOUT_INPUT[program]);
  const options = read.inOrder.map(([letter]) => letter).join('');
  // The console of a machine knows whether its screen can page, as it can after `ssh -t`.
  const isOnScreen = isOnMachine(run) ? run.task.files[1]?.k === 'console' : hasTerminal(run, 1);
  return { files, call: isOnScreen ? { program, options, start: starts[0]?.slice(1) ?? '' } : undefined, opened: '' };
}

/** In a container, marks only accompany text: a message of their own would change the course of the simulation. */
function print(run: ShellRun, state: PagerState, text: string, order: PagedPiece['order'] = 'next'): void {
  const { call, opened } = state;
  if (call === undefined) write(run, text);
  else if (text !== '' || isOnMachine(run)) {
    write(run, markPaged({ ...call, file: opened ?? '', order: opened === undefined ? order : 'first', text }));
    state.opened = undefined;
  }
}
