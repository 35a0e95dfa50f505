/** The image that chats and social networks show for a link: the page's title and its subject, beside the page's drawing of a scene. */

import type { ClusterScene } from '../../../../ui/pictures/scene/cluster-scene.ts';
import { logo } from '../../../../ui/web/site/logo.ts';
import { wrap } from '../../../../ui/words/line.ts';
import { type Layer, placed, pngOf } from '../png.ts';
import { layersOf } from './layers.ts';
import { type Fonts, widthOf, writable, written } from './letters.ts';
import { closed, roundedBox, stroke } from './outlines.ts';
import { colours } from './paint.ts';
import { stillDrawingOf } from './still-drawing.ts';

export interface Heading {
  readonly title: string;
  /** May be empty. */
  readonly subject: string;
}

const size = { width: 1_200, height: 630 };
const column = { left: 48, width: 348 };
const panel = { x: 432, y: 28, width: 740, height: 574 };
const padding = 32;
/** A chat shows the image at less than half its size, so the scene is laid out for a small room and then enlarged. */
const room = { width: 540, height: 410 };
const largestScale = 2.2;

export function drawPreview(heading: Heading, scene: ClusterScene, fonts: Fonts): Uint8Array {
  const border = closed(roundedBox(panel, 24));
  return pngOf(size, colours.back, [
    ...headingLayers(heading, fonts),
    { colour: colours.panel, polygons: [border] },
    { colour: colours.line, polygons: stroke(border, 1.5) },
    ...sceneLayers(scene, fonts),
  ]);
}

/** A drawing may leave a part of its room empty, so only its shapes are fitted into the panel. */
function sceneLayers(scene: ClusterScene, fonts: Fonts): Layer[] {
  const drawing = stillDrawingOf(scene, room);
  const all = [...drawing.frames, ...drawing.shapes];
  const [left, top] = [Math.min(...all.map(({ x }) => x)), Math.min(...all.map(({ y }) => y))];
  const width = Math.max(...all.map((shape) => shape.x + shape.width)) - left;
  const height = Math.max(...all.map((shape) => shape.y + shape.height)) - top;
  const scale = Math.min(largestScale, (panel.width - 2 * padding) / width, (panel.height - 2 * padding) / height);
  const x = panel.x + panel.width / 2 - (left + width / 2) * scale;
  const y = panel.y + panel.height / 2 - (top + height / 2) * scale;
  return layersOf(drawing, fonts).map((layer) => ({ ...layer, polygons: placed(layer.polygons, x, y, scale) }));
}

function headingLayers({ subject, title }: Heading, { bold, plain }: Fonts): Layer[] {
  const { left, width } = column;
  const [lines, below] = [linesOf(writable(bold, title), 14, 5), linesOf(writable(plain, subject), 23, 4)];
  const pixels = Math.min(50, ...lines.map((line) => width / widthOf(bold, line)));
  const top = 350 + 0.8 * pixels - (1.16 * pixels * lines.length + 37 * below.length) / 2 - 20;
  const end = top + 1.16 * pixels * (lines.length - 1);
  const name = written(bold, 'k8s-descompuesto', { left: left + 56, baseline: 82, pixels: 27, room: width });
  const titled = lines.flatMap((line, row) =>
    written(bold, line, { left, baseline: top + 1.16 * pixels * row, pixels, room: width }),
  );
  const subtitled = below.flatMap((line, row) =>
    written(plain, line, { left, baseline: end + 54 + 37 * row, pixels: 28, room: width }),
  );
  return [
    { colour: colours.ink, polygons: [...name, ...titled] },
    { colour: colours.accent, polygons: [...placed(logo, left, 51, 1.35), ...subtitled] },
  ];
}

/** A long text gets longer lines, and so smaller letters. Only a very long one is cut. */
function linesOf(text: string, letters: number, most: number): string[] {
  const longestWord = Math.max(...text.split(' ').map(({ length }) => length));
  const wrapped = [1, 1.25, 1.5].map((factor) =>
    wrap(text, Math.max(Math.min(longestWord, 30), Math.round(factor * letters))),
  );
  return wrapped.find(({ length }) => length <= most) ?? (wrapped.at(-1) ?? []).slice(0, most);
}
