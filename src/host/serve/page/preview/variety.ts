/** Measures how much a scene has to show. */
import { type ClusterScene, thingsOf, visitorsOf } from '../../../../ui/pictures/scene/cluster-scene.ts';

/** More of the same things only decides between scenes of equal variety. */
const weightOfThing = 0.01;
/** One deleted pod tells a story, and several are clutter. */
const weightOfGone = -0.3;

/**
 * Counts the different sights: each kind of thing, wire and visit in each state and revision, each label that a selector has picked, and twice
 * each kind of detail that the lesson asks for. A workload's state is that of its pods, and counts only there.
 */
export function varietyOf(scene: ClusterScene): number {
  const things = thingsOf(scene);
  const details = things.flatMap((thing) => thing.details).filter(({ kind }) => scene.askedDetails.includes(kind));
  const visits = visitorsOf(scene).flatMap((visitor) => visitor.visits);
  const sights = new Set([
    ...things.map(({ health, kind, shape }) => `${shape} ${kind} ${shape === 'owner' ? '' : health}`),
    ...scene.links.map(({ health, kind }) => `link ${kind} ${health}`),
    ...visits.map(({ outcome, revision }) => `visit ${outcome} ${revision?.hue}`),
    ...scene.attention.picked.map((label) => `picked ${label}`),
  ]);
  const asked = new Set(details.map(({ health, kind }) => `${kind} ${health}`));
  const gone = things.filter((thing) => 'lifecycle' in thing && thing.lifecycle === 'gone');
  return sights.size + 2 * asked.size + weightOfThing * things.length + weightOfGone * gone.slice(1).length;
}
