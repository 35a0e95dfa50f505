/** The state of one lesson in progress: steps, predictions, goals, hints. Immutable, updated with Immer. */
import { produce } from 'immer';
import type { Shell } from '../shell/shell.ts';
import { createEvidenceRecorder, type EvidenceRecorder, type SavedEvidence } from './evidence.ts';
import { type LocalizedText, localized } from './findings.ts';
import { check, type Finding, violation } from './goals.ts';
import { findingIn, nextHint, unaskedHints, weakFixRemarks } from './hints.ts';
import { isPassive, type Lesson, type Question } from './lesson.ts';
import { isOnlyMirror } from './mirror-pod.ts';
import { lookAhead } from './predict-goals.ts';
import type { Prepared } from './prepare.ts';
import { stepAfterEdit, stepIdsOf } from './step-after-edit.ts';
import { showingCommand } from './verdicts.ts';

export interface GoalState {
  /** Virtual time since which it has held; undefined if it does not. */
  readonly since: number | undefined;
  /** What is still missing. */
  readonly detail: LocalizedText;
  /** It has held long enough at least once. */
  readonly met: boolean;
  /** It was not met at some point, so the learner has something to do; otherwise it only has to stay met. */
  readonly wasOpen: boolean;
  /** Virtual time at which it will be met without further action. */
  readonly expectedAt?: number | undefined;
}

export interface RunState {
  readonly stepIndex: number;
  /** Index of the furthest step opened. */
  readonly farthest: number;
  /** Step id → chosen option. */
  readonly answers: Readonly<Record<string, string>>;
  /** Keys of the hints shown, oldest first. */
  readonly hints: readonly string[];
  /** A solution has been shown. */
  readonly isSolutionShown: boolean;
  /** Keys of hints shown without being requested. */
  readonly remarks: readonly string[];
  /** A static pod was deleted in the API, but its containers still run. */
  readonly isMirrorDeleted: boolean;
  /** Keys of the remarks on a weak fix, once the lesson is solved. */
  readonly weak: readonly string[];
  /** The cause that `why` named before the lesson was solved. */
  readonly cause: string | undefined;
  readonly goals: Readonly<Record<string, GoalState>>;
  /** Goals that were met together with all others of their step. They stay solved, whatever happens to the cluster later. */
  readonly solved: readonly string[];
  /** The forbidden shortcut that was taken. */
  readonly shortCut: LocalizedText | undefined;
}

/** Data for resuming a lesson later, without its cluster. */
export interface KeptRun {
  readonly state: RunState;
  /** Ids of the lesson's steps, to find the place again after the lesson was edited. Absent in older files. */
  readonly stepIds?: readonly string[];
  /** Commands the learner has run. */
  readonly typed: readonly string[];
  readonly witness: SavedEvidence;
}

export interface Run {
  readonly lesson: Lesson;
  readonly prepared: Prepared;
  readonly state: RunState;
  /** Goes to the next step, which is always allowed. */
  next(): void;
  back(): void;
  answer(option: string): void;
  /** Shows the next hint for the current situation; false if it is too early or none is left. */
  hint(): boolean;
  /** Real time until the next hint, ms. The pause between hints ends when the learner runs a command. */
  hintInMs(): number;
  /** Shows a solution immediately. */
  peek(): void;
  /** True if the learner asked for no hint, cause or solution. */
  isUnaided(): boolean;
  /** The evidence for this question's answer that the learner's shell has printed; else the cause that `why` named. */
  seen(question: Question): string | undefined;
  /** The line with one of these texts that the learner's shell has printed. */
  saw(texts: readonly string[]): string | undefined;
  /** The line that shows the outcome, printed after the prediction. */
  shown(question: Question): string | undefined;
  /** True if the learner has run this command and it has finished. */
  hasRun(line: string): boolean;
  /** Records that `why` named this cause, which counts as help. */
  nameCause(cause: string): void;
  /** Replaces the lesson after the author changed it, keeping step and cluster. */
  rewrite(next: Lesson): void;
  /** Checks the goals, at most once per virtual second. Returns true if something changed. */
  observe(): Promise<boolean>;
  /**
   * Predicts when the open goals will be met without further action.
   * @param isWanted  false once the result is outdated
   */
  lookAhead(isWanted: () => boolean): Promise<void>;
  /** The lesson's state without the cluster, as plain data. */
  keep(): KeptRun;
  isStepDone(): boolean;
  /** True if the lesson has goals and all of them were met. */
  isSolved(): boolean;
  /** True on the last page with no open goal. */
  isFinished(): boolean;
}

const SECOND = 1_000_000;
const hintPauseMs = 15_000;
const unseen: GoalState = { since: undefined, detail: localized((words) => words.nothing), met: false, wasOpen: false };

/**
 * @param clock  real time, ms, so that hints become available while the cluster is paused
 * @param kept   state to resume, in its cluster
 */
export function createRun(first: Lesson, entered: Prepared, clock = () => performance.now(), kept?: KeptRun): Run {
  let lesson = first;
  let witness = createEvidenceRecorder(lesson, kept?.witness);
  const prepared = { ...entered, shell: recordingShell(entered.shell, () => witness) };
  let observedAt = Number.NEGATIVE_INFINITY;
  let hinted: { readonly atMs: number; readonly typed: number } | undefined;
  const typed = () => prepared.shell.history();
  let state: RunState = {
    stepIndex: 0,
    farthest: 0,
    answers: {},
    hints: [],
    isSolutionShown: false,
    remarks: [],
    isMirrorDeleted: false,
    weak: [],
    cause: undefined,
    solved: [],
    shortCut: undefined,
    goals: {},
    ...kept?.state,
  };
  state = fitted(state, kept?.stepIds, lesson);

  const step = () => lesson.steps[state.stepIndex]!;
  const set = (change: (draft: Draft) => void) => {
    state = produce(state, change as (draft: RunState) => void);
  };
  const unsolved = () => Object.keys(lesson.goals).filter((goal) => !state.solved.includes(goal));
  const isMet = (goal: string) => state.goals[goal]?.met === true && state.shortCut === undefined;
  const situation = () => ({ given: state.hints, ...findingIn(prepared.world), typed: typed(), isMet });
  /** Solved goals that are no longer checked → virtual time since when. They are checked again after a rewind to before that. */
  const settled = new Map(state.solved.map((goal) => [goal, prepared.world.now]));

  const settle = (goal: string, now: number) => {
    if (!settled.has(goal)) settled.set(goal, now);
    if (!state.solved.includes(goal))
      set((draft) => {
        draft.solved.push(goal);
      });
  };

  /** A shortcut that was undone no longer counts. */
  const firstViolation = async () => {
    for (const forbidden of lesson.forbid) {
      const taken = await violation(prepared.world, forbidden);
      if (taken !== undefined) return taken;
    }
    return undefined;
  };

  const run: Run = {
    get lesson() {
      return lesson;
    },
    prepared,
    get state() {
      return state;
    },
    next: () =>
      set((draft) => {
        draft.stepIndex = Math.min(draft.stepIndex + 1, lesson.steps.length - 1);
        draft.farthest = Math.max(draft.farthest, draft.stepIndex);
      }),
    back: () =>
      set((draft) => {
        draft.stepIndex = Math.max(draft.stepIndex - 1, 0);
      }),
    answer(option) {
      const { ask, id } = step();
      if (ask?.options.includes(option) !== true) return;
      // Output from before the prediction does not show its outcome.
      if (state.answers[id] === undefined) witness.predicted(ask.shownBy, showingCommand(lesson, state.stepIndex));
      set((draft) => {
        draft.answers[id] = option;
      });
    },
    hintInMs() {
      if (state.isSolutionShown || run.isSolved()) return Number.POSITIVE_INFINITY;
      if (hinted === undefined || typed().length > hinted.typed) return 0;
      return Math.max(0, hinted.atMs + hintPauseMs - clock());
    },
    hint() {
      if (run.hintInMs() > 0) return false;
      const hint = nextHint(lesson, situation());
      hinted = { atMs: clock(), typed: typed().length };
      if (hint === undefined) run.peek();
      else
        set((draft) => {
          draft.hints.push(hint.say);
        });
      return true;
    },
    peek: () =>
      set((draft) => {
        draft.isSolutionShown = true;
      }),
    isUnaided: () => state.hints.length === 0 && !state.isSolutionShown && state.cause === undefined,
    seen: ({ evidence }) => witness.seen(evidence) ?? (state.cause || undefined),
    saw: (texts) => witness.seen(texts),
    shown: ({ shownBy }) => witness.shown(shownBy),
    hasRun: (line) => witness.hasRun(line),
    nameCause(cause) {
      if (run.isSolved()) return;
      set((draft) => {
        draft.cause = cause;
      });
    },
    rewrite(next) {
      state = fitted(state, stepIdsOf(lesson), next);
      for (const goal of settled.keys()) if (!state.solved.includes(goal)) settled.delete(goal);
      lesson = next;
      witness = createEvidenceRecorder(next);
    },
    async observe() {
      const { now } = prepared.world;
      if (now - observedAt < SECOND && now >= observedAt) return false;
      observedAt = now;
      const before = state;
      for (const [goal, since] of settled) if (now < since) settled.delete(goal);
      // Goals that send requests are checked only after the learner has seen the task, then on every page.
      const isAsked = lesson.steps.slice(0, state.farthest + 1).some(({ goals }) => goals.length > 0);
      for (const [id, { predicate, stableForSeconds }] of Object.entries(lesson.goals)) {
        if (settled.has(id) || (!isPassive(predicate) && !isAsked)) continue;
        const finding = await check(prepared.world, predicate);
        // A request that fails takes long: a later observation may have solved the goal in the meantime.
        if (settled.has(id)) continue;
        set((draft) => {
          draft.goals[id] = updatedGoal(state.goals[id], finding, now, stableForSeconds);
        });
      }
      if (isAsked && settled.size < Object.keys(lesson.goals).length) {
        const taken = await firstViolation();
        set((draft) => {
          draft.shortCut = taken;
        });
        for (const goals of tasksOf(lesson)) if (goals.every(isMet)) for (const goal of goals) settle(goal, now);
      }
      const remarks = run.isSolved() ? [] : unaskedHints(lesson, situation());
      const weak = run.isSolved() ? await weakFixRemarks(lesson, situation()) : [];
      const isMirrorDeleted = !run.isSolved() && witness.deletedPods().some((pod) => isOnlyMirror(prepared.world, pod));
      if (remarks.join() !== state.remarks.join() || weak.join() !== state.weak.join())
        set((draft) => {
          draft.remarks = [...remarks];
          draft.weak = [...weak];
        });
      if (isMirrorDeleted !== state.isMirrorDeleted)
        set((draft) => {
          draft.isMirrorDeleted = isMirrorDeleted;
        });
      return state !== before;
    },
    async lookAhead(isWanted) {
      const open = Object.entries(lesson.goals).filter(([id]) => !state.solved.includes(id));
      const expected = await lookAhead(prepared.world, Object.fromEntries(open), isWanted);
      set((draft) => {
        for (const [id] of open) draft.goals[id] = { ...(draft.goals[id] ?? unseen), expectedAt: expected[id] };
      });
    },
    keep: () => ({ state, stepIds: stepIdsOf(lesson), typed: typed(), witness: witness.keep() }),
    isStepDone() {
      const { ask, goals, id } = step();
      return (
        (ask === undefined || state.answers[id] !== undefined) && goals.every((goal) => state.solved.includes(goal))
      );
    },
    isSolved: () => unsolved().length === 0 && Object.keys(lesson.goals).length > 0,
    isFinished: () => unsolved().length === 0 && state.stepIndex === lesson.steps.length - 1,
  };
  return run;
}

/**
 * Adapts the state to a lesson that may have been edited since. Hints that are gone stay in it, because they were help.
 * @param before  ids of the steps that the state refers to
 */
function fitted(state: RunState, before: readonly string[] | undefined, lesson: Lesson): RunState {
  const ids = stepIdsOf(lesson);
  const stepIndex = stepAfterEdit(state.stepIndex, before, ids);
  const answers = Object.entries(state.answers).flatMap(([id, option]) => {
    const was = before?.indexOf(id) ?? -1;
    const step = lesson.steps[was < 0 ? ids.indexOf(id) : stepAfterEdit(was, before, ids)];
    const isSameQuestion = step !== undefined && (step.id === id || before?.includes(step.id) === false);
    return isSameQuestion && step.ask?.options.includes(option) ? [[step.id, option]] : [];
  });
  return {
    ...state,
    stepIndex,
    farthest: Math.max(stepIndex, stepAfterEdit(state.farthest, before, ids)),
    answers: Object.fromEntries(answers),
    goals: Object.fromEntries(Object.keys(lesson.goals).map((id) => [id, state.goals[id] ?? unseen])),
    solved: state.solved.filter((id) => Object.hasOwn(lesson.goals, id)),
  };
}

/** Groups of goals that must be met together: those of each step, and those that no step lists. */
function tasksOf({ goals, steps }: Lesson): readonly (readonly string[])[] {
  const named = steps.map((step) => step.goals);
  return [...named, Object.keys(goals).filter((goal) => !named.some((each) => each.includes(goal)))];
}

/** The same shell, with its output also sent to the evidence recorder. */
function recordingShell(shell: Shell, witness: () => EvidenceRecorder): Shell {
  return {
    ...shell,
    async run(line, write, signal) {
      const hear = (output: string) => {
        witness().hear(output);
        write(output);
      };
      const exitCode = await shell.run(line, hear, signal);
      witness().ran(line);
      return exitCode;
    },
  };
}

type Draft = { -readonly [K in keyof RunState]: RunState[K] } & {
  answers: Record<string, string>;
  hints: string[];
  goals: Record<string, GoalState>;
  solved: string[];
  remarks: string[];
  weak: string[];
};

function updatedGoal(
  before: GoalState | undefined,
  finding: Finding,
  now: number,
  stableForSeconds: number,
): GoalState {
  const { expectedAt = 0 } = before ?? {};
  if (!finding.met)
    return {
      since: undefined,
      detail: finding.detail,
      met: false,
      wasOpen: true,
      expectedAt: expectedAt > now ? expectedAt : undefined,
    };
  const wasOpen = before?.wasOpen === true;
  // After a rewind this time may be in the future.
  const since = before?.since === undefined || before.since > now ? now : before.since;
  return { since, detail: finding.detail, met: now - since >= stableForSeconds * SECOND, wasOpen };
}
