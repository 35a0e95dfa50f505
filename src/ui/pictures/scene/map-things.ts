/** Changes every thing of a scene in one way, and keeps the arrangement. */
import type { Component, Owner, Pods, Thing, Visitor } from '../facts/thing.ts';
import type { ClusterScene, Group } from './cluster-scene.ts';

type Change = (
  thing: Thing,
) => Partial<Omit<Thing, 'key' | 'shape'> & Pick<Visitor, 'answer' | 'shares' | 'visits'> & Pick<Owner, 'revision'>>;

export function mapThings<Scene extends ClusterScene>(scene: Scene, change: Change): Scene {
  const one = <Each extends Thing>(thing: Each): Each => ({ ...thing, ...change(thing) });
  const inBox = (pods: Pods): Pods => ({ ...pods, listed: pods.listed.map(one) });
  const owner = (each: Owner): Owner => ({ ...one(each), pods: inBox(each.pods), owners: each.owners.map(owner) });
  const component = (each: Component): Component => ({ ...one(each), copies: each.copies.map(one) });
  const group = ({ entrance, frame, tiers, visitors, ...rest }: Group): Group => ({
    ...rest,
    frame: frame && one(frame),
    visitors: visitors.map(one),
    entrance: entrance.map(one),
    tiers: tiers.map((tier) => ({
      ...tier,
      services: tier.services.map(one),
      wall: tier.wall && one(tier.wall),
      sources: tier.sources.map(one),
      owners: tier.owners.map(owner),
      pods: inBox(tier.pods),
      chains: tier.chains.map((chain) => chain.map(one)),
    })),
  });
  if (scene.kind === 'byOwner') return { ...scene, groups: scene.groups.map(group) };
  const { dns, entrances, nodes, objects, plane, proxy, visitors } = scene;
  return {
    ...scene,
    visitors: visitors.map(one),
    entrances: entrances.map((way) => way.map(one)),
    proxy: proxy && one(proxy),
    dns: dns && one(dns),
    nodes: nodes.map((node) => ({ ...one(node), pods: inBox(node.pods), parts: node.parts.map(one) })),
    objects: objects.map(one),
    plane: {
      ...plane,
      machines: plane.machines.map(one),
      you: one(plane.you),
      apiServer: component(plane.apiServer),
      etcd: component(plane.etcd),
      scheduler: component(plane.scheduler),
      controllers: component(plane.controllers),
      waiting: inBox(plane.waiting),
    },
  };
}
