/** Saves an open lesson with its cluster soon after each action of the learner, so that nothing is lost when the learner leaves. */
import type { Lesson } from '../../../../lessons/format/lesson/lesson.ts';
import type { LessonPlay } from '../../../../lessons/run/lesson-play.ts';
import { hashOfSteps } from '../../../../lessons/run/script/hash-of-steps.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import { hashText } from '../../../../sim/kernel/hash.ts';
import { SavePace, saveAgainMs, saveEveryMs } from './save-pace.ts';
import type { LessonFile, SavedLesson } from './saved-lesson.ts';

/** When, and in which cluster, the learner started. */
type Beginning = Pick<SavedLesson, 'beganAtUs' | 'describedAs' | 'inputsBefore'>;

type Rest = Pick<SavedLesson, 'commands' | 'seed' | 'solvedAt'>;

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
    const { world } = run.prepared;
    this.#file = file;
    this.#run = run;
    this.#beginning = beginningOf(run, left);
    // Until the learner does something, the lesson can be opened again as it is now.
    this.#lastSave = { work: this.#work(), inputs: world.inputCount };
    file?.begin(world, run.state);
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
    const isOld = sinceMs > saveEveryMs && this.#run.prepared.world.inputCount !== inputs;
    const isOwed = this.problem !== undefined && sinceMs > saveAgainMs;
    return this.#pace.allowsSave && (isOld || isOwed || this.#work() !== work);
  }

  /** @returns what `save` would write beside the cluster */
  lessonOf({ commands, seed, solvedAt }: Rest): SavedLesson {
    const stepsAs = hashOfSteps(this.#run.lesson);
    return { ...this.#beginning, stepsAs, seed, run: this.#run.keep(), commands, solvedAt };
  }

  save(rest: Rest): void {
    const file = this.#file;
    if (!file) return;
    const { world } = this.#run.prepared;
    this.problem = this.#pace.measure(() => file.save(world, this.lessonOf(rest)));
    this.#lastSave = { work: this.#work(), inputs: world.inputCount };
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
    return JSON.stringify([state, this.#commandsEnded]);
  }
}

function beginningOf({ lesson, prepared: { world } }: LessonPlay, left: SavedLesson | undefined): Beginning {
  const { beganAtUs = world.now, inputsBefore = world.inputCount, describedAs = hashOfWorld(lesson) } = left ?? {};
  return { beganAtUs, inputsBefore, describedAs };
}

export function hashOfWorld({ world }: Lesson): string {
  return hashText(JSON.stringify(world)).toString(16);
}
