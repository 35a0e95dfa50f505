/**
 * Moves through the beats of one lesson. Every beat that acts begins at the exact moment at which the one before it ended. The time that passes
 * while the speaker talks or improvises is taken back, so a demonstration runs as `verify` has proved it.
 */
import { movesShell } from '../../../lessons/demonstration.ts';
import { SECOND } from '../../../sim/lib/units.ts';
import { acts, freshBeatOf, linesOf, type Script } from './beats.ts';
import { type Bookmark, createBookmarks, type Progress } from './bookmarks.ts';
import { type Phase, perform, runUnseen, type Take, type Workspace } from './perform.ts';

/** `travelling`: beats are played unseen. `away`: the speaker has left the script. */
export type Activity = Phase | 'travelling' | 'resting' | 'away';

export interface PlayerEvents {
  /** The beat is to be shown: at its beginning, or at its end. @param firstLine  of the output of its step */
  onShow(beat: number, isAtEnd: boolean, firstLine: number): void;
  /** Beats are about to be played unseen. */
  onBlind(): void;
  onActivity(activity: Activity, before: Activity): void;
  onRest(progress: Progress, isReached: boolean): void;
  onBug(error: unknown): void;
}

export interface Player {
  readonly beat: number;
  readonly activity: Activity;
  /** Commands of the script run unseen, so the speaker cannot take over. */
  readonly isOffstage: boolean;
  /** Plays a beat from its beginning. */
  play(beat: number): void;
  /** Shows a beat as it ended. */
  revisit(beat: number): void;
  hurry(): void;
  /** Lets the stream of requests go on, after a key that only turned a page. */
  stream(): void;
  /** Stops, so that the speaker can change the cluster. A command in the shell goes on, and typed keys wait for its end. */
  leave(): void;
  tick(): void;
}

/** A stream of requests runs this long after a key, so that the scene does not move far from what the speaker is showing. */
const streamUs = 90 * SECOND;

export function createPlayer(
  script: Script,
  workspace: Workspace,
  saved: Progress | undefined,
  on: PlayerEvents,
): Player {
  const { beats, lesson } = script;
  const { cluster, shell } = workspace;
  const bookmarks = createBookmarks(script, cluster, shell.terminal.scrollback, saved?.bookmarks ?? []);
  const home = cluster.shell().prompt();
  let beat = saved?.beat ?? 0;
  let activity: Activity = 'resting';
  let current: { readonly cancel: AbortController; isHurried: boolean; done?: Promise<void> } | undefined;
  let sleepers: (() => void)[] = [];
  /** The script's commands that have moved the shell to where it is; undefined if that is not known. */
  let moves: string | undefined = '';

  const become = (next: Activity) => {
    const before = activity;
    activity = next;
    if (next !== before) on.onActivity(next, before);
  };
  const wake = () => {
    const woken = sleepers;
    sleepers = [];
    for (const resolve of woken) resolve();
  };
  const cancel = () => {
    current?.cancel.abort();
    wake();
  };

  /** Cancels the take under way. The new one starts within this call, unless it must wait for that or for a command. */
  const start = (work: (take: Take) => Promise<void>) => {
    cancel();
    const before = current?.done;
    const own: NonNullable<typeof current> = { cancel: new AbortController(), isHurried: false };
    current = own;
    const take: Take = {
      signal: own.cancel.signal,
      get isHurried() {
        return own.isHurried || activity === 'travelling';
      },
      tick: () => new Promise((resolve) => sleepers.push(resolve)),
      onPhase(phase) {
        if (activity === 'travelling') return;
        // The key that completes the typing does not hurry what follows.
        if (phase === 'running') own.isHurried = false;
        become(phase);
      },
    };
    const run = async () => {
      if (before || shell.terminal.isBusy) become('travelling');
      if (before) await before;
      while (shell.terminal.isBusy && !take.signal.aborted) {
        shell.interrupt();
        await take.tick();
      }
      take.signal.throwIfAborted();
      await work(take);
    };
    own.done = run()
      .catch((error: unknown) => take.signal.aborted || on.onBug(error))
      .then(() => {
        if (current === own) current = undefined;
      });
  };

  const movesBefore = (end: number) => beats.slice(freshBeatOf(script, beat), end).flatMap(linesOf).filter(movesShell);
  /** Brings the shell to the machine and the directory of the script. */
  const moveShell = async (lines: readonly string[], take: Take) => {
    moves = undefined;
    await shell.cancelInput();
    const { isNested, prompt } = cluster.shell();
    const isAway = () => isNested?.() || prompt().split(':')[0] !== home.split(':')[0];
    for (let depth = 0; depth < 10 && isAway(); depth++) await runUnseen(workspace, 'exit', take);
    for (const line of [...(prompt() === home ? [] : ['cd']), ...lines]) await runUnseen(workspace, line, take);
  };
  /** @returns a promise only if there is something to wait for, so that most keys show their result in the same frame */
  const returnTo = (bookmark: Bookmark, end: number, take: Take): Promise<void> | undefined => {
    const lines = movesBefore(end);
    const arrive = () => {
      bookmarks.restore(bookmark);
      shell.suggest('');
      moves = lines.join('\n');
    };
    if (moves === lines.join('\n') || (lines.length === 0 && shell.terminal.prompt === home)) return void arrive();
    become('travelling');
    bookmarks.restore(bookmark);
    return moveShell(lines, take).then(arrive);
  };
  const act = async (index: number, take: Take, isSeen: boolean) => {
    const now = beats[index];
    if (!now || !acts(now)) {
      bookmarks.keep(index, bookmarks.before(index));
      return true;
    }
    if (linesOf(now).some(movesShell)) moves = undefined;
    const isReached = await perform(workspace, now, take, isSeen);
    moves = movesBefore(index + 1).join('\n');
    bookmarks.keep(index);
    return isReached;
  };
  /** Restores the moment before the beat `end` of the current part, playing unseen the beats that have no bookmark. */
  const travel = (end: number, take: Take): Promise<void> | undefined => {
    const first = freshBeatOf(script, beat);
    const bookmarkAt = (index: number) => (index === first ? bookmarks.before(index) : bookmarks.after(index - 1));
    let from = end;
    while (!bookmarkAt(from) && from > first) from--;
    const bookmark = bookmarkAt(from);
    bookmarks.forgetFrom(from);
    if (from < end) become('travelling');
    if (beats.slice(from, end).some(acts)) on.onBlind();
    const returning = bookmark && returnTo(bookmark, from, take);
    if (from === end) return returning;
    return (async () => {
      await returning;
      for (let index = from; index < end; index++) await act(index, take, false);
    })();
  };
  const show = (isAtEnd: boolean) => {
    const first = bookmarks.before(beats.findIndex(({ step }) => step === beats[beat]?.step));
    on.onShow(beat, isAtEnd, (first?.output.length ?? 1) - 1);
  };
  const rest = (isReached = true) => {
    current = undefined;
    if (lesson.requests !== undefined) cluster.letPass(streamUs);
    become('resting');
    on.onRest(bookmarks.progressAt(beat), isReached);
  };
  const revisit = (index: number) => {
    beat = index;
    start(async (take) => {
      const travelling = travel(index + 1, take);
      if (travelling) await travelling;
      take.signal.throwIfAborted();
      show(true);
      rest();
    });
  };

  return {
    get beat() {
      return beat;
    },
    get activity() {
      return activity;
    },
    get isOffstage() {
      return activity === 'travelling' || activity === 'unseen';
    },
    play(index) {
      const [next, last] = [beats[index], bookmarks.after(beat)];
      if (!next) return;
      const follows = index === beat + 1 && activity === 'resting' && freshBeatOf(script, index) < index;
      beat = index;
      // The stream goes on without a break through beats that only show text.
      if (follows && last && !acts(next) && cluster.world.now - last.atUs < streamUs) {
        bookmarks.keep(index, last);
        show(false);
        return rest();
      }
      start(async (take) => {
        const travelling = travel(index, take);
        if (travelling) await travelling;
        take.signal.throwIfAborted();
        show(false);
        become(next.kind === 'command' ? 'typing' : acts(next) ? 'waiting' : 'resting');
        const acting = act(index, take, true);
        rest(acts(next) ? await acting : true);
      });
    },
    revisit,
    hurry() {
      if (current) current.isHurried = true;
      wake();
    },
    stream() {
      const last = bookmarks.after(beat);
      if (activity !== 'resting' || lesson.requests === undefined || !last) return;
      if (cluster.world.now - last.atUs >= streamUs) bookmarks.restore(last);
      cluster.letPass(streamUs);
    },
    leave() {
      cancel();
      moves = undefined;
      become('away');
      shell.suggest('');
    },
    tick: wake,
  };
}
