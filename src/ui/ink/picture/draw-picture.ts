/** The layout of the scene in characters. */
import type { TrafficView } from '../../tutor/cluster/traffic-view.ts';
import { neutralise, wrap } from '../../tutor/line.ts';
import type { Picture } from '../../tutor/pictures/picture.ts';
import { wordsIn } from '../../tutor/pictures/words.ts';
import { drawChart } from '../charts/draw-chart.ts';
import type { Theme } from '../theme.ts';
import { createCanvas } from './canvas.ts';
import { drawCards, wiredCard } from './card-band.ts';
import { drawRequests } from './draw-requests.ts';
import { drawMessages, drawTrip } from './flights.ts';
import { columnsOf, drawFoldedNodes, drawNodeBoxes, drawOtherNodes, drawWires } from './node-band.ts';
import { planRows } from './plan-rows.ts';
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

export interface DrawnPicture {
  readonly lines: readonly string[];
  readonly items: readonly MapItem[];
}

let last: { readonly inputs: readonly unknown[]; readonly drawn: DrawnPicture } | undefined;

/** Most frames change only the clock or the prompt, and get the last result. */
export function drawPicture(picture: Picture, options: DrawOptions): DrawnPicture {
  const { height, marked, theme, traffic, width } = options;
  const inputs = [picture, height, marked, theme, traffic, width];
  if (!last?.inputs.every((input, index) => input === inputs[index]))
    last = { inputs, drawn: withCaption(picture, options) };
  return last.drawn;
}

/** While a change is played slowly, the sentence of its hop stands below the picture. */
function withCaption(picture: Picture, options: DrawOptions): DrawnPicture {
  const { height, theme, traffic, width } = options;
  const { beat } = traffic ?? {};
  if (!beat) return draw(picture, options);
  const sentence = wrap(`${beat.index + 1}/${beat.count}  ${neutralise(beat.sentence)}`, width);
  const caption = [...sentence, ''].slice(0, Math.min(2, height)).map((line) => theme.paint('heading', line));
  const { items, lines } = draw(picture, { ...options, height: height - caption.length });
  return { items, lines: [...lines, ...caption] };
}

function draw(picture: Picture, { height, marked, theme, traffic, width }: DrawOptions): DrawnPicture {
  const { access, chains, chart, language, nodes, otherNodes, plane, requests, trips } = picture;
  const words = wordsIn[language];
  const strip = requests && height > 0 ? [drawRequests(requests, width, theme, words)] : [];
  if (chart)
    return {
      lines: [...strip, ...(height > strip.length ? drawChart(chart, width, height - strip.length, theme) : [])],
      items: [],
    };

  const plan = planRows(picture, width, height);
  const canvas = createCanvas(
    width,
    Object.values(plan).reduce((sum, rows) => sum + rows, 0),
  );
  const sketch: Sketch = { canvas, words, items: [], places: new Map(), ways: new Map(), wires: new Map() };
  const columns = columnsOf(nodes, width);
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

  if (traffic) {
    drawMessages(sketch, traffic);
    drawTrip(sketch, trips.at(-1));
  }
  mark(canvas, sketch.items, marked, theme);
  return { lines: [...strip, ...canvas.rows(theme).slice(strip.length)], items: sketch.items };
}
