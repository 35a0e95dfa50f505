/** The shapes that the close-ups share. All take text from the cluster, and neutralise it. */

import type { PodTile, Some, Statement } from '../../pictures/close-ups/frame.ts';
import { glyphs } from '../../words/health.ts';
import { cells, neutralise, neutraliseLine, withLead, wrap } from '../../words/line.ts';
import { healthStyle, type Style, type Theme } from '../theme.ts';

/** Paints text from the cluster on one line. */
export function ink(theme: Theme, style: Style | undefined, text: string): string {
  const safe = neutraliseLine(text);
  return style ? theme.paint(style, safe) : safe;
}

export function statementLine({ health, text }: Statement, theme: Theme): string {
  return theme.state(health, ink(theme, undefined, text));
}

export function podGlyph({ health, isMissing }: PodTile, theme: Theme): string {
  return theme.paint(healthStyle[health], isMissing ? '◌' : glyphs[health]);
}

/** `● jw7zc` */
export function podTile(pod: PodTile, theme: Theme): string {
  return `${podGlyph(pod, theme)} ${ink(theme, pod.isMissing ? healthStyle[pod.health] : 'bold', pod.label)}`;
}

/** ` +12`, or nothing. */
export function more({ more: count }: Some<unknown>, theme: Theme): string {
  return count > 0 ? theme.paint('dim', ` +${count}`) : '';
}

export function widthOf(lines: readonly string[]): number {
  return Math.max(0, ...lines.map(cells));
}

/** Fills lines with items, without breaking one. */
export function flow(items: readonly string[], width: number, gap = 2): string[] {
  const lines: string[] = [];
  for (const item of items) {
    const last = lines.at(-1);
    if (last !== undefined && cells(last) + gap + cells(item) <= width)
      lines[lines.length - 1] = `${last}${' '.repeat(gap)}${item}`;
    else lines.push(item);
  }
  return lines;
}

/** @returns the first layout that fits, or else the last, which is the smallest */
export function firstFitting<Choice>(
  choices: readonly Choice[],
  height: number,
  layOut: (choice: Choice) => string[],
): string[] {
  let lines: string[] = [];
  for (const choice of choices) {
    lines = layOut(choice);
    if (lines.length <= height) break;
  }
  return lines;
}

/** Wraps a statement beside its glyph. */
export function hanging(
  { health, text }: Statement,
  width: number,
  theme: Theme,
  paint: (line: string) => string,
): string[] {
  const lines = wrap(neutralise(text), width - 2).map(paint);
  return withLead(
    `${theme.glyph(health)} `,
    health === 'broken' ? lines.map((line) => theme.paint('bad', line)) : lines,
  );
}
