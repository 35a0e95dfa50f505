/** The nodes on the stage, with their pods, their kubelet and their kube-proxy. */

import { isTrouble, type NodeBox, type Pod, type State, type Thing } from '../../../../pictures/facts/thing.ts';
import { wiresOf } from '../../../../pictures/scene/by-node/links.ts';
import { namesOfPart, signOfThing, withTroubleKept, worstOf } from '../../../../pictures/scene/by-node/signs.ts';
import { podSigns } from '../../../../pictures/scene/signs.ts';
import { cells } from '../../../../words/line.ts';
import type { Point } from '../../../canvas.ts';
import {
  type Area,
  columnsIn,
  drawBlock,
  drawEmptyPlace,
  middleOf,
  type RowSpace,
  writeCentred,
  writeLabel,
} from '../../../shapes.ts';
import { stateStyles, styleOfRevision } from '../../parts/look.ts';
import type { Sketch } from '../sketch.ts';
import { isLit, labelStyleOf, lookOf } from './look.ts';

export interface NodeRows {
  /** A caption takes the last of these. */
  readonly pods: number;
  /** Without a row, they stand in the lower border. */
  readonly parts: number;
}

/** The cell at which a wire enters a node. */
export interface Door extends Point {
  readonly isOnName: boolean;
}

const widestTile = 16;
const widestPart = cells('✗containerd ');
/** More pods than this are too narrow for their names, and are counted. */
const mostNamedPods = 3;

/** @returns by the key of each pod, the cell at which a wire to it enters the node */
export function drawNode(sketch: Sketch, node: NodeBox, area: Area, rows: NodeRows): [string, Door][] {
  const { scene, sheet } = sketch;
  const { isMissing, name, pods, word } = node;
  const parts = scene.isClosed ? [] : node.parts;
  const { x, y, width, height } = area;
  const look = lookOf(node, scene);
  const holdsLit = [node, ...parts, ...pods.listed].some((each) => isLit(each, scene));
  if (isMissing) drawEmptyPlace(sheet, area, isTrouble(node) ? 'bad' : 'border');
  else sheet.frame(x, y, width, height, isTrouble(look) ? stateStyles[look.health] : holdsLit ? 'accent' : 'border');
  const used = sheet.write(x + 1, y, ` ${name} `, holdsLit ? 'bold' : 'dim', width - 2);
  const inner = { x: x + 1, width: width - 2 };
  const foot = { ...inner, y: y + 1 + rows.pods, height: Math.max(1, rows.parts) };
  if (isMissing && word !== '') drawBlock(sheet, { health: 'broken', isLit: true }, foot, word);
  else if (isTrouble(node)) {
    const room = Math.min(cells(word) + 2, width - used - 2);
    writeLabel(sheet, { x: x + width - 1 - room, y, width: room }, labelStyleOf(look), word, signOfThing(node));
  }
  const hasSolidPart = parts.some((part) => isLit(part, scene));
  const doors = drawPods(sketch, node, { ...inner, y: y + 1, height: rows.pods }, hasSolidPart);
  // Below a solid pod of one row, a solid part of the same colour would look like its lower half.
  drawParts(sketch, parts, foot, rows.pods === 1 && pods.listed.some((pod) => isLit(pod, scene)));
  return doors.map(([key, door]) => [key, { ...door, isOnName: door.x <= x + used }]);
}

/** @param needsGap  solid parts stand right below the pods */
function drawPods(sketch: Sketch, node: NodeBox, whole: Area, needsGap: boolean): [string, Point][] {
  const { listed, total } = node.pods;
  const fits = total <= listed.length && listed.length <= whole.width / 2;
  const space = fits ? whole : { ...whole, width: whole.width - cells(`+${total}`) };
  const isStale = ({ key, lifecycle }: Pod) =>
    lifecycle === 'gone' && !node.isMissing && wiresOf(sketch.scene).some((wire) => wire.to === key && isTrouble(wire));
  const pods = withTroubleKept(
    listed.map((pod): Pod => (isStale(pod) ? { ...pod, health: 'broken' } : pod)),
    space.width / 2,
  );
  // A node without power says so for all its pods.
  const hasWords = !node.isMissing && pods.some((pod) => captionOf(pod).word !== '');
  const hasCaption = space.height > 1 && (total > mostNamedPods || hasWords);
  const height = space.height - Number(hasCaption);
  const [only] = pods;
  const inside = hasWords && !hasCaption && only && pods.length === 1 ? captionOf(only).word : '';
  const longest = Math.max(...pods.map((pod) => cells(textsOf(pod, '', true)[0] ?? '') + 2));
  const column = columnsIn(space, pods.length, inside === '' ? Math.max(widestTile, 4 * height, longest) : space.width);
  const doors = pods.map((pod, index): [string, Point] => {
    const area = { ...column(index), y: space.y, height };
    drawPod(sketch, pod, area, inside, needsGap && !hasCaption);
    // The wire comes in near the middle of the node, between its name and its state.
    const door = Math.max(area.x + 1, Math.min(area.x + area.width - 2, middleOf(space)));
    return [pod.key, { x: area.width < 3 ? area.x : door, y: space.y - 1 }];
  });
  if (!fits && total > pods.length)
    sketch.sheet.write(space.x + space.width, space.y, `+${total - pods.length}`, 'bold');
  const row = { ...whole, y: space.y + height };
  if (hasCaption && total > mostNamedPods) drawCount(sketch, node, row);
  else if (hasCaption) drawCaptions(sketch, pods, row, column);
  return doors;
}

/** A pod that is well has a caption only if it outlives its kubelet or the API server. */
function captionOf({ health, isUnreported, word }: Pod): State {
  return { health, word: health === 'good' && !isUnreported ? '' : word };
}

function drawCount({ sheet, words }: Sketch, { pods }: NodeBox, row: RowSpace): void {
  const worst = worstOf(pods.listed) ?? pods.listed.find((pod) => captionOf(pod).word !== '');
  const count = words.pods(pods.total);
  if (!worst) writeCentred(sheet, row, 'bold', count);
  else {
    const { health, word } = captionOf(worst);
    writeCentred(sheet, row, stateStyles[health], `${count} · ${word}`, word);
  }
}

/** One caption if all pods have the same, and else one for each pod. */
function drawCaptions(
  { sheet }: Sketch,
  pods: readonly Pod[],
  row: RowSpace,
  column: ReturnType<typeof columnsIn>,
): void {
  const captions = pods.map(captionOf);
  const told = captions.filter(({ word }) => word !== '');
  const isCommon = captions.every(({ word }) => word === captions[0]?.word);
  for (const [index, { health, word }] of captions.slice(0, isCommon ? 1 : undefined).entries()) {
    // A caption may reach below neighbours that have none.
    const own = column(index);
    const width = told.length === 1 ? Math.min(row.width, Math.max(own.width, cells(word))) : own.width;
    const x = Math.max(row.x, Math.min(own.x, row.x + row.width - width));
    writeCentred(sheet, isCommon ? row : { x, y: row.y, width }, stateStyles[health], word, '');
  }
}

/** @param needsGap  its last row is only half filled, so that it does not melt into what stands below */
export function drawPod({ scene, sheet }: Sketch, pod: Pod, area: Area, caption = '', needsGap = false): void {
  const { lifecycle, revision } = pod;
  const own = lookOf(pod, scene);
  const hue = lifecycle === 'ready' && own.health === 'good' ? revision?.hue : undefined;
  const look = { ...own, hue, isMissing: lifecycle === 'gone' };
  // A pod that was deleted is no trouble, unless a rule still leads to it.
  if (look.isMissing && !isTrouble(pod)) {
    drawEmptyPlace(sheet, area, 'border');
    const middle = { x: area.x + 1, y: area.y + Math.floor((area.height - 1) / 2), width: area.width - 2 };
    writeLabel(sheet, area.width > 2 ? middle : area, 'dim', ...textsOf(pod, caption, false));
    return;
  }
  const isSolid = look.isLit && !look.isMissing && look.health !== 'off';
  const hasRevisionRow = revision?.hue !== undefined && area.height > 2 && area.width > 3;
  drawBlock(sheet, look, area, ...textsOf(pod, caption, !hasRevisionRow));
  if (hasRevisionRow) {
    const row = { x: area.x + 1, y: area.y + Math.floor((area.height - 1) / 2) - 1, width: area.width - 2 };
    const style = isSolid && hue === undefined ? labelStyleOf(look) : styleOfRevision(revision, isSolid);
    writeCentred(sheet, row, style ?? 'dim', `${revision.sign} ${revision.name}`, revision.sign);
  }
  if (!needsGap || !isSolid || area.height < 2) return;
  const style = hue === undefined ? stateStyles[look.health] : styleOfRevision(revision);
  sheet.write(area.x, area.y + area.height - 1, '▀'.repeat(area.width), style);
}

/** @returns the longest first. The sign of a revision stays when the name goes. */
function textsOf({ group, health, lifecycle, name, revision }: Pod, caption: string, hasRevision: boolean): string[] {
  const sign = podSigns[lifecycle === 'gone' && health === 'broken' ? 'failing' : lifecycle];
  const version = hasRevision && revision?.hue !== undefined ? revision.sign : '';
  const names = group === '' ? [name] : [`${group}-…${name}`, name];
  const shortest = version !== '' && lifecycle === 'ready' ? [version] : [sign];
  const forms = [
    ...[caption, ''].flatMap((words) => names.map((each) => [sign, each, version, words])),
    version === '' ? [name] : [sign, version],
  ];
  return [...forms.map((form) => form.filter(Boolean).join(' ')), ...shortest];
}

/** @param isCrowded  a part that is well stays an outline */
function drawParts({ scene, sheet, words }: Sketch, all: readonly Thing[], area: Area, isCrowded: boolean): void {
  const { x, y, width, height } = area;
  const parts = withTroubleKept(all, Math.max(2, Math.floor((width + 1) / widestPart)));
  const step = Math.floor((width + 1) / parts.length);
  for (const [index, part] of parts.entries()) {
    const names = namesOfPart(part);
    const look = lookOf(part, scene);
    const signed = [' ', ''].flatMap((gap) => names.map((name) => `${signOfThing(part)}${gap}${name}`));
    const texts = [...(part.isMissing ? names.map(words.without) : []), ...signed, ...names, signOfThing(part)];
    const place = { x: x + index * step, y, width: step - 1, height };
    if (isCrowded && look.isLit && look.health === 'good' && height === 1) writeLabel(sheet, place, 'good', ...texts);
    else drawBlock(sheet, look, place, ...texts);
  }
}
