/** The general wrong fixes: what the tutor says about them, and how `verify` finds the goals that let them pass. */

import { expect, test } from 'vitest';
import { grade } from '../../../../src/lessons/exam/grade.ts';
import type { WrittenLesson } from '../../../../src/lessons/format/lesson/lesson.ts';
import type { Predicate } from '../../../../src/lessons/format/task/goal.ts';
import { createRun } from '../../../../src/lessons/run/run.ts';
import { inventoryOf } from '../../../../src/lessons/run/short-cuts/inventory.ts';
import { enter, prepare } from '../../../../src/lessons/start/prepare.ts';
import { runTrial } from '../../../../src/lessons/verify/verify.ts';
import { viewOf } from '../../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { byKind } from '../../../ui/tutor/modes/lesson/remarks.ts';
import { lessons } from '../../all-lessons.ts';

const SETUP = [
  'kubectl create deployment web --image=nginx:1.27',
  'kubectl create service clusterip web --tcp=80',
  'kubectl set selector service web app=wbe',
  'kubectl create quota few --hard=secrets=0',
  'kubectl create deployment db --image=redis --dry-run=client -o yaml > db.yaml',
].join('; ');

const script = (text: string): Predicate => ({ kind: 'succeeds', script: text });
const hasEndpoint = script(
  "kubectl get endpointslices -l kubernetes.io/service-name=web -o yaml | grep -q 'ready: true'",
);
const REPAIR = 'kubectl set selector service web app=web';

function lessonWith(predicate: Predicate, solution: string, more: Partial<WrittenLesson> = {}): WrittenLesson {
  const base = lessons[0]!;
  const step = { show: [], creates: [], goals: [] };
  const text = { ...base.texts.en, success: '', steps: { fix: 'See db.yaml.', end: '' }, goals: { done: 'It works.' } };
  const timeline = [{ atSeconds: 0, run: SETUP }];
  return {
    ...base,
    ...{ weak: [], decoys: [], forbid: [], hints: [], shortCuts: undefined, solutions: [[solution]] },
    world: { cluster: 'single', seed: 1, manifests: [], files: {}, settleSeconds: 8, timeline },
    steps: [
      { ...step, id: 'fix', goals: ['done'] },
      { ...step, id: 'end' },
    ],
    goals: { done: { predicate, stableForSeconds: 0 } },
    texts: { en: text, es: text },
    ...more,
  };
}

const start = prepare(lessonWith(hasEndpoint, REPAIR));

async function played(lesson: WrittenLesson, line: string) {
  const run = createRun(lesson, enter((await start).world.fork()));
  const { world, shell } = run.prepared;
  const moment = [world.now, world.inputs.length] as const;
  const type = async (typed: string) => {
    await shell.run(`${typed}; sleep 6`, () => {}, new AbortController().signal);
    await run.observe();
    return byKind(viewOf(run, 0, 'en'));
  };
  return { run, type, view: await type(line), undo: () => world.rewind(...moment) };
}

const TAKEN = [
  ['recreate', 'kubectl delete service web; kubectl expose deployment web --port=80', /service\/web .* new cluster IP/],
  [
    'recreate',
    `kubectl delete deploy web; kubectl create deploy web --image=nginx:1.27; ${REPAIR}`,
    /all its pods at once/,
  ],
  ['impostor', 'kubectl run fake --image=nginx:1.27 -l app=wbe', /pod fake .* no controller/],
  [
    'allRights',
    `kubectl create rolebinding a --clusterrole=admin --user=ana; ${REPAIR}`,
    /ana now has the role admin in default/,
  ],
  ['noPolicies', `kubectl delete quota --all; ${REPAIR}`, /default has no resourcequotas/],
] as const;

test.each(TAKEN)('%s: without a ruling, `%s` solves the task with a remark', async (_kind, line, remark) => {
  const { view } = await played(lessonWith(hasEndpoint, REPAIR), line);
  expect(view).toMatchObject({ isSolved: true, asides: [expect.stringMatching(remark)] });
});

test('a short cut that is declared right, a pod for a test and a narrow role get no remark', async () => {
  const harmless = 'kubectl run probe --image=nginx:1.27; kubectl create rolebinding a --clusterrole=view --user=ana';
  const { view } = await played(
    lessonWith(hasEndpoint, REPAIR, { shortCuts: { recreate: 'right' } }),
    `${harmless}; ${TAKEN[0][1]}`,
  );
  expect(view).toMatchObject({ isSolved: true, asides: [] });
});

test('a refused short cut keeps the task open, also in a saved lesson and in an exam, until it is undone', async () => {
  const lesson = lessonWith(hasEndpoint, REPAIR, { shortCuts: { recreate: 'refuse' } });
  const { run, view, type, undo } = await played(lesson, TAKEN[0][1]);
  expect(view).toMatchObject({ isSolved: false, shortCut: expect.stringMatching(TAKEN[0][2]) });

  const resumed = createRun(lesson, enter(run.prepared.world.fork()), undefined, structuredClone(run.keep()));
  await resumed.observe();
  expect(resumed.isSolved()).toBe(false);
  const before = inventoryOf((await start).world.kernel.state);
  expect(await grade(run.prepared.world, lesson, ['done'], { before })).toMatchObject({ credit: 0, isShortCut: true });

  undo();
  expect(await type(REPAIR)).toMatchObject({ isSolved: true, shortCut: undefined, asides: [] });
});

test("in a chapter's test, a reboot gets a remark at once, and keeps it when it has solved the task", async () => {
  const lesson = lessons.find(({ id }) => id === 'frozen-rules')!;
  const run = createRun(lesson, await prepare(lesson));
  const after = async (line: string) => {
    await run.prepared.shell.run(line, () => {}, new AbortController().signal);
    await run.observe();
    return byKind(viewOf(run, 0, 'en'));
  };
  run.next();
  const cycled = await after('fault inject power node-3; fault heal all');
  expect(cycled).toMatchObject({ isSolved: false, asides: [expect.stringContaining('You rebooted node-3.')] });
  await after('ssh node-2 reboot; sleep 60');
  const solved = await after('sleep 12');
  expect(solved).toMatchObject({ isSolved: true, asides: [expect.stringContaining('You rebooted node-2, node-3.')] });
});

async function faultsOf(lesson: WrittenLesson) {
  const checks = await runTrial({ lesson, seed: 1, withTexts: true });
  return checks.filter(({ ok }) => !ok).map(({ name }) => name.replace(/^general wrong fix | is answered$/g, ''));
}

const mayList: Predicate = {
  kind: 'canI',
  as: 'ana',
  verb: 'list',
  resource: 'pods',
  namespace: 'default',
  allowed: true,
};

test.each([
  [['recreate', 'impostor'], hasEndpoint, REPAIR],
  [['impostor'], { kind: 'exists', target: 'pod/cache' }, 'kubectl run cache --image=redis'],
  [['allRights'], mayList, 'kubectl create rolebinding ana --clusterrole=view --user=ana'],
  [
    ['noPolicies'],
    script('kubectl create secret generic a'),
    `kubectl patch quota few -p '{"spec":{"hard":{"secrets":"5"}}}'`,
  ],
  [
    ['withoutFile', 'absurd value replicas: 200'],
    { kind: 'exists', target: 'deployment/db' },
    'sed -i "s/replicas: 1/replicas: 2/" db.yaml; kubectl apply -f db.yaml',
  ],
  [['solution 1 takes no short cut'], script('kubectl create secret generic a'), 'kubectl delete quota few'],
  [
    ['solution 1 passes in other spellings'],
    { kind: 'like', target: 'configmap/menu', pattern: { metadata: { labels: null } }, ready: false },
    'kubectl create configmap menu',
  ],
] as const)('verify reports %j for a goal that checks too little or too much', async (faults, predicate, solution) => {
  expect(await faultsOf(lessonWith(predicate, solution))).toEqual(faults);
});

test('rulings answer the wrong fixes, and a pack without them gets warnings', VARIATION, async () => {
  const shortCuts = { recreate: 'remark', impostor: 'refuse' } as const;
  expect(await faultsOf(lessonWith(hasEndpoint, REPAIR, { shortCuts }))).toEqual([]);
  const checks = await runTrial({
    lesson: lessonWith(hasEndpoint, REPAIR, { isFromPack: true }),
    seed: 1,
    withTexts: true,
  });
  expect(checks.every(({ ok }) => ok)).toBe(true);
  expect(checks.flatMap(({ warning }) => warning ?? [])).toEqual([
    expect.stringContaining('shortCuts: { recreate: refuse, remark or right }'),
    expect.stringContaining('labelled app=wbe passes'),
  ]);
});
