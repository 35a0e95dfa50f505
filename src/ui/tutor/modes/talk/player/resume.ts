/** Finds the place of an interrupted talk in its lesson, which may have been edited since. */
import { savedStep, stepAfterEdit, stepIdsOf } from '../../../../../lessons/format/lesson/step-after-edit.ts';
import type { Presentation } from '../notes/board.ts';
import { partOf, type Script } from '../script/beats.ts';
import type { Progress } from './bookmarks.ts';
import type { SavedTalk } from './saved-talk.ts';

/** @returns the id of each beat's step, for `steps` of a saved talk */
export function stepsOfBeats({ beats, lesson }: Script): readonly string[] {
  return beats.map(({ step }) => lesson.steps[step]?.id ?? '');
}

/**
 * The same beat of the same step. A lesson with fresh parts gets no bookmarks, because it continues in a fresh cluster.
 * @param board  the last board that the interrupted talk wrote for `notes`
 */
export function progressIn(
  script: Script,
  talk: Pick<SavedTalk, 'progress' | 'steps'>,
  board?: Presentation,
): Progress {
  const { progress, steps } = talk;
  if (script.lesson.presenter.freshParts) {
    const isSame = steps?.join() === stepsOfBeats(script).join() && progress.beat < script.beats.length;
    return { beat: isSame ? progress.beat : firstOfPart(script, talk, board), bookmarks: [] };
  }
  const beat = steps === undefined ? beatByBoard(script, progress.beat, board) : beatIn(script, steps, progress.beat);
  // The bookmarks keep their distance from the current beat.
  const bookmarks = Array.from({ length: beat + 2 }, (_, index) => {
    const was = Math.max(0, index - beat + progress.beat);
    return progress.bookmarks[was] ?? progress.bookmarks.at(-1) ?? [];
  });
  return { beat, bookmarks: bookmarks.flat() };
}

/** The part is that of the last step shown that still exists, or whose id begins with that of a part. */
function firstOfPart(script: Script, { progress, steps }: Pick<SavedTalk, 'progress' | 'steps'>, board?: Presentation) {
  const now = stepsOfBeats(script);
  const shown = steps?.slice(0, progress.beat + 1) ?? [];
  const beats = shown.map((id) =>
    now.includes(id) ? now.indexOf(id) : script.checkpoints.findLast((first) => id.startsWith(`${now[first]}-`)),
  );
  // Without ids, it is the part that is as far into the talk.
  const estimate = board ? (progress.beat / board.beatCount) * now.length : progress.beat;
  return script.checkpoints[partOf(script, beats.findLast((beat) => beat !== undefined) ?? estimate)] ?? 0;
}

/** An older file has only the number of its beat, in a list that had an extra beat for the goals of a step. */
function beatByBoard(script: Script, beat: number, board: Presentation | undefined): number {
  const now = stepsOfBeats(script);
  const before = script.lesson.steps.flatMap(({ goals, id }) => [
    ...now.filter((each) => each === id),
    ...(goals.length > 0 ? [id] : []),
  ]);
  // If the lesson has other beats now, the talk continues at the beginning of its step.
  const moved = board && savedStep(script.lesson, { step: board.step });
  const isSame = board?.beatCount === before.length && moved === board.step;
  const first = isSame ? -1 : script.beats.findIndex(({ step }) => step === moved);
  return first >= 0 ? first : beatIn(script, before, Math.min(beat, before.length - 1));
}

function beatIn({ beats, lesson }: Script, steps: readonly string[], beat: number): number {
  const before = [...new Set(steps)];
  const id = steps[beat] ?? steps.at(-1) ?? '';
  const step = stepAfterEdit(before.indexOf(id), before, stepIdsOf(lesson));
  const isOther = lesson.steps[step]?.id !== id && before.includes(lesson.steps[step]?.id ?? '');
  const first = beats.findIndex((each) => each.step === step);
  const last = beats.findLastIndex((each) => each.step === step);
  return isOther ? first : Math.min(first + beat - steps.indexOf(id), last);
}
