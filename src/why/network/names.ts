/** Explains why pods cannot resolve the cluster's names although CoreDNS runs. */

import type { CoreDns } from '../../addons/coredns/coredns.machine.ts';
import { blockFor, isInZone } from '../../addons/coredns/corefile.ts';
import { objectsOf } from '../../cluster/observe/objects.ts';
import { LAPTOP_IP } from '../../cluster/spec/hosts.ts';
import type { Service } from '../../k8s/api/types.ts';
import type { KubeletMemory } from '../../k8s/kubelet/memory.ts';
import { isIpv4 } from '../../lib/network/resolver.ts';
import { subnetOf } from '../../linux/network/host.ts';
import { type Finding, finding, type Investigation, processesOf } from '../finding.ts';
import { inputOnFile, inputOnObject, isOfKubeletConfig, latest } from '../past-inputs.ts';

/** Compares what the kubelets write into the pods' resolv.conf with what exists. A cluster that was created without DNS is not broken. */
export function whyNoNames(context: Investigation): readonly Finding[] {
  const addresses = new Set((objectsOf(context.state, 'services') as Service[]).map(({ spec }) => spec.clusterIP));
  const onService = inputOnObject(context, { resource: 'services', namespace: 'kube-system', name: 'kube-dns' });
  const onCorefile = inputOnObject(context, { resource: 'configmaps', namespace: 'kube-system', name: 'coredns' });
  const servers = processesOf(context, 'coredns').map(({ memory }) => memory as CoreDns);
  return processesOf(context, 'kubelet').flatMap(({ host, memory }) => {
    const { clusterDns = [], clusterDomain = '' } = (memory as KubeletMemory).config ?? {};
    const onKubelet = inputOnFile(context, host, isOfKubeletConfig);
    const exists = (ip: string) => addresses.has(ip) || context.state.listeners.has(`${ip}:53`);
    const [forAddress, forDomain] = [latest(onKubelet, onService), latest(onKubelet, onCorefile)];
    if (forAddress !== undefined && clusterDns.length > 0 && !clusterDns.some(exists))
      return finding((words) => words.noNameServer(host, clusterDns.join(', ')), forAddress);
    if (forDomain !== undefined && clusterDomain !== '' && servers.some((server) => !serves(server, clusterDomain)))
      return finding((words) => words.unknownDomain(host, clusterDomain), forDomain);
    return [];
  });
}

/** CoreDNS forwards other names to a machine's address at which no name server listens. */
export function whyNoUpstream(context: Investigation): Finding | undefined {
  const [server] = processesOf(context, 'coredns');
  const [, ...upstreams] =
    blockFor((server?.memory as CoreDns | undefined)?.blocks ?? [], 'example.org')?.plugins.get('forward')?.args ?? [];
  const isDead = (upstream: string) =>
    isIpv4(upstream) && subnetOf(upstream) === subnetOf(LAPTOP_IP) && !context.state.listeners.has(`${upstream}:53`);
  if (upstreams.length === 0 || !upstreams.every(isDead)) return undefined;
  return finding(
    (words) => words.noUpstream(upstreams.join(', ')),
    inputOnObject(context, { resource: 'configmaps', namespace: 'kube-system', name: 'coredns' }),
  );
}

function serves({ blocks }: CoreDns, domain: string): boolean {
  const name = `kubernetes.default.svc.${domain}`;
  const zones = blockFor(blocks, name)?.plugins.get('kubernetes')?.args;
  return zones?.length === 0 || zones?.some((zone) => isInZone(name, zone.replace(/\.$/, ''))) === true;
}
