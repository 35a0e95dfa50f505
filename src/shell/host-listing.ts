/** Directories of a machine and their contents, derived from its files, logs, disks and programs. */

import { parentOf } from '../sim/kernel/paths.ts';
import type { KernelState } from '../sim/kernel/state.ts';
import { SYSLOG } from './syslog.ts';

export interface Listing {
  /** Directory → names of its entries. */
  readonly directories: ReadonlyMap<string, ReadonlySet<string>>;
}

/** Directories that exist even when empty. */
const ALWAYS = [
  '/dev',
  '/etc',
  '/etc/default',
  '/home',
  '/media',
  '/mnt',
  '/opt',
  '/proc/sys/net/ipv4',
  '/proc/sys/net/netfilter',
  '/root',
  '/run',
  '/srv',
  '/sys',
  '/tmp',
  '/usr/bin',
  '/usr/lib',
  '/usr/local/bin',
  '/usr/sbin',
  '/var/lib',
  '/var/log',
  '/var/tmp',
];
const ON_NODES = [
  '/etc/apparmor.d',
  '/etc/kubernetes/manifests',
  '/etc/modules-load.d',
  '/etc/sysctl.d',
  '/etc/systemd/system',
  '/var/lib/kubelet',
  '/var/log/pods',
];
const DEVICES = ['null', 'tty', 'stdout', 'stderr'];

interface Cached {
  readonly key: string;
  readonly listing: Listing;
}

const cache = new WeakMap<KernelState, Map<string, Cached>>();

/** @param programs  names in /usr/bin */
export function cachedListing(state: KernelState, host: string, programs: ReadonlySet<string>): Listing {
  let byHost = cache.get(state);
  if (byHost === undefined) {
    byHost = new Map();
    cache.set(state, byHost);
  }
  const machine = state.hosts.get(host);
  const paths = [...(machine?.files.keys() ?? [])];
  const logs = [...(machine?.logs.keys() ?? [])].filter((name) => name.startsWith('/'));
  const disks = [...(machine?.disks.keys() ?? [])];
  const nodes = [...(machine?.nodes ?? [])].filter(([path, { kind }]) => kind !== 'removed' && !isInContainer(path));
  const nodeKey = nodes.map(([path, { kind, target }]) => kind + path + target).join();
  const key = [paths.join(), nodeKey, logs.length, disks.join(), programs.size].join('|');
  const known = byHost.get(host);
  if (known?.key === key) return known.listing;
  const found = new Map<string, Set<string>>([['/', new Set()]]);
  const addDirectory = (path: string): Set<string> => {
    let names = found.get(path);
    if (names === undefined) {
      names = new Set();
      found.set(path, names);
      addDirectory(parentOf(path)).add(path.slice(path.lastIndexOf('/') + 1));
    }
    return names;
  };
  const addFile = (path: string) => {
    if (path.startsWith('/.before-fault/')) return;
    addDirectory(parentOf(path)).add(path.slice(path.lastIndexOf('/') + 1));
  };
  ALWAYS.forEach(addDirectory);
  if (paths.includes('/usr/lib/systemd/system/kubelet.service')) {
    ON_NODES.forEach(addDirectory);
    addFile(SYSLOG);
  }
  paths.forEach(addFile);
  for (const [path, { kind }] of nodes) {
    if (kind === 'directory') addDirectory(path);
    else addFile(path);
  }
  logs.forEach(addFile);
  for (const disk of disks) {
    const names = addDirectory(disk);
    if (isEtcd(machine?.disks.get(disk))) {
      names.add('member');
      addDirectory(`${disk}/member/snap`);
      addDirectory(`${disk}/member/wal`);
    }
  }
  for (const name of DEVICES) addFile(`/dev/${name}`);
  for (const name of programs) addFile(`/usr/bin/${name}`);
  const sysctls = machine?.linux.get('network');
  if (typeof sysctls === 'object' && sysctls !== null && 'sysctls' in sysctls && sysctls.sysctls instanceof Map)
    for (const name of sysctls.sysctls.keys()) addFile(`/proc/sys/${String(name).replaceAll('.', '/')}`);
  const listing = { directories: found };
  byHost.set(host, { key, listing });
  return listing;
}

/** Changed files in a container's root file system; the image's own files are not on the machine's disk. */
function isInContainer(path: string): boolean {
  return path.startsWith('/var/lib/containerd/rootfs/');
}

function isEtcd(disk: unknown): boolean {
  return typeof disk === 'object' && disk !== null && 'wal' in disk;
}
