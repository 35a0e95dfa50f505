/**
 * RuntimeClass: adds the overhead, the node selector and the tolerations of a pod's class.
 * @source plugin/pkg/admission/runtimeclass/admission.go, pkg/util/tolerations/tolerations.go
 */
import { goQuote } from '../../../lib/go-quote.ts';
import { semanticEqual } from '../../api/equal.ts';
import type { RuntimeClass } from '../../api/kinds/cluster/runtimeclasses.ts';
import { isPathSegmentName } from '../../api/names.ts';
import { unknownError } from '../../api/status.ts';
import type { KubeObject, Pod, Status, Toleration } from '../../api/types.ts';
import { cached } from '../watch/watch-cache.ts';
import { type Admission, type AdmissionResult, forbid, isNewPod } from './admission-plugin.ts';

const OTHER_OVERHEAD = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";

export function runtimeClassDefaults(admission: Admission, object: KubeObject): AdmissionResult {
  if (!isNewPod(admission)) return object;
  const pod = object as Pod;
  const { runtimeClassName: name, nodeSelector, tolerations = [] } = pod.spec;
  if (name === undefined) return object;
  // The real plugin asks for an unknown class through a client, which refuses a name that cannot be in a path.
  if (name === '') return { refused: unknownError('resource name may not be empty') };
  const complaints = isPathSegmentName(name);
  if (complaints.length > 0)
    return { refused: unknownError(`invalid resource name ${goQuote(name)}: [${complaints.join(' ')}]`) };
  const found: RuntimeClass | undefined = cached(admission.server.me, '/registry/runtimeclasses', name);
  if (found === undefined) return { refused: forbid(admission, `pod rejected: RuntimeClass "${name}" not found`) };
  const { overhead, scheduling } = found;
  const own = pod.spec.overhead ?? {};
  if (overhead && Object.keys(own).length > 0 && !semanticEqual(own, overhead.podFixed))
    return { refused: forbid(admission, OTHER_OVERHEAD) };
  for (const [key, value] of Object.entries(scheduling?.nodeSelector ?? {})) {
    const wanted = nodeSelector?.[key] ?? value;
    if (wanted === value) continue;
    const detail = `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${wanted}`;
    return { refused: forbid(admission, detail) };
  }
  const merged = scheduling ? withoutRedundant([...tolerations, ...(scheduling.tolerations ?? [])]) : [];
  const spec = {
    ...pod.spec,
    ...(overhead?.podFixed !== undefined && { overhead: overhead.podFixed }),
    ...(scheduling?.nodeSelector !== undefined && { nodeSelector: { ...nodeSelector, ...scheduling.nodeSelector } }),
    ...(merged.length > 0 && { tolerations: merged }),
  };
  return { ...pod, spec } satisfies Pod;
}

/** A pod may set `overhead` only if its RuntimeClass defines one. The mutating plugin has compared the two. */
export function validateOverhead(admission: Admission, object: KubeObject | undefined): Status | undefined {
  if (!isNewPod(admission)) return undefined;
  const { overhead, runtimeClassName = '' } = (object as Pod).spec;
  if (overhead === undefined) return undefined;
  const found: RuntimeClass | undefined = cached(admission.server.me, '/registry/runtimeclasses', runtimeClassName);
  if (found?.overhead) return undefined;
  return forbid(admission, 'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead');
}

function withoutRedundant(all: readonly Toleration[]): Toleration[] {
  const kept: Toleration[] = [];
  for (const [i, toleration] of all.entries()) {
    const later = all.slice(i + 1).filter((other) => !semanticEqual(other, toleration));
    if (![...kept, ...later].some((other) => covers(other, toleration))) kept.push(toleration);
  }
  return kept;
}

/** Whether `wide` tolerates all that `narrow` does, and for as long. */
function covers(wide: Toleration, narrow: Toleration): boolean {
  if (semanticEqual(wide, narrow)) return true;
  const isAnyValue = wide.operator === 'Exists';
  if (wide.key ? wide.key !== narrow.key : !isAnyValue) return false;
  if (wide.effect && wide.effect !== narrow.effect) return false;
  if ((narrow.tolerationSeconds ?? Infinity) > (wide.tolerationSeconds ?? Infinity)) return false;
  return isAnyValue || (narrow.operator === 'Equal' && narrow.value === wide.value);
}
