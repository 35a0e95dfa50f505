/** A statechart as shapes, in CSS pixels, and what both layouts share. */
import { type Chart, healthOf, type Token, tokensIn } from '../../pictures/charts/chart.ts';
import type { Statement } from '../../pictures/close-ups/frame.ts';
import type { Health } from '../../words/health.ts';
import { neutralise } from '../../words/line.ts';

export type Drawn = Pick<Chart, 'actor' | 'arrows' | 'lit' | 'states' | 'tokens'>;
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
  readonly caption?: { readonly title: string; readonly asides: readonly Statement[] };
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
  readonly isLit: boolean;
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
  readonly health: Health;
  readonly isActor: boolean;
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
/** In one state. */
export const mostTokens = 3;
const cornerRadius = 10;
const headLength = 7;

export const stateWidth = (name: string) => Math.ceil(name.length * 8.2) + 22;
export const tokenWidth = ({ tokens }: Drawn) => Math.max(0, ...tokens.map((token) => labelOf(token).length)) * 7 + 24;
const labelOf = ({ name, short = name }: Token) => neutralise(name.length > 11 ? short : name);

/** Tokens in the order of their names. In a crowded state, the last one counts the rest. */
export function keyedTokens(chart: Drawn) {
  return chart.states.flatMap((state) => {
    const here = tokensIn(chart, state)
      .map((token) => ({
        key: token.id,
        name: labelOf(token),
        state,
        health: healthOf(token),
        isActor: token.id === chart.actor?.id,
      }))
      .sort((a, b) => (a.name < b.name ? -1 : 1));
    if (here.length <= mostTokens) return here;
    const rest = { key: `more ${state}`, name: `+${here.length - mostTokens + 1}` };
    return here
      .sort((a, b) => Number(b.isActor) - Number(a.isActor))
      .slice(0, mostTokens)
      .map((token, index) => (index < mostTokens - 1 ? token : { ...token, ...rest }));
  });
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
