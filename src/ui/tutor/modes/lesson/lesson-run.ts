/** What the tutor may ask of the open lesson. */

import type { DemoSource } from '../../../../lessons/format/lesson/lesson.ts';
import type { Recheck } from '../../../../lessons/run/recheck.ts';
import type { Tried } from '../../../../lessons/run/try-in-copy.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { Leader } from '../../../cluster/time/leader.ts';
import type { ClusterProvider } from '../../live-cluster/cluster-provider.ts';
import type { KeptAside } from '../../saving/clusters/unopened-session.ts';
import type { ProjectControls } from '../project/project-view.ts';
import type { LessonView } from './step-view.ts';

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
  recheck(language: Language): Promise<Recheck | undefined>;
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
  /** Gives each watcher a tick. @param onChange  is called whenever one of them has changed the view */
  tick(onChange: () => void): Promise<void>;
  /** The part of a tick that checks the goals; cheap if nothing changed. @returns whether the view has changed */
  observe(): Promise<boolean>;
}
