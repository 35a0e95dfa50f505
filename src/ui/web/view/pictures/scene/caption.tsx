/** The row below a picture: the hop of a replay with its arrows and its slider, or else the visitors and the notes of a mechanism. */

import { useState } from 'react';
import type { CaptionBlock } from '../../../frame/picture-blocks.ts';
import { keepFocus } from '../../parts/controls.tsx';
import { useHost, useSceneWords } from '../../parts/host.ts';
import { Notes } from './notes.tsx';
import { Strip } from './strip.tsx';

export function CaptionView({ block: { isStory, notes, replayed, visits } }: { readonly block: CaptionBlock }) {
  const { act } = useHost();
  const words = useSceneWords();
  if (!replayed)
    return (
      <div className="sc-caption">
        {visits.length > 0 && <small>{words.visitors}</small>}
        {visits.length > 0 && <Strip visits={visits} />}
        <Notes notes={notes} />
      </div>
    );
  const { count, index, sentence } = replayed;
  const arrow = (how: 'left' | 'right', sign: string, leadsOn: boolean) => (
    <button
      type="button"
      aria-label={words.replay[how]}
      aria-disabled={!leadsOn}
      onMouseDown={keepFocus}
      onClick={() => leadsOn && act({ kind: 'command', command: 'stepReplay', how })}
    >
      {sign}
    </button>
  );
  return (
    <div className="sc-caption sc-replay">
      <div className="sc-hops">
        {arrow('left', '←', index > 0)}
        <b>{`${index + 1}/${count}`}</b>
        {arrow('right', '→', index < count - 1)}
        <Slider count={count} index={index} />
      </div>
      {!isStory && <p aria-live="polite">{sentence}</p>}
    </div>
  );
}

/** The thumb stays where the reader has put it, while the tutor goes to that hop. */
function Slider({ count, index }: { readonly count: number; readonly index: number }) {
  const { act } = useHost();
  const words = useSceneWords();
  const [wanted, setWanted] = useState<number>();
  if (wanted === index) setWanted(undefined);
  const hop = (wanted ?? index) + 1;
  return (
    <input
      type="range"
      min={1}
      max={count}
      value={hop}
      aria-label={words.replay.slider}
      aria-valuetext={words.replay.place(hop, count)}
      onBlur={() => setWanted(undefined)}
      onChange={({ target }) => {
        setWanted(target.valueAsNumber - 1);
        act({ kind: 'command', command: 'goToHop', how: String(target.valueAsNumber - 1) });
      }}
    />
  );
}
