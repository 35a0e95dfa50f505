/** Divides the commands of a step into the pieces that a learner may type one by one, and tries them in a copy of the cluster. */
import { INTERRUPTED } from '../../../shell/laptop/command.ts';
import { splitLine } from '../../../shell/laptop/shell.lazy.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { stepsBetween } from '../../format/lesson/tasks.ts';
import { enter } from '../../start/prepare.ts';
import { isSlowly } from '../../texts/slowly.ts';
import { movesShell, opensEditor, textCommandsAt } from '../script/demonstration.ts';
import { typeInCopy } from '../try-in-copy.ts';
import { type Requests, requestsIn } from './requests.ts';

/** `a && b; c` has three. */
export interface Piece {
  readonly step: number;
  /** The index of its command in the step's text, and that command. */
  readonly index: number;
  readonly command: string;
  readonly text: string;
  /** Set if it only waits. */
  readonly waitSeconds: number | undefined;
}

export interface TriedPiece extends Requests {
  readonly piece: Piece;
  readonly output: string;
}

const PIECE_SECONDS = 30;
const SECONDS_OF: Readonly<Record<string, number>> = { m: 60, h: 3_600 };
const divided = new WeakMap<Lesson, Map<number, readonly Piece[]>>();

/** @returns the same objects for the same lesson */
export function piecesAt(lesson: Lesson, step: number): readonly Piece[] {
  const ofLesson = divided.get(lesson) ?? new Map<number, readonly Piece[]>();
  // All languages show the same commands.
  const pieces =
    ofLesson.get(step) ??
    textCommandsAt(lesson, step, 'en').flatMap((command, index) =>
      isSlowly(command)
        ? []
        : splitLine(command).map((text) => ({ step, index, command, text, waitSeconds: waitOf(text) })),
    );
  divided.set(lesson, ofLesson.set(step, pieces));
  return pieces;
}

/**
 * Runs some pieces of one step, on the machine and with the variables that the texts lead to. It leaves out the waits, because the learner waits for it.
 * @param copy  is changed
 */
export async function tryPieces(copy: World, lesson: Lesson, due: readonly Piece[]): Promise<TriedPiece[]> {
  const prepared = enter(copy);
  const tried: TriedPiece[] = [];
  const all = stepsBetween(-1, (due[0]?.step ?? -1) + 1).flatMap((step) => piecesAt(lesson, step));
  for (const piece of all.slice(0, all.findLastIndex((each) => due.includes(each)) + 1)) {
    const { text, waitSeconds } = piece;
    if (!(due.includes(piece) || movesShell(text)) || waitSeconds !== undefined || opensEditor(text)) continue;
    const { inputCount } = copy;
    const { exitCode, output } = await typeInCopy(prepared, text, PIECE_SECONDS);
    // The requests of a piece that has not ended are not all known.
    if (due.includes(piece) && exitCode !== INTERRUPTED)
      tried.push({ piece, output, ...requestsIn(copy.kernel.state, copy.inputsSince(inputCount)) });
  }
  return tried;
}

function waitOf(text: string): number | undefined {
  const [, amount, unit = ''] = /^(?:sleep|advance) ([\d.]+)([smh]?)$/.exec(text) ?? [];
  return amount === undefined ? undefined : Number(amount) * (SECONDS_OF[unit] ?? 1);
}
