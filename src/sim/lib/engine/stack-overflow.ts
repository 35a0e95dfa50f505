/**
 * Recursion over a user's input counts its depth, because the size of the call stack depends on the engine. The limits fit into the 500 kB of
 * a browser's worker. Where users need more levels, use `recursion.ts`.
 */
import { limitExceeded } from '../limit.ts';

/** A counted stack overflow. */
export class TooDeepError extends RangeError {}

/** Whether an error may mean that the call stack is full, by our count or the engine's. Firefox has an error of its own for that. */
export function isStackOverflow(error: unknown): boolean {
  return error instanceof RangeError || (error instanceof Error && error.name === 'InternalError');
}

/**
 * @param what  makes the error a LimitError: `levels of nesting in awk`
 * @returns a function that runs `work` one level deeper, and throws TooDeepError beyond `maxDepth` levels. The depth is 0 again after the
 *          outermost call, so a module can share one such function.
 */
export function depthLimit(maxDepth: number, what?: string): <T>(work: () => T) => T {
  let depth = 0;
  return (work) => {
    if (depth >= maxDepth) throw tooDeep(maxDepth, what);
    depth++;
    try {
      return work();
    } finally {
      depth--;
    }
  };
}

/**
 * For a tree that a loop has built, such as that of `1 + 1 + …`. It throws as `depthLimit` does.
 * @param chains  fields that add no level, because their readers follow them without recursion
 */
export function checkDepth(tree: unknown, maxDepth: number, what?: string, chains: readonly string[] = []): void {
  const isNode = (value: unknown): value is object => typeof value === 'object' && value !== null;
  let level = new Set([tree].filter(isNode));
  for (let depth = 0; level.size > 0; depth++) {
    if (depth >= maxDepth) throw tooDeep(maxDepth, what);
    const below = new Set<object>();
    for (const node of level)
      for (const [name, part] of Object.entries(node))
        if (isNode(part)) (chains.includes(name) ? level : below).add(part);
    level = below;
  }
}

function tooDeep(maxDepth: number, what: string | undefined): Error {
  return what === undefined ? new TooDeepError() : limitExceeded(maxDepth, what);
}
