/** `jq`, as version 1.8.1. It runs the filter on each input as soon as that has arrived. */

import { isStackOverflow } from '../../lib/engine/stack-overflow.ts';
import { LimitError } from '../../lib/limit.ts';
import { cached } from '../../lib/regex/cached.ts';
import { PatternLimitError } from '../../lib/regex/limit.ts';
import { environmentOf } from '../expansion/variables.ts';
import { isThrottled } from '../interpreter/scheduler.ts';
import { isFull, write } from '../streams.ts';
import type { ShellRun, Wait } from '../task.ts';
import { type Tool, TURN } from '../tool.ts';
import { notSimulated } from '../tools/options.ts';
import { loadBuiltins } from './builtins.ts';
import { type Process, type Scope, valuesOf, withVariable } from './evaluator.ts';
import { type Inputs, newInputs, readInputs, slurp, takeInput, wholeFile } from './inputs.ts';
import { parseJsonValues } from './json-input.ts';
import { toJson, toText } from './json-output.ts';
import { HELP, type JqOptions, parseOptions } from './options.ts';
import { Parser } from './parser.ts';
import type { JqNode } from './syntax.ts';
import { checkSize, fail, Halt, isTruthy, MAX_CHARACTERS, objectOf, QueryError, type Value } from './values.ts';

interface Jq {
  readonly options: JqOptions;
  readonly source: string;
  /** Names of the predefined variables, separated by spaces. */
  readonly names: string;
  readonly variables: ReadonlyMap<string, Value>;
  readonly inputs: Inputs;
  /** A filter with a lot of output yields to its reader. Later it starts again, and skips what it has printed. */
  paused: { readonly printed: number; readonly nowMs: number } | undefined;
  /** With `--exit-status`, the status for the last result. */
  resultStatus: number;
  hasFailed: boolean;
}

/** A large input gets more steps, so that a program can visit all of its values. */
const STEPS_PER_CHARACTER = 3;
const FIRST_PAUSE = 500_000;

export const jq: Tool<Jq> = {
  start: (run, args) => untilHalt(run, () => begin(run, parseOptions(args))),
  go: (run, state) => untilHalt(run, () => proceed(run, state)),
};

function untilHalt<Result>(run: ShellRun, work: () => Result): Result | number {
  try {
    return work();
  } catch (error) {
    if (error instanceof LimitError && !(error instanceof PatternLimitError)) return notSimulated(run, error.what);
    if (isStackOverflow(error)) return notSimulated(run, 'so much data in jq');
    const { message, status } = asHalt(error);
    write(run, message, 2);
    return status;
  }
}

function asHalt(error: unknown): Halt {
  if (error instanceof Halt) return error;
  if (error instanceof QueryError) return new Halt(`jq: parse error: ${error.value}\n`, 5);
  throw error;
}

const compile = cached((source, names) => {
  const variables = names.split(' ');
  const builtins = loadBuiltins();
  const parser = new Parser(source, (name) => builtins.has(name) || variables.includes(name));
  const program = parser.parse();
  return { program, readsInputs: parser.builtinsUsed.has('input/0') || parser.builtinsUsed.has('inputs/0') };
});

function begin(run: ShellRun, options: JqOptions): Jq | number {
  const { flags, filter = '.' } = options;
  if (flags.has('help') || flags.has('version')) {
    write(run, flags.has('help') ? HELP : 'jq-1.8.1\n');
    return 0;
  }
  const variables = variablesOf(run, options);
  const source = flags.has('from-file') ? wholeFile(run, filter, `jq: Could not open ${filter}`) : filter;
  const names = [...variables.keys()].join(' ');
  const inputs = newInputs(options);
  return { options, source, names, variables, inputs, paused: undefined, resultStatus: 4, hasFailed: false };
}

function variablesOf(run: ShellRun, { named, positional, fileVariables }: JqOptions): Map<string, Value> {
  for (const { option, name, file } of fileVariables) {
    const problem = `jq: Bad JSON in ${option} ${name} ${file}`;
    const text = wholeFile(run, file, `${problem}: Could not open ${file}`);
    try {
      named.set(name, option === '--rawfile' ? text : parseJsonValues(text));
    } catch (error) {
      throw error instanceof QueryError ? new Halt(`${problem}: ${error.value}\n`, 2) : error;
    }
  }
  const predefined = objectOf({ ENV: environmentOf(run.task), ARGS: objectOf({ positional, named }) });
  return new Map([...predefined, ...named].map(([name, value]) => [`$${name}`, value]));
}

function proceed(run: ShellRun, state: Jq): number | Wait {
  const { inputs } = state;
  const { flags } = state.options;
  const { program, readsInputs } = compile(state.source, state.names);
  const hasNullInput = flags.has('null-input');
  const needsAll = readsInputs || (flags.has('slurp') && !hasNullInput);
  while (needsAll && !inputs.hasEnded) {
    const wait = readInputs(run, inputs);
    if (wait !== undefined) return wait;
    if (inputs.hasEnded && flags.has('slurp')) slurp(inputs);
  }
  if (hasNullInput) return filterInput(run, state, program, () => null) ? statusOf(state) : TURN;
  for (;;) {
    while (inputs.taken < inputs.pending.length) {
      if (!filterInput(run, state, program, () => takeInput(inputs) ?? null) || mustYield(run)) return TURN;
    }
    if (inputs.hasEnded || run.task.writeError !== '') return statusOf(state);
    const wait = readInputs(run, inputs);
    if (wait !== undefined) return wait;
  }
}

function mustYield(run: ShellRun): boolean {
  return run.task.signals.length > 0 || isFull(run, run.task.files[1]) || isThrottled(run.me);
}

function statusOf({ inputs, hasFailed, options, resultStatus }: Jq): number {
  if (inputs.isFileMissing) return 2;
  if (hasFailed) return 5;
  return options.flags.has('exit-status') ? resultStatus : 0;
}

/** Runs the program on one input. After an error, jq continues with the next input. @returns false if it has paused */
function filterInput(run: ShellRun, state: Jq, program: JqNode, take: () => Value): boolean {
  const { inputs, paused } = state;
  const { taken } = inputs;
  const input = take();
  const output = new Output(run, paused?.printed ?? 0);
  const nowMs = paused?.nowMs ?? run.io.wallMs();
  const allowance = STEPS_PER_CHARACTER * inputs.characters;
  const process: Process = {
    builtins: loadBuiltins(),
    steps: -allowance,
    nowMs,
    place: () => inputs.place,
    nextInput: () => takeInput(inputs),
    printError: (text) => output.print(text, 2),
  };
  let scope: Scope = { process, level: 0 };
  for (const [name, value] of state.variables) scope = withVariable(scope, name, value);
  state.hasFailed = false;
  state.paused = undefined;
  try {
    for (const value of valuesOf(program, input, scope)) {
      output.print(format(value, state.options), 1);
      state.resultStatus = isTruthy(value) ? 0 : 1;
      if (output.printed < Math.max(FIRST_PAUSE, 16 * output.skipped)) continue;
      state.paused = { printed: output.printed, nowMs };
      inputs.taken = taken;
      return false;
    }
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    const place = inputs.place === undefined ? '<unknown>' : `${inputs.place.filename}:${inputs.place.line}`;
    const note = typeof error.value === 'string' ? '' : ' (not a string)';
    output.print(`jq: error (at ${place})${note}: ${toText(error.value)}\n`, 2);
    state.hasFailed = true;
  } finally {
    output.flush();
    run.me.burst += (process.steps + allowance) >> 8;
  }
  return true;
}

/** Collects the results for one input, so that they are written at once. */
class Output {
  /** Characters so far, with the skipped ones. */
  printed = 0;
  readonly skipped: number;
  readonly #run: ShellRun;
  #text = '';

  constructor(run: ShellRun, skipped: number) {
    this.#run = run;
    this.skipped = skipped;
  }

  print(text: string, fd: 1 | 2): void {
    this.printed += text.length;
    checkSize(this.printed, MAX_CHARACTERS);
    if (this.printed <= this.skipped) return;
    if (fd === 1) this.#text += text;
    else {
      this.flush();
      write(this.#run, text, 2);
    }
  }

  flush(): void {
    write(this.#run, this.#text);
    this.#text = '';
  }
}

function format(value: Value, { flags, indent }: JqOptions): string {
  const end = flags.has('raw-output0') ? '\0' : flags.has('join-output') ? '' : '\n';
  const isRaw = end !== '\n' || flags.has('raw-output');
  if (typeof value === 'string' && isRaw && !flags.has('ascii-output')) {
    if (end === '\0' && value.includes(end)) fail('Cannot dump a string containing NUL with --raw-output0 option');
    return value + end;
  }
  const hasColors = flags.has('color-output') && !flags.has('monochrome-output');
  const text = toJson(value, { indent, sortsKeys: flags.has('sort-keys'), hasColors }) + end;
  if (!flags.has('ascii-output')) return text;
  return text.replace(/[\x80-\uffff]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
