/**
 * The results of a filter, computed one at a time. A stream that reads another one asks `drain` for each item, so recursion of any depth
 * needs no space on the engine's call stack.
 */

/** Most filters have one result at once, and then no generator is needed. */
export type Stream<Item> = readonly Item[] | LazyStream<Item>;

/** Yields its items. It yields a Cursor to move that on, and learns whether there was an item. It may return a stream with its last items. */
export type LazyStream<Item> = Generator<Item | Cursor<unknown>, Rest<Item>, boolean>;

// biome-ignore lint/suspicious/noConfusingVoidType: a generator without `return` returns void
type Rest<Item> = Stream<Item> | void;

/** Reads a stream: `for (const items = new Cursor(stream); yield items; ) use(items.current)`. */
export class Cursor<Item> {
  current!: Item;
  source: Iterator<Item | Cursor<unknown>, Rest<Item>, boolean>;

  constructor(stream: Stream<Item>) {
    this.source = stream[Symbol.iterator]();
  }
}

function isReady<Item>(stream: Stream<Item>): stream is readonly Item[] {
  return Array.isArray(stream);
}

/** An item passes through all cursors that wait. Beyond this many, that takes long enough to count as work. */
const FREE_LEVELS = 2_000;

/** Computes the items of a stream. @param countStep  may throw, to end work that takes too long */
export function* drain<Item>(stream: Stream<Item>, countStep: () => void): Generator<Item> {
  for (const items = new Cursor(stream); advance(items, countStep); ) yield items.current;
}

/** @returns false at the end of the stream */
function advance(first: Cursor<unknown>, countStep: () => void): boolean {
  const waiting = [first];
  let hasItem = false;
  let failure: { readonly error: unknown } | undefined;
  for (let cursor = waiting.at(-1); cursor !== undefined; cursor = waiting.at(-1)) {
    if (waiting.length > FREE_LEVELS) countStep();
    try {
      const { source } = cursor;
      // Only a generator waits for another cursor, so it has `throw`.
      const step: IteratorResult<unknown, Rest<unknown>> = failure === undefined
        ? source.next(hasItem)
        : source.throw!(failure.error);
      failure = undefined;
      if (step.done && step.value !== undefined) cursor.source = step.value[Symbol.iterator]();
      else if (step.value instanceof Cursor) waiting.push(step.value);
      else {
        hasItem = !step.done;
        cursor.current = step.value;
        waiting.pop();
      }
    } catch (error) {
      failure = { error };
      waiting.pop();
    }
  }
  if (failure !== undefined) throw failure.error;
  return hasItem;
}

/** So many direct calls fit on the stack of every engine. */
const MAX_DIRECT_CALLS = 100;
let directCalls = 0;

/** Makes a stream now, or on its first use if the call stack is deep. */
export function soon<Item>(make: () => Stream<Item>): Stream<Item> {
  if (directCalls >= MAX_DIRECT_CALLS) return later(make);
  directCalls++;
  try {
    return make();
  } finally {
    directCalls--;
  }
}

// biome-ignore lint/correctness/useYield: the body of a generator runs on its first use
function* later<Item>(make: () => Stream<Item>): LazyStream<Item> {
  return make();
}

/** `flatMap` for streams. */
export function forEach<Item, Result>(stream: Stream<Item>, next: (item: Item) => Stream<Result>): Stream<Result> {
  return isReady(stream) && stream.length === 1 ? soon(() => next(stream[0]!)) : flatMap(stream, next);
}

function* flatMap<Item, Result>(stream: Stream<Item>, next: (item: Item) => Stream<Result>): LazyStream<Result> {
  if (!isReady(stream)) for (const items = new Cursor(stream); yield items; ) yield* pass(next(items.current));
  else
    for (const [at, item] of stream.entries()) {
      if (at === stream.length - 1) return next(item);
      yield* pass(next(item));
    }
  return undefined;
}

/** Yields the items of a stream as those of the caller. */
export function* pass<Item>(stream: Stream<Item>): Generator<Item | Cursor<unknown>, void, boolean> {
  if (isReady(stream)) for (const item of stream) yield item;
  else for (const items = new Cursor(stream); yield items; ) yield items.current;
}

/** A stream whose only item is the list of all items of another. */
export function collect<Item>(stream: Stream<Item>): Stream<readonly Item[]> {
  return isReady(stream) ? [stream] : gather(stream);
}

function* gather<Item>(stream: Stream<Item>): LazyStream<readonly Item[]> {
  const all: Item[] = [];
  for (const items = new Cursor(stream); yield items; ) all.push(items.current);
  return [all];
}
