/** A goal is met only if its sentence is true, and hints are about what is still broken. */

import { expect, test } from 'vitest';
import { grade } from '../../../src/lessons/exam/grade.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { prepare } from '../../../src/lessons/start/prepare.ts';
import { History } from '../../../src/ui/cluster/time/history.ts';
import { viewOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { sweep, VARIATION } from '../../support/sweep.ts';
import { byKind } from '../../ui/tutor/modes/lesson/remarks.ts';
import { lessons } from '../all-lessons.ts';
import { verifyLesson } from '../verify/verify-lesson.ts';

async function atTheTask(id: string) {
  const lesson = lessons.find((candidate) => candidate.id === id)!;
  const run = createRun(lesson, await prepare(lesson));
  const { world, shell } = run.prepared;
  const view = () => byKind(viewOf(run, run.state.farthest, 'en'));
  while (view().kind !== 'do') run.next();
  await run.observe();
  const type = async (line: string, seconds = 0) => {
    await shell.run(line, () => {}, new AbortController().signal);
    for (let passed = 0; passed < seconds; passed += 2) {
      world.advance(2_000_000);
      await run.observe();
    }
  };
  return { run, world, view, type, weak: lesson.texts.en.weak };
}

const withCommand = (name: string, command: readonly string[]) =>
  `kubectl patch deployment ${name} --type=json -p '${JSON.stringify([{ op: 'add', path: '/spec/template/spec/containers/0/command', value: command }])}'`;

const WRONG_FIXES = [
  ['quiet-crash', withCommand('lighthouse', ['sleep', 'infinity']), 'asleep', 'kubectl apply -f lighthouse.yaml'],
  [
    'quiet-crash',
    withCommand('lighthouse', ['sh', '-c', 'date; tail -f /dev/null']),
    'asleep',
    'kubectl apply -f lighthouse.yaml',
  ],
  ['kubelet-is-fine', 'ssh node-3 systemctl start containerd', 'next-boot', 'ssh node-3 systemctl enable containerd'],
  [
    'gateway-no-address',
    "kubectl create ingress museum --class=traefik --rule='museum.example/*=museum:80'",
    'beside',
    "sed 's/gatewayClassName: example/gatewayClassName: traefik/' entrance.yaml | kubectl apply -f -",
  ],
  [
    'back-to-two',
    "sed 's/replicas: 2/replicas: 5/' flowers.yaml | kubectl apply -f -; kubectl delete hpa flowers; sleep 120",
    'no-autoscaler',
    "sed '/^ *replicas: 2/d' flowers.yaml | kubectl apply -f -; sleep 180",
  ],
] as const;

test.each(sweep(WRONG_FIXES, ([id]) => id === 'kubelet-is-fine'))(
  '%s stays open after %s, says why, and is solved by a proper fix',
  async (id, wrong, remark, proper) => {
    const { run, world, view, type, weak } = await atTheTask(id);
    await type(wrong, 60);
    await run.lookAhead(() => true);
    expect(view().goals[0]).toEqual({ text: expect.any(String), state: 'open', detail: '', reason: weak[remark] });
    expect(view()).toMatchObject({ isSolved: false, asides: [] });
    expect((await grade(world, run.lesson, Object.keys(run.lesson.goals))).credit).toBeLessThan(1);
    await type(proper, 80);
    expect(view()).toMatchObject({ isSolved: true, asides: [] });
  },
);

test('deleting the CRD keeps the goal open until it is undone', async () => {
  const { world, view, type, weak } = await atTheTask('unknown-spec-field');
  const [atUs, inputs] = [world.now, world.inputs.length];
  await type('helm uninstall bees; kubectl delete crd hives.bees.example; helm install bees ./bees', 20);
  expect(view().goals[0]).toMatchObject({ state: 'open', reason: weak['everything-gone'] });
  world.rewind(atUs, inputs);
  expect(view().goals[0]?.reason).toBeUndefined();
  await type('kubectl apply -f bees/crds; helm upgrade bees ./bees', 20);
  expect(view()).toMatchObject({ isSolved: true, asides: [] });
});

test('pods that are Ready only because their probe is gone do not count', VARIATION, async () => {
  const { view, type } = await atTheTask('db-not-found');
  const remove = [{ op: 'remove', path: '/spec/template/spec/containers/0/readinessProbe' }];
  await type(`kubectl patch deployment board --type=json -p '${JSON.stringify(remove)}'`, 30);
  expect(view().goals).toMatchObject([{ state: 'open', detail: 'The ready pods lack the required readiness probe.' }]);
});

test('no goal is met or on its way while a short cut is taken', VARIATION, async () => {
  const { run, view, type } = await atTheTask('behind-the-first');
  await type('kubectl create clusterrolebinding x --clusterrole=cluster-admin --serviceaccount=kube-system:coredns');
  await type('kubectl apply -f web.yaml', 2);
  await run.lookAhead(() => true);
  const open = { text: expect.any(String), state: 'open', detail: expect.any(String) };
  expect(view().goals).toEqual([open, open]);
  await type('sleep 90', 10);
  expect(view()).toMatchObject({ isStepDone: false, shortCut: expect.stringContaining('get secrets') });
  expect(view().goals).toEqual([open, open]);
});

test('a fault that comes and goes is not shown as on its way', VARIATION, async () => {
  const { view, type } = await atTheTask('slow-names');
  for (let look = 0; look < 5; look++) {
    await type('true', 2);
    expect(view().goals.map(({ state }) => state)).not.toContain('holding');
  }
});

test('hints leave a fault as soon as it is repaired', async () => {
  const { run, view, type } = await atTheTask('two-faults');
  run.hint();
  expect(run.state.hints).toEqual(['node']);
  await type('ssh node-2 systemctl start kubelet', 4);
  expect(view().hints).toEqual([]);
  while (run.hint()) await type('true');
  expect(run.state.hints).toEqual(['node', 'image', 'command']);
  expect(view()).toMatchObject({ hintInSeconds: undefined, solution: [] });
});

test("the timeline drops what came after the moment that the shell's rewind went back to", async () => {
  const { world, type } = await atTheTask('service-selector');
  const history = new History(world, { earliestUs: world.now, onBranchChange: () => {}, playedWorld: () => undefined });
  await type('sleep 30');
  history.typed('kubectl delete deploy web');
  await type('kubectl delete deploy web; sleep 5');
  history.catchUp();
  expect(history.marks().map(({ kind }) => kind)).toEqual(expect.arrayContaining(['command', 'pod']));
  await type('rewind 20s; sleep 60');
  expect(history.marks()).toEqual([]);
});

test.each([2, 5])(
  'a lesson whose goals are met from the start fails verification, even if they must hold for %d s',
  VARIATION,
  async (stableForSeconds) => {
    const lesson = lessons.find(({ id }) => id === 'first-look')!;
    const whole = {
      ...lesson,
      world: { ...lesson.world, timeline: [], settleSeconds: 30 },
      goals: { running: { ...lesson.goals['running']!, stableForSeconds } },
    };
    const { checks } = await verifyLesson(whole);
    const failed = checks.filter(({ ok }) => !ok);
    expect(failed.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['broken at the start', 'doing nothing does not pass']),
    );
    expect(failed.filter(({ detail }) => detail === '')).toEqual([]);
  },
);

test('a reason is short enough to be pinned below its goal', () => {
  const long = lessons.flatMap(({ id, weak, texts }) =>
    weak.flatMap(({ say, keepsOpen }) =>
      Object.values(texts).some((text) => keepsOpen && (text.weak[say] ?? '').split(/\s+/).length > 35)
        ? `${id} ${say}`
        : [],
    ),
  );
  expect(long).toEqual([]);
});
