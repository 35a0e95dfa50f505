/** After each change, looks for what the learner has destroyed. It adds that, and the solution that works from here, to the view of the step. */

import { type Assignment, tasksOf } from '../../../../lessons/format/lesson/tasks.ts';
import type { Fix } from '../../../../lessons/format/task/task.ts';
import type { LessonPlay } from '../../../../lessons/run/lesson-play.ts';
import { watchRewinds } from '../../../../lessons/run/rewinds.ts';
import { isAchieved } from '../../../../lessons/run/run-state.ts';
import {
  type FittedSolution,
  type Setback,
  Setbacks,
  type UndoPoint,
  type WayBack,
} from '../../../../lessons/run/setbacks/setbacks.ts';
import { isTooLargeToFork } from '../../../../shell/why/finding.ts';
import { isChange, type World } from '../../../../sim/cluster/world.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { clip } from '../../../words/line.ts';
import { quoted } from '../../../words/markdown.ts';
import { nameOf } from '../../core/tutor-words.ts';
import { learningWords } from './learning-words.ts';
import type { StepView } from './step-view.ts';

/** Enough of a command to recognise it. */
const longestName = 60;

/** A result, which holds until the learner goes back to before its inputs. */
interface Finding<Value> {
  readonly value: Value;
  readonly task: Assignment;
  readonly inputs: number;
}

export class SetbackWatch {
  readonly #run: LessonPlay;
  readonly #undoPoints: () => readonly UndoPoint[];
  readonly #tasks = new Map<Assignment, Setbacks>();
  readonly #takeRewind: ReturnType<typeof watchRewinds>;
  #setback: Finding<Setback> | undefined;
  #fitted: Finding<FittedSolution> | undefined;
  #checkedInputs: number;
  #revision = 0;
  #rewinds = 0;
  #isChecking = false;

  /** @param undoPoints  gives the commands that `undo` takes back, one after the other */
  constructor(run: LessonPlay, undoPoints: () => readonly UndoPoint[]) {
    this.#run = run;
    this.#undoPoints = undoPoints;
    this.#takeRewind = watchRewinds(run.prepared.world);
    this.#checkedInputs = run.prepared.world.inputCount;
  }

  /** Changes whenever the view may have changed. Read it first. */
  get revision(): number {
    this.#noticeRewind();
    return this.#revision;
  }

  /** The lines of the solution, if they were fitted and some are left. */
  get solution(): Fix | undefined {
    const lines = this.#current(this.#fitted)?.lines;
    return lines?.length ? lines : undefined;
  }

  /** Call it before each command, so that the start of a task is known before its first change. @returns undefined if no task can be tried */
  followTask(): Setbacks | undefined {
    this.#noticeRewind();
    const run = this.#run;
    const task = tasksOf(run.lesson).find((each) => each === run.focus());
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

  /** Call it between commands. */
  async check(): Promise<void> {
    const setbacks = this.followTask();
    if (!setbacks || this.#isChecking) return;
    const { world } = this.#run.prepared;
    const hasChanged = world.inputsSince(this.#checkedInputs).some(({ input }) => isChange(input));
    this.#checkedInputs = world.inputCount;
    if (!hasChanged) return;
    this.#isChecking = true;
    try {
      await this.#findLoss(setbacks);
      // The learner may have cleared the way by hand, without `undo`.
      if (this.#current(this.#fitted)?.wayBack && !this.#current(this.#setback)) await this.fitSolution();
    } finally {
      this.#isChecking = false;
    }
  }

  async #findLoss(setbacks: Setbacks): Promise<void> {
    const [task, rewinds] = [this.#run.focus(), this.#rewinds];
    const value = await setbacks.find(this.#undoPoints(), this.#current(this.#setback));
    this.#noticeRewind();
    if (rewinds !== this.#rewinds || (!value && !this.#setback)) return;
    const inputs = !value || value.wayBack === 'restart' ? this.#checkedInputs : value.wayBack.inputs + 1;
    this.#setback = value && { value, task, inputs };
    this.#revision++;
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
    const [{ inputCount }, rewinds] = [this.#run.prepared.world, this.#rewinds];
    if (!setbacks || (!this.#current(this.#fitted) && setbacks.isOnScript(points))) return undefined;
    return setbacks.fit(points, this.#current(this.#setback)).then((value) => {
      this.#noticeRewind();
      if (rewinds !== this.#rewinds) return;
      const { wayBack = 'restart' } = value;
      this.#fitted = { value, task, inputs: wayBack === 'restart' ? inputCount : wayBack.inputs };
      this.#revision++;
    });
  }

  addedTo(step: StepView, language: Language): StepView {
    const { lesson, state } = this.#run;
    const isOpen = (id: string) => state.goals[id]?.since === undefined && state.goals[id]?.expectedAt === undefined;
    // The learner may have found a way that no solution takes.
    const isStuck = state.shortCut !== undefined || Object.keys(this.#run.focus().goals).some(isOpen);
    if (!step.needsHelp || !isStuck) return step;
    const words = learningWords[language].setback;
    const loss = this.#current(this.#setback);
    const wayBack = this.#current(this.#fitted)?.wayBack ?? loss?.wayBack;
    // If no line of the solution is left, the learner only has to wait.
    if (!wayBack) return this.#current(this.#fitted)?.lines.length === 0 ? { ...step, commands: [] } : step;
    const undos = this.#undosTo(wayBack);
    const cause = loss ? words[loss.how](quoted(clip(loss.name, longestName))) : words.noSolution;
    const lostGoal = lesson.texts[language].goals[loss?.goal ?? ''];
    const offersRestart = lesson.review !== undefined && undos === 0 && step.solution.length > 0;
    return {
      ...step,
      setback: `${cause} ${undos === 0 ? words.restart : words.undo(undos)}`,
      shortCut: loss ? '' : step.shortCut,
      goals: step.goals.map((goal) =>
        goal.text === lostGoal && goal.state === 'open'
          ? { text: words.goal(goal.text.replace(/\.$/, '')), state: 'open', detail: '' }
          : goal,
      ),
      // Enter offers the solution once the learner is back.
      commands: step.solution.length > 0 ? [] : step.commands,
      ...(offersRestart && { offersRestart, commands: [nameOf('restart', language)], hosts: [] }),
    };
  }

  /** @returns 0 if `undo` does not lead there */
  #undosTo(wayBack: WayBack): number {
    return wayBack === 'restart' ? 0 : this.#undoPoints().findIndex(({ inputs }) => inputs <= wayBack.inputs) + 1;
  }

  #current<Value>(finding: Finding<Value> | undefined): Value | undefined {
    return finding?.task === this.#run.focus() ? finding.value : undefined;
  }

  #noticeRewind(): void {
    const rewind = this.#takeRewind();
    if (!rewind) return;
    const { inputs } = rewind;
    for (const [task, { firstInput }] of this.#tasks) if (firstInput > inputs) this.#tasks.delete(task);
    if (this.#setback && this.#setback.inputs > inputs) this.#setback = undefined;
    if (this.#fitted && this.#fitted.inputs > inputs) this.#fitted = undefined;
    if (this.#fitted?.inputs === inputs && this.#fitted.value.wayBack !== 'restart')
      this.#fitted = { ...this.#fitted, value: { lines: this.#fitted.value.lines } };
    // The rewind may have taken back the repair of a loss.
    this.#checkedInputs = this.#tasks.get(this.#run.focus())?.firstInput ?? this.#run.prepared.world.inputCount;
    this.#rewinds++;
    this.#revision++;
  }
}
