import type { Ref } from '../../diagnosis/refs.ts';

/** The kinds of finding of this add-on, each with its evidence. */
export interface PrometheusKinds {
  scrapeConfigIgnored: { subject: Ref; error: string };
  noMetrics: { subject: Ref; url: string; error: string };
}

declare module '../../diagnosis/finding.ts' {
  interface Kinds extends PrometheusKinds {}
}
