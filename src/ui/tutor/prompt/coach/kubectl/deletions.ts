/** Finds out whether a command fails because the learner has deleted its object. */
import { findKind } from '../../../../../sim/k8s/api/kinds.ts';
import type { Evidence } from '../evidence.ts';
import { callsIn } from './call.ts';
import { isElsewhere, namespaceOf } from './objects.ts';

export interface Deletion {
  readonly kind: string;
  readonly namespace: string | undefined;
  readonly name: string;
}

export function deletionsIn(output: string): Deletion[] {
  const reports = output.matchAll(/^(\S+) "(\S+)" (?:force )?deleted(?: from (\S+) namespace)?/gm);
  return Array.from(reports, ([, type = '', name = '', namespace]) => ({ kind: kindOf(type), namespace, name }));
}

/** @returns the deletion of the object that the line has not found */
export function missedDeletion(evidence: Evidence, deletions: readonly Deletion[]): Deletion | undefined {
  const [, type = '', name] = /([\w.-]+) "([^"]+)" not found/.exec(evidence.output) ?? [];
  const calls = callsIn([evidence.line]);
  const mayLookIn = (namespace: string | undefined) =>
    namespace === undefined ||
    calls.length === 0 ||
    calls.some((call) => isElsewhere(call, evidence) || namespaceOf(call, evidence) === namespace);
  return deletions.find((each) => each.name === name && each.kind === kindOf(type) && mayLookIn(each.namespace));
}

/** The same for `deployment.apps` and `deployments.apps`. The group stands for a custom kind. */
function kindOf(type: string): string {
  const [name = '', ...group] = type.split('.');
  return findKind(name)?.kind ?? group.join('.');
}
