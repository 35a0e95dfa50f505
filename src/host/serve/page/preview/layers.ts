/** Turns a drawing of the page into layers of filled polygons, in the order of `view/pictures/drawing.tsx`. */

import {
  type Chip,
  type Drawing,
  type Font,
  hexagon,
  type Label,
  type Point,
  widthOf as roomOf,
  type Shape,
} from '../../../../ui/web/frame/drawing.ts';
import { type Layer, placed } from '../png.ts';
import { type Fonts, widthOf, written } from './letters.ts';
import { arc, closed, pointsOf, roundedBox, stroke } from './outlines.ts';
import { colourOfLabel, type Paint, paintOfChip, paintOfGlow, paintOfShape, paintOfWire } from './paint.ts';

/** As in `drawing.css`. The fixed-width fonts are set in narrower letters here, and so a little larger. */
const fontPixels: Readonly<Record<Font, number>> = { large: 18, medium: 14, title: 13.5, text: 12, mono: 13, code: 12 };
const fold = 12;
const lid = 8;
const glow = 5;

export function layersOf({ frames, shapes, wires }: Drawing, fonts: Fonts): Layer[] {
  const ofShapes = (some: readonly Shape[]) => some.flatMap((shape) => layersOfShape(shape, fonts));
  const rank = ({ kind }: Shape) => ['pod', 'note'].indexOf(kind);
  return [
    ...ofShapes(frames),
    ...wires.flatMap((wire) => painted(pointsOf(wire.path), paintOfWire(wire))),
    ...ofShapes(shapes.toSorted((a, b) => rank(a) - rank(b))),
  ];
}

function layersOfShape(shape: Shape, fonts: Fonts): Layer[] {
  const { chips = [], height, kind, labels, width, x, y } = shape;
  const around = { x: -glow, y: -glow, width: width + 2 * glow, height: height + 2 * glow };
  return [
    ...(kind === 'pod' ? painted(closed(roundedBox(around, 10)), paintOfGlow(shape)) : []),
    ...painted(outlineOf(shape), paintOfShape(shape)),
    ...chips.flatMap((chip) => painted(closed(outlineOfChip(chip)), paintOfChip(chip, shape))),
    ...labels.map((label) => ({ colour: colourOfLabel(label, shape), polygons: lettersOf(label, fonts) })),
  ].map(({ colour, polygons }) => ({ colour, polygons: placed(polygons, x, y, 1) }));
}

function painted(line: readonly Point[], { dashes, edge, inside, thickness = 1 }: Paint): Layer[] {
  return [
    ...(inside ? [{ colour: inside, polygons: [line] }] : []),
    ...(edge ? [{ colour: edge, polygons: stroke(line, thickness, dashes) }] : []),
  ];
}

/** One line, which also draws the fold of a document and the lid of a disk. */
function outlineOf({ height, kind, tile, width }: Shape): Point[] {
  const box = { x: 0, y: 0, width, height };
  const rim = (y: number, turns: Point) => arc([width / 2, y], [width / 2, lid], turns);
  switch (kind) {
    case 'text':
      return [];
    case 'pod':
      return closed(hexagon(tile ?? box).map(([x, y]) => [x + (tile ?? box).x, y + (tile ?? box).y]));
    case 'document': {
      const corner = `${width - fold} 0L${width} ${fold}`;
      return pointsOf(`M0 0L${corner}L${width - fold} ${fold}L${corner}L${width} ${height}L0 ${height}L0 0`);
    }
    case 'disk':
      return closed([...rim(lid, [-0.25, 1.25]), ...rim(height - lid, [0.25, 0.75])]);
    default:
      return closed(roundedBox(box, kind === 'capsule' ? 26 : Math.min(kind === 'note' ? 7 : 11, width / 4)));
  }
}

function outlineOfChip(chip: Chip): Point[] {
  const { height, kind, width, x, y } = chip;
  if (kind !== 'tag') return roundedBox(chip, kind === 'container' || kind === 'door' ? 5 : 3);
  return pointsOf(
    `M${x} ${y + height / 2}L${x + 8} ${y}L${x + width} ${y}L${x + width} ${y + height}L${x + 8} ${y + height}`,
  );
}

function lettersOf({ anchor, font, looks = '', text, tone, x, y }: Label, fonts: Fonts) {
  const isPlain = ['text', 'mono', 'code'].includes(font) && !tone && !/strong|face|on-visit/.test(looks);
  const letters = isPlain ? fonts.plain : fonts.bold;
  const [pixels, room] = [fontPixels[font], roomOf(text, font)];
  const before = Math.min(room, widthOf(letters, text) * pixels) * (anchor === 'end' ? 1 : anchor ? 0.5 : 0);
  return written(letters, text, { left: x - before, baseline: y + 0.34 * pixels, pixels, room });
}
