/** Difference between two JSON values, as JSON. Saved sessions store how a cluster differs from a fresh one. */

type Json = unknown;
type Fields = Readonly<Record<string, Json>>;

/** Key in the difference of a map or list: names of the removed fields, or the new length. No field of a cluster has this name. */
export const GONE = '\0';

/** @returns undefined if they are equal; both must be parsed JSON */
export function differenceOf(from: Json, to: Json): Json | undefined {
  if (from === to) return undefined;
  if (!isSameSort(from, to)) return to;
  const [before, after] = [from as Fields, to as Fields];
  const changes: Record<string, Json> = { [GONE]: 0 };
  for (const [name, value] of Object.entries(after)) {
    const change = Object.hasOwn(before, name) ? differenceOf(before[name], value) : value;
    if (change !== undefined) changes[name] = change;
  }
  if (Array.isArray(to)) changes[GONE] = to.length;
  else {
    const gone = Object.keys(before).filter((name) => !Object.hasOwn(after, name));
    if (gone.length > 0) changes[GONE] = gone;
    // The order of fields is visible to users; if it would change, the whole value is stored.
    if (Object.keys(applyDifference(before, { ...changes }) as Fields).join(GONE) !== Object.keys(after).join(GONE))
      return to;
  }
  const isEqual =
    Object.keys(changes).length === 1 && (changes[GONE] === 0 || (from as Json[]).length === changes[GONE]);
  return isEqual ? undefined : changes;
}

/** @returns the `to` that `differenceOf` was given */
export function applyDifference(from: Json, difference: Json): Json {
  if (typeof difference !== 'object' || difference === null || !Object.hasOwn(difference, GONE)) return difference;
  const { [GONE]: gone, ...changes } = difference as Fields;
  if (Array.isArray(from)) {
    const list: Json[] = from.slice(0, gone as number);
    for (const [index, change] of Object.entries(changes)) {
      if (!(Number(index) <= list.length)) throw new RangeError(`the list has no item ${index}`);
      list[Number(index)] = applyDifference(from[Number(index)], change);
    }
    return list;
  }
  const fields: Record<string, Json> = { ...(from as Fields) };
  for (const name of Array.isArray(gone) ? (gone as string[]) : []) delete fields[name];
  for (const [name, change] of Object.entries(changes)) fields[name] = applyDifference((from as Fields)[name], change);
  const isSorted = Object.keys(from as Fields).every((name, index, names) => index === 0 || names[index - 1]! < name);
  return isSorted
    ? Object.fromEntries(Object.entries(fields).sort(([left], [right]) => (left < right ? -1 : 1)))
    : fields;
}

function isSameSort(left: Json, right: Json): boolean {
  const isThing = (value: Json) => typeof value === 'object' && value !== null;
  return isThing(left) && isThing(right) && Array.isArray(left) === Array.isArray(right);
}
