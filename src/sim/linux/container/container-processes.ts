/** The other processes in a container's PID namespace, and signals to them. */

import type { Io, ProcessInfo } from '../../kernel/io.ts';
import { hasCapability } from '../../lib/linux/capabilities.ts';
import type { Namespaces } from '../../lib/linux/namespaces.ts';
import type { ProcessRow } from '../../sh/interpreter/process-list.ts';
import { ShellError } from '../../sh/task.ts';
import { isStandIn } from '../containerd/command.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../containerd/containerd-state.ts';
import { endedWithPause, type NodeProcesses, pauseRows, processNamespaces } from '../containerd/process-namespaces.ts';
import { type ContainerProcessConfig, containerConfigOf } from './container-process.ts';
import type { ContainerShell } from './container-run.ts';
import { uidOf } from './server-user.ts';

/** Name of the PID namespace that a pod with `hostPID` shares with its node. */
export const HOST_PIDS = 'host';

function namespaceOf(config: ContainerProcessConfig): string {
  return config.pidNamespace ?? config.container;
}

function nodeOf(io: Io): NodeProcesses {
  return { containerd: io.machineDisk<ContainerdDisk>(CONTAINERD_DISK), processes: io.processes };
}

export function otherProcesses(io: Io, { config: own }: ContainerShell): ProcessRow[] {
  if (own === undefined) return [];
  const all = io.processes();
  const others = all.filter(({ id }) => id !== io.self);
  if (own.pidNamespace === HOST_PIDS)
    return [...others.flatMap((info) => withChildren(info, hostRow(info, all))), ...pauseRows(nodeOf(io))];
  const rows = others.flatMap((info) => {
    const config = containerConfigOf(info.config);
    return config !== undefined && namespaceOf(config) === namespaceOf(own) ? rowsOf(info, config) : [];
  });
  // The pause process is the first of a PID namespace that the containers of a pod share.
  const pause = own.pidNamespace && pauseRows(nodeOf(io)).find(({ pauseOf }) => pauseOf === own.pidNamespace);
  return pause ? [...rows, { ...pause, pid: 1, innerPid: undefined, owner: 1, parent: 0 }] : rows;
}

/** Without SYS_PTRACE, only the processes of the same user that have no more capabilities can be inspected. */
export function visibleNamespaces(io: Io, me: ContainerShell, row: ProcessRow): Namespaces | undefined {
  const process = row.process ?? io.self;
  const isInContainer =
    row.pauseOf !== undefined ||
    containerConfigOf(io.processes().find(({ id }) => id === process)?.config) !== undefined;
  const isEqual = row.process === undefined || (isInContainer && row.uid === uidOf('busybox', me.config));
  return isEqual || hasCapability(me.config, 'SYS_PTRACE')
    ? processNamespaces(nodeOf(io), { ...row, process })
    : undefined;
}

function rowsOf({ id, program, args, startedAt, parts }: ProcessInfo, config: ContainerProcessConfig): ProcessRow[] {
  const pid = config.pid ?? 1;
  // These programs get their own name as an argument, a stand-in after that of its image.
  const words = program === 'busybox' ? args : isStandIn(program) ? args.slice(1) : [program, ...args];
  const listed = parts ?? [{ pid, parent: 0, command: words.join(' '), startedAt }];
  return listed.map((part) => ({ uid: uidOf(program, config), ...part, owner: part.pid, isTool: '', process: id }));
}

/** On the host, a process has another pid than in its container. */
export function hostRow(info: ProcessInfo, all: readonly ProcessInfo[]): ProcessRow {
  const config = containerConfigOf(info.config);
  const { id, pid, startedAt } = info;
  const command = config === undefined ? commandLineOf(info) : rowsOf(info, config)[0]?.command || info.args.join(' ');
  const parent = all.find((each) => each.id === config?.shim)?.pid ?? (pid === 1 ? 0 : 1);
  const innerPid = config === undefined || config.pidNamespace === HOST_PIDS ? undefined : (config.pid ?? 1);
  return {
    pid,
    innerPid,
    owner: pid,
    parent,
    command,
    startedAt,
    uid: uidOf(info.program, config),
    isTool: '',
    process: id,
  };
}

/** Above those of the kernel's processes, and below `pid_max`. */
const FIRST_CHILD_PID = 1_000_000;
const CHILD_PIDS = 3_000_000;

/** A process as the host sees it, followed by the workers or jobs that its program simulates itself. */
export function withChildren(info: ProcessInfo | undefined, main: ProcessRow): ProcessRow[] {
  const config = containerConfigOf(info?.config);
  const [first, ...children] = info === undefined || config === undefined ? [] : rowsOf(info, config);
  const pidOf = (pid: number) =>
    pid === first?.pid ? main.pid : FIRST_CHILD_PID + ((main.pid * 512 + pid) % CHILD_PIDS);
  const onHost = children.map(
    ({ pid, parent, ...row }): ProcessRow => ({
      ...row,
      pid: pidOf(pid),
      owner: pidOf(pid),
      parent: pidOf(parent),
      isChild: true,
    }),
  );
  return [main, ...onHost];
}

/** @throws ShellError for such a worker or job */
export function checkSignalFromHost({ isChild, pid }: ProcessRow, signal: string): void {
  if (isChild && signal !== 'EXIT')
    throw new ShellError(`not simulated: a signal to process ${pid} from outside its container`, 64);
}

/** The command line of a program that runs outside of containers. */
export function commandLineOf({ program, args }: Pick<ProcessInfo, 'program' | 'args'>): string {
  if (program === 'systemd') return '/sbin/init';
  if (program === 'containerd-shim')
    return ['/usr/bin/containerd-shim-runc-v2', ...args, '-address', '/run/containerd/containerd.sock'].join(' ');
  // `etcd gateway` is a separate program here, but its executable is `etcd`.
  const binary = program.split(' ')[0] ?? '';
  return [['kubelet', 'containerd'].includes(binary) ? `/usr/bin/${binary}` : binary, ...args].join(' ');
}

/** @returns an error message if the process cannot get the signal; undefined if the signal was delivered or ignored */
export function signalOther(io: Io, row: ProcessRow, signal: string, me: ContainerShell) {
  const { process, pid, owner, uid, pauseOf } = row;
  checkSignalFromHost(row, signal);
  const own = uidOf('busybox', me.config);
  if (own !== uid && !hasCapability(me.config, 'KILL')) return 'Operation not permitted';
  // The kernel protects the first process of a PID namespace from SIGKILL and SIGSTOP by its members.
  if (process === undefined || signal === 'EXIT' || (pid === 1 && (signal === 'KILL' || signal === 'STOP')))
    return undefined;
  if (pauseOf !== undefined) {
    const shim = endedWithPause(nodeOf(io), pauseOf, signal);
    if (shim !== undefined) io.kill(shim, 'SIGKILL');
    return undefined;
  }
  const target = io.processes().find(({ id }) => id === process);
  // The background tasks of an exec may have outlived its first one.
  const first = target?.program === 'busybox' ? (containerConfigOf(target.config)?.pid ?? 1) : target?.parts?.[0]?.pid;
  const isFirst = target?.parts === undefined || first === owner;
  if (signal === 'KILL' && isFirst) io.kill(process, 'SIGKILL');
  else if (target?.program === 'busybox') io.send(process, { type: 'SIGNAL', pid: owner, signal });
  else io.kill(process, `SIG${signal}`);
  return undefined;
}
