/** What the parts of a run share: the lesson, the cluster, the state, and what follows from these. */

import { type Draft, produce } from 'immer';
import type { Lesson } from '../format/lesson/lesson.ts';
import { releasedStepIds } from '../format/lesson/step-after-edit.ts';
import { taskFor } from '../format/lesson/tasks.ts';
import type { Prepared } from '../start/prepare.ts';
import { Activity, type KeptActivity } from './activity.ts';
import { checksIn, commandsSeenBy, type Situation } from './hints.ts';
import type { LessonPlay } from './lesson-play.ts';
import { AT_START, adaptedTo, type RunState, type SavedRun, watchedGoals } from './run-state.ts';
import type { Watchers } from './watchers.ts';

export class RunCore {
  /** The whole run. Its subclasses may answer in their own way. */
  readonly play: LessonPlay;
  readonly prepared: Prepared;
  readonly watchers: Watchers;
  readonly activity: Activity;
  lesson: Lesson;
  /** Unlike `play.state`, it does not look for a rewind first. */
  state: RunState;

  constructor(play: LessonPlay, lesson: Lesson, kept: SavedRun | undefined) {
    this.play = play;
    this.prepared = play.prepared;
    this.watchers = play.watchers;
    this.activity = new Activity(play.prepared.world, kept && (kept.activity ?? activityIn(kept.typed)));
    this.lesson = lesson;
    this.state = adaptedTo({ ...AT_START, ...kept?.state }, kept && (kept.stepIds ?? releasedStepIds(lesson)), lesson);
  }

  change(recipe: (draft: Draft<RunState>) => void): void {
    this.state = produce(this.state, recipe);
  }

  /** The task of the farthest step. */
  task() {
    return taskFor(this.lesson, this.state.farthest);
  }

  watched(): readonly string[] {
    return watchedGoals(this.lesson, this.state);
  }

  isMet(goal: string): boolean {
    return this.play.state.goals[goal]?.since !== undefined;
  }

  /** @returns the `stepId` of the task in focus, or of the task that the open step leads to */
  taskInHand(): string | undefined {
    const { goals, stepId } = this.play.focus();
    return Object.keys(goals).length > 0 ? stepId : taskFor(this.lesson, this.state.stepIndex).stepId;
  }

  /** The commands and the hints of other tasks do not count. */
  situation(task = this.taskInHand()): Situation {
    const { hints, hintTasks } = this.play.state;
    const given = hints.filter((say) => (hintTasks?.[say] ?? task) === task);
    const isMet = (goal: string) => this.isMet(goal);
    const commands = commandsSeenBy(this.lesson, this.activity.commandsRun(task));
    return { given, ...checksIn(this.prepared.world), ...commands, isMet };
  }
}

/** Older files have only the shell's history, in which any command may have changed something. */
function activityIn(typed: readonly string[]): KeptActivity {
  return { commands: typed.map((line) => ({ line, inputs: 0 })), ownChange: typed.length > 0 ? 0 : undefined };
}
