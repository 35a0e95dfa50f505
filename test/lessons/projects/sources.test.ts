/** A project that runs the programs of earlier projects. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import { tryStages } from '../../../src/lessons/projects/try-stages.ts';

const folder = fileURLToPath(new URL('../../../lessons-content/projects', import.meta.url));
const lesson = loadLessons(nodeFiles, [folder]).lessons.find(({ id }) => id === 'my-kubernetes')!;
const project = lesson.project!;

test("the learner's program runs in its own folder, and ours in the others", { timeout: 120_000 }, async () => {
  const stage = project.stages[0]!;
  const trial = [
    { start: false, keep: [], waitSeconds: 5, withinSeconds: 5 },
    {
      start: false,
      keep: [],
      waitSeconds: 0,
      withinSeconds: 5,
      run: 'kubectl get pods -l app=cafe -o name | wc -l >&2; false',
    },
  ];
  const files = {
    ...stage.solution,
    'my-scheduler/scheduler.sh': 'cat tools.sh; sleep 60',
    'my-scheduler/tools.sh': 'mine\n',
  };
  const short = { ...lesson, project: { ...project, stages: [{ ...stage, trial }] } };
  const details: string[] = [];
  for await (const news of tryStages(short, files, { stages: [stage.id], seed: 1 }))
    if (news.kind === 'result') {
      details.push(news.result.detail.en.split('\n')[0]!);
      expect(news.result.log).toContainEqual(expect.objectContaining({ file: 'scheduler.sh', text: 'mine' }));
    }
  expect(details).toEqual(['2']);
});

test('the manifest that passed `spread` in 1.2 is told which file the stage now asks for', {
  timeout: 120_000,
}, async () => {
  const cafe = project.stages[0]!.solution['cafe.yaml']!.replace(
    /( +)image: .*/,
    '$&\n$1resources: {requests: {cpu: 500m}}',
  );
  const details: string[] = [];
  for await (const news of tryStages(lesson, { 'cafe.yaml': cafe }, { stages: ['spread'], seed: 1 }))
    if (news.kind === 'result') details.push(news.result.detail.en);
  expect(details.join()).toContain(
    '3 pods on node-1 and 0 on node-2. This stage asks my-scheduler/scheduler.sh to spread',
  );
});

test('the better scheduler needs only the tools that my-scheduler gives', () => {
  expect(project.stages[1]!.solution['my-scheduler/tools.sh']).toBe(project.sources[0]!.solution['tools.sh']);
});

test('a program from a project that does not exist is a mistake of the lesson', () => {
  const { complaints } = loadLessons(nodeFiles, [lesson.folder]);
  expect(complaints[0]?.message).toBe("from: there is no earlier project 'my-scheduler'");
});
