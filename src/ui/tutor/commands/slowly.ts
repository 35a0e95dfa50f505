/** Commands of `slowly`, which plays what the last change has set off. */
import type { Session } from '../session.ts';
import { allNotes, notesAt, notesAtEnd } from '../slowly/notes.ts';
import type { Slowly } from '../slowly/player.ts';

export function slowlyCommands(session: Session) {
  /** The session's cluster may be another one by the time that this ends. */
  let playing: Slowly | undefined;
  const language = () => session.state.language;
  return {
    slowly() {
      const { cluster, shell } = session;
      const tell = (notes: readonly string[]) => {
        for (const markdown of notes) shell?.tell({ tone: 'info', markdown });
      };
      const end = () => {
        playing = undefined;
        session.send({ type: 'slowly.end' });
      };
      playing?.stop();
      // A screen reader reads at its own pace, and new output would interrupt it.
      if (session.view.echo || !cluster.slowly) return tell(allNotes(cluster.slowly?.story(), language()));
      session.send({ type: 'overlay.closeAll' });
      session.send({ type: 'slowly.begin' });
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
