/** The plan of an incident: a seed, a level and perhaps an area. It also gives the id of its lesson, and so part of links and file names. */

export const AREAS = ['network', 'workloads', 'configuration', 'storage', 'nodes', 'control-plane'] as const;
export type Area = (typeof AREAS)[number];

export const LEVELS = [1, 2, 3];
export const MAX_LEVEL = LEVELS.length;

export interface IncidentPlan {
  readonly seed: number;
  /** Also the number of causes. */
  readonly level: number;
  readonly area?: Area | undefined;
}

/** Seeds that the program chooses are short enough to be read aloud. */
export const CHOSEN_SEEDS = 1_000_000;

/** `incident-4711-2`, `incident-4711-2-network` */
export function incidentId({ seed, level, area }: IncidentPlan): string {
  return ['incident', seed, level, ...(area ? [area] : [])].join('-');
}

/** @returns undefined for the id of an ordinary lesson */
export function planOfId(id: string): IncidentPlan | undefined {
  const [, seed, level, name] = /^incident-(0|[1-9]\d{0,15})-([1-3])(?:-(.+))?$/.exec(id) ?? [];
  const area = AREAS.find((each) => each === name);
  if (!Number.isSafeInteger(Number(seed)) || area !== name) return undefined;
  return { seed: Number(seed), level: Number(level), ...(area && { area }) };
}

/** The date in UTC as a number, such as 20261229, so that everybody has the same one. */
export function seedOfDay(nowMs: number): number {
  return Number(new Date(nowMs).toISOString().slice(0, 10).replaceAll('-', ''));
}

export function isSeedOfDay(seed: number): boolean {
  return /^20\d\d(0[1-9]|1[0-2])(0[1-9]|[12]\d|3[01])$/.test(String(seed));
}

export function freshSeed(nowMs: number): number {
  return Math.floor(nowMs) % CHOSEN_SEEDS;
}

/** The incident that follows this incident. It does not take the next seed, which may be tomorrow's. */
export function planAfter(plan: IncidentPlan): IncidentPlan {
  return { ...plan, seed: ((plan.seed % CHOSEN_SEEDS) * 7_921 + 104_729) % CHOSEN_SEEDS };
}

/** The flags that give this incident again. */
export function flagsOf({ seed, level, area }: IncidentPlan, catalogueMark?: string): string {
  const flags = { seed, level: level > 1 ? level : undefined, area, catalogue: catalogueMark };
  return Object.entries(flags)
    .flatMap(([name, value]) => (value === undefined ? [] : `--${name} ${value}`))
    .join(' ');
}

export function isCatalogueMark(text: string): boolean {
  return /^[\da-f]{4}$/.test(text);
}
