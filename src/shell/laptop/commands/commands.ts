/** Our own commands by machine; bash's text tools are added to them. */

import { allHostsOf, type World } from '../../../sim/cluster/world.ts';
import type { ShellCommand } from '../context/command.ts';
import { clockCommands } from './clock.ts';
import { cloud } from './cloud.ts';
import { componentCommands } from './components.ts';
import { completeCrictl, runCrictl } from './crictl/command.lazy.ts';
import { completeEtcdctl, etcdctlReadsStdin, runEtcdctl, runEtcdutl } from './etcdctl/command.lazy.ts';
import { explain } from './explain.ts';
import { fault } from './fault.ts';
import { completeHelm, runHelmCommand } from './helm/command.lazy.ts';
import { helpCommands } from './help.ts';
import { runKind } from './kind/command.lazy.ts';
import { completeKubeadm, runKubeadm } from './kubeadm/command.lazy.ts';
import { kubectl } from './kubectl.ts';
import { hostnamectl, machineCommands } from './machine.ts';
import { completeMinikube, runMinikube } from './minikube/command.lazy.ts';
import { runPromtool } from './promtool.lazy.ts';
import { withOwnHelp } from './shared/own-help.ts';
import { securityCommands } from './system/app-armor.ts';
import { containerd } from './system/containerd.ts';
import { gpg } from './system/gpg.ts';
import { haproxy } from './system/haproxy.ts';
import { journalctl } from './system/journalctl.ts';
import { moduleCommands } from './system/modules.ts';
import { nsenter } from './system/network-namespaces.ts';
import { networkTools } from './system/network-tools.ts';
import { nfsCommands } from './system/nfs.ts';
import { interactiveBash, su, sudo } from './system/root-shells.ts';
import { scp } from './system/scp.ts';
import { ssh } from './system/ssh.ts';
import { sshCopyId } from './system/ssh-copy-id.ts';
import { sshKeygen } from './system/ssh-keygen.ts';
import { swapCommands } from './system/swap.ts';
import { service, systemctl } from './system/systemctl.ts';
import { timeTravel } from './time-travel.ts';
import { trace } from './trace.ts';
import { completeWhy, runWhy } from './why.lazy.ts';
import { runYq } from './yq/command.lazy.ts';

const why: ShellCommand = { name: 'why', run: runWhy, complete: completeWhy };

const alsoInPodNetwork = (command: ShellCommand): ShellCommand => ({ ...command, runsInPodNetwork: true });

const all: readonly ShellCommand[] = [
  kubectl,
  { name: 'helm', on: 'laptop', run: runHelmCommand, complete: completeHelm },
  { name: 'etcdctl', run: runEtcdctl, complete: completeEtcdctl, readsStdin: etcdctlReadsStdin },
  { name: 'etcdutl', on: 'controlPlanes', run: runEtcdutl },
  ...[sudo, su, interactiveBash, systemctl, service, journalctl, ...networkTools].map(alsoInPodNetwork),
  ssh,
  scp,
  sshCopyId,
  sshKeygen,
  { name: 'crictl', on: 'nodes', runsInPodNetwork: true, run: runCrictl, complete: completeCrictl },
  { name: 'kubeadm', on: 'nodes', run: runKubeadm, complete: completeKubeadm },
  ...componentCommands,
  haproxy,
  { name: 'promtool', on: 'laptop', run: runPromtool },
  { name: 'minikube', on: 'laptop', run: runMinikube, complete: completeMinikube },
  { name: 'yq', run: runYq },
  cloud,
  ...machineCommands,
  ...securityCommands,
  ...nfsCommands,
  ...[...clockCommands, fault, trace, explain, why, ...timeTravel].map(withOwnHelp),
  ...helpCommands.map(alsoInPodNetwork),
  // These replace the commands of the same names that are not simulated on the laptop.
  alsoInPodNetwork(nsenter),
  ...moduleCommands,
  ...swapCommands,
  { name: 'kind', on: 'laptop', run: runKind },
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
