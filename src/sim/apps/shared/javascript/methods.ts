/** Methods of strings and arrays, with functions of the script as callbacks. */
import type { Recursion } from '../../../lib/engine/recursion.ts';
import { checkLimit } from '../../../lib/limit.ts';
import { numberOf, textOf, type Value } from './values.ts';

type ToCallback = (value: Value) => (...args: Value[]) => Value;
type Method<Self> = (self: Self, args: readonly Value[], back: ToCallback) => Value;

/** Limit for the length of strings and arrays, which protects the memory of the simulator. */
const MAX_SCRIPT_LENGTH = 10_000_000;

/** @returns the length, if a string or an array may have it */
export function checkedLength(length: number): number {
  checkLimit(length, MAX_SCRIPT_LENGTH, 'characters or items in a value of a script');
  return length;
}

const index = (value: Value) => (value === undefined ? undefined : numberOf(value));

export const textMethods: Readonly<Record<string, Method<string>>> = {
  charAt: (self, [at]) => self.charAt(numberOf(at)),
  concat: (self, args) => self + args.map(textOf).join(''),
  endsWith: (self, [part]) => self.endsWith(textOf(part)),
  includes: (self, [part]) => self.includes(textOf(part)),
  indexOf: (self, [part]) => self.indexOf(textOf(part)),
  padEnd: (self, [size, fill]) => self.padEnd(checkedLength(numberOf(size)), fill === undefined ? ' ' : textOf(fill)),
  padStart: (self, [size, fill]) =>
    self.padStart(checkedLength(numberOf(size)), fill === undefined ? ' ' : textOf(fill)),
  repeat: (self, [count]) => {
    checkedLength(numberOf(count) * self.length);
    return self.repeat(Math.max(0, numberOf(count)));
  },
  replace: (self, [part, by]) => self.replace(textOf(part), () => textOf(by)),
  replaceAll: (self, [part, by]) => self.replaceAll(textOf(part), () => textOf(by)),
  slice: (self, [from, to]) => self.slice(index(from), index(to)),
  split: (self, [by]) => (by === undefined ? [self] : self.split(textOf(by))),
  startsWith: (self, [part]) => self.startsWith(textOf(part)),
  substring: (self, [from, to]) => self.substring(numberOf(from), index(to)),
  toLowerCase: (self) => self.toLowerCase(),
  toUpperCase: (self) => self.toUpperCase(),
  trim: (self) => self.trim(),
};

export const arrayMethods: Readonly<Record<string, Method<Value[]>>> = {
  concat: (self, args) => self.concat(...args.map((arg) => (Array.isArray(arg) ? arg : [arg]))),
  includes: (self, [item]) => self.includes(item),
  indexOf: (self, [item]) => self.indexOf(item),
  join: (self, [by]) =>
    self
      .map((item) => (item === undefined || item === null ? '' : textOf(item)))
      .join(by === undefined ? ',' : textOf(by)),
  pop: (self) => self.pop(),
  push: (self, args) => self.push(...args),
  reverse: (self) => self.reverse(),
  shift: (self) => self.shift(),
  slice: (self, [from, to]) => self.slice(index(from), index(to)),
  sort: (self, [order], back) => (order === undefined ? self.sort() : self.sort((a, b) => numberOf(back(order)(a, b)))),
};

type Callback = (...args: Value[]) => Recursion<Value>;

/** Methods of arrays whose first argument is a function of the script, which may call them again. */
export const callbackMethods: Readonly<
  Record<string, (self: Value[], args: readonly Value[], back: Callback) => Recursion<Value>>
> = {
  *every(self, _args, test) {
    for (const [at, item] of entriesOf(self)) if (!(yield* test(item, at))) return false;
    return true;
  },
  *filter(self, _args, test) {
    const kept: Value[] = [];
    for (const [at, item] of entriesOf(self)) if (yield* test(item, at)) kept.push(item);
    return kept;
  },
  *find(self, _args, test) {
    for (const [at, item] of entriesOf(self)) if (yield* test(item, at)) return item;
    return undefined;
  },
  *forEach(self, _args, each) {
    for (const [at, item] of entriesOf(self)) yield* each(item, at);
    return undefined;
  },
  *map(self, _args, change) {
    const changed = self.slice();
    for (const [at, item] of entriesOf(self)) changed[at] = yield* change(item, at);
    return changed;
  },
  *reduce(self, [, ...first], join) {
    let sum = first;
    for (const [at, item] of entriesOf(self)) sum = [sum.length === 0 ? item : yield* join(sum[0], item, at)];
    return sum[0];
  },
  *some(self, _args, test) {
    for (const [at, item] of entriesOf(self)) if (yield* test(item, at)) return true;
    return false;
  },
};

/** As in JavaScript, holes and the items that a callback appends are left out. */
function* entriesOf(list: readonly Value[]): Generator<[number, Value]> {
  for (let at = 0, { length } = list; at < length; at++) if (at in list) yield [at, list[at]];
}
