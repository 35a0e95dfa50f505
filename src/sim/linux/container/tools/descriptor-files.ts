/** The directory /proc/PID/fd of a container. Hooks and probes write to /proc/1/fd/1, because their own output goes to no log. */

import { hashText } from '../../../kernel/hash.ts';
import type { BaseFile } from '../../../sh/host.ts';
import { type ProcessRow, processes } from '../../../sh/interpreter/process-list.ts';
import { ShellError, type Stream } from '../../../sh/task.ts';
import { containerConfigOf } from '../container-process.ts';
import type { ContainerContext } from '../container-run.ts';

const NOTHING: Stream = { k: 'device', name: 'null' };
/** Stands for an open standard input, which belongs to `kubectl attach`. */
const INPUT: Stream = { k: 'terminal', text: '', hasEnded: true };

interface DescriptorPath {
  readonly row: ProcessRow;
  /** Undefined for the directory. */
  readonly fd: number | undefined;
}

/** @returns undefined unless the path is that directory of a running process, or a number in it */
function parsePath(run: ContainerContext, path: string): DescriptorPath | undefined {
  const [, owner, fd] = /^\/proc\/(\d+|self)\/fd(?:\/(\d+))?$/.exec(path === '/dev/fd' ? '/proc/self/fd' : path) ?? [];
  if (owner === undefined) return undefined;
  const pid = owner === 'self' ? run.task.pid : Number(owner);
  const row = processes(run).find((each) => each.pid === pid);
  return row && { row, fd: fd === undefined ? undefined : Number(fd) };
}

/**
 * The open files of a process, by descriptor. Those of a container's main process are the ones with which it has started.
 * @throws ShellError for a command of another exec, and for a program of the node
 */
function filesOf({ me, io }: ContainerContext, row: ProcessRow): readonly (Stream | undefined)[] {
  const { process = io.self } = row;
  const info = io.processes().find(({ id }) => id === process);
  const config = containerConfigOf(info?.config);
  if (row.pauseOf !== undefined || info?.program === 'systemd') return [NOTHING, NOTHING, NOTHING];
  const own = row.process === undefined ? me.tasks.get(row.owner)?.files : undefined;
  const writesLog = config !== undefined && config.output === undefined;
  if (own !== undefined && !(writesLog && row.pid === me.first)) return own;
  if (!writesLog) throw new ShellError(`not simulated: the open files of process ${row.pid}`, 64);
  const outputs = (['stdout', 'stderr'] as const).map(
    (to): Stream => (own === undefined ? { k: 'log', process, to } : { k: 'console', to }),
  );
  return [config.keepsStdin ? INPUT : NOTHING, ...outputs, ...(own?.slice(3) ?? [])];
}

/** @returns an error message if the user may not inspect that process */
export function openDescriptor(run: ContainerContext, path: string): Stream | string | undefined {
  const { row, fd } = parsePath(run, path) ?? {};
  if (row === undefined || fd === undefined) return undefined;
  if (run.io.namespacesOf(run, row) === undefined) return 'Permission denied';
  const stream = filesOf(run, row)[fd];
  if (stream === INPUT) throw new ShellError(`not simulated: ${path}; use kubectl attach`, 64);
  return stream ?? 'No such file or directory';
}

export function isDescriptorDirectory(run: ContainerContext, path: string): boolean {
  return path.endsWith('/fd') && parsePath(run, path) !== undefined;
}

export function descriptorNames(run: ContainerContext, directory: string): readonly string[] {
  const { row, fd } = parsePath(run, directory) ?? {};
  if (row === undefined || fd !== undefined) return [];
  return filesOf(run, row).flatMap((stream, number) => (stream === undefined ? [] : String(number)));
}

/** Of another program only the three standard files are known, but not its sockets. */
export function lacksDescriptors(run: ContainerContext, directory: string): boolean {
  const { process, pauseOf } = parsePath(run, directory)?.row ?? {};
  return process !== undefined && pauseOf === undefined;
}

export function descriptorLink(run: ContainerContext, path: string): BaseFile | undefined {
  const { row, fd } = parsePath(run, path) ?? {};
  if (row === undefined || fd === undefined) return undefined;
  const stream = filesOf(run, row)[fd];
  return stream && { text: '', mode: 0o666, target: targetOf(run, stream, row.process ?? run.io.self, fd) };
}

function targetOf({ io }: ContainerContext, stream: Stream, process: string, fd: number): string {
  if (stream.k === 'file') return stream.path;
  if (stream.k === 'device') return `/dev/${stream.name}`;
  const { terminal } = containerConfigOf(io.processes().find(({ id }) => id === process)?.config) ?? {};
  if (terminal !== undefined && ['terminal', 'console', 'log'].includes(stream.k)) return '/dev/pts/0';
  return `${stream.k === 'socket' ? 'socket' : 'pipe'}:[${20_000 + (hashText(process) % 900_000) + fd}]`;
}
