/** The processes that a container sees in its PID namespace, as `ps`, `kill` and `/proc` need them. */

import type { Io, ProcessInfo, ProcessPart } from '../../kernel/io.ts';
import { hasCapability } from '../capabilities.ts';
import { isStandIn } from '../command.ts';
import { type ContainerProcessConfig, containerConfigOf } from '../container-process.ts';
import { uidOf } from '../server-user.ts';
import { isReplaced } from './frames.ts';
import type { ShellMemory, Task, TaskContext } from './task.ts';

export interface ProcessRow extends ProcessPart {
  /** Pid that receives its signals: a tool that a shell runs is part of the shell here. */
  readonly owner: number;
  readonly uid: number;
  /** Whether it is a command run by a shell, or the command that lists the processes. */
  readonly isTool: '' | 'tool' | 'itself';
  /** Its process in the simulation; undefined for one of the caller's own shell. */
  readonly process: string | undefined;
}

/** Name of the PID namespace that a pod with `hostPID` shares with its node. */
export const HOST_PIDS = 'host';

function namespaceOf(config: ContainerProcessConfig): string {
  return config.pidNamespace ?? config.container;
}

export function processes(run: TaskContext): ProcessRow[] {
  const { me, io, task } = run;
  const own = me.config;
  const rows = taskRows(me, io.now, task).map(
    (row): ProcessRow => ({ ...row, uid: uidOf('busybox', own), process: undefined }),
  );
  const isOnHost = own?.pidNamespace === HOST_PIDS;
  for (const info of own === undefined ? [] : io.processes()) {
    const config = containerConfigOf(info.config);
    if (info.id === io.self) continue;
    if (isOnHost) rows.push(...hostRows(info, config));
    else if (config !== undefined && namespaceOf(config) === namespaceOf(own!)) rows.push(...rowsOf(info, config));
  }
  if (own?.pidNamespace !== undefined && !rows.some(({ pid }) => pid === 1)) rows.push(PAUSE);
  return rows.sort((a, b) => a.pid - b.pid);
}

/** The first process of a PID namespace that the containers of a pod share. */
const PAUSE: ProcessRow = {
  pid: 1, owner: 1, parent: 0, command: '/pause', startedAt: 0, uid: 65_535, isTool: '', process: undefined,
}; // biome-ignore format: a record reads best as running text

function rowsOf({ id, program, args, startedAt, parts }: ProcessInfo, config: ContainerProcessConfig): ProcessRow[] {
  const pid = config.pid ?? 1;
  // These programs get their own name as an argument, a stand-in after that of its image.
  const words = program === 'busybox' ? args : isStandIn(program) ? args.slice(1) : [program, ...args];
  const listed = parts ?? [{ pid, parent: 0, command: words.join(' '), startedAt }];
  return listed.map((part) => ({ uid: uidOf(program, config), ...part, owner: part.pid, isTool: '', process: id }));
}

/** On the host, a process has another pid than in its container, and what its program simulates itself is left out. */
function hostRows(info: ProcessInfo, config: ContainerProcessConfig | undefined): ProcessRow[] {
  const { id, pid, startedAt } = info;
  const command = config === undefined ? commandLineOf(info) : (rowsOf(info, config)[0]?.command ?? '');
  return [
    { pid, owner: pid, parent: 1, command, startedAt, uid: uidOf(info.program, config), isTool: '', process: id },
  ];
}

/** The command line of a program that runs outside of containers. */
export function commandLineOf({ id, program, args }: Pick<ProcessInfo, 'id' | 'program' | 'args'>): string {
  if (program === 'systemd') return '/sbin/init';
  if (program === 'containerd-shim')
    return `/usr/bin/containerd-shim-runc-v2 -namespace k8s.io -id ${id.slice(id.indexOf('/') + 1)}`;
  // `etcd gateway` is a separate program here, but its executable is `etcd`.
  const binary = program.split(' ')[0] ?? '';
  return [['kubelet', 'containerd'].includes(binary) ? `/usr/bin/${binary}` : binary, ...args].join(' ');
}

/** Name of the program in a command line. nginx and others replace theirs by a title: `nginx: master process …`. */
export function programOf(command: string): string {
  const [program = ''] = command.split(' ');
  return program.slice(program.lastIndexOf('/') + 1).replace(/:$/, '');
}

/** The tasks of a shell, and the tools that they run. */
export function taskRows(me: ShellMemory, now: number, current?: Task): Omit<ProcessRow, 'uid' | 'process'>[] {
  const rows: Omit<ProcessRow, 'uid' | 'process'>[] = [];
  let next = me.nextPid;
  for (const one of me.tasks.values()) {
    const { pid, parent, startedAt, title } = one;
    // The program that replaced it is listed as a process of its own.
    if (one.wait?.k === 'process' && isReplaced(one)) continue;
    const frame = one.frames.at(-1);
    const isTool = frame?.k === 'command' && frame.node !== undefined && (one === current || one.wait !== undefined);
    // A background job that consists of one command has been replaced by that command.
    const isAlone = isTool && pid !== one.shellPid && one.frames.length === 1;
    const words = isTool ? frame.words.fields.join(' ') : '';
    const kind = one === current ? 'itself' : 'tool';
    const command = isAlone ? words : title;
    rows.push({ pid, owner: pid, parent, startedAt, command, isTool: isAlone ? kind : '' });
    // A tool run by a shell appears as a process of its own.
    if (isTool && !isAlone)
      rows.push({ pid: next++, owner: pid, parent: pid, startedAt: now, command: words, isTool: kind });
  }
  return rows;
}

/** @returns an error message if the process cannot get the signal; undefined if it has got it, or must not notice it */
export function signalOther(io: Io, { process, pid, owner, uid }: ProcessRow, signal: string, me: ShellMemory) {
  const own = uidOf('busybox', me.config);
  if (own !== uid && !hasCapability(me.config, 'KILL')) return 'Operation not permitted';
  // The kernel protects the first process of a PID namespace from SIGKILL by its members.
  if (process === undefined || signal === 'EXIT' || (pid === 1 && signal === 'KILL')) return undefined;
  const target = io.processes().find(({ id }) => id === process);
  const isFirst = target?.parts === undefined || target.parts[0]?.pid === owner;
  if (signal === 'KILL' && isFirst) io.kill(process, 'SIGKILL');
  else if (target?.program === 'busybox') io.send(process, { type: 'SIGNAL', pid: owner, signal });
  else io.kill(process, `SIG${signal}`);
  return undefined;
}
