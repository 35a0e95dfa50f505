/** Quotes a word, so that bash reads it as a single argument. */
export function quote(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

/** Whether these arguments make bash read commands from its input. */
export const asksForPrompt = (args: readonly string[]): boolean =>
  args.every((arg) => /^(-[il]+|--login|--noprofile)$/.test(arg));
