/** The visitor is a small browser window: its address, the page that it got, and a strip of its latest requests. */

import { STRIP_SIGNS } from '../../../../lessons/texts/strip-block.ts';
import { isTrouble, type Visit, type Visitor } from '../../../pictures/facts/thing.ts';
import { levelOfVisitors } from '../../../pictures/scene/levels.ts';
import { textOfShare } from '../../../pictures/scene/shares.ts';
import { type Font, type Size, stateWords, widthOf } from '../../frame/drawing.ts';
import { pageSceneWords } from '../../words/scene-words.ts';
import { type Context, hueOf, outlineOf } from './context.ts';
import { buttonsPiece, controlsPiece } from './controls.ts';
import { detailsPiece } from './details.ts';
import {
  apart,
  enclosed,
  flow,
  nothing,
  onChip,
  type Piece,
  padded,
  paragraph,
  row,
  space,
  stack,
  text,
  within,
} from './piece.ts';

const cell = { width: 11, height: 14 };
const cellGap = 2;

/** @param width  it does not depend on the answer, so that nothing moves with each request */
export function visitorPiece(context: Context, visitor: Visitor, width = context.isTight ? 150 : 214): Piece {
  const { answer, name, request, visits, word } = visitor;
  const margin = context.isTight ? 7 : 11;
  const most = width - 2 * margin;
  const who = text(name, 'code', { looks: 'quiet name', most });
  const whole = text(request, 'code');
  const address =
    who.width + 8 + whole.width <= most ? whole : text(request.replace(/^http:\/\/|\/$/g, ''), 'code', { most });
  const labels = detailsPiece({ ...context, level: levelOfVisitors(context.level, context.scene) }, visitor, most, 0);
  const bar = flow([who, labels, address], most, [8, 0], 0);
  const controls = controlsPiece(context, visitor);
  const room = most - (controls.width > 0 ? controls.width + 6 : 0);
  const looks = hueOf(visits.findLast(({ outcome }) => outcome !== 'silent')?.revision);
  const fonts = context.isTight ? (['title'] as const) : (['large', 'title'] as const);
  const page = isTrouble(visitor)
    ? paragraph(stateWords(visitor), 'title', { most: room, tone: visitor.health }, 0)
    : text(answer || word || '…', fonts.find((font) => widthOf(answer || word, font) <= room) ?? 'text', {
        most: room,
        looks: answer || word ? looks : 'quiet',
      });
  const body = stack(
    [
      within(apart(page, controls, most, 6), { height: context.isTight ? 18 : 26 }, 0),
      stripPiece(visits, most),
      buttonsPiece(context, visitor, most),
    ],
    3,
    0,
  );
  const line = onChip(space(width, 1), 'rule');
  const down = context.isTight ? 3 : 6;
  const window = stack([padded(bar, margin, down), line, padded(body, margin, down, down + 3)], 0, 0);
  return enclosed(window, outlineOf(context, visitor, 'window'));
}

function stripPiece(visits: readonly Visit[], width: number): Piece {
  const shown = visits.slice(-Math.floor((width + cellGap) / (cell.width + cellGap)));
  return row(
    shown.map((visit) => visitPiece(visit, cell, 'code')),
    cellGap,
  );
}

/** A cell of a strip has a sign, so that its colour is not needed. The cell itself is the square of a plain answer. */
export function visitPiece({ outcome, revision }: Visit, size: Size, font: Font): Piece {
  const hue = outcome === 'answered' ? hueOf(revision) : '';
  const version = revision && (hue !== '' || revision.sign !== STRIP_SIGNS.ok) ? revision.sign : '';
  const sign = { answered: version, failed: '✗', slow: '▲', silent: '' }[outcome];
  return onChip(within(text(sign, font, { looks: 'on-visit' }), size), 'visit', `${outcome} ${hue}`);
}

/** `15 answered`, `0 lost`, and below them `■ 1.0 80 %` for each version. */
export function tallyPiece({ scene }: Context, { shares = [], totals }: Visitor): Piece {
  if (!totals) return nothing;
  const words = pageSceneWords[scene.language];
  const { answered, lost } = totals;
  const lines = [
    text(words.answered(answered), 'title', { tone: answered > 0 ? 'good' : 'off' }),
    text(words.lost(lost), lost > 0 ? 'title' : 'text', { tone: lost > 0 ? 'broken' : undefined }),
    ...shares.map((share) => text(textOfShare(share), 'text', { most: 160, looks: `strong ${hueOf(share.revision)}` })),
  ];
  return stack(lines, 1, 0);
}
