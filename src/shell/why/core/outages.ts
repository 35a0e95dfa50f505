/** Puts what is down before what only limps, and names the workloads that share a root cause. */

import { areSame } from '../../../sim/diagnosis/refs.ts';
import { causesOf, distinct, type Finding, isKind, problemsOf, remark } from './finding.ts';

/** Findings of equal urgency keep their order. */
export function downFirst(findings: readonly Finding[]): readonly Finding[] {
  return findings.toSorted((a, b) => urgencyOf(b) - urgencyOf(a));
}

/** No ready pod comes before too few, and pods that stay away before those that are replaced. A lost pod that has a successor comes last. */
function urgencyOf(found: Finding): number {
  if (found.kind === 'oneMoreFails') return causesOf(found).every(({ kind }) => kind === 'podOnLostNode') ? -1 : 0;
  if (!isKind(found, 'wantsPods')) return 0;
  const staysAway = problemsOf(found).some(({ because }) => because.some(({ kind }) => kind === 'waitsForEnd'));
  return (found.ready === 0 ? 3 : 1) + Number(staysAway);
}

const MAX_NAMES = 5;

/** @param hidden  faults that are not told, because they have no root cause of their own */
export function withFellowSufferers(fault: Finding, hidden: readonly Finding[]): Finding {
  const named = problemsOf(fault).map(({ subject }) => subject);
  const workloads = hidden
    .filter((other) => other.kind === 'wantsPods' && distinct([fault, other]).length === 1)
    .flatMap(({ subject }) => (subject === undefined || named.some((each) => areSame(each, subject)) ? [] : subject));
  if (workloads.length === 0) return fault;
  const [first, more] = [workloads.slice(0, MAX_NAMES), Math.max(0, workloads.length - MAX_NAMES)];
  return { ...fault, because: [...fault.because, remark({ kind: 'alsoLackPods', workloads: first, more })] };
}
