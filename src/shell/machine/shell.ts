/** bash on the laptop or a node: the interpreter of the containers, with the machine as its host. It keeps its state between lines. */

import { help as builtinHelp } from '../../sim/runtime/shell/builtin-usage.ts';
import { expandText } from '../../sim/runtime/shell/expand.ts';
import { pushArgv } from '../../sim/runtime/shell/frames.ts';
import { reportEndedJobs } from '../../sim/runtime/shell/jobs.ts';
import { exitShell, familyOf } from '../../sim/runtime/shell/processes.ts';
import { returnToPrompt } from '../../sim/runtime/shell/session.ts';
import { runScript } from '../../sim/runtime/shell/statements.ts';
import { END } from '../../sim/runtime/shell/streams.ts';
import { newShellMemory, newTask, type Run, type Stream, type Task } from '../../sim/runtime/shell/task.ts';
import type { Commands, Tool } from '../../sim/runtime/shell/tool.ts';
import { runTrap } from '../../sim/runtime/shell/traps.ts';
import { environmentOf } from '../../sim/runtime/shell/variables.ts';
import { SHARED_COMMANDS } from '../../sim/runtime/tools/tools.ts';
import { ALIASES, startEnvironment } from '../bashrc.ts';
import { type CommandIo, INTERRUPTED, type ShellCommand } from '../command.ts';
import type { Gateway } from '../gateway.ts';
import type { SessionMemory } from '../session-memory.ts';
import { type Bridge, bridged, commandIo } from './bridge.ts';
import { createDisk } from './disk.ts';
import { createDriver } from './driver.ts';
import { createHost } from './host.ts';

export interface Screen {
  out(text: string): void;
  err(text: string): void;
  /** Whether its reader is behind. */
  isFull?(): boolean;
  /** Told that the output has no end. */
  follow?(): void;
}

export interface RunResult {
  readonly exitCode: number;
  /** The shell has ended, as after `exit`. */
  readonly exited: boolean;
}

export interface MachineShell {
  readonly host: string;
  readonly user: string;
  /** Its variables, aliases, directory and exit status. */
  readonly task: Readonly<Task>;
  /** Runs a line that was typed at its prompt. */
  runLine(text: string, screen: Screen, signal: AbortSignal): Promise<RunResult>;
  /** Runs a script as `bash -c` does; the shell ends with it. */
  runScript(text: string, screen: Screen, signal: AbortSignal, stdin?: string): Promise<RunResult>;
  /** Ends its background jobs. */
  hangUp(): void;
  /** Context of a command, for completion and for access to its files. */
  io(signal: AbortSignal): CommandIo;
  commandNames(): string[];
}

export interface MachineOptions {
  readonly gateway: Gateway;
  readonly host: string;
  readonly user: string;
  readonly memory: SessionMemory;
  readonly commands: ReadonlyMap<string, ShellCommand>;
}

/** The line or script that runs. */
interface Line {
  readonly signal: AbortSignal;
  /** Real time at which Ctrl-C has begun to end it. */
  interruptedAt?: number;
  isAsking?: boolean;
  end(result: RunResult | Error): void;
}

/** `$$` */
export const SHELL_PID = 1_042;
/** Real time that the traps of a script have after Ctrl-C. */
const STOP_MS = 2_000;
const PROMPT = Object.freeze({ k: 'prompt' } as const);

export function createMachineShell({ gateway, host, user, memory, commands: own }: MachineOptions): MachineShell {
  const keyboard = { k: 'terminal', text: '', hasEnded: false } satisfies Stream;
  const vars = startEnvironment(gateway, host, user);
  const task = newTask(SHELL_PID, 1_000, gateway.world.now, {
    files: [keyboard, { k: 'console', to: 'stdout' }, { k: 'console', to: 'stderr' }],
    cwd: '/root',
    vars,
    exported: new Set(vars.keys()),
    umask: 0o022,
  });
  Object.assign(task, { isBash: true, name: 'bash', title: 'bash' });
  const me = newShellMemory(undefined, task);
  let screen: Screen = { out: () => {}, err: () => {} };
  let line: Line | undefined;
  let hasPrompt = false;
  let exitStatus: number | undefined;

  const bridge: Bridge = { host, user, memory, driver: () => driver };
  const commands = commandsOf(own, bridge);
  const programs = new Set([...commands.tools.keys()].filter((name) => /^[\w[]/.test(name) && name !== 'sh-inside'));
  const disk = createDisk(gateway, host);
  const io = createHost({
    gateway,
    host,
    user,
    disk,
    programs,
    print,
    isOutputFull: () => screen.isFull?.() === true,
    hasTerminal: () => hasPrompt,
    exitShell(_me, status) {
      exitStatus = status;
    },
    driver: () => driver,
  });
  const runOf = (each: Task): Run => ({ me, io, task: each, commands, expandText });
  const driver = createDriver({
    gateway,
    me,
    io,
    commands,
    flush: disk.flush,
    mayRun,
    settled,
    isForeground: (each) => foreground().includes(each),
    hasRoom: () => screen.isFull?.() !== true,
    follow: () => screen.follow?.(),
    failed(error) {
      hangUp();
      line?.end(error instanceof Error ? error : new Error(String(error)));
    },
  });

  /** An unfinished line of errors is kept back, because it may be the question of `read`. */
  function print(_me: unknown, text: string, to: 'stdout' | 'stderr'): void {
    const asked = takeQuestion();
    if (asked !== '') screen.err(asked);
    const end = to === 'stderr' && hasPrompt ? text.lastIndexOf('\n') + 1 : text.length;
    me.partial.stderr = text.slice(end);
    if (end === 0) return;
    if (line === undefined && hasPrompt) memory.show(text.slice(0, end));
    else if (to === 'stdout') screen.out(text);
    else screen.err(text.slice(0, end));
  }

  function takeQuestion(): string {
    const { stderr } = me.partial;
    me.partial.stderr = '';
    return stderr;
  }

  /** The tasks that Ctrl-C reaches: all of a script, and at a prompt those that are not part of a job. */
  function foreground(): Task[] {
    if (!hasPrompt) return [...me.tasks.values()];
    const jobs = new Set(task.jobs.flatMap((pid) => familyOf(me, pid)));
    return familyOf(me, task.pid).filter((each) => !jobs.has(each) && (each === task || each.pid >= firstPidOfLine));
  }
  let firstPidOfLine = 0;

  /** After Ctrl-C, the asynchronous commands end first. Then the scripts run their traps and end. */
  function mayRun(): boolean {
    me.nextPid = Math.max(me.nextPid, memory.nextPid);
    if (line?.signal.aborted !== true) return true;
    const isLate = line.interruptedAt !== undefined && performance.now() > line.interruptedAt + STOP_MS;
    if (line.interruptedAt !== undefined && !isLate) return true;
    const tasks = foreground();
    if (!driver.abortCalls(tasks)) return false;
    line.interruptedAt = performance.now();
    for (const each of tasks) {
      const trap = isLate ? undefined : each.traps.get('INT');
      if (isLate && !each.isInteractive) each.traps = new Map();
      if (each.isInteractive) returnToPrompt(runOf(each), INTERRUPTED);
      else exitShell(runOf(each), INTERRUPTED);
      if (trap) runTrap(runOf(each), trap);
      each.wait = { k: 'children', pids: tasks.filter(({ parent }) => parent === each.pid).map(({ pid }) => pid) };
    }
    return true;
  }

  function settled(): void {
    memory.nextPid = Math.max(me.nextPid, memory.nextPid);
    const reader = [...me.tasks.values()].find(({ wait, files }) => wait?.k === 'input' && files[wait.fd] === keyboard);
    if (reader !== undefined && line !== undefined) ask(reader, line);
    print(me, '', 'stdout');
    if (line === undefined) return;
    if (exitStatus !== undefined) line.end({ exitCode: exitStatus, exited: !line.signal.aborted });
    else if (task.frames.at(-1) === PROMPT && task.wait?.k === 'host') {
      reportEndedJobs(runOf(task));
      line.end({ exitCode: task.status, exited: false });
    }
  }

  /** `read` and tools that have printed a question get the next typed line. For other commands, the input is empty. */
  function ask(reader: Task, asking: Line): void {
    if (asking.isAsking === true) return;
    const answer = (text: string) => {
      asking.isAsking = false;
      keyboard.text = text;
      driver.changed();
    };
    const frame = reader.frames.at(-1);
    const state = frame?.k === 'command' && frame.tool === 'read' ? frame.state : undefined;
    if ((state === undefined && me.partial.stderr === '') || memory.enter === undefined) {
      answer(END);
      return;
    }
    // `read -n 1` would leave the rest of the line to the next question.
    const count = (state !== undefined && 'count' in state && Number(state.count)) || undefined;
    asking.isAsking = true;
    void memory.enter({
      kind: 'question',
      question: takeQuestion(),
      answered: (text) => answer(text === undefined ? END : `${text}\n`.slice(0, count)),
    });
  }

  function hangUp(): void {
    for (const each of me.tasks.values()) if (each !== task || !hasPrompt) me.tasks.delete(each.pid);
    task.jobs.length = 0;
    returnToPrompt(runOf(task), task.status);
    driver.changed();
  }

  async function run(given: Screen, signal: AbortSignal): Promise<RunResult> {
    screen = given;
    exitStatus = undefined;
    firstPidOfLine = me.nextPid;
    let outcome: RunResult | Error | undefined;
    const ended = new Promise<void>((resolve) => {
      line = {
        signal,
        end(result) {
          line = undefined;
          outcome = result;
          resolve();
        },
      };
    });
    signal.addEventListener('abort', driver.changed);
    driver.changed();
    await gateway.runConcurrently((waiting) => waiting.waitForTasks(() => outcome !== undefined, ended), false);
    signal.removeEventListener('abort', driver.changed);
    if (outcome === undefined || outcome instanceof Error) throw outcome;
    if (me.tasks.size > 0 && !hasPrompt) memory.unattended.push(machine);
    return outcome;
  }

  const machine: MachineShell = {
    host,
    user,
    task,
    hangUp,
    commandNames: () => [...new Set([...programs, ...commands.builtins.keys(), ...commands.bashBuiltins.keys()])],
    io: (signal) => ({
      ...commandIo(runOf(task), bridge, gateway, signal),
      env: environmentOf(task),
      stdout() {},
      stderr() {},
    }),
    runLine(text, given, signal) {
      if (!hasPrompt) Object.assign(task, { aliases: ALIASES, origin: { name: '', linesBefore: 0 } });
      hasPrompt = true;
      keyboard.text = '';
      // After `exit` in the first shell of a session, it goes on with the same state.
      me.tasks.set(task.pid, task);
      task.frames.splice(0, task.frames.length, PROMPT);
      task.isInteractive = true;
      task.wait = undefined;
      runScript(runOf(task), text);
      return run(given, signal);
    },
    runScript(text, given, signal, stdin) {
      const input: Stream = stdin === undefined ? { k: 'device', name: 'null' } : { k: 'text', text: stdin, at: 0 };
      task.files = [input, ...task.files.slice(1)];
      pushArgv(task, ['sh-inside', '-c', text]);
      return run(given, signal);
    },
  };
  return machine;
}

/** Builtins that Debian has in /usr/bin too. */
const ALSO_PROGRAMS = ['[', 'test', 'kill', 'pwd'];

/** The machine's own commands take the place of tools of the same name. `help` is the machine's own, and `help NAME` is bash's. */
function commandsOf(own: ReadonlyMap<string, ShellCommand>, bridge: Bridge): Commands {
  const { builtins, bashBuiltins, tools } = SHARED_COMMANDS;
  const added = [...own].map(([name, command]) => [name, bridged(command, bridge)] as const);
  const all = new Map([...tools, ...added]);
  for (const name of builtins.keys()) if (!ALSO_PROGRAMS.includes(name)) all.delete(name);
  const overview = all.get('help')!;
  const help: Tool = {
    ...overview,
    start: (run, args, name) => (args.length > 0 ? builtinHelp : overview.start)(run, args, name),
  };
  return { builtins, bashBuiltins: new Map([...bashBuiltins, ['help', help]]), tools: all };
}
