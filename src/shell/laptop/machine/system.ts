/** What the tools of a machine learn about its user, its processes and its kernel. */

import { allHostsOf } from '../../../sim/cluster/world.ts';
import { hostOf } from '../../../sim/kernel/hosts.ts';
import { ringBuffer } from '../../../sim/kernel/kernel-log.ts';
import { parameterPath } from '../../../sim/lib/linux/kernel-parameters.ts';
import { processUsage } from '../../../sim/linux/cgroups/usage.ts';
import { containerConfigOf } from '../../../sim/linux/container/container-process.ts';
import { commandLineOf, hostRow, withChildren } from '../../../sim/linux/container/container-processes.ts';
import { pauseRows, processNamespaces } from '../../../sim/linux/containerd/process-namespaces.ts';
import { sandboxRecords } from '../../../sim/linux/containerd/sandbox-record.ts';
import type { Disk, Host, System } from '../../../sim/sh/host.ts';
import { type ProcessRow, taskRows } from '../../../sim/sh/interpreter/process-list.ts';
import type { CommandIo } from '../context/command.ts';
import { binaryOf, openPorts, pidOf, processesOf } from '../context/machine-state.ts';
import { cgroupMachine } from './cgroups.ts';
import { parameterNames, parameterOf } from './kernel-settings.ts';
import { NODE_PACKAGES } from './packages.ts';

export function machineSystem(
  place: Pick<CommandIo, 'gateway' | 'host' | 'user'> & { readonly disk: Disk },
): System & Pick<Host, 'otherProcesses'> {
  const { gateway, host, user, disk } = place;
  const machine = () => hostOf(gateway.world.kernel.state, host);
  const role = allHostsOf(gateway.world.spec).find(({ name }) => name === host)?.role;
  const uid = user === 'root' ? 0 : 1_000;
  return {
    account: () => ({ uid, gid: uid, name: user }),
    bootedAt: () => processesOf(place)[0]?.startedAt ?? 0,
    processUsage: () => ({ byId: processUsage(cgroupMachine(gateway, host)) }),
    kernelMessages: () => ringBuffer((name) => machine().logs.get(name)),
    sysctlNames: () => parameterNames(machine()),
    sysctl: (_run, name) => parameterOf(machine(), name),
    setSysctl: (_run, name, value) => disk.writeFile(parameterPath(name), value),
    listeningPorts: () => openPorts(place),
    namespacesOf: (_run, row) =>
      uid === 0 || row.uid === uid ? processNamespaces(cgroupMachine(gateway, host), row) : undefined,
    namedNetwork(inode) {
      const record = sandboxRecords(gateway.world.kernel.state, host).find(
        ({ namespaces }) => namespaces.net === inode,
      );
      return record?.netns === undefined ? undefined : { path: `/run/netns/${record.netns}`, id: record.veth?.netnsId };
    },
    packages: role === 'controlPlane' || role === 'worker' ? NODE_PACKAGES : undefined,
    otherProcesses({ me }) {
      const commands = taskRows(me, 0).map(({ command }) => command.split(' '));
      const all = processesOf(place).filter((process) => !isListenerOf(commands, commandLineOf(process)));
      const pids = new Map(all.map((process) => [process.id, pidOf(place, process)]));
      const infos = gateway.world.kernel.processes.list(host);
      const rows = new Map(infos.map((info) => [info.id, hostRow(info, infos)]));
      const simulated = all.map((process): ProcessRow => {
        const { command = '', uid = 0 } = rows.get(process.id) ?? {};
        const pid = pids.get(process.id) ?? 0;
        return {
          pid,
          owner: pid,
          // A shim detaches itself from containerd, so that its pod survives a restart.
          parent: process.program === 'containerd-shim' ? 1 : (pids.get(process.parent ?? '') ?? (pid === 1 ? 0 : 1)),
          ...(containerConfigOf(process.config) === undefined && { name: binaryOf(process.program) }),
          command,
          startedAt: process.startedAt,
          uid,
          isStopped: process.paused,
          isTool: '',
          process: process.id,
        };
      });
      const byId = new Map(infos.map((info) => [info.id, info]));
      return [
        ...simulated.flatMap((row) => withChildren(byId.get(row.process ?? ''), row)),
        ...pauseRows(cgroupMachine(gateway, host)),
      ];
    },
  };
}

/** `kubectl proxy` and `kubectl port-forward` listen through a process of the world, which must not be listed besides the shell's command. */
function isListenerOf(commands: readonly (readonly string[])[], commandLine: string): boolean {
  const [program, verb = ''] = commandLine.split(' ');
  return program === 'kubectl' && commands.some((words) => words[0] === program && words.includes(verb));
}
