/** Explains where an object differs from a pattern: the field, the value that was found, and the value that was asked. */
import { at, record, text } from '../../../sim/lib/fields.ts';
import { isRecord } from '../../../sim/lib/is-record.ts';
import { fieldName } from '../field-names.ts';
import { excerpt, type Sentence, scalarText } from '../lack.ts';
import { fieldIn } from '../mismatch-sentences.ts';
import type { Named } from '../names.ts';
import { compare, isLike, type Mismatch } from '../object-pattern.ts';
import { isScalar, type Place } from '../spellings.ts';
import type { Words } from '../words-en.ts';

const VALUE_LENGTH = 90;
/** For a sentence with a single value. */
const LONG_VALUE_LENGTH = 160;
/** So many maps have these fields that one elsewhere means nothing. */
const COMMON_FIELDS = ['name', 'port', 'key', 'path', 'value', 'type', 'image', 'app', 'restartPolicy'];
const GENERATED_FIELDS = ['status', 'managedFields', 'selector'];

/** @param what  the object or its file */
export function explainMismatch(what: Named, first: Mismatch): Sentence {
  const [mismatch = first] = [first, ...(first.alternatives ?? [])].sort((a, b) => distance(a) - distance(b));
  const { place, seen, wanted, item } = mismatch;
  const { owner, name } = fieldIn(what, place);
  const isEntry = item === 'missing' && isRecord(wanted);
  const inOnlyEntry = isEntry && Array.isArray(seen) && seen.length === 1 && compare(seen[0], wanted, place);
  if (inOnlyEntry) return explainMismatch(what, inOnlyEntry);
  if (place.path.join('.') === 'metadata.generation') return (words) => words.changed(what);
  if (place.path.at(-1) === 'kubernetes.io/config.source') return (words) => words.notStatic(what);
  if (/ontainers\.name$/.test(place.path.join('.'))) return otherContainers(what, mismatch);
  if (seen === undefined) return absentField(what, mismatch);
  return (words) => {
    const field = name(words);
    const [value, aim] = [described(words, seen), described(words, wanted)];
    if (item === 'extra')
      return (isScalar(seen) ? words.fieldAlsoHas : words.extraEntry)(
        owner,
        field,
        described(words, seen, LONG_VALUE_LENGTH),
      );
    if (wanted === null) return words.fieldForbidden(owner, field, value);
    const forbidden = at(wanted, '$not');
    if (forbidden !== undefined)
      return words.fieldForbidden(owner, field, described(words, offending(seen, forbidden)));
    const isSearch = at(wanted, '$has') !== undefined;
    if (isSearch && value.endsWith('…')) return words.fieldOmits(owner, field, aim);
    if (isSearch && isScalar(seen)) return words.fieldWithout(owner, field, value, text(wanted, '$has'));
    if (value === '') return words.fieldNeeds(owner, field, aim);
    if (isEntry && value.endsWith('…'))
      return words.noEntry(owner, field, described(words, [at(wanted, '$any') ?? wanted].flat()[0], LONG_VALUE_LENGTH));
    return isSearch || item === 'missing'
      ? words.fieldHasOther(owner, field, value, aim)
      : words.fieldIs(owner, field, value, aim);
  };
}

/** Of several accepted forms, the learner probably meant the one in which only a value differs. */
function distance({ place: { path, holders }, seen, wanted }: Mismatch): number {
  if (!isScalar(wanted) || path.at(-1) === 'name' || holders.at(-1) === undefined) return 2;
  return seen === undefined ? 1 : 0;
}

function otherContainers(what: Named, { place: { path, holders }, wanted }: Mismatch): Sentence {
  const field = path.at(-2) ?? '';
  const names = [at(holders.at(-2), field)].flat().map((container) => text(container, 'name'));
  return (words) => words.fieldHasOther(what, words.field(field), described(words, names), described(words, wanted));
}

function absentField(what: Named, { place, wanted }: Mismatch): Sentence {
  const { path, holders } = place;
  const { owner, name, start } = fieldIn(what, place);
  const other = misplaced(place, wanted);
  if (other) {
    const shared = Math.max(0, path.findIndex((key, index) => key !== other[index]) - 1);
    return (words) => {
      const [found, asked] = [fieldName(other)(words), fieldName(path)(words)];
      // Two fields of the same name differ only in their places.
      if (found !== asked) return words.fieldMisplaced(what, found, asked);
      return words.fieldMisplaced(what, other.slice(shared).join(': '), path.slice(shared).join(': '));
    };
  }
  // The innermost map that exists shows what was written instead: another key, or another kind of probe.
  const depth = holders.findLastIndex((holder) => holder !== undefined);
  const keys = Object.keys(record(holders[depth])).filter(
    (key) => !/(Seconds|Threshold)$|^(\w+\.)?kubernetes\.io\//.test(key),
  );
  const hasFewKeys =
    depth > start && keys.length > 0 && keys.length <= 3 && path[0] !== 'status' && path[depth - 1] !== 'spec';
  return (words) => {
    const aim = described(words, wanted, LONG_VALUE_LENGTH);
    if (hasFewKeys) {
      const lacking = [...path.slice(depth), aim].filter(Boolean).join(': ');
      return words.fieldHasOther(owner, fieldName(path.slice(start, depth))(words), described(words, keys), lacking);
    }
    const isValue = aim === '' || isScalar(wanted) || at(wanted, '$any') !== undefined;
    return (isValue ? words.fieldAbsent : words.fieldNeeds)(owner, name(words), aim);
  };
}

/** Where else the object has this field with the wanted value, such as a label on a Deployment and not on its pods. */
function misplaced({ path, holders }: Place, wanted: unknown): readonly string[] | undefined {
  const name = path.at(-1) ?? '';
  if (!isScalar(wanted) || COMMON_FIELDS.includes(name)) return undefined;
  const search = (value: unknown, outer: readonly string[]): (readonly string[])[] => {
    if (Array.isArray(value)) return value.flatMap((item) => search(item, outer));
    if (!isRecord(value)) return outer.at(-1) === name && String(value) === String(wanted) ? [outer] : [];
    return Object.entries(value).flatMap(([key, field]) =>
      GENERATED_FIELDS.includes(key) ? [] : search(field, [...outer, key]),
    );
  };
  return search(holders[0], []).find((other) => other.join() !== path.join());
}

/** The part of a value that a pattern forbids. */
function offending(seen: unknown, forbidden: unknown): unknown {
  if (Array.isArray(seen) && Array.isArray(forbidden))
    return seen.filter((item) => forbidden.some((pattern) => isLike(item, pattern)));
  return isScalar(seen) ? seen : forbidden;
}

/** A value or a pattern in plain words: `name: web, port: 80 or 8080`. */
export function described(words: Words, value: unknown, length = VALUE_LENGTH): string {
  return excerpt(phrase(words, value, ''), length);
}

/** @param field  holds the value; only the innermost fields are named */
function phrase(words: Words, value: unknown, field: string): string {
  const named = (content: string) => [field, content].filter(Boolean).join(': ');
  const each = (items: readonly unknown[], separator: string) => {
    const present = items.filter((item) => item !== null);
    if (present.every(isScalar)) return named(present.map(scalarText).join(separator));
    return present.map((item) => phrase(words, item, field)).join(separator);
  };
  if (isScalar(value)) return named(scalarText(value));
  if (Array.isArray(value)) return each(value, ', ');
  if (!isRecord(value)) return '';
  const parts = Object.entries(value).map(([name, inner]) => {
    switch (name) {
      case '$any':
        // Further choices are usually other spellings of these.
        return each([inner].flat().slice(0, 2), words.or);
      case '$only':
        return phrase(words, inner, field);
      case '$has':
        return named(words.quoted(scalarText(inner)));
      case '$not':
        return named(words.otherThan(phrase(words, inner, '')));
      case '$atLeast':
        return named(words.atLeast(String(inner)));
      default:
        return phrase(words, inner, name === 'name' && field !== '' ? `${field} name` : name);
    }
  });
  return parts.filter(Boolean).join(', ') || field;
}
