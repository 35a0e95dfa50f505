/** An add-on has many more flags than are simulated. It starts without the others, and names them. */
import type { FlagTable } from '../../lib/flags/flag-table.ts';

/** @returns the arguments without the flags that the table lacks, and the names of those */
export function splitKnownFlags(table: FlagTable, args: readonly string[]): { known: string[]; others: string[] } {
  const [known, others]: [string[], string[]] = [[], []];
  let isKnown = true;
  for (const word of args) {
    // Any other word is the value of the flag before it.
    const name = /^--?([a-z][\w-]*)/i.exec(word)?.[1]?.replaceAll('_', '-');
    if (name !== undefined) isKnown = Object.hasOwn(table, name);
    if (isKnown) known.push(word);
    else if (name !== undefined) others.push(`--${name}`);
  }
  return { known, others };
}
