/** Tools that make files without content: `mkdir`, `mkfifo`, `mktemp`, `touch`, `truncate` and `fallocate`. */

import { byteLength, sliceBytes } from '../../../lib/bytes.ts';
import { changeLink, changeNode, changeTime, fileSize, makeDirectory, makeFifo, readText, stat } from '../../files.ts';
import { write, writeText } from '../../streams.ts';
import type { ShellRun } from '../../task.ts';
import type { SimpleTool } from '../../tool.ts';
import { hasCoreutils } from '../coreutils.ts';
import { forEach, inside, whyMissing } from '../operands.ts';
import { inDialect, readOptions, type ToolOptions, usage } from '../options.ts';
import { readDate } from '../time/parse-date.ts';
import { readGnuDate } from '../time/parse-gnu-date.ts';
import { localeQuoted, NO_FILE, report } from './file-messages.ts';
import { changedMode } from './permissions.ts';
import { MAX_STORED_ZEROS, readSize } from './sizes.ts';

/** Makes a directory and those above it, as far as they are missing. @returns the one that could not be made */
export function makeParents(
  run: ShellRun,
  whole: string,
  made?: (path: string) => unknown,
): { path: string; why: string } | undefined {
  const parts = whole.split('/');
  for (let count = 1; count <= parts.length; count++) {
    const path = parts.slice(0, count).join('/');
    const kind = path === '' ? 'directory' : stat(run, path)?.kind;
    if (kind === 'directory') continue;
    const why = kind !== undefined ? 'Not a directory' : makeDirectory(run, path);
    if (why !== undefined) return { path, why };
    made?.(path);
  }
  return undefined;
}

export const mkdir: SimpleTool = (run, args) => {
  const options = readOptions(run, 'mkdir', args, { letters: 'pm:v', long: { parents: 'p', mode: 'm', verbose: 'v' } });
  if (typeof options === 'number') return options;
  if (options.rest.length === 0) return usage(run, 'mkdir');
  const given = options.get('m');
  const mode = given === undefined ? undefined : changedMode(0o777, given, true, run.task.umask);
  if (given !== undefined && mode === undefined)
    return report(run, 'mkdir', `invalid mode ${localeQuoted(run, given)}`);
  const made = (path: string) =>
    options.has('v') &&
    write(run, hasCoreutils(run) ? `mkdir: created directory '${path}'\n` : `created directory: '${path}'\n`);
  const refuse = (path: string, why: string) =>
    report(
      run,
      'mkdir',
      `cannot create directory ${localeQuoted(run, path)}: ${why}`,
      `can't create directory '${path}': ${why}`,
    );
  return forEach(options.rest, (path) => {
    const failed = options.has('p')
      ? makeParents(run, path.replace(/\/+$/, '').split('/').slice(0, -1).join('/'), made)
      : undefined;
    if (failed !== undefined) return refuse(hasCoreutils(run) ? failed.path : path, failed.why);
    if (options.has('p') && stat(run, path)?.kind === 'directory') return 0;
    const why = path === '' ? NO_FILE : makeDirectory(run, path, mode);
    if (why !== undefined) return refuse(path, why);
    made(path);
    return 0;
  });
};

export const mkfifo: SimpleTool = (run, args) => {
  const options = readOptions(run, 'mkfifo', args, inDialect(run, { letters: 'm:' }, { long: { mode: 'm' } }));
  if (typeof options === 'number') return options;
  if (options.rest.length === 0) return usage(run, 'mkfifo');
  const given = options.get('m');
  return forEach(options.rest, (path) => {
    const why = makeFifo(run, path, given === undefined ? undefined : changedMode(0o666, given, false));
    return why === undefined ? 0 : report(run, 'mkfifo', `cannot create fifo '${path}': ${why}`, `${path}: ${why}`);
  });
};

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const MAX_ATTEMPTS = 100;

export const mktemp: SimpleTool = (run, args) => {
  const long = { directory: 'd', 'dry-run': 'u', quiet: 'q', suffix: '=', tmpdir: '?' };
  const options = readOptions(run, 'mktemp', args, inDialect(run, { letters: 'dqtup:' }, { long }));
  if (typeof options === 'number') return options;
  const isGnu = hasCoreutils(run);
  if (options.rest.length > 1) return usage(run, 'mktemp', isGnu ? 'too many templates' : '');
  const [name = isGnu ? 'tmp.XXXXXXXXXX' : 'tmp.XXXXXX'] = options.rest;
  const usesTempDirectory = options.rest.length === 0 || ['t', 'p', 'tmpdir'].some(options.has);
  const directory = options.get('p') || options.get('tmpdir') || run.task.vars.get('TMPDIR') || '/tmp';
  const template = usesTempDirectory ? inside(directory, name) : name;
  const end = template.lastIndexOf('X') + 1;
  if (isGnu ? !/XXX[^X/]*$/.test(name) : !name.endsWith('XXXXXX'))
    return report(run, 'mktemp', `too few X's in template ${localeQuoted(run, name)}`, `${name}: Invalid argument`);
  let start = end;
  while (template[start - 1] === 'X') start--;
  const suffix = options.get('suffix') ?? '';
  const letter = () => LETTERS[Math.floor(run.io.random() * LETTERS.length)];
  const draw = () =>
    template.slice(0, start) + Array.from({ length: end - start }, letter).join('') + template.slice(end) + suffix;
  let path = draw();
  for (let attempt = 1; attempt < MAX_ATTEMPTS && stat(run, path, false) !== undefined; attempt++) path = draw();
  const why = options.has('u')
    ? undefined
    : options.has('d')
      ? makeDirectory(run, path, 0o700)
      : makePrivateFile(run, path);
  if (why === undefined) write(run, `${path}\n`);
  else if (!options.has('q')) {
    const what = options.has('d') ? 'directory' : 'file';
    report(
      run,
      'mktemp',
      `failed to create ${what} via template ${localeQuoted(run, template + suffix)}: ${why}`,
      `${path}: ${why}`,
    );
  }
  return why === undefined ? 0 : 1;
};

function makePrivateFile(run: ShellRun, path: string): string | undefined {
  const why = writeText(run, path, '');
  if (why === undefined) changeNode(run, path, { mode: 0o600 });
  return why;
}

/** Files have no access time, so `-a` alone only creates them. */
export const touch: SimpleTool = (run, args) => {
  const common = { letters: 'camd:t:r:h', long: { 'no-create': 'c', date: 'd' } };
  const options = readOptions(
    run,
    'touch',
    args,
    inDialect(run, common, { letters: 'f', long: { reference: 'r', 'no-dereference': 'h' } }),
  );
  if (typeof options === 'number') return options;
  const ms = givenTime(run, options);
  if (ms === undefined) return 1;
  if (options.rest.length === 0) return usage(run, 'touch', hasCoreutils(run) ? 'missing file operand' : '');
  const setsTime = options.has('m') || !options.has('a');
  return forEach(options.rest, (path) => {
    const info = stat(run, path, !options.has('h'));
    if (info === undefined ? options.has('c') : info.kind === 'device') return 0;
    const setTime = () =>
      info?.kind === 'link' ? changeLink(run, path, { modifiedMs: ms }) : changeTime(run, path, ms);
    const why =
      (info === undefined ? (path === '' ? NO_FILE : writeText(run, path, '')) : undefined) ??
      (setsTime && stat(run, path, !options.has('h'))?.modifiedMs !== ms ? setTime() : undefined);
    return why === undefined ? 0 : report(run, 'touch', `cannot touch '${path}': ${why}`, `${path}: ${why}`);
  });
};

/** `-d` is relative to the time of the file that `-r` names. @returns undefined after an error message */
function givenTime(run: ShellRun, options: ToolOptions): number | undefined {
  const [like, date, stamp] = [options.get('r'), options.get('d'), options.get('t')];
  const baseMs = like === undefined ? run.io.wallMs() : stat(run, like)?.modifiedMs;
  if (baseMs === undefined) {
    report(run, 'touch', `failed to get attributes of '${like}': ${NO_FILE}`, `${like}: ${NO_FILE}`);
    return undefined;
  }
  const text = stamp ?? date;
  if (text === undefined) return baseMs;
  const ms = stamp === undefined && hasCoreutils(run) ? readGnuDate(text, baseMs) : readDate(text, baseMs);
  if (ms === undefined)
    report(run, 'touch', `invalid date format ${localeQuoted(run, text)}`, `invalid date '${text}'`);
  return ms;
}

/** Cuts a file off, or extends it by zeros. */
export function resize(run: ShellRun, path: string, size: number): string | undefined {
  const kept = sliceBytes(stat(run, path)?.kind === 'file' ? (readText(run, path) ?? '') : '', 0, size);
  const zeros = size - byteLength(kept);
  return zeros > MAX_STORED_ZEROS ? writeText(run, path, kept, size) : writeText(run, path, kept + '\0'.repeat(zeros));
}

function sizeAt(run: ShellRun, path: string): number | undefined {
  const info = stat(run, path);
  return info && fileSize(info);
}

const RESIZINGS: Readonly<Record<string, (size: number, by: number) => number>> = {
  '+': (size, by) => size + by,
  '-': (size, by) => Math.max(0, size - by),
  '<': Math.min,
  '>': Math.max,
};

export const truncate: SimpleTool = (run, args) => {
  const gnu = { letters: 'r:', long: { size: 's', 'no-create': 'c', reference: 'r' } };
  const options = readOptions(run, 'truncate', args, inDialect(run, { letters: 'cs:' }, gnu));
  if (typeof options === 'number') return options;
  const wrong = (problem: string) => usage(run, 'truncate', hasCoreutils(run) ? problem : '');
  const like = options.get('r');
  if (!options.has('s') && like === undefined)
    return wrong(`you must specify either ${localeQuoted(run, '--size')} or ${localeQuoted(run, '--reference')}`);
  const text = options.get('s') ?? '+0';
  const change = RESIZINGS[text.charAt(0)];
  const by = readSize(change === undefined ? text : text.slice(1));
  if (by === undefined)
    return report(run, 'truncate', `Invalid number: ${localeQuoted(run, text)}`, `invalid number '${text}'`);
  if (like !== undefined && sizeAt(run, like) === undefined)
    return report(run, 'truncate', `cannot stat '${like}': ${whyMissing(run, like)}`);
  if (options.rest.length === 0) return wrong('missing file operand');
  return forEach(options.rest, (path) => {
    if (options.has('c') && stat(run, path) === undefined) return 0;
    const why = resize(run, path, change?.(sizeAt(run, like ?? path) ?? 0, by) ?? by);
    return why === undefined
      ? 0
      : report(run, 'truncate', `cannot open '${path}' for writing: ${why}`, `${path}: ${why}`);
  });
};

export const fallocate: SimpleTool = (run, args) => {
  const options = readOptions(
    run,
    'fallocate',
    args,
    inDialect(run, { letters: 'l:o:' }, { long: { length: 'l', offset: 'o' } }),
  );
  if (typeof options === 'number') return options;
  const refuse = (problem: string) => report(run, 'fallocate', problem);
  const [path, extra] = options.rest;
  const [length, offset] = [readSize(options.get('l') ?? ''), readSize(options.get('o') ?? '0')];
  if (path === undefined) return refuse('no filename specified');
  if (extra !== undefined) return refuse('unexpected number of arguments');
  if (!options.has('l')) return refuse('no length argument specified');
  if (!length || offset === undefined) return refuse(`invalid ${length ? 'offset' : 'length'} value specified`);
  const why = resize(run, path, Math.max(sizeAt(run, path) ?? 0, offset + length));
  if (why === undefined) return 0;
  return refuse(why.startsWith('No space') ? `fallocate failed: ${why}` : `cannot open ${path}: ${why}`);
};
