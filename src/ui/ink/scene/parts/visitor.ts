/** The visitor: its name, the strip of its latest requests, and the answer that it got. */
import { STRIP_SIGNS } from '../../../../lessons/texts/strip-block.ts';
import { isTrouble, type Visit, type Visitor } from '../../../pictures/facts/thing.ts';
import { levelOfVisitors } from '../../../pictures/scene/levels.ts';
import { type Block, boxed, keyed, lines } from './block.ts';
import { controlsOn } from './controls.ts';
import { detailRows } from './details.ts';
import { type Brush, edgeOf, markOf, nameOf, stateOf, styleOfRevision } from './look.ts';
import { firstThatFits, isEmpty, type Phrase, padded, type Span, separated, span } from './phrase.ts';

export const visitStyles = { ok: 'good', slow: 'warn', failed: 'bad' } as const;

/** Every so many answers have a smaller sign, so that the strip can be seen to move. */
export const tickEvery = 10;

/** `■■■✗✗`, or `11121` while two revisions answer. It has `length` cells from its first visit on, and the newest is at the right. */
export function stripOf({ count, visits }: Pick<Visitor, 'count' | 'visits'>, length: number): Phrase {
  if (visits.length === 0 || length <= 0) return [];
  const shown = visits.slice(-length);
  const cells = shown.map((visit, index) =>
    cellOf(visit, shown.length > tickEvery * 2 && (count - shown.length + index) % tickEvery === 0),
  );
  return [span(STRIP_SIGNS.unknown.repeat(length - shown.length), 'dim'), ...cells];
}

function cellOf({ outcome, revision }: Visit, isTick: boolean): Span {
  if (outcome === 'failed' || outcome === 'slow') return span(STRIP_SIGNS[outcome], visitStyles[outcome]);
  if (outcome === 'silent') return span(STRIP_SIGNS.unknown, 'dim');
  const hue = styleOfRevision(revision);
  return hue ? span(String((revision?.number ?? 0) % 10), hue) : span(isTick ? '▪' : STRIP_SIGNS.ok, 'good');
}

/** `"Menu 2.0"` in the hue of the revision that sent it, or else how the last request went. */
export function answerOf(visitor: Visitor, widest: number): Phrase {
  const { answer, health, visits, word } = visitor;
  if (isTrouble(visitor)) return firstThatFits([stateOf(visitor), stateOf({ health, word: '' })], widest);
  const style = health === 'good' ? 'good' : 'dim';
  const page = answer === '' ? [] : [[span(`"${answer}"`, styleOfRevision(visits.at(-1)?.revision) ?? style)]];
  return firstThatFits([...page, [span(word, style)]], widest);
}

/** Its state is that of its request, so it does not colour its name or its frame. */
function itself(visitor: Visitor): Visitor {
  return { ...visitor, health: 'good' };
}

export function visitorName(visitor: Visitor, brush: Brush, isFramed = false): Phrase {
  const { level, scene } = brush;
  const labels = detailRows(visitor, { ...brush, level: levelOfVisitors(level, scene) });
  return separated([nameOf(itself(visitor), scene, { isFramed }), markOf(visitor, scene), ...labels]);
}

/** `visitor 111121 "Menu 2.0"` */
export function visitorInRow(visitor: Visitor, brush: Brush, stripLength: number, widestAnswer: number): Phrase {
  return separated([
    visitorName(visitor, brush),
    controlsOn(visitor, brush),
    stripOf(visitor, stripLength),
    answerOf(visitor, widestAnswer),
  ]);
}

/** What the visitor asks for, its strip and its answer, in rows of `width` cells, so that nothing moves when the answer changes. */
export function visitorRows(visitor: Visitor, width: number): Phrase[] {
  const rows = [
    firstThatFits(
      [visitor.request, visitor.request.replace(/^http:\/\/|\/$/g, '')].map((text) => [span(text, 'dim')]),
      width,
    ),
    stripOf(visitor, width),
    answerOf(visitor, width),
  ];
  return rows.filter((row) => !isEmpty(row)).map((row) => padded(row, width));
}

/** @param width  of its inside */
export function visitorCard(visitor: Visitor, brush: Brush, width: number): Block {
  const rows = visitorRows(visitor, width);
  const card = boxed({
    edge: edgeOf(itself(visitor), brush.scene),
    title: visitorName(visitor, brush, true),
    corner: controlsOn(visitor, brush),
    // Its wire leaves from the first row inside, also before its first request.
    inside: lines(rows.length > 0 ? rows : [padded([], width)]),
  });
  return keyed(visitor.key, card);
}
