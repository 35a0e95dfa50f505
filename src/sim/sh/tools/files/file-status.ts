/** `stat`, and the facts about a file that `find -printf` prints too. */

import { steadyRegex } from '../../../lib/regex/steady-regex.ts';
import { formatDate } from '../../../lib/time/strftime.ts';
import { absolute, type FileInfo, fileSize, linksOf } from '../../files.ts';
import { namespaceInodeAt } from '../../namespace-files.ts';
import { write } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { forEach, statOperand, whyMissing } from '../operands.ts';
import { inDialect, readOptions, usage } from '../options.ts';
import { nameOf } from '../system/accounts.ts';
import { unescaped } from '../text/escapes.ts';
import { kindText, report } from './file-messages.ts';
import { fileSystemOf, inodesIn, spaceOf } from './file-systems.ts';
import { modeText } from './listing.ts';
import { allocatedBytes, BLOCK_BYTES } from './sizes.ts';

/** The value of each directive of a format. */
export type Directives = Readonly<Record<string, () => string | number>>;

const DEVICE = 50;
const TYPE_BITS = { file: 0o100000, directory: 0o40000, link: 0o120000, device: 0o20000, fifo: 0o10000 };
/** Name and magic number of each type of file system. */
const SYSTEM_TYPES: Readonly<Record<string, readonly [string, string]>> = {
  cgroup2: ['cgroup2fs', '63677270'], sysfs: ['sysfs', '62656572'], proc: ['proc', '9fa0'], tmpfs: ['tmpfs', '1021994'],
  overlay: ['overlayfs', '794c7630'], nfs: ['nfs', '6969'], nfs4: ['nfs', '6969'],
}; // biome-ignore format: a table reads best as running text

const FILE_SYSTEM_FORMAT =
  '  File: "%n"\n    ID: %-8i Namelen: %-7l Type: %T\nBlock size: %-10s Fundamental block size: %S\nBlocks: Total: %-10b Free: %-10f Available: %a\nInodes: Total: %-10c Free: %d\n';
const TERSE_FORMAT = '%n %s %b %f %u %g %D %i %h %t %T %X %Y %Z %W %o\n';

function defaultFormat(isGnu: boolean, isLink: boolean): string {
  const name = !isLink ? '%n' : isGnu ? '%n -> %l' : '%N';
  const device = isGnu ? '0,%d' : '%Dh/%dd';
  const owners = 'Access: (%04a/%10A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)';
  const times = `Access: %x\nModify: %y\nChange: %z\n${isGnu ? ' Birth: %w\n' : ''}`;
  return `  File: ${name}\n  Size: %-10s\tBlocks: %-10b IO Block: %-6o %F\nDevice: ${device}\tInode: %-10i  Links: %h\n${owners}\n${times}`;
}

export const statTool: SimpleTool = (run, args) => {
  const long = { dereference: 'L', 'file-system': 'f', terse: 't', printf: '=' };
  const options = readOptions(run, 'stat', args, inDialect(run, { letters: 'c:Ltf', long: { format: 'c' } }, { long }));
  if (typeof options === 'number') return options;
  if (options.rest.length === 0) return usage(run, 'stat');
  const [line, printf] = [options.get('c'), options.get('printf')];
  const given = printf === undefined ? (line === undefined ? undefined : `${line}\n`) : unescaped(printf);
  if (/%[-#\d.]*[wxzWXZ]/.test(given ?? '')) noteOneTimestamp(run);
  return forEach(options.rest, (path) => {
    const info = statOperand(run, path, options.has('L') || options.has('f'));
    if (info === undefined) {
      const [what, why] = [options.has('f') ? 'read file system information for' : 'stat', whyMissing(run, path)];
      return report(
        run,
        'stat',
        `cannot ${what.replace(/^stat/, 'statx')} '${path}': ${why}`,
        `can't ${what} '${path}': ${why}`,
      );
    }
    const usual = options.has('t') ? TERSE_FORMAT : defaultFormat(hasCoreutils(run), info.kind === 'link');
    const facts = options.has('f') ? fileSystemDirectives(run, path) : fileDirectives(run, path, info);
    write(
      run,
      fill(given ?? (options.has('f') ? FILE_SYSTEM_FORMAT : usual), (letter) => facts[letter]?.() ?? '?'),
    );
    return 0;
  });
};

export function noteOneTimestamp({ io }: ShellRun): void {
  io.meetLimit("not simulated: a file's times of access, change and birth; each is its time of modification");
}

/** Keyed by the format letters of `stat`. A file has only one timestamp. */
export function fileDirectives(run: ShellRun, path: string, info: FileInfo): Directives {
  const time = () => formatDate(info.modifiedMs, '%F %T.%N +0000');
  const seconds = () => Math.floor(info.modifiedMs / 1_000);
  const name = () => (info.kind === 'link' ? `'${path}' -> '${info.target}'` : hasCoreutils(run) ? `'${path}'` : path);
  return {
    a: () => info.mode.toString(8), A: () => modeText(info), f: () => (TYPE_BITS[info.kind] | info.mode).toString(16), F: () => kindText(info),
    s: () => fileSize(info), b: () => allocatedBytes(info) / 512, B: () => 512, o: () => BLOCK_BYTES,
    u: () => info.uid, U: () => nameOf(run, info.uid, '/etc/passwd') ?? 'UNKNOWN', g: () => info.gid, G: () => nameOf(run, info.gid, '/etc/group') ?? 'UNKNOWN',
    h: () => linksOf(run, path, info), i: () => (info.kind === 'file' ? namespaceInodeAt(run, absolute(run, path)) : undefined) ?? run.io.inodeOf(absolute(run, path)), d: () => DEVICE, D: () => DEVICE.toString(16), t: () => 0, T: () => 0,
    n: () => path, N: name, l: () => info.target, m: () => fileSystemOf(run, path).path,
    w: time, x: time, y: time, z: time, W: seconds, X: seconds, Y: seconds, Z: seconds,
  }; // biome-ignore format: a table reads best as running text
}

function fileSystemDirectives(run: ShellRun, path: string): Directives {
  const system = fileSystemOf(run, path);
  const { sizeBytes, usedBytes } = spaceOf(run, system);
  const [name, magic] = SYSTEM_TYPES[system.type] ?? ['ext2/ext3', 'ef53'];
  const inodes = inodesIn({ sizeBytes, usedBytes });
  const free = () => Math.floor((sizeBytes - usedBytes) / BLOCK_BYTES);
  return {
    n: () => path, i: () => 0, l: () => 255, T: () => name, t: () => magic,
    s: () => BLOCK_BYTES, S: () => BLOCK_BYTES, b: () => Math.floor(sizeBytes / BLOCK_BYTES), f: free, a: free,
    c: () => inodes.all, d: () => inodes.all - inodes.used,
  }; // biome-ignore format: a table reads best as running text
}

/** Fills in directives such as `%s` and `%-10n`. @param directive  what follows the flags, the width and the precision */
export function fill(format: string, factOf: (directive: string) => string | number, directive = /./): string {
  const pattern = steadyRegex(`%([-#0]*)(\\d{0,4})(?:\\.(\\d+))?(${directive.source})`, 'g');
  return format.replace(pattern, (_all, flags: string, width: string, precision: string | undefined, name: string) => {
    if (name === '%') return name;
    const value = factOf(name);
    const whole = flags.includes('#') ? `0${value}` : String(value);
    const text = precision === undefined || typeof value === 'number' ? whole : whole.slice(0, Number(precision));
    if (flags.includes('-')) return text.padEnd(Number(width));
    return text.padStart(Number(width), flags.includes('0') && /^\d+$/.test(text) ? '0' : ' ');
  });
}
