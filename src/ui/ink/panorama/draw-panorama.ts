/** The layout of the scene in characters. */
import type { TrafficView } from '../../tutor/cluster/traffic-view.ts';
import { neutralise, wrap } from '../../tutor/line.ts';
import type { Panorama } from '../../tutor/panorama/panorama.ts';
import { wordsIn } from '../../tutor/panorama/words.ts';
import { Canvas } from '../canvas.ts';
import { drawChart } from '../charts/draw-chart.ts';
import { compactCloseUp } from '../close-ups/compose-close-up.ts';
import type { Theme } from '../theme.ts';
import { drawCards, wiredCard } from './card-band.ts';
import { drawStrip } from './draw-requests.ts';
import { drawMessages, drawTrip } from './flights.ts';
import { drawLayout, heightOfPanorama, planPanorama, rowsWithNodes, smallestPanorama } from './layout.ts';
import { columnsOf, drawFoldedNodes, drawNodeBoxes, drawOtherNodes, drawWires } from './node-band.ts';
import { planRows, type RowPlan } from './plan-rows.ts';
import { drawFoldedPlane, drawMembers, drawPlane, planeRows } from './plane-band.ts';
import { type MapItem, mark, type Sketch } from './sketch.ts';

export interface DrawOptions {
  readonly width: number;
  /** The picture takes no more rows than it can use. */
  readonly height: number;
  readonly theme: Theme;
  readonly traffic?: TrafficView | undefined;
  /** The id of the selected item. */
  readonly marked?: string | undefined;
}

export interface DrawnPanorama {
  readonly lines: readonly string[];
  readonly items: readonly MapItem[];
}

/** @property from  the height of the smallest picture that has one */
const closeUpRows = { from: 9, fewest: 7, most: 9 };

let last: { readonly inputs: readonly unknown[]; readonly drawn: DrawnPanorama } | undefined;

/** Most frames change only the clock or the prompt, and get the last result. */
export function drawPanorama(picture: Panorama, options: DrawOptions): DrawnPanorama {
  const { height, marked, theme, traffic, width } = options;
  const inputs = [picture, height, marked, theme, traffic, width];
  if (!last?.inputs.every((input, index) => input === inputs[index]))
    last = { inputs, drawn: withCaption(picture, options) };
  return last.drawn;
}

/** While a change is played slowly, the sentence of its hop stands below the picture. */
function withCaption(picture: Panorama, options: DrawOptions): DrawnPanorama {
  const { height, theme, traffic, width } = options;
  const { beat } = traffic ?? {};
  if (!beat) return withCloseUp(picture, options);
  const sentence = wrap(`${beat.index + 1}/${beat.count}  ${neutralise(beat.sentence)}`, width);
  const caption = [...sentence, ''].slice(0, Math.min(2, height)).map((line) => theme.paint('heading', line));
  const { items, lines } = withCloseUp(picture, { ...options, height: height - caption.length });
  return { items, lines: [...lines, ...caption] };
}

/** A close-up stands below the scene, which folds for it. */
function withCloseUp(picture: Panorama, options: DrawOptions): DrawnPanorama {
  const { height, theme, width } = options;
  if (!picture.closeUp || height < closeUpRows.from) return draw(picture, options);
  const rows = Math.max(closeUpRows.fewest, Math.min(closeUpRows.most, height - rowsWithNodes));
  const { items, lines } = draw(picture, { ...options, height: height - rows });
  return { items, lines: [...lines, ...compactCloseUp(picture.closeUp, { width, height: rows }, theme)] };
}

function draw(picture: Panorama, { height, marked, theme, traffic, width }: DrawOptions): DrawnPanorama {
  const { chart, isPanorama, language, requests, trips } = picture;
  const words = wordsIn[language];
  const strip = (rows: number) => (requests ? drawStrip(requests, { width, height: rows }, theme, words) : []);
  if (chart) {
    const top = strip(Math.min(1, height));
    return {
      lines: [...top, ...(height > top.length ? drawChart(chart, width, height - top.length, theme) : [])],
      items: [],
    };
  }
  const sketchOf = (rows: number): Sketch => ({
    canvas: new Canvas(width, rows),
    words,
    items: [],
    places: new Map(),
    ways: new Map(),
    wires: new Map(),
  });
  const finished = (sketch: Sketch, stripRows: number): DrawnPanorama => {
    if (traffic) {
      drawMessages(sketch, traffic);
      drawTrip(sketch, trips.at(-1));
    }
    mark(sketch.canvas, sketch.items, marked, theme);
    return { lines: [...strip(stripRows), ...sketch.canvas.rows(theme).slice(stripRows)], items: sketch.items };
  };
  if (isPanorama && width >= smallestPanorama.width && height >= smallestPanorama.height) {
    const rows = planPanorama(picture, height);
    const sketch = sketchOf(heightOfPanorama(rows));
    drawLayout(sketch, picture, rows);
    return finished(sketch, rows.requests);
  }
  const plan = planRows(picture, width, height);
  const sketch = sketchOf(Object.values(plan).reduce((sum, rows) => sum + rows, 0));
  drawBands(sketch, picture, plan);
  return finished(sketch, plan.requests);
}

function drawBands(sketch: Sketch, { access, chains, nodes, otherNodes, plane }: Panorama, plan: RowPlan): void {
  const columns = columnsOf(nodes, sketch.canvas.width);
  const nodesTop = plan.requests + plan.cards + plan.wires;
  const planeTop = nodesTop + plan.nodes + plan.otherNodes + plan.gap;
  const wired = plan.wires > 0 ? wiredCard(chains) : undefined;

  drawCards(sketch, chains, plan.requests, plan.cards);
  if (plan.nodes > 1) drawNodeBoxes(sketch, columns, nodesTop, plan.nodes, wired?.wires ?? []);
  else if (plan.nodes === 1) drawFoldedNodes(sketch, columns, nodesTop);
  if (wired) drawWires(sketch, wired, columns, nodesTop - 1, nodesTop);
  const nodesBottom = plan.nodes > 1 ? nodesTop + plan.nodes - 1 : undefined;
  if (plan.otherNodes > 0) drawOtherNodes(sketch, otherNodes, nodesTop + plan.nodes);
  if (plan.plane >= planeRows) drawPlane(sketch, plane, { top: planeTop, rows: plan.plane }, columns, nodesBottom);
  else if (plan.plane === 1) drawFoldedPlane(sketch, plane, planeTop);
  if (plan.members > 0) drawMembers(sketch, plane.etcd, planeTop + plan.plane);
  drawCards(sketch, access, planeTop + plan.plane + plan.members, plan.access);
}
