/** Lists the values in which two versions of an object or of a file differ. */
import { isRecord } from '../../sim/lib/is-record.ts';
import { type Change, isHidden } from './edit.ts';

export interface Difference {
  /** The field, the flag or the setting: `port`, `--bind`, `clusterDomain`. Empty for a line that has no such form. */
  readonly label: string;
  /** Undefined if it is absent; empty if it is secret, or more than one value. */
  readonly before: string | undefined;
  readonly after: string | undefined;
}

const MAX_DEPTH = 30;
/** Their meaning is in the field that holds them. */
const vagueFields = /^(value|name|number|key|matchLabels|spec|template|metadata)$/;
const secretLabels = /passw|token$|secret$|key-data$/i;

/** @returns nothing if the thing was created or deleted */
export function differencesOf({ kind, name, before, after }: Change): Difference[] {
  if (before === undefined || after === undefined) return [];
  const found = kind === 'object' ? ofValues('', parsed(before), parsed(after), 0) : ofTexts(name, before, after);
  const shown = (label: string, value: string | undefined) =>
    value !== undefined && (isHidden(value) || (secretLabels.test(label) && !/^(true|false)$/.test(value)))
      ? ''
      : value;
  return found.map(({ label, ...sides }) => ({
    label,
    before: shown(label, sides.before),
    after: shown(label, sides.after),
  }));
}

function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return json;
  }
}

function isScalar(value: unknown): boolean {
  return typeof value !== 'object' || value === null;
}

function ofValues(label: string, before: unknown, after: unknown, depth: number): Difference[] {
  if (before === after || depth > MAX_DEPTH) return [];
  if (Array.isArray(before) && Array.isArray(after)) return ofLists(label, before, after, depth + 1);
  if (isRecord(before) && isRecord(after)) return ofRecords(label, before, after, depth + 1);
  if (before === undefined || after === undefined) return ofOneSide(label, before, after, depth + 1);
  if (isScalar(before) && isScalar(after)) return ofTexts(label, String(before), String(after));
  return [{ label, before: '', after: '' }];
}

type Fields = Readonly<Record<string, unknown>>;

function ofRecords(label: string, before: Fields, after: Fields, depth: number): Difference[] {
  const sides = [before, after].map((fields) => Object.entries(fields));
  if (/^(labels|\w*[sS]elector)$/.test(label) && sides.flat().every(([, value]) => typeof value === 'string')) {
    const [old = [], fresh = []] = sides.map((side) => side.map(([key, value]) => `${key.split('/').at(-1)}=${value}`));
    const pairs = pairsOf(old, fresh, (pair) => settingIn(pair).label);
    return pairs.map(([was, is]) => ({ label: label === 'labels' ? 'label' : label, before: was, after: is }));
  }
  // A variable is called by its name.
  const { name } = { ...before, ...after };
  const own = label === 'env' && typeof name === 'string' ? name : label;
  const keys = [...new Set([...Object.keys(before), ...Object.keys(after)])].filter(
    (key) => own === label || key !== 'name' || (key in before && key in after),
  );
  return keys.flatMap((key) => ofValues(vagueFields.test(key) && own ? own : key, before[key], after[key], depth));
}

/** A part that was added or removed is called by its only value, if it has just one. */
function ofOneSide(label: string, before: unknown, after: unknown, depth: number): Difference[] {
  const value = before ?? after;
  const sided = (name: string, text: string): Difference[] => [
    { label: name, before: before === undefined ? undefined : text, after: after === undefined ? undefined : text },
  ];
  if (isScalar(value)) {
    const text = String(value);
    const flag = text.startsWith('--') ? settingIn(text) : undefined;
    return flag ? sided(flag.label, flag.value) : sided(label, text.includes('\n') ? '' : text);
  }
  const empty = Array.isArray(value) ? [] : {};
  const inner = ofValues(label, before ?? empty, after ?? empty, depth);
  if (inner.length === 1 || (inner.length === 0 && Array.isArray(value))) return inner;
  return sided(label, isRecord(value) ? nameOfItem(value) : '');
}

/** A taint or a toleration has a key; most other items have a name. */
function nameOfItem(item: unknown): string {
  const name = isRecord(item) ? (item['name'] ?? item['key']) : undefined;
  return typeof name === 'string' ? name : '';
}

function ofLists(label: string, before: readonly unknown[], after: readonly unknown[], depth: number): Difference[] {
  const nameOf = (item: unknown) => (typeof item === 'string' ? settingIn(item).label : nameOfItem(item));
  return pairsOf(before, after, nameOf).flatMap(([was, is]) =>
    [was, is].every((item) => typeof item === 'string' && /^--\S+$/.test(item))
      ? ofLine(String(was), String(is))
      : ofValues(label, was, is, depth),
  );
}

/** Leaves out the items that both lists have, and pairs the others: by name, or else in order if equally many are left. */
function pairsOf<Item>(
  before: readonly Item[],
  after: readonly Item[],
  nameOf: (item: Item) => string,
): (readonly [Item | undefined, Item | undefined])[] {
  const without = (items: readonly Item[], others: readonly Item[]) => {
    const left = new Map<string, number>();
    for (const text of others.map((item) => JSON.stringify(item))) left.set(text, (left.get(text) ?? 0) + 1);
    return items.filter((item) => {
      const count = left.get(JSON.stringify(item)) ?? 0;
      left.set(JSON.stringify(item), count - 1);
      return count <= 0;
    });
  };
  const [old, fresh] = [without(before, after), without(after, before)];
  const pairs: (readonly [Item, Item])[] = [];
  const unpaired = old.filter((item) => {
    const index = nameOf(item) === '' ? -1 : fresh.findIndex((other) => nameOf(other) === nameOf(item));
    if (index >= 0) pairs.push(...fresh.splice(index, 1).map((other) => [item, other] as const));
    return index < 0;
  });
  if (unpaired.length === fresh.length) return [...pairs, ...unpaired.map((item, at) => [item, fresh[at]] as const)];
  return [
    ...pairs,
    ...fresh.map((item) => [undefined, item] as const),
    ...unpaired.map((item) => [item, undefined] as const),
  ];
}

/** Texts that differ in more lines are not compared line by line. */
const MAX_LINES = 400;

function ofTexts(label: string, before: string, after: string): Difference[] {
  if (before === after) return [];
  const [old = [], fresh = []] = [before, after].map((text) => text.split('\n').flatMap((line) => line.trim() || []));
  const isOneValue = old.length <= 1 && fresh.length <= 1 && !/[=:] ?/.test(before.endsWith('\n') ? before : '');
  if (isOneValue && before.trim() !== after.trim()) return [{ label, before: old[0], after: fresh[0] }];
  const whole = [{ label, before: '', after: '' }];
  if (old.length + fresh.length > 2 * MAX_LINES) return whole;
  const found = pairsOf(old, fresh, (line) => settingIn(line).label).flatMap(([was, is]) => ofLine(was, is));
  return found.length === 0 ? whole : found;
}

function ofLine(before: string | undefined, after: string | undefined): Difference[] {
  const [was, is] = [before, after].map((line) => (line === undefined ? undefined : settingIn(line)));
  if (!was || !is) return [{ label: was?.label ?? is?.label ?? '', before: was?.value, after: is?.value }];
  if (was.label === is.label)
    return [{ label: was.label, before: was.value || undefined, after: is.value || undefined }];
  if (was.value === is.value) return [{ label: '', before: was.label, after: is.label }];
  return was.label && is.label
    ? [...ofLine(undefined, after), ...ofLine(before, undefined)]
    : [{ label: '', before, after }];
}

/** Splits `- --flag=value`, `key: value`, `"key": value,` and `KEY=value`. Any other line has no label. */
function settingIn(line: string): { readonly label: string; readonly value: string } {
  const bare = line.replace(/^- +/, '');
  const [, label, value = ''] = /^"?(--[\w-]+$|[\w./-]+(?="?(?: ?=|: |:$)))"?(?: ?= ?|: ?)?(.*?),?$/.exec(bare) ?? [];
  return label === undefined ? { label: '', value: bare } : { label, value: value.replace(/^(["'])(.*)\1$/, '$2') };
}
