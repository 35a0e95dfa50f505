/** The traps that a trial sets for the learner's programs. A trap that never closed proves nothing, so the trial waits for each. */
import type { ScriptLogEntry } from '../../shell/laptop/background/script-log.ts';
import type { Gateway } from '../../shell/laptop/gateway.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import type { Programs } from './programs.ts';
import { said } from './words.ts';

/** The time that a program gets for one pass through its loop. */
const WORK_SECONDS = 3;
/** How long a program may sleep between two passes. One that watches may never read again, so the trial waits less for it. */
const SLEEP_SECONDS = { polling: 30, watching: 5 };

/** The trap of one round of a part. */
export interface Trap {
  /** Called between the part's actions and its checks. */
  settle?(): Promise<void>;
  /** @returns what has happened to the program; undefined if the trap did not close */
  remove(): LocalizedText | undefined;
}

export class Traps {
  readonly #gateway: Gateway;
  readonly #programs: Programs;
  readonly #signal: AbortSignal;
  /** The last kill after a write. */
  #killed: { readonly file: string; readonly after: string } | undefined;

  constructor(gateway: Gateway, programs: Programs, signal: AbortSignal) {
    this.#gateway = gateway;
    this.#programs = programs;
    this.#signal = signal;
  }

  notice(entry: ScriptLogEntry): void {
    if (entry.kind === 'killed' && entry.after !== undefined) this.#killed = { file: entry.file, after: entry.after };
  }

  async killAfterWrites(writes: number): Promise<Trap> {
    const { scripts } = this.#programs;
    await this.#gateway.wait(() => scripts.every(({ state }) => state !== 'waiting'), this.#signal);
    this.#killed = undefined;
    for (const script of scripts) script.killAfterWrites(writes);
    return {
      remove: () => {
        for (const script of scripts) script.killAfterWrites();
        const killed = this.#killed;
        return killed && said((words) => words.killedAfter(killed.file, writes, killed.after));
      },
    };
  }

  failRead(round: number): Trap {
    const { requests } = this.#programs;
    const hasClosed = () => requests.failedRead !== undefined;
    if (round === 1) requests.forgetFailedReads();
    requests.failNewRead(true);
    return {
      settle: async () => {
        // The rest of the present pass, the sleep, and a whole pass: by then each read has had its turn.
        await this.#wait(hasClosed, WORK_SECONDS);
        const { lastReadUs, isWatching } = requests;
        const readsAgain = () => hasClosed() || requests.lastReadUs > lastReadUs;
        await this.#wait(readsAgain, SLEEP_SECONDS[isWatching ? 'watching' : 'polling']);
        if (readsAgain()) await this.#wait(hasClosed, WORK_SECONDS);
        requests.failNewRead(false);
        if (hasClosed()) await this.#gateway.sleep(WORK_SECONDS * 1_000, this.#signal);
      },
      remove: () => {
        requests.failNewRead(false);
        const read = requests.failedRead;
        return read && said((words) => words.failedRead(read.line));
      },
    };
  }

  /**
   * Waits until the programs stand before the request that they were told to pause at. One copy is enough after that time, because the others
   * may be waiting to become the leader.
   * @returns what is wrong
   */
  async awaitPause(withinSeconds: number): Promise<LocalizedText | undefined> {
    const trapped = this.#programs.scripts.filter(
      ({ pausesBefore, state }) => pausesBefore !== undefined && state !== 'stopped',
    );
    const held = () => trapped.filter(({ state }) => state === 'paused').length;
    await this.#wait(() => held() === trapped.length, withinSeconds);
    return held() > 0 ? undefined : said((words) => words.notCaught(trapped[0]?.pausesBefore ?? '', withinSeconds));
  }

  async #wait(done: () => boolean, seconds: number): Promise<void> {
    const { now } = this.#gateway.world;
    await this.#gateway.wait(done, this.#signal, now, now + seconds * SECOND);
  }
}
