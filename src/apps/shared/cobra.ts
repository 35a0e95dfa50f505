/** Parses arguments like programs built with cobra. */
import { type FlagTable, type ParsedFlags, parseFlags } from '../../lib/flags/flag-table.ts';
import { end, type Run } from './server.ts';

/** @returns undefined after printing an error and exiting */
export function cobraFlags(run: Run, table: FlagTable, args = run.me.args): ParsedFlags | undefined {
  const result = parseFlags(table, args);
  if (result.ok) return result.flags;
  end(run, 1, `Error: ${result.error}`);
  return undefined;
}

/** Separates positional arguments from flags: `connect HOST:PORT --timeout 5s`. */
export function splitArguments(table: FlagTable, args: readonly string[]): { words: string[]; flags: string[] } {
  const words: string[] = [];
  const flags: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const arg = args[at]!;
    if (!arg.startsWith('-')) words.push(arg);
    else {
      flags.push(arg);
      const { type = 'bool' } = table[arg.slice(2)] ?? {};
      if (type !== 'bool' && args[at + 1] !== undefined) flags.push(args[++at]!);
    }
  }
  return { words, flags };
}
