/** Connects kubectl's tasks with the shell's promises. */
import { Concurrent, type Stream, type Task } from '../../../sim/k8s/kubectl/task.ts';
import type { Gateway } from './gateway.ts';

/** Runs a task that waits for promises. @param gateway  needed if parts of the task run concurrently */
export async function perform<T>(task: Task<T>, gateway?: Gateway): Promise<T> {
  let step = task.next();
  while (step.done !== true) {
    const { value } = step;
    let answer: unknown;
    if (value instanceof Concurrent) gateway?.holdTime();
    try {
      answer = await (value instanceof Concurrent
        ? Promise.all(value.tasks.map((each) => perform(each, gateway)))
        : value);
    } catch (error) {
      step = task.throw(error);
      continue;
    }
    step = task.next(answer);
  }
  return step.value;
}

export function* awaiting<T>(promise: Promise<T>): Task<T> {
  return (yield promise) as T;
}

/** Converts an asynchronous function to one that returns a task, for kubectl. */
export function asTask<A extends readonly unknown[], T>(ask: (...args: A) => Promise<T>): (...args: A) => Task<T> {
  return (...args) => awaiting(ask(...args));
}

export function streamOf<T>(items: AsyncIterable<T>): Stream<T> {
  const iterator = items[Symbol.asyncIterator]();
  return {
    *next() {
      const { done, value } = yield* awaiting(iterator.next());
      return done === true ? undefined : value;
    },
    *close() {
      yield* awaiting(Promise.resolve(iterator.return?.()));
    },
  };
}
