/** The files and folders of etcd's data directories on a machine. They are not among the machine's stored files. */

import { DATA_FOLDERS, type DataFile, dataFiles, hasData } from '../../k8s/etcd/data-files.ts';
import type { Host, KernelState } from '../../kernel/state.ts';
import { etcdServersOf, isEtcdDisk } from './etcd.ts';

/** With its whole path. */
export interface EtcdFile extends DataFile {
  readonly directory: string;
  /** An etcd is running on that directory. */
  readonly isInUse: boolean;
}

/** The folders below a data directory; none if it has no data of etcd. */
export function etcdFoldersIn({ disks }: Host, directory: string): string[] {
  const disk = disks.get(directory);
  return isEtcdDisk(disk) && hasData(disk) ? DATA_FOLDERS.map((folder) => `${directory}/${folder}`) : [];
}

/** The data directory that `member`, or a path in it, belongs to. */
export function etcdDirectoryOf(host: Host, path: string): string | undefined {
  const end = `${path}/`.lastIndexOf('/member/');
  const directory = path.slice(0, end);
  return end > 0 && etcdFoldersIn(host, directory).length > 0 ? directory : undefined;
}

/** The files of the data directory that this path lies in. */
export function etcdFilesAround(state: KernelState, host: Host, path: string): EtcdFile[] {
  const directory = etcdDirectoryOf(host, path);
  const disk = directory === undefined ? undefined : host.disks.get(directory);
  if (directory === undefined || !isEtcdDisk(disk)) return [];
  const isInUse = etcdServersOf(state).some((server) => server.disk === disk);
  return dataFiles(disk, isInUse)
    .map((file) => ({ ...file, directory, isInUse, path: `${directory}/${file.path}` }))
    .filter((file) => host.nodes.get(file.path)?.kind !== 'removed');
}

/** A stored file at the same path comes first. */
export function etcdFileAt(state: KernelState, host: Host, path: string): EtcdFile | undefined {
  return host.files.has(path) ? undefined : etcdFilesAround(state, host, path).find((file) => file.path === path);
}
