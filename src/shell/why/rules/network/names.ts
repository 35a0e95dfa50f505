/** Explains why pods cannot resolve the cluster's names although its name server runs. */

import { fileOfPod } from '../../../../sim/cluster/observe/machines.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import type { Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { type Resolver, readResolver } from '../../../../sim/lib/network/resolver.ts';
import { isKubeletConfigFile, lastChangeToFile, lastChangeToObject } from '../../changes/past-inputs.ts';
import { askAddons } from '../../core/addon-rules.ts';
import {
  type Finding,
  finding,
  type Investigation,
  machineOfNode,
  processesOf,
  processOf,
} from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { inPod, shownBy } from '../../readers/places.ts';

/** Compares what the kubelets write into the pods' resolv.conf with what exists. A cluster that was created without DNS is not broken. */
export function whyNoNames(context: Investigation): readonly Finding[] {
  return processesOf(context, 'kubelet').flatMap(({ host, memory }) => {
    const wrong = whyWrongClusterDns(context, host);
    const domain = memory.config?.clusterDomain ?? '';
    if (wrong !== undefined || domain === '') return wrong ?? [];
    const change = lastChangeToFile(context, host, isKubeletConfigFile);
    return askAddons(({ whyUnknownDomain }) => whyUnknownDomain?.(context, { host, domain, change })) ?? [];
  });
}

function whyWrongClusterDns(context: Investigation, host: string): Finding | undefined {
  const addresses = clusterDnsOf(context, host);
  if (addresses.length === 0 || addresses.some((ip) => isNameServer(context, ip))) return undefined;
  const input = latest(
    lastChangeToFile(context, host, isKubeletConfigFile),
    lastChangeToObject(context, { resource: 'services', namespace: 'kube-system', name: 'kube-dns' }),
  );
  const [owner] = addresses.flatMap((ip) => serviceAt(context, ip) ?? []);
  const service = owner && refTo(context, owner);
  return (
    input && finding({ kind: 'noNameServer', subject: machineRef(host), address: addresses.join(', '), service }, input)
  );
}

/** The kubelet writes a pod's resolv.conf only when it starts the pod, so a wrong clusterDNS outlasts its correction. */
export function whyWrongNameServer(context: Investigation, pod: Pod): Finding | undefined {
  if (!usesClusterDns(pod)) return undefined;
  const { nameserver: address, spares } = resolverOf(context, pod);
  const host = machineOfNode(context, pod.spec.nodeName);
  const setting = clusterDnsOf(context, host);
  const works = (ip: string) => isNameServer(context, ip);
  if (address === '' || [address, ...spares].some(works)) return undefined;
  const corrected = setting.some(works) ? setting.join(', ') : undefined;
  const cause = corrected === undefined ? whyWrongClusterDns(context, host) : undefined;
  if (corrected === undefined && cause === undefined) return undefined;
  return shownBy(
    inPod(pod, 'cat /etc/resolv.conf'),
    finding({ kind: 'wrongNameServer', subject: refTo(context, pod), address, corrected }, cause),
  );
}

export function resolverOf({ state }: Investigation, pod: Pod): Resolver {
  return readResolver((path) => fileOfPod(state, pod, path));
}

function usesClusterDns({ spec: { dnsPolicy, hostNetwork } }: Pod): boolean {
  return dnsPolicy === 'ClusterFirstWithHostNet' || (dnsPolicy === 'ClusterFirst' && hostNetwork !== true);
}

function clusterDnsOf(context: Investigation, host: string): readonly string[] {
  return processOf(context, host, 'kubelet')?.memory.config?.clusterDns ?? [];
}

/** If kube-dns lacks the port 53, the mistake is in that Service. */
function isNameServer(context: Investigation, ip: string): boolean {
  const service = serviceAt(context, ip);
  if (service === undefined) return context.state.listeners.has(`${ip}:53`);
  return service.metadata.name === 'kube-dns' || service.spec.ports?.some(({ port }) => port === 53) === true;
}

function serviceAt(context: Investigation, ip: string): Service | undefined {
  return context.objects<Service>('services').find(({ spec }) => spec.clusterIP === ip);
}

/** @param isOfCluster  whether the name that the pod asks for is that of a Service */
export function whyNoDns(context: Investigation, pod: Pod, isOfCluster: boolean): Finding | undefined {
  if (pod.spec.dnsPolicy === 'Default' || (pod.spec.hostNetwork && pod.spec.dnsPolicy === 'ClusterFirst'))
    return isOfCluster
      ? finding({ kind: 'usesNodeDns', subject: refTo(context, pod) }, lastChangeToOwner(context, pod))
      : undefined;
  const service = objectNamed(context.state, 'service/kube-system/kube-dns') as Service | undefined;
  const own = pod.spec.dnsPolicy === 'None' ? (pod.spec.dnsConfig?.nameservers ?? []) : [];
  if (own.length > 0 && !own.includes(service?.spec.clusterIP ?? ''))
    return finding(
      { kind: 'usesOwnDns', subject: refTo(context, pod), addresses: own.join(', ') },
      lastChangeToOwner(context, pod),
    );
  return whyWrongNameServer(context, pod) ?? (service && context.examine(context, service));
}
