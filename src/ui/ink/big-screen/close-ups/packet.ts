/** A packet's way in large print: the caller, the chains below it, and one branch to each pod. The latest request's way is thick. */
import { STRIP_SIGNS } from '../../../../lessons/texts/strip-block.ts';
import {
  type Branch,
  fewer,
  findingOf,
  hasReached,
  keptAt,
  type PacketCloseUp,
  type PacketWay,
} from '../../../pictures/close-ups/packet/data.ts';
import { glyphs } from '../../../words/health.ts';
import { cells } from '../../../words/line.ts';
import { type Canvas, cellsAlong, type Point } from '../../canvas.ts';
import { type Area, drawBlock, writeLabel } from '../../shapes.ts';
import { healthStyle, type Style, solidStyle } from '../../theme.ts';
import { drawPod } from './pod.ts';

const mostRows = 5;

export function drawPacket(canvas: Canvas, { proxy, way }: PacketCloseUp, area: Area): void {
  if (!way || !proxy || area.height < 3) return;
  const { acting, addresses, age, caller, request, table } = way;
  const result = request?.text ? `  ${glyphs[request.health]} ${request.text}` : '';
  const call = `${[caller, ...addresses].join(' ━▸ ')}${result}`;
  const status = ` ${proxy.name} ${glyphs[proxy.health]} ${proxy.text} `;
  const bottom = area.y + area.height - 1;
  const writeRight = (y: number, left: string, style: Style, ...texts: string[]) => {
    const text = texts.find((each) => cells(left) + 2 + cells(each) <= area.width) ?? '';
    canvas.write(area.x + area.width - cells(text), y, text, style);
  };
  canvas.write(area.x, area.y, call, acting === 'caller' ? 'notice' : 'bold', area.width);
  writeRight(area.y, call, acting === 'rules' ? 'notice' : 'dim', age ? `${table}, ${age}` : table, table);
  canvas.write(area.x, bottom, status, acting === 'proxy' ? 'notice' : (solidStyle[proxy.health] ?? 'dim'), area.width);
  writeRight(bottom, status, acting === 'api' ? 'notice' : 'bold', findingOf(way).text);
  const body = { ...area, y: area.y + 1, height: area.height - 2 };
  const width = Math.round(area.width * 0.3);
  const exit = drawChains(canvas, way, { ...body, width });
  drawBranches(canvas, way, exit, { ...body, x: area.x + width + 2, width: area.width - width - 2 });
}

/** @returns where the packet leaves the last chain */
function drawChains(canvas: Canvas, way: PacketWay, area: Area): Point {
  const chains = [...way.chains.entries()].slice(-area.height);
  const step = Math.min(4, Math.floor(area.height / Math.max(1, chains.length)));
  const height = step > 2 ? 3 : 1;
  let exit = { x: area.x + 2, y: area.y };
  for (const [index, [at, { isFilter, kind, service }]] of chains.entries()) {
    const y = area.y + (index + 1) * step - height;
    const isReached = hasReached(way, at);
    if (step > height) canvas.write(area.x + 2, y - 1, isFilter ? '┆' : '▾', isReached ? 'info' : 'border');
    const isSolid = way.acting === undefined ? service !== '' : way.acting === at;
    drawBlock(
      canvas,
      { health: isSolid ? 'working' : 'unrevealed', isLit: true },
      { ...area, y, height },
      isFilter ? `filter ${kind}` : `${kind} ${service}`.trim(),
      kind,
    );
    exit = { x: area.x + area.width, y: y + Math.floor(height / 2) };
  }
  return exit;
}

function drawBranches(canvas: Canvas, way: PacketWay, from: Point, area: Area): void {
  const { end, request } = way;
  const room = Math.min(mostRows, Math.max(1, area.height - 1));
  const rules = fewer(way.branches, room);
  const others = fewer(way.unreached, room - (end ? 1 : rules.items.length));
  const rows = [...(end ? [undefined] : rules.items), ...others.items];
  const more = rules.more + others.more;
  const step = Math.max(1, Math.min(6, Math.floor((area.height - Math.sign(more)) / rows.length)));
  const height = Math.max(1, step - 1);
  const width = Math.round(area.width * 0.26);
  const placeOf = (index: number): Area => ({
    x: area.x + area.width - width,
    y: area.y + (index + 1) * step - height,
    width,
    height,
  });
  const rowOf = (index: number) => placeOf(index).y + Math.floor((height - 1) / 2);
  const wayTo = (index: number): Point[] => [
    from,
    { x: area.x, y: from.y },
    { x: area.x, y: rowOf(index) },
    { x: placeOf(index).x - 1, y: rowOf(index) },
  ];
  for (let index = 0; index < rows.length - others.items.length; index++) {
    const isStale = rows[index]?.state === 'stale';
    canvas.line(wayTo(index).slice(0, 3));
    canvas.line(wayTo(index).slice(2), isStale ? 'bad' : 'border', isStale);
  }
  const taken = end ? 0 : rules.items.findIndex(({ isLit }) => isLit);
  if (request && taken >= 0 && hasReached(way, 'chance'))
    for (const cell of cellsAlong(wayTo(taken).slice(0, hasReached(way, 'target') ? 4 : 3)))
      canvas.thicken(cell, healthStyle[request.health]);
  for (const [index, branch] of rows.entries()) {
    if (branch) {
      describe(canvas, way, branch, { x: area.x + 2, y: rowOf(index), width: area.width - width - 3, height: step });
      drawPod(canvas, branch.pod, placeOf(index), branch.chance !== '');
    } else if (end) drawBlock(canvas, { health: end.health, isLit: true }, placeOf(index), end.text);
  }
  if (more > 0) canvas.write(placeOf(0).x, area.y + rows.length * step, `+${more}`, 'bold');
}

/** Writes the branch's odds and target on its wire, and its remark or its requests next to that. */
function describe(canvas: Canvas, way: PacketWay, branch: Branch, wire: Area): void {
  const [{ acting }, kept] = [way, keptAt(way, branch)];
  const { chance, isLit, remark, state, target, visits } = branch;
  const style = (remark && solidStyle[remark.health]) ?? 'dim';
  if (chance !== '') canvas.put(wire.x + wire.width, wire.y, '▸', state === 'stale' ? 'bad' : 'border');
  if (remark && (chance === '' || wire.height < 2)) {
    writeLabel(canvas, wire, style, `${target}  ${remark.text}`, remark.text);
    return;
  }
  const isActing = isLit && (acting === 'chance' || acting === 'target');
  writeLabel(canvas, wire, isActing ? 'notice' : 'bold', `${chance}  DNAT ${target}`, `${chance} ${target}`, target);
  if (wire.height < 2) return;
  const beside = { ...wire, y: wire.y + (wire.height > 2 ? 1 : -1) };
  const marks = visits.map((visit) => STRIP_SIGNS[visit]).join('');
  if (remark) writeLabel(canvas, beside, style, `${remark.text} ${marks}`.trim(), remark.text);
  else if (kept) writeLabel(canvas, beside, 'notice', `${kept} ━━▸`, kept);
  else writeLabel(canvas, beside, visits.includes('failed') ? 'bad' : 'good', marks);
}
