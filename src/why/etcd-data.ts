/** A machine can have several data directories of etcd, as after a restore. Only the one that etcd runs on counts. */
import type { EtcdDisk, EtcdMemory } from '../sim/etcd/server-memory.ts';
import type { KernelState } from '../sim/kernel/state.ts';
import { isEtcdDisk } from '../sim/observe.ts';
import { type Case, type Finding, finding } from './finding.ts';
import { inputOnFile } from './past-inputs.ts';
import { MANIFESTS } from './static-pods.ts';

/** The data directory of the control plane's etcd on a machine, while it runs. */
function diskInUse(state: KernelState, host: string): EtcdDisk | undefined {
  for (const [id, { program, exitCode, memory }] of state.processes)
    if (
      program === 'etcd' &&
      exitCode === undefined &&
      (id === `${host}/etcd` || id.startsWith(`${host}/kube-system/etcd-`))
    )
      return (memory as EtcdMemory).server?.disk;
  return undefined;
}

/** The state without the data directories that etcd has left behind, so that objects are read from the current one. */
export function withCurrentData(state: KernelState): KernelState {
  const hosts = new Map(state.hosts);
  for (const [name, host] of state.hosts) {
    if ([...host.disks.values()].filter(isEtcdDisk).length < 2) continue;
    const current = diskInUse(state, name);
    if (current === undefined) continue;
    const disks = [...host.disks].filter(([, disk]) => !isEtcdDisk(disk) || disk === current);
    hosts.set(name, { ...host, disks: new Map(disks) });
  }
  return { ...state, hosts };
}

/** etcd has started anew in an empty directory, while the cluster's objects are in another one. */
export function whyEmptyData(the: Case): Finding | undefined {
  for (const { name, disks } of the.kernel.state.hosts.values()) {
    const [path] = [...disks].find(([, disk]) => isEtcdDisk(disk) && hasCluster(disk)) ?? [];
    const current = path === undefined ? undefined : diskInUse(the.state, name);
    if (path === undefined || current === undefined || hasCluster(current)) continue;
    return finding(
      (words) => words.emptyData(`${name}/etcd`, path),
      inputOnFile(the, name, (changed) => changed === `${MANIFESTS}/etcd.yaml`),
    );
  }
  return undefined;
}

/** kubeadm writes this ConfigMap once, and no component creates it again. */
function hasCluster({ store }: EtcdDisk): boolean {
  return store.mvcc.keys.has('/registry/configmaps/kube-system/kubeadm-config');
}
