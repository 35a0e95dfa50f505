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
import {
  type Drawing,
  type Flight,
  type Label,
  type Shape,
  type ShapeButton,
  targetSize,
} from '../../frame/drawing.ts';
import { keepFocus } from '../parts/controls.tsx';
import { useHost } from '../parts/host.ts';
import { prefersReducedMotion } from '../parts/reduced-motion.ts';
import { Body, ChipView } from './bodies.tsx';

/** Flights that have ended are invisible, and are dropped when newer ones come. */
const maxFlights = 32;
const arrivalMs = 900;

/** The least size of a target in the drawing's units. It is 0 for a mouse, and grows for a finger as the drawing is scaled down. */
const LeastTarget = createContext(0);

export function DrawingView({ className = '', drawing }: { readonly className?: string; readonly drawing: Drawing }) {
  const { description, flights, frames, height, shapes, width, wires, zoom } = drawing;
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
  const kind = zoom ? 'fitted' : frames.length === 0 ? 'strip' : '';
  const size = zoom && { width: width * zoom, height: height * zoom, viewBox: `0 0 ${width} ${height}` };
  return (
    <LeastTarget value={leastTarget}>
      <svg
        ref={svg}
        className={`drawing ${kind} ${className}`}
        viewBox={`-3 -3 ${width + 6} ${height + 6}`}
        {...size}
        role="group"
        aria-label={description}
      >
        <g>{layer(frames)}</g>
        <g>
          {wires.map(({ health, key, kind, looks = '', path }, index) => (
            <path key={key ?? index} className={`wire ${kind} ${health} ${looks}`} d={path} />
          ))}
        </g>
        <Flights flights={flights} />
        {/* A shape that moves to another place in the list would be inserted again, and jump instead of gliding. */}
        <g>{layer(shapes.filter(({ kind }) => kind !== 'pod' && kind !== 'note'))}</g>
        <g>{layer(shapes.filter(({ kind }) => kind === 'pod').sort((a, b) => (a.key < b.key ? -1 : 1)))}</g>
        <g>{layer(shapes.filter(({ kind }) => kind === 'note'))}</g>
      </svg>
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
  return known.shown.map((flight, index) => (
    <FlightView
      key={known.count - known.shown.length + index}
      flight={flight}
      isOver={!flights.some(({ key }) => key === flight.key)}
    />
  ));
}

/** A recorded flight that is over does not start again. */
function FlightView({ flight, isOver }: { readonly flight: Flight; readonly isOver: boolean }) {
  const { health, isRecorded, isSlow, looks = '', lostAt, path, turn } = flight;
  const [hasEnded, setHasEnded] = useState(false);
  if (hasEnded) return null;
  const className = `flight turn-${Math.min(turn, 7)}${isSlow ? ' slow' : ''}${isRecorded ? ' recorded' : ''}`;
  return (
    <g className={`${health} ${looks}`} onAnimationIteration={() => setHasEnded(isOver)}>
      <path className={className} d={path} pathLength={100} />
      {lostAt && <path className="lost" d={`M${lostAt[0] - 6} ${lostAt[1] - 14}l12 12m0-12l-12 12`} />}
    </g>
  );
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
    const {
      action,
      buttons = [],
      chips = [],
      from,
      health,
      height,
      key,
      kind,
      labels,
      looks,
      name,
      width,
      x,
      y,
    } = shape;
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
      <g ref={group} className={`shape ${kind} ${health} ${looks}`} data-key={key} transform={`translate(${x} ${y})`}>
        <Body shape={shape} />
        {chips.map((chip, index) => (
          <ChipView key={index} {...chip} />
        ))}
        {labels.map((label, index) => (
          <LabelView key={index} {...label} isHidden={action !== undefined} />
        ))}
        {name && <title>{name}</title>}
        {action && <Target action={action} name={name} width={width} height={height} />}
        {buttons.map((button) => (
          <ButtonView key={button.key} button={button} />
        ))}
      </g>
    );
  },
  (before, after) => before.look === after.look,
);

function LabelView({ anchor, font, isHidden, looks = '', text, tone, x, y }: Label & { readonly isHidden: boolean }) {
  const className = `${font}${tone ? ` toned ${tone}` : ''} ${looks}`;
  return (
    <text className={className} x={x} y={y} textAnchor={anchor} aria-hidden={isHidden || undefined}>
      {text}
    </text>
  );
}

function usePressing(action: PageAction | undefined) {
  const { act } = useHost();
  return {
    tabIndex: 0,
    onMouseDown: keepFocus,
    onClick: () => action && act(action),
    onKeyDown(event: KeyboardEvent) {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      if (action) act(action);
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

/** A button without a command keeps the keyboard's focus. */
function ButtonView({ button }: { readonly button: ShapeButton }) {
  const { action, height, isOn, kind, line, name, text, width, x, y } = button;
  return (
    <g
      className={`control control-${kind}`}
      {...(kind === 'switch' ? { role: 'switch', 'aria-checked': isOn } : { role: 'button' })}
      aria-label={name}
      aria-disabled={!action}
      transform={`translate(${x} ${y})`}
      {...usePressing(action)}
    >
      <title>{line}</title>
      <rect className="reach" {...useTargetArea(width, height)} />
      <rect className="track" width={width} height={height} rx={kind === 'step' ? 9 : height / 2} />
      {kind === 'switch' && <circle cx={height / 2} cy={height / 2} r={height / 2 - 2.5} />}
      <text
        className={kind === 'step' ? 'large' : 'title'}
        x={width / 2}
        y={height / 2}
        textAnchor="middle"
        aria-hidden
      >
        {text}
      </text>
    </g>
  );
}
