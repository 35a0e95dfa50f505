/** Commands of the replay, which plays what the last command has set off. The word `slowly` and a step with `slowly: true` start it. */

import { allNotes, notesAt, notesAtEnd, remarksAt } from '../../../pictures/slowly/notes.ts';
import type { ReplayRequest, Slowly } from '../../../pictures/slowly/player.ts';
import type { Tutor } from '../tutor.ts';
import { entriesOfXRay } from './xray-entries.ts';

/** The player that last played in a tutor. Its cluster may have left the screen by the time that the replay must end. */
const players = new WeakMap<Tutor, Slowly>();

export function slowlyCommands(tutor: Tutor) {
  return {
    slowly() {
      const entries = entriesOfXRay(tutor.model());
      tutor.send({ type: 'overlays.closed' });
      replay(tutor, { entries });
    },
    nextHop: () => tutor.cluster.slowly?.next(),
    stepReplay: (key: string) => tutor.cluster.slowly?.step(key === 'left' ? -1 : 1),
    endSlowly: () => players.get(tutor)?.skip(),
  };
}

/** Call before a command runs. */
export function expectReplayIfStepAsks({ cluster, state }: Tutor): void {
  if (state.lesson?.playsSlowly && state.overlays.length === 0) cluster.slowly?.expect(state.language);
}

/** Call when a command has ended. A replay below an open view, such as the pager, would take Enter unseen. */
export function replayIfExpected(tutor: Tutor): void {
  const { slowly } = tutor.cluster;
  if (!slowly?.isExpected) return;
  if (tutor.state.overlays.length > 0) slowly.stop();
  else replay(tutor, { isOfStep: true, leavesClock: tutor.model().policy.isScripted });
}

function replay(tutor: Tutor, asked: Pick<ReplayRequest, 'entries' | 'isOfStep' | 'leavesClock'>): void {
  const { cluster, shell, view } = tutor;
  const { slowly } = cluster;
  const language = () => tutor.state.language;
  const tell = (notes: readonly string[]) => {
    for (const markdown of notes) shell?.tell({ tone: 'info', markdown });
  };
  if (!slowly || view.printsWholeReplays) {
    const whole = slowly?.find({ ...asked, language });
    if (whole || !asked.isOfStep) tell(allNotes(whole, language()));
    return;
  }
  const hasPicture = !view.echo;
  if (players.get(tutor) !== slowly) players.get(tutor)?.stop();
  players.set(tutor, slowly);
  slowly.play({
    ...asked,
    language,
    waitsForKeys: !hasPicture,
    onPlaying: (isPlaying) => tutor.send({ type: isPlaying ? 'slowly.began' : 'slowly.ended' }),
    onHop(played, index) {
      // A film has its sentences in the picture, and that of a step leaves the rows below to the command's output.
      if (!hasPicture || played.kind === 'story') tell(notesAt(played, index, language()));
      else if (!asked.isOfStep) tell(remarksAt(played, index, language()));
    },
    onEnd: (played) => tell(asked.isOfStep ? [] : notesAtEnd(played, language())),
  });
}
