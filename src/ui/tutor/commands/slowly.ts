/** Commands of `slowly`, which plays what the last change has set off. */

import { allNotes, notesAt, notesAtEnd } from '../slowly/notes.ts';
import type { Slowly } from '../slowly/player.ts';
import type { Tutor } from '../tutor.ts';

export function slowlyCommands(tutor: Tutor) {
  /** The tutor's cluster may be another one by the time that this ends. */
  let playing: Slowly | undefined;
  const language = () => tutor.state.language;
  return {
    slowly() {
      const { cluster, shell } = tutor;
      const tell = (notes: readonly string[]) => {
        for (const markdown of notes) shell?.tell({ tone: 'info', markdown });
      };
      const end = () => {
        playing = undefined;
        tutor.send({ type: 'slowly.ended' });
      };
      playing?.stop();
      // A screen reader reads at its own pace, and new output would interrupt it.
      if (tutor.view.echo || !cluster.slowly) return tell(allNotes(cluster.slowly?.story(), language()));
      tutor.send({ type: 'overlays.closed' });
      tutor.send({ type: 'slowly.began' });
      playing = cluster.slowly;
      playing.play({
        language,
        onBeat: (story, index) => tell(notesAt(story, index, language())),
        onEnd(story) {
          tell(notesAtEnd(story, language()));
          end();
        },
        onStop: end,
      });
    },
    nextHop: () => playing?.next(),
    endSlowly: () => playing?.stop(),
  };
}
