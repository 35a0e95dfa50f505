/** Parses the flags of every command. */

import { type ArityOf, scanFlags } from '../../sim/lib/flags/scan.ts';
import { didYouMean } from '../../sim/lib/schema/did-you-mean.ts';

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
  const flagNamed = (name: string, isShort: boolean) =>
    flags.find((each) => (isShort ? each.short : each.name) === name);
  const arityOf: ArityOf = (name, isShort) => {
    const flag = flagNamed(name, isShort);
    return flag && (flag.value === undefined ? 'none' : 'required');
  };
  for (const token of scanFlags('pflag', words, arityOf)) {
    if (token.kind === 'terminator') continue;
    if (token.kind === 'operand') {
      operands.push(token.value);
      continue;
    }
    const flag = flagNamed(token.name, token.isShort);
    if (flag === undefined) {
      const typed = token.isShort ? token.arg : `--${token.name}`;
      return fail(
        `unknown flag ${typed}${didYouMean(
          typed,
          flags.map(({ name }) => `--${name}`),
        )}`,
      );
    }
    if (token.kind === 'error') return fail(`--${flag.name} needs a value: --${flag.name} ${flag.value}`);
    const { value } = token;
    if (value === undefined) {
      switches.add(flag.name);
      continue;
    }
    if (flag.value === undefined) return fail(`--${flag.name} takes no value`);
    if (flag.choices && !flag.choices.includes(value)) {
      return fail(
        `--${flag.name} takes ${flag.choices.join(' or ')}, not ${JSON.stringify(value)}${didYouMean(value, flag.choices)}`,
      );
    }
    if (flag.isList) lists.set(flag.name, [...(lists.get(flag.name) ?? []), value]);
    else values.set(flag.name, value);
  }
  const advice = values.has('run') ? ': put the whole command of --run in quotes' : '';
  if (operands.length > operandLimit) return fail(`unexpected ${JSON.stringify(operands[operandLimit])}${advice}`);
  return { ok: true, parsed: { switches, values, lists, operands } };
}
