/**
 * Files of a node, from the distribution's packages and kubeadm.
 * The pod network uses the bridge plugin with the node's podCIDR and is configured when the machine is created. CPU and memory size are in
 * /proc.
 * @source cmd/kubeadm/app/phases/kubelet, packaging of kubelet and containerd
 */

import { quantityMilliValue, quantityValue } from '../../k8s/api/quantity.ts';
import { BRIDGE_CONFIG } from '../../k8s/client/netlink.ts';
import { CPU_QUOTA_FILE } from '../../kernel/cpu.ts';
import { SWAPS_HEADER } from '../../kernel/files/swap.ts';
import { nextUint32, randomStream } from '../../kernel/random.ts';
import { isIpv6 } from '../../lib/address.ts';
import { type InstalledPackage, PACKAGE_LIST, writePackageList } from '../../lib/linux/packages.ts';
import { minorOf } from '../../lib/versions/releases.ts';
import { yamlOf } from '../../lib/yaml/sorted-yaml.ts';
import { allHostsOf, serviceIp } from '../spec/hosts.ts';
import { WORKER } from '../spec/named-clusters.ts';
import type { ClusterSpec, HostSpec } from '../spec/spec.ts';
import { type ClusterConfiguration, configurationOf } from './configuration.ts';
import { repositoryFiles } from './package-repository.ts';
import { PKI } from './pki.ts';

const CNI_PLUGINS = ['bridge', 'host-local', 'loopback', 'portmap'];

/** Files of a machine that belongs to a cluster. */
export function nodeFiles(spec: ClusterSpec, host: HostSpec): Record<string, string> {
  return {
    ...preparedFiles(spec, host),
    ...(host.podCidr === '' ? {} : { [BRIDGE_CONFIG]: cniConfig(host) }),
    ...cniPlugins(),
    ...packageFiles(spec.kubernetesVersion),
    '/var/lib/kubelet/config.yaml': kubeletConfiguration(configurationOf(spec)),
    '/var/lib/kubelet/kubeadm-flags.env': `KUBELET_KUBEADM_ARGS="${kubeletFlags(spec, host).join(' ')}"\n`,
  };
}

/** Files of a machine that is prepared for `kubeadm init` or `kubeadm join`. */
export function bareNodeFiles(spec: ClusterSpec, host: HostSpec): Record<string, string> {
  return {
    ...preparedFiles(spec, host),
    ...cniPlugins(),
    '/proc/swaps': SWAPS_HEADER,
    '/etc/fstab': FILE_SYSTEMS,
    '/etc/modules-load.d/k8s.conf': 'overlay\nbr_netfilter\n',
    '/etc/sysctl.d/k8s.conf': 'net.ipv4.ip_forward = 1\n',
    ...packageFiles(spec.kubernetesVersion),
  };
}

/** Files of the distribution and of the installed packages. */
function preparedFiles(spec: ClusterSpec, host: HostSpec): Record<string, string> {
  return {
    ...machineFiles(spec, host),
    ...unitFiles(spec, host),
    '/etc/hosts': hostsFile(spec, host),
    '/etc/resolv.conf': 'nameserver 192.168.56.1\noptions edns0 trust-ad\nsearch .\n',
    '/run/systemd/resolve/resolv.conf': 'nameserver 192.168.56.1\nsearch .\n',
    '/etc/containerd/config.toml': containerdConfig(spec),
  };
}

function cniPlugins(): Record<string, string> {
  return Object.fromEntries(CNI_PLUGINS.map((name) => [`/opt/cni/bin/${name}`, '\u007fELF\n']));
}

/** The list of installed packages, and the repository of their minor version. */
export function packageFiles(version: string): Record<string, string> {
  return {
    [PACKAGE_LIST]: writePackageList(packagesOf(version)),
    ...repositoryFiles(minorOf(version)),
  };
}

/** What is installed on a node. The packages of Kubernetes are on hold, as its documentation recommends. */
export function packagesOf(kubernetesVersion: string): InstalledPackage[] {
  const kubernetes = `${kubernetesVersion.slice(1)}-1.1`;
  const versions: Readonly<Record<string, string>> = {
    containerd: '2.2.1-1',
    'cri-tools': `1.${minorOf(kubernetesVersion)}.0-1.1`,
    kubeadm: kubernetes,
    kubectl: kubernetes,
    kubelet: kubernetes,
    'kubernetes-cni': '1.8.0-1.1',
  };
  return Object.entries(versions).map(([name, version]) => ({ name, version, isHeld: version === kubernetes }));
}

const FILE_SYSTEMS = `# <file system> <mount point> <type> <options> <dump> <pass>
/dev/vda1 / ext4 errors=remount-ro 0 1
# Swap is switched off, because the kubelet does not start with it.
#/swapfile none swap sw 0 0
`;

/** Files of every machine, node or not. */
export function plainFiles(spec: ClusterSpec, host: HostSpec): Record<string, string> {
  return {
    '/etc/hostname': `${host.name}\n`,
    '/etc/hosts': hostsFile(spec, host),
    '/etc/resolv.conf': 'nameserver 192.168.56.1\nsearch .\n',
  };
}

/** The KubeletConfiguration that kubeadm writes for every kubelet. */
export function kubeletConfiguration({ dnsDomain, serviceSubnet }: ClusterConfiguration): string {
  return yamlOf({
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    authentication: {
      anonymous: { enabled: false },
      webhook: { cacheTTL: '0s', enabled: true },
      x509: { clientCAFile: `${PKI}/ca.crt` },
    },
    authorization: { mode: 'Webhook', webhook: { cacheAuthorizedTTL: '0s', cacheUnauthorizedTTL: '0s' } },
    cgroupDriver: 'systemd',
    clusterDNS: [serviceIp(serviceSubnet, 10)],
    clusterDomain: dnsDomain,
    containerRuntimeEndpoint: '',
    cpuManagerReconcilePeriod: '0s',
    crashLoopBackOff: {},
    evictionPressureTransitionPeriod: '0s',
    fileCheckFrequency: '0s',
    healthzBindAddress: '127.0.0.1',
    healthzPort: 10248,
    httpCheckFrequency: '0s',
    imageMaximumGCAge: '0s',
    imageMinimumGCAge: '0s',
    logging: {
      flushFrequency: 0,
      options: { json: { infoBufferSize: '0' }, text: { infoBufferSize: '0' } },
      verbosity: 0,
    },
    memorySwap: {},
    nodeStatusReportFrequency: '0s',
    nodeStatusUpdateFrequency: '0s',
    resolvConf: '/run/systemd/resolve/resolv.conf',
    rotateCertificates: true,
    runtimeRequestTimeout: '0s',
    shutdownGracePeriod: '0s',
    shutdownGracePeriodCriticalPods: '0s',
    staticPodPath: '/etc/kubernetes/manifests',
    streamingConnectionIdleTimeout: '0s',
    syncFrequency: '0s',
    volumeStatsAggPeriod: '0s',
  });
}

function kubeletFlags({ cloud }: ClusterSpec, host: HostSpec): string[] {
  const nodeIps = [host.ip, ...(host.ipv6 === undefined ? [] : [host.ipv6.ip])];
  const flags = ['--container-runtime-endpoint=unix:///run/containerd/containerd.sock', `--node-ip=${nodeIps.join()}`];
  // In a cloud, its controller manager adds the zone.
  if (cloud !== undefined) flags.push('--cloud-provider=external');
  else if (host.zone !== '') flags.push(`--node-labels=topology.kubernetes.io/zone=${host.zone}`);
  // kubeadm adds the taint through the API after the node has registered; as a kubelet flag it also keeps early pods away.
  if (host.role === 'controlPlane')
    flags.push('--register-with-taints=node-role.kubernetes.io/control-plane:NoSchedule');
  return flags;
}

function unitFiles(spec: ClusterSpec, host: HostSpec): Record<string, string> {
  const copied = spec.copy?.machines.find(({ name }) => name === host.name)?.kubeletFlags;
  const { pods } = host.capacity;
  const maxPods = spec.exactCapacity && pods !== WORKER.pods ? { 'max-pods': String(pods) } : {};
  const extra = Object.entries({ ...spec.flags.kubelet, ...maxPods, ...copied }).map(
    ([name, value]) => `--${name}=${value}`,
  );
  return {
    '/usr/lib/systemd/system/kubelet.service': `[Unit]
Description=kubelet: The Kubernetes Node Agent
Documentation=https://kubernetes.io/docs/
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
`,
    '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf': `# Note: This dropin only works with kubeadm and kubelet v1.11+
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
# This is a file that "kubeadm init" and "kubeadm join" generates at runtime, populating the KUBELET_KUBEADM_ARGS variable dynamically
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
# This is a file that the user can use for overrides of the kubelet args as a last resort. Preferably, the user should use
# the .NodeRegistration.KubeletExtraArgs object in the configuration files instead. KUBELET_EXTRA_ARGS should be sourced from this file.
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
`,
    // An NFS server is installed on the machines, but not started.
    '/usr/lib/systemd/system/nfs-server.service': `[Unit]
Description=NFS server and services
Documentation=man:rpc.nfsd(8) man:exportfs(8)
After=network-online.target

[Service]
ExecStart=/usr/sbin/rpc.nfsd
ExecReload=/usr/sbin/exportfs -r

[Install]
WantedBy=multi-user.target
`,
    '/etc/exports': '# Directories that this machine shares by NFS, see exports(5): /srv 192.168.56.0/24(rw)\n',
    '/etc/default/kubelet': `KUBELET_EXTRA_ARGS=${extra.join(' ')}\n`,
    '/usr/lib/systemd/system/containerd.service': `[Unit]
Description=containerd container runtime
Documentation=https://containerd.io
After=network.target dbus.service

[Service]
ExecStartPre=-/sbin/modprobe overlay
ExecStart=/usr/bin/containerd
Type=notify
Delegate=yes
KillMode=process
Restart=always
RestartSec=5
LimitNPROC=infinity
LimitCORE=infinity
TasksMax=infinity
OOMScoreAdjust=-999

[Install]
WantedBy=multi-user.target
`,
    '/etc/systemd/system/multi-user.target.wants/containerd.service': '/usr/lib/systemd/system/containerd.service\n',
    '/etc/systemd/system/multi-user.target.wants/kubelet.service': '/usr/lib/systemd/system/kubelet.service\n',
  };
}

function machineFiles(spec: ClusterSpec, host: HostSpec): Record<string, string> {
  const millis = quantityMilliValue(host.capacity.cpu);
  const hasQuota = spec.exactCapacity === true && millis % 1_000 !== 0;
  const cores = hasQuota ? Math.ceil(millis / 1_000) : Math.max(1, Math.round(millis / 1_000));
  const memoryKb = Math.floor(quantityValue(host.capacity.memory) / 1_024);
  const diskKb = Math.floor(quantityValue(host.capacity.disk) / 1_024);
  const stream = randomStream(0, `machine/${spec.name}/${host.name}`);
  const hex = (words: number) =>
    Array.from({ length: words }, () => nextUint32(stream).toString(16).padStart(8, '0')).join('');
  const uuid = (text: string) =>
    `${text.slice(0, 8)}-${text.slice(8, 12)}-4${text.slice(13, 16)}-a${text.slice(17, 20)}-${text.slice(20, 32)}`;
  const cpu = (index: number) => `processor\t: ${index}\nmodel name\t: Virtual CPU\ncpu cores\t: ${cores}\n`;
  return {
    '/etc/hostname': `${host.name}\n`,
    '/etc/machine-id': `${hex(4)}\n`,
    '/sys/class/dmi/id/product_uuid': `${uuid(hex(4))}\n`,
    '/proc/sys/kernel/random/boot_id': `${uuid(hex(4))}\n`,
    '/proc/sys/kernel/osrelease': '6.12.48+deb13-amd64\n',
    '/proc/cpuinfo': `${Array.from({ length: cores }, (_, index) => cpu(index)).join('\n')}\n`,
    ...(hasQuota && { [CPU_QUOTA_FILE]: `${millis * 100} 100000\n` }),
    '/proc/meminfo': `MemTotal:       ${memoryKb} kB\nSwapTotal:             0 kB\n`,
    '/proc/partitions': `major minor  #blocks  name\n\n 254        0 ${diskKb} vda\n`,
    '/etc/os-release':
      'PRETTY_NAME="Debian GNU/Linux 13 (trixie)"\nNAME="Debian GNU/Linux"\nVERSION_ID="13"\nID=debian\n',
  };
}

/** @param isDefault  what `containerd config default` prints, instead of a configuration for Kubernetes */
export function containerdConfig(spec: ClusterSpec, isDefault = false): string {
  return `version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
${isDefault ? 'disabled_plugins = []\n' : ''}
[plugins.'io.containerd.cri.v1.images'.pinned_images]
  sandbox = 'registry.k8s.io/pause:${isDefault ? '3.10.1' : '3.10.2'}'

[plugins.'io.containerd.cri.v1.images']
  # Not a setting of the real one: how fast this machine's line to the registries is.
  registry_megabytes_per_second = ${spec.latencies.registryMegabytesPerSecond}

[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  SystemdCgroup = ${!isDefault}

[plugins.'io.containerd.cri.v1.runtime'.cni]
  bin_dirs = ['/opt/cni/bin']
  conf_dir = '/etc/cni/net.d'
`;
}

function cniConfig({ podCidr, ipv6 }: HostSpec): string {
  const subnets = [podCidr, ...(ipv6 === undefined ? [] : [ipv6.podCidr])];
  const config = {
    cniVersion: '1.0.0',
    name: 'podnet',
    plugins: [
      {
        type: 'bridge',
        bridge: 'cni0',
        isGateway: true,
        hairpinMode: true,
        ipam: {
          type: 'host-local',
          ranges: subnets.map((subnet) => [{ subnet }]),
          routes: subnets.map((subnet) => ({ dst: isIpv6(subnet) ? '::/0' : '0.0.0.0/0' })),
        },
      },
      { type: 'portmap', capabilities: { portMappings: true } },
    ],
  };
  return `${JSON.stringify(config, undefined, 2)}\n`;
}

const MAX_HOSTS_FILE_ENTRIES = 20;

function hostsFile(spec: ClusterSpec, host: HostSpec): string {
  const lines = [`127.0.0.1 localhost`, `::1 localhost ip6-localhost ip6-loopback`, `127.0.1.1 ${host.name}`];
  // Small clusters resolve host names by this file, large ones by DNS.
  const hosts = spec.workers > MAX_HOSTS_FILE_ENTRIES ? [] : allHostsOf(spec);
  if (hosts.length <= MAX_HOSTS_FILE_ENTRIES) for (const other of hosts) lines.push(`${other.ip} ${other.name}`);
  return `${lines.join('\n')}\n`;
}
