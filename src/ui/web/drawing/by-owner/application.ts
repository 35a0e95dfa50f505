/** The things of one group. The upper row has the visitors, the entrance and the Services, and the lower row the tiers. */
import { type Fork, forkOf } from '../../../pictures/scene/by-owner/fork.ts';
import type { Group } from '../../../pictures/scene/cluster-scene.ts';
import { cardPiece } from '../shapes/card.ts';
import { flow, loose, nothing, type Piece, type Placed, placed, row, stack, within } from '../shapes/piece.ts';
import { tallyPiece, visitorPiece } from '../shapes/visitor.ts';
import type { OwnerContext } from './form.ts';
import { layersPiece } from './layers.ts';
import { choicesIn, rulePieces, withoutChoices } from './rules.ts';
import { type TierPiece, tierPiece } from './tier.ts';

/** A wide visitor has its name and its address in one line. It gives up width to keep the entrance beside it. */
const lowVisitorWidths = { least: 150, most: 230 };
/** The room for the wires below an entrance, and between its rows if it is too wide for one. */
const foldDrop = 16;

/** @param isAlone  the scene has no other group */
export function applicationPiece(context: OwnerContext, group: Group, width: number, isAlone: boolean): Piece {
  const { isTight } = context;
  const gap = isTight ? 20 : 36;
  const isDown = context.form.tiers === 'down';
  const choices = choicesIn(group, context);
  const stops = group.entrance.map((thing) => withoutChoices(thing, choices));
  const fork = forkOf(stops, context.scene.links);
  const entrance = fork ? forkPieces(context, fork, gap) : stops.map((thing) => cardPiece(context, thing));
  const free = width - entrance.reduce((sum, piece) => sum + piece.width + gap, 0);
  const lowWidth = free < lowVisitorWidths.least ? lowVisitorWidths.most : Math.min(free, lowVisitorWidths.most);
  const visitors = stack(
    group.visitors.map((visitor) => visitorPiece(context, visitor, isDown && !fork ? lowWidth : undefined)),
    6,
  );
  // Above a column of Services, the cards end on one line, so that the wires to them pass below the visitor.
  const inOneRow = row([visitors, ...entrance], gap, isDown ? 1 : 0.5);
  // Smaller cards are tried before an entrance is folded.
  const isFolded = isTight && inOneRow.width > width;
  const folded = () =>
    fork ? foldedFork(context, fork, visitors, width) : flow([visitors, ...entrance], width, [gap, foldDrop]);
  const start = isFolded ? folded() : inOneRow;
  if (context.form.tiers === 'layers') return layersPiece(context, start, group.tiers, width);
  const services = group.tiers.map((tier) => {
    const cards = tier.services.map((service) => cardPiece(context, service, isDown ? { most: 150 } : {}));
    const rules = rulePieces(context, tier, choices);
    return rules.length > 0 ? stack([row(rules, gap / 2), row(cards, gap / 2)], foldDrop) : row(cards, gap / 2);
  });
  if (isDown) return stack([start, downwards(context, group, services, width)], entrance.length > 0 ? foldDrop : 8, 0);
  const tiers = tiersOf(context, group, width, gap, isAlone && group.entrance.length === 0);
  const [first] = group.visitors;
  const tally = first && !isTight ? loose(`tally ${first.key}`, tallyPiece(context, first)) : nothing;
  const parts = { start, services, tiers, tally, gap, drop: isTight ? 18 : 38 };
  // A route that chooses between Services stands above them.
  const routed = context.scene.links.filter(({ from }) => from === group.entrance.at(-1)?.key);
  const beside = routed.length > 1 || fork || isFolded ? undefined : inTwoRows(parts, width);
  if (beside && beside.width <= width) return beside;
  const lower = inTwoRows({ ...parts, start: nothing, tally: nothing }, width);
  if (isFolded) return stack([start, lower], foldDrop);
  // The cards end on one line, so that no wire to the row below passes behind the visitor.
  return stack(
    [row([visitors, ...entrance], gap, 1), lower],
    parts.drop * 0.8,
    fork ? 1 : routed.length > 1 || tiers.length === 1 ? 0.5 : 0,
  );
}

/** The ways stand one above the other. An Ingress is the lowest, so that its wire to the Service passes behind no Gateway. */
function forkPieces(context: OwnerContext, { names, ways }: Fork, gap: number): Piece[] {
  const cards = (things: Group['entrance']) => things.map((thing) => cardPiece(context, thing));
  const rows = ways
    .toSorted((a, b) => b.routes.length - a.routes.length)
    .map(({ first, routes }) => row([cardPiece(context, first), stack(cards(routes), gap / 2, 0)], gap));
  return [...cards(names), stack(rows, gap / 2, 0)];
}

/** In a narrow room the ways lead downwards: an Ingress stands below the visitors, and each Gateway beside them, above its routes. */
function foldedFork(context: OwnerContext, { names, ways }: Fork, visitors: Piece, width: number): Piece {
  const gap = 28;
  const cards = (things: Group['entrance']) => things.map((thing) => cardPiece(context, thing));
  const gateways = ways.filter(({ first }) => first.kind === 'Gateway');
  const others = ways.filter((way) => !gateways.includes(way)).map(({ first }) => first);
  const left = stack([visitors, ...cards([...names, ...others])], foldDrop);
  const most = (width - left.width) / gateways.length - gap;
  const columns = gateways.map(({ first, routes }) =>
    stack([cardPiece(context, first), flow(cards(routes), most, [8, 8])], foldDrop),
  );
  return row([left, ...columns], gap, 1);
}

function downwards(context: OwnerContext, { tiers }: Group, services: readonly Piece[], most: number): Piece {
  const gap = 20;
  const width = Math.max(0, ...services.map((each) => each.width));
  const rows = tiers.map((tier, index) =>
    row([within(services[index] ?? nothing, { width }), tierPiece(context, tier, most - width - gap, false)], gap),
  );
  return stack(rows, 6, 0);
}

/** Each tier gets the width that it needs for one row of pods, or else an equal share of what the others leave. */
function tiersOf(context: OwnerContext, { tiers }: Group, width: number, gap: number, isAlone: boolean): TierPiece[] {
  const room = width - gap * (tiers.length - 1);
  const whole = tiers.map((tier) => tierPiece(context, tier, room, isAlone && tiers.length === 1));
  const share = room / tiers.length;
  const narrow = whole.filter((tier) => tier.width <= share);
  const sumOf = (some: readonly Piece[]) => some.reduce((sum, piece) => sum + piece.width, 0);
  if (sumOf(whole) <= room || tiers.length === 1) return whole;
  const left = (room - sumOf(narrow)) / (tiers.length - narrow.length);
  return tiers.map(
    (tier, index) => narrow.find((each) => each === whole[index]) ?? tierPiece(context, tier, left, false),
  );
}

interface Parts {
  readonly start: Piece;
  /** By tier. */
  readonly services: readonly Piece[];
  readonly tiers: readonly TierPiece[];
  readonly tally: Piece;
  readonly gap: number;
  /** The room for the wires between the rows. */
  readonly drop: number;
}

/** A Service stands above the middle of its pods, unless its left neighbour pushes it on. */
function inTwoRows({ drop, gap, services, start, tally, tiers }: Parts, most: number): Piece {
  const upperHeight = Math.max(start.height, ...services.map(({ height }) => height));
  const lowerHeight = Math.max(0, ...tiers.map(({ height }) => height));
  const lowerTop = upperHeight + (upperHeight > 0 && lowerHeight > 0 ? drop : 0);
  const arranged = (indent: number) => {
    const upper: Placed[] = [[start, 0, (upperHeight - start.height) / 2]];
    const lower: Placed[] = [];
    let [upperEnd, lowerEnd] = [start.width > 0 ? start.width : -gap, indent - gap];
    for (const [index, tier] of tiers.entries()) {
      const service = services[index] ?? nothing;
      const isFirst = index === 0 && start.width > 0;
      const x =
        isFirst || service.width === 0
          ? lowerEnd + gap
          : Math.max(lowerEnd + gap, upperEnd + gap + service.width / 2 - tier.middle);
      const serviceX = Math.max(upperEnd + gap, x + tier.middle - service.width / 2);
      lower.push([tier, x, lowerTop]);
      upper.push([service, serviceX, (upperHeight - service.height) / 2]);
      lowerEnd = x + tier.width;
      if (service.width > 0) upperEnd = serviceX + service.width;
    }
    return { upper, lower, upperEnd, lowerEnd };
  };
  // Narrow tiers move to the right, below their Service.
  const flush = arranged(0);
  const offset = start.width + gap + (services[0]?.width ?? 0) / 2 - (tiers[0]?.middle ?? 0);
  const { lower, lowerEnd, upper, upperEnd } =
    start.width > 0 && flush.upperEnd > flush.lowerEnd
      ? arranged(Math.max(0, Math.min(offset, most - flush.lowerEnd)))
      : flush;
  const width = Math.max(0, upperEnd, lowerEnd);
  const hasTally = upperEnd + gap / 2 + tally.width <= width;
  const counted: Placed[] = hasTally ? [[tally, width - tally.width, (upperHeight - tally.height) / 2]] : [];
  return placed({ width, height: lowerTop + lowerHeight }, [...upper, ...counted, ...lower]);
}
