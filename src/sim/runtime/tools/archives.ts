/** `tar` */

import { gzip } from 'pako';
import { bytesOf, pieceOf, textOf } from '../../api/bytes.ts';
import { gunzip } from '../../api/gunzip.ts';
import {
  ARCHIVE_END,
  type ArchiveReading,
  type Member,
  memberHeader,
  memberPadding,
  newReading,
  readArchivePiece,
} from '../../api/tar.ts';
import {
  absolute,
  changeNode,
  fileSize,
  listNames,
  makeDirectory,
  makeLink,
  readText,
  remove,
  stat,
} from '../shell/files.ts';
import { matches } from '../shell/pattern.ts';
import { isFull, read, write, writeText } from '../shell/streams.ts';
import type { Run, Wait } from '../shell/task.ts';
import { INPUT, type Tool, TURN } from '../shell/tool.ts';
import { formatDate } from './dates.ts';
import { modeText, nameOf } from './listing.ts';
import { fail, notSimulated, type Options, readOptions, usage } from './options.ts';

interface Packing {
  readonly k: 'packing';
  readonly files: readonly { readonly path: string; readonly name: string }[];
  at: number;
  /** `-` is standard output. */
  readonly archive: string;
  readonly isCompressed: boolean;
  readonly isVerbose: boolean;
  /** Output that is ready to be written. */
  text: string;
  isWhole: boolean;
  status: number;
}

interface Unpacking {
  readonly k: 'unpacking';
  readonly mode: 'x' | 't';
  readonly directory: string;
  readonly isVerbose: boolean;
  readonly toOutput: boolean;
  readonly keepsOwner: boolean;
  readonly stripped: number;
  readonly wanted: readonly string[];
  readonly excluded: readonly string[];
  readonly reading: ArchiveReading;
  /** A compressed archive is collected completely before it is unpacked. */
  compressed: string | undefined;
  hasBegun: boolean;
  /** Requested names that were in the archive. */
  readonly found: Set<string>;
  hasMembers: boolean;
  member: Member | undefined;
  content: string[];
  status: number;
}

const GZIP = textOf(Uint8Array.of(0x1f, 0x8b));

export const tar: Tool<Packing | Unpacking> = {
  start(run, given) {
    // Old style of options, without a dash.
    const [first = '', ...others] = given;
    const args = first.startsWith('-')
      ? given
      : [`-${first.replace('f', '')}${first.includes('f') ? 'f' : ''}`, ...others];
    const options = readOptions(run, 'tar', args, {
      letters: 'cxtf:C:zvOopmkhX:T:aS:P',
      long: {
        create: 'c', extract: 'x', list: 't', file: 'f', directory: 'C', gzip: 'z', verbose: 'v', 'to-stdout': 'O', exclude: 'X', 'strip-components': 'S',
        'no-same-owner': 'o', 'no-same-permissions': 'm', 'same-owner': 'p', 'numeric-owner': 'm', 'no-recursion': 'h',
      },
      others: 'jJZ',
    }); // biome-ignore format: a table reads best as running text
    if (typeof options === 'number') return options;
    const modes = ['c', 'x', 't'].filter((letter) => options.has(letter));
    if (modes.length !== 1) return usage(run, 'tar', modes.length === 0 ? '' : 'only one of -cxt may be given');
    if (options.has('T')) return notSimulated(run, 'tar -T');
    const directory = options.get('C') ?? '.';
    if (stat(run, directory)?.kind !== 'directory')
      return fail(run, `tar: can't change directory to '${directory}': No such file or directory`);
    return modes[0] === 'c' ? packing(run, options, directory) : unpacking(run, options, directory);
  },
  go: (run, state) => (state.k === 'packing' ? pack(run, state) : unpack(run, state)),
};

function packing(run: Run, options: Options, directory: string): Packing | number {
  const files: { path: string; name: string }[] = [];
  let status = 0;
  let hasWarned = false;
  if (options.rest.length === 0) return fail(run, 'tar: empty archive');
  const add = (path: string, name: string) => {
    if (options.all('X').some((pattern) => isLike(name, pattern))) return;
    const info = stat(run, path, options.has('h'));
    if (info === undefined) {
      status = fail(run, `tar: ${name}: No such file or directory`);
      return;
    }
    if (name.startsWith('/') && !hasWarned) write(run, "tar: removing leading '/' from member names\n", 2);
    hasWarned ||= name.startsWith('/');
    files.push({ path, name });
    if (info.kind === 'directory')
      for (const one of listNames(run, path)) add(`${path}/${one}`, `${name === '/' ? '' : name}/${one}`);
  };
  for (const name of options.rest)
    add(absolute(run, name.startsWith('/') ? name : `${directory}/${name}`), name.replace(/(.)\/+$/, '$1'));
  const archive = options.get('f') ?? '-';
  const isCompressed = options.has('z') || (options.has('a') && /\.t?gz$/.test(archive));
  return {
    k: 'packing',
    files,
    at: 0,
    archive,
    isCompressed,
    isVerbose: options.has('v'),
    text: '',
    isWhole: false,
    status,
  };
}

function pack(run: Run, state: Packing): number | Wait {
  const { archive, isCompressed, files } = state;
  const isGathered = isCompressed || archive !== '-';
  for (;;) {
    if (!isGathered || state.isWhole) {
      while (state.text !== '' && archive === '-') {
        const piece = pieceOf(state.text);
        write(run, piece);
        state.text = state.text.slice(piece.length);
        if (isFull(run, run.task.files[1])) return TURN;
      }
      if (state.isWhole) break;
    }
    const file = files[state.at++];
    state.text += file === undefined ? ARCHIVE_END : packed(run, state, file.path, file.name);
    if (file !== undefined) continue;
    state.isWhole = true;
    if (isCompressed) state.text = textOf(gzip(bytesOf(state.text)));
  }
  const problem = archive === '-' ? undefined : writeText(run, archive, state.text);
  if (problem !== undefined) return fail(run, `tar: can't open '${archive}': ${problem}`);
  return state.status === 0 ? 0 : fail(run, 'tar: error exit delayed from previous errors');
}

function packed(run: Run, { archive, isVerbose }: Packing, path: string, given: string): string {
  const info = stat(run, path, false);
  if (info === undefined) return '';
  const { kind, mode, uid, gid, modifiedMs, target, text } = info;
  const name = given.replace(/^\/+/, '') || '.';
  if (isVerbose) write(run, `${name}${kind === 'directory' ? '/' : ''}\n`, archive === '-' ? 2 : 1);
  const size = kind === 'file' ? fileSize(info) : 0;
  const about = { mode, uid, gid, size, modifiedMs, target };
  if (kind === 'directory') return memberHeader({ ...about, kind, name: `${name}/` });
  if (kind === 'link') return memberHeader({ ...about, kind, name });
  return `${memberHeader({ ...about, kind: 'file', name })}${text}${memberPadding(size)}`;
}

function unpacking(run: Run, options: Options, directory: string): Unpacking | number {
  const archive = options.get('f') ?? '-';
  const state: Unpacking = {
    k: 'unpacking',
    mode: options.has('t') ? 't' : 'x',
    directory,
    isVerbose: options.has('v'),
    toOutput: options.has('O'),
    keepsOwner: !options.has('o') && (run.me.config?.user?.uid ?? 0) === 0,
    stripped: Number(options.get('S') ?? 0),
    wanted: options.rest.map((name) => name.replace(/\/+$/, '')),
    excluded: options.all('X'),
    found: new Set(),
    hasMembers: false,
    reading: newReading(),
    compressed: undefined,
    hasBegun: false,
    member: undefined,
    content: [],
    status: 0,
  };
  if (archive === '-') return state;
  const text = readText(run, archive);
  if (text === undefined) return fail(run, `tar: can't open '${archive}': No such file or directory`);
  take(run, state, text);
  return finish(run, state);
}

function unpack(run: Run, state: Unpacking): number | Wait {
  for (let text = read(run); text !== undefined; text = read(run)) {
    if (text === null) return INPUT;
    take(run, state, text);
  }
  return finish(run, state);
}

function take(run: Run, state: Unpacking, text: string): void {
  if (!state.hasBegun && text.startsWith(GZIP)) state.compressed = '';
  state.hasBegun = true;
  if (state.compressed !== undefined) state.compressed += text;
  else takeMembers(run, state, text);
}

function finish(run: Run, state: Unpacking): number {
  if (state.compressed !== undefined) {
    const archive = gunzip(state.compressed);
    if (archive === undefined) return fail(run, 'tar: corrupted data');
    takeMembers(run, state, archive);
  }
  const missing = state.wanted.filter((name) => !state.found.has(name));
  for (const name of missing) state.status = fail(run, `tar: ${name}: not found in archive`);
  if (state.status !== 0 || state.reading.isOver) return state.status;
  return fail(run, state.hasMembers ? 'tar: short read' : 'tar: invalid tar magic');
}

function takeMembers(run: Run, state: Unpacking, text: string): void {
  for (const found of readArchivePiece(state.reading, text)) {
    if (found.k === 'wrong') state.status = fail(run, 'tar: invalid tar magic');
    else if (found.k === 'member') {
      state.hasMembers = true;
      state.member = isWanted(state, found.member) ? found.member : undefined;
      if (state.member !== undefined) list(run, state, state.member);
    } else if (state.member === undefined || state.mode === 't') continue;
    else if (found.k === 'member-end') {
      if (!state.toOutput) create(run, state, state.member, state.content.join(''));
      state.content = [];
    } else if (state.toOutput) write(run, found.text);
    else state.content.push(found.text);
  }
}

function isWanted({ wanted, excluded, found }: Unpacking, { name }: Member): boolean {
  const plain = name.replace(/\/+$/, '');
  if (excluded.some((pattern) => isLike(plain, pattern))) return false;
  const named = wanted.filter((one) => plain === one || plain.startsWith(`${one}/`));
  for (const one of named) found.add(one);
  return wanted.length === 0 || named.length > 0;
}

function isLike(name: string, pattern: string): boolean {
  return matches(name, pattern) || name.split('/').some((part) => matches(part, pattern));
}

function list(run: Run, { mode, isVerbose, toOutput }: Unpacking, member: Member): void {
  const { name, kind, uid, gid, size, modifiedMs, target } = member;
  if (mode === 't' && isVerbose) {
    const shown = modeText({ kind: kind === 'hard-link' ? 'file' : kind, mode: member.mode });
    const owner = `${nameOf(run, uid, '/etc/passwd') ?? uid}/${nameOf(run, gid, '/etc/group') ?? gid}`;
    const time = formatDate(modifiedMs, '%F %T');
    write(
      run,
      `${shown} ${owner} ${String(size).padStart(9)} ${time} ${name}${target === '' ? '' : ` -> ${target}`}\n`,
    );
  } else if (mode === 't' || isVerbose) write(run, `${name}\n`, toOutput ? 2 : 1);
}

function create(run: Run, state: Unpacking, member: Member, content: string): void {
  const { directory, stripped, keepsOwner } = state;
  const parts = member.name.split('/').filter((part) => part !== '' && part !== '.' && part !== '..');
  const name = parts.slice(stripped).join('/');
  if (name === '') return;
  const path = absolute(run, `${directory}/${name}`);
  const above = path.split('/');
  for (let count = 2; count < above.length; count++) makeDirectory(run, above.slice(0, count).join('/'));
  const problem = put(run, member, path, content);
  if (problem !== undefined) {
    state.status = fail(run, `tar: can't open '${name}': ${problem}`);
    return;
  }
  const { kind, mode, uid, gid } = member;
  if (kind === 'file' || kind === 'directory') changeNode(run, path, { mode, ...(keepsOwner && { uid, gid }) });
}

function put(run: Run, { kind, target }: Member, path: string, content: string): string | undefined {
  if (kind === 'directory') return stat(run, path)?.kind === 'directory' ? undefined : makeDirectory(run, path);
  if (kind === 'file') return writeText(run, path, content);
  if (stat(run, path, false) !== undefined) remove(run, path);
  return kind === 'link' ? makeLink(run, target, path) : writeText(run, path, readText(run, target) ?? '');
}
