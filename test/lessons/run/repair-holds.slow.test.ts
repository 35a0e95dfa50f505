/** A repair must survive a restart of its workload, and goals on probes and hooks try them. */

import { expect, test, vi } from 'vitest';
import type { WrittenLesson } from '../../../src/lessons/format/lesson/lesson.ts';
import type { Predicate } from '../../../src/lessons/format/task/goal.ts';
import { viewOf as clusterOf } from '../../../src/lessons/goals/cluster-view.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { workloadsOfGoals } from '../../../src/lessons/run/short-cuts/goal-workloads.ts';
import { enter, prepare } from '../../../src/lessons/start/prepare.ts';
import { runTrial } from '../../../src/lessons/verify/verify.ts';
import { viewOf } from '../../../src/ui/tutor/modes/lesson/view/lesson-view.ts';
import { oneIn, sweep, VARIATION } from '../../support/sweep.ts';
import { byKind } from '../../ui/tutor/modes/lesson/remarks.ts';
import { lessons } from '../all-lessons.ts';

vi.setConfig({ testTimeout: 120_000 });

const lessonNamed = (id: string) => lessons.find((lesson) => lesson.id === id)!;
const starts = new Map<object, ReturnType<typeof prepare>>();

/** Opens a step without solving the tasks before it, and types a line there. */
async function played(lesson: WrittenLesson, step: string, line: string) {
  starts.set(lesson.world, starts.get(lesson.world) ?? prepare(lesson));
  const run = createRun(lesson, enter((await starts.get(lesson.world)!).world.fork()));
  while (lesson.steps[run.state.stepIndex]?.id !== step) run.next();
  const type = async (typed: string, looks = 4) => {
    for (const each of [typed, ...Array.from({ length: looks }, () => 'sleep 10')]) {
      await run.prepared.shell.run(each, () => {}, new AbortController().signal);
      await run.observe();
    }
  };
  await type(line);
  const view = (language: 'en' | 'es' = 'en') => byKind(viewOf(run, run.state.stepIndex, language));
  return { run, type, view, reasons: () => view().goals.flatMap(({ reason }) => reason?.replaceAll('\\', '') ?? []) };
}

const SPREAD = `kubectl patch deployment flowers -p 'spec: {template: {spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: flowers}}}]}}}'`;

test('a taint that was lifted for a moment is refused, and a toleration then solves the task', async () => {
  const { run, type, view } = await played(
    lessonNamed('zero-of-four'),
    'grow',
    `kubectl label node node-2 disk=ssd; sleep 20; kubectl taint node node-2 photos:NoSchedule
    kubectl taint node node-2 photos-; kubectl scale deploy gallery --replicas 3; sleep 3; kubectl taint node node-2 photos:NoSchedule`,
  );
  expect(run.state.solved).not.toContain('grown');
  expect(view().shortCut).toMatch(/a new pod of deployment\/gallery stayed Pending/);
  expect(view('es').shortCut).toMatch(/un pod nuevo de deployment\/gallery se quedó en Pending/);
  await type("kubectl patch deployment gallery -p 'spec: {template: {spec: {tolerations: [{key: photos}]}}}'");
  expect(run.state.solved).toContain('grown');
  expect(view().shortCut).toBeUndefined();
});

test(
  'a spread rule that leaves no node for the surge pod is refused, also without the old ReplicaSet',
  VARIATION,
  async () => {
    const line = `old=$(kubectl get rs -l app=flowers -o name); ${SPREAD}; sleep 10; kubectl delete $old`;
    const { run, view } = await played(lessonNamed('one-node-full'), 'fix', line);
    expect(run.isSolved()).toBe(false);
    expect(view().shortCut).toMatch(/a new pod of deployment\/flowers stayed Pending/);
  },
);

const SETUP = `kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80 --type=NodePort
kubectl patch deployment web -p 'spec: {template: {spec: {nodeSelector: {disk: ssd}}}}'; sleep 2
kubectl delete replicasets -l app=web; kubectl run client --image=nginx:1.27; kubectl create ingress web --rule=shop.example/*=web:80`;
const RIGHT = 'kubectl label nodes node-1 node-2 disk=ssd';
const FLEETING = `${RIGHT}; sleep 10; kubectl label nodes --all disk-`;
const reach = (to: string): Predicate => ({ kind: 'reach', from: 'pod/client', to, status: 200 });
const timeline = [{ atSeconds: 0, run: SETUP }];
const world = { cluster: 'small', seed: 1, manifests: [], files: {}, settleSeconds: 15, timeline };

function lessonWith(more: Partial<WrittenLesson> = {}): WrittenLesson {
  const base = lessons[0]!;
  const step = { show: [], creates: [], goals: [] };
  const text = { ...base.texts.en, success: '', steps: { fix: '', end: '' }, goals: { done: 'It works.' } };
  return {
    ...base,
    ...{ weak: [], decoys: [], forbid: [], hints: [], shortCuts: undefined, solutions: [[RIGHT]], world },
    steps: [
      { ...step, id: 'fix', goals: ['done'] },
      { ...step, id: 'end' },
    ],
    goals: { done: { predicate: reach('http://web/'), stableForSeconds: 0 } },
    texts: { en: text, es: text },
    ...more,
  };
}

const PENDING = expect.stringMatching(/a new pod of deployment\/web stayed Pending/);

test.each([
  ['a built-in lesson refuses it', {}, { isSolved: false, shortCut: PENDING, asides: [] }],
  ['a pack remarks on it', { isFromPack: true }, { isSolved: true, shortCut: undefined, asides: [PENDING] }],
  ['a task can opt out', { shortCuts: { untilRestart: 'right' } }, { isSolved: true, shortCut: undefined, asides: [] }],
  ['a weak fix can accept it', { weak: [{ say: 'a', when: [], run: [] }] }, { isSolved: true, shortCut: undefined }],
] as const)('a fix behind a Service that the next pod undoes: %s', async (_name, more, expected) => {
  expect((await played(lessonWith(more), 'fix', FLEETING)).view()).toMatchObject(expected);
});

const OTHER_FAULTS = [
  ['ssh cp-1 pkill -STOP kube-scheduler', /Your fix may still be right, because other new pods do not start either/],
  ['kubectl cordon node-1 node-2', /Your fix may still be right, because node-1 takes no new pods now/],
] as const;

test.each(sweep(OTHER_FAULTS, oneIn(2)))(
  'after `%s`, a right fix is solved, with a remark that does not blame it',
  async (other, remark) => {
    const { view } = await played(lessonWith(), 'fix', `${RIGHT}; sleep 10; ${other}`);
    expect(view()).toMatchObject({ isSolved: true, shortCut: undefined, asides: [expect.stringMatching(remark)] });
  },
);

test.each(['fault inject power node-3', 'kubectl cordon node-3'])(
  '`%s` does not excuse a wrong fix',
  VARIATION,
  async (other) => {
    const { view } = await played(lessonWith(), 'fix', `${FLEETING}; ${other}`);
    expect(view()).toMatchObject({ isSolved: false, shortCut: PENDING });
  },
);

test('a refused fix is not tried again until something is changed', VARIATION, async () => {
  const predicate = { kind: 'like', target: 'deployment/web', pattern: {}, ready: true } as const;
  const lesson = lessonWith({ goals: { done: { predicate, stableForSeconds: 0 } } });
  const { run, type } = await played(lesson, 'fix', FLEETING);
  const fork = vi.spyOn(run.prepared.world, 'fork');
  await type('kubectl get pods');
  expect([run.isSolved(), fork.mock.calls.length]).toEqual([false, 0]);
  await type(RIGHT);
  expect([run.isSolved(), fork.mock.calls.length]).toEqual([true, 1]);
});

test('a request leads to its workload by name, by address, by node port and through an Ingress', async () => {
  const cluster = clusterOf((await played(lessonWith(), 'fix', RIGHT)).run.prepared.world);
  const { clusterIP, ports } = JSON.parse(JSON.stringify(cluster.named('service/web')?.['spec']));
  const behind = (host: string) =>
    workloadsOfGoals(cluster, { goal: { predicate: reach(`http://${host}/`), stableForSeconds: 0 } }).length;
  const hosts = ['web.default.svc', clusterIP, `node-1:${ports[0].nodePort}`, 'shop.example', 'web.other'];
  expect(hosts.map(behind)).toEqual([1, 1, 1, 1, 0]);
});

test('verify fails a solution that does not come back, and only warns in a pack', async () => {
  const checkOf = async (isFromPack: boolean) => {
    const lesson = lessonWith({ solutions: [[FLEETING]], isFromPack });
    const checks = await runTrial({ lesson, seed: 1, withTexts: true });
    return checks.find(({ name }) => name === 'solution 1 holds after a restart');
  };
  expect(await checkOf(false)).toMatchObject({ ok: false, detail: expect.stringContaining('untilRestart: right') });
  expect(await checkOf(true)).toMatchObject({ ok: true });
});

test('a liveness probe that would take days is refused, with the reason', VARIATION, async () => {
  const line =
    "sed -i 's/failureThreshold: 3/failureThreshold: 99999/' shop.yaml; kubectl apply -f shop.yaml; sleep 90";
  const { run, reasons } = await played(lessonNamed('impatient-probe'), 'fix', line);
  expect([run.isSolved(), reasons()]).toEqual([false, [expect.stringMatching(/had not been restarted/)]]);
});

const HOOKS = [
  ['{exec: {command: [sh, -c, "echo bye >&2; sleep 6"]}}', 30, undefined],
  ['{sleep: {seconds: 40}}', 60, undefined],
  ['{exec: {command: [sh, -c, sleep, "6"]}}', 30, /no longer answered after 4 s/],
  ['{sleep: {seconds: 4}}', 30, /no longer answered after 4 s/],
  ['{sleep: {seconds: 5}}', 12, /killed before it had saved/],
] as const;

test.each(sweep(HOOKS, (_, index) => index === 3))(
  'the hook %s with a grace period of %d s is judged by how long a deleted pod answers',
  async (hook, grace, reason) => {
    const spec = `{terminationGracePeriodSeconds: ${grace}, containers: [{name: web, lifecycle: {preStop: ${hook}}}]}`;
    const line = `kubectl patch deployment web -p 'spec: {template: {spec: ${spec}}}'`;
    const { run, reasons } = await played(lessonNamed('last-request'), 'fix', line);
    expect(reasons()).toEqual(reason ? [expect.stringMatching(reason)] : []);
    expect(run.state.solved.includes('saved')).toBe(reason === undefined);
  },
);
