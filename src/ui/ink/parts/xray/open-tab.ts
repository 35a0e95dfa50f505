/** The lines of the X-ray's open tab. */

import { holds } from '../../../tutor/matching.ts';
import type { Text } from '../../../tutor/text/en.ts';
import type { Inspection } from '../../../tutor/xray/inspection.ts';
import { withMemoryAsAsked } from '../../../tutor/xray/tabs/tab-content.ts';
import type { TerminalModel } from '../../terminal-model.ts';
import type { Theme } from '../../theme.ts';
import { inside, type PaneSize } from '../pane.ts';
import { composeTab, markWidth } from './compose-tab.ts';
import { filterLines, foldLines, rowsOf, type TabLines } from './tab-lines.ts';

export interface OpenTab {
  readonly inspection: Inspection;
  readonly tab: TabLines;
  /** Number of visible lines. */
  readonly rows: number;
}

/** @returns undefined if the subject no longer exists */
export function openTab(model: TerminalModel): OpenTab | undefined {
  const { state, theme, text, cluster } = model;
  const inspection = cluster.inspect(state.partId, state.xray.tab);
  if (!inspection) return undefined;
  const height = state.height - 2;
  const whole = wholeTab(withMemoryAsAsked(inspection.view, state), inside(state.width, height), theme, text);
  const query = state.find.filters.xray ?? '';
  const tab = query === '' ? whole : filterLines(whole, (line) => holds(line, query));
  return { inspection, tab, rows: rowsOf(tab, state.width, height).body };
}

let last: { readonly key: readonly unknown[]; readonly tab: TabLines } | undefined;

/** Caches the lines of the last tab; a view that is the same object is unchanged. */
function wholeTab(view: Inspection['view'], { width, height }: PaneSize, theme: Theme, text: Text): TabLines {
  const key = [view, width, height, theme, text];
  if (last?.key.every((part, at) => part === key[at])) return last.tab;
  const composed = composeTab(view, width, theme, text, height);
  const tab = foldLines(composed, composed.links && composed.links.size > 0 ? width - markWidth : width);
  last = { key, tab };
  return tab;
}

export function openIndex({ tabs, view }: Inspection): number {
  return tabs.indexOf(view.kind);
}
