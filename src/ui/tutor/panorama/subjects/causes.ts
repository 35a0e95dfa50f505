/** Adds what explains the trouble of the lit pods: why they do not fit or start, what they lack or have old values of, and the policies that fence them. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { ClusterView } from '../../cluster/parts-view.ts';
import { isTrouble } from '../panorama.ts';
import { podKey } from '../subject.ts';
import { lastErrorOfPart } from './complaints.ts';
import { broken, card, type PictureContext, targetOf, textAt } from './context.ts';
import { lightEntries } from './entries.ts';
import { lightPlacement } from './nodes.ts';
import { containerNotes } from './settings.ts';
import { outdatedUsesOf, podsOfPolicy, usesOf } from './uses.ts';
import { isRefused, podState } from './workloads.ts';

const mostOfAKind = 2;
const mostErrors = 3;
/** Looking for old values reads the processes of each pod. */
const mostChecked = 12;

export function addCauses(context: PictureContext): void {
  const { subject, world } = context;
  const isDrawn = (key: string) => subject.chains.some((chain) => chain.some((each) => each.key === key));
  const add = (targets: readonly string[]) => {
    for (const target of [...new Set(targets)].filter((each) => !isDrawn(each)).slice(0, mostOfAKind))
      lightEntries(context, [target]);
  };
  const lit = context
    .all('Pod')
    .filter(({ metadata }) => subject.pods.has(podKey(metadata)) && !metadata.deletionTimestamp);
  const troubled = lit.filter((pod) => isTrouble(podState(context, pod)));

  const isLacking = (target: string) => {
    const object = objectNamed(world.kernel.state, target);
    return !object || textAt(object, 'status.phase') === 'Pending';
  };
  const lacking = troubled
    .flatMap(usesOf)
    .map(({ target }) => target)
    .filter(isLacking);
  add(lacking);

  add(lit.slice(0, mostChecked).flatMap((pod) => outdatedUsesOf(context, pod)));

  const refused = troubled.filter(isRefused);
  if (refused.length > 0 && lacking.length === 0) lightPlacement(context, refused);

  // One pod is enough, and it may be one of thousands.
  const [failing] = troubled
    .filter(({ spec }) => spec.nodeName)
    .sort(
      (a, b) => Number(podState(context, b).health === 'broken') - Number(podState(context, a).health === 'broken'),
    );
  const hasNotes = subject.chains.flat().some(({ shape, wires }) => shape === 'note' && wires !== undefined);
  const notes = failing && !hasNotes && lacking.length === 0 ? containerNotes(context, { pods: [failing] }) : [];
  const note = notes.find(({ health }) => health === 'broken' || health === 'warning');
  if (note) subject.chains.push([{ ...note, link: undefined }]);

  const isInScene = (key: string) => subject.pods.has(key) || subject.visitors.has(key);
  const policies = context
    .all('NetworkPolicy')
    .map(targetOf)
    .filter((target) => podsOfPolicy(context, target).some(({ metadata }) => isInScene(podKey(metadata))));
  // Two among many would look like the cause.
  if (policies.length <= mostOfAKind) add(policies);
}

/** Adds the last error of each component that has ended, and of a kubelet whose node is not Ready. */
export function addErrorsOfParts({ subject, words, world }: PictureContext, { nodes }: ClusterView): void {
  const troubled = nodes.flatMap((node) =>
    node.parts.filter(({ health, name }) => health === 'broken' || (name === 'kubelet' && node.health === 'broken')),
  );
  // The copies of a component usually fail alike.
  const firsts = troubled.filter((part) => troubled.find(({ name }) => name === part.name) === part);
  for (const { host, id, name, state } of firsts.slice(0, mostErrors)) {
    const detail = lastErrorOfPart(world, host, name, state !== 'down');
    if (detail !== '') subject.chains.push([card('note', name, host, { ...broken(words.lastError), id, detail })]);
  }
}
