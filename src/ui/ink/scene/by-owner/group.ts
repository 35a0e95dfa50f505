/** A group: its visitors, its entrance and its tiers on one or more shelves, inside its frame. */

import type { Thing } from '../../../pictures/facts/thing.ts';
import type { Gate, Group, Tier } from '../../../pictures/scene/cluster-scene.ts';
import { type Block, boxed, keyed, largest, lines, stacked, total } from '../parts/block.ts';
import { detailRows } from '../parts/details.ts';
import { edgeOf } from '../parts/look.ts';
import { asManyAsFit, dot, separated, span, wideGap, widthOf } from '../parts/phrase.ts';
import { headingOf } from '../parts/things.ts';
import { partWordsIn } from '../parts/words.ts';
import { gated, signOfGate, widthBefore } from './gate.ts';
import { isInline, leadOf } from './lead.ts';
import type { Pen } from './pen.ts';
import { shelfOf, stationGap } from './shelf.ts';
import { sidesBelow } from './sides.ts';
import { entriesAtPills, type Station } from './station.ts';
import { headHeightOf, tierStation } from './tier.ts';
import { waysToWall } from './ways-to-wall.ts';

const mostInEdge = 3;

/** The tiers that find no room on a shelf continue further down. @returns undefined as soon as it is clear that the group does not fit */
export function groupBlock(group: Group, pen: Pen, height: number): Block | undefined {
  const { gate, hasGuests } = group;
  // Guests have the place before the frame.
  if (!gate || hasGuests || !pen.form.hasFrames) return waysToWall(group, pen, height) ?? onShelves(group, pen, height);
  const frame = onShelves({ ...group, gate: undefined }, { ...pen, width: pen.width - widthBefore(gate, pen) }, height);
  const block = frame && gated(gate, frame, pen);
  // Rather than lose the frame, the last form that has one names the gate in its lower edge.
  const isLast = pen.form.isBrief && pen.form.pods === 'rows';
  return isLast && (!block || block.width > pen.width || block.height > height) ? onShelves(group, pen, height) : block;
}

function onShelves(group: Group, pen: Pen, height: number): Block | undefined {
  const { frame, furtherCount = 0, gate, tiers } = group;
  if (group.hasGuests && pen.form.hasFrames) return withGuests(group, pen, height);
  const width = pen.width - (frame && pen.form.hasFrames ? 4 : 0);
  const shelves: Block[] = [];
  let rest = tiers;
  do {
    const lead = shelves.length === 0 ? leadOf(group, pen) : [];
    const shelfFor = (count: number) => shelfWith(lead, rest.slice(0, count), pen, isInline(group, pen));
    let count = Math.min(1, rest.length);
    while (count < rest.length && shelfFor(count + 1).width <= width) count++;
    const sides = pen.form.sides === 'below' ? rest.slice(0, count).map((tier) => sidesBelow(tier, pen, width)) : [];
    const shelf = stacked([shelfFor(count), ...sides]);
    shelves.push(shelf);
    if (shelf.width > width || total(shelves.map((each) => each.height)) > height) return undefined;
    rest = rest.slice(count);
  } while (rest.length > 0);
  const more = furtherCount > 0 ? [[span(partWordsIn[pen.scene.language].more(furtherCount), 'dim')]] : [];
  const inside = stacked([...shelves, lines(more)]);
  return frame ? framed(frame, gate, inside, pen) : inside;
}

/** The visitors stand before the frame. Their wire enters it at its first thing. */
function withGuests(group: Group, pen: Pen, height: number): Block | undefined {
  const { entrance, tiers } = group;
  const [guests] = leadOf({ ...group, entrance: [] }, pen);
  const inner = { ...pen, width: pen.width - (guests ? guests.block.width + stationGap : 0) };
  const block = onShelves({ ...group, visitors: [], hasGuests: false }, inner, height);
  if (!block || !guests) return block;
  const targets = (entrance.length > 0 ? entrance.slice(0, 1) : (tiers[0]?.services ?? [])).map(({ key }) => key);
  const frame: Station = { block, callers: [], targets, exit: guests.exit, entries: entriesAtPills };
  return shelfOf([{ ...guests, block: stacked([lines([[]]), guests.block]) }, frame], pen, 0);
}

function shelfWith(lead: readonly Station[], tiers: readonly Tier[], pen: Pen, isInRow: boolean): Block {
  const inlineCount = isInRow ? lead.length : 0;
  const indent = total([...lead.slice(0, inlineCount).map(({ block }) => block.width), 0], stationGap);
  const headHeight = largest([Math.min(1, inlineCount), ...tiers.map((tier) => headHeightOf(tier, pen))]);
  const stations = tiers.map((tier, index) => tierStation(tier, pen, { headHeight, indent: index === 0 ? indent : 0 }));
  return shelfOf([...lead, ...stations], pen, inlineCount);
}

/** A namespace or a release. Without room for a frame, it is a heading. */
function framed(frame: Thing, gate: Gate | undefined, content: Block, pen: Pen): Block {
  const title = headingOf(frame, pen, {}, pen.form.hasFrames);
  // They stand in an edge or a heading and cost no row, so those of the subject stay at every level.
  const kinds = [...new Set([...pen.scene.askedDetails, ...pen.level.details])];
  const mostOfKind = Math.max(pen.level.mostOfKind, mostInEdge);
  const own = detailRows(frame, { ...pen, level: { ...pen.level, details: kinds, mostOfKind } });
  const [name = [], first = [], ...rules] = gate ? signOfGate(gate, pen) : [];
  const details = gate ? [separated([name, first], dot), ...rules] : own;
  // The title of an empty frame counts its pods, so it claims nothing.
  const inside = content.height > 0 ? content : lines([[]]);
  if (!pen.form.hasFrames) {
    const room = Math.max(inside.width, pen.width / Math.min(2, pen.scene.groups.length));
    // A later detail without the first would be taken for all that there is.
    const hasRoom = widthOf(separated([title, details[0] ?? []], wideGap)) <= room;
    const heading = hasRoom ? [title, ...details] : [title];
    return keyed(frame.key, stacked([lines([asManyAsFit(heading, room)]), inside]));
  }
  // The earlier revisions of a release leave its neighbour the room beside it.
  const isShared = frame.shape === 'release' && pen.scene.groups.length > 1;
  const label = asManyAsFit(details, isShared ? Math.max(inside.width, pen.width / 2 - 6) : pen.width - 4);
  return keyed(frame.key, boxed({ edge: edgeOf(frame, pen.scene), title, label, inside }));
}
