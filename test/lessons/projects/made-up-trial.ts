/** Plays a test's own trial in the cluster of my-scheduler. */
import { fileURLToPath } from 'node:url';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type { StageResult, TrialPart } from '../../../src/lessons/format/lesson/project.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import { type TryOptions, tryStages } from '../../../src/lessons/projects/try-stages.ts';

const folder = fileURLToPath(new URL('../../../lessons-content/projects/02-my-scheduler', import.meta.url));
const lesson = loadLessons(nodeFiles, [folder]).lessons[0]!;
const stage = lesson.project!.stages[0]!;

export const FAIL = { run: 'false' };

interface Settings extends Pick<TryOptions, 'command' | 'onWait'> {
  readonly script?: string | undefined;
  readonly invariant?: Partial<TrialPart>[];
}

const whole = (part: Partial<TrialPart>) => ({ start: false, keep: [], waitSeconds: 0, withinSeconds: 30, ...part });

/** Without parts, it plays the first stage. */
export async function played(
  { script, invariant = [], ...options }: Settings,
  ...parts: Partial<TrialPart>[]
): Promise<StageResult> {
  const stages = [parts.length > 0 ? { ...stage, trial: parts.map(whole) } : stage];
  const project = { ...lesson.project!, stages, invariant: invariant.map(whole) };
  const files = script === undefined ? {} : { 'scheduler.sh': script };
  for await (const news of tryStages({ ...lesson, project }, files, { stages: [stage.id], seed: 1, ...options }))
    if (news.kind === 'result') return news.result;
  throw new Error('no result');
}

/** @returns each entry after the whole seconds since the first */
export function timesOf({ log = [] }: StageResult): string[] {
  return log.map((entry) => {
    const seconds = Math.round((entry.atUs - log[0]!.atUs) / 1e6);
    return `${seconds} ${entry.kind === 'line' ? entry.text : entry.kind}`;
  });
}

export function printedIn({ log = [] }: StageResult): string[] {
  return log.flatMap((entry) => (entry.kind === 'line' ? entry.text : []));
}
