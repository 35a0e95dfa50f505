/** Keeps a bash script running on a machine, as systemd would: it is started again ten seconds after it ends, and when its machine is back. */
import type { Input, TypedCommand } from '../../../sim/cluster/world.ts';
import type { MachineShell } from '../context/machine-shell.ts';
import type { Background } from '../gateway/background.ts';
import type { Gateway } from '../gateway/gateway.ts';
import type { SentRequest } from '../gateway/logged-request.ts';
import { createSessionMemory, userOn } from '../prompt/shell.lazy.ts';
import { quote } from '../text/bash-text.ts';
import { Allowance, type Excess } from './allowance.ts';
import { requestContains } from './request-log.ts';
import { lineSplitter, nameOfCopy, type ScriptEvent } from './script-log.ts';
import { ARRIVAL_US, type ProgramLogs, RESTART_US, type ScriptState, type Supervised } from './supervised.ts';

const OUR_BUG_STATUS = 70;
const NEVER = Number.MAX_SAFE_INTEGER;

export interface ScriptPlace {
  /** Its path below the folder in which it runs. */
  readonly file: string;
  readonly folder: string;
  readonly host: string;
}

export class SupervisedScript implements Background, Supervised {
  readonly name: string;
  readonly host: string;
  pausesBefore: string | undefined;
  readonly #folder: string;
  readonly #gateway: Gateway;
  readonly #logs: ProgramLogs;
  #allowance = new Allowance();
  /** Of its present run. */
  #machine: MachineShell | undefined;
  #isPaused = false;
  #isStopped = false;
  #writesLeft = NEVER;
  /** Set once the end of the present run is decided. */
  #end: { readonly atUs: number; readonly event: ScriptEvent | undefined } | undefined;

  /** It starts as soon as time passes. */
  constructor(gateway: Gateway, { file, folder, host }: ScriptPlace, logs: ProgramLogs) {
    this.name = file;
    this.host = host;
    this.#folder = folder;
    this.#gateway = gateway;
    this.#logs = logs;
    void gateway.inBackground(this).runInTurn((own) => this.#supervise(own));
  }

  get state(): ScriptState {
    if (this.#isStopped) return 'stopped';
    return this.#machine === undefined ? 'waiting' : this.#isPaused ? 'paused' : 'running';
  }

  get isStarting(): boolean {
    return this.#machine === undefined && this.#end === undefined;
  }

  kill(): void {
    this.#endWith({ kind: 'killed' });
  }

  stop(event?: ScriptEvent): void {
    this.#isStopped = true;
    this.#endWith(event);
  }

  pause(before?: string): void {
    this.pausesBefore = before;
    if (before === undefined) this.#pauseNow();
  }

  resume(before?: string): void {
    this.pausesBefore = before;
    if (this.state !== 'paused' || this.#end) return;
    this.#setPaused(false);
    this.#note({ kind: 'resumed' });
  }

  killAfterWrites(count = NEVER): void {
    this.#writesLeft = count;
  }

  spent(what: Excess, amount = 1): void {
    if (this.#isStopped || this.#allowance.take(what, amount, this.#gateway.world.now)) return;
    this.stop({ kind: 'excess', excess: what });
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  willSend(body: unknown): void {
    if (this.pausesBefore !== undefined && requestContains(body, this.pausesBefore)) this.#pauseNow();
  }

  sends(body: unknown): SentRequest {
    return this.#logs.requests.add(nameOfCopy(this.name, this.host), body, this.#gateway.world.now);
  }

  changed({ type }: Input, command: TypedCommand | undefined): void {
    if (type !== 'request' && type !== 'run') return;
    this.#logs.requests.lastWriteUs = this.#gateway.world.now;
    if (--this.#writesLeft === 0) this.#endWith({ kind: 'killed', after: command?.line ?? '' }, ARRIVAL_US);
  }

  async #supervise(own: Gateway): Promise<void> {
    const { world } = own;
    while (!this.#isStopped) {
      await own.wait(() => this.#isStopped || this.#isPowered());
      const { kernel } = world;
      if (!this.#isStopped) await this.#runOnce(own);
      const { now } = world;
      await own.wait(() => this.#isStopped || world.kernel !== kernel, undefined, now, now + RESTART_US);
    }
  }

  async #runOnce(own: Gateway): Promise<void> {
    const { world } = own;
    // A rewind replaces the kernel, and no request of this run would be answered any more.
    const { kernel } = world;
    const memory = createSessionMemory(own);
    const machine = memory.open(this.host, userOn(this.host));
    [this.#machine, this.#end, this.#allowance] = [machine, undefined, new Allowance()];
    this.#note({ kind: 'started' });
    const screen = { out: this.#printer(false), err: this.#printer(true) };
    let isOver = false;
    const over = (status: number) => {
      for (const print of [screen.out, screen.err]) print('\n');
      this.#endWith({ kind: 'ended', status });
      isOver = true;
    };
    machine
      .runScript(`cd ${quote(this.#folder)} && bash ${quote(this.name)}`, screen, new AbortController().signal)
      .then(
        ({ exitCode }) => over(exitCode),
        (error) => {
          screen.err(`bash: this is our bug, sorry: ${error}`);
          over(OUR_BUG_STATUS);
        },
      );
    await own.wait(() => this.#end !== undefined || !this.#isPowered() || world.kernel !== kernel);
    const { atUs, event } = this.#endWith(world.kernel === kernel ? { kind: 'killed' } : undefined);
    await own.wait(() => world.kernel !== kernel, undefined, world.now, atUs);
    machine.signal('KILL');
    for (const each of memory.unattended) each.signal('KILL');
    await own.wait(() => isOver);
    [this.#machine, this.#isPaused] = [undefined, false];
    if (event) this.#note(event);
  }

  /** The first reason counts. Until its end, the script does nothing more. */
  #endWith(event: ScriptEvent | undefined, afterUs = 0) {
    // A trap closes only once.
    if (this.#isPaused && !this.#end) this.pausesBefore = undefined;
    this.#end ??= { atUs: this.#gateway.world.now + afterUs, event };
    if (this.#machine) this.#setPaused(true);
    return this.#end;
  }

  #pauseNow(): void {
    if (this.state !== 'running') return;
    this.#setPaused(true);
    this.#note({ kind: 'paused' });
  }

  #setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    this.#machine?.signal(isPaused ? 'STOP' : 'CONT');
  }

  #printer(isError: boolean): (piece: string) => void {
    const split = lineSplitter((text) => this.#note({ kind: 'line', text, isError }));
    return (piece) => {
      this.spent('output', piece.length);
      if (this.#end === undefined) split(piece);
    };
  }

  #isPowered(): boolean {
    return this.#gateway.world.kernel.state.hosts.get(this.host)?.powered === true;
  }

  #note(event: ScriptEvent): void {
    this.#logs.log.add({ ...event, atUs: this.#gateway.world.now, file: this.name, host: this.host });
  }
}
