/**
 * Connects the promises of shell commands to the simulated world: a call becomes an input, and the world runs until the response arrives, which takes
 * virtual time but hardly any real time. Every action of the shell on a cluster goes through here, so that it is logged and can be replayed.
 */

import { nextTurn } from '../../../platform/next-turn.ts';
import { type Input, type InputResult, isChange, type TypedCommand, type World } from '../../../sim/cluster/world.ts';
import type { CallResult, ReplyChunk } from '../../../sim/k8s/kubectl/connection.ts';
import type { ReplyEvent } from '../../../sim/kernel/events.ts';
import type { Address, CallId, ClientTls, Timeouts } from '../../../sim/kernel/io.ts';
import { wallMs } from '../../../sim/kernel/kernel.ts';
import { type Background, Sleepers } from './background.ts';
import { createShellTasks, type ShellTask, type ShellTasks, type Wait } from './shell-tasks.ts';
import { createTurns, type TakeTurn } from './turns.ts';

type ConnectionUse = Extract<Input, { type: 'request' }>['connection'];

export interface CallOptions extends Timeouts {
  /** Machine that makes the call. */
  readonly host: string;
  /** The pod's IP, if the call comes from a pod. */
  readonly ip?: string | undefined;
  readonly tls?: ClientTls | undefined;
  /** Timeout of the TLS handshake. */
  readonly handshakeMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Default tcp. */
  readonly protocol?: 'tcp' | 'udp' | undefined;
  readonly connection?: ConnectionUse | undefined;
  /** Gets the id of the call. */
  readonly onOpen?: ((call: CallId) => void) | undefined;
}

/** Limits how fast virtual time passes while a command waits. */
export interface Pace {
  /** Virtual time up to which the world may run now, for a wait from `from` to `until`. `until` is very large if the end is unknown, as for a watch. */
  limit(from: number, until: number): number;
  /** Resolves when the limit may have increased. */
  turn(): Promise<void>;
}

/** Code outside the simulation that must keep in step with it, such as a test's clients. */
export interface Outside {
  /** Whether virtual time must stand still until `catchUp` has resolved. */
  isDue(): boolean;
  /** Virtual time at which it is due at the latest. */
  nextUs(): number;
  catchUp(): Promise<void>;
}

/** What a command in the foreground does. The `answer` is one piece of the reply to `request`. */
export type Activity =
  | { readonly kind: 'input'; readonly input: Input }
  | { readonly kind: 'answer'; readonly request: unknown; readonly answer: ReplyChunk }
  | { readonly kind: 'login'; readonly host: string };

/** @param command  the same object for all activities of one call of a program */
export type ActivityListener = (activity: Activity, command: TypedCommand | undefined) => void;

export interface Gateway {
  /** Undefined: as fast as possible, for scripts. The tutor sets it to follow its clock. */
  pace: Pace | undefined;
  /** The current world. A rewind changes this object instead of replacing it. */
  readonly world: World;
  inject(input: Input): InputResult;
  /**
   * The same gateway, but it logs its changes as those of this command.
   * @param isForeground  by default as before. What a job starts is never in the foreground
   */
  forCommand(command: TypedCommand | undefined, isForeground?: boolean): Gateway;
  /** Reports the activities of commands in the foreground, and none of jobs, goals or other clients. @returns a function that stops listening */
  onActivity(listener: ActivityListener): () => void;
  /** Reports that the command has logged in to a machine, which needs no input. */
  noteLogin(host: string): void;
  /** The same gateway for work in the background, whose waits end only when others let time pass. */
  inBackground(owner: Background): Gateway;
  /** The same gateway for a shell whose waits make time pass only while `leads` holds. Otherwise they end as those in the background do. */
  leadingWhile(leads: () => boolean): Gateway;
  /** Resolves when all tasks have done what is due at this moment. */
  settle(): Promise<void>;
  /** Lets the work in the background catch up after the world has run without a gateway. @returns false if there is none */
  wakeBackground(): boolean;
  call(address: Address, body: unknown, options: CallOptions): Promise<CallResult>;
  /** Yields items as they arrive, then the final response. Leaving the loop cancels the call. */
  stream(address: Address, body: unknown, options: CallOptions): AsyncGenerator<ReplyChunk, void>;
  /** Lets virtual time pass. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
  /** Like `sleep`, but ignores the pace. */
  skip(ms: number, signal?: AbortSignal): Promise<void>;
  /**
   * Lets time pass at the current pace until `done`.
   * @param from     start of the wait if this continues one
   * @param untilUs  its latest end, if that is known
   * @returns        false if it was interrupted
   */
  wait(done: () => boolean, signal?: AbortSignal, from?: number, untilUs?: number): Promise<boolean>;
  /** Calls `ring` at this virtual time, if a command is waiting then. @returns a function that cancels the alarm */
  alarm(atUs: number, ring: () => void): () => void;
  /** Shells call this for each round of their work: at most 2,000 steps, or up to their next command or wait. */
  countRound(): void;
  /** Calls `ring` after this many rounds. It limits a loop that uses little virtual time. @returns a function that cancels the alarm */
  alarmAfterRounds(count: number, ring: () => void): () => void;
  /**
   * Runs a concurrent task. Virtual time passes only while all tasks wait, each through its own gateway.
   * @param isJob  whether the line that starts it continues as well
   */
  runConcurrently<T>(work: (gateway: Gateway) => Promise<T>, isJob: boolean): Promise<T>;
  /** Like `runConcurrently`, for a shell and its commands. Only one of them runs at a time, in the order of their start. */
  runInTurn<T>(work: (gateway: Gateway) => Promise<T>): Promise<T>;
  /** Time stands still for one turn of the event loop, so that several calls of one task can begin at the same moment. */
  holdTime(): void;
  /** Waits for something outside the simulation, such as an editor; concurrent tasks continue meanwhile. */
  waitOutside<T>(outside: Promise<T>): Promise<T>;
  /** Waits for concurrent tasks. @param isOver  condition, may be checked at any time @param change  resolves when the condition should be checked again */
  waitForTasks(isOver: () => boolean, change: Promise<void>): Promise<void>;
  /** For long work that does not wait for the world. */
  readonly takeTurn: TakeTurn;
  /** A host's wall clock in milliseconds since 1970. */
  now(host: string): number;
}

/** Longest time to run the world before yielding to the event loop. */
const SLICE_MS = 8;
/** The same for a command that makes many calls, each of which is shorter than a slice. */
const MAX_TURN_MS = 20;
const ABORTED: CallResult = { ok: false, error: 'interrupted' };

/** State shared by all gateways to a world. */
interface Shared {
  readonly world: World;
  pace: Pace | undefined;
  readonly alarms: Set<{ readonly atUs: number; readonly ring: () => void }>;
  readonly roundAlarms: Set<{ left: number; readonly ring: () => void }>;
  readonly tasks: ShellTasks;
  readonly outside: Outside | undefined;
  readonly takeTurn: TakeTurn;
  readonly sleepers: Sleepers;
  readonly listeners: Set<ActivityListener>;
  /** The tasks of a shell may be in the background at any time. */
  hasFollowers: boolean;
}

/** For whom a gateway works. */
interface Origin {
  readonly command?: TypedCommand | undefined;
  readonly background?: Background | undefined;
  /** Undefined outside a command. */
  readonly isForeground?: boolean | undefined;
  readonly leads?: (() => boolean) | undefined;
}

export function createGateway(world: World, outside?: Outside): Gateway {
  const takeTurn = createTurns(MAX_TURN_MS);
  return gatewayOf(
    {
      world,
      pace: undefined,
      alarms: new Set(),
      roundAlarms: new Set(),
      tasks: createShellTasks(),
      outside,
      takeTurn,
      sleepers: new Sleepers(),
      listeners: new Set(),
      hasFollowers: false,
    },
    undefined,
    {},
  );
}

/** @param mine  the task that waits through this gateway */
function gatewayOf(shared: Shared, mine: ShellTask | undefined, origin: Origin): Gateway {
  const { world, alarms, roundAlarms, tasks, outside, sleepers } = shared;
  const { background, leads } = origin;

  function report(activity: Activity): void {
    if (origin.isForeground === true && !background)
      for (const listener of shared.listeners) listener(activity, origin.command);
  }

  function inject(input: Input): InputResult {
    const result = injectAndLog(input);
    if (result.ok) report({ kind: 'input', input });
    return result;
  }

  function injectAndLog(input: Input): InputResult {
    // Keystrokes belong to the request that has opened their stream.
    if (!isChange(input) || (input.type === 'feed' && !background)) return world.inject(input);
    if (!background) return world.inject(input, origin.command);
    const command = { host: background.host, line: '', at: world.now, ...origin.command, program: background.name };
    const result = world.inject(input, command);
    background.changed(input, command);
    return result;
  }

  /** A caller without a task gets one for this wait, so that the others stop the world at its end. */
  function begin(wait: Wait): { turn(): Promise<void>; end(): void } {
    const isOwn = mine !== undefined && tasks.all.has(mine);
    const task: ShellTask = isOwn ? mine : { waits: new Set(), takesTurns: false };
    task.waits.add(wait);
    tasks.all.add(task);
    return {
      async turn() {
        while (!tasks.hasTurn(world.now, task, wait)) await letOthersRun();
      },
      end() {
        task.waits.delete(wait);
        if (!isOwn) tasks.all.delete(task);
      },
    };
  }

  function letOthersRun(): Promise<void> {
    sleepers.wake();
    return nextTurn();
  }

  async function runTask<T>(task: ShellTask, work: (gateway: Gateway) => Promise<T>): Promise<T> {
    tasks.all.add(task);
    try {
      return await work(gatewayOf(shared, task, origin));
    } finally {
      tasks.all.delete(task);
    }
  }

  /**
   * Runs the world until `done`, the time `until`, or Ctrl-C.
   * @param from       start of the whole wait, of which this may be a part
   * @param isSkipped  whether to ignore the pace
   * @returns          false if it was interrupted
   */
  async function drive(
    done: () => boolean,
    until: number,
    signal: AbortSignal | undefined,
    from = world.now,
    isSkipped = false,
  ): Promise<boolean> {
    background?.spent(isSkipped ? 'computing' : 'wait');
    const { turn, end } = begin({ until, done: () => signal?.aborted === true || done() });
    try {
      const pause = shared.takeTurn();
      if (pause !== undefined) await pause;
      const isDone = await (background ? sleepOn(done, until, signal) : driveOn(done, until, signal, from, isSkipped));
      await turn();
      return isDone;
    } finally {
      end();
    }
  }

  async function sleepOn(done: () => boolean, until: number, signal: AbortSignal | undefined): Promise<boolean> {
    const isOver = () => done() || world.now >= until;
    const isDue = () => isOver() || signal?.aborted === true;
    if (!isDue()) await sleepers.sleep(isDue);
    return isOver();
  }

  async function driveOn(
    done: () => boolean,
    until: number,
    signal: AbortSignal | undefined,
    from: number,
    isSkipped: boolean,
  ): Promise<boolean> {
    while (!done() && world.now < until) {
      if (signal?.aborted === true) return false;
      if (leads?.() === false) {
        await sleepOn(() => done() || leads(), until, signal);
        continue;
      }
      if (outside?.isDue() === true) {
        await outside.catchUp();
        continue;
      }
      if (tasks.isHeld(world.now)) {
        await letOthersRun();
        continue;
      }
      if (ringAlarms()) continue;
      const { pace } = shared;
      const limit = pace === undefined || isSkipped ? until : Math.min(until, pace.limit(from, until));
      if (pace !== undefined && world.now >= limit) {
        await pace.turn();
        continue;
      }
      const next = Math.min(limit, outside?.nextUs() ?? limit, tasks.nextUs(), ...[...alarms].map(({ atUs }) => atUs));
      const sliceEnd = performance.now() + SLICE_MS;
      let count = 0;
      const mustStop = () =>
        done() ||
        tasks.isHeld(world.now) ||
        outside?.isDue() === true ||
        ((++count & 15) === 0 && performance.now() > sliceEnd);
      // The events of the last moment all run: otherwise the end of a slice would decide how many of them do.
      world.runUntil(next, () => world.now < next && mustStop());
      if (!done() && world.now < next) await nextTurn();
    }
    return true;
  }

  /** @returns whether one was due */
  function ringAlarms(): boolean {
    const due = [...alarms].filter(({ atUs }) => atUs <= world.now);
    for (const alarm of due) if (alarms.delete(alarm)) alarm.ring();
    return due.length > 0;
  }

  function open(address: Address, body: unknown, options: CallOptions): CallId | string {
    const { host, ip, tls, timeoutMs, connectTimeoutMs, readTimeoutMs, handshakeMs, protocol, connection } = options;
    const timeouts = { timeoutMs, connectTimeoutMs, readTimeoutMs, handshakeMs };
    const input: Input = { type: 'request', host, ip, address, body, tls, ...timeouts, protocol, connection };
    const result = inject(input);
    if (!result.ok) return result.error;
    return result.call ?? 'no call was opened';
  }

  async function* stream(address: Address, body: unknown, options: CallOptions): AsyncGenerator<ReplyChunk, void> {
    background?.willSend(body);
    const isFree = () => background?.isPaused !== true;
    if (!isFree() && !(await drive(isFree, Number.MAX_SAFE_INTEGER, options.signal))) {
      yield { end: ABORTED };
      return;
    }
    const sent = background?.sends(body);
    if (sent?.refusal) {
      yield { end: { ok: true, body: sent.refusal } };
      return;
    }
    const call = open(address, body, options);
    if (typeof call === 'string') {
      sent?.end({ ok: false, error: call });
      yield { end: { ok: false, error: call } };
      return;
    }
    options.onOpen?.(call);
    const openedAt = world.now;
    const queue: { readonly piece: ReplyChunk; readonly dueUs: number }[] = [];
    const push = (piece: ReplyChunk) => queue.push({ piece, dueUs: sent?.dueUs(world.now) ?? 0 });
    let ended = false;
    const stop = world.onAnswer(call, (event) => {
      if (event.type === 'STREAM') push({ item: event.item });
      else {
        ended = true;
        sent?.end(resultOf(event));
        push({ end: resultOf(event) });
      }
    });
    try {
      for (;;) {
        const { piece, dueUs = 0 } = queue.shift() ?? {};
        if (dueUs > world.now && !(await drive(() => false, dueUs, options.signal))) {
          yield { end: ABORTED };
          return;
        }
        if (piece !== undefined) {
          report({ kind: 'answer', request: body, answer: piece });
          yield piece;
          if ('end' in piece) return;
        } else if (!(await drive(() => queue.length > 0, Number.MAX_SAFE_INTEGER, options.signal, openedAt))) {
          yield { end: ABORTED };
          return;
        } else if (queue.length === 0) {
          yield { end: { ok: false, error: 'nothing happens in this world any more' } };
          return;
        }
      }
    } finally {
      stop();
      sent?.end();
      if (!ended) world.inject({ type: 'cancel', call });
    }
  }

  const gateway: Gateway = {
    world,
    get pace() {
      return shared.pace;
    },
    set pace(pace) {
      shared.pace = pace;
    },
    inject,
    forCommand: (command, isForeground = origin.isForeground) =>
      gatewayOf(shared, mine, { ...origin, command, isForeground: origin.isForeground !== false && isForeground }),
    onActivity(listener) {
      shared.listeners.add(listener);
      return () => shared.listeners.delete(listener);
    },
    noteLogin: (host) => report({ kind: 'login', host }),
    inBackground: (owner) => gatewayOf(shared, undefined, { background: owner }),
    leadingWhile(given) {
      shared.hasFollowers = true;
      return gatewayOf(shared, mine, { ...origin, leads: given });
    },
    async settle() {
      while (tasks.isHeld(world.now)) await letOthersRun();
    },
    wakeBackground() {
      const isThere = !sleepers.isEmpty || (shared.hasFollowers && tasks.all.size > 0);
      sleepers.wake();
      return isThere;
    },
    takeTurn: shared.takeTurn,
    async call(address, body, options) {
      for await (const piece of stream(address, body, options)) if ('end' in piece) return piece.end;
      return ABORTED;
    },
    stream,
    async sleep(ms, signal) {
      await drive(() => false, world.now + Math.round(ms * 1_000), signal);
    },
    async skip(ms, signal) {
      await drive(() => false, world.now + Math.round(ms * 1_000), signal, world.now, true);
    },
    wait: (done, signal, from, untilUs = Number.MAX_SAFE_INTEGER) => drive(done, untilUs, signal, from),
    async runConcurrently(work, isJob) {
      if (!isJob && mine !== undefined) return work(gateway);
      return runTask({ waits: new Set(), takesTurns: false }, work);
    },
    runInTurn(work) {
      background?.spent('command');
      const ready: Wait = { until: world.now, done: () => true };
      const task: ShellTask = { waits: new Set([ready]), takesTurns: true };
      return runTask(task, async (own) => {
        // The caller goes on first.
        await Promise.resolve();
        while (!tasks.hasTurn(world.now, task, ready)) await letOthersRun();
        task.waits.delete(ready);
        return work(own);
      });
    },
    holdTime: () => void runTask({ waits: new Set(), takesTurns: false }, nextTurn),
    async waitForTasks(isOver, change) {
      const { turn, end } = begin({ until: Number.MAX_SAFE_INTEGER, done: isOver });
      try {
        await change;
        if (isOver()) await turn();
      } finally {
        end();
      }
    },
    waitOutside: (promise) => promise.finally(begin({ until: Number.MAX_SAFE_INTEGER, done: () => false }).end),
    alarm(atUs, ring) {
      const alarm = { atUs, ring };
      alarms.add(alarm);
      return () => alarms.delete(alarm);
    },
    countRound() {
      for (const alarm of [...roundAlarms]) if (--alarm.left === 0 && roundAlarms.delete(alarm)) alarm.ring();
    },
    alarmAfterRounds(left, ring) {
      const alarm = { left, ring };
      roundAlarms.add(alarm);
      return () => roundAlarms.delete(alarm);
    },
    now: (host) => wallMs(world.kernel.state, host),
  };
  return gateway;
}

export function resultOf(event: ReplyEvent): CallResult {
  return event.ok ? { ok: true, body: event.body } : { ok: false, error: event.error };
}

/** For a client that sends all its requests to an address over one connection, as those of HTTP/2 and gRPC do. */
export function keepConnections(): (address: Address) => ConnectionUse {
  const opened = new Set<Address>();
  return (address) => {
    if (opened.has(address)) return 'kept';
    opened.add(address);
    return 'new';
  };
}
