/** Command lines of programs that use Go's package `flag`: one dash is as good as two, and errors have their own words. @source go:flag/flag.go */
import { type FlagResult, type FlagTable, parseFlags } from '../../lib/flags/flag-table.ts';

export function readGoFlags(table: FlagTable, args: readonly string[]): FlagResult {
  const read = parseFlags(
    table,
    args.map((argument) => argument.replace(/^-(?=[^-\d])/, '--')),
  );
  if (read.ok) return read;
  const unknown = /^unknown flag: --(.*)$/.exec(read.error)?.[1];
  return unknown === undefined ? read : { ok: false, error: `flag provided but not defined: -${unknown}` };
}
