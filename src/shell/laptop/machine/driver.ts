/**
 * Runs the tasks of a machine's shell. While they sleep it lets virtual time pass; while they wait for an asynchronous command it lets that command run.
 * It works as long as a line or a background job does.
 */

import type { AnswerEvent, TypedCommand } from '../../../sim/cluster/world.ts';
import type { Outlook } from '../../../sim/lib/linux/outlook.ts';
import type { Host } from '../../../sim/sh/host.ts';
import { hasFatalSignal } from '../../../sim/sh/interpreter/handle-signals.ts';
import { isThrottled, runTasks } from '../../../sim/sh/interpreter/scheduler.ts';
import type { Frame, ShellMemory, Task, Wait } from '../../../sim/sh/task.ts';
import type { Commands } from '../../../sim/sh/tool.ts';
import { continueFetch, type FetchEvent } from '../../../sim/sh/tools/network/http-client.ts';
import { KILLED } from '../context/command.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { createTurns } from '../gateway/turns.ts';

export interface Driver {
  /** Says that tasks may be able to continue, and starts the driver if it is idle. */
  changed(): void;
  /** Logs collected writes to files. @param command  that has written them */
  flush(command?: TypedCommand): void;
  /** Runs an asynchronous command for a task, which is woken at its end. `signal` is aborted when a signal is about to end the task. */
  call(task: Task, work: (gateway: Gateway, signal: AbortSignal) => Promise<void>): void;
  /** Lets a command wait for the tasks. @returns false if it was interrupted */
  until(gateway: Gateway, signal: AbortSignal, isOver: () => boolean): Promise<boolean>;
  /** Passes the answer to a request to the `fetch` of a task. */
  expectAnswer(pid: number, call: number, convert?: (event: AnswerEvent) => FetchEvent): void;
  /** The same for an answer that is known already. */
  answer(pid: number, event: FetchEvent): void;
  /** Aborts the asynchronous commands of these tasks. @returns whether all of them have ended */
  abortCalls(tasks: readonly Task[]): boolean;
  isForeground(task: Task): boolean;
  /** Sets how to find the outlook of the task's asynchronous command. */
  expect(task: Task, outlook: () => Outlook): void;
  /** @returns undefined if the task has no asynchronous command that has declared one */
  outlookOfCall(task: Task): Outlook | undefined;
  /** Says that the output to the screen has no end. */
  follow(): void;
}

export interface DriverOptions extends Pick<Driver, 'flush' | 'isForeground' | 'follow'> {
  readonly gateway: Gateway;
  readonly me: ShellMemory;
  readonly io: Host;
  readonly commands: Commands;
  /** Called before the tasks run. @returns false if they must not */
  mayRun(): boolean;
  /** No task continues before the next change, whatever it waits for. */
  isStopped(): boolean;
  /** Called when all tasks wait. */
  settled(): void;
  /** Whether tasks that wait for room on the screen can continue. */
  hasRoom(): boolean;
  /** A mistake in our code. */
  failed(error: unknown): void;
}

/** Longest time that tasks may run before yielding to the event loop. */
const MAX_TURN_MS = 10;
/** With this many rests, `isThrottled` pauses the tasks every 2,000 steps. */
const RESTS = 49;
/** Computing takes a little virtual time, so that a busy loop can wait for the clock, and does not stop the cluster. */
const BUSY_STEPS = 100_000;
const BUSY_MS = 100;
/** How often followed files are read. */
const FOLLOW_US = 200_000;
const NEVER = Number.MAX_SAFE_INTEGER;

export function createDriver(options: DriverOptions): Driver {
  const { me, io, commands, flush } = options;
  const { world } = options.gateway;
  const takeTurn = createTurns(MAX_TURN_MS);
  const calls = new Map<Task, AbortController>();
  const outlooks = new WeakMap<Task, () => Outlook>();
  /** Open requests by call. */
  const requests = new Map<number, { readonly pid: number; readonly stop: () => void }>();
  const answers = new Set<{ readonly pid: number; readonly event: FetchEvent }>();
  /** Commands that wait in `until`; each returns whether it has been woken. */
  const waiters = new Set<() => boolean>();
  let isRunning = false;
  let isChanged = false;
  let wake = () => {};
  /** When each command first waited for time to pass. The pace treats all pauses of `watch` or `tail -f` as one wait. */
  const waitsSince = new WeakMap<Frame, number>();
  let followedAt = 0;

  function changed(): void {
    isChanged = true;
    wake();
    if (isRunning) return;
    isRunning = true;
    void options.gateway.runInTurn(drive);
  }

  async function drive(gateway: Gateway): Promise<void> {
    try {
      for (let steps = 0; ; ) {
        gateway.countRound();
        isChanged = false;
        const isIdle = runOnce();
        steps = isIdle ? 0 : steps + me.burst;
        if (!isIdle && steps < BUSY_STEPS) {
          await takeTurn();
          continue;
        }
        flush();
        endSurplus();
        for (const waiter of waiters) if (waiter()) waiters.delete(waiter);
        if (!isIdle) {
          steps = 0;
          await gateway.skip(BUSY_MS);
          continue;
        }
        options.settled();
        if (!isChanged && !(await rest(gateway))) return;
        await takeTurn();
      }
    } catch (error) {
      options.failed(error);
    } finally {
      isRunning = false;
    }
  }

  /** @returns whether all tasks wait */
  function runOnce(): boolean {
    me.burst = 0;
    me.rests = RESTS;
    if (!options.mayRun()) return true;
    for (const answer of answers) {
      answers.delete(answer);
      const wait = me.tasks.get(answer.pid)?.wait;
      if (wait?.k === 'fetch') continueFetch(wait.fetch, io, answer.event);
    }
    if (Math.abs(world.now - followedAt) >= FOLLOW_US) {
      followedAt = world.now;
      for (const task of me.tasks.values()) if (task.wait?.k === 'file') task.wait = undefined;
    }
    return runTasks(me, io, commands, () => isThrottled(me));
  }

  /** Ends the commands and requests that no task waits for any more. */
  function endSurplus(): void {
    for (const [task, call] of calls)
      if (task.signals.includes('KILL') || !me.tasks.has(task.pid)) call.abort(KILLED);
      else if (hasFatalSignal(task)) call.abort();
    for (const answer of answers) if (me.tasks.get(answer.pid)?.wait?.k !== 'fetch') answers.delete(answer);
    for (const [call, { pid, stop }] of requests) {
      if (me.tasks.get(pid)?.wait?.k === 'fetch') continue;
      stop();
      requests.delete(call);
      options.gateway.inject({ type: 'cancel', call });
    }
  }

  /** Waits until a task can continue. @returns false if none ever will without a new line */
  async function rest(gateway: Gateway): Promise<boolean> {
    if (options.isStopped()) return false;
    const { untilUs: sleepUs, alarmUs, isTimed, isBlocked, isEndless } = waitsOf(me, followedAt + FOLLOW_US);
    if (isEndless) options.follow();
    const untilUs = answers.size > 0 ? world.now : sleepUs;
    const isOver = () => isChanged || (isBlocked && options.hasRoom());
    if (!isTimed && !isBlocked && alarmUs === NEVER && calls.size === 0) return false;
    const disarm = gateway.alarm(alarmUs, changed);
    // A command that waits for the user, such as an editor, must not have time run away meanwhile.
    if (isTimed || calls.size === 0) await gateway.wait(isOver, undefined, startOfWait(), untilUs);
    else await gateway.waitForTasks(isOver, new Promise((resolve) => (wake = resolve)));
    disarm();
    return true;
  }

  /** The latest command decides, so that a job which follows something does not slow down the next line. */
  function startOfWait(): number {
    const frames = [...me.tasks.values()].flatMap(({ wait, frames }) => (needsTime(wait) ? frames.slice(-1) : []));
    for (const frame of frames) if (!waitsSince.has(frame)) waitsSince.set(frame, world.now);
    return frames.length === 0 ? world.now : Math.max(...frames.map((frame) => waitsSince.get(frame) ?? 0));
  }

  return {
    changed,
    flush,
    isForeground: options.isForeground,
    follow: options.follow,
    expect: (task, outlook) => void outlooks.set(task, outlook),
    outlookOfCall: (task) => outlooks.get(task)?.(),
    call(task, work) {
      const controller = new AbortController();
      calls.set(task, controller);
      void options.gateway.runInTurn(async (gateway) => {
        await work(gateway, controller.signal).catch(options.failed);
        calls.delete(task);
        outlooks.delete(task);
        task.wait = undefined;
        changed();
      });
    },
    async until(gateway, signal, isOver) {
      const isDue = () => signal.aborted || isOver();
      const change = new Promise<void>((resolve) =>
        waiters.add(() => {
          if (isDue()) resolve();
          return isDue();
        }),
      );
      changed();
      await gateway.waitForTasks(isDue, change);
      return !signal.aborted;
    },
    answer(pid, event) {
      answers.add({ pid, event });
      changed();
    },
    expectAnswer(pid, call, convert = (event) => event) {
      const stop = world.onAnswer(call, (event) => {
        if (event.type !== 'STREAM') requests.delete(call);
        answers.add({ pid, event: convert(event) });
        changed();
      });
      requests.set(call, { pid, stop });
    },
    abortCalls(tasks) {
      for (const task of tasks) calls.get(task)?.abort(task.signals.includes('KILL') ? KILLED : undefined);
      return !tasks.some((task) => calls.has(task));
    },
  };
}

/**
 * What the tasks wait for. `untilUs` is the end of the first sleep; the pace lets such a wait pass at once. `alarmUs` is the first timeout or
 * repetition of something endless, which passes at the speed of the clock.
 */
function waitsOf({ tasks }: ShellMemory, nextFollowUs: number) {
  let [untilUs, alarmUs, isTimed, isBlocked, isEndless] = [NEVER, NEVER, false, false, false];
  for (const { wait, files } of tasks.values()) {
    if (wait?.k === 'sleep' && wait.isEndless !== true) untilUs = Math.min(untilUs, wait.until);
    else if (wait?.k === 'file') alarmUs = Math.min(alarmUs, nextFollowUs);
    else if (wait !== undefined && 'until' in wait) alarmUs = Math.min(alarmUs, wait.until ?? NEVER);
    isTimed ||= needsTime(wait);
    isBlocked ||= wait?.k === 'turn' && files[1]?.k === 'console';
    isEndless ||= files[1]?.k === 'console' && (wait?.k === 'file' || (wait?.k === 'sleep' && wait.isEndless === true));
  }
  return { untilUs, alarmUs, isTimed, isBlocked, isEndless };
}

function needsTime(wait: Wait | undefined): boolean {
  return wait?.k === 'sleep' || wait?.k === 'forever' || wait?.k === 'file' || wait?.k === 'fetch';
}
