/** The places of the panorama's shapes, for the terminal and the page. It reads only the picture, so drawing does not load the simulation. */
import type { Component, Panorama, PodTile, State } from './panorama.ts';
import { wordsIn } from './words.ts';

/** The cards of a panorama by their places: the visitor's way to a Service, the cluster's DNS, and the others. */
export function cardsOfPanorama({ chains }: Panorama) {
  const cards = chains.flat();
  const service = cards.find(({ kind, shape }) => kind === 'Service' && shape === 'pill');
  const visitor = cards.find(({ shape }) => shape === 'visitor');
  const dns = cards.find(({ key }) => key === 'dns');
  const placed = [service?.key, visitor?.key, dns?.key];
  const others = chains.map((chain) => chain.filter(({ key }) => !placed.includes(key)));
  return { dns, service, visitor, others: others.filter((chain) => chain.length > 0) };
}

/** The captions below the pods of a node: one if all pods have the same caption, else one for each pod. */
export function captionsOfPods(pods: readonly PodTile[]): State[] {
  const captions = pods.map(({ detail, health, word }) => ({ health, word: health === 'good' ? detail : word }));
  return captions.every(({ word }) => word === captions[0]?.word) ? captions.slice(0, 1) : captions;
}

/** A component and the pods that wait for it: pods without a node, or wanted pods that do not exist. */
export interface Station {
  readonly component: Component;
  readonly waiting: readonly PodTile[];
  readonly missing: number;
  /** Describes the waiting pods; empty if there are none. */
  readonly backlog: string;
}

/** From left to right. */
export function stationsOf({ language, plane }: Panorama) {
  const { apiServer, controllers, etcd, moreWaiting, scheduler, waiting, workloads } = plane;
  const idle = (component: Component): Station => ({ component, waiting: [], missing: 0, backlog: '' });
  const missing = workloads.reduce((sum, workload) => sum + workload.missing, 0);
  const pending = waiting.length === 0 ? '' : `${waiting.length + moreWaiting} Pending`;
  return [
    { ...idle(scheduler), waiting, backlog: pending },
    { ...idle(controllers), missing, backlog: missing === 0 ? '' : wordsIn[language].lacksPods(missing) },
    idle(apiServer),
    idle(etcd),
  ] as const;
}
