/** A node of the panorama: its name, its pods, and its kubelet and kube-proxy. */
import { isTrouble, type NodeBox, type PodTile } from '../../pictures/panorama/panorama.ts';
import { captionsOfPods, worstCaptionOf } from '../../pictures/panorama/places.ts';
import { column, fitted, type Label, lineHeight, type Rectangle, stateWords, widthOf } from '../frame/drawing.ts';
import { centred, drawBlock, drawPod, fontsOf, looksOf, tilesIn } from './shapes.ts';
import { plainShape, type Sketch, shapeOf } from './sketch.ts';

const partHeight = 26;
const leastTileStep = 24;
const mostInOneRow = 7;
const mostWithOwnCaption = 2;

export function nodeHeightOf({ isNarrow, isBigScreen, switches }: Sketch): number {
  if (isBigScreen) return isNarrow ? 172 : 134;
  return switches ? 158 : isNarrow ? 188 : 146;
}

export function drawNode(sketch: Sketch, node: NodeBox, area: Rectangle): void {
  const { isNarrow, isBigScreen, shapes, switches } = sketch;
  const { health, key, name } = node;
  const { x, y, width } = area;
  const [nameFont, stateFont] = fontsOf(sketch);
  const isStateBelow = isNarrow || switches !== undefined;
  const margin = isNarrow ? 6 : 10;
  const room = isStateBelow ? width - 12 : width - widthOf(name, nameFont) - 20;
  const state = health === 'good' ? '' : fitted(room, stateFont, stateWords(node), node.word);
  const labels: Label[] = [
    { x: margin, y: 15, text: fitted(width / 2, nameFont, name), font: nameFont },
    switches
      ? { x: margin, y: 32, text: state, font: stateFont, tone: health }
      : { x: width - 6, y: isStateBelow ? 30 : 15, text: state, font: stateFont, tone: health, anchor: 'end' },
  ];
  const looks = `${looksOf(sketch, node)}${isTrouble(node) ? ' troubled' : ''}`;
  sketch.frames.push(plainShape(`frame ${key}`, 'node', area, { health, looks }));
  shapes.push({ ...shapeOf(sketch, node, 'row', { ...area, height: 32 }, labels), looks });
  sketch.places.set(key, area);

  const inner = { x: x + 6, width: width - 12 };
  const row = {
    ...inner,
    y: y + (isStateBelow ? 38 : isBigScreen ? 24 : 28),
    height: isBigScreen && !isNarrow ? 60 : 50,
  };
  if (isBigScreen) drawPods(sketch, node, row);
  else drawWorkloads(sketch, node, row);
  drawParts(sketch, node, { ...area, ...inner });
}

/** The first page shows only the kubelet, which has a switch. */
function drawParts(sketch: Sketch, node: NodeBox, { x, y, width, height }: Rectangle): void {
  const { isNarrow, switches } = sketch;
  const parts = node.parts.filter(({ name }) => !switches || name === 'kubelet');
  const own = switches ? partHeight + 4 : partHeight;
  for (const [index, part] of parts.entries()) {
    const top = y + height - 6 - own - (isNarrow ? (parts.length - 1 - index) * (own + 3) : 0);
    const place = isNarrow ? { x, width } : column(index, parts.length, { x, width }, 6);
    drawBlock(sketch, part, 'part', { ...place, y: top, height: own });
  }
}

function drawPods(sketch: Sketch, { key, podCount, pods }: NodeBox, row: Rectangle): void {
  const inRow = pods.length > mostInOneRow ? Math.ceil(pods.length / 2) : pods.length;
  const counts = [inRow, pods.length - inRow].filter((count) => count > 0);
  const height = row.height / counts.length;
  const tiles = counts.flatMap((count, index) => tilesIn({ ...row, y: row.y + index * height, height }, count));
  for (const [index, pod] of pods.entries()) drawPod(sketch, pod, tiles[index] ?? row);
  const worst = worstCaptionOf(pods);
  const summary = { ...worst, word: [sketch.words.pods(podCount), worst.word].filter(Boolean).join(' · ') };
  const captions = pods.length > mostWithOwnCaption ? [summary] : captionsOfPods(pods);
  for (const [index, { health, word }] of captions.entries()) {
    const area = { ...column(index, captions.length, row, 0), y: row.y + row.height, height: lineHeight };
    const label = { ...centred(area, fontsOf(sketch)[1], word), tone: health };
    if (word !== '') sketch.shapes.push(plainShape(`caption ${key} ${index}`, 'row', area, { labels: [label] }));
  }
}

interface PodGroup {
  readonly name: string;
  readonly pods: readonly PodTile[];
  /** The state that stands below its name. */
  readonly state: Pick<PodTile, 'health' | 'word'> | undefined;
  /** The width that it needs. */
  readonly width: number;
}

/** The pods of each workload stand together above its name. If the room is short, those in trouble stay and the others are counted. */
function drawWorkloads(sketch: Sketch, { key, podCount, pods }: NodeBox, row: Rectangle): void {
  const groups = groupsOf(pods, row.width);
  const widthOfAll = (some: readonly PodGroup[]) => some.reduce((sum, { width }) => sum + width, 0);
  const ranked = groups.toSorted((a, b) => Number(isTrouble(b.state)) - Number(isTrouble(a.state)));
  const countWidth = widthOfAll(groups) > row.width || podCount > pods.length ? 26 : 0;
  const kept = ranked.filter((_, at) => at === 0 || widthOfAll(ranked.slice(0, at + 1)) + countWidth <= row.width);
  let [x, left] = [row.x, Math.max(podCount, pods.length)];
  for (const { name, pods: own, state, width: needed } of groups.filter((group) => kept.includes(group))) {
    const width = (needed * (row.width - countWidth)) / widthOfAll(kept);
    const most = Math.max(1, Math.floor(width / leastTileStep));
    const shown =
      own.length > most ? own.toSorted((a, b) => Number(isTrouble(b)) - Number(isTrouble(a))).slice(0, most) : own;
    const tiles = tilesIn({ ...row, x, width }, shown.length, 6);
    for (const [index, pod] of shown.entries()) drawPod(sketch, pod, tiles[index] ?? row, pod.name === name);
    const area = { x, y: row.y + row.height + 1, width, height: lineHeight };
    const labels: Label[] = [{ ...centred(area, 'text', shown === own ? name : `${name} ×${own.length}`) }];
    if (state) labels.push({ ...centred(area, 'text', state.word), y: 22, tone: state.health });
    sketch.shapes.push(plainShape(`caption ${key} ${name}`, 'row', area, { labels, looks: 'owner' }));
    [x, left] = [x + width, left - own.length];
  }
  const rest = { ...row, x, width: countWidth };
  if (left > 0)
    sketch.shapes.push(plainShape(`more ${key}`, 'row', rest, { labels: [centred(rest, 'text', `+${left}`)] }));
}

function groupsOf(pods: readonly PodTile[], mostWidth: number): PodGroup[] {
  const ownerOf = ({ group, name }: PodTile) => group || name;
  return [...new Set(pods.map(ownerOf))].map((name) => {
    const own = pods.filter((pod) => ownerOf(pod) === name);
    const states = captionsOfPods(own).filter(({ word }) => word !== '');
    const state = states.find(isTrouble) ?? states[0];
    const needed = Math.max(widthOf(name, 'text'), widthOf(state?.word ?? '', 'text'), own.length * leastTileStep);
    return { name, pods: own, state, width: Math.min(mostWidth, needed + 8) };
  });
}
