/** `ls` */
import { baseName, parentOf } from '../../kernel/paths.ts';
import { absolute, allows, type FileInfo, fileSize, linksOf, listNames, readText, stat } from '../shell/files.ts';
import { hasTerminal, write } from '../shell/streams.ts';
import type { Run } from '../shell/task.ts';
import type { Simple } from '../shell/tool.ts';
import { formatDate } from './dates.ts';
import { inColumns, type ShownName } from './name-columns.ts';
import { fail, readOptions } from './options.ts';

/** Mode as text, such as `drwxr-xr-x`. */
export function modeText({ kind, mode }: Pick<FileInfo, 'kind' | 'mode'>): string {
  const letters = [...'rwxrwxrwx'].map((letter, index) => ((mode >> (8 - index)) & 1 ? letter : '-'));
  const special = (bit: number, at: number, set: string) => {
    if ((mode & bit) > 0) letters[at] = letters[at] === 'x' ? set : set.toUpperCase();
  };
  special(0o4000, 2, 's');
  special(0o2000, 5, 's');
  special(0o1000, 8, 't');
  return { file: '-', directory: 'd', link: 'l', device: 'c', fifo: 'p' }[kind] + letters.join('');
}

export function nameOf(run: Run, id: number, file: '/etc/passwd' | '/etc/group'): string | undefined {
  if (id === 0) return 'root';
  const row = (readText(run, file) ?? '').split('\n').find((line) => line.split(':')[2] === String(id));
  return row?.split(':')[0];
}

interface Entry {
  readonly name: string;
  readonly path: string;
  readonly info: FileInfo;
}

const SIX_MONTHS_MS = 182 * 86_400_000;

export const ls: Simple = (run, args) => {
  const options = readOptions(run, 'ls', args, {
    letters: '1AaCxdLHRFplinshrSXvctuo',
    long: { all: 'a', color: 'o', 'almost-all': 'A', recursive: 'R', 'group-directories-first': 'o' },
    others: 'wTZ',
  });
  if (typeof options === 'number') return options;
  const given = options.rest.length === 0 ? ['.'] : options.rest;
  const files: Entry[] = [];
  const directories: Entry[] = [];
  let status = 0;
  for (const path of given) {
    const info = stat(run, path, options.has('L') || (!options.has('l') && !options.has('d')));
    if (info === undefined) status = fail(run, `ls: ${path}: No such file or directory`);
    else {
      const target = info.kind === 'link' && !options.has('d') && path.endsWith('/') ? stat(run, path) : info;
      (target?.kind === 'directory' && !options.has('d') ? directories : files).push({ name: path, path, info });
    }
  }
  const order = (entries: Entry[]) => {
    entries.sort((a, b) => {
      if (options.has('S')) return fileSize(b.info) - fileSize(a.info) || (a.name < b.name ? -1 : 1);
      if (options.has('t')) return b.info.modifiedMs - a.info.modifiedMs || (a.name < b.name ? -1 : 1);
      return a.name < b.name ? -1 : 1;
    });
    return options.has('r') ? entries.reverse() : entries;
  };
  const isShown = hasTerminal(run, 1);
  const isLong = ['l', 'n', 's', 'i'].some((letter) => options.has(letter));
  const print = (entries: readonly Entry[]) => {
    if ((isShown || options.has('C')) && !isLong && !options.has('1')) {
      const columns = run.io.terminal(run.me)?.columns || 80;
      write(
        run,
        inColumns(
          entries.map((entry) => shownName(entry, isShown)),
          columns,
        ),
      );
      return;
    }
    for (const { name, path, info } of entries) {
      const mark =
        info.kind === 'directory' && (options.has('F') || options.has('p'))
          ? '/'
          : options.has('F') && info.kind === 'link'
            ? '@'
            : options.has('F') && info.kind === 'fifo'
              ? '|'
              : options.has('F') && info.kind === 'file' && (info.mode & 0o111) > 0
                ? '*'
                : '';
      const inode = options.has('i') ? `${String(run.io.inodeOf(absolute(run, path))).padStart(7)} ` : '';
      write(
        run,
        `${inode}${options.has('l') || options.has('n') ? `${longLine(run, path, info, options.has('n'), options.has('h'))} ` : ''}${name}${mark}${info.kind === 'link' && options.has('l') ? ` -> ${info.target}` : ''}\n`,
      );
    }
  };
  print(order(files));
  let isFirst = files.length === 0;
  const list = (directory: Entry, isNamed: boolean) => {
    if (!allows(run, directory.info, 4)) {
      status = fail(run, `ls: can't open '${directory.name}': Permission denied`);
      return;
    }
    if (isNamed) write(run, `${isFirst ? '' : '\n'}${directory.name}:\n`);
    isFirst = false;
    const base = directory.path === '/' ? '' : directory.path.replace(/\/+$/, '');
    const hidden = options.has('a') || options.has('A');
    const entries = listNames(run, directory.path)
      .filter((name) => hidden || !name.startsWith('.'))
      .flatMap((name): Entry[] => {
        const info = stat(run, `${base}/${name}`, options.has('L'));
        return info === undefined ? [] : [{ name, path: `${base}/${name}`, info }];
      });
    if (options.has('a')) {
      const { path, info } = directory;
      const above = parentOf(base || '/');
      entries.push({ name: '.', path, info }, { name: '..', path: above, info: stat(run, above) ?? info });
    }
    order(entries);
    if (options.has('l') || options.has('n') || options.has('s')) {
      const blocks = entries.reduce(
        (sum, { info }) => sum + (info.kind === 'link' ? 0 : Math.ceil(fileSize(info) / 4_096) * 4),
        0,
      );
      write(run, `total ${options.has('h') ? `${blocks}.0K` : blocks}\n`);
    }
    print(entries);
    if (options.has('R'))
      for (const entry of entries)
        if (entry.info.kind === 'directory' && !/^\.\.?$/.test(entry.name))
          list({ ...entry, name: `${directory.name.replace(/\/$/, '')}/${baseName(entry.path)}` }, true);
  };
  for (const directory of order(directories)) list(directory, given.length > 1 || options.has('R'));
  return status;
};

/** @source busybox:coreutils/ls.c fgcolor, bold */
function shownName({ name, info: { kind, mode } }: Entry, isColoured: boolean): ShownName {
  const colour =
    kind === 'directory'
      ? '1;34'
      : kind === 'link'
        ? '1;36'
        : kind === 'device'
          ? '1;33'
          : (mode & 0o111) > 0
            ? '1;32'
            : '0;0';
  return { text: isColoured ? `\x1b[${colour}m${name}\x1b[m` : name, width: name.length };
}

function longLine(run: Run, path: string, info: FileInfo, asNumbers: boolean, isHuman: boolean): string {
  const owner = (asNumbers ? undefined : nameOf(run, info.uid, '/etc/passwd')) ?? String(info.uid);
  const group = (asNumbers ? undefined : nameOf(run, info.gid, '/etc/group')) ?? String(info.gid);
  const age = run.io.wallMs() - info.modifiedMs;
  const time = formatDate(info.modifiedMs, age > SIX_MONTHS_MS || age < 0 ? '%b %e  %Y' : '%b %e %H:%M');
  const size = info.kind === 'device' ? '1,   3' : isHuman ? human(fileSize(info)) : String(fileSize(info));
  return `${modeText(info)} ${String(linksOf(run, path, info)).padStart(4)} ${owner.padEnd(8)} ${group.padEnd(8)} ${size.padStart(9)} ${time}`;
}

function human(bytes: number): string {
  if (bytes < 1_024) return String(bytes);
  const unit = Math.min(4, Math.floor(Math.log2(bytes) / 10));
  return `${(bytes / 1_024 ** unit).toFixed(1)}${' KMGT'[unit]}`;
}

/** What `-F` adds to a name. */
export function typeMark({ kind, mode }: FileInfo): string {
  return { directory: '/', link: '@', fifo: '|', device: '', file: (mode & 0o111) > 0 ? '*' : '' }[kind];
}
