import type { Sentences } from '../../diagnosis/finding.ts';
import type { CorednsKinds } from './finding-kinds.ts';

export const english: Sentences<CorednsKinds> = {
  noUpstream: ({ addresses }) =>
    `Pods cannot resolve names outside of the cluster: CoreDNS forwards them to ${addresses}, where no name server listens.`,
  unknownDomain: ({ subject, domain }) =>
    `Pods of ${subject} look for Services in ${domain}, but the plugin kubernetes of CoreDNS does not serve that domain.`,
  noServerBlock: ({ name }) => `The Corefile has no server block for ${name}.`,
  endsAtHosts: ({ name }) => `The hosts block of CoreDNS has no entry and no fallthrough for ${name}.`,
  zoneNotServed: ({ name, zones }) => `The block “${zones}” of the Corefile has no kubernetes plugin for ${name}.`,
  notForwarded: ({ name, zones }) => `The block “${zones}” of the Corefile forwards ${name} to no name server.`,
  upstreamFails: ({ name, addresses }) => `CoreDNS forwards ${name} to ${addresses}, and that query fails.`,
  nameRewritten: ({ name, to }) => `CoreDNS rewrites ${name} to ${to}, and finds no address.`,
};
