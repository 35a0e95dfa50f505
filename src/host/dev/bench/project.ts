/** How long a learner waits for a `try`. */
import { builtInLesson, builtInLessonHeads } from '../../../lessons/format/load/build-output.ts';
import { nodeFiles } from '../../nodejs/files.ts';
import { type Benchmark, median, withoutGoal } from './benchmark.ts';
import { inTemporaryFolder, missingBuild, ownVersion, runProgram } from './processes.ts';

const ROUNDS = 3;

const firstProject = () => builtInLessonHeads(nodeFiles)?.find(({ stages }) => stages !== undefined);

export const projectBenchmarks: readonly Benchmark[] = [
  {
    name: 'try-first-verdict',
    what: "From starting `try` on the solution of the first project's first stage until its verdict.",
    missingTool: () => missingBuild() ?? (firstProject() ? undefined : 'a built-in project'),
    run: () =>
      inTemporaryFolder(async (folder) => {
        const head = firstProject();
        const solution = head && builtInLesson(nodeFiles, head).project?.stages[0]?.solution;
        for (const [path, text] of Object.entries(solution ?? {})) nodeFiles.save(`${folder}/${path}`, text);
        const times: number[] = [];
        while (times.length < ROUNDS) {
          const start = performance.now();
          await runProgram(ownVersion, ['try', head?.id ?? '', '--files', folder], { until: '✓ 1' });
          times.push(performance.now() - start);
        }
        return withoutGoal('try-first-verdict', median(times), 'ms');
      }),
  },
];
