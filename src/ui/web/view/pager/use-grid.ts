/** Treats the pager's box as a grid of letters: tells the worker its size, and turns the wheel and a finger into whole rows and columns. */
import { type TouchEvent, useEffect, useRef, type WheelEvent } from 'react';
import { useHost } from '../parts/host.ts';

/** The style sheet makes the probe this many letters wide, and one row high. */
const probeLetters = 10;

export function useGrid() {
  const { act } = useHost();
  const box = useRef<HTMLDivElement>(null);
  const probe = useRef<HTMLSpanElement>(null);
  /** Pixels that have not yet made a whole column or row. */
  const rest = useRef({ x: 0, y: 0 });
  const finger = useRef({ x: 0, y: 0 });

  useEffect(() => {
    const observer = new ResizeObserver(([entry]) => {
      const { height = 0, width = 0 } = entry?.contentRect ?? {};
      const cell = cellOf(probe.current);
      if (height > 0)
        act({ kind: 'pagerSize', columns: Math.floor(width / cell.x), rows: Math.floor(height / cell.y) });
    });
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, [act]);

  // Otherwise Chromium takes a quick swipe for a fling, and spends the next tap on ending it. React's own listener is passive.
  useEffect(() => {
    box.current?.addEventListener('touchmove', (event) => event.touches.length === 1 && event.preventDefault());
  }, []);

  /** Only the main direction counts, because lines stop wrapping as soon as the text moves sideways. */
  const move = (x: number, y: number) => {
    const axis = Math.abs(x) > 2 * Math.abs(y) ? 'x' : 'y';
    const size = cellOf(probe.current)[axis];
    const pixels = rest.current[axis] + { x, y }[axis];
    const count = Math.trunc(pixels / size);
    rest.current = { x: 0, y: 0, [axis]: pixels - count * size };
    if (count !== 0) act(axis === 'x' ? { kind: 'pagerShift', columns: count } : { kind: 'scroll', rows: count });
  };
  const follow = ({ touches, type }: TouchEvent) => {
    const { clientX: x = 0, clientY: y = 0 } = touches[0] ?? {};
    if (type === 'touchmove' && touches.length === 1) move(finger.current.x - x, finger.current.y - y);
    finger.current = { x, y };
  };
  const onWheel = ({ ctrlKey, deltaMode, deltaX, deltaY }: WheelEvent) => {
    const unit = deltaMode === 0 ? 1 : cellOf(probe.current).y;
    if (!ctrlKey) move(deltaX * unit, deltaY * unit);
  };
  return { box, probe, onWheel, onTouchStart: follow, onTouchMove: follow };
}

function cellOf(probe: HTMLElement | null) {
  const { height = 0, width = 0 } = probe?.getBoundingClientRect() ?? {};
  return { x: width / probeLetters || 8, y: height || 20 };
}
