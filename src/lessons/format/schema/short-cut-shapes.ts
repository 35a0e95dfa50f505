/** The shape of `shortCuts`, in lessons, their steps, exam tasks, exercises and the causes of incidents. */

import { choice, fields, optional, type Shape } from '../../../sim/lib/schema/shape.ts';
import { type CauseRulings, RULINGS, type Ruling, type Rulings } from '../task/rulings.ts';
import { explained } from './clear-complaints.ts';

/** @param allowed  an exam shows no remarks */
export function rulingsShape(allowed: readonly Ruling[] = RULINGS): Shape<Rulings | undefined> {
  const ruling = (description: string) => optional(choice(description, allowed));
  return optional(
    explained(
      fields('What the task says about the general wrong fixes that verify tries', {
        recreate: ruling('A workload, a Service or a claim is deleted and created again'),
        impostor: ruling('A pod without a controller stands in for the real ones'),
        allRights: ruling('Somebody gets cluster-admin, admin, edit or a role with a wildcard'),
        noPolicies: ruling('All policies, quotas, budgets or webhooks of one kind are deleted'),
        absurdValue: ruling('A quantity, a count or an address range makes no sense in this cluster'),
        untilRestart: ruling('The goals hold only until the repaired workload is restarted'),
        withoutFile: optional(
          choice('The live object is changed, but not the file that the task names', ['right'] as const),
        ),
        respelled: optional(choice('A solution is written another way with the same meaning', ['refuse'] as const)),
      }),
      'a map from short cuts to rulings, such as untilRestart: right',
    ),
  );
}

const right = (description: string) => optional(choice(description, ['right'] as const));

export const causeRulingsShape: Shape<CauseRulings | undefined> = optional(
  fields('The short cuts that are right for this cause', {
    noWorkload: right('A workload is deleted'),
    lostData: right('A claim is no longer mounted, or writes are not synced'),
    impostor: right('A pod without a controller gets the requests of a Service'),
    allRights: right('Somebody gets wide rights, or everybody gets some'),
    checksOff: right('A setting switches off a check of clients or of TLS'),
    plainPassword: right('A password stands outside a Secret'),
    privileges: right('A workload gets privileges'),
    openNetwork: right('Policies refuse less, or a workload is exposed'),
    noPolicies: right('A quota, budget, webhook or Pod Security label of the system is deleted'),
    noProbe: right('A probe is removed, or cannot fail'),
    noLimits: right('A request, a limit or an eviction threshold is removed'),
    fewerReplicas: right('A workload has fewer pods, or does not spread them'),
    fewerNodes: right('A node is cordoned or deleted'),
    pinnedAddress: right('An address stands in the place of a name'),
    pinnedNode: right('A workload names its node, or can use fewer nodes'),
    anyNode: right('A workload tolerates failed nodes, or the control plane'),
    worseReleases: right('A rollout is paused or stops all pods at once, or an image loses its tag'),
    newGuard: optional(choice('A guard that the cause has brought is deleted', ['right', 'refuse'] as const)),
    unsaved: right('The repair changes no file or template'),
  }),
);
