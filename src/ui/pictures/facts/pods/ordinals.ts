/** A StatefulSet numbers its pods, so a pod has its name and its place before it exists. */
import type { StatefulSet } from '../../../../sim/k8s/api/types.ts';
import type { Subject } from '../../subject/subject.ts';
import type { Pod, Pods } from '../thing.ts';
import { podWords } from './words.ts';

const mostNames = 24;

export function byOrdinal(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : 1);
}

/** The names of the first pods that it wants. */
export function wantedNamesOf({ metadata, spec }: StatefulSet): string[] {
  const length = Math.min(spec.replicas ?? 1, mostNames);
  return Array.from({ length }, (_, index) => `${metadata.name}-${(spec.ordinals?.start ?? 0) + index}`);
}

/** Names the places of the pods that are lacking, and says for which pod each waits. */
export function withNamedPlaces({ language }: Subject, set: StatefulSet, pods: Pods): Pods {
  const places = pods.listed.filter(({ lifecycle }) => lifecycle === 'wanted');
  if (places.length === 0 || pods.listed.length < pods.total) return pods;
  const names = wantedNamesOf(set);
  const podNamed = (name: string) => pods.listed.find((pod) => pod.name === name);
  const lacking = names.filter((name) => podNamed(name) === undefined);
  const named = places.map((place, index): Pod => {
    const name = lacking[index] ?? '';
    const before = set.spec.podManagementPolicy === 'Parallel' ? [] : names.slice(0, Math.max(0, names.indexOf(name)));
    const awaited = before.findLast((each) => podNamed(each)?.lifecycle !== 'ready');
    return { ...place, name, word: awaited === undefined ? '' : podWords[language].waitsFor(awaited) };
  });
  const withName = [...pods.listed.filter((pod) => !places.includes(pod)), ...named.filter(({ name }) => name !== '')];
  const listed = [...withName.sort((a, b) => byOrdinal(a.name, b.name)), ...named.filter(({ name }) => name === '')];
  return { ...pods, listed };
}
