/** The nodes in usual print: a frame with the name and state above, the pods inside, and the node's programs below. */

import { type Detail, isTrouble, type NodeBox, type Thing } from '../../../../pictures/facts/thing.ts';
import { emphasisOf } from '../../../../pictures/scene/emphasis.ts';
import { type Level, plainLevel } from '../../../../pictures/scene/levels.ts';
import { withoutPrefix } from '../../../../pictures/scene/signs.ts';
import { shortened } from '../../../../words/shortened.ts';
import type { Area } from '../../../shapes.ts';
import { type Block, drawFrame, largest, widthInEdge, writeInEdge } from '../../parts/block.ts';
import { controlsOn } from '../../parts/controls.ts';
import { detailOf } from '../../parts/details.ts';
import { edgeOf, markOf, nameOf, stateOf, stateStyles } from '../../parts/look.ts';
import {
  firstThatFits,
  isEmpty,
  type Phrase,
  restyled,
  separated,
  span,
  twoSpaces,
  widthOf,
} from '../../parts/phrase.ts';
import { namesOfPart, signOfThing, withTroubleKept } from '../signs.ts';
import type { NodeBrush, Sketch } from '../sketch.ts';
import { asCards, asNames, asSigns, type PodForm, withDetails } from './pods.ts';

export interface NodeRows {
  readonly pods: number;
  /** For a node's own details, such as its reserved memory. */
  readonly details: number;
  /** Without a row, the parts stand in the lower edge. */
  readonly parts: number;
}

/** The pods of all nodes in one form. */
export interface Filling {
  readonly kind: 'asked' | 'askedCards' | 'names' | 'rows' | 'spareCards';
  /** For each node; undefined if its pods do not take this form. */
  readonly blocks: readonly (Block | undefined)[];
  readonly height: number;
}

/** A node's frame and its padding. */
const margins = 4;
const remarksOnly: Level = { ...plainLevel, details: ['remark'], mostOfKind: 1 };

/** @returns the richest first */
export function fillingsOf(
  brush: NodeBrush,
  nodes: readonly NodeBox[],
  levels: readonly Level[],
  width: number,
): Filling[] {
  const kinds = new Set(
    nodes.flatMap(({ pods }) => pods.listed.flatMap(({ details }) => details.map(({ kind }) => kind))),
  );
  const filling = (kind: Filling['kind'], form: PodForm): Filling => {
    const blocks = nodes.map(({ pods }) => form(pods, brush, width - margins));
    return { kind, blocks, height: largest(blocks.map((block) => block?.height ?? 0)) };
  };
  // An address alone would leave a card empty.
  const detailed = levels.filter(({ details, isSpare }) =>
    details.some((kind) => kind !== 'remark' && (kind !== 'address' || !isSpare) && kinds.has(kind)),
  );
  const fillings = detailed.flatMap((level) =>
    level.isSpare
      ? filling('spareCards', asCards(level))
      : [filling('askedCards', asCards(level)), filling('asked', withDetails(level))],
  );
  return [...fillings, filling('rows', withDetails(remarksOnly)), filling('names', asNames)];
}

/** Details are drawn in all nodes or in none. Without them, each node takes the richest form that it has room for. */
function podsIn(fillings: readonly Filling[], index: number, height: number): Block | undefined {
  const fits = ({ blocks, height: ofAll, kind }: Filling) => {
    const block = blocks[index];
    return block !== undefined && (kind === 'rows' || kind === 'names' ? block.height : ofAll) <= height;
  };
  return fillings.find(fits)?.blocks[index];
}

/** The details of a node that are the subject. */
export function askedDetailsOf({ details }: NodeBox, { scene }: NodeBrush): Detail[] {
  return details.filter(({ kind }) => scene.askedDetails.includes(kind));
}

/** A taint that is too wide for its node takes two rows, or else loses the word before it. */
export function detailRowsOf(node: NodeBox, brush: NodeBrush, nodeWidth: number, mostRows = Infinity): Phrase[] {
  const rowOf = (detail: Detail) => detailOf(detail, brush, nodeWidth - margins);
  const forms = askedDetailsOf(node, brush).map((detail) => {
    const row = rowOf(detail);
    if (!isEmpty(row) || (detail.kind !== 'taint' && detail.kind !== 'nodeLabel')) return [row];
    const value = shortened(withoutPrefix(detail.value), nodeWidth - margins);
    const rows = [rowOf({ ...detail, value: '' }), rowOf({ ...detail, name: '', value, word: '' })];
    return detail.name === '' ? rows.slice(1) : rows;
  });
  return forms.flat().length <= mostRows ? forms.flat() : forms.flatMap((rows) => rows.slice(-1));
}

export function drawNodes(
  sketch: Sketch,
  nodes: readonly NodeBox[],
  fillings: readonly Filling[],
  areaOf: (index: number) => Area,
  rows: NodeRows,
): void {
  const { scene, sheet } = sketch;
  for (const [index, node] of nodes.entries()) {
    const area = areaOf(index);
    const inner = { x: area.x + 2, y: area.y + 1, width: area.width - margins, height: rows.pods };
    drawFrame(sheet, area, edgeOf(node, scene));
    const { corner, isStateSaid, title } = headOf(node, sketch, area.width);
    writeInEdge(sheet, area, title, corner);
    (podsIn(fillings, index, rows.pods) ?? asSigns(node.pods, sketch, inner.width, rows.pods)).draw(sheet, inner);
    const details = detailRowsOf(node, sketch, area.width, rows.details + 1);
    for (const [down, row] of details.slice(0, rows.details).entries())
      sheet.phrase(inner.x, inner.y + rows.pods + down, row);
    const state = isStateSaid ? [] : firstThatFits([stateOf(node)], inner.width);
    const foot = { ...area, y: inner.y + rows.pods + rows.details };
    drawFoot(sketch, node, foot, rows.parts > 0, isEmpty(state) ? (details[rows.details] ?? []) : state);
  }
}

/** The name and the switch come first. A state that has no room beside them goes to the node's foot. */
function headOf(node: NodeBox, brush: NodeBrush, width: number) {
  const named = nameOf(node, brush.scene, { isFramed: true, text: shortened(node.name, width - margins - 2) });
  // A broken node has its own cross.
  const mark = node.health === 'broken' ? [] : markOf(node, brush.scene);
  const title = separated([named, mark]);
  const [state, controls] = [isTrouble(node) || node.isMissing ? stateOf(node) : [], controlsOn(node, brush)];
  const sign = isEmpty(mark) ? state.slice(0, 1) : [];
  const whole = separated([state, controls]);
  const corner = [whole, controls, sign].find((each) => !isEmpty(each) && widthInEdge(title, each) <= width) ?? [];
  return { title, corner, isStateSaid: corner === whole || isEmpty(state) };
}

/** Whether a node of this width has room for the word of its state. */
export function saysState(node: NodeBox, brush: NodeBrush, width: number): boolean {
  return headOf(node, brush, width).isStateSaid || widthOf(stateOf(node)) <= width - margins;
}

/** @param urgent  takes the place of the parts that have nothing to tell */
function drawFoot(sketch: Sketch, node: NodeBox, area: Area, hasRow: boolean, urgent: Phrase): void {
  const { scene, sheet } = sketch;
  const room = area.width - margins;
  const tells = (part: Thing) => isTrouble(part) || part.isMissing || emphasisOf(part.key, scene) !== undefined;
  const parts = node.parts.filter((part) =>
    scene.isClosed ? tells(part) && !part.isMissing : tells(part) || isEmpty(urgent),
  );
  const forms = [parts.length, 2, 1].flatMap((count) => {
    const kept = withTroubleKept(parts, count);
    const wide = hasRow ? [kept.map((part) => separated([partOf(part, sketch, 0), controlsOn(part, sketch)]))] : [];
    const plain = [0, 1].map((form) => kept.map((part) => partOf(part, sketch, form)));
    // In the edge, the line to the API server needs the middle.
    return [...wide, ...plain.slice(hasRow || kept.length < 2 || room > 26 ? 0 : 1)];
  });
  const [first = [], ...rest] = [
    ...forms.map((form) => [urgent, ...form].filter((each) => !isEmpty(each))),
    [urgent],
  ].find((form) => widthOf(separated(form, twoSpaces)) <= room) ?? [[]];
  if (hasRow) sheet.phrase(area.x + 2, area.y, separated([first, ...rest], twoSpaces));
  else writeInEdge(sheet, area, first, separated(rest, twoSpaces));
}

/** A part has a sign only while something is wrong with it. @param form  0 for its whole name, 1 for its short one */
function partOf(part: Thing, { scene }: NodeBrush, form: number): Phrase {
  const name = nameOf(part, scene, { text: namesOfPart(part)[form] ?? part.name });
  const isWell = !isTrouble(part) && !part.isMissing;
  const style = isWell ? 'dim' : stateStyles[part.health];
  const mark = markOf(part, scene);
  const sign = isEmpty(mark) && !isWell ? [span(signOfThing(part), style)] : mark;
  return separated([sign, emphasisOf(part.key, scene) ? name : restyled(name, style)]);
}
