/** The forms in which the groups are drawn at one level of detail. */
import type { Context } from '../shapes/context.ts';

export interface Form {
  /** A workload is a box around its ReplicaSets, or only around its pods, or a single line. */
  readonly owners: 'boxes' | 'lines' | 'nested';
  /** The tiers stand one below the other, each on the right of its Service. */
  readonly isDown: boolean;
}

export interface OwnerContext extends Context {
  readonly form: Form;
}

/** @returns the richest first */
export function formsOf({ isTight, level }: Context): Form[] {
  const across = (owners: Form['owners']) => ({ owners, isDown: false });
  const down: Form = { owners: 'lines', isDown: true };
  if (level.pods !== 'names') return [across('lines'), down];
  if (!isTight) return [across('nested')];
  return [across('nested'), across('boxes'), ...(level.details.length === 0 ? [down] : [])];
}
