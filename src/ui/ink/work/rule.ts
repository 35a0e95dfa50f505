/** The horizontal lines above and below the output, which also carry short notices. */
import { cells, clip } from '../../words/line.ts';
import { joined, type Row } from '../rows.ts';
import type { Theme } from '../theme.ts';

export interface RuleLabels {
  readonly left?: Row | string | undefined;
  /** Begins after `left`, at this cell of the rule. The caller makes sure that it fits. */
  readonly middle?: { readonly from: number; readonly label: Row } | undefined;
  readonly right?: Row | undefined;
  /** Takes the place of `left` if it fits whole. */
  readonly longerLeft?: string | undefined;
  /** The cell at which a vertical line ends on the rule. */
  readonly joint?: number | undefined;
}

/** A label has two cells of line beside it, and a space at each end. */
export const labelMargin = 4;

/** @returns the cells that a rule leaves for its other labels */
export function freeWidth(width: number, right: Row | undefined): number {
  return width - labelMargin - (right ? cells(right.text) + labelMargin : 0);
}

/** The left label is cut if both do not fit. The right one is left out if it does not fit alone. */
export function ruleRow(labels: RuleLabels, width: number, theme: Theme): Row {
  const { joint, left: shortLeft, longerLeft, middle, right } = labels;
  const stub = theme.paint('border', '──');
  const end = right && cells(right.text) + labelMargin <= width ? joined(' ', right, ` ${stub}`) : { text: '' };
  const room = width - cells(end.text);
  const left = longerLeft && cells(longerLeft) + labelMargin <= room ? longerLeft : shortLeft;
  const label = typeof left === 'string' ? { text: left } : left;
  const start =
    label?.text && room > labelMargin
      ? joined(`${stub} `, { ...label, text: clip(label.text, room - labelMargin) }, ' ')
      : { text: '' };
  const drawnTo = (before: Row, to: number) => {
    const from = cells(before.text);
    const line = Array.from({ length: to - from }, (_, cell) => (from + cell === joint ? '┴' : '─'));
    return joined(before, theme.paint('border', line.join('')));
  };
  const labelled = middle ? joined(drawnTo(start, middle.from), `${stub} `, middle.label, ' ') : start;
  return joined(drawnTo(labelled, room), end);
}
