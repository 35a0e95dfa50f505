/** Verifies lessons, exam tasks, exercises and incidents on several cores. Each worker thread runs this file too, and answers one trial after the other. */

import { once } from 'node:events';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { runTaskTrial, type TaskTrial } from '../../lessons/exam/verify.ts';
import {
  type IncidentProof,
  type IncidentTrial,
  runIncidentTrial,
  runSystemTrial,
  type SystemTrial,
} from '../../lessons/incidents/verify.ts';
import { type ExerciseTrial, runExerciseTrial } from '../../lessons/skills/prove.ts';
import { type Rehearsal, type RehearsalTrial, rehearse } from '../../lessons/verify/rehearsal/rehearse.ts';
import { runTrial, type Trial } from '../../lessons/verify/verify.ts';
import { makeLazyFilesUsable } from '../../platform/lazy-files.ts';
import { describeWith } from '../../sim/k8s/api/encoding/description-source.ts';
import { offeredLines } from '../../ui/pictures/scene/offered-lines.ts';
import { nodeFiles } from '../nodejs/files.ts';
import { createJobQueue } from '../nodejs/job-queue.ts';

const ROLE = 'verifier';

export type AnyTrial = Trial | TaskTrial | IncidentTrial | SystemTrial | ExerciseTrial | RehearsalTrial;

export interface TrialResult extends IncidentProof {
  readonly rehearsal?: Rehearsal;
}

export interface Verifiers {
  /** Number of trials that run at the same time. */
  readonly count: number;
  /** Queues the trial for the next free thread. */
  verify(trial: AnyTrial): Promise<TrialResult>;
  close(): Promise<void>;
}

/** @param count  number of trials that run at the same time; a single one runs in this thread */
export function openVerifiers(count: number): Verifiers {
  // Node runs only the built program in a worker, not the sources.
  const hasWorkers = count > 1 && import.meta.url.endsWith('.js');
  const start = () => new Worker(new URL(import.meta.url), { workerData: ROLE });
  const workers = hasWorkers ? Array.from({ length: count }, start) : [];
  return {
    count: hasWorkers ? count : 1,
    verify: createJobQueue(hasWorkers ? workers.map(verifierIn) : [verifyHere]),
    async close() {
      await Promise.all(workers.map((worker) => worker.terminate()));
    },
  };
}

async function verifyHere(trial: AnyTrial): Promise<TrialResult> {
  await makeLazyFilesUsable();
  if ('rehearsed' in trial) return rehearse(trial, nodeFiles);
  if ('plan' in trial) return runIncidentTrial(trial, nodeFiles);
  if ('system' in trial) return runSystemTrial(trial, nodeFiles);
  if ('exercise' in trial) return { checks: await runExerciseTrial(trial, nodeFiles) };
  return {
    checks: await ('task' in trial ? runTaskTrial(trial, nodeFiles) : runTrial(trial, nodeFiles, offeredLines)),
  };
}

function verifierIn(worker: Worker): Verifiers['verify'] {
  return async (trial) => {
    worker.postMessage(trial);
    // Rejects if the worker throws.
    const [proof] = await once(worker, 'message');
    return proof;
  };
}

if (workerData === ROLE) {
  describeWith(() => nodeFiles.asset('descriptions') ?? '');
  parentPort?.on('message', async (trial: AnyTrial) => parentPort?.postMessage(await verifyHere(trial)));
}
