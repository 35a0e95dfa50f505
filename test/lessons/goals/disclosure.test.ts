/** How much an open goal tells depends on the lesson's mode, and on whether the learner has to find the cause. */
import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import type { Guidance, Lesson } from '../../../src/lessons/format/lesson/lesson.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import type { Predicate } from '../../../src/lessons/format/task/goal.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { bootedWorld } from '../../../src/shell/boot/booted-world.ts';
import { NAMED_CLUSTERS, type World } from '../../../src/sim/cluster/world.ts';
import { viewOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';

const folder = fileURLToPath(new URL('../../../lessons-content/tour', import.meta.url));
const [template] = loadLessons(nodeFiles, [folder]).lessons;
const exists: Predicate = { kind: 'exists', target: 'configmap/today' };
const soup: Predicate = { kind: 'object', target: 'configmap/today', path: 'data.special', equals: 'soup' };
let world: World;

beforeAll(async () => {
  world = await bootedWorld(NAMED_CLUSTERS.single, 1);
});

test.each<[Guidance, boolean, string]>([
  ['learn', false, 'In the ConfigMap today, the key special is cake, not soup.'],
  ['learn', true, 'In the ConfigMap today, the key special is cake.'],
  ['fix', false, 'In the ConfigMap today, the key special is cake.'],
  ['fix', true, ''],
  ['symptom', false, ''],
  ['incident', false, ''],
])('in the mode %s, with symptomOnly %s, a wrong value gets "%s"', async (mode, symptomOnly, said) => {
  const lesson: Lesson = {
    ...template!,
    ...{ mode, hints: [], weak: [], forbid: [] },
    steps: [{ id: 'fix', show: [], creates: [], goals: ['special'], symptomOnly }],
    goals: { special: { predicate: exists, and: [soup], stableForSeconds: 0 } },
  };
  const run = createRun(lesson, enter(world.fork()));
  await run.observe();
  await run.prepared.shell.runScript('kubectl create configmap today --from-literal=special=cake');
  await run.observe();
  expect(viewOf(run, 0, 'en').goals[0]?.detail).toBe(said);
});
