/** The shapes that both scenes share: names, pods, pills, boxes and wires. */
import type { Load } from '../../pictures/close-ups/scheduler/data.ts';
import { isTrouble, type Note, type Place, type Pods, type Tier, type Tone } from '../../pictures/scene/scene.ts';
import { podSigns, toneSigns } from '../../pictures/scene/signs.ts';
import type { Style } from '../theme.ts';
import { type Phrase, separated, span, widthOf } from './sheet.ts';

export const toneStyles: Readonly<Record<Tone, Style>> = {
  failing: 'bad',
  waiting: 'warn',
  well: 'good',
  plain: 'dim',
};

/** Above this number, pods are counted. */
const mostSigns = 5;
const longestName = 26;

/** How a place is drawn at this moment. */
export interface Look {
  /** The colour of its name; undefined while there is nothing to say. */
  readonly style: Style | undefined;
  /** Says the same without colour. */
  readonly sign: string;
}

export function lookOf(place: Place, notes: readonly Note[]): Look {
  const has = (wanted: Note['moment']) => notes.some(({ at, moment }) => at === place.key && moment === wanted);
  if (has('beat')) return { style: 'selected', sign: '' };
  if (has('cause')) return { style: 'bad', sign: toneSigns.failing };
  if (has('mended')) return { style: 'good', sign: '✓' };
  if (isTrouble(place)) return { style: toneStyles[place.tone], sign: toneSigns[place.tone] };
  return { style: place.isMissing ? 'dim' : undefined, sign: '' };
}

/** A generated name, such as that of a volume, shows its gap. */
export function shortName(name: string): string {
  return name.length > longestName ? `${name.slice(0, 12)}…${name.slice(-5)}` : name;
}

export function nameOf({ id, name }: Place, { style }: Look): Phrase {
  return [{ ...span(shortName(name), style === 'dim' ? undefined : 'bold', style), id }];
}

/** @param gap  between two signs */
export function signsOf({ counts, listed, total }: Pick<Pods, 'counts' | 'listed' | 'total'>, gap = ' '): Phrase {
  if (total <= mostSigns)
    return separated(
      listed.map(({ id, lifecycle, tone }) => [{ ...span(podSigns[lifecycle], toneStyles[tone]), id }]),
      span(gap),
    );
  return separated(
    counts.map(({ count, lifecycle, tone }) => [
      span(podSigns[lifecycle] + (count > 1 ? `×${count}` : ''), toneStyles[tone]),
    ]),
  );
}

/** `3.1/4` */
export function figuresOf({ allocatable, requested, text }: Load): Phrase {
  return [span(text, requested > allocatable ? 'bad' : undefined)];
}

/** `( web )`, or `┆ web ┆` if it is missing. */
export function pillOf(place: Place, look: Look, suffix: Phrase = []): Phrase {
  const [left, right] = place.isMissing ? ['┆', '┆'] : ['(', ')'];
  const style = look.style === undefined || look.style === 'selected' ? 'border' : look.style;
  return separated([[span(left, style)], nameOf(place, look), suffix, [span(right, style)]]);
}

export interface Box {
  /** Stands in the upper edge, after its corner. */
  readonly title: Phrase;
  readonly inside: readonly Phrase[];
  /** Stands in the lower edge. */
  readonly label: Phrase;
  readonly isDashed: boolean;
  readonly narrowest?: number;
}

export function boxOf({ inside, isDashed, label, narrowest = 0, title }: Box): Phrase[] {
  const [edge, side] = isDashed ? ['╌', '┆'] : ['─', '│'];
  const width = Math.max(narrowest, widthOf(title) + 2, ...[...inside, label].map((each) => widthOf(each) + 4));
  const frame = (text: string) => span(text, 'border');
  return [
    [frame('╭'), ...title, frame(`${edge.repeat(width - 2 - widthOf(title))}╮`)],
    ...inside.map((row) => [frame(`${side} `), ...row, frame(`${' '.repeat(width - 3 - widthOf(row))}${side}`)]),
    [frame('╰ '), ...label, frame(` ${edge.repeat(width - 4 - widthOf(label))}╯`)],
  ];
}

/** The beginning of a box's upper edge, where it hangs on a wire. A sign takes the joint's place. */
export function jointOf({ sign, style }: Look, isDashed: boolean): Phrase {
  return [span(isDashed ? '╌╌' : '──', 'border'), sign === '' ? span('┴', 'border') : span(sign, style)];
}

/** @param width  at least 2 */
export function wireOf(wire: NonNullable<Tier['wire']>, width: number): Phrase {
  if (wire === 'broken') return [span(`${'╌'.repeat(width - 1)}✗`, 'bad')];
  return [wire === 'mended' ? span(`${'━'.repeat(width - 1)}▸`, 'good') : span(`${'─'.repeat(width - 1)}▸`, 'border')];
}
