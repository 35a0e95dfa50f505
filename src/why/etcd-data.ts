/** Explains an etcd that runs on the wrong data directory. */
import type { EtcdDisk } from '../sim/etcd/server-memory.ts';
import { etcdDiskOf, isEtcdDisk } from '../sim/observe.ts';
import { type Case, type Finding, finding } from './finding.ts';
import { inputOnFile } from './past-inputs.ts';
import { MANIFESTS } from './static-pods.ts';

/** etcd has started anew in an empty directory, while the cluster's objects are in another one. */
export function whyEmptyData(the: Case): Finding | undefined {
  for (const host of the.state.hosts.values()) {
    const { name, disks } = host;
    const [path] = [...disks].find(([, disk]) => isEtcdDisk(disk) && hasCluster(disk)) ?? [];
    const current = etcdDiskOf(host);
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
