/** Remarks on a change that is not named as an origin. */

import { type Finding, remark } from '../core/finding.ts';

export function notProven(change: Finding): Finding {
  return atTimeOf(change, remark({ kind: 'notProven', change }));
}

export function trigger(change: Finding, restartFails: boolean): Finding {
  return atTimeOf(change, remark({ kind: 'trigger', change, restartFails }));
}

function atTimeOf({ atUs }: Finding, aside: Finding): Finding {
  return atUs === undefined ? aside : { ...aside, atUs };
}
