/** The lead of a group: its visitors and its entrance, in the row of the first Service or as a tree to its left. */
import type { Link, Thing, Visitor } from '../../../pictures/facts/thing.ts';
import { forkOf } from '../../../pictures/scene/by-owner/fork.ts';
import { type Group, isAboutPicking, noAttention } from '../../../pictures/scene/cluster-scene.ts';
import { type Block, boxed, largest, lines, stacked } from '../parts/block.ts';
import { detailRows, hanging } from '../parts/details.ts';
import { edgeOf } from '../parts/look.ts';
import { firstThatFits, type Phrase, separated, span, widthOf } from '../parts/phrase.ts';
import type { Sheet } from '../parts/sheet.ts';
import { reportOf, stripOf, visitorName } from '../parts/visitor.ts';
import type { Pen } from './pen.ts';
import { entriesAtPills, exitOf, headed, type Station, stopOf } from './station.ts';
import { linksBetween } from './wires.ts';

/** Of each level of the tree: `╰▸ `. */
export const indent = 3;
/** The least cells for the strip and the answer of a visitor: in its row, and below its name. */
const fieldWidths = { inline: 33, low: 24, stack: 18, tree: 24, brief: 13 };
const longestInlineField = 56;

/** A single visitor that calls a Service may stand in its row. A wall needs its Service at its left end, where its door is. */
export function isInline({ entrance, hasGuests, tiers: [first], visitors }: Group, { form, scene }: Pen): boolean {
  if (form.lead !== 'inline' || !first || first.wall || hasGuests) return false;
  // A Service with its selector or its address has no room left in that row for the word of a trouble.
  if (isAboutPicking(scene.askedDetails)) return false;
  // Without a row of their own, the wires would run through what stands to the right of the pods.
  return visitors.length === 1 && entrance.length === 0 && (form.hasBus || first.chains.length === 0);
}

export function leadOf(group: Group, pen: Pen): Station[] {
  const { entrance, visitors } = group;
  if (entrance.length + visitors.length === 0) return [];
  if (!isInline(group, pen)) return [treeOf(group, pen)];
  const field = Math.max(fieldWidths.inline, Math.min(longestInlineField, pen.width - 56));
  return visitors.map((visitor) => stationOf(inRow(visitor, pen, field), [visitor]));
}

function stationOf(block: Block, things: readonly Thing[]): Station {
  const targets = things.flatMap(({ key, shape }) => (shape === 'visitor' ? [] : key));
  return { block, callers: things.map(({ key }) => key), targets, exit: exitOf, entries: entriesAtPills };
}

/** Without the marks that come and go. */
export function nameWidthOf(visitor: Visitor, pen: Pen): number {
  return widthOf(visitorName(visitor, { ...pen, scene: { ...pen.scene, notes: [], attention: noAttention } }));
}

/** `visitor ■■■■◆■ "Menu 2.0"`. Its width does not depend on its requests, so that nothing moves when one is sent. */
export function visitorRow(visitor: Visitor, pen: Pen, field: number): Phrase {
  const name = visitorName(visitor, pen);
  const start = separated([name, stripOf(visitor, Math.max(8, Math.floor((field - 13) / 2)))]);
  const left = nameWidthOf(visitor, pen) + field - widthOf(start);
  return separated([start, reportOf(visitor, left, pen.scene.language)]);
}

function inRow(visitor: Visitor, pen: Pen, field: number): Block {
  return { ...headed(visitor.key, visitorRow(visitor, pen, field)), width: nameWidthOf(visitor, pen) + 1 + field };
}

export function requestOf({ request }: Visitor, width: number): Phrase {
  const forms = [request, request.replace(/^http:\/\/|\/$/g, '')];
  return firstThatFits(
    forms.map((text) => [span(text, 'dim')]),
    width,
  );
}

/** Three rows for any request: the name, the strip or else the request, and the answer. */
function inStack(visitor: Visitor, pen: Pen, least: number): Block {
  const width = Math.max(least, nameWidthOf(visitor, pen));
  const middle = visitor.visits.length > 0 ? stripOf(visitor, width) : requestOf(visitor, width);
  const below = lines([middle, reportOf(visitor, width, pen.scene.language)]);
  if (!pen.form.isFramed) return { ...stacked([headed(visitor.key, visitorName(visitor, pen)), below]), width };
  const edge = edgeOf({ ...visitor, health: 'good' }, pen.scene);
  const card = boxed({ edge, title: visitorName(visitor, pen, true), inside: { ...below, width } });
  return {
    ...card,
    draw(sheet, area) {
      card.draw(sheet, area);
      // Its wire leaves from the first row inside.
      sheet.areas.set(visitor.key, { ...area, y: area.y + 1, height: 1 });
    },
  };
}

/** Above an entrance, two rows: the name with the request, and the strip with the answer beside the wire that leads down. */
function aboveTree(visitor: Visitor, pen: Pen, least: number): Block {
  const width = Math.max(least, nameWidthOf(visitor, pen));
  const name = visitorName(visitor, pen);
  const head = separated([name, requestOf(visitor, width - widthOf(name) - 1)]);
  const strip = stripOf(visitor, width >= fieldWidths.tree ? 6 : 4);
  const answer = reportOf(visitor, width - 2 - (strip.length > 0 ? widthOf(strip) + 1 : 0), pen.scene.language);
  return { ...stacked([headed(visitor.key, head), indented(lines([separated([strip, answer])]), 2)]), width };
}

/** Each thing of the entrance has a row of its own, from which its wire leaves to the right. */
function treeOf({ entrance, visitors }: Group, pen: Pen): Station {
  const fork = forkOf(entrance, pen.scene.links);
  const start = Math.min(1, visitors.length);
  const depth = start + Math.min(1, fork?.names.length ?? 0);
  const steps = fork
    ? [
        ...fork.names.map((name) => stepOf(name, start, pen)),
        ...fork.ways.flatMap(({ first, routes }) => [
          stepOf(first, depth, pen),
          ...routes.map((route) => stepOf(route, depth + 1, pen)),
        ]),
      ]
    : entrance.map((thing, index) => stepOf(thing, start + index, pen));
  const { isBrief, lead } = pen.form;
  const least = steps.length > 0 ? [fieldWidths.stack, fieldWidths.tree] : [fieldWidths.brief, fieldWidths.stack];
  const width = largest([least[isBrief ? 0 : 1] ?? 0, ...steps.map((step) => step.width)]);
  const draw = lead === 'low' ? inRow : steps.length > 0 ? aboveTree : inStack;
  const above = visitors.map((visitor) => draw(visitor, pen, lead === 'low' ? fieldWidths.low : width));
  const tree = stacked([...above, ...steps]);
  const things = [...visitors, ...entrance];
  const keys = things.map(({ key }) => key);
  const block: Block = {
    ...tree,
    draw(sheet, area) {
      tree.draw(sheet, area);
      for (const link of linksBetween(pen.scene.links, keys, keys)) wireTree(sheet, link, pen);
    },
  };
  return stationOf(block, things);
}

function stepOf(thing: Thing, depth: number, pen: Pen): Block {
  const details = indented(lines(detailRows(thing, pen).map(hanging)), 1);
  return indented(stacked([headed(thing.key, stopOf(thing, pen)), details]), depth * indent);
}

/** It leaves the cells on its left free for wires. */
function indented(block: Block, left: number): Block {
  return {
    width: left + block.width,
    height: block.height,
    draw: (sheet, area) => block.draw(sheet, { ...area, x: area.x + left, width: area.width - left }),
  };
}

/** Leads down from the first cell of a thing, to one that stands further right. */
export function wireTree(sheet: Sheet, link: Link, pen: Pen): void {
  const [from, to] = [sheet.areas.get(link.from), sheet.areas.get(link.to)];
  if (!from || !to || to.y <= from.y || to.x <= from.x) return;
  const points = [from, { x: from.x, y: to.y }, { x: to.x - 2, y: to.y }];
  pen.wires.push({ links: [link], head: '▸', points });
}
