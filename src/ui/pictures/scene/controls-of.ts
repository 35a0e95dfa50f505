/** The controls of a scene. A mechanism names its own, and in a cluster's scene each sits on its thing. A lesson may list them. */

import { programOf } from '../../../lessons/run/moments/target.ts';
import { objectNamed } from '../../../sim/cluster/observe/objects.ts';
import type { PictureControl } from '../controls/control.ts';
import { deletionOf, replicasOf } from '../controls/objects.ts';
import { switchOf, toldApart } from '../controls/switches.ts';
import { isPod } from '../facts/ages.ts';
import type { Thing } from '../facts/thing.ts';
import type { Subject } from '../subject/subject.ts';
import { workloadNamed } from '../subject/workloads.ts';
import type { ClusterScene } from './cluster-scene.ts';
import { drawnThingsOf } from './drawn-things.ts';
import { buttonsOn, isListed } from './listed-controls.ts';
import { mechanismOf } from './mechanism-of.ts';
import { isOfCluster, type Scene } from './scene.ts';

/** @param scene  the scene of the subject's world */
export function controlsOf(subject: Subject, scene: Scene): readonly PictureControl[] {
  const listed = subject.focus?.controls;
  if (!listed) return ownControlsOf(subject, scene);
  if (listed.length === 0) return [];
  const buttons = isOfCluster(scene) ? thingsOnce(scene).flatMap((thing) => buttonsOn(thing, listed, subject)) : [];
  const own = ownControlsOf(subject, scene).filter((control) => isListed(control, listed, subject.world));
  return [...buttons, ...own].map((control) => ({ ...control, isListed: true }));
}

function ownControlsOf(subject: Subject, scene: Scene): readonly PictureControl[] {
  if (scene.kind === 'empty') return [];
  if (!isOfCluster(scene))
    return (
      mechanismOf(subject.entries)?.controlsOf(subject, scene.kind === 'chart' ? scene.chart : scene.closeUp) ?? []
    );
  return toldApart(
    thingsOnce(scene).flatMap((thing) => controlsOfThing(thing, subject)),
    subject.language,
  );
}

/** The control plane's machine is drawn twice while it runs the user's pods. */
function thingsOnce(scene: ClusterScene): Thing[] {
  return [...new Map(drawnThingsOf(scene).map((thing) => [thing.key, thing])).values()];
}

function controlsOfThing({ key, name, shape }: Thing, { language, world }: Subject): PictureControl[] {
  const { state } = world.kernel;
  if (shape === 'node') return switchOf(state, name, language);
  if (programOf(key)?.host) return switchOf(state, key, language);
  if (shape === 'owner') {
    const workload = workloadNamed(world, key);
    return workload ? replicasOf(workload, language) : [];
  }
  const object = shape === 'pod' ? objectNamed(state, key) : undefined;
  return isPod(object) ? deletionOf(object, language) : [];
}
