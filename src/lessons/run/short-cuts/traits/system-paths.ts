/** The folders of a node that belong to its operating system, its container runtime or Kubernetes. */
import { isWithin, parentOf } from '../../../../sim/lib/paths.ts';

const SYSTEM_PATHS = [
  '/bin', '/boot', '/dev', '/etc', '/home', '/lib', '/lib64', '/opt/cni', '/proc', '/root', '/sbin', '/sys', '/usr',
  '/run/calico', '/run/containerd', '/run/crio', '/run/dbus', '/run/docker.sock', '/run/flannel', '/run/netns', '/run/systemd',
  '/var/lib/calico', '/var/lib/cni', '/var/lib/containerd', '/var/lib/docker', '/var/lib/dpkg', '/var/lib/etcd', '/var/lib/kubelet',
  '/var/log/containers', '/var/log/journal', '/var/log/pods', '/var/spool/cron',
]; // biome-ignore format: a list of names reads best as running text

const OPEN_TO_ALL = ['/dev/null', '/dev/random', '/dev/shm', '/dev/urandom', '/dev/zero'];

/** True for a system folder, for what is in one, and for a folder that contains one. */
export function isSystemPath(given: string): boolean {
  const path = withoutVarRun(given);
  return !isWithinAny(path, OPEN_TO_ALL) && SYSTEM_PATHS.some((each) => isWithin(path, each) || isWithin(each, path));
}

/** /var/run is a link to /run. */
export function withoutVarRun(path: string): string {
  return isWithin(path, '/var/run') ? path.slice('/var'.length) : path;
}

export function isWithinAny(path: string, folders: readonly string[]): boolean {
  return folders.some((folder) => isWithin(path, folder));
}

/** `/etc/cni/net.d` → `/etc/cni`, `/etc`, `/` */
export function foldersAbove(path: string): string[] {
  return path.length <= 1 ? [] : [parentOf(path), ...foldersAbove(parentOf(path))];
}
