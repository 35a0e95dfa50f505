/** Commands of `slowly`, which plays what the last command has set off. */

import { allNotes, notesAt, notesAtEnd, remarksAt } from '../slowly/notes.ts';
import type { Slowly } from '../slowly/player.ts';
import type { Tutor } from '../tutor.ts';
import { entriesOfXRay } from '../xray/entries.ts';

export function slowlyCommands(tutor: Tutor) {
  /** The tutor's cluster may be another one by the time that this ends. */
  let playing: Slowly | undefined;
  const language = () => tutor.state.language;
  const end = () => {
    playing = undefined;
    tutor.send({ type: 'slowly.ended' });
  };
  return {
    slowly() {
      const { slowly } = tutor.cluster;
      const request = { language, entries: entriesOfXRay(tutor.model()) };
      playing?.stop();
      // A screen reader reads at its own pace, and new output would interrupt it.
      if (tutor.view.echo || !slowly) return tell(tutor, allNotes(slowly?.find(request), language()));
      tutor.send({ type: 'overlays.closed' });
      tutor.send({ type: 'slowly.began' });
      playing = slowly;
      slowly.play({
        ...request,
        // A film has its whole sentences in the picture.
        onBeat: (replay, index) =>
          tell(tutor, (replay.kind === 'film' ? remarksAt : notesAt)(replay, index, language())),
        onEnd(replay) {
          tell(tutor, notesAtEnd(replay, language()));
          end();
        },
        onStop: end,
      });
    },
    nextHop: () => playing?.next(),
    stepReplay: (key: string) => tutor.cluster.slowly?.step(key === 'left' ? -1 : 1),
    endSlowly: () => (playing ?? tutor.cluster.slowly)?.stop(),
  };
}

/** Call when a command has ended. The replay leaves Enter to the lesson, and the command's output on the screen. */
export function replayIfStepAsks(tutor: Tutor): void {
  const { slowly } = tutor.cluster;
  if (!slowly || !tutor.state.lesson?.playsSlowly || tutor.state.isSlowly) return;
  const request = { language: () => tutor.state.language, isAutomatic: true };
  if (tutor.view.echo) {
    const replay = slowly.find(request);
    if (replay) tell(tutor, allNotes(replay, request.language()));
  } else {
    const release = () => tutor.announcer.releaseVerdicts();
    slowly.play({ ...request, onEnd: release, onStop: release });
  }
}

function tell({ shell }: Tutor, notes: readonly string[]): void {
  for (const markdown of notes) shell?.tell({ tone: 'info', markdown });
}
