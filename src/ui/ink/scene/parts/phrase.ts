/** A phrase is text that stays together in one row. It is drawn whole or not at all. */
import type { Action } from '../../../tutor/app/views/action.ts';
import { cells, neutraliseLine } from '../../../words/line.ts';
import { joined, type Row } from '../../rows.ts';
import type { Style, Theme } from '../../theme.ts';

export interface Span {
  readonly text: string;
  readonly styles: readonly Style[];
  readonly click?: Action | undefined;
}

export type Phrase = readonly Span[];

export function span(text: string, ...styles: readonly (Style | undefined)[]): Span {
  return { text: neutraliseLine(text), styles: styles.filter((style) => style !== undefined) };
}

export const space = span(' ');
export const twoSpaces = span('  ');
export const wideGap = span('   ');
export const dot = span(' · ', 'dim');

/** A click on the span opens the X-ray of this id. */
export function opening(id: string | undefined, text: Span): Span {
  return id === undefined ? text : { ...text, click: { kind: 'command', command: 'xray', argument: id } };
}

export function widthOf(phrase: Phrase): number {
  return phrase.reduce((sum, { text }) => sum + cells(text), 0);
}

export function isEmpty(phrase: Phrase): boolean {
  return phrase.every(({ text }) => text === '');
}

/** Leaves out the phrases that are empty. */
export function separated(phrases: readonly Phrase[], separator: Span = space): Phrase {
  const spans: Span[] = [];
  for (const phrase of phrases) {
    if (isEmpty(phrase)) continue;
    if (spans.length > 0) spans.push(separator);
    spans.push(...phrase);
  }
  return spans;
}

/** @returns an empty phrase if none fits */
export function firstThatFits(phrases: readonly Phrase[], width: number): Phrase {
  return phrases.find((phrase) => widthOf(phrase) <= width) ?? [];
}

/** Keeps each phrase that still fits after those before it. */
export function asManyAsFit(phrases: readonly Phrase[], width: number, separator = wideGap): Phrase {
  let kept: Phrase = [];
  for (const phrase of phrases) {
    const longer = separated([kept, phrase], separator);
    if (widthOf(longer) <= width) kept = longer;
  }
  return kept;
}

/** Fills rows of `width` cells with the phrases, in their order. A phrase that is wider has a row to itself. */
export function flowed(phrases: readonly Phrase[], width: number, separator = space): Phrase[] {
  const rows: Phrase[] = [];
  for (const phrase of phrases.filter((each) => !isEmpty(each))) {
    const longer = separated([rows.at(-1) ?? [], phrase], separator);
    if (rows.length > 0 && widthOf(longer) <= width) rows[rows.length - 1] = longer;
    else rows.push(phrase);
  }
  return rows;
}

export function padded(phrase: Phrase, width: number): Phrase {
  return [...phrase, span(' '.repeat(Math.max(0, width - widthOf(phrase))))];
}

/** Replaces the styles of all spans. */
export function restyled(phrase: Phrase, ...styles: readonly Style[]): Phrase {
  return phrase.map((each) => ({ ...each, styles }));
}

export function paintPhrase(phrase: Phrase, theme: Theme): Row {
  return joined(
    ...phrase.map(({ click, styles, text }): Row => {
      const painted = styles.reduce((inner, style) => theme.paint(style, inner), text);
      return click ? { text: painted, spots: [{ from: 0, to: cells(text), click }] } : { text: painted };
    }),
  );
}
