/**
 * Updates the files of ConfigMap, Secret and similar volumes atomically. They are in a timestamped directory, to which the symlink `..data` points; each file
 * that a container sees is a symlink into `..data`. An update writes a new directory, then repoints `..data`.
 * @source pkg/volume/util/atomic_writer.go
 */

import { hashText } from '../../../kernel/hash.ts';
import type { Io } from '../../../kernel/io.ts';
import type { FileNode } from '../../../kernel/state.ts';
import { formatTime } from '../../../lib/time/time.ts';

/** Content, mode and owner of a file in the volume. */
export interface FileProjection {
  readonly content: string;
  readonly mode: number;
  /** Owner's user ID (default 0). */
  readonly uid?: number | undefined;
}

/** By path relative to the volume's directory. */
export type Payload = ReadonlyMap<string, FileProjection>;

/** Symlink to the directory with the current files. */
export const DATA = '..data';
/** Files with this mode and owner root need no metadata entry. */
const USUAL_MODE = 0o644;

/**
 * Writes the files that have changed.
 * @param beforeSwap  runs after the new files are written and before containers see them
 * @returns the error, if any
 */
export function writeAtomically(
  io: Io,
  directory: string,
  payload: Payload,
  beforeSwap: () => void,
): string | undefined {
  const old = io.readNode(`${directory}/${DATA}`)?.target;
  if (old !== undefined && isCurrent(io, `${directory}/${old}`, payload)) return undefined;
  const isEmpty = old === undefined && io.listNames(directory).length === 0;
  const next = timestampName(io, directory);
  for (const [path, { content, mode, uid = 0 }] of payload) {
    const file = `${directory}/${next}/${path}`;
    const error = io.writeFile(file, content);
    if (error !== undefined) {
      io.removeTree(`${directory}/${next}`);
      return `${error.startsWith('no space') ? 'write' : 'open'} ${file}: ${error}`;
    }
    if (mode !== USUAL_MODE || uid !== 0)
      io.writeNode(file, { kind: 'file', mode, uid, gid: 0, target: '', modifiedMs: io.wallMs() });
  }
  io.writeNode(`${directory}/${next}`, { ...linkTo(io, ''), kind: 'directory', mode: 0o755 });
  beforeSwap();
  io.writeNode(`${directory}/${DATA}`, linkTo(io, next));
  const names = new Set([...payload.keys()].map((path) => path.split('/')[0]!));
  for (const name of names) {
    const link = `${directory}/${name}`;
    if (!isEmpty) {
      if (io.readNode(link)?.kind === 'link') continue;
      // After restoring from a saved state, regular files may be here instead of symlinks.
      if (io.readFile(link) === undefined) io.removeTree(link);
    }
    io.writeNode(link, linkTo(io, `${DATA}/${name}`));
  }
  if (old !== undefined) {
    for (const name of io.listNames(`${directory}/${old}`)) if (!names.has(name)) io.removeFile(`${directory}/${name}`);
    io.removeTree(`${directory}/${old}`);
  }
  return undefined;
}

function isCurrent(io: Io, directory: string, payload: Payload): boolean {
  for (const [path, { content }] of payload) if (io.readFile(`${directory}/${path}`) !== content) return false;
  return io.listFiles(directory).length === payload.size;
}

/** Name in the form `..2026_01_01_09_00_00.1234567890`. */
function timestampName(io: Io, directory: string): string {
  const time = formatTime(io.wallMs()).slice(0, 19).replace(/\D/g, '_');
  return `..${time}.${hashText(`${directory} ${io.now}`)}`;
}

function linkTo(io: Io, target: string): FileNode {
  return { kind: 'link', mode: 0o777, uid: 0, gid: 0, target, modifiedMs: io.wallMs() };
}
