/** After each change, looks for what the learner has destroyed. It also fits the solution to their cluster. */

import { type Assignment, tasksOf } from '../../../../../lessons/format/lesson/tasks.ts';
import type { Fix } from '../../../../../lessons/format/task/task.ts';
import type { LessonPlay } from '../../../../../lessons/run/lesson-play.ts';
import type { Rewind } from '../../../../../lessons/run/rewinds.ts';
import { isAchieved, unsolved } from '../../../../../lessons/run/run-state.ts';
import {
  type FittedSolution,
  type Setback,
  Setbacks,
  type UndoPoint,
  type WayBack,
} from '../../../../../lessons/run/setbacks/setbacks.ts';
import type { StepRemark } from '../../../../../lessons/run/step-remarks.ts';
import type { Watcher } from '../../../../../lessons/run/watchers.ts';
import { isTooLargeToFork } from '../../../../../shell/why/core/finding.ts';
import { isChange, type World } from '../../../../../sim/cluster/world.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import { clip } from '../../../../words/line.ts';
import { quoted } from '../../../../words/markdown.ts';
import { learningWords } from '../words/learning-words.ts';

/** Enough of a command to recognise it. */
const longestName = 60;

/** It holds until the learner goes back to before its inputs. */
interface Result<Value> {
  readonly value: Value;
  readonly task: Assignment;
  readonly inputs: number;
}

export class SetbackWatch implements Watcher {
  readonly #run: LessonPlay;
  readonly #undoPoints: () => readonly UndoPoint[];
  readonly #tasks = new Map<Assignment, Setbacks>();
  readonly #searches: boolean;
  #setback: Result<Setback> | undefined;
  #fitted: Result<FittedSolution> | undefined;
  #checkedInputs: number;

  /**
   * @param undoPoints  gives the commands that `undo` takes back, one after the other
   * @param searches    false if it only fits the solution and judges copies
   */
  constructor(run: LessonPlay, undoPoints: () => readonly UndoPoint[], searches = true) {
    this.#run = run;
    this.#undoPoints = undoPoints;
    this.#searches = searches;
    this.#checkedInputs = run.prepared.world.inputCount;
  }

  /** The lines of the solution that are left, if it was fitted. It is empty if the learner only has to wait. */
  get solution(): Fix | undefined {
    const isWaiting = this.#isStuck() && !this.#wayBack();
    const lines = this.#current(this.#fitted)?.lines;
    return lines?.length || isWaiting ? lines : undefined;
  }

  /** The start of a task must be known before its first change. */
  commandBegan(): void {
    this.followTask();
  }

  /** @returns undefined if no task can be tried */
  followTask(): Setbacks | undefined {
    const run = this.#run;
    const focus = run.focus();
    const task = tasksOf(run.lesson).find((each) => each === focus);
    if (!task?.solutions.length || isAchieved(task, run.state) || isTooLargeToFork(run.prepared.world.kernel.state))
      return undefined;
    // The judge of a generated incident plays a whole night, and names the harm itself.
    const isJudged = Object.values(task.goals).some(({ predicate }) => predicate.kind === 'judged');
    if (isJudged && !run.lesson.review) return undefined;
    // After an exam, `undo` cannot clear the way for the solution. So it is tried, but only on the first goal, which is quick.
    const goals = isJudged ? Object.fromEntries(Object.entries(task.goals).slice(0, 1)) : task.goals;
    const setbacks = this.#tasks.get(task) ?? new Setbacks(run, { ...task, goals });
    this.#tasks.set(task, setbacks);
    return setbacks;
  }

  async tick(): Promise<void> {
    const { prepared, watchers } = this.#run;
    const setbacks = this.#searches && !watchers.isCommandRunning ? this.followTask() : undefined;
    if (!setbacks) return;
    const hasChanged = prepared.world.inputsSince(this.#checkedInputs).some(({ input }) => isChange(input));
    this.#checkedInputs = prepared.world.inputCount;
    if (!hasChanged) return;
    const task = this.#run.focus();
    await watchers.start({
      outdatedBy: ['timeWentBack'],
      run: () => setbacks.find(this.#undoPoints(), this.#current(this.#setback)),
      keep: (value) => {
        if (value || this.#setback) watchers.noteChange();
        const inputs = !value || value.wayBack === 'restart' ? this.#checkedInputs : value.wayBack.inputs + 1;
        this.#setback = value && { value, task, inputs };
      },
    });
    // The learner may have cleared the way by hand, without `undo`.
    if (this.#current(this.#fitted)?.wayBack && !this.#current(this.#setback)) await this.fitSolution();
  }

  /** @returns the goal that has lost an object in this copy, and has not in the learner's cluster */
  async goalLostIn(copy: World): Promise<string | undefined> {
    const loss = this.#current(this.#setback) ? undefined : await this.followTask()?.finder.lostObject(copy);
    // A loss that no goal notices still blocks the task.
    return loss && (loss.goal ?? Object.keys(this.#run.focus().goals)[0]);
  }

  /** @returns undefined if the solution needs no trial */
  fitSolution(): Promise<void> | undefined {
    const [setbacks, points, task] = [this.followTask(), this.#undoPoints(), this.#run.focus()];
    const [{ inputCount }, { watchers }] = [this.#run.prepared.world, this.#run];
    if (!setbacks || (!this.#current(this.#fitted) && setbacks.isOnScript(points))) return undefined;
    return watchers.start({
      outdatedBy: ['timeWentBack'],
      run: () => setbacks.fit(points, this.#current(this.#setback)),
      keep: (value) => {
        const { wayBack = 'restart' } = value;
        this.#fitted = { value, task, inputs: wayBack === 'restart' ? inputCount : wayBack.inputs };
        watchers.noteChange();
      },
    });
  }

  timeWentBack({ inputs }: Rewind): void {
    for (const [task, { firstInput }] of this.#tasks) if (firstInput > inputs) this.#tasks.delete(task);
    if (this.#setback && this.#setback.inputs > inputs) this.#setback = undefined;
    if (this.#fitted && this.#fitted.inputs > inputs) this.#fitted = undefined;
    if (this.#fitted?.inputs === inputs && this.#fitted.value.wayBack !== 'restart')
      this.#fitted = { ...this.#fitted, value: { lines: this.#fitted.value.lines } };
    // The rewind may have taken back the repair of a loss.
    this.#checkedInputs = this.#tasks.get(this.#run.focus())?.firstInput ?? this.#run.prepared.world.inputCount;
  }

  remarks(language: Language): StepRemark[] {
    const wayBack = this.#wayBack();
    if (!wayBack || !this.#isStuck()) return [];
    const words = learningWords[language].setback;
    const [loss, undos] = [this.#current(this.#setback), this.#undosTo(wayBack)];
    const cause = loss ? words[loss.how](quoted(clip(loss.name, longestName))) : words.noSolution;
    const markdown = `${cause} ${undos === 0 ? words.restart : words.undo(undos)}`;
    return [{ kind: 'setback', markdown, loss: loss && { goal: loss.goal }, needsRestart: undos === 0 }];
  }

  /** The learner may have found a way that no solution takes. */
  #isStuck(): boolean {
    const [{ state }, goals] = [this.#run, Object.keys(this.#run.focus().goals)];
    const isOpen = (id: string) => state.goals[id]?.since === undefined && state.goals[id]?.expectedAt === undefined;
    return unsolved(goals, state).length > 0 && (state.shortCut !== undefined || goals.some(isOpen));
  }

  #wayBack(): WayBack | undefined {
    return this.#current(this.#fitted)?.wayBack ?? this.#current(this.#setback)?.wayBack;
  }

  /** @returns 0 if `undo` does not lead there */
  #undosTo(wayBack: WayBack): number {
    return wayBack === 'restart' ? 0 : this.#undoPoints().findIndex(({ inputs }) => inputs <= wayBack.inputs) + 1;
  }

  #current<Value>(result: Result<Value> | undefined): Value | undefined {
    return result?.task === this.#run.focus() ? result.value : undefined;
  }
}
