/** Aligns two versions of a list. */

/** One side is undefined for an item that was added or removed. */
export type Pair<Item> = readonly [Item | undefined, Item | undefined];

/**
 * Leaves out the items that both lists have, and pairs the others: by name, or else in order if equally many are left.
 * @param nameOf  gives '' for an item without a name
 */
export function pairsOf<Item>(
  before: readonly Item[],
  after: readonly Item[],
  nameOf: (item: Item) => string,
): Pair<Item>[] {
  const [old, fresh] = [without(before, after), without(after, before)];
  const pairs: Pair<Item>[] = [];
  const unpaired: Item[] = [];
  for (const item of old) {
    const name = nameOf(item);
    const index = name === '' ? -1 : fresh.findIndex((other) => nameOf(other) === name);
    if (index < 0) unpaired.push(item);
    else pairs.push([item, fresh.splice(index, 1)[0]]);
  }
  if (unpaired.length === fresh.length) return [...pairs, ...unpaired.map((item, at): Pair<Item> => [item, fresh[at]])];
  const added = fresh.map((item): Pair<Item> => [undefined, item]);
  return [...pairs, ...added, ...unpaired.map((item): Pair<Item> => [item, undefined])];
}

function without<Item>(items: readonly Item[], others: readonly Item[]): Item[] {
  const left = new Map<string, number>();
  for (const text of others.map((item) => JSON.stringify(item))) left.set(text, (left.get(text) ?? 0) + 1);
  return items.filter((item) => {
    const text = JSON.stringify(item);
    const count = left.get(text) ?? 0;
    left.set(text, count - 1);
    return count <= 0;
  });
}
