/** What stands above the nodes: the objects that are on no node, and the visitors with what they call. */

import type { Visitor } from '../../../pictures/facts/thing.ts';
import { byNodeWords } from '../../../pictures/scene/by-node/words.ts';
import type { ByNodeScene } from '../../../pictures/scene/cluster-scene.ts';
import { pageSceneWords } from '../../words/scene-words.ts';
import { cardPiece } from '../shapes/card.ts';
import type { Context } from '../shapes/context.ts';
import { apart, flow, loose, nothing, type Piece, row, stack, text, within } from '../shapes/piece.ts';
import { visitorPiece, visitPiece } from '../shapes/visitor.ts';
import { isPointedAt, type NodeContext } from './form.ts';
import { partPiece } from './nodes.ts';

/** On the stage, the nodes keep their place whatever stands above them. */
const stageWayHeight = 50;
const mostObjects = { whole: 8, short: 4 };

/** In large print and in a short form, the first visitor has a strip across the whole width, and only a small card. */
export function wayPiece(context: NodeContext, scene: ByNodeScene, width: number): Piece {
  const { form, isLarge, isTight } = context;
  const { dns, proxy, visitors } = scene;
  const gap = isTight ? 18 : 40;
  const [first] = visitors;
  const hasStrip = first !== undefined && first.visits.length > 0 && (isLarge || (form !== 'whole' && width < 480));
  const callers = visitors.map((visitor) =>
    hasStrip && visitor === first ? callerPiece(context, visitor) : visitorPiece(context, visitor),
  );
  const entrances = form === 'least' ? scene.entrances.slice(0, 1) : scene.entrances;
  const [called = nothing, ...others] = entrances.map((way) =>
    row(
      way.map((thing) => cardPiece(context, thing)),
      gap,
    ),
  );
  const main = row([dns ? partPiece(context, dns, 0) : nothing, stack(callers, 6), called], gap);
  const beside = [proxy ? cardPiece(context, proxy) : nothing, ...others];
  const whole = row([main, ...beside], gap);
  // The wires of the first Service must not pass behind the other cards.
  const calls = whole.width <= width ? whole : stack([flow(beside, width, [8, 6]), main], 8);
  const way = form === 'least' ? withOneObject(context, scene, calls, width) : calls;
  const height = isLarge && !isTight ? stageWayHeight : 0;
  return stack([hasStrip ? wideStripPiece(context, first, width) : nothing, within(way, { height })], isTight ? 6 : 12);
}

/** The least form has one object, beside the calls. Only one that the scene points at is worth a row of its own, unless the gauges of the nodes or their pods need it. */
function withOneObject(context: NodeContext, { askedDetails, objects }: ByNodeScene, calls: Piece, width: number) {
  const pointed = objects.find(({ key }) => isPointedAt(context, key));
  const object = pointed ?? objects[0];
  if (!object) return calls;
  const card = cardPiece(context, object);
  const beside = row([calls, card], 8);
  if (calls.height > 0 && beside.width <= width) return beside;
  const isWorthRow = pointed !== undefined && !askedDetails.includes('resource') && context.level.pods !== 'counts';
  return isWorthRow ? stack([card, calls], 8) : calls;
}

export function objectsPiece(context: NodeContext, { objects }: ByNodeScene, width: number): Piece {
  if (context.form === 'least') return nothing;
  return flow(
    objects.slice(0, mostObjects[context.form]).map((thing) => cardPiece(context, thing)),
    width,
    [8, 6],
  );
}

/** Its strip has the results, so it only says why it is silent. */
function callerPiece(context: NodeContext, visitor: Visitor): Piece {
  const isSilent = visitor.visits.at(-1)?.outcome === 'silent' || visitor.isMissing;
  return cardPiece(
    context,
    isSilent
      ? visitor
      : { ...visitor, kind: '', health: 'unrevealed', word: '', details: context.isTight ? [] : visitor.details },
  );
}

/** A strip that the last row of a room can read. */
export function wideStripPiece(context: Context, { name, totals, visits }: Visitor, width: number): Piece {
  const { language } = context.scene;
  const words = pageSceneWords[language];
  const [size, font] =
    width < 480 ? ([12, 'text'] as const) : width < 700 ? ([18, 'medium'] as const) : ([22, 'large'] as const);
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
  const { answered = 0, lost = 0 } = totals ?? {};
  const tallyWidth = tallyOf(Math.max(9_999, answered), Math.max(99, lost)).width;
  const room = width - title.width - tallyWidth - 16;
  const shown = visits.slice(-Math.max(1, Math.floor(room / (size + 3))));
  const cells = shown.map((visit) => visitPiece(visit, { width: size, height: size }, size < 18 ? 'code' : 'title'));
  const tally = within(tallyOf(answered, lost, shown.at(-1)?.outcome === 'silent'), { width: tallyWidth }, 1);
  return loose('strip', apart(row([title, within(row(cells, 3), { width: room }, 1)], 8), tally, width, 8));
}
