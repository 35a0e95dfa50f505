/** Decides in which order `verify` runs its trials, and yields each proof as soon as it and the earlier ones have ended. */
import type { IncidentFacts, IncidentProof, IncidentTrial, SystemTrial } from '../../lessons/incidents/verify.ts';
import { type LessonProof, proofOf } from '../../lessons/verify/verify.ts';
import { createJobQueue } from '../nodejs/job-queue.ts';
import { type IncidentSubject, mayRunIn } from './incidents/verify.ts';
import type { AnyTrial, TrialResult, Verifiers } from './verify-threads.ts';

export interface Subject {
  readonly id: string;
  readonly trials: readonly AnyTrial[];
}

export interface Incidents {
  readonly systems: readonly SystemTrial[];
  readonly subjects: readonly IncidentSubject[];
}

export interface Proof extends LessonProof, Pick<TrialResult, 'rehearsal'> {
  /** Of incidents. */
  readonly drawn?: readonly IncidentFacts[];
}

/** The start of a system's id in the output. */
export const SYSTEMS = 'systems/';

/**
 * Proves a system when the first trial needs it, so that the first result does not wait for all systems.
 * Only a system that is not healthy has a proof of its own in the output. No cause is tried in it.
 */
export async function* proveIncidents(
  { systems, subjects }: Incidents,
  verifiers: Verifiers,
  warn: (warning: string) => void,
): AsyncGenerator<Proof> {
  const results = new Map<SystemTrial, Promise<IncidentProof>>();
  const proveSystem = async (trial: SystemTrial) => {
    const result = results.get(trial) ?? verifiers.verify(trial);
    results.set(trial, result);
    return proofFrom(SYSTEMS + trial.system.id, [await result]);
  };
  const verifyIfHealthy = async (trial: IncidentTrial) => {
    const proofs = await Promise.all(systems.filter((system) => mayRunIn(trial, system)).map(proveSystem));
    return 'draft' in trial && proofs.some(({ ok }) => !ok) ? [] : [await verifiers.verify(trial)];
  };
  const verify = createJobQueue(Array.from({ length: verifiers.count }, () => verifyIfHealthy));
  const unreported = new Set(systems);
  for await (const [{ id, trials }, tried] of inOrder(subjects, (subject) => subject.trials.map(verify))) {
    for (const system of unreported) {
      if (!trials.some((trial) => mayRunIn(trial, system))) continue;
      unreported.delete(system);
      const proof = await proveSystem(system);
      for (const { warning } of proof.checks) if (warning !== undefined) warn(warning);
      if (!proof.ok) yield proof;
    }
    if (tried.flat().length > 0) yield proofFrom(id, tried.flat());
  }
}

export async function* proveSubjects(subjects: readonly Subject[], { verify }: Verifiers): AsyncGenerator<Proof> {
  for await (const [{ id }, results] of inOrder(subjects, ({ trials }) => trials.map(verify)))
    yield proofFrom(id, results);
}

/** Queues all trials. @returns their results in the order of the subjects, whichever thread finishes first */
function inOrder<Each, Result>(subjects: readonly Each[], queue: (subject: Each) => Promise<Result>[]) {
  const all = subjects.map(async (subject): Promise<[Each, Result[]]> => [subject, await Promise.all(queue(subject))]);
  // An error is thrown when its subject's turn comes; until then it must not count as unhandled.
  void Promise.allSettled(all);
  return all;
}

function proofFrom(id: string, results: readonly TrialResult[]): Proof {
  const checks = results.flatMap((result) => result.checks);
  const drawn = results.flatMap(({ facts }) => facts ?? []);
  const rehearsal = results.find((result) => result.rehearsal)?.rehearsal;
  return { ...proofOf({ id }, checks), ...(drawn.length > 0 && { drawn }), ...(rehearsal && { rehearsal }) };
}
