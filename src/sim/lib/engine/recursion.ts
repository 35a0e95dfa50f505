/**
 * Recursion that does not use the engine's call stack, so that it goes equally deep everywhere. A recursive function is a generator. It
 * calls others with `yield*`, and each cycle of such calls must pass through `descend`.
 *
 * @example
 * function* sizeOf(tree: Tree): Recursion<number> {
 *   let size = 1;
 *   for (const child of tree.children) size += yield* descend(sizeOf(child));
 *   return size;
 * }
 * const size = complete(sizeOf(root), 'levels in a tree');
 */
import { limitExceeded } from '../limit.ts';

export type Recursion<Result> = Generator<Call<unknown>, Result, undefined>;

/** Limits the memory of the calls that wait. */
const MAX_LEVELS = 250_000;

/** A call that `complete` runs. `yield*` waits for its result. */
export class Call<Result> {
  readonly work: Recursion<Result>;
  result!: Result;

  constructor(work: Recursion<Result>) {
    this.work = work;
  }

  *[Symbol.iterator](): Recursion<Result> {
    yield this;
    return this.result;
  }
}

export function descend<Result>(work: Recursion<Result>): Call<Result> {
  return new Call(work);
}

/**
 * Runs a recursive function to its end. An error passes through the callers, which can catch it.
 * @param what  the unit and the place of the limit: `levels of nesting in awk`
 * @throws LimitError, which the callers do not see
 */
export function complete<Result>(work: Recursion<Result>, what: string): Result {
  const first = new Call(work);
  const calls: Call<unknown>[] = [first];
  let failure: { readonly error: unknown } | undefined;
  for (let call = calls.at(-1); call !== undefined; call = calls.at(-1)) {
    try {
      const step = failure === undefined ? call.work.next() : call.work.throw(failure.error);
      failure = undefined;
      if (step.done) {
        call.result = step.value;
        calls.pop();
      } else calls.push(step.value);
    } catch (error) {
      failure = { error };
      calls.pop();
    }
    if (calls.length > MAX_LEVELS) throw limitExceeded(MAX_LEVELS, what);
  }
  if (failure !== undefined) throw failure.error;
  return first.result;
}

/** `map` with a recursive function. */
export function* mapEach<Item, Result>(
  items: Iterable<Item>,
  change: (item: Item, at: number) => Recursion<Result>,
): Recursion<Result[]> {
  const results: Result[] = [];
  for (const item of items) results.push(yield* descend(change(item, results.length)));
  return results;
}
