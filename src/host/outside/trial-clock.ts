/**
 * Lets a trial's time follow the real clock while one of its processes runs, because their timers are real. Time stands still while a process
 * starts, and is skipped while none can act. Lost time is never made up, so that a busy computer does not shorten a program's deadline.
 */
import type { OutsideClock } from '../../lessons/projects/outside-command.ts';
import { START_SECONDS, type WaitListener } from '../../lessons/projects/start-wait.ts';
import { nextTurn } from '../../platform/next-turn.ts';
import type { ProgramLogs, Supervised } from '../../shell/laptop/background/supervised.ts';
import type { World } from '../../sim/cluster/world.ts';
import { realNowMs, realSleep } from '../nodejs/real-time.ts';
import type { StartSettings } from './connected-child.ts';
import { SupervisedProcess } from './supervised-process.ts';

const STEP_MS = 50;
/** How far the cluster may run ahead of the real clock to answer a request. */
const LEAD_MS = 100;

export class TrialClock implements OutsideClock {
  readonly #world: World;
  readonly #settings: StartSettings;
  readonly #signal: AbortSignal;
  readonly #onWait: WaitListener | undefined;
  readonly #processes: SupervisedProcess[] = [];
  /** The cluster's time at the last exchange, and the real time at which that ended. */
  #last = { us: 0, realMs: 0 };
  #skipUntilUs = 0;
  #catchingUp: Promise<void> | undefined;
  #endRest = () => {};

  constructor(world: World, settings: StartSettings, signal: AbortSignal, onWait?: WaitListener) {
    this.#world = world;
    this.#settings = settings;
    this.#signal = signal;
    this.#onWait = onWait;
    signal.addEventListener('abort', () => {
      for (const each of this.#processes) each.stop();
    });
  }

  run(file: string, logs: ProgramLogs): Supervised {
    const process = new SupervisedProcess(this.#world, this.#settings, file, logs, () => this.#endRest());
    this.#processes.push(process);
    if (this.#signal.aborted) process.stop();
    process.exchange();
    return process;
  }

  skipUntil(us: number): void {
    this.#skipUntilUs = us;
  }

  isDue(): boolean {
    return (
      this.#catchingUp !== undefined ||
      this.#world.now >= this.nextUs() ||
      this.#has('hasMessages') ||
      this.#has('isConnecting')
    );
  }

  nextUs(): number {
    return this.#last.us + STEP_MS * 1_000;
  }

  catchUp(): Promise<void> {
    this.#catchingUp ??= this.#keepStep().finally(() => {
      this.#catchingUp = undefined;
    });
    return this.#catchingUp;
  }

  async #keepStep(): Promise<void> {
    const { now } = this.#world;
    const isReal = now > this.#skipUntilUs && this.#processes.some(({ state }) => state === 'running');
    const stepMs = Math.min(STEP_MS, (now - this.#last.us) / 1_000);
    const dueMs = isReal ? this.#last.realMs + stepMs / this.#settings.speed : 0;
    const leftMs = () => dueMs - realNowMs() - (this.#has('hasMessages') ? LEAD_MS : 0);
    this.#exchange();
    await nextTurn();
    for (let ms = leftMs(); ms > 0; ms = leftMs()) await this.#rest(ms);
    await this.#awaitConnections();
    this.#last = { us: now, realMs: Math.max(dueMs, realNowMs()) };
  }

  async #awaitConnections(): Promise<void> {
    const { explained, shown } = this.#settings.startSeconds ?? START_SECONDS;
    let told: 'began' | 'long' | undefined;
    for (this.#exchange(); this.#has('isConnecting'); this.#exchange()) {
      const wait = this.#processes.find(({ isConnecting }) => isConnecting)?.wait;
      if (wait && told !== 'long' && wait.seconds >= (told ? explained : shown)) {
        told = told ? 'long' : 'began';
        this.#onWait?.(told === 'long' ? { kind: told, wait } : { kind: told });
      }
      await this.#rest(STEP_MS);
    }
    if (told) this.#onWait?.({ kind: 'ended' });
  }

  #exchange(): void {
    for (const each of this.#processes) each.exchange();
  }

  #has(property: 'hasMessages' | 'isConnecting'): boolean {
    return this.#processes.some((each) => each[property]);
  }

  /** A request ends it early. */
  #rest(ms: number): Promise<void> {
    return new Promise((resolve) => {
      this.#endRest = resolve;
      void realSleep(ms).then(resolve);
    });
  }
}
