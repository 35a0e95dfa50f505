/** What a drawing leaves out is counted. */

import type { Language } from '../../../../sim/lib/language.ts';
import { pageSceneWords } from '../../words/scene-words.ts';
import { loose, type Piece, placed, stack, text } from './piece.ts';

/** The count stands in the lower right corner if that is free, and else in a row of its own. */
export function withLeftOut(piece: Piece, count: number, language: Language, key = 'left out'): Piece {
  if (count === 0) return piece;
  const more = loose(key, text(pageSceneWords[language].more(count), 'text'));
  const [x, y] = [piece.width - more.width, piece.height - more.height];
  const isTaken =
    x < 0 || y < 0 || piece.shapes.some((shape) => shape.x + shape.width > x && shape.y + shape.height > y);
  return isTaken
    ? stack([piece, more], 2)
    : placed(piece, [
        [piece, 0, 0],
        [more, x, y],
      ]);
}
