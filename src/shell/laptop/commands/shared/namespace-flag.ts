/** Reads the arguments of the shell's own commands that name an object, such as `why` and `explain`. */

export interface NamedObject {
  /** The arguments that are no flags. */
  readonly words: readonly string[];
  readonly namespace: string | undefined;
}

/** Reads `-n` and `--namespace` as kubectl does, and ignores other flags. */
export function splitNamespace(args: readonly string[]): NamedObject {
  const words: string[] = [];
  let namespace: string | undefined;
  for (let i = 0; i < args.length; i++) {
    const word = args[i] ?? '';
    if (word === '-n' || word === '--namespace') namespace = args[++i];
    else if (word.startsWith('-')) namespace = /^(?:-n=?|--namespace=)(.+)/.exec(word)?.[1] ?? namespace;
    else if (word !== '') words.push(word);
  }
  return { words, namespace };
}
