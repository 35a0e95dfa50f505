/** `ls`, with GNU's output for a pipe: one name per line. */
import type { FsStat } from 'just-bash';
import { type CommandIo, fail, type ShellCommand } from '../command.ts';
import { formatDate } from '../date-format.ts';

/** Long names of options. Other options of `ls`, such as columns and colours, have no effect. */
const LONG_NAMES: Readonly<Record<string, string>> = {
  all: 'a',
  'almost-all': 'A',
  classify: 'F',
  directory: 'd',
  'human-readable': 'h',
  'numeric-uid-gid': 'n',
  recursive: 'R',
  reverse: 'r',
};
const KNOWN = 'aAdFghilnoprRStU1CxLHkmNqsvX';
const HALF_A_YEAR_MS = 15_778_476_000;

interface Entry {
  readonly name: string;
  readonly path: string;
  readonly stat: FsStat;
}

interface Listing {
  readonly io: CommandIo;
  readonly flags: ReadonlySet<string>;
  /** Format of times, from `--time-style`. */
  readonly timeFormat: string | undefined;
}

export const ls: ShellCommand = {
  name: 'ls',
  async run(args, io) {
    const flags = new Set<string>();
    const operands: string[] = [];
    let timeFormat: string | undefined;
    for (const [i, word] of args.entries()) {
      if (args.slice(0, i).includes('--') || !/^-./.test(word)) operands.push(word);
      else if (word === '--') continue;
      else if (word.startsWith('--')) {
        const [name = '', value = ''] = word.slice(2).split(/=(.*)/s);
        if (name === 'time-style') timeFormat = styleOf(value);
        else if (LONG_NAMES[name] !== undefined) flags.add(LONG_NAMES[name]);
        else if (name === 'sort') flags.add(value === 'time' ? 't' : value === 'size' ? 'S' : 'U');
        else if (!/^(color|full-time|format|group-directories-first|indicator-style)$/.test(name))
          return fail(io, `ls: unrecognized option '${word}'\nTry 'ls --help' for more information.`, 2);
      } else {
        const unknown = [...word.slice(1)].find((flag) => !KNOWN.includes(flag));
        if (unknown !== undefined)
          return fail(io, `ls: invalid option -- '${unknown}'\nTry 'ls --help' for more information.`, 2);
        for (const flag of word.slice(1)) flags.add(flag);
      }
    }
    return list({ io, flags, timeFormat }, operands.length === 0 ? ['.'] : operands);
  },
};

function styleOf(value: string): string | undefined {
  if (value.startsWith('+')) return value.slice(1);
  return { 'long-iso': '%Y-%m-%d %H:%M', 'full-iso': '%Y-%m-%d %H:%M:%S.%N +0000', iso: '%m-%d %H:%M' }[value];
}

/** Lists files first, then the contents of directories. @returns the exit status */
async function list(listing: Listing, operands: readonly string[]): Promise<number> {
  const { io, flags } = listing;
  const found: Entry[] = [];
  let exitCode = 0;
  for (const name of operands) {
    const path = io.fs.resolvePath(io.cwd, name);
    if (await exists(io, path)) found.push({ name, path, stat: await statOf(listing, path) });
    else exitCode = fail(io, `ls: cannot access '${name}': No such file or directory`, 2);
  }
  const entries = sorted(listing, found);
  const isFile = ({ stat }: Entry) => !stat.isDirectory || flags.has('d');
  const files = entries.filter(isFile);
  const directories = entries.filter((entry) => !isFile(entry));
  io.stdout(await lines(listing, files));
  let isFirst = files.length === 0;
  for (const directory of directories) {
    if (!isFirst) io.stdout('\n');
    isFirst = false;
    await listDirectory(listing, directory, operands.length > 1 || flags.has('R'));
  }
  return exitCode;
}

async function listDirectory(listing: Listing, { name, path }: Entry, hasTitle: boolean): Promise<void> {
  const { io, flags } = listing;
  const names = (await io.fs.readdir(path)).filter((each) => flags.has('a') || flags.has('A') || !each.startsWith('.'));
  const entries = await Promise.all(
    [...(flags.has('a') ? ['.', '..'] : []), ...names].map(async (each): Promise<Entry> => {
      const at = io.fs.resolvePath(path, each);
      return { name: each, path: at, stat: await statOf(listing, at) };
    }),
  );
  const inOrder = sorted(listing, entries);
  const blocks = inOrder.reduce((sum, { stat }) => sum + blocksOf(stat), 0);
  const total = `total ${flags.has('h') ? humanSize(blocks * 1_024) : blocks}\n`;
  io.stdout(`${hasTitle ? `${name}:\n` : ''}${isLong(flags) ? total : ''}${await lines(listing, inOrder)}`);
  if (!flags.has('R')) return;
  for (const entry of inOrder) {
    if (!entry.stat.isDirectory || entry.name === '.' || entry.name === '..') continue;
    io.stdout('\n');
    await listDirectory(listing, { ...entry, name: `${name.replace(/\/$/, '')}/${entry.name}` }, true);
  }
}

const isLong = (flags: ReadonlySet<string>): boolean => ['l', 'n', 'g', 'o'].some((flag) => flags.has(flag));

const blocksOf = ({ isDirectory, size }: FsStat): number => (isDirectory ? 4 : Math.ceil(size / 4_096) * 4);

async function exists({ fs }: CommandIo, path: string): Promise<boolean> {
  return (
    (await fs.exists(path)) ||
    (await fs
      .lstat(path)
      .then(() => true)
      .catch(() => false))
  );
}

async function statOf({ io, flags }: Listing, path: string): Promise<FsStat> {
  return isLong(flags) && !flags.has('L') ? io.fs.lstat(path) : io.fs.stat(path).catch(() => io.fs.lstat(path));
}

function sorted({ flags }: Listing, entries: readonly Entry[]): readonly Entry[] {
  const byName = (a: Entry, b: Entry) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0);
  const order = [...entries].sort((a, b) => {
    if (flags.has('t')) return b.stat.mtime.getTime() - a.stat.mtime.getTime() || byName(a, b);
    if (flags.has('S')) return b.stat.size - a.stat.size || byName(a, b);
    return byName(a, b);
  });
  return flags.has('r') ? order.reverse() : order;
}

async function lines(listing: Listing, entries: readonly Entry[]): Promise<string> {
  const { io, flags } = listing;
  const names = await Promise.all(
    entries.map(async ({ name, path, stat }) => {
      const marked = name + markOf(stat, flags);
      return stat.isSymbolicLink && isLong(flags) ? `${name} -> ${await io.fs.readlink(path)}` : marked;
    }),
  );
  if (!isLong(flags)) return names.map((name) => `${name}\n`).join('');
  const sizes = entries.map(({ stat }) => (flags.has('h') ? humanSize(stat.size) : `${stat.size}`));
  const width = Math.max(...sizes.map((size) => size.length));
  const column = (id: 'uid' | 'gid', name: 'user' | 'group') => {
    const cells = entries.map(({ stat }) =>
      flags.has('n') ? `${stat.owner?.[id] ?? 0}` : (stat.owner?.[name] ?? 'root'),
    );
    const widest = Math.max(...cells.map((cell) => cell.length));
    return cells.map((cell) => (/^\d+$/.test(cell) ? cell.padStart(widest) : cell.padEnd(widest)));
  };
  const columns = [
    ...(flags.has('g') ? [] : [column('uid', 'user')]),
    ...(flags.has('o') ? [] : [column('gid', 'group')]),
  ];
  return entries
    .map(({ stat }, i) => {
      const type = stat.isSymbolicLink ? 'l' : stat.isDirectory ? 'd' : '-';
      const links = stat.isDirectory ? 2 : 1;
      const owners = columns.map((cells) => cells[i]).join(' ');
      return `${type}${permissions(stat.mode)} ${links} ${owners} ${sizes[i]?.padStart(width)} ${timeOf(listing, stat)} ${names[i]}\n`;
    })
    .join('');
}

function markOf({ isDirectory, isSymbolicLink, mode }: FsStat, flags: ReadonlySet<string>): string {
  if (isDirectory && (flags.has('F') || flags.has('p'))) return '/';
  if (!flags.has('F')) return '';
  return isSymbolicLink ? '@' : (mode & 0o111) === 0 ? '' : '*';
}

/** Modification time; with hour and minute if it is less than half a year ago. */
function timeOf({ io, timeFormat }: Listing, { mtime }: FsStat): string {
  const age = io.gateway.now(io.host) - mtime.getTime();
  const isRecent = age >= 0 && age < HALF_A_YEAR_MS;
  return formatDate(mtime.getTime(), timeFormat ?? (isRecent ? '%b %e %H:%M' : '%b %e  %Y'));
}

/** `rw-r--r--` */
function permissions(mode: number): string {
  return [6, 3, 0]
    .map((shift) => [4, 2, 1].map((bit, i) => (((mode >> shift) & bit) === 0 ? '-' : 'rwx'[i])).join(''))
    .join('');
}

/** Size as GNU prints it with `-h`: rounded up, with one decimal below ten. */
function humanSize(bytes: number): string {
  if (bytes < 1_024) return `${bytes}`;
  const power = Math.min(4, Math.floor(Math.log2(bytes) / 10));
  const value = bytes / 1_024 ** power;
  return `${value < 10 ? (Math.ceil(value * 10) / 10).toFixed(1) : Math.ceil(value)}${'KMGT'[power - 1]}`;
}
