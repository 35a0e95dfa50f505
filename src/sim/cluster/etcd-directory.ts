/** What commands do to a data directory of etcd as a whole. */

import { readSnapshot } from '../k8s/api/protocols/etcd-maintenance.ts';
import { type RestoreOptions, restoredDisk, restoreError } from '../k8s/etcd/start/restore.ts';
import { putFile } from '../kernel/files/disk-files.ts';
import { wallMs } from '../kernel/hosts.ts';
import type { Host, KernelState } from '../kernel/state.ts';
import { etcdFileAt, etcdFilesAround, etcdFoldersIn } from './observe/etcd-files.ts';

/** @param file  a snapshot, or a member's database @returns an error message, or undefined */
export function restoreEtcd(
  state: KernelState,
  host: Host,
  file: string,
  directory: string,
  options: RestoreOptions,
): string | undefined {
  const wrongFlags = restoreError(options);
  if (wrongFlags !== undefined) return wrongFlags;
  const blob = readSnapshot(host.files.get(file)?.content ?? etcdFileAt(state, host, file)?.content() ?? '');
  if (blob === undefined) return 'invalid database';
  if (etcdFoldersIn(host, directory).length > 0) return `data-dir "${directory}" exists`;
  host.disks.set(directory, restoredDisk(blob, options));
  return undefined;
}

/** Turns etcd's files into stored ones, which can be changed and removed one by one. */
export function storeEtcdFiles(state: KernelState, host: Host, directory: string): void {
  const modifiedMs = wallMs(state, host.name);
  const node = { uid: 0, gid: 0, target: '', modifiedMs };
  for (const path of [directory, ...etcdFoldersIn(host, directory)])
    if (!host.nodes.has(path)) host.nodes.set(path, Object.freeze({ ...node, kind: 'directory', mode: 0o700 }));
  for (const { path, content, sizeBytes, mode } of etcdFilesAround(state, host, `${directory}/member`)) {
    if (host.files.has(path)) continue;
    const text = content();
    putFile(
      host.files,
      path,
      Object.freeze({ content: text, modifiedMs, ...(sizeBytes > text.length && { size: sizeBytes }) }),
    );
    if (!host.nodes.has(path)) host.nodes.set(path, Object.freeze({ ...node, kind: 'file', mode }));
  }
  for (const [path, { kind }] of host.nodes)
    if (kind === 'removed' && path.startsWith(`${directory}/member/`)) host.nodes.delete(path);
}
