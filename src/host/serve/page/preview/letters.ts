/** Turns text into filled polygons, for the image of a link preview. */
import { type Polygon, placed } from '../png.ts';
import { signs } from './signs.ts';

/** The outline of each letter in thousandths of the font's size. `scripts/letters.mjs` makes them. */
export type Font = Readonly<Record<string, { readonly advance: number; readonly outline: readonly Polygon[] }>>;

export type Fonts = Readonly<Record<'bold' | 'plain', Font>>;

/** In pixels. */
interface TextPosition {
  readonly left: number;
  readonly baseline: number;
  /** The size of the font. */
  readonly pixels: number;
  /** A text that is wider gets smaller. */
  readonly room: number;
}

export function written(font: Font, text: string, { baseline, left, pixels, room }: TextPosition): Polygon[] {
  const scale = Math.min(pixels, room / widthOf(font, text)) / 1_000;
  let x = left;
  return lettersOf(font, text).flatMap(({ advance, outline }) => {
    x += advance * scale;
    return placed(outline, x - advance * scale, baseline, scale);
  });
}

/** @returns the width as a multiple of the font's size */
export function widthOf(font: Font, text: string): number {
  return lettersOf(font, text).reduce((sum, { advance }) => sum + advance, 0) / 1_000;
}

/** Signs such as emoji are left out. @returns '' if the font lacks a letter or a digit, because the rest would be misread */
export function writable(font: Font, text: string): string {
  const letters = [...text.normalize()];
  const has = (letter: string) => (font[letter] ?? signs[letter]) !== undefined;
  if (letters.some((letter) => !has(letter) && /[\p{L}\p{N}]/u.test(letter))) return '';
  return letters.filter(has).join('').trim();
}

function lettersOf(font: Font, text: string) {
  return [...text].flatMap((letter) => font[letter] ?? signs[letter] ?? font['?'] ?? []);
}
