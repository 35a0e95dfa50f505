/** Compares a selector that matches nothing with the labels that come nearest. */

import { objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import {
  formatSelector,
  matchesSelector,
  type Selector,
  selectorOf,
  selectorOfMap,
} from '../../../../sim/k8s/api/selector.ts';
import type { KubeObject, LabelSelector, Service } from '../../../../sim/k8s/api/types.ts';
import { at } from '../../../../sim/lib/fields.ts';
import { parseTime } from '../../../../sim/lib/time/time.ts';
import { fact, inNamespace, isNear, listOf } from '../../core/facts.ts';
import { type Finding, type Investigation, nameOf } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { kubectl } from '../../readers/places.ts';

/** Kinds other than workloads that choose objects by label: the field, and what they choose. */
const SELECTORS = new Map<string, readonly [field: string, resource: string]>([
  ['NetworkPolicy', ['podSelector', 'pods']],
  ['PodDisruptionBudget', ['selector', 'pods']],
  ['PodMonitor', ['selector', 'pods']],
  ['ServiceMonitor', ['selector', 'services']],
]);

function selectionOf(object: KubeObject): { readonly selector: Selector; readonly resource: string } | undefined {
  if (object.kind === 'Service')
    return { selector: selectorOfMap((object as Service).spec.selector), resource: 'pods' };
  const [field, resource] = SELECTORS.get(object.kind ?? '') ?? [];
  if (field === undefined || resource === undefined || at(object, 'spec', 'namespaceSelector')) return undefined;
  return { selector: selectorOf(at(object, 'spec', field) as LabelSelector | undefined), resource };
}

/** What an object selects, or else what it misses by the least. */
export function aboutSelector(context: Investigation, object: KubeObject): readonly Finding[] {
  const { selector, resource } = selectionOf(object) ?? {};
  if (selector === undefined || resource === undefined) return [];
  const { namespace } = object.metadata;
  const all = objectsOf(context.state, resource);
  const here = all.filter(({ metadata }) => metadata.namespace === namespace);
  const matches = ({ metadata }: KubeObject) => matchesSelector(selector, metadata.labels);
  const command = inNamespace(`kubectl get ${resource} --show-labels`, namespace);
  const chosen = listOf(here.filter(matches).map(nameOf));
  const selects = fact(command, { kind: 'selects', selector: formatSelector(selector), chosen });
  const intro = object.kind === 'Service' ? [] : [selects];
  if (chosen !== '' || selector.requirements.length === 0) return intro;
  const away = all.find(matches);
  if (away === undefined) return [...intro, ...nearestLabels(context, selector, byCreationNear(object, here), command)];
  const shown = kubectl('get', away, '--show-labels');
  return [
    ...intro,
    fact(shown, { kind: 'matchesElsewhere', subject: refTo(context, away), namespace: away.metadata.namespace ?? '' }),
  ];
}

/** Of equally near candidates, the one that was created together with the object is probably the one that it means. */
function byCreationNear(object: KubeObject, candidates: readonly KubeObject[]): KubeObject[] {
  const createdMs = ({ metadata }: KubeObject) => parseTime(metadata.creationTimestamp) ?? 0;
  const gapOf = (candidate: KubeObject) => Math.abs(createdMs(candidate) - createdMs(object));
  return candidates.toSorted((a, b) => gapOf(a) - gapOf(b));
}

/** Nothing if the selector matches, or if nothing comes near it. */
export function missesOf(context: Investigation, object: KubeObject): readonly Finding[] {
  const facts = aboutSelector(context, object);
  return facts.length > 1 ? facts : [];
}

/** The candidate that meets most of a selector, and the first requirement that it does not. */
export function nearestLabels(
  context: Investigation,
  selector: Selector,
  candidates: readonly KubeObject[],
  command: string,
): Finding[] {
  const compared = candidates.map((candidate) => {
    const { labels = {} } = candidate.metadata;
    const only = (requirement: Selector['requirements'][number]) => ({ ...selector, requirements: [requirement] });
    const unmet = selector.requirements.filter((each) => !matchesSelector(only(each), labels));
    const [first] = unmet;
    const own = Object.entries(labels).filter(([key]) => !/-hash$|-uid$/.test(key));
    const hasKey = ([key]: readonly [string, string]) => isNear(first?.key ?? '', key);
    const hasValue = ([, value]: readonly [string, string]) => first?.values.some((each) => isNear(each, value));
    const similar = own.filter((label) => hasKey(label) || hasValue(label));
    const distance = unmet.length * 4 - (own.some(hasValue) ? 2 : 0) - (own.some(hasKey) ? 1 : 0);
    const shown = similar.length > 0 || candidate.kind === 'Node' ? similar : own;
    return {
      candidate,
      distance,
      lacks: first && formatSelector(only(first)),
      has: shown.map((pair) => pair.join('=')),
    };
  });
  const [best] = compared.sort((a, b) => a.distance - b.distance);
  if (best?.lacks === undefined) return [];
  const { candidate, lacks, has } = best;
  if (has.length === 0 && best.distance === selector.requirements.length * 4)
    return [fact(command, { kind: 'nobodyHas', objectKind: candidate.kind ?? '', label: lacks })];
  return [
    fact(command, { kind: 'nearestLabels', subject: refTo(context, candidate), wanted: lacks, labels: listOf(has) }),
  ];
}
