/** The scene of `slowly`: the machines at the moment of a hop, with its sentence at the place that acts. */

import { machinesOf } from '../scene/machines/machines-of.ts';
import { type MachinesScene, placesOf } from '../scene/scene.ts';
import type { Subject } from '../subject/subject.ts';
import { actorsOf } from './hops.ts';
import { captionAt } from './sentences.ts';
import type { Story } from './story.ts';

/** @param subject  its entries are ignored, because a change may reach any pod */
export function sceneAtHop(subject: Omit<Subject, 'entries'>, story: Story, index: number): MachinesScene {
  const hop = story.hops[index];
  const actors = hop ? actorsOf(hop, story.change) : [];
  const hosts = actors.flatMap((actor) => /^([^/]+)(?:\/(?:kubelet|containerd))?$/.exec(actor)?.[1] ?? []);
  const scene = machinesOf({ ...subject, entries: hosts.slice(0, 1).map((host) => `machine/${host}`) });
  // Of several actors, one with a box comes before one for which the API server stands.
  const places = [...scene.nodes, ...placesOf(scene)];
  const placeOf = (targets: readonly string[]) =>
    places.find(({ standsFor = [] }) => targets.some((target) => standsFor.includes(target)));
  const place = placeOf(actors) ?? placeOf(actors.map((actor) => `node/${actor.split('/')[0]}`));
  const text = captionAt(story, index, subject.language);
  return { ...scene, notes: [{ moment: 'beat', tone: 'plain', at: place?.key, text }] };
}
