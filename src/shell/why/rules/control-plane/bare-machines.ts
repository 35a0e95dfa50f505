/** Explains why machines that are prepared for kubeadm are not part of a cluster yet. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { hostsOf } from '../../../../sim/cluster/spec/hosts.ts';
import { componentRef, machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Secret } from '../../../../sim/k8s/api/types.ts';
import { isSwapOn, SWAPS } from '../../../../sim/kernel/files/swap.ts';
import { networkOf } from '../../../../sim/linux/network/connection-routing.ts';
import { IP_FORWARD } from '../../../../sim/linux/network/host.ts';
import { lastChangeToFile, lastChangeToNetwork, lastUnitStop } from '../../changes/past-inputs.ts';
import {
  componentsStartedByHand,
  defined,
  type Finding,
  finding,
  hasLeft,
  type Investigation,
  machinesOf,
  processOf,
  remark,
  wasRemoved,
} from '../../core/finding.ts';

export function whyNoCluster(context: Investigation): Finding | undefined {
  if (context.spec.machines !== 'bare' || machinesOf(context).some(({ role }) => role === 'controlPlane'))
    return undefined;
  const hosts = hostsOf(context.spec).filter(({ role }) => role === 'controlPlane' || role === 'worker');
  if (hosts.some(({ name }) => componentsStartedByHand(context, name).length > 0))
    return finding({ kind: 'noApiServer' });
  return finding({ kind: 'noCluster' }, ...hosts.flatMap(({ name }) => preflightProblems(context, name)));
}

/** @returns undefined if kubeadm has configured the machine's kubelet */
export function whyNotJoined(context: Investigation, host: string): Finding | undefined {
  if (!context.state.hosts.has(host) || (context.spec.machines !== 'bare' && !wasRemoved(context.state, host)))
    return undefined;
  if (machinesOf(context).some(({ name }) => name === host)) return undefined;
  if (machinesOf(context).some(({ name }) => componentsStartedByHand(context, name).length > 0))
    return finding(
      { kind: 'componentGone', subject: componentRef('kubelet', host) },
      ...preflightProblems(context, host),
    );
  const secrets = objectsOf(context.state, 'secrets', 'kube-system') as Secret[];
  const hasToken = secrets.some(
    ({ type, data }) => type === 'bootstrap.kubernetes.io/token' && data?.['usage-bootstrap-signing'] !== undefined,
  );
  const isMeantAsControlPlane = hostsOf(context.spec).some(
    ({ name, role }) => name === host && role === 'controlPlane',
  );
  const hasCertificates = secrets.some(({ metadata }) => metadata.name === 'kubeadm-certs');
  return (
    whyNoCluster(context) ??
    finding(
      { kind: 'notJoined', subject: machineRef(host) },
      ...preflightProblems(context, host),
      hasToken ? undefined : remark({ kind: 'noToken' }),
      !isMeantAsControlPlane || hasCertificates ? undefined : remark({ kind: 'noSharedCertificates' }),
    )
  );
}

/** A machine that is neither a Node nor a member of etcd is no fault. */
export function aboutLeft(context: Investigation, host: string): Finding {
  const isOff = context.state.hosts.get(host)?.powered === false;
  return remark({ kind: 'machineLeft', subject: machineRef(host), isOff });
}

/** Remarks on the machines that have left the cluster, or were reset. */
export function machinesOutside(context: Investigation): readonly Finding[] {
  const { spec, state } = context;
  return hostsOf(spec).flatMap(({ name, role }) => {
    if (role !== 'controlPlane' && role !== 'worker') return [];
    if (hasLeft(context, name)) return aboutLeft(context, name);
    const reset = spec.machines !== 'bare' && wasRemoved(state, name) ? whyNotJoined(context, name) : undefined;
    return reset === undefined ? [] : { ...reset, isRemark: true };
  });
}

/** What kubeadm's checks or the kubelet refuse. */
function preflightProblems(context: Investigation, host: string): readonly Finding[] {
  const containerd = processOf(context, host, 'containerd');
  const runtime =
    containerd === undefined
      ? finding(
          { kind: 'componentGone', subject: componentRef('containerd', host) },
          lastUnitStop(context, host, 'containerd'),
        )
      : containerd.memory.criDisabled
        ? finding(
            { kind: 'noCri', subject: machineRef(host) },
            lastChangeToFile(context, host, (path) => path === '/etc/containerd/config.toml'),
          )
        : undefined;
  const hasSwap = isSwapOn(context.state.hosts.get(host)?.files.get(SWAPS)?.content);
  const forwards = networkOf(context.state, host).sysctls.get(IP_FORWARD) !== 0;
  return defined([
    runtime,
    hasSwap ? finding({ kind: 'swapOn', subject: machineRef(host) }) : undefined,
    forwards
      ? undefined
      : finding({ kind: 'noForwarding', subject: machineRef(host) }, lastChangeToNetwork(context, host)),
  ]);
}
