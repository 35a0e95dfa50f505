/** The track of the timeline. It is a slider of the browser, with pins above it that lead to their moments. */
import { useEffect, useRef } from 'react';
import type { Pin, TrackBlock } from '../../frame/frame.ts';
import { IconButton, keepFocus } from '../parts/controls.tsx';
import { useHost } from '../parts/host.ts';
import { Icon } from '../parts/icons.tsx';

const percent = (share: number) => `${(100 * share).toFixed(2)}%`;

export function TrackView({ atUs, fromUs, label, pins, ticks, times, toUs, zoom }: TrackBlock) {
  const { act } = useHost();
  const input = useRef<HTMLInputElement>(null);
  const [from, at, to] = times;
  useEffect(() => {
    if (input.current && !input.current.matches(':active')) input.current.valueAsNumber = atUs;
  }, [atUs]);
  return (
    <div className="timeline">
      <div className="pins">
        <svg className="stems" aria-hidden="true">
          {pins.map(({ kind, place, share }) => (
            <line key={place} data-mark={kind} x1={percent(place)} y1="22" x2={percent(share)} y2="100%" />
          ))}
        </svg>
        {pins.map((pin) => (
          <PinView key={`${pin.atUs} ${pin.kind}`} {...pin} />
        ))}
      </div>
      <div className="rail">
        <i className="passed" style={{ width: percent((atUs - fromUs) / (toUs - fromUs)) }} />
        {ticks.map(({ kind, share }) => (
          <i key={share} data-mark={kind} style={{ left: percent(share) }} />
        ))}
        <input
          ref={input}
          type="range"
          min={fromUs}
          max={toUs}
          step="any"
          aria-label={label}
          aria-valuetext={at}
          onChange={({ target }) => act({ kind: 'lookAt', atUs: Math.round(target.valueAsNumber) })}
        />
      </div>
      <div className="scale">
        <span>{from}</span>
        <IconButton icon="zoomOut" {...zoom[0]} />
        <b>{at}</b>
        <IconButton icon="zoomIn" {...zoom[1]} />
        <span>{to}</span>
      </div>
    </div>
  );
}

function PinView({ atUs, count, kind, label, place }: Pin) {
  const { act } = useHost();
  return (
    <>
      <button
        type="button"
        data-mark={kind}
        style={{ left: percent(place) }}
        aria-label={label}
        onMouseDown={keepFocus}
        onClick={() => act({ kind: 'lookAt', atUs })}
      >
        <Icon name={kind === 'goal' || kind === 'fault' || kind === 'healed' ? kind : 'command'} />
        {count > 1 && <small data-count={count} />}
      </button>
      {/* Shifted by its own place, the label never leaves the track. */}
      <span aria-hidden="true" style={{ left: percent(place), translate: percent(-place) }}>
        {label}
      </span>
    </>
  );
}
