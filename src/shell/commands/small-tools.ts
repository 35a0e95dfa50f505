/** Small programs that scripts often use: `envsubst`, `realpath`, `cmp`, `shuf`, `nohup`, `stdbuf`, `tty`. */

import { hashText, mix } from '../../sim/kernel/hash.ts';
import { numbersToShuffle } from '../../sim/runtime/tools/shuffle-range.ts';
import { quote } from '../bash-text.ts';
import { type CommandIo, fail, type ShellCommand } from '../command.ts';

/** Replaces `$NAME` and `${NAME}`; with an argument such as '$A $B', only those variables. */
const envsubst: ShellCommand = {
  name: 'envsubst',
  readsStdin: () => true,
  run(args, io) {
    const names = (text: string) =>
      [...text.matchAll(/\$(?:\{(\w+)\}|(\w+))/g)].map((match) => match[1] ?? match[2] ?? '');
    const [first = '', second = ''] = args;
    if (first === '-v' || first === '--variables') {
      io.stdout(
        names(second)
          .map((name) => `${name}\n`)
          .join(''),
      );
      return 0;
    }
    const only = args.length === 0 ? undefined : new Set(names(first));
    io.stdout(
      io.stdin.replace(/\$(?:\{([a-zA-Z_]\w*)\}|([a-zA-Z_]\w*))/g, (found, braced?: string, plain?: string) => {
        const name = braced ?? plain ?? '';
        return only === undefined || only.has(name) ? (io.env.get(name) ?? '') : found;
      }),
    );
    return 0;
  },
};

const cmp: ShellCommand = {
  name: 'cmp',
  async run(args, io) {
    const isSilent = args.some((word) => word === '-s' || word === '--silent' || word === '--quiet');
    const [first = '', second = '-'] = args.filter((word) => !/^-./.test(word));
    const texts: string[] = [];
    for (const name of [first, second]) {
      const path = io.fs.resolvePath(io.cwd, name);
      if (name !== '-' && !(await io.fs.exists(path))) return fail(io, `cmp: ${name}: No such file or directory`, 2);
      texts.push(name === '-' ? await io.readStdin() : await io.fs.readFile(path));
    }
    const [a = '', b = ''] = texts;
    if (a === b) return 0;
    if (isSilent) return 1;
    let at = 0;
    while (at < a.length && a[at] === b[at]) at++;
    const line = a.slice(0, at).split('\n').length;
    if (at < a.length && at < b.length) io.stdout(`${first} ${second} differ: byte ${at + 1}, line ${line}\n`);
    else io.stderr(`cmp: EOF on ${a.length < b.length ? first : second} after byte ${at}, line ${line - 1}\n`);
    return 1;
  },
};

const shuf: ShellCommand = {
  name: 'shuf',
  async run(args, io) {
    let count = Number.POSITIVE_INFINITY;
    let lines: string[] | undefined;
    let range: string | undefined;
    const operands: string[] = [];
    for (let i = 0; i < args.length; i++) {
      const word = args[i] ?? '';
      const value = (name: string) => (word === name ? args[++i] : word.slice(name.length));
      if (word.startsWith('-n')) count = Number(value('-n'));
      else if (word.startsWith('-i')) range = value('-i');
      else if (word === '-e') lines = args.slice(i + 1).filter((each) => !each.startsWith('-'));
      else operands.push(word);
    }
    const { now } = io.gateway.world;
    let draws = 0;
    if (range !== undefined) lines = numbersToShuffle(range, count, () => mix(hashText(`${now}`), draws++) / 2 ** 32);
    const [file = '-'] = operands;
    const text =
      lines === undefined
        ? await (file === '-' ? io.readStdin() : io.fs.readFile(io.fs.resolvePath(io.cwd, file)))
        : '';
    const all = lines ?? text.replace(/\n$/, '').split('\n');
    const order = all.map((line, i) => ({ line, key: hashText(`${now} ${i}`) })).sort((a, b) => a.key - b.key);
    io.stdout(
      order
        .slice(0, count)
        .map(({ line }) => `${line}\n`)
        .join(''),
    );
    return 0;
  },
};

/** Runs the command that `nohup` or `stdbuf` was given. */
const launch = async (words: readonly string[], io: CommandIo): Promise<number> =>
  await io.runInPlace(words.map(quote).join(' '));

const nohup: ShellCommand = {
  name: 'nohup',
  async run(args, io) {
    if (args.length === 0) return fail(io, "nohup: missing operand\nTry 'nohup --help' for more information.", 125);
    if (!io.isTerminal) return launch(args, io);
    io.stderr("nohup: ignoring input and appending output to 'nohup.out'\n");
    return io.runInPlace(`${args.map(quote).join(' ')} >> nohup.out 2>&1`);
  },
};

/** Ignores the buffering options, because output is never buffered here. */
const stdbuf: ShellCommand = {
  name: 'stdbuf',
  run: (args, io) =>
    launch(args.slice(args.findIndex((word, i) => !word.startsWith('-') && !/^-[ioe]$/.test(args[i - 1] ?? ''))), io),
};

const tty: ShellCommand = {
  name: 'tty',
  run(_args, io) {
    const isTerminal = io.isInteractive && !io.isPiped;
    io.stdout(isTerminal ? '/dev/pts/0\n' : 'not a tty\n');
    return isTerminal ? 0 : 1;
  },
};

export const smallTools: readonly ShellCommand[] = [envsubst, cmp, shuf, nohup, stdbuf, tty];
