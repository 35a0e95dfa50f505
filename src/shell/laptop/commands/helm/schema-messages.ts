/**
 * Helm's words for the failures of a JSON Schema.
 * @source github.com/santhosh-tekuri/jsonschema/v6 kind/kind.go, output.go
 */

import { goFloat } from '../../../../sim/lib/go-float.ts';
import { goQuote } from '../../../../sim/lib/go-quote.ts';
import type { SchemaDocument } from '../../../../sim/lib/json-schema/document.ts';
import type { Failure, Part } from '../../../../sim/lib/json-schema/failure.ts';
import { pointerStep } from '../../../../sim/lib/json-schema/keywords.ts';
import { typeOf } from '../../../../sim/lib/json-schema/validate.ts';
import { checkLimit } from '../../../../sim/lib/limit.ts';

const MAX_CHARACTERS = 16_000_000;

interface Message {
  /** A JSON pointer into the value. */
  readonly at: string;
  readonly text: string;
  readonly causes: readonly Message[];
  /** It only holds several messages together. */
  readonly isGroup?: boolean;
}

/**
 * An indented list, one line for each failure.
 * @param document  needed to describe a cycle of references
 */
export function failuresText(failures: Part, document?: SchemaDocument): string {
  let characters = 0;
  const message = (at: string, text: string, causes: readonly Message[] = []): Message => {
    characters += at.length + text.length;
    checkLimit(characters, MAX_CHARACTERS, 'characters in the errors of a schema');
    return { at, text, causes };
  };
  const grouped = (all: readonly Failure[], at: string, value: unknown): Message => {
    const causes = all.map((each) => messageOf(each, at, value));
    return onlyOne(causes) ?? { ...message(at, 'validation failed', causes), isGroup: true };
  };
  const messageOf = (failure: Failure, at: string, value: unknown): Message => {
    switch (failure.kind) {
      case 'part': {
        // The library counts the items after a tuple from 0 again.
        const key = typeof failure.key === 'number' ? failure.key - (failure.offset ?? 0) : failure.key;
        return grouped(failure.causes, key === undefined ? at : at + pointerStep(key), failure.value);
      }
      case 'reference': {
        const inner = grouped(failure.causes, at, value);
        return inner.isGroup ? message(at, inner.text, inner.causes) : inner;
      }
      case 'propertyName':
        // The library validates a name as a document of its own, and so loses the place.
        return message(
          '',
          `invalid propertyName ${quote(failure.name)}`,
          ungrouped(grouped(failure.causes, '', failure.name)),
        );
      case 'cycle': {
        const [again, first] = [failure.again, failure.first].map((scope) => document?.routeOf(scope));
        const url = goQuote(document?.urlOf(failure.first.schema) ?? '');
        return message(at, `both ${again} and ${first} resolve to ${url} causing reference cycle`);
      }
      default: {
        const isAmbiguous = failure.kind === 'oneOf' && failure.matched.length > 0;
        const parts = 'parts' in failure && !isAmbiguous ? failure.parts : [];
        return message(
          at,
          sentence(failure, value),
          parts.map((part) => messageOf(part, at, value)),
        );
      }
    }
  };
  return linesOf(ungrouped(messageOf(failures, '', failures.value)), '').join('\n');
}

const onlyOne = (messages: readonly Message[]) => (messages.length === 1 ? messages[0] : undefined);
const ungrouped = (message: Message) => (message.isGroup ? message.causes : [message]);

function linesOf(messages: readonly Message[], indent: string): string[] {
  return messages.flatMap(({ at, text, causes }) => [
    `${indent}- at ${quote(at)}: ${text}`,
    ...linesOf(causes, `${indent}  `),
  ]);
}

const TYPE_ORDER = ['null', 'boolean', 'number', 'integer', 'string', 'array', 'object'];

function sentence(
  failure: Exclude<Failure, { kind: 'part' | 'reference' | 'propertyName' | 'cycle' }>,
  value: unknown,
): string {
  switch (failure.kind) {
    case 'false':
      return 'false schema';
    case 'type':
      return `got ${typeOf(value)}, want ${TYPE_ORDER.filter((type) => failure.types.includes(type)).join(' or ')}`;
    case 'enum':
    case 'const':
      if (failure.choices.some((choice) => typeof choice === 'object' && choice !== null))
        return `'${failure.kind}' failed`;
      return `value must be ${failure.choices.length === 1 ? '' : 'one of '}${failure.choices.map(shown).join(', ')}`;
    case 'bound':
      return `${failure.keyword}: got ${localNumber(failure.actual, failure.keyword)}, want ${localNumber(failure.limit, failure.keyword)}`;
    case 'range':
      return failure.reason;
    case 'pattern':
      return `${shown(value)} does not match pattern ${quote(failure.pattern)}`;
    case 'format':
      return `${shown(value)} is not valid ${failure.format}: ${failure.reason}`;
    case 'required':
      return `missing ${failure.names.length === 1 ? 'property' : 'properties'} ${listed(failure.names)}`;
    case 'additionalProperties':
      return `additional properties ${listed(failure.names)} not allowed`;
    case 'dependency':
      return `properties ${listed(failure.names)} required, if ${quote(failure.name)} exists`;
    case 'additionalItems':
      return `last ${failure.count} additionalItem(s) not allowed`;
    case 'uniqueItems':
      return `items at ${failure.first} and ${failure.second} are equal`;
    case 'contains':
      return 'no items match contains schema';
    case 'minContains':
    case 'maxContains': {
      const { kind, limit, matched } = failure;
      const found = matched.length === 0 ? 'none matched' : `matched ${matched.length} items at ${matched.join(' ')}`;
      return `${kind.slice(0, 3)} ${limit} items required to match contains schema, but ${found}`;
    }
    case 'oneOf': {
      const two = failure.matched.slice(0, 2).join(', ');
      return `'oneOf' failed, ${two === '' ? 'none' : `subschemas ${two}`} matched`;
    }
    default:
      return `'${failure.kind}' failed`;
  }
}

const quote = (text: string) => `'${goQuote(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
const listed = (names: readonly string[]) => names.map(quote).join(', ');
const shown = (value: unknown) => (typeof value === 'string' ? quote(value) : String(value ?? '<nil>'));

/** As golang.org/x/text prints numbers in English: `65,535`, and `1.5×10⁰⁶` unless the number is a count. */
function localNumber(value: number, keyword: string): string {
  const isCount = /Length|Items|Properties/.test(keyword);
  const [digits = '', exponent] = (isCount ? String(value) : goFloat(value)).split(/e\+?/);
  if (exponent === undefined) return digits.replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ','));
  return `${digits}×10${exponent.replace(/./g, (digit) => '⁰¹²³⁴⁵⁶⁷⁸⁹'[Number(digit)] ?? '⁻')}`;
}
