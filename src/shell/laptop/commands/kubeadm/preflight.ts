/**
 * Checks of a machine before kubeadm changes it.
 * @source cmd/kubeadm/app/preflight/checks.go
 */

import { type ClusterConfiguration, etcdDataDir } from '../../../../sim/cluster/bootstrap/configuration.ts';
import { KubectlError } from '../../../../sim/k8s/kubectl/errors.ts';
import { isSwapOn, SWAPS } from '../../../../sim/kernel/files/swap.ts';
import { minorOf } from '../../../../sim/lib/versions/releases.ts';
import type { CommandIo } from '../../context/command.ts';
import { machineOf, openPorts } from '../../context/machine-state.ts';
import { versionOf } from './installed.ts';
import { until } from './until.ts';

/** The result of one check; without a text, it has passed. */
export interface Check {
  readonly name: string;
  readonly warning?: string | undefined;
  readonly error?: string | undefined;
}

const MANIFESTS = '/etc/kubernetes/manifests';
const MIN_CPUS = 2;
const MIN_MEGABYTES = 1_700;
const NO_RUNTIME =
  'could not connect to the container runtime: failed to create new CRI runtime service: validate service connection: validate CRI v1 runtime API for endpoint "unix:///var/run/containerd/containerd.sock": ';
const REFUSED =
  'rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /var/run/containerd/containerd.sock: connect: connection refused"';
const SWAP_IS_ON =
  'swap is supported for cgroup v2 only. The kubelet must be properly configured to use swap. Please refer to https://kubernetes.io/docs/concepts/architecture/nodes/#swap-memory, or disable swap on the node';

/** Checks of `kubeadm init`. @param port  of the API server */
export async function checkForInit(io: CommandIo, cluster: ClusterConfiguration, port: number): Promise<Check[]> {
  return [
    ...(await controlPlaneChecks(io, cluster, port)),
    ...(await commonChecks(io, cluster.kubernetesVersion)),
    await ipForward(io),
    ...(await etcdChecks(io, cluster)),
  ];
}

/** What `kubeadm join --control-plane` checks after the checks of `kubeadm join`. */
export async function checkForControlPlane(
  io: CommandIo,
  cluster: ClusterConfiguration,
  port: number,
): Promise<Check[]> {
  return [...(await controlPlaneChecks(io, cluster, port)), ...(await etcdChecks(io, cluster))];
}

export async function checkForJoin(io: CommandIo, isControlPlane: boolean): Promise<Check[]> {
  return [
    await isAvailable(io, '/etc/kubernetes/kubelet.conf'),
    await isAvailable(io, '/etc/kubernetes/bootstrap-kubelet.conf'),
    ...(await commonChecks(io, '')),
    ...(isControlPlane ? [] : [await isAvailable(io, '/etc/kubernetes/pki/ca.crt')]),
    await ipForward(io),
  ];
}

/** Prints the results. @throws KubectlError if a check failed that is not ignored */
export function report(io: CommandIo, checks: readonly Check[], ignored: readonly string[]): void {
  let fatal = '';
  const isIgnored = (name: string) => ignored.includes('all') || ignored.includes(name.toLowerCase());
  for (const { name, warning, error } of checks) {
    if (warning !== undefined) io.stderr(`\t[WARNING ${name}]: ${warning}\n`);
    if (error === undefined) continue;
    if (isIgnored(name)) io.stderr(`\t[WARNING ${name}]: ${error}\n`);
    else fatal += `\t[ERROR ${name}]: ${error}\n`;
  }
  if (fatal === '') return;
  io.stderr(
    `[preflight] Some fatal errors occurred:\n${fatal}[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\`\n`,
  );
  throw new KubectlError('preflight checks failed');
}

async function controlPlaneChecks(
  io: CommandIo,
  { kubernetesVersion }: ClusterConfiguration,
  port: number,
): Promise<Check[]> {
  const { files } = machineOf(io);
  const cpus = [...(files.get('/proc/cpuinfo')?.content ?? '').matchAll(/^processor\s*:/gm)].length;
  const kilobytes = Number(/^MemTotal:\s+(\d+)/m.exec(files.get('/proc/meminfo')?.content ?? '')?.[1] ?? 0);
  const megabytes = Math.floor(kilobytes / 1_024);
  const own = versionOf(io, 'kubeadm');
  const isTooNew = minorOf(kubernetesVersion) > minorOf(own);
  return [
    {
      name: 'NumCPU',
      error: cpus < MIN_CPUS ? `the number of available CPUs ${cpus} is less than the required ${MIN_CPUS}` : undefined,
    },
    {
      name: 'Mem',
      error:
        megabytes < MIN_MEGABYTES
          ? `the system RAM (${megabytes} MB) is less than the minimum ${MIN_MEGABYTES} MB`
          : undefined,
    },
    {
      name: 'KubernetesVersion',
      warning: isTooNew
        ? `Kubernetes version is greater than kubeadm version. Please consider to upgrade kubeadm. Kubernetes version: ${kubernetesVersion.slice(1)}. Kubeadm version: 1.${minorOf(own)}.x`
        : undefined,
    },
    ...[port, 10_259, 10_257].map((each) => isFree(io, each)),
    ...(await Promise.all(
      ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'].map((name) =>
        isAvailable(io, `${MANIFESTS}/${name}.yaml`),
      ),
    )),
  ];
}

/** @param kubernetesVersion  '' if unknown */
async function commonChecks(io: CommandIo, kubernetesVersion: string): Promise<Check[]> {
  // The real systemctl returns only when containerd listens.
  let answer = '';
  const tookMs = await until(io, 1_000, 100, async () => {
    const { stderr, exitCode } = await io.run('crictl info');
    answer = stderr;
    return exitCode === 0;
  });
  const refusal = /rpc error: code = Unimplemented.*/.exec(answer)?.[0] ?? REFUSED;
  const isEnabled = (await io.run('systemctl is-enabled -q kubelet')).exitCode === 0;
  const kubelet = versionOf(io, 'kubelet');
  return [
    { name: 'CRI', error: tookMs === undefined ? NO_RUNTIME + refusal : undefined },
    { name: 'Swap', warning: isSwapOn(machineOf(io).files.get(SWAPS)?.content) ? SWAP_IS_ON : undefined },
    {
      name: 'KubeletVersion',
      error:
        kubernetesVersion !== '' && minorOf(kubelet) > minorOf(kubernetesVersion)
          ? `the kubelet version is higher than the control plane version. This is not a supported version skew and may lead to a malfunctional cluster. Kubelet version: "${kubelet.slice(1)}" Control plane version: "${kubernetesVersion.slice(1)}"`
          : undefined,
    },
    {
      name: 'Service-kubelet',
      warning: isEnabled ? undefined : "kubelet service is not enabled, please run 'systemctl enable kubelet.service'",
    },
    isFree(io, 10_250),
  ];
}

async function etcdChecks(io: CommandIo, cluster: ClusterConfiguration): Promise<Check[]> {
  const path = etcdDataDir(cluster);
  const isEmpty = !(await io.fs.exists(path)) || (await io.fs.readdir(path)).length === 0;
  return [
    isFree(io, 2_379),
    isFree(io, 2_380),
    {
      name: `DirAvailable-${path.replaceAll('/', '-')}`,
      error: isEmpty ? undefined : `${path} is not empty`,
    },
  ];
}

function isFree(io: CommandIo, port: number): Check {
  const isUsed = openPorts(io).some((open) => open.protocol === 'tcp' && open.port === port);
  return { name: `Port-${port}`, error: isUsed ? `Port ${port} is in use` : undefined };
}

async function isAvailable(io: CommandIo, path: string): Promise<Check> {
  const name = `FileAvailable-${path.replaceAll('/', '-')}`;
  return { name, error: (await io.fs.exists(path)) ? `${path} already exists` : undefined };
}

async function ipForward(io: CommandIo): Promise<Check> {
  const path = '/proc/sys/net/ipv4/ip_forward';
  const isOn = (await io.fs.readFile(path)).startsWith('1');
  return {
    name: 'FileContent--proc-sys-net-ipv4-ip_forward',
    error: isOn ? undefined : `${path} contents are not set to 1`,
  };
}
