/** The forms in which the groups are drawn at one level of detail. */
import type { ByOwnerScene } from '../../../pictures/scene/cluster-scene.ts';
import type { Context } from '../shapes/context.ts';

export interface Form {
  /** A workload is a box around its ReplicaSets, or only around its pods, or a single line. */
  readonly owners: 'boxes' | 'lines' | 'nested';
  /** The tiers stand side by side, or one below the other on the right of their Services, or in rows below their callers. */
  readonly tiers: 'across' | 'down' | 'layers';
  /** In layers, a workload stands for its Services, unless they are in trouble. */
  readonly omitsServices?: true;
}

export interface OwnerContext extends Context {
  readonly scene: ByOwnerScene;
  readonly form: Form;
}

/** @returns the richest first */
export function formsOf({ isTight, level }: Context): Form[] {
  const across = (owners: Form['owners']) => ({ owners, tiers: 'across' }) as const;
  const down: Form = { owners: 'lines', tiers: 'down' };
  const layers: Form = { owners: 'lines', tiers: 'layers' };
  if (level.pods !== 'names') return [across('lines'), layers, { ...layers, omitsServices: true }, down];
  if (!isTight) return [across('nested')];
  return [across('nested'), across('boxes'), ...(level.details.length === 0 ? [down] : [])];
}
