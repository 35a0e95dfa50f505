/** Parses the flags of every command. */
import { didYouMean } from '../lessons/schema/did-you-mean.ts';

export interface Flag {
  readonly name: string;
  /** Placeholder for the value in --help, such as `FILE`; absent for a switch. */
  readonly value?: string;
  readonly short?: string;
  /** May be given more than once. */
  readonly isList?: boolean;
  readonly about: string;
  /** The allowed values. */
  readonly choices?: readonly string[];
}

export interface Parsed {
  readonly switches: ReadonlySet<string>;
  readonly values: ReadonlyMap<string, string>;
  readonly lists: ReadonlyMap<string, readonly string[]>;
  readonly operands: readonly string[];
}

export type ParseResult =
  | { readonly ok: true; readonly parsed: Parsed }
  | { readonly ok: false; readonly message: string };

/**
 * Accepts `--name value`, `--name=value`, `-n value` and `--`; a lone `-` is an operand.
 * @param operandLimit  maximum number of operands
 * @returns the values, or an error message of one sentence
 */
export function parseFlags(flags: readonly Flag[], words: readonly string[], operandLimit: number): ParseResult {
  const switches = new Set<string>();
  const values = new Map<string, string>();
  const lists = new Map<string, string[]>();
  const operands: string[] = [];
  const fail = (message: string): ParseResult => ({ ok: false, message });
  for (let index = 0; index < words.length; index++) {
    const word = words[index] ?? '';
    if (word === '--') {
      operands.push(...words.slice(index + 1));
      break;
    }
    if (!word.startsWith('-') || word === '-') {
      operands.push(word);
      continue;
    }
    const equals = word.startsWith('--') ? word.indexOf('=') : -1;
    const name = equals === -1 ? word : word.slice(0, equals);
    const flag = flags.find(
      (candidate) => name === `--${candidate.name}` || (candidate.short && name === `-${candidate.short}`),
    );
    if (!flag)
      return fail(
        `unknown flag ${name}${didYouMean(
          name,
          flags.map((candidate) => `--${candidate.name}`),
        )}`,
      );
    if (flag.value === undefined) {
      if (equals !== -1) return fail(`--${flag.name} takes no value`);
      switches.add(flag.name);
      continue;
    }
    const value = equals === -1 ? words[++index] : word.slice(equals + 1);
    if (value === undefined) return fail(`--${flag.name} needs a value: --${flag.name} ${flag.value}`);
    if (flag.choices && !flag.choices.includes(value)) {
      return fail(
        `--${flag.name} takes ${flag.choices.join(' or ')}, not ${JSON.stringify(value)}${didYouMean(value, flag.choices)}`,
      );
    }
    if (flag.isList) lists.set(flag.name, [...(lists.get(flag.name) ?? []), value]);
    else values.set(flag.name, value);
  }
  if (operands.length > operandLimit) return fail(`unexpected ${JSON.stringify(operands[operandLimit])}`);
  return { ok: true, parsed: { switches, values, lists, operands } };
}
