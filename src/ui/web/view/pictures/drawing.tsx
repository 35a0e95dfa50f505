/** Turns a drawing into SVG. */
import {
  createContext,
  type KeyboardEvent,
  memo,
  useContext,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import type { PageAction } from '../../frame/controls.ts';
import { type Drawing, type Flight, hexagon, type Label, type Shape, targetSize } from '../../frame/drawing.ts';
import { useHost } from '../parts/host.ts';
import { prefersReducedMotion } from '../parts/reduced-motion.ts';

/** Flights that have ended are invisible, and are dropped when newer ones come. */
const maxFlights = 32;
const arrivalMs = 900;

/** The least size of a target in the drawing's units. It is 0 for a mouse, and grows for a finger as the drawing is scaled down. */
const LeastTarget = createContext(0);

export function DrawingView({ className = '', drawing }: { readonly className?: string; readonly drawing: Drawing }) {
  const { caption, description, flights, frames, height, shapes, width, wires } = drawing;
  const isShown = useRef(false);
  useEffect(() => {
    isShown.current = true;
  }, []);
  const svg = useRef<SVGSVGElement>(null);
  const [leastTarget, setLeastTarget] = useState(0);
  useLayoutEffect(() => {
    if (!svg.current || !matchMedia('(pointer: coarse)').matches) return;
    const observer = new ResizeObserver(([entry]) => {
      const box = entry?.contentRect;
      const scale = box ? Math.min(box.width / (width + 6), box.height / (height + 6)) : 0;
      if (scale > 0) setLeastTarget(Math.ceil(targetSize / scale));
    });
    observer.observe(svg.current);
    return () => observer.disconnect();
  }, [width, height]);
  // A frame from the worker is a new object, although most of its shapes are as before.
  const layer = (some: readonly Shape[]) =>
    some.map((shape) => <ShapeView key={shape.key} shape={shape} look={JSON.stringify(shape)} isNew={isShown} />);
  const kind = frames.length === 0 ? 'strip' : '';
  return (
    <LeastTarget value={leastTarget}>
      <svg
        ref={svg}
        className={`drawing ${kind} ${className}`}
        viewBox={`-3 -3 ${width + 6} ${height + 6}`}
        role="group"
        aria-label={description}
      >
        <g>{layer(frames)}</g>
        <g>
          {wires.map(({ health, kind, path }, index) => (
            <path key={index} className={`wire ${kind} ${health}`} d={path} />
          ))}
        </g>
        <Flights flights={flights} />
        {/* A shape that moves to another place in the list would be inserted again, and jump instead of gliding. */}
        <g>{layer(shapes.filter(({ kind }) => kind !== 'pod'))}</g>
        <g>{layer(shapes.filter(({ kind }) => kind === 'pod').sort((a, b) => (a.key < b.key ? -1 : 1)))}</g>
      </svg>
      {caption && <p className="beat">{caption}</p>}
    </LeastTarget>
  );
}

/** A flight goes on to its end also if the next frame no longer has it. */
function Flights({ flights }: { readonly flights: readonly Flight[] }) {
  const [known, setKnown] = useState({ last: [] as readonly Flight[], shown: [] as readonly Flight[], count: 0 });
  if (known.last !== flights) {
    const added = flights.filter(({ key }) => !known.last.some((each) => each.key === key));
    setKnown({
      last: flights,
      shown: [...known.shown, ...added].slice(-maxFlights),
      count: known.count + added.length,
    });
  }
  return known.shown.map(({ health, isSlow, lostAt, path, turn }, index) => (
    <g key={known.count - known.shown.length + index} className={health}>
      <path className={`flight turn-${Math.min(turn, 7)}${isSlow ? ' slow' : ''}`} d={path} pathLength={100} />
      {lostAt && <path className="lost" d={`M${lostAt[0] - 6} ${lostAt[1] - 14}l12 12m0-12l-12 12`} />}
    </g>
  ));
}

interface ShapeProps {
  readonly shape: Shape;
  /** Equal for equal shapes. */
  readonly look: string;
  /** Whether the drawing was on screen before this shape. */
  readonly isNew: { readonly current: boolean };
}

const ShapeView = memo(
  function ShapeView({ isNew, shape }: ShapeProps) {
    const { action, from, health, height, kind, labels, looks, name, toggle, width, x, y } = shape;
    const group = useRef<SVGGElement>(null);
    const arrival = useRef(from && [from, [x, y]]);
    useLayoutEffect(() => {
      if (!arrival.current || !isNew.current || prefersReducedMotion()) return;
      const [start, end] = arrival.current.map(([left, top]) => `translate(${left}px, ${top}px)`);
      const frames = [
        { transform: start, opacity: 0 },
        { transform: start, opacity: 1, offset: 0.3 },
        { transform: end },
      ];
      group.current?.animate(frames, { duration: arrivalMs, easing: 'ease-in-out' });
    }, [isNew]);
    return (
      <g ref={group} className={`shape ${kind} ${health} ${looks}`} transform={`translate(${x} ${y})`}>
        <Body shape={shape} />
        {labels.map((label, index) => (
          <LabelView
            key={index}
            {...label}
            isInside={label.y < height && label.x > 0}
            isHidden={action !== undefined}
          />
        ))}
        {name && <title>{name}</title>}
        {action && <Target action={action} name={name} width={width - (toggle ? targetSize : 0)} height={height} />}
        {toggle && <Switch {...toggle} x={width - targetSize} height={kind === 'row' ? 32 : height} />}
      </g>
    );
  },
  (before, after) => before.look === after.look,
);

function Body({ shape: { fill = 0, height, kind, width } }: { readonly shape: Shape }) {
  if (kind === 'row') return null;
  if (kind === 'pod') {
    const points = hexagon({ width, height }).join(' ');
    return (
      <>
        <polygon className="body" points={points} />
        <polygon className={`level level-${Math.round(fill * 3)}`} points={points} />
      </>
    );
  }
  if (kind === 'tag')
    return <path className="body" d={`M0 0H${width - 11}l11 11V${height}H0ZM${width - 11} 0v11h11`} />;
  const isRound = kind === 'pill' || kind === 'visitor' || kind === 'copy';
  const rx = isRound ? Math.min(height / 2, 26) : Math.min(kind === 'part' ? 7 : 11, width / 4);
  return <rect className="body" width={width} height={height} rx={rx} />;
}

function LabelView({
  anchor,
  font,
  isHidden,
  isInside,
  text,
  tone,
  x,
  y,
}: Label & { readonly isHidden: boolean; readonly isInside: boolean }) {
  const className = `${font}${tone ? ` toned ${tone}` : ''}${isInside ? ' inside' : ''}`;
  return (
    <text className={className} x={x} y={y} textAnchor={anchor} aria-hidden={isHidden || undefined}>
      {text}
    </text>
  );
}

function usePressing(action: PageAction) {
  const { act } = useHost();
  return {
    tabIndex: 0,
    onClick: () => act(action),
    onKeyDown(event: KeyboardEvent) {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      act(action);
    },
  };
}

/** @returns a rectangle around the same middle that a finger can hit */
function useTargetArea(ownWidth: number, ownHeight: number) {
  const least = useContext(LeastTarget);
  const [width, height] = [Math.max(least, ownWidth), Math.max(least, ownHeight)];
  return { x: (ownWidth - width) / 2, y: (ownHeight - height) / 2, width, height, rx: 9 };
}

function Target({
  action,
  height,
  name,
  width,
}: Pick<Shape, 'height' | 'name' | 'width'> & { readonly action: PageAction }) {
  return (
    <rect
      className="target"
      role="button"
      aria-label={name}
      {...useTargetArea(width, height)}
      {...usePressing(action)}
    />
  );
}

type SwitchProps = NonNullable<Shape['toggle']> & {
  readonly x: number;
  readonly height: number;
};

function Switch({ height, id, isOn, name, x }: SwitchProps) {
  return (
    <g
      className="switch"
      role="switch"
      aria-checked={isOn}
      aria-label={name}
      transform={`translate(${x} 0)`}
      {...usePressing({ kind: 'flip', id, isOn: !isOn })}
    >
      <rect className="target" {...useTargetArea(targetSize, height)} />
      <g transform={`translate(10 ${height / 2 - 8})`}>
        <rect className="track" width={28} height={16} rx={8} />
        <circle cx={8} cy={8} r={6} />
      </g>
    </g>
  );
}
