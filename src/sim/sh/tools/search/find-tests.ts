/** The tests of `find`, and the formats of `-printf` and `-ls`. */

import { baseName } from '../../../lib/paths.ts';
import { formatDate } from '../../../lib/time/strftime.ts';
import { matches } from '../../expansion/pattern.ts';
import { absolute, allows, type FileInfo, fileSize, isSameFile, linksOf, listNames, stat } from '../../files.ts';
import type { ShellRun } from '../../task.ts';
import { hasCoreutils } from '../coreutils.ts';
import { type Directives, fileDirectives, fill, noteOneTimestamp } from '../files/file-status.ts';
import { modeText } from '../files/listing.ts';
import { changedMode } from '../files/permissions.ts';
import { allocatedBytes } from '../files/sizes.ts';
import { directoryOf } from '../operands.ts';
import { nameOf } from '../system/accounts.ts';
import { unescaped } from '../text/escapes.ts';
import type { FindTest } from './find-expression.ts';
import { regexOf } from './regex.ts';

export interface FoundFile {
  readonly run: ShellRun;
  readonly path: string;
  readonly depth: number;
  readonly info: FileInfo;
}

const TYPE_LETTERS = { file: 'f', directory: 'd', link: 'l', device: 'c', fifo: 'p' };
const SIZE_UNITS: Readonly<Record<string, number>> = { c: 1, w: 2, k: 1_024, M: 2 ** 20, G: 2 ** 30 };
const [MINUTE_MS, DAY_MS] = [60_000, 86_400_000];

export function holds(
  { run, path, info }: FoundFile,
  { name, value, isExtended = false }: Extract<FindTest, { k: 'test' }>,
): boolean {
  const wanted = Math.abs(Number.parseFloat(value));
  const compared = (number: number) =>
    value[0] === '+' ? number > wanted : value[0] === '-' ? number < wanted : number === wanted;
  if (/^-[ac](time|min|newer)$/.test(name)) noteOneTimestamp(run);
  const ageMs = run.io.wallMs() - info.modifiedMs;
  switch (
    name
      .replace(/^-[ac](time|min)/, '-m$1')
      .replace(/^-[ac]newer/, '-newer')
      .replace('wholename', 'path')
  ) {
    case '-name':
      return matches(baseName(path), value);
    case '-iname':
      return matches(baseName(path).toLowerCase(), value.toLowerCase());
    case '-path':
      return matches(path, value);
    case '-ipath':
      return matches(path.toLowerCase(), value.toLowerCase());
    case '-lname':
      return info.kind === 'link' && matches(info.target, value);
    case '-regex':
    case '-iregex':
      return regexOf(`^${value}$`, isExtended, name === '-iregex' ? 'i' : '').test(path);
    case '-type':
      return value.includes(TYPE_LETTERS[info.kind]);
    case '-xtype':
      return value.includes(TYPE_LETTERS[(stat(run, path) ?? info).kind]);
    case '-perm':
      return hasPermissions(info, value);
    case '-mtime':
      return compared(Math.floor(ageMs / DAY_MS));
    case '-mmin':
      // GNU compares the exact age, and rounds minutes up.
      if (!hasCoreutils(run)) return compared(Math.floor(ageMs / MINUTE_MS));
      return compared(/^[-+]/.test(value) ? ageMs / MINUTE_MS : Math.floor(ageMs / MINUTE_MS) + 1);
    case '-newer': {
      const tickMs = hasCoreutils(run) ? 1 : 1_000;
      return Math.floor(info.modifiedMs / tickMs) > Math.floor((stat(run, value)?.modifiedMs ?? 0) / tickMs);
    }
    case '-newermt':
      return info.modifiedMs > Number(value);
    case '-user':
    case '-uid':
      return compared(info.uid);
    case '-group':
    case '-gid':
      return compared(info.gid);
    case '-nouser':
      return nameOf(run, info.uid, '/etc/passwd') === undefined;
    case '-nogroup':
      return nameOf(run, info.gid, '/etc/group') === undefined;
    case '-size':
      return compared(Math.ceil(fileSize(info) / (SIZE_UNITS[value.slice(-1)] ?? 512)));
    case '-links':
      return compared(linksOf(run, path, info));
    case '-inum':
      return compared(run.io.inodeOf(absolute(run, path)));
    case '-samefile':
      return info.kind !== 'link' && isSameFile(run, path, value);
    case '-empty':
      return info.kind === 'directory'
        ? listNames(run, path).length === 0
        : info.kind === 'file' && fileSize(info) === 0;
    case '-executable':
      return ((stat(run, path)?.mode ?? 0) & 0o111) > 0 && allows(run, info, 1);
    case '-readable':
      return allows(run, info, 4);
    case '-writable':
      return allows(run, info, 2);
    default:
      return name !== '-false';
  }
}

function hasPermissions({ mode }: FileInfo, value: string): boolean {
  const bits = changedMode(0, value.replace(/^[-+/]/, ''), false, 0) ?? 0;
  if (value.startsWith('-')) return (mode & bits) === bits;
  return /^[+/]/.test(value) ? bits === 0 || (mode & bits) > 0 : mode === bits;
}

/** The format of `-ls`. */
export const LONG_FORMAT = '%9i %6k %M %3n %-8u %-8g %8s %Tb %Te %TR %p';

export function printed(found: FoundFile, format: string): string {
  const facts = directivesOf(found);
  const { modifiedMs } = found.info;
  const fraction = `.${formatDate(modifiedMs, '%N')}0`;
  const time = (letter: string) =>
    formatDate(modifiedMs, { '@': '%s', '+': '%F+%T' }[letter] ?? `%${letter}`) +
    ('@+STX'.includes(letter) ? fraction : '');
  const usualTime = () => formatDate(modifiedMs, `%a %b %e %T${fraction} %Y`);
  const factOf = (name: string) =>
    name.length > 1 ? time(name.slice(1)) : 'act'.includes(name) ? usualTime() : (facts[name]?.() ?? `%${name}`);
  return fill(unescaped(format), factOf, /[ABCT].|./);
}

function directivesOf({ run, path, depth, info }: FoundFile): Directives {
  const ofStat = fileDirectives(run, path, info);
  const same = (letter: string) => () => ofStat[letter]?.() ?? '';
  const below = depth === 0 ? '' : path.split('/').slice(-depth).join('/');
  return {
    p: () => path, f: () => baseName(path), h: () => (path.lastIndexOf('/') === 0 ? '' : directoryOf(path)), P: () => below,
    H: () => (depth === 0 ? path : path.slice(0, -below.length - 1) || '/'), d: () => depth, l: () => info.target,
    y: () => TYPE_LETTERS[info.kind], Y: () => (stat(run, path) === undefined ? 'N' : TYPE_LETTERS[(stat(run, path) ?? info).kind]),
    m: same('a'), M: () => modeText(info), s: same('s'), b: same('b'), k: () => allocatedBytes(info) / 1_024, n: same('h'), i: same('i'), D: same('d'),
    u: () => nameOf(run, info.uid, '/etc/passwd') ?? info.uid, U: same('u'), g: () => nameOf(run, info.gid, '/etc/group') ?? info.gid, G: same('g'),
  }; // biome-ignore format: a table reads best as running text
}
