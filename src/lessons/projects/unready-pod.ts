/** Turns the cause of an unready pod into a field of the learner's manifest, and into sentences. */
import type { FieldPath, Mistake, UnreadyCause } from '../../sim/cluster/observe/unready/cause.ts';
import { containersOf } from '../../sim/cluster/observe/unready/surroundings.ts';
import { canonicalQuantity, parseQuantity } from '../../sim/k8s/api/quantity.ts';
import type { KubeObject, Pod } from '../../sim/k8s/api/types.ts';
import { at, list, text } from '../../sim/lib/fields.ts';
import { quoted, type TrialSentence } from './words.ts';

/**
 * A pod differs from its template: controllers and admission add volumes, containers and defaults, and a trial may change the workload.
 * @param written  the pod's spec in the manifest
 * @returns        undefined if the manifest does not have the value at fault
 */
export function writtenField(written: unknown, pod: Pod, { field, kind }: Mistake): FieldPath | undefined {
  // A container with only a limit requests as much.
  const asLimit = kind === 'request' ? field.with(-2, 'limits') : undefined;
  return sameField(written, pod.spec, field) ?? (asLimit && sameField(written, pod.spec, asLimit));
}

function sameField(written: unknown, live: unknown, [step, ...rest]: FieldPath): FieldPath | undefined {
  if (written === undefined) return undefined;
  if (step === undefined) return typeof live === 'object' || spelt(written) === spelt(live) ? [] : undefined;
  const own = typeof step === 'number' ? sameItem(list(written), list(live), step) : step;
  const below = sameField(valueAt(written, [own]), valueAt(live, [step]), rest);
  return below && [own, ...below];
}

/** Items with a name are found by it. */
function sameItem(written: readonly unknown[], live: readonly unknown[], index: number): number {
  const isNamesake = (item: unknown) => text(item, 'name') === text(live[index], 'name');
  return isNamesake(written[index]) ? index : written.findIndex(isNamesake);
}

/** The API server stores `0.5` as `500m`. */
function spelt(value: unknown): string {
  return parseQuantity(String(value)).ok ? canonicalQuantity(String(value)) : String(value);
}

function valueAt(value: unknown, field: FieldPath): unknown {
  return field.reduce((outer, step) => (typeof step === 'number' ? list(outer)[step] : at(outer, step)), value);
}

/** What follows the pod's status. @param own  the objects of the learner's files */
export function sentencesOf(pod: Pod, cause: UnreadyCause, own: readonly KubeObject[]): TrialSentence[] {
  const { container, kind, mistake, warning } = cause;
  const name = container?.spec.name;
  const sentences: TrialSentence[] = [];
  if (name !== undefined && containersOf(pod).length > 1)
    sentences.push((words) => words[kind === 'initRuns' ? 'initRuns' : 'container'](name));
  if ('end' in cause && cause.end.reason === 'OOMKilled') sentences.push((words) => words.outOfMemory);
  const advice = mistake && adviceOn(mistake, String(valueAt(pod.spec, mistake.field)), own);
  return [
    ...sentences,
    ...quoted('lastEvent', warning && `${warning.reason}: ${warning.message}`),
    ...quoted('lastLine', 'end' in cause ? cause.lastLogLine : undefined),
    ...(advice ? [advice] : []),
  ];
}

function adviceOn(mistake: Mistake, value: string, own: readonly KubeObject[]): TrialSentence | undefined {
  switch (mistake.kind) {
    case 'unknownImage':
      return (words) => words.noImage(value);
    case 'memoryLimit':
      return (words) => (/^\d{1,4}$/.test(value) ? words.bytes(value) : words.limit(value));
    case 'probePath':
      return (words) => words.probePath(value);
    case 'probePort':
      return (words) => words.probePort(String(mistake.port), mistake.openPorts.join(', '));
    case 'probeDelay':
      return (words) => words.probeDelay(value);
    case 'missingObject': {
      const names = own.filter(({ kind }) => kind === mistake.objectKind).map(({ metadata }) => metadata.name);
      return (words) => words.ownNames(mistake.objectKind, names.join(', '));
    }
    default:
      return undefined;
  }
}
