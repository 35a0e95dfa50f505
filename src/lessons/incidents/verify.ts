/** The checks of `verify --incidents` and `verify --causes`: the proof that every incident gets, and the checks that would take too long before each play. */
import type { Files } from '../../platform/files.ts';
import { InputError } from '../../platform/input-error.ts';
import { objectNamed } from '../../sim/cluster/observe/objects.ts';
import type { World } from '../../sim/cluster/world.ts';
import { letPass, runIn } from '../start/unseen.ts';
import { asWarning, type Check, result, withSeed } from '../verify/proving.ts';
import { proveLaws } from '../verify/why-laws/laws.ts';
import { solutionOf } from './draft.ts';
import type { Catalogue, Draft, Symptom, System, SystemSource } from './incident.ts';
import { causesLeft } from './judge/judge.ts';
import { warningsAboutCure } from './judge/morning.ts';
import type { IncidentPlan } from './plan.ts';
import { drawIncident, proveDraft, runCure } from './prove.ts';
import { proveHarmlessForms } from './prove-harmless.ts';
import { proveSystem } from './system-proof/prove-system.ts';
import { blindCureOf } from './wrong-repairs/blind.ts';
import { proveHarmfulRepairs } from './wrong-repairs/harmful.ts';

export type IncidentTrial = { readonly plan: IncidentPlan } & (
  | { readonly catalogue: Catalogue }
  | {
      readonly draft: Draft;
      readonly withLaws?: boolean;
      /** Whether a harmful repair that passes is an error or a warning. If undefined, no harmful repair is tried. */
      readonly harmful?: 'fails' | 'warns' | undefined;
    }
);

export interface SystemTrial {
  readonly system: System;
  readonly source: SystemSource | undefined;
}

export interface IncidentFacts {
  readonly system: string;
  readonly causes: readonly string[];
  readonly symptom: Symptom['kind'];
  readonly draws: number;
  /** The first blind cure that solves it. */
  readonly blindCure: string | undefined;
}

export interface IncidentProof {
  readonly checks: readonly Check[];
  /** Undefined if no incident was proved. */
  readonly facts?: IncidentFacts;
}

const USUAL_DRAWS = 3;
/** Until restarted pods have replaced the logs of the old ones. */
const CURED_SECONDS = 20;

export async function runSystemTrial({ system, source }: SystemTrial, files?: Files): Promise<IncidentProof> {
  const { problems, warnings } = await proveSystem(system, source, files);
  const failed = (detail: string) => result('healthy without a cause', false, detail);
  return { checks: withSeed(1, [...problems.map(failed), ...warnings.map(failed).map(asWarning)]) };
}

export async function runIncidentTrial(trial: IncidentTrial, files?: Files): Promise<IncidentProof> {
  const { plan } = trial;
  const check = (name: string, problem: string) => result(name, problem === '', problem);
  try {
    const { incident, world, refused, crashed } =
      'draft' in trial
        ? { ...(await proveDraft(trial.draft, plan, files)), refused: [], crashed: [] }
        : await drawIncident(trial.catalogue, plan, files);
    const checks = [
      check(`proved within ${USUAL_DRAWS} draws`, refused.length < USUAL_DRAWS ? '' : refused.join('; ')),
      check('nothing crashes', crashed.join('; ')),
    ];
    if ('draft' in trial) {
      const cured = world.fork();
      await runCure(cured, solutionOf(incident));
      await letPass(cured, CURED_SECONDS);
      checks.push(check('look shows the cause, and only then', await evidenceProblem(world, cured, incident)));
      checks.push(...(await proveHarmlessForms(incident, trial.withLaws === true, files)));
      if (trial.harmful)
        checks.push(...(await proveHarmfulRepairs(incident, world, cured, trial.harmful === 'fails', files)));
      for (const warning of await warningsAboutCure(incident, files))
        checks.push({ ...check('the cure holds', ''), warning });
      for (const { id, staysBroken } of trial.withLaws ? incident.causes : []) {
        const reported = staysBroken?.filter((name) => !hasLeftCluster(name, world, cured));
        checks.push(...(await proveLaws({ id, staysBroken: reported }, plan.seed, world, cured)));
      }
    }
    const facts = {
      system: incident.system.id,
      causes: incident.causes.map(({ id }) => id),
      symptom: incident.symptom.kind,
      draws: refused.length + 1,
      blindCure: 'draft' in trial ? undefined : await blindCureOf(world, incident, files),
    };
    return { checks: withSeed(plan.seed, checks), facts };
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const name = 'draft' in trial ? `proved in ${trial.draft.system.id}` : 'proved';
    return { checks: withSeed(plan.seed, [check(name, error.message)]) };
  }
}

/** `why` says nothing about a dead machine once the cure has deleted its Node. */
function hasLeftCluster(name: string, before: World, cured: World): boolean {
  const isNodeIn = ({ kernel }: World) => objectNamed(kernel.state, `node/${name}`) !== undefined;
  return isNodeIn(before) && !isNodeIn(cured);
}

async function evidenceProblem(world: World, cured: World, draft: Draft): Promise<string> {
  const [{ look, shows } = { look: '', shows: '' }] = draft.causes;
  const { stdout, stderr } = await runIn(world.fork(), look);
  if (!(stdout + stderr).includes(shows)) return `${look}: does not print ${JSON.stringify(shows)}`;
  return (await causesLeft(cured, draft)).length > 0 ? `${look}: prints ${JSON.stringify(shows)} after the cure` : '';
}
