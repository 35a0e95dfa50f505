/** The kubelet in a large room: what the API server believes, beside the node with its daemons and the pods' tracks. */
import {
  type KubeletCloseUp,
  leadingPods,
  otherPods,
  type PodRow,
  shownPods,
} from '../../../pictures/close-ups/kubelet/data.ts';
import { glyphs } from '../../../words/health.ts';
import { cells } from '../../../words/line.ts';
import { Canvas } from '../../canvas.ts';
import type { PaneSize } from '../../pane.ts';
import type { Area } from '../../shapes.ts';
import { healthStyle, solidStyle, type Theme } from '../../theme.ts';
import { drawBox, drawWire, labelOf, styleOf, writeState } from './boxes.ts';
import { detailsOf, joinFitting, kubeletTracks, trackSigns } from './kubelet.ts';

const smallest: PaneSize = { width: 92, height: 15 };
const apiWidth = 26;
const daemonWidth = 15;
/** The frames, the daemons, a gap and the names of the stations. */
const headRows = 7;
const podRows = 4;
const mostDetails = 3;

export function kubeletInScene(closeUp: KubeletCloseUp, room: PaneSize, theme: Theme): string[] {
  if (room.width < smallest.width || room.height < smallest.height) return kubeletTracks(closeUp, room, theme);
  const { heartbeat, host, machine, pods, stations } = closeUp;
  const count = Math.min(leadingPods, Math.floor((room.height - headRows) / podRows));
  const canvas = new Canvas(room.width, headRows + count * podRows);
  const node = { x: apiWidth + 2, y: 0, width: room.width - apiWidth - 2, height: canvas.height };
  const isOff = machine.health === 'broken';
  drawBox(canvas, { ...node, x: 0, width: apiWidth }, 'API server');
  drawBox(canvas, node, isOff ? `${host} ${glyphs.broken} ${machine.text}` : host, isOff, isOff ? 'failure' : 'bold');
  for (const [at, { health, isLit, text }] of heartbeat.entries())
    canvas.write(2, 2 + at, text, isLit ? solidStyle[health] : healthStyle[health], apiWidth - 3);
  const inner = { x: node.x + 2, width: node.width - 4 };
  drawDaemons(canvas, closeUp, inner);
  const spare = inner.width - stations.reduce((sum, name) => sum + cells(name), 0);
  const gap = Math.floor(spare / (stations.length - 1));
  let x = inner.x;
  const columns = stations.map((name) => {
    const middle = x + Math.floor((cells(name) - 1) / 2);
    x += canvas.write(x, headRows - 1, name, 'dim') + gap;
    return middle;
  });
  const shown = shownPods(pods, count);
  for (const [at, pod] of shown.entries()) drawPod(canvas, pod, columns, { ...inner, y: headRows + at * podRows });
  const others = otherPods(pods, shown.length);
  if (others !== '') canvas.write(room.width - cells(others) - 4, canvas.height - 1, ` ${others} `, 'dim');
  const details = pods.items[0] ? detailsOf(pods.items[0], room.width, theme).flat() : [];
  const below = Array.from(
    { length: Math.min(mostDetails, room.height - canvas.height) },
    (_, at) => details[at] ?? '',
  );
  return [...canvas.rows(theme), ...below];
}

function drawDaemons(canvas: Canvas, closeUp: KubeletCloseUp, { x, width }: Pick<Area, 'width' | 'x'>): void {
  const { isConnected, kubelet, move, runtime } = closeUp;
  const [y, height] = [2, 3];
  const [left, right] = [x + Math.min(17, width - 2 * daemonWidth - 18), x + width - daemonWidth];
  for (const [at, state] of [
    [left, kubelet],
    [right, runtime],
  ] as const) {
    drawBox(canvas, { x: at, y, width: daemonWidth, height }, state.name, state.health === 'broken');
    writeState(canvas, { x: at + 2, y: y + 1 }, state, daemonWidth - 3);
  }
  drawWire(canvas, { x: apiWidth, y: y + 1, width: left - apiWidth }, ['api', 'kubelet'], !isConnected, move);
  const between = { x: left + daemonWidth, y: y + 1, width: right - left - daemonWidth };
  drawWire(canvas, between, ['kubelet', 'runtime'], kubelet.health === 'broken' || runtime.health === 'broken', move);
  if (move?.from.key === 'manifests') {
    const used = canvas.write(left, y - 1, labelOf(move, '▾'), styleOf(move));
    canvas.write(left + used + 1, y - 1, 'manifests/', 'dim');
  } else if (move?.to[0]?.key === 'pod')
    canvas.write(move.from.key === 'runtime' ? right : left, y + height, labelOf(move, '▾'), styleOf(move));
  else if (move?.to[0]?.key === 'node') canvas.write(apiWidth - 6, y - 1, labelOf(move, '▸'), styleOf(move));
}

/** @param columns  of the stations' signs */
function drawPod(canvas: Canvas, pod: PodRow, columns: readonly number[], { x, y, width }: Omit<Area, 'height'>): void {
  const { facts, health, isLit, label, shortName, stored, track, why } = pod;
  canvas.write(2, y, shortName, 'bold', apiWidth - 3);
  writeState(canvas, { x: 2, y: y + 1 }, stored, apiWidth - 3);
  for (const [at, column] of columns.entries()) {
    const [mark, next] = [track[at], columns[at + 1]];
    const isPassed = mark !== undefined && mark !== 'lost';
    if (next !== undefined)
      canvas.write(column + 2, y, (isPassed ? '━' : '╌').repeat(next - column - 3), isPassed ? 'good' : 'border');
    if (at === track.length) canvas.write(column - 1, y, ` ${glyphs[health]} `, solidStyle[health] ?? 'selected');
    else canvas.write(column, y, mark ? trackSigns[mark] : '○', isPassed ? 'good' : 'dim');
  }
  let used = canvas.write(x, y + 1, shortName, isLit ? 'selected' : 'bold') + 2;
  used += writeState(canvas, { x: x + used, y: y + 1 }, { health, text: label }, width - used);
  canvas.write(x + used, y + 1, joinFitting(['', ...facts], ' · ', width - used), 'dim');
  const style = health === 'good' || health === 'off' ? 'warn' : healthStyle[health];
  canvas.write(x, y + 2, joinFitting(why, ' · ', width), style, width);
}
