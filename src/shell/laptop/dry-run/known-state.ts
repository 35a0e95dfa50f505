/**
 * What is known of a script's variables and functions while it is read. A variable that gets its value during the talk is unknown.
 * The shell of the talk is told of the known ones only when one of its commands needs them, so a script's decoration never gets there.
 */

import { quoted } from '../../../sim/sh/expansion/quoting.ts';
import { declaration } from '../../../sim/sh/expansion/variable-text.ts';
import { restoreVariable, saveVariable } from '../../../sim/sh/expansion/variables.ts';
import { functionText } from '../../../sim/sh/interpreter/function-text.ts';
import { type Task, withoutEntry, withoutName } from '../../../sim/sh/task.ts';
import { quote } from '../text/bash-text.ts';
import { COLLECT, copyOf, type DryResult, DryShell, scriptTask } from './dry-shell.ts';
import { assignedIn, callsIn, localsIn, readIn } from './names.ts';

/** The laptop sets them, and its shell reads them without being asked to. */
const ENVIRONMENT = 'PATH USER LOGNAME SHELL HOSTNAME EDITOR KUBECONFIG'.split(' ');
const FROM_TALK = [...ENVIRONMENT, ...'! $ _ OLDPWD PIPESTATUS PPID BASHPID SECONDS RANDOM'.split(' ')];
/** Not at the start of a subshell. */
const DIRECTORY = /(?<![\w./-]|\( ?)(?:cd|pushd|popd)(?![\w./-])/;
const READS_DIRECTORY = /(?<![\w./-])(?:cd|pwd|PWD|realpath|readlink)(?![\w./-])/;
const ARGUMENTS = /\$\{?[1-9@*#]|\b(?:shift|getopts)\b/;
const COLOUR = /^(?:\\033|\\e|\\x1b|\u001b)[[(]/;

interface State {
  task: Task;
  readonly unknown: Set<string>;
  /** The script has run a text that was not read here, which may have set any variable. */
  isOpen: boolean;
  /** By variable, or by function with `()`: the command that the shell of the talk has got last. */
  readonly told: Map<string, string>;
}

/** A command that gives the shell of the talk a variable or a function. */
export interface Definition {
  readonly name: string;
  readonly text: string;
}

export class KnownState {
  readonly #shell: DryShell;
  #state: State;

  constructor(fileName: string, isUsed: (variable: string) => boolean) {
    this.#shell = new DryShell(fileName, isUsed);
    this.#state = { task: scriptTask(fileName), unknown: new Set(FROM_TALK), isOpen: false, told: new Map() };
    for (const name of this.task.vars.keys()) this.#state.told.set(name, this.#assignmentOf(name));
    this.#state.told.set('@', 'set --');
  }

  get task(): Task {
    return this.#state.task;
  }

  /** Whether the script is still in the demo's folder. */
  get isAtHome(): boolean {
    return !this.#state.unknown.has('PWD');
  }

  /** @returns a function that returns to this state */
  mark(): () => void {
    const { isOpen, task, told, unknown } = this.#state;
    const copy = { isOpen, task: copyOf(task), told: new Map(told), unknown: new Set(unknown) };
    return () => {
      this.#state = copy;
    };
  }

  /** Runs the text now. @returns undefined, and changes nothing, if its result depends on the talk */
  run(text: string): DryResult | undefined {
    const result = this.#try(text);
    if (!result) return undefined;
    this.#state.task = copyOf(result.task);
    this.#state.unknown.delete('?');
    return result;
  }

  /** @returns what bash makes of these words; undefined if that depends on the talk */
  expand(words: string): readonly string[] | undefined {
    const result = this.#try(`${COLLECT} ${words}`);
    if (result && !result.hasExited) this.#state.task = copyOf(result.task);
    return result?.words;
  }

  canExpand(words: string): boolean {
    return this.#try(`${COLLECT} ${words}`) !== undefined;
  }

  isUnknown(name: string): boolean {
    return this.#state.unknown.has(name) && !this.#has(name);
  }

  /** @returns the text, followed by the functions that it may call */
  withFunctions(text: string): string {
    const texts = new Set([text]);
    for (const each of texts)
      for (const name of this.#callsIn(each)) {
        const definition = this.task.functions.get(name);
        if (definition) texts.add(functionText(definition));
      }
    return [...texts].join('\n');
  }

  /** @returns the commands that the text may run, also through its functions */
  callsOf(text: string): string[] {
    return this.#callsIn(this.withFunctions(text));
  }

  /** Call it for each command of the talk. @returns what that shell must be told first */
  leaveToTalk(command: string): Definition[] {
    const { told } = this.#state;
    const whole = this.withFunctions(command);
    const runsFile = /(?:^|[;&|{(]|\b(?:then|do|else))\s*(?:source|\.) /m.test(whole);
    const definitions = this.#definitionsFor(whole, runsFile).filter(({ name, text }) => told.get(name) !== text);
    if (ARGUMENTS.test(command.replace(/'[^']*'/g, ''))) {
      const text = ['set --', ...this.task.args.map(quote)].join(' ');
      if (told.get('@') !== text) definitions.push({ name: '@', text });
    }
    for (const { name, text } of definitions) told.set(name, text);
    const overridden = runsFile ? [...this.task.vars].filter(([, value]) => value !== '' && !COLOUR.test(value)) : [];
    const changed = overridden.map(([name]) => name).filter((name) => !['HOME', 'PWD', 'LANG'].includes(name));
    for (const name of [...assignedIn(whole), ...changed, '?', ...(DIRECTORY.test(whole) ? ['PWD'] : [])])
      this.#forget(name);
    this.#state.isOpen ||= runsFile || /\beval ["']?\$\(/.test(whole);
    return definitions;
  }

  /** @returns a function that gives the variable its present value again */
  keep(name: string): () => void {
    const saved = saveVariable(this.task, name);
    return () => {
      restoreVariable(this.task, name, saved);
      this.#state.unknown.delete(name);
    };
  }

  #callsIn(text: string): string[] {
    return callsIn(text, (name) => this.task.functions.has(name));
  }

  #definitionsFor(text: string, isAll: boolean): Definition[] {
    const { task, told } = this.#state;
    const { bare, expanded } = readIn(text);
    const names = new Set([...bare, ...expanded, ...assignedIn(text), ...task.exported, ...ENVIRONMENT, 'IFS']);
    const calls = this.#callsIn(text);
    const variables = [...new Set([...task.vars.keys(), ...task.arrays.keys(), ...told.keys()])]
      .filter((name) => /^(?!(?:_|PWD|OLDPWD)$)\w+$/.test(name) && (isAll || names.has(name)) && !this.isUnknown(name))
      .map((name) => ({ name, text: this.#assignmentOf(name) }));
    const functions = [...task.functions.values()]
      .filter(({ name }) => isAll || calls.includes(name))
      .map((each) => ({ name: `${each.name}()`, text: functionText(each) }));
    return [...variables, ...functions];
  }

  /** Without `readonly`, because a speaker who goes back plays it again. */
  #assignmentOf(name: string): string {
    const { task } = this;
    if (task.arrays.has(name) || task.kinds.get(name))
      return declaration(this.#shell.viewOf({ ...task, readonlys: withoutName(task.readonlys, name) }), name);
    const value = task.vars.get(name);
    if (value === undefined) return `unset ${name}`;
    return `${task.exported.has(name) ? 'export ' : ''}${name}=${quote(value) === value ? value : quoted(value)}`;
  }

  #forget(name: string): void {
    const { task, told, unknown } = this.#state;
    task.vars.delete(name);
    task.arrays = withoutEntry(task.arrays, name);
    unknown.add(name);
    // Whatever the value will be, a later known one has to be told.
    told.set(name, '');
  }

  #has(name: string): boolean {
    return name !== '_' && (this.task.vars.has(name) || this.task.arrays.has(name));
  }

  #try(text: string): DryResult | undefined {
    const whole = this.withFunctions(text);
    const locals = localsIn(whole);
    const { bare, expanded } = readIn(whole);
    const isOpen = (name: string) => this.#state.isOpen && /^(?!BASH_|FUNCNAME)[a-z]/i.test(name) && !this.#has(name);
    const isForeign = (name: string) => !locals.includes(name);
    if ([...bare, ...expanded].filter(isForeign).some((name) => this.isUnknown(name))) return undefined;
    if (expanded.filter(isForeign).some(isOpen) || (!this.isAtHome && READS_DIRECTORY.test(whole))) return undefined;
    const result = this.#shell.run(this.task, text);
    return result?.task.cwd === this.task.cwd ? result : undefined;
  }
}
