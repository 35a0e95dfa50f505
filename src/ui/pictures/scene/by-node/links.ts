/** Picks the links that the arrangement by node draws. */
import type { Link, Thing } from '../../facts/thing.ts';
import type { ByNodeScene } from '../cluster-scene.ts';

/** Only the Service of the first entrance has wires, because those of two would share their cells. */
export function wiresOf({ entrances, links }: ByNodeScene): Link[] {
  const service = entrances[0]?.at(-1);
  return links.filter(({ from, kind }) => kind === 'traffic' && from === service?.key);
}

/** Whether the latest request has ended between two things on its way to the Service. */
export function endsBetween(scene: ByNodeScene, from: Thing, to: Thing): boolean {
  return hasLink(scene, from, to, 'broken');
}

/** Whether the link between the two things is still secret. */
export function isUnknownBetween(scene: ByNodeScene, from: Thing, to: Thing): boolean {
  return hasLink(scene, from, to, 'unknown');
}

function hasLink({ links }: ByNodeScene, from: Thing, to: Thing, health: Link['health']): boolean {
  return links.some((link) => link.from === from.key && link.to === to.key && link.health === health);
}

/** The pod that a visitor calls by its address or through a port-forward. No arrow then leads from that visitor to a Service. */
export function podCalledBy({ links, nodes }: ByNodeScene, visitor: Thing | undefined): Thing | undefined {
  const called = links.filter(({ from, kind }) => kind === 'traffic' && from === visitor?.key).map(({ to }) => to);
  return nodes.flatMap(({ pods }) => pods.listed).find(({ key }) => called.includes(key));
}

/** Each fault of the network once. Its word names the machines at both ends. */
export function networkFaultsOf({ links }: ByNodeScene): Link[] {
  return [...new Map(links.filter(({ kind }) => kind === 'network').map((link) => [link.word, link])).values()];
}

/** @returns the fault of the network between a node or kubectl and the API server */
export function faultOnWayOf({ links, plane }: ByNodeScene, { key }: Thing): Link | undefined {
  return links.find(({ from, kind, to }) => kind === 'network' && from === key && to === plane.apiServer.key);
}
