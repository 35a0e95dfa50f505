/** Explains PodDisruptionBudgets that block a drain. */

import { isOver, objectsOf } from '../../cluster/observe/objects.ts';
import { formatSelector, matchesSelector, selectorOf } from '../../k8s/api/selector.ts';
import type { KubeObject, LabelSelector, Node, Pod } from '../../k8s/api/types.ts';
import { type Case, distinct, type Finding, finding } from '../finding.ts';
import { wasAskedToLeave } from '../past-inputs.ts';
import { inputOnOwner } from './owners.ts';
import { whyPod } from './pods.ts';

interface Budget extends KubeObject {
  readonly spec?: { readonly selector?: LabelSelector };
  readonly status?: {
    readonly disruptionsAllowed?: number;
    readonly currentHealthy?: number;
    readonly desiredHealthy?: number;
  };
}

/** @returns undefined if the budget has pods and lets one of them go */
export function whyBudget(the: Case, budget: Budget): Finding | undefined {
  const subject = `poddisruptionbudget/${budget.metadata.name}`;
  const pods = podsOf(the, budget);
  const input = inputOnOwner(the, budget);
  if (pods.length === 0)
    return finding((words) => words.selectsNobody(subject, formatSelector(selectorOf(budget.spec?.selector))), input);
  const { disruptionsAllowed = 0, currentHealthy = 0, desiredHealthy = 0 } = budget.status ?? {};
  if (disruptionsAllowed > 0) return undefined;
  return finding(
    (words) => words.noEviction(subject, desiredHealthy, currentHealthy),
    input,
    ...distinct(pods.map((pod) => whyPod(the, pod))),
  );
}

/**
 * A strict budget is a problem only once a drain waits for it.
 * @param only  the name of a Node; without it, all of them
 */
export function whyNotDrained(the: Case, only?: string): readonly Finding[] {
  const cordoned = (objectsOf(the.state, 'nodes') as Node[])
    .filter(({ metadata, spec }) => spec?.unschedulable === true && (only ?? metadata.name) === metadata.name)
    .map(({ metadata }) => metadata.name);
  return objectsOf(the.state, 'poddisruptionbudgets').flatMap((budget) => {
    const pod = podsOf(the, budget).find(
      ({ metadata, spec }) => cordoned.includes(spec.nodeName ?? '') && wasAskedToLeave(the, metadata),
    );
    const cause = pod && whyBudget(the, budget);
    if (pod === undefined || cause === undefined) return [];
    return finding((words) => words.notDrained(pod.spec.nodeName ?? '', `pod/${pod.metadata.name}`), cause);
  });
}

function podsOf({ state }: Case, { metadata, spec }: Budget): Pod[] {
  return (objectsOf(state, 'pods', metadata.namespace) as Pod[])
    .filter((pod) => !isOver(pod) && pod.metadata.deletionTimestamp === undefined)
    .filter((pod) => matchesSelector(selectorOf(spec?.selector), pod.metadata.labels));
}
