/** `maxmemory`: before a command, redis evicts keys by its policy, or refuses to store more. @source redis src/evict.c */
import { databasesOf, error, type RedisReply, type RedisStore, type RedisValue } from './store.ts';

/** What an empty server uses, and what it needs for each key and each element beyond their text. */
const IDLE_BYTES = 1_000_000;
const KEY_BYTES = 64;
const ELEMENT_BYTES = 8;

const GROWING = /^(append|decr|decrby|hset|incr|incrby|lpush|rpush|sadd|set)$/i;

function bytesOf(key: string, value: RedisValue): number {
  const texts = typeof value === 'string' ? [value] : value instanceof Map ? [...value].flat() : [...value];
  return texts.reduce((sum, text) => sum + text.length + ELEMENT_BYTES, KEY_BYTES + key.length);
}

function allKeys(store: RedisStore) {
  return [...databasesOf(store)].flatMap(([database, values]) =>
    Array.from(values, ([key, { value, expiresAtMs }]) => ({ database, key, expiresAtMs, bytes: bytesOf(key, value) })),
  );
}

export const usedBytes = (store: RedisStore) => allKeys(store).reduce((sum, { bytes }) => sum + bytes, IDLE_BYTES);

/**
 * The keys of a database are in the order of their last use, so the first ones go first.
 * @returns the refusal of the command, if there is no room for it
 */
export function makeRoom(
  store: RedisStore,
  name: string,
  evict: (database: number, key: string) => void,
): RedisReply | undefined {
  const limit = Number(store.settings.get('maxmemory'));
  if (!(limit > 0) || !GROWING.test(name)) return undefined;
  let excess = usedBytes(store) - limit;
  if (excess <= 0) return undefined;
  const policy = store.settings.get('maxmemory-policy') ?? '';
  if (!/^noeviction$|-(lru|random|ttl)$/.test(policy))
    return error(`ERR not simulated: eviction by the policy ${policy}`);
  const keys = allKeys(store).filter(({ expiresAtMs }) =>
    policy.startsWith(expiresAtMs < Number.MAX_VALUE ? '' : 'allkeys'),
  );
  if (policy === 'volatile-ttl') keys.sort((a, b) => a.expiresAtMs - b.expiresAtMs);
  for (const { database, key, bytes } of policy === 'noeviction' ? [] : keys) {
    evict(database, key);
    excess -= bytes;
    if (excess <= 0) return undefined;
  }
  return error("OOM command not allowed when used memory > 'maxmemory'.");
}
