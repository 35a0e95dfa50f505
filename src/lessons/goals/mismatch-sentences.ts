/** Says where an object differs from what a goal wants, without ever showing the goal's pattern. */
import { record, text } from '../../sim/lib/fields.ts';
import { isRecord } from '../../sim/lib/is-record.ts';
import { similarTo } from '../../sim/lib/schema/did-you-mean.ts';
import { fieldName, resourceName } from './field-names.ts';
import { excerpt, nothing, plainText, type Sentence, scalarText } from './lack.ts';
import { type Named, named } from './names.ts';
import type { Mismatch } from './object-pattern.ts';
import { isScalar, type Place } from './spellings.ts';
import type { Words } from './words-en.ts';

type Sentences = [found: Sentence, compared?: Sentence];

/** How a sentence names a field, and the object or container that has it. */
interface Field {
  readonly owner: Named;
  readonly name: Sentence;
  /** Where the owner's own fields begin in the path. */
  readonly start: number;
  /** The first field on the way to it that is absent: `readinessProbe` for `readinessProbe.httpGet.path`. */
  readonly absentName: Sentence;
}

const VALUE_LENGTH = 50;

/**
 * @param what  the object or its file
 * @returns a sentence about the value that was found, and the same sentence with the wanted value added
 */
export function mismatchWords(what: Named, mismatch: Mismatch): Sentences {
  const { place, seen, wanted, item } = mismatch;
  if (/(^|\.)(containers|initContainers)\.name$/.test(place.path.join('.'))) return otherContainer(what, mismatch);
  const path = place.path.join('.');
  if (place.path.at(-1) === 'kubernetes.io/config.source') return [(words) => words.notStatic(what)];
  // The cluster writes these fields, so their paths tell the learner nothing to do.
  if (path.startsWith('status.') || (path === 'spec.taints' && seen === undefined)) return [nothing];
  if (path === 'spec.replicas' && typeof seen === 'number' && isScalar(wanted))
    return [(words) => words.asksFor(what, seen), (words) => words.asksFor(what, seen, Number(wanted))];
  const field = fieldIn(what, place);
  const mistake = fixedTarget(what, place) ?? unreadSource(field, mismatch);
  if (mistake) return mistake;
  const { owner, name } = field;
  if (item === 'extra') {
    const extra = valueText(seen) ?? nameOfItem(seen);
    return [(words) => words.fieldAlsoHas(owner, name(words), extra ?? words.anotherEntry)];
  }
  if (wanted === null) return [(words) => words.fieldStillSet(owner, name(words))];
  if (seen === undefined) return absentField(field, mismatch);
  if (isSecretData(place)) return [(words) => words.fieldOther(owner, name(words))];
  return isScalar(seen) ? otherScalar(field, mismatch) : otherCollection(field, mismatch);
}

/** The learner may have to add a container rather than rename one. */
function otherContainer(what: Named, { seen, wanted }: Mismatch): Sentences {
  const found: Sentence = (words) => words.has(what, named('container', String(seen)));
  return isScalar(wanted) ? [found, (words) => words.hasNo(what, named('container', String(wanted)))] : [found];
}

/** `kubectl autoscale --cpu=60` without `%` sets an amount, 60m, where a goal asks for a percentage. */
function fixedTarget(what: Named, { path, holders }: Place): Sentences | undefined {
  const amount = text(holders.at(-1), 'averageValue');
  if (amount === '' || !/\.target\.(type|averageUtilization)$/.test(path.join('.'))) return undefined;
  const resource = resourceName(text(holders.at(-2), 'name'));
  return [(words) => words.fixedTarget(what, amount, resource(words))];
}

/** For a container that should take a variable from a Secret or a ConfigMap, and names none. */
function unreadSource({ owner, start }: Field, { place, seen, wanted }: Mismatch): Sentences | undefined {
  const [, kind] = /\b(secret|configMap)(?:Key)?Ref\.name$/.exec(place.path.join('.')) ?? [];
  if (kind === undefined || seen !== undefined) return undefined;
  const holder = JSON.stringify(place.holders[start] ?? {});
  if (holder.includes(`"${kind}Ref"`) || holder.includes(`"${kind}KeyRef"`)) return undefined;
  const from = (name: string) => (words: Words) => words.readsNothing(owner, named(kind.toLowerCase(), name));
  return [from(''), from(isScalar(wanted) ? String(wanted) : '')];
}

function absentField({ owner, name, absentName }: Field, mismatch: Mismatch): Sentences {
  const similar = similarKey(mismatch);
  if (similar !== undefined) return [(words) => words.fieldMisspelled(owner, name(words), similar)];
  const found: Sentence = (words) => words.fieldAbsent(owner, absentName(words));
  if (isSecretData(mismatch.place)) return [found];
  return [
    found,
    (words) => {
      const aim = wantedText(words, mismatch.wanted);
      return aim === undefined ? found(words) : words.fieldAbsent(owner, name(words), aim);
    },
  ];
}

function otherScalar(field: Field, { seen, wanted }: Mismatch): Sentences {
  const { owner, name } = field;
  const value = valueText(seen);
  if (value === undefined) return [nothing, partWords(field, wanted) ?? nothing];
  const found: Sentence = (words) => words.fieldIs(owner, name(words), value);
  const compared: Sentence = (words) => words.fieldIs(owner, name(words), value, wantedText(words, wanted));
  return [found, partWords(field, wanted) ?? compared];
}

function otherCollection(field: Field, { place, seen, wanted }: Mismatch): Sentences {
  const { owner, name } = field;
  // The names of the containers say nothing about a text that is searched inside them.
  const content = /containers$/i.test(place.path.at(-1) ?? '') && !text(wanted, 'name') ? undefined : contentText(seen);
  const isEmpty = Object.keys(seen ?? {}).length === 0;
  const found: Sentence = (words) => {
    if (isEmpty) return words.fieldEmpty(owner, name(words));
    return content === undefined ? '' : words.fieldHas(owner, name(words), content);
  };
  const lacking: Sentence = (words) => {
    const aim = wantedText(words, wanted);
    return aim === undefined ? found(words) : words.fieldLacks(owner, name(words), aim);
  };
  return [found, partWords(field, wanted) ?? lacking];
}

/** For a pattern that asks for a text somewhere in a field, or forbids it. */
function partWords({ owner, name }: Field, wanted: unknown): Sentence | undefined {
  const [part, unwanted] = [wantedPart(wanted), wantedPart(record(wanted, '$not'))];
  if (part !== undefined) return (words) => words.fieldOmits(owner, name(words), words.quoted(part));
  return unwanted === undefined
    ? undefined
    : (words) => words.fieldStillHas(owner, name(words), words.quoted(unwanted));
}

/** Lists and maps are searched as JSON, but learners write YAML. */
function wantedPart(wanted: unknown): string | undefined {
  const part = text(wanted, '$has').replaceAll('":', ': ').replaceAll('"', '');
  return /\w/.test(part) ? plainText(part) : undefined;
}

function isSecretData({ holders, path }: Place): boolean {
  return text(holders[0], 'kind') === 'Secret' && /^(data|stringData)$/.test(path[0] ?? '');
}

/** A field of a container belongs to that container, and any other to the object. */
export function fieldIn(what: Named, place: Place): Field {
  const { path, holders } = place;
  const inContainer = path.slice(0, -1).findLastIndex((name) => /^(containers|initContainers)$/.test(name)) + 1;
  const container = inContainer === 0 ? '' : text(holders[inContainer], 'name');
  const owner =
    container === '' ? what : { kind: 'container', name: container, of: what.name === container ? undefined : what };
  // Whether a key of a Secret is under `data` or `stringData` makes no difference.
  const start = container !== '' ? inContainer : Number(isSecretData(place) && path.length > 1);
  const known = holders.indexOf(undefined);
  const absentEnd = known > start ? known : path.length;
  // A variable is known by its name, which is a field beside its value.
  const variable = path.slice(-2).join() === 'env,value' ? text(holders.at(-1), 'name') : '';
  const withVariable = variable === '' ? path : path.toSpliced(-1, 0, variable);
  const nameTo = (end: number) =>
    fieldName((end < path.length ? path.slice(0, end) : withVariable).slice(container === '' ? 0 : start));
  return { owner, start, name: nameTo(path.length), absentName: nameTo(absentEnd) };
}

/** A key of a free map, such as `data` or `labels`, that differs from the wanted one by case or a typo. */
function similarKey({ place: { path, holders } }: Mismatch): string | undefined {
  if (!/^(data|stringData|labels|matchLabels|annotations|selector|nodeSelector)$/.test(path.at(-2) ?? ''))
    return undefined;
  const [name = '', keys] = [path.at(-1), Object.keys(record(holders.at(-1)))];
  return keys.find((key) => key.toLowerCase() === name.toLowerCase()) ?? similarTo(name, keys);
}

/** @returns undefined for a list, a map, or a text that is code */
function valueText(value: unknown): string | undefined {
  const isPlain = isScalar(value) && plainText(String(value)) !== undefined;
  return isPlain ? excerpt(scalarText(value), VALUE_LENGTH) : undefined;
}

function nameOfItem(item: unknown): string | undefined {
  return ['mountPath', 'name', 'key', 'port', 'host', 'path']
    .map((field) => plainText(text(item, field)))
    .find(Boolean);
}

/** The values or names in a list, or the entries of a flat map; undefined if one of them has no short form. */
function contentText(value: unknown): string | undefined {
  const items = Array.isArray(value)
    ? value.map((item) => valueText(item) ?? nameOfItem(item))
    : Object.entries(record(value)).map(([key, field]) => valueText(field) && `${key}: ${valueText(field)}`);
  return listed(items, ', ');
}

/** The values that a pattern asks for; undefined if it forbids something, searches a text, or nests too deeply for a sentence. */
function wantedText(words: Words, wanted: unknown): string | undefined {
  const each = (items: unknown) => [items].flat().map((item) => wantedText(words, item));
  if (Array.isArray(wanted)) return listed(each(wanted), ', ');
  if (!isRecord(wanted)) return valueText(wanted);
  // Further choices are usually other spellings of these.
  if ('$any' in wanted) return listed(each(wanted['$any']).slice(0, 2), words.or);
  if ('$only' in wanted) return wantedText(words, wanted['$only']);
  return Object.keys(wanted).some((name) => name.startsWith('$')) ? undefined : contentText(wanted);
}

function listed(items: readonly (string | undefined)[], separator: string): string | undefined {
  return items.length === 0 || items.includes(undefined) ? undefined : excerpt(items.join(separator), VALUE_LENGTH);
}
