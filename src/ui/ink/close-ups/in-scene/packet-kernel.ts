/** The packet in a large room: the caller, kube-proxy and the EndpointSlice in a row, and below them the kernel's chains and rules, and the pods. */
import { STRIP_SIGNS } from '../../../../lessons/texts/strip-block.ts';
import type { Move } from '../../../pictures/close-ups/frame.ts';
import {
  type Branch,
  findingOf,
  hasReached,
  keptAt,
  type PacketCloseUp,
  type PacketWay,
  type Place,
  placeKey,
  shownBranches,
  type Writer,
} from '../../../pictures/close-ups/packet/data.ts';
import { glyphs } from '../../../words/health.ts';
import { Canvas, cellsAlong, type Point } from '../../canvas.ts';
import type { PaneSize } from '../../pane.ts';
import { type Area, writeCentred } from '../../shapes.ts';
import { healthStyle, type Style, type Theme } from '../../theme.ts';
import { drawBox, drawWire, labelOf, styleOf, writeState } from './boxes.ts';
import { packetBranches } from './packet.ts';

const smallest: PaneSize = { width: 92, height: 16 };
const tallest = 21;
/** The three boxes, and the wires below them. */
const headRows = 5;
const chainWidth = 28;
const podWidth = 28;
const ruleWidth = 27;
/** The column of the wire that leads down the chains. */
const trunk = 6;

export function packetInScene(closeUp: PacketCloseUp, room: PaneSize, theme: Theme): string[] {
  const { move, proxy, way } = closeUp;
  if (!way || !proxy || room.width < smallest.width || room.height < smallest.height)
    return packetBranches(closeUp, room, theme);
  const { acting, age, table } = way;
  const finding = findingOf(way);
  const canvas = new Canvas(room.width, Math.min(tallest, room.height));
  const apart = room.width >= 104 ? 6 : 2;
  const kernel = { x: 0, y: headRows, width: room.width - podWidth - apart, height: canvas.height - headRows - 1 };
  canvas.frame(kernel.x, kernel.y, kernel.width, kernel.height);
  const caption = ` kernel · ${age ? `${table}, ${age}` : table} `;
  canvas.write(2, kernel.y + kernel.height - 1, caption, acting === 'rules' ? 'selected' : 'dim', kernel.width - 4);
  drawActors(canvas, way, proxy, kernel.width, move);
  const body = { ...kernel, y: kernel.y + 1, height: kernel.height - 2 };
  drawRules(canvas, way, drawChains(canvas, way, body), body);
  const style = finding.health === 'good' ? 'dim' : healthStyle[finding.health];
  canvas.write(2, canvas.height - 1, finding.text, acting === 'api' ? 'selected' : style);
  return canvas.rows(theme);
}

function drawActors(canvas: Canvas, way: PacketWay, proxy: Writer, kernelWidth: number, move: Move | undefined): void {
  const { acting, addresses, caller, endpoints, request, writes } = way;
  const titleOf = (part: typeof acting): Style => (acting === part ? 'selected' : 'bold');
  const goes = (from: Place) => (move?.from.key === placeKey(from) ? move : undefined);
  drawBox(canvas, { x: 0, y: 0, width: 22, height: 3 }, caller, false, titleOf('caller'));
  if (request?.text) writeState(canvas, { x: 2, y: 1 }, request, 19);
  drawWay(canvas, way, request !== undefined, [
    { x: trunk, y: 2 },
    { x: trunk, y: headRows },
  ]);
  canvas.write(trunk + 2, 3, addresses.join(' → '), goes('caller') ? 'notice' : undefined, kernelWidth - 32);
  const api = { x: canvas.width - podWidth, y: 0, width: podWidth, height: 3 };
  const box = { x: Math.min(kernelWidth - ruleWidth, api.x - 36), y: 0, width: 16, height: 3 };
  drawBox(canvas, box, proxy.name, proxy.health === 'broken', titleOf('proxy'));
  writeState(canvas, { x: box.x + 2, y: 1 }, proxy, box.width - 3);
  if (endpoints !== '') {
    drawBox(canvas, api, 'EndpointSlice', false, titleOf('api'));
    canvas.write(api.x + 2, 1, endpoints, undefined, api.width - 3);
    const watch = { x: box.x + box.width, y: 1, width: api.x - box.x - box.width };
    drawWire(canvas, watch, ['proxy', 'api'], writes === '' || proxy.health === 'warning', move);
  }
  const x = box.x + 8;
  const rules = goes('proxy');
  canvas.write(x, 3, writes === '' ? '✗' : '┆', writes === '' ? 'bad' : 'info');
  if (rules) canvas.write(x - 1, 4, labelOf(rules, '▾'), styleOf(rules));
  else if (writes !== '') canvas.write(x, 4, `▾ ${writes}`, 'info');
}

/** A wire, which is thick if the latest request has come that way. */
function drawWay(canvas: Canvas, { request }: PacketWay, isTaken: boolean, points: readonly Point[]): void {
  canvas.line(points);
  if (isTaken && request) for (const cell of cellsAlong(points)) canvas.thicken(cell, healthStyle[request.health]);
}

/** @returns where the packet leaves the last chain */
function drawChains(canvas: Canvas, way: PacketWay, { y: top, height }: Area): Point {
  const chains = [...way.chains.entries()].slice(-Math.floor(height / 3));
  const step = Math.min(5, Math.floor(height / Math.max(1, chains.length)));
  let exit = { x: trunk, y: top - 1 };
  for (const [index, [at, { isFilter, kind, service }]] of chains.entries()) {
    const box = { x: 2, y: top + (index + 1) * step - 3, width: chainWidth - 2, height: 3 };
    const from = { x: trunk, y: index === 0 ? top - 1 : exit.y + 1 };
    const wire = [from, { x: trunk, y: box.y }];
    canvas.frame(box.x, box.y, box.width, box.height);
    if (isFilter) {
      for (const { x, y } of cellsAlong(wire)) canvas.put(x, y, '┆', 'border');
      canvas.write(trunk + 2, box.y, ' filter ', 'dim');
    } else drawWay(canvas, way, hasReached(way, at), wire);
    const style = way.acting === at ? 'notice' : 'bold';
    writeCentred(
      canvas,
      { x: box.x + 1, y: box.y + 1, width: box.width - 2 },
      style,
      ` ${`${kind} ${service}`.trim()} `,
      kind,
    );
    exit = { x: box.x + box.width - 1, y: box.y + 1 };
  }
  return exit;
}

function drawRules(canvas: Canvas, way: PacketWay, exit: Point, body: Area): void {
  const { end, moreRules } = way;
  const { rules, others } = shownBranches(way);
  const arms = [...rules.items, ...(end || rules.more > 0 ? [undefined] : [])];
  const rows = [...arms, ...others.items];
  const step = Math.min(4, Math.floor(body.height / rows.length));
  const span = (rows.length - 1) * step;
  const margin = step >= 3 ? 1 : 0;
  const top = Math.max(
    body.y + margin,
    Math.min(exit.y - Math.floor(span / 2), body.y + body.height - 1 - margin - span),
  );
  const [fork, x] = [chainWidth + 2, Math.max(chainWidth + 5, body.width - ruleWidth - 2)];
  const wayTo = (index: number): Point[] => {
    const y = top + index * step;
    return way.chains.length > 0
      ? [exit, { x: fork, y: exit.y }, { x: fork, y }, { x: x - 1, y }]
      : [exit, { x: exit.x, y }, { x: x - 1, y }];
  };
  for (const index of arms.keys()) canvas.line(wayTo(index));
  const lit = arms.findIndex((branch) => branch === undefined || branch.isLit);
  if (lit >= 0) drawWay(canvas, way, hasReached(way, 'chance'), wayTo(lit));
  for (const [index, branch] of rows.entries()) {
    const [y, room] = [top + index * step, body.width - x - 1];
    if (branch) drawBranch(canvas, way, branch, { x, y, width: room, height: step });
    else if (!end) canvas.write(x, y, ` ${rules.more} ${moreRules}`, 'dim', room);
    else {
      writeState(canvas, { x: x + 1, y }, end, room - 1);
      canvas.write(x + 1, y + Math.sign(step - 1), step > 1 ? end.about : '', 'dim', canvas.width - x);
    }
  }
  if (others.more > 0) canvas.write(canvas.width - 6, canvas.height - 1, `+${others.more}`, 'dim');
}

/** @param area  begins at the rule, in the row of its wire */
function drawBranch(canvas: Canvas, way: PacketWay, branch: Branch, { x, y, width, height }: Area): void {
  const { chance, isLit, isNodeOff, node, pod, remark, state, target, visits } = branch;
  const hasRule = state === 'current' || state === 'stale';
  const isActing = isLit && (way.acting === 'chance' || way.acting === 'target');
  const style = isActing ? 'notice' : state === 'stale' ? 'bad' : hasRule ? 'bold' : 'dim';
  const used = canvas.write(
    x,
    y,
    hasRule ? ` ${chance.padEnd(4)} DNAT ${target} ` : `${' '.repeat(11)}${target}`,
    style,
    width,
  );
  const box = { x: canvas.width - podWidth, y: y - 1, width: podWidth, height: 3 };
  if (hasRule) {
    const isTaken = isLit && hasReached(way, 'target');
    const stroke = isTaken ? '━' : state === 'stale' ? '╌' : '─';
    const colour = isTaken && way.request ? healthStyle[way.request.health] : state === 'stale' ? 'bad' : 'border';
    canvas.write(x + used, y, `${stroke.repeat(box.x - x - used - 1)}▸`, colour);
  }
  if (height >= 3)
    drawBox(canvas, box, isNodeOff ? `${node} ${glyphs.broken}` : node || pod.label, pod.isMissing || isNodeOff, 'dim');
  const name = `${pod.isMissing ? '◌' : glyphs[pod.health]} ${pod.label}`;
  let column = box.x + 2;
  column += Math.max(10, canvas.write(column, y, name, healthStyle[pod.health]) + 1);
  if (remark) column += canvas.write(column, y, remark.text, healthStyle[remark.health]) + 1;
  else if (keptAt(way, branch))
    column += canvas.write(column, y, `◂━ ${keptAt(way, branch)}`, 'info', canvas.width - 2 - column) + 1;
  const room = Math.max(0, canvas.width - 2 - column);
  for (const [at, visit] of visits.slice(Math.max(0, visits.length - room)).entries())
    canvas.put(column + at, y, STRIP_SIGNS[visit], visit === 'ok' ? 'good' : 'bad');
}
