/** Checks a goal about one field of an object, and says what was found instead. */
import type { KubeObject } from '../../sim/k8s/api/types.ts';
import { isRecord } from '../../sim/lib/is-record.ts';
import type { Predicate } from '../lesson.ts';
import { type LocalizedText, localized, type Words } from './findings.ts';

interface Mismatch {
  /** Undefined if the field is absent. */
  readonly seen: string | undefined;
  readonly wanted: string;
  /** Reads another field of the object. */
  field(path: string): string | undefined;
}

/** By path, the fields whose value is a symptom. About the others a goal says nothing, because the learner has to find the wrong setting. */
const SYMPTOMS = new Map<string, (words: Words, mismatch: Mismatch) => string>([
  ['metadata.name', (words) => words.present],
  ['status.replicas', (words, { seen = '0', wanted }) => words.replicas(seen, wanted)],
  [
    'status.updatedReplicas',
    (words, { seen = '0', wanted, field }) =>
      Number(seen) > Number(wanted)
        ? words.replicas(field('status.replicas') ?? seen, wanted)
        : words.updated(seen, wanted),
  ],
  [
    'status.phase',
    (words, { seen, field }) => {
      if (seen === undefined) return words.nothing;
      // `kubectl get pods` prints why a container waits, not the pod's phase.
      const reason = field('status.containerStatuses[0].state.waiting.reason');
      return reason === undefined ? words.phase(seen) : words.waiting(reason);
    },
  ],
]);

/** @returns what is wrong; undefined if the predicate holds */
export function unmetField(
  object: KubeObject | undefined,
  { target, path, equals: wanted, isPart }: Extract<Predicate, { kind: 'object' }>,
): LocalizedText | undefined {
  const field = (at: string) => fieldText(object, at);
  const seen = field(path);
  if (isPart ? seen?.includes(wanted) : (seen ?? '<none>') === wanted) return undefined;
  if (object === undefined) return localized((words) => words.absent(target));
  return localized((words) => SYMPTOMS.get(path)?.(words, { seen, wanted, field }) ?? words.nothing);
}

/**
 * @param path  such as `spec.replicas` or `spec.ports[0].port`; `conditions[type=Ready]` picks an item by a field
 * @returns     the value as text, lists and maps as JSON; undefined if it is absent
 */
export function fieldText(object: KubeObject | undefined, path: string): string | undefined {
  let value: unknown = object;
  for (const part of path.split(/[.[\]]/).filter((text) => text !== '')) {
    const [field = '', wanted] = part.split('=');
    if (!Array.isArray(value)) value = isRecord(value) ? value[part] : undefined;
    else value = wanted === undefined ? Reflect.get(value, part) : value.find((item) => item?.[field] === wanted);
  }
  if (value === undefined) return undefined;
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
