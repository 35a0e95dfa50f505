/** Directories that exist on a machine even when empty. */

export const ALWAYS = [
  '/bin', '/dev', '/etc/default', '/home', '/media', '/mnt', '/opt', '/proc/sys/net/ipv4', '/proc/sys/net/netfilter', '/root', '/run', '/srv', '/sys/fs/cgroup',
  '/tmp', '/usr/bin', '/usr/lib', '/usr/local/bin', '/usr/sbin', '/var/lib', '/var/log', '/var/tmp',
]; // biome-ignore format: a list of names reads best as running text
export const ON_NODES = [
  ...ALWAYS, '/etc/apparmor.d', '/etc/kubernetes/manifests', '/etc/modules-load.d', '/etc/ssh', '/etc/sysctl.d', '/etc/systemd/system',
  '/var/lib/kubelet', '/var/log/containers', '/var/log/pods',
]; // biome-ignore format: a list of names reads best as running text

/** Directories of a node in which real programs keep files that are not simulated, by the program that creates them. */
export const CREATED_BY = {
  debian: ['/run/systemd/system', '/var/lib/apt', '/var/lib/dpkg'],
  containerd: ['/run/containerd', '/var/run/containerd'],
  kubelet: ['/var/lib/kubelet/device-plugins', '/var/lib/kubelet/plugins', '/var/lib/kubelet/plugins_registry'],
  cni: ['/var/lib/cni/results'],
} as const;
