/** The errors of Go's `time.Parse`, for dates and RFC 3339 times. */
import { goQuote } from '../go-quote.ts';
import { daysInMonth } from './time.ts';

/** A part of a layout, the text that it matches, and the name and limits of its number. */
type Part = readonly [layout: string, pattern: RegExp, range?: readonly [name: string, min: number, max: number]];

const DATE: readonly Part[] = [
  ['2006', /^\d{4}/],
  ['-', /^-/],
  ['01', /^\d\d/, ['month', 1, 12]],
  ['-', /^-/],
  ['02', /^\d\d/],
];
const UP_TO_SECONDS: readonly Part[] = [
  ...DATE,
  ['T', /^T/],
  ['15', /^\d\d?/, ['hour', 0, 23]],
  [':', /^:/],
  ['04', /^\d\d/, ['minute', 0, 59]],
  [':', /^:/],
  ['05', /^\d\d/, ['second', 0, 59]],
];
const ZONE: Part = ['Z07:00', /^(Z|[+-]\d\d:\d\d)/];
const LAYOUTS = {
  date: DATE,
  time: [...UP_TO_SECONDS, ['', /^([.,]\d+)?/], ZONE],
  microTime: [...UP_TO_SECONDS, ['.000000', /^[.,]\d{6}/], ZONE],
} satisfies Record<string, readonly Part[]>;

/** @returns undefined if the text is valid */
export function goTimeProblem(text: string, layout: keyof typeof LAYOUTS): string | undefined {
  const parts: readonly Part[] = LAYOUTS[layout];
  const start = `parsing time ${goQuote(text)}`;
  let rest = text;
  for (const [part, pattern, range] of parts) {
    const [found] = pattern.exec(rest) ?? [];
    if (found === undefined)
      return `${start} as "${parts.map(([each]) => each).join('')}": cannot parse ${goQuote(rest)} as "${part}"`;
    if (range && (Number(found) < range[1] || Number(found) > range[2])) return `${start}: ${range[0]} out of range`;
    rest = rest.slice(found.length);
  }
  if (rest !== '') return `${start}: extra text: ${goQuote(rest)}`;
  const [year = 0, month = 0, day = 0] = text.slice(0, 10).split('-').map(Number);
  return day < 1 || day > daysInMonth(year, month) ? `${start}: day out of range` : undefined;
}
