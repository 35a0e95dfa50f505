/** What the simulator does with each real flag or configuration field of a program. docs/fidelity/flags.md is generated from these tables. */

/**
 * Each text lists entries, separated by white space. An entry is `NAME`, `NAME:TYPE`, `NAME=DEFAULT` or `NAME:TYPE=DEFAULT`.
 * A flag's name has its dashes, and `|` joins its spellings: `-n|--lines`. A field's name is its path: `authentication.webhook.enabled`.
 */
export interface Support {
  /** The code reads them and acts on them. */
  readonly works: string;
  /** Reason → entries. Nobody could observe their effect here, so they are accepted in silence. */
  readonly harmless?: Readonly<Record<string, string>>;
  /** Options of a tool that cannot change its result here. The command runs without them, and names each on standard error. */
  readonly ignored?: string;
  /** Whoever uses one is told `not simulated`. A tool then ends with status 64, because its result would be wrong. */
  readonly notSimulated?: string;
  /**
   * Maps the path of a field to its Go type, such as `[]v1.Plugin` or `int64`. List a field only if its entry does not imply the type.
   * In a type, `VERSION` stands for the API version of the file.
   * A section that is not listed may be a list or a struct.
   */
  readonly goTypes?: Readonly<Record<string, string>>;
}

export type Verdict = 'works' | 'harmless' | 'ignored' | 'notSimulated';

export interface SupportEntry {
  readonly names: readonly string[];
  readonly verdict: Verdict;
  /** Its meaning is up to the parser that reads the table. */
  readonly type: string | undefined;
  readonly default: string | undefined;
}

export function entriesOf({ works, harmless = {}, ignored = '', notSimulated = '' }: Support): SupportEntry[] {
  return [
    ...parseEntries(works, 'works'),
    ...Object.values(harmless).flatMap((text) => parseEntries(text, 'harmless')),
    ...parseEntries(ignored, 'ignored'),
    ...parseEntries(notSimulated, 'notSimulated'),
  ];
}

export function parseEntries(text: string, verdict: Verdict): SupportEntry[] {
  return (text.match(/\S+/g) ?? []).map((word) => {
    const [, names = '', type, fallback] = /^([^:=]*)(?::([^=]*))?(?:=(.*))?$/.exec(word) ?? [];
    return { names: names.split('|'), verdict, type, default: fallback };
  });
}

const indexes = new WeakMap<Support, ReadonlyMap<string, SupportEntry>>();

/** @returns undefined if the real program has no such flag or field */
export function findEntry(support: Support, name: string): SupportEntry | undefined {
  let index = indexes.get(support);
  if (index === undefined) {
    index = new Map(entriesOf(support).flatMap((entry) => entry.names.map((each) => [each, entry] as const)));
    indexes.set(support, index);
  }
  return index.get(name);
}

/** A line for each option, however often it was given. Its value is left out, because it may be a password. */
export function ignoredNotices(command: string, options: readonly string[]): string {
  return [...new Set(options)]
    .map((option) => `not simulated: ${command} ${option}, accepted without any effect.\n`)
    .join('');
}
