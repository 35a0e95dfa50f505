/** Statecharts as blocks of the page. */
import type { Chart, Graph } from '../../pictures/charts/chart.ts';
import { chartsOfTab } from '../../pictures/charts/chart-of.ts';
import { describeChart } from '../../pictures/charts/describe-chart.ts';
import { asidesOf } from '../../pictures/charts/headline.ts';
import type { MachineTab } from '../../pictures/xray/machine.ts';
import type { Block } from '../frame/frame.ts';
import { type PageModel, widePixels } from '../frame/parts.ts';
import { columnLayout } from './column-layout.ts';
import { rowLayout } from './row-layout.ts';
import type { ChartBlock, Drawn } from './shapes.ts';

export type { ChartBlock };

/** @param width  in CSS pixels */
export function chartBlock(chart: Chart, width: number): ChartBlock {
  const caption = { title: chart.title, asides: asidesOf(chart, chart.states) };
  return { ...laidOut(chart, describeChart(chart).join(' '), width), caption };
}

/** A whole chart without tokens, for a static page. */
export function staticChart(graph: Graph, description: string, width: number): ChartBlock {
  return laidOut({ ...graph, tokens: [] }, description, width);
}

export function chartBlocks(tab: MachineTab, { pixels, state }: PageModel): Block[] {
  // On a wide page, the X-ray shares the window with the step's text.
  const width = pixels < widePixels ? pixels - 32 : Math.min(900, pixels / 2);
  return chartsOfTab(tab, state.language).map((chart) => chartBlock(chart, width));
}

function laidOut(chart: Drawn, description: string, width: number): ChartBlock {
  return { kind: 'chart', description, ...(rowLayout(chart, width) ?? columnLayout(chart, width)) };
}
