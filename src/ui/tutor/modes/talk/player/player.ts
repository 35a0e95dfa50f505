/**
 * Moves the cluster and the shell through the beats of one lesson. Every beat that acts begins at the exact moment at which the previous beat ended. The time
 * that passes while the speaker talks or improvises is taken back, so a demonstration runs as `verify` has proved it.
 */

import { movesShell } from '../../../../../lessons/run/script/demonstration.ts';
import { isInput, isOutermost, isSamePlace, type ShellPlace } from '../../../../../shell/laptop/terminals/place.ts';
import { SECOND } from '../../../../../sim/lib/units.ts';
import { acts, freshBeatOf, linesOf, opensStep, type Script } from '../script/beats.ts';
import type { Ending, PlayerPort, Report, Stop, TalkEvent } from '../talk-state.ts';
import { type Bookmark, type Bookmarks, createBookmarks, type Progress, runningIn } from './bookmarks.ts';
import { perform, runUnseen, type Workspace } from './perform.ts';
import { restart } from './restart.ts';
import { everyTick, Take } from './take.ts';
import { TalkPace } from './talk-pace.ts';

interface PlayerOptions extends Omit<Workspace, 'pace'> {
  readonly script: Script;
  /** The bookmarks of an interrupted talk. */
  readonly saved: Progress['bookmarks'];
  /** Opens the beat's step. @param firstLine  of the step's output. @returns the event `beat.shown` */
  show(beat: number, isAtEnd: boolean, firstLine: number): TalkEvent;
  onRest(progress: Progress): void;
  onBug(error: unknown): void;
}

/** A stream of requests runs this long after a key, so that the scene does not move far from what the speaker is showing. */
const streamUs = 90 * SECOND;

export class Player implements PlayerPort {
  readonly #options: PlayerOptions & Workspace;
  readonly #bookmarks: Bookmarks;
  /** The shell's place and the cluster's speed when the lesson was opened. */
  readonly #home: ShellPlace;
  readonly #speed: number;
  #beat = 0;
  #isResting = false;
  /** The take that has not ended yet. A cancelled take needs time to end its command. */
  #current: { readonly take: Take; ended?: Promise<void> } | undefined;
  /** The script's commands that have moved the shell to its machine and directory; undefined if that is not known. */
  #moves: string | undefined = '';

  /** Ctrl-C was pressed while the beat was played, and is meant for the second terminal. */
  #endsNewest = false;

  constructor(options: PlayerOptions) {
    const { cluster, saved, script, shell } = options;
    this.#options = { ...options, pace: new TalkPace(cluster.gateway, () => cluster.shell().outlook?.() ?? 'ends') };
    this.#bookmarks = createBookmarks(script, cluster, shell.terminal.scrollback, saved);
    this.#home = cluster.shell().place();
    this.#speed = cluster.clock().speed;
  }

  get beat(): number {
    return this.#beat;
  }

  travel(beat: number, isAtEnd: boolean, report: Report): Stop {
    const { cluster, script } = this.#options;
    const keepsStream = !isAtEnd && this.#canKeepStream(beat);
    const take = new Take(true);
    this.#beat = beat;
    return this.#start(take, async () => {
      const returning = keepsStream ? undefined : this.#returnBefore(isAtEnd ? beat + 1 : beat, take, report);
      if (returning) await returning;
      this.#end(take);
      const { kind, step } = script.beats[beat] ?? {};
      if (kind === 'text' || opensStep(script.beats, beat)) cluster.setSpeed(this.#speed);
      const stepStart = this.#bookmarks.before(script.beats.findIndex((each) => each.step === step));
      report(this.#options.show(beat, isAtEnd, (stepStart?.output.length ?? 1) - 1));
    });
  }

  perform(isHurried: boolean, report: Report): Stop {
    const take = new Take(isHurried, (type) => report({ type }));
    this.#endsNewest = false;
    return this.#start(take, async () => {
      const acting = this.#act(this.#beat, take, true);
      const isReached = acting ? await acting : true;
      if (this.#endsNewest) await this.#endNewest();
      this.#end(take);
      report({ type: 'beat.played', isReached });
    });
  }

  hurry(): void {
    this.#current?.take.hurry();
  }

  endCommand(ending: Ending): void {
    this.#current?.take.endCommand(ending);
  }

  interruptShell(): void {
    this.#options.shell.interrupt();
  }

  endNewest(): void {
    if (runningIn(this.#options.cluster).length === 0) return;
    if (!this.#isResting) {
      this.#endsNewest = true;
      this.hurry();
      return;
    }
    const take = new Take(true);
    this.#start(take, async () => {
      await this.#endNewest();
      this.#options.shell.showPrompt();
      if (this.#current?.take === take) this.rest();
    });
  }

  endAll(): void {
    const { cluster, onChange } = this.#options;
    if (runningIn(cluster).length > 0) this.#start(new Take(true), async () => this.#second?.endAll().then(onChange));
  }

  rest(): void {
    this.#isResting = true;
    if (this.#hasStream) this.#options.cluster.letPass(streamUs);
    this.#options.onRest(this.#bookmarks.progressAt(this.#beat));
  }

  stream(): void {
    const { cluster } = this.#options;
    const last = this.#bookmarks.after(this.#beat);
    if (!this.#isResting || !this.#hasStream || !last) return;
    if (cluster.world.now - last.atUs >= streamUs) this.#bookmarks.restore(last);
    cluster.letPass(streamUs);
  }

  watchStream(report: Report): Stop {
    let isPaused = false;
    return everyTick(() => {
      if (!this.#hasStream || isPaused === this.#options.cluster.clock().isPaused) return;
      isPaused = !isPaused;
      report({ type: 'stream.changed', isPaused });
    });
  }

  leave(): void {
    this.#isResting = false;
    this.#moves = undefined;
    this.#options.shell.suggest('');
  }

  letTimeRun(): void {
    this.#options.cluster.setPaused(false);
  }

  get #second() {
    return this.#options.cluster.shell().second?.();
  }

  /** The beat then ends without that command, also when it is played again on the way to another beat. */
  async #endNewest(): Promise<void> {
    const beat = this.#beat;
    await this.#second?.endNewest();
    this.#bookmarks.keep(beat);
  }

  get #hasStream(): boolean {
    return this.#options.lesson.requests !== undefined;
  }

  /** The stream goes on without a break through beats that only show text. */
  #canKeepStream(next: number): boolean {
    const { cluster, script } = this.#options;
    const [beat, last] = [script.beats[next], this.#bookmarks.after(this.#beat)];
    const follows = this.#isResting && next === this.#beat + 1 && freshBeatOf(script, next) < next;
    return follows && !!beat && !acts(beat) && !!last && cluster.world.now - last.atUs < streamUs;
  }

  /** The work starts within this call, unless it must wait for a cancelled take or for a command in the shell. */
  #start(take: Take, work: () => Promise<void>): Stop {
    const { onBug, shell } = this.#options;
    const cancelled = this.#current?.ended;
    const run = async () => {
      if (cancelled) await cancelled;
      while (shell.terminal.isBusy && !take.signal.aborted) {
        shell.interrupt();
        await take.tick();
      }
      take.signal.throwIfAborted();
      await work();
    };
    const current: { readonly take: Take; ended?: Promise<void> } = { take };
    this.#current = current;
    this.#isResting = false;
    current.ended = run()
      .catch((error: unknown) => take.signal.aborted || onBug(error))
      .then(() => {
        if (this.#current === current) this.#current = undefined;
      });
    return () => take.cancel();
  }

  /** Call before a take's last report, so that the next take need not wait. Throws if the take was cancelled. */
  #end(take: Take): void {
    take.signal.throwIfAborted();
    this.#current = undefined;
  }

  /**
   * Restores the moment before the beat `end` of the current part. Beats that have no bookmark are played unseen.
   * @returns a promise only if there is something to wait for, so that most keys show their result in the same frame
   */
  #returnBefore(end: number, take: Take, report: Report): Promise<void> | undefined {
    const { cluster, script } = this.#options;
    const bookmarks = this.#bookmarks;
    const first = freshBeatOf(script, this.#beat);
    const bookmarkAt = (index: number) => (index === first ? bookmarks.before(index) : bookmarks.after(index - 1));
    let from = end;
    while (!bookmarks.canRestore(bookmarkAt(from)) && from > first) from--;
    const bookmark = bookmarkAt(from);
    const earlier = script.beats.slice(from, end).map((_, index) => bookmarks.after(from + index));
    bookmarks.forgetFrom(from);
    if (script.beats.slice(from, end).some(acts)) report({ type: 'beats.skipped' });
    cluster.shell().offerFilesOf?.(script.beats[Math.min(from, this.#beat)]?.step ?? 0);
    const hasRunning = bookmark?.running || runningIn(cluster).length > 0 || this.#second?.shown().length;
    if (bookmark && hasRunning && !bookmarks.isNow(bookmark))
      return this.#restoreWithRunning(bookmark, from, take).then((isRestored) =>
        isRestored ? this.#playUnseen(from, earlier, take) : this.#returnBefore(end, take, report),
      );
    const restoring = bookmark && this.#restore(bookmark, from, take);
    return from === end ? restoring : Promise.resolve(restoring).then(() => this.#playUnseen(from, earlier, take));
  }

  /**
   * A rewind does not reach the commands in the second terminal, so they end, and those of the bookmark start again.
   * @returns false if one of them does not start
   */
  async #restoreWithRunning(bookmark: Bookmark, beat: number, take: Take): Promise<boolean> {
    const { cluster, pace, script, shell } = this.#options;
    await this.#second?.endAll();
    shell.showPrompt();
    await this.#restore(bookmark, beat, take);
    if (!bookmark.running) return true;
    const isRunning = await restart(cluster, pace, script, bookmark.running);
    this.#bookmarks.keep(beat - 1, isRunning ? undefined : { ...bookmark, canRestart: false });
    return isRunning;
  }

  /** Plays beats that were skipped or taken back. @param earlier  their last ends, which tell what Ctrl-C has ended */
  async #playUnseen(from: number, earlier: readonly (Bookmark | undefined)[], take: Take): Promise<void> {
    for (const [index, before] of earlier.entries()) {
      await this.#act(from + index, take, false);
      const kept = before && (before.running ?? []);
      if (!kept || runningIn(this.#options.cluster).every((command) => kept.includes(command))) continue;
      await this.#second?.endAll(kept);
      this.#bookmarks.keep(from + index);
    }
  }

  /** @param beat  begins at the bookmark. @returns a promise only if the shell must move first */
  #restore(bookmark: Bookmark, beat: number, take: Take): Promise<void> | undefined {
    const { cluster, shell } = this.#options;
    const lines = this.#movesBefore(beat);
    const arrive = () => {
      this.#bookmarks.restore(bookmark);
      shell.suggest('');
      this.#moves = lines.join('\n');
    };
    const isAtHome = lines.length === 0 && isSamePlace(shell.terminal.place, this.#home);
    const hasSameMoves = this.#moves === lines.join('\n') && !isInput(cluster.shell().place());
    if (isAtHome || hasSameMoves || bookmark.isInProgram) return void arrive();
    this.#bookmarks.restore(bookmark);
    return this.#moveShell(lines, take).then(arrive);
  }

  /** Brings the shell to the machine and the directory of the script. */
  async #moveShell(lines: readonly string[], take: Take): Promise<void> {
    const [workspace, home] = [this.#options, this.#home];
    this.#moves = undefined;
    await workspace.shell.cancelInput();
    const { place } = workspace.cluster.shell();
    for (let depth = 0; depth < 10 && !isOutermost(place()); depth++) await runUnseen(workspace, 'exit', take);
    for (const line of [...(isSamePlace(place(), home) ? [] : ['cd']), ...lines])
      await runUnseen(workspace, line, take);
  }

  #movesBefore(end: number): string[] {
    const { script } = this.#options;
    return script.beats.slice(freshBeatOf(script, this.#beat), end).flatMap(linesOf).filter(movesShell);
  }

  /** Plays a beat and bookmarks its end. @returns whether the step's state is reached; undefined for a beat that takes no time */
  #act(index: number, take: Take, isSeen: boolean): Promise<boolean> | undefined {
    const beat = this.#options.script.beats[index];
    if (!beat || !acts(beat)) return void this.#bookmarks.keep(index, this.#bookmarks.before(index));
    if (linesOf(beat).some(movesShell)) this.#moves = undefined;
    return perform(this.#options, beat, take, isSeen).then((isReached) => {
      this.#moves = this.#movesBefore(index + 1).join('\n');
      this.#bookmarks.keep(index);
      return isReached;
    });
  }
}
