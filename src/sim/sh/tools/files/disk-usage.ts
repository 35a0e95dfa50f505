/** `du` and `df` */

import { baseName } from '../../../lib/paths.ts';
import { matches } from '../../expansion/pattern.ts';
import { absolute, allows, fileSize, stat } from '../../files.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { pathsIn, statOperand, whyMissing } from '../operands.ts';
import { inDialect, readOptions, type ToolOptions, usage } from '../options.ts';
import { localeQuoted, NO_FILE, report, shellQuoted } from './file-messages.ts';
import { type FileSystem, fileSystemOf, fileSystems, inodesIn, isMountPoint, spaceOf } from './file-systems.ts';
import { allocatedBytes, busyboxSize, gnuSize, inUnit, isUnit, readSize } from './sizes.ts';

const UNITS: Readonly<Record<string, string>> = { h: 'human', si: 'si', k: '1K', m: '1M', b: '1' };
const UNIT_OPTIONS = { 'human-readable': 'h', si: '', 'block-size': 'B' };

/** The last option that sets the unit counts. */
function unitOf(options: ToolOptions): string {
  const [name = 'k', value = ''] =
    options.inOrder.findLast(([each]) => each === 'B' || Object.hasOwn(UNITS, each)) ?? [];
  return UNITS[name] ?? value;
}

function sizeText(run: ShellRun, unit: string): (bytes: number) => string {
  return unit === 'human' && !hasCoreutils(run) ? busyboxSize : (bytes) => inUnit(bytes, unit);
}

const DU_OPTIONS = {
  ...UNIT_OPTIONS, all: 'a', summarize: 's', total: 'c', 'max-depth': 'd', bytes: 'b', 'apparent-size': '', exclude: '=', threshold: 't', null: '0',
  'one-file-system': 'x', 'count-links': 'l', dereference: 'L', 'dereference-args': 'D', 'no-dereference': 'P', 'separate-dirs': 'S',
}; // biome-ignore format: a table reads best as running text

export const du: SimpleTool = (run, args) => {
  const options = readOptions(
    run,
    'du',
    args,
    inDialect(run, { letters: 'aHLd:clsxhmkb' }, { letters: 'B:DPSt:0', long: DU_OPTIONS }),
  );
  if (typeof options === 'number') return options;
  const [unit, levels = options.has('s') ? '0' : '999', least = '0'] = [
    unitOf(options),
    options.get('d'),
    options.get('t'),
  ];
  const leastBytes = readSize(least);
  if (!/^\d+$/.test(levels)) return usage(run, 'du', `invalid maximum depth ${localeQuoted(run, levels)}`);
  if (!isUnit(unit)) return report(run, 'du', `invalid -B argument '${unit}'`);
  if (leastBytes === undefined) return report(run, 'du', `invalid -t argument '${least}'`);
  const shown = sizeText(run, unit);
  const print = (bytes: number, path: string) =>
    write(run, `${shown(bytes)}\t${path}${options.has('0') ? '\0' : '\n'}`);
  const isApparent = options.has('b') || options.has('apparent-size');
  const counted = new Set<number>();
  let status = 0;
  const visit = (path: string, depth: number): number => {
    if (options.all('exclude').some((pattern) => matches(baseName(path), pattern) || matches(path, pattern))) return 0;
    const info = statOperand(run, path, options.has('L') || (depth === 0 && (options.has('H') || options.has('D'))));
    if (info === undefined) {
      status = report(run, 'du', `cannot access '${path}': ${whyMissing(run, path)}`, `${path}: ${NO_FILE}`);
      return 0;
    }
    const isDirectory = info.kind === 'directory';
    if (isDirectory && depth > 0 && options.has('x') && isMountPoint(run, path)) return 0;
    if (isDirectory ? options.has('L') : info.links > 1 && !options.has('l')) {
      const inode = run.io.inodeOf(absolute(run, path));
      if (counted.has(inode)) return 0;
      counted.add(inode);
    }
    let bytes = !isApparent ? allocatedBytes(info) : isDirectory ? 0 : fileSize(info);
    let own = bytes;
    if (isDirectory && !allows(run, info, 4))
      status = report(
        run,
        'du',
        `cannot read directory '${path}': Permission denied`,
        `can't open '${path}': Permission denied`,
      );
    else if (isDirectory)
      for (const entry of pathsIn(run, path)) {
        const more = visit(entry, depth + 1);
        bytes += more;
        if (!options.has('S') || stat(run, entry, false)?.kind !== 'directory') own += more;
      }
    if (depth <= Number(levels) && (depth === 0 || isDirectory || options.has('a')) && own >= leastBytes)
      print(own, path);
    return bytes;
  };
  const total = (options.rest.length === 0 ? ['.'] : options.rest).reduce((sum, path) => sum + visit(path, 0), 0);
  if (options.has('c')) print(total, 'total');
  return status;
};

const DF_OPTIONS = {
  ...UNIT_OPTIONS, all: 'a', portability: 'P', 'print-type': 'T', type: 't', 'exclude-type': 'x', local: 'l', output: '?', total: '', inodes: 'i',
}; // biome-ignore format: a table reads best as running text

interface Usage extends FileSystem {
  readonly sizeBytes: number;
  readonly usedBytes: number;
}

export const df: SimpleTool = (run, args) => {
  const options = readOptions(
    run,
    'df',
    args,
    inDialect(run, { letters: 'PkmhaT' }, { letters: 'B:Hlt:x:iv', long: DF_OPTIONS }),
  );
  if (typeof options === 'number') return options;
  const unit = options.has('H') ? 'si' : unitOf(options);
  if (!isUnit(unit)) return report(run, 'df', `invalid -B argument '${unit}'`);
  const found = options.rest.filter((path) => stat(run, path) !== undefined);
  for (const path of options.rest.filter((each) => !found.includes(each)))
    report(run, 'df', `${shellQuoted(path)}: ${NO_FILE}`, `${path}: can't find mount point`);
  const rows = (options.rest.length === 0 ? fileSystems(run) : found.map((path) => fileSystemOf(run, path)))
    .map((system): Usage => ({ ...system, ...spaceOf(run, system) }))
    .filter(({ sizeBytes }) => sizeBytes > 0 || options.has('a') || found.length > 0)
    .filter(({ type }) => !options.all('x').includes(type) && (!options.has('t') || options.all('t').includes(type)))
    .filter(({ type }) => !options.has('l') || !type.startsWith('nfs'));
  if (rows.length === 0) return found.length < options.rest.length ? 1 : report(run, 'df', 'no file systems processed');
  const sum = (key: 'sizeBytes' | 'usedBytes') => rows.reduce((bytes, row) => bytes + row[key], 0);
  if (options.has('total'))
    rows.push({
      device: 'total',
      path: '-',
      type: '-',
      options: '',
      sizeBytes: sum('sizeBytes'),
      usedBytes: sum('usedBytes'),
    });
  const status = hasCoreutils(run)
    ? printGnuTable(run, options, unit, rows)
    : printBusyboxTable(run, options, unit, rows);
  return found.length < options.rest.length ? 1 : status;
};

const shareOf = ({ sizeBytes, usedBytes }: Usage) =>
  sizeBytes === 0 ? '-' : `${Math.ceil((usedBytes / sizeBytes) * 100)}%`;
/** Whole kilobytes, so that what is used and what is free add up. */
const freeOf = ({ sizeBytes, usedBytes }: Usage) => Math.max(0, sizeBytes - Math.ceil(usedBytes / 1_024) * 1_024);

function printBusyboxTable(run: ShellRun, options: ToolOptions, unit: string, rows: readonly Usage[]): number {
  const shown = sizeText(run, unit);
  const print = (device: string, type: string, sizes: readonly string[], share: string, path: string) => {
    const numbers = sizes.map((size) => size.padStart(9)).join(' ');
    write(
      run,
      `${device.padEnd(20)} ${options.has('T') ? `${type.padEnd(10)} ` : ''}${numbers} ${share.padStart(4)} ${path}\n`,
    );
  };
  print(
    'Filesystem',
    'Type',
    [unit === 'human' ? 'Size' : `${unit}-blocks`, 'Used', 'Available'],
    'Use%',
    'Mounted on',
  );
  for (const row of rows)
    print(row.device, row.type, [row.sizeBytes, row.usedBytes, freeOf(row)].map(shown), shareOf(row), row.path);
  return 0;
}

/** The same row counted in inodes, which never run out here: ext4 has one for every 16 KiB, and files are assumed to have 64 KiB. */
function inodesOf(row: Usage): Usage {
  const { all, used } = inodesIn(row);
  return { ...row, sizeBytes: all, usedBytes: used };
}

/** A negative width aligns to the left. */
type Column = readonly [heading: string, leastWidth: number, cell: (row: Usage) => string];

function printGnuTable(run: ShellRun, options: ToolOptions, unit: string, rows: readonly Usage[]): number {
  const isHuman = unit === 'human' || unit === 'si';
  const isPosix = options.has('P') && !isHuman;
  const unitBytes = readSize(unit) ?? 1;
  const blocks = `${isPosix ? unitBytes : gnuSize(unitBytes).replace('.0', '').replace(/\d$/, '$&B')}-blocks`;
  const counted = (inodes: number) => inUnit(inodes, isHuman ? unit : '1');
  const columns: ReadonlyMap<string, Column> = new Map<string, Column>([
    ['source', ['Filesystem', -14, (row) => row.device]],
    ['fstype', ['Type', -4, (row) => row.type]],
    ['size', [isHuman ? 'Size' : blocks, 5, (row) => inUnit(row.sizeBytes, unit)]],
    ['used', ['Used', 5, (row) => inUnit(row.usedBytes, unit)]],
    ['avail', [isHuman || options.has('output') ? 'Avail' : 'Available', 5, (row) => inUnit(freeOf(row), unit)]],
    ['pcent', [isPosix ? 'Capacity' : 'Use%', 4, shareOf]],
    ['itotal', ['Inodes', 5, (row) => counted(inodesOf(row).sizeBytes)]],
    ['iused', ['IUsed', 5, (row) => counted(inodesOf(row).usedBytes)]],
    ['iavail', ['IFree', 5, (row) => counted(inodesOf(row).sizeBytes - inodesOf(row).usedBytes)]],
    ['ipcent', ['IUse%', 5, (row) => shareOf(inodesOf(row))]],
    ['target', ['Mounted on', -1, (row) => row.path]],
  ]);
  const numbers = options.has('i') ? ['itotal', 'iused', 'iavail', 'ipcent'] : ['size', 'used', 'avail', 'pcent'];
  const usual = ['source', ...(options.has('T') || options.has('output') ? ['fstype'] : []), ...numbers, 'target'];
  const names = options.get('output') ? options.all('output').flatMap((list) => list.split(',')) : usual;
  const unknown = names.find((name) => !columns.has(name));
  if (unknown !== undefined) return usage(run, 'df', `option --output: field ${localeQuoted(run, unknown)} unknown`);
  const table = names.flatMap((name) => {
    const [heading = '', leastWidth = 0, cell = String] = columns.get(name) ?? [];
    const cells = [heading, ...rows.map(cell)];
    const width = Math.max(Math.abs(leastWidth), ...cells.map((text) => text.length));
    return [cells.map((text) => (leastWidth < 0 ? text.padEnd(width) : text.padStart(width)))];
  });
  for (let line = 0; line <= rows.length; line++)
    write(
      run,
      `${table
        .map((cells) => cells[line])
        .join(' ')
        .trimEnd()}\n`,
    );
  return 0;
}
