/** History of a cluster: marks on the timeline, views of past moments, and other branches left by a fork. */

import { watchRewinds } from '../../../lessons/rewinds.ts';
import { oneSlice } from '../../../shell/laptop/run-in-slices.ts';
import { compareStates } from '../../../sim/cluster/observe/compare.ts';
import { milestonesOf } from '../../../sim/cluster/observe/milestones.ts';
import { createTraceReader } from '../../../sim/cluster/observe/trace.ts';
import { describeFault, isChange, type World, type WorldInSteps } from '../../../sim/cluster/world.ts';
import type { BranchView, DifferenceView, HistoryProvider, MarkView } from '../view.ts';

/** Maximum number of marks; those about pods are dropped first. */
const markLimit = 2_000;
const courseLimit = 5;
/** Replaying to a past moment takes at most this long in one go; if it needs longer, progress is shown. */
const atOnceMs = 40;

export interface History extends HistoryProvider {
  /** The world on screen: a past one while the user looks back or `slowly` plays, else the current one. */
  readonly shown: World;
  /** Continues replaying to the requested moment until `endMs` (`performance.now()`). @returns false when nothing was left to do */
  travel(endMs: number): boolean;
  readonly commands: readonly TypedCommand[];
  /** Records a shell command, so that it can be undone. */
  typed(line: string): void;
  /** Adds marks for new events. Call it before the trace's ring buffer overwrites them. @returns the first new mark */
  catchUp(): MarkView | undefined;
  /** Removes and returns the last command that may have changed something. */
  lastChange(): TypedCommand | undefined;
  /** Call after the world was rewound. */
  wentBack(): void;
}

/** A shell command and the moment it was typed. */
export interface TypedCommand {
  readonly line: string;
  readonly atUs: number;
  /** Number of inputs before it. */
  readonly inputs: number;
}

interface Branch extends BranchView {
  readonly world: World;
  readonly pastMarks: readonly MarkView[];
  readonly commands: readonly TypedCommand[];
}

/**
 * @param earliestUs  earlier events get no marks: in a lesson, they would reveal the cause
 * @param onTurn      called when the world is replaced
 * @param played      gives the world that `slowly` shows, if it is playing
 * @param earlier     commands typed before the world was saved
 */
export function createHistory(
  world: World,
  earliestUs: number,
  onTurn: () => void,
  played: () => World | undefined,
  earlier: readonly TypedCommand[] = [],
): History {
  const reader = createTraceReader();
  /** Marks from components and the lesson; those of faults and commands are derived from the input log. */
  let pastMarks: MarkView[] = [];
  let commands: TypedCommand[] = [...earlier];
  let others: Branch[] = [];
  /** Marks from the lesson since the last `catchUp`. */
  let noted: MarkView[] = [];
  let past: World | undefined;
  let replay: { readonly pieces: WorldInSteps; share: number } | undefined;
  let lookingAtUs: number | undefined;
  let compared: { readonly key: string; readonly differences: readonly DifferenceView[] } | undefined;
  let cached: { readonly key: string; readonly marks: readonly MarkView[] } | undefined;
  if (earliestUs > 0 && earliestUs >= world.now) reader.skip(world.kernel.trace);

  const travel = (endMs: number) => {
    if (!replay) return false;
    const piece = oneSlice(replay.pieces, endMs);
    if (piece.done === true) {
      past = piece.value;
      replay = undefined;
    } else replay.share = piece.value;
    return true;
  };
  /** While replaying to a moment, the previously shown world. */
  const shownNow = () => (lookingAtUs === undefined ? played() : past) ?? world;
  const rewound = watchRewinds(world);
  /** Drops what came after the moment that the world was rewound to. The shell's `rewind` does not announce itself. */
  const forget = () => {
    const rewind = rewound();
    if (!rewind) return;
    pastMarks = pastMarks.filter(({ atUs }) => atUs <= rewind.atUs);
    noted = noted.filter(({ atUs }) => atUs <= rewind.atUs);
    commands = commands.filter(({ atUs, inputs }) => atUs <= rewind.atUs && inputs <= rewind.inputs);
    reader.skip(world.kernel.trace);
    cached = undefined;
  };
  const present = (): Branch => ({
    endUs: world.now,
    forkedAtUs: lookingAtUs ?? world.now,
    world: world.fork(),
    pastMarks,
    commands,
  });
  const turnTo = (next: World) => {
    world.become(next);
    past = undefined;
    replay = undefined;
    lookingAtUs = undefined;
    forget();
    onTurn();
  };

  return {
    get commands() {
      forget();
      return commands;
    },
    get nowUs() {
      return world.now;
    },
    get lookingAtUs() {
      return lookingAtUs;
    },
    get others() {
      return others;
    },
    get shown() {
      return shownNow();
    },
    get travelled() {
      return replay?.share;
    },
    travel,
    look(atUs) {
      const wanted = atUs === undefined || atUs >= world.now ? undefined : Math.max(earliestUs, Math.round(atUs));
      if (wanted === lookingAtUs) return;
      lookingAtUs = wanted;
      replay = wanted === undefined ? undefined : { pieces: world.forkInPieces(wanted), share: 0 };
      if (wanted === undefined) past = undefined;
      travel(performance.now() + atOnceMs);
    },
    marks() {
      forget();
      const key = `${pastMarks.length} ${world.inputCount} ${commands.length}`;
      if (cached?.key !== key) {
        const all = [...pastMarks, ...faultMarks(world), ...commandMarks(world, commands)];
        cached = { key, marks: all.filter(({ atUs }) => atUs >= earliestUs).sort((a, b) => a.atUs - b.atUs) };
      }
      return cached.marks;
    },
    differences() {
      if (lookingAtUs === undefined || replay) return [];
      const key = `${lookingAtUs} ${world.kernel.state.steps}`;
      if (compared?.key !== key)
        compared = { key, differences: compareStates(shownNow().kernel.state, world.kernel.state) };
      return compared.differences;
    },
    fork() {
      if (lookingAtUs === undefined) return;
      travel(Number.POSITIVE_INFINITY);
      const next = shownNow();
      others = [present(), ...others].slice(0, courseLimit);
      turnTo(next);
    },
    takeOther(index) {
      const other = others[index];
      if (!other) return;
      lookingAtUs = undefined;
      const left = { ...present(), forkedAtUs: other.forkedAtUs };
      others = [left, ...others.filter((each) => each !== other)];
      turnTo(other.world);
      pastMarks = [...other.pastMarks];
      commands = [...other.commands];
    },
    note(kind, what) {
      forget();
      noted.push({ atUs: world.now, kind, subject: '', what });
    },
    typed(line) {
      forget();
      commands.push({ line, atUs: world.now, inputs: world.inputCount });
    },
    catchUp() {
      forget();
      const fresh = [
        ...noted,
        ...reader.read(world.kernel.trace).flatMap((row) => milestonesOf(row, world.kernel.state)),
      ];
      noted.length = 0;
      pastMarks.push(...fresh);
      if (pastMarks.length > markLimit) {
        const pods = pastMarks.length - markLimit / 2;
        pastMarks = pastMarks.filter(({ kind }, index) => kind !== 'pod' || index >= pods).slice(-markLimit);
      }
      return fresh[0];
    },
    lastChange() {
      forget();
      const at = commands.findLastIndex(
        ({ inputs }) =>
          inputs >= (world.forgotten?.count ?? 0) && world.inputsSince(inputs).some(({ input }) => isChange(input)),
      );
      const found = commands[at];
      if (found) commands.length = at;
      return found;
    },
    wentBack() {
      past = undefined;
      replay = undefined;
      lookingAtUs = undefined;
      forget();
    },
  };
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
        ({ input }) => input.type !== 'fault' && isChange(input),
      ),
    )
    .map(({ line, atUs }) => ({ atUs, kind: 'command', subject: '', what: line }));
}
