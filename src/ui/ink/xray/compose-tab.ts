/** Draws any X-ray tab: a close-up, or the tab's statecharts and blocks. */

import type { TabView } from '../../pictures/xray/inspection.ts';
import type { MachineTab } from '../../pictures/xray/machine.ts';
import { chartsOfTab } from '../../pictures/xray/machine.ts';
import { tabContent } from '../../pictures/xray/tabs/tab-content.ts';
import type { Text } from '../../tutor/app/text/text.ts';
import { type PaintedLine, terminalLines } from '../blocks/terminal-lines.ts';
import { drawChart } from '../charts/draw-chart.ts';
import type { Theme } from '../theme.ts';
import { composeCloseUp } from './compose-close-up.ts';
import type { TabLines } from './tab-lines.ts';

/** The cells before each line, for the mark of the selected link. */
export const markWidth = 2;

/**
 * @param width   width of a line in cells
 * @param height  visible rows, to which a close-up adapts
 */
export function composeTab(view: TabView, width: number, theme: Theme, text: Text, height: number): TabLines {
  if (view.kind === 'closeUp') return composeCloseUp(view.describe(text.language), { width, height }, theme);
  const { blocks, keepsColumns, startsAtEnd } = tabContent(view, text.language);
  const painted = terminalLines(blocks, width - markWidth, theme);
  const charts = view.kind === 'machine' ? chartLines(view, width - markWidth, theme, text) : [];
  const body = [...charts, ...painted.filter(({ isPinned }) => !isPinned)];
  const links = new Map<number, string>();
  for (const [row, { action }] of body.entries())
    if (action?.kind === 'command' && action.argument !== undefined) links.set(row, action.argument);
  return {
    head: painted.filter(({ isPinned }) => isPinned).map((line) => line.text),
    lines: body.map((line) => line.text),
    links,
    isTable: keepsColumns,
    start: startsAtEnd || blocks.some((block) => block.kind === 'table' && block.growsAtEnd) ? 'end' : 0,
  };
}

function chartLines(tab: MachineTab, width: number, theme: Theme, text: Text): PaintedLine[] {
  const lines = chartsOfTab(tab, text.language).flatMap((chart) => [
    ...drawChart(chart, width, Number.POSITIVE_INFINITY, theme),
    '',
  ]);
  return lines.map((line) => ({ text: line }));
}
