/** The image that chats and social networks show for a link: the page's title and its subject, beside the scene of the first page. */
import { wrap } from '../../../ui/tutor/line.ts';
import type { Panorama } from '../../../ui/tutor/panorama/panorama.ts';
import { drawPanorama } from '../../../ui/web/drawing/draw-panorama.ts';
import { logo } from '../../../ui/web/logo.ts';
import { type Polygon, pngOf } from './png.ts';
import { polygonsOf } from './preview-scene.ts';

/** The outline of each letter in thousandths of the font's size. `scripts/letters.mjs` makes them. */
export type Font = Readonly<Record<string, { readonly advance: number; readonly outline: readonly Polygon[] }>>;

const size = { width: 1_200, height: 630 };
const margin = 64;
const scene = { left: 650, width: 500, drawnWidth: 560 };

export function drawPreview(title: string, subject: string, font: Font, picture: Panorama): Uint8Array {
  const lettersOf = (text: string) => [...text].flatMap((letter) => font[letter] ?? font['?'] ?? []);
  const widthOf = (text: string) => lettersOf(text).reduce((sum, { advance }) => sum + advance, 0) / 1_000;
  /** A line that is too long for the room left of the scene gets smaller. */
  const write = (text: string, left: number, baseline: number, pixels: number, room = scene.left - 40 - left) => {
    const scale = Math.min(pixels, room / widthOf(text)) / 1_000;
    let x = left;
    return lettersOf(text).flatMap(({ advance, outline }) => {
      x += advance * scale;
      return placed(outline, x - advance * scale, baseline, scale);
    });
  };
  const drawing = drawPanorama(picture, { width: scene.drawnWidth });
  const { alive, labels, outlines } = polygonsOf(drawing);
  const names = labels.flatMap(({ anchor, font: own, text, x, y }) => {
    const pixels = own === 'title' ? 14 : 11;
    const before = widthOf(text) * pixels * (anchor === 'end' ? 1 : anchor === 'middle' ? 0.5 : 0);
    return write(text, x - before, y + pixels / 3, pixels, drawing.width);
  });
  const scale = scene.width / drawing.width;
  const inScene = (polygons: readonly Polygon[]) =>
    placed(polygons, scene.left, (size.height - drawing.height * scale) / 2, scale);
  const lines = wrap(title, 17).slice(0, 4);
  const top = 350 - 36 * lines.length;
  const below = wrap(subject, 32).slice(0, 2);
  return pngOf(
    size,
    [15, 20, 32],
    [
      { colour: [92, 106, 137], polygons: inScene(outlines) },
      { colour: [91, 216, 152], polygons: inScene(alive) },
      {
        colour: [255, 255, 255],
        polygons: [
          ...inScene(names),
          ...write('k8s-descompuesto', margin + 78, 114, 38),
          ...lines.flatMap((line, row) => write(line, margin, top + 72 * row, 60)),
        ],
      },
      {
        colour: [122, 167, 255],
        polygons: [
          ...placed(logo, margin, 70, 1.9),
          ...below.flatMap((line, row) => write(line, margin, top + 72 * lines.length + 44 * row, 34)),
        ],
      },
    ],
  );
}

function placed(polygons: readonly Polygon[], left: number, top: number, scale: number): Polygon[] {
  return polygons.map((polygon) => polygon.map(([x, y]) => [left + x * scale, top + y * scale]));
}
