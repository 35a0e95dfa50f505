/** An action that a view offers, with its label. The page draws a button or a link. */
import type { CommandId } from './command-id.ts';

/** The actions that a block or an offer may have. The media have more, such as scrolling. */
export type OfferedAction =
  /** Does what the key does. */
  | { readonly kind: 'key'; readonly name: string }
  /** `how` is the word or key for which the action stands; `argument` is what would follow the word. */
  | { readonly kind: 'command'; readonly command: CommandId; readonly how?: string; readonly argument?: string }
  /** Opens a lesson, an incident or a series of exercises. */
  | { readonly kind: 'lesson'; readonly id: string }
  | { readonly kind: 'examPage'; readonly index: number }
  /** Selects a row and chooses it. */
  | { readonly kind: 'row'; readonly list: 'lessons' | 'menu' | 'palette' | 'why'; readonly index: number }
  /** Shows the cluster as it was at this moment. */
  | { readonly kind: 'lookAt'; readonly atUs: number };

export interface Offer {
  readonly label: string;
  readonly action: OfferedAction;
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

/** After a replay, other buttons stand in the places of its own. A press within this time was meant for the replay. */
export const strayPressMs = 700;
