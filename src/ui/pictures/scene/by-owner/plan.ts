/** The plan of a scene by owner: the places of its things, as targets. */
import { isName, isRoute } from '../../facts/traffic/routes.ts';
import { workloadKindOf } from '../../subject/workloads.ts';

export interface GroupPlan {
  /** A namespace or a release. */
  readonly frame: string | undefined;
  readonly entrance: readonly string[];
  readonly tiers: readonly TierPlan[];
  /** The number of tiers in the frame that have no room. */
  readonly furtherCount?: number | undefined;
}

export interface TierPlan {
  readonly services: string[];
  /** Workloads, and pods without one. */
  readonly boxes: string[];
  /** The policies that pick its pods. */
  readonly policies: string[];
  readonly sources: string[];
  readonly chains: string[][];
}

/** The annotation in which Helm names the release of an object. */
export const RELEASE = 'meta.helm.sh/release-name';

export function emptyTier(): TierPlan {
  return { services: [], boxes: [], policies: [], sources: [], chains: [] };
}

export function targetsOfTier({ boxes, chains, policies, services, sources }: TierPlan): string[] {
  return [...services, ...boxes, ...policies, ...sources, ...chains.flat()];
}

export const isLonePod = (target: string) => /^pods?\//.test(target);
export const isBox = (target: string) =>
  isLonePod(target) || target.startsWith('replicaset/') || (!isSource(target) && workloadKindOf(target) !== undefined);
export const isEntrance = (target: string) => isRoute(target) || isName(target) || target.startsWith('gateway/');
export const isFrame = (target: string) => /^(namespace|release)\//.test(target);
export const isSource = (target: string) => /^(configmap|file|secret)\//.test(target);
