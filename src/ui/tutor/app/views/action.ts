/** What a view offers the user to do: plain data, which `Dispatcher` carries out for every medium. */

import type { TabId } from '../../../pictures/xray/inspection.ts';
import type { OfferedAction } from '../../../words/offer.ts';

/** The views of the cluster that can stand beside the shell. */
export type PaneTab = 'scene' | 'timeline' | 'trace' | 'why' | 'xray';

export type Action =
  | OfferedAction
  /** A short cut of the view beside the shell. At the prompt, the same key would type. */
  | { readonly kind: 'viewKey'; readonly name: string }
  /** Does what Enter does on an empty prompt. */
  | { readonly kind: 'enter' }
  /** Runs a line in the shell. */
  | { readonly kind: 'line'; readonly line: string }
  /** Presses a button of the picture's controls. Its command counts as offered, and not as the learner's own. */
  | { readonly kind: 'touch'; readonly key: string }
  /** Inserts text at the prompt's cursor. */
  | { readonly kind: 'type'; readonly text: string }
  /** Replaces the prompt's line. */
  | { readonly kind: 'setLine'; readonly line: string; readonly cursor: number }
  /** The same, and offers choices for the next word where the lesson allows that. */
  | { readonly kind: 'compose'; readonly line: string }
  /** Inserts text into the editor, the input line or the prompt, whichever has the keys. */
  | { readonly kind: 'paste'; readonly text: string }
  /** Places the editor's cursor. */
  | { readonly kind: 'cursor'; readonly line: number; readonly column: number }
  /** Replaces the text of the input line; without an open line, of the filter. */
  | { readonly kind: 'field'; readonly text: string }
  /** Does what Enter does in the input line. */
  | { readonly kind: 'submit' }
  /** Closes the view on top, with its filter. */
  | { readonly kind: 'close' }
  /** Scrolls the view on top; positive is down. */
  | { readonly kind: 'scroll'; readonly rows: number }
  /** Presses these keys in the pager, one after the other. */
  | { readonly kind: 'pagerKeys'; readonly names: readonly string[] }
  /** Scrolls the pager sideways; positive is right. */
  | { readonly kind: 'pagerShift'; readonly columns: number }
  /** A step of -1 searches upwards. */
  | { readonly kind: 'pagerSearch'; readonly pattern: string; readonly step: 1 | -1 }
  /** The medium has measured how much text the pager can show. */
  | { readonly kind: 'pagerSize'; readonly columns: number; readonly rows: number }
  | { readonly kind: 'tab'; readonly tab: TabId }
  | { readonly kind: 'paneTab'; readonly tab: PaneTab }
  /** Follows the newest rows of the trace. */
  | { readonly kind: 'newest' };
