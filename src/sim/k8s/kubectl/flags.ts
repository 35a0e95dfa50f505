/**
 * Parses flags like pflag and cobra: long and short, with `=` or a space, repeated, and none after `--`.
 * The flags come from each `Subcommand`; the error messages are those of pflag.
 */
import { invalidFlagValue, parseGoBool } from '../../lib/flags/go-values.ts';
import { flagErrorText, scanFlags } from '../../lib/flags/scan.ts';
import { durationMs } from '../../lib/time/time.ts';
import { KubectlError } from './errors.ts';

export interface FlagSpec {
  readonly name: string;
  readonly short: string;
  readonly kind: 'switch' | 'text' | 'list' | 'number' | 'duration';
  /** Default value as the help prints it: `false`, `''`, `[]`, `5s`. */
  readonly initial: string;
  readonly hidden: boolean;
}

const VALUE_TYPES = { switch: 'bool', text: 'string', list: 'strings', number: 'int', duration: 'duration' } as const;

/** List flags whose values are not split at commas. */
const unsplit = new Set([
  'annotation',
  'annotations',
  'audience',
  'env',
  'for',
  'from-literal',
  'group',
  'prune-allowlist',
  'resource-name',
  'rule',
  'serviceaccount',
  'user',
  'as-group',
  'as-user-extra',
  'exec-env',
  'aggregation-rule',
]);

/** Flags whose value is optional, and the value used without one (pflag's NoOptDefVal). */
export type NoOptionDefaults = Readonly<Record<string, string>>;

const kubectlNoOptionDefaults: NoOptionDefaults = { 'dry-run': 'unchanged', cascade: 'background', validate: 'strict' };

/** Each note holds only in the commands that hide the flag. */
const deprecated: Readonly<Record<string, string>> = {
  filename: 'it is ignored by kubectl run and will be removed in a future release',
  record: '--record will be removed in the future',
  'cpu-percent':
    "Use --cpu with percentage or resource quantity format (e.g., '70%' for utilization or '500m' for milliCPU).",
};

export const globalFlags =
  "as='' as-group=[] as-uid='' as-user-extra=[] cache-dir='' certificate-authority='' client-certificate='' " +
  "client-key='' cluster='' context='' disable-compression=false h help=false insecure-skip-tls-verify=false " +
  "kubeconfig='' kuberc='' log-flush-frequency=5s match-server-version=false n namespace='' password='' profile='none' " +
  "profile-output='profile.pprof' proxy-url='' request-timeout='0' s server='' tls-server-name='' token='' user='' username='' " +
  "v v=0 vmodule='' warnings-as-errors=false";

export function parseSpecs(table: string): FlagSpec[] {
  const words = table.split(' ').filter((word) => word !== '');
  const specs: FlagSpec[] = [];
  let short = '';
  for (const word of words) {
    const equals = word.indexOf('=');
    if (equals === -1) {
      short = word;
      continue;
    }
    const hidden = word.startsWith('!');
    const initial = word.slice(equals + 1);
    specs.push({ name: word.slice(hidden ? 1 : 0, equals), short, kind: kindOf(initial), initial, hidden });
    short = '';
  }
  return specs;
}

function kindOf(initial: string): FlagSpec['kind'] {
  if (initial === 'false' || initial === 'true') return 'switch';
  if (initial.startsWith('[')) return 'list';
  if (/^-?\d+$/.test(initial)) return 'number';
  return /^\d[\dhms]*[hms]$/.test(initial) ? 'duration' : 'text';
}

/** The parsed flags, with typed getters. A flag that the command does not have reads as empty. */
export class Flags {
  readonly args: string[] = [];
  /** Number of arguments before `--`; -1 if there is no `--`. */
  argsBeforeDash = -1;
  /** The flags as `--name=value`, in the order given. */
  readonly written: string[] = [];
  /** Warnings for stderr about deprecated flags. */
  readonly notes: string[] = [];
  private readonly values = new Map<string, string[]>();
  private readonly specs = new Map<string, FlagSpec>();

  constructor(specs: readonly FlagSpec[]) {
    for (const spec of specs) if (!this.specs.has(spec.name)) this.specs.set(spec.name, spec);
  }

  changed(name: string): boolean {
    return this.values.has(name);
  }

  /** The flags that were given another value than their default. */
  used(): string[] {
    return [...this.values.keys()].filter((name) => this.text(name) !== this.initial(name));
  }

  text(name: string): string {
    return this.values.get(name)?.at(-1) ?? this.initial(name);
  }

  private initial(name: string): string {
    const initial = this.specs.get(name)?.initial ?? '';
    return initial.replace(/^'(.*)'$/, '$1').replace(/^\[\]$/, '');
  }

  /** The values of a list flag before splitting at commas. */
  given(name: string): readonly string[] {
    return this.values.get(name) ?? [];
  }

  is(name: string): boolean {
    return parseGoBool(this.text(name)) === true;
  }

  number(name: string): number {
    return Number(this.text(name) === '' ? 0 : this.text(name));
  }

  list(name: string): string[] {
    const given = this.values.get(name);
    if (given === undefined) return [];
    return unsplit.has(name) ? given : given.flatMap((value) => (value === '' ? [] : splitCommas(value)));
  }

  /** Milliseconds of a Go duration (`1m30s`). The only valid number without a unit is 0, as in Go. */
  durationMs(name: string): number {
    return durationMs(this.text(name)) ?? 0;
  }

  set(spec: FlagSpec, value: string, isShort = false): void {
    const error = invalidFlagValue({ ...spec, type: VALUE_TYPES[spec.kind] }, value);
    if (error !== undefined) throw new KubectlError(error);
    const note = spec.hidden ? deprecated[spec.name] : undefined;
    if (note !== undefined && isShort) this.notes.push(`Flag shorthand -${spec.short} has been deprecated, ${note}`);
    if (note !== undefined) this.notes.push(`Flag --${spec.name} has been deprecated, ${note}`);
    this.written.push(`--${spec.name}=${value}`);
    this.values.set(spec.name, [...(this.values.get(spec.name) ?? []), value]);
  }

  find(name: string): FlagSpec | undefined {
    return this.specs.get(name);
  }

  findShort(letter: string): FlagSpec | undefined {
    for (const spec of this.specs.values()) if (spec.short === letter) return spec;
    return undefined;
  }
}

/** @throws KubectlError with pflag's message; the caller adds "See 'kubectl X --help' for usage." */
export function parseFlags(
  specs: readonly FlagSpec[],
  argv: readonly string[],
  noOptionDefaults = kubectlNoOptionDefaults,
): Flags {
  const flags = new Flags(specs);
  const find = (name: string, isShort: boolean) =>
    isShort ? flags.findShort(name) : flags.find(name.replaceAll('_', '-'));
  const tokens = scanFlags('pflag', argv, (name, isShort) => {
    const spec = find(name, isShort);
    if (spec === undefined) return undefined;
    if (spec.kind === 'switch') return 'none';
    return !isShort && noOptionDefaults[spec.name] !== undefined ? 'optional' : 'required';
  });
  for (const token of tokens) {
    if (token.kind === 'error') throw new KubectlError(flagErrorText('pflag', token));
    if (token.kind === 'terminator') flags.argsBeforeDash = flags.args.length;
    else if (token.kind === 'operand') flags.args.push(token.value);
    else {
      const spec = find(token.name, token.isShort)!;
      flags.set(
        spec,
        token.value ?? (spec.kind === 'switch' ? 'true' : (noOptionDefaults[spec.name] ?? '')),
        token.isShort,
      );
    }
  }
  return flags;
}

/** Splits a value like pflag's string slices: CSV, where commas inside double quotes do not split. */
function splitCommas(value: string): string[] {
  if (!value.includes('"')) return value.split(',');
  return [...value.matchAll(/("([^"]*)"|[^,]*)(,|$)/g)].map((match) => match[2] ?? match[1] ?? '').slice(0, -1);
}
