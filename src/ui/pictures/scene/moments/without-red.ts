/** A task may be solved while something stays down, such as a machine that a load balancer now avoids. That is a fact, and no longer a failure. */
import type { Component, Note, Place, Scene } from '../scene.ts';

export function withoutRed(scene: Scene): Scene {
  const notes = scene.notes.map(
    (note): Note => (note.tone === 'failing' ? { ...note, moment: 'fact', tone: 'plain' } : note),
  );
  if (scene.kind === 'machines') {
    const { apiServer, controllers, etcd, nodes, scheduler } = scene;
    return {
      ...scene,
      notes,
      apiServer: withCalmCopies(apiServer),
      etcd: withCalmCopies(etcd),
      controllers: withCalmCopies(controllers),
      scheduler: withCalmCopies(scheduler),
      nodes: nodes.map(calm),
    };
  }
  if (scene.kind !== 'path') return { ...scene, notes };
  const paths = scene.paths.map((path) => ({
    ...path,
    tiers: path.tiers.map((tier) => ({ ...tier, pill: tier.pill && calm(tier.pill), box: tier.box && calm(tier.box) })),
  }));
  return { ...scene, notes, paths };
}

function calm<Thing extends Pick<Place, 'tone'>>(thing: Thing): Thing {
  return thing.tone === 'failing' ? { ...thing, tone: 'plain' } : thing;
}

function withCalmCopies<Thing extends Component>(component: Thing): Thing {
  return { ...calm(component), copies: component.copies.map(calm) };
}
