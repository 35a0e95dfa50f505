/** The things of a scene that have a shape of their own now. */

import type { Thing } from '../facts/thing.ts';
import { type ClusterScene, thingsOf } from './cluster-scene.ts';

/** A closed control plane is one box, and its nodes at most name their kubelets. */
export function drawnThingsOf(scene: ClusterScene): Thing[] {
  const things = thingsOf(scene);
  if (scene.kind !== 'byNode' || !scene.isClosed) return things;
  const { apiServer, controllers, etcd, scheduler } = scene.plane;
  const components = [apiServer, controllers, etcd, scheduler].flatMap((each) => [each, ...each.copies]);
  const hidden = new Set<Thing>([...components, ...scene.nodes.flatMap(({ parts }) => parts)]);
  return things.filter((thing) => !hidden.has(thing));
}
