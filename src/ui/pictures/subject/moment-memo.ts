/** Many parts of a picture ask the same question, and in a large cluster the answer is expensive. */
import type { World } from '../../../sim/cluster/world.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';

/** Keeps an answer for each key until the world moves on. */
export class MomentMemo<Key, Answer extends object> {
  readonly #answers = memoizeLast<Map<Key, Answer>>();

  /** @param inputs  what `make` depends on besides the world and the key */
  read({ inputCount, kernel: { state } }: World, key: Key, make: () => Answer, ...inputs: unknown[]): Answer {
    const answers = this.#answers([state, state.steps, state.now, inputCount, ...inputs], () => new Map());
    const answer = answers.get(key) ?? make();
    answers.set(key, answer);
    return answer;
  }
}
