/** Judges a play of a lesson, an incident or an exercise: its answers, the help that was used, and who typed the fix. */
import type { LessonPlay } from '../run/lesson-play.ts';
import { verdictOn } from '../run/verdicts.ts';
import type { Answer, Attempt, Outcome } from './attempt.ts';

/** The lesson, incident or exercise that is played. */
export type Played = Pick<Attempt, 'id' | 'kind' | 'skills' | 'minutes' | 'isPlacement'>;

/** The help that was used. It only grows, so that neither undo nor a restart takes it back. */
export interface Help {
  readonly hints: readonly string[];
  readonly isSolutionShown: boolean;
  readonly isCauseNamed: boolean;
  /** The learner tried a prediction out before answering, or read the note at the end of an open task. */
  readonly hasLookedAhead: boolean;
  /** The learner of an exercise opened a view such as the X-ray. */
  readonly hasUsedView?: boolean;
  /** The learner took help in this task, left it, and has opened it again. */
  readonly isFromEarlier?: boolean;
}

export const NO_HELP: Help = { hints: [], isSolutionShown: false, isCauseNamed: false, hasLookedAhead: false };

export function isAided(help: Help): boolean {
  const { hints, isSolutionShown, isCauseNamed, hasLookedAhead, hasUsedView, isFromEarlier } = help;
  return hints.length > 0 || [isSolutionShown, isCauseNamed, hasLookedAhead, hasUsedView, isFromEarlier].includes(true);
}

/** The last hint of an incident's cause prints its cure. */
const isCure = (hint: string) => hint.endsWith(' cure');

export function helpUntilNow(before: Help, run: LessonPlay, { kind }: Played): Help {
  const { hints, isSolutionShown, cause, farthest, answers } = run.state;
  const isCauseNamed = before.isCauseNamed || cause !== undefined;
  const isOpenPrediction = kind === 'prediction' && Object.keys(answers).length === 0;
  // Finding the cause is the whole of a repair, and the step after a prediction shows its outcome.
  const isGivenAway =
    ((kind === 'repair' || kind === 'incident') && isCauseNamed) ||
    (kind === 'incident' && hints.some(isCure)) ||
    (isOpenPrediction && farthest > 0);
  const hasReadNote = (kind === 'drill' || kind === 'repair') && farthest > 0 && !run.isSolved();
  return {
    ...before,
    hints: [...new Set([...before.hints, ...hints])],
    isSolutionShown: before.isSolutionShown || isSolutionShown || isGivenAway,
    isCauseNamed,
    hasLookedAhead: before.hasLookedAhead || hasReadNote || (isOpenPrediction && run.hasOwnChange()),
  };
}

/** @param at  RFC 3339 */
export function attemptOf(played: Played, run: LessonPlay, help: Help, at: string): Attempt {
  const answers = answersOf(run);
  const fix = fixOf(played, run, help);
  const isTeaching = played.kind === 'lesson' && run.lesson.mode === 'learn';
  return {
    ...played,
    at,
    // A lesson that teaches asks for a guess before it explains, so a wrong one is no mistake.
    outcome: outcomeOf(played, isTeaching ? [] : Object.values(answers), fix, help),
    ...(Object.keys(answers).length > 0 && { answers }),
    ...(help.hints.length > 0 && { hints: help.hints }),
    ...(help.isCauseNamed && { isCauseNamed: true }),
    ...(fix && { fix }),
  };
}

function answersOf(run: LessonPlay): Record<string, Answer> {
  const answers = Object.entries(run.state.answers).map(([step, option]): [string, Answer] => {
    const verdict = verdictOn(run, step);
    return [step, { option, ...(verdict && { isRight: verdict.isRight }) }];
  });
  return Object.fromEntries(answers);
}

function fixOf({ kind }: Played, run: LessonPlay, help: Help): Attempt['fix'] {
  if (!run.isSolved()) return undefined;
  if (help.isSolutionShown) return 'solution';
  // Only a lesson offers commands.
  return kind !== 'lesson' || run.isFixTyped() ? 'typed' : 'offered';
}

function outcomeOf({ kind }: Played, answers: readonly Answer[], fix: Attempt['fix'], help: Help): Outcome {
  if (help.isSolutionShown) return 'solution';
  if (answers.some(({ isRight }) => isRight === false)) return 'wrong';
  const isOwnWork = kind === 'prediction' ? answers.length > 0 : fix === 'typed';
  if (!isOwnWork) return kind === 'lesson' ? 'offered' : 'skipped';
  return isAided(help) ? 'hint' : 'unaided';
}
