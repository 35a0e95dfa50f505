/** The scene of `slowly`: the nodes at the moment of a hop, with its sentence at the thing that acts. */

import { spelledOut } from '../../../lessons/run/moments/target.ts';
import { parseEntry } from '../../../lessons/run/picture-entry.ts';
import { byNodeOf } from '../scene/by-node/by-node-of.ts';
import type { ByNodeScene } from '../scene/cluster-scene.ts';
import { placeFor } from '../scene/moments/places.ts';
import { entriesOf } from '../subject/entries.ts';
import type { Subject } from '../subject/subject.ts';
import { actorsOf } from './hops.ts';
import { captionAt } from './sentences.ts';
import type { Story } from './story.ts';

/** A choice is known a little later than it is made. A much later one is that of another pod with the same name. */
const eventLagUs = 100_000;

/** A change may reach any pod, so only an outline keeps the lesson's entries. It draws the control plane as one box. */
export function sceneAtHop(subject: Omit<Subject, 'entries'>, story: Story, index: number): ByNodeScene {
  const hop = story.hops[index];
  const actors = hop ? actorsOf(hop, story.change) : [];
  const hosts = actors.flatMap((actor) => /^([^/]+)(?:\/(?:kubelet|containerd))?$/.exec(actor)?.[1] ?? []);
  const entries =
    story.isOutline && subject.focus
      ? [parseEntry('nodes'), ...entriesOf(subject.focus)]
      : ['machines', ...hosts.slice(0, 1).map((host) => `machine/${host}`)].map(parseEntry);
  const scene = byNodeOf({ ...subject, entries }, unplacedAt(story, index));
  const nodes = hosts.filter((host) => host !== 'kubectl').map((host) => spelledOut(`node/${host}`));
  const targets = story.isOutline && nodes.length > 0 ? nodes : [...actors, ...nodes];
  const places = targets.flatMap((target) => placeFor(scene, target, subject.world)?.key ?? []);
  // Of several actors, one that is drawn comes before one for which its machine stands.
  const at = places.find((key) => actors.includes(key)) ?? places[0];
  const text = captionAt(story, index, subject.language);
  const attention = story.isOutline ? { ...scene.attention, read: places } : scene.attention;
  return { ...scene, attention, notes: [{ moment: 'beat', health: 'unrevealed', at, text }] };
}

/** A hop shows the moment of its last fact, at which the scheduler may already have placed pods. @returns the keys of those of which a later hop tells */
export function unplacedAt({ hops }: Story, index: number): string[] {
  return hops
    .slice(index + 1)
    .flatMap(({ facts, kind }) => (kind === 'bound' ? facts : []))
    .filter(({ atUs }) => atUs <= (hops[index]?.atUs ?? 0) + eventLagUs)
    .map(({ subject: { name, namespace } }) => `pod/${namespace}/${name}`);
}
