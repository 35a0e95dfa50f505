/** History of a cluster: marks on the timeline, views of past moments, and other branches left by a fork. */

import { isUndoable, watchRewinds } from '../../../lessons/run/rewinds.ts';
import type { Past } from '../../../lessons/run/timeline/branch.ts';
import { oneSlice } from '../../../shell/laptop/gateway/run-in-slices.ts';
import { compareStates } from '../../../sim/cluster/observe/compare.ts';
import { milestonesOf } from '../../../sim/cluster/observe/milestones.ts';
import { createTraceReader } from '../../../sim/cluster/observe/trace.ts';
import { describeFault, type World, type WorldInSteps } from '../../../sim/cluster/world.ts';
import type { BranchView, DifferenceView, HistoryProvider, MarkView, TypedCommand } from './history-view.ts';

/** Maximum number of marks; those about pods are dropped first. */
const markLimit = 2_000;
const branchLimit = 5;
/** Replaying to a past moment takes at most this long in one go; if it needs longer, progress is shown. */
const atOnceMs = 40;

interface Branch extends BranchView {
  readonly world: World;
  readonly pastMarks: readonly MarkView[];
  readonly commands: readonly TypedCommand[];
}

/** A past that was saved has no marks. */
interface MarkedPast extends Past {
  readonly marks?: readonly MarkView[];
}

interface HistoryOptions {
  /** Earlier events get no marks: in a lesson, they would reveal the cause. */
  readonly earliestUs: number;
  /** Called when the world continues from a past moment or another branch. */
  readonly onBranchChange: () => void;
  /** @returns the world that `slowly` shows, if it is playing */
  readonly playedWorld: () => World | undefined;
  /** Commands typed before the world was saved. */
  readonly commands?: readonly TypedCommand[] | undefined;
}

/** The past moment that the user looks at. */
interface Look {
  readonly atUs: number;
  /** While the replay is under way, the world of the moment that was shown before. */
  world: World | undefined;
  replay: { readonly pieces: WorldInSteps; share: number } | undefined;
}

export class History implements HistoryProvider {
  readonly #world: World;
  readonly #options: HistoryOptions;
  readonly #reader = createTraceReader();
  readonly #takeRewind: ReturnType<typeof watchRewinds>;
  /** Marks from components and the lesson; those of faults and commands are derived from the input log. */
  #pastMarks: MarkView[] = [];
  /** Marks from the lesson since the last `catchUp`. */
  #noted: MarkView[] = [];
  #commands: TypedCommand[];
  #changeCount = 0;
  /** The number of inputs that `changeCount` has looked at. */
  #countedInputs: number;
  #others: Branch[] = [];
  #look: Look | undefined;
  #lastDifferences: { readonly key: string; readonly differences: readonly DifferenceView[] } | undefined;
  #lastMarks: { readonly key: string; readonly marks: readonly MarkView[] } | undefined;

  constructor(world: World, options: HistoryOptions) {
    this.#world = world;
    this.#options = options;
    this.#commands = [...(options.commands ?? [])];
    this.#countedInputs = world.inputCount;
    this.#takeRewind = watchRewinds(world);
    if (options.earliestUs > 0 && options.earliestUs >= world.now) this.#reader.skip(world.kernel.trace);
  }

  get commands(): readonly TypedCommand[] {
    this.#dropRewound();
    return this.#commands;
  }

  get changeCount(): number {
    this.#dropRewound();
    this.#changeCount += this.#world.inputsSince(this.#countedInputs).filter(isUndoable).length;
    this.#countedInputs = this.#world.inputCount;
    return this.#changeCount;
  }

  get nowUs(): number {
    return this.#world.now;
  }

  get lookingAtUs(): number | undefined {
    return this.#look?.atUs;
  }

  get others(): readonly BranchView[] {
    return this.#others;
  }

  /** The world on screen: a past world while the user looks back or `slowly` plays, else the current world. */
  get shown(): World {
    return (this.#look ? this.#look.world : this.#options.playedWorld()) ?? this.#world;
  }

  get travelled(): number | undefined {
    return this.#look?.replay?.share;
  }

  /** Continues replaying to the requested moment until `endMs` (`performance.now()`). @returns false when nothing was left to do */
  travel(endMs: number): boolean {
    const look = this.#look;
    if (!look?.replay) return false;
    const piece = oneSlice(look.replay.pieces, endMs);
    if (piece.done === true) {
      look.world = piece.value;
      look.replay = undefined;
    } else look.replay.share = piece.value;
    return true;
  }

  look(wantedUs: number | undefined): void {
    const isNow = wantedUs === undefined || wantedUs >= this.#world.now;
    const atUs = isNow ? undefined : Math.max(this.#options.earliestUs, Math.round(wantedUs));
    if (atUs === this.lookingAtUs) return;
    this.#look =
      atUs === undefined
        ? undefined
        : { atUs, world: this.#look?.world, replay: { pieces: this.#world.forkInPieces(atUs), share: 0 } };
    this.travel(performance.now() + atOnceMs);
  }

  marks(): readonly MarkView[] {
    const { commands } = this;
    const key = `${this.#pastMarks.length} ${this.#world.inputCount} ${commands.length}`;
    if (this.#lastMarks?.key !== key) {
      const all = [...this.#pastMarks, ...faultMarks(this.#world), ...commandMarks(this.#world, commands)];
      const marks = all.filter(({ atUs }) => atUs >= this.#options.earliestUs).sort((a, b) => a.atUs - b.atUs);
      this.#lastMarks = { key, marks };
    }
    return this.#lastMarks.marks;
  }

  differences(): readonly DifferenceView[] {
    if (!this.#look || this.#look.replay) return [];
    const { state } = this.#world.kernel;
    const key = `${this.#look.atUs} ${state.steps}`;
    if (this.#lastDifferences?.key !== key)
      this.#lastDifferences = { key, differences: compareStates(this.shown.kernel.state, state) };
    return this.#lastDifferences.differences;
  }

  fork(): void {
    if (!this.#look) return;
    this.travel(Number.POSITIVE_INFINITY);
    const next = this.shown;
    this.#others = [this.#currentBranch(this.#look.atUs), ...this.#others].slice(0, branchLimit);
    this.#continueIn(next);
  }

  takeOther(index: number): void {
    const other = this.#others[index];
    if (!other) return;
    this.#others = [this.#currentBranch(other.forkedAtUs), ...this.#others.filter((each) => each !== other)];
    this.switchTo(other.world, { commands: other.commands, marks: other.pastMarks });
  }

  past(): MarkedPast {
    return { commands: [...this.commands], marks: [...this.#pastMarks] };
  }

  /** Continues in another world, with the part of this past that it has reached. */
  switchTo(next: World, { commands, marks = [] }: MarkedPast): void {
    const { inputCount, now } = next;
    this.#continueIn(next);
    this.#pastMarks = marks.filter(({ atUs }) => atUs <= now);
    this.#commands = commands.filter(({ atUs, inputs }) => atUs <= now && inputs < inputCount);
  }

  note(kind: 'goal', what: string): void {
    this.#dropRewound();
    this.#noted.push({ atUs: this.#world.now, kind, subject: '', what });
  }

  /** Records a shell command, so that it can be undone. */
  typed(line: string): TypedCommand {
    this.#dropRewound();
    const command = { line, atUs: this.#world.now, inputs: this.#world.inputCount };
    this.#commands.push(command);
    return command;
  }

  /** Adds marks for new events. Call it before the trace's ring buffer overwrites them. @returns the first new mark */
  catchUp(): MarkView | undefined {
    this.#dropRewound();
    const { state, trace } = this.#world.kernel;
    const fresh = [...this.#noted.splice(0), ...this.#reader.read(trace).flatMap((row) => milestonesOf(row, state))];
    this.#pastMarks.push(...fresh);
    if (this.#pastMarks.length > markLimit) {
      const firstKeptPod = this.#pastMarks.length - markLimit / 2;
      const kept = this.#pastMarks.filter(({ kind }, index) => kind !== 'pod' || index >= firstKeptPod);
      this.#pastMarks = kept.slice(-markLimit);
    }
    return fresh[0];
  }

  /** The commands that may have changed something, in the order in which `undo` takes them back. */
  undoPoints(): readonly TypedCommand[] {
    const { forgotten, inputsSince } = this.#world;
    return this.commands
      .filter(({ inputs }) => inputs >= (forgotten?.count ?? 0))
      .filter(({ inputs }, index, all) => inputsSince(inputs, all[index + 1]?.inputs).some(isUndoable))
      .reverse();
  }

  /** Removes and returns the last command that may have changed something. */
  lastChange(): TypedCommand | undefined {
    const [found] = this.undoPoints();
    if (found) this.#commands.length = this.#commands.indexOf(found);
    return found;
  }

  /** Call after the world was rewound. */
  wentBack(): void {
    this.#look = undefined;
    this.#dropRewound();
  }

  /** Drops the marks and commands after the moment that the world was rewound to. The shell's `rewind` does not announce itself. */
  #dropRewound(): void {
    const rewind = this.#takeRewind();
    if (!rewind) return;
    this.#pastMarks = this.#pastMarks.filter(({ atUs }) => atUs <= rewind.atUs);
    this.#noted = this.#noted.filter(({ atUs }) => atUs <= rewind.atUs);
    this.#commands = this.#commands.filter(({ atUs, inputs }) => atUs <= rewind.atUs && inputs <= rewind.inputs);
    this.#countedInputs = Math.min(this.#countedInputs, rewind.inputs);
    this.#reader.skip(this.#world.kernel.trace);
    this.#lastMarks = undefined;
  }

  #currentBranch(forkedAtUs: number): Branch {
    const world = this.#world;
    return { endUs: world.now, forkedAtUs, world: world.fork(), pastMarks: this.#pastMarks, commands: this.#commands };
  }

  #continueIn(next: World): void {
    this.#world.become(next);
    this.wentBack();
    this.#options.onBranchChange();
  }
}

function faultMarks({ inputs }: World): MarkView[] {
  return inputs.flatMap(({ input, at, refused }) =>
    input.type === 'fault' && refused !== true
      ? {
          atUs: at,
          kind: input.heal ? ('healed' as const) : ('fault' as const),
          subject: '',
          what: describeFault(input.fault),
        }
      : [],
  );
}

/** Read-only commands get no mark, nor do those that inject a fault, which has its own mark. */
function commandMarks({ inputsSince }: World, commands: readonly TypedCommand[]): MarkView[] {
  return commands
    .filter((command, index) =>
      inputsSince(command.inputs, commands[index + 1]?.inputs).some(
        (logged) => logged.input.type !== 'fault' && isUndoable(logged),
      ),
    )
    .map(({ line, atUs }) => ({ atUs, kind: 'command', subject: '', what: line }));
}
