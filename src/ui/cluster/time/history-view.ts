/** The history of a cluster as the screens show it, and the moves through it. */
import type { ClusterMoment } from '../../../lessons/run/rewinds.ts';
import type { TypedAt } from '../../../lessons/run/timeline/branch.ts';

/** A mark on the timeline: an event worth finding again. */
export interface MarkView {
  readonly atUs: number;
  readonly kind: MarkKind;
  /** `node-1`, `pod default/web-x`, `cp-1/etcd`; empty if `what` is enough. */
  readonly subject: string;
  /** The component's message or the learner's command. */
  readonly what: string;
}

/** A difference between two moments of the cluster. */
export interface DifferenceView {
  readonly kind: 'file' | 'host' | 'link' | 'object' | 'process';
  readonly change: 'added' | 'changed' | 'removed';
  readonly subject: string;
  readonly fields: readonly { readonly path: string; readonly before: string; readonly after: string }[];
}

/** A shell command and the moment it was typed. */
export type TypedCommand = TypedAt;

export interface UndoneCommand {
  readonly line: string;
  /** The reverted changes, most important first. */
  readonly changes: readonly DifferenceView[];
  readonly kept: readonly KeptText[];
}

/** A file on the laptop that holds a text which the undone command has written. */
export interface KeptText {
  readonly path: string;
  /** False for a new file, which stays where it is. */
  readonly isCopy: boolean;
}

/** Another branch of the history, left by a fork and paused. */
export interface BranchView {
  readonly forkedAtUs: number;
  readonly endUs: number;
}

/** The history of a cluster. While a past moment is selected, all views of the cluster show that moment. */
export interface HistoryProvider {
  /** Records a command, so that it can be undone. */
  typed(line: string): void;
  /** Oldest first. */
  readonly commands: readonly TypedCommand[];
  /** Grows with each change that the user makes after the cluster was opened, also with an editor or a real client. */
  readonly changeCount: number;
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

/** A moment to which the cluster can be rewound. */
export type Moment = ClusterMoment;

/** The notable events that the timeline marks. */
export type MarkKind = 'command' | 'ended' | 'fault' | 'goal' | 'healed' | 'leader' | 'node' | 'pod' | 'warning';
