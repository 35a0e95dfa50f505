/** Draws an incident, sets up its cluster and proves it. A draft that fails is replaced by the next one of the same seed. */

import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { loadLazyFilesAhead } from '../../platform/lazy-files.ts';
import type { World } from '../../sim/cluster/world.ts';
import type { Fix } from '../format/task/task.ts';
import { enter } from '../start/prepare.ts';
import { setUp } from '../start/set-up.ts';
import { letPass, runIn } from '../start/unseen.ts';
import type { Arrival } from '../verify/grader.ts';
import { proveBeforePlay, type QuickGrader } from '../verify/prove-task.ts';
import { hasRisen } from './alerts/alerts.ts';
import { aloneIn, draftOf } from './draft.ts';
import type { Catalogue, Draft, Incident, Symptom, System } from './incident.ts';
import { judge } from './judge/judge.ts';
import { judgeChanges } from './judge/morning.ts';
import { rememberCure } from './judge/no-worse.ts';
import type { IncidentPlan } from './plan.ts';
import { proveSystem, type SystemProof } from './system-proof/prove-system.ts';
import { taskOfDraft } from './task.ts';
import { ticketSymptom } from './ticket.ts';
import { symptomIn } from './visit.ts';

export const MAX_DRAWS = 8;
/** As long as the judge waits, so that doing nothing never passes it. */
const STAY_SECONDS = 150;

export interface BrokenCluster {
  readonly incident: Incident;
  /** The broken cluster, which nobody has used. */
  readonly world: World;
}

export interface Drawn extends BrokenCluster {
  /** Why the earlier drafts were refused. */
  readonly refused: readonly string[];
  /** Those of the reasons that are crashes of the simulator. */
  readonly crashed: readonly string[];
}

/** Is told how much of a draft's set-up is done, 0…1. */
export type OnSetUpProgress = (draft: Draft, share: number) => void;

class CrashError extends InputError {}

/** The incident of this plan: its first draft that passes the whole proof. @throws InputError if there is none */
export function drawIncident(catalogue: Catalogue, plan: IncidentPlan, files?: Files): Promise<Drawn> {
  return firstAccepted(catalogue, plan, files, (draft) => proveDraft(draft, plan, files));
}

/** The first draft that can be played. It is the plan's incident unless `drawIncident` refuses more drafts. @throws InputError if there is none */
export function setUpIncident(
  catalogue: Catalogue,
  plan: IncidentPlan,
  files: Files,
  onProgress?: OnSetUpProgress,
): Promise<Drawn> {
  return firstAccepted(catalogue, plan, files, (draft) => setUpDraft(draft, plan, files, onProgress));
}

async function firstAccepted(
  catalogue: Catalogue,
  plan: IncidentPlan,
  files: Files | undefined,
  accept: (draft: Draft) => Promise<BrokenCluster>,
): Promise<Drawn> {
  const refused: string[] = [];
  const crashed: string[] = [];
  while (refused.length < MAX_DRAWS) {
    const draft = draftOf(catalogue, plan, refused.length);
    if (draft === undefined) throw new InputError('the catalogue has no cause of this area.');
    try {
      const problem = await problemOfOwnSystem(catalogue, draft.system, files);
      if (problem !== undefined) throw new InputError(`the system is not healthy: ${problem}`);
      return { ...(await accept(draft)), refused, crashed };
    } catch (error) {
      if (!(error instanceof InputError)) throw error;
      const reason = `${draft.system.id}, ${draft.causes.map(({ id }) => id).join(' + ')}: ${error.message}`;
      refused.push(reason);
      if (error instanceof CrashError) crashed.push(reason);
    }
  }
  throw new InputError(`no incident of this seed could be proved; try another seed. The last one: ${refused.at(-1)}`);
}

/** By system, so that each is proved once. */
const proofs = new Map<string, Promise<SystemProof>>();

/** The set-up of a pack's system may fail or never end. `verify` has proved the built-in ones. */
async function problemOfOwnSystem({ sources }: Catalogue, system: System, files?: Files): Promise<string | undefined> {
  if (!Object.hasOwn(sources, system.id)) return undefined;
  const key = JSON.stringify(system);
  const proof = proofs.get(key) ?? proveSystem(system, sources[system.id], files);
  proofs.set(key, proof);
  return (await proof).problems[0];
}

/** Only as much of the proof as a player has to wait for: the backstory runs, and somebody notices it. @throws InputError with the part that fails */
export async function setUpDraft(
  draft: Draft,
  plan: IncidentPlan,
  files?: Files,
  onProgress?: OnSetUpProgress,
): Promise<BrokenCluster> {
  onProgress?.(draft, 0);
  // Otherwise one step would load several large files, and keys would wait for it.
  await loadLazyFilesAhead();
  const { world, changeLog } = await setUp(taskOfDraft(draft, files), files, (share) => onProgress?.(draft, share));
  if (judgeChanges(world, draft)) throw new InputError('a cause undoes a harmless change');
  const visited = world.fork();
  const symptom = await ticketSymptom(visited, draft);
  if (symptom === undefined) throw new InputError('nobody notices it');
  refuseCrashes(world, visited);
  return { world, incident: { ...draft, plan, symptom, changeLog } };
}

/** The whole proof. @throws InputError with the part that fails */
export async function proveDraft(draft: Draft, plan: IncidentPlan, files?: Files): Promise<BrokenCluster> {
  const broken = await setUpDraft(draft, plan, files);
  const { incident, world } = broken;
  if (draft.causes.length > 1) await proveEachAlone(draft, files);
  const untouched = world.fork();
  const arrival: Arrival = {
    start: world,
    copy: async () => enter(world.fork()),
    type: (copy, cure) => runCure(copy.world, cure).finally(() => rememberCure(draft, world, copy.world)),
  };
  const cured = await proveBeforePlay(
    taskOfDraft(draft, files),
    arrival,
    judgeAsGrader(draft, untouched, incident.symptom, files),
  );
  refuseCrashes(untouched, cured);
  return broken;
}

function refuseCrashes(...worlds: World[]): void {
  const [crash] = worlds.flatMap(({ crashes }) => crashes);
  if (crash) throw new CrashError(`${crash.process} crashed: ${crash.error}`);
}

/** @param untouched  a copy of the start, in which time passes */
function judgeAsGrader(draft: Draft, untouched: World, first: Symptom, files: Files | undefined): QuickGrader {
  return {
    solutionName: 'cure',
    async problemWhenIdle() {
      await letPass(untouched, STAY_SECONDS);
      const later = await symptomIn(untouched, draft);
      if (later === undefined) return 'it ends by itself';
      const isHarmless = later.kind === 'alert' && first.alert && !(await hasRisen(untouched, first.alert));
      return isHarmless ? 'it does not get worse' : undefined;
    },
    async gradeSolution({ world }) {
      const [failure] = (await judge(world, draft, files)).failures;
      return { areGoalsMet: failure === undefined, problem: failure?.detail.en };
    },
  };
}

/** @returns no errors, because it throws an InputError at the first command that fails */
export async function runCure(world: World, cure: Fix): Promise<''> {
  for (const line of cure) {
    const { exitCode, stderr } = await runIn(world, line);
    if (exitCode !== 0) throw new InputError(`the cure fails: ${line}: ${stderr.trim().split('\n')[0]}`);
  }
  return '';
}

/** Each cause must matter, although another one may hide it. */
async function proveEachAlone(draft: Draft, files?: Files): Promise<void> {
  for (const cause of draft.causes) {
    const { world } = await setUp(taskOfDraft(aloneIn(draft, cause), files), files);
    if ((await symptomIn(world, aloneIn(draft, cause))) === undefined)
      throw new InputError(`nobody notices ${cause.id} alone`);
  }
}
