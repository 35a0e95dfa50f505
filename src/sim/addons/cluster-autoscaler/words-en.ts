import type { Sentences } from '../../diagnosis/finding.ts';
import type { ClusterAutoscalerKinds } from './finding-kinds.ts';

export const english: Sentences<ClusterAutoscalerKinds> = {
  autoscalerSays: ({ error }) => `cluster-autoscaler says: ${error}`,
};
