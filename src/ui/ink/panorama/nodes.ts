/** The nodes in the panorama, with their pods, their kubelet and their kube-proxy. */

import { isTrouble, type NodeBox, type PodLifecycle, type PodTile } from '../../pictures/panorama/panorama.ts';
import { captionsOfPods, worstCaptionOf } from '../../pictures/panorama/places.ts';
import { glyphs } from '../../words/health.ts';
import { cells } from '../../words/line.ts';
import type { Canvas } from '../canvas.ts';
import { type Area, columnsIn, drawBlock, drawEmptyPlace, middleOf, writeCentred, writeLabel } from '../shapes.ts';
import { healthStyle, solidStyle } from '../theme.ts';
import type { Sketch } from './sketch.ts';

export interface NodeRows {
  /** A caption takes the last of these. */
  readonly pods: number;
  /** Without a row, they stand in the lower border. */
  readonly parts: number;
}

const widestTile = 13;
const widestPart = cells('✗containerd ');
/** More pods than this are too narrow for their names, and are counted. */
const mostNamedPods = 3;
const lifecycleSigns: Partial<Record<PodLifecycle, string>> = {
  waiting: '○',
  starting: '◐',
  running: '◕',
  leaving: '◑',
};

/** The sign fills as a pod starts. */
export function signOf({ health, lifecycle }: PodTile): string {
  if (lifecycle === 'gone') return glyphs.broken;
  const isFault = health === 'broken' || (health === 'warning' && lifecycle !== 'running' && lifecycle !== 'waiting');
  return (isFault ? undefined : lifecycleSigns[lifecycle]) ?? glyphs[health];
}

export function drawNode(sketch: Sketch, node: NodeBox, area: Area, rows: NodeRows): void {
  const { canvas } = sketch;
  const { health, isLit, isRemoved, name, word } = node;
  const { x, y, width, height } = area;
  if (isRemoved) drawEmptyPlace(canvas, area, 'bad');
  else canvas.frame(x, y, width, height, isTrouble(node) ? healthStyle[health] : isLit ? 'accent' : 'border');
  const used = canvas.write(x + 1, y, ` ${name} `, isLit ? 'bold' : 'dim', width - 2);
  const inner = { x: x + 1, width: width - 2 };
  const foot = { ...inner, y: y + 1 + rows.pods, height: Math.max(1, rows.parts) };
  if (isRemoved) drawBlock(canvas, { health: 'broken', isLit: true }, foot, word);
  else if (health !== 'good') {
    const room = Math.min(cells(word) + 2, width - used - 2);
    writeLabel(canvas, { x: x + width - 1 - room, y, width: room }, solidStyle[health] ?? healthStyle[health], word);
  }
  drawPods(sketch, node, { ...inner, y: y + 1, height: rows.pods });
  drawParts(sketch, node, foot);
}

function drawPods(sketch: Sketch, { podCount, pods: all }: NodeBox, whole: Area): void {
  const { canvas, wires, words } = sketch;
  const fits = podCount <= Math.min(all.length, whole.width / 2);
  const space = fits ? whole : { ...whole, width: whole.width - cells(`+${podCount}`) };
  // If not all fit, those in trouble stay.
  const kept = all.toSorted((a, b) => Number(isTrouble(b)) - Number(isTrouble(a))).slice(0, space.width / 2);
  const pods = all.filter((pod) => kept.includes(pod));
  const captions = captionsOfPods(pods);
  const hasCaption = space.height > 1 && (podCount > mostNamedPods || captions.some(({ word }) => word !== ''));
  const height = space.height - Number(hasCaption);
  const inside = !hasCaption && pods.length === 1 ? (captions[0]?.word ?? '') : '';
  const isWide = inside !== '' || pods.some(({ showsGroup }) => showsGroup);
  const column = columnsIn(space, pods.length, isWide ? space.width : Math.max(widestTile, 4 * height));
  for (const [index, pod] of pods.entries()) {
    const area = { ...column(index), y: space.y, height };
    drawPod(canvas, pod, area, inside);
    // The wire comes in near the middle of the node, between its name and its state.
    const door = Math.max(area.x + 1, Math.min(area.x + area.width - 2, middleOf(space)));
    wires.set(pod.key, [{ x: area.width < 3 ? area.x : door, y: space.y - 1 }]);
  }
  if (!fits) canvas.write(space.x + space.width, space.y, `+${podCount - pods.length}`, 'bold');
  if (!hasCaption) return;
  const row = { ...whole, y: space.y + height };
  const told = captions.filter(({ word }) => word !== '');
  if (podCount > mostNamedPods) {
    const { health, word } = worstCaptionOf(all);
    const count = words.pods(podCount);
    if (word === '') writeCentred(canvas, row, 'bold', count);
    else writeCentred(canvas, row, healthStyle[health], `${count} · ${word}`, word);
  } else
    for (const [index, { health, word }] of captions.entries()) {
      // A caption may reach below neighbours that have none.
      const own = column(index);
      const width = told.length === 1 ? Math.min(space.width, Math.max(own.width, cells(word))) : own.width;
      const x = Math.max(space.x, Math.min(own.x, space.x + space.width - width));
      writeCentred(canvas, captions.length === 1 ? row : { x, y: row.y, width }, healthStyle[health], word);
    }
}

export function drawPod(canvas: Canvas, pod: PodTile, area: Area, caption = ''): void {
  const { group, lifecycle, name } = pod;
  const sign = signOf(pod);
  const owned =
    pod.showsGroup && group !== ''
      ? [`${sign} ${group}-${name} ${caption}`.trim(), `${sign} ${group} ${caption}`.trim(), `${sign}${group}`]
      : [];
  const look = { ...pod, isRemoved: lifecycle === 'gone' };
  drawBlock(canvas, look, area, ...owned, `${sign} ${name} ${caption}`.trim(), `${sign} ${name}`, name, sign);
}

function drawParts({ canvas, words }: Sketch, node: NodeBox, { x, y, width, height }: Area): void {
  // If not all fit, those in trouble stay.
  const ranked = node.parts.toSorted((a, b) => Number(b.health !== 'good') - Number(a.health !== 'good'));
  const kept = ranked.slice(0, Math.max(2, Math.floor((width + 1) / widestPart)));
  const parts = node.parts.filter((part) => kept.includes(part));
  const step = Math.floor((width + 1) / parts.length);
  for (const [index, part] of parts.entries()) {
    const names = [part.name, part.name.replace('kube-', '')];
    const area = { x: x + index * step, y, width: step - 1, height };
    const signed = [' ', ''].flatMap((gap) => names.map((name) => `${glyphs[part.health]}${gap}${name}`));
    const absent = [...names.map(words.without), `${glyphs.broken}${part.name}`];
    drawBlock(canvas, part, area, ...(part.isRemoved ? absent : signed), ...names);
  }
}
