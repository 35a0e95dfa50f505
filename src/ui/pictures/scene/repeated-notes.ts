/** A note may only repeat what the picture shows. */
import type { Thing } from '../facts/thing.ts';
import { allPodsOf } from './by-owner/members.ts';
import { type ClusterScene, type Note, thingsOf } from './cluster-scene.ts';

/** @returns the things whose state says the same as a symptom: its own thing, or pods in it. A medium that has drawn one of these words needs no note */
export function thingsThatSay({ at, moment, text }: Note, scene: ClusterScene): Thing[] {
  if (moment !== 'symptom') return [];
  const owners =
    scene.kind === 'byOwner' ? scene.groups.flatMap(({ tiers }) => tiers.flatMap((tier) => tier.owners)) : [];
  const pods = owners.flatMap((owner) => (owner.key === at ? allPodsOf(owner).listed : []));
  const own = thingsOf(scene).filter(({ key }) => key === at);
  return [...own, ...pods].filter(({ word }) => word !== '' && text.endsWith(word));
}
