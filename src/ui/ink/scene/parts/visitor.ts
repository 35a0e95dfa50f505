/** The visitor: its name, the strip of its latest requests, and the answer that it got. */
import { STRIP_SIGNS } from '../../../../lessons/texts/strip-block.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { isTrouble, type Visit, type Visitor } from '../../../pictures/facts/thing.ts';
import { levelOfVisitors } from '../../../pictures/scene/levels.ts';
import { leadsWithShares, textOfShare } from '../../../pictures/scene/shares.ts';
import { sceneWordsIn } from '../../../pictures/scene/spoken-words.ts';
import { clip } from '../../../words/line.ts';
import { detailRows } from './details.ts';
import { type Brush, nameOf, stateOf, styleOfRevision } from './look.ts';
import { firstThatFits, type Phrase, padded, type Span, separated, span, twoSpaces, widthOf } from './phrase.ts';

export const visitStyles = { ok: 'good', slow: 'warn', failed: 'bad' } as const;

/** A quote with less room than this says too little. */
const shortestQuote = 10;

/** `■■■✗✗`, or `■■■◆■` while two versions answer. It has `length` cells from its first visit on, and the newest is at the right. */
export function stripOf({ visits }: Pick<Visitor, 'visits'>, length: number): Phrase {
  if (visits.length === 0 || length <= 0) return [];
  const shown = visits.slice(-length);
  return [span(STRIP_SIGNS.unknown.repeat(length - shown.length), 'dim'), ...shown.map(cellOf)];
}

function cellOf({ outcome, revision }: Visit): Span {
  if (outcome === 'failed' || outcome === 'slow') return span(STRIP_SIGNS[outcome], visitStyles[outcome]);
  if (outcome === 'silent') return span(STRIP_SIGNS.unknown, 'dim');
  return span(revision?.sign ?? STRIP_SIGNS.ok, styleOfRevision(revision) ?? 'good');
}

/** How the visitor fares, in exactly `width` cells: `■ 1.0 80 %  ◆ 2.0 20 %`, `"Menu 2.0…"  19 lost` or `✗ no answer`. */
export function answerOf(visitor: Visitor, width: number, language: Language): Phrase {
  return padded(reportOf(visitor, width, language), width);
}

/** The first part leaves room for the lost requests if it can, and the others follow as far as they fit. */
export function reportOf(visitor: Visitor, width: number, language: Language): Phrase {
  const { answered = 0, lost = 0 } = visitor.totals ?? {};
  const words = sceneWordsIn[language];
  const losses = lost > 0 ? [span(words.lost(lost), 'bad')] : [];
  const [shares = [], ...briefShares] = sharesOf(visitor);
  const leads = leadsWithShares(visitor) ? [shares, ...briefShares] : [];
  const firstIn = (room: number) => firstThatFits([...leads, ...resultsOf(visitor, room)], room);
  const beside = firstIn(width - (lost > 0 ? widthOf(losses) + 2 : 0));
  const first = widthOf(beside) < shortestQuote ? firstIn(width) : beside;
  const totals = lost > 0 ? [span(`${words.answered(answered)}, `, 'dim'), ...losses] : [];
  const legend = leads.length > 0 ? [] : shares;
  const forms = [[legend, totals], [legend, losses], [totals], [losses], [legend], []];
  const rows = forms.map((rest) => separated([first, ...rest], twoSpaces));
  return firstThatFits(rows, width);
}

/** `■ 1.0 80 %  ◆ 2.0 20 %`, and the same without the names. */
function sharesOf({ shares = [] }: Visitor): Phrase[] {
  return [true, false].map((hasName) =>
    separated(
      shares.map((share) => [span(textOfShare(share, hasName), styleOfRevision(share.revision) ?? 'good')]),
      twoSpaces,
    ),
  );
}

/** `"Menu 2.0…"` in the hue of the version that sent it, or else how the last request went. @returns the longest first */
function resultsOf(visitor: Visitor, room: number): Phrase[] {
  const { answer, health, visits, word } = visitor;
  if (isTrouble(visitor)) return [stateOf(visitor), stateOf({ health, word: '' })];
  const style = health === 'good' ? 'good' : 'dim';
  const quote = `"${clip(answer, Math.max(room, shortestQuote) - 2)}"`;
  const page = answer === '' ? [] : [[span(quote, styleOfRevision(visits.at(-1)?.revision) ?? style)]];
  return [...page, [span(word, style)]];
}

/** Its state is that of its request, so it does not colour its name or its frame. */
function itself(visitor: Visitor): Visitor {
  return { ...visitor, health: 'good' };
}

export function visitorName(visitor: Visitor, brush: Brush, isFramed = false): Phrase {
  const { level, scene } = brush;
  const labels = detailRows(visitor, { ...brush, level: levelOfVisitors(level, scene) });
  return separated([nameOf(itself(visitor), scene, { isFramed }), ...labels]);
}

/** `visitor ■■■◆■ ■ 1.0 80 %  ◆ 2.0 20 %` */
export function visitorInRow(visitor: Visitor, brush: Brush, stripLength: number, widestAnswer: number): Phrase {
  return separated([
    visitorName(visitor, brush),
    stripOf(visitor, stripLength),
    reportOf(visitor, widestAnswer, brush.scene.language),
  ]);
}
