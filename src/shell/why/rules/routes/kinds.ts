import type { Ref } from '../../../../sim/diagnosis/refs.ts';

/** The kinds of finding of this folder, each with its evidence. */
export interface RoutesKinds {
  behindGateway: { subject: Ref; gateway: Ref };
  routeToNowhere: { subject: Ref; target: Ref | string; port: string | undefined };
  gatewayIdle: { subject: Ref; name: string; controller: string };
  wrongCertificate: { subject: Ref; secret: Ref; error: string };
  noIngressClass: { subject: Ref; name: string; others: string };
  classIdle: { subject: Ref; name: string };
  onlyOwnNamespace: { subject: Ref; listener: string; own: string; namespace: string };
  namespaceNotSelected: { subject: Ref; listener: string; selector: string; namespace: string };
  onlyOtherKinds: { subject: Ref; listener: string; kinds: string };
}

declare module '../../../../sim/diagnosis/finding.ts' {
  interface Kinds extends RoutesKinds {}
}
