/** A tab of the X-ray as plain lines: for a screen reader, and for the page's clipboard. */
import { matching } from '../tutor/blocks/filter.ts';
import { chartsOfTab } from '../tutor/charts/chart-of.ts';
import { describeChart } from '../tutor/charts/describe-chart.ts';
import { neutralise } from '../tutor/line.ts';
import type { ViewModel } from '../tutor/view-model.ts';
import type { TabView } from '../tutor/xray/inspection.ts';
import { tabContent } from '../tutor/xray/tabs/tab-content.ts';
import { blockLines } from './plain-lines.ts';

/** @returns the tab's close-up or statecharts in sentences; other tabs have no drawing */
export function drawingLines(view: TabView, { state, text }: ViewModel): string[] {
  if (view.kind === 'closeUp') {
    const { headline, notes } = view.describe(text.xray.closeUps);
    return [headline, ...notes].map((sentence) => neutralise(sentence.text));
  }
  if (view.kind !== 'machine') return [];
  return chartsOfTab(view, state.language).map((chart) => neutralise(describeChart(chart).join(' ')));
}

/** @returns the open tab, or the part of it that matches the filter */
export function openTabLines(model: ViewModel): string[] {
  const { cluster, state, text } = model;
  const view = cluster.inspect(state.partId, state.xray.tab)?.view;
  if (!view) return [];
  const { blocks } = tabContent(view, text);
  const query = state.find.filters.xray ?? '';
  if (query !== '') return matching(blocks, query).flatMap(blockLines);
  return [...drawingLines(view, model), ...blocks.flatMap(blockLines)];
}
