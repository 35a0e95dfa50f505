/** Draws the stations of a pod's start as a track, with the pod above its station and what holds it there below. */
import type { BackOff, KubeletCloseUp, Station } from '../../tutor/close-ups/kubelet/data.ts';
import { glyphs } from '../../tutor/health.ts';
import { cells, clip, toWidth, wrap } from '../../tutor/line.ts';
import { Canvas } from '../canvas.ts';
import type { PaneSize } from '../parts/pane.ts';
import { healthStyle, type Style, type Theme } from '../theme.ts';
import { box, flow, ink, podTile, widthOf } from './shapes.ts';

export function drawKubelet(kubelet: KubeletCloseUp, { width, height }: PaneSize, theme: Theme): string[] {
  const { stations, containers, backOff } = kubelet;
  const nameWidth = widthOf(containers.map(({ name }) => ink(theme, undefined, name)));
  const stateWidth = widthOf(containers.map(({ state }) => ink(theme, undefined, state.text))) + 2;
  const table = containers.map(({ name, state, facts }) => {
    const word = theme.state(state.health, ink(theme, undefined, state.text));
    return `${toWidth(ink(theme, 'bold', name), nameWidth)}  ${toWidth(word, stateWidth)}  ${ink(theme, 'dim', facts)}`;
  });
  const below = [
    ...(backOff ? ['', ...ladder(backOff, width, theme)] : []),
    ...(table.length > 0 ? ['', ...table] : []),
  ];
  const isWide = stations.reduce((sum, { name }) => sum + cells(name) + 1, 0) <= width;
  const track = isWide ? across(kubelet, width, theme) : { lines: down(kubelet, theme), x: 0 };
  const room = height - track.lines.length - below.length - 3;
  return [...track.lines, ...callout(kubelet, track.x, { width, height: Math.max(2, room) }, theme), ...below];
}

function markOf({ state }: Station, { pod }: KubeletCloseUp): readonly [string, Style] {
  if (state === 'here' && pod) return [glyphs[pod.health], healthStyle[pod.health]];
  return state === 'passed' ? ['✓', 'good'] : [state === 'skipped' ? '·' : '○', 'dim'];
}

/** @returns the lines, and the column of the pod's station */
function across(kubelet: KubeletCloseUp, width: number, theme: Theme): { lines: string[]; x: number } {
  const { stations, at: here, pod } = kubelet;
  const even = Math.floor(width / stations.length);
  const isEven = stations.every(({ name }) => cells(name) <= even) && even >= 11;
  const spare = (width - stations.reduce((sum, { name }) => sum + cells(name), 0)) / stations.length;
  const canvas = new Canvas(width, isEven ? 6 : 4);
  let left = 0;
  const middles = stations.map(({ name }) => {
    const slot = isEven ? even : cells(name) + spare;
    left += slot;
    return Math.floor(left - slot / 2);
  });
  const centred = (x: number, y: number, text: string, style?: Style) =>
    canvas.write(Math.max(0, Math.min(width - cells(text), x - Math.floor(cells(text) / 2))), y, text, style);
  for (const [at, station] of stations.entries()) {
    const x = middles[at] ?? 0;
    const isBehind = pod !== undefined && at < here;
    for (let rail = x + 2; rail < (middles[at + 1] ?? 0) - 1; rail++)
      canvas.put(rail, 2, isBehind ? '━' : '─', isBehind ? 'good' : 'border');
    const [glyph, style] = markOf(station, kubelet);
    canvas.put(x, 2, glyph, style);
    centred(x, 3, station.name, station.state === 'here' ? style : station.state === 'passed' ? undefined : 'dim');
    if (isEven)
      for (const [y, line] of wrap(station.detail.replace(':', ' :'), even).slice(0, 2).entries())
        centred(x, 4 + y, line.replace(' :', ':'), 'dim');
  }
  const x = middles[here] ?? 0;
  if (pod) {
    const style = healthStyle[pod.health];
    const wide = cells(pod.label) + 6;
    const start = Math.max(0, Math.min(width - wide, x - Math.floor(wide / 2)));
    canvas.put(start + 2, 0, glyphs[pod.health], style);
    canvas.write(start + 4, 0, pod.label, 'bold');
    canvas.put(x, 1, '▾', style);
  }
  const lines = canvas.rows(theme);
  return { lines: lines.at(-1)?.trim() === '' ? lines.slice(0, -1) : lines, x };
}

function down(kubelet: KubeletCloseUp, theme: Theme): string[] {
  const { stations, pod } = kubelet;
  const nameWidth = widthOf(stations.map(({ name }) => name));
  return stations.map((station) => {
    const [glyph, style] = markOf(station, kubelet);
    const isHere = station.state === 'here' && pod;
    const name = theme.paint(isHere ? style : 'dim', toWidth(station.name, nameWidth));
    return `${theme.paint(style, glyph)} ${name} ${isHere ? `◂ ${podTile(pod, theme)} ` : ''}${ink(theme, 'dim', station.detail)}`;
  });
}

/** A box with the obstacle, whose top points at the column `x`. */
function callout({ obstacle, pod }: KubeletCloseUp, x: number, { width, height }: PaneSize, theme: Theme): string[] {
  if (!obstacle || !pod) return [];
  const style = healthStyle[pod.health];
  const message = obstacle.message === '' ? [] : wrap(ink(theme, undefined, obstacle.message), width - 4);
  const shown = message
    .slice(0, height)
    .map((line, at) =>
      at === height - 1 && message.length > height ? clip(`${line} ${message[height]}`, width - 4) : line,
    );
  const lines = [theme.paint('bold', ink(theme, style, obstacle.reason)), ...shown];
  const inner = Math.min(width - 4, widthOf(lines));
  const start = Math.max(0, Math.min(width - inner - 4, x - Math.floor(inner / 2) - 2));
  const [top = '', ...rest] = box(lines, style, theme, inner);
  const before = x - start - 1;
  const pointing =
    before < 0 || before > inner + 1
      ? top
      : theme.paint(style, `╭${'─'.repeat(before)}┴${'─'.repeat(inner + 1 - before)}╮`);
  return [pointing, ...rest].map((line) => `${' '.repeat(start)}${line}`);
}

/** `Back-off  10 s ▸ [20 s] ▸ 40 s  next try in 12 s` */
function ladder({ title, steps, at: now, next }: BackOff, width: number, theme: Theme): string[] {
  const rungs = steps.map((step, at) =>
    at === now ? theme.paint('bold', theme.paint('warn', `[${step}]`)) : theme.paint('dim', step),
  );
  return flow([theme.paint('bold', title), rungs.join(' '), theme.paint('warn', `↺ ${next}`)], width);
}
