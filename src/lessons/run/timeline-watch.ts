/** Watches what time does on a lesson's timeline: an experiment may come to meet the goals, and a premise may come true or end. */
import { SECOND } from '../../sim/lib/units.ts';
import { standaloneTask } from '../format/lesson/tasks.ts';
import { firstShortCut } from '../goals/goals-in-copy.ts';
import { hasChangedSince } from '../goals/last-change.ts';
import type { LessonPlay } from './lesson-play.ts';
import { falsePremise, premisesAt } from './premises.ts';
import { unsolved } from './run-state.ts';
import { missingOf } from './script/awaited.ts';
import type { Watcher } from './watchers.ts';

/** A check may cost a copy of the cluster. */
const CHECK_EVERY_US = 2 * SECOND;

export class TimelineWatch implements Watcher {
  readonly #run: LessonPlay;
  /** Whether the premises of the farthest step have come true since it opened. */
  #premises: 'coming' | 'held' | 'unchecked' = 'unchecked';
  #checked: { readonly atUs: number; readonly inputs: number } | undefined;

  constructor(run: LessonPlay) {
    this.#run = run;
  }

  /** Whether the clock should stand, because the learner reads a step about a timer. */
  get holdsClock(): boolean {
    const { lesson, prepared, state, timeline } = this.#run;
    const index = timeline.isAway ? state.stepIndex : state.farthest;
    const step = lesson.steps[index];
    if (!step?.holdClock || timeline.experiment) return false;
    // The command of the previous step may not have taken its whole effect yet.
    if (this.#premises === 'coming' && this.#watchedPremises().length > 0) return false;
    const open = unsolved(step.goals, state);
    // A repair needs time to take effect, and goals need time to count.
    const isBegun = hasChangedSince(prepared.world, timeline.start.inputs);
    return open.length === 0 || (!isBegun && open.some((goal) => state.goals[goal]?.since === undefined));
  }

  /** A command drops the check that is under way. */
  commandBegan(): void {
    this.#checked = undefined;
  }

  stepOpened(): void {
    this.timeWentBack();
  }

  timeWentBack(): void {
    this.#premises = 'unchecked';
    this.#checked = undefined;
  }

  async tick(): Promise<void> {
    const { timeline, watchers } = this.#run;
    const { inputCount: inputs, now: atUs } = timeline.shown;
    const isRecent = this.#checked?.inputs === inputs && Math.abs(atUs - this.#checked.atUs) < CHECK_EVERY_US;
    if (watchers.isCommandRunning || isRecent) return;
    this.#checked = { atUs, inputs };
    await (timeline.experiment ? this.#checkRepair() : this.#checkPremises());
  }

  async #checkRepair(): Promise<void> {
    const { lesson, state, timeline } = this.#run;
    const [task, { shown, turn }] = [standaloneTask(lesson), timeline];
    if (!task || state.farthest >= task.step || state.stepIndex < state.farthest) return;
    const isRepair = (await missingOf(shown, lesson)) === undefined && !(await firstShortCut(shown, lesson));
    if (timeline.turn === turn) timeline.noteRepair(isRepair);
  }

  /** Slow reading is the only thing that can end a premise without an experiment. */
  async #checkPremises(): Promise<void> {
    const { lesson, prepared, timeline, watchers } = this.#run;
    const names = this.#watchedPremises();
    if (names.length === 0) return;
    await watchers.start({
      outdatedBy: ['commandBegan', 'stepOpened', 'timeWentBack'],
      run: () => falsePremise(prepared.world, lesson, names),
      keep: (name) => {
        if (name === undefined) this.#premises = 'held';
        else if (this.#premises !== 'held') this.#premises = 'coming';
        else if (timeline.isShowing && !timeline.isAway) timeline.beginExperiment(timeline.start, name);
      },
    });
  }

  /** A premise describes the cluster before the step's own work. */
  #watchedPremises(): readonly string[] {
    const { lesson, prepared, state, timeline } = this.#run;
    const names = premisesAt(lesson, state.farthest);
    if (names.length === 0 || timeline.isAway || this.#run.hasBegunStep()) return [];
    return hasChangedSince(prepared.world, timeline.start.inputs) ? [] : names;
  }
}
