/** A horizontal line, which may have a label at each end. */
import { cells, clip } from '../../words/line.ts';
import { joined, type Row } from '../rows.ts';
import type { Theme } from '../theme.ts';

interface RuleLabels {
  readonly left?: Row | string | undefined;
  readonly right?: Row | undefined;
}

/** A label has two cells of line beside it, and a space at each end. */
export const labelMargin = 4;

/** @returns the cells that a rule leaves for its other label */
export function freeWidth(width: number, right: Row | undefined): number {
  return width - labelMargin - (right ? cells(right.text) + labelMargin : 0);
}

/** The left label is cut if both do not fit. The right one is left out if it does not fit alone. */
export function ruleRow({ left, right }: RuleLabels, width: number, theme: Theme): Row {
  const stub = theme.paint('border', '──');
  const end = right && cells(right.text) + labelMargin <= width ? joined(' ', right, ` ${stub}`) : { text: '' };
  const room = width - cells(end.text);
  const label = typeof left === 'string' ? { text: left } : left;
  const start =
    label?.text && room > labelMargin
      ? joined(`${stub} `, { ...label, text: clip(label.text, room - labelMargin) }, ' ')
      : { text: '' };
  return joined(start, theme.paint('border', '─'.repeat(Math.max(0, room - cells(start.text)))), end);
}
