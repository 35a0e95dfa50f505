/** Divides the commands of a step into the pieces that a learner may type one by one, and tries them in a copy of the cluster. */

import { splitLine } from '../../../shell/laptop/prompt/shell.lazy.ts';
import { INTERRUPTED } from '../../../shell/laptop/terminals/ctrl-c.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { solutionAt, stepsBetween, taskFor } from '../../format/lesson/tasks.ts';
import { enter } from '../../start/prepare.ts';
import { isSlowly } from '../../texts/slowly.ts';
import { movesShell, opensEditor, textCommandsAt } from '../script/demonstration.ts';
import { typeInCopy } from '../script/type-in-copy.ts';
import { type Requests, requestsIn } from './requests.ts';
import { writesIn } from './writes.ts';

/** `a && b; c` has three. */
export interface Piece {
  readonly step: number;
  readonly isOfSolution: boolean;
  /** The index of its command in the step's text or solution, and that command. */
  readonly index: number;
  readonly command: string;
  readonly text: string;
  /** Set if it only waits. */
  readonly waitSeconds: number | undefined;
}

export interface TriedPiece extends Requests {
  readonly piece: Piece;
  readonly output: string;
  readonly writes: ReadonlySet<string>;
}

const PIECE_SECONDS = 30;
const SECONDS_OF: Readonly<Record<string, number>> = { m: 60, h: 3_600 };
const divided = new WeakMap<Lesson, Map<string, readonly Piece[]>>();

/**
 * @param isOfSolution  a solution that is shown takes the place of the text's commands
 * @returns             the same objects for the same lesson
 */
export function piecesAt(lesson: Lesson, step: number, isOfSolution = false): readonly Piece[] {
  const [ofLesson, key] = [divided.get(lesson) ?? new Map<string, readonly Piece[]>(), `${step} ${isOfSolution}`];
  const divide = (command: string, index: number): Piece[] =>
    isSlowly(command)
      ? []
      : splitLine(command).map((text) => ({ step, isOfSolution, index, command, text, waitSeconds: waitOf(text) }));
  // All languages show the same commands.
  const commands = () => (isOfSolution ? (solutionAt(lesson, step) ?? []) : textCommandsAt(lesson, step, 'en'));
  const pieces = ofLesson.get(key) ?? commands().flatMap(divide);
  divided.set(lesson, ofLesson.set(key, pieces));
  return pieces;
}

/**
 * Runs some pieces of one step, on the machine and with the variables that the texts lead to. It leaves out the waits, because the learner waits for it.
 * @param copy  is changed
 */
export async function tryPieces(copy: World, lesson: Lesson, due: readonly Piece[]): Promise<TriedPiece[]> {
  const prepared = enter(copy);
  const tried: TriedPiece[] = [];
  const all = due[0] ? piecesUpTo(lesson, due[0]) : [];
  for (const piece of all.slice(0, all.findLastIndex((each) => due.includes(each)) + 1)) {
    const { text, waitSeconds } = piece;
    if (!(due.includes(piece) || movesShell(text)) || waitSeconds !== undefined || opensEditor(text)) continue;
    const { inputCount } = copy;
    const { exitCode, output } = await typeInCopy(prepared, text, PIECE_SECONDS);
    // The requests of a piece that has not ended are not all known.
    if (!due.includes(piece) || exitCode === INTERRUPTED) continue;
    const [{ state }, inputs] = [copy.kernel, copy.inputsSince(inputCount)];
    const writes = writesIn({ lesson, step: piece.step }, state, inputs);
    tried.push({ piece, output, writes, ...requestsIn(state, inputs) });
  }
  return tried;
}

/** @returns the pieces that a learner who follows the lesson types up to the end of this one's step */
function piecesUpTo(lesson: Lesson, { isOfSolution, step }: Piece): Piece[] {
  const own = piecesAt(lesson, step, isOfSolution);
  if (isOfSolution && !taskFor(lesson, step).needsEarlierSteps) return [...own];
  const inText = isOfSolution
    ? piecesAt(lesson, step).filter(({ text }) => own.every((piece) => piece.text !== text))
    : [];
  return [...stepsBetween(-1, step).flatMap((earlier) => piecesAt(lesson, earlier)), ...inText, ...own];
}

function waitOf(text: string): number | undefined {
  const [, amount, unit = ''] = /^(?:sleep|advance) ([\d.]+)([smh]?)$/.exec(text) ?? [];
  return amount === undefined ? undefined : Number(amount) * (SECONDS_OF[unit] ?? 1);
}
