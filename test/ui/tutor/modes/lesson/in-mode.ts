/** The part of a lesson's view that says in which mode it is open. */
import { POLICIES, type Policy } from '../../../../../src/ui/tutor/core/policy.ts';
import type { Mode } from '../../../../../src/ui/tutor/modes/lesson/mode.ts';

export function inMode(kind: Mode['kind'], differences: Partial<Policy> = {}): { mode: Mode } {
  return { mode: { kind, policy: { ...POLICIES[kind], ...differences } } };
}
