/** The wires of a scene. The browser lays out the places, and the wires are drawn where it has put them. */
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react';
import type { Tier } from '../../../../pictures/scene/scene.ts';
import { type Point, pathOf, type Rectangle } from '../../../frame/drawing.ts';

export interface SceneWire {
  readonly points: readonly Point[];
  /** A `plain` wire has no direction. */
  readonly state: NonNullable<Tier['wire']> | 'plain';
  /** The index of the tier in which it ends. */
  readonly tier?: number;
}

/** Gives the area of an element, relative to the parent of the wires. */
export type AreaOf = (element: Element) => Rectangle;

interface WiresProps {
  readonly measure: (parent: Element, areaOf: AreaOf) => SceneWire[];
  /** Draws what travels on them. */
  readonly children?: (wires: readonly SceneWire[]) => ReactNode;
}

const headLength = 8;
const stopRadius = 9;

export function Wires({ children, measure }: WiresProps) {
  const svg = useRef<SVGSVGElement>(null);
  const [wires, setWires] = useState<readonly SceneWire[]>([]);
  useLayoutEffect(() => {
    const parent = svg.current?.parentElement;
    if (!parent) return;
    const origin = parent.getBoundingClientRect();
    const measured = measure(parent, (element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { x: x - origin.x, y: y - origin.y, width, height };
    });
    setWires((before) => (JSON.stringify(before) === JSON.stringify(measured) ? before : measured));
  }, [measure]);
  return (
    <svg ref={svg} className="sc-wires" aria-hidden="true">
      {wires.map((wire, index) => (
        <WireView key={index} {...wire} />
      ))}
      {children?.(wires)}
    </svg>
  );
}

function WireView({ points, state }: SceneWire) {
  const [[fromX, fromY] = [0, 0], [x, y] = [0, 0]] = points.slice(-2);
  const angle = (Math.atan2(y - fromY, x - fromX) * 180) / Math.PI;
  return (
    <g className={`sc-wire sc-${state}`}>
      <path d={lineOf({ points, state })} />
      <g transform={`translate(${x} ${y}) rotate(${angle})`}>
        {state === 'broken' ? (
          <>
            <circle cx={-stopRadius - 2} r={stopRadius} />
            <path className="sc-cross" d={`M${-stopRadius - 5} -3l6 6m0-6l-6 6`} />
          </>
        ) : (
          state !== 'plain' && <polygon points={`-1,0 ${-headLength - 1},-4.5 ${-headLength - 1},4.5`} />
        )}
      </g>
    </g>
  );
}

/** @returns the SVG path of a wire, which ends below its head */
export function lineOf({ points, state }: SceneWire): string {
  const [[fromX, fromY] = [0, 0], [x, y] = [0, 0]] = points.slice(-2);
  const gap = state === 'plain' ? 0 : headLength;
  const end: Point = [x - gap * Math.sign(x - fromX), y - gap * Math.sign(y - fromY)];
  return pathOf([...points.slice(0, -1), end], 10);
}

/**
 * @param drop  the distance from the top of a place at which a wire meets its side
 * @returns     the way to a place that stands to the right or below
 */
export function wayBetween(from: Rectangle, to: Rectangle, drop = Number.POSITIVE_INFINITY): Point[] {
  const right = from.x + from.width;
  if (to.x < right - 1) {
    const x = to.x + to.width / 2;
    return [
      [x, from.y + from.height],
      [x, to.y],
    ];
  }
  const [startY = 0, endY = 0] = [from, to].map(({ y, height }) => y + Math.min(drop, height / 2));
  const end: Point = [to.x, endY];
  if (Math.abs(startY - endY) < 4) return [[right, endY], end];
  const bendX = right + Math.min(16, (to.x - right) / 3);
  return [[right, startY], [bendX, startY], [bendX, endY], end];
}
