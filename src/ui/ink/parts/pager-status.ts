/** The last row of the pager: where one is, and the keys that help now. */

import type { PagerOffer, PagerView } from '../../tutor/prompt/pager/pager-view.ts';
import { cells, clip, splitAt } from '../../words/line.ts';
import { button, joined, type Row } from '../rows.ts';
import type { Theme } from '../theme.ts';

/** Quit and search stay, even if the position must be cut for them. */
const keptOffers = 2;
/** The title is left out if it would be cut to less. */
const shortestTitle = 12;
/** The title may take this much room from the other keys. */
const usualTitle = 20;

export function pagerStatusRow(view: PagerView, width: number, theme: Theme): Row {
  const { notice, offers, position, title, typed } = view;
  const wanted = typed === '' ? cells(notice ?? `${clip(title, usualTitle)}  ${position}`) : cells(typed) + 1;
  let keys = joined(' ');
  for (const [index, offer] of offers.entries()) {
    const longer = joined(offerRow(offer, theme), keys);
    const isKept = index < keptOffers && typed === '' && notice === undefined;
    if (!isKept && 1 + wanted + cells(longer.text) > width) break;
    keys = longer;
  }
  const room = width - 1 - cells(keys.text);
  const left =
    typed === '' ? whereabouts(view, room, theme) : `${endOf(typed, room - 1)}${theme.paint('selected', ' ')}`;
  return joined(' ', left, ' '.repeat(Math.max(0, room - cells(left))), keys);
}

function offerRow({ keys, label, shown }: PagerOffer, theme: Theme): Row {
  const text = `${theme.paint('accent', shown)} ${theme.paint('dim', label)}`;
  return joined('  ', button(text, { kind: 'pagerKeys', names: keys }));
}

function whereabouts({ notice, position, title }: PagerView, room: number, theme: Theme): string {
  if (notice !== undefined) return theme.paint('warn', clip(notice, room));
  const forTitle = room - cells(position) - 2;
  const name =
    forTitle >= Math.min(shortestTitle, cells(title)) ? `${theme.paint('bold', endOf(title, forTitle))}  ` : '';
  return name + theme.paint('dim', clip(position, room));
}

/** The end of a path or of a pattern says more than its beginning. */
function endOf(text: string, width: number): string {
  return cells(text) <= width ? text : clip(`…${splitAt(text, cells(text) - width + 1)[1]}`, width);
}
