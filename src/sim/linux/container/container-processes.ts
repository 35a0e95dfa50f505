/** The other processes in a container's PID namespace, and signals to them. */

import type { Io, ProcessInfo } from '../../kernel/io.ts';
import { hasCapability } from '../../lib/linux/capabilities.ts';
import type { ProcessRow } from '../../sh/interpreter/process-list.ts';
import { isStandIn } from '../containerd/command.ts';
import { type ContainerProcessConfig, containerConfigOf } from './container-process.ts';
import type { ContainerShell } from './container-run.ts';
import { uidOf } from './server-user.ts';

/** Name of the PID namespace that a pod with `hostPID` shares with its node. */
export const HOST_PIDS = 'host';

function namespaceOf(config: ContainerProcessConfig): string {
  return config.pidNamespace ?? config.container;
}

export function otherProcesses(io: Io, me: ContainerShell): ProcessRow[] {
  const own = me.config;
  const rows: ProcessRow[] = [];
  const isOnHost = own?.pidNamespace === HOST_PIDS;
  for (const info of own === undefined ? [] : io.processes()) {
    const config = containerConfigOf(info.config);
    if (info.id === io.self) continue;
    if (isOnHost) rows.push(hostRow(info));
    else if (config !== undefined && namespaceOf(config) === namespaceOf(own!)) rows.push(...rowsOf(info, config));
  }
  if (own?.pidNamespace !== undefined && me.first !== 1 && !rows.some(({ pid }) => pid === 1)) rows.push(PAUSE);
  return rows;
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
export function hostRow(info: ProcessInfo): ProcessRow {
  const config = containerConfigOf(info.config);
  const { id, pid, startedAt } = info;
  const command = config === undefined ? commandLineOf(info) : rowsOf(info, config)[0]?.command || info.args.join(' ');
  return { pid, owner: pid, parent: 1, command, startedAt, uid: uidOf(info.program, config), isTool: '', process: id };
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

/** @returns an error message if the process cannot get the signal; undefined if the signal was delivered or ignored */
export function signalOther(io: Io, { process, pid, owner, uid }: ProcessRow, signal: string, me: ContainerShell) {
  const own = uidOf('busybox', me.config);
  if (own !== uid && !hasCapability(me.config, 'KILL')) return 'Operation not permitted';
  // The kernel protects the first process of a PID namespace from SIGKILL by its members.
  if (process === undefined || signal === 'EXIT' || (pid === 1 && signal === 'KILL')) return undefined;
  const target = io.processes().find(({ id }) => id === process);
  // The background tasks of an exec may have outlived its first one.
  const first = target?.program === 'busybox' ? (containerConfigOf(target.config)?.pid ?? 1) : target?.parts?.[0]?.pid;
  const isFirst = target?.parts === undefined || first === owner;
  if (signal === 'KILL' && isFirst) io.kill(process, 'SIGKILL');
  else if (target?.program === 'busybox') io.send(process, { type: 'SIGNAL', pid: owner, signal });
  else io.kill(process, `SIG${signal}`);
  return undefined;
}
