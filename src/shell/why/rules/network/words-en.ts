import type { Sentences } from '../../../../sim/diagnosis/finding.ts';
import type { NetworkKinds } from './kinds.ts';

export const firstThree = (names: readonly string[]) => names.slice(0, 3).join(', ') + (names.length > 3 ? ', …' : '');

export const networkEnglish: Sentences<NetworkKinds> = {
  usesNodeDns: ({ subject }) =>
    `${subject} asks the name server of its node, which knows no Services: see its dnsPolicy.`,
  wrongPort: ({ subject, port, target, ports }) =>
    `${subject} sends port ${port} to port ${target} of its pods, where nobody listens${ports === '' ? '' : ` (they listen on ${ports})`}.`,
  otherPortName: ({ subject, name, others }) =>
    `Port names must match: ${subject} has “${name}”, and its endpoints have “${others.join('”, “')}”.`,
  closedOn: ({ subject, nodes }) =>
    `${subject} accepts no external traffic on ${nodes}. Its externalTrafficPolicy is Local, and none of its ready pods is there.`,
  proxyMisnamed: ({ subject, host, name }) =>
    `${subject} accepts no external traffic on ${host}. Its externalTrafficPolicy is Local, and kube-proxy there looks for pods on ${name}.`,
  noServerThere: ({ subject, addresses }) => `${subject} sends pods to ${addresses}, where no API server listens.`,
  wrongProtocol: ({ subject, protocol }) => `${subject} passes only ${protocol}, but its pods listen for TCP.`,
  onlyFromRanges: ({ ranges }) => `Its load balancer accepts only clients in ${ranges} (loadBalancerSourceRanges).`,
  onlyFromNodes: ({ nodes }) => `Only pods on ${nodes} reach it: its internalTrafficPolicy is Local.`,
  strayPod: ({ subject, pod, port }) =>
    `Some connections to ${subject} fail: it also selects ${pod}, which does not listen on port ${port}.`,
  noRoute: ({ subject, nodes }) => `${subject} has no route to the pods of ${nodes}.`,
  lostNoRule: ({ service }) => `that machine has no rule for ${service}`,
  lostNoRoute: ({ ip }) => `that machine has no route to ${ip} but the default one`,
  lostNoVeth: ({ ip }) => `no veth connects a pod with the address ${ip}`,
  lostHairpin: ({ device }) => `the bridge port ${device} has hairpin mode off`,
  lostTooBig: ({ device, mtu, bytes }) => `packets of ${bytes} bytes do not fit in the MTU ${mtu} of ${device}`,
  vxlanTunnel: ({ port }) => `VXLAN, UDP port ${port}`,
  ipipTunnel: 'IP-in-IP, IP protocol 4',
  noPlugin: ({ subject }) =>
    `${subject} has no network plugin: /etc/cni/net.d is empty. Install one, such as flannel or Calico.`,
  notEnforced: ({ subject, nodes }) =>
    `${subject} has no effect on the pods of ${nodes}: nothing enforces it there. Calico and kube-router do; flannel and the bridge plugin do not.`,
  forbidden: ({ subject, service, port, policies }) =>
    `${subject} may not reach ${service} (port ${port} of its pods): no rule of ${firstThree(policies)} allows it.`,
  shutOut: ({ subject, policies }) =>
    `No pod may reach ${subject}: no rule of ${firstThree(policies)} allows any of them on its ports.`,
  limitedBy: ({ policies }) => `Its traffic is limited by ${firstThree(policies)}.`,
  noLookups: ({ subject }) => `${subject} cannot resolve names.`,
  usesOwnDns: ({ subject, addresses }) =>
    `${subject} asks the name server ${addresses} of its dnsConfig, not that of the cluster.`,
  noNameServer: ({ subject, address, service }) =>
    `The kubelet of ${subject} gives its pods the name server ${address} (clusterDNS), but ${service === undefined ? 'no Service has that address' : `that is ${service}, which has no port 53`}.`,
  wrongNameServer: ({ subject, address, corrected }) =>
    corrected === undefined
      ? `${subject} asks ${address} for names, where no name server answers.`
      : `${subject} keeps its resolv.conf with the name server ${address}, although the kubelet's clusterDNS is ${corrected} now. Replace the pod.`,
  unroutedPods: ({ subject, pods }) =>
    `Nobody reaches ${pods} on ${subject}: that machine has no route to them. Delete these pods, and the new ones are connected.`,
  podsOfOldRange: ({ subject, pods, range }) =>
    `Other nodes do not reach ${pods} on ${subject}: their addresses are outside its new range, ${range}. Restart the node's network plugin if it still uses the old one, then delete these pods.`,
  strayPods: ({ subject, pods }) =>
    `Nobody reaches ${pods} on ${subject}: their addresses belong to another node now. Delete these pods, and they get new ones.`,
  oldBridge: ({ subject, bridge }) =>
    `${bridge} on ${subject} still has the address of the node's earlier range. Remove it with “ip link delete ${bridge}”: the next pod creates it again.`,
  wrongCniRange: ({ subject, range }) =>
    `The CNI configuration of ${subject} names a range of addresses that is not the node's own, ${range}.`,
  tunnelTooWide: ({ subject, device, mtu, headers, narrow, room }) =>
    `Big packets between pods of different nodes get lost. ${device} on ${subject} takes ${mtu} bytes and adds ${headers}, but eth0 of ${narrow} takes only ${room}.`,
  noForwarding: ({ subject, file }) =>
    `${subject} forwards no packets between its pods and other machines (net.ipv4.ip_forward=0${file ? ` in ${file}` : ''}).`,
  noAddress: ({ ranges }) => `No address is left for new Services in ${ranges}. Another ServiceCIDR adds addresses.`,
  otherPodRange: ({ range, pod }) =>
    `kube-proxy takes ${pod} for a client outside of the cluster, and replaces its address. Its clusterCIDR is ${range}.`,
  noLocalListener: ({ subject, port }) =>
    `${subject} does not reach its pods: they listen on port ${port} only at 127.0.0.1.`,
  noLocalPod: ({ subject, host }) => `${subject} has no pod on ${host}, and its internalTrafficPolicy is Local.`,
  firewall: ({ subject, from, to, port, tunnel, rule }) =>
    tunnel !== undefined
      ? `The firewall of ${subject} blocks the tunnel between the nodes (${tunnel}), which carries the packets from ${from} to ${to}: ${rule}`
      : `The firewall of ${subject} drops packets from ${from} to ${to} (port ${port}): ${rule}`,
  unreachable: ({ subject, to, port, host, isAnswer, reason }) =>
    `${isAnswer ? 'The answers to packets' : 'Packets'} from ${subject} to ${to} (port ${port}) get lost on ${host}: ${reason}`,
};
