/** Adds what explains the trouble of the lit pods: why they do not fit or start, what they lack, and the policies that fence them. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { isTrouble } from '../picture.ts';
import { podKey } from '../subject.ts';
import { type PictureContext, targetOf, textAt } from './context.ts';
import { lightEntries } from './entries.ts';
import { lightPlacement } from './nodes.ts';
import { containerNotes } from './settings.ts';
import { podsOfPolicy, usesOf } from './uses.ts';
import { podState } from './workloads.ts';

const mostOfAKind = 2;

export function addCauses(context: PictureContext): void {
  const { subject, world } = context;
  const isDrawn = (key: string) => subject.chains.some((chain) => chain.some((each) => each.key === key));
  const add = (targets: readonly string[]) => {
    for (const target of [...new Set(targets)].filter((each) => !isDrawn(each)).slice(0, mostOfAKind))
      lightEntries(context, [target]);
  };
  const troubled = context
    .all('Pod')
    .filter((pod) => subject.pods.has(podKey(pod.metadata)) && isTrouble(podState(context, pod)))
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined);

  const isLacking = (target: string) => {
    const object = objectNamed(world.kernel.state, target);
    return !object || textAt(object, 'status.phase') === 'Pending';
  };
  const lacking = troubled
    .flatMap(usesOf)
    .map(({ target }) => target)
    .filter(isLacking);
  add(lacking);

  // Every pod waits for a moment, until the scheduler has looked at it.
  const refused = troubled.filter(({ status }) => status?.conditions?.some(({ reason }) => reason === 'Unschedulable'));
  if (refused.length > 0 && lacking.length === 0) lightPlacement(context, refused);

  const failing = troubled.filter(
    (pod) => podState(context, pod).health === 'broken' || podState(context, pod).stage === 'running',
  );
  const hasNotes = subject.chains.flat().some(({ shape, wires }) => shape === 'note' && wires !== undefined);
  const [note] =
    hasNotes || lacking.length > 0
      ? []
      : containerNotes(context, { pods: failing }).filter(({ health }) => health === 'broken' || health === 'warning');
  if (note) subject.chains.push([{ ...note, link: undefined }]);

  const isInScene = (key: string) => subject.pods.has(key) || subject.visitors.has(key);
  add(
    context
      .all('NetworkPolicy')
      .map(targetOf)
      .filter((target) => podsOfPolicy(context, target).some(({ metadata }) => isInScene(podKey(metadata)))),
  );
}
