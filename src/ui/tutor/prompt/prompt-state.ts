/** The prompt's fields in the statechart's context, and the events that change them. */

import type { FilterTarget, FindState, InputLine } from './find.ts';
import type { TextDocument } from './text-editor/document.ts';

export interface PromptState {
  readonly find: FindState;
  /** The text in the editor. */
  readonly document: TextDocument | undefined;
}

export interface PromptEvents {
  'document.changed': { document: TextDocument };

  'inputLine.opened': { kind: InputLine['kind']; proposal?: string };
  'inputLine.edited': { line: InputLine };
  'inputLine.closed': unknown;
  'search.began': { startRow: number };
  'filter.changed': { target: FilterTarget; query: string };
  /** The user has typed in a filter, so the view goes to the first match. */
  'filter.typed': { target: FilterTarget; query: string };
}
