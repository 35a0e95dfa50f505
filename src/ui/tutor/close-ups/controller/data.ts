import type { Frame, PodTile, Some, Statement } from '../frame.ts';

export interface ControllerCloseUp extends Frame {
  readonly of: 'controller';
  /** Wanted, found, and the difference. */
  readonly sum: readonly (Statement & { readonly count: number })[];
  readonly sets: readonly PodSet[];
  readonly actionsTitle: string;
  /** Newest first. */
  readonly actions: readonly (Statement & { readonly when: string })[];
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
