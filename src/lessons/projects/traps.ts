/** The traps that a trial sets for the learner's programs. A trap that never closed proves nothing, so the trial waits for each. */
import type { Access } from '../../shell/laptop/background/request-faults.ts';
import type { ScriptLogEntry } from '../../shell/laptop/background/script-log.ts';
import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { LateWatch, PlacedText } from '../format/lesson/project.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import type { Programs } from './programs.ts';
import { said, saidOfFile } from './words.ts';

/** The time that a program gets for one pass through its loop. */
const WORK_SECONDS = 3;
/** How long a program may sleep between two passes. One that watches may never read again, so the trial waits less for it. */
const SLEEP_SECONDS = { polling: 30, watching: 5 };

/** The trap of one round of a part. */
export interface Trap {
  /** Called between the part's actions and its checks. */
  settle?(): Promise<void>;
  /** @returns what has happened to the program; undefined if the trap did not close */
  remove(): PlacedText | undefined;
}

export class Traps {
  readonly #gateway: Gateway;
  readonly #programs: Programs;
  readonly #signal: AbortSignal;
  /** The last kill after a write. */
  #killed: { readonly file: string; readonly after: string } | undefined;
  /** For each kind of request that was to fail: whether one did. */
  readonly #hasFailed = new Map<Access, boolean>();

  constructor(gateway: Gateway, programs: Programs, signal: AbortSignal) {
    this.#gateway = gateway;
    this.#programs = programs;
    this.#signal = signal;
  }

  /** Says which failures the programs have never met. */
  get untested(): LocalizedText[] {
    return [...this.#hasFailed].flatMap(([access, has]) => (has ? [] : said((words) => words.untested[access])));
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
        return killed && saidOfFile(killed.file, (words) => words.killedAfter(killed.file, writes, killed.after));
      },
    };
  }

  failRequest(access: Access, round: number): Trap {
    const { requests } = this.#programs;
    const { faults } = requests;
    const hasClosed = () => faults.failed !== undefined;
    const lastUs = () => (access === 'read' ? requests.lastReadUs : requests.lastWriteUs);
    if (round === 1) faults.forgetFailures();
    faults.failNew(access);
    return {
      settle: async () => {
        // The rest of the present pass, the sleep, and a whole pass: by then each request has had its turn.
        await this.#wait(hasClosed, WORK_SECONDS);
        const beforeUs = lastUs();
        const asksAgain = () => hasClosed() || lastUs() > beforeUs;
        await this.#wait(asksAgain, SLEEP_SECONDS[requests.isWatching ? 'watching' : 'polling']);
        if (asksAgain()) await this.#wait(hasClosed, WORK_SECONDS);
        faults.stopFailing();
        if (hasClosed()) await this.#gateway.sleep(WORK_SECONDS * 1_000, this.#signal);
      },
      remove: () => {
        faults.stopFailing();
        const { failed } = faults;
        this.#hasFailed.set(access, this.#hasFailed.get(access) || hasClosed());
        return failed && said((words) => words.failed[access](failed.line));
      },
    };
  }

  /** Events that are held back at its end still come at their time. */
  delayWatch({ resource, bySeconds }: LateWatch): Trap {
    const { faults } = this.#programs.requests;
    const sinceUs = this.#gateway.world.now;
    faults.lateWatch = { resource, byUs: bySeconds * SECOND };
    return {
      remove: () => {
        faults.lateWatch = undefined;
        return faults.lateUntilUs > sinceUs ? said((words) => words.lateWatch(resource, bySeconds)) : undefined;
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
