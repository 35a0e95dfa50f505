/** Fixes that somebody tries without looking for the cause. */

import type { Files } from '../../../platform/files.ts';
import { partsOfTarget } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { hasChangedSince } from '../../goals/last-change.ts';
import { letPass, runIn } from '../../start/unseen.ts';
import type { Draft } from '../incident.ts';
import { judge } from '../judge/judge.ts';
import { judgeShortCuts } from '../judge/no-worse.ts';
import { symptomIn } from '../visit.ts';

/** Until restarted pods are Ready. */
const EFFECT_SECONDS = 45;

/** @returns the name of the first one that solves the incident */
export async function blindCureOf(world: World, draft: Draft, files: Files | undefined): Promise<string | undefined> {
  for (const [name, script] of Object.entries(blindCures(draft))) {
    const copy = world.fork();
    await runIn(copy, script);
    // The cheap refusals come first. The judge would wait longer, and then try a night.
    if (!hasChangedSince(copy, world.inputCount) || (await judgeShortCuts(copy, draft, files))) continue;
    await letPass(copy, EFFECT_SECONDS);
    if ((await symptomIn(copy.fork(), draft)) === undefined && (await judge(copy, draft, files)).holds) return name;
  }
  return undefined;
}

/** These repairs leave out the add-ons that no cause is about, because restarting an add-on takes long. */
function blindCures({ system, causes }: Draft): Record<string, string> {
  const ofCauses = causes
    .filter(({ subject }) => /^(Deployment|DaemonSet|StatefulSet|ConfigMap|Secret)\//.test(subject))
    .map(({ subject }) => partsOfTarget(subject).namespace);
  const namespaces = [...new Set([system.namespace, ...ofCauses])].join(' ');
  const everywhere = (verb: string) =>
    `for n in ${namespaces}; do for w in $(kubectl -n $n get deployments,statefulsets,daemonsets -o name); do kubectl -n $n rollout ${verb} $w; done; done`;
  return {
    'restart all': everywhere('restart'),
    'undo all': everywhere('undo'),
    'delete all policies': 'kubectl delete networkpolicies,resourcequotas,limitranges --all',
  };
}
