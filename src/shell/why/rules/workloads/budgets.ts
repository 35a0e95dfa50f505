/** Explains PodDisruptionBudgets that block a drain. */

import { isOver, objectsOf } from '../../../../sim/cluster/observe/objects.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { machineRef } from '../../../../sim/diagnosis/refs.ts';
import { formatSelector, matchesSelector, selectorOf } from '../../../../sim/k8s/api/selector.ts';
import type { KubeObject, LabelSelector, Node, Pod } from '../../../../sim/k8s/api/types.ts';
import { wasEvictionRequested } from '../../changes/past-inputs.ts';
import { distinct, type Finding, finding, type Investigation } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { examineEach } from '../../readers/floods.ts';
import { lastChangeToOwner } from '../../readers/owners.ts';
import { whyAlsoSelects } from './overlaps.ts';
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
export function whyBudget(context: Investigation, budget: Budget): Finding | undefined {
  const subject = refTo(context, budget);
  const pods = podsOf(context, budget);
  const input = lastChangeToOwner(context, budget);
  if (pods.length === 0)
    return finding(
      { kind: 'selectsNobody', subject, selector: formatSelector(selectorOf(budget.spec?.selector)) },
      input,
    );
  const { disruptionsAllowed = 0, currentHealthy = 0, desiredHealthy = 0 } = budget.status ?? {};
  if (disruptionsAllowed > 0) return undefined;
  return finding(
    { kind: 'noEviction', subject, needed: desiredHealthy, healthy: currentHealthy },
    whyAlsoSelects(context, budget, ''),
    input,
    ...distinct(examineEach(pods, (pod) => whyPod(context, pod))),
  );
}

/**
 * A strict budget is a problem only once a drain waits for it.
 * @param only  the name of a Node; without it, all of them
 */
export function whyNotDrained(context: Investigation, only?: string): readonly Finding[] {
  const cordoned = (objectsOf(context.state, 'nodes') as Node[])
    .filter(({ metadata, spec }) => spec?.unschedulable === true && (only ?? metadata.name) === metadata.name)
    .map(({ metadata }) => metadata.name);
  return objectsOf(context.state, 'poddisruptionbudgets').flatMap((budget) => {
    const pod = podsOf(context, budget).find(
      ({ metadata, spec }) => cordoned.includes(spec.nodeName ?? '') && wasEvictionRequested(context, metadata),
    );
    const cause = pod && (whySeveralBudgets(context, pod) ?? whyBudget(context, budget));
    if (pod === undefined || cause === undefined) return [];
    return finding(
      { kind: 'notDrained', subject: machineRef(pod.spec.nodeName ?? ''), pod: refTo(context, pod) },
      cause,
    );
  });
}

/** The API server then refuses an eviction without asking any of them. */
function whySeveralBudgets(context: Investigation, pod: Pod): Finding | undefined {
  const budgets = objectsOf(context.state, 'poddisruptionbudgets', pod.metadata.namespace).filter((budget) =>
    podsOf(context, budget).some(({ metadata }) => metadata.uid === pod.metadata.uid),
  );
  if (budgets.length < 2) return undefined;
  return finding(
    { kind: 'severalBudgets', subject: refTo(context, pod), budgets: budgets.map((each) => refTo(context, each)) },
    latest(...budgets.map((each) => lastChangeToOwner(context, each))),
  );
}

function podsOf({ state }: Investigation, { metadata, spec }: Budget): Pod[] {
  return (objectsOf(state, 'pods', metadata.namespace) as Pod[])
    .filter((pod) => !isOver(pod) && pod.metadata.deletionTimestamp === undefined)
    .filter((pod) => matchesSelector(selectorOf(spec?.selector), pod.metadata.labels));
}
