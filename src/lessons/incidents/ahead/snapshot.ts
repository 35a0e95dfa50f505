/** The snapshot of a proved incident: a line with the incident as JSON, and then its broken cluster. */
import type { Files } from '../../../platform/files.ts';
import {
  parseClusterSpec,
  readBootSnapshot,
  type World,
  worldAfterBoot,
  writeBootSnapshot,
} from '../../../sim/cluster/world.ts';
import type { Catalogue, Incident } from '../incident.ts';
import type { IncidentPlan } from '../plan.ts';
import { type BrokenCluster, drawIncident } from '../prove.ts';

export interface IncidentRecipe {
  readonly plan: IncidentPlan;
  readonly catalogue: Catalogue;
}

export interface ReadyIncident {
  readonly incident: Incident;
  /** @returns a new copy of its broken cluster */
  world(): World;
}

interface Head {
  readonly incident: Incident;
  /** Of the cluster. */
  readonly seed: number;
}

/** The recipe contains the whole catalogue, so an edited pack never finds a stale incident. */
export function incidentRecipe(catalogue: Catalogue, { seed, level, area }: IncidentPlan): string {
  return JSON.stringify({ plan: { seed, level, area }, catalogue } satisfies IncidentRecipe);
}

/** @throws InputError if no incident can be drawn */
export async function makeIncidentSnapshot({ catalogue, plan }: IncidentRecipe, files: Files): Promise<string> {
  const { incident, world } = await drawIncident(catalogue, plan, files);
  const { inputs, kernel, seed } = world;
  const cluster = writeBootSnapshot({ state: kernel.state, trace: kernel.trace, inputs });
  return `${JSON.stringify({ incident, seed } satisfies Head)}\n${cluster}`;
}

/** The incident's cluster is read only when it is needed. @returns undefined if the text is no such snapshot */
export function readIncidentSnapshot(text = ''): ReadyIncident | undefined {
  const end = text.indexOf('\n');
  try {
    const { incident, seed }: Head = JSON.parse(text.slice(0, end));
    const parsed = parseClusterSpec(incident.system.cluster);
    if (!parsed.ok) return undefined;
    return { incident, world: () => worldAfterBoot(parsed.spec, seed, readBootSnapshot(text.slice(end + 1))) };
  } catch {
    return undefined;
  }
}

export function readyIncident({ incident, world }: BrokenCluster): ReadyIncident {
  return { incident, world: () => world.fork() };
}

export async function cachedIncident(
  catalogue: Catalogue,
  plan: IncidentPlan,
  { snapshots }: Files,
): Promise<ReadyIncident | undefined> {
  return readIncidentSnapshot(await snapshots?.cached?.(incidentRecipe(catalogue, plan)));
}

/** Like `drawIncident`, but from the cache if it is there. */
export async function provedIncident(catalogue: Catalogue, plan: IncidentPlan, files: Files): Promise<ReadyIncident> {
  return (await cachedIncident(catalogue, plan, files)) ?? readyIncident(await drawIncident(catalogue, plan, files));
}
