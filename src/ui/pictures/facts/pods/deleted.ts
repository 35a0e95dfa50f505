/** The pods that have been deleted lately. */

import { podDeletionsOf } from '../../../../sim/cluster/observe/deletions.ts';
import { storedObject } from '../../../../sim/cluster/observe/revisions.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import { hasEntry } from '../../subject/entries.ts';
import { keyOf } from '../../subject/pods.ts';
import { commandOfStep, type Subject } from '../../subject/subject.ts';
import { isBefore } from '../../watched.ts';
import { isPod } from '../ages.ts';
import { hadFiles, lostSeconds } from '../objects/files.ts';

/** A deleted pod keeps its place for this long. */
const goneSeconds = 10;
const mostGone = 12;

/** Whether the API no longer has this pod. */
export function isDeleted({ kernel }: World, pod: Pod): boolean {
  const deletion = podDeletionsOf(kernel.state).get(keyOf(pod));
  return deletion?.end !== undefined && deletion.object.uid === pod.metadata.uid;
}

/** The deletions of pods that have ended in the last seconds, oldest first. */
export function deletionsWithin(world: World, seconds: number) {
  const deletions = [...podDeletionsOf(world.kernel.state).values()];
  return deletions.filter(({ end }) => end && isBefore(world, end.at + seconds * SECOND));
}

const lastGone = memoizeLast<Pod[]>();

/**
 * The last versions of the pods that were deleted a moment ago, unless a new pod has taken the name.
 * Where files are the subject, a pod stays as long as it names the files that it has lost.
 * In a lesson that teaches, those that the last command has deleted stay until the next command or step, so that a slow reader sees them too.
 * There are none that the lesson's set-up has deleted, and none that were deleted before its ending.
 */
export function justDeletedPods(subject: Subject): Pod[] {
  const { entries, focus, world } = subject;
  const { state } = world.kernel;
  const beganAtUs = Math.max(focus?.beganAtUs ?? 0, focus?.isAtEnd ? (focus.stepBeganAtUs ?? 0) : 0);
  const forFiles = hasEntry(entries, 'volumes') ? lostSeconds : 0;
  const changed = focus?.lesson.mode === 'learn' ? commandOfStep(subject)?.changed : undefined;
  return lastGone([state, state.steps, state.now, beganAtUs, forFiles, changed, changed?.size], () =>
    [...podDeletionsOf(state).values()]
      .filter(({ end, object: { name, namespace, uid } }) => {
        if (!end || end.at <= beganAtUs) return false;
        const isWithin = (seconds: number) => isBefore(world, end.at + seconds * SECOND);
        const isOfCommand = uid !== undefined && changed?.get(`pod/${namespace}/${name}`)?.object?.uid === uid;
        return isOfCommand || isWithin(goneSeconds) || (isWithin(forFiles) && hadFiles(world, uid));
      })
      .slice(-mostGone)
      .flatMap(({ object: { name, namespace } }) => {
        const stored = storedObject(state, `pod/${namespace}/${name}`);
        return stored?.isDeleted && isPod(stored.object) ? stored.object : [];
      }),
  );
}
