/** Draws the upper half of the map: clients, API servers and the other control plane components. */
import { type ClusterView, isPlain, type PartView } from '../../tutor/view.ts';
import type { Point } from '../picture/canvas.ts';
import { addItem, partSign, podSign, type Sketch, shorten } from './sketch.ts';

/** Layout by available space: `framed` has a row per machine, `tight` all machines in one row, `bare` no frames. */
export type Form = 'bare' | 'framed' | 'tight';

/** Lower end of the line from the API servers, to which the nodes are connected. */
export interface Trunk extends Point {
  readonly foot: Point;
  readonly form: Form;
  /** Space for pods that are not scheduled yet. */
  readonly waiting: Stretch;
}

/** A part of a row; `end` is exclusive. */
export interface Stretch extends Point {
  readonly end: number;
}

interface Block {
  readonly title: string;
  readonly members: readonly PartView[];
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** Minimum width of a pod's name. */
const minNameWidth = 8;
/** Minimum width of a host name such as `cp-1`. */
const minHostWidth = 4;
/** Below this width, the laptop is not shown. */
const narrow = 44;
/** Path of a message to the API servers from an API server itself. */
const emptyPath: readonly Point[] = [];

/** @returns the number of rows above the lower end of the trunk */
export function heightOf(form: Form, machines: number): number {
  return form === 'framed' ? 2 * Math.max(1, machines) + 5 : form === 'tight' ? 7 : 2;
}

export function drawControlPlane(sketch: Sketch, view: ClusterView, form: Form): Trunk {
  const { canvas, text } = sketch;
  const { width } = canvas;
  const named = (name: string) => view.nodes.flatMap(({ parts }) => parts.filter((part) => part.name === name));
  const servers = named('kube-apiserver');
  const isFramed = form !== 'bare';
  const isNarrow = width < narrow;
  const middle = Math.floor(width / 2);
  const wide = isFramed ? Math.min(30, Math.floor(width * 0.3)) : Math.floor(isNarrow ? (width - 3) / 2 : width * 0.3);
  const right = width - wide;
  // Without a frame, the title of the API servers stands above the three lines that lead to them.
  const centre = Math.max(0, middle - (isFramed ? Math.floor(wide / 2) : isNarrow ? 8 : 7));
  const storeX = isNarrow ? centre + wide : right;
  const second = !isFramed ? 1 : form === 'tight' ? 3 : Math.max(1, servers.length) + 2;
  const foot = { x: middle, y: isFramed ? second - 1 : 1 };
  const trunk = { x: middle, y: heightOf(form, servers.length) };
  const term = isFramed ? (view.term ?? 0) : 0;
  const row = isFramed ? 1 : 0;
  const apart = isFramed ? 4 : isNarrow ? 1 : 2;

  // The scheduler and the controllers each have a line of their own to the API servers; the trunk leads to the nodes.
  const aside = (title: string, name: string, x: number, room: number, door: number) => {
    const block = { title, members: named(name), x, y: second, width: Math.min(wide, room) };
    const { start, end } = drawBlock(sketch, block, form);
    const corner = { x: door, y: second + row };
    link(sketch, [{ x: x === 0 ? end : start, y: corner.y }, corner, { x: door, y: foot.y }], block.members);
    canvas.line([corner, { x: door, y: second - 1 }]);
    return end;
  };
  const controllersX = Math.max(right, middle + apart + 3);
  aside(text.map.controllers, 'kube-controller-manager', controllersX, width - controllersX, middle + apart);
  const schedulerEnd = aside('scheduler', 'kube-scheduler', 0, middle - apart - 2, middle - apart);
  canvas.line([{ x: middle, y: second - 1 }, trunk]);

  const room = Math.min(wide, storeX - centre - (isNarrow ? 2 : 3));
  const api = drawBlock(sketch, { title: 'API server', members: servers, x: centre, y: 0, width: room }, form);
  for (const server of servers) sketch.ways.set(server.id, emptyPath);
  const store = { title: text.map.etcd(term), members: named('etcd'), x: storeX, y: 0, width: width - storeX };
  link(
    sketch,
    [
      { x: drawBlock(sketch, store, form).start, y: row },
      { x: api.end, y: row },
    ],
    store.members,
  );
  if (!isNarrow) drawClient(sketch, named('haproxy')[0], { x: api.start, y: row }, isFramed);
  const start = isFramed ? { x: 1, y: trunk.y - 1 } : { x: schedulerEnd, y: second };
  return { ...trunk, foot, form, waiting: { ...start, end: middle - apart - 1 } };
}

/** Draws a line and records it as the message path of these parts. */
function link({ canvas, ways }: Sketch, points: readonly Point[], parts: readonly PartView[]): void {
  canvas.line(points);
  for (const { id } of parts) ways.set(id, points);
}

/** Draws the learner's laptop and the load balancer, if there is one. */
function drawClient(sketch: Sketch, balancer: PartView | undefined, port: Point, isFramed: boolean): void {
  const { canvas, text, ways } = sketch;
  const width = isFramed ? Math.min(14, Math.floor(canvas.width * 0.16)) : text.map.you.length + 2;
  const start = { x: width - (isFramed ? 1 : 0), y: port.y };
  if (balancer) {
    const size = isFramed ? 8 : 3;
    const x = Math.max(width + 1, Math.floor((width + port.x - size) / 2));
    canvas.line([start, { x, y: port.y }]);
    canvas.line([{ x: x + size - 1, y: port.y }, port]);
    drawBalancer(sketch, balancer, { x, y: port.y }, size, isFramed);
  } else {
    canvas.line([start, port]);
  }
  ways.set('laptop', [start, port]);
  if (isFramed) {
    canvas.frame(0, 0, width, 3);
    canvas.write(1, 0, ' laptop ', 'bold', width - 2);
  }
  canvas.write(isFramed ? 2 : 1, port.y, text.map.you, 'accent');
}

function drawBalancer(sketch: Sketch, part: PartView, { x, y }: Point, width: number, isFramed: boolean): void {
  const { canvas } = sketch;
  const { glyph, style } = partSign(part);
  if (isFramed) {
    canvas.frame(x, y - 1, width, 3);
    canvas.write(x + 1, y - 1, ` ${part.host} `, 'bold', width - 2);
    if (part.health === 'good') canvas.write(x + 4, y, 'up', 'dim');
  }
  const at = isFramed ? x + 2 : x + 1;
  canvas.put(at, y, glyph, style);
  addItem(sketch, part.id, at - 1, y, isFramed ? width - 2 : 3);
}

/** @returns the columns where lines can start on both sides */
function drawBlock(sketch: Sketch, block: Block, form: Form): { readonly start: number; readonly end: number } {
  const { canvas } = sketch;
  const { x, y, width, members, title } = block;
  if (form === 'bare') {
    // Leave room for the members, and for the state of a single one; cut the title instead.
    const [only, ...others] = members;
    const taken = only && others.length === 0 && !isPlain(only.health) ? only.state.length + 3 : 2 * members.length;
    const used = canvas.write(x, y, title, 'bold', Math.max(minHostWidth, width - taken));
    return { start: x - 1, end: drawInRow(sketch, members, x + used, y, width - used) + 1 };
  }
  canvas.frame(x, y, width, (form === 'framed' ? Math.max(1, members.length) : 1) + 2);
  canvas.write(x + 1, y, ` ${title} `, 'bold', width - 2);
  if (form === 'tight') drawInRow(sketch, members, x + 1, y + 1, width - 2);
  else for (const [index, part] of members.entries()) drawMember(sketch, part, x + 1, y + 1 + index, width - 2);
  return { start: x, end: x + width - 1 };
}

function drawMember(sketch: Sketch, part: PartView, x: number, y: number, width: number): void {
  const { canvas } = sketch;
  const { glyph, style } = partSign(part);
  canvas.put(x + 1, y, glyph, style);
  const isUsual = isPlain(part.health) && part.isLeader !== true;
  const nameRoom = isUsual ? width - 4 : Math.max(minHostWidth, width - 5 - part.state.length);
  const used = canvas.write(x + 3, y, shorten(part.host, nameRoom), undefined, width - 4);
  canvas.write(x + 4 + used, y, part.state, isUsual ? 'dim' : style, width - 5 - used);
  addItem(sketch, part.id, x, y, width);
}

/** Draws `◆ cp-1 ● ●`: the leader and unhealthy members by name, if there is room. @returns the next free column */
function drawInRow(sketch: Sketch, members: readonly PartView[], x: number, y: number, width: number): number {
  const { canvas } = sketch;
  const isAlone = members.length === 1;
  let at = x;
  for (const [index, part] of members.entries()) {
    const { glyph, style } = partSign(part);
    const isWell = isPlain(part.health);
    const room = x + width - at - 3 - 2 * (members.length - index - 1);
    const both = `${part.host} ${part.state}`;
    const name = isAlone || (!isWell && both.length > room) ? part.state : isWell ? part.host : both;
    const isSpecial = part.isLeader === true || !isWell || isAlone;
    canvas.put(at + 1, y, glyph, style);
    const isNamed = name !== '' && isSpecial && (isWell ? room >= name.length : room > 2);
    const used = isNamed ? canvas.write(at + 3, y, name, style, room) + 1 : 0;
    addItem(sketch, part.id, at, y, 2 + used);
    at += 2 + used;
  }
  return at;
}

/** Draws `◌ web-…6lp76 +2 wait for a node`, or `◌ 3 waiting` if that is too long. */
export function drawWaiting(sketch: Sketch, { pods }: ClusterView, { x, y, end }: Stretch): void {
  const { canvas, text } = sketch;
  const waiting = pods.filter((pod) => pod.node === '' && pod.health !== 'off');
  const [first] = waiting;
  if (!first || end - x < 4) return;
  const { glyph, style } = podSign(first);
  const words = `${waiting.length > 1 ? ` +${waiting.length - 1}` : ''} ${text.map.waits(waiting.length)}`;
  const room = end - x - 4;
  const isNamed = room >= minNameWidth + words.length;
  canvas.put(x, y, ' ');
  canvas.put(x + 1, y, glyph, style);
  canvas.put(x + 2, y, ' ');
  const short = `${waiting.length} ${text.map.waiting}`;
  let used = isNamed ? canvas.write(x + 3, y, shorten(first.name, room - words.length)) : 0;
  used += canvas.write(x + 3 + used, y, isNamed ? words : short.length <= room ? short : `${waiting.length}`, 'warn');
  if (x + 3 + used < end) canvas.put(x + 3 + used, y, ' ');
  addItem(sketch, `pod/${first.namespace}/${first.name}`, x, y, 3 + used);
}
