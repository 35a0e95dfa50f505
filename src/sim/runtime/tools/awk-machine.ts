/** Runs the instructions of an awk program. Its state is plain data, so it can wait in the middle of an expression. */
import { checkLimit } from '../../api/limit.ts';
import { MOST_ITEMS } from '../shell/memory.ts';
import { reap, spawn } from '../shell/processes.ts';
import { keepOpen, openFile, write } from '../shell/streams.ts';
import { type Run, ShellError, type Wait } from '../shell/task.ts';
import { TURN } from '../shell/tool.ts';
import { closeChannel, inputFrom, newInput, outputTo, readRecord } from './awk-channels.ts';
import { type AwkCode, compileAwk, type Instruction, type Place } from './awk-code.ts';
import { AWK_FUNCTIONS, replaced } from './awk-functions.ts';
import { unescapeText } from './awk-program.ts';
import {
  type Awk,
  fieldsOf,
  formatAll,
  getGlobal,
  isAssignment,
  isTrue,
  keysOf,
  numberOf,
  operate,
  rejoin,
  type Scope,
  seen,
  setRecord,
  textOf,
  type Value,
  type Values,
} from './awk-values.ts';
import { fail } from './options.ts';
import { regexOf } from './regex.ts';

/** Number of instructions before other tasks get their turn. */
const SLICE = 50_000;
const MOST_CALLS = 10_000;

interface Machine {
  readonly run: Run;
  readonly state: Awk;
  readonly program: AwkCode;
}

export function runAwk(run: Run, state: Awk): number | Wait {
  const program = compileAwk(state.text);
  const machine: Machine = { run, state, program };
  for (let left = SLICE; state.stage !== 'over'; ) {
    if (state.at < 0) {
      const wait = begin(machine);
      if (wait !== undefined) return wait;
      continue;
    }
    if (--left < 0) {
      run.me.burst += SLICE / 50;
      return TURN;
    }
    const wait = step(machine, program.code[state.at++]!);
    if (wait === undefined) continue;
    // Repeat this instruction when the wait is over.
    state.at--;
    return wait;
  }
  for (const name of state.channels.keys()) {
    const closed = closeChannel(run, state, name);
    if (typeof closed !== 'number') return closed;
  }
  return state.status;
}

/** Continues with the next record, or with the next part of the program. */
function begin({ run, state, program: { starts } }: Machine): Wait | undefined {
  if (state.stage === 'record') {
    if (starts.record === undefined && starts.END === undefined) {
      state.stage = 'over';
      return undefined;
    }
    const record = nextRecord(run, state);
    if (record === null) return { k: 'input', fd: state.input!.fd };
    if (record === undefined) state.stage = 'END';
    else {
      setRecord(state, record);
      if (starts.record !== undefined) state.at = starts.record;
      return undefined;
    }
  }
  const start = starts[state.stage as 'BEGIN' | 'END'];
  if (start === undefined) state.stage = state.stage === 'BEGIN' ? 'record' : 'over';
  else state.at = start;
  return undefined;
}

/** @returns the next record: null if it has not arrived yet, undefined at the end of input */
function nextRecord(run: Run, state: Awk): string | null | undefined {
  for (;;) {
    if (state.input === undefined) {
      const file = state.files.shift();
      if (file === undefined) return undefined;
      if (file !== '-' && isAssignment(file)) {
        state.globals.set(file.slice(0, file.indexOf('=')), seen(unescapeText(file.slice(file.indexOf('=') + 1))));
        if (state.files.length === 0 && !state.hasInput) state.files.push('-');
        continue;
      }
      const stream = file === '-' ? undefined : openFile(run, file, 'read');
      if (typeof stream === 'string') {
        state.status = fail(run, `awk: ${file}: ${stream === 'no such file' ? 'No such file or directory' : stream}`);
        continue;
      }
      state.input = newInput(stream === undefined ? 0 : keepOpen(run, stream));
      state.globals.set('FILENAME', file === '-' ? '' : file);
      state.globals.set('FNR', 0);
    }
    const record = readRecord(run, state, state.input);
    if (record === null) return null;
    if (record !== undefined) {
      for (const name of ['NR', 'FNR']) state.globals.set(name, numberOf(getGlobal(state, name)) + 1);
      return record;
    }
    state.input = undefined;
  }
}

function scopeOf({ calls, globals }: Awk, name: string): Scope {
  const locals = calls.at(-1)?.locals;
  return locals?.has(name) === true ? locals : globals;
}

function arrayOf(state: Awk, name: string): Values {
  const scope = scopeOf(state, name);
  const known = scope.get(name);
  if (known instanceof Map) return known;
  if (known !== undefined && known !== '') throw new ShellError('cmd. line:1: Not an array');
  const array: Values = new Map();
  scope.set(name, array);
  return array;
}

/** @param address  the number of a field, or the key of an array item */
function load(state: Awk, place: Place, address: Value): Value {
  if (place.k === 'name') {
    if (place.name === 'NF') return fieldsOf(state).length;
    const value = scopeOf(state, place.name).get(place.name);
    if (value instanceof Map) throw new ShellError('cmd. line:1: Not a scalar');
    return value;
  }
  if (place.k === 'item') {
    const array = arrayOf(state, place.name);
    const key = address as string;
    if (!array.has(key)) array.set(key, undefined);
    return array.get(key);
  }
  const index = Math.trunc(numberOf(address));
  if (index < 0) throw new ShellError('cmd. line:1: Access to negative field');
  if (index === 0) return seen(state.record);
  const field = fieldsOf(state)[index - 1];
  return field === undefined ? undefined : seen(field);
}

function store(state: Awk, place: Place, address: Value, value: Value): void {
  if (place.k === 'item') {
    arrayOf(state, place.name).set(address as string, value);
    return;
  }
  if (place.k === 'name' && place.name !== 'NF') {
    scopeOf(state, place.name).set(place.name, value);
    return;
  }
  const index = place.k === 'name' ? -1 : Math.trunc(numberOf(address));
  if (index === 0) {
    setRecord(state, textOf(state, value));
    return;
  }
  const fields = fieldsOf(state);
  const count = index < 0 ? Math.trunc(numberOf(value)) : Math.max(fields.length, index);
  if (count < 0) throw new ShellError('cmd. line:1: NF set to negative value');
  checkLimit(count, MOST_ITEMS, 'fields in awk');
  while (fields.length < count) fields.push('');
  fields.length = count;
  if (index > 0) fields[index - 1] = textOf(state, value);
  rejoin(state);
}

function step(machine: Machine, instruction: Instruction): Wait | undefined {
  const { run, state } = machine;
  const { stack } = state;
  switch (instruction.o) {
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
      const { place, keeps } = instruction;
      const address = place.k === 'name' ? undefined : keeps ? stack.at(-1) : stack.pop();
      stack.push(load(state, place, address));
      return undefined;
    }
    case 'store': {
      const value = stack.pop();
      store(state, instruction.place, instruction.place.k === 'name' ? undefined : stack.pop(), value);
      stack.push(value);
      return undefined;
    }
    case 'step': {
      const { place, by, isFirst } = instruction;
      const address = place.k === 'name' ? undefined : stack.pop();
      const before = numberOf(load(state, place, address));
      store(state, place, address, before + by);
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
      stack.push(operator === '!' ? (isTrue(value) ? 0 : 1) : operator === '-' ? -numberOf(value) : numberOf(value));
      return undefined;
    }
    case 'match': {
      const pattern = instruction.pattern ?? textOf(state, stack.pop());
      stack.push(regexOf(pattern, true).test(textOf(state, stack.pop())) ? 1 : 0);
      return undefined;
    }
    case 'has':
      stack.push(arrayOf(state, instruction.name).has(stack.pop() as string) ? 1 : 0);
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
      state.loops.push({ keys: keysOf(arrayOf(state, instruction.array)), at: 0 });
      return undefined;
    case 'next-key': {
      const loop = state.loops.at(-1)!;
      const key = loop.keys[loop.at++];
      if (key !== undefined) store(state, { k: 'name', name: instruction.name }, undefined, seen(key));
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
      if (instruction.hasKey) array.delete(stack.pop() as string);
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
      leave(state, instruction);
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

function leave(state: Awk, { how, hasValue }: Extract<Instruction, { o: 'leave' }>): void {
  if (hasValue) state.status = numberOf(state.stack.pop()) & 255;
  state.calls.length = 0;
  state.loops.length = 0;
  const { stage } = state;
  finish(state);
  if (how === 'nextfile') state.input = undefined;
  // After `exit`, the END rules still run, unless it was called in one of them.
  else if (how === 'exit') state.stage = stage === 'END' ? 'over' : 'END';
}

function invoke({ state, program }: Machine, { name, arrays }: Extract<Instruction, { o: 'invoke' }>): void {
  const { at, params } = program.functions[name]!;
  if (state.calls.length >= MOST_CALLS) throw new ShellError('cmd. line:1: functions call each other without an end');
  const locals: Scope = new Map();
  const values = state.stack.splice(state.stack.length - arrays.filter((array) => array === undefined).length);
  for (const [index, param] of params.entries()) {
    const array = arrays[index];
    locals.set(param, array === undefined ? values.shift() || undefined : arrayOf(state, array));
  }
  state.calls.push({ locals, returnTo: state.at, loops: state.loops.length });
  state.at = at;
}

function replace(state: Awk, { place, isGlobal, pattern }: Extract<Instruction, { o: 'replace' }>): void {
  const { stack } = state;
  const replacement = textOf(state, stack.pop());
  const regex = regexOf(pattern ?? textOf(state, stack.pop()), true, isGlobal ? 'g' : '');
  const address = place.k === 'name' ? undefined : stack.pop();
  const { text, count } = replaced(textOf(state, load(state, place, address)), regex, replacement);
  if (count > 0) store(state, place, address, text);
  stack.push(count);
}

function print({ run, state }: Machine, { isFormatted, count, how }: Extract<Instruction, { o: 'print' }>): void {
  const { stack } = state;
  const target = how === '' ? '' : textOf(state, stack.pop());
  const values = stack.splice(stack.length - count);
  const separator = (name: string) => textOf(state, getGlobal(state, name));
  const shown = count === 0 ? state.record : values.map((value) => textOf(state, value, 'OFMT')).join(separator('OFS'));
  const text = isFormatted ? formatAll(state, textOf(state, values[0]), values.slice(1)) : shown + separator('ORS');
  write(run, text, how === '' ? 1 : outputTo(run, state, target, how));
}

function call(machine: Machine, { name, count, array }: Extract<Instruction, { o: 'call' }>): Wait | undefined {
  const { run, state } = machine;
  const { stack } = state;
  const args = stack.slice(stack.length - count);
  let result: Value;
  if (name === 'system' || name === 'close') {
    const outcome =
      name === 'system' ? system(run, state, textOf(state, args[0])) : closeChannel(run, state, textOf(state, args[0]));
    if (typeof outcome !== 'number') return outcome;
    result = outcome;
  } else {
    const own = Object.hasOwn(AWK_FUNCTIONS, name) ? AWK_FUNCTIONS[name] : undefined;
    if (own === undefined) throw new ShellError('cmd. line:1: Call to undefined function');
    const named = array === undefined ? undefined : scopeOf(state, array).get(array);
    const isText = name === 'length' && array !== undefined && !(named instanceof Map);
    result = isText
      ? own(state, [load(state, { k: 'name', name: array }, undefined)], run, undefined)
      : own(state, args, run, array === undefined ? undefined : arrayOf(state, array));
  }
  stack.length -= count;
  stack.push(result);
  return undefined;
}

function system(run: Run, state: Awk, command: string): number | Wait {
  if (state.child === 0) state.child = spawn(run, ['sh', '-c', command]);
  if (run.me.tasks.has(state.child)) return { k: 'children', pids: [state.child] };
  const status = reap(run, state.child);
  state.child = 0;
  return status > 128 && status < 160 ? 0 : status;
}

function getline({ run, state }: Machine, { place, from }: Extract<Instruction, { o: 'getline' }>): Wait | undefined {
  const { stack } = state;
  const source = from === 'input' ? '' : textOf(state, stack.at(-1));
  const input = from === 'input' ? undefined : inputFrom(run, state, source, from === 'command');
  const record =
    from === 'input' ? nextRecord(run, state) : input === undefined ? undefined : readRecord(run, state, input);
  if (record === null) return { k: 'input', fd: (input ?? state.input)!.fd };
  if (from !== 'input') stack.pop();
  const address = place === undefined || place.k === 'name' ? undefined : stack.pop();
  if (record !== undefined) {
    if (place === undefined) setRecord(state, record);
    else store(state, place, address, seen(record));
  }
  stack.push(record !== undefined ? 1 : from === 'file' && input === undefined ? -1 : 0);
  return undefined;
}
