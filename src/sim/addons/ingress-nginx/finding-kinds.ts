import type { Ref } from '../../diagnosis/refs.ts';

/** The kinds of finding of this add-on, each with its evidence. */
export interface IngressNginxKinds {
  bodyTooLarge: { subject: Ref; bytes: string };
  headerTooLarge: { subject: Ref };
  needsHttps: { subject: Ref; service: Ref };
}

declare module '../../diagnosis/finding.ts' {
  interface Kinds extends IngressNginxKinds {}
}
