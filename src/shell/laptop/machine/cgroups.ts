/** Adds a machine's cgroups to the files that its shell sees. */

import { POD_CGROUPS, type PodCgroups } from '../../../sim/k8s/api/protocols/pod-cgroups.ts';
import { cpuReadings } from '../../../sim/kernel/cpu.ts';
import { hostOf } from '../../../sim/kernel/hosts.ts';
import { cgroupFile, cgroupNames, isCgroup, isCgroupPath, nodeCgroups } from '../../../sim/linux/cgroups/files.ts';
import { type CgroupMachine, scopeOf } from '../../../sim/linux/cgroups/tree.ts';
import { memoryOfHost } from '../../../sim/linux/cgroups/usage.ts';
import { containerConfigOf } from '../../../sim/linux/container/container-process.ts';
import { pauseRows } from '../../../sim/linux/containerd/process-namespaces.ts';
import type { BaseFiles } from '../../../sim/sh/host.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { containerdOf } from './directories.ts';

export function withCgroups<Files extends BaseFiles>(files: Files, gateway: Gateway, host: string): Files {
  const view = () => nodeCgroups(cgroupMachine(gateway, host));
  const overrides: Partial<BaseFiles> = {
    baseFile(run, path) {
      const pid = /^\/proc\/(\d+)\/cgroup$/.exec(path)?.[1];
      const scope = pid && scopeOfProcess(cgroupMachine(gateway, host), Number(pid));
      if (scope) return { text: `0::${scope}\n`, mode: 0o444 };
      if (!isCgroupPath(path)) return files.baseFile(run, path);
      const text = cgroupFile(view(), path);
      return text === undefined ? undefined : { text, mode: 0o444 };
    },
    baseNames: (run, path) => (isCgroupPath(path) ? cgroupNames(view(), path) : files.baseNames(run, path)),
    isBaseDirectory: (run, path) => (isCgroupPath(path) ? isCgroup(view(), path) : files.isBaseDirectory(run, path)),
  };
  return { ...files, ...overrides };
}

export function cgroupMachine({ world: { kernel } }: Gateway, name: string): CgroupMachine {
  const host = hostOf(kernel.state, name);
  return {
    ...cpuReadings(kernel.state, () => name),
    containerd: containerdOf(host),
    slices: host.linux.get(POD_CGROUPS) as PodCgroups | undefined,
    memory: memoryOfHost(host),
    processes: () => kernel.processes.list(name),
    readFile: (path) => host.files.get(path)?.content,
  };
}

function scopeOfProcess(machine: CgroupMachine, pid: number): string | undefined {
  const pause = pauseRows(machine).find((each) => each.pid === pid);
  const sandbox = machine.containerd?.sandboxes.get(pause?.pauseOf ?? '');
  if (sandbox !== undefined) return scopeOf(machine, { id: sandbox.id, podUid: sandbox.config.uid });
  const { config } = machine.processes().find((each) => each.pid === pid) ?? {};
  const container = machine.containerd?.containers.get(containerConfigOf(config)?.container ?? '');
  return container && scopeOf(machine, container);
}
