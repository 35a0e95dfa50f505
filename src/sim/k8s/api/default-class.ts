/**
 * Which of several classes is the default in effect.
 * @source pkg/volume/util/storageclass.go, plugin/pkg/admission/network/defaultingressclass
 */
import { parseTime } from '../../lib/time/time.ts';
import type { KubeObject } from './types.ts';

export const DEFAULT_STORAGE_CLASS_ANNOTATIONS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

/**
 * The name of the newest class that has one of the annotations; if several are equally new, the first.
 * @param classes  sorted by name
 */
export function newestDefault(classes: Iterable<KubeObject>, annotations: readonly string[]): string | undefined {
  let best: KubeObject | undefined;
  for (const candidate of classes) {
    if (!annotations.some((key) => candidate.metadata.annotations?.[key] === 'true')) continue;
    if (best === undefined || createdMs(candidate) > createdMs(best)) best = candidate;
  }
  return best?.metadata.name;
}

function createdMs({ metadata }: KubeObject): number {
  return parseTime(metadata.creationTimestamp) ?? 0;
}
