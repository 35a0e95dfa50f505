/** Draws the thing that travels in a step of a replay or a motion. It stays in front of its receiver, so that a still picture shows it too. */
import { useLayoutEffect, useRef, useState } from 'react';
import type { Move } from '../../../../pictures/close-ups/frame.ts';
import type { CloseUpBlock } from '../../../frame/picture-blocks.ts';
import { variables } from './shapes.tsx';

interface Point {
  readonly x: number;
  readonly y: number;
}

/** In percent of the drawing, so that it holds under any zoom. */
interface Way {
  readonly from: Point;
  readonly to: Point;
  /** In radians, as seen on the screen. */
  readonly angle: number;
}

interface MoveProps {
  readonly move: Move;
  readonly travel: CloseUpBlock['travel'];
  /** The places are measured again when this changes. */
  readonly drawn: CloseUpBlock['closeUp'];
}

export function MoveView({ drawn, move, travel }: MoveProps) {
  const layer = useRef<HTMLDivElement>(null);
  const [ways, setWays] = useState<readonly Way[]>([]);
  useLayoutEffect(() => {
    const drawing = layer.current?.parentElement;
    if (!drawing || !drawn) return;
    const measure = () => setWays(waysIn(drawing, move));
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(drawing);
    return () => observer.disconnect();
  }, [drawn, move]);
  return (
    <div ref={layer} className="cu-moves" aria-hidden="true">
      {ways.map(({ angle, from, to }, index) => (
        <span
          key={`${travel?.index} ${move.label} ${move.from.key} ${index}`}
          className={move.isLost ? 'cu-move lost' : 'cu-move'}
          style={variables({
            '--from-x': from.x,
            '--from-y': from.y,
            '--to-x': to.x,
            '--to-y': to.y,
            '--angle': angle,
            '--travel-ms': travel?.ms ?? 0,
          })}
        >
          {move.label}
          <i data-sign={move.isLost ? '✗' : '➜'} />
        </span>
      ))}
    </div>
  );
}

function waysIn(drawing: HTMLElement, { from, to }: Move): Way[] {
  const frame = drawing.getBoundingClientRect();
  const places = [...drawing.querySelectorAll<HTMLElement | SVGElement>('[data-place]')];
  const boxOf = (key: string) =>
    places
      .filter(({ dataset }) => dataset.place === key)
      .map((place) => place.getBoundingClientRect())
      .find(({ width }) => width > 0);
  const inPercent = ({ x, y }: Point) => ({
    x: (100 * (x - frame.x)) / frame.width,
    y: (100 * (y - frame.y)) / frame.height,
  });
  const sender = boxOf(from.key);
  return to.flatMap(({ key }) => {
    const receiver = boxOf(key);
    if (!sender || !receiver) return [];
    const [start, end] = [centreOf(sender), centreOf(receiver)];
    const angle = Math.atan2(end.y - start.y, end.x - start.x);
    return [{ from: inPercent(edgeOf(sender, angle)), to: inPercent(edgeOf(receiver, angle + Math.PI)), angle }];
  });
}

function centreOf({ height, width, x, y }: DOMRect): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

/** Where a ray from the centre leaves the box. */
function edgeOf(box: DOMRect, angle: number): Point {
  const [{ x, y }, across, down] = [centreOf(box), Math.cos(angle), Math.sin(angle)];
  const length = Math.min(box.width / 2 / Math.abs(across), box.height / 2 / Math.abs(down));
  return { x: x + across * length, y: y + down * length };
}
