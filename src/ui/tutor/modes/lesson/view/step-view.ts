/** The open lesson as the screens show it. */

import type { DemoImage, Ticket } from '../../../../../lessons/format/lesson/lesson.ts';
import type { LineMessage } from '../../../../../lessons/format/lesson/project.ts';
import type { CommandProgress, NextPart } from '../../../../../lessons/run/line-work.ts';
import type { StepRemark } from '../../../../../lessons/run/step-remarks.ts';
import type { Mode } from '../mode.ts';
import type { EndPage } from './ending.ts';
import type { GoalView, QuestionView, VerdictView } from './task-view.ts';

/** The current step of a lesson. */
export interface StepView {
  readonly id: string;
  readonly title: string;
  readonly stepIndex: number;
  readonly stepCount: number;
  /** Markdown. */
  readonly text: string;
  /** The images that the texts of a demo name. */
  readonly images?: readonly DemoImage[];
  /** The paragraph of `text` that its author has named as the task. */
  readonly taskText?: string | undefined;
  readonly kind: 'debrief' | 'do' | 'predict' | 'read';
  readonly question: QuestionView | undefined;
  /** Verdicts on earlier answers whose result is now visible. */
  readonly verdicts: readonly VerdictView[];
  readonly goals: readonly GoalView[];
  /** What the watchers have to say, in the order of `orderRemarks`. */
  readonly remarks: readonly StepRemark[];
  /** The cluster is paused because this step is about a timer. */
  readonly holdsClock?: boolean;
  /** In a review: Enter offers `restart`, and the solution is printed after it. */
  readonly offersRestart?: boolean;
  /** The learner's experiment meets the lesson's goals, so `next` goes to the last page with it. */
  readonly isRepairedInExperiment?: boolean;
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
  /** After each command, the mechanism on the screen replays what the command has set off. */
  readonly playsSlowly?: boolean | undefined;
  /** The step is about what its commands set off, so their output never takes the picture's rows. */
  readonly isToWatch?: boolean;
  /** True if this step is done. Unfinished steps can be skipped too. */
  readonly isStepDone: boolean;
  /** All goals were met; there may be more pages to read. */
  readonly isSolved: boolean;
  /** False while no task is open, as between the tasks of a sequence. By default, whether the lesson is unsolved. */
  readonly needsHelp?: boolean;
  /** On a step that the learner went back to, the indexes of the commands that have run. Enter must not break the cluster again. */
  readonly ranBefore?: readonly number[];
  /** By the index of a command: what the run has found out about it that the spelling of the typed lines does not show. */
  readonly progress?: readonly (CommandProgress | undefined)[];
  /** By the index of a command that has a `sleep`: the part of it that Enter offers or plays. */
  readonly nextParts?: readonly (NextPart | undefined)[];
  /** The time of a `sleep` is passing. */
  readonly isWatching?: boolean;
  /** The English texts of the steps that the learner has reached. */
  readonly readTexts?: readonly string[];
  readonly isFinished: boolean;
}

/** An open lesson at its current step. */
export interface LessonView extends StepView {
  readonly mode: Mode;
  /** Markdown. */
  readonly summary?: string;
  readonly subject: string;
  /** Set for an incident. */
  readonly ticket?: Ticket | undefined;
  /** The debrief goes on, with history and real cases, if the learner asks for it. */
  readonly hasMore: boolean;
  readonly showsMore?: boolean;
  /** The open page of a finished lesson that has an ending of its own. */
  readonly endPage?: EndPage;
  /** The solution of the step's task cannot be composed by tapping. */
  readonly needsKeyboard?: boolean;
  /** On the big screen, the text before its question has a slide of its own. */
  readonly hasExplanation?: boolean;
  /** Set in a demo whose author has chosen no picture for this step, so that its text may have the big screen. */
  readonly plainSlide?: { readonly hasCommands: boolean } | undefined;
  /** The big screen keeps this text until a replay has shown the step's result. */
  readonly textBefore?: string | undefined;
  /** The sentences of all goals, Markdown. */
  readonly allGoals: readonly string[];
  /** Index of the first step with an open goal. */
  readonly taskStep: number;
  /** Set if the lesson was solved before it asked for that: the step to go on with. */
  readonly stepAfterRepair: number | undefined;
  /** Only for a solved incident: one line to share. */
  readonly result?: string | undefined;
  /** On the last step of an exercise, and in a review: the id of the lesson that explains the task. */
  readonly explainedBy?: string | undefined;
  /** A line of the learner's files that has to be corrected. The editor opens its file there. */
  readonly faultyLine?: LineMessage | undefined;
  /** No command of the step is offered until that line is corrected. */
  readonly holdsCommands?: boolean;
  /** Enter starts the first try. Until then, the text is only the introduction to the task. */
  readonly isBeforeTry?: boolean;
  /** Whether the task can run, or runs, a program of the learner's own computer, and whether its files are there. */
  readonly ownComputer?: Readonly<Record<'hasCommand' | 'hasFolder' | 'takesCommand', boolean>>;
  readonly wording?: Wording;
}

/** What a mode that builds on the lesson says in the place of the lesson's own sentences. */
export interface Wording {
  /** What to do now, whatever the state of the step. Markdown. */
  readonly advice?: string | undefined;
  /** What to do while the task is open. Markdown. */
  readonly yourTurn?: string;
  /** What Enter does at the end. */
  readonly atEnd?: string | undefined;
  readonly position?: Position;
  readonly hidesSuccess?: boolean;
  readonly goalMet?: string;
  readonly complete?: string;
  readonly lastHint?: string;
  /** The reply to `solution` where there is neither a goal nor an open question. */
  readonly noSolution?: string;
  readonly askRestart?: (how: string) => string;
}

/** The place that the header shows. `index` counts from 0. */
export interface Position {
  readonly index: number;
  readonly count: number;
  readonly label: string;
}
