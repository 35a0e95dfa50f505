import type { Ref } from '../../diagnosis/refs.ts';

/** The kinds of finding of this add-on, each with its evidence. */
export interface ExternalDnsKinds {
  recordOfOther: { subject: Ref; name: string; owner: string };
  outsideZone: { subject: Ref; name: string; zone: string };
  outsideFilter: { subject: Ref; name: string; filter: string };
}

declare module '../../diagnosis/finding.ts' {
  interface Kinds extends ExternalDnsKinds {}
}
