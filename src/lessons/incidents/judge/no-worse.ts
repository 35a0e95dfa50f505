/** Asks the lessons' detector of short cuts whether a repair has left the cluster worse than the healthy system. */
import type { Files } from '../../../platform/files.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { HarmKind } from '../../format/task/rulings.ts';
import { harmsIn, stoppedWork, traitsOf } from '../../run/short-cuts/notice.ts';
import { idOf, type Trait } from '../../run/short-cuts/traits/trait.ts';
import { setUp } from '../../start/set-up.ts';
import { letPass, runIn } from '../../start/unseen.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import { solutionOf } from '../draft.ts';
import type { Draft } from '../incident.ts';
import { formerKeys } from '../successors.ts';
import { startOf } from '../system-world.ts';
import { PATIENCE_SECONDS } from './service.ts';

interface Baseline {
  /** The policies, probes and limits that the cluster has when the learner is called. */
  readonly guards: readonly Trait[];
  readonly cured: readonly Trait[];
}

const GUARDS: readonly HarmKind[] = ['noPolicies', 'noProbe', 'noLimits'];

/** By the parts of a draft, which its incident shares. */
const healthyTraits = new WeakMap<Draft['system'], readonly Trait[]>();
const baselines = new WeakMap<Draft['changes'], Baseline>();
const settledTraits = new WeakMap<Draft['changes'], readonly Trait[]>();

/**
 * A change that the cure makes too is allowed, and so is a kind of harm that a cause declares `right`. The world does not change.
 * @returns a sentence about the consequence of the first short cut, with its reason; undefined if there is none
 */
export async function judgeShortCuts(
  world: World,
  draft: Draft,
  files: Files | undefined,
): Promise<LocalizedText | undefined> {
  const stopped = stoppedWork(
    world.kernel.state,
    draft.causes.flatMap(({ keeps = [] }) => keeps),
  );
  if (stopped) return stopped;
  const now = traitsOf(world.kernel.state, formerKeys(world, draft.system));
  const rulings = draft.causes.map(({ shortCuts = {} }) => shortCuts);
  const keepsGuards = rulings.some(({ newGuard }) => newGuard === 'refuse');
  const guards = keepsGuards ? (await baselineOf(draft, files)).guards : [];
  const harms = harmsIn([...(await healthyOf(draft, files)), ...guards], now).filter(
    ({ kind }) => !rulings.some((ruling) => ruling[kind] === 'right'),
  );
  if (harms.length === 0) return undefined;
  const beyond = (allowed: readonly Trait[], among: typeof harms) => {
    const ids = new Set(harmsIn(allowed, now).map(idOf));
    return among.filter((harm) => ids.has(idOf(harm)));
  };
  const own = beyond((await baselineOf(draft, files)).cured, harms);
  const isBuiltIn = [draft.system, ...draft.causes].every(({ origin }) => origin === 'built-in');
  if (own.length === 0 || isBuiltIn) return own[0]?.text;
  return beyond(await settledCureOf(draft, files), own)[0]?.text;
}

/** Spares `judgeShortCuts` from setting up the draft's cluster and running its cure again. */
export function rememberCure({ changes }: Draft, start: World, cured: World): Baseline {
  const guards = traitsOf(start.kernel.state).filter(({ kind }) => GUARDS.includes(kind));
  const baseline = { guards, cured: traitsOf(cured.kernel.state) };
  baselines.set(changes, baseline);
  return baseline;
}

async function healthyOf(draft: Draft, files: Files | undefined): Promise<readonly Trait[]> {
  const traits = healthyTraits.get(draft.system) ?? traitsOf((await worldWith(draft, [], files)).kernel.state);
  healthyTraits.set(draft.system, traits);
  return traits;
}

/** Takes a second or more, so it is called only for a cluster that looks worse than the healthy one. */
async function baselineOf(draft: Draft, files: Files | undefined): Promise<Baseline> {
  const known = baselines.get(draft.changes);
  if (known) return known;
  const start = await worldWith(draft, draft.changes, files);
  const cured = start.fork();
  for (const line of solutionOf(draft)) await runIn(cured, line);
  return rememberCure(draft, start, cured);
}

/** The cure of a pack may do its harm only after a while, when a claim is bound or a pod has run. */
async function settledCureOf(draft: Draft, files: Files | undefined): Promise<readonly Trait[]> {
  const known = settledTraits.get(draft.changes);
  if (known) return known;
  const world = await worldWith(draft, draft.changes, files);
  for (const line of solutionOf(draft)) await runIn(world, line);
  await letPass(world, PATIENCE_SECONDS);
  const traits = traitsOf(world.kernel.state);
  settledTraits.set(draft.changes, traits);
  return traits;
}

async function worldWith({ system }: Draft, changes: Draft['changes'], files: Files | undefined): Promise<World> {
  return (await setUp(startOf(system, changes), files)).world;
}
