/** Statecharts as blocks of the page. */
import type { Chart, Graph } from '../../pictures/charts/chart.ts';
import { describeChart } from '../../pictures/charts/describe-chart.ts';
import { asidesOf } from '../../pictures/charts/headline.ts';
import type { ChartBlock, Drawn } from '../frame/chart.ts';
import { columnLayout } from './column-layout.ts';
import { rowLayout } from './row-layout.ts';

/** @param width  in CSS pixels */
export function chartBlock(chart: Chart, width: number): ChartBlock {
  const caption = { title: chart.title, asides: asidesOf(chart, chart.states) };
  return { ...laidOut(chart, describeChart(chart).join(' '), width), caption };
}

/** A whole chart without tokens, for a static page. */
export function staticChart(graph: Graph, description: string, width: number): ChartBlock {
  return laidOut({ ...graph, tokens: [] }, description, width);
}

function laidOut(chart: Drawn, description: string, width: number): ChartBlock {
  return { kind: 'chart', description, ...(rowLayout(chart, width) ?? columnLayout(chart, width)) };
}
