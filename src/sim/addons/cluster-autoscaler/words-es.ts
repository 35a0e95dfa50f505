import type { Sentences } from '../../diagnosis/finding.ts';
import type { ClusterAutoscalerKinds } from './finding-kinds.ts';

export const spanish: Sentences<ClusterAutoscalerKinds> = {
  autoscalerSays: ({ error }) => `cluster-autoscaler dice: ${error}`,
};
