/** Files that every machine has without storing them: its accounts, the settings of sshd, and the kernel's tables. */

import { TMPFS } from '../../../sim/kernel/files/disks.ts';
import { SWAPS, SWAPS_HEADER } from '../../../sim/kernel/files/swap.ts';
import type { Host } from '../../../sim/kernel/state.ts';
import { BOOT_MODULES, MODULES } from '../../../sim/lib/linux/kernel-modules.ts';
import { GROUPS, SYSTEM_FILES, USERS } from '../../../sim/lib/linux/system-files.ts';

const KERNEL_MOUNTS = ['proc /proc proc rw', 'sysfs /sys sysfs rw', 'cgroup2 /sys/fs/cgroup cgroup2 rw'];

/** @param user  the shell's user, who has an account besides those of every Debian */
export function systemFiles(machine: () => Host, user: string): ReadonlyMap<string, () => string> {
  return new Map<string, () => string>([
    ...Array.from(SYSTEM_FILES, ([path, text]) => [path, () => text] as const),
    ['/etc/group', () => GROUPS + (user === 'root' ? '' : `${user}:x:1000:\n`)],
    ['/etc/passwd', () => USERS + (user === 'root' ? '' : `${user}:x:1000:1000::/root:/bin/bash\n`)],
    [MODULES, () => BOOT_MODULES],
    ['/proc/mounts', () => mountTable(machine())],
    [SWAPS, () => SWAPS_HEADER],
  ]);
}

function mountTable(host: Host): string {
  const memory = host.linux.get(TMPFS);
  const isInMemory = (path: string) => memory instanceof Set && memory.has(path);
  const disks = [...host.smallDisks.keys()].filter((path) => !isInMemory(path));
  const rows = [
    '/dev/vda1 / ext4 rw,relatime',
    ...KERNEL_MOUNTS,
    ...disks.map((path, index) => `/dev/vd${'bcdefgh'[index] ?? 'z'} ${path} ext4 rw,relatime`),
    ...[...host.smallDisks].flatMap(([path, bytes]) =>
      isInMemory(path) ? `tmpfs ${path} tmpfs rw,size=${Math.ceil(bytes / 1_024)}k` : [],
    ),
  ];
  return rows.map((row) => `${row} 0 0\n`).join('');
}
