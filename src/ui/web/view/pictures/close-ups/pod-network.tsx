/**
 * Draws the way between two pods as a U: down through the caller's machine, along the wire, and up through the target's machine. The request takes the outer
 * lane, and the answer the inner one.
 */
import { Fragment } from 'react';
import {
  type Envelope,
  hasReached,
  type Machine,
  type Part,
  PLACES,
  type Place,
  type PodNetworkCloseUp,
  type PodWay,
  shownContainers,
  type Wire,
} from '../../../../pictures/close-ups/pod-network/data.ts';
import { ControlsAt } from '../picture-controls.tsx';
import { Opener, Sign } from './shapes.tsx';

const directions = ['there', 'back'] as const;

type Direction = (typeof directions)[number];

/** Two neighbouring places, in the request's order. */
type Stretch = readonly [Place, Place];

interface WayProps {
  readonly way: PodWay;
}

const isBefore = (place: Place, other: Place) => PLACES.indexOf(place) < PLACES.indexOf(other);

function marksOf({ acting, fault }: PodWay, place: Place) {
  return { 'data-place': place, 'data-acts': acting === place, 'data-fault': fault === place };
}

/** `ends`: the packet is lost at the start of this stretch. */
function laneOf(way: PodWay, direction: Direction, [first, second]: Stretch) {
  const [from, to] = direction === 'there' ? [first, second] : [second, first];
  const { state } = way[direction];
  const isLostHere = state === 'lost' && hasReached(way, direction, from);
  const progress = hasReached(way, direction, to) ? 'passed' : isLostHere ? 'ends' : 'unused';
  return { 'data-direction': direction, 'data-leg': state, 'data-progress': progress };
}

export function PodNetwork({ way }: PodNetworkCloseUp) {
  if (!way) return null;
  const { machines, packet, wire } = way;
  return (
    <div className="cu-net">
      {machines.map((machine) => (
        <div
          key={machine.at}
          className="cu-net-machine"
          data-side={wire ? machine.at : 'both'}
          data-state={machine.state}
        >
          <p className="cu-net-name">
            <ControlsAt at={machine.name} />
            {machine.state === 'off' && <Sign health="broken" />}
            <b>{machine.name}</b>
            <code>{machine.address}</code>
            <small>{machine.caption}</small>
          </p>
          {wire ? <OneSide way={way} machine={machine} /> : <BothSides way={way} machine={machine} />}
        </div>
      ))}
      {wire ? <WireView way={way} wire={wire} /> : packet && <EnvelopeView packet={packet} />}
      <ul className="cu-net-legs">
        {directions.map((direction) => {
          const { health, label, state, text } = way[direction];
          return (
            <li key={direction} className={health} data-direction={direction} data-leg={state}>
              <b>{label}</b>
              <Sign health={health} />
              <span>{text}</span>
            </li>
          );
        })}
      </ul>
    </div>
  );
}

function OneSide({ machine, way }: WayProps & { readonly machine: Machine }) {
  const { at, parts } = machine;
  return (
    <>
      <Column way={way} parts={at === 'callerNode' ? parts : parts.toReversed()} base={at} />
      <Routes way={way} machine={machine} />
    </>
  );
}

/** The two columns stand on the bridge or the loopback interface, or else on the machine's routes. */
function BothSides({ machine, way }: WayProps & { readonly machine: Machine }) {
  const shared = machine.parts.find(({ kind }) => kind === 'bridge' || kind === 'loopback');
  const base = shared?.at ?? machine.at;
  const others = machine.parts.filter((part) => part !== shared);
  return (
    <>
      <div className="cu-net-both">
        {way.namespace && <b className="cu-net-namespace">{way.namespace}</b>}
        <Column way={way} parts={others.filter(({ at }) => isBefore(at, base))} base={base} />
        <Column way={way} parts={others.filter(({ at }) => !isBefore(at, base)).toReversed()} base={base} />
        {shared && <PartView way={way} part={shared} />}
      </div>
      <Routes way={way} machine={machine} />
    </>
  );
}

interface ColumnProps extends WayProps {
  /** From the top. */
  readonly parts: readonly Part[];
  /** The place below the last part. */
  readonly base: Place;
}

function Column({ base, parts, way }: ColumnProps) {
  const isOfCaller = parts.every(({ at }) => isBefore(at, base));
  return (
    <div className="cu-net-column" data-of={isOfCaller ? 'caller' : 'target'}>
      {parts.map((part, index) => {
        const next = parts[index + 1];
        const below = next?.at ?? base;
        const stretch: Stretch = isOfCaller ? [part.at, below] : [below, part.at];
        const veth = [part, next].find((end) => end?.kind === 'veth');
        return (
          <Fragment key={part.at}>
            <PartView way={way} part={part} />
            <div className="cu-net-lanes" data-cable={veth && (veth.isMissing ? 'cut' : 'whole')} aria-hidden="true">
              {directions.map((direction) => (
                <i key={direction} {...laneOf(way, direction, stretch)} />
              ))}
            </div>
          </Fragment>
        );
      })}
    </div>
  );
}

function PartView({ part, way }: WayProps & { readonly part: Part }) {
  const { at, detail, id, isMissing, kind, name } = part;
  const containers = shownContainers(way, part);
  if (kind === 'veth')
    return (
      <div className="cu-net-veth">
        <span>
          <ControlsAt at={at} />
        </span>
        <b className="cu-net-part" data-missing={isMissing} {...marksOf(way, at)}>
          {name}
        </b>
        <code>{detail}</code>
      </div>
    );
  return (
    <div className="cu-net-part" data-kind={kind} data-missing={isMissing} {...marksOf(way, at)}>
      <Opener id={id} className={id ? 'cu-net-label pc-reach' : 'cu-net-label'}>
        <b>{name}</b> <code>{detail}</code>
      </Opener>
      {containers.length > 0 && (
        <ul className="cu-net-containers">
          {containers.map((container) => (
            <li key={container}>{container}</li>
          ))}
        </ul>
      )}
      <ControlsAt at={at} />
    </div>
  );
}

function Routes({ machine: { at, routes }, way }: WayProps & { readonly machine: Machine }) {
  return (
    <div className="cu-net-part cu-net-routes" data-empty={routes.length === 0} {...marksOf(way, at)}>
      <ul>
        {routes.map(({ state, text }) => (
          <li key={text} data-state={state}>
            <code>{text}</code>
          </li>
        ))}
      </ul>
      <ControlsAt at={at} />
    </div>
  );
}

function WireView({ way, wire: { device, tunnel } }: WayProps & { readonly wire: Wire }) {
  return (
    <div className="cu-net-wire" data-tunnel={tunnel !== ''}>
      <p className="cu-net-device">
        <code>{device}</code> <b>{tunnel}</b>
      </p>
      {directions.map((direction) => {
        const { detour, label, reached, state } = way[direction];
        const isLostHere = (state === 'lost' && reached === 'wire') || state === 'tooBig';
        return (
          <div key={direction} className="cu-net-bend" data-direction={direction} data-leg={state}>
            <i aria-hidden="true" {...laneOf(way, direction, ['callerNode', 'wire'])} />
            <i aria-hidden="true" {...laneOf(way, direction, ['wire', 'targetNode'])} />
            <b data-is-reached={hasReached(way, direction, 'wire')}>
              {isLostHere && <Sign health={state === 'lost' ? 'broken' : 'warning'} />}
              {detour || label}
            </b>
          </div>
        );
      })}
      <div className="cu-net-carried" {...marksOf(way, 'wire')}>
        {way.packet && <EnvelopeView packet={way.packet} />}
      </div>
    </div>
  );
}

function EnvelopeView({ packet: { health, inner, outer } }: { readonly packet: Envelope }) {
  return (
    <p className={`cu-net-packet ${health}`} data-wrapped={outer !== ''}>
      {outer && <small>{outer}</small>}
      <code>{inner}</code>
    </p>
  );
}
