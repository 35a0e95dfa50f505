/** Draws the ways to the API server, and what travels: a message or a request is a thick line with a head that moves from its sender to its receiver. */

import type { TrafficView } from '../../../cluster/time/traffic-view.ts';
import { podCalledBy } from '../../../pictures/scene/by-node/links.ts';
import { recentHops } from '../../../pictures/scene/by-node/messages.ts';
import { cellsAlong, type Point } from '../../canvas.ts';
import type { Style } from '../../theme.ts';
import { styleOfRevision } from '../parts/look.ts';
import type { Sketch } from './sketch.ts';

/** @returns the corners of a way that joins two cells along the row `y` */
export function wayAlong(y: number, from: Point, to: Point): Point[] {
  return [from, { x: from.x, y }, { x: to.x, y }, to];
}

/** Draws the way of some senders to the API server, if there is one, and keeps it for their messages. */
export function connect({ scene, sheet, ways }: Sketch, senders: readonly string[], way: readonly Point[]): void {
  if (!scene.plane.apiServer.isMissing) sheet.line(way);
  for (const sender of senders) ways.set(sender, way);
}

export function drawFlights(sketch: Sketch, traffic: TrafficView | undefined): void {
  drawCall(sketch);
  if (traffic) drawMessages(sketch, traffic);
  // In slow motion, only the message of the hop moves.
  if (!traffic?.replayed) drawTrip(sketch);
}

/** The way of `exec` or `logs`, from kubectl through the API server to the pod's node, and along its frame past the kubelet to the pod. */
function drawCall(sketch: Sketch): void {
  const { attention, nodes } = sketch.scene;
  const node = nodes.find(({ key }) => key === attention.calledNode);
  if (!node) return;
  const [there = [], back = []] = ['laptop', node.name].map((id) => cellsAlong(sketch.ways.get(id) ?? []));
  const way = [...there, ...back.toReversed()];
  highlight(sketch, way, 'accent');
  const [door, pod] = [back[0], sketch.sheet.areas.get(attention.calledPod ?? '')];
  if (door && pod && sketch.scene.isClosed) {
    highlight(sketch, cellsAlong([door, { x: pod.x - 2, y: door.y }, { x: pod.x - 2, y: pod.y }]), 'accent');
    sketch.sheet.put(pod.x - 1, pod.y, '▸', 'accent');
  } else drawHead(sketch, way, 'accent');
}

function drawMessages(sketch: Sketch, traffic: TrafficView): void {
  const { flying, progress } = traffic;
  for (const { from, to } of recentHops(traffic)) highlight(sketch, pathBetween(sketch, from, to), 'accent');
  for (const hop of flying) {
    const way = pathBetween(sketch, hop.from, hop.to);
    const done = way.slice(0, Math.max(2, Math.ceil(progress * way.length)));
    highlight(sketch, done, 'accent');
    drawHead(sketch, done, 'heading');
  }
}

/** The newest request, along the wire that it took. */
function drawTrip(sketch: Sketch): void {
  const { nodes, trips, visitors } = sketch.scene;
  const trip = trips.at(-1);
  const end = trip?.way.at(-1) ?? '';
  // The wires begin at a Service, which a request straight to a pod does not pass.
  const isDirect = visitors.some((visitor) => visitor.key === trip?.way[0] && podCalledBy(sketch.scene, visitor));
  const way = isDirect ? [] : cellsAlong(sketch.wires.get(end) ?? []);
  const pod = nodes.flatMap(({ pods }) => pods.listed).find(({ key }) => key === end);
  const style = trip?.isAnswered ? (styleOfRevision(pod?.revision) ?? 'good') : 'bad';
  highlight(sketch, way, style);
  drawHead(sketch, way, style);
}

/** @returns the cells between two parts: towards the API server to where their ways meet, and away from it again */
function pathBetween({ ways }: Sketch, from: string, to: string): readonly Point[] {
  const wayOf = (id: string) => ways.get(id) ?? ways.get(id.split('/')[0] ?? '');
  const [there, back] = [wayOf(from), wayOf(to)];
  if (!there || !back || there === back) return [];
  const [up, down] = [cellsAlong(there), cellsAlong(back)];
  let meeting: Point | undefined;
  while (up.length > 0 && up.at(-1)?.x === down.at(-1)?.x && up.at(-1)?.y === down.at(-1)?.y) {
    meeting = up.pop();
    down.pop();
  }
  return [...up, ...(meeting ? [meeting] : []), ...down.reverse()];
}

function highlight({ sheet }: Sketch, way: readonly Point[], style: Style): void {
  for (const cell of way) sheet.thicken(cell, style);
}

const heads: Readonly<Record<string, string>> = { '1,0': '▸', '-1,0': '◂', '0,1': '▾', '0,-1': '▴' };

function drawHead({ sheet }: Sketch, way: readonly Point[], style: Style): void {
  const [before, cell] = way.filter((each) => sheet.hasLine(each)).slice(-2);
  if (before && cell)
    sheet.put(cell.x, cell.y, heads[`${Math.sign(cell.x - before.x)},${Math.sign(cell.y - before.y)}`] ?? '▸', style);
}
