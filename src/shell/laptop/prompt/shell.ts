/**
 * The learner's shell: a terminal on the laptop that can move to other machines (`ssh NODE`) and into pods (`kubectl exec -it POD -- sh`), and back with
 * `exit`. Virtual time passes while a command waits for the cluster.
 */

import type { Edit } from '../../../platform/edit.ts';
import type { Brotli, Platform } from '../../../platform/platform.ts';
import type { ReadOnlyFolder } from '../../../platform/shared-folder.ts';
import type { KubectlFailure } from '../../../sim/k8s/kubectl/client.ts';
import type { CallResult } from '../../../sim/k8s/kubectl/connection.ts';
import type { JsonObject } from '../../../sim/lib/is-record.ts';
import type { Language } from '../../../sim/lib/language.ts';
import type { Outlook } from '../../../sim/lib/linux/outlook.ts';
import { isUnfinished } from '../../../sim/sh/parse/parse.ts';
import { commandsFor } from '../commands/commands.ts';
import { kubectlReporting } from '../commands/kubectl.ts';
import type { ShellCommand } from '../context/command.ts';
import type { MachineShell, RunResult, Screen } from '../context/machine-shell.ts';
import type { EndedCommand, SessionMemory, ShellLocation } from '../context/session-memory.ts';
import type { Gateway } from '../gateway/gateway.ts';
import { FolderCopy } from '../home/folder-copy.ts';
import { LaptopHome } from '../home/laptop-home.ts';
import { createMachineShell } from '../machine/shell.ts';
import { INTERRUPTED } from '../terminals/ctrl-c.ts';
import { isOutermost, type ShellPlace } from '../terminals/place.ts';
import { isForLaptop } from '../terminals/second/conflicts.ts';
import { SecondTerminal } from '../terminals/second/second-terminal.ts';
import { Tail } from '../terminals/second/tail.ts';
import { CLEAR_SCREEN, cleanText, type Write, withoutEscapes, writeClean } from '../text/clean-text.ts';
import { completeLine } from './complete-line.ts';
import { expandHistory } from './history-expansion.ts';
import { LimitNotices } from './limit-notices.ts';
import { hasScriptEnded, markScriptEnd } from './script-end.ts';
import type { SharedSettings } from './shared-settings.ts';

export interface ShellOptions {
  /** Machine to start on (default `laptop`). */
  readonly host?: string | undefined;
  /** Opens an editor. */
  readonly edit?: Edit | undefined;
  /** Compresses the output of `share`; without it, sessions cannot be shared as text. */
  readonly brotli?: Brotli | undefined;
  /** Where the example files of kubernetes.io are read; without it, only a few are built in. */
  readonly examples?: Platform['examples'];
  /** Its files appear in the laptop's home. */
  readonly sharedFolder?: ReadOnlyFolder | undefined;
  /** If that is the folder of a demo: the demo's commands, whose images count like those of the files. The shell then has a second terminal. */
  readonly demoScript?: string | undefined;
  /** If that demo is a shell script: its file name. The shell then has it as `$0`, expands no history, and notes an `exit`. */
  readonly scriptName?: string | undefined;
  /** Returns the learner's current language; English by default. */
  readonly language?: (() => Language) | undefined;
  /** Take the place of the commands of the same names, on every machine. */
  readonly replacements?: readonly ShellCommand[] | undefined;
  /** Shells with the same object here share the settings of their outermost level. */
  readonly shared?: SharedSettings | undefined;
  /** Continues an earlier session in the same world: its command history, and the number of inputs before it. */
  readonly earlier?: { readonly history: readonly string[]; readonly inputsBefore: number } | undefined;
}

interface ScriptOptions {
  readonly screen?: Screen;
  /** False: the output goes only to `screen` and not into the result, for a script that may never end. */
  readonly keepsOutput?: boolean;
  readonly signal?: AbortSignal;
  readonly stdin?: string;
  /** Gets the Status of each refusal with which a kubectl command of the script fails. */
  readonly onRefusal?: ((status: JsonObject) => void) | undefined;
  /** Gets the background jobs that still run when the script ends, and that end with it. */
  readonly onJobsLeft?: (jobs: readonly string[]) => void;
  /** Gets the notices about limits of the simulator, which otherwise go to standard error. */
  readonly onLimits?: (text: string) => void;
}

export interface ScriptResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface Shell {
  home(): LaptopHome;
  prompt(): string;
  place(): ShellPlace;
  /** Whether the running line will end by itself. */
  outlook(): Outlook;
  /** Only a demo has a second terminal. */
  second(): SecondTerminal | undefined;
  /** The last failure of kubectl in the latest typed line. */
  kubectlFailure(): KubectlFailure | undefined;
  /** The calls of kubectl, ssh and the other asynchronous commands in the latest typed line. */
  endedCommands(): readonly EndedCommand[];
  /** The end of what the latest typed line has written to standard error. A terminal in a pod has only one stream, which is not in it. */
  errors(): string;
  /** The first origin that `why` has named in the latest typed line. */
  whyOrigin(): string | undefined;
  /**
   * Runs a line, or asks for more if it is incomplete. If `signal` is already aborted, discards the incomplete lines. @returns the exit status; never
   * rejects
   */
  run(line: string, write: Write, signal: AbortSignal): Promise<number>;
  complete(line: string, cursor: number): Promise<{ readonly from: number; readonly candidates: readonly string[] }>;
  /** Runs a script in a new shell on the laptop. Output is also sent to `screen` immediately. */
  runScript(text: string, options?: ScriptOptions): Promise<ScriptResult>;
  /** Typed lines, oldest first. */
  history(): readonly string[];
  forgetHistory(): void;
  /** The commands that give a new shell the variables, functions and aliases of the outermost one. */
  settings(): string;
  /** Loads what the first command needs. */
  warmUp(): Promise<void>;
}

/** One level of the terminal: a machine, a pod or a question. `suspended` is the line that opened the next level; it continues when that is left. */
interface Terminal {
  readonly machine: MachineShell;
  readonly pod: PodLocation | undefined;
  readonly question?: Extract<ShellLocation, { kind: 'question' }> | undefined;
  /** Of a shell that runs inside another one on the same machine. */
  readonly nested?: { readonly isLogin: boolean } | undefined;
  leave(exitCode: number): void;
  suspended: Running | undefined;
  /** A line that was typed in this pod runs in the second terminal. The next line decides whether the pod's shell follows it. */
  onSetAside?: (() => void) | undefined;
}

type PodLocation = Extract<ShellLocation, { kind: 'pod' }>;

/** A running line. `write` may change, because another caller may wait for the line later. */
interface Running {
  readonly text: string;
  readonly result: Promise<RunResult>;
  write: Write;
  readonly controller: AbortController;
}

export const LEARNER = 'kubernetes-admin';

/** @param print  for output that no line waits for */
export function createSessionMemory(
  gateway: Gateway,
  { brotli, edit, earlier, examples, language = () => 'en', replacements = [], demoScript }: ShellOptions = {},
  print: (text: string) => void = () => {},
): SessionMemory {
  const memory: SessionMemory = {
    history: [...(earlier?.history ?? [])],
    language,
    inputsBefore: earlier?.inputsBefore ?? 0,
    isNewcomer: earlier !== undefined,
    unattended: [],
    nextPid: 2_000,
    limits: [],
    ended: [],
    show: (text) => print(cleanText(outputFilterOf(demoScript)(text))),
    clearScreen: () => print(CLEAR_SCREEN),
    brotli,
    examples,
    edit,
    home: new LaptopHome(gateway),
    enter: undefined,
    open(host, user, other = gateway, own = [], podIp = undefined) {
      const commands = new Map(commandsFor(other.world, host));
      for (const command of [...replacements, ...own]) commands.set(command.name, command);
      // What runs there is the user's command, and no step of the ssh that has opened the shell.
      return createMachineShell({ gateway: other.forCommand(undefined), host, user, podIp, memory, commands });
    },
  };
  return memory;
}

/** Of what background jobs print between two lines, at least this much of the end is shown. */
const UNSEEN_CHARACTERS = 1_000_000;
const ERROR_CHARACTERS = 20_000;
const LEFT = { ok: false, error: 'interrupted' } as const;

export function createShell(outer: Gateway, options: ShellOptions = {}): Shell {
  const second: SecondTerminal | undefined =
    options.demoScript === undefined
      ? undefined
      : new SecondTerminal(outer, {
          handOver: () => openEditors === 0 && shell.outlook() === 'endless' && handOver?.() === true,
          leavePodFor,
          isOutermost: () => isOutermost(shell.place()),
          show: (text) => memory.show(text),
        });
  const gateway = second ? outer.leadingWhile(() => second.isTyping) : outer;
  const lead = <Result>(work: () => Promise<Result>) => (second ? second.lead(work) : work());
  /** Moves the running line to the second terminal. */
  let handOver: (() => boolean) | undefined;
  /** Of the running line, for the second terminal. */
  let tail = new Tail();
  let openEditors = 0;
  const { edit: openEditor } = options;
  const edit: Edit | undefined =
    openEditor &&
    ((...args) => {
      openEditors++;
      return openEditor(...args).finally(() => openEditors--);
    });
  /** Prints the output of jobs while a line runs; between lines it is collected in `unseen`. */
  let present: ((text: string) => void) | undefined;
  let unseen = '';
  const memory = createSessionMemory(gateway, { ...options, edit }, (text) => {
    if (present === undefined) unseen += text;
    else present(text);
    if (unseen.length > 2 * UNSEEN_CHARACTERS) unseen = `…${unseen.slice(-UNSEEN_CHARACTERS)}`;
  });
  memory.second = second;
  const { open } = memory;
  const folderCopy = options.sharedFolder && new FolderCopy(gateway, options.sharedFolder, memory, options.demoScript);
  const tellOfFolder = (print: (text: string) => void) => {
    const notice = folderCopy?.takeNotices();
    if (notice) print(cleanText(notice));
  };
  const copyFolder = (print: (text: string) => void, commands: string) => {
    options.sharedFolder?.expect?.(commands);
    if (folderCopy) memory.home.sync();
    memory.home.blocks.save(last().machine.host, last().machine.task.cwd);
    tellOfFolder(print);
  };
  const firstHost = options.host ?? 'laptop';
  const terminals: Terminal[] = [
    { machine: open(firstHost, userOn(firstHost)), pod: undefined, leave: () => {}, suspended: undefined },
  ];
  const last = (): Terminal => terminals.at(-1)!;
  if (options.scriptName !== undefined) last().machine.actAsScript(`./${options.scriptName}`);
  /** Whether typed text is a command line for a machine's shell, not input for a running program. */
  const isAtPrompt = () => last().pod === undefined && last().question === undefined;
  const plain = outputFilterOf(options.demoScript);
  let unfinished = '';
  let errors = '';
  // Scripts run unseen, such as those of a lesson, must not use up the notices of the prompt.
  const notices = { prompt: new LimitNotices(gateway, memory), scripts: new LimitNotices(gateway, memory) };

  /** Waits until a line ends or moves the terminal to another place. */
  async function follow(running: Running, write: Write, signal: AbortSignal): Promise<number> {
    running.write = write;
    const abort = () => running.controller.abort();
    signal.addEventListener('abort', abort, { once: true });
    let arrived = () => {};
    const arrival = new Promise<undefined>((resolve) => {
      arrived = () => resolve(undefined);
    });
    memory.enter = (place) => {
      return new Promise<number>((leave) => {
        const machine =
          place.kind === 'host' ? open(place.host, place.user, gateway, [], place.nested?.podIp) : last().machine;
        const pod = place.kind === 'pod' ? place : undefined;
        const question = place.kind === 'question' ? place : undefined;
        const nested = place.kind === 'host' ? place.nested : undefined;
        if (nested !== undefined) machine.inherit(nested.cwd, nested.env, nested.functions);
        terminals.push({ machine, pod, question, nested, leave, suspended: running });
        arrived();
      });
    };
    handOver = () => {
      if (!second || !last().machine.setAside()) return false;
      const ended = running.result.then(({ exitCode }) => exitCode);
      const interrupt = () => {
        // A program in a pod that survives Ctrl-C must not get the first terminal.
        memory.enter = async (place) => {
          if (place.kind === 'pod') place.ended(LEFT);
          return 0;
        };
        abort();
      };
      running.write = second.add({ command: running.text, kind: 'line', ended, interrupt }, tail);
      arrived();
      return true;
    };
    const result = await Promise.race([running.result, arrival]);
    handOver = undefined;
    signal.removeEventListener('abort', abort);
    if (result === undefined) return 0;
    const { machine, suspended } = last();
    const isCutOff = memory.shutDown === machine.host;
    memory.shutDown = undefined;
    if (isCutOff && suspended !== undefined) {
      cutOff();
      return follow(suspended, write, signal);
    }
    return result.exited ? leave(result.exitCode, write, signal) : result.exitCode;
  }

  /** Drops the innermost shell, whose machine is off. If the shell around it runs there too, that one follows when its line ends. */
  function cutOff(): void {
    const { machine, nested, leave: left } = terminals.pop()!;
    if (nested !== undefined) memory.shutDown = machine.host;
    left(255);
  }

  /** Returns to the previous place; the line that was suspended there continues. */
  async function leave(exitCode: number, write: Write, signal: AbortSignal): Promise<number> {
    if (terminals.length === 1) {
      if (options.scriptName === undefined || hasScriptEnded(gateway.world.kernel.state)) return exitCode;
      write(markScriptEnd(gateway, memory.language()));
      return exitCode;
    }
    const { machine, pod, question, nested, suspended, leave: left } = last();
    terminals.pop();
    if (nested !== undefined) write(nested.isLogin ? 'logout\n' : 'exit\n');
    else if (pod === undefined && question === undefined) write(`logout\nConnection to ${machine.host} closed.\n`);
    left(exitCode);
    return suspended === undefined ? exitCode : follow(suspended, write, signal);
  }

  /** Ctrl-C while a command reads input: aborts its whole line. */
  async function giveUpQuestion(): Promise<void> {
    const { question, suspended } = terminals.pop()!;
    suspended?.controller.abort();
    question?.answered(undefined);
    await suspended?.result;
  }

  async function runInPod(pod: PodLocation, text: string, write: Write, signal: AbortSignal): Promise<number> {
    const [level, controller] = [last(), new AbortController()];
    const abort = () => controller.abort();
    let print = write;
    signal.addEventListener('abort', abort, { once: true });
    // `handOver` must be set first, because a minute of the cluster's time can pass before the line first waits.
    const result = Promise.resolve().then(() =>
      pod.terminal.run(text, (output) => writeClean(plain(output), print), controller.signal),
    );
    const handedOver = new Promise<undefined>((resolve) => {
      handOver = () => {
        if (!second) return false;
        const ended = result.then((end) => endInPod(level, pod, end));
        print = second.add({ command: text, kind: 'pod', ended, interrupt: abort }, tail);
        level.onSetAside = () => Object.assign(level.suspended ?? {}, { write: print });
        resolve(undefined);
        return true;
      };
    });
    const end = await Promise.race([result, handedOver]);
    handOver = undefined;
    signal.removeEventListener('abort', abort);
    if (end === undefined) return 0;
    pod.ended(end);
    return leave(0, write, signal);
  }

  /** A line of the second terminal has ended in a pod. If the pod's shell has followed it there, that shell ends too. */
  async function endInPod(level: Terminal, pod: PodLocation, end: CallResult | undefined): Promise<number> {
    level.onSetAside = undefined;
    if (terminals.includes(level)) return 0;
    pod.ended(end ?? (await pod.terminal.run('exit', () => {}, new AbortController().signal)) ?? LEFT);
    level.leave(0);
    return (await level.suspended?.result)?.exitCode ?? 0;
  }

  function leavePodFor(line: string): boolean {
    const { machine, onSetAside } = last();
    if (!onSetAside) return false;
    if (!isForLaptop(line) || !machine.setAside()) return true;
    terminals.pop();
    onSetAside();
    return false;
  }

  async function runHere(text: string, write: Write, signal: AbortSignal): Promise<number> {
    const { machine, pod, question, suspended } = last();
    if (gateway.world.kernel.state.hosts.get(machine.host)?.powered === false && suspended !== undefined) {
      write('client_loop: send disconnect: Broken pipe\n');
      cutOff();
      return follow(suspended, write, signal);
    }
    if (question !== undefined) {
      question.answered(text);
      return leave(0, write, signal);
    }
    if (pod !== undefined) return runInPod(pod, text, write, signal);
    if (isUnfinished(`${text}\n`)) {
      unfinished = text;
      return machine.task.status;
    }
    if (options.shared && terminals.length === 1) await options.shared.giveTo(machine);
    const controller = new AbortController();
    const relay = { write };
    const show = (piece: string) => writeClean(plain(piece), relay.write);
    const err = (piece: string) => {
      errors = (errors + piece).slice(-ERROR_CHARACTERS);
      show(piece);
    };
    const afterCommand = () => notices.prompt.tell(relay.write, text);
    const result = machine.runLine(text, { out: show, err, canPage: true, afterCommand }, controller.signal);
    const running: Running = Object.assign(relay, { text, result, controller });
    return follow(running, write, signal);
  }

  async function runTyped(typed: string, toScreen: Write, signal: AbortSignal): Promise<number> {
    memory.kubectlFailure = undefined;
    memory.whyOrigin = undefined;
    memory.ended = [];
    errors = '';
    const write: Write = (piece, ...rest) => {
      notices.prompt.printed(piece);
      if (second) tail.write(piece, ...rest);
      toScreen(piece, ...rest);
    };
    if (signal.aborted) {
      unfinished = '';
      await last().pod?.terminal.interrupt();
      if (last().question !== undefined) await giveUpQuestion();
      return INTERRUPTED;
    }
    const expands = isAtPrompt() && unfinished === '' && !last().machine.task.shopt.has('no-histexpand');
    const line = expands ? expandHistory(typed, memory.history, options.demoScript !== undefined) : typed;
    if (line === undefined) {
      write(`bash: ${/!-?[\w./-]+/.exec(typed)?.[0]}: event not found\n`);
      return 1;
    }
    if (line !== typed) write(`${line}\n`);
    if (line.trim() !== '' && last().question === undefined && !/password.*: $/i.test(shell.prompt()))
      memory.history.push(line);
    const text = unfinished === '' ? line : `${unfinished}\n${line}`;
    unfinished = '';
    present = write;
    if (unseen !== '') write(unseen);
    unseen = '';
    tail = new Tail();
    try {
      copyFolder(write, text);
      const status =
        text.trim() === '' && isAtPrompt() ? last().machine.task.status : await runHere(text, write, signal);
      if (last().question === undefined) notices.prompt.tell(write, text);
      tellOfFolder(write);
      return signal.aborted ? INTERRUPTED : status;
    } catch (error) {
      if (signal.aborted) return INTERRUPTED;
      write(
        `bash: this is our bug, sorry: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`,
      );
      return 70;
    } finally {
      present = undefined;
    }
  }

  const shell: Shell = {
    home: () => memory.home,
    prompt() {
      if (unfinished !== '') return '> ';
      const { machine, pod, question } = last();
      if (question !== undefined) return question.question;
      if (pod !== undefined) return pod.terminal.prompt();
      const where = machine.task.cwd.replace(/^\/root(?=\/|$)/, '~');
      return `${machine.user}@${machine.host}:${where}${machine.user === 'root' ? '#' : '$'} `;
    },
    place() {
      const { machine, pod, question } = last();
      if (unfinished !== '') return { kind: 'unfinished', isInPod: false };
      if (question !== undefined) return { kind: 'question' };
      if (pod !== undefined) return pod.terminal.place();
      const { user, host, task } = machine;
      return { kind: 'machine', user, host, directory: task.cwd, isNested: terminals.length > 1 };
    },
    outlook: () => last().pod?.terminal.outlook() ?? last().machine.outlook(),
    second: () => second,
    settings: () => options.shared?.script() ?? terminals[0]!.machine.definitions().join('\n'),
    kubectlFailure: () => memory.kubectlFailure,
    endedCommands: () => memory.ended,
    errors: () => cleanText(errors),
    whyOrigin: () => memory.whyOrigin,
    run(typed, toScreen, signal) {
      const run = () => runTyped(typed, toScreen, signal);
      return second ? second.type(typed, signal, run) : run();
    },
    complete: async (line, cursor) => {
      const { machine } = last();
      if (!isAtPrompt()) return { from: cursor, candidates: [] };
      copyFolder(memory.show, line);
      return lead(() => completeLine(line, cursor, machine, commandsFor(gateway.world, machine.host)));
    },
    async runScript(
      text,
      {
        screen,
        signal = new AbortController().signal,
        stdin,
        onRefusal,
        onJobsLeft,
        onLimits,
        keepsOutput = true,
      } = {},
    ) {
      copyFolder((notice) => screen?.err(notice), text);
      let stdout = '';
      let stderr = '';
      const collect: Screen = {
        out(given) {
          const piece = cleanText(given);
          notices.scripts.printed(piece);
          if (keepsOutput) stdout += piece;
          screen?.out(piece);
        },
        err(given) {
          const piece = cleanText(given);
          notices.scripts.printed(piece);
          if (keepsOutput) stderr += piece;
          screen?.err(piece);
        },
        afterCommand: () => notices.scripts.tell(onLimits ?? collect.err, text),
      };
      const machine = open(firstHost, userOn(firstHost), gateway, onRefusal && [kubectlReporting(onRefusal)]);
      const before = memory.unattended.length;
      const { exitCode } = await lead(() => machine.runScript(text, collect, signal, stdin));
      const left = memory.unattended.splice(before);
      onJobsLeft?.(left.flatMap((each) => each.jobs()));
      for (const each of left) each.hangUp();
      notices.scripts.tell(onLimits ?? collect.err, text);
      tellOfFolder((notice) => screen?.err(notice));
      return { stdout, stderr, exitCode };
    },
    history: () => memory.history,
    forgetHistory() {
      memory.history.length = 0;
      memory.inputsBefore = gateway.world.inputCount;
      memory.isNewcomer = true;
      notices.prompt.skipEarlier();
      notices.scripts.skipEarlier();
    },
    async warmUp() {
      await open(firstHost, userOn(firstHost)).runScript(':', { out() {}, err() {} }, new AbortController().signal);
    },
  };
  return shell;
}

/** A room is better served without a script's colours than with their codes. */
function outputFilterOf(demoScript: string | undefined): (text: string) => string {
  return demoScript === undefined ? (text) => text : withoutEscapes;
}

/** User name on a machine: on the laptop the one with admin credentials for the cluster, on nodes root. */
export function userOn(host: string): string {
  return host === 'laptop' ? LEARNER : 'root';
}
