/**
 * Decides which commands of a step the learner has done. Ticks, the beginning of a step and the verdicts on predictions all follow from it.
 *
 * A line does a piece of a command if it is another spelling of it, or if it makes the requests that the piece makes in a copy of the cluster.
 * A line that brings about what the next step assumes makes the step's changes needless. A learner who follows the text costs no copy.
 */

import { haveCommonCall, splitLine } from '../../../shell/laptop/prompt/shell.lazy.ts';
import { isTooLargeToFork } from '../../../shell/why/core/finding.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { hasGoals } from '../../format/lesson/tasks.ts';
import { hasOneOf } from '../../goals/evidence.ts';
import { unseenCopyOf } from '../../start/unseen.ts';
import { commandsEqualTo } from '../../texts/same-command.ts';
import type { CommandProgress, LineWork } from '../line-work.ts';
import { falsePremise, newPremisesAfter, settlePremises } from '../premises/check-premises.ts';
import { copyBeforeChange, isUndoable, type Rewind } from '../rewinds.ts';
import { movesShell } from '../script/demonstration.ts';
import { type Piece, piecesAt, type TriedPiece, tryPieces } from './pieces.ts';
import { type Requests, requestsIn, without } from './requests.ts';

/** A line that is about to run. */
export interface BegunLine {
  readonly line: string;
  readonly step: number;
  /** The number of the world's inputs before it. */
  readonly inputs: number;
  readonly atUs: number;
  /** The step's pieces that were not done then. */
  readonly due: readonly Piece[];
  /** The pieces of the command that it equals. */
  readonly whole: readonly Piece[];
  /** For each of its own pieces, the due ones that are equal. */
  readonly equal: readonly (readonly Piece[])[];
}

interface Ending {
  readonly hasFailed: boolean;
  /** The step's last command is to show the outcome of a prediction, which has not been printed. */
  readonly lacksOutcome: boolean;
}

interface Options {
  /** With false, only the spelling counts. */
  readonly canCopy: boolean;
  /** The commands that had run when the lesson was saved. */
  readonly ranEarlier: readonly string[];
  showsSolution(step: number): boolean;
}

interface Done {
  /** A command may be meant to fail, so `failed` counts as done. Another line can still do it better. */
  readonly how: 'typed' | 'failed' | 'otherwise' | 'needless';
  readonly inputs: number;
  readonly atUs: number;
}

/** A command that takes longer is a wait, which may have an effect as a change does. */
const LONGEST_LOOK_US = 5 * SECOND;

export class StepWork {
  readonly #world: World;
  readonly #lesson: Lesson;
  readonly #options: Options;
  readonly #done = new Map<Piece, Done>();
  readonly #dueAgain = new Set<Piece>();
  /** The requests that a piece still lacks, because the learner types a loop line by line. */
  readonly #lacking = new Map<Piece, Requests>();
  /** By step, the number of the world's inputs before its first line. */
  readonly #firstInputs = new Map<number, number>();
  readonly #canCopy: boolean;
  /** The time from which a wait at the beginning of a command counts. */
  #changedAtUs: number;

  constructor(world: World, lesson: Lesson, options: Options) {
    this.#world = world;
    this.#lesson = lesson;
    this.#canCopy = options.canCopy && !isTooLargeToFork(world.kernel.state);
    this.#options = options;
    this.#changedAtUs = world.now;
  }

  /** Call before the line runs, because a pod that it names may be gone afterwards. */
  begin(line: string, step: number): BegunLine {
    const { inputCount: inputs, kernel, now: atUs } = this.#world;
    if (!this.#firstInputs.has(step)) this.#firstInputs.set(step, inputs);
    const [pieces, due] = [this.#piecesAt(step), this.#dueAt(step)];
    const equalAmong = (among: readonly Piece[], typed: string, field: 'command' | 'text') => {
      const texts = among.map((piece) => piece[field]);
      const equal = among.length === 0 ? [] : commandsEqualTo(typed, texts, kernel.state);
      return among.filter((piece) => equal.includes(piece[field]));
    };
    const wholes = equalAmong(pieces, line, 'command');
    const first = wholes.find((piece) => due.includes(piece));
    const equal = first || due.length === 0 ? [] : splitLine(line).map((typed) => equalAmong(due, typed, 'text'));
    // A command that has run may also be a piece of a later one.
    const { index } = first ?? (equal.flat().length === 0 ? wholes[0] : undefined) ?? {};
    return { line, step, inputs, atUs, due, whole: pieces.filter((piece) => piece.index === index), equal };
  }

  /** Call when the line has ended. @returns undefined if it is no part of the step's work */
  async end(begun: BegunLine, ending: Ending): Promise<LineWork | undefined> {
    const { due, equal, inputs, line, step, whole } = begun;
    const world = this.#world;
    const hasActed = world.inputsSince(inputs).some(isUndoable) || world.now - begun.atUs > LONGEST_LOOK_US;
    const made = requestsIn(world.kernel.state, world.inputsSince(inputs));
    // An earlier look does not show what has changed since.
    for (const [piece, { changes }] of this.#lacking)
      if (made.changes.length > 0 && changes.length === 0) this.#lacking.delete(piece);
    const isPlain = whole.every((piece) => due.includes(piece) && !this.#dueAgain.has(piece));
    const how = !isPlain ? 'otherwise' : ending.hasFailed ? 'failed' : 'typed';
    for (const piece of whole) if (due.includes(piece)) this.#mark(piece, how, begun);
    const spelled = ending.hasFailed ? [] : equal.flatMap((pieces) => this.#takeFirst(pieces, made, begun) ?? []);
    const isKnown = whole.length > 0 || (spelled.length > 0 && spelled.length === equal.length);
    const alike = isKnown ? undefined : await this.#compare(begun, made, ending);
    const own = [...whole, ...spelled, ...(alike?.pieces ?? [])];
    const isPure = isKnown || alike?.isPure === true;
    // A line that only does the next piece has the effect that the text expects of it.
    const isInOrder = isPure && own.some((piece) => piece === due[0]);
    const needless = isInOrder || !hasActed ? undefined : await this.#findEffect(begun);
    for (const piece of needless ?? []) this.#mark(piece, 'needless', begun);
    if (made.changes.length > 0) this.#changedAtUs = world.now;
    if (own.length === 0 && !needless) return undefined;
    return {
      line,
      step,
      commands: [...new Set([...own, ...(needless ?? [])].map(({ command }) => command))],
      isPure: isPure || needless !== undefined,
      hasActed,
      hasEffect: needless !== undefined,
      isLast: this.#dueAt(step).length === 0,
    };
  }

  /** A wait after a piece is done when its time has passed, in whatever way. @returns the commands that this has finished; undefined if no wait has ended */
  passTime(step: number): string[] | undefined {
    if (this.#isUntouched()) return undefined;
    const { inputCount: inputs, now } = this.#world;
    const pieces = this.#piecesAt(step);
    const ended: string[] = [];
    for (const [at, piece] of pieces.entries()) {
      const [before, { index, waitSeconds }] = [pieces[at - 1], piece];
      const done = before?.index === index ? this.#done.get(before) : undefined;
      if (!done || waitSeconds === undefined || this.#done.has(piece)) continue;
      if (now < done.atUs + waitSeconds * SECOND) continue;
      this.#done.set(piece, { how: 'otherwise', inputs, atUs: now });
      ended.push(piece.command);
    }
    return ended.length > 0 ? this.finishedAt(step).filter((command) => ended.includes(command)) : undefined;
  }

  /** @returns the step's commands whose pieces are all done */
  finishedAt(step: number): string[] {
    const due = this.#dueAt(step);
    const finished = this.#piecesAt(step).filter(({ index }) => !due.some((piece) => piece.index === index));
    return [...new Set(finished.map(({ command }) => command))];
  }

  /** @param index  of a command in the step's text or shown solution. @returns undefined if it has not run, or has run as it is written */
  progressOf(step: number, index: number): CommandProgress | undefined {
    if (this.#isUntouched()) return undefined;
    const pieces = this.#piecesAt(step).filter((piece) => piece.index === index);
    const hows = pieces.map((piece) => this.#done.get(piece)?.how);
    const rest = pieces.filter((piece) => !this.#done.has(piece)).map(({ text }) => text);
    if (rest.length === pieces.length)
      return pieces.some((piece) => this.#dueAgain.has(piece)) ? { kind: 'due' } : undefined;
    if (rest.length > 0) return { kind: 'begun', rest: rest.join('; ') };
    if (hows.includes('needless')) return { kind: 'needless' };
    return hows.includes('otherwise') ? { kind: 'ran' } : undefined;
  }

  /** @returns the step's pieces that are not done, and that come before the command which this line equals, or else before the last piece */
  skippedBy({ whole }: BegunLine, step: number): Piece[] {
    const pieces = this.#piecesAt(step);
    const end = pieces.findIndex((piece) => whole.includes(piece));
    return pieces
      .slice(0, end)
      .filter((piece) => !this.#done.has(piece) && piece.waitSeconds === undefined)
      .filter(({ command }) => !this.#options.ranEarlier.includes(command));
  }

  /**
   * Whether the line has looked at the outcome of a step's experiment while a change of that step is still missing. Its looks are then due again.
   * If another change of the learner has caused that outcome, the missing one is needless instead.
   * @param outcome  the texts that show it
   */
  async isEarly(begun: BegunLine, step: number, outcome: readonly string[]): Promise<boolean> {
    const tried = await this.#try(() => unseenCopyOf(this.#world), this.skippedBy(begun, step));
    const first = tried.find(({ changes, output }) => changes.length > 0 || hasOneOf(output, outcome));
    if (!first || hasOneOf(first.output, outcome)) return false;
    const changing = tried.flatMap(({ changes, piece }) => (changes.length > 0 ? piece : []));
    if (await this.#hasCaused(step, outcome, changing)) {
      for (const piece of changing) this.#mark(piece, 'needless', begun);
      return false;
    }
    // It may still have its tick from before an `undo`.
    this.#dueAgain.add(first.piece);
    if (requestsIn(this.#world.kernel.state, this.#world.inputsSince(begun.inputs)).changes.length > 0) return true;
    for (const piece of begun.due) if (piece.step === step && this.#done.delete(piece)) this.#dueAgain.add(piece);
    return true;
  }

  forget({ atUs, inputs }: Rewind): void {
    for (const [piece, done] of this.#done) if (done.inputs >= inputs || done.atUs > atUs) this.#done.delete(piece);
    for (const [step, first] of this.#firstInputs) if (first > inputs) this.#firstInputs.delete(step);
    this.#lacking.clear();
    this.#changedAtUs = Math.min(this.#changedAtUs, atUs);
  }

  /** Dividing a command loads the shell, which the first screen must not wait for. */
  #isUntouched(): boolean {
    return this.#done.size + this.#dueAgain.size === 0;
  }

  #piecesAt(step: number): readonly Piece[] {
    return piecesAt(this.#lesson, step, this.#options.showsSolution(step));
  }

  #dueAt(step: number): Piece[] {
    return this.#piecesAt(step).filter((piece) => !this.#done.has(piece));
  }

  #mark(piece: Piece, how: Done['how'], { inputs }: BegunLine): void {
    this.#done.set(piece, { how, inputs, atUs: this.#world.now });
    this.#lacking.delete(piece);
  }

  /** A look counts only after the pieces before it in its command. @returns the first of these pieces that is done by this line */
  #takeFirst(pieces: readonly Piece[], { changes }: Requests, begun: BegunLine): Piece | undefined {
    const due = this.#dueAt(begun.step);
    const before = (piece: Piece) => due.slice(0, due.indexOf(piece)).filter(({ index }) => index === piece.index);
    const isOver = ({ waitSeconds }: Piece) =>
      waitSeconds !== undefined && (changes.length > 0 || this.#world.now >= this.#changedAtUs + waitSeconds * SECOND);
    const taken = pieces.find((piece) => due.includes(piece) && (changes.length > 0 || before(piece).every(isOver)));
    if (taken) for (const piece of [...before(taken).filter(isOver), taken]) this.#mark(piece, 'otherwise', begun);
    return taken;
  }

  /** Compares the line's requests with those of the due pieces. @returns the pieces of which it has done a part or all */
  async #compare(begun: BegunLine, made: Requests, { lacksOutcome }: Ending) {
    const { inputs, line, step } = begun;
    const hasFailed = (piece: Piece) => this.#done.get(piece)?.how === 'failed';
    const due = this.#piecesAt(step).filter((piece) => begun.due.includes(piece) || hasFailed(piece));
    const isChange = made.changes.length > 0;
    const last = this.#piecesAt(step).at(-1);
    const mayBeLook = (piece: Piece) =>
      made.looks.length > 0 &&
      !movesShell(piece.text) &&
      !(lacksOutcome && piece === last) &&
      haveCommonCall(line, piece.text);
    const wanted = isChange ? due : due.slice(0, due.findLastIndex(mayBeLook) + 1);
    const tried = await this.#try(() => copyBeforeChange(this.#world, inputs), wanted);
    const asked = tried.flatMap((each) => each.changes);
    const unused = { ...made };
    const pieces = tried.flatMap(({ piece, ...all }) => {
      const lacking = this.#lacking.get(piece) ?? all;
      const kind = lacking.changes.length > 0 ? 'changes' : 'looks';
      if (lacking[kind].length === 0 || unused[kind].length === 0 || (kind === 'looks' && !mayBeLook(piece))) return [];
      const [left, rest] = [without(unused[kind], lacking[kind]), without(lacking[kind], unused[kind])];
      if (left && hasFailed(piece)) this.#mark(piece, 'otherwise', begun);
      // The piece may be done already, because the line has spelled it out.
      if (left && (this.#done.has(piece) || this.#takeFirst([piece], lacking, begun))) unused[kind] = left;
      else if (rest?.length) this.#lacking.set(piece, { ...lacking, [kind]: rest });
      else return [];
      return piece;
    });
    return { pieces, isPure: without(asked, made.changes) !== undefined };
  }

  /**
   * In a step without goals or a question, checks whether the line has made the new premises of the next step true, as the due pieces would have.
   * @returns the due pieces that would change something; undefined if the line has not had that effect
   */
  async #findEffect({ atUs, due, inputs, step }: BegunLine): Promise<Piece[] | undefined> {
    const [lesson, world] = [this.#lesson, this.#world];
    const [open, names] = [lesson.steps[step], newPremisesAfter(lesson, step)];
    if (!open || open.ask || hasGoals(open) || names.length === 0 || due.length === 0) return undefined;
    if (!this.#canCopy) return undefined;
    const before = copyBeforeChange(world, inputs, atUs);
    if ((await falsePremise(before, lesson, names)) === undefined) return undefined;
    const comesTrue = async (copy: World) => (await settlePremises(copy, lesson, names)) === undefined;
    if (!(await comesTrue(unseenCopyOf(world))) || (await comesTrue(unseenCopyOf(before)))) return undefined;
    const tried = await this.#try(() => before, due);
    // Otherwise the learner has only repaired something that they had broken.
    if (!(await comesTrue(before))) return undefined;
    return tried.flatMap(({ changes, piece }) => (changes.length > 0 && !this.#done.has(piece) ? piece : []));
  }

  /** Whether the step's looks show the outcome now, and did not before the learner's changes in this step. */
  async #hasCaused(step: number, outcome: readonly string[], changing: readonly Piece[]): Promise<boolean> {
    const [world, inputs] = [this.#world, this.#firstInputs.get(step)];
    if (outcome.length === 0 || inputs === undefined || !world.inputsSince(inputs).some(isUndoable)) return false;
    const looks = this.#piecesAt(step).filter((piece) => piece.index > (changing.at(-1)?.index ?? 0));
    const shows = async (copy: () => World) =>
      (await this.#try(copy, looks)).some(({ output }) => hasOneOf(output, outcome));
    return (await shows(() => unseenCopyOf(world))) && !(await shows(() => copyBeforeChange(world, inputs)));
  }

  async #try(copy: () => World, pieces: readonly Piece[]): Promise<TriedPiece[]> {
    return this.#canCopy && pieces.length > 0 ? tryPieces(copy(), this.#lesson, pieces) : [];
  }
}
