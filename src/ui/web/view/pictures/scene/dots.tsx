/** A dot for each request that a visitor sends while its path is on the screen. It travels on the wires only. */
import { useState } from 'react';
import type { Tier, Visitor } from '../../../../pictures/scene/scene.ts';
import { variables } from '../close-ups/shapes.tsx';
import { lineOf, type SceneWire } from './wires.tsx';

/** Dots that have arrived are invisible, and are dropped when newer ones come. */
const mostDots = 4;

interface Dot {
  readonly sent: number;
  readonly isAnswered: boolean;
  /** The last tier that it is known to have reached; undefined if that is not known. */
  readonly lastTier: number | undefined;
}

interface DotsProps {
  readonly tiers: readonly Tier[];
  readonly visitor: Visitor;
  readonly wires: readonly SceneWire[];
}

export function Dots({ tiers, visitor, wires }: DotsProps) {
  const { sent } = visitor;
  const [seen, setSeen] = useState<{ readonly sent: number; readonly dots: readonly Dot[] }>({ sent, dots: [] });
  // The count goes down with a rewind.
  if (seen.sent !== sent)
    setSeen({ sent, dots: sent < seen.sent ? [] : [...seen.dots, dotOf(visitor, tiers)].slice(-mostDots) });
  return seen.dots.map((dot) => {
    const { isAnswered, lastTier } = dot;
    const way = lastTier === undefined ? wires.slice(0, 1) : wires.filter(({ tier = 0 }) => tier <= lastTier);
    const stop = way.findIndex(({ state }) => state === 'broken');
    return (
      <g
        key={dot.sent}
        className={`${isAnswered ? 'sc-well' : 'sc-failing'}${lastTier === undefined ? ' sc-fading' : ''}`}
      >
        {(stop < 0 ? way : way.slice(0, stop + 1)).map((wire, turn) => (
          <path key={turn} className="sc-dot" style={variables({ '--turn': turn })} d={lineOf(wire)} pathLength={100} />
        ))}
      </g>
    );
  });
}

/** An answer comes from the first pods on the path, or over the wire that was fixed. Where a lost request has ended may be a secret. */
function dotOf({ sent, tone, visits }: Visitor, tiers: readonly Tier[]): Dot {
  const isAnswered = visits.length > 0 ? visits.at(-1) !== 'failed' : tone === 'well';
  const lastTier = isAnswered
    ? Math.max(
        tiers.findIndex(({ box }) => box !== undefined),
        tiers.findLastIndex(({ wire }) => wire === 'mended'),
      )
    : tiers.findIndex(({ wire }) => wire === 'broken');
  return { sent, isAnswered, lastTier: lastTier < 0 ? undefined : lastTier };
}
