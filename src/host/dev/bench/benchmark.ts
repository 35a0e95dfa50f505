/** Types of a benchmark and its result: a median of CPU time in one process, or a ratio to a peer measured in the same run. */

export interface BenchResult {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  readonly peer?: { readonly name: string; readonly value: number } | undefined;
  readonly ratio?: number | undefined;
  /** Why there is no peer. */
  readonly note?: string;
  /** For example `≤ 150`, `≥ 0.5 × etcd` or `none`. A number alone is in the unit of `value`. */
  readonly goal: string;
  /** False if the goal is missed. */
  readonly ok: boolean;
  /** It has no goal. */
  readonly unjudged?: true;
}

export interface Benchmark {
  readonly name: string;
  /** What is measured and why; `bench --help` prints it. */
  readonly what: string;
  /** @returns the program that it needs and that this machine does not have; it is then skipped */
  readonly missingTool?: () => string | undefined;
  /** It takes so long that it runs only when it is asked for by its whole name. */
  readonly onlyWhenNamed?: true;
  /** It uses `base`. */
  readonly comparesVersions?: true;
  /** @param base  the folder of the version that `--against` names */
  run(base?: string): Promise<BenchResult>;
}

/** @returns the CPU time in milliseconds that this process spends on `work` */
export async function cpuMs(work: () => unknown): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

export function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.floor(sorted.length / 2)] ?? Number.NaN;
}

export function atMost(name: string, value: number, unit: string, limit: number): BenchResult {
  return { name, value: round(value), unit, goal: `≤ ${limit}`, ok: value <= limit };
}

export function atLeast(name: string, value: number, unit: string, limit: number): BenchResult {
  return { name, value: round(value), unit, goal: `≥ ${limit}`, ok: value >= limit };
}

export function withoutGoal(name: string, value: number, unit: string): BenchResult {
  return { name, value: round(value), unit, goal: 'none', ok: true, unjudged: true };
}

/** The bound of our figure divided by the peer's. */
export type PeerLimit = readonly [sign: '≤' | '≥', times: number];

/**
 * Judges a figure only by its ratio to a peer of the same run, which depends much less on the machine than the figure does.
 * @param peer  or the reason why there is none; the figure then has no goal
 * @param ownRatio  for a benchmark that takes the median of several ratios
 */
export function againstPeer(
  { name, value, unit }: Pick<BenchResult, 'name' | 'value' | 'unit'>,
  peer: NonNullable<BenchResult['peer']> | string,
  [sign, times]: PeerLimit,
  ownRatio?: number,
): BenchResult {
  if (typeof peer === 'string') return { ...withoutGoal(name, Math.round(value), unit), note: `not compared: ${peer}` };
  const ratio = ownRatio ?? value / peer.value;
  return {
    name,
    value: Math.round(value),
    unit,
    peer: { name: peer.name, value: Math.round(peer.value) },
    ratio: round(ratio),
    goal: `${sign} ${times} × ${peer.name}`,
    ok: sign === '≤' ? ratio <= times : ratio >= times,
  };
}

export function round(value: number): number {
  return Math.round(value * 100) / 100;
}
