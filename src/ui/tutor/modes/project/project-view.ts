/** What the screens and the commands know of an open project. */

import type { LineMessage, ProjectFiles } from '../../../../lessons/format/lesson/project.ts';
import type { SaveProblem } from '../../../../platform/save-problem.ts';
import type { LoggedRequest } from '../../../../shell/laptop/gateway/logged-request.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import type { Scene } from '../../../pictures/scene/scene.ts';
import type { Mode } from '../lesson/mode.ts';
import type { Extension } from '../lesson/open/options.ts';

export interface ProjectMode extends Mode {
  readonly kind: 'project';
  readonly project: ProjectView;
}

const isProject = (mode: Mode): mode is ProjectMode => mode.kind === 'project';

/** @returns undefined for a lesson in any other mode */
export function projectOf(lesson: { readonly mode: Mode } | undefined): ProjectView | undefined {
  return lesson && isProject(lesson.mode) ? lesson.mode.project : undefined;
}

/** A stage is named by its number and title: `2 Settings`. */
export interface ProjectView {
  /** The id of the open stage; undefined on a page of text. */
  readonly stageId: string | undefined;
  /** The file that the learner is most likely to edit next; undefined if that is the program of `--run`. */
  readonly file: string | undefined;
  /** That file is in the folder of `--run`, where the tutor's editor cannot reach it. */
  readonly isFileOutside: boolean;
  /** The picture shows this trial in the place of the learner's own cluster. */
  readonly drawnTrial: TrialView | undefined;
  /** The editor opens that file at this line. */
  readonly faultyLine: LineMessage | undefined;
  /** The project can be written in any language, with `--run`. */
  readonly takesCommand: boolean;
  readonly hasCommand: boolean;
  /** That command is the program of the open stage. */
  readonly runsCommand: boolean;
  /** The learner edits the files in a folder of their own machine. */
  readonly hasFolder: boolean;
  /** The tutor has offered the folder that the project remembers, and waits for the answer. */
  readonly offersFolder: boolean;
  readonly hasPrograms: boolean;
  /** The text is only the stage's introduction. Its explanation follows the first try. */
  readonly isBeforeTry: boolean;
  /** The step's `picture` asks for the stage, which needs the whole width. */
  readonly showsStage: boolean;
  /** The trial that is running, and the part of its scenario. */
  readonly trying: { readonly stage: string; readonly doing: string } | undefined;
  /** The last try has failed at this step. */
  readonly hasFailed: boolean;
  /** A trial has left a cluster for `look`. */
  readonly canLook: boolean;
  /** That cluster is open. */
  readonly isLooking: boolean;
  readonly isSolutionShown: boolean;
}

export interface TrialView {
  readonly stage: string;
  readonly state: 'failed' | 'passed' | 'running';
  readonly drawings: Drawings;
  /** Of its programs, oldest first. Undefined without programs, and after a failure, whose verdict quotes them. */
  readonly requests: (() => readonly LoggedRequest[]) | undefined;
}

export interface Drawings {
  scene(language: Language, isSwitched?: boolean): Scene;
}

export interface TryViewer {
  /** Called whenever there is something new to tell. */
  readonly onNews: () => void;
  /** Undefined in a medium without a picture, where the trials run at full speed. `speed` is that of the tutor's clock. */
  readonly picture: { readonly speed: number; readonly redraw: () => void } | undefined;
}

/** The paths of the files that an undone command had overwritten or removed. */
export interface UndoneFiles {
  readonly restored: readonly string[];
  /** Something newer is in their place, and stays. */
  readonly edited: readonly string[];
  /** They hold the texts that the command had written. */
  readonly copies: readonly string[];
}

const controlsProject = (extension: Extension): extension is ProjectControls => extension.mode.kind === 'project';

/** @returns undefined for a lesson in any other mode */
export function controlsOf(
  run: { readonly extension: Extension | undefined } | undefined,
): ProjectControls | undefined {
  return run?.extension && controlsProject(run.extension) ? run.extension : undefined;
}

export interface ProjectControls extends Extension {
  /** Grows whenever the view may have changed, or there is a note. */
  readonly revision: number;
  /** Only the project's. */
  readonly files: ProjectFiles;
  readonly isTrying: boolean;
  readonly isLooking: boolean;
  /** The command of `--run` runs in the learner's own cluster only while the project is on the screen. */
  setShown(isShown: boolean): void;
  /** Call it after `attach`. In turn, it leaves the command of `--run` to the learner, and takes it back. */
  noteAttach(): void;
  /** Runs the trial of this stage, then the earlier ones. */
  try(viewer: TryViewer): Promise<void>;
  /** @returns whether a try was running */
  stopTry(): boolean;
  /** Opens the cluster of the trial that has failed, or else of this stage's. */
  look(): void;
  /** Returns to the learner's own cluster. */
  endLook(): Promise<void>;
  /** Prints what the programs have printed in the cluster that is open. */
  showOutput(): void;
  showSolution(): void;
  /** Replaces the project's files with the solution, and keeps a copy of each. @param line  as the learner has typed it */
  takeSolution(line: string): Promise<void>;
  /** Saves the files now. @returns the problem if they cannot be saved */
  keep(): SaveProblem | undefined;
  /** Call it after the cluster has undone a command. */
  undoFiles(): Promise<void>;
}
