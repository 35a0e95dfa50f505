/** The one function from a cluster to its scene. */

import { hasEntry, hasStage } from '../subject/entries.ts';
import type { Subject } from '../subject/subject.ts';
import { withAttention } from './attention/with-attention.ts';
import { byNodeOf } from './by-node/by-node-of.ts';
import { onStage } from './by-node/stage.ts';
import { byOwnerOf } from './by-owner/by-owner-of.ts';
import { arrangementOf } from './chosen.ts';
import type { ByNodeScene } from './cluster-scene.ts';
import { mechanismSceneOf } from './mechanism-of.ts';
import { withMoments } from './moments/with-moments.ts';
import { withProgramNotes } from './program-notes.ts';
import { emptyScene, isOfCluster, type Scene } from './scene.ts';

/** @param isSwitched  the user has asked for the other arrangement */
export function sceneOf(subject: Subject, isSwitched = false): Scene {
  if (subject.focus?.isWithheld) return emptyScene(subject.language);
  const scene = isSwitched ? otherSceneOf(subject) : ownSceneOf(subject);
  const marked = withMoments(withProgramNotes(scene, subject), subject);
  return isOfCluster(marked) ? withAttention(marked, subject) : marked;
}

/**
 * The arrangement by node, for the first screen and the big screen.
 * @param isWhole   everything is solid, and there is no close-up
 * @param unplaced  as for `byNodeOf`
 */
export function stageOf(subject: Subject, isWhole = false, unplaced: readonly string[] = []): ByNodeScene {
  const scene = byNodeOf(subject, unplaced);
  return withAttention(isWhole || !asksForStage(subject) ? scene : onStage(scene, subject), subject);
}

/** Whether the step asks for the stage. */
export function asksForStage({ entries, focus }: Subject): boolean {
  return hasStage(entries, focus);
}

/** Outside a lesson the own scene is always by node, and need not be computed to know that. */
function otherSceneOf(subject: Subject): Scene {
  return !subject.focus || ownSceneOf(subject).kind === 'byNode' ? byOwnerOf(subject) : byNodeOf(subject);
}

function ownSceneOf(subject: Subject): Scene {
  const { entries, focus, language } = subject;
  if (focus && (entries.length === 0 || hasEntry(entries, 'none'))) return emptyScene(language);
  const mechanism = mechanismSceneOf(subject);
  if (mechanism) return mechanism;
  const byOwner = arrangementOf(subject) === 'byOwner' ? byOwnerOf(subject) : undefined;
  return byOwner && byOwner.groups.length > 0 ? byOwner : byNodeOf(subject);
}
