/** State of the filter (`/`) and the command palette (`:`). */
import { createEditor, type Editor } from './shell/editor.ts';
import type { UiState } from './state.ts';

export type FilterTarget = 'help' | 'lessons' | 'map' | 'menu' | 'shell' | 'trace' | 'xray';

export interface Asking {
  readonly kind: 'filter' | 'name' | 'palette';
  editor: Editor;
  /** The line is an untouched proposal, which typing replaces. */
  isProposal?: boolean;
  /** Called with the entered name, when a name is asked for. */
  readonly onName?: (name: string) => void;
  /** The selected row of the palette. */
  row: number;
}

export interface FindState {
  /** The open input line, if any. */
  asking: Asking | undefined;
  readonly filters: Partial<Record<FilterTarget, string>>;
  /** The selected row of the help. */
  helpRow: number;
}

export function createFind(): FindState {
  return { asking: undefined, filters: {}, helpRow: 0 };
}

/** Asks for a name, with a default. */
export function askForName(find: FindState, proposed: string, onName: (name: string) => void): void {
  const editor = { ...createEditor(), line: proposed, cursor: proposed.length };
  find.asking = { kind: 'name', editor, isProposal: true, row: 0, onName };
}

export function startAsking(find: FindState, kind: 'filter' | 'palette'): void {
  find.asking = { kind, editor: createEditor(), row: 0 };
}

/** @returns what `/` filters on the current screen */
export function filterTarget({ overlay, screen, focus }: Pick<UiState, 'focus' | 'overlay' | 'screen'>): FilterTarget {
  if (overlay) return 'help';
  if (screen === 'home') return 'lessons';
  if (screen === 'timeline' || screen === 'why') return 'map';
  if (screen === 'exam') return 'shell';
  if (screen === 'examStart' || screen === 'examResult') return 'help';
  if (screen !== 'lesson') return screen;
  if (focus === 'shell') return 'shell';
  return focus === 'cluster' ? 'map' : 'trace';
}

/** @returns the active filters of the current screen */
export function filtersInSight(state: UiState): readonly FilterTarget[] {
  const onScreen: readonly FilterTarget[] =
    !state.overlay && state.screen === 'lesson' ? ['map', 'trace', 'shell'] : [filterTarget(state)];
  return onScreen.filter((target) => (state.find.filters[target] ?? '') !== '');
}
