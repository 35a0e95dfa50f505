/** A drawing as plain data, which one component turns into SVG. Text is fitted by the usual width of its letters, so that no browser is needed. */

import type { State } from '../../pictures/facts/thing.ts';
import type { Health } from '../../words/health.ts';
import { glyphs } from '../../words/health.ts';
import { cells, clip, neutraliseLine } from '../../words/line.ts';
import type { PageAction } from './controls.ts';

export interface Drawing {
  readonly width: number;
  readonly height: number;
  /** CSS pixels for each unit, at least 1. Without it, the style sheet scales the drawing to its place. */
  readonly zoom?: number | undefined;
  /** For screen readers. */
  readonly description: string;
  /** These lie behind the wires. */
  readonly frames: readonly Shape[];
  readonly wires: readonly Wire[];
  readonly shapes: readonly Shape[];
  readonly flights: readonly Flight[];
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Rectangle extends Size {
  readonly x: number;
  readonly y: number;
}

/** The outline of a shape. A `box` stands around other shapes, and a `text` has no outline. */
export type ShapeKind = 'box' | 'capsule' | 'card' | 'disk' | 'document' | 'note' | 'pod' | 'text' | 'window';

export interface Shape extends Rectangle {
  /** A shape with the same key in the next drawing glides to its new place. */
  readonly key: string;
  readonly kind: ShapeKind;
  readonly health: Health;
  /** Classes for the style sheet, such as `dimmed` or `dashed`. */
  readonly looks: string;
  /** The positions of labels, chips, buttons and the tile are relative to the shape. */
  readonly labels: readonly Label[];
  readonly chips?: readonly Chip[] | undefined;
  readonly buttons?: readonly ShapeButton[] | undefined;
  /** The hexagon of a pod, if its details take the rest of the shape. */
  readonly tile?: Rectangle | undefined;
  /** Where a new pod comes from. */
  readonly from?: Point | undefined;
  /** All that it says, uncut. */
  readonly name?: string | undefined;
  readonly action?: PageAction | undefined;
}

export interface Label {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly font: Font;
  /** Without it, the font's own colour. */
  readonly tone?: Health | undefined;
  readonly anchor?: 'end' | 'middle' | undefined;
  readonly looks?: string | undefined;
}

/** A small body behind a label or between labels: a tag, a container, a file, a gauge and its level, a visit, a line. */
export interface Chip extends Rectangle {
  readonly kind: 'container' | 'door' | 'file' | 'gauge' | 'level' | 'rule' | 'tag' | 'visit';
  readonly looks: string;
}

/** A button of a control. */
export interface ShapeButton extends Rectangle {
  readonly key: string;
  readonly kind: 'delete' | 'send' | 'step' | 'switch';
  readonly text: string;
  /** What it does, and the command that it runs. */
  readonly name: string;
  readonly line: string;
  /** Undefined if it can do nothing now. */
  readonly action: PageAction | undefined;
  readonly isOn?: boolean | undefined;
}

export interface Wire {
  /** A wire with the same key in the next drawing follows its ends. */
  readonly key?: string | undefined;
  readonly path: string;
  /** `plane` carries the messages of the components; `head` is an arrowhead. */
  readonly kind: 'head' | 'plane' | 'request' | 'use';
  readonly health: Health;
  readonly looks?: string | undefined;
}

/** A message or a request. It travels along its path once, when its key first appears. */
export interface Flight {
  readonly key: string;
  readonly path: string;
  readonly health: Health;
  /** The position in a series of messages. Each message starts after the earlier messages. */
  readonly turn: number;
  readonly isSlow?: boolean;
  /** It travels again and again, for as long as the drawing has it. */
  readonly isRecorded?: boolean;
  readonly looks?: string | undefined;
  /** Where a request was lost. */
  readonly lostAt?: Point | undefined;
}

export type Point = readonly [x: number, y: number];

/** The least size of what a finger taps. */
export const targetSize = 44;

/** In a wide typeface, so that the text fits in every other one too. `drawing.css` has the sizes of these fonts. */
const letterWidths = { large: 11.6, medium: 9, title: 8.8, text: 6.9, mono: 7.3, code: 6.65 };
export type Font = keyof typeof letterWidths;

export function widthOf(text: string, font: Font): number {
  if (font === 'mono' || font === 'code') return Math.ceil(cells(text) * letterWidths[font]);
  const countOf = (letters: RegExp) => text.match(letters)?.length ?? 0;
  const letters = cells(text) - 0.42 * countOf(/[ijlftr .,:;/·'-]/g) + 0.45 * countOf(/[mwMW%=+→●◐▲✗✓⊘×]/g);
  return Math.ceil((letters + 0.15 * countOf(/[A-Z0-9]/g)) * 1.06 * letterWidths[font]);
}

/** @returns the first of the texts that fits, or else the last one cut */
export function fitted(width: number, font: Font, ...texts: readonly string[]): string {
  const plain = texts.map(neutraliseLine);
  const whole = plain.find((text) => widthOf(text, font) <= width);
  if (whole !== undefined) return whole;
  let line = plain.at(-1) ?? '';
  for (let letters = Math.floor(width / letterWidths[font]); letters > 0 && widthOf(line, font) > width; letters--)
    line = clip(line, letters);
  return line;
}

/** A state always has a sign, so that colour is not needed to read it. */
export function stateWords({ health, word }: State): string {
  return word === '' ? '' : `${glyphs[health]} ${word}`;
}

export function contains(outer: Rectangle, inner: Rectangle): boolean {
  return (
    outer.x <= inner.x &&
    outer.y <= inner.y &&
    inner.x + inner.width <= outer.x + outer.width &&
    inner.y + inner.height <= outer.y + outer.height
  );
}

export const topOf = ({ x, y, width }: Rectangle): Point => [x + width / 2, y];
export const bottomOf = ({ x, y, width, height }: Rectangle): Point => [x + width / 2, y + height];
export const leftOf = ({ x, y, height }: Rectangle): Point => [x, y + height / 2];
export const rightOf = ({ x, y, width, height }: Rectangle): Point => [x + width, y + height / 2];
export const middleOf = ({ x, y, width, height }: Rectangle): Point => [x + width / 2, y + height / 2];

/** From one point to another: vertically to `y`, across, and vertically again. */
export function elbow(from: Point, to: Point, y = (from[1] + to[1]) / 2): Point[] {
  return [from, [from[0], y], [to[0], y], to];
}

/** @returns an SVG path through the points, with round corners */
export function pathOf(points: readonly Point[], radius = 9): string {
  const near = ([x, y]: Point, [toX, toY]: Point) => {
    const share = Math.min(0.5, radius / (Math.hypot(toX - x, toY - y) || 1));
    return rounded([x + (toX - x) * share, y + (toY - y) * share]);
  };
  const parts = points.map((point, index) => {
    const [before, after] = [points[index - 1], points[index + 1]];
    if (before && after) return `L${near(point, before)}Q${rounded(point)} ${near(point, after)}`;
    return `${before ? 'L' : 'M'}${rounded(point)}`;
  });
  return parts.join('');
}

/** @returns the path of a curve that leaves and arrives in one direction, vertically or horizontally */
export function curve(from: Point, to: Point, isVertical: boolean): string {
  const [x, y] = [(from[0] + to[0]) / 2, (from[1] + to[1]) / 2];
  const bend = (end: Point) => rounded(isVertical ? [end[0], y] : [x, end[1]]);
  return `M${rounded(from)}C${bend(from)} ${bend(to)} ${rounded(to)}`;
}

/** @returns the path of an arrowhead at the last point */
export function arrowhead(points: readonly Point[]): string {
  const [[fromX, fromY] = [0, 0], [x, y] = [0, 0]] = points.slice(-2);
  const angle = Math.atan2(y - fromY, x - fromX);
  const barb = (turn: number) => rounded([x - 7 * Math.cos(angle + turn), y - 7 * Math.sin(angle + turn)]);
  return `M${barb(0.55)}L${rounded([x, y])}L${barb(-0.55)}`;
}

/** The corners of a pod's tile, which stands on a point, from the top clockwise. */
export function hexagon({ width, height }: Size): Point[] {
  const [middle, quarter] = [width / 2, height / 4];
  return [
    [middle, 0],
    [width, quarter],
    [width, 3 * quarter],
    [middle, height],
    [0, 3 * quarter],
    [0, quarter],
  ];
}

function rounded(point: Point): string {
  return point.map((value) => Math.round(10 * value) / 10).join(' ');
}
