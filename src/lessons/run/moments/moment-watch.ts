/** Records the learner's edits and the moments at which problems went, through undo and saving. */
import { revisionOf } from '../../../sim/cluster/observe/etcd.ts';
import { fileOn } from '../../../sim/cluster/observe/machines.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { Rewind } from '../rewinds.ts';
import { type Edit, hidden } from './edit.ts';
import type { Moment, Problem } from './moment.ts';
import { type End, momentsOf } from './moments-of.ts';
import { type Before, mayChange, readChanges, remember } from './read-changes.ts';

/** `sessions/check/lesson.ts` checks its fields. */
export interface KeptMoments {
  readonly edits: readonly Edit[];
  readonly ends: Readonly<Record<string, End>>;
}

const MAX_EDITS = 100;
const MAX_EDITS_OF_COMMAND = 25;
/** Longer contents are saved as their hashes. */
const MAX_SAVED_LENGTH = 8_000;
/** The time that a request of the learner's own kubectl gets to reach etcd. */
const REQUEST_US = SECOND / 2;

export class MomentWatch {
  readonly #world: World;
  #edits: readonly Edit[];
  readonly #ends: Map<string, End>;
  #before: Before;
  /** The number of inputs that have been examined. */
  #inputsRead: number;
  /** The step of the task to which the unread inputs belong; undefined if they are no attempt at a task. */
  #task: number | undefined;
  #runningCommands = 0;
  #last:
    | { readonly sources: readonly unknown[]; readonly key: string; readonly moments: readonly Moment[] }
    | undefined;

  constructor(world: World, kept?: KeptMoments) {
    this.#world = world;
    this.#edits = kept?.edits ?? [];
    this.#ends = new Map(Object.entries(kept?.ends ?? {}));
    this.#before = remember(world.kernel.state);
    this.#inputsRead = world.inputCount;
  }

  /** Call before a command runs. @returns the function to call when it has ended, with true if it was no attempt at the task after all */
  begin(task: number | undefined): (isSetUp?: boolean) => void {
    if (this.#runningCommands++ === 0) {
      this.#record();
      this.#before = remember(this.#world.kernel.state);
      this.#task = task;
    }
    return (isSetUp) => {
      if (isSetUp) this.#task = undefined;
      if (--this.#runningCommands === 0) this.#record();
    };
  }

  /** Between commands, records what the learner's own kubectl has changed. */
  catchUp(task: number | undefined): void {
    if (this.#runningCommands > 0) return;
    const { kernel, now } = this.#world;
    const last = this.#world.inputsSince(this.#inputsRead).findLast(mayChange);
    if (last && now < last.at + REQUEST_US) return;
    this.#record();
    this.#before = { ...this.#before, revision: revisionOf(kernel.state) };
    this.#task = task;
  }

  /**
   * @param sources  the values from which the problems follow; they are read again only if one of these has changed
   * @returns        the same object until it changes
   */
  after(sources: readonly unknown[], readProblems: () => readonly Problem[]): readonly Moment[] {
    const reverted = this.#revertedEdits();
    const [last, all] = [this.#last, [this.#edits, reverted.length, ...sources]];
    if (last?.sources.every((source, at) => source === all[at])) return last.moments;
    const problems = readProblems();
    this.#noteEnds(problems);
    const key = JSON.stringify([problems, [...this.#ends], reverted.length]);
    const isSame = last?.sources[0] === this.#edits && last.key === key;
    this.#last = {
      sources: all,
      key,
      moments: isSame ? last.moments : momentsOf(problems, this.#edits, this.#ends, reverted),
    };
    return this.#last.moments;
  }

  forget({ atUs, inputs }: Rewind): void {
    this.#edits = this.#edits.filter((edit) => edit.inputs < inputs && edit.atUs <= atUs);
    for (const [key, end] of this.#ends) if (end.atUs > atUs || end.inputs > inputs) this.#ends.delete(key);
    this.#inputsRead = Math.min(this.#inputsRead, inputs);
    this.#before = remember(this.#world.kernel.state);
  }

  /** With the changes that a command has made while it is still running. */
  edits(): readonly Edit[] {
    return [...this.#edits, ...this.#unreadEdits()];
  }

  keep(): KeptMoments {
    const short = (content: string | undefined) =>
      content && content.length > MAX_SAVED_LENGTH ? hidden(content) : content;
    const edits = this.edits().map((edit) => ({ ...edit, before: short(edit.before), after: short(edit.after) }));
    return { edits, ends: Object.fromEntries(this.#ends) };
  }

  /** No edit is recorded once a task is solved, so a file that is as before its last edit is found by reading it. */
  #revertedEdits(): Edit[] {
    const latest = new Map(this.#edits.map((edit) => [edit.id, edit]));
    return [...latest.values()].filter(({ before, id, kind }) => {
      const colon = id.indexOf(':');
      return kind === 'file' && fileOn(this.#world.kernel.state, id.slice(0, colon), id.slice(colon + 1)) === before;
    });
  }

  #noteEnds(problems: readonly Problem[]): void {
    const { inputCount: inputs, now: atUs } = this.#world;
    for (const { isRefused, key, state, task } of problems) {
      const end = this.#ends.get(key);
      const isAfterEdit = this.#edits.some((edit) => edit.task === task && edit.inputs < (end?.inputs ?? 0));
      // A fault that comes and goes may be absent before its repair.
      const isEarly = end && !isAfterEdit && this.#edits.some((edit) => edit.task === task);
      if (state === 'present') this.#ends.delete(key);
      else if (!end || isEarly || (isRefused && state === 'fading' && end.inputs < inputs))
        this.#ends.set(key, { inputs, atUs });
    }
  }

  #record(): void {
    const edits = this.#unreadEdits();
    this.#inputsRead = this.#world.inputCount;
    if (edits.length === 0) return;
    this.#edits = [...this.#edits, ...edits].slice(-MAX_EDITS);
    this.#before = remember(this.#world.kernel.state);
  }

  #unreadEdits(): Edit[] {
    const [inputs, task] = [this.#inputsRead, this.#task];
    const unread = this.#world.inputsSince(inputs);
    const first = unread.find(mayChange);
    if (first === undefined || task === undefined) return [];
    const { state } = this.#world.kernel;
    const changes = readChanges(this.#before, state, unread)
      .toSorted((a, b) => Number(a.isScratch === true) - Number(b.isScratch === true))
      .slice(0, MAX_EDITS_OF_COMMAND);
    return changes.map((change) => ({ ...change, task, inputs, atUs: first.at }));
  }
}
