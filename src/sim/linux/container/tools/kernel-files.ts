/** Files that the kernel provides in a container below `/proc`. */

import { isKernelPath } from '../../../lib/linux/absent-files.ts';
import { capabilityMask } from '../../../lib/linux/capabilities.ts';
import { environmentOf } from '../../../sh/expansion/variables.ts';
import { type ProcessRow, processes, programOf } from '../../../sh/interpreter/process-list.ts';
import { isNamespaceDirectory, namespaceNames } from '../../../sh/namespace-files.ts';
import { ShellError } from '../../../sh/task.ts';
import {
  loadText,
  type MeasuredRow,
  measuredProcesses,
  statusText,
  uptimeText,
} from '../../../sh/tools/system/usage.ts';
import { cpuList } from '../../cgroups/files.ts';
import { appArmorLabel } from '../confinement.ts';
import type { ContainerContext } from '../container-run.ts';
import { cgroupOfProcess } from './container-cgroups.ts';
import { containerOf } from './container-image.ts';
import { descriptorNames, isDescriptorDirectory } from './descriptor-files.ts';
import { sysctlValue } from './sysctl-values.ts';

export function kernelFile(run: ContainerContext, path: string): string | undefined {
  if (!path.startsWith('/proc/')) return undefined;
  const [, owner = '', name = ''] = /^\/proc\/(\d+|self|thread-self)\/(\w+|attr\/current)$/.exec(path) ?? [];
  if (owner === '') return machineFiles[path.slice('/proc/'.length)]?.(run) ?? sysctlFile(run, path);
  const pid = /^\d/.test(owner) ? Number(owner) : run.task.pid;
  const row = measuredProcesses(run).find((one) => one.pid === pid);
  return row === undefined ? undefined : processFiles[name]?.(run, row);
}

function sysctlFile(run: ContainerContext, path: string): string | undefined {
  const value = sysctlValue(run, path.replace('/proc/sys/', '').replaceAll('/', '.'));
  return value && `${value}\n`;
}

/** Which users of the node those of the container are. */
function userMap(run: ContainerContext): string {
  const first = containerOf(run)?.config.security?.firstHostUser;
  return `${[0, first ?? 0, first === undefined ? 2 ** 32 - 1 : 65_536].map((id) => String(id).padStart(10)).join(' ')}\n`;
}

/** @throws ShellError if a real kernel has this file, which `kernelFile` lacks */
export function refuseAbsentFile(run: ContainerContext, path: string): void {
  if (!isKernelPath(path)) return;
  const pid = /^\/proc\/(\d+)\//.exec(path)?.[1];
  if (pid === undefined || pidsOf(run).includes(pid)) throw new ShellError(`not simulated: ${path}`, 64);
}

export function kernelNames(run: ContainerContext, directory: string): readonly string[] {
  if (directory === '/proc')
    return [
      ...Object.keys(machineFiles).filter((name) => !name.includes('/')),
      'cpuinfo',
      'meminfo',
      'self',
      ...pidsOf(run),
    ];
  const [, owner] = /^\/proc\/(\d+|self)$/.exec(directory) ?? [];
  return owner === undefined
    ? [...namespaceNames(run, directory), ...descriptorNames(run, directory)]
    : [...Object.keys(processFiles).filter((name) => !name.includes('/')), 'fd', 'ns'];
}

export function isKernelDirectory(run: ContainerContext, path: string): boolean {
  const pid = /^\/proc\/(\d+)$/.exec(path)?.[1];
  if (pid !== undefined) return pidsOf(run).includes(pid);
  return isNamespaceDirectory(run, path) || isDescriptorDirectory(run, path);
}

function pidsOf(run: ContainerContext): string[] {
  return processes(run).map(({ pid }) => String(pid));
}

/** A file of the node's /proc that is the same in all namespaces. */
export function sharedKernelFile(run: ContainerContext, path: string): string | undefined {
  const name = path.slice('/proc/'.length);
  return SHARED_NAMES.includes(name) && path.startsWith('/proc/') ? machineFiles[name]?.(run) : undefined;
}

export const SHARED_NAMES = ['loadavg', 'uptime', 'version'];

const machineFiles: Readonly<Record<string, (run: ContainerContext) => string>> = {
  loadavg: loadText,
  mounts: ({ io }) => io.readFile('/proc/mounts') ?? '',
  uptime: uptimeText,
  version: () => 'Linux version 6.12.48+deb13-amd64 (debian-kernel@lists.debian.org) #1 SMP\n',
  'sys/kernel/hostname': ({ io }) => `${io.hostname}\n`,
  'sys/kernel/osrelease': () => '6.12.48+deb13-amd64\n',
};

const processFiles: Readonly<Record<string, (run: ContainerContext, row: MeasuredRow) => string | undefined>> = {
  'attr/current': ({ me }) => `${appArmorLabel(me.config)}\n`,
  cgroup: (run, row) => {
    const path = cgroupOfProcess(run, row);
    return path && `0::${path}\n`;
  },
  cmdline: (_run, { command }) => (isTitle(command) ? command : `${command.split(' ').join('\0')}\0`),
  comm: (_run, { command }) => `${programOf(command).slice(0, 15)}\n`,
  environ: (run, row) => Array.from(variablesOf(run, row), ([key, value]) => `${key}=${value}\0`).join(''),
  gid_map: userMap,
  limits: () => limits,
  mounts: ({ io }) => io.readFile('/proc/mounts') ?? '',
  oom_score_adj: (run) => `${containerOf(run)?.config.oomScoreAdjust ?? 0}\n`,
  status: statusOf,
  uid_map: userMap,
};

/** nginx and others replace their command line by a title. */
function isTitle(command: string): boolean {
  return /^\S+: /.test(command);
}

function variablesOf(
  { io, task }: ContainerContext,
  { process, uid }: ProcessRow,
): Iterable<readonly [string, string]> {
  if (process === undefined) return environmentOf(task);
  const env = io.processes().find(({ id }) => id === process)?.env;
  return Object.entries({ ...env, HOME: env?.['HOME'] ?? (uid === 0 ? '/root' : '/') });
}

function statusOf({ me, io }: ContainerContext, row: MeasuredRow): string {
  const { gid = 0, groups = [0] } = me.config?.user ?? {};
  const { confinement } = me.config ?? {};
  const bounding = capabilityMask(confinement?.capabilities);
  const held = row.uid === 0 ? bounding : '0000000000000000';
  const isFiltered = confinement?.seccomp !== undefined;
  return `${statusText(row, gid, groups)}CapInh:\t0000000000000000
CapPrm:\t${held}
CapEff:\t${held}
CapBnd:\t${bounding}
CapAmb:\t0000000000000000
NoNewPrivs:\t${confinement?.noNewPrivs === true ? 1 : 0}
Seccomp:\t${isFiltered ? 2 : 0}
Seccomp_filters:\t${isFiltered ? 1 : 0}
Cpus_allowed_list:\t${cpuList(io)}
`;
}

/** @source containerd internal/cri/server/container_create.go: by default, a container inherits containerd's limits */
const limits = [
  ['Limit', 'Soft Limit', 'Hard Limit', 'Units'],
  ['Max cpu time', 'unlimited', 'unlimited', 'seconds'],
  ['Max file size', 'unlimited', 'unlimited', 'bytes'],
  ['Max data size', 'unlimited', 'unlimited', 'bytes'],
  ['Max stack size', '8388608', 'unlimited', 'bytes'],
  ['Max core file size', 'unlimited', 'unlimited', 'bytes'],
  ['Max resident set', 'unlimited', 'unlimited', 'bytes'],
  ['Max processes', 'unlimited', 'unlimited', 'processes'],
  ['Max open files', '1048576', '1048576', 'files'],
  ['Max locked memory', '8388608', '8388608', 'bytes'],
  ['Max address space', 'unlimited', 'unlimited', 'bytes'],
  ['Max file locks', 'unlimited', 'unlimited', 'locks'],
  ['Max pending signals', '31516', '31516', 'signals'],
  ['Max msgqueue size', '819200', '819200', 'bytes'],
  ['Max nice priority', '0', '0', ''],
  ['Max realtime priority', '0', '0', ''],
  ['Max realtime timeout', 'unlimited', 'unlimited', 'us'],
]
  .map(
    ([name = '', soft = '', hard = '', unit = '']) =>
      `${name.padEnd(25)} ${soft.padEnd(20)} ${hard.padEnd(20)} ${unit.padEnd(10)}\n`,
  )
  .join('');
