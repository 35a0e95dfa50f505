/** Saves an open lesson with its cluster soon after each action of the learner, so that nothing is lost when the learner leaves. */
import type { Lesson } from '../../../../lessons/format/lesson/lesson.ts';
import type { LessonPlay } from '../../../../lessons/run/lesson-play.ts';
import { hashOfSteps } from '../../../../lessons/run/script/hash-of-steps.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { hashText } from '../../../../sim/kernel/hash.ts';
import { SavePace, saveAgainMs, saveEveryMs } from './save-pace.ts';
import type { Experiment, LessonFile, SavedLesson } from './saved-lesson.ts';

/** When, and in which cluster, the learner started. */
type Beginning = Pick<SavedLesson, 'beganAtUs' | 'describedAs' | 'inputsBefore'>;

type Rest = Pick<SavedLesson, 'seed' | 'solvedAt'>;

export class ClusterSaver {
  /** Why the last save has failed. */
  problem: SaveProblem | undefined;
  /** Undefined if this lesson's cluster is not saved. */
  readonly #file: LessonFile | undefined;
  #run: LessonPlay;
  #beginning: Beginning;
  #commandsEnded = 0;
  #lastSave: { readonly work: string; readonly inputs: number };
  readonly #pace = new SavePace();

  /** @param left  the saved lesson that this run continues */
  constructor(file: LessonFile | undefined, run: LessonPlay, left: SavedLesson | undefined) {
    const { ownWorld, shown } = run.timeline;
    this.#file = file;
    this.#run = run;
    this.#beginning = beginningOf(run, left);
    // Until the learner does something, the lesson can be opened again as it is now.
    this.#lastSave = { work: this.#work(), inputs: shown.inputCount };
    file?.begin(ownWorld, run.state, experimentOf(run));
  }

  /** Whether another tutor has saved its own work on this lesson. */
  isTaken(): boolean {
    return this.#file?.isTaken() === true;
  }

  noticeCommand(): void {
    this.#commandsEnded++;
  }

  /** Events of the cluster itself need no save, because the simulation repeats them. */
  isDue(): boolean {
    const { inputs, work } = this.#lastSave;
    const sinceMs = this.#pace.sinceSaveMs;
    const isOld = sinceMs > saveEveryMs && this.#run.timeline.shown.inputCount !== inputs;
    const isOwed = this.problem !== undefined && sinceMs > saveAgainMs;
    return this.#pace.allowsSave && (isOld || isOwed || this.#work() !== work);
  }

  /** @param commands  those in the history of the lesson's own cluster */
  save({ seed, solvedAt }: Rest, commands: SavedLesson['commands']): void {
    const [file, play] = [this.#file, this.#run];
    if (!file) return;
    this.problem = this.#pace.measure(() => {
      const [run, stepsAs, settings] = [play.keep(), hashOfSteps(play.lesson), play.prepared.shell.settings()];
      const lesson = { ...this.#beginning, stepsAs, seed, run, commands, solvedAt, settings };
      return file.save(play.timeline.ownWorld, lesson, experimentOf(play));
    });
    this.#lastSave = { work: this.#work(), inputs: play.timeline.shown.inputCount };
  }

  remove(): void {
    this.#file?.remove();
    this.problem = undefined;
  }

  restart(run: LessonPlay, left: SavedLesson | undefined): void {
    this.#file?.leaveCopy();
    this.#run = run;
    this.#beginning = beginningOf(run, left);
  }

  /** @returns a text that changes with every action of the learner in the lesson or its shell */
  #work(): string {
    const { goals: _, ...state } = this.#run.state;
    return JSON.stringify([state, this.#commandsEnded, this.#run.timeline.turn]);
  }
}

function experimentOf({ timeline }: LessonPlay): Experiment | undefined {
  const last = timeline.lastExperiment;
  return last && { ...last, isOpen: last.world === timeline.shown };
}

function beginningOf({ lesson, prepared: { world } }: LessonPlay, left: SavedLesson | undefined): Beginning {
  const { beganAtUs = world.now, inputsBefore = world.inputCount, describedAs = hashOfWorld(lesson) } = left ?? {};
  return { beganAtUs, inputsBefore, describedAs };
}

export function hashOfWorld({ world }: Lesson): string {
  return hashText(JSON.stringify(world)).toString(16);
}
