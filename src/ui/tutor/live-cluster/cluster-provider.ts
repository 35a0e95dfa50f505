/** What the tutor may ask of a running cluster. `provider.ts` implements it for a simulated world, and `static-cluster.ts` for a mere picture. */

import type { Recording } from '../../../lessons/demo/record/commands.ts';
import type { KeyFolder } from '../../../shell/laptop/sessions/exact-state.ts';
import type { Revealed, SharedSession } from '../../../shell/laptop/sessions/shared-session.ts';
import type { WhyWords } from '../../../shell/why/words/words-en.ts';
import type { TraceRow } from '../../../sim/cluster/observe/trace.ts';
import type { Crash } from '../../../sim/cluster/world.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { ClusterFacts } from '../../cluster/cluster-facts.ts';
import type { ClusterView, XRayView } from '../../cluster/parts-view.ts';
import type { ClockControls, ClockView } from '../../cluster/time/cluster-clock.ts';
import type { HistoryProvider, Moment, UndoneCommand } from '../../cluster/time/history-view.ts';
import type { PauseHolders } from '../../cluster/time/pause-holders.ts';
import type { TrafficView } from '../../cluster/time/traffic-view.ts';
import type { TutorShell } from '../../cluster/tutor-shell.ts';
import type { WhyAnswer } from '../../cluster/why-view.ts';
import type { PictureControl } from '../../pictures/controls/control.ts';
import type { ByNodeScene } from '../../pictures/scene/cluster-scene.ts';
import type { Scene } from '../../pictures/scene/scene.ts';
import type { Slowly } from '../../pictures/slowly/player.ts';
import type { Inspection, TabId } from '../../pictures/xray/inspection.ts';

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

/** A running cluster. All returned views are snapshots. */
export interface ClusterProvider extends ClockControls {
  /** That of its file, or one such as `small`. */
  readonly name: string;
  /** Changes whenever a view may have changed by more than the passing of time. */
  readonly revision: number;
  /** The cluster's time in whole seconds. Heartbeats, probes and leases change nothing on the screen that cannot wait for the next one. */
  readonly second: number;
  /** How to reproduce this run, such as the seed, in one line. */
  readonly repro: string;
  /** The user's files that a saved session may reveal. */
  readonly revealed: Revealed;
  /** What other people may get of it; undefined if it has no world. */
  shared(): SharedSession | undefined;
  /** Simulated processes that crashed because of a bug in the simulator. */
  readonly crashes: readonly Crash[];
  cluster(): ClusterView;
  /** The arrangement by node for the first screen and the big screen. @param isWhole  everything is solid, and there is no close-up */
  stage(language: Language, isWhole?: boolean): ByNodeScene;
  /** Whether the step's `picture` asks for the stage. */
  asksForStage(language: Language): boolean;
  /** @param isSwitched  gives the other arrangement, as `map` does. @returns the same object until it changes */
  scene(language: Language, isSwitched?: boolean): Scene;
  /** What can be touched in the scene of the present. @returns the same array until they change */
  controls(language: Language, isSwitched?: boolean): readonly PictureControl[];
  /** The same as they were at the moment that the scene shows, which a replay or a motion chooses. */
  shownControls(language: Language, isSwitched?: boolean): readonly PictureControl[];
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
  readonly pauses: PauseHolders;
  /** Explains the first of these subjects that has a problem, or else all problems, by their root causes. */
  why(names: readonly string[], words: WhyWords): WhyAnswer;
  readonly history: HistoryProvider;
  /** While it plays, all views show the moment of its hop. Absent if the cluster has no past. */
  readonly slowly?: Slowly;
  readonly faults: FaultProvider;
  /** What the coach may look up. Without it, the coach is silent. */
  readonly facts?: ClusterFacts;
  /**
   * @param keyFolder  adds the exact state, with which this user opens it without a long replay
   * @param beside     further fields of the file
   * @returns          the session as text, which `--state` can open from a file
   */
  save(keyFolder?: KeyFolder, beside?: object): string;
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
  /**
   * Rewinds to before the last command that may have changed something.
   * @param clock  what the clock does afterwards; by default it is paused
   * @param keepsTexts  false in a project, which keeps the learner's files itself
   * @returns      that command and the reverted changes; undefined if there was no such command
   */
  undo(clock?: 'paused' | 'asBefore', keepsTexts?: boolean): UndoneCommand | undefined;
}
