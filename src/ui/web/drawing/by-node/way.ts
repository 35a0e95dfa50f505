/** What stands above the nodes: the objects that are on no node, and the visitors with what they call. */

import type { Visitor } from '../../../pictures/facts/thing.ts';
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import { cardPiece } from '../shapes/card.ts';
import { type Context, hueOf } from '../shapes/context.ts';
import { apart, flow, loose, nothing, onChip, type Piece, row, stack, text, within } from '../shapes/piece.ts';
import { visitorPiece } from '../shapes/visitor.ts';
import { drawingWords } from '../shapes/words.ts';
import { partPiece } from './nodes.ts';
import { byNodeWords } from './words.ts';

/** A phone that has run out of room shows this many objects. */
const fewestObjects = 2;

/** @param isLarge  the first visitor has a strip across the whole width, and only a small card */
export function wayPiece(context: Context, scene: ByNodeScene, width: number, isLarge: boolean): Piece {
  const { dns, entrances, objects, proxy, visitors } = scene;
  const gap = context.isTight ? 18 : 40;
  const [first] = visitors;
  const callers = visitors.map((visitor) => (isLarge ? callerPiece(context, visitor) : visitorPiece(context, visitor)));
  const ways = entrances.map((way) =>
    row(
      way.map((thing) => cardPiece(context, thing)),
      gap,
    ),
  );
  const writer = proxy ? cardPiece(context, proxy) : nothing;
  const way = [dns ? partPiece(context, dns, 0) : nothing, ...callers, ...ways.slice(0, 1), writer, ...ways.slice(1)];
  const shown = context.level.pods === 'names' ? objects : objects.slice(0, fewestObjects);
  const left = objects.length - shown.length;
  const more = left > 0 ? loose('more objects', text(drawingWords[scene.language].more(left), 'text')) : nothing;
  const cards = [...shown.map((thing) => cardPiece(context, thing)), more];
  const inOneRow = row([row(way, gap), row(cards, 10)], gap);
  const rows = inOneRow.width <= width ? [inOneRow] : [flow(cards, width, [8, 6]), wrapped(way, width, gap)];
  const strip = isLarge && first && first.visits.length > 0 ? wideStripPiece(context, first, width) : nothing;
  return stack([strip, ...rows], context.isTight ? 8 : 12);
}

function wrapped(way: readonly Piece[], width: number, gap: number): Piece {
  const whole = row(way, gap);
  return whole.width <= width ? whole : flow(way, width, [gap, 14]);
}

/** Its strip has the results, so it only says why it is silent. */
function callerPiece(context: Context, visitor: Visitor): Piece {
  const isSilent = visitor.visits.at(-1)?.outcome === 'silent' || visitor.isMissing;
  return cardPiece(context, isSilent ? visitor : { ...visitor, kind: '', health: 'unrevealed', word: '', details: [] });
}

/** A strip that the last row of a room can read. */
export function wideStripPiece(context: Context, { name, visits }: Visitor, width: number): Piece {
  const { language } = context.scene;
  const words = drawingWords[language];
  const [size, font] = width < 480 ? ([12, 'text'] as const) : ([19, 'medium'] as const);
  const title = width < 480 ? nothing : text(name, font, { most: width / 5 });
  const tallyOf = (answered: number, lost: number, isSilent = false) =>
    row(
      [
        text(`${answered} ✓`, font, { tone: answered > 0 ? 'good' : 'off' }),
        isSilent
          ? text(byNodeWords[language].silent, font, { tone: 'warning' })
          : text(words.lost(lost), font, { tone: lost > 0 ? 'broken' : 'off' }),
      ],
      10,
    );
  const tallyWidth = tallyOf(99, 99).width;
  const room = width - title.width - tallyWidth - 16;
  const shown = visits.slice(-Math.max(1, Math.floor(room / (size + 3))));
  const cells = shown.map(({ outcome, revision }) => {
    const hue = outcome === 'answered' ? hueOf(revision) : '';
    const signs = {
      answered: hue === '' ? '' : String((revision?.number ?? 0) % 10),
      failed: '✗',
      slow: '▲',
      silent: '',
    };
    const sign = text(signs[outcome], size < 19 ? 'code' : 'title', { looks: 'on-visit' });
    return onChip(within(sign, { width: size, height: size }), 'visit', `${outcome} ${hue}`);
  });
  const lost = shown.filter(({ outcome }) => outcome === 'failed').length;
  const answered = shown.filter(({ outcome }) => outcome === 'answered' || outcome === 'slow').length;
  const tally = within(tallyOf(answered, lost, shown.at(-1)?.outcome === 'silent'), { width: tallyWidth }, 1);
  return loose('strip', apart(row([title, within(row(cells, 3), { width: room }, 1)], 8), tally, width, 8));
}
