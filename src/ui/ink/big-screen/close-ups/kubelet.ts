/** The stations as a row of blocks for each of a few pods, and the node's Lease below them. */
import { type KubeletCloseUp, type PodRow, shownPods } from '../../../pictures/close-ups/kubelet/data.ts';
import { glyphs } from '../../../words/health.ts';
import { cells } from '../../../words/line.ts';
import type { Canvas } from '../../canvas.ts';
import { joinFitting, trackSigns } from '../../close-ups/in-scene/kubelet.ts';
import { type Area, columnsIn, drawBlock, writeCentred } from '../../shapes.ts';
import { healthStyle, solidStyle } from '../../theme.ts';

/** A pod's name and its reason, below its blocks. */
const textRows = 2;

export function drawKubelet(canvas: Canvas, kubelet: KubeletCloseUp, area: Area): void {
  const { pods, stations } = kubelet;
  const column = columnsIn(area, stations.length);
  const room = area.height - 2;
  const shown = shownPods(pods, Math.min(2, Math.floor(room / (3 + textRows))));
  const height = Math.floor(room / Math.max(1, shown.length));
  const lit = shown.find(({ isLit }) => isLit)?.track.length;
  for (const [at, name] of stations.entries())
    writeCentred(canvas, { ...column(at), y: area.y }, at === lit ? 'selected' : 'bold', name);
  for (const [at, pod] of shown.entries())
    drawTrack(canvas, pod, stations.length, { ...area, y: area.y + 1 + at * height, height });
  drawLease(canvas, kubelet, { ...area, y: area.y + area.height - 1 });
}

function drawTrack(canvas: Canvas, pod: PodRow, stations: number, area: Area): void {
  const { shortName, track, health, label, facts, why, isLit } = pod;
  const column = columnsIn(area, stations);
  const height = area.height >= 5 + textRows ? 5 : area.height >= 3 + textRows ? 3 : 1;
  for (let at = 0; at < stations; at++) {
    const mark = track[at];
    const place = { ...column(at), y: area.y, height };
    if (at === track.length)
      drawBlock(canvas, { health, isLit: true }, place, `${glyphs[health]} ${label}`, glyphs[health]);
    else drawBlock(canvas, { health: 'good', isLit: mark === 'passed' }, place, mark ? trackSigns[mark] : '');
  }
  const { x } = column(0);
  canvas.write(x, area.y + height, [`${shortName}: ${label}`, ...facts].join('  '), isLit ? 'selected' : 'bold');
  canvas.write(
    x,
    area.y + height + 1,
    joinFitting(why, ' · ', area.x + area.width - x),
    health === 'broken' ? 'bad' : 'warn',
  );
}

function drawLease(canvas: Canvas, { host, outages, heartbeat }: KubeletCloseUp, { x, y, width }: Area): void {
  let used = canvas.write(x, y, host, 'bold') + 1;
  const facts = [...outages, ...heartbeat];
  const hasLit = facts.some(({ isLit }) => isLit);
  for (const { health, text, isLit } of facts) {
    if (used + cells(text) + 2 > width) return;
    const isSolid = hasLit ? isLit : health !== 'good';
    used += canvas.write(x + used, y, ` ${text} `, isSolid ? solidStyle[health] : healthStyle[health]) + 1;
  }
}
