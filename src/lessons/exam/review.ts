/** Opens a graded task again as a lesson of one step. It works on a copy of the cluster, so the sitting does not change. */

import type { Files } from '../../platform/files.ts';
import { SharedSettings } from '../../shell/laptop/prompt/shared-settings.ts';
import type { ShellOptions } from '../../shell/laptop/prompt/shell.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Language } from '../../sim/lib/language.ts';
import { SECOND } from '../../sim/lib/units.ts';
import { type Lesson, type LessonText, plainStep } from '../format/lesson/lesson.ts';
import { stepIdsOf } from '../format/lesson/step-after-edit.ts';
import { createEvidenceRecorder } from '../goals/evidence.ts';
import { unseen } from '../goals/goal-state.ts';
import { stableSeconds } from '../goals/goals-in-copy.ts';
import type { LessonPlay } from '../run/lesson-play.ts';
import { createRun, Run } from '../run/run.ts';
import { AT_START } from '../run/run-state.ts';
import type { Inventory } from '../run/short-cuts/inventory.ts';
import { enter, type Prepared } from '../start/prepare.ts';
import { setUp } from '../start/set-up.ts';
import { repairGoals } from './repairs/goals.ts';
import { whyWithGoals } from './review-why.ts';
import type { SittingTask } from './sitting.ts';

export interface ReviewRequest {
  readonly sat: SittingTask;
  /** A task that was never begun opens as it starts. */
  readonly isBegun: boolean;
  /** For each goal of the task, in order, whether it held at grading. */
  readonly wereMet: readonly boolean[];
  /** `text` is all that the task tells except its goals, Markdown. */
  words(language: Language): { readonly title: string; readonly subject: string; readonly text: string };
}

export interface TaskReview {
  readonly lesson: Lesson;
  /** The first run has the cluster as it was left. A later one, for `restart`, has it as the task starts. */
  begin(): Promise<LessonPlay>;
}

/** @param source  the pack's lesson that the task comes from, which has the texts of its hints */
export function reviewOf(
  request: ReviewRequest,
  source: Lesson | undefined,
  files: Files,
  shellOptions: ShellOptions,
): TaskReview {
  const { sat } = request;
  const lesson = lessonOfReview(request, source, files);
  let start: World | undefined;
  const copyOfStart = async () => {
    start ??= (await setUp(sat.task, sat.task.isWorldShared ? files : undefined)).world;
    return start.fork();
  };
  const enterNow = (world: World, history: readonly string[] = []) =>
    enter(world, {
      ...shellOptions,
      shared: new SharedSettings(sat.settings.script()),
      replacements: [whyWithGoals(lesson)],
      earlier: { history, inputsBefore: world.inputCount },
    });
  let isAsLeft = request.isBegun;
  return {
    lesson,
    async begin() {
      const left = isAsLeft ? await sat.open() : undefined;
      isAsLeft = false;
      if (!left || !sat.cluster) return createRun(lesson, enterNow(await copyOfStart()));
      return new ContinuedRun(
        lesson,
        enterNow(left.world.fork(), left.shell.history()),
        sat.cluster.before,
        copyOfStart,
        Object.keys(sat.task.goals).filter((_, index) => request.wereMet[index]),
      );
    },
  };
}

function lessonOfReview({ sat: { task }, words }: ReviewRequest, source: Lesson | undefined, files: Files): Lesson {
  const textIn = (language: Language): LessonText => {
    const { subject, text, title } = words(language);
    const { goals, situation } = task.texts[language];
    const hints = source?.texts[language].hints ?? {};
    return { title, subject, summary: situation, steps: { task: text }, goals, options: {}, hints };
  };
  return {
    ...task,
    // No lesson can have this id, so none is mistaken for the review.
    id: `review of ${task.id}`,
    goals: task.goalsFrom?.kind === 'incident' ? repairGoals(task.goalsFrom.draft, files, true) : task.goals,
    track: 'exam',
    minutes: 0,
    mode: 'fix',
    picture: [],
    review: { study: task.study[0] },
    steps: [plainStep('task', task.goals)],
    texts: { en: textIn('en'), es: textIn('es') },
  };
}

/** The work of the exam counts as the learner's own change, so its short cuts and weak fixes are judged. */
class ContinuedRun extends Run {
  readonly copyOfStart: () => Promise<World>;

  /**
   * @param inventory  from the start of the task
   * @param met        the goals that held at grading, so that they need not prove again that they last
   */
  constructor(
    lesson: Lesson,
    entered: Prepared,
    inventory: Inventory,
    copyOfStart: () => Promise<World>,
    met: readonly string[],
  ) {
    const open = { ...unseen, wasOpen: true };
    const held = { ...open, met: true, since: entered.world.now - stableSeconds(lesson) * SECOND };
    const goals = Object.fromEntries(Object.keys(lesson.goals).map((id) => [id, met.includes(id) ? held : open]));
    super(lesson, entered, undefined, {
      state: { ...AT_START, goals },
      stepIds: stepIdsOf(lesson),
      typed: [],
      activity: { commands: [], ownChange: entered.world.inputCount - 1 },
      inventory,
      witness: createEvidenceRecorder(lesson).keep(),
    });
    this.copyOfStart = copyOfStart;
  }
}
