/** The map while it is being drawn: the canvas, the selectable items and the message paths between parts. */
import type { Text } from '../../tutor/text/en.ts';
import type { PartView, PodView } from '../../tutor/view.ts';
import { type Canvas, createCanvas, type Point } from '../picture/canvas.ts';
import type { Style, Theme } from '../theme.ts';
import { glyphs, healthStyle } from '../theme.ts';

/** An item that can be selected with the arrow keys: `cp-1/etcd`, `node/node-2`, `pod/default/web-x`. */
export interface MapItem {
  readonly id: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

export interface Sketch {
  readonly canvas: Canvas;
  readonly theme: Theme;
  readonly text: Text;
  /** Id of the selected item; empty if the map has no selection. */
  readonly marked: string;
  readonly isLarge: boolean;
  readonly items: MapItem[];
  /** Path from a part or node (`node/node-2`) to the API servers, as corner points. */
  readonly ways: Map<string, readonly Point[]>;
}

export function createSketch(
  width: number,
  height: number,
  options: Pick<Sketch, 'isLarge' | 'marked' | 'text' | 'theme'>,
): Sketch {
  return { ...options, canvas: createCanvas(width, height), items: [], ways: new Map() };
}

/** Makes the text at this position selectable, and highlights it if it is selected. */
export function addItem({ canvas, items, marked }: Sketch, id: string, x: number, y: number, width: number): void {
  items.push({ id, x, y, width });
  if (id !== marked) return;
  canvas.put(x, y, '▸');
  canvas.tint(x, y, width, 'selected');
}

/** @returns `◆` for a healthy leader, otherwise the symbol of the part's health */
export function partSign(part: PartView): { readonly glyph: string; readonly style: Style } {
  const isLeading = part.isLeader === true && part.health === 'good';
  return { glyph: isLeading ? '◆' : glyphs[part.health], style: healthStyle[part.health] };
}

const waxing: Readonly<Record<string, string>> = { Pending: '◌', Running: '◕', Terminating: '◑' };

/** The symbol fills as a pod starts: `◌` Pending, `◐` ContainerCreating, `◕` not ready, `●` Running. */
export function podSign({ health, state }: Pick<PodView, 'health' | 'state'>): {
  readonly glyph: string;
  readonly style: Style;
} {
  const isUnderWay = health === 'working' || (health === 'unrevealed' && state !== 'Running');
  return { glyph: (isUnderWay ? waxing[state] : undefined) ?? glyphs[health], style: healthStyle[health] };
}

/** Shortens a pod's name in the middle (`web-7d…abcde`), because its end distinguishes the replicas. */
export function shorten(name: string, width: number): string {
  if (name.length <= width) return name;
  if (width < 7) return `…${name.slice(name.length - Math.max(0, width - 1))}`.slice(0, Math.max(0, width));
  const tail = Math.min(5, Math.floor((width - 1) / 2));
  return `${name.slice(0, width - 1 - tail)}…${name.slice(-tail)}`;
}
