/** Follows an open lesson, incident or exercise, and records its one result. */

import type { Lesson } from '../../../../../lessons/format/lesson/lesson.ts';
import { savedNameOf } from '../../../../../lessons/format/lesson/saved-name.ts';
import { planOfId } from '../../../../../lessons/incidents/plan.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import type { Attempt } from '../../../../../lessons/skills/attempt.ts';
import {
  attemptOf,
  type Help,
  helpUntilNow,
  isAided,
  NO_HELP,
  type Played,
} from '../../../../../lessons/skills/attempt-of.ts';
import type { ExerciseHead } from '../../../../../lessons/skills/skill.ts';
import { hasOpenHelp, wasHelpedAt, wasHelpedToday } from '../../../saving/progress/open-help.ts';
import type { ProgressStore } from '../../../saving/progress/progress-store.ts';
import type { ExerciseMode } from '../mode.ts';

export interface PlayedExercise extends ExerciseHead {
  readonly mode: ExerciseMode;
}

export interface AttemptKeeper {
  /** Undefined while there is no result. */
  readonly attempt: Attempt | undefined;
  readonly help: Help;
  /** Counts a view such as the X-ray as help. */
  noteView(run: LessonPlay): void;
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
  /** Undefined if nothing is recorded. */
  readonly store: ProgressStore | undefined;
  /** When a continued lesson was solved, if that was before it was left. */
  readonly solvedAt: string | undefined;
  /** Whether the progress has that result. */
  readonly isRecorded: boolean;
}

export function createAttemptKeeper(lesson: Lesson, options: KeeperOptions): AttemptKeeper {
  const { exercise, isRecorded, now, solvedAt, store } = options;
  const played = playedOf(lesson, exercise);
  let help: Help = { ...NO_HELP, isFromEarlier: hadHelp(played.id, options) };
  let attempt: Attempt | undefined;
  let earlier = solvedAt;
  let isHelpKept = false;
  const decide = (run: LessonPlay, at: string) => {
    attempt = attemptOf(played, run, help, at);
    store?.record([attempt]);
    return attempt;
  };
  const keepHelp = () => {
    if (isHelpKept || !isAided(help)) return;
    isHelpKept = true;
    store?.keepHelp(played.id);
  };
  const isDecided = (run: LessonPlay) => {
    if (exercise === undefined) return run.isSolved() || run.isFinished();
    return run.isSolved() || help.isSolutionShown || Object.keys(run.state.answers).length > 0;
  };
  return {
    get attempt() {
      return attempt;
    },
    get help() {
      return help;
    },
    noteView(run) {
      help = { ...help, hasUsedView: true };
      this.notice(run);
    },
    notice(run) {
      if (attempt === undefined) {
        help = helpUntilNow(help, run, played);
        if (!isDecided(run)) return keepHelp();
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
      [help, attempt, earlier, isHelpKept] = [NO_HELP, undefined, undefined, false];
    },
  };
}

/** An exercise whose solution was shown has its result at once, so help also counts for the rest of the day. */
function hadHelp(id: string, { exercise, now, solvedAt, store }: KeeperOptions): boolean {
  if (!store) return false;
  store.refresh();
  const { progress } = store;
  if (hasOpenHelp(progress, id)) return true;
  return exercise ? wasHelpedToday(progress, id, now()) : solvedAt !== undefined && wasHelpedAt(progress, id, solvedAt);
}

/** A lesson may ask its last question after the repair. */
function hasNewAnswer(run: LessonPlay, { answers = {} }: Attempt): boolean {
  return run.isSolved() && Object.entries(run.state.answers).some(([step, option]) => answers[step]?.option !== option);
}

function playedOf(lesson: Lesson, exercise: PlayedExercise | undefined): Played {
  const { isFromPack, skills } = lesson;
  const id = savedNameOf(lesson);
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
