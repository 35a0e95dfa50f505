/** Our own commands by machine; bash's text tools are added to them. */

import { allHostsOf, type World } from '../sim/world.ts';
import type { ShellCommand } from './command.ts';
import { securityCommands } from './commands/app-armor.ts';
import { clockCommands } from './commands/clock.ts';
import { cloud } from './commands/cloud.ts';
import { componentCommands } from './commands/components.ts';
import { containerd } from './commands/containerd.ts';
import { crictl } from './commands/crictl.ts';
import { etcdctl, etcdutl } from './commands/etcdctl.ts';
import { explain } from './commands/explain.ts';
import { fault } from './commands/fault.ts';
import { gpg } from './commands/gpg.ts';
import { haproxy } from './commands/haproxy.ts';
import { helm } from './commands/helm.ts';
import { helpCommands } from './commands/help.ts';
import { journalctl } from './commands/journalctl.ts';
import { kubeadm } from './commands/kubeadm.ts';
import { kubectl } from './commands/kubectl.ts';
import { hostnamectl, machineCommands } from './commands/machine.ts';
import { moduleCommands } from './commands/modules.ts';
import { networkTools } from './commands/network-tools.ts';
import { nfsCommands } from './commands/nfs.ts';
import { promtool } from './commands/promtool.ts';
import { scp } from './commands/scp.ts';
import { ssh } from './commands/ssh.ts';
import { sshCopyId } from './commands/ssh-copy-id.ts';
import { sshKeygen } from './commands/ssh-keygen.ts';
import { swapCommands } from './commands/swap.ts';
import { service, systemctl } from './commands/systemctl.ts';
import { timeTravel } from './commands/time-travel.ts';
import { trace } from './commands/trace.ts';
import { whyCommand } from './commands/why.ts';

const all: readonly ShellCommand[] = [
  kubectl,
  helm,
  etcdctl,
  etcdutl,
  ssh,
  scp,
  sshCopyId,
  sshKeygen,
  systemctl,
  service,
  journalctl,
  crictl,
  kubeadm,
  ...componentCommands,
  haproxy,
  promtool,
  cloud,
  ...networkTools,
  ...machineCommands,
  ...securityCommands,
  ...nfsCommands,
  ...clockCommands,
  fault,
  trace,
  explain,
  whyCommand,
  ...timeTravel,
  ...helpCommands,
  // These replace the commands of the same names that are not simulated on the laptop.
  ...moduleCommands,
  ...swapCommands,
  hostnamectl,
  containerd,
  gpg,
];

const cache = new WeakMap<World, Map<string, ReadonlyMap<string, ShellCommand>>>();

export function commandsFor(world: World, host: string): ReadonlyMap<string, ShellCommand> {
  let byHost = cache.get(world);
  if (byHost === undefined) {
    byHost = new Map();
    cache.set(world, byHost);
  }
  let commands = byHost.get(host);
  if (commands === undefined) {
    const role = allHostsOf(world.spec).find(({ name }) => name === host)?.role ?? 'laptop';
    const isThere = ({ on }: ShellCommand) => {
      switch (on) {
        case undefined:
          return true;
        case 'laptop':
          return role === 'laptop';
        case 'controlPlanes':
          return role === 'controlPlane';
        case 'balancer':
          return role === 'balancer';
        case 'nodes':
          return role === 'controlPlane' || role === 'worker';
        case 'cluster':
          return role !== 'laptop';
      }
    };
    commands = new Map(all.filter(isThere).map((command) => [command.name, command]));
    byHost.set(host, commands);
  }
  return commands;
}
