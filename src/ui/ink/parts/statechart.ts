/** Draws the statechart of one component, in as many rows as it needs. */

import { chartsOfTab } from '../../tutor/charts/chart-of.ts';
import type { XRayView } from '../../tutor/cluster/parts-view.ts';
import type { Text } from '../../tutor/text/en.ts';
import { languageOf } from '../../tutor/text/language.ts';
import { drawChart } from '../charts/draw-chart.ts';
import type { Theme } from '../theme.ts';

export function composeStatechart(view: XRayView, width: number, theme: Theme, text: Text): string[] {
  const tab = { charts: [{ ...view, title: view.part.host }], recent: [], atUs: 0 };
  return chartsOfTab(tab, languageOf(text)).flatMap((chart) =>
    drawChart(chart, width, Number.POSITIVE_INFINITY, theme),
  );
}
