/** How a part of the tutor talks with the statechart and the user. `Tutor` implements it; a part gets the other parts that it uses as parameters. */

import type { CommandId } from '../../words/command-id.ts';
import type { ClusterProvider } from '../live-cluster/cluster-provider.ts';
import type { CommonEvent } from './common-events.ts';
import type { CommonModel } from './common-state.ts';

/**
 * @typeParam Model  the fields of the view model that the part reads
 * @typeParam Event  the events of its feature that it sends
 */
export interface Channel<Model extends CommonModel = CommonModel, Event = never> {
  readonly state: Model['state'];
  /** The cluster of the open workspace, or of the first screen, or else of the sandbox. */
  readonly cluster: ClusterProvider;
  /** @returns the same object until the next event */
  model(): Model;
  /** Sends an event to the statechart, carries out the effects that it emits, and reports their result. */
  readonly send: (event: CommonEvent | Event) => void;
  /** @param how  the key or word that gave the command */
  give(command: CommandId, how?: string, argument?: string): void;
  /** Opens a lesson, an incident or a series of exercises; without an id, the sandbox. */
  begin(id: string | undefined, sharedMark?: string): void;
  /** Tells the user something: above the prompt if there is one, else in the last row. Backticks mark what can be typed. */
  say(sentence: string): void;
  /** For an effect: asks to give the same command again before something is lost. @returns true the second time */
  confirms(command: CommandId, warning: string): boolean;
  /** Asks a question that this command confirms, if it is the next one. */
  askFor(command: CommandId, question: string): void;
  /** Tells the user about bad input, and reports any other error as a bug. */
  fail(error: unknown): void;
  /** Runs a long operation; until it is done, nothing else can be opened. */
  load(work: Promise<void>, sticky?: string): Promise<void>;
  /** Sends `lesson.changed` if the lesson or its pages have changed, as they do while the cluster runs. @returns whether it did */
  refresh(): boolean;
  /** Asks the medium for a new frame, after a change outside an event. */
  readonly onChange: () => void;
  /** Reports an unexpected error of the tutor itself. */
  readonly onBug: (error: unknown) => void;
}

/**
 * @param how       the word, or the key as the keymap names it
 * @param argument  what followed the word
 */
export type Command = (how: string, argument: string) => void;

export type Commands = Readonly<Record<CommandId, Command>>;
