/** The image that chats and social networks show for a link: the page's title and its subject, with a picture of a cluster. */

import type { ByNodeScene } from '../../../ui/pictures/scene/cluster-scene.ts';
import type { CloseUpScene } from '../../../ui/pictures/scene/scene.ts';
import { drawByNode } from '../../../ui/web/drawing/by-node/draw-by-node.ts';
import { logo } from '../../../ui/web/site/logo.ts';
import { wrap } from '../../../ui/words/line.ts';
import { type Polygon, placed, pngOf } from './png.ts';
import { closeUpPolygons } from './preview-close-up.ts';
import { type Font, widthOf, written } from './preview-letters.ts';
import { polygonsOf } from './preview-scene.ts';

const size = { width: 1_200, height: 630 };
const margin = 64;
const scene = { left: 650, width: 500, drawnWidth: 560 };
const colours = {
  back: [15, 20, 32],
  wire: [92, 106, 137],
  dim: [163, 174, 197],
  good: [91, 216, 152],
  ink: [255, 255, 255],
  accent: [122, 167, 255],
} as const;

/** The title stands beside the cluster of the first page. */
export function drawPreview(title: string, subject: string, font: Font, picture: ByNodeScene): Uint8Array {
  const write = (text: string, left: number, baseline: number, pixels: number, room = scene.left - 40 - left) =>
    written(font, text, { left, baseline, pixels, room });
  const drawing = drawByNode(picture, { width: scene.drawnWidth, isLarge: true });
  const { alive, labels, outlines } = polygonsOf(drawing);
  const names = labels.flatMap(({ anchor, font: own, text, x, y }) => {
    const pixels = own === 'title' || own === 'medium' ? 14 : 11;
    const before = widthOf(font, text) * pixels * (anchor === 'end' ? 1 : anchor === 'middle' ? 0.5 : 0);
    return write(text, x - before, y + pixels / 3, pixels, drawing.width);
  });
  const scale = scene.width / drawing.width;
  const inScene = (polygons: readonly Polygon[]) =>
    placed(polygons, scene.left, (size.height - drawing.height * scale) / 2, scale);
  const lines = wrap(title, 17).slice(0, 4);
  const top = 350 - 36 * lines.length;
  const below = wrap(subject, 32).slice(0, 2);
  return pngOf(size, colours.back, [
    { colour: colours.wire, polygons: inScene(outlines) },
    { colour: colours.good, polygons: inScene(alive) },
    {
      colour: colours.ink,
      polygons: [
        ...inScene(names),
        ...write('k8s-descompuesto', margin + 78, 114, 38),
        ...lines.flatMap((line, row) => write(line, margin, top + 72 * row, 60)),
      ],
    },
    {
      colour: colours.accent,
      polygons: [
        ...placed(logo, margin, 70, 1.9),
        ...below.flatMap((line, row) => write(line, margin, top + 72 * lines.length + 44 * row, 34)),
      ],
    },
  ]);
}

/** The title stands above the lesson's first picture, which needs the whole width. */
export function drawOpenerPreview(title: string, subject: string, font: Font, picture: CloseUpScene): Uint8Array {
  const width = size.width - 2 * margin;
  const write = (text: string, left: number, baseline: number, pixels: number, room: number) =>
    written(font, text, { left, baseline, pixels, room });
  const { accent, dim, good, ink } = closeUpPolygons(picture, font, { left: margin, top: 200, width, height: 390 });
  return pngOf(size, colours.back, [
    { colour: colours.dim, polygons: dim },
    { colour: colours.good, polygons: good },
    {
      colour: colours.ink,
      polygons: [...ink, ...write(title, margin, 104, 56, 720), ...write('k8s-descompuesto', 896, 94, 28, 240)],
    },
    {
      colour: colours.accent,
      polygons: [...accent, ...placed(logo, 844, 64, 1.3), ...write(subject, margin, 156, 32, width)],
    },
  ]);
}
