/** The lines of the X-ray's open tab. */

import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import type { Inspection } from '../../pictures/xray/inspection.ts';
import { withMemoryAsAsked } from '../../pictures/xray/tabs/tab-content.ts';
import type { Text } from '../../tutor/app/text/text.ts';
import { holds } from '../../words/matching.ts';
import type { PaneSize } from '../pane.ts';
import type { TerminalModel } from '../terminal-model.ts';
import type { Theme } from '../theme.ts';
import { composeTab, markWidth } from './compose-tab.ts';
import { filterLines, foldLines, type TabLines } from './tab-lines.ts';
import { xrayLayout } from './xray-layout.ts';

export interface OpenTab {
  readonly inspection: Inspection;
  readonly tab: TabLines;
  /** The tab's header, unless it would take more than half of the rows. */
  readonly head: readonly string[];
  /** Number of visible lines below the header. */
  readonly rows: number;
}

const lastInspection = memoizeLast<Inspection | undefined>();

/** The title and the tab read the cluster once for each frame. */
export function inspectionOf({ cluster, state }: TerminalModel): Inspection | undefined {
  return lastInspection([cluster, state], () => cluster.inspect(state.partId, state.xray.tab));
}

/** @returns undefined if the subject no longer exists */
export function openTab(model: TerminalModel): OpenTab | undefined {
  const { state, theme, text } = model;
  const inspection = inspectionOf(model);
  if (!inspection) return undefined;
  const size = { width: state.width - 2, height: Math.max(0, xrayLayout(model).pane - 1) };
  const query = state.find.filters.xray ?? '';
  const whole = wholeTab(withMemoryAsAsked(inspection.view, state.xray, query), size, theme, text);
  const tab = query === '' ? whole : filterLines(whole, (line) => holds(line, query));
  const head = tab.head && tab.head.length <= size.height / 2 ? tab.head : [];
  return { inspection, tab, head, rows: size.height - head.length };
}

const lastTab = memoizeLast<TabLines>();

/** A view that is the same object is unchanged. */
function wholeTab(view: Inspection['view'], { width, height }: PaneSize, theme: Theme, text: Text): TabLines {
  return lastTab([view, width, height, theme, text], () => {
    const composed = composeTab(view, width, theme, text, height);
    return foldLines(composed, composed.links?.size ? width - markWidth : width);
  });
}
