import type { Ref } from '../../diagnosis/refs.ts';

/** The kinds of finding of this add-on, each with its evidence. */
export interface TraefikKinds {
  plainRouter: { subject: Ref; annotation: string };
  noMiddleware: { subject: Ref; middleware: Ref };
  aliasRefused: { subject: Ref; service: Ref };
}

declare module '../../diagnosis/finding.ts' {
  interface Kinds extends TraefikKinds {}
}
