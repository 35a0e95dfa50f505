import { bytesOf, textOf } from '../../../sim/lib/bytes.ts';
import { parentOf } from '../../../sim/lib/paths.ts';
import * as files from '../../../sim/sh/files.ts';
import { openFile, write } from '../../../sim/sh/streams.ts';
import { PipeUnfinished, type TaskContext } from '../../../sim/sh/task.ts';
import type { MachineFiles } from '../context/machine-files.ts';

export interface FilesOptions {
  /** Called after every change. */
  changed(): void;
  /** Waits until no task writes to a pipe. @returns false if it was interrupted */
  awaitWhole(unfinished: PipeUnfinished): Promise<boolean>;
  readStdin(): Promise<string>;
}

const CODES: Readonly<Record<string, string>> = {
  'no such file or directory': 'ENOENT',
  'no space left on device': 'ENOSPC',
  'is a directory': 'EISDIR',
  'not a directory': 'ENOTDIR',
  'file exists': 'EEXIST',
};

export function fsError(problem: string, verb: string, path: string): Error {
  const what = problem.toLowerCase();
  const code = CODES[what] ?? 'EIO';
  return Object.assign(new Error(`${code}: ${what}, ${verb} '${path}'`), { code });
}

export function machineFiles(run: TaskContext, { changed, awaitWhole, readStdin }: FilesOptions): MachineFiles {
  function infoOf(path: string, verb: string): files.FileInfo {
    const info = files.stat(run, path);
    if (info === undefined) throw fsError('no such file or directory', verb, path);
    return info;
  }

  const isDirectory = (path: string) => files.stat(run, path)?.kind === 'directory';

  function check(problem: string | undefined, verb: string, path: string): void {
    changed();
    if (problem !== undefined) throw fsError(problem, verb, path);
  }

  async function readFile(path: string): Promise<string> {
    if (path === '/dev/stdin') return readStdin();
    if (infoOf(path, 'open').kind === 'directory') throw fsError('is a directory', 'read', path);
    try {
      return files.readText(run, path) ?? '';
    } catch (error) {
      if (!(error instanceof PipeUnfinished)) throw error;
      return (await awaitWhole(error)) ? readFile(path) : '';
    }
  }

  function writeFile(path: string, text: string): string | undefined {
    const kind = files.stat(run, path)?.kind;
    if (kind === 'directory') return 'is a directory';
    if (kind === 'device' || kind === 'fifo') {
      const stream = openFile(run, path, 'write');
      if (typeof stream === 'string') return stream;
      write({ ...run, task: { ...run.task, files: [undefined, stream] } }, text);
      return undefined;
    }
    return isDirectory(parentOf(path)) ? run.io.writeFile(path, text) : 'no such file or directory';
  }

  function makeDirectories(path: string): string | undefined {
    return isDirectory(path) ? undefined : (makeDirectories(parentOf(path)) ?? files.makeDirectory(run, path));
  }

  return {
    exists: async (path) => files.stat(run, path) !== undefined,
    async stat(path) {
      const { kind, mode } = infoOf(path, 'stat');
      return { isFile: kind !== 'directory', isDirectory: kind === 'directory', mode };
    },
    async readdir(path) {
      if (infoOf(path, 'scandir').kind !== 'directory') throw fsError('not a directory', 'scandir', path);
      return files.listNames(run, path);
    },
    readFile,
    readFileBuffer: async (path) => bytesOf(await readFile(path)),
    writeFile: async (path, content) =>
      check(writeFile(path, typeof content === 'string' ? content : textOf(content)), 'open', path),
    writeNow(path, text) {
      const problem = makeDirectories(parentOf(path)) ?? writeFile(path, text);
      changed();
      return problem;
    },
    readNow: (path) => (files.stat(run, path)?.kind === 'file' ? files.readText(run, path) : undefined),
    mkdir: async (path, options) =>
      check(options?.recursive ? makeDirectories(path) : files.makeDirectory(run, path), 'mkdir', path),
    async rm(path, options) {
      if (options?.force !== true || files.stat(run, path, false) !== undefined)
        check(files.remove(run, path), 'rm', path);
    },
    chmod: async (path, mode) => check(files.changeNode(run, path, { mode }), 'chmod', path),
  };
}
