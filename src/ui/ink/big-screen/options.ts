/** Draws the options of a vote with the room's bars, as large as the screen allows. */

import type { VoteOption } from '../../tutor/modes/talk/big-screen/big-screen-state.ts';
import type { VoteVerdict } from '../../tutor/modes/talk/big-screen/big-screen-view.ts';
import { cells, toWidth, withLead, withoutColours } from '../../words/line.ts';
import { inlineLines } from '../../words/markdown-lines.ts';
import { firstFitting } from '../close-ups/shapes.ts';
import type { PaneSize } from '../pane.ts';
import { bigLetters, lowLetters } from '../parts/big-letters.ts';
import { paintBar, type Style, type Theme } from '../theme.ts';
import { blank } from './scenery.ts';

/** From the largest to the smallest: digits of five and of three rows, a bar below its option, and a bar beside it. */
const SIZES = ['huge', 'large', 'stacked', 'flat'] as const;
type Size = (typeof SIZES)[number];

const countWidth = 4;

export function voteLines(caption: readonly string[], options: readonly VoteOption[], room: PaneSize, theme: Theme) {
  const above = caption.length > 0 ? [...caption, ''] : [];
  // The requests go on above the vote.
  return [...above, ...largest(options, { ...room, height: room.height - above.length - 2 }, theme)];
}

export function answerLines(
  { options, verdict }: { readonly options: readonly VoteOption[]; readonly verdict: string },
  room: PaneSize,
  theme: Theme,
): string[] {
  const below = verdict === '' ? [] : [theme.paint('bold', verdict)];
  const height = room.height - below.length - 2;
  return [...largest(options, { ...room, height }, theme), ...below];
}

/** A solid band with the right option, and with the count beside it or below it. */
export function verdictLines({ answer, count }: VoteVerdict, width: number, theme: Theme): string[] {
  const lines = withLead('✓ ', inlineLines(answer, width - 4, theme).map(withoutColours));
  const last = lines.pop() ?? '';
  const fits = cells(last) + cells(count) + 4 <= width;
  const end = fits || count === '' ? [toWidth(last, width - 2 - cells(count)) + count] : [last, `  ${count}`];
  return [...lines, ...end].map((line) => theme.paint('success', toWidth(` ${line}`, width)));
}

function largest(options: readonly VoteOption[], { width, height }: PaneSize, theme: Theme): string[] {
  return firstFitting(SIZES, height, (size) => {
    const gap = blank(Number(size === 'huge' || size === 'large'));
    return options.flatMap((_, index) => [
      ...(index > 0 ? gap : []),
      ...optionLines(options, index, size, width, theme),
    ]);
  });
}

function optionLines(options: readonly VoteOption[], index: number, size: Size, width: number, theme: Theme) {
  const { isRight, text = '', votes = 0 } = options[index] ?? {};
  const style: Style = isRight === undefined ? 'accent' : isRight ? 'good' : 'dim';
  const digit = digitLines(index + 1, size, theme);
  const left = Math.max(...digit.map(cells)) + (digit.length > 1 ? 3 : 1);
  const most = Math.max(...options.map((option) => option.votes));
  const hasBar = most > 0 || (isRight === undefined && size !== 'flat');
  const room = width - left;
  const longest = Math.max(...options.map((option) => cells(option.text))) + 4;
  const textWidth = size === 'flat' && hasBar ? Math.min(longest, room - countWidth - Math.floor(room / 8)) : room;
  const words = labelLines(text, isRight, votes, textWidth, theme);
  const bar = (length: number, isCounted = most > 0) => {
    const track = length - countWidth;
    const filled = Math.ceil((track * votes) / Math.max(1, most));
    const count = isCounted ? theme.paint('bold', String(votes).padStart(countWidth)) : '';
    return paintBar(style, filled, track, theme) + count;
  };
  const [first = '', ...others] = words;
  const bars = hasBar ? [bar(room), ...(size === 'huge' ? [bar(room, false)] : [])] : [];
  const right =
    size === 'flat' && hasBar
      ? [toWidth(first, textWidth) + bar(room - textWidth), ...others]
      : [...blank(Number(size === 'huge')), ...words, ...bars];
  return Array.from(
    { length: Math.max(digit.length, right.length) },
    (_, row) => theme.paint(style, toWidth(digit[row] ?? '', left)) + (right[row] ?? ''),
  );
}

function digitLines(number: number, size: Size, theme: Theme): string[] {
  const digit = String(number);
  const large = size === 'large' && !theme.isAscii ? lowLetters(digit, 2) : undefined;
  return (size === 'huge' ? bigLetters(digit, 20, 5) : large) ?? [theme.paint('selected', ` ${digit} `)];
}

/** The right answer is solid; a wrong one has a cross if somebody chose it. */
function labelLines(text: string, isRight: boolean | undefined, votes: number, width: number, theme: Theme): string[] {
  if (isRight === undefined)
    return inlineLines(text, width - 1, theme).map((line) => theme.paint('bold', withoutColours(line)));
  const lines = inlineLines(text, width - 4, theme).map(withoutColours);
  if (isRight) return withLead('✓ ', lines).map((line) => theme.paint('success', toWidth(line, width - 1)));
  return withLead(votes > 0 ? `${theme.paint('bad', '✗')} ` : '  ', lines);
}
