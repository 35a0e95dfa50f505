/** Pod Security is a gate in the frame of its namespace. A pod that it refuses was never inside, so it stands before the gate. */
import { gateOf } from '../../facts/pod-security.ts';
import { securityWords } from '../../facts/pod-security-words.ts';
import { refusedPodsOf } from '../../facts/refused-pods.ts';
import { broken, type Link, type Owner, type Pod } from '../../facts/thing.ts';
import type { Subject } from '../../subject/subject.ts';
import type { ByOwnerScene, Group } from '../cluster-scene.ts';
import { allPodsOf } from './members.ts';

/** @param scene  without its secrets. A namespace whose rules are secret gets no gate */
export function withGates(scene: ByOwnerScene, subject: Subject): ByOwnerScene {
  const groups = scene.groups.map((group) => withGate(group, subject));
  const links = groups.flatMap(({ gate }) =>
    (gate?.refused ?? []).flatMap(({ key }): Link[] =>
      gate ? [{ kind: 'traffic', from: key, to: gate.barrier.key, senders: [key], ...broken('') }] : [],
    ),
  );
  return { ...scene, groups, links: [...scene.links, ...links] };
}

function withGate(group: Group, subject: Subject): Group {
  const { frame, tiers } = group;
  if (frame?.shape !== 'namespace' || !frame.details.some(({ kind }) => kind === 'rule')) return group;
  const barrier = gateOf(subject, frame.name);
  if (!barrier) return group;
  const ofOwners = tiers.flatMap(({ owners }) => owners).flatMap((owner) => refusedOf(owner, subject));
  return {
    ...group,
    frame: { ...frame, details: [] },
    gate: { barrier, refused: [...refusedPodsOf(subject, frame.name), ...ofOwners] },
    tiers: tiers.map((tier) => ({ ...tier, owners: tier.owners.map(withoutRefused) })),
  };
}

/** One pod stands for all that its workload lacks. */
function refusedOf(owner: Owner, { language }: Subject): Pod[] {
  const { counts, listed } = allPodsOf(owner);
  const pod = listed.find(({ isRefused }) => isRefused);
  const count = counts.reduce((sum, each) => sum + (each.lifecycle === 'wanted' ? each.count : 0), 0);
  const name = securityWords[language].newPodsOf(owner.name, count);
  return pod ? [{ ...pod, name, group: '', revision: undefined }] : [];
}

function withoutRefused(owner: Owner): Owner {
  const { pods } = owner;
  const owners = owner.owners.map(withoutRefused);
  if (!pods.listed.some(({ isRefused }) => isRefused)) return { ...owner, owners };
  const isInside = ({ lifecycle }: Pick<Pod, 'lifecycle'>) => lifecycle !== 'wanted';
  const outside = pods.counts.reduce((sum, each) => sum + (isInside(each) ? 0 : each.count), 0);
  const [listed, counts] = [pods.listed.filter(isInside), pods.counts.filter(isInside)];
  return { ...owner, owners, pods: { listed, counts, total: pods.total - outside } };
}
