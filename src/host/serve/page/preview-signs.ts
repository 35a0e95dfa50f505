/** The terminal's lines and signs as clockwise polygons, because the font of the preview images has none. */
import type { Polygon } from './png.ts';

/** The unit of all lengths is the width of a cell. */
export const cellHeight = 2;

const [thin, thick] = [0.12, 0.26];

const box = (left: number, top: number, right: number, bottom: number): Polygon => [
  [left, top],
  [right, top],
  [right, bottom],
  [left, bottom],
];

const square = (side: number) => box(0.5 - side / 2, 1 - side / 2, 0.5 + side / 2, 1 + side / 2);

/** A regular polygon around the cell's centre, whose first corner points to the right. */
const regular = (corners: number, radius: number): Polygon =>
  Array.from({ length: corners }, (_, corner) => {
    const angle = (2 * Math.PI * corner) / corners;
    return [0.5 + radius * Math.cos(angle), 1 + radius * Math.sin(angle)];
  });

/** @param directions  from the cell's centre: `u`, `d`, `l` and `r`; a capital is a thick line */
function lines(directions: string): Polygon[] {
  return [...directions].map((direction) => {
    const towards = direction.toLowerCase();
    const half = (direction === towards ? thin : thick) / 2;
    return box(
      towards === 'l' ? 0 : 0.5 - half,
      towards === 'u' ? 0 : 1 - half,
      towards === 'r' ? 1 : 0.5 + half,
      towards === 'd' ? cellHeight : 1 + half,
    );
  });
}

const directionsOf = {
  '─': 'lr',
  '│': 'ud',
  '╭': 'dr',
  '╮': 'dl',
  '╰': 'ur',
  '╯': 'ul',
  '├': 'udr',
  '┤': 'udl',
  '║': 'UD',
  '━': 'LR',
  '┃': 'UD',
  '┏': 'DR',
  '┓': 'DL',
  '┗': 'UR',
  '┣': 'UDR',
  '┳': 'DLR',
  '╂': 'UDlr',
};

const tick: Polygon = [
  [0, 1],
  [0.16, 0.86],
  [0.38, 1.12],
  [0.86, 0.46],
  [1.02, 0.6],
  [0.4, 1.46],
];

export const signs: Readonly<Record<string, readonly Polygon[]>> = {
  ...Object.fromEntries(Object.entries(directionsOf).map(([sign, directions]) => [sign, lines(directions)])),
  '[': [box(0.5, 0.35, 0.62, 1.65), box(0.5, 0.35, 0.9, 0.47), box(0.5, 1.53, 0.9, 1.65)],
  ']': [box(0.38, 0.35, 0.5, 1.65), box(0.1, 0.35, 0.5, 0.47), box(0.1, 1.53, 0.5, 1.65)],
  '■': [square(0.86)],
  '□': [square(0.86), square(0.62).toReversed()],
  '▪': [square(0.5)],
  '·': [square(0.2)],
  '⋯': [-0.35, 0, 0.35].map((shift) => box(0.42 + shift, 0.92, 0.58 + shift, 1.08)),
  '▌': [box(0, 0, 0.4, cellHeight)],
  '●': [regular(16, 0.46)],
  '⊘': [regular(16, 0.5), regular(16, 0.36).toReversed(), box(0.14, 0.94, 0.86, 1.06)],
  '◆': [regular(4, 0.6)],
  '▸': [regular(3, 0.5), ...lines('l')],
  '◂': [regular(3, -0.5), ...lines('r')],
  '✓': [tick],
};
