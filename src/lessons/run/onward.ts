/** Leaves the farthest step of a run with the cluster for which the next step was verified. */
import { FINALE } from '../format/lesson/course.ts';
import { type LessonTask, lastTask } from '../format/lesson/tasks.ts';
import type { StepWork } from './commands/step-work.ts';
import type { Continuation } from './lesson-play.ts';
import type { MomentWatch } from './moments/moment-watch.ts';
import type { RunCore } from './run-core.ts';
import type { RunGrader } from './run-grader.ts';
import { unsolved } from './run-state.ts';
import { textCommandsAt } from './script/demonstration.ts';
import type { ShortCutWatch } from './short-cuts/watch.ts';
import type { Branch } from './timeline/branch.ts';
import { lastStepOf, taskAt } from './timeline/task-steps.ts';
import { afterSkipped, afterSolution, scriptsOf } from './timeline/verified-cluster.ts';

interface Parts {
  readonly work: StepWork;
  readonly grader: RunGrader;
  readonly moments: MomentWatch;
  readonly shortCuts: ShortCutWatch;
}

/** @returns undefined if the lesson's cluster can stay as it is */
export function prepareNext(core: RunCore, parts: Parts): Promise<Continuation | undefined> | undefined {
  const { lesson, play } = core;
  const { farthest, stepIndex } = play.state;
  if (!play.timeline.isOpen || stepIndex < farthest || farthest === lesson.steps.length - 1) return undefined;
  play.timeline.showOpenStep();
  const task = taskAt(lesson, play.state, farthest);
  if (!task) {
    const hasDue = textCommandsAt(lesson, farthest, 'en').length > 0 && parts.work.dueAt(farthest).length > 0;
    return hasDue ? runSkipped(core, parts) : undefined;
  }
  // The last page keeps the learner's own fix, and the finale keeps their own application.
  if (farthest !== lastStepOf(lesson, task) || farthest === lesson.steps.length - 2 || lesson.id === FINALE)
    return undefined;
  const isComing = (id: string) => (play.state.goals[id]?.since ?? play.state.goals[id]?.expectedAt) !== undefined;
  const isDone = unsolved(Object.keys(task.goals), play.state).every(isComing) && !play.state.shortCut;
  if (isDone ? hasTypedSolution(core, task) : task === lastTask(lesson)) return undefined;
  return solve(core, parts, task, isDone);
}

/** A learner who types the lines of a solution costs no copy. */
function hasTypedSolution({ activity, lesson, play }: RunCore, task: LessonTask): boolean {
  const { inputs } = play.timeline.start;
  const changing = activity.changingCommands().flatMap((each) => (each.inputs >= inputs ? each.line : []));
  const { typed } = activity.commandsRun();
  return scriptsOf(lesson, task).some(
    (lines) =>
      lines.every((line) => typed.includes(line)) &&
      changing.length > 0 &&
      changing.join('\n') === lines.filter((line) => changing.includes(line)).join('\n'),
  );
}

async function runSkipped(core: RunCore, parts: Parts): Promise<Continuation | undefined> {
  const [{ timeline }, step] = [core.play, core.state.farthest];
  const due = parts.work.dueAt(step);
  const branch = await afterSkipped({ lesson: core.lesson, step }, timeline.branch, due);
  if (!branch) return undefined;
  const endText = core.activity.attribute(true);
  const copies = continueIn(branch, core, parts, false);
  endText();
  parts.work.finish(due);
  return { after: 'skipping', copies };
}

async function solve(core: RunCore, parts: Parts, task: LessonTask, isDone: boolean) {
  const { play } = core;
  const { branch: own, start } = play.timeline;
  const branch = await afterSolution({ lesson: core.lesson, step: core.state.farthest }, own, { task, start, isDone });
  if (!branch) return undefined;
  if (!isDone) play.peek();
  const hasOwnWork = core.activity.changingCommands().some(({ inputs }) => inputs >= start.inputs);
  core.activity.keepThrough(start.inputs);
  const copies = continueIn(branch, core, parts, hasOwnWork);
  parts.grader.grant(Object.keys(task.goals));
  return { after: hasOwnWork ? 'solution' : 'skipping', copies } as const;
}

/** The script's changes are neither the learner's repair nor their short cut. */
function continueIn(branch: Branch, core: RunCore, { moments, shortCuts }: Parts, isKept: boolean): readonly string[] {
  const record = moments.begin(undefined);
  const copies = core.play.timeline.continueIn(branch, isKept);
  core.watchers.noticeRewind();
  record();
  shortCuts.beginTask();
  return copies;
}
