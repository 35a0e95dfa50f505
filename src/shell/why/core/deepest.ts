/** Chooses between the answers of independent rules to one question. */

import type { Findings } from '../../../sim/diagnosis/finding.ts';
import { causesOf, defined, type Finding } from './finding.ts';
import { isOnlyStatus } from './topics.ts';

/**
 * The depth of a finding is the greatest number of mechanisms on one of its chains of causes. A line that only repeats a status is no
 * mechanism, and neither is a suspected change.
 * @returns the deepest of the most certain findings; of equals, the first
 */
export function deepest(...findings: Findings): Finding | undefined {
  return deepestFirst(findings)[0];
}

export function deepestFirst(findings: Findings): readonly Finding[] {
  return defined(findings).toSorted((a, b) => certaintyOf(b) - certaintyOf(a) || depthOf(b) - depthOf(a));
}

function depthOf(found: Finding): number {
  if (found.atUs !== undefined) return 0;
  return (isOnlyStatus(found) ? 0 : 1) + Math.max(0, ...causesOf(found).map(depthOf));
}

/** A present fault comes before a past one, that before a suspected change, and that before a remark. */
function certaintyOf({ isRemark, atUs, mustRecur }: Finding): number {
  if (isRemark === true) return 0;
  if (atUs !== undefined) return 1;
  return mustRecur === true ? 2 : 3;
}
