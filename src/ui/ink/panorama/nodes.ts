/** The nodes in the panorama, with their pods, their kubelet and their kube-proxy. */

import { glyphs } from '../../tutor/health.ts';
import { cells } from '../../tutor/line.ts';
import { isTrouble, type NodeBox, type PodLifecycle, type PodTile } from '../../tutor/panorama/panorama.ts';
import { captionsOfPods } from '../../tutor/panorama/places.ts';
import { healthStyle } from '../theme.ts';
import { type Area, drawBlock, drawOutline, middleOf, writeCentred } from './blocks.ts';
import type { RowSpace, Sketch } from './sketch.ts';

export interface NodeRows {
  readonly tile: number;
  readonly caption: number;
  /** Without a row, they stand in the lower border. */
  readonly parts: number;
}

const widestTile = 13;
const lifecycleSigns: Partial<Record<PodLifecycle, string>> = {
  waiting: '○',
  starting: '◐',
  running: '◕',
  leaving: '◑',
};

/** The sign fills as a pod starts. */
function signOf({ health, lifecycle }: PodTile): string {
  const isFault = health === 'broken' || (health === 'warning' && lifecycle !== 'running' && lifecycle !== 'waiting');
  return (isFault ? undefined : lifecycleSigns[lifecycle]) ?? glyphs[health];
}

export function drawNode(sketch: Sketch, node: NodeBox, area: Area, rows: NodeRows): void {
  const { canvas } = sketch;
  const { x, y, width, height } = area;
  const style = isTrouble(node) ? healthStyle[node.health] : node.isLit ? 'accent' : 'border';
  canvas.frame(x, y, width, height, style);
  const used = canvas.write(x + 1, y, ` ${node.name} `, node.isLit ? 'bold' : 'dim', width - 2);
  sketch.places.set(node.key, { x: x + 1, y, width: used });
  const state = node.health === 'good' ? '' : node.word;
  const room = Math.min(cells(state), width - used - 4);
  canvas.write(x + width - 2 - room, y, state, healthStyle[node.health], room);
  drawPods(sketch, node.pods, { x: x + 1, y: y + 1, width: width - 2 }, rows);
  drawParts(sketch, node, { x: x + 1, y: y + height - 1 - rows.parts, width: width - 2 });
}

function drawPods(sketch: Sketch, all: readonly PodTile[], space: RowSpace, rows: NodeRows): void {
  const { canvas, wires } = sketch;
  // If not all fit, those in trouble stay.
  const kept = all.toSorted((a, b) => Number(isTrouble(b)) - Number(isTrouble(a))).slice(0, space.width / 2);
  const pods = all.filter((pod) => kept.includes(pod));
  const captions = captionsOfPods(pods);
  const inside = rows.caption === 0 && pods.length === 1 ? (captions[0]?.word ?? '') : '';
  const step = Math.min(inside === '' ? widestTile + 1 : space.width, Math.floor(space.width / pods.length));
  const left = space.x + Math.floor((space.width - pods.length * step + 1) / 2);
  for (const [index, pod] of pods.entries()) {
    const area = { x: left + index * step, y: space.y, width: step - 1, height: rows.tile };
    drawPod(sketch, pod, area, inside);
    // The wire comes in near the middle of the node, between its name and its state.
    const door = Math.max(area.x + 1, Math.min(area.x + area.width - 2, middleOf(space)));
    wires.set(pod.key, [{ x: area.width < 3 ? area.x : door, y: space.y - 1 }]);
  }
  for (const [index, { health, word }] of (rows.caption === 0 ? [] : captions).entries()) {
    // A caption may reach below neighbours that have none.
    const isAlone = captions.every((other, at) => at === index || other.word === '');
    const width = isAlone ? Math.min(space.width, Math.max(step - 1, cells(word))) : step - 1;
    const x = Math.max(space.x, Math.min(left + index * step, space.x + space.width - width));
    const own = captions.length === 1 ? space : { x, width };
    writeCentred(canvas, { ...own, y: space.y + rows.tile }, healthStyle[health], word);
  }
}

export function drawPod(sketch: Sketch, pod: PodTile, area: Area, caption = ''): void {
  const { name, lifecycle } = pod;
  const sign = signOf(pod);
  if (lifecycle !== 'gone') {
    drawBlock(sketch, pod, area, `${sign} ${name} ${caption}`.trim(), `${sign} ${name}`, name, sign);
    return;
  }
  const middle = { x: area.x + 1, y: area.y + Math.floor(area.height / 2), width: area.width - 2 };
  drawOutline(sketch.canvas, area, 'bad');
  writeCentred(
    sketch.canvas,
    middle,
    'failure',
    ...(caption === '' ? [] : [` ${sign} ${caption} `]),
    ` ${sign} `,
    sign,
  );
}

function drawParts(sketch: Sketch, { parts }: NodeBox, { x, y, width }: RowSpace): void {
  const step = Math.floor((width + 3) / parts.length);
  for (const [index, part] of parts.entries()) {
    const names = [part.name, part.name.replace('kube-', '')];
    const texts = part.isRemoved
      ? [...names.map(sketch.words.without), ...names]
      : [' ', ''].flatMap((gap) => names.map((name) => `${glyphs[part.health]}${gap}${name}`));
    // The sides of an empty place take the gaps between the parts, so that its words fit.
    const side = Number(part.isRemoved === true);
    const [from, to] = [Math.max(0, index * step - side), Math.min(width, (index + 1) * step - 1 + side)];
    drawBlock(sketch, part, { x: x + from, y, width: to - from, height: 1 }, ...texts);
  }
}
