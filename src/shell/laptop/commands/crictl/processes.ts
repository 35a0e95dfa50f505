/** The pids and namespaces that `crictl inspect` and `inspectp` show. */

import type { CriContainer } from '../../../../sim/k8s/api/protocols/cri.ts';
import { type SandboxRecord, sandboxRecords } from '../../../../sim/linux/containerd/sandbox-record.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf, pidOf, stateOf } from '../../context/machine-state.ts';
import { containerdOf } from '../../machine/directories.ts';

/** runc joins the namespace at `path`. Without a path it creates one, and the node's is not listed. */
interface OciNamespace {
  readonly type: string;
  readonly path?: string;
}

function recordOf(io: CommandIo, id: string): SandboxRecord | undefined {
  return sandboxRecords(stateOf(io), io.host).find(({ sandbox }) => sandbox.id === id);
}

/** @returns 0 unless the container runs */
export function containerPid(io: CommandIo, { id }: Pick<CriContainer, 'id'>): number {
  const stored = containerdOf(machineOf(io))?.containers.get(id);
  const process = stored?.state === 'CONTAINER_RUNNING' ? stateOf(io).processes.get(stored.process) : undefined;
  return process === undefined ? 0 : pidOf(io, process);
}

/** @returns undefined once its sandbox has stopped @source containerd internal/cri/opts/spec_opts.go WithPodNamespaces */
export function containerNamespaces(io: CommandIo, { sandboxId, config }: CriContainer): OciNamespace[] | undefined {
  const pausePid = recordOf(io, sandboxId)?.pausePid;
  if (pausePid === undefined) return undefined;
  const joined = (type: string, file = type, pid = pausePid) => ({ type, path: `/proc/${pid}/ns/${file}` });
  const { pids, security } = config;
  const target = typeof pids === 'object' ? containerPid(io, { id: pids.target }) : pausePid;
  return [
    pids === undefined ? { type: 'pid' } : joined('pid', 'pid', target),
    joined('ipc'),
    joined('uts'),
    { type: 'mount' },
    joined('network', 'net'),
    ...(security?.firstHostUser === undefined ? [] : [joined('user')]),
    ...(security?.privileged ? [] : [{ type: 'cgroup' }]),
  ];
}

/** @source containerd internal/cri/server/podsandbox/sandbox_run_linux.go */
export function sandboxProcess(io: CommandIo, id: string): object {
  const record = recordOf(io, id);
  if (record === undefined) return { pid: 0, processStatus: 'deleted' };
  const { hostPid, hostIpc } = record.sandbox.config;
  const { netns } = record;
  const namespaces: OciNamespace[] = [
    ...(hostPid ? [] : [{ type: 'pid' }]),
    ...(hostIpc ? [] : [{ type: 'ipc' }]),
    ...(netns === undefined ? [] : [{ type: 'uts' }]),
    { type: 'mount' },
    ...(netns === undefined ? [] : [{ type: 'network', path: `/var/run/netns/${netns}` }]),
  ];
  return { pid: record.pausePid, processStatus: 'running', runtimeSpec: { linux: { namespaces } } };
}
