/** The statecharts of a program, as blocks of the X-ray. */
import type { MachineTab } from '../../tutor/xray/machine.ts';
import { drawChart } from '../drawing/chart.ts';
import type { Drawing } from '../drawing/drawing.ts';
import type { Block } from '../frame/frame.ts';
import { type PageScene, sheetPixels } from '../frame/parts.ts';
import { element } from '../frame/rich.ts';

export interface ChartBlock {
  readonly kind: 'chart';
  readonly drawing: Drawing;
}

export function chartBlocks({ charts, recent }: MachineTab, { pixels, text }: PageScene): Block[] {
  const moves = recent
    .filter(({ from, to }) => from !== to)
    .slice(0, 3)
    .map(({ atUs, from, to }) => ({ key: `${atUs} ${from} ${to}`, from, to }));
  return charts.flatMap(({ current, machine, states, title }): Block[] => {
    const chart = states
      .filter(({ name }) => name !== '*')
      .map(({ name, transitions }) => ({
        name,
        here: name === current ? text.xray.now : '',
        targets: transitions.map(({ target }) => target),
      }));
    const drawing = drawChart(chart, moves, `${title || machine}: ${current}`, Math.min(sheetPixels(pixels), 900));
    return [
      ...(title === '' ? [] : [{ kind: 'text', text: [element('h3', title)] } as const]),
      { kind: 'chart', drawing },
    ];
  });
}
