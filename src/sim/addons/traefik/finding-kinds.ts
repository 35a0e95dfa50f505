import type { Ref } from '../../diagnosis/refs.ts';

/** The kinds of finding of this add-on, each with its evidence. */
export interface TraefikKinds {
  plainRouter: { subject: Ref; annotation: string };
  noMiddleware: { subject: Ref; middleware: Ref };
  otherListener: { subject: Ref; route: Ref; listener: string; port: number; called: number };
  otherEntryPoint: { subject: Ref; entryPoint: string; port: number; called: number };
  otherScheme: { subject: Ref; isTls: boolean };
  asksMore: { subject: Ref; conditions: string; isOfListener: boolean };
  portPublished: { subject: Ref; port: number; isTls: boolean };
  portUnpublished: { port: number };
  noEntryPoint: { subject: Ref; listener: string; port: number; usable: string; isOfService: boolean };
  aliasRefused: { subject: Ref; service: Ref };
}

declare module '../../diagnosis/finding.ts' {
  interface Kinds extends TraefikKinds {}
}
