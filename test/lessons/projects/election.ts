/** Runs a program through one trial of my-election. */
import { fileURLToPath } from 'node:url';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type { StageResult } from '../../../src/lessons/format/lesson/project.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import { tryStages } from '../../../src/lessons/projects/try-stages.ts';

const projects = fileURLToPath(new URL('../../../lessons-content/projects', import.meta.url));
const lesson = loadLessons(nodeFiles, [projects]).lessons.find(({ id }) => id === 'my-election')!;

export const ELECTION_WITH_JOB = `source ./tools.sh
while true; do
  lease=$(etcdctl lease grant 10 | cut -d ' ' -f 2)
  only_if /leader 0 put --lease="$lease" /leader "$HOSTNAME" && break
  sleep 1
done
etcdctl lease keep-alive "$lease" > /dev/null &
while kill -0 $!; do
  etcdctl put /work "$HOSTNAME" > /dev/null
  sleep 1
done
`;

export async function tryElection(program: string, stage: string): Promise<StageResult> {
  const files = { ...lesson.project!.stages[0]!.solution, 'election.sh': program };
  for await (const news of tryStages(lesson, files, { stages: [stage], seed: 1, platformFiles: nodeFiles }))
    if (news.kind === 'result') return news.result;
  throw new Error('no result');
}
