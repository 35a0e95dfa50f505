/**
 * The checks that a marker can declare for a field. Their messages are the same for every field.
 * @source staging/src/k8s.io/apimachinery/pkg/api/validate
 */
import { byteLength } from '../../../../lib/bytes.ts';
import { list, record } from '../../../../lib/fields.ts';
import { isRecord } from '../../../../lib/is-record.ts';
import {
  duplicate,
  type FieldError,
  forbiddenField,
  invalid,
  notSupported,
  required,
  tooLong,
  tooMany,
} from '../../field-error.ts';
import { FIELD_IMMUTABLE } from '../../metadata.ts';
import { isCIdentifier, isDnsSubdomain, isQualifiedName } from '../../names.ts';
import { objectTypeOf, type TypeRef, valuesOf } from '../../schema.ts';
import { itemsIn, textIn } from '../fields.ts';
import { inGoOrder } from '../internal-form.ts';

/** A field that is new or has changed. */
export interface Checked {
  /** Undefined if the field is not set. */
  readonly value: unknown;
  readonly old: unknown;
  readonly isUpdate: boolean;
  readonly field: string;
  readonly type: TypeRef;
}

export interface Check {
  errors(checked: Checked): readonly FieldError[];
  /** It also runs for a field that is not set, and its error ends the validation of the field. */
  readonly isFirst?: true;
}

const first = (errors: Check['errors']): Check => ({ errors, isFirst: true });

export const mustBeSet = first(({ value, field }) => {
  const isEmpty = !value || (Array.isArray(value) && value.length === 0);
  return isEmpty ? [required(field)] : [];
});

export const immutable = first(({ isUpdate, field }) => (isUpdate ? [invalid(field, null, FIELD_IMMUTABLE)] : []));

/** The field may be set and cleared, but not changed. */
export const noModify = first(({ value, old, field }) =>
  value && old ? [invalid(field, null, 'field cannot be modified once set')] : [],
);

export const maxItems = (max: number) =>
  first(({ value, field }) => (list(value).length > max ? [tooMany(field, list(value).length, max)] : []));

export const minimum = (least: number): Check => ({
  errors: ({ value, field }) =>
    Number(value) < least ? [invalid(field, value, `must be greater than or equal to ${least}`)] : [],
});

export const maxLength = (max: number): Check => ({
  errors: ({ value, field }) => ([...textIn(value)].length > max ? [tooLong(field, max, 'character')] : []),
});

export const maxBytes = (max: number): Check => ({
  errors: ({ value, field }) => (byteLength(textIn(value)) > max ? [tooLong(field, max)] : []),
});

/** The value is one of those of its type. */
export const enumerated: Check = {
  errors({ value, field, type }) {
    const values = valuesOf(type) ?? [];
    return values.includes(textIn(value)) ? [] : [notSupported(field, value, values)];
  },
};

/** No two items have the same keys; without keys, no two are equal. */
export const unique = (...keys: readonly string[]): Check => ({
  errors({ value, field, type }) {
    const [items, itemType] = [list(value), objectTypeOf(type)];
    const ids = items.map((item) => JSON.stringify(keys.length === 0 ? item : keys.map((key) => record(item)[key])));
    return items.flatMap((item, i) =>
      ids.indexOf(ids[i] ?? '') < i ? [duplicate(`${field}[${i}]`, itemType ? inGoOrder(itemType, item) : item)] : [],
    );
  },
});

type Complain = (text: string) => readonly string[];

const complaints = (field: string, text: string, complain: Complain, prefix = '') =>
  complain(text).map((complaint): FieldError => ({ ...invalid(field, text, prefix + complaint), isFormat: true }));

export const format = (complain: Complain): Check => ({
  errors: ({ value, field }) => complaints(field, textIn(value), complain),
});

export const keyFormat = (complain: Complain): Check => ({
  errors: ({ value, field }) => Object.keys(record(value)).flatMap((key) => complaints(field, key, complain)),
});

/** For `metadata`. */
export const nameFormat = (complain: Complain): Check => ({
  errors({ value, old, field }) {
    const name = textIn(record(value)['name']);
    return name === '' || name === record(old)['name'] ? [] : complaints(`${field}.name`, name, complain);
  },
});

export const uuid = format((text) =>
  /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/.test(text) ? [] : ['must be a lowercase UUID in 8-4-4-4-12 format'],
);

export const extendedResourceName = format((name) => [
  ...(name.includes('/') ? [] : ["a name must be a domain-prefixed path, such as 'example.com/my-prop'"]),
  ...(name.includes('kubernetes.io/') ? ['must not have "kubernetes.io/" domain'] : []),
  ...(name.startsWith('requests.') ? ['must not have "requests." prefix'] : []),
  ...isQualifiedName(`requests.${name}`),
]);

export const poolName: Check = {
  errors({ value, field }) {
    const name = textIn(value);
    const segments = name
      .split('/')
      .flatMap((segment, i) =>
        segment === ''
          ? complaints(field, name, () => ['must not be empty'], `segment ${i}: `)
          : complaints(field, segment, isDnsSubdomain, `segment ${i}: `),
      );
    return name.length > 253 ? [tooLong(field, 253), ...segments] : segments;
  },
};

/** `example.com/model` */
export const attributeName: Check = {
  errors({ value, field }) {
    const [id = '', domain, ...more] = textIn(value).split('/').reverse();
    if (more.length > 0) return [];
    const ofId = [...(id.length > 32 ? [tooLong(field, 32)] : []), ...complaints(field, id, isCIdentifier)];
    if (domain === undefined)
      return [...ofId, invalid(field, id, 'a fully qualified name must be a domain and a name separated by a slash')];
    return [
      ...(domain.length > 63 ? [tooLong(field, 63)] : []),
      ...(domain === ''
        ? [invalid(field, '', 'prefix must not be empty')]
        : complaints(field, domain, isDnsSubdomain, 'prefix: ')),
      ...(id === '' ? [invalid(field, '', 'name must not be empty')] : ofId),
    ];
  },
};

const quoted = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(', ');

/** For a struct: exactly one of these fields is set. */
export const oneOf = (...names: readonly string[]): Check => ({
  errors({ value, field }) {
    const set = names.filter((name) => record(value)[name] !== undefined);
    if (set.length === 0) return [invalid(field, '', `must specify one of: ${quoted(names)}`)];
    return set.length > 1
      ? [invalid(field, `{${set.join(', ')}}`, `must specify exactly one of: ${quoted(names)}`)]
      : [];
  },
});

/** For a list of conditions: it has at most one of these types. */
export const atMostOneCondition = (...types: readonly string[]): Check => ({
  errors({ value, field }) {
    const named = (type: string) => `conditions[{"type": "${type}"}]`;
    const set = types.filter((type) => itemsIn(value).some((condition) => condition['type'] === type));
    const detail = `must specify at most one of: ${quoted(types.map(named))}`;
    return set.length > 1 ? [invalid(field, `{${set.map(named).join(', ')}}`, detail)] : [];
  },
});

/** For a struct: the member is forbidden unless the struct's `type` has this value. */
export const memberOfType = (member: string, type: string, need: 'required' | 'optional'): Check => ({
  errors({ value, field }) {
    const [at, isSet] = [`${field}.${member}`, isRecord(record(value)[member])];
    if (record(value)['type'] !== type) return isSet ? [forbiddenField(at, '')] : [];
    return isSet || need === 'optional' ? [] : [required(at)];
  },
});
