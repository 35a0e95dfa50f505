/** A measured part of a drawing, with its corner at 0, 0. A layout puts pieces together in rows and stacks, and so learns whether they fit before anything is drawn. */

import {
  type Chip,
  type Font,
  fitted,
  type Label,
  type Shape,
  type ShapeButton,
  type Size,
  widthOf,
} from '../../frame/drawing.ts';

export interface Piece extends Size {
  readonly shapes: readonly Shape[];
  /** These belong to no shape yet. `enclosed` gives them one. */
  readonly labels: readonly Label[];
  readonly chips: readonly Chip[];
  readonly buttons: readonly ShapeButton[];
}

export type Placed = readonly [piece: Piece, x: number, y: number];

/** Where a piece stands in more room than it needs: 0 at the start, 0.5 in the middle, 1 at the end. */
export type Alignment = 0 | 0.5 | 1;

const lineHeights: Readonly<Record<Font, number>> = { large: 23, medium: 19, title: 18, text: 16, mono: 16, code: 15 };

export function space(width: number, height: number): Piece {
  return { width, height, shapes: [], labels: [], chips: [], buttons: [] };
}

/** Rows and stacks leave no gap for it. */
export const nothing = space(0, 0);

const isSomething = ({ width, height }: Size) => width > 0 || height > 0;

interface TextOptions extends Pick<Label, 'looks' | 'tone'> {
  /** A longer text is cut. */
  readonly most?: number;
}

/** One line. It is anchored in its middle, because most typefaces are narrower than it is measured. */
export function text(content: string, font: Font, { most = 260, ...rest }: TextOptions = {}): Piece {
  if (content === '') return nothing;
  const line = fitted(most, font, content);
  const [width, height] = [widthOf(line, font), lineHeights[font]];
  return {
    ...space(width, height),
    labels: [{ x: width / 2, y: height / 2, text: line, font, anchor: 'middle', ...rest }],
  };
}

/** Breaks a sentence between its words. */
export function paragraph(content: string, font: Font, options: TextOptions & { most: number }, alignment: Alignment) {
  const lines: string[] = [];
  for (const word of content.split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && widthOf(longer, font) <= options.most) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  const most = Math.max(options.most, 260);
  return stack(
    lines.map((line) => text(line, font, { ...options, most })),
    0,
    alignment,
  );
}

/** Pieces at places of their own, the later ones in front. */
export function placed(size: Size, parts: readonly Placed[]): Piece {
  const moved = <Part extends { readonly x: number; readonly y: number }>(partsOf: (piece: Piece) => readonly Part[]) =>
    parts.flatMap(([piece, x, y]) => partsOf(piece).map((part) => ({ ...part, x: part.x + x, y: part.y + y })));
  return {
    width: size.width,
    height: size.height,
    shapes: moved(({ shapes }) => shapes),
    labels: moved(({ labels }) => labels),
    chips: moved(({ chips }) => chips),
    buttons: moved(({ buttons }) => buttons),
  };
}

export function row(pieces: readonly Piece[], gap: number, alignment: Alignment = 0.5): Piece {
  const some = pieces.filter(isSomething);
  const height = Math.max(0, ...some.map((piece) => piece.height));
  let x = 0;
  const parts = some.map((piece): Placed => {
    x += piece.width + gap;
    return [piece, x - piece.width - gap, (height - piece.height) * alignment];
  });
  return placed({ width: Math.max(0, x - gap), height }, parts);
}

export function stack(pieces: readonly Piece[], gap: number, alignment: Alignment = 0.5): Piece {
  const some = pieces.filter(isSomething);
  const width = Math.max(0, ...some.map((piece) => piece.width));
  let y = 0;
  const parts = some.map((piece): Placed => {
    y += piece.height + gap;
    return [alignment === 0 ? flushLeft(piece) : piece, (width - piece.width) * alignment, y - piece.height - gap];
  });
  return placed({ width, height: Math.max(0, y - gap) }, parts);
}

/** Anchors the texts at the piece's left edge there, so that they line up in every typeface. */
function flushLeft(piece: Piece): Piece {
  const isAtEdge = ({ anchor, font, text: line, x }: Label) => anchor === 'middle' && x === widthOf(line, font) / 2;
  return {
    ...piece,
    labels: piece.labels.map((each) => (isAtEdge(each) ? { ...each, x: 0, anchor: undefined } : each)),
  };
}

/** Rows of at most `most` in width, one below the other. */
export function flow(
  pieces: readonly Piece[],
  most: number,
  [across, down]: readonly [number, number],
  alignment: Alignment = 0.5,
) {
  const rows: Piece[][] = [];
  let used = Infinity;
  for (const piece of pieces.filter(isSomething)) {
    used += across + piece.width;
    if (used > most || rows.length === 0) {
      rows.push([]);
      used = piece.width;
    }
    rows.at(-1)?.push(piece);
  }
  return stack(
    rows.map((each) => row(each, across, 0)),
    down,
    alignment,
  );
}

/** One piece at each end of a row that is at least `width` wide. */
export function apart(left: Piece, right: Piece, width: number, gap = 12): Piece {
  return within(row([flushLeft(left), right], Math.max(gap, width - left.width - right.width)), { width }, 0);
}

export function padded(piece: Piece, across: number, top: number, bottom = top): Piece {
  return placed({ width: piece.width + 2 * across, height: piece.height + top + bottom }, [[piece, across, top]]);
}

/** Gives a piece at least this size. */
export function within(piece: Piece, least: Partial<Size>, across: Alignment = 0.5, down: Alignment = 0.5): Piece {
  const [width, height] = [Math.max(piece.width, least.width ?? 0), Math.max(piece.height, least.height ?? 0)];
  return placed({ width, height }, [[piece, (width - piece.width) * across, (height - piece.height) * down]]);
}

export function onChip(piece: Piece, kind: Chip['kind'], looks = ''): Piece {
  return { ...piece, chips: [{ x: 0, y: 0, width: piece.width, height: piece.height, kind, looks }, ...piece.chips] };
}

export type Outline = Omit<Shape, 'buttons' | 'chips' | 'height' | 'labels' | 'width' | 'x' | 'y'>;

/** Makes a shape of the piece's size, which takes its labels, chips and buttons. The shapes in it lie in front. */
export function enclosed(piece: Piece, outline: Outline): Piece {
  const { buttons, chips, height, labels, shapes, width } = piece;
  const shape = { ...outline, x: 0, y: 0, width, height, labels, chips, buttons };
  return { ...space(width, height), shapes: [shape, ...shapes] };
}

/** A shape that stands for no thing, such as a caption. */
export function loose(key: string, piece: Piece): Piece {
  return isSomething(piece) ? enclosed(piece, { key, kind: 'text', health: 'unrevealed', looks: '' }) : nothing;
}
