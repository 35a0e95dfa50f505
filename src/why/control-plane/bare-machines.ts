/** Explains why machines that are prepared for kubeadm are not part of a cluster yet. */

import { objectsOf } from '../../cluster/observe/objects.ts';
import { hostsOf } from '../../cluster/spec/hosts.ts';
import type { Secret } from '../../k8s/api/types.ts';
import { isSwapOn, SWAPS } from '../../kernel/files/swap.ts';
import type { ContainerdMemory } from '../../linux/containerd/containerd.machine.ts';
import { networkOf } from '../../linux/network/connection-routing.ts';
import { IP_FORWARD } from '../../linux/network/host.ts';
import { type Case, type Finding, finding, machinesOf, partsByHand, present, wasRemoved } from '../finding.ts';
import { inputOnFile, inputOnNetwork, inputOnUnit } from '../past-inputs.ts';

export function whyNoCluster(the: Case): Finding | undefined {
  if (the.spec.machines !== 'bare' || machinesOf(the).some(({ role }) => role === 'controlPlane')) return undefined;
  const hosts = hostsOf(the.spec).filter(({ role }) => role === 'controlPlane' || role === 'worker');
  if (hosts.some(({ name }) => partsByHand(the, name).length > 0)) return finding((words) => words.noApiServer);
  return finding((words) => words.noCluster, ...hosts.flatMap(({ name }) => obstacles(the, name)));
}

/** @returns undefined if kubeadm has configured the machine's kubelet */
export function whyNotJoined(the: Case, host: string): Finding | undefined {
  if (!the.state.hosts.has(host) || (the.spec.machines !== 'bare' && !wasRemoved(the.state, host))) return undefined;
  if (machinesOf(the).some(({ name }) => name === host)) return undefined;
  if (machinesOf(the).some(({ name }) => partsByHand(the, name).length > 0))
    return finding((words) => words.partGone(`${host}/kubelet`), ...obstacles(the, host));
  const secrets = objectsOf(the.state, 'secrets', 'kube-system') as Secret[];
  const hasToken = secrets.some(
    ({ type, data }) => type === 'bootstrap.kubernetes.io/token' && data?.['usage-bootstrap-signing'] !== undefined,
  );
  const isMeantAsControlPlane = hostsOf(the.spec).some(({ name, role }) => name === host && role === 'controlPlane');
  const hasCertificates = secrets.some(({ metadata }) => metadata.name === 'kubeadm-certs');
  return (
    whyNoCluster(the) ??
    finding(
      (words) => words.notJoined(host),
      ...obstacles(the, host),
      hasToken ? undefined : finding((words) => words.noToken),
      !isMeantAsControlPlane || hasCertificates ? undefined : finding((words) => words.noSharedCertificates),
    )
  );
}

/** What kubeadm's checks or the kubelet refuse. */
function obstacles(the: Case, host: string): readonly Finding[] {
  const containerd = [...the.state.processes.values()].find(
    (process) => process.host === host && process.program === 'containerd' && process.exitCode === undefined,
  );
  const runtime =
    containerd === undefined
      ? finding((words) => words.partGone(`${host}/containerd`), inputOnUnit(the, host, 'containerd'))
      : (containerd.memory as ContainerdMemory).criDisabled
        ? finding(
            (words) => words.noCri(host),
            inputOnFile(the, host, (path) => path === '/etc/containerd/config.toml'),
          )
        : undefined;
  const hasSwap = isSwapOn(the.state.hosts.get(host)?.files.get(SWAPS)?.content);
  const forwards = networkOf(the.state, host).sysctls.get(IP_FORWARD) !== 0;
  return present([
    runtime,
    hasSwap ? finding((words) => words.swapOn(host)) : undefined,
    forwards ? undefined : finding((words) => words.noForwarding(host), inputOnNetwork(the, host)),
  ]);
}
