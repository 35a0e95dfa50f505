/** Explains why the autoscaler adds no machine for a pod that waits. */

import type { Diagnosis, DiagnosisContext } from '../../diagnosis/diagnosis.ts';
import { type Finding, finding } from '../../diagnosis/finding.ts';
import type { Pod } from '../../k8s/api/types.ts';
import type { ClusterAutoscaler } from './memory.ts';
import { english } from './words-en.ts';
import { spanish } from './words-es.ts';

const PROGRAM = 'cluster-autoscaler';

export const clusterAutoscalerDiagnosis: Diagnosis = { words: { en: english, es: spanish }, whyNoNode };

function whyNoNode(context: DiagnosisContext, pod: Pod): Finding | undefined {
  const [process] = context.processes<ClusterAutoscaler>(PROGRAM);
  if (process === undefined) return undefined;
  const message = context.lastEvent(pod, 'NotTriggerScaleUp');
  if (message === '') return context.whyCloudClientIdle(PROGRAM);
  const error = message.includes('backoff') ? [...process.memory.backoffs.values()].at(-1)?.error : undefined;
  if (error !== undefined) return finding({ kind: 'autoscalerSays', error: message }, whyBackoff(context, error));
  const isGroupFull = message.includes('max node group size');
  return finding({ kind: 'autoscalerSays', error: message }, isGroupFull ? undefined : context.lastChangeToOwner(pod));
}

/** The cloud has refused a machine, or its node has never joined. */
function whyBackoff(context: DiagnosisContext, error: string): Finding {
  const cause = error.includes('failed to register')
    ? context.whyNoCloudController()
    : context.whyRefusedByCloud(error);
  return finding({ kind: 'autoscalerSays', error }, cause);
}
