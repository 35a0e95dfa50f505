/** A packet's way from left to right: the caller, the Service's rules, and one branch to each pod. The latest request's way is thick. */
import type { Branch, PacketCloseUp } from '../../../tutor/close-ups/packet/data.ts';
import { type Canvas, cellsAlong, type Point } from '../../canvas.ts';
import { type Area, drawBlock, writeCentred, writeLabel } from '../../panorama/blocks.ts';
import { healthStyle } from '../../theme.ts';
import { drawPod } from './pod.ts';

export function drawPacket(canvas: Canvas, { branches, request, steps }: PacketCloseUp, area: Area): void {
  const at = (share: number) => area.x + Math.round(share * area.width);
  const count = Math.max(1, branches.items.length);
  const step = Math.max(1, Math.min(6, Math.floor((area.height + 1 - Math.sign(branches.more)) / count)));
  const height = step === 3 ? 2 : Math.max(1, step - 1);
  const rowOf = (index: number) => area.y + index * step + Math.floor((height - 1) / 2);
  const y = Math.max(area.y + 1, Math.floor((rowOf(0) + rowOf(count - 1)) / 2));
  const fork = { x: at(0.42), y };
  const [podsX, end] = [at(0.82), area.x + area.width];
  const wayTo = (index: number): Point[] => [
    { x: at(0.14), y },
    fork,
    { x: fork.x, y: rowOf(index) },
    { x: podsX - 1, y: rowOf(index) },
  ];
  canvas.line([{ x: at(0.14), y }, count > branches.items.length ? { x: at(0.2), y } : fork]);
  for (const [index, { state }] of branches.items.entries())
    if (state !== 'missing')
      canvas.line(wayTo(index).slice(1), state === 'stale' ? 'bad' : 'border', state === 'stale');
  const taken = branches.items.findIndex(({ isLit }) => isLit);
  if (request && taken >= 0)
    for (const cell of cellsAlong(wayTo(taken))) canvas.thicken(cell, healthStyle[request.health]);
  for (const [index, branch] of branches.items.entries()) {
    describe(canvas, branch, { x: fork.x + 2, y: rowOf(index), width: podsX - fork.x - 3, height: step });
    drawPod(
      canvas,
      branch.pod,
      { x: podsX, y: area.y + index * step, width: end - podsX, height },
      branch.state !== 'missing',
    );
  }
  if (branches.more > 0) canvas.write(podsX, area.y + count * step - 1, `+${branches.more}`, 'bold');

  const box = (from: number, to: number): Area => ({ x: at(from), y: y - 1, width: at(to) - at(from), height: 3 });
  const last = steps.findLast(({ shape }) => shape === 'end' || shape === 'service');
  const caller = steps.find(({ shape }) => shape === 'caller');
  if (caller) drawBlock(canvas, { health: 'unrevealed', isLit: true }, box(0, 0.14), caller.name);
  if (last)
    drawBlock(canvas, { health: last.shape === 'end' ? 'broken' : 'working', isLit: true }, box(0.19, 0.39), last.name);
  const chain = steps.find(({ shape }) => shape === 'chain');
  if (chain) writeCentred(canvas, { ...box(0.15, 0.42), y: y + 2 }, 'dim', chain.name);
}

/** Writes the branch's share and target on its wire, and its fault below. */
function describe(canvas: Canvas, { remark, share, state, target }: Branch, wire: Area): void {
  const hasRowForRemark = wire.height > 1;
  const style = state === 'stale' ? 'failure' : 'caution';
  if (state !== 'missing') canvas.put(wire.x + wire.width, wire.y, '▸', state === 'stale' ? 'bad' : 'good');
  if (state === 'missing' || (state === 'stale' && !hasRowForRemark)) writeLabel(canvas, wire, style, remark);
  else {
    writeLabel(canvas, wire, 'bold', `${share}  ${target}`, target);
    writeLabel(canvas, { ...wire, y: wire.y + 1 }, style, remark);
  }
}
