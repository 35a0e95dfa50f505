/**
 * Definition of a fault: its parameters, how it is injected and healed, its descriptions, and how the fuzzer picks one. The menu, the
 * shell, lessons, the fuzzer and `why` all use this.
 */
import type { Kernel } from '../../kernel/kernel.ts';
import type { Bilingual } from '../../lib/language.ts';
import type { ClusterSpec } from '../spec/spec.ts';

/** A parameter of a fault: a word in the shell, a field in a lesson. */
export interface FaultField {
  readonly kind: 'process' | 'host' | 'hosts' | 'file' | 'directory' | 'number' | 'share' | 'text' | 'flag';
  /** Placeholder in usage lines: `HOST`, `MS`. */
  readonly word: string;
  /** Description for lesson authors. */
  readonly about: string;
  /** Limits of a number. */
  readonly from?: number;
  readonly to?: number;
  /** Completion suggests only the files that match. */
  readonly pattern?: RegExp;
}

const field = <T extends FaultField>(of: T): T => of;

export const process = field({
  kind: 'process',
  word: 'PROCESS',
  about: 'Machine and program: cp-1/kube-scheduler',
} as const);
export const host = field({ kind: 'host', word: 'HOST', about: 'A machine: cp-1, node-2' } as const);
export const hosts = field({ kind: 'hosts', word: 'HOST…', about: 'The machines to isolate from all others' } as const);
export const link = { from: { ...host, about: 'A machine' }, to: { ...host, about: 'Another machine' } } as const;
export const directory = field({ kind: 'directory', word: 'DIRECTORY', about: 'A directory on that machine' } as const);
export const share = field({
  kind: 'share',
  word: 'SHARE',
  about: 'Fraction of packets to drop, from 0 to 1',
} as const);

export const file = (pattern?: RegExp) =>
  field({ kind: 'file', word: 'FILE', about: 'A file on that machine', ...(pattern && { pattern }) } as const);
export const text = (word: string, about: string) => field({ kind: 'text', word, about } as const);
/** `--one-way` in the shell */
export const flag = (word: string, about: string) => field({ kind: 'flag', word, about } as const);
export const amount = (word: 'MS' | 'SECONDS' | 'KB', about: string, from: number, to: number) =>
  field({ kind: 'number', word, about, from, to } as const);

type Fields = Readonly<Record<string, FaultField>>;

type ValueOf<F extends FaultField> = F['kind'] extends 'number' | 'share'
  ? number
  : F['kind'] extends 'hosts'
    ? readonly string[]
    : string;

/** Flags are optional. */
type Values<F extends Fields> = {
  readonly [Name in keyof F as F[Name]['kind'] extends 'flag' ? never : Name]: ValueOf<F[Name]>;
} & {
  readonly [Name in keyof F as F[Name]['kind'] extends 'flag' ? Name : never]?: boolean | undefined;
};

export interface FaultWords {
  /** `a machine loses power` */
  readonly what: string;
  /** What happens when it is healed: `it boots`. */
  readonly heals: string;
}

/** Random choices from the current cluster, for the fuzzer. */
export interface Draw {
  /** All machines except the laptop. */
  readonly machines: readonly string[];
  /** Machines that run Kubernetes. */
  readonly nodes: readonly string[];
  pick<T>(items: readonly T[]): T;
  /** An integer in [from, to). */
  int(from: number, to: number): number;
  /** A number in [0, 1). */
  float(): number;
  link(): { readonly from: string; readonly to: string };
  file(pattern: RegExp): { readonly host: string; readonly path: string } | undefined;
  process(matches: (process: { readonly host: string; readonly program: string }) => boolean): string | undefined;
}

/** Picks any process on a node. */
export function anyProcess(draw: Draw): { readonly process: string } | undefined {
  const found = draw.process(
    ({ host: at, program }) => draw.nodes.includes(at) && !/^(external|systemd)$/.test(program),
  );
  return found === undefined ? undefined : { process: found };
}

export interface FaultDefinition<Kind extends string = string, Args = never> {
  readonly kind: Kind;
  readonly fields: Fields;
  readonly words: Bilingual<FaultWords>;
  /** @returns the error, in which case nothing has changed */
  inject(kernel: Kernel, args: Args, spec: ClusterSpec): string | undefined;
  /** Undefined for faults that are over at once and need no healing. */
  heal?(kernel: Kernel, args: Args, spec: ClusterSpec): string | undefined;
  /** Random arguments that are valid in the current cluster. Undefined: the fuzzer does not use this fault. */
  random?(draw: Draw): object | undefined;
  /** True if it affects the whole machine `host`: its power, disk or clock. */
  readonly affectsMachine?: boolean;
  /** True if it blocks all packets between two machines. */
  separates?(args: Args, one: string, other: string): boolean;
}

export function defineFault<const Kind extends string, F extends Fields>(
  definition: FaultDefinition<Kind, Values<F>> & {
    readonly fields: F;
    random?(draw: Draw): Values<F> | undefined;
  },
): FaultDefinition<Kind, Values<F>> {
  return definition;
}
