/** Tools for files and directories: cp, mv, rm, mkdir, ln, chmod, stat, touch, du, df, dd and others. */

import { byteLength, sliceBytes } from '../../api/bytes.ts';
import { baseName, parentOf } from '../../kernel/paths.ts';
import {
  absolute,
  changeNode,
  changeTime,
  listNames,
  makeDirectory,
  makeFifo,
  makeHardLink,
  makeLink,
  readText,
  realPath,
  remove,
  removeAll,
  stat,
} from '../shell/files.ts';
import { MOST_KEPT, write, writeText } from '../shell/streams.ts';
import type { Run } from '../shell/task.ts';
import type { Simple, Tool } from '../shell/tool.ts';
import { tar } from './archives.ts';
import { dd } from './copy-blocks.ts';
import { cp, mv, placeOf } from './copy-files.ts';
import { countOf } from './counts.ts';
import { readDate } from './dates.ts';
import { df, du } from './disk-usage.ts';
import { statTool } from './file-status.ts';
import { fail, readOptions, usage } from './options.ts';
import { changedMode, chmod, chown } from './permissions.ts';

const rm: Simple = (run, args) => {
  const options = readOptions(run, 'rm', args, { letters: 'firRv', long: { recursive: 'r', force: 'f' } });
  if (typeof options === 'number') return options;
  const isDeep = options.has('r') || options.has('R');
  if (options.rest.length === 0 && !options.has('f')) return usage(run, 'rm');
  let status = 0;
  for (const path of options.rest) {
    const info = stat(run, path, false);
    if (info === undefined) {
      if (!options.has('f')) status = fail(run, `rm: can't remove '${path}': No such file or directory`);
    } else if (/^\.{1,2}$/.test(baseName(path))) status = fail(run, `rm: can't remove '${baseName(path)}'`);
    else if (info.kind === 'directory' && !isDeep) status = fail(run, `rm: '${path}' is a directory`);
    else {
      const problem = isMounted(run, path) ? (emptied(run, path) ?? 'Resource busy') : removeAll(run, path);
      if (problem !== undefined) status = fail(run, `rm: can't remove '${path}': ${problem}`);
    }
  }
  return status;
};

function isMounted({ io, task }: Run, path: string): boolean {
  const full = absolute({ task }, path);
  return (io.readFile('/proc/mounts') ?? '').split('\n').some((row) => row.split(' ')[1] === full);
}

function emptied(run: Run, path: string): string | undefined {
  for (const name of listNames(run, path)) {
    const problem = removeAll(run, `${path}/${name}`);
    if (problem !== undefined) return problem;
  }
  return undefined;
}

const rmdir: Simple = (run, args) => {
  const options = readOptions(run, 'rmdir', args, { letters: 'p' });
  if (typeof options === 'number') return options;
  let status = 0;
  for (const path of options.rest) {
    for (let at = path; at !== '' && at !== '/'; at = at.includes('/') ? parentOf(at) : '') {
      const kind = stat(run, at, false)?.kind;
      const problem = kind !== undefined && kind !== 'directory' ? 'Not a directory' : remove(run, at);
      if (problem !== undefined) status = fail(run, `rmdir: '${at}': ${problem}`);
      if (problem !== undefined || !options.has('p')) break;
    }
  }
  return status;
};

const mkdir: Simple = (run, args) => {
  const options = readOptions(run, 'mkdir', args, { letters: 'pm:v', long: { parents: 'p', mode: 'm' } });
  if (typeof options === 'number') return options;
  if (options.rest.length === 0) return usage(run, 'mkdir');
  const given = options.get('m');
  const mode = given === undefined ? undefined : changedMode(0, given, true);
  let status = 0;
  for (const path of options.rest) {
    if (options.has('p')) {
      const parts = path.split('/');
      for (let count = 1; count < parts.length; count++) {
        const above = parts.slice(0, count).join('/');
        if (above !== '' && stat(run, above) === undefined) makeDirectory(run, above);
      }
      if (stat(run, path)?.kind === 'directory') continue;
    }
    const problem = makeDirectory(run, path.replace(/(.)\/+$/, '$1'), mode);
    if (problem !== undefined) status = fail(run, `mkdir: can't create directory '${path}': ${problem}`);
  }
  return status;
};

const touch: Simple = (run, args) => {
  const options = readOptions(run, 'touch', args, { letters: 'camd:t:r:h', long: { 'no-create': 'c', date: 'd' } });
  if (typeof options === 'number') return options;
  const like = options.get('r');
  const date = options.get('d') ?? options.get('t');
  const time = givenTime(run, date, like);
  if (time === 'wrong')
    return fail(
      run,
      like === undefined ? `touch: invalid date '${date}'` : `touch: ${like}: No such file or directory`,
    );
  if (options.rest.length === 0) return usage(run, 'touch');
  let status = 0;
  for (const path of options.rest) {
    if (stat(run, path) === undefined && options.has('c')) continue;
    const isNew = stat(run, path) === undefined;
    const problem =
      (isNew ? writeText(run, path, '') : undefined) ??
      (isNew && time === undefined ? undefined : changeTime(run, path, time ?? run.io.wallMs()));
    if (problem !== undefined) status = fail(run, `touch: ${path}: ${problem}`);
  }
  return status;
};

function givenTime(run: Run, date: string | undefined, like: string | undefined): number | undefined | 'wrong' {
  if (like !== undefined) return stat(run, like)?.modifiedMs ?? 'wrong';
  return date === undefined ? undefined : (readDate(date, run.io.wallMs()) ?? 'wrong');
}

const ln: Simple = (run, args) => {
  const options = readOptions(run, 'ln', args, { letters: 'sfnbSvT' });
  if (typeof options === 'number') return options;
  const [source = '', given = baseName(source)] = options.rest;
  if (options.rest.length === 0) return usage(run, 'ln');
  const isInside = stat(run, given, !options.has('n'))?.kind === 'directory' && !options.has('T');
  const place = isInside ? `${given.replace(/\/$/, '')}/${baseName(source)}` : given;
  if (options.has('f') && stat(run, place, false) !== undefined) remove(run, place);
  const problem = options.has('s') ? makeLink(run, source, place) : makeHardLink(run, source, place);
  if (problem === undefined) return 0;
  const about = !options.has('s') && stat(run, source, false) === undefined ? source : place;
  return fail(run, `ln: ${about}: ${problem}`);
};

const mkfifo: Simple = (run, args) => {
  const options = readOptions(run, 'mkfifo', args, { letters: 'm:' });
  if (typeof options === 'number') return options;
  if (options.rest.length === 0) return usage(run, 'mkfifo');
  const given = options.get('m');
  let status = 0;
  for (const path of options.rest) {
    const problem = makeFifo(run, path, given === undefined ? undefined : changedMode(0o666, given, false));
    if (problem !== undefined) status = fail(run, `mkfifo: ${path}: ${problem}`);
  }
  return status;
};

const readlink: Simple = (run, args) => {
  const options = readOptions(run, 'readlink', args, { letters: 'fnv' });
  if (typeof options === 'number') return options;
  if (options.rest.length !== 1) return usage(run, 'readlink');
  let status = 0;
  for (const path of options.rest) {
    const info = stat(run, path, false);
    const target = options.has('f') ? realPath(run, path) : info?.kind === 'link' ? info.target : undefined;
    if (target === undefined) status = 1;
    else write(run, `${target}${options.has('n') ? '' : '\n'}`);
  }
  return status;
};

const mktemp: Simple = (run, args) => {
  const options = readOptions(run, 'mktemp', args, { letters: 'dqtup:' });
  if (typeof options === 'number') return options;
  const [template = 'tmp.XXXXXX'] = options.rest;
  const directory =
    options.rest.length === 0 || options.has('t') || options.has('p')
      ? `${options.get('p') ?? run.task.vars.get('TMPDIR') ?? '/tmp'}/`
      : '';
  if (!/X{6}$/.test(template)) return fail(run, `mktemp: ${template}: Invalid argument`);
  const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
  const path =
    directory +
    template.replace(/X+$/, (all) =>
      Array.from(all, () => letters[Math.floor(run.io.random() * letters.length)]).join(''),
    );
  const problem = options.has('u')
    ? undefined
    : options.has('d')
      ? makeDirectory(run, path, 0o700)
      : writeText(run, path, '');
  if (problem !== undefined) return fail(run, `mktemp: ${path}: ${problem}`);
  write(run, `${path}\n`);
  return 0;
};

const truncate: Simple = (run, args) => {
  const options = readOptions(run, 'truncate', args, { letters: 'cs:' });
  if (typeof options === 'number') return options;
  const size = countOf(run, 'truncate', options.get('s') ?? '0');
  if (size === undefined) return 1;
  for (const path of options.rest) {
    const kept = sliceBytes(readText(run, path) ?? '', 0, size);
    const zeros = '\0'.repeat(Math.max(0, Math.min(size, MOST_KEPT) - byteLength(kept)));
    const problem = writeText(run, path, kept + zeros, size);
    if (problem !== undefined) return fail(run, `truncate: ${path}: ${problem}`);
  }
  return 0;
};

const basename: Simple = (run, [path, suffix = '']) => {
  if (path === undefined) return usage(run, 'basename');
  const name = baseName(path);
  write(run, `${name !== suffix && suffix !== '' && name.endsWith(suffix) ? name.slice(0, -suffix.length) : name}\n`);
  return 0;
};

const dirname: Simple = (run, [path]) => {
  if (path === undefined) return usage(run, 'dirname');
  const trimmed = path.replace(/(.)\/+$/, '$1');
  write(run, `${trimmed.includes('/') ? parentOf(trimmed) : '.'}\n`);
  return 0;
};

export const FILE_TOOLS: Readonly<Record<string, Tool>> = {
  basename: { start: basename },
  chgrp: { start: chown },
  chmod: { start: chmod },
  chown: { start: chown },
  cp: { start: cp },
  dd: dd as Tool,
  df: { start: df },
  dirname: { start: dirname },
  du: { start: du },
  fallocate: {
    start(run, args, name) {
      const options = readOptions(run, name, args, { letters: 'l:o:' });
      if (typeof options === 'number') return options;
      return truncate(run, ['-s', options.get('l') ?? '0', ...options.rest], name);
    },
  },
  install: {
    start(run, args, name) {
      const options = readOptions(run, name, args, { letters: 'dDm:o:g:cs' });
      if (typeof options === 'number') return options;
      if (options.has('d')) return mkdir(run, ['-p', ...options.rest], name);
      const status = cp(run, options.rest, name);
      const target = placeOf(run, options.rest.at(-1) ?? '', options.rest[0] ?? '');
      if (status === 0) changeNode(run, target, { mode: changedMode(0, options.get('m') ?? '755', false) ?? 0o755 });
      return status;
    },
  },
  link: { start: (run, args) => ln(run, args, 'ln') },
  ln: { start: ln },
  mkdir: { start: mkdir },
  mkfifo: { start: mkfifo },
  mktemp: { start: mktemp },
  mv: { start: mv },
  readlink: { start: readlink },
  realpath: {
    start(run, args) {
      let status = 0;
      for (const path of args) {
        const real = stat(run, parentOf(absolute(run, path))) === undefined ? undefined : realPath(run, path);
        if (real === undefined) status = fail(run, `realpath: ${path}: No such file or directory`);
        else write(run, `${real}\n`);
      }
      return status;
    },
  },
  rm: { start: rm },
  rmdir: { start: rmdir },
  stat: { start: statTool },
  sync: { start: () => 0 },
  tar: tar as Tool,
  touch: { start: touch },
  truncate: { start: truncate },
  unlink: { start: (run, args, name) => rm(run, args, name) },
};
