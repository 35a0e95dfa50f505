/** The row below a close-up or a statechart: the step of `slowly` with its arrows, or else the visitors and the notes. */

import type { CaptionBlock } from '../../../frame/picture-blocks.ts';
import { keepFocus } from '../../parts/controls.tsx';
import { useHost, useSceneWords } from '../../parts/host.ts';
import { Notes } from './notes.tsx';
import { Strip } from './visitor.tsx';

export function CaptionView({ block: { notes, replayed, visits } }: { readonly block: CaptionBlock }) {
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
      onClick={() => act({ kind: 'command', command: 'stepReplay', how })}
    >
      {sign}
    </button>
  );
  return (
    <div className="sc-caption sc-replay">
      {arrow('left', '←', index > 0)}
      <b>{`${index + 1}/${count}`}</b>
      {arrow('right', '→', index < count - 1)}
      <p aria-live="polite">{sentence}</p>
    </div>
  );
}
