/** Says where to look in a scene: at what the last command has read and changed, and at what the step's text names. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { matchesSelector } from '../../../../sim/k8s/api/selector.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Mark } from '../../subject/last-command.ts';
import { commandOfStep, type Subject } from '../../subject/subject.ts';
import { isBefore } from '../../watched.ts';
import type { ClusterScene } from '../cluster-scene.ts';
import { drawnThingsOf } from '../drawn-things.ts';
import { mentionsIn } from './mentions.ts';
import { wayOfCall } from './pod-call.ts';
import { pickedBy } from './selection.ts';

const changeLastsUs = 4 * SECOND;

/** It keeps `attention.solid`, which the stage sets. */
export function withAttention<Scene extends ClusterScene>(scene: Scene, subject: Subject): Scene {
  const { focus, world } = subject;
  const things = drawnThingsOf(scene);
  const command = commandOfStep(subject);
  const keys = [...new Set(things.map(({ key }) => key))];
  // A node's kubelet comes into sight when the text names it.
  const parts = scene.kind === 'byNode' ? scene.nodes.flatMap((node) => node.parts) : [];
  const mentions = mentionsIn(focus?.stepText ?? '', [...things, ...parts.filter(({ name }) => name === 'kubelet')]);
  const attention = {
    ...scene.attention,
    read: keys.filter((key) => isStillTrue(command?.read.get(key), world)),
    changed: keys.filter((key) => isRecent(command?.changed.get(key), world)),
    named: [...new Set(mentions.flatMap((mention) => mention.keys))],
    mentions,
    ...pickedBy(command, things, subject),
    ...wayOfCall(command?.call, scene, focus?.stepText ?? ''),
  };
  return { ...scene, attention };
}

/** The same command would no longer return an object that is gone, was replaced under its name, or has lost the labels. */
function isStillTrue(mark: Mark | undefined, { kernel, now }: World): boolean {
  if (!mark || mark.atUs > now) return false;
  if (!mark.object) return true;
  const { target, uid } = mark.object;
  const metadata = objectNamed(kernel.state, target)?.metadata;
  if (!metadata || (uid !== '' && uid !== metadata.uid)) return false;
  return !mark.selector || matchesSelector(mark.selector, metadata.labels);
}

function isRecent(mark: Mark | undefined, world: World): boolean {
  return mark !== undefined && mark.atUs <= world.now && isBefore(world, mark.atUs + changeLastsUs);
}
