import type { Ref } from '../../diagnosis/refs.ts';

/** The kinds of finding of this add-on, each with its evidence. */
export interface CorednsKinds {
  noUpstream: { addresses: string };
  unknownDomain: { subject: Ref; domain: string };
  noServerBlock: { subject: Ref; name: string };
  endsAtHosts: { subject: Ref; name: string };
  zoneNotServed: { subject: Ref; name: string; zones: string };
  notForwarded: { subject: Ref; name: string; zones: string };
  upstreamFails: { subject: Ref; name: string; addresses: string };
  nameRewritten: { subject: Ref; name: string; to: string };
}

declare module '../../diagnosis/finding.ts' {
  interface Kinds extends CorednsKinds {}
}
