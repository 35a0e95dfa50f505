/** Files that real Linux has and the simulation lacks. Each name also stands for everything below it; `*` is any text within one name. */

import { isRealParameter, parameterAt, SYSCTL } from './kernel-parameters.ts';

export const CGROUP_ROOT = '/sys/fs/cgroup';

/** Rows of `directory name…`. Containers have these too. */
const OF_KERNEL = `
/proc buddyinfo cgroups cmdline config.gz cpuinfo crypto devices diskstats filesystems fs interrupts iomem irq kallsyms kcore keys kmsg loadavg locks meminfo
/proc modules net partitions pressure schedstat slabinfo softirqs stat swaps sysrq-trigger sysvipc uptime version vmstat zoneinfo
/proc/PID attr cgroup cmdline comm cpuset cwd environ exe fdinfo gid_map io limits loginuid maps mem mountinfo mounts mountstats net ns oom_adj oom_score
/proc/PID oom_score_adj sched setgroups smaps smaps_rollup stack stat statm status task uid_map wchan
/proc/sys
/sys block bus class dev devices firmware kernel module power
/sys/fs bpf ext4 fuse pstore
${CGROUP_ROOT} cgroup.* cpu.* cpuset.* hugetlb.* io.* memory.* pids.*`;

/** A row without names only says that the directory's list is incomplete. */
const OF_MACHINE = `
/proc/PID fd root
/boot config-* grub initrd.img-* vmlinuz-*
/dev block disk fuse kmsg log loop* mapper mem net ptmx vd*
/etc adduser.conf alternatives apparmor audit chrony cloud cron.* crontab dhcp environment gshadow host.conf hosts.allow hosts.deny init.d iproute2 iscsi issue
/etc ld.so.* locale.gen localtime login.defs logrotate.* modprobe.d motd mtab netplan network nftables.conf nsswitch.conf pam.d protocols rsyslog.* security
/etc shadow shells skel subgid subuid sudoers sudoers.d timezone udev ufw
/etc/apt apt.conf.d preferences.d sources.list trusted.gpg.d
/etc/default grub locale ssh ufw
/etc/ssh moduli ssh_config ssh_config.d ssh_host_* sshd_config.d
/etc/ssl openssl.cnf
/etc/systemd *.conf network
/run
/run/containerd containerd.sock io.containerd.* runc
/run/systemd journal
/run/systemd/system
/run/systemd/resolve stub-resolv.conf
/usr/lib modules os-release sysctl.d x86_64-linux-gnu
/usr/share doc man zoneinfo
/var/lib
/var/lib/apt
/var/lib/cni/flannel
/var/lib/cni/results
/var/lib/containerd io.containerd.*
/var/lib/dpkg
/var/lib/kubelet cpu_manager_state memory_manager_state pod-resources pods-api
/var/lib/kubelet/device-plugins kubelet.sock
/var/run
/var/run/containerd containerd.sock io.containerd.* runc
/var/log apt auth.log btmp cloud-init*.log dpkg.log journal kern.log lastlog wtmp`;

/** Directory → names. */
const tableOf = (text: string): ReadonlyMap<string, readonly string[]> => {
  const table = new Map<string, string[]>();
  for (const [directory = '', ...names] of text.split('\n').map((row) => row.split(' ')))
    table.set(directory, [...(table.get(directory) ?? []), ...names]);
  return table;
};

const [KERNEL, MACHINE] = [tableOf(OF_KERNEL), tableOf(OF_MACHINE)];

function isListed(table: ReadonlyMap<string, readonly string[]>, path: string): boolean {
  const parts = path.replace(/^\/proc\/(\d+|self|thread-self)\//, '/proc/PID/').split('/');
  return parts.some((name, at) =>
    table.get(parts.slice(0, at).join('/'))?.some((pattern) => fitsPattern(pattern, name)),
  );
}

export function fitsPattern(pattern: string, name: string): boolean {
  const [start = '', end] = pattern.split('*');
  return end === undefined ? name === start : name.startsWith(start) && name.endsWith(end);
}

export function isKernelPath(path: string): boolean {
  if (path.startsWith(SYSCTL)) return isRealParameter(parameterAt(path));
  return (path.startsWith('/proc/') || path.startsWith('/sys/')) && isListed(KERNEL, path);
}

const anyProcess = (directory: string) => directory.replace(/^\/proc\/(\d+|self)$/, '/proc/PID');

/** Whether a real kernel has files in this directory that are not simulated. */
export function lacksKernelNames(directory: string): boolean {
  return KERNEL.has(anyProcess(directory));
}

/** The same for a whole machine. */
export function lacksNames(directory: string): boolean {
  return lacksKernelNames(directory) || MACHINE.has(anyProcess(directory));
}

/** In Debian, /lib is a link to /usr/lib. */
export function isMachinePath(path: string): boolean {
  return isKernelPath(path) || isListed(MACHINE, path.replace(/^\/lib\//, '/usr/lib/'));
}
