/** The nodes in usual print: a frame with the name and state above, the pods inside, and the node's programs below. */

import { type Detail, isTrouble, type NodeBox, type Thing } from '../../../../pictures/facts/thing.ts';
import { namesOfPart, partsInSight, signOfThing, withTroubleKept } from '../../../../pictures/scene/by-node/signs.ts';
import { emphasisOf } from '../../../../pictures/scene/emphasis.ts';
import { withoutPrefix } from '../../../../pictures/scene/signs.ts';
import { shortened } from '../../../../words/shortened.ts';
import type { Area } from '../../../shapes.ts';
import { drawFrame, widthInEdge, writeInEdge } from '../../parts/block.ts';
import { detailOf } from '../../parts/details.ts';
import { edgeOf, nameOf, stateOf, stateStyles } from '../../parts/look.ts';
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
import type { NodeBrush, Said, Sketch } from '../sketch.ts';
import type { Bands } from './forms.ts';
import { podRowsOf, rowsNeededBy } from './pods.ts';

/** A node's frame and its padding. */
const margins = 4;

/** The details of a node that are the subject. */
export function askedDetailsOf({ details }: NodeBox, { scene }: NodeBrush): Detail[] {
  return details.filter(({ kind }) => scene.askedDetails.includes(kind));
}

/** A taint that is too wide for its node takes two rows, or else loses the word before it. */
function detailRowsOf(node: NodeBox, brush: NodeBrush, width: number, mostRows = Infinity) {
  const rowOf = (detail: Detail) => detailOf(detail, brush, width);
  const forms = askedDetailsOf(node, brush).map((detail) => {
    const row = rowOf(detail);
    if (!isEmpty(row) || (detail.kind !== 'taint' && detail.kind !== 'nodeLabel')) return [{ detail, row }];
    const value = shortened(withoutPrefix(detail.value), width);
    const rows = [
      rowOf({ ...detail, name: `${detail.name}:`, value: '', word: '' }),
      rowOf({ ...detail, name: '', value, word: '' }),
    ];
    return rows.slice(Number(detail.name === '')).map((each) => ({ detail, row: each }));
  });
  return (forms.flat().length <= mostRows ? forms.flat() : forms.flatMap((rows) => rows.slice(-1))).slice(0, mostRows);
}

/** Whether the last detail has two rows, which the frame must not part. */
function endsInTwoRows(rows: readonly { readonly detail: Detail }[]): boolean {
  return rows.length > 1 && rows.at(-1)?.detail === rows.at(-2)?.detail;
}

/** @returns the rows inside the frame. The lower edge has room for a detail of one row */
export function rowsNeededIn(node: NodeBox, brush: NodeBrush, width: number): number {
  const rows = detailRowsOf(node, brush, width - margins);
  const details = endsInTwoRows(rows) ? rows.length : Math.max(0, rows.length - 1);
  return Math.max(1, rowsNeededBy(node.pods, brush, width - margins)) + details;
}

/** The node's own details stand at the bottom, so that they keep their place while pods come and go. */
export function drawNode(sketch: Sketch, node: NodeBox, area: Area, { inside, parts }: Bands): Said {
  const { scene, sheet } = sketch;
  const [x, y, width] = [area.x + 2, area.y + 1, area.width - margins];
  const details = detailRowsOf(node, sketch, width, inside);
  // Where the pods would be left with too few rows, the last detail goes into the foot.
  const inFoot = inside - details.length < (endsInTwoRows(details) ? 1 : 2) ? details.at(-1) : undefined;
  const own = details.filter((each) => each !== inFoot);
  const pods = podRowsOf(node.pods, sketch, width, inside - own.length);
  drawFrame(sheet, area, edgeOf(node, scene));
  const { corner, isStateSaid, title } = headOf(node, sketch, area.width);
  writeInEdge(sheet, area, title, corner);
  for (const [down, row] of pods.rows.entries()) sheet.phrase(x, y + down, row);
  for (const [key, down] of pods.rowOf) sheet.areas.set(key, { x, y: y + down, width, height: 1 });
  for (const [down, { row }] of own.entries()) sheet.phrase(x, y + inside - own.length + down, row);
  const state = isStateSaid ? [] : firstThatFits([stateOf(node)], width);
  drawFoot(sketch, node, { ...area, y: y + inside }, parts > 0, isEmpty(state) ? (inFoot?.row ?? []) : state);
  const said = (isEmpty(state) ? details : own).map(({ detail }) => detail);
  return [...pods.said, ...said, ...(isStateSaid || !isEmpty(state) ? [node] : [])];
}

/** A state that has no room beside the name goes to the node's foot. */
function headOf(node: NodeBox, brush: NodeBrush, width: number) {
  const title = nameOf(node, brush.scene, { isFramed: true, text: shortened(node.name, width - margins - 2) });
  const state = isTrouble(node) || node.isMissing ? stateOf(node) : [];
  const corner = [state, state.slice(0, 1)].find((each) => widthInEdge(title, each) <= width) ?? [];
  return { title, corner, isStateSaid: corner === state };
}

/** @param urgent  takes the place of the parts that have nothing to tell */
function drawFoot(sketch: Sketch, node: NodeBox, area: Area, hasRow: boolean, urgent: Phrase): void {
  const { scene, sheet } = sketch;
  const room = area.width - margins;
  const isNoted = (part: Thing) => scene.notes.some(({ at }) => at === part.key);
  const tells = (part: Thing) => isTrouble(part) || part.isMissing || isNoted(part);
  const parts = node.parts.filter((part) =>
    scene.isClosed
      ? (isNoted(part) && !part.isMissing) || partsInSight(node, scene).includes(part)
      : tells(part) || isEmpty(urgent),
  );
  const forms = [parts.length, 2, 1].flatMap((count) => {
    const kept = withTroubleKept(parts, count);
    // In the edge, the line to the API server needs the middle.
    const names = hasRow || kept.length < 2 || room > 26 ? [0, 1] : [1];
    return names.map((form) => kept.map((part) => partOf(part, sketch, form)));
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
  const sign = isWell ? [] : [span(signOfThing(part), style)];
  return separated([sign, emphasisOf(part.key, scene) ? name : restyled(name, style)]);
}
