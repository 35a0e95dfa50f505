/** The kernel parameters besides those that the simulated network keeps, with their values on a fresh Debian 13. */

/** Rows of `directory name=value…`; a comma in a value stands for a tab. */
function table(text: string): ReadonlyMap<string, string> {
  const rows = text.trim().split('\n');
  return new Map(
    rows.flatMap((row) => {
      const [directory, ...settings] = row.split(' ');
      return settings
        .map((setting) => setting.split('='))
        .map(([name, value = '']): [string, string] => [`${directory}.${name}`, value.replaceAll(',', '\t')]);
    }),
  );
}

/** Limits that nothing here reaches, and tuning of what is not simulated. A machine keeps a new value until it boots. */
export const TUNABLE_PARAMETERS = table(`
fs aio-max-nr=65536 file-max=9223372036854775807 nr_open=1073741816 suid_dumpable=0
fs.inotify max_queued_events=16384 max_user_instances=128 max_user_watches=65536
kernel core_pattern=core kptr_restrict=0 panic=10 panic_on_oops=1 pid_max=4194304 randomize_va_space=2 threads-max=63000
kernel msgmax=8192 msgmnb=16384 shm_rmid_forced=0 shmall=18446744073692774399 shmmax=18446744073692774399 shmmni=4096
kernel.keys root_maxbytes=25000000 root_maxkeys=1000000
net.bridge bridge-nf-call-arptables=1
net.core netdev_max_backlog=1000 rmem_default=212992 rmem_max=212992 somaxconn=4096 wmem_default=212992 wmem_max=212992
net.ipv4 tcp_fin_timeout=60 tcp_max_syn_backlog=512 tcp_max_tw_buckets=32768 tcp_slow_start_after_idle=1 tcp_syncookies=1 tcp_timestamps=1
net.ipv4 tcp_notsent_lowat=4294967295 tcp_rmem=4096,131072,6291456 tcp_tw_reuse=2 tcp_wmem=4096,16384,4194304
net.ipv4.neigh.default gc_thresh1=128 gc_thresh2=512 gc_thresh3=1024
net.ipv6.conf.all forwarding=0
vm dirty_background_ratio=10 dirty_ratio=20 max_map_count=1048576 min_free_kbytes=67584 overcommit_memory=0 swappiness=60 vfs_cache_pressure=100`);

/** The simulation behaves as with these values, so it refuses others. */
const FIXED_PARAMETERS = table(`
kernel dmesg_restrict=1 ostype=Linux
net.ipv4 icmp_echo_ignore_all=0 ip_default_ttl=64 ip_local_port_range=32768,60999 ip_nonlocal_bind=0 ip_unprivileged_port_start=1024
net.ipv4 tcp_keepalive_intvl=75 tcp_keepalive_probes=9 tcp_keepalive_time=7200 tcp_retries2=15 tcp_syn_retries=6
net.ipv4.conf.all rp_filter=0
net.ipv6.conf.all disable_ipv6=0
vm nr_hugepages=0 panic_on_oom=0`);

export const USUAL_PARAMETERS: ReadonlyMap<string, string> = new Map([...TUNABLE_PARAMETERS, ...FIXED_PARAMETERS]);

/** Families of the thousand other parameters. Those of IPv4 are narrow, so that a misspelt `ip_forward` gets the real error. */
const REAL_PARAMETER =
  /^(abi|debug|dev|fs|kernel|sunrpc|user|vm)(\.|$)|^net\.(bridge\.bridge-nf-(filter|pass)|core|ipv6|mptcp|netfilter|nf_conntrack_max$|unix)|^net\.ipv4\.(cipso|conf|fib|fwmark|icmp|igmp|inet_peer|ip_(auto|dyn|early|forward_|local|no)|ipfrag|neigh|nexthop|ping|raw|route|tcp_(?!tw_recycle)|udp|vs|xfrm)/;

export function isRealParameter(name: string): boolean {
  return REAL_PARAMETER.test(name);
}

export const SYSCTL = '/proc/sys/';

/** Whether a parameter has one value for the whole machine. The others belong to a network, IPC or UTS namespace. */
export function isOfMachine(name: string): boolean {
  return TUNABLE_PARAMETERS.has(name) && !/^(net\.|kernel\.(msg|shm))/.test(name);
}

export const parameterPath = (name: string) => SYSCTL + name.replaceAll('.', '/');
export const parameterAt = (path: string) => path.slice(SYSCTL.length).replaceAll('/', '.');
