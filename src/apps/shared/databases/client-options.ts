/** Parses options of database clients, whose values may be attached: `-uroot`, `-p secret`, `--host=db`. */

export interface OptionWords {
  /** Letter or long name → name of the option. */
  readonly names: Readonly<Record<string, string>>;
  /** Options that take a value. */
  readonly valued: ReadonlySet<string>;
  /** Options whose value must be attached: `-p` alone makes the client ask for the password. */
  readonly attached: ReadonlySet<string>;
}

/** Plain data, because clients keep it in their state. */
export interface ClientOptions {
  readonly given: readonly (readonly [string, string | undefined])[];
  readonly rest: readonly string[];
  /** The first unknown option, as typed. */
  readonly unknown: string | undefined;
}

export function hasOption({ given }: ClientOptions, name: string): boolean {
  return given.some(([one]) => one === name);
}

/** The last value given for an option. */
export function optionOf({ given }: ClientOptions, name: string): string | undefined {
  return given.findLast(([one]) => one === name)?.[1];
}

export function allOf({ given }: ClientOptions, name: string): readonly string[] {
  return given.flatMap(([one, value]) => (one === name && value !== undefined ? [value] : []));
}

export function readClientOptions(args: readonly string[], { names, valued, attached }: OptionWords): ClientOptions {
  const found: (readonly [string, string | undefined])[] = [];
  const rest: string[] = [];
  let unknown: string | undefined;
  const nameOf = (word: string) => (Object.hasOwn(names, word) ? names[word] : undefined);
  for (let at = 0; at < args.length; at++) {
    const arg = args[at]!;
    if (arg === '--') {
      rest.push(...args.slice(at + 1));
      break;
    }
    if (arg.startsWith('--')) {
      const [, word = '', value] = /^--([^=]+)(?:=([\s\S]*))?$/.exec(arg) ?? [];
      const name = nameOf(word);
      if (name === undefined) unknown ??= arg;
      else found.push([name, value ?? (valued.has(name) && !attached.has(name) ? args[++at] : undefined)]);
      continue;
    }
    if (!arg.startsWith('-') || arg === '-') {
      rest.push(arg);
      continue;
    }
    for (let i = 1; i < arg.length; i++) {
      const name = nameOf(arg[i]!);
      if (name === undefined) {
        unknown ??= `-${arg[i]}`;
        break;
      }
      if (!valued.has(name)) {
        found.push([name, undefined]);
        continue;
      }
      const own = arg.slice(i + 1);
      found.push([name, own !== '' ? own : attached.has(name) ? undefined : args[++at]]);
      break;
    }
  }
  return { given: found, rest, unknown };
}
