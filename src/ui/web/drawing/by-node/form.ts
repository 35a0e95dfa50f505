/** How much of its room the drawing by node gives to what stands around the pods. */
import type { Context } from '../shapes/context.ts';

/**
 * `whole`: everything has its card. `short`: what is well loses its words, and the nodes' programs go.
 * `least`: a control plane that is well is one box, and only the first objects and Services stay.
 */
export const forms = ['whole', 'short', 'least'] as const;

export interface NodeContext extends Context {
  readonly form: (typeof forms)[number];
  /** The drawing is for a room, or for the first page. */
  readonly isLarge: boolean;
}

/** Whether the scene points at a thing, which then stays in every form. */
export function isPointedAt({ scene: { attention, notes } }: Context, key: string): boolean {
  return (
    [attention.solid ?? [], attention.named, attention.changed].some((keys) => keys.includes(key)) ||
    notes.some(({ at }) => at === key)
  );
}
