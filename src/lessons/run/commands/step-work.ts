/**
 * Decides which commands of a step the learner has done. Ticks, experiments and the verdicts on predictions all follow from it.
 *
 * A line does a piece of a command if it is another spelling of it, or if it makes the requests that the piece makes in a copy of the cluster.
 * A learner who follows the text costs no copy.
 */

import { haveCommonCall, splitLine } from '../../../shell/laptop/prompt/shell.lazy.ts';
import { isTooLargeToFork } from '../../../shell/why/core/finding.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import type { Lesson } from '../../format/lesson/lesson.ts';
import { hasOneOf } from '../../goals/evidence.ts';
import { unseenCopyOf } from '../../start/unseen.ts';
import { commandsEqualTo } from '../../texts/same-command.ts';
import type { CommandProgress, LineWork, NextPart, Wait, WaitLength } from '../line-work.ts';
import { copyBeforeChange, type Rewind } from '../rewinds.ts';
import type { DonePiece } from '../run-state.ts';
import { movesShell } from '../script/demonstration.ts';
import { type Piece, piecesAt, type TriedPiece, tryPieces } from './pieces.ts';
import { type Requests, requestsIn, without } from './requests.ts';
import { LONGEST_WAIT_US, writesIn } from './writes.ts';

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
  /** The pieces that were done then. Older files have only `ranEarlier`. */
  readonly doneEarlier: readonly DonePiece[] | undefined;
  showsSolution(step: number): boolean;
}

interface Done {
  /** A command may be meant to fail, so `failed` counts as done. Another line can still do it better. */
  readonly how: 'typed' | 'failed' | 'otherwise';
  /** The number of the world's inputs, and the time, when it had ended. */
  readonly inputs: number;
  readonly atUs: number;
}

/** Only a loop may be typed line by line. Any other command is meant to show what it does as a whole. */
const LOOP = /^(for|while) /;

const isSleep = ({ text, waitSeconds }: Piece) => waitSeconds !== undefined && text.startsWith('sleep ');

export class StepWork {
  readonly #world: World;
  readonly #lesson: Lesson;
  readonly #options: Options;
  readonly #done = new Map<Piece, Done>();
  readonly #dueAgain = new Set<Piece>();
  /** The requests that a piece still lacks, because the learner types a loop line by line. */
  readonly #lacking = new Map<Piece, Requests>();
  readonly #canCopy: boolean;
  /** The time from which a wait at the beginning of a command counts. */
  #changedAtUs: number;
  /** The `sleep` that the learner watches. */
  #watched: Piece | undefined;

  constructor(world: World, lesson: Lesson, options: Options) {
    this.#world = world;
    this.#lesson = lesson;
    this.#canCopy = options.canCopy && !isTooLargeToFork(world.kernel.state);
    this.#options = options;
    this.#changedAtUs = world.now;
    for (const { atUs, inputs, isOfSolution, piece, step } of options.doneEarlier ?? []) {
      const found = piecesAt(lesson, step, isOfSolution)[piece];
      // A cluster that has lost its past counts its inputs anew.
      if (found) this.#done.set(found, { how: 'otherwise', atUs, inputs: Math.min(inputs, world.inputCount) });
    }
  }

  keep(): DonePiece[] {
    return [...this.#done].map(([done, { atUs, inputs }]) => {
      const { isOfSolution, step } = done;
      return { step, isOfSolution, piece: piecesAt(this.#lesson, step, isOfSolution).indexOf(done), atUs, inputs };
    });
  }

  /** Counts these pieces as done. */
  finish(pieces: readonly Piece[]): void {
    const { inputCount, now } = this.#world;
    for (const piece of pieces) this.#done.set(piece, { how: 'otherwise', inputs: inputCount, atUs: now });
  }

  isBegun(step: number): boolean {
    return this.#watched?.step === step || [...this.#done.keys()].some((piece) => piece.step === step);
  }

  /** @param index  of a command in the step's text or shown solution. @returns undefined if no `sleep` of it is due */
  nextPartOf(step: number, index: number): NextPart | undefined {
    const due = this.dueAt(step).filter((piece) => piece.index === index);
    const at = due.findIndex(isSleep);
    const [sleep, before] = [due[at], due.slice(0, at).map(({ text }) => text)];
    if (!sleep) return undefined;
    return at === 0 ? { line: sleep.text, length: this.#lengthOf(sleep) } : { line: before.join('; ') };
  }

  /** @param onEnd  gets the commands that the wait has finished. @returns undefined unless a `sleep` is next in this command */
  beginWait(step: number, index: number, onEnd: (finished: readonly string[]) => void): Wait | undefined {
    const piece = this.dueAt(step).find((each) => each.index === index);
    if (!piece || !isSleep(piece)) return undefined;
    this.#watched = piece;
    return {
      ...this.#lengthOf(piece),
      isDue: () => this.#watched === piece && this.dueAt(step).includes(piece),
      end: (isDone) => {
        this.#watched = undefined;
        if (isDone) this.finish([piece]);
        onEnd(this.finishedAt(step).filter((command) => isDone && command === piece.command));
      },
    };
  }

  /** A step's `waitFor` describes the cluster after its commands, so it ends only a `sleep` that comes last. */
  #lengthOf(sleep: Piece): WaitLength {
    const isLast = sleep === this.#piecesAt(sleep.step).at(-1);
    return { seconds: sleep.waitSeconds ?? 0, waitFor: isLast ? this.#lesson.steps[sleep.step]?.waitFor : undefined };
  }

  /** Call before the line runs, because a pod that it names may be gone afterwards. */
  begin(line: string, step: number): BegunLine {
    const { inputCount: inputs, kernel, now: atUs } = this.#world;
    const [pieces, due] = [this.#piecesAt(step), this.dueAt(step)];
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
    const { due, equal, inputs, whole } = begun;
    const world = this.#world;
    const hadFailed = whole.filter((piece) => this.#done.get(piece)?.how === 'failed');
    const made = requestsIn(world.kernel.state, world.inputsSince(inputs));
    // An earlier look does not show what has changed since.
    for (const [piece, { changes }] of this.#lacking)
      if (made.changes.length > 0 && changes.length === 0) this.#lacking.delete(piece);
    const wanted = whole.filter((piece) => due.includes(piece) || hadFailed.includes(piece));
    const isPlain = whole.every((piece) => due.includes(piece) && !this.#dueAgain.has(piece));
    for (const piece of wanted) this.#mark(piece, ending.hasFailed ? 'failed' : isPlain ? 'typed' : 'otherwise');
    const spelled = ending.hasFailed ? [] : equal.flatMap((pieces) => this.#takeFirst(pieces, made, begun) ?? []);
    const isKnown = whole.length > 0 || (spelled.length > 0 && spelled.length === equal.length);
    const alike = isKnown ? undefined : await this.#compare(begun, made, ending);
    const own = [...whole, ...spelled, ...(alike?.pieces ?? [])];
    if (made.changes.length > 0) this.#changedAtUs = world.now;
    if (own.length === 0) return undefined;
    return {
      commands: [...new Set(own.map(({ command }) => command))],
      isPure: isKnown || alike?.isPure === true,
      wasDue: whole.length === 0 || wanted.length > 0,
    };
  }

  /** Whether a line has changed more than the step's next commands do, or has waited much longer. @param work  what `end` has found */
  async strays(begun: BegunLine, work: LineWork | undefined): Promise<boolean> {
    const isAsked = work?.isPure === true && work.wasDue;
    if (this.#writesOf(begun).size > 0) return !isAsked || this.#hasOvertaken(begun);
    const askedSeconds = begun.due.reduce((sum, { waitSeconds = 0 }) => sum + waitSeconds, 0);
    const isLong = this.#world.now - begun.atUs > LONGEST_WAIT_US + (askedSeconds + 1) * SECOND;
    return !isAsked && isLong && /\b(advance|sleep)\b/.test(begun.line);
  }

  #writesOf({ inputs, step }: BegunLine): Set<string> {
    return writesIn({ lesson: this.#lesson, step }, this.#world.kernel.state, this.#world.inputsSince(inputs));
  }

  /** Whether the line has run a piece while an earlier one, which changes something, is still due. */
  async #hasOvertaken({ due, inputs, step }: BegunLine): Promise<boolean> {
    const before = due.slice(0, due.findLastIndex((piece) => this.#done.has(piece)) + 1);
    const skipped = before.filter((piece) => this.dueAt(step).includes(piece));
    const tried = await this.#try(() => copyBeforeChange(this.#world, inputs), skipped);
    return tried.some(({ writes }) => writes.size > 0);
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
      if (!done || waitSeconds === undefined || this.#done.has(piece) || piece === this.#watched) continue;
      if (now < done.atUs + waitSeconds * SECOND) continue;
      this.#done.set(piece, { how: 'otherwise', inputs, atUs: now });
      ended.push(piece.command);
    }
    return ended.length > 0 ? this.finishedAt(step).filter((command) => ended.includes(command)) : undefined;
  }

  /** @returns the step's commands whose pieces are all done */
  finishedAt(step: number): string[] {
    const due = this.dueAt(step);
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
   * @param outcome  the texts that show it
   */
  async isEarly(begun: BegunLine, step: number, outcome: readonly string[]): Promise<boolean> {
    const tried = await this.#try(() => unseenCopyOf(this.#world), this.skippedBy(begun, step));
    const first = tried.find(({ changes, output }) => changes.length > 0 || hasOneOf(output, outcome));
    if (!first || hasOneOf(first.output, outcome)) return false;
    // It may still have its tick from before an `undo`.
    this.#dueAgain.add(first.piece);
    if (requestsIn(this.#world.kernel.state, this.#world.inputsSince(begun.inputs)).changes.length > 0) return true;
    for (const piece of begun.due) if (piece.step === step && this.#done.delete(piece)) this.#dueAgain.add(piece);
    return true;
  }

  forget({ atUs, inputs }: Rewind): void {
    for (const [piece, done] of this.#done) {
      // The shell stays where it is.
      if ((done.inputs <= inputs && done.atUs <= atUs) || movesShell(piece.text)) continue;
      this.#done.delete(piece);
      this.#dueAgain.add(piece);
    }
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

  dueAt(step: number): Piece[] {
    return this.#piecesAt(step).filter((piece) => !this.#done.has(piece));
  }

  #mark(piece: Piece, how: Done['how']): void {
    this.#done.set(piece, { how, inputs: this.#world.inputCount, atUs: this.#world.now });
    this.#lacking.delete(piece);
  }

  /** A look counts only after the pieces before it in its command. @returns the first of these pieces that is done by this line */
  #takeFirst(pieces: readonly Piece[], { changes }: Requests, begun: BegunLine): Piece | undefined {
    const due = this.dueAt(begun.step);
    const before = (piece: Piece) => due.slice(0, due.indexOf(piece)).filter(({ index }) => index === piece.index);
    const isOver = ({ waitSeconds }: Piece) =>
      waitSeconds !== undefined && (changes.length > 0 || this.#world.now >= this.#changedAtUs + waitSeconds * SECOND);
    const taken = pieces.find((piece) => due.includes(piece) && (changes.length > 0 || before(piece).every(isOver)));
    if (taken) for (const piece of [...before(taken).filter(isOver), taken]) this.#mark(piece, 'otherwise');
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
    const isPure = [...this.#writesOf(begun)].every((write) => tried.some(({ writes }) => writes.has(write)));
    const unused = { ...made };
    const pieces = tried.flatMap(({ piece, ...all }) => {
      const lacking = this.#lacking.get(piece) ?? all;
      const kind = lacking.changes.length > 0 ? 'changes' : 'looks';
      if (lacking[kind].length === 0 || unused[kind].length === 0 || (kind === 'looks' && !mayBeLook(piece))) return [];
      const [left, rest] = [without(unused[kind], lacking[kind]), without(lacking[kind], unused[kind])];
      if (left && hasFailed(piece)) this.#mark(piece, 'otherwise');
      // The piece may be done already, because the line has spelled it out.
      if (left && (this.#done.has(piece) || this.#takeFirst([piece], lacking, begun))) unused[kind] = left;
      else if (rest?.length && (kind === 'looks' || LOOP.test(piece.text)))
        this.#lacking.set(piece, { ...lacking, [kind]: rest });
      else return [];
      return piece;
    });
    return { pieces, isPure };
  }

  async #try(copy: () => World, pieces: readonly Piece[]): Promise<TriedPiece[]> {
    return this.#canCopy && pieces.length > 0 ? tryPieces(copy(), this.#lesson, pieces) : [];
  }
}
