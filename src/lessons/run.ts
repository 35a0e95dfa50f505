/** Runs a lesson: updates its state, with Immer, from the learner's actions and from the cluster. */

import { type Draft, produce } from 'immer';
import type { Shell } from '../shell/laptop/shell.ts';
import { scriptOf, textCommandsAt } from './demonstration.ts';
import { createActivity, type KeptActivity } from './goals/activity.ts';
import { collapseSpaces, createEvidenceRecorder } from './goals/evidence.ts';
import { checkGoal, type GoalFinding, sendsRequests } from './goals/goal-check.ts';
import { type GoalState, rewoundGoal, unseen, updatedGoal } from './goals/goal-state.ts';
import { check } from './goals/goals.ts';
import { firstShortCut } from './goals/goals-in-copy.ts';
import { isOnlyMirror } from './goals/mirror-pod.ts';
import { lookAhead } from './goals/predict-goals.ts';
import { allHold, currentHints, findingIn, nextFindingHint, nextHint, unaskedHints, weakFixRemarks } from './hints.ts';
import type { Lesson } from './lesson.ts';
import type { LessonPlay } from './lesson-play.ts';
import { watchRewinds } from './rewinds.ts';
import { AT_START, adaptedTo, goalGroupsOf, isUnrecorded, type RunState, type SavedRun } from './run-state.ts';
import { refusalAmong, type TakenShortCut } from './short-cuts/notice.ts';
import { watchShortCuts } from './short-cuts/watch.ts';
import type { Prepared } from './start/prepare.ts';
import { releasedStepIds, stepIdsOf } from './step-after-edit.ts';
import { type Assignment, assignmentAt, goalsUpTo, hasGoals, lastTask, taskFor, tasksOf } from './tasks.ts';
import { awaitedPredictions, showingCommand } from './verdicts.ts';

const SECOND = 1_000_000;
const hintPauseMs = 15_000;
/** Checks that send requests run every second for this long after a change. */
const busyUs = 30 * SECOND;
/** Afterwards they run at this interval, so that an idle lesson costs little. */
const idleUs = 10 * SECOND;

/**
 * @param clock  real time, ms, so that hints become available while the cluster is paused
 * @param kept   state to resume, in its cluster
 */
export function createRun(
  first: Lesson,
  entered: Prepared,
  clock = () => performance.now(),
  kept?: SavedRun,
): LessonPlay {
  let lesson = first;
  let recorder = createEvidenceRecorder(lesson, kept?.witness);
  const { world } = entered;
  const rewound = watchRewinds(world);
  const activity = createActivity(world, kept && (kept.activity ?? activityIn(kept.typed)));
  const shortCuts = watchShortCuts(world, kept?.inventory);
  const shell: Shell = {
    ...entered.shell,
    async run(line, write, signal) {
      noticeRewind();
      const end = activity.begin(line, isFromText(lesson, line));
      const hear = (output: string) => {
        recorder.hear(output);
        write(output);
      };
      const excuse = isFromText(lesson, line) ? shortCuts.beforeText(currentTask()) : undefined;
      const exitCode = await entered.shell.run(line, hear, signal).finally(end);
      excuse?.();
      recorder.ran(line);
      return exitCode;
    },
  };
  const prepared = { ...entered, shell };
  let observed = {
    atUs: Number.NEGATIVE_INFINITY,
    changedAtUs: Number.NEGATIVE_INFINITY,
    isGraded: (kept?.state.solved.length ?? 0) > 0,
  };
  let requestedAtUs: number | undefined;
  /** Numbers of the last observation that began and of the last one that was applied; requests make them overlap. */
  const observations = { begun: 0, applied: 0 };
  let lastHint: { readonly atMs: number; readonly typed: number } | undefined;
  const typed = () => shell.history();
  let state: RunState = { ...AT_START, ...kept?.state };
  state = adaptedTo(state, kept && (kept.stepIds ?? releasedStepIds(lesson)), lesson);

  const step = () => lesson.steps[state.stepIndex]!;
  const currentTask = () => taskFor(lesson, state.farthest);
  const set = (change: (draft: Draft<RunState>) => void) => {
    state = produce(state, change);
  };
  const unsolved = (goals: readonly string[] = Object.keys(lesson.goals)) =>
    goals.filter((goal) => !run.state.solved.includes(goal));
  const isAchieved = ({ goals }: Assignment) =>
    Object.keys(goals).length > 0 && unsolved(Object.keys(goals)).length === 0;
  const focusIndex = () => {
    const skipped = lesson.steps.slice(0, state.stepIndex).findLastIndex(({ goals }) => unsolved(goals).length > 0);
    return hasGoals(step()) || skipped < 0 ? state.stepIndex : skipped;
  };
  /** The goals that are checked. A solved task is over, except for the last. */
  const watched = () => {
    const { goals } = lastTask(lesson);
    return goalsUpTo(lesson, state.farthest).filter((id) => Object.hasOwn(goals, id) || !state.solved.includes(id));
  };
  const isMet = (goal: string) => run.state.goals[goal]?.since !== undefined;
  const situation = () => ({ given: run.state.hints, ...findingIn(world), typed: activity.typed(), isMet });
  const comingHint = () =>
    nextHint(run.focus(), situation()) ??
    nextFindingHint(run.focus(), state.goals, state.hints, activity.changingCommands().length);
  /** Solved goals → virtual time since when. */
  const solvedAt = new Map(state.solved.map((goal) => [goal, world.now]));
  const hasReachedTask = () => lesson.steps.slice(0, state.farthest + 1).some(hasGoals);
  /** Before the task, only the learner's own changes count: the text's commands may meet the goals on the way. */
  const isGraded = () => hasReachedTask() || activity.hasOwnChange();

  /** Makes the next observation a complete one. */
  const observeAgain = () => {
    observed = { ...observed, atUs: Number.NEGATIVE_INFINITY };
    requestedAtUs = undefined;
  };

  /** Takes back all that was concluded from the part of the history that is gone. */
  const noticeRewind = () => {
    const rewind = rewound();
    if (rewind === undefined) return;
    activity.forget(rewind);
    shortCuts.forget(rewind);
    recorder.forgetDeletedPods();
    observations.applied = ++observations.begun;
    observeAgain();
    for (const [goal, atUs] of solvedAt) if (atUs > rewind.atUs) solvedAt.delete(goal);
    set((draft) => {
      for (const [id, goal] of Object.entries(state.goals)) draft.goals[id] = rewoundGoal(goal, rewind.atUs);
      draft.solved = state.solved.filter((goal) => solvedAt.has(goal));
      draft.shortCut = undefined;
      draft.remarks = [];
      draft.weak = [];
      draft.shortCutRemarks = [];
      draft.isMirrorDeleted = false;
    });
  };

  /** Goals that send requests were not watched until now, so nobody knows how long they have held. */
  const beginGrading = () => {
    requestedAtUs = undefined;
    set((draft) => {
      for (const [id, goal] of Object.entries(state.goals))
        if (goal.since !== undefined && sendsRequests(lesson, id))
          draft.goals[id] = { ...goal, since: world.now, met: false };
    });
  };

  /** Whether it is time for the checks that cost a copy of the cluster. */
  const mayRequest = (now: number) => {
    if (requestedAtUs === undefined) return true;
    if (!isGraded()) return false;
    const changedAtUs = activity.changedAtUs();
    if (now - changedAtUs < busyUs || changedAtUs >= requestedAtUs) return true;
    const isDue = ({ since, met, expectedAt }: GoalState) =>
      since === undefined ? (expectedAt ?? Number.POSITIVE_INFINITY) <= now + SECOND : !met;
    const goals = watched().flatMap((id) => state.goals[id] ?? []);
    const isAllMet = run.isSolved() && goals.every(({ met }) => met);
    return goals.some(isDue) || (!isAllMet && now - requestedAtUs >= idleUs);
  };

  /** @param isComplete  every goal and short cut was checked */
  const record = (findings: ReadonlyMap<string, GoalFinding>, now: number, isComplete: boolean) =>
    set((draft) => {
      for (const [id, finding] of findings) {
        const before = state.goals[id] ?? unseen;
        // A broken cluster may meet a predicate for a moment; a reason is about the learner's fix.
        const reason = activity.hasOwnChange() ? finding.reason : undefined;
        const goal = updatedGoal(before, { ...finding, reason }, now, lesson.goals[id]?.stableForSeconds ?? 0);
        if (goal !== before) draft.goals[id] = goal;
      }
      if (!isComplete || !isGraded() || draft.shortCut !== undefined) return;
      const done = goalGroupsOf(lesson).filter((goals) => goals.every((id) => draft.goals[id]?.met === true));
      for (const id of done.flat()) {
        if (solvedAt.has(id)) continue;
        solvedAt.set(id, now);
        draft.solved.push(id);
      }
    });

  /** Updates what follows from the goals: remarks, and which predictions can still be judged. */
  const conclude = (weak: readonly string[]) => {
    const isSolved = run.isSolved();
    const holds = ({ since, reason }: GoalState) => since !== undefined || reason !== undefined;
    const isRepaired = activity.hasOwnChange() && (isSolved || Object.values(state.goals).every(holds));
    const awaited = awaitedPredictions(run);
    const lists = {
      weak,
      remarks: isSolved ? [] : unaskedHints(run.focus(), situation()),
      overtaken: [...state.overtaken.filter((id) => !awaited.includes(id)), ...(isRepaired ? awaited : [])].sort(),
    };
    set((draft) => {
      for (const name of ['weak', 'remarks', 'overtaken'] as const)
        if (lists[name].join() !== state[name].join()) draft[name] = [...lists[name]];
      draft.isMirrorDeleted = !isSolved && recorder.deletedPods().some((pod) => isOnlyMirror(world, pod));
    });
  };

  const remarkOn = (taken: readonly TakenShortCut[]) => {
    const texts = taken.map(({ text }) => text);
    if (JSON.stringify(texts) === JSON.stringify(state.shortCutRemarks ?? [])) return;
    set((draft) => {
      draft.shortCutRemarks = texts;
    });
  };

  const run: LessonPlay = {
    get lesson() {
      return lesson;
    },
    prepared,
    get state() {
      noticeRewind();
      return state;
    },
    focus: () => assignmentAt(lesson, focusIndex()),
    isSolutionShown() {
      const { stepId } = run.focus();
      return stepId === undefined ? state.isSolutionShown : state.solutionsShown?.includes(stepId) === true;
    },
    next() {
      const [known, task] = [watched().length, currentTask()];
      set((draft) => {
        draft.stepIndex = Math.min(draft.stepIndex + 1, lesson.steps.length - 1);
        draft.farthest = Math.max(draft.farthest, draft.stepIndex);
      });
      if (currentTask() !== task) shortCuts.beginTask();
      if (watched().length > known || currentTask() !== task) observeAgain();
    },
    back: () =>
      set((draft) => {
        draft.stepIndex = Math.max(draft.stepIndex - 1, 0);
      }),
    answer(option) {
      const { ask, id } = step();
      if (ask?.options.includes(option) !== true) return;
      // Output from before the prediction does not show its outcome.
      if (state.answers[id] === undefined) recorder.predicted(ask.shownBy, showingCommand(lesson, state.stepIndex));
      set((draft) => {
        draft.answers[id] = option;
      });
    },
    currentHints: () => currentHints(run.focus(), situation()),
    hintInMs() {
      const task = run.focus();
      if (run.isSolutionShown() || isAchieved(task) || !comingHint()) return Number.POSITIVE_INFINITY;
      if (lastHint === undefined || typed().length > lastHint.typed) return 0;
      return Math.max(0, lastHint.atMs + hintPauseMs - clock());
    },
    hint() {
      const hint = run.hintInMs() > 0 ? undefined : comingHint();
      if (hint === undefined) return false;
      lastHint = { atMs: clock(), typed: typed().length };
      set((draft) => {
        draft.hints.push(hint.say);
        if ('finding' in hint)
          draft.findingHints = [...(state.findingHints ?? []).filter(({ goal }) => goal !== hint.goal), hint];
      });
      return true;
    },
    peek() {
      const { stepId } = run.focus();
      set((draft) => {
        draft.isSolutionShown = true;
        if (stepId !== undefined) draft.solutionsShown = [...(draft.solutionsShown ?? []), stepId];
      });
    },
    isFixTyped() {
      const changing = activity.changingCommands();
      // The learner's own kubectl changes the cluster without a command here.
      return run.hasOwnChange() && (changing.length === 0 || changing.some((line) => !isOffered(lesson, line)));
    },
    seen: ({ evidence }) => recorder.seen(evidence) ?? (state.cause || undefined),
    saw: (texts) => recorder.seen(texts),
    shown: ({ shownBy }) => recorder.shown(shownBy),
    hasRun: (line) => recorder.hasRun(line),
    holds: (conditions) => allHold(conditions, situation()),
    hasOwnChange() {
      noticeRewind();
      return activity.hasOwnChange();
    },
    nameCause(cause) {
      if (run.isSolved()) return;
      set((draft) => {
        draft.cause = cause;
      });
    },
    rewrite(next) {
      state = adaptedTo(state, stepIdsOf(lesson), next);
      for (const goal of solvedAt.keys()) if (!state.solved.includes(goal)) solvedAt.delete(goal);
      observations.applied = ++observations.begun;
      requestedAtUs = undefined;
      lesson = next;
      recorder = createEvidenceRecorder(next);
    },
    async observe() {
      const before = run.state;
      const [now, changedAtUs] = [world.now, activity.changedAtUs()];
      if (isGraded() && !observed.isGraded) beginGrading();
      else if (now - observed.atUs < SECOND && changedAtUs === observed.changedAtUs) return false;
      observed = { atUs: now, changedAtUs, isGraded: isGraded() };
      const number = ++observations.begun;
      const isOutdated = () => {
        noticeRewind();
        return observations.applied > number;
      };
      const findings = new Map<string, GoalFinding>();
      const checkGoals = async (withRequests: boolean) => {
        for (const id of watched())
          if (sendsRequests(lesson, id) === withRequests)
            findings.set(id, await checkGoal(lesson, id, (predicate) => check(world, predicate)));
      };
      await checkGoals(false);
      // A task may be complete now: its other goals and the short cuts must be up to date.
      const hasGoalChanged = [...findings].some(([id, { met }]) => met !== isMet(id));
      const isComplete =
        mayRequest(now) || (hasGoalChanged && isGraded()) || (hasReachedTask() && isUnrecorded(lesson, state));
      if (isComplete) {
        requestedAtUs = now;
        await checkGoals(true);
      }
      const isForbidding = isGraded() && lastTask(lesson).openFrom <= state.farthest;
      const taken = isComplete && activity.hasOwnChange() ? shortCuts.taken(currentTask()) : [];
      const forbidden = isComplete && isForbidding ? await firstShortCut(world, lesson) : undefined;
      const shortCut = isComplete ? (forbidden ?? refusalAmong(taken)) : state.shortCut;
      if (isOutdated()) return state !== before;
      observations.applied = number;
      set((draft) => {
        if (shortCut?.en !== state.shortCut?.en) draft.shortCut = shortCut;
      });
      record(findings, now, isComplete);
      const isFixed = run.isSolved() && shortCut === undefined && watched().every(isMet);
      const weak = !isFixed ? [] : isComplete ? await weakFixRemarks(lesson, situation()) : state.weak;
      if (isOutdated()) return state !== before;
      conclude(weak);
      // The lesson's own remark is the more exact one.
      if (isComplete) remarkOn(isAchieved(currentTask()) && weak.length === 0 ? taken : []);
      return state !== before;
    },
    async lookAhead(isWanted) {
      const open = unsolved(watched());
      const goals = Object.fromEntries(Object.entries(lesson.goals).filter(([id]) => open.includes(id)));
      const expected = await lookAhead(world, { goals, weak: lesson.weak }, isWanted);
      set((draft) => {
        for (const [id, goal] of Object.entries(draft.goals))
          if (goal.expectedAt !== expected[id]) goal.expectedAt = expected[id];
      });
    },
    keep: () => ({
      state: run.state,
      stepIds: stepIdsOf(lesson),
      typed: typed(),
      activity: activity.keep(),
      inventory: shortCuts.keep(),
      witness: recorder.keep(),
    }),
    isStepDone() {
      const { ask, goals, id } = step();
      return (
        (ask === undefined || state.answers[id] !== undefined) && goals.every((goal) => run.state.solved.includes(goal))
      );
    },
    isSolved: () => isAchieved(lesson),
    isFinished: () => unsolved().length === 0 && state.stepIndex === lesson.steps.length - 1,
  };
  return run;
}

/** True for a command that a step on the way to a task shows. All languages show the same commands. */
function isFromText(lesson: Lesson, line: string): boolean {
  const shown = tasksOf(lesson).flatMap(({ leadIn }) => leadIn.flatMap((index) => textCommandsAt(lesson, index, 'en')));
  return shown.some((command) => collapseSpaces(command) === collapseSpaces(line));
}

/** True for a command of any step, except one that opens an editor, where the learner types. */
function isOffered(lesson: Lesson, line: string): boolean {
  const offered = lesson.steps.flatMap((_, index) => scriptOf(lesson, index, 'en'));
  return offered.some((command) => collapseSpaces(command) === collapseSpaces(line));
}

/** Older files have only the shell's history, in which any command may have changed something. */
function activityIn(typed: readonly string[]): KeptActivity {
  return { commands: typed.map((line) => ({ line, inputs: 0 })), ownChange: typed.length > 0 ? 0 : undefined };
}
