/** Runs the instructions of an awk program. Its state is plain data, so it can wait in the middle of an expression. */
import { checkLimit } from '../../../lib/limit.ts';
import { reap, spawn } from '../../interpreter/processes.ts';
import { awaitsMemory, holdBuffer, ITEM_BYTES, noteMemory } from '../../memory.ts';
import { PIPE_SIZE, write } from '../../streams.ts';
import type { ShellRun, Wait } from '../../task.ts';
import { TURN } from '../../tool.ts';
import { keysOf } from './arrays.ts';
import { closeChannel, endFile, inputFrom, nextRecord, outputTo, readRecord } from './channels.ts';
import { type AwkCode, codeOf, type Instruction } from './code.ts';
import { AWK_FUNCTIONS, replaced } from './functions.ts';
import { AwkError, signatureOf } from './syntax.ts';
import {
  type Awk,
  formatAll,
  getGlobal,
  inputValue,
  isTrue,
  matcherFor,
  numberOf,
  operandOf,
  operate,
  type Scope,
  setRecord,
  textOf,
  type Value,
} from './values.ts';
import { arrayOf, isArrayName, load, store } from './variables.ts';

/** Number of instructions before other tasks get their turn. */
const SLICE = 50_000;
const MAX_CALLS = 10_000;

interface Machine {
  readonly run: ShellRun;
  readonly state: Awk;
  readonly program: AwkCode;
  /** Output by file descriptor. It is written before anything else can see it. */
  readonly unwritten: Map<number, string>;
}

export function runAwk(run: ShellRun, state: Awk): number | Wait {
  const machine: Machine = { run, state, program: codeOf(state), unwritten: new Map() };
  try {
    return runSlice(machine);
  } finally {
    flush(machine);
  }
}

function flush({ run, unwritten }: Machine): void {
  for (const [fd, text] of unwritten) write(run, text, fd);
  unwritten.clear();
}

function runSlice(machine: Machine): number | Wait {
  const { run, state, program } = machine;
  for (let left = SLICE; state.stage !== 'over'; ) {
    if (--left < 0) {
      run.me.burst += SLICE / 50;
      return TURN;
    }
    if (awaitsMemory(run.me)) {
      holdBuffer(run, bytesOf(run, state.globals));
      return TURN;
    }
    if (state.at < 0) {
      const wait = begin(machine);
      if (wait !== undefined) return wait;
      continue;
    }
    const wait = step(machine, program.code[state.at++]!);
    if (wait === undefined) continue;
    // Repeat this instruction when the wait is over.
    state.at--;
    return wait;
  }
  flush(machine);
  for (const name of state.channels.keys()) {
    const closed = closeChannel(run, state, name);
    if (typeof closed !== 'number') return closed;
  }
  return state.status;
}

/** The memory of its variables. Adding it up is work, like running the program. */
function bytesOf(run: ShellRun, scope: Scope): number {
  run.me.burst += scope.size >> 8;
  let bytes = 0;
  for (const value of scope.values()) {
    if (value instanceof Map) bytes += value.size * ITEM_BYTES + bytesOf(run, value);
    else bytes += typeof value === 'object' ? value.text.length : typeof value === 'string' ? value.length : 0;
  }
  return bytes;
}

/** Continues with the next record, or with the next part of the program. */
function begin(machine: Machine): Wait | undefined {
  const { run, state } = machine;
  const { starts } = machine.program;
  if (state.stage === 'record') {
    if (starts.record === undefined && starts.END === undefined) {
      state.stage = 'over';
      return undefined;
    }
    if (!state.input?.rest) flush(machine);
    const record = nextRecord(run, state);
    if (record === null) return { k: 'input', fd: state.input!.fd };
    if (record === undefined) state.stage = 'END';
    else {
      setRecord(state, record);
      if (starts.record !== undefined) state.at = starts.record;
      return undefined;
    }
  }
  const start = state.stage === 'BEGIN' ? starts.BEGIN : starts.END;
  if (start === undefined) state.stage = state.stage === 'BEGIN' ? 'record' : 'over';
  else state.at = start;
  return undefined;
}

function step(machine: Machine, instruction: Instruction): Wait | undefined {
  const { run, state } = machine;
  const { stack } = state;
  switch (instruction.kind) {
    case 'push':
      stack.push(instruction.value);
      return undefined;
    case 'pop':
      stack.pop();
      return undefined;
    case 'key': {
      if (instruction.count === 1) {
        stack.push(textOf(state, stack.pop()));
        return undefined;
      }
      const parts = stack.splice(stack.length - instruction.count);
      stack.push(parts.map((part) => textOf(state, part)).join(textOf(state, getGlobal(state, 'SUBSEP'))));
      return undefined;
    }
    case 'load': {
      const { lvalue, keeps } = instruction;
      const address = lvalue.kind === 'name' ? undefined : keeps ? stack.at(-1) : stack.pop();
      const isArray = instruction.isArgument && lvalue.kind === 'name' && isArrayName(state, lvalue.name);
      stack.push(isArray ? undefined : load(state, lvalue, address));
      return undefined;
    }
    case 'store': {
      const value = stack.pop();
      store(state, instruction.lvalue, instruction.lvalue.kind === 'name' ? undefined : stack.pop(), value);
      noteMemory(
        run,
        (instruction.lvalue.kind === 'name' ? 0 : ITEM_BYTES) + (typeof value === 'string' ? value.length : 0),
      );
      stack.push(value);
      return undefined;
    }
    case 'step': {
      const { lvalue, by, isFirst } = instruction;
      const address = lvalue.kind === 'name' ? undefined : stack.pop();
      const before = numberOf(load(state, lvalue, address));
      store(state, lvalue, address, before + by);
      stack.push(isFirst ? before + by : before);
      return undefined;
    }
    case 'binary': {
      const right = stack.pop();
      stack.push(operate(state, instruction.operator, stack.pop(), right));
      return undefined;
    }
    case 'unary': {
      const value = stack.pop();
      const { operator } = instruction;
      stack.push(
        operator === '!'
          ? isTrue(value)
            ? 0
            : 1
          : operator === '-'
            ? -operandOf(state, value)
            : operandOf(state, value),
      );
      return undefined;
    }
    case 'match': {
      const pattern = instruction.pattern ?? textOf(state, stack.pop());
      stack.push(matcherFor(state, pattern).test(textOf(state, stack.pop())) ? 1 : 0);
      return undefined;
    }
    case 'has':
      stack.push(arrayOf(state, instruction.name).has(textOf(state, stack.pop())) ? 1 : 0);
      return undefined;
    case 'jump':
      state.at = instruction.to;
      return undefined;
    case 'jump-if':
      if (isTrue(stack.pop())) state.at = instruction.to;
      return undefined;
    case 'jump-unless':
      if (!isTrue(stack.pop())) state.at = instruction.to;
      return undefined;
    case 'each':
      state.loops.push({ keys: keysOf(state, arrayOf(state, instruction.array)), at: 0 });
      return undefined;
    case 'next-key': {
      const loop = state.loops.at(-1)!;
      const key = loop.keys[loop.at++];
      if (key !== undefined) store(state, { kind: 'name', name: instruction.name }, undefined, inputValue(key));
      else {
        state.loops.pop();
        state.at = instruction.end;
      }
      return undefined;
    }
    case 'end-each':
      state.loops.pop();
      return undefined;
    case 'delete': {
      const array = arrayOf(state, instruction.name);
      if (instruction.hasKey) array.delete(textOf(state, stack.pop()));
      else array.clear();
      return undefined;
    }
    case 'in-range':
      stack.push(state.ranges.includes(instruction.rule) ? 1 : 0);
      return undefined;
    case 'set-range':
      if (instruction.isOn) state.ranges.push(instruction.rule);
      else state.ranges.splice(state.ranges.indexOf(instruction.rule), 1);
      return undefined;
    case 'invoke':
      invoke(machine, instruction);
      return undefined;
    case 'return': {
      const call = state.calls.pop()!;
      state.loops.length = call.loops;
      state.at = call.returnTo;
      return undefined;
    }
    case 'replace':
      replace(state, instruction);
      return undefined;
    case 'print':
      print(machine, instruction);
      return undefined;
    case 'call':
      return call(machine, instruction);
    case 'getline':
      return getline(machine, instruction);
    case 'leave':
      leave(machine, instruction);
      return undefined;
    case 'end':
      finish(state);
      if (run.task.writeError !== '') state.stage = 'over';
  }
  return undefined;
}

/** Ends a part of the program, or the rules for one record. */
function finish(state: Awk): void {
  state.at = -1;
  state.stack.length = 0;
  if (state.stage === 'BEGIN') state.stage = 'record';
  else if (state.stage === 'END') state.stage = 'over';
}

function leave({ run, state }: Machine, { how, hasValue }: Extract<Instruction, { kind: 'leave' }>): void {
  if (hasValue) state.status = numberOf(state.stack.pop()) & 255;
  state.calls.length = 0;
  state.loops.length = 0;
  const { stage } = state;
  finish(state);
  if (how === 'nextfile') endFile(run, state);
  // After `exit`, the END rules still run, unless it was called in one of them.
  else if (how === 'exit') state.stage = stage === 'END' ? 'over' : 'END';
}

function invoke(
  { state, program }: Machine,
  { name, arrays, variables }: Extract<Instruction, { kind: 'invoke' }>,
): void {
  const { at, params } = program.functions[name]!;
  checkLimit(state.calls.length + 1, MAX_CALLS, 'levels of nesting in awk');
  const locals: Scope = new Map();
  const values = state.stack.splice(state.stack.length - arrays.filter((array) => array === undefined).length);
  for (const [index, param] of params.entries()) {
    const value = arrays[index] === undefined ? values.shift() : undefined;
    const variable = variables[index];
    const isArray = variable !== undefined && (arrays[index] !== undefined || isArrayName(state, variable));
    locals.set(param, isArray ? arrayOf(state, variable) : value);
  }
  state.calls.push({ locals, returnTo: state.at, loops: state.loops.length });
  state.at = at;
}

function replace(state: Awk, { lvalue, isGlobal, pattern }: Extract<Instruction, { kind: 'replace' }>): void {
  const { stack } = state;
  const replacement = textOf(state, stack.pop());
  const source = pattern ?? textOf(state, stack.pop());
  const address = lvalue.kind === 'name' ? undefined : stack.pop();
  const { text, count } = replaced(state, textOf(state, load(state, lvalue, address)), source, replacement, isGlobal);
  if (count > 0) store(state, lvalue, address, text);
  stack.push(count);
}

function print(machine: Machine, { isFormatted, count, how }: Extract<Instruction, { kind: 'print' }>): void {
  const { run, state, unwritten } = machine;
  const { stack } = state;
  const target = how === '' ? '' : textOf(state, stack.pop());
  const values = stack.splice(stack.length - count);
  const separator = (name: string) => textOf(state, getGlobal(state, name));
  const shown = () =>
    count === 0 ? state.record : values.map((value) => textOf(state, value, 'OFMT')).join(separator('OFS'));
  const text = isFormatted ? formatAll(state, textOf(state, values[0]), values.slice(1)) : shown() + separator('ORS');
  const fd = how === '' ? 1 : outputTo(run, state, target, how);
  const all = (unwritten.get(fd) ?? '') + text;
  unwritten.set(fd, all);
  if (fd === 2 || all.length > PIPE_SIZE) flush(machine);
}

function call(machine: Machine, { name, count, arrays }: Extract<Instruction, { kind: 'call' }>): Wait | undefined {
  const { run, state } = machine;
  const { stack } = state;
  const args = stack.slice(stack.length - count);
  let result: Value;
  if (name === 'system' || name === 'close') {
    flush(machine);
    const outcome =
      name === 'system' ? system(run, state, textOf(state, args[0])) : closeChannel(run, state, textOf(state, args[0]));
    if (typeof outcome !== 'number') return outcome;
    result = outcome;
  } else {
    const signature = signatureOf(name, state.isGnu === true);
    if (signature === undefined) throw new AwkError(`function \`${name}' not defined`, 'Call to undefined function');
    const [first] = arrays;
    const isScalar = first !== undefined && signature.includes('e') && !isArrayName(state, first);
    if (isScalar) args.push(load(state, { kind: 'name', name: first }, undefined));
    result = AWK_FUNCTIONS[name]!(state, args, isScalar ? [] : arrays.map((array) => arrayOf(state, array)), run);
  }
  stack.length -= count;
  stack.push(result);
  return undefined;
}

function system(run: ShellRun, state: Awk, command: string): number | Wait {
  if (state.child === 0) state.child = spawn(run, ['sh', '-c', command]);
  if (run.me.tasks.has(state.child)) return { k: 'children', pids: [state.child] };
  const status = reap(run, state.child);
  state.child = 0;
  return status > 128 && status < 160 && !state.isGnu ? 0 : status;
}

function getline(machine: Machine, { lvalue, from }: Extract<Instruction, { kind: 'getline' }>): Wait | undefined {
  const { run, state } = machine;
  const { stack } = state;
  if (from !== 'input' && !state.channels.has(textOf(state, stack.at(-1)))) flush(machine);
  const source = from === 'input' ? '' : textOf(state, stack.at(-1));
  const input = from === 'input' ? undefined : inputFrom(run, state, source, from === 'command');
  const record =
    from === 'input' ? nextRecord(run, state) : input === undefined ? undefined : readRecord(run, state, input);
  if (record === null) return { k: 'input', fd: (input ?? state.input)!.fd };
  if (from !== 'input') stack.pop();
  const address = lvalue === undefined || lvalue.kind === 'name' ? undefined : stack.pop();
  if (record !== undefined) {
    if (lvalue === undefined) setRecord(state, record);
    else store(state, lvalue, address, inputValue(record));
  }
  stack.push(record !== undefined ? 1 : from === 'file' && input === undefined ? -1 : 0);
  return undefined;
}
