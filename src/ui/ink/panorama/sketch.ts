/** A picture while it is being drawn: the canvas, what can be selected, and the ways along which messages travel. */
import type { Words } from '../../tutor/panorama/words.ts';
import type { Canvas, Point } from '../canvas.ts';
import type { Theme } from '../theme.ts';
import { type Form, fitRow, type Label, widthOf, widthOfRow } from './labels.ts';

/** Where something is written. A click or the arrow keys select it by its id: `cp-1/etcd`, `node/node-2`, `pod/default/web-x`. */
export interface MapItem {
  readonly id: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

export interface Sketch {
  readonly canvas: Canvas;
  readonly words: Words;
  readonly items: MapItem[];
  /** By the keys of things. */
  readonly places: Map<string, MapItem>;
  /** From a part, a node (`node/node-2`) or `laptop` to the API server, as corner points. */
  readonly ways: Map<string, readonly Point[]>;
  /** From the card above the nodes to each pod, by the pod's key. */
  readonly wires: Map<string, readonly Point[]>;
}

/** Highlights the selected item. */
export function mark(canvas: Canvas, items: readonly MapItem[], marked: string | undefined, theme: Theme): void {
  const item = items.find(({ id }) => id === marked);
  if (!item) return;
  canvas.tint(item.x, item.y, item.width, 'selected');
  // Without attributes, only a sign shows the selection.
  if (theme.isPlain) canvas.put(item.x, item.y, '▸');
}

export interface RowSpace extends Point {
  readonly width: number;
}

/** @returns the first free cell after the label */
function writeLabel(
  { canvas, items, places }: Sketch,
  { id, key }: Label,
  form: Form,
  { x, y, width }: RowSpace,
): number {
  let column = x;
  for (const [text, style, own] of form) {
    const used = canvas.write(column, y, text, style, x + width - column);
    if (own !== undefined && used > 0) items.push({ id: own, x: column, y, width: used });
    column += used;
  }
  if (column === x) return x;
  if (id !== undefined) items.push({ id, x, y, width: column - x });
  places.set(key, { id: id ?? key, x, y, width: column - x });
  return column;
}

/** Writes labels side by side, as fully as they fit. @returns the first cell that they take and the first after them */
export function writeRow(
  sketch: Sketch,
  labels: readonly Label[],
  space: RowSpace,
  { gap = 1, isCentred = false } = {},
): readonly [from: number, to: number] {
  const forms = fitRow(labels, space.width, gap);
  const start = space.x + (isCentred ? Math.max(0, Math.floor((space.width - widthOfRow(forms, gap)) / 2)) : 0);
  let end = start - gap;
  for (const [index, label] of labels.entries()) {
    const form = forms[index] ?? [];
    if (widthOf(form) === 0) continue;
    const x = end + gap;
    if (end >= start) sketch.canvas.write(end, space.y, ' '.repeat(gap), undefined, space.x + space.width - end);
    end = writeLabel(sketch, label, form, { x, y: space.y, width: space.x + space.width - x });
  }
  return [start, Math.max(start, Math.min(end, space.x + space.width))];
}

/** Writes labels into a line that is already drawn, with a space at each side. */
export function writeOnLine(sketch: Sketch, labels: readonly Label[], { x, y, width }: RowSpace): void {
  const [from, to] = writeRow(sketch, labels, { x: x + 1, y, width: width - 2 });
  if (to > from) for (const column of [from - 1, to]) sketch.canvas.put(column, y, ' ');
}
