/**
 * Turns a close-up into filled polygons, for the image of a link preview. Only a browser can lay out the page's close-ups,
 * so this one is the terminal's: its words are set in the font, and its lines and signs are drawn.
 */
import { drawScene } from '../../../ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../ui/ink/theme.ts';
import type { CloseUpScene } from '../../../ui/pictures/scene/scene.ts';
import { withoutColours } from '../../../ui/words/line.ts';
import { type Polygon, placed } from './png.ts';
import { type Font, written } from './preview-letters.ts';
import { cellHeight, signs } from './preview-signs.ts';

type Tone = 'accent' | 'dim' | 'good' | 'ink';

/** In pixels. */
interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** In cells. */
const room = { width: 66, height: 12 };

/** By the SGR code that begins them. Any other code ends them. */
const tones: Readonly<Record<string, Tone>> = { 2: 'dim', 32: 'good', 33: 'accent', 34: 'accent', 36: 'accent' };

/** A sign, or words with single spaces between them. */
const piece = /[[\]·\p{So}⋯⊘]|(?: ?[^ [\]·\p{So}⋯⊘])+/gu;

export function closeUpPolygons(scene: CloseUpScene, font: Font, box: Box): Record<Tone, Polygon[]> {
  const rows = rowsOf(scene);
  const cellWidth = box.width / room.width;
  const rowHeight = cellWidth * cellHeight;
  const top = box.top + (box.height - rows.length * rowHeight) / 2;
  const polygons: Record<Tone, Polygon[]> = { accent: [], dim: [], good: [], ink: [] };
  for (const [row, line] of rows.entries())
    for (const { column, text, tone } of piecesOf(line)) {
      const [left, y] = [box.left + column * cellWidth, top + row * rowHeight];
      const sign = signs[text];
      const position = {
        left,
        baseline: y + 0.74 * rowHeight,
        pixels: 1.66 * cellWidth,
        room: text.length * cellWidth,
      };
      polygons[tone].push(...(sign ? placed(sign, left, y, cellWidth) : written(font, text, position)));
    }
  return polygons;
}

/** @returns the rows with their colours, and never two empty ones in a row */
function rowsOf(scene: CloseUpScene): string[] {
  const rows = drawScene(scene, { ...room, theme: createTheme({ hasColour: true, isAscii: false }) }).map(
    ({ text }) => text,
  );
  const isEmpty = (row = '') => withoutColours(row).trim() === '';
  return rows.filter((row, index) => !isEmpty(row) || !isEmpty(rows[index - 1]));
}

function piecesOf(line: string): { column: number; text: string; tone: Tone }[] {
  let column = 0;
  return line.split('\x1b[').flatMap((part, index) => {
    const [, code = '', text = part] = (index > 0 && /^([\d;]*)m(.*)/.exec(part)) || [];
    const start = column;
    column += text.length;
    return Array.from(text.matchAll(piece), ({ 0: found, index: at }) => ({
      column: start + at + found.search(/\S/),
      text: found.trim(),
      tone: tones[code] ?? 'ink',
    }));
  });
}
