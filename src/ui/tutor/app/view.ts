/**
 * The data that the screens show, and the two providers through which they reach a cluster and a lesson's run. `cluster/parts-view.ts` has more of these types.
 * `cluster/provider.ts` implements them for a simulated cluster; tests use fake ones.
 */

import type { Cure } from '../../../lessons/cure.ts';
import type { Recording } from '../../../lessons/demo/record/commands.ts';
import type { ReviewRequest } from '../../../lessons/exam/review.ts';
import type { DemoSource, Ticket } from '../../../lessons/lesson.ts';
import type { Attempt } from '../../../lessons/skills/attempt.ts';
import type { OnPreview, Preview } from '../../../lessons/texts/preview.ts';
import type { Tried } from '../../../lessons/try-in-copy.ts';
import type { SaveProblem } from '../../../platform/save-problem.ts';
import type { Write } from '../../../shell/laptop/clean-text.ts';
import type { RealFiles } from '../../../shell/laptop/home/real-files.ts';
import type { KeyFolder } from '../../../shell/laptop/sessions/exact-state.ts';
import type { TraceRow } from '../../../sim/cluster/observe/trace.ts';
import type { Crash } from '../../../sim/cluster/world.ts';
import type { KubectlFailure } from '../../../sim/k8s/kubectl/client.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { Outlook } from '../../../sim/lib/linux/outlook.ts';
import type { ClusterFacts } from '../../cluster/cluster-facts.ts';
import type { Leader } from '../../cluster/leader.ts';
import type { MarkKind } from '../../cluster/mark-kind.ts';
import type { ClusterView, XRayView } from '../../cluster/parts-view.ts';
import type { TrafficView } from '../../cluster/traffic-view.ts';
import type { PictureControl } from '../../pictures/controls/control.ts';
import type { Panorama } from '../../pictures/panorama/panorama.ts';
import type { ClusterSceneKind, Scene } from '../../pictures/scene/scene.ts';
import type { Slowly } from '../../pictures/slowly/player.ts';
import type { Inspection, TabId } from '../../pictures/xray/inspection.ts';
import type { UnfinishedIncident } from '../modes/incident/incident-choice.ts';
import type { GoalView, QuestionView, VerdictView } from '../modes/lesson/task-view.ts';
import type { SkillsOverview } from '../modes/practice/overview.ts';
import type { Following, SeriesPlace, TextPageView } from '../modes/practice/practice-view.ts';
import type { ProjectControls, ProjectView, StagesSummary } from '../modes/project/project-view.ts';
import type { ProgressNotice } from '../saving/progress-store.ts';
import type { KeptAside } from '../saving/unopened-session.ts';
import type { Text } from './text/words-en.ts';

export interface ClockView {
  readonly atUs: number;
  readonly isPaused: boolean;
  /** Running at full speed to the next mark. */
  readonly isSeeking?: boolean;
  /** Paused, but temporarily running for a command. */
  readonly isLent?: boolean;
  /** Simulated seconds per real second. */
  readonly speed: number;
  /** Earliest time to rewind to. */
  readonly earliestUs: number;
}

/** Progress in a lesson. `placed`: may be skipped after the placement. */
export type Standing = 'new' | 'placed' | 'solved' | 'started';

export interface LessonSummary {
  readonly id: string;
  readonly savedName?: string;
  readonly track: string;
  readonly level: number;
  readonly minutes: number;
  readonly title: string;
  readonly subject: string;
  readonly summary: string;
  /** The lesson's titles and subjects in both languages, so that searches find it by either. */
  readonly words?: string;
  /** The lesson's concepts and commands, for searches. */
  readonly terms?: string;
  /** How well its texts fit a search; 0 if not at all. */
  readonly relevance?: ((query: string) => number) | undefined;
  /** The commands and terms that its texts explain. */
  readonly vocabulary?: readonly string[];
  /** How much help there is; `incident` for none. */
  readonly mode: string;
  readonly isFromPack?: boolean;
  /** Lists show its subject before its title. */
  readonly leadsWithSubject?: boolean;
  readonly standing: Standing;
  /** `CKA/services`, … */
  readonly certs: readonly string[];
  /** Heading of its group, if it is not grouped by track. */
  readonly heading?: string;
  /** Present if it is a project. */
  readonly stages?: StagesSummary | undefined;
  /** The recommended next lesson. */
  readonly isNext: boolean;
  /** The learner has opened this lesson last, or the placement has recommended it since. */
  readonly isLatest?: boolean;
  /** Higher for a lesson that was opened later; 0 if it never was. */
  readonly visit?: number;
}

/** The current step of a lesson. */
export interface StepView {
  readonly id: string;
  readonly title: string;
  readonly stepIndex: number;
  readonly stepCount: number;
  /** Markdown. */
  readonly text: string;
  readonly kind: 'debrief' | 'do' | 'predict' | 'read';
  readonly question: QuestionView | undefined;
  /** Verdicts on earlier answers whose result is now visible. */
  readonly verdicts: readonly VerdictView[];
  readonly goals: readonly GoalView[];
  /** The forbidden short cut that the learner took, in one sentence; empty if none. */
  readonly shortCut: string;
  /** What the learner has destroyed, or that the solution does not work from here, and the way back. Markdown. */
  readonly setback?: string | undefined;
  /** How the cluster differs from the one that this step expects, Markdown. */
  readonly difference?: string | undefined;
  /** The cluster is paused because this step is about a timer. */
  readonly holdsClock?: boolean;
  /** In a review: Enter offers `restart`, and the solution is printed after it. */
  readonly offersRestart?: boolean;
  /** Remarks on the learner's fix, as from an experienced engineer, Markdown. */
  readonly remarks: readonly string[];
  /** Objects that this step's commands create, that later steps need and that do not exist yet. */
  readonly missing: readonly string[];
  /** Recent changes to the cluster; empty on steps where they do not help. */
  readonly changeLog: readonly string[];
  /** For each of them, the beginning that says when it was made; empty if it has none. */
  readonly changeTimes?: readonly string[];
  /** Only in an incident: identifies the catalogue from which it was drawn. */
  readonly catalogueMark?: string | undefined;
  /** The hints shown so far, Markdown. */
  readonly hints: readonly string[];
  /** Terms of the glossary that the learner meets for the first time in this step. */
  readonly newTerms?: readonly string[];
  /** Commands of the solution, once shown. */
  readonly solution: readonly string[];
  /** Commands to offer for the shell, in order: those of the text or, once shown, of the solution. */
  readonly commands: readonly string[];
  /** For each command, the machine on which it is typed; undefined for a container. */
  readonly hosts?: readonly (string | undefined)[];
  /** The learner is to find the cause, so nothing may point to it. */
  readonly isSecret?: boolean;
  /** This step or the next asks something, or a later one asks for the cause, and there is no answer yet. */
  readonly hasQuestionAhead?: boolean;
  /** True if another hint is available now; there is a pause between hints. */
  readonly canHint: boolean;
  /** Seconds until the next hint is available; undefined if there are no more. */
  readonly hintInSeconds: number | undefined;
  /** Panes to show in this step: `cluster`, `shell`, `trace`. */
  readonly show: readonly string[];
  /** The scene of some step is a close-up or a statechart. One beside the debrief alone counts only there. */
  readonly hasMechanism?: boolean;
  /** The lesson opens a chapter of the course. */
  readonly isOpener?: boolean;
  /** It has no task, and each of its commands builds on those before. */
  readonly isDemo?: boolean;
  /** A link has opened the lesson at one of its steps. */
  readonly isLinked?: boolean;
  /** After each command, the mechanism on the screen replays what the command has set off. */
  readonly playsSlowly?: boolean | undefined;
  /** True if this step is done. Unfinished steps can be skipped too. */
  readonly isStepDone: boolean;
  /** All goals were met; there may be more pages to read. */
  readonly isSolved: boolean;
  /** False while no task is open, as between the tasks of a sequence. By default, whether the lesson is unsolved. */
  readonly needsHelp?: boolean;
  /** On a step that the learner went back to, the indexes of the commands that have run. Enter must not break the cluster again. */
  readonly ranBefore?: readonly number[];
  /** The English texts of the steps that the learner has reached. */
  readonly readTexts?: readonly string[];
  readonly isFinished: boolean;
}

/** An open lesson at its current step. */
export interface LessonView extends StepView {
  /** Markdown. */
  readonly summary?: string;
  readonly subject: string;
  /** Set for an incident. */
  readonly ticket?: Ticket | undefined;
  /** One sentence to remember, Markdown; may be empty. */
  readonly keep: string;
  /** The debrief goes on, with history and real cases, if the learner asks for it. */
  readonly hasMore: boolean;
  readonly showsMore?: boolean;
  /** On the stage, the text before its question has a slide of its own. */
  readonly hasExplanation?: boolean;
  /** The stage keeps this text until a replay has shown the step's result. */
  readonly textBefore?: string | undefined;
  /** The sentences of all goals, Markdown. */
  readonly allGoals: readonly string[];
  /** Index of the first step with an open goal. */
  readonly taskStep: number;
  /** Set if the lesson was solved before it asked for that: the step to go on with. */
  readonly stepAfterRepair: number | undefined;
  /** Only for a solved incident: one line to share. */
  readonly result?: string | undefined;
  /** Set for a project. */
  readonly project?: ProjectView;
  /** Set for a task of a graded exam. */
  readonly isReview?: boolean;
  /** Set for an exercise. */
  readonly place?: SeriesPlace;
  /** True in an exercise that has no result yet: opening a view such as the X-ray would count as help. */
  readonly areViewsHelp?: boolean;
  /** On the last step of an exercise: the id of the lesson that explains it, and the next exercise or page. */
  readonly explainedBy?: string | undefined;
  readonly following?: Following;
}

/** The laptop's shell. Output arrives in pieces, and simulated time passes while a command runs. */
export interface TutorShell {
  /** A command to begin with, other than `kubectl get nodes`. */
  readonly firstCommand?: string;
  /** The things that could not be carried over from the saved cluster. The status line has no room for a long list. */
  readonly lost?: readonly string[] | undefined;
  /** Resolves when a continued lesson's shell is back on its machine, and so has another prompt. */
  readonly returning?: Promise<void> | undefined;
  prompt(): string;
  /** Whether `exit` would return to another shell. */
  isNested?(): boolean;
  /** Whether the running line will end by itself. */
  outlook?(): Outlook;
  /** What takes the next line instead of a machine's shell. */
  inputReader?(): 'pod' | 'question' | undefined;
  /** The last failure of kubectl in the latest typed line. */
  kubectlFailure?(): KubectlFailure | undefined;
  /** The first origin that `why` has named in the latest typed line. */
  whyOrigin?(): string | undefined;
  /** @returns the exit status; never rejects */
  run(line: string, write: Write, signal: AbortSignal): Promise<number>;
  /** @returns the start of the completed word in the line, and its candidates */
  complete(line: string, cursor: number): Promise<{ readonly from: number; readonly candidates: readonly string[] }>;
}

/** A mark on the timeline: an event worth finding again. */
export interface MarkView {
  readonly atUs: number;
  readonly kind: MarkKind;
  /** `node-1`, `pod default/web-x`, `cp-1/etcd`; empty if `what` is enough. */
  readonly subject: string;
  /** The component's message or the learner's command. */
  readonly what: string;
}

/** A line of the explanation from a symptom to its root cause. */
export interface WhyLineView {
  /** 0 for the symptom; its cause is below, one level deeper. */
  readonly depth: number;
  readonly text: string;
  /** Time of the action, if it was one. */
  readonly atUs: number | undefined;
  readonly isRoot: boolean;
  /** The real command that shows it. */
  readonly command?: string;
  /** Set for a step of a request. */
  readonly hop?: { readonly isOk: boolean };
}

export interface WhyAnswer {
  /** Of its subject; '' for the whole cluster. */
  readonly name: string;
  /** Reading them does the work. Undefined stands between two pieces of it, where the reader may pause or stop. */
  readonly lines: Iterable<WhyLineView | undefined>;
}

/** A difference between two moments of the cluster. */
export interface DifferenceView {
  readonly kind: 'file' | 'host' | 'link' | 'object' | 'process';
  readonly change: 'added' | 'changed' | 'removed';
  readonly subject: string;
  readonly fields: readonly { readonly path: string; readonly before: string; readonly after: string }[];
}

export interface UndoneCommand {
  readonly line: string;
  /** The reverted changes, most important first. */
  readonly changes: readonly DifferenceView[];
}

/** Another branch of the history, left by a fork and paused. */
export interface BranchView {
  readonly forkedAtUs: number;
  readonly endUs: number;
}

/** The history of a cluster. While a past moment is selected, all views of the cluster show that moment. */
export interface HistoryProvider {
  /** Records a command, so that it can be undone. */
  typed?(line: string): void;
  /** Oldest first. */
  marks(): readonly MarkView[];
  readonly nowUs: number;
  /** The selected past moment; undefined for now. */
  readonly lookingAtUs: number | undefined;
  look(atUs: number | undefined): void;
  /** Progress of replaying to that moment, 0…1; undefined when done. */
  readonly travelled?: number | undefined;
  /** Differences between the selected moment and now, most important first. */
  differences(): readonly DifferenceView[];
  /** Continues from the selected moment; the current branch is kept in `others`. */
  fork(): void;
  readonly others: readonly BranchView[];
  /** Switches to another branch; the current one is kept. */
  takeOther(index: number): void;
  /** Adds a mark at the current moment. */
  note(kind: 'goal', what: string): void;
}

/** Available and active faults. */
export interface FaultProvider {
  /** Active faults injected by the user, with the numbers that the shell's `fault heal` takes. */
  broken(): readonly { readonly number: number; readonly name: string }[];
  /** Possible next words of a fault command: `cut`, `node-1`, … `asks` is empty if the command is complete; `words` is empty if the user must type. */
  next(words: readonly string[]): { readonly asks: string; readonly words: readonly string[] };
  /** @returns the description of a kind of fault */
  about(kind: string, language: Language): string;
}

/** Access for real clients. */
export interface Attached {
  /** The commands that select the cluster's kubeconfig, for each shell that the user may have. */
  readonly setUp: readonly ShellCommands[];
  /** A command to try. It names the cluster's context, so that it cannot reach another cluster. */
  readonly example: string;
  close(): void;
}

export interface ShellCommands {
  /** Absent if all shells of the system take the same commands. */
  readonly shell?: string;
  readonly commands: readonly string[];
}

/** A moment to which the cluster can be rewound. */
export interface Moment {
  readonly atUs: number;
  /** Number of inputs before it, because several may share one microsecond. */
  readonly inputs: number;
}

/** A running cluster. All returned views are snapshots. */
export interface ClusterProvider {
  /** Changes whenever a view may have changed. */
  readonly revision: number;
  /** How to reproduce this run, such as the seed, in one line. */
  readonly repro: string;
  /** The user's files that a saved session may reveal. */
  readonly realFiles?: RealFiles;
  /** Simulated processes that crashed because of a bug in the simulator. */
  readonly crashes: readonly Crash[];
  cluster(): ClusterView;
  /** @param isWhole  also shows what a lesson's subject leaves out, and dims nothing. @returns the same object until the picture changes */
  panorama(language: Language, isWhole?: boolean): Panorama;
  /** @param isSwitched  gives the other scene, as `map` does: the machines instead of the path, or the reverse. @returns the same object until it changes */
  scene(language: Language, isSwitched?: boolean): Scene;
  /** From now on, the switched scene is this one, whatever the cluster's own scene becomes. */
  chooseScene?(kind: ClusterSceneKind): void;
  /** What can be touched in the scene. They follow the present, also during a replay. @returns the same array until they change */
  controls(language: Language, isSwitched?: boolean): readonly PictureControl[];
  /** Newest last. */
  trace(count: number): readonly TraceRow[];
  traffic(): TrafficView;
  clock(): ClockView;
  xray(partId: string): XRayView | undefined;
  /** An X-ray tab of a part (`cp-1/etcd`, or `etcd` for the copy that matters), a node (`node/node-1`) or an object (`pod/default/web-…`). */
  inspect(id: string, tab?: TabId): Inspection | undefined;
  /** Ids of all subjects of the same kind as `like`, or of all subjects that the X-ray can open. */
  subjects(like?: string): readonly string[];
  shell(): TutorShell;
  /** Lets `elapsedMs` of real time pass at the clock's speed, working for at most `budgetMs`. */
  pass(elapsedMs: number, budgetMs: number): void;
  setPaused(isPaused: boolean): void;
  setSpeed(speed: number): void;
  /** Runs to the next event and pauses there. */
  step(): void;
  /** Explains the first of these subjects that has a problem, or else all problems, by their root causes. */
  why(names: readonly string[], words: Text['why']): WhyAnswer;
  /** Runs at full speed to the next mark and pauses there, or after ten simulated minutes without one. */
  seek(onArrival: (mark: MarkView | undefined) => void): void;
  readonly history: HistoryProvider;
  /** While it plays, all views show the moment of its beat. Absent if the cluster has no past. */
  readonly slowly?: Slowly;
  readonly faults: FaultProvider;
  /** What the coach may look up. Without it, the coach is silent. */
  readonly facts?: ClusterFacts;
  /**
   * @param keyFolder  adds the exact state, with which this user opens it without a long replay
   * @returns          the session as text, which `--state` can open from a file
   */
  save(keyFolder?: KeyFolder): string;
  /**
   * Gives real clients access; absent in a browser.
   * @param directory  directory for the kubeconfig and certificates
   * @param isShown    whether this cluster is on screen; otherwise clients are refused
   * @returns an error message if it is not possible
   */
  readonly attach?: ((directory: string, isShown: () => boolean) => Promise<Attached | string | undefined>) | undefined;
  /** What the user has typed, for writing a demo. Absent if the cluster is only a picture. */
  recording?(): Recording;
  /** Rewinds by this much virtual time and pauses. */
  rewind(byUs: number): void;
  moment(): Moment;
  /** Rewinds to exactly this moment and pauses. */
  returnTo(moment: Moment): void;
  /** Runs for this much virtual time at the current speed, then pauses. */
  letPass(us: number): void;
  /** Finishes `letPass` immediately. */
  arrive(): void;
  /**
   * Rewinds to before the last command that may have changed something, and pauses.
   * @returns that command and the reverted changes; undefined if there was no such command
   */
  undo(): UndoneCommand | undefined;
}

/** Lists and starts lessons. */
export interface LessonProvider {
  list(language: Language): readonly LessonSummary[];
  /**
   * @param onShare  called with the progress of restoring a saved cluster, 0…1
   * @param onPreview  called with what can be read of an incident meanwhile
   * @param linkedStep  the index of the step at which a link opens the lesson, apart from the learner's progress
   * @returns the lesson once its cluster has booted; undefined if there is no such lesson
   */
  start(
    id: string,
    onShare?: (share: number) => void,
    onPreview?: OnPreview,
    linkedStep?: number,
  ): Promise<LessonRun | undefined>;
  /** @returns what can be read of a lesson while it starts; undefined for the speaker and the audience of a talk */
  previewOf?(id: string): Preview | undefined;
  /** @returns the lesson's sentence to keep, Markdown */
  keepOf?(id: string, language: Language): string;
  /** @returns the id of the unfinished incident of this level, or of any; else that of a new one */
  nextIncident?(level?: number): string;
  /** @returns the same array until the progress changes */
  unfinishedIncidents?(): readonly UnfinishedIncident[];
  /** Prepares these lessons in the background, so that they open at once. Their errors show only when they are opened. */
  prepare?(ids: readonly string[]): void;
  /** Saves the open lesson's cluster and any unsaved progress, before the learner leaves. @returns the problem if the cluster cannot be saved */
  keep(): SaveProblem | undefined;
  /** Tries again to save the progress, if that has failed. @returns whether all of it is saved */
  saveProgress?(): boolean;
  /** @returns what has happened to the progress file since the last call */
  takeNotices?(): readonly ProgressNotice[];
  /** @returns the names of the clusters saved in the sandbox since the last call, because another tutor had continued their lesson */
  takeCopies?(): readonly string[];
  /** @returns the same object until the progress or the day changes */
  overview(): SkillsOverview;
  /** @returns the ids of the states that the coach has explained to this learner */
  explained?(): readonly string[];
  keepExplained?(id: string): void;
  /** Opens a task of a graded exam again. */
  review?(request: ReviewRequest): Promise<LessonRun | undefined>;
  /** Saves results that rate the learner's skills. */
  record(attempts: readonly Attempt[]): void;
  /**
   * @param id  of a series of exercises; see `practice/ids.ts`
   * @returns   its next exercise or page
   * @throws    InputError with what to do instead, if there is nothing to practise
   */
  practise?(id: string, request: SeriesRequest): Promise<LessonRun | TextPage | undefined>;
}

/** A page of text before or after the exercises of a series, or at the end of a chapter. */
export interface TextPage {
  readonly series: string;
  /** For the prompt below the page. */
  readonly cluster: ClusterProvider;
  view(language: Language): TextPageView;
}

export interface SeriesRequest {
  /** The learner comes from an exercise or page of this series. Otherwise it is planned anew. */
  readonly isContinued: boolean;
  readonly language: Language;
  /** @returns a cluster for the prompt below a page that comes before any exercise */
  cluster(): ClusterProvider;
  /** Called with what can be read of an exercise that is not prepared yet. */
  readonly onPreview?: OnPreview;
}

/** What to do at a step when the lesson plays automatically. */
export interface Autoplay {
  /** Id of the right option. */
  readonly answer: string | undefined;
  /** Commands to run before answering; once the evidence is printed, the rest can be skipped. */
  readonly commands: readonly string[];
}

export interface LessonRun {
  readonly id: string;
  /** True on the last step with no open goal. */
  readonly isFinished: boolean;
  readonly autoplay: Autoplay;
  /** Whether the cluster is new, restored (`back`), played up to a step (`linked`), or new because the saved one could not be restored (`lost`). */
  readonly arrival: 'back' | 'linked' | 'lost' | 'new';
  readonly arrivalNotes?: {
    /** The saved file, if it could not be opened. */
    readonly keptAside: KeptAside | undefined;
    /** What could not be carried over from the saved cluster. */
    readonly lost: readonly string[];
    /** The lesson would make another cluster now. */
    readonly hasOldCluster: boolean;
    /** Set if it is a demo from the user's own file. */
    readonly demo?: DemoSource | undefined;
  };
  /** Commands from before the lesson was saved. */
  readonly typedBefore: readonly string[];
  /** Why progress could not be saved, if so. */
  readonly saveProblem: SaveProblem | undefined;
  /** Whether another tutor has saved its own work on this lesson. */
  isContinuedElsewhere?(): boolean;
  /** Whether the task has failed a proof that ended after the task was opened. Opening the same id again gives the replacement. */
  isRefused?(): boolean;
  readonly project?: ProjectControls | undefined;
  /** In a project, this is a trial's cluster while the learner looks at that trial. */
  readonly cluster: ClusterProvider;
  /** @returns the same object until the lesson, its cluster or its shell has changed */
  view(language: Language): LessonView;
  next(): void;
  back(): void;
  answer(optionId: string): void;
  /** Some hints need an experiment, so call it before `hint`. */
  prepareHint?(): Promise<void> | undefined;
  hint(): void;
  /** Only in an exercise. Goes to its end, which proves no skill unless the exercise already has a result. */
  skip?(): void;
  /** Only in an exercise. Call it when the learner opens a view such as the X-ray, which counts as help. */
  noteView?(): void;
  /** Call when a remark of the coach has supplied a part of a command, which counts as a hint. */
  noteAdvice?(): void;
  /** Call before the shell runs a line that the learner has not written, such as that of a picture's control. */
  noteOffer?(line: string): void;
  /** The commands of all steps, with solutions and wrong fixes, from which the learner may compose a line. */
  commands?(language: Language): readonly string[];
  /** Call when `why` has revealed the cause; the lesson then does not count as solved without help. */
  nameCause(cause: string): void;
  /** After a change, looks for what it has destroyed. @returns true if the view has changed */
  findSetback?(): Promise<boolean>;
  /** Checks what the open step assumes. The next `observe` reports a change. */
  checkPremises?(): Promise<void> | undefined;
  /** Fits the solution to the learner's cluster, so call it before `peek`. @returns undefined if that needs no trial */
  prepareSolution?(): Promise<void> | undefined;
  /** Shows a solution; the lesson then does not count as solved without help. */
  peek(): void;
  /** Runs the lines in a copy of the cluster, at the learner's place. @returns undefined if they cannot be tried there */
  tryInCopy?(lines: readonly string[]): Promise<Tried | undefined>;
  /** Replaces the cause on the last step with the rest of the debrief, until the step changes. */
  showMore(isShown?: boolean): void;
  /** @returns the X-ray's id of the component or object that the lesson is about */
  component(): string | undefined;
  /** Only in an incident: the links to its causes that the learner has seen. */
  linksFound?(): readonly number[];
  /** Runs the command that failed before, in a copy of the cluster. */
  cure(language: Language): Promise<Cure | undefined>;
  /** Makes the cluster repeat the speaker's, and leaves the answers to questions to the speaker. */
  follow?(leader: Leader): void;
  /** Restarts the lesson with a new cluster, which replaces `cluster`. */
  restart(): Promise<void>;
  /** Replaces `cluster` with the one that the open step expects. The learner's files come along. */
  takeExpectedCluster?(): Promise<void>;
  /** Replaces `cluster` with the one that the learner had before. @returns undefined if there is none */
  returnToOwnCluster?(): Promise<void> | undefined;
  /** Runs at full speed until the goals predicted to be met are met. */
  goToGoal(): Promise<void>;
  /** Checks the goals; cheap if nothing changed. @returns whether the state changed */
  observe(): Promise<boolean>;
}
