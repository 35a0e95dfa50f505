/** An action that a view offers, with its label. The page draws a button or a link. */
import type { Action } from './action.ts';

export interface Offer {
  readonly label: string;
  readonly action: Action;
  /** The obvious next action, or the chosen one of several. */
  readonly isPrimary?: boolean;
}

/** Opens a lesson or a series of exercises. */
export interface LessonOffer extends Offer {
  readonly action: { readonly kind: 'lesson'; readonly id: string };
}

export function lessonOffer(label: string, id: string): LessonOffer {
  return { label, action: { kind: 'lesson', id } };
}
