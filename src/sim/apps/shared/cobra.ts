/** Parses arguments like programs built with cobra. */
import { type FlagTable, type ParsedFlags, parseFlags } from '../../lib/flags/flag-table.ts';
import { scanFlags } from '../../lib/flags/scan.ts';
import { end, endNotSimulated, type ServerRun } from './server.ts';

/** @returns undefined after printing an error and exiting */
export function cobraFlags(run: ServerRun, table: FlagTable, args = run.me.args): ParsedFlags | undefined {
  const result = parseFlags(table, args);
  if (result.ok) return result.flags;
  if (args.includes('--help') || args.includes('-h')) endNotSimulated(run, `${run.me.server} --help`);
  else end(run, 1, `Error: ${result.error}`);
  return undefined;
}

/** Separates operands from flags: `connect HOST:PORT --timeout 5s`. */
export function splitArguments(table: FlagTable, args: readonly string[]): { words: string[]; flags: string[] } {
  const tokens = scanFlags('pflag', args, (name) => ((table[name]?.type ?? 'bool') === 'bool' ? 'none' : 'required'));
  const operands = [...tokens].filter((token) => token.kind === 'operand');
  return {
    words: operands.map(({ value }) => value),
    flags: args.filter((_, at) => !operands.some(({ index }) => index === at)),
  };
}
