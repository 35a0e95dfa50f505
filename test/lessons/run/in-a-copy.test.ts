/** The checks that run in a copy of a simulated cluster. They share one cluster, with a Deployment that needs a ConfigMap. */
import { afterEach, beforeAll, describe, expect, test, vi } from 'vitest';
import { emptyWorld } from '../../../src/lessons/format/task/task.ts';
import { check } from '../../../src/lessons/goals/goals.ts';
import { lookAhead } from '../../../src/lessons/goals/predict-goals.ts';
import { recheckProblem, runRecheck } from '../../../src/lessons/run/recheck.ts';
import { createRun } from '../../../src/lessons/run/run.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { setUp } from '../../../src/lessons/start/set-up.ts';
import { runIn } from '../../../src/lessons/start/unseen.ts';
import { commandBlock } from '../../../src/lessons/texts/commands-in.ts';
import type { World } from '../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../src/sim/lib/units.ts';
import { fakeLesson } from '../fake-lesson.ts';
import { goalOf } from '../goals/lack-of.ts';

const script = `kubectl create configmap menu --from-literal=A=1
kubectl create deployment web --image=nginx:1.27 --dry-run=client -o yaml | kubectl apply -f -
kubectl set env deployment web --from=configmap/menu`;
const START = { id: 'web', world: emptyWorld('single', 1) };
const READY = goalOf('podsReady: { selector: app=web, count: 1 }\nstableFor: 0s');
let world: World;
let changeLog: unknown;

beforeAll(async () => {
  const changes = [{ script, log: { en: 'web', es: 'la web' }, waitSeconds: 12 }];
  ({ world, changeLog } = await setUp({ ...START, changes, lacksEtcdctlSettings: true }, undefined));
});

afterEach(() => vi.useRealTimers());

async function copyAfter(line: string): Promise<World> {
  const copy = world.fork();
  expect((await runIn(copy, line)).stderr).toBe('');
  return copy;
}

test('a set-up logs its changes with their time, removes what the task lacks, and fails with a change', async () => {
  expect(changeLog).toEqual([
    {
      time: expect.stringMatching(/^\d\d:\d\d$/),
      en: expect.stringMatching(/\d web$/),
      es: expect.stringMatching(/\d la web$/),
    },
  ]);
  expect(world.kernel.state.hosts.get('cp-1')?.files.get('/root/.bashrc')?.content).not.toContain('ETCDCTL');
  const failing = { ...START, changes: [{ script: 'echo no >&2; false; true' }] };
  await expect(setUp(failing, undefined)).rejects.toThrow('web cannot be set up: no');
});

test.each([
  ['etcdHealthy: 1', true],
  ['reservations: node-1', true],
  ['room: { host: cp-1, path: /var, kilobytes: 1 }', true],
  ['experiment: { on: deployment/web, run: "kubectl get pod $POD" }', true],
  ['experiment: { on: deployment/web, run: "hang; restarts_within 1" }', false],
  ['experiment: { on: deployment/none, run: "true" }', false],
])('%s is met: %s', async (yaml, isMet) => {
  expect((await check(world, goalOf(yaml).predicate)).met).toBe(isMet);
});

test('an experiment runs again only after a change', async () => {
  const [copy, { predicate }] = [
    world.fork(),
    goalOf('experiment: { on: deployment/web, run: "test -f a || found No No" }'),
  ];
  const first = await check(copy, predicate);
  expect(first).toEqual({ met: false, detail: { en: 'No', es: 'No' }, repair: 'refused' });
  expect((await check(copy, predicate)).detail).toBe(first.detail);
  await runIn(copy, 'touch a');
  expect((await check(copy, predicate)).met).toBe(true);
});

test('a goal that will be met is predicted, unless the prediction is no longer wanted', async () => {
  const copy = await copyAfter('kubectl scale deployment web --replicas=2');
  const lesson = { goals: { two: goalOf('podsReady: { selector: app=web, count: 2 }\nstableFor: 0s'), one: READY } };
  vi.useFakeTimers();
  const predicted = async (isWanted: () => boolean) => {
    const [times] = await Promise.all([lookAhead(copy, lesson, isWanted), vi.runAllTimersAsync()]);
    return times;
  };
  const { one, two = 0 } = await predicted(() => true);
  expect(one).toBe(copy.now + SECOND);
  expect(two).toBeGreaterThan(copy.now);
  expect(two).toBeLessThan(copy.now + 10 * SECOND);
  let asked = 0;
  expect(await predicted(() => ++asked < 5)).toEqual({});
});

test('a goal is announced before the judge has its result, and the judge is asked only once it is met', async () => {
  const copy = await copyAfter('kubectl scale deployment web --replicas=2');
  const two = goalOf('podsReady: { selector: app=web, count: 2 }\nstableFor: 0s');
  const events: string[] = [];
  const judge = async (later: World) => {
    const result = await check(later, two.predicate);
    events.push(`judged ${result.met}`);
    return result;
  };
  const goals = { two, night: { predicate: { kind: 'judged', judge } as const, stableForSeconds: 0 } };
  const onExpected = (expected: object) => events.push(`expected ${Object.keys(expected)}`);
  vi.useFakeTimers();
  const [times] = await Promise.all([lookAhead(copy, { goals }, () => true, onExpected), vi.runAllTimersAsync()]);
  expect(events).toEqual(['judged true', expect.stringMatching(/^expected two/), 'judged true']);
  expect(Object.keys(times)).toEqual(['two', 'night']);
});

describe('the command of a success', () => {
  const lessonWith = (command: string | undefined) =>
    fakeLesson(
      [{ id: 'a' }, { id: 'b', commands: ['echo first', 'kubectl get cm menu -o name'] }],
      {},
      { success: command ? commandBlock([command]) : '' },
    );

  test.each([
    [undefined, { command: 'kubectl get cm menu -o name', output: 'configmap/menu' }],
    ['echo own', { command: 'echo own', output: 'own' }],
    ['echo a; false', undefined],
    ['true', undefined],
  ])('%s shows %j', async (command, recheck) => {
    expect(await runRecheck(lessonWith(command), world, 'en')).toEqual(recheck);
  });

  test.each([
    ['cat a', undefined],
    ['echo b; false', 'echo b; false: fails after the repair: b'],
    ['true', 'true: prints nothing after the repair'],
    ['echo b', 'echo b: prints the same before and after the repair'],
  ])('%s has the problem: %s', async (command, problem) => {
    expect(await recheckProblem(lessonWith(command), world, await copyAfter('echo a > a'))).toBe(problem);
  });
});

describe('a run', () => {
  async function runAfter(line: string) {
    const run = createRun(fakeLesson([{ id: 'fix', goals: ['a'] }], { goals: { a: READY } }), enter(world.fork()));
    await run.prepared.shell.run(line, () => {}, new AbortController().signal);
    await run.observe();
    return run;
  }

  test('accepts a fix that holds after a restart', async () => {
    const { state } = await runAfter('touch a');
    expect([state.solved, state.shortCut, state.shortCutRemarks]).toEqual([['a'], undefined, undefined]);
  });

  test('refuses one whose new pod does not start, and does not try it again', async () => {
    const run = await runAfter('kubectl delete configmap menu');
    const fork = vi.spyOn(run.prepared.world, 'fork');
    run.prepared.world.advance(SECOND);
    await run.observe();
    expect(fork).not.toHaveBeenCalled();
    expect([run.state.solved, run.state.shortCut?.en]).toEqual([
      [],
      'This holds only until a restart: in a copy of your cluster, a new pod of deployment/web showed CreateContainerConfigError after two minutes.',
    ]);
  });

  test("names the learner's own command that keeps a goal open", async () => {
    const line = 'kubectl scale deployment web --replicas=0';
    const run = await runAfter(`${line}; sleep 2`);
    await run.prepareHint();
    expect(run.ownCause()).toMatchObject({ line: `${line}; sleep 2`, look: 'why deployment web', undos: 1 });
    expect([run.hint(), run.currentHints(), run.prepareHint()]).toEqual([true, [run.ownCause()?.say], undefined]);
  });
});
