/** Reads a machine's processes with their pids, and its open ports. Nothing here changes the machine. */

import { memoryOf } from '../../../sim/cluster/observe/processes.ts';
import { EXTERNAL } from '../../../sim/kernel/kernel.ts';
import { openPortsAt } from '../../../sim/kernel/network/ports.ts';
import { pidOfLife } from '../../../sim/kernel/processes.ts';
import type { Process } from '../../../sim/kernel/state.ts';
import { networkOf } from '../../../sim/linux/network/connection-routing.ts';
import { tunnelPorts } from '../../../sim/linux/network/encapsulation.ts';
import type { SystemdMemory } from '../../../sim/linux/systemd/systemd.machine.ts';
import type { ListeningPort } from '../../../sim/sh/host.ts';
import type { CommandIo } from './command.ts';

type OnMachine = Pick<CommandIo, 'gateway' | 'host'>;

export function stateOf(io: OnMachine) {
  return io.gateway.world.kernel.state;
}

export function machineOf(io: OnMachine) {
  const host = stateOf(io).hosts.get(io.host);
  if (host === undefined) throw new Error(`no host ${io.host}`);
  return host;
}

/** Processes of this machine, in the order of their start. */
export function processesOf(io: OnMachine): Process[] {
  return [...stateOf(io).processes.values()]
    .filter(({ host, program }) => host === io.host && program !== EXTERNAL)
    .sort((a, b) => a.life - b.life);
}

export function pidOf(io: OnMachine, process: Process): number {
  if (process.name === 'systemd') return 1;
  for (const unit of systemdOf(io)?.units.values() ?? []) if (unit.process === process.id) return unit.pid;
  return pidOfLife(process.life);
}

export function systemdOf(io: OnMachine): SystemdMemory | undefined {
  return memoryOf(stateOf(io).processes.get(`${io.host}/systemd`), 'systemd');
}

/** Name of the executable: `etcd gateway` is a separate program here, but its executable is `etcd`. */
export function binaryOf(program: string): string {
  return program.split(' ')[0] ?? '';
}

/** Listening ports in the machine's network namespace. */
export function openPorts(io: OnMachine): ListeningPort[] {
  const state = stateOf(io);
  return [...openPortsAt(state, io.host, machineOf(io).ip), ...tunnelPorts(networkOf(state, io.host))];
}

/** Age as systemctl prints it: `5s`, `1min 2s`, `3h 4min`. */
export function systemdAge(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1_000));
  if (seconds < 60) return `${seconds}s`;
  if (seconds < 3_600) return `${Math.floor(seconds / 60)}min${seconds % 60 === 0 ? '' : ` ${seconds % 60}s`}`;
  if (seconds < 86_400) return `${Math.floor(seconds / 3_600)}h ${Math.floor((seconds % 3_600) / 60)}min`;
  return `${Math.floor(seconds / 86_400)} days`;
}
