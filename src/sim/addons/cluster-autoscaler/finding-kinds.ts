/** The kinds of finding of this add-on, each with its evidence. */
export interface ClusterAutoscalerKinds {
  autoscalerSays: { error: string };
}

declare module '../../diagnosis/finding.ts' {
  interface Kinds extends ClusterAutoscalerKinds {}
}
