/** The namespaces of a node's processes: a container joins those of its sandbox's pause process, and has a few of its own. */

import type { ProcessInfo } from '../../kernel/io.ts';
import type { Namespaces } from '../../lib/linux/namespaces.ts';
import type { ProcessRow } from '../../sh/interpreter/process-list.ts';
import { ShellError } from '../../sh/task.ts';
import type { CgroupMachine } from '../cgroups/tree.ts';
import { containerConfigOf } from '../container/container-process.ts';
import type { StoredContainer } from './containerd-state.ts';
import { HOST_NAMESPACES, namespaceInode, pauseOf } from './sandbox-record.ts';

/** A node as its own shell and its containers both see it. */
export type NodeProcesses = Pick<CgroupMachine, 'containerd' | 'processes'>;

/** The user of the image `pause`. */
const PAUSE_UID = 65_535;

/** The pause processes of the ready sandboxes, with their pids on the node. */
export function pauseRows({ containerd, processes }: NodeProcesses): ProcessRow[] {
  const shims = new Map(processes().map((info) => [info.id, info]));
  return [...(containerd?.sandboxes.values() ?? [])].flatMap((sandbox): ProcessRow[] => {
    const shim = shims.get(sandbox.shim);
    if (!sandbox.ready || shim === undefined) return [];
    const { pausePid: pid, startedAt, namespaces } = pauseOf(sandbox, shim);
    const innerPid = namespaces.pid === HOST_NAMESPACES.pid ? undefined : 1;
    const ids = { pid, owner: pid, parent: shim.pid, process: `${shim.id}/pause`, pauseOf: sandbox.id };
    return [{ ...ids, innerPid, command: '/pause', startedAt, uid: PAUSE_UID, isTool: '' }];
  });
}

/** @param row  a pause process, or else a process of the simulation */
export function processNamespaces(node: NodeProcesses, row: Pick<ProcessRow, 'process' | 'pauseOf'>): Namespaces {
  const all = node.processes();
  const find = (id: string | undefined) => all.find((each) => each.id === id);
  const info = find(row.process);
  const container = node.containerd?.containers.get(containerConfigOf(info?.config)?.container ?? '');
  const sandbox = node.containerd?.sandboxes.get(row.pauseOf ?? container?.sandboxId ?? '');
  const shim = find(sandbox?.shim);
  if (sandbox === undefined || shim === undefined) return HOST_NAMESPACES;
  const pause = pauseOf(sandbox, shim);
  const hasOwnUsers = [...(node.containerd?.bySandbox.get(sandbox.id) ?? [])].some(
    (id) => node.containerd?.containers.get(id)?.config.security?.firstHostUser !== undefined,
  );
  const ofPod = { ...pause.namespaces, ...(hasOwnUsers && { user: namespaceInode(pause.pausePid, 'user') }) };
  if (info === undefined || container === undefined) return ofPod;
  const mainOf = ({ process }: StoredContainer) => find(process) ?? info;
  const pidNamespace = (of: StoredContainer): number => {
    const { pids } = of.config;
    if (pids === 'NODE') return HOST_NAMESPACES.pid;
    if (pids === 'POD') return pause.namespaces.pid;
    const target = pids && node.containerd?.containers.get(pids.target);
    return target === undefined ? namespaceInode(mainOf(of).pid, 'pid') : pidNamespace(target);
  };
  const { entered = [] } = containerConfigOf(info.config) ?? {};
  return {
    ...ofPod,
    ...ownNamespaces(container, mainOf(container)),
    pid: pidNamespace(container),
    ...Object.fromEntries(entered.map((kind) => [kind, HOST_NAMESPACES[kind]])),
  };
}

/** A privileged container has no cgroup namespace of its own. @source containerd internal/cri/server/container_create.go */
function ownNamespaces({ config }: StoredContainer, main: ProcessInfo): Partial<Namespaces> {
  return {
    mnt: namespaceInode(main.pid, 'mnt'),
    ...(config.security?.privileged !== true && { cgroup: namespaceInode(main.pid, 'cgroup') }),
  };
}

/**
 * A pause process exits on SIGINT and SIGTERM, and its sandbox ends with it. @source build/pause/linux/pause.c
 * @returns the process to kill in its place, which is its shim; undefined if the signal changes nothing
 * @throws ShellError for the other signals
 */
export function endedWithPause({ containerd }: NodeProcesses, sandbox: string, signal: string): string | undefined {
  if (signal === 'EXIT' || signal === 'CONT') return undefined;
  if (signal === 'TERM' || signal === 'INT' || signal === 'KILL') return containerd?.sandboxes.get(sandbox)?.shim;
  throw new ShellError(`not simulated: SIG${signal} for a pause process`, 64);
}
