/** A statechart as shapes, in CSS pixels, and what both layouts share. */
import type { Chart, Token } from '../../tutor/charts/chart.ts';

export type Drawn = Pick<Chart, 'arrows' | 'states' | 'tokens'>;
export type Point = readonly [x: number, y: number];

export interface ChartLayout {
  readonly width: number;
  readonly height: number;
  readonly states: readonly StateShape[];
  readonly arrows: readonly ArrowShape[];
  readonly tokens: readonly TokenShape[];
}

export interface ChartBlock extends ChartLayout {
  readonly kind: 'chart';
  readonly description: string;
}

export interface StateShape {
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly isHeld: boolean;
}

export interface ArrowShape {
  readonly key: string;
  /** With its head. */
  readonly path: string;
  readonly isTaken: boolean;
  /** A dotted line from a label that stands apart. */
  readonly leader?: string;
  /** `y` is the middle of the first line. */
  readonly label: {
    readonly x: number;
    readonly y: number;
    readonly anchor: 'middle' | 'start';
    readonly lines: readonly string[];
  };
}

export interface TokenShape {
  readonly key: string;
  readonly name: string;
  /** The centre of the token. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** The widths of letters follow from the fonts in `style/chart.css`. */
export const labelLetter = 6.7;
export const lineHeight = 16;
export const nameHeight = 36;
export const tokenHeight = 20;
export const tokenGap = 4;
export const margin = 4;
const cornerRadius = 10;
const headLength = 7;

export const stateWidth = (name: string) => Math.ceil(name.length * 8.2) + 22;
export const tokenWidth = ({ tokens }: Drawn) => Math.max(0, ...tokens.map(({ name }) => name.length)) * 7 + 24;

/** Tokens in a fixed order, so that none changes its place because another has moved last. */
export function keyedTokens({ tokens }: Drawn): (Token & { readonly key: string; readonly state: string })[] {
  const sorted = [...tokens].sort(
    (a, b) => Number(a.name.startsWith('+')) - Number(b.name.startsWith('+')) || (a.name < b.name ? -1 : 1),
  );
  return sorted.map((token, index) => ({
    ...token,
    key: `${token.name} ${index - sorted.findIndex(({ name }) => name === token.name)}`,
    state: token.path[token.at] ?? '',
  }));
}

/** A path through points with right angles between them, with round corners and a head. */
export function arrowPath(points: readonly Point[]): string {
  const towards = ([x, y]: Point, [toX, toY]: Point, most: number): Point => {
    const length = Math.min(most, Math.hypot(toX - x, toY - y) / 2);
    return [x + Math.sign(toX - x) * length, y + Math.sign(toY - y) * length];
  };
  const parts = points.map((point, index) => {
    const [before, after] = [points[index - 1], points[index + 1]];
    if (!before) return `M${point}`;
    if (after) return `L${towards(point, before, cornerRadius)}Q${point} ${towards(point, after, cornerRadius)}`;
    const [x, y] = point;
    const [backX, backY] = [Math.sign(before[0] - x) * headLength, Math.sign(before[1] - y) * headLength];
    const wing = (side: number): Point => [x + backX + side * 0.65 * backY, y + backY + side * 0.65 * backX];
    return `L${point}M${wing(1)}L${point}L${wing(-1)}`;
  });
  return parts.join('');
}
