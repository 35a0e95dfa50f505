/** A project: a lesson whose stages share the learner's files. Trials judge what these files do in a fresh cluster, and never read their text. */

import type { ScriptLogEntry } from '../../../shell/laptop/background/script-log.ts';
import type { ProgramLogs, ScriptState } from '../../../shell/laptop/background/supervised.ts';
import type { Gateway } from '../../../shell/laptop/gateway/gateway.ts';
import type { Fault, World } from '../../../sim/cluster/world.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import type { Goal, Hint } from '../task/goal.ts';
import type { TaskWorld } from '../task/task.ts';
import type { Choices } from '../task/values.ts';

/** Texts by their paths below the laptop's home, such as `cafe.yaml` or `db/claim.yaml`. */
export type ProjectFiles = Readonly<Record<string, string>>;

/** All projects. Each is loaded when it is first asked for, because the page must download it. */
export interface Projects {
  readonly ids: readonly string[];
  get(id: string): Project | undefined;
}

export interface Project {
  /** It only tests the command of `try --run`. It has no solutions, so the tutor does not show it and `verify` cannot prove it. */
  readonly needsRun?: boolean | undefined;
  /** A script that gives the files to a cluster. It runs in the laptop's home. Without it, the manifests among the files are applied. */
  readonly start?: string | undefined;
  readonly programs: readonly Program[];
  /** The projects that the programs come `from`. */
  readonly sources: readonly Source[];
  /** Shell functions for the scripts of all trials. */
  readonly functions: string;
  /** The values of the placeholders in the trials. Other placeholders get names. */
  readonly draw: Choices;
  /** Every trial ends with these parts. */
  readonly invariant: readonly TrialPart[];
  readonly stages: readonly Stage[];
}

/** A bash script among the learner's files. It runs for ever, and is started again ten seconds after it ends. */
export interface Program {
  readonly file: string;
  /** The id of an earlier project. The file is then in a folder of that name, and runs there. */
  readonly from?: string | undefined;
  /** One copy runs on each of these machines. */
  readonly hosts: readonly string[];
  /** The component in whose place it stands, such as `kube-scheduler`. The lesson's world takes that out. */
  readonly replaces?: string | undefined;
}

/** A project whose program another one runs. */
export interface Source {
  readonly id: string;
  /** The id of its last stage. Who has passed that has finished the project. */
  readonly lastStage: string;
  readonly solution: ProjectFiles;
}

/** A program on one of its machines. */
export interface ProgramCopy {
  readonly file: string;
  readonly host: string;
  readonly state: ScriptState;
}

export interface Stage {
  /** The id of its step. */
  readonly id: string;
  readonly title: LocalizedText;
  /** The files that the learner gets on arriving, unless they already have a file of that name. */
  readonly starters: ProjectFiles;
  /** All files of a learner who has passed this stage. */
  readonly solution: ProjectFiles;
  /** The ids of the lessons that prepare the learner for this stage. The route offers the stage after them. */
  readonly taughtBy: readonly string[];
  /** Those about the bash script come last, and are left out with `--run`. */
  readonly hints: readonly (Hint & { readonly isAboutBash?: true })[];
  /** The cluster of its trial, if it is not the lesson's: a name, or the text of a cluster file. */
  readonly cluster?: string | undefined;
  /** The programs that its trial starts, if they are not the project's. */
  readonly programs?: readonly Program[] | undefined;
  readonly trial: readonly TrialPart[];
  /** What the learner reads after passing. Its placeholders stand for what the trial has kept. */
  readonly success?: LocalizedText | undefined;
  /** What the real component needs for this trial. */
  readonly reference?: ProgramEffort | undefined;
  /** Scripts that turn the files of the solution into another right answer. */
  readonly right: readonly string[];
  /** Scripts that turn them into a wrong answer. */
  readonly wrong: readonly string[];
}

/** What the programs have needed to pass a trial. */
export interface ProgramEffort {
  readonly requests: number;
  /** How long the trial has waited for their writes, in its `until` and `expect` parts. */
  readonly seconds: number;
}

/** The world in which the trial of a stage begins. */
export function worldOfStage(world: TaskWorld, { cluster = world.cluster }: Stage): TaskWorld {
  return { ...world, cluster };
}

/** A part of a trial's scenario. What it has happens in the order of these fields. */
export interface TrialPart {
  /** The line of progress. */
  readonly doing?: LocalizedText | undefined;
  /** Gives the files to the cluster. In a trial without such a part, that happens first. */
  readonly start: boolean;
  /** A script on the laptop that must succeed. */
  readonly run?: string | undefined;
  readonly fault?: Fault | undefined;
  readonly heal?: Fault | undefined;
  readonly program?: ProgramAction | undefined;
  readonly client?: TrialClient | undefined;
  readonly waitSeconds: number;
  /** Waits until the programs stand before the request that an action has named in `before`. */
  readonly caught?: boolean | undefined;
  /** A script that is repeated every second until it succeeds. */
  readonly until?: string | undefined;
  /** The placeholders that stand for the words of the scripts' output from now on. The last gets all that is left. */
  readonly keep: readonly string[];
  readonly expect?: Goal | undefined;
  /** How many of the client's requests may be lost since the last count. */
  readonly lost?: number | undefined;
  /** The part is played this many times at most. In round N, the programs are killed after their Nth write. */
  readonly killAfterWrites?: number | undefined;
  /** The part is played this many times at most. In each round, another read of the programs fails. */
  readonly failReads?: number | undefined;
  /** The same with their writes. */
  readonly failWrites?: number | undefined;
  /** Holds for the whole part. */
  readonly lateWatch?: LateWatch | undefined;
  /** The time that each script has, and the goal. */
  readonly withinSeconds: number;
  /** `<found>` stands for what was found. */
  readonly failure?: LocalizedText | undefined;
}

/** The events of a resource reach the programs late, while their requests are answered at once. */
export interface LateWatch {
  /** Its plural: `configmaps`. */
  readonly resource: string;
  readonly bySeconds: number;
}

export interface ProgramAction {
  /** After `kill` the program is started again, and after `stop` it is not. `start` adds a copy if it runs already. */
  readonly action: 'kill' | 'stop' | 'start' | 'pause' | 'resume';
  /** Without these, all programs on all machines are meant. */
  readonly file?: string | undefined;
  readonly host?: string | undefined;
  /** With `pause` or `resume`: the program runs until it is about to send a request that contains this text. */
  readonly before?: string | undefined;
}

/** A client that sends requests until the trial ends or another client takes its place. */
export interface TrialClient {
  readonly from: string;
  readonly to: string;
  /** The Host header, if it is not the name in the URL. */
  readonly host?: string | undefined;
  /** A text that each answer must contain. */
  readonly says?: string | undefined;
  readonly everySeconds: number;
}

export interface StageResult {
  readonly id: string;
  readonly ok: boolean;
  /** What happened, in the terms of the learner's files and of kubectl. Plain text in several lines; empty if it passed. */
  readonly detail: PlacedText;
  /** The stage's `success`, with the values of this trial. */
  readonly success?: LocalizedText | undefined;
  /** Only for a passed trial with programs. */
  readonly effort?: ProgramEffort | undefined;
  /** Only for a pass: that a program has crashed, or that a trap never closed. */
  readonly remarks?: readonly LocalizedText[] | undefined;
  /** The cluster at the end of the trial. Absent if the files could not be read, so that no cluster was started. */
  readonly world?: World | undefined;
  /** The output of the learner's programs in that cluster. */
  readonly log?: readonly ScriptLogEntry[] | undefined;
  readonly copies?: readonly ProgramCopy[] | undefined;
  /** Absent if it has passed, or has no cluster. */
  readonly failure?: FailurePoint | undefined;
  /** Only with a command. */
  readonly leftFiles?: readonly LeftFiles[] | undefined;
}

/** Where and when a trial has failed, for its picture. */
export interface FailurePoint {
  /** The last line of progress. */
  readonly doing: LocalizedText | undefined;
  /** When the failed part began. */
  readonly sinceUs: number;
  /** The object that a goal or the client has asked for. */
  readonly subject?: string | undefined;
  /** The values in the part's `failure`, in their order. Some are the names of objects. */
  readonly names: readonly string[];
  /** Set if too many of the client's requests were lost. */
  readonly firstLoss?: RequestTimes | undefined;
}

export interface RequestTimes {
  readonly sentUs: number;
  readonly endUs: number;
}

/** Files and folders that a real program has made in its home. They are kept, so they can change the result of a later trial. */
export interface LeftFiles {
  readonly home: string;
  readonly names: readonly string[];
}

/** What a try reports while it runs. */
export type TryNews =
  /** `doing` names the part of the trial's scenario that has just begun. */
  | { readonly kind: 'progress'; readonly id: string; readonly doing: LocalizedText }
  /** The trial's cluster is there, and its scenario is about to begin. */
  | {
      readonly kind: 'cluster';
      readonly id: string;
      readonly gateway: Gateway;
      readonly programs: ProgramLogs & { readonly copies: readonly ProgramCopy[] };
    }
  | { readonly kind: 'result'; readonly result: StageResult };

/** A message about one line of the learner's files, as the editor shows it below that line. */
export interface LineMessage {
  readonly file: string;
  /** From 1. */
  readonly line: number;
  readonly message: LocalizedText;
  /** A few lines as they should stand. */
  readonly example: readonly string[];
}

/** What went wrong. It has a `place` if it names a line. */
export interface PlacedText extends LocalizedText {
  readonly place?: LineMessage;
  /** In the order of the text. */
  readonly mentions?: readonly Mention[];
}

/** A file that one of our sentences names, or a text that may name one: that of a stage's author, or the output of a program. */
export type Mention = { readonly file: string } | { readonly foreignText: string };
