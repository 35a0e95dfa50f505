/** Explains an etcd that runs on the wrong data directory. */
import { etcdDiskOf, hasCluster, isEtcdDisk, truth } from '../sim/observe.ts';
import { type Case, type Finding, finding } from './finding.ts';
import { inputOnDisk, inputOnFile } from './past-inputs.ts';
import { MANIFESTS } from './static-pods.ts';

/** etcd has started anew in an empty directory, while the cluster's objects are in another one. */
export function whyEmptyData(the: Case): Finding | undefined {
  for (const host of the.state.hosts.values()) {
    const { name, disks } = host;
    const [path] = [...disks].find(([, disk]) => isEtcdDisk(disk) && hasCluster(disk)) ?? [];
    const current = etcdDiskOf(the.state, host);
    if (current === undefined || hasCluster(current)) continue;
    const removal = inputOnDisk(the, name);
    if (path === undefined) {
      // A new member gets its data from the others, and learners start etcd clusters of their own.
      const isOfCluster = current.store.mvcc === truth(the.state) && the.spec.machines !== 'bare';
      if (removal !== undefined && isOfCluster) return finding((words) => words.dataLost(`${name}/etcd`), removal);
      continue;
    }
    return finding(
      (words) => words.emptyData(`${name}/etcd`, path),
      inputOnFile(the, name, (changed) => changed === `${MANIFESTS}/etcd.yaml`) ?? removal,
    );
  }
  return undefined;
}
