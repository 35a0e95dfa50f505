import type { Health } from '../../../words/health.ts';
import type { Frame, PodTile, Some, Statement } from '../frame.ts';

export interface ControllerCloseUp extends Frame {
  readonly of: 'controller';
  readonly loop: Loop;
  /** A subtraction for large print: wanted and found, the larger one first, and their difference. */
  readonly sum: readonly (Statement & { readonly count: number })[];
  readonly sets: readonly PodSet[];
  readonly actionsTitle: string;
  /** Newest first. */
  readonly actions: readonly (Statement & { readonly when: string })[];
}

/** The stations of a controller, and the API server that closes their ring. */
export interface Loop {
  /** `replicaset-controller` */
  readonly controller: string;
  readonly subject: Cell;
  /** Says whether the stations show the present or a past round. */
  readonly status: Cell;
  readonly stations: readonly Station[];
  /** What is stored now, or the error of a failing write. */
  readonly api: Cell;
  /** The stored pods, the missing ones, and those that have lost their owner. */
  readonly pods: Some<PodTile>;
  readonly isHalted: boolean;
  /** The controller has sent a write in the round that is shown. */
  readonly hasWrite: boolean;
  /** The part that acts in this step of a replay. */
  readonly lit: Part | undefined;
}

/** The API server also acts alone, when it stores a change that no controller hears of. */
export function isWriteLit({ lit, hasWrite }: Loop): boolean {
  return lit === 'api' && hasWrite;
}

export const stationIds = ['watch', 'cache', 'queue', 'reconcile', 'write'] as const;

export type Part = Station['id'] | 'api';

export interface Station {
  readonly id: (typeof stationIds)[number];
  readonly label: string;
  readonly caption: string;
  /** At most two. */
  readonly lines: readonly Cell[];
}

export interface Cell {
  readonly health: Health;
  /** The same fact in several lengths, longest first. */
  readonly texts: readonly string[];
}

export interface PodSet {
  readonly name: string;
  /** `new · nginx:1.27` */
  readonly about: string;
  /** `wants 3, has 2` */
  readonly count: string;
  readonly isOld: boolean;
  readonly pods: Some<PodTile>;
}
