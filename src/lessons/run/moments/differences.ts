/** Lists the values in which two versions of an object or of a file differ. */
import { isRecord, type JsonObject } from '../../../sim/lib/is-record.ts';
import { type Change, isHidden } from './edit.ts';
import { pairsOf } from './pairs.ts';
import { type Part, partOf, sourceOfVariable } from './parts.ts';
import { type Difference, settingIn, textDifferences, wordDifferences } from './text-differences.ts';

const MAX_DEPTH = 30;
/** Their meaning is in the field that holds them. */
const vagueFields = /^(value|valueFrom|name|number|key|matchLabels|matchExpressions|spec|template|metadata)$/;
/** Their names say more than the only value inside them. */
const wholeFields = /^(preStop|postStart)$/;
const secretLabels = /passw|token$|secret$|key-data$/i;

/** @returns nothing if the thing was created or deleted. No value is secret */
export function differencesOf({ name, before, after }: Change): Difference[] {
  if (before === undefined || after === undefined) return [];
  const [old, fresh] = [parsed(before), parsed(after)];
  const found = old && fresh ? ofValues('', old, fresh, 0) : textDifferences(name, before, after);
  return found.map((difference) => {
    const isSecret = (value: string) =>
      isHidden(value) || (secretLabels.test(difference.label) && !/^(true|false)$/.test(value));
    const [was, is] = [difference.before, difference.after].map((value) => (value && isSecret(value) ? '' : value));
    return { ...difference, before: was, after: is };
  });
}

function parsed(json: string): JsonObject | undefined {
  try {
    const value: unknown = JSON.parse(json);
    return isRecord(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function isScalar(value: unknown): boolean {
  return typeof value !== 'object' || value === null;
}

function ofValues(label: string, before: unknown, after: unknown, depth: number): Difference[] {
  if (before === after || depth > MAX_DEPTH) return [];
  if (Array.isArray(before) && Array.isArray(after)) return ofLists(label, before, after, depth + 1);
  if (isRecord(before) && isRecord(after))
    return ofLabels(label, before, after) ?? ofRecords(label, before, after, depth + 1);
  if (before === undefined || after === undefined) return ofOneSide(label, before, after, depth + 1);
  if (isScalar(before) && isScalar(after)) return textDifferences(label, String(before), String(after));
  return [{ label, before: '', after: '' }];
}

/** Labels and selectors are written as kubectl prints them: `app=web`. @returns undefined for any other record */
function ofLabels(label: string, before: JsonObject, after: JsonObject): Difference[] | undefined {
  const sides = [before, after].map((fields) => Object.entries(fields));
  if (!/^(labels|\w*[sS]elector)$/.test(label) || sides.flat().some(([, value]) => !isScalar(value))) return undefined;
  const [old = [], fresh = []] = sides.map((side) => side.map(([key, value]) => `${key.split('/').at(-1)}=${value}`));
  const pairs = pairsOf(old, fresh, (pair) => settingIn(pair).label);
  return pairs.map(([was, is]) => {
    if (label !== 'labels') return { label, before: was, after: is };
    const part: Part | undefined = was && is ? undefined : { kind: 'label', name: was ?? is ?? '' };
    return { label: 'label', before: was, after: is, part };
  });
}

function ofRecords(label: string, before: JsonObject, after: JsonObject, depth: number): Difference[] {
  const { name, ...others } = { ...before, ...after };
  const isRenamed = 'name' in before && 'name' in after && before['name'] !== name;
  // A variable is called by its name.
  const isVariable = label === 'env' && typeof name === 'string' && !isRenamed;
  const labelOf = (key: string) => {
    if (label === 'requests' || label === 'limits') return `${label}.${key}`;
    return !vagueFields.test(key) || label === '' ? key : isVariable ? name : label;
  };
  const keys = Object.keys(isVariable ? others : { ...before, ...after });
  const found = keys.flatMap((key) => ofValues(labelOf(key), before[key], after[key], depth));
  const source = sourceOfVariable(after);
  if (!isVariable || source === undefined || source === sourceOfVariable(before)) return found;
  return found.map((difference) => ({ ...difference, part: { kind: 'source', name, source } }));
}

/** What was added or removed has the label of its only value, if it has just one. A list of known parts is told item by item. */
function ofOneSide(label: string, before: unknown, after: unknown, depth: number): Difference[] {
  const value = before ?? after;
  const part = partOf(label, value);
  const sided = (text: string): Difference[] => [
    { label, before: before === undefined ? undefined : text, after: after === undefined ? undefined : text, part },
  ];
  if (isScalar(value)) return sided(String(value).includes('\n') ? '' : String(value));
  const empty = Array.isArray(value) ? [] : {};
  const inner = ofValues(label, before ?? empty, after ?? empty, depth);
  const isTelling = inner.length === 1 && inner[0]?.label !== 'type' && !wholeFields.test(label);
  if (part) return isTelling ? inner.map((difference) => ({ ...difference, part })) : sided(nameOf(value));
  const hasOnlyParts = inner.length > 0 ? inner.every((each) => each.part) : Array.isArray(value);
  return isTelling || hasOnlyParts ? inner : sided(nameOf(value));
}

/** A taint or a toleration has a key; most other items have a name. */
function nameOf(item: unknown): string {
  const name = isRecord(item) ? (item['name'] ?? item['key']) : undefined;
  return typeof name === 'string' ? name : '';
}

function ofLists(label: string, before: readonly unknown[], after: readonly unknown[], depth: number): Difference[] {
  const isFlag = (item: unknown): item is string => typeof item === 'string' && /^--\S+$/.test(item);
  const [old = [], fresh = []] = [before, after].map((items) => items.filter((item) => !isFlag(item)));
  return [
    ...wordDifferences(before.filter(isFlag), after.filter(isFlag)),
    ...pairsOf(old, fresh, nameOf).flatMap(([was, is]) => ofValues(label, was, is, depth)),
  ];
}
