/** bash on the laptop or a node: the interpreter of the containers, with the machine as its host. It keeps its state between lines. */

import { limitIn } from '../../../sim/lib/limit.ts';
import { type Outlook, worstOf } from '../../../sim/lib/linux/outlook.ts';
import { withoutPaging } from '../../../sim/lib/linux/paged-output.ts';
import { reportEndedJobs } from '../../../sim/sh/builtins/jobs.ts';
import { setOption } from '../../../sim/sh/builtins/shell-options.ts';
import { runTrap } from '../../../sim/sh/builtins/traps.ts';
import { expandText } from '../../../sim/sh/expansion/expand.ts';
import { declaration } from '../../../sim/sh/expansion/variable-text.ts';
import { pushArgv } from '../../../sim/sh/interpreter/frames.ts';
import { functionText } from '../../../sim/sh/interpreter/function-text.ts';
import { deliver } from '../../../sim/sh/interpreter/handle-signals.ts';
import { forgetJob } from '../../../sim/sh/interpreter/job-table.ts';
import { outlookOf } from '../../../sim/sh/interpreter/outlook.ts';
import { exitShell, familyOf, fork } from '../../../sim/sh/interpreter/processes.ts';
import { runScript } from '../../../sim/sh/interpreter/statements.ts';
import { returnToPrompt } from '../../../sim/sh/session.ts';
import { newShellMemory, newTask, type ShellRun, type Stream, type Task } from '../../../sim/sh/task.ts';
import type { ShellCommand } from '../context/command.ts';
import type { MachineShell, RunResult, Screen } from '../context/machine-shell.ts';
import type { SessionMemory } from '../context/session-memory.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { INTERRUPTED } from '../terminals/ctrl-c.ts';
import { quote } from '../text/bash-text.ts';
import { writeClean } from '../text/clean-text.ts';
import { ALIASES, bashrcExports, hasUnreadLines, startEnvironment } from './bashrc.ts';
import { type Bridge, commandIo } from './bridge.ts';
import { commandsOf, programsOf } from './commands.ts';
import { createConsole } from './console.ts';
import { createDisk } from './disk.ts';
import { createDriver } from './driver.ts';
import { createHost } from './host.ts';
import { jobsOf, trackJobs } from './jobs.ts';
import { paceLoop } from './loop-pace.ts';
import { limitTraps } from './trap-limit.ts';

export interface MachineOptions {
  readonly gateway: Gateway;
  readonly host: string;
  readonly user: string;
  /** The pod in whose network the shell runs; undefined for the machine's own. */
  readonly podIp: string | undefined;
  readonly memory: SessionMemory;
  readonly commands: ReadonlyMap<string, ShellCommand>;
}

/** The line or script that runs. */
interface Line {
  readonly task: Task;
  readonly text: string;
  readonly screen: Screen;
  /** The files with which it has begun. */
  readonly files: Task['files'];
  readonly signal: AbortSignal;
  readonly firstPid: number;
  /** What Ctrl-C has left to do: end the tasks after their traps, or without them once those have taken too long. */
  interrupt: 'withTraps' | 'withoutTraps' | undefined;
  cancelLimit?: () => void;
  end(result: RunResult | Error): void;
}

/** `$$`. It lies below the pid of the first simulated process, so that `kill` cannot confuse the two. */
const SHELL_PID = 1_001;
const KILLED = 137;
/** Of one command. */
const MAX_LIMITS = 100;
const PROMPT = Object.freeze({ k: 'prompt' } as const);

export function createMachineShell(options: MachineOptions): MachineShell {
  const { gateway, host, user, podIp, memory, commands: own } = options;
  const terminal = createConsole(
    memory,
    () => driver.changed(),
    (said) => io.meetLimit(said),
  );
  const vars = startEnvironment(gateway, host, user);
  let task = newTask(SHELL_PID, 1_000, gateway.world.now, {
    files: [terminal.keyboard, { k: 'console', to: 'stdout' }, { k: 'console', to: 'stderr' }],
    cwd: '/root',
    vars,
    exported: new Set(vars.keys()),
    umask: 0o022,
  });
  Object.assign(task, { isBash: true, name: 'bash', title: 'bash' });
  const me = newShellMemory(undefined, task);
  let line: Line | undefined;
  /** The lines in the second terminal. Each has kept its task, and the prompt has got a copy. */
  const aside = new Set<Line>();
  /** Where the lines and the jobs in the second terminal print. */
  const screens = new WeakMap<Stream, Screen>();
  /** Each tells the second terminal when its job has ended, and then returns true. */
  const jobWatchers = new Set<() => boolean>();
  let hasPrompt = false;
  let exitStatus: number | undefined;
  let lastSignal: 'KILL' | 'STOP' | 'CONT' | undefined;

  const bridge: Bridge = { host, user, podIp, memory, driver: () => driver, isAside };
  const commands = commandsOf(own, bridge);
  const programs = programsOf(commands);
  const disk = createDisk(gateway, host, host === 'laptop' ? memory.home : undefined);
  const io = createHost({
    downloader: memory,
    gateway,
    host,
    user,
    podIp,
    disk,
    programs,
    print(_me, text, to, stream) {
      const screen = stream && screens.get(stream);
      if (screen) screen.out(withoutPaging(text));
      else terminal.print(text, to);
    },
    afterLoopStep: memory.second && paceLoop,
    meetLimit(said) {
      const text = limitIn(said);
      if (text !== undefined && memory.limits.length < MAX_LIMITS) memory.limits.push({ host, text });
    },
    betweenCommands(run) {
      if (run.task === task && task.files[1]?.k === 'console' && task.files[2]?.k === 'console')
        terminal.screen.afterCommand?.();
    },
    isOutputFull: () => terminal.screen.isFull?.() === true,
    hasTerminal: () => hasPrompt,
    exitShell(_me, status) {
      exitStatus = status;
    },
    driver: () => driver,
  });
  const jobs = () => jobsOf(me, host, line?.firstPid);
  const runOf = (each: Task): ShellRun => ({ me, io, task: each, commands, expandText });
  const driver = createDriver({
    gateway,
    me,
    io,
    commands,
    flush: disk.flush,
    mayRun,
    isStopped: () => lastSignal === 'STOP',
    settled,
    isForeground: (each) => foreground().includes(each),
    hasRoom: () => terminal.screen.isFull?.() !== true,
    follow: () => terminal.screen.follow?.(),
    failed(error) {
      hangUp();
      line?.end(error instanceof Error ? error : new Error(String(error)));
    },
  });

  /** The tasks that Ctrl-C reaches: all of a script, and at a prompt those that are not part of a job. */
  function foreground(): Task[] {
    if (!hasPrompt) return [...me.tasks.values()];
    const inJobs = new Set(task.jobs.flatMap((pid) => familyOf(me, pid)));
    const isOfLine = ({ pid }: Task) => pid === task.pid || pid >= (line?.firstPid ?? me.nextPid);
    return familyOf(me, task.pid).filter((each) => !inJobs.has(each) && isOfLine(each));
  }

  function tasksOf(each: Line): Task[] {
    return aside.has(each) ? familyOf(me, each.task.pid) : foreground();
  }

  function isAside(each: Task): boolean {
    return [...aside].some((one) => tasksOf(one).includes(each));
  }

  function outlookOfTask(each: Task): Outlook {
    return outlookOf(me, each, gateway.world.now, (one) => driver.outlookOfCall(one) ?? 'ends');
  }

  /** After Ctrl-C, the asynchronous commands end first. Then the scripts run their traps and end. */
  function mayRun(): boolean {
    me.nextPid = Math.max(me.nextPid, memory.nextPid);
    if (lastSignal === 'KILL') {
      me.tasks.clear();
      exitStatus ??= KILLED;
    }
    if (lastSignal === 'KILL' || lastSignal === 'STOP') return false;
    return [...(line ? [line] : []), ...aside].every(interruptIfAsked);
  }

  /** @returns false while its asynchronous commands are ending */
  function interruptIfAsked(stopping: Line): boolean {
    if (!stopping.signal.aborted || stopping.interrupt === undefined) return true;
    const tasks = tasksOf(stopping);
    if (!driver.abortCalls(tasks)) return false;
    for (const each of tasks) interrupt(runOf(each), tasks, stopping.interrupt === 'withTraps');
    stopping.interrupt = undefined;
    stopping.cancelLimit?.();
    stopping.cancelLimit = limitTraps(gateway, () => {
      stopping.interrupt = 'withoutTraps';
      driver.changed();
    });
    return true;
  }

  function settled(): void {
    trackJobs(gateway.world, me, jobs);
    memory.nextPid = Math.max(me.nextPid, memory.nextPid);
    for (const isOver of jobWatchers) if (isOver()) jobWatchers.delete(isOver);
    for (const each of aside) {
      if (me.tasks.has(each.task.pid) && !waitsAtPrompt(each.task)) continue;
      me.tasks.delete(each.task.pid);
      each.end({ exitCode: each.task.status, exited: false });
    }
    const isAtPrompt = waitsAtPrompt(task);
    if (line !== undefined && isAtPrompt) {
      reportEndedJobs(runOf(task));
      handOverJobs(line);
    }
    terminal.settle([...me.tasks.values()].filter((each) => !isAside(each)));
    if (exitStatus !== undefined) line?.end({ exitCode: exitStatus, exited: !line.signal.aborted });
    else if (isAtPrompt) line?.end({ exitCode: task.status, exited: false });
  }

  /** Tells the second terminal of the jobs that a line leaves behind, also of those that it has disowned. */
  function handOverJobs(left: Line): void {
    if (!memory.second) return;
    const own = tasksOf(left);
    const others = [...me.tasks.values()].filter((each) => !own.includes(each) && !isAside(each));
    const groups = others.flatMap(({ group = 0 }) => (group >= left.firstPid ? group : []));
    if (groups.length === 0) return;
    const tasks = () => [...me.tasks.values()].filter(({ group = 0 }) => groups.includes(group));
    const statusOf = (pid: number) => me.ended.get(pid) ?? task.jobStatuses?.get(pid) ?? 0;
    const ended = new Promise<number>((resolve) =>
      jobWatchers.add(() => {
        if (tasks().length === 0) resolve(Math.max(...groups.map(statusOf)));
        return tasks().length === 0;
      }),
    );
    const write = memory.second.add({
      command: left.text,
      kind: 'job',
      ended,
      outlook: () => worstOf(tasks().map(outlookOfTask)),
      interrupt() {
        for (const each of tasks()) deliver(each, 'KILL');
        for (const pid of groups) forgetJob(runOf(task), pid);
        driver.changed();
      },
    });
    const out = (text: string) => writeClean(text, write);
    printTo(left, { out, err: out });
  }

  function printTo({ files }: Line, screen: Screen): void {
    for (const file of files) if (file?.k === 'console') screens.set(file, screen);
  }

  function setAside(): boolean {
    const [moved, old] = [line, task];
    const own = foreground();
    const copy = moved && hasPrompt ? fork(runOf(old), undefined) : undefined;
    if (!moved || !copy) return false;
    const { parent, traps, jobStatuses } = old;
    const atPrompt = { frames: [PROMPT], wait: { k: 'host' }, isInteractive: true, args: [], status: 0 };
    const outsideCalls = { isTested: false, isFromFunction: false, outerCalls: undefined, files: moved.files };
    const asShell = { parent, group: undefined, shellPid: copy.pid, traps, jobStatuses, jobs: old.jobs.splice(0) };
    task = Object.assign(copy, atPrompt, outsideCalls, asShell);
    me.first = task.pid;
    for (const each of me.tasks.values())
      if (each.parent === old.pid && !own.includes(each)) Object.assign(each, { parent: task.pid });
    // What it starts from now on must not count as a job of a later line.
    Object.assign(old, { group: old.pid });
    aside.add(moved);
    line = undefined;
    terminal.screen = { out: memory.show, err: memory.show };
    handOverJobs(moved);
    printTo(moved, moved.screen);
    return true;
  }

  function hangUp(): void {
    for (const each of me.tasks.values()) if (each !== task || !hasPrompt) me.tasks.delete(each.pid);
    task.jobs.length = 0;
    returnToPrompt(runOf(task), task.status);
    driver.changed();
  }

  async function run(text: string, given: Screen, signal: AbortSignal, firstPid = me.nextPid): Promise<RunResult> {
    terminal.screen = given;
    exitStatus = undefined;
    let outcome: RunResult | Error | undefined;
    let resolve = () => {};
    const ended = new Promise<void>((given) => {
      resolve = given;
    });
    const own: Line = {
      task,
      text,
      screen: given,
      files: task.files,
      signal,
      firstPid,
      interrupt: 'withTraps',
      end(result) {
        own.cancelLimit?.();
        if (!aside.delete(own)) {
          line = undefined;
          if (hasPrompt) terminal.screen = { out: memory.show, err: memory.show };
        }
        outcome = result;
        resolve();
      },
    };
    line = own;
    // A command that computes without waiting gives the driver no turn, so it is told at once.
    const onAbort = () => {
      driver.abortCalls(tasksOf(own));
      driver.changed();
    };
    signal.addEventListener('abort', onAbort);
    driver.changed();
    await gateway.runConcurrently((waiting) => waiting.waitForTasks(() => outcome !== undefined, ended), false);
    signal.removeEventListener('abort', onAbort);
    if (outcome === undefined || outcome instanceof Error) throw outcome;
    if (me.tasks.size > 0 && !hasPrompt) memory.unattended.push(machine);
    return outcome;
  }

  function becomeInteractive(): void {
    if (!hasPrompt) Object.assign(task, { aliases: ALIASES, origin: { name: '', linesBefore: 0 } });
    hasPrompt = true;
  }

  const machine: MachineShell = {
    host,
    user,
    get task() {
      return task;
    },
    jobs,
    hangUp,
    setAside,
    outlook: () => outlookOfTask(task),
    signal(name) {
      if (lastSignal === 'KILL' || lastSignal === name) return;
      lastSignal = name;
      if (name === 'KILL') driver.abortCalls([...me.tasks.values()]);
      driver.changed();
    },
    commandNames: () => [...new Set([...programs, ...commands.builtins.keys(), ...commands.bashBuiltins.keys()])],
    io: (signal) => ({
      ...commandIo(runOf(task), bridge, gateway, signal),
      stdout() {},
      stderr() {},
    }),
    inherit(cwd, env, functions = new Map()) {
      if (hasUnreadLines(gateway, host))
        io.meetLimit('not simulated: reading more than plain export lines of ~/.bashrc; run source ~/.bashrc');
      const level = env === undefined ? 1 : (Number(env.get('SHLVL')) || 1) + 1;
      const own = { USER: user, LOGNAME: user, PWD: cwd, SHLVL: String(level) };
      for (const [name, value] of [...(env ?? []), ...bashrcExports(gateway, host), ...Object.entries(own)])
        task.vars.set(name, value);
      const exported = new Set([...task.vars.keys(), ...[...functions.keys()].map((name) => `${name}()`)]);
      Object.assign(task, { cwd, exported, functions: new Map([...task.functions, ...functions]) });
    },
    actAsScript(path) {
      Object.assign(task, { name: path, outerCalls: [{ name: 'main', file: path, line: 0 }] });
      setOption(task, 'histexpand', false);
    },
    adopt({ aliases, arrays, exported, functions, kinds, readonlys, vars: theirs }) {
      becomeInteractive();
      const merged = new Map([...[...theirs].filter((each) => !isPlace(each)), ...[...task.vars].filter(isPlace)]);
      Object.assign(task, { aliases, arrays, exported, functions, kinds, readonlys, vars: merged });
    },
    definitions: () => [
      ...[...task.vars, ...task.arrays]
        .filter((each) => !isPlace(each))
        .map(([name]) => declaration(runOf(task), name)),
      ...[...task.functions.values()].map(functionText),
      ...[...task.aliases].map(([name, text]) => `alias ${quote(`${name}=${text}`)}`),
    ],
    runLine(text, given, signal) {
      becomeInteractive();
      // After `exit` in the first shell of a session, it goes on with the same state.
      me.tasks.set(task.pid, task);
      task.frames.splice(0, task.frames.length, PROMPT);
      task.isInteractive = true;
      task.wait = undefined;
      // With streams of its own, a line can be sent to another screen.
      if (memory.second) task.files = task.files.map((file) => (file?.k === 'console' ? { ...file } : file));
      // `runScript` may start a job at once.
      const firstPid = me.nextPid;
      // A syntax error is printed at once.
      terminal.screen = given;
      runScript(runOf(task), text);
      return run(text, given, signal, firstPid);
    },
    runScript(text, given, signal, stdin) {
      const input: Stream = stdin === undefined ? { k: 'device', name: 'null' } : { k: 'text', text: stdin, at: 0 };
      task.files = [input, ...task.files.slice(1)];
      pushArgv(task, ['sh-inside', '-c', text]);
      return run(text, given, signal);
    },
  };
  return machine;
}

/** Drops what a task was doing. Its traps run once its children among `tasks` have ended. */
function interrupt(run: ShellRun, tasks: readonly Task[], runsTraps: boolean): void {
  const { task } = run;
  const trap = runsTraps ? task.traps.get('INT') : undefined;
  if (!runsTraps && !task.isInteractive) task.traps = new Map();
  if (task.isInteractive) returnToPrompt(run, INTERRUPTED);
  else exitShell(run, INTERRUPTED);
  if (trap !== undefined && !task.isInteractive && !/\bexit\b/.test(trap))
    run.io.meetLimit('not simulated: a script that goes on after its trap for Ctrl-C; it has ended');
  if (trap) runTrap(run, trap);
  task.wait = { k: 'children', pids: tasks.filter(({ parent }) => parent === task.pid).map(({ pid }) => pid) };
}

function waitsAtPrompt({ frames, wait }: Task): boolean {
  return frames.at(-1) === PROMPT && wait?.k === 'host';
}

function isPlace([variable]: readonly [string, unknown]): boolean {
  return variable === 'PWD' || variable === 'OLDPWD';
}
