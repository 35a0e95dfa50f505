/** How much of its room the drawing by node gives to what stands around the pods. */
import type { Font } from '../../frame/drawing.ts';
import type { Context } from '../shapes/context.ts';

/**
 * `whole`: everything has its card. `short`: what is well loses its words, and the nodes' programs go.
 * `least`: a control plane that is well is one box, and only the first objects and Services stay.
 */
type Form = 'least' | 'short' | 'whole';

export interface NodeContext extends Context {
  readonly form: Form;
  /** The drawing is for a room, or for the first page. */
  readonly isLarge: boolean;
  /** For the names and the states of machines and components. */
  readonly fonts: { readonly name: Font; readonly state: Font };
}

const widthOfLargeFonts = 760;

export function fontsOf({ isTight }: Context, isLarge: boolean, width: number): NodeContext['fonts'] {
  if (isTight) return { name: 'title', state: 'text' };
  return isLarge && width >= widthOfLargeFonts ? { name: 'large', state: 'medium' } : { name: 'medium', state: 'text' };
}

/** Whether the scene points at a thing, which then stays in every form. */
export function isPointedAt({ scene: { attention, notes } }: Context, key: string): boolean {
  return (
    [attention.solid ?? [], attention.named, attention.changed].some((keys) => keys.includes(key)) ||
    notes.some(({ at }) => at === key)
  );
}
