// The outlines of a font's letters as polygons, with which `web` writes the text of preview images.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import opentype from 'opentype.js';

const fileOf = (weight) =>
  createRequire(import.meta.url).resolve(`@fontsource/inter/files/inter-latin-${weight}-normal.woff`);

export const FONT_FILE = fileOf(600);

/** @returns the `Fonts` of src/host/serve/page/preview/letters.ts */
export function letterOutlines() {
  return { bold: outlinesOf(FONT_FILE), plain: outlinesOf(fileOf(400)) };
}

function outlinesOf(file) {
  const font = opentype.parse(new Uint8Array(readFileSync(file)).buffer);
  const latin1 = Array.from({ length: 224 }, (_, index) => String.fromCharCode(32 + index));
  const letters = [...latin1, ...'‘’“”–—…•−'].filter((letter) => font.hasChar(letter));
  return Object.fromEntries(
    letters.map((letter) => {
      const glyph = font.charToGlyph(letter);
      const advance = Math.round((1000 * glyph.advanceWidth) / font.unitsPerEm);
      return [letter, { advance, outline: polygonsOf(glyph.getPath(0, 0, 1000).commands) }];
    }),
  );
}

/** A TrueType outline has lines and quadratic curves. Three lines replace each curve. */
function polygonsOf(commands) {
  const polygons = [];
  for (const { type, x, y, x1, y1 } of commands) {
    if (type === 'M') polygons.push([]);
    const points = polygons.at(-1);
    if (type === 'Q') {
      const [x0, y0] = points.at(-1);
      const along = (t, from, control, to) => (1 - t) ** 2 * from + 2 * t * (1 - t) * control + t ** 2 * to;
      points.push(...[1 / 3, 2 / 3].map((t) => [along(t, x0, x1, x), along(t, y0, y1, y)]));
    }
    if (type !== 'Z') points.push([x, y]);
  }
  return polygons.map((points) => points.map((point) => point.map(Math.round)));
}
