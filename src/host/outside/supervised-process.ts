/**
 * Keeps the learner's command running, as `SupervisedScript` does with a script. A pause sends no signal, which Windows does not have:
 * it holds back the requests and their answers.
 */

import { excerpt } from '../../lessons/goals/lack.ts';
import { START_SECONDS, type StartWait } from '../../lessons/projects/start-wait.ts';
import { Allowance, type Excess } from '../../shell/laptop/background/allowance.ts';
import { requestContains } from '../../shell/laptop/background/request-log.ts';
import { lineSplitter, type ScriptEvent } from '../../shell/laptop/background/script-log.ts';
import {
  ARRIVAL_US,
  type ProgramLogs,
  RESTART_US,
  type ScriptState,
  type Supervised,
} from '../../shell/laptop/background/supervised.ts';
import type { SentRequest } from '../../shell/laptop/gateway/logged-request.ts';
import type { World } from '../../sim/cluster/world.ts';
import { realNowMs } from '../nodejs/real-time.ts';
import { type ConnectedChild, type StartSettings, startConnected } from './connected-child.ts';

const NEVER = Number.MAX_SAFE_INTEGER;
const MAX_NAME_LENGTH = 40;
const FAILED_STATUS = 1;
/** Most loggers write every line to stderr. So only a line with such a word counts as an error, unless it is indented or klog marks it as information. */
const ERROR_LINE = /^(?!I\d{4} |\s).*(error|exception|panic|fatal|not found|no such|denied)/i;
/** A function in Go's stack trace, such as `runtime.logPanic({0x1c, 0x2})`. */
const STACK_FRAME = /^(created by )?[\w./*()[\]%-]+(\([^:]*\)| in goroutine \d+)$/;
/** Go's compiler prints this in place of its eleventh error. */
const MORE_ERRORS = ': too many errors';
/** From Go's compiler, or from Python or Node as they load a program. Node also reports bad JSON as a SyntaxError, but at run time. */
const SOURCE_ERROR =
  /^(?:\S+\.go:\d+:\d+: (?!too many errors)|(?:Syntax|Indentation|Tab|ModuleNotFound)Error: (?!.*JSON)|Error \[ERR_MODULE_NOT_FOUND\])/;

interface ProcessRun {
  readonly child: ConnectedChild;
  readonly allowance: Allowance;
  /** The real time of its start; undefined once it has sent a request. */
  connectingSinceMs: number | undefined;
  isPaused: boolean;
  /** The write after which it is killed. `killAtUs` is set when that has entered the cluster. */
  lastWrite?: { readonly line: string; killAtUs?: number };
}

export class SupervisedProcess implements Supervised {
  readonly name: string;
  readonly host = 'laptop';
  readonly isStarting = false;
  pausesBefore: string | undefined;
  readonly #world: World;
  readonly #settings: StartSettings;
  readonly #logs: ProgramLogs;
  readonly #onRequest: () => void;
  /** Its name in the logs. */
  readonly #label: string;
  #run: ProcessRun | undefined;
  #startAtUs = 0;
  #isStopped = false;
  #hasConnected = false;
  #writesLeft = NEVER;

  /** It starts at its first `exchange`. @param name  the script in whose place it runs */
  constructor(world: World, settings: StartSettings, name: string, logs: ProgramLogs, onRequest: () => void) {
    this.name = name;
    this.#world = world;
    this.#settings = settings;
    this.#logs = logs;
    this.#onRequest = onRequest;
    this.#label = excerpt(settings.line, MAX_NAME_LENGTH);
  }

  get state(): ScriptState {
    if (this.#isStopped) return 'stopped';
    if (!this.#run) return 'waiting';
    return this.#run.isPaused ? 'paused' : 'running';
  }

  /** It has been started, and has not sent a request yet. */
  get isConnecting(): boolean {
    return this.#run?.connectingSinceMs !== undefined;
  }

  /** Set while it is connecting. */
  get wait(): StartWait | undefined {
    const sinceMs = this.#run?.connectingSinceMs;
    if (sinceMs === undefined) return undefined;
    const { again, first } = this.#settings.startSeconds ?? START_SECONDS;
    const last = this.#logs.log.entries.at(-1);
    return {
      command: this.#label,
      seconds: Math.floor((realNowMs() - sinceMs) / 1_000),
      limitSeconds: this.#hasConnected ? again : first,
      lastLine: last?.kind === 'line' ? last.text : undefined,
    };
  }

  /** Whether `exchange` would pass something on. */
  get hasMessages(): boolean {
    const run = this.#run;
    if (!run || run.isPaused || run.lastWrite?.killAtUs !== undefined) return false;
    return run.child.calls.hasRequests() || run.child.calls.hasResponses();
  }

  /** Starts or kills it if the time has come, and passes its requests to the cluster and the answers to it. */
  exchange(): void {
    const [run, { wait }] = [this.#run, this];
    if (!run) {
      if (!this.#isStopped && this.#world.now >= this.#startAtUs) this.#start();
    } else if (wait && wait.seconds >= wait.limitSeconds)
      this.stop({ kind: 'unconnected', seconds: wait.limitSeconds });
    else if (run.lastWrite?.killAtUs !== undefined) {
      if (this.#world.now >= run.lastWrite.killAtUs) this.#end({ kind: 'killed', after: run.lastWrite.line });
    } else if (!run.isPaused) this.#passMessages(run);
  }

  kill(): void {
    // The first reason counts, so that the trial learns that its trap has closed.
    if (!this.#run?.lastWrite || this.#run.isPaused) this.#end({ kind: 'killed' });
  }

  stop(event?: ScriptEvent): void {
    this.#isStopped = true;
    this.#end(event);
  }

  pause(before?: string): void {
    this.pausesBefore = before;
    if (before === undefined) this.#setPaused(true);
  }

  resume(before?: string): void {
    this.pausesBefore = before;
    this.#setPaused(false);
  }

  killAfterWrites(count = NEVER): void {
    this.#writesLeft = count;
  }

  #passMessages({ child, lastWrite }: ProcessRun): void {
    const { calls } = child;
    calls.isOpening();
    child.deliverLate();
    calls.deliver();
    calls.admit();
    if (lastWrite) lastWrite.killAtUs = this.#world.now + ARRIVAL_US;
  }

  #start(): void {
    const out = lineSplitter((text) => this.#note({ kind: 'line', text, isError: false }));
    let hasSourceError = false;
    const err = lineSplitter((text) => {
      const isSourceError = SOURCE_ERROR.test(text);
      const isOtherError = ERROR_LINE.test(text) && !STACK_FRAME.test(text) && !text.endsWith(MORE_ERRORS);
      hasSourceError ||= isSourceError;
      this.#note({ kind: 'line', text, isError: isSourceError || isOtherError });
    });
    this.#note({ kind: 'started' });
    try {
      const child = startConnected(this.#world, this.#settings, {
        onRequest: (body) => (this.#run?.child === child ? this.#take(this.#run, body) : undefined),
        onOutput: (piece, isError) => this.#spend('output', piece.length) && (isError ? err : out)(piece),
        onExit: (status) => {
          for (const print of [out, err]) print('\n');
          if (this.isConnecting) this.stop({ kind: 'unconnected', status, hasSourceError });
          else if (!this.#run?.lastWrite) this.#end({ kind: 'ended', status });
        },
      });
      this.#run = { child, allowance: new Allowance(), connectingSinceMs: realNowMs(), isPaused: false };
    } catch (problem) {
      this.stop();
      err(`${problem}\n`);
      this.#note({ kind: 'unconnected', status: FAILED_STATUS });
    }
  }

  #take(run: ProcessRun, body: unknown): SentRequest | undefined {
    const { requests } = this.#logs;
    run.connectingSinceMs = undefined;
    this.#hasConnected = true;
    this.#onRequest();
    if (run.lastWrite || !this.#spend('request', 1)) return undefined;
    if (this.pausesBefore !== undefined && requestContains(body, this.pausesBefore)) this.#setPaused(true);
    const sent = requests.add(this.#label, body, this.#world.now);
    if (sent.logged?.kind !== 'write') return sent;
    requests.lastWriteUs = this.#world.now;
    if (--this.#writesLeft === 0) run.lastWrite = { line: sent.logged.line };
    return sent;
  }

  /** @returns false if that was too much, so that the program is stopped */
  #spend(excess: Excess, amount: number): boolean {
    if (this.#run?.allowance.take(excess, amount, this.#world.now) === false) this.stop({ kind: 'excess', excess });
    return !this.#isStopped;
  }

  #setPaused(isPaused: boolean): void {
    if (!this.#run || this.#run.isPaused === isPaused) return;
    this.#run.isPaused = isPaused;
    this.#note({ kind: isPaused ? 'paused' : 'resumed' });
  }

  #end(event: ScriptEvent | undefined): void {
    const run = this.#run;
    if (!run) return;
    this.#run = undefined;
    this.#startAtUs = this.#world.now + RESTART_US;
    // A trap closes only once.
    if (run.isPaused) this.pausesBefore = undefined;
    run.child.kill();
    if (event) this.#note(event);
  }

  #note(event: ScriptEvent): void {
    this.#logs.log.add({ ...event, atUs: this.#world.now, file: this.#label, host: this.host });
  }
}
