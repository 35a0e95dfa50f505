/** A tab of the X-ray as plain lines: for a screen reader, and for the page's clipboard. */

import { describeChart } from '../pictures/charts/describe-chart.ts';
import type { TabView } from '../pictures/xray/inspection.ts';
import { chartsOfTab } from '../pictures/xray/machine.ts';
import { tabContent } from '../pictures/xray/tabs/tab-content.ts';
import type { ViewModel } from '../tutor/app/views/view-model.ts';
import { matching } from '../words/filter-blocks.ts';
import { neutralise } from '../words/line.ts';
import { blockLines } from './plain-lines.ts';

/** @returns the tab's close-up or statecharts in sentences; other tabs have no drawing */
export function drawingLines(view: TabView, { state }: ViewModel): string[] {
  if (view.kind === 'closeUp') {
    const { headline, notes } = view.describe(state.language);
    return [headline, ...notes].map((sentence) => neutralise(sentence.text));
  }
  if (view.kind !== 'machine') return [];
  return chartsOfTab(view, state.language).map((chart) => neutralise(describeChart(chart).join(' ')));
}

/** @returns the open tab, or the part of it that matches the filter */
export function openTabLines(model: ViewModel): string[] {
  const { cluster, state } = model;
  const view = cluster.inspect(state.partId, state.xray.tab)?.view;
  if (!view) return [];
  const { blocks } = tabContent(view, state.language);
  const query = state.find.filters.xray ?? '';
  if (query !== '') return matching(blocks, query).flatMap(blockLines);
  return [...drawingLines(view, model), ...blocks.flatMap(blockLines)];
}
