/**
 * A scene in which routes choose the Services. Each rule stands on the wire to its Service, and the namespaces are frames one below the other.
 *
 *     laptop menu.cafe.example/wine  "red, white"
 *     ╰▸ ( Ingress menu )
 *        ┠─ menu.cafe.example/* ─────▸ ( Service menu ) ─▸ ● ●  Deployment menu
 *        ┗━ menu.cafe.example/wine* ━▸ ( Service wine ) ─▸ ●    Deployment wine
 */
import type { Link, Thing, Visitor } from '../../../pictures/facts/thing.ts';
import { type Group, noAttention } from '../../../pictures/scene/cluster-scene.ts';
import {
  type Block,
  drawFrame,
  largest,
  noBlock,
  stacked,
  total,
  widestOf,
  widthInEdge,
  writeInEdge,
} from '../parts/block.ts';
import { detailOf, detailRows } from '../parts/details.ts';
import { edgeOf, stateOf } from '../parts/look.ts';
import { asManyAsFit, dot, isEmpty, type Phrase, separated, space, span, twoSpaces, widthOf } from '../parts/phrase.ts';
import type { Area, Sheet } from '../parts/sheet.ts';
import { headingOf } from '../parts/things.ts';
import { reportOf, stripOf, visitorName } from '../parts/visitor.ts';
import { partWordsIn } from '../parts/words.ts';
import { indent, nameWidthOf, requestOf, wireTree } from './lead.ts';
import type { Pen } from './pen.ts';
import { type RouteRow, routeRowsOf } from './route-rows.ts';
import { stationGap } from './shelf.ts';
import { sidesBelow } from './sides.ts';
import { headed, stopOf } from './station.ts';
import { headHeightOf, tierStation } from './tier.ts';
import { tierRow } from './tier-row.ts';
import { linksBetween } from './wires.ts';

/** The routes and their rules get this width at least, so that a usual rule moves no Service when it comes or replaces a `?`. */
const leastLead = { inline: 40, below: 28 };
const visitorField = 60;
const stripLength = 12;
/** A frame leaves these cells to the visitor's wire, and the start of its edge to that of a Gateway. */
const [frameLeft, titleLeft] = [2, 4];

/** A row with its words and its place. Columns count from the left of the scene, and rows from the top of its group. */
interface Line extends RouteRow {
  readonly x: number;
  readonly y: number;
  readonly pill: Phrase;
  readonly details: Phrase;
  readonly label: Phrase;
  readonly labelX: number;
  readonly end: number;
  readonly block: Block;
}

interface Band {
  readonly group: Group;
  readonly lines: readonly Line[];
  /** What the pods use, if they have no boxes. */
  readonly sides: Block;
  readonly height: number;
}

export interface RoutedBlock extends Block {
  /** The lower edge of its last frame lies in the row below it, which shows it while no note stands there. */
  readonly isOpenBelow?: boolean;
}

/** A route with a single rule has it in its own row. Without boxes, the last frame stays open below if the room has no row for its edge. */
export function routedBlock(pen: Pen, height: number): RoutedBlock | undefined {
  const isSimple = pen.scene.groups.every((group) =>
    routeRowsOf(group, pen, true).every(({ branch, head }) => head || !branch),
  );
  return (pen.form.hasStatusRow ? [true] : [true, false])
    .flatMap((isClosed) => [isSimple, !isSimple].map((isInline) => blockOf(pen, isInline, isClosed)))
    .find((block) => block.width <= pen.width && block.height <= height);
}

function blockOf(pen: Pen, isInline: boolean, isClosed: boolean): RoutedBlock {
  const hasGateway = ({ entrance }: Group) => Number(entrance.some(({ kind }) => kind === 'Gateway'));
  const groups = pen.scene.groups.toSorted((a, b) => hasGateway(b) - hasGateway(a));
  const visitors = groups.flatMap((group) => group.visitors);
  const isFramed = groups.some(({ frame }) => frame);
  const [left, right] = isFramed ? [frameLeft + 2, 2] : [visitors.length > 0 ? indent : 0, 0];
  const bands = groups.map((group) => bandOf(group, pen, left, isInline));
  const lines = bands.flatMap((band) => band.lines);
  // A row above the first Service may run on, unless a wire leaves it.
  const first = lines.findIndex(({ tier }) => tier);
  const bounded = lines.filter(({ branch }, index) => index >= first || branch?.link);
  const column = largest([leastLead[isInline ? 'inline' : 'below'], ...bounded.map(({ end }) => end)]) + stationGap;
  const above = stacked(visitors.map((visitor) => visitorLine(visitor, pen)));
  const widthBy = (widthOfTier: (block: Block) => number) =>
    largest([
      above.width,
      ...lines.map(({ block, end }) => Math.max(end, column + widthOfTier(block)) + right),
      ...bands.map(({ sides }) => left + sides.width + right),
      ...groups.map(({ frame }) => (frame ? frameLeft + titleLeft + widthInEdge(titleOf(frame, pen)) : 0)),
    ]);
  return {
    width: widthBy(({ width }) => width),
    widest: widthBy(widestOf),
    isOpenBelow: isFramed && !isClosed,
    height: above.height + total(bands.map(({ height }) => height + Number(isFramed))) + Number(isFramed && isClosed),
    draw(sheet, area) {
      above.draw(sheet, area);
      let y = area.y + above.height;
      const frames = new Map<Thing, Area>();
      for (const band of bands) {
        const { frame } = band.group;
        if (frame)
          frames.set(frame, { x: area.x + frameLeft, y, width: area.width - frameLeft, height: band.height + 2 });
        y += Number(isFramed);
        drawBand(sheet, band, { ...area, y, width: area.width - right }, left, column);
        y += band.height;
      }
      // A thick line is the way of a request here, so a frame that a command has read lights only its name.
      const unread = { ...pen.scene, attention: noAttention };
      for (const [frame, place] of frames) drawFrame(sheet, place, edgeOf(frame, unread));
      for (const [frame, place] of frames) labelFrame(sheet, frame, place, pen);
      for (const band of bands) wireRules(sheet, band, area.x, column, pen);
      wireEntrance(sheet, groups, pen);
    },
  };
}

/** A form that spares no row for a status has none for a box either. */
function bandOf(group: Group, pen: Pen, left: number, isInline: boolean): Band {
  const hasBoxes = pen.form.hasStatusRow;
  const lines: Line[] = [];
  let bottom = 0;
  for (const row of routeRowsOf(group, pen, isInline)) {
    const { depth, head, tier } = row;
    const before = lines.at(-1);
    const [x, y] = [left + depth * indent, Math.max(before ? before.y + 1 : 0, tier ? bottom : 0)];
    const block = !tier
      ? noBlock
      : hasBoxes
        ? tierStation(tier, pen, { headHeight: headHeightOf(tier, pen), indent: 0 }).block
        : tierRow(tier, pen);
    const pill = head ? stopOf(head, pen) : [];
    const own =
      head && !row.branch ? { ...head, details: head.details.filter(({ kind }) => kind !== 'rule') } : undefined;
    const details = own ? separated(detailRows(own, pen), dot) : [];
    const label = labelOf(row, before, pen);
    const labelX = x + widthOf(pill) + indent;
    const end = isEmpty(label) ? x + widthOf(separated([pill, details])) : labelX + widthOf(label);
    lines.push({ ...row, x, y, pill, details, label, labelX, end, block });
    bottom = Math.max(bottom, y + block.height);
  }
  const sides = stacked(hasBoxes ? [] : group.tiers.map((tier) => sidesBelow(tier, pen, pen.width - left - 2)));
  return { group, lines, sides, height: Math.max(bottom, (lines.at(-1)?.y ?? -1) + 1) + sides.height };
}

/** A rule names its Service only if its wire does not tell it. It leaves a fault to its route, if that says it. */
function labelOf({ branch, leftOut = 0, tier }: RouteRow, before: RouteRow | undefined, pen: Pen): Phrase {
  if (!branch?.rule) return [];
  const { route, rule } = branch;
  if (rule.isUnknown) return detailOf(rule, pen);
  const { groups, language } = pen.scene;
  const isAlone = groups.flatMap(({ tiers }) => tiers).length === 1;
  const isPlain = branch.tier !== undefined && (tier !== undefined || isAlone || before?.branch?.tier === branch.tier);
  const { health = 'good', word = '' } = rule;
  const isSaid = word === route.word && route.details.filter(({ kind }) => kind === 'rule').length === 1;
  return separated([
    [span(rule.name, rule.health === 'good' ? 'bold' : undefined)],
    [span(isPlain ? '' : `→ ${rule.value}`)],
    isSaid ? [] : stateOf({ health, word }),
    [span(leftOut > 0 ? partWordsIn[language].more(leftOut) : '', 'dim')],
  ]);
}

/** Its width does not depend on its requests, so that nothing moves when one is sent. */
function visitorLine(visitor: Visitor, pen: Pen): Block {
  const width = Math.min(pen.width, nameWidthOf(visitor, pen) + visitorField);
  const name = visitorName(visitor, pen);
  const request = requestOf(visitor, Math.floor((width - widthOf(name)) / 2));
  const start = separated([name, stripOf(visitor, stripLength), request]);
  const report = reportOf(visitor, width - widthOf(start) - 2, pen.scene.language);
  return { ...headed(visitor.key, separated([start, report], twoSpaces)), width };
}

function drawBand(sheet: Sheet, { height, lines, sides }: Band, area: Area, left: number, column: number): void {
  for (const { block, details, head, label, labelX, pill, x, y: down } of lines) {
    const y = area.y + down;
    sheet.phrase(area.x + x, y, separated([pill, details]));
    if (head) sheet.areas.set(head.key, { x: area.x + x, y, width: widthOf(pill), height: 1 });
    if (!isEmpty(label)) sheet.phrase(area.x + labelX - 1, y, [space, ...label, space]);
    const width = Math.min(area.width - column, widestOf(block));
    block.draw(sheet, { x: area.x + column, y, width, height: block.height });
  }
  sides.draw(sheet, { ...area, x: area.x + left, y: area.y + height - sides.height });
}

function titleOf(frame: Thing, pen: Pen): Phrase {
  return headingOf(frame, pen, { isBrief: true, hasKind: true });
}

function labelFrame(sheet: Sheet, frame: Thing, area: Area, pen: Pen): void {
  const words = asManyAsFit([titleOf(frame, pen), ...detailRows(frame, pen)], area.width - titleLeft - 4, dot);
  writeInEdge(sheet, { ...area, x: area.x + titleLeft }, words);
  sheet.areas.set(frame.key, area);
}

/** A rule that no request would take has a wire only up to its words. */
function wireRules(sheet: Sheet, { lines }: Band, left: number, column: number, pen: Pen): void {
  for (const { branch, head, label, labelX, y: down } of lines) {
    const route = branch && sheet.areas.get(branch.route.key);
    if (!route) continue;
    const y = route.y + down - (lines.find((line) => line.head === branch.route)?.y ?? down);
    const start = head ? [{ x: route.x + route.width + 1, y }] : [route, { x: route.x, y }];
    const service = branch.link && sheet.areas.get(branch.link.to);
    if (!branch.link || !service) {
      if (!isEmpty(label)) sheet.line([...start, { x: left + labelX - 1, y }], 'dim', true);
      continue;
    }
    const descent = left + column - 3;
    const points = [...start, { x: descent, y }, { x: descent, y: service.y }, { x: service.x - 2, y: service.y }];
    const isChoice = lines.filter((line) => line.branch?.route === branch.route).length > 1;
    pen.wires.push({
      links: [branch.link],
      head: '▸',
      points,
      isTaken: isChoice ? branch.rule?.health === 'good' : undefined,
    });
  }
}

/** The wire to a route that its Gateway refuses ends at the border of the route's namespace. */
function wireEntrance(sheet: Sheet, groups: readonly Group[], pen: Pen): void {
  const keys = groups.flatMap(({ entrance, visitors }) => [...visitors, ...entrance].map(({ key }) => key));
  const frameOf = (key: string) => groups.find(({ entrance }) => entrance.some((each) => each.key === key))?.frame;
  const isRefused = ({ from, health, to }: Link) =>
    health === 'broken' && frameOf(from) !== undefined && frameOf(from) !== frameOf(to);
  for (const link of linksBetween(pen.scene.links, keys, keys)) {
    const [from, border] = [sheet.areas.get(link.from), sheet.areas.get(frameOf(link.to)?.key ?? '')];
    if (isRefused(link) && from && border && border.y > from.y)
      pen.wires.push({ links: [link], head: '▾', points: [from, { x: from.x, y: border.y }] });
    else wireTree(sheet, link, pen);
  }
}
