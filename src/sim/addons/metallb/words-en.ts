import type { Sentences } from '../../diagnosis/finding.ts';
import type { MetallbKinds } from './finding-kinds.ts';

export const english: Sentences<MetallbKinds> = {
  nobodyBalances: ({ subject }) =>
    `${subject} waits for a load balancer, and nothing in this cluster provides one. MetalLB does; a Service of type NodePort needs none.`,
  noPoolAddress: ({ subject, error }) => `${subject} has no load balancer yet${error === '' ? '.' : `: ${error}`}`,
  noPool: 'MetalLB has no IPAddressPool. It has not read a ConfigMap since version 0.13.',
  notAnnounced: ({ subject, ip }) => `${subject} has the address ${ip}, but no node answers for it.`,
  otherSubnet: ({ ip }) => `${ip} is not in the subnet of the machines, so no ARP request for it reaches them.`,
  notAdvertised: 'MetalLB has no L2Advertisement for the pool of this address.',
  noAnnouncer:
    'No node may announce it. That takes a speaker, no label node.kubernetes.io/exclude-from-external-load-balancers and, with externalTrafficPolicy Local, a ready pod.',
  noSpeaker: 'metallb/speaker is not running.',
};
