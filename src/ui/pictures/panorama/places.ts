/** What the terminal and the page write at the places of the panorama. */
import { type Component, good, isFault, isTrouble, type Panorama, type PodTile, type State } from './panorama.ts';
import { wordsIn } from './words.ts';

/** The captions below the pods of a node: one if all pods have the same caption, else one for each pod. */
export function captionsOfPods(pods: readonly PodTile[]): State[] {
  const captions = pods.map(({ detail = '', health, word }) => ({ health, word: health === 'good' ? detail : word }));
  return captions.every(({ word }) => word === captions[0]?.word) ? captions.slice(0, 1) : captions;
}

/** The caption that matters most, for when there are too many pods to give each a caption. */
export function worstCaptionOf(pods: readonly PodTile[]): State {
  const captions = captionsOfPods(pods).filter(({ word }) => word !== '');
  return captions.find(isFault) ?? captions.find(isTrouble) ?? captions[0] ?? good('');
}

/** Each fault of the network once: `node-1 – cp-1 cp-2: cut`. */
export function captionsOfLinks({ links }: Panorama): State[] {
  const captions = links.map(({ health, name, word }) => ({ health, word: `${name}: ${word}` }));
  return [...new Map(captions.map((caption) => [caption.word, caption])).values()];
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
  const { apiServer, controllers, etcd, missingCount: missing, scheduler, waiting, waitingCount } = plane;
  const idle = (component: Component): Station => ({ component, waiting: [], missing: 0, backlog: '' });
  return [
    { ...idle(scheduler), waiting, backlog: waitingCount === 0 ? '' : `${waitingCount} Pending` },
    { ...idle(controllers), missing, backlog: missing === 0 ? '' : wordsIn[language].lacksPods(missing) },
    idle(apiServer),
    idle(etcd),
  ] as const;
}
