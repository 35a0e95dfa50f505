/** Owners and modes of files. Pods and NFS clients see those on the cluster's machines. */
import type { FileNode } from '../sim/kernel/state.ts';
import type { Gateway } from './gateway.ts';

type Status = Pick<FileNode, 'mode' | 'uid' | 'gid'>;

/** Accounts that every Debian has. */
const ACCOUNTS = [
  { id: 0, user: 'root', group: 'root' },
  { id: 33, user: 'www-data', group: 'www-data' },
  { id: 65_534, user: 'nobody', group: 'nogroup' },
] as const;

export function nameOfId(kind: 'user' | 'group', id: number): string {
  return ACCOUNTS.find((account) => account.id === id)?.[kind] ?? String(id);
}

/** @returns undefined if it is neither a known name nor a number */
export function idOfName(kind: 'user' | 'group', name: string): number | undefined {
  return /^\d{1,9}$/.test(name) ? Number(name) : ACCOUNTS.find((account) => account[kind] === name)?.id;
}

/** @param path  without symbolic links */
export function setFileStatus(
  gateway: Gateway,
  host: string,
  path: string,
  isDirectory: boolean,
  status: Status,
): void {
  const { mode, uid, gid } = status;
  // Devices and the kernel's files are not on the simulated disk.
  if (
    isDirectory ||
    !/^\/(dev|proc|sys)\//.test(path) ||
    gateway.world.kernel.state.hosts.get(host)?.files.has(path) === true
  )
    gateway.inject({ type: 'set-file-status', host, path, kind: isDirectory ? 'directory' : 'file', mode, uid, gid });
}
