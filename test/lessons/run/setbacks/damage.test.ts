/** What the learner has done to the objects of a task's start, which of it is a loss, and the commands that take it back. */
import { describe, expect, test } from 'vitest';
import type { Predicate } from '../../../../src/lessons/format/task/goal.ts';
import { removalsSince, reversalsSince } from '../../../../src/lessons/run/setbacks/clean-up.ts';
import { damageIn, unownedObjects } from '../../../../src/lessons/run/setbacks/damage.ts';
import { fitAfterCleanUp } from '../../../../src/lessons/run/setbacks/fit-solution.ts';
import { LossFinder } from '../../../../src/lessons/run/setbacks/loss-finder.ts';
import type { OpenTask } from '../../../../src/lessons/run/setbacks/try-fix.ts';
import { inventoryOf } from '../../../../src/lessons/run/short-cuts/inventory.ts';
import { boot } from '../../../../src/lessons/start/prepare.ts';
import { letPass, runIn } from '../../../../src/lessons/start/unseen.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import { bareWorld, fileExists, goalOf } from '../../tiny-lesson.ts';

async function copyAfter(from: World, script: string): Promise<World> {
  const world = from.fork();
  expect(await runIn(world, `set -e; ${script}`)).toMatchObject({ exitCode: 0 });
  return world;
}

const start = await copyAfter(
  await boot('single', 1),
  `for name in keep other; do kubectl create configmap $name --from-literal=a=1; done
  kubectl create deployment web --image=nginx:1.29
  kubectl create deployment idle --image=nginx:1.29 --replicas=0
  kubectl create service clusterip web --tcp=80
  kubectl create secret generic old --type=helm.sh/release.v1; kubectl label secret old owner=helm
  sleep 5`,
);
const objects = unownedObjects(start);
const inventory = inventoryOf(start.kernel.state);
const isKept: Predicate = { kind: 'object', target: 'configmap/keep', path: 'data.a', equals: '1' };
const exists = (target: string): Predicate => ({ kind: 'exists', target });
const patch = (name: string, value = '2') => `kubectl patch configmap ${name} -p '{"data":{"a":"${value}"}}'`;
const remove = (name: string) => `kubectl delete configmap ${name}`;
const replace = (value: string) => `${remove('keep')}; kubectl create configmap keep --from-literal=a=${value}`;
const taskOf = (predicates: Record<string, Predicate>, more: Partial<OpenTask> = {}): OpenTask => ({
  goals: Object.fromEntries(Object.entries(predicates).map(([id, predicate]) => [id, goalOf(predicate)])),
  ...{ solutions: [['true']], shellMoves: [], inventory, ...more },
});

const worlds = {
  deleted: await copyAfter(start, remove('keep')),
  changed: await copyAfter(start, `${patch('keep')}; ${patch('other')}; kubectl label deployment idle web a=b`),
  replaced: await copyAfter(start, replace('2')),
  stopped: await copyAfter(start, 'kubectl scale deployment web --replicas=0; kubectl delete service web'),
};

describe('damage', () => {
  test('concerns no object that a controller owns or that the cluster writes by itself', () => {
    const own = unownedObjects(start).filter(
      ({ metadata }) => metadata.namespace === 'default' && metadata.name.startsWith('web'),
    );
    expect(own.map(({ kind }) => kind)).toEqual(['Deployment', 'Service']);
  });

  const pattern = { data: { a: '1' } };
  test.each<[keyof typeof worlds, Predicate, string[]]>([
    ['deleted', exists('pod/any'), ['keep deleted']],
    ['replaced', exists('pod/any'), ['keep replaced']],
    ['stopped', exists('pod/any'), ['web changed', 'web deleted']],
    ['changed', exists('pod/any'), []],
    ['changed', isKept, ['keep changed']],
    ['changed', { ...isKept, equals: '2' }, []],
    ['changed', { ...isKept, equals: '3' }, []],
    ['changed', { kind: 'like', target: 'configmap/other', pattern, ready: true }, ['other changed']],
    [
      'changed',
      { kind: 'objects', type: 'configmaps', namespace: 'default', selector: '', where: pattern, names: ['keep'] },
      ['keep changed'],
    ],
    [
      'changed',
      { kind: 'objects', type: 'deployments', namespace: 'default', selector: '!a', where: {}, names: ['idle'] },
      ['idle changed'],
    ],
  ])('in the %s cluster, with the goal %j, is %j', (name, predicate, expected) => {
    const goals = { goal: { ...goalOf(exists('pod/first')), and: [exists('pod/second'), predicate] } };
    const damage = damageIn(worlds[name], objects, { goals, solutions: [] });
    expect(damage.map(({ how, object }) => `${object.metadata.name} ${how}`)).toEqual(expected);
  });
});

describe('a loss', () => {
  const finderFor = (task: OpenTask) => new LossFinder(task, { objects, leadIn: [], world: async () => start.fork() });
  const needsKeep = finderFor(taskOf({ kept: isKept }));

  test.each([
    ['deleted', 'deleted'],
    ['changed', 'changed'],
    ['replaced', 'deleted'],
  ] as const)('is an object that a goal needs, and that was %s', async (name, how) => {
    expect(await needsKeep.lostObject(worlds[name])).toEqual({ how, name: 'configmap/keep', goal: 'kept' });
  });

  const label = 'kubectl label configmap keep b=c';
  const present = { kept: exists('configmap/keep') };
  test.each<[string, OpenTask, string | undefined]>([
    ['none if nothing needs it', taskOf({}), undefined],
    ['none if the solution changes its content', taskOf(present, { solutions: [[patch('keep')]] }), undefined],
    ['none if the solution deletes it too', taskOf({}, { solutions: [[remove('keep')]] }), undefined],
    ['none if another solution replaces it', taskOf(present, { solutions: [['true'], [replace('1')]] }), undefined],
    [
      'missing if the solution reads it',
      taskOf({}, { solutions: [['true', 'kubectl get configmap keep']] }),
      'missing',
    ],
    ['missing if the solution only labels it', taskOf(present, { solutions: [[label]] }), 'missing'],
    [
      'deleted if a new one is refused',
      taskOf(present, { solutions: [[label]], shortCuts: { recreate: 'refuse' } }),
      'deleted',
    ],
  ])('of a deleted object is %s', async (_, task, how) => {
    expect((await finderFor(task).lostObject(worlds.deleted))?.how).toBe(how);
  });

  test('is none if the solution names the object and does without it', async () => {
    const finder = finderFor(taskOf({}, { solutions: [['echo keep']] }));
    expect(await finder.lostObject(worlds.deleted)).toBeUndefined();
  });

  test('is none if a changed object is one that the solution changes too', async () => {
    const finder = finderFor(taskOf({ kept: isKept }, { solutions: [[label]], shortCuts: { recreate: 'refuse' } }));
    expect(await finder.lostObject(worlds.changed)).toBeUndefined();
  });

  test('is none if a new object does as well', async () => {
    expect(await finderFor(taskOf(present)).lostObject(worlds.replaced)).toBeUndefined();
  });

  test('of a Service that the solution repairs counts, because a new one has another address', async () => {
    const solutions = [['kubectl set selector service web app=other']];
    const finder = finderFor(taskOf({ served: exists('service/web') }, { solutions }));
    expect(await finder.lostObject(worlds.stopped)).toEqual({ how: 'missing', name: 'service/web', goal: 'served' });
    const allowing = finderFor(
      taskOf({ served: exists('service/web') }, { solutions, shortCuts: { recreate: 'right' } }),
    );
    expect(await allowing.lostObject(worlds.stopped)).toBeUndefined();
  });

  test.each([
    [['mkdir work'], ['touch work/half', 'cp work/half done'], true],
    [[], ['touch work/half', 'cp work/half done'], false],
    [['echo a >> done'], ['echo a >> done', 'test $(wc -l < done) = 1 || rm done'], true],
  ])("is judged after the text's commands %j, unless the solution %j has them", async (leadIn, solution, works) => {
    const task = taskOf({ done: fileExists('done') }, { solutions: [solution] });
    const finder = new LossFinder(task, { objects: [], leadIn, world: async () => bareWorld() });
    expect((await finder.failureIn(bareWorld())) === undefined).toBe(works);
  });

  test('is looked for with more patience, the longer the learner has thought', async () => {
    const world = bareWorld();
    const finder = new LossFinder(taskOf({}, { solutions: [[]] }), {
      objects: [],
      leadIn: [],
      world: async () => bareWorld(),
    });
    const patience = [];
    for (const seconds of [0, 101, 600]) {
      await letPass(world, seconds);
      patience.push(await finder.patienceIn(world));
    }
    expect(patience).toEqual([32, 132, 600]);
  });
});

describe('a clean-up', () => {
  test('removes new objects and releases, but nothing that goes with them', async () => {
    const release = (name: string, version: number) =>
      `kubectl create secret generic ${name} --type=helm.sh/release.v1; kubectl label secret ${name} owner=helm name=shop version=${version}`;
    const world = await copyAfter(
      start,
      `kubectl create namespace mine; kubectl -n mine create configmap inside; kubectl create configmap new
      kubectl create configmap charted; kubectl annotate configmap charted meta.helm.sh/release-name=shop
      ${release('first', 1)}; ${release('second', 2)}; ${release('third', 3)}`,
    );
    expect(removalsSince(start, world).toSorted()).toEqual([
      'helm -n default uninstall shop',
      'kubectl -n default delete configmap new',
      'kubectl delete namespace mine',
    ]);
  });

  test('reverses changes, except those of Helm and those whose patch is long', async () => {
    const long = await copyAfter(start, `${patch('other', 'x'.repeat(200))}; kubectl annotate configmap keep note=a`);
    const world = await copyAfter(
      long,
      `${patch('other')}; ${patch('keep')}; kubectl annotate configmap keep note=b --overwrite; kubectl label secret old a=b
      kubectl cordon cp-1; kubectl set image deployment/idle nginx=nginx:1.27; kubectl delete service web
      kubectl label deployment web a=b; sleep 1`,
    );
    expect(reversalsSince(long, world).toSorted()).toEqual([
      `kubectl -n default patch configmap keep --type=merge -p '{"metadata":{"annotations":{"note":"a"}},"data":{"a":"1"}}'`,
      `kubectl -n default patch deployment web --type=merge -p '{"metadata":{"labels":{"a":null}}}'`,
      'kubectl -n default rollout undo deployment idle --to-revision=1',
      'kubectl uncordon cp-1',
    ]);
    expect(reversalsSince(world, world)).toEqual([]);
  });

  test('before the solution takes back only what is in its way', async () => {
    const create = 'kubectl create configmap made --from-literal=a=1';
    const task = taskOf({ kept: isKept, made: { ...isKept, target: 'configmap/made' } }, { solutions: [[create]] });
    const world = await copyAfter(
      worlds.changed,
      'kubectl create configmap made; kubectl label deployment idle web a-',
    );
    expect(await fitAfterCleanUp(world, start, task, 1)).toEqual([
      `kubectl -n default patch configmap keep --type=merge -p '{"data":{"a":"1"}}'`,
      'kubectl -n default delete configmap made',
      create,
    ]);
    expect(await fitAfterCleanUp(start, start, task, 1)).toBeUndefined();
  });
});
