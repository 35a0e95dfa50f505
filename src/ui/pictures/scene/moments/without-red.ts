/** A task may be solved while something stays down, such as a machine that a load balancer now avoids. That is a fact, and no longer a failure. */
import type { Link } from '../../facts/thing.ts';
import type { Note } from '../cluster-scene.ts';
import { mapThings } from '../map-things.ts';
import { isOfCluster, type Scene } from '../scene.ts';

/** Pods, their owners and visitors keep their states, because they are the application itself. */
export function withoutRed(scene: Scene): Scene {
  const notes = scene.notes.map(
    (note): Note => (note.health === 'broken' ? { ...note, moment: 'fact', health: 'unrevealed' } : note),
  );
  if (!isOfCluster(scene)) return { ...scene, notes };
  const links = scene.links.map(
    (link): Link => (link.kind === 'network' && link.health === 'broken' ? { ...link, health: 'off' } : link),
  );
  return mapThings({ ...scene, links, notes }, ({ health, shape }) =>
    health === 'broken' && !/^(owner|pod|visitor)$/.test(shape) ? { health: 'off' } : {},
  );
}
