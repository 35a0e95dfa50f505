import type { Ref } from '../../diagnosis/refs.ts';

/** The kinds of finding of this add-on, each with its evidence. */
export interface PrometheusOperatorKinds {
  monitorIgnored: { subject: Ref; monitor: Ref; field: string; selector: string };
  monitorFindsNone: { subject: Ref; objectKind: string; selector: string };
  monitorWithoutPort: { subject: Ref; objectKind: string; port: string };
}

declare module '../../diagnosis/finding.ts' {
  interface Kinds extends PrometheusOperatorKinds {}
}
