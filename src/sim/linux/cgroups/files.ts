/** The files of cgroup v2 below /sys/fs/cgroup. @source kernel:Documentation/admin-guide/cgroup-v2.rst */

import { cpuShares, sliceWeight, wholePages } from '../../k8s/api/protocols/pod-cgroups.ts';
import { processorCount } from '../../kernel/cpu.ts';
import { CPU_PERIOD_US } from '../../kernel/throttling.ts';
import { log2, pow } from '../../lib/engine/more-math.ts';
import { CGROUP_ROOT, isKernelPath } from '../../lib/linux/absent-files.ts';
import { baseName, isWithin, parentOf } from '../../lib/paths.ts';
import { ShellError } from '../../sh/task.ts';
import { containerConfigOf } from '../container/container-process.ts';
import { pauseRows } from '../containerd/process-namespaces.ts';
import { type Cgroup, type CgroupMachine, cgroupTree } from './tree.ts';

/** The cgroups that a process sees, by their path below the mount point. */
export interface CgroupView {
  readonly machine: CgroupMachine;
  readonly tree: ReadonlyMap<string, Cgroup>;
  /** The pids of its only cgroup, in a container's PID namespace. */
  readonly pids?: () => readonly number[];
}

export function nodeCgroups(machine: CgroupMachine): CgroupView {
  return { machine, tree: cgroupTree(machine) };
}

export function isCgroupPath(path: string): boolean {
  return isWithin(path, CGROUP_ROOT);
}

export function isCgroup({ tree }: CgroupView, path: string): boolean {
  return tree.has(path.slice(CGROUP_ROOT.length));
}

export function cgroupNames(view: CgroupView, directory: string): string[] {
  const at = directory.slice(CGROUP_ROOT.length);
  const cgroup = view.tree.get(at);
  if (cgroup === undefined) return [];
  const children = [...view.tree.keys()].filter((path) => path !== '' && path === `${at}/${baseName(path)}`);
  return [...fileNames(cgroup), ...children.map(baseName)];
}

/** @throws ShellError for a file that only a real cgroup has, and for the cgroups of systemd's own units */
export function cgroupFile(view: CgroupView, path: string): string | undefined {
  if (isCgroup(view, path)) return undefined;
  const name = baseName(path);
  const cgroup = view.tree.get(parentOf(path).slice(CGROUP_ROOT.length));
  if (cgroup !== undefined && fileNames(cgroup).includes(name)) return `${FILES[name]?.(cgroup, view)}\n`.trimStart();
  const isOfSystemd =
    view.tree.get('')?.kind === 'root' && SYSTEMD.some((unit) => isWithin(path, `${CGROUP_ROOT}/${unit}`));
  if (isOfSystemd || (cgroup !== undefined && isKernelPath(`${CGROUP_ROOT}/${name}`)))
    throw new ShellError(`not simulated: ${path}`, 64);
  return undefined;
}

/** Only the kubelet and the runtime change cgroups. */
export function refuseCgroupChange(path: string): never {
  throw new ShellError(`not simulated: changing ${path}`, 64);
}

export function cpuList({ readFile }: Pick<CgroupMachine, 'readFile'>): string {
  const cores = processorCount(readFile);
  return cores > 1 ? `0-${cores - 1}` : '0';
}

const SYSTEMD = ['init.scope', 'system.slice', 'user.slice'];
const CONTROLLERS = 'cpuset cpu io memory hugetlb pids rdma misc';
const MIN_QUOTA_US = 1_000;

function fileNames({ kind }: Cgroup): readonly string[] {
  if (kind === 'root') return ['cgroup.controllers', 'cgroup.subtree_control', 'cpu.stat', 'cpuset.cpus.effective'];
  const lacking = {
    slice: ['memory.peak'],
    sandbox: ['cgroup.subtree_control'],
    container: ['cgroup.subtree_control'],
  }[kind];
  return Object.keys(FILES).filter((name) => !lacking.includes(name));
}

const FILES: Readonly<Record<string, (cgroup: Cgroup, view: CgroupView) => string | number>> = {
  'cgroup.controllers': () => CONTROLLERS,
  'cgroup.procs': (cgroup, view) => (cgroup.kind === 'slice' ? '' : (view.pids?.() ?? pidsIn(cgroup, view)).join('\n')),
  'cgroup.subtree_control': () => CONTROLLERS,
  'cgroup.type': () => 'domain',
  'cpu.max': ({ limits: { cpuLimitMillis } }) =>
    `${cpuLimitMillis === 0 ? 'max' : Math.max(MIN_QUOTA_US, (cpuLimitMillis * CPU_PERIOD_US) / 1_000)} ${CPU_PERIOD_US}`,
  'cpu.stat': cpuStat,
  'cpu.weight': cpuWeight,
  'cpuset.cpus.effective': (_cgroup, { machine }) => cpuList(machine),
  'memory.current': usedBytes,
  'memory.events': ({ oomKills: n }) => `low 0\nhigh 0\nmax ${n}\noom ${n}\noom_kill ${n}\noom_group_kill ${n}`,
  'memory.high': () => 'max',
  'memory.low': () => 0,
  'memory.max': ({ limits }) => wholePages(limits.memoryLimitBytes) || 'max',
  'memory.min': () => 0,
  'memory.oom.group': ({ kind }) => (kind === 'container' ? 1 : 0),
  'memory.peak': (cgroup) => Math.max(usedBytes(cgroup), wholePages(cgroup.containers[0]?.peakMemoryBytes ?? 0)),
  'memory.stat': (cgroup) => {
    const shared = (cgroup.leftBytes ?? 0) + sum(cgroup.containers.map(({ tmpfsBytes = 0 }) => wholePages(tmpfsBytes)));
    return `anon ${usedBytes(cgroup) - shared}\nfile ${shared}\nkernel 0\nshmem ${shared}`;
  },
  'memory.swap.current': () => 0,
  'memory.swap.max': ({ kind, limits }) => (kind === 'container' && limits.memoryLimitBytes > 0 ? 0 : 'max'),
  'pids.current': (cgroup, view) =>
    view.pids?.().length ?? cgroup.sandboxes + sum(processesIn(cgroup, view).map(({ parts }) => parts?.length ?? 1)),
  'pids.max': ({ kind }) => (kind === 'slice' ? 'max' : 9_437),
};

function pidsIn(cgroup: Cgroup, view: CgroupView): number[] {
  const pauses = pauseRows(view.machine).filter(({ pauseOf }) => pauseOf === cgroup.sandboxId);
  return [...pauses, ...processesIn(cgroup, view)].map(({ pid }) => pid);
}

function processesIn({ containers }: Cgroup, { machine }: CgroupView) {
  return machine
    .processes()
    .filter(({ config }) => containers.some(({ id }) => id === containerConfigOf(config)?.container));
}

/** Only a cgroup with a limit has periods. A container's limit throttles its slice only if the slice has no more. */
function cpuStat({ kind, limits, containers }: Cgroup, { machine }: CgroupView): string {
  const used = Math.round(
    kind === 'root' ? machine.machineCpuTime() : sum(containers.map(({ process }) => machine.cpuTime(process))),
  );
  const counted = kind === 'container' || limits.cpuLimitMillis > 0 ? containers : [];
  const atLimit = counted
    .filter(({ config }) => config.cpuLimitMillis >= limits.cpuLimitMillis)
    .map(({ process }) => machine.cpuThrottling(process));
  const user = Math.round(used * 0.7);
  return `usage_usec ${used}
user_usec ${user}
system_usec ${used - user}
nr_periods ${Math.max(0, ...counted.map(({ process }) => machine.cpuThrottling(process).periods))}
nr_throttled ${Math.max(0, ...atLimit.map(({ throttledPeriods }) => throttledPeriods))}
throttled_usec ${Math.round(sum(atLimit.map(({ throttledUs }) => throttledUs)))}
nr_bursts 0
burst_usec 0`;
}

/**
 * The kubelet converts the CPU shares of its slices linearly; runc converts those of containers so that the defaults of cgroup v1 and v2 match.
 * @source github.com/opencontainers/cgroups utils.go ConvertCPUSharesToCgroupV2Value
 */
function cpuWeight({ kind, limits }: Cgroup): number {
  if (kind === 'slice') return sliceWeight(limits.cpuRequestMillis);
  const shares = cpuShares(limits.cpuRequestMillis);
  if (shares === 2) return 1;
  const power = log2(shares);
  return Math.ceil(pow(10, (power * power + 125 * power) / 612 - 7 / 34));
}

function usedBytes({ containers, leftBytes = 0 }: Cgroup): number {
  return leftBytes + sum(containers.map(({ memoryBytes }) => wholePages(memoryBytes)));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
