/**
 * The simulated bash without a machine and a cluster. It runs the parts of a script whose result is the same in every talk: assignments,
 * conditions and printed words. Whatever reaches for anything else is taken back, and is left to the talk.
 */
import { BASH_BUILTINS, BUILTINS } from '../../../sim/sh/builtins/builtins.ts';
import { expandText } from '../../../sim/sh/expansion/expand.ts';
import type { Host } from '../../../sim/sh/host.ts';
import { runTasks } from '../../../sim/sh/interpreter/scheduler.ts';
import { runScript } from '../../../sim/sh/interpreter/statements.ts';
import { write } from '../../../sim/sh/streams.ts';
import { NO_NAMES, newShellMemory, newTask, type ShellRun, type Stream, type Task } from '../../../sim/sh/task.ts';
import type { Commands, SimpleTool, Tool } from '../../../sim/sh/tool.ts';
import { tput } from '../../../sim/sh/tools/system/tput.ts';
import { unescaped } from '../../../sim/sh/tools/text/escapes.ts';
import { SHARED_COMMANDS } from '../../../sim/sh/tools/tools.ts';
import { withoutEscapes } from '../text/clean-text.ts';

export interface DryResult {
  /** The shell afterwards. */
  readonly task: Task;
  /** It has a `PAUSE` wherever the script waits for a key or clears the screen. */
  readonly output: string;
  readonly sleptSeconds: number;
  readonly hasExited: boolean;
  /** The arguments of `COLLECT`. */
  readonly words: readonly string[];
}

export const PAUSE = '\f';
/** A command that only keeps its arguments. */
export const COLLECT = '__collect';
/** The demo's folder on the laptop. */
export const FOLDER = '/root';

const MAX_STEPS = 20_000;
const MAX_STEPS_OF_SCRIPT = 500_000;
const MAX_OUTPUT_LENGTH = 10_000;
const KEYBOARD: Stream = { k: 'terminal', text: '', hasEnded: true };
const SAFE_BUILTINS =
  ': [ [[ test break continue cd exit export readonly getopts let local pwd read return shift unset declare typeset';
const PRINTING = 'echo printf true false cat'.split(' ');
/** They run only inside `$(…)`. Elsewhere, as in `echo -n admin | base64`, the command is what the author wants to show. */
const COMPUTING = 'basename dirname realpath readlink seq tr cut sed awk grep head tail wc expr base64'.split(' ');
const SECONDS_OF: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3_600 };

class LeftToTalk extends Error {}

function leaveToTalk(): never {
  throw new LeftToTalk();
}

export function scriptTask(name: string): Task {
  const vars = new Map(Object.entries({ HOME: FOLDER, PWD: FOLDER, LANG: 'C.UTF-8', TERM: 'xterm-256color' }));
  const files: Task['files'] = [KEYBOARD, { k: 'console', to: 'stdout' }, { k: 'console', to: 'stderr' }];
  const task = newTask(1, 0, 0, { files, cwd: FOLDER, vars, exported: NO_NAMES, umask: 0o022 });
  return Object.assign(task, { isBash: true, isScript: true, name: `./${name}` });
}

export function copyOf(task: Task): Task {
  return { ...task, vars: new Map(task.vars), ownArrays: NO_NAMES, frames: [], signals: [], jobs: [], wait: undefined };
}

/** What a terminal shows of `echo -e`, without colours. */
export function printable(text: string): string {
  return withoutEscapes(unescaped(text, { isEcho: true, needsZero: true, unicode: 'characters' }));
}

export class DryShell {
  readonly #paths: ReadonlySet<string>;
  readonly #isUsed: (variable: string) => boolean;
  #stepsLeft = MAX_STEPS_OF_SCRIPT;

  /** @param name  of the script's file @param isUsed  whether the script reads this variable anywhere */
  constructor(name: string, isUsed: (variable: string) => boolean) {
    this.#paths = new Set([`${FOLDER}/${name}`]);
    this.#isUsed = isUsed;
  }

  /** @returns undefined if the text needs a machine, a person or too many steps, or has an error. `before` never changes */
  run(before: Task, text: string): DryResult | undefined {
    if (this.#stepsLeft <= 0) return undefined;
    const task = copyOf(before);
    const result: Recording = { task, output: '', sleptSeconds: 0, hasExited: false, words: [] };
    const run = this.#runOf(result);
    try {
      task.frames.push({ k: 'prompt' });
      runScript(run, text);
      const isIdle = runTasks(run.me, run.io, run.commands, () => run.me.burst > MAX_STEPS);
      const hasEnded = result.hasExited || (task.wait?.k === 'host' && run.me.tasks.size === 1);
      return isIdle && hasEnded ? result : undefined;
    } catch (error) {
      if (error instanceof LeftToTalk) return undefined;
      throw error;
    } finally {
      this.#stepsLeft -= run.me.burst;
    }
  }

  /** For functions of the shell that only read its variables. */
  viewOf(task: Task): ShellRun {
    return this.#runOf({ task, output: '', sleptSeconds: 0, hasExited: false, words: [] });
  }

  #runOf(result: Recording): ShellRun {
    const { task } = result;
    const tools = toolsOf(result);
    const safe = SAFE_BUILTINS.split(' ');
    const builtins = Object.entries({ ...BUILTINS, ...BASH_BUILTINS, read: readOrPause(this.#isUsed) }).map(
      ([name, tool]): [string, Tool] => [name, safe.includes(name) ? tool : { start: leaveToTalk }],
    );
    const commands: Commands = { builtins: new Map(builtins), bashBuiltins: new Map(), tools };
    return { me: newShellMemory(undefined, task), io: hostOf(result, tools, this.#paths), task, commands, expandText };
  }
}

type Recording = { -readonly [Key in keyof DryResult]: DryResult[Key] };

function toolsOf(result: Recording): Commands['tools'] {
  const shared = (name: string): Tool => SHARED_COMMANDS.tools.get(name) ?? { start: leaveToTalk };
  const pause: SimpleTool = (run) => {
    write(run, PAUSE);
    return 0;
  };
  const own: Readonly<Record<string, SimpleTool>> = {
    [COLLECT](_run, args) {
      result.words = args;
      return 0;
    },
    sleep(_run, args) {
      const [, number, unit = ''] = /^(\d*\.?\d+)([smh]?)$/.exec(args.join(' ')) ?? leaveToTalk();
      result.sleptSeconds += Number(number) * (SECONDS_OF[unit] ?? 1);
      return 0;
    },
    tput: (run, args, name) => (args[0] === 'clear' ? pause : tput)(run, args, name),
    uname(run, args) {
      write(run, /^(?:-s)?$/.test(args.join(' ')) && run.task.depth > 0 ? 'Linux\n' : leaveToTalk());
      return 0;
    },
    clear: pause,
    reset: pause,
    stty: (_run, args) => (args[0] === 'size' ? leaveToTalk() : 0),
  };
  const cat = shared('cat');
  return new Map<string, Tool>([
    ...[...PRINTING, ...COMPUTING].map((name): [string, Tool] => [name, shared(name)]),
    ...Object.entries(own).map(([name, start]): [string, Tool] => [name, { start }]),
    // Scripts use it to print slowly.
    ['pv', { ...cat, start: (run) => cat.start(run, [], 'cat') }],
  ]);
}

/** To read the keyboard is a pause, unless the script uses the answer. */
function readOrPause(isUsed: (variable: string) => boolean): Tool {
  const read = BUILTINS.read ?? { start: leaveToTalk };
  return {
    ...read,
    start(run, args, name) {
      if (run.task.files[0] !== KEYBOARD) return read.start(run, args, name);
      const names = args.filter((arg, at) => !arg.startsWith('-') && !/^-\w*[dinNptu]$/.test(args[at - 1] ?? ''));
      if ((names.length > 0 ? names : ['REPLY']).some(isUsed)) leaveToTalk();
      const prompt = args.find((_, at) => /^-\w*p$/.test(args[at - 1] ?? '')) ?? '';
      // A prompt such as "Go on" or "Press Enter" is for the speaker. A longer one tells the room something.
      const told = prompt.replace(/[([]?\b(?:press|hit|pulsa|presiona)\b.*/is, '').trim();
      write(run, told.split(' ').length > 3 ? `${told}\n${PAUSE}` : PAUSE);
      return 0;
    },
  };
}

/** It knows the demo's folder and the script's name. Each other member of `Host` ends the run. */
function hostOf(result: Recording, tools: Commands['tools'], files: ReadonlySet<string>): Host {
  const isFolder = (path: string) => path === FOLDER || path === '/';
  const known: Partial<Host> = {
    now: 0,
    print(_me, text) {
      result.output += text;
      if (result.output.length > MAX_OUTPUT_LENGTH) leaveToTalk();
    },
    exitShell() {
      result.hasExited = true;
    },
    findProgram: ({ task }, name) =>
      (COMPUTING.includes(name) && task.depth === 0 ? undefined : tools.get(name)) ?? leaveToTalk(),
    readFile: (path) => (files.has(path) ? '' : isFolder(path) ? undefined : leaveToTalk()),
    isDirectory: isFolder,
    readNode: () => undefined,
    baseLink: () => undefined,
    baseDirectoryAccess: () => undefined,
    squashesRoot: () => false,
    modifiedMs: () => 0,
    listedSize: () => 0,
    fileProblem: () => undefined,
    betweenCommands() {},
    isOutputFull: () => false,
    hasTerminal: () => true,
    isGnu: () => true,
  };
  return Object.setPrototypeOf(known, new Proxy({}, { get: leaveToTalk }));
}
