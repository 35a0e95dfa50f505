/** A task may be solved while something stays down, such as a machine that a load balancer now avoids. That is a fact, and no longer a failure. */
import type { Component, State } from '../../facts/thing.ts';
import type { ByNodeScene, Group, Note } from '../cluster-scene.ts';
import type { Scene } from '../scene.ts';

/** Pods and visitors keep their states, because they are the application itself. */
export function withoutRed(scene: Scene): Scene {
  const notes = scene.notes.map(
    (note): Note => (note.health === 'broken' ? { ...note, moment: 'fact', health: 'unrevealed' } : note),
  );
  if (scene.kind === 'byNode') return { ...calmMachines(scene), notes };
  return scene.kind === 'byOwner' ? { ...scene, notes, groups: scene.groups.map(calmGroup) } : { ...scene, notes };
}

function calm<Part extends State>(part: Part): Part {
  return part.health === 'broken' ? { ...part, health: 'off' } : part;
}

function calmGroup(group: Group): Group {
  const tiers = group.tiers.map((tier) => ({
    ...tier,
    services: tier.services.map(calm),
    sources: tier.sources.map(calm),
    chains: tier.chains.map((chain) => chain.map(calm)),
  }));
  return { ...group, entrance: group.entrance.map(calm), tiers };
}

function calmMachines(scene: ByNodeScene): ByNodeScene {
  const { links, nodes, objects, plane } = scene;
  const withCopies = (component: Component) => ({ ...calm(component), copies: component.copies.map(calm) });
  return {
    ...scene,
    links: links.map((link) => (link.kind === 'network' ? calm(link) : link)),
    nodes: nodes.map((node) => ({ ...calm(node), parts: node.parts.map(calm) })),
    objects: objects.map(calm),
    plane: {
      ...plane,
      machines: plane.machines.map(calm),
      apiServer: withCopies(plane.apiServer),
      etcd: withCopies(plane.etcd),
      scheduler: withCopies(plane.scheduler),
      controllers: withCopies(plane.controllers),
    },
  };
}
