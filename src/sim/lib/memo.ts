/** Caches a pure function of a text. Results are frozen because they are shared. */
export function memoByText<Result extends object>(
  limit: number,
  compute: (text: string) => Result,
): (text: string) => Result {
  const known = new Map<string, Result>();
  return (text) => {
    let result = known.get(text);
    if (result === undefined) {
      result = Object.freeze(compute(text));
      if (known.size >= limit) known.clear();
      known.set(text, result);
    }
    return result;
  };
}

/** Removes entries from the front of a cache that is ordered by age, until one is not stale. So a cache holds only what recent work has used. */
export function dropStale<Key, Value>(cache: Map<Key, Value>, isStale: (value: Value) => boolean): void {
  for (const [key, value] of cache) {
    if (!isStale(value)) return;
    cache.delete(key);
  }
}
