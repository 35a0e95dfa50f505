/** The cgroups that a container sees: its own, or the node's through a hostPath, after chroot, or if it is privileged. */

import { nodeMemory } from '../../../k8s/api/protocols/node-memory.ts';
import { podCgroups } from '../../../k8s/api/protocols/pod-cgroups.ts';
import type { Io } from '../../../kernel/io.ts';
import { type ProcessRow, processes } from '../../../sh/interpreter/process-list.ts';
import { type CgroupView, isCgroupPath, nodeCgroups, refuseCgroupChange } from '../../cgroups/files.ts';
import { type CgroupMachine, cgroupOfContainer, scopeOf } from '../../cgroups/tree.ts';
import { CONTAINERD_DISK, type ContainerdDisk } from '../../containerd/containerd-state.ts';
import { containerConfigOf } from '../container-process.ts';
import type { ContainerContext } from '../container-run.ts';
import { containerOf } from './container-image.ts';

/** The cgroups at a path of the container, and that path below /sys/fs/cgroup; undefined for other files. */
export function cgroupsAt(run: ContainerContext, path: string): readonly [CgroupView, string] | undefined {
  const source = run.io.sourceOf(path);
  if (isCgroupPath(source)) return [nodeCgroups(machineOf(run.io)), source];
  if (!isCgroupPath(path)) return undefined;
  const machine = machineOf(run.io);
  if (isPrivileged(run)) return [nodeCgroups(machine), path];
  const tree = new Map([['', cgroupOfContainer(containerOf(run))]]);
  return [{ machine, tree, pids: () => ownPids(run) }, path];
}

/** Less would hardly show beside the memory of a program. */
const NOTICEABLE_CACHE_BYTES = 2 ** 20;

/** A real cgroup also counts the cached pages of files on disk, so whoever reads its memory is told if the container has many. */
export function notePageCache({ io }: ContainerContext, path: string): void {
  if (!/\/memory\.(current|peak|stat)$/.test(path)) return;
  const onDisk = io.listFiles('/').filter((file) => io.tmpfsOf(file) === undefined);
  if (onDisk.reduce((bytes, file) => bytes + io.fileSize(file), 0) >= NOTICEABLE_CACHE_BYTES)
    io.meetLimit('not simulated: the page cache, so files on disk do not count as memory');
}

/** @returns the error of a change to a container's own cgroup @throws ShellError for the node's cgroups */
export function cgroupChangeProblem(run: ContainerContext, path: string): string | undefined {
  const isOwn = isCgroupPath(path);
  if (isCgroupPath(run.io.sourceOf(path)) || (isOwn && isPrivileged(run))) refuseCgroupChange(path);
  return isOwn ? 'Read-only file system' : undefined;
}

/** The cgroup of a process, relative to the reader's cgroup namespace; undefined for one outside of containers. */
export function cgroupOfProcess(run: ContainerContext, row: ProcessRow): string | undefined {
  const id = containerIdOf(run, row);
  const own = containerOf(run);
  if (id === own?.id && !isPrivileged(run)) return '/';
  const machine = machineOf(run.io);
  const container = machine.containerd?.containers.get(id ?? '');
  const scope = container && scopeOf(machine, container);
  if (scope === undefined || own === undefined || isPrivileged(run)) return scope;
  const [from, to] = [scopeOf(machine, own)?.split('/') ?? [], scope.split('/')];
  const shared = from.findIndex((name, at) => name !== to[at]);
  return `${'/..'.repeat(from.length - shared)}/${to.slice(shared).join('/')}`;
}

/** A privileged container has no cgroup namespace of its own. @source containerd internal/cri/server/container_create.go */
function isPrivileged(run: ContainerContext): boolean {
  return containerOf(run)?.config.security?.privileged === true;
}

function ownPids(run: ContainerContext): number[] {
  return processes(run).flatMap((row) => (containerIdOf(run, row) === run.me.config?.container ? row.pid : []));
}

function containerIdOf({ me, io }: ContainerContext, { process }: ProcessRow): string | undefined {
  if (process === undefined) return me.config?.container;
  return containerConfigOf(io.processes().find(({ id }) => id === process)?.config)?.container;
}

function machineOf(io: Io): CgroupMachine {
  const { cpuTime, cpuThrottling, machineCpuTime, readFile } = io;
  const containerd = io.machineDisk<ContainerdDisk>(CONTAINERD_DISK);
  return {
    cpuTime,
    cpuThrottling,
    machineCpuTime,
    readFile,
    processes: io.processes,
    containerd,
    slices: podCgroups(io),
    memory: nodeMemory(io),
  };
}
