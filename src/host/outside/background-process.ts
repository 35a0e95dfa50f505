/**
 * Keeps the learner's command running in their own cluster. Unlike a trial's clock, it never moves or holds the cluster's time: the tutor does that,
 * so the program's requests wait while the cluster is paused.
 */
import type { BackgroundCommand, BackgroundListeners } from '../../lessons/projects/outside-command.ts';
import { START_SECONDS } from '../../lessons/projects/start-wait.ts';
import { type ProgramLogs, RESTART_US } from '../../shell/laptop/background/supervised.ts';
import type { World } from '../../sim/cluster/world.ts';
import { realNowMs } from '../nodejs/real-time.ts';
import type { CommandSettings, StartSettings } from './connected-child.ts';
import { watchSources } from './source-watch.ts';
import { SupervisedProcess } from './supervised-process.ts';

const EXCHANGE_EVERY_MS = 20;
/** Nothing waits for the first request, so a compilation may take any time. */
const WITHOUT_LIMIT = { ...START_SECONDS, first: Number.POSITIVE_INFINITY, again: Number.POSITIVE_INFINITY };

export class BackgroundProcess implements BackgroundCommand {
  readonly #world: World;
  readonly #settings: StartSettings;
  readonly #logs: ProgramLogs;
  readonly #listeners: BackgroundListeners;
  readonly #timer: NodeJS.Timeout;
  readonly #stopWatching: () => void;
  #process: SupervisedProcess;
  /** A rewind replaces it. */
  #kernel: World['kernel'];
  #ranAtMs = 0;
  #reported: BackgroundCommand['state'] | undefined;

  constructor(world: World, settings: CommandSettings, logs: ProgramLogs, listeners: BackgroundListeners) {
    this.#world = world;
    // The next trial names the files that are left.
    this.#settings = { ...settings, startSeconds: WITHOUT_LIMIT, onLeftFiles() {} };
    this.#logs = logs;
    this.#listeners = listeners;
    this.#kernel = world.kernel;
    this.#process = this.#start();
    this.#timer = setInterval(() => this.#exchange(), EXCHANGE_EVERY_MS).unref();
    this.#stopWatching = watchSources(settings.folder, settings.line, () => {
      listeners.onSaved();
      this.#restart();
    });
  }

  get state(): BackgroundCommand['state'] {
    return this.#process.isConnecting ? 'connecting' : this.#process.state;
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#stopWatching();
    this.#process.stop();
  }

  #start(): SupervisedProcess {
    const process = new SupervisedProcess(this.#world, this.#settings, this.#settings.line, this.#logs, () => {});
    process.exchange();
    return process;
  }

  #restart(): void {
    this.#process.stop();
    this.#process = this.#start();
    this.#report();
  }

  #exchange(): void {
    if (this.#kernel !== this.#world.kernel) {
      // The program's cache holds a future that has not happened.
      this.#kernel = this.#world.kernel;
      this.#logs.log.forgetAfter(this.#world.now);
      this.#restart();
    }
    const isWaiting = this.#process.state === 'waiting';
    if (!isWaiting) this.#ranAtMs = realNowMs();
    // In a fast cluster, a program that keeps ending would otherwise start many times a second.
    if (!isWaiting || realNowMs() - this.#ranAtMs >= RESTART_US / 1_000) this.#process.exchange();
    this.#report();
  }

  #report(): void {
    const { state } = this;
    if (state === this.#reported) return;
    this.#reported = state;
    this.#listeners.onState(state);
  }
}
