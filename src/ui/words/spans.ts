/** The words of a block: runs of text with a tone, which each medium turns into its own colours. */

import { glyphs, type Health } from './health.ts';
import { neutralise } from './line.ts';
import type { OfferedAction } from './offer.ts';

/** `key` is the accent, for the names of fields, flags and events. */
export type Tone = Health | 'dim' | 'key' | 'strong';

export interface Span {
  readonly text: string;
  readonly tone?: Tone | undefined;
  /** A glyph before the text, so that colour is never the only signal. */
  readonly sign?: string;
  readonly action?: OfferedAction | undefined;
  /** Draws a bar before the text; 1 fills it. */
  readonly share?: number;

  /** The remaining fields are for the terminal, which has only spaces to lay out with. Widths are in cells. */
  readonly minWidth?: number;
  readonly maxWidth?: number;
  readonly isRightAligned?: boolean;
  /** Two spaces come before the span instead of one. */
  readonly isApart?: boolean;
}

/** Spans that are drawn with a space between them. */
export type Cell = readonly Span[];

/** A cell as a view writes it. Empty parts are left out. */
export type Content = string | Span | false | undefined | readonly Content[];

/** Flattens the content, and makes its control characters harmless. */
export function cellOf(content: Content): Cell {
  if (!content) return [];
  if (typeof content === 'string') return [{ text: neutralise(content) }];
  if (!('text' in content)) return content.flatMap(cellOf);
  return content.text === '' && !content.minWidth ? [] : [{ ...content, text: neutralise(content.text) }];
}

export function textOfSpan({ sign, text }: Span): string {
  return sign === undefined ? text : `${sign} ${text}`;
}

export function textOfCell(cell: Cell, between = ' '): string {
  return cell.map(textOfSpan).join(between);
}

export const toned = (tone: Tone | undefined, text: string): Span => ({ text, tone });
export const dim = (text: string): Span => toned('dim', text);
export const key = (text: string): Span => toned('key', text);
export const strong = (text: string): Span => toned('strong', text);
/** `● Running` */
export const signed = (health: Health, text: string): Span => ({ text, tone: health, sign: glyphs[health] });
/** Between two values, such as an old and a new one. The terminal draws it as `▸`. */
export const arrow = '→';

export const padded = (span: Span, minWidth: number): Span => ({ ...span, minWidth });
export const clipped = (span: Span, maxWidth: number): Span => ({ ...span, maxWidth });
export const rightAligned = (text: string, minWidth: number): Span => ({ text, minWidth, isRightAligned: true });

/** Sets the content off from the words before it. */
export function apart(...content: readonly Content[]): Cell {
  return cellOf(content).map((span, index) => (index === 0 ? { ...span, isApart: true } : span));
}

/** @param id  the subject that the X-ray opens; the label is no link if it is empty */
export function linked(label: Span | string, id: string): Span {
  const span = typeof label === 'string' ? { text: label } : label;
  return id === '' ? span : { ...span, action: xrayAction(id) };
}

export function xrayAction(id: string): OfferedAction {
  return { kind: 'command', command: 'xray', argument: id };
}
