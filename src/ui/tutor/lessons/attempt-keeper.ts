/** Follows an open lesson, incident or exercise, and records its one result. */
import { planOfId } from '../../../lessons/incidents/plan.ts';
import type { Lesson } from '../../../lessons/lesson.ts';
import type { LessonPlay } from '../../../lessons/lesson-play.ts';
import type { Attempt } from '../../../lessons/skills/attempt.ts';
import { attemptOf, helpUntilNow, NO_HELP, type Played } from '../../../lessons/skills/attempt-of.ts';
import type { ExerciseHead } from '../../../lessons/skills/skill.ts';
import type { ExerciseMode } from '../practice/practice-view.ts';

export interface PlayedExercise extends ExerciseHead {
  readonly mode: ExerciseMode;
}

export interface AttemptKeeper {
  /** Undefined while there is no result. */
  readonly attempt: Attempt | undefined;
  /** Call before and after the learner acts. Records the result as soon as it is decided. */
  notice(run: LessonPlay): void;
  /** Records what happened so far, unless there is a result. */
  giveUp(run: LessonPlay): Attempt;
  /** A lesson that has its result is played anew. An exercise keeps its result. */
  restart(): void;
}

interface KeeperOptions {
  readonly exercise: PlayedExercise | undefined;
  readonly now: () => string;
  readonly record: (attempt: Attempt) => void;
  /** When a continued lesson was solved, if that was before it was left. */
  readonly solvedAt: string | undefined;
  /** Whether the progress has that result. */
  readonly isRecorded: boolean;
}

export function createAttemptKeeper(lesson: Lesson, options: KeeperOptions): AttemptKeeper {
  const { exercise, isRecorded, now, record, solvedAt } = options;
  const played = playedOf(lesson, exercise);
  let help = NO_HELP;
  let attempt: Attempt | undefined;
  let earlier = solvedAt;
  const decide = (run: LessonPlay, at: string) => {
    attempt = attemptOf(played, run, help, at);
    record(attempt);
    return attempt;
  };
  const isDecided = (run: LessonPlay) => {
    if (exercise === undefined) return run.isSolved() || run.isFinished();
    return run.isSolved() || help.isSolutionShown || Object.keys(run.state.answers).length > 0;
  };
  return {
    get attempt() {
      return attempt;
    },
    notice(run) {
      if (attempt === undefined) {
        help = helpUntilNow(help, run, played);
        if (!isDecided(run)) return;
        if (isRecorded && earlier !== undefined && played.kind !== 'lesson')
          attempt = attemptOf(played, run, help, earlier);
        else decide(run, earlier ?? now());
      } else if (played.kind === 'lesson' && hasNewAnswer(run, attempt)) decide(run, attempt.at);
    },
    giveUp(run) {
      help = helpUntilNow(help, run, played);
      return attempt ?? decide(run, now());
    },
    restart() {
      if (played.kind !== 'lesson' || attempt === undefined) return;
      [help, attempt, earlier] = [NO_HELP, undefined, undefined];
    },
  };
}

/** A lesson may ask its last question after the repair. */
function hasNewAnswer(run: LessonPlay, { answers = {} }: Attempt): boolean {
  return run.isSolved() && Object.entries(run.state.answers).some(([step, option]) => answers[step]?.option !== option);
}

function playedOf({ id, skills, isFromPack }: Lesson, exercise: PlayedExercise | undefined): Played {
  if (exercise === undefined) return { id, skills, kind: planOfId(id) && !isFromPack ? 'incident' : 'lesson' };
  const { kind, minutes, mode } = exercise;
  return {
    id: exercise.id,
    kind,
    skills: [exercise.skill],
    minutes,
    ...(mode === 'placement' && { isPlacement: true }),
  };
}
