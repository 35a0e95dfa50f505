/** Disk usage of a machine: `df`, `stat`, and files that have a size but no content (`fallocate`, `dd`). */

import { diskSpace, memoryDirectories } from '../../sim/kernel/disks.ts';
import { isWithin, parentOf } from '../../sim/kernel/paths.ts';
import { type CommandIo, fail, notSimulated, type ShellCommand } from '../command.ts';
import { columns, machineOf } from '../machine-state.ts';

/** The mount point of the disk or tmpfs that holds a path. */
function mountPointOf(io: CommandIo, path: string): string {
  const machine = machineOf(io);
  const mounted = [...machine.smallDisks.keys(), ...memoryDirectories(machine)];
  return mounted.filter((directory) => isWithin(path, directory)).sort((a, b) => b.length - a.length)[0] ?? '/';
}

const df: ShellCommand = {
  name: 'df',
  async run(args, io) {
    const machine = machineOf(io);
    const isHuman = args.some((word) => /^-\w*h/.test(word));
    const size = (kilobytes: number) => (isHuman ? human(kilobytes) : String(kilobytes));
    const memory = memoryDirectories(machine);
    const disks = [...machine.smallDisks.keys()].filter((directory) => !memory.has(directory));
    const mounted = ['/', ...disks, ...memory];
    const names = args.filter((word) => !word.startsWith('-'));
    const shown = names.length === 0 ? mounted : [];
    for (const name of names) {
      const path = io.fs.resolvePath(io.cwd, name);
      if (await io.fs.exists(path)) shown.push(mountPointOf(io, path));
      else io.stderr(`df: ${name}: No such file or directory\n`);
    }
    const rows = shown.map((directory) => {
      const i = mounted.indexOf(directory);
      const { sizeBytes, usedBytes } = diskSpace(machine, directory);
      const [all, used] = [Math.ceil(sizeBytes / 1_024), Math.ceil(Math.min(usedBytes, sizeBytes) / 1_024)];
      const share = `${Math.ceil((used / all) * 100)}%`;
      return [
        memory.has(directory) ? 'tmpfs' : `/dev/vd${'abcdefgh'[i] ?? 'z'}${i === 0 ? '1' : ''}`,
        size(all),
        size(used),
        size(all - used),
        share,
        directory,
      ];
    });
    const heading = isHuman
      ? ['Filesystem', 'Size', 'Used', 'Avail', 'Use%', 'Mounted on']
      : ['Filesystem', '1K-blocks', 'Used', 'Available', 'Use%', 'Mounted on'];
    if (rows.length > 0) io.stdout(columns([heading, ...rows], 1));
    return rows.length < names.length ? 1 : 0;
  },
};

function human(kilobytes: number): string {
  if (kilobytes === 0) return '0';
  const units = ['K', 'M', 'G', 'T'];
  let value = kilobytes;
  let unit = 0;
  for (; value >= 1_024 && unit < units.length - 1; unit++) value /= 1_024;
  return `${value < 10 ? (Math.ceil(value * 10) / 10).toFixed(1) : Math.ceil(value)}${units[unit]}`;
}

/** Converts `10M`, `1G` or `512` to bytes. `MB` is a power of ten, as in GNU's tools. */
function bytesOf(text: string): number | undefined {
  const [, digits, unit = '', suffix = ''] = /^(\d+)(?:([KMGT])(iB|B)?)?$/i.exec(text) ?? [];
  if (digits === undefined) return undefined;
  return Number(digits) * (suffix === 'B' ? 1_000 : 1_024) ** ' KMGT'.indexOf(unit.toUpperCase() || ' ');
}

const fallocate: ShellCommand = {
  name: 'fallocate',
  async run(args, io) {
    const [flag, length = '', name, ...more] = args;
    if (flag !== '-l' && flag !== '--length') return notSimulated(io, `fallocate ${flag ?? 'without -l'}`);
    const bytes = bytesOf(length);
    if (bytes === undefined) return fail(io, 'fallocate: invalid length value specified');
    if (name === undefined) return fail(io, 'fallocate: no filename specified');
    if (more.length > 0) return fail(io, 'fallocate: unexpected number of arguments');
    const path = io.fs.resolvePath(io.cwd, name);
    const isNew = !(await io.fs.exists(path));
    if (!(isNew ? await io.fs.exists(parentOf(path)) : (await io.fs.stat(path)).isFile))
      return fail(io, `fallocate: cannot open ${name}: ${isNew ? 'No such file or directory' : 'Is a directory'}`);
    const { content = '', size = content.length } = machineOf(io).files.get(path) ?? {};
    const result = io.gateway.inject({
      type: 'write-file',
      host: io.host,
      path,
      content,
      size: Math.max(size, bytes),
    });
    return result.ok ? 0 : fail(io, 'fallocate: fallocate failed: No space left on device');
  },
};

const truncate: ShellCommand = {
  name: 'truncate',
  async run(args, io) {
    const at = args.findIndex((arg) => /^(-s|--size=)/.test(arg));
    const own = /^(?:-s|--size=)(.+)$/.exec(args[at] ?? '')?.[1];
    const text = own ?? args[at + 1] ?? '';
    const names = args.filter((_arg, i) => i !== at && (own !== undefined || i !== at + 1));
    if (at < 0) return fail(io, "truncate: you must specify either '--size' or '--reference'");
    const bytes = bytesOf(text);
    if (bytes === undefined) return fail(io, `truncate: Invalid number: ‘${text}’`);
    if (names.length === 0) return fail(io, 'truncate: missing file operand');
    for (const name of names) {
      const path = io.fs.resolvePath(io.cwd, name);
      if (!(await io.fs.exists(parentOf(path))))
        return fail(io, `truncate: cannot open '${name}' for writing: No such file or directory`);
      const content = bytes > 0 && (await io.fs.exists(path)) ? await io.fs.readFile(path) : '';
      if (bytes > content.length) return notSimulated(io, 'files with holes; fallocate -l makes large ones');
      await io.fs.writeFile(path, content.slice(0, bytes));
    }
    return 0;
  },
};

const DD_OPERANDS = ['if', 'of', 'bs', 'count', 'status', 'conv', 'oflag', 'iflag'];
/** Time to write one byte, at 1 GB/s. */
const MS_PER_BYTE = 1e-6;

/** `dd` copies a file, or fills one from /dev/zero until the disk is full. */
const dd: ShellCommand = {
  name: 'dd',
  async run(args, io) {
    const operands = new Map(args.map((word) => word.split(/=(.*)/s, 2) as [string, string]));
    const unknown = [...operands.keys()].find((name) => !DD_OPERANDS.includes(name));
    if (unknown !== undefined) return notSimulated(io, `dd ${unknown}=`);
    const [from, to, written] = [operands.get('if'), operands.get('of'), operands.get('bs') ?? '512'];
    const block = bytesOf(written);
    const count = operands.has('count') ? Number(operands.get('count')) : Number.POSITIVE_INFINITY;
    if (block === undefined || block === 0 || Number.isNaN(count)) return fail(io, `dd: invalid number: '${written}'`);
    if (from === undefined || to === undefined || /^\/dev\/u?random$/.test(from))
      return notSimulated(io, 'dd except from a file or /dev/zero to a file');
    const [source, path] = [io.fs.resolvePath(io.cwd, from), io.fs.resolvePath(io.cwd, to)];
    const isZero = source === '/dev/zero';
    if (!isZero && !(await io.fs.exists(source)))
      return fail(io, `dd: failed to open '${from}': No such file or directory`);
    if (path !== '/dev/null' && !(await io.fs.exists(parentOf(path))))
      return fail(io, `dd: failed to open '${to}': No such file or directory`);
    const content = isZero ? '' : (await io.fs.readFile(source)).slice(0, Math.min(count * block, 1e9));
    const { sizeBytes, usedBytes } = diskSpace(machineOf(io), path);
    const room = sizeBytes - usedBytes + (machineOf(io).files.get(path)?.size ?? 0);
    const wanted = isZero ? count * block : content.length;
    if (path === '/dev/null' && wanted === Number.POSITIVE_INFINITY) return notSimulated(io, 'dd without an end');
    const bytes = path === '/dev/null' ? wanted : Math.min(wanted, room);
    const size = bytes > content.length ? { size: bytes } : {};
    if (path !== '/dev/null') io.gateway.inject({ type: 'write-file', host: io.host, path, content, ...size });
    await io.gateway.sleep(bytes * MS_PER_BYTE, io.signal);
    const isFull = bytes < wanted;
    if (isFull) io.stderr(`dd: error writing '${to}': No space left on device\n`);
    if (operands.get('status') !== 'none') io.stderr(copiedText(bytes, block, isFull));
    return isFull ? 1 : 0;
  },
};

function copiedText(bytes: number, block: number, isFull: boolean): string {
  const records = `${Math.floor(bytes / block)}+${bytes % block > 0 ? 1 : 0}`;
  const read = isFull ? `${Math.floor(bytes / block) + 1}+0` : records;
  const power = Math.min(3, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  const scaled = (base: number) => Number((bytes / base ** power).toPrecision(2));
  const units = ['', 'k', 'M', 'G'][power] ?? '';
  const also = power === 0 ? '' : ` (${scaled(1_000)} ${units}B, ${scaled(1_024)} ${units.toUpperCase()}iB)`;
  const seconds = Number((bytes * MS_PER_BYTE * 1e-3).toPrecision(6));
  return `${read} records in\n${records} records out\n${bytes} bytes${also} copied, ${seconds} s, 1.0 GB/s\n`;
}

export const diskCommands: readonly ShellCommand[] = [dd, df, fallocate, truncate];
