/** `ls`: which files it lists, and in which order. */

import { matches } from '../../expansion/pattern.ts';
import { absolute, allows, fileSize, listNames, stat } from '../../files.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { inside, noteMissingNames, statOperand, whyMissing } from '../operands.ts';
import { inDialect, readOptions, type ToolOptions } from '../options.ts';
import { report } from './file-messages.ts';
import { type Entry, type Layout, layoutOf, listed, totalLine } from './list-layout.ts';

export const LS_OPTIONS = {
  letters: '1AaCxdLHRFplinshrSXvctuow:',
  long: { all: 'a', color: '?', 'almost-all': 'A', recursive: 'R', 'group-directories-first': '', 'full-time': '' },
};
const GNU = {
  letters: 'BGI:NQUfgkmq',
  long: {
    classify: 'F', directory: 'd', 'human-readable': 'h', 'numeric-uid-gid': 'n', reverse: 'r', inode: 'i', size: 's', dereference: 'L', 'no-group': 'G',
    ignore: 'I', hide: '=', 'ignore-backups': 'B', literal: 'N', 'quote-name': 'Q', width: 'w', si: '', 'block-size': '=', sort: '=', time: '=',
    'time-style': '=', format: '=', 'indicator-style': '=',
  },
}; // biome-ignore format: a table reads best as running text

const compareTexts = (a: string, b: string) => (a < b ? -1 : a > b ? 1 : 0);
const extensionOf = ({ name }: Entry) => (name.includes('.') ? name.slice(name.lastIndexOf('.')) : '');
const versionOf = ({ name }: Entry) => name.replace(/\d+/g, (digits) => digits.padStart(20, '0'));

/** By option, and by the value of `--sort`. Ties are sorted by name. */
const ORDERS: Readonly<Record<string, (a: Entry, b: Entry) => number>> = {
  S: (a, b) => fileSize(b.info) - fileSize(a.info),
  t: (a, b) => b.info.modifiedMs - a.info.modifiedMs,
  X: (a, b) => compareTexts(extensionOf(a), extensionOf(b)),
  v: (a, b) => compareTexts(versionOf(a), versionOf(b)),
};
const SORT_LETTERS: Readonly<Record<string, string>> = { size: 'S', time: 't', extension: 'X', version: 'v' };

interface Listing {
  readonly run: ShellRun;
  readonly options: ToolOptions;
  readonly layout: Layout;
  hasPrinted: boolean;
  status: number;
}

export const ls: SimpleTool = (run, args) => {
  const options = readOptions(run, 'ls', args, inDialect(run, LS_OPTIONS, GNU));
  if (typeof options === 'number') return options;
  const layout = layoutOf(run, options);
  if (typeof layout === 'number') return layout;
  const listing: Listing = { run, options, layout, hasPrinted: false, status: 0 };
  const operands = options.rest.length === 0 ? ['.'] : options.rest;
  const entries = sorted(
    run,
    options,
    operands.flatMap((path) => operandAt(listing, path)),
  );
  const isOpened = ({ info }: Entry) => info.kind === 'directory' && !options.has('d');
  const files = entries.filter((entry) => !isOpened(entry));
  write(run, listed(layout, files, entries));
  listing.hasPrinted = files.length > 0;
  for (const directory of entries.filter(isOpened))
    listDirectory(listing, directory, operands.length > 1 || options.has('R'), []);
  return listing.status;
};

function operandAt(listing: Listing, path: string): Entry[] {
  const { run, options, layout } = listing;
  const showsLinks = layout.format === 'long' || options.has('d') || options.has('F');
  const followed = statOperand(run, path);
  const follows =
    options.has('L') || options.has('H') || (!showsLinks && (followed?.kind === 'directory' || !layout.isGnu));
  const info = follows ? followed : statOperand(run, path, false);
  if (info !== undefined) return [{ name: path, path, info }];
  const why = whyMissing(run, path);
  reportError(listing, `cannot access '${path}': ${why}`, `${path}: ${why}`);
  return [];
}

function reportError(listing: Listing, gnu: string, busybox: string): void {
  report(listing.run, 'ls', gnu, busybox);
  listing.status = listing.layout.isGnu ? 2 : 1;
}

/** @param above  inodes of the directories that are being listed, because `-L` can lead back to them */
function listDirectory(listing: Listing, { path, info }: Entry, hasTitle: boolean, above: readonly number[]): void {
  const { run, options, layout } = listing;
  const inode = options.has('L') ? run.io.inodeOf(absolute(run, path)) : 0;
  if (!allows(run, info, 4))
    reportError(
      listing,
      `cannot open directory '${path}': Permission denied`,
      `can't open '${path}': Permission denied`,
    );
  else if (inode > 0 && above.includes(inode))
    reportError(listing, `${path}: not listing already-listed directory`, `${path}: Symbolic link loop`);
  else {
    if (hasTitle) write(run, `${listing.hasPrinted ? '\n' : ''}${path}:\n`);
    listing.hasPrinted = true;
    const entries = sorted(run, options, entriesOf(run, options, path));
    write(run, totalLine(layout, entries) + listed(layout, entries, entries));
    const inner = entries.filter(
      (entry) => options.has('R') && entry.info.kind === 'directory' && !/^\.\.?$/.test(entry.name),
    );
    for (const entry of inner) listDirectory(listing, entry, true, [...above, inode]);
  }
}

function entriesOf(run: ShellRun, options: ToolOptions, directory: string): Entry[] {
  noteMissingNames(run, directory);
  const showsAll = options.has('a') || options.has('f');
  const showsHidden = showsAll || options.has('A');
  const ignored = [
    ...options.all('I'),
    ...(options.has('B') ? ['*~'] : []),
    ...(showsHidden ? [] : ['.*', ...options.all('hide')]),
  ];
  return [...(showsAll ? ['.', '..'] : []), ...listNames(run, directory)]
    .filter((name) => !ignored.some((pattern) => matches(name, pattern)))
    .flatMap((name) => {
      const path = inside(directory, name);
      const info = (options.has('L') || name === '.' ? stat(run, path) : undefined) ?? stat(run, path, false);
      return info === undefined ? [] : [{ name, path, info }];
    });
}

function sorted(run: ShellRun, options: ToolOptions, entries: Entry[]): Entry[] {
  const letters = options.inOrder.map(([name, value]) => (name === 'sort' ? (SORT_LETTERS[value] ?? 'U') : name));
  const order = ORDERS[letters.findLast((letter) => /^[StXvU]$/.test(letter)) ?? ''];
  entries.sort((a, b) => (order?.(a, b) || compareTexts(a.name, b.name)) * (options.has('r') ? -1 : 1));
  const rank = ({ path }: Entry) => (stat(run, path)?.kind === 'directory' ? 0 : 1);
  return options.has('group-directories-first') ? entries.sort((a, b) => rank(a) - rank(b)) : entries;
}
