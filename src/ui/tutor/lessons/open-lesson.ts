/** An open lesson: its run and its cluster. Both are saved continuously, so that nothing is lost when the learner leaves. */

import { showCure } from '../../../lessons/cure.ts';
import { commandsBeforeAnswer } from '../../../lessons/demonstration.ts';
import type { Lesson } from '../../../lessons/lesson.ts';
import type { LessonPlay } from '../../../lessons/lesson-play.ts';
import { afterSuccess } from '../../../lessons/review.ts';
import type { SavedRun } from '../../../lessons/run-state.ts';
import { seedOf } from '../../../lessons/seeds.ts';
import { type Attempt, attemptsIn, keyOf } from '../../../lessons/skills/attempt.ts';
import type { SkillStanding } from '../../../lessons/skills/learner.ts';
import { savedStep } from '../../../lessons/step-after-edit.ts';
import { goalsUpTo, standaloneTask } from '../../../lessons/tasks.ts';
import { newTermsByStep } from '../../../lessons/texts/terms.ts';
import type { SaveProblem } from '../../../platform/save-problem.ts';
import { isChange } from '../../../sim/cluster/world.ts';
import { hashText } from '../../../sim/kernel/hash.ts';
import { createMemo } from '../memo.ts';
import { componentOf } from '../pictures/subject-id.ts';
import type { Focus } from '../pictures/subjects/context.ts';
import type { Progress } from '../saving/progress-file.ts';
import { type OpenedLesson, openSavedLesson, type SavedLesson, shareLessonFile } from '../saving/saved-lesson.ts';
import type { Language } from '../text/language.ts';
import type { Autoplay, LessonRun, LessonView } from '../view.ts';
import { createAttemptKeeper, type PlayedExercise } from './attempt-keeper.ts';
import { clusterOf } from './lesson-cluster.ts';
import { describeEnd } from './lesson-end.ts';
import { focusOf, framed } from './lesson-frame.ts';
import type { LessonProviderOptions } from './lesson-provider.ts';
import { createLessonReload } from './lesson-reload.ts';
import { taskOf, viewOf } from './lesson-view.ts';
import type { WhyGuard } from './why-guard.ts';

export interface OpenLessonOptions extends LessonProviderOptions {
  /** Called with the progress of restoring a saved cluster, 0…1. */
  readonly onShare: (share: number) => void;
  /** The glossary's terms in the lessons that the learner has solved or may skip. */
  readonly knownTerms: ReadonlySet<string>;
  /** Called with the name of this cluster in the sandbox's menu, if another tutor has continued the lesson. */
  readonly onCopy: (name: string) => void;
  /** Set for an exercise, which has no saved cluster and no entry among the lessons of the progress. */
  readonly exercise?: PlayedExercise | undefined;
  readonly standings?: () => readonly SkillStanding[];
}

export interface OpenLesson {
  readonly run: LessonRun;
  /** Saves the result and the cluster now. @returns the problem if the cluster cannot be saved */
  keep(): SaveProblem | undefined;
  /** The recorded result. An exercise has one once it is solved or answered, or its solution is shown. */
  attempt(): Attempt | undefined;
  /** Call when the learner moves on: an exercise without a result is recorded as skipped. */
  giveUp(): Attempt;
}

/** Saving the cluster may take at most 1/20 of the time, so that it is not noticeable. */
const keepingShare = 20;
/** Goals are predicted by running a copy of the cluster; afterwards, wait this many times as long before the next prediction. */
const restingShare = 4;
/** Interval for saving changes made outside the tutor's shell, such as by the user's own kubectl. */
const keepEveryMs = 30_000;
/** Interval for trying again after a save has failed. */
const keepAgainMs = 3_000;
/** How far ahead to predict, in virtual time: a goal not met by then will not be met without further action. */
const longestWaitUs = 600_000_000;

export async function openLesson(first: Lesson, options: OpenLessonOptions): Promise<OpenLesson> {
  const { files, exercise, store } = options;
  const keepsProgress = store !== undefined && exercise === undefined;
  const progress = () => {
    store?.refresh();
    return store?.progress.lessons[first.id];
  };
  const known = exercise ? undefined : progress();
  const file = shareLessonFile(files, options.progressPath, first.id, options.onCopy);
  const opened = keepsProgress
    ? await openSavedLesson(files, options.progressPath, first.id, options.onShare)
    : undefined;
  const left = opened && 'world' in opened ? opened : undefined;
  const keptAside = opened && 'file' in opened ? opened : undefined;
  // Without its cluster, a task that needs the earlier steps has nothing to build on.
  const resumeAt = known && !known.done && standaloneTask(first) ? savedStep(first, known) : 0;
  // A file that does not open because of our bug stays, so that a later version can continue from it.
  const keepsCluster = keepsProgress && keptAside?.bug === undefined;

  let seed = left?.lesson.seed ?? seedOf(first, known);
  let run = await options.begin(first, seed, left);
  const rewriting = createLessonReload(first, { rewrite: (lesson) => run.rewrite(lesson) }, options.watch);
  const task = () => taskOf(run, run.state.farthest);
  const lastFocus = createMemo<Focus>();
  const focus = (language: Language) => lastFocus([run.state, run.lesson, language], () => focusOf(run, language));
  let commandsEnded = 0;
  /** Number of pieces of output; each may be the evidence for a question. */
  let outputs = 0;
  const onOutput = () => outputs++;
  /** Number of commands that may have changed something; each makes the last prediction obsolete. */
  let changes = 0;
  let predicted = { changes: 0, page: 0 };
  let lastSeenUs = 0;
  /** After a change, predicts whether the open goals of this page will be met by waiting. */
  const predict = () => {
    // The audience of a talk sees no goals, and each of its beats takes time back.
    if (store === undefined && run.lesson.requests !== undefined && run.lesson.mode !== 'incident') return;
    const { now } = run.prepared.world;
    // Time went back: a rewind or undo.
    if (now < lastSeenUs) changes++;
    lastSeenUs = now;
    const { farthest: page, goals, solved } = run.state;
    const isWaiting = goalsUpTo(run.lesson, page).some((id) => !solved.includes(id) && goals[id]?.since === undefined);
    if (changes === 0 || !isWaiting || (predicted.changes === changes && predicted.page === page)) return;
    predicted = { changes, page };
    const looking = run;
    void looking.lookAhead(() => run === looking && predicted.changes === changes && predicted.page === page);
  };
  const onCommandEnd = (inputsBefore: number) => {
    commandsEnded++;
    attempts.notice(run);
    const { inputCount, inputsSince } = run.prepared.world;
    if (inputCount < inputsBefore || inputsSince(inputsBefore).some(({ input }) => isChange(input))) changes++;
  };
  const whyGuard: WhyGuard = {
    isOpen: () => !run.isSolved(),
    onCause: (cause) => run.nameCause(cause),
    language: () => spoken,
  };
  const openCluster = (back?: OpenedLesson) =>
    clusterOf(run, options, back, { task, focus, whyGuard, onOutput, onCommandEnd });
  let begun = beginningOf(run, left);
  let cluster = openCluster(left);
  let isObserving = false;
  let restUntilMs = 0;
  let reported = run.state;
  let saveProblem: SaveProblem | undefined;
  let spoken: Language = 'en';
  let showsMore = false;
  if (!left) for (let step = 0; step < resumeAt; step++) run.next();
  /** Whether this success is already in the progress. */
  let isCounted = left !== undefined && store !== undefined && isSuccessIn(store.progress, first.id, left.lesson);
  /** Whether the lesson was read to its end; next time, it starts from the beginning. */
  let isOver = false;
  const attempts = createAttemptKeeper(first, {
    exercise,
    now: options.now,
    solvedAt: left?.lesson.solvedAt ?? (isCounted ? known?.finishedAt : undefined),
    isRecorded: isCounted,
    record: (attempt) => store?.record([attempt]),
  });

  const marked = new Set(left ? run.state.solved : []);
  /** Adds a mark to the timeline for each goal that is met, in the current language. */
  const markGoals = () => {
    for (const [id, { met }] of Object.entries(run.state.goals)) {
      if (met && !marked.has(id))
        cluster.history.note('goal', (run.lesson.texts[spoken].goals[id] ?? id).replaceAll('`', ''));
      if (met) marked.add(id);
      else marked.delete(id);
    }
  };

  /** @returns a value that changes with every action of the learner in the lesson or its shell */
  const achieved = () => {
    const { goals: _, ...state } = run.state;
    return JSON.stringify([state, commandsEnded]);
  };
  // Until the learner does something, the lesson can be opened again as it was now.
  let kept = { what: achieved(), inputs: run.prepared.world.inputCount, atMs: 0, tookMs: 0 };
  file.begin(run.prepared.world, run.state);
  const isTaken = () => keepsCluster && file.isTaken();
  const keepCluster = () => {
    if (!keepsCluster || (isOver && store?.problem === undefined)) return;
    const { world } = run.prepared;
    const startMs = performance.now();
    const { commands } = cluster.history;
    saveProblem = file.save(world, { ...begun, seed, run: run.keep(), commands, solvedAt: attempts.attempt?.at });
    const atMs = performance.now();
    kept = { what: achieved(), inputs: world.inputCount, atMs, tookMs: atMs - startMs };
  };
  /** Saves soon after the learner did something. Events of the cluster itself need no save, because the simulation repeats them. */
  const keepSometimes = () => {
    const sinceMs = performance.now() - kept.atMs;
    const isOld = sinceMs > keepEveryMs && run.prepared.world.inputCount !== kept.inputs;
    const isOwed = saveProblem !== undefined && sinceMs > keepAgainMs;
    if (sinceMs > kept.tookMs * keepingShare && (isOld || isOwed || achieved() !== kept.what)) keepCluster();
  };
  const keepProgress = () => {
    attempts.notice(run);
    if (exercise) return;
    isOver ||= run.isFinished();
    const isNew = !isCounted && (isOver || run.isSolved());
    isCounted ||= isNew;
    const success = () => {
      const before = progress();
      const { outcome, at = options.now() } = attempts.attempt ?? {};
      return afterSuccess(before?.done ? before : undefined, seed, outcome === 'unaided', at);
    };
    const step = isOver ? 0 : run.state.stepIndex;
    // The step belongs to the cluster in the lesson's file.
    const place = !isTaken() && { step, stepId: run.lesson.steps[step]?.id };
    store?.changeLesson(first.id, { ...place, ...(isNew && success()) });
    removeFinished();
  };
  /** The solved cluster stays until the success is saved, because the next start can count it from there. */
  const removeFinished = () => {
    if (!isOver || !keepsCluster || store?.problem) return;
    file.remove();
    saveProblem = undefined;
  };
  const keep = () => {
    if (exercise || (!isCounted && run.isSolved())) keepProgress();
    store?.save();
    removeFinished();
    keepCluster();
    return saveProblem;
  };
  keepProgress();

  // An exercise teaches no term, and needs the rows for its task.
  const newTerms = exercise ? [] : newTermsByStep(first, options.knownTerms);
  let arrival: LessonRun['arrival'] = left ? 'back' : keptAside || resumeAt > 0 ? 'lost' : 'new';
  const lastEnding = createMemo<string>();
  const ending = (language: Language) => {
    const { attempt } = attempts;
    if (!keepsProgress || !attempt || !run.isFinished()) return '';
    return lastEnding([attempt, language], () =>
      describeEnd(run.lesson, attempt, options.standings?.() ?? [], language),
    );
  };
  const lastView = createMemo<LessonView>();
  const lessonRun: LessonRun = {
    id: first.id,
    get isFinished() {
      return run.isFinished();
    },
    get arrival() {
      return arrival;
    },
    arrivalNotes: { keptAside, lost: left?.lost ?? [], hasOldCluster: begun.describedAs !== describe(first) },
    typedBefore: left?.lesson.run.typed ?? [],
    get autoplay() {
      return autoplayOf(run, spoken);
    },
    get saveProblem() {
      return saveProblem;
    },
    isContinuedElsewhere: isTaken,
    get cluster() {
      return cluster;
    },
    view(language) {
      spoken = language;
      // The pause between two hints passes in real time.
      const hintInSeconds = run.state.hints.length > 0 && Math.ceil(run.hintInMs() / 1_000);
      const ofLesson = [run.state, rewriting.revision, language, showsMore, hintInSeconds, attempts.attempt];
      return lastView([...ofLesson, cluster.revision, outputs, commandsEnded], () => {
        const view = viewOf(run, run.state.farthest, language);
        const step = { ...view, newTerms: newTerms[view.stepIndex] ?? [] };
        return rewriting.remark(framed(step, run, language, showsMore, ending(language)), language);
      });
    },
    next() {
      run.next();
      keepProgress();
    },
    back() {
      showsMore = false;
      run.back();
    },
    showMore(isShown = true) {
      showsMore = isShown;
    },
    component: () => componentOf(run.prepared.world, run.lesson),
    linksFound: () => run.linksFound?.() ?? [],
    cure: (language) => showCure(run.lesson, run.prepared.world, language),
    answer: (option) => {
      attempts.notice(run);
      run.answer(option);
      keepProgress();
    },
    hint: () => {
      run.hint();
    },
    peek() {
      attempts.notice(run);
      run.peek();
      attempts.notice(run);
    },
    nameCause: (cause) => run.nameCause(cause),
    async restart() {
      attempts.notice(run);
      seed = seedOf(rewriting.lesson, progress());
      const { stepIndex } = run.state;
      run = await options.begin(rewriting.lesson, seed);
      rewriting.restarted();
      attempts.restart();
      file.leaveCopy();
      begun = beginningOf(run);
      cluster = openCluster();
      isCounted = false;
      isOver = false;
      showsMore = false;
      arrival = 'new';
      marked.clear();
      // With --watch, the author continues at the same step.
      if (options.watch) for (let step = 0; step < stepIndex; step++) run.next();
    },
    async goToGoal() {
      const [here, { world, gateway }] = [run, run.prepared];
      const latest = world.now + longestWaitUs;
      const isComing = () =>
        Object.entries(here.state.goals).some(
          ([id, { expectedAt, since }]) =>
            !here.state.solved.includes(id) && (since !== undefined || expectedAt !== undefined),
        );
      while (run === here && here.state.shortCut === undefined && isComing() && world.now < latest) {
        await gateway.skip(1_000);
        await here.observe();
      }
      // Makes the clock continue from the current moment instead of catching up.
      cluster.setSpeed(cluster.clock().speed);
    },
    async observe() {
      const begunMs = performance.now();
      if (isObserving || begunMs < restUntilMs) return false;
      isObserving = true;
      try {
        const observed = run;
        await observed.observe();
        // `goToGoal` also checks goals, so compare with the last reported state.
        const changed = run.state !== reported;
        reported = run.state;
        if (observed === run) {
          if (changed) markGoals();
          if (exercise || (!isCounted && run.isSolved())) keepProgress();
          keepSometimes();
          predict();
        }
        return rewriting.hasChanged() || changed;
      } finally {
        isObserving = false;
        const nowMs = performance.now();
        restUntilMs = nowMs + restingShare * (nowMs - begunMs);
      }
    },
  };
  return { run: lessonRun, keep, attempt: () => attempts.attempt, giveUp: () => attempts.giveUp(run) };
}

function describe({ world }: Lesson): string {
  return hashText(JSON.stringify(world)).toString(16);
}

/** The cluster may have been saved while the progress could not be. */
function isSuccessIn(progress: Progress, id: string, { run, solvedAt }: SavedLesson): boolean {
  if (!wasSolved(run) || progress.lessons[id]?.done !== true) return false;
  return (
    solvedAt === undefined || attemptsIn(progress).some((attempt) => keyOf(attempt) === keyOf({ id, at: solvedAt }))
  );
}

/** Whether it was solved with the goals that it had then. */
function wasSolved({ state: { goals, solved } }: SavedRun): boolean {
  return solved.length > 0 && Object.keys(goals).every((id) => solved.includes(id));
}

/** @returns when, and in which cluster, the learner started */
function beginningOf(
  { lesson, prepared: { world } }: LessonPlay,
  left?: OpenedLesson,
): Pick<SavedLesson, 'beganAtUs' | 'inputsBefore' | 'describedAs'> {
  const { beganAtUs = world.now, inputsBefore = world.inputCount, describedAs = describe(lesson) } = left?.lesson ?? {};
  return { beganAtUs, inputsBefore, describedAs };
}

/** @returns the answer and commands that solve this step */
function autoplayOf({ lesson, state }: LessonPlay, language: Language): Autoplay {
  const ask = lesson.steps[state.stepIndex]?.ask;
  return {
    answer: ask?.answer,
    commands: commandsBeforeAnswer(lesson, state.stepIndex, language),
  };
}
