/** How `ls` prints its entries: as names in lines or columns, or as a table. */

import { formatDate } from '../../../lib/time/strftime.ts';
import { absolute, type FileInfo, fileSize, linksOf, stat } from '../../files.ts';
import { namespaceInodeAt } from '../../namespace-files.ts';
import { hasTerminal } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import { hasCoreutils } from '../coreutils.ts';
import { type ToolOptions, usage } from '../options.ts';
import { type AccountFile, nameOf } from '../system/accounts.ts';
import { localeQuoted, report, shellQuoted } from './file-messages.ts';
import { modeText, typeMark } from './listing.ts';
import { inColumns, inFittedColumns, type ShownName } from './name-columns.ts';
import { allocatedBytes, busyboxSize, inUnit, isUnit } from './sizes.ts';

export interface Entry {
  readonly name: string;
  readonly path: string;
  readonly info: FileInfo;
}

type Format = 'long' | 'lines' | 'down' | 'across' | 'commas';

export interface Layout {
  readonly run: ShellRun;
  readonly options: ToolOptions;
  readonly isGnu: boolean;
  readonly format: Format;
  readonly isColoured: boolean;
  /** Formats for old and for recent times. */
  readonly times: readonly string[];
  /** Unit of sizes, if one is given. */
  readonly unit: string | undefined;
}

/** By option, and by the value of `--format`. */
const FORMATS: ReadonlyMap<string, Format> = new Map([
  ['l', 'long'], ['n', 'long'], ['g', 'long'], ['o', 'long'], ['full-time', 'long'], ['long', 'long'], ['verbose', 'long'], ['single-column', 'lines'],
  ['C', 'down'], ['vertical', 'down'], ['x', 'across'], ['across', 'across'], ['horizontal', 'across'], ['m', 'commas'], ['commas', 'commas'],
]); // biome-ignore format: a table reads best as running text
const TIME_STYLES: ReadonlyMap<string, readonly string[]> = new Map([
  ['locale', ['%b %e  %Y', '%b %e %H:%M']],
  ['iso', ['%F ', '%m-%d %R']],
  ['long-iso', ['%F %R']],
  ['full-iso', ['%F %T.%N %z']],
]);
const HALF_A_YEAR_MS = 15_778_476_000;

/** @returns the exit status if an option has an invalid value */
export function layoutOf(run: ShellRun, options: ToolOptions): Layout | number {
  const [isGnu, isShown] = [hasCoreutils(run), hasTerminal(run, 1)];
  const format = options.inOrder.reduce<Format>(
    (before, [name, value]) =>
      FORMATS.get(name === 'format' ? value : name) ?? (name === '1' && before !== 'long' ? 'lines' : before),
    isShown ? 'down' : 'lines',
  );
  const style = options.get('time-style') ?? (!options.has('full-time') ? 'locale' : isGnu ? 'full-iso' : '+%F %T %z');
  const times = style.startsWith('+') ? style.slice(1).split('\n') : TIME_STYLES.get(style);
  if (times === undefined)
    return usage(run, 'ls', `invalid argument ${localeQuoted(run, style)} for ${localeQuoted(run, 'time style')}`);
  const unit = options.get('block-size') ?? (options.has('si') ? 'si' : options.has('h') ? 'human' : undefined);
  if (unit !== undefined && !isUnit(unit)) return report(run, 'ls', `invalid --block-size argument '${unit}'`) + 1;
  const width = options.get('w') ?? '0';
  if (!/^\d+$/.test(width)) return report(run, 'ls', `invalid line width: ${localeQuoted(run, width)}`) + 1;
  const when = options.get('color') ?? (isGnu ? 'never' : 'auto');
  const isColoured = /^(always|yes|force|)$/.test(when) || (isShown && !/^(never|no|none)$/.test(when));
  return { run, options, isGnu, format, isColoured, times, unit };
}

function sizeText({ isGnu, unit }: Layout, bytes: number, usualUnit: string): string {
  return !isGnu && unit === 'human' ? busyboxSize(bytes) : inUnit(bytes, unit ?? usualUnit);
}

export function totalLine(layout: Layout, entries: readonly Entry[]): string {
  if (layout.format !== 'long' && !layout.options.has('s')) return '';
  return `total ${sizeText(
    layout,
    entries.reduce((sum, { info }) => sum + allocatedBytes(info), 0),
    '1K',
  )}\n`;
}

/** @param aligned  the entries that decide the widths of GNU's columns */
export function listed(layout: Layout, entries: readonly Entry[], aligned: readonly Entry[]): string {
  if (entries.length === 0) return '';
  const { run, options, isGnu, format } = layout;
  const rows = new Map(aligned.map((entry) => [entry, cellsOf(layout, entry)]));
  const widths: number[] = [];
  for (const cells of rows.values())
    for (const [at, [text, width]] of cells.entries())
      widths[at] = isGnu ? Math.max(widths[at] ?? 0, text.length) : Math.abs(width);
  const quotes = isGnu && hasTerminal(run, 1) && !options.has('N');
  // Names without quotes are indented to align with those that have them.
  const indents = quotes && format !== 'lines' && entries.some(({ name }) => shellQuoted(name) !== name);
  const names = entries.map((entry): ShownName => {
    const cells = (rows.get(entry) ?? []).map(
      ([text, width], at) => `${width < 0 ? text.padEnd(widths[at] ?? 0) : text.padStart(widths[at] ?? 0)} `,
    );
    const name = options.has('Q') ? JSON.stringify(entry.name) : quotes ? shellQuoted(entry.name) : entry.name;
    const [before, after] = [cells.join('') + (indents && name === entry.name ? ' ' : ''), endOf(layout, entry)];
    return {
      text: before + coloured(layout, name, entry) + after,
      width: before.length + [...name].length + after.length,
    };
  });
  if (format === 'long' || format === 'lines') return names.map(({ text }) => `${text}\n`).join('');
  const columns =
    Number(
      options.get('w') ?? (run.io.terminal(run.me)?.columns || Math.abs(Number(run.task.vars.get('COLUMNS'))) || 80),
    ) || Number.MAX_SAFE_INTEGER;
  if (format === 'commas') return withCommas(names, columns);
  return isGnu ? inFittedColumns(names, columns, format === 'across') : inColumns(names, columns);
}

/** The columns before a name, with the widths that busybox gives them. A negative width aligns to the left. */
function cellsOf(layout: Layout, { path, info }: Entry): (readonly [text: string, width: number])[] {
  const { run, options, format, times } = layout;
  const cells: (readonly [string, number])[] = [];
  if (options.has('i'))
    cells.push([
      String(
        (options.has('L') ? namespaceInodeAt(run, absolute(run, path)) : undefined) ??
          run.io.inodeOf(absolute(run, path)),
      ),
      7,
    ]);
  if (options.has('s')) cells.push([sizeText(layout, allocatedBytes(info), '1K'), 6]);
  if (format !== 'long') return cells;
  const account = (id: number, file: AccountFile) => {
    const name = options.has('n') ? undefined : nameOf(run, id, file);
    cells.push([name ?? String(id), name === undefined && layout.isGnu ? 8 : -8]);
  };
  cells.push([modeText(info), 10], [String(linksOf(run, path, info)), 4]);
  if (!options.has('g')) account(info.uid, '/etc/passwd');
  if (!options.has('o') && !options.has('G')) account(info.gid, '/etc/group');
  cells.push([info.kind === 'device' ? (layout.isGnu ? '1, 3' : '1,   3') : sizeText(layout, fileSize(info), '1'), 9]);
  const ageMs = run.io.wallMs() - info.modifiedMs;
  cells.push([formatDate(info.modifiedMs, times.at(ageMs >= 0 && ageMs < HALF_A_YEAR_MS ? -1 : 0) ?? ''), -1]);
  return cells;
}

/** The target of a link, and the mark of `-F` or `-p`. */
function endOf({ run, options, format }: Layout, { path, info }: Entry): string {
  const style = options.get('indicator-style') ?? (options.has('F') ? 'classify' : options.has('p') ? 'slash' : 'none');
  const showsTarget = format === 'long' && info.kind === 'link';
  const marked = showsTarget && style === 'classify' ? stat(run, path) : info;
  const mark = marked === undefined || style === 'none' ? '' : typeMark(marked);
  const isShown = style === 'classify' || mark === '/' || (style === 'file-type' && mark !== '*' && !showsTarget);
  return (showsTarget ? ` -> ${info.target}` : '') + (isShown ? mark : '');
}

const COLOURS = { directory: '34', link: '36', device: '33', fifo: '33', file: '32' };

function coloured({ isColoured, isGnu }: Layout, name: string, { info: { kind, mode } }: Entry): string {
  const isPlain = kind === 'file' && (mode & 0o111) === 0;
  if (!isColoured || (isGnu && isPlain)) return name;
  return isGnu
    ? `\x1b[01;${COLOURS[kind]}m${name}\x1b[0m`
    : `\x1b[${isPlain ? '0;0' : `1;${COLOURS[kind]}`}m${name}\x1b[m`;
}

function withCommas(names: readonly ShownName[], columns: number): string {
  let [text, used] = ['', 0];
  for (const [index, name] of names.entries()) {
    const fits = used + name.width + 2 < columns;
    if (index > 0) text += fits ? ', ' : ',\n';
    text += name.text;
    used = name.width + (index > 0 && fits ? used + 2 : 0);
  }
  return `${text}\n`;
}
