/** The input line of a filter, of the palette or of a name, and the filters that are set. */
import { createEditor, type Editor } from './shell/line-editor.ts';

export type FilterTarget = 'glossary' | 'help' | 'lessons' | 'menu' | 'shell' | 'trace' | 'xray';

/** An open input line. `name` asks for the name of a saved moment. */
export interface InputLine {
  readonly kind: 'filter' | 'name' | 'palette';
  readonly editor: Editor;
  /** The line is an untouched proposal, which typing replaces. */
  readonly isProposal?: boolean;
  /** The selected row of the palette. */
  readonly row: number;
}

export interface FindState {
  readonly asking: InputLine | undefined;
  readonly filters: Readonly<Partial<Record<FilterTarget, string>>>;
  /** If the search of the lessons began on the first screen, the row that was selected there. */
  readonly startRow?: number | undefined;
}

export function createInputLine(kind: InputLine['kind'], proposed = ''): InputLine {
  const editor = { ...createEditor(), line: proposed, cursor: proposed.length };
  return { kind, editor, isProposal: proposed !== '', row: 0 };
}
