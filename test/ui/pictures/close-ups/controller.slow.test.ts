import fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { processesRunning } from '../../../../src/sim/cluster/observe/processes.ts';
import type { World } from '../../../../src/sim/cluster/world.ts';
import type { ControllerCloseUp, Part } from '../../../../src/ui/pictures/close-ups/controller/data.ts';
import { controllerMechanism } from '../../../../src/ui/pictures/close-ups/controller/mechanism.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { booted, drawn, expectToFit, watch } from './watched-cluster.ts';

const aPod = '$(kubectl get pods -l app=web -o name | head -1)';
const freeze = 'fault inject pause cp-1/kube-controller-manager';
const stop = 'ssh cp-1 mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root';
const start = 'ssh cp-1 mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/';
const scale = (replicas: number) => `kubectl scale deployment web --replicas=${replicas}`;

let world: World;
beforeAll(async () => {
  world = booted('single');
  await watch(controllerMechanism, world).type('kubectl create deployment web --image=nginx:1.27 --replicas=3', 15);
});

const open = (entries = ['deployment/web']) => watch(controllerMechanism, world.fork(), entries);

/** The sentences of a command's replay, and the picture afterwards. */
async function film(cluster: ReturnType<typeof open>, line: string, seconds = 5): Promise<string> {
  cluster.world.keyframe();
  cluster.world.advance(1_000);
  await cluster.type(line, seconds);
  const stills = cluster.stills();
  for (const { picture, sentence } of [...stills, ...cluster.stills('es')]) {
    expectToFit(picture);
    expect(picture.move?.label, sentence).toMatch(/^.{1,16}$/);
    expect(sentence.length, sentence).toBeLessThanOrEqual(68);
  }
  return ['', ...stills.map(({ sentence }) => sentence), drawn(cluster.picture()), ''].join('\n');
}

test('a deleted pod goes round the loop, also in a session that has no record of rounds', async () => {
  const cluster = open([]);
  for (const { memory } of processesRunning(cluster.world.kernel.state, 'kube-controller-manager'))
    delete memory.rounds;
  expect(drawn(cluster.picture())).toContain('idle');
  expect(await film(cluster, `kubectl delete ${aPod}`)).toMatchInlineSnapshot(`
    "
    The watch tells this controller that a pod was deleted.
    It updates its cache: it decides from this copy, not from the API.
    The queue gets the ReplicaSet’s name, but not what happened.
    It counts afresh: 3 wanted, 2 found, so 1 too few.
    It asks the API server to create 1 pod.
    The watch brings the result: 3 wanted, 3 found. The loop rests.
    replicaset-controller · ReplicaSet web-59d47fbbb                          idle
    ╭▸ watch ──────▸ cache ─────▸ queue ──────▸ reconcile ──────▸ write ─────────╮
    │  no news       wants 3      [ ]           wanted 3 ●●●      nothing        │
    │                3 pods                     found  3 ●●●                     │
    ╰─ API server now: wants 3, has 3 ●●● ◂──────────────────────────────────────╯
    "
  `);
  await cluster.type('kubectl create configmap other');
  expect(cluster.stills()).toEqual([]);
});

test('the controls scale the workload, stop the manager and delete each pod', () => {
  const controls = open().controls();
  expect(controls.map(({ at }) => at).sort()).toEqual([
    'cp-1/kube-controller-manager',
    'deployment/default/web',
    ...open()
      .picture()
      .loop.pods.items.map(({ id }) => id)
      .sort(),
  ]);
});

test('a pod is released with its label, and adopted with it', VARIATION, async () => {
  const cluster = open();
  expect(await film(cluster, `kubectl label ${aPod} app-`)).toMatch(/no longer matches.*1 more without owner/s);
  expect(await film(cluster, 'kubectl label pods --all app=web')).toMatch(/adopts 1 pod.*1 too many.*found {2}3/s);
});

test('a refused write shows its error and its back-off', async () => {
  const cluster = open();
  await cluster.type('kubectl create quota few --hard=pods=3', 2);
  expect(await film(cluster, scale(5), 7)).toMatchInlineSnapshot(`
    "
    The watch tells this controller that a Deployment was scaled.
    The Deployment wants 5, and its ReplicaSet says 3.
    It scales a ReplicaSet from 3 to 5, and touches no pod itself.
    The watch tells this controller that a ReplicaSet was scaled.
    It counts afresh: 5 wanted, 3 found, so 2 too few.
    It asks the API server to create 2 pods.
    The API server refuses the write with 403.
    It never gives up, but waits twice as long after each failure.
    replicaset-controller · ReplicaSet web-59d47fbbb        ✗ fails, and backs off
    ╭▸ watch ──────▸ cache ─────▸ queue ──────▸ reconcile ──────▸ write ─────────╮
    │  no news       wants 5      [web-…7fbbb]  wanted 5 ●●●●●    create 2 pods  │
    │                3 pods       retry in 4 s  found  3 ●●●◌◌    ✗ failed ×11   │
    ╰─ API server: ✗ 403 exceeded quota: few, requested: pods=1, used … ●●●◌◌ ◂──╯
    "
  `);
});

test('a large room gets a ring of boxes', () => {
  expect(`\n${drawn(open().picture(), 90, 16)}`).toMatchInlineSnapshot(`
    "
    ╭──────── cache ────────╮       ╭──────── queue ────────╮       ╭────── reconcile ──────╮
    │       its copy        │       │      names only       │       │       compares        │
    │        wants 3        │──────▸│          [ ]          │──────▸│     wanted 3 ●●●      │
    │        3 pods         │       │                       │       │     found  3 ●●●      │
    ╰───────────────────────╯       ╰───────────────────────╯       ╰───────────────────────╯
                ▴                                                               ▾
    ╭──────── watch ────────╮                                       ╭──────── write ────────╮
    │       the news        │         replicaset-controller         │     asks the API      │
    │        no news        │       ReplicaSet web-59d47fbbb        │        nothing        │
    │                       │                 idle                  │                       │
    ╰───────────────────────╯                                       ╰───────────────────────╯
                ▴                                                               ▾
    ╭───────────────────────────────────────────────────────────────────────────────────────╮
    │                            API server now: wants 3, has 3                             │
    │                            ● q5d76    ● tp96k    ● zpppm                              │
    ╰───────────────────────────────────────────────────────────────────────────────────────╯"
  `);
});

test('a frozen manager keeps its stale cache', VARIATION, async () => {
  const cluster = open();
  await cluster.type(freeze);
  expect(await film(cluster, scale(5))).toMatchInlineSnapshot(`
    "
    The API server only stores it: 5 wanted, and 3 pods.
    The controller manager is frozen: its cache stays as it was.
    deployment-controller · Deployment web            ✗ frozen: its cache is stale
    ╭▸ watch ╌╌╌╌╌╌▸ cache ╌╌╌╌╌▸ queue ╌╌╌╌╌╌▸ reconcile ╌╌╌╌╌╌▸ write ╌╌╌╌╌╌╌╌╌╮
    ┆  hears nothing wants 3 ▲    [ ]           wanted 3 ●●●      nothing        ┆
    ┆                3 pods                     found  3 ●●●                     ┆
    ╰╌ API server now: wants 5, has 3 ●●●◌◌ ◂╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╯
    "
  `);
});

test('a manager that returns sees only the last number', VARIATION, async () => {
  const cluster = open();
  for (const line of [stop, scale(9), scale(1), scale(4)]) await cluster.type(line, 2);
  expect(await film(cluster, start, 25)).toMatch(/Lease.*latest number, 4.*from 3 to 4.*create 1 pod/s);
});

test('a rollout is told by the Deployment controller, and a deletion by the garbage collector', VARIATION, async () => {
  const cluster = open();
  expect(await film(cluster, 'kubectl set image deployment/web nginx=nginx:1.28', 20)).toMatchInlineSnapshot(`
    "
    The watch tells this controller that a Deployment was edited.
    No ReplicaSet has the Deployment’s pod template yet.
    It asks the API server to create 1 ReplicaSet.
    It can spare old pods now: their ReplicaSet goes from 3 to 2.
    There is room, so the new ReplicaSet grows from 1 to 2.
    It can spare old pods now: their ReplicaSet goes from 2 to 1.
    It can spare old pods now: their ReplicaSet goes from 1 to 0.
    The watch brings the result: 3 wanted, 3 found. The loop rests.
    replicaset-controller · ReplicaSet web-79f7d7d7f9                         idle
    ╭▸ watch ──────▸ cache ─────▸ queue ──────▸ reconcile ──────▸ write ─────────╮
    │  no news       wants 3      [ ]           wanted 3 ●●●      nothing        │
    │                3 pods                     found  3 ●●●                     │
    ╰─ API server now: wants 3, has 3 ●●● ◂──────────────────────────────────────╯
    "
  `);
  expect(await film(cluster, 'kubectl delete deployment web')).toMatch(
    /delete 1 ReplicaSet.*delete 1 pod.*garbage-collector/s,
  );
});

test('a finalizer keeps a namespace', async () => {
  const cluster = open(['namespace/trial']);
  await cluster.type('kubectl create namespace trial; kubectl -n trial create configmap kept');
  await cluster.type(`kubectl -n trial patch configmap kept -p '{"metadata":{"finalizers":["example.com/keep"]}}'`);
  expect(await film(cluster, 'kubectl delete namespace trial --wait=false', 8)).toMatchInlineSnapshot(`
    "
    The namespace is Terminating: it stays until it is empty.
    The controller deletes what the namespace holds, pods first.
    A finalizer keeps an object, and that keeps the namespace.
    namespace-controller · Namespace trial                 ▲ waits for a finalizer
    ╭▸ watch ──────▸ cache ─────▸ queue ──────▸ reconcile ──────▸ write ─────────╮
    │  no news       1 object     [trial]       wanted 0          delete content │
    │                             due in 6 s    found  1 ●        ▲ finalizer    │
    ╰─ API server now: Terminating · ConfigMap kept remains ◂────────────────────╯
    "
  `);
});

test.each([
  [
    'a DaemonSet',
    'true',
    'kubectl -n kube-system delete pods -l k8s-app=kube-proxy',
    /create 1 pod\..*daemonset-controller/s,
  ],
  [
    'a resumed rollout',
    'kubectl rollout pause deploy web; kubectl set image deploy/web nginx=nginx:1.28',
    'kubectl rollout resume deploy web',
    /create 1 ReplicaSet\./,
  ],
  ['a stopped etcd', 'true', 'fault inject pause cp-1/etcd', /etcd ✗ no leader/],
])('without entries, the picture follows %s', VARIATION, async (_, before, line, expected) => {
  const cluster = open([]);
  await cluster.type(before, 1);
  expect(await film(cluster, line)).toMatch(expected);
});

test('an orphaned ReplicaSet still replaces its pods', VARIATION, async () => {
  const cluster = open();
  await cluster.type('kubectl delete deployment web --cascade=orphan', 1);
  expect(await film(cluster, `kubectl delete ${aPod}`, 1)).toMatch(/create 1 pod.*no web, 3 pods left/s);
});

const commands = [
  ...[0, 2, 4, 5].map(scale),
  `kubectl delete ${aPod} --wait=false`,
  `kubectl label ${aPod} app-`,
  'kubectl label pods --all app=web',
  'kubectl set image deployment/web nginx=ngimx',
  'kubectl create quota few --hard=pods=3',
  'fault inject kill cp-1/kube-controller-manager',
  'fault heal all',
  freeze,
  stop,
  start,
];

function textAt({ loop }: ControllerCloseUp, part: Part): string {
  return loop.stations.flatMap(({ id, lines }) => (id === part ? lines.map(({ texts }) => texts[0]) : [])).join(' ');
}

async function expectToAgreeWithKubectl(cluster: ReturnType<typeof open>): Promise<void> {
  const picture = cluster.picture();
  const wanted = await cluster.type('kubectl get deployment web -o jsonpath={.spec.replicas}');
  const pods = await cluster.type(
    'kubectl get pods -o custom-columns=:.metadata.ownerReferences[0].kind,:.metadata.deletionTimestamp',
  );
  const events = await cluster.type('kubectl get events');
  const owned = pods.match(/ReplicaSet +<none>/g)?.length ?? 0;
  const write = textAt(picture, 'write');
  if (write.includes('✗')) {
    expect(drawn(picture)).toContain('403 exceeded quota');
    expect(events).toMatch(/FailedCreate.*exceeded quota/);
  } else expect(drawn(picture)).toContain(`now: wants ${wanted.trim()}, has ${owned}`);

  const [, verb, count] = /^(create|delete) (\d+) pod/.exec(write) ?? [];
  const [asked = 0, found = 0] = textAt(picture, 'reconcile').match(/\d+/g)?.map(Number) ?? [];
  if (verb) expect(verb === 'create' ? asked - found : found - asked).toBe(Number(count));
  if (/^(✗ frozen|idle)$/.test(picture.loop.status.texts[0] ?? ''))
    expect([asked, found]).toEqual([Number(wanted), owned]);
}

test.each([1, 2, 3, 4])(
  'the picture agrees with kubectl over random commands and faults, seed %i',
  VARIATION,
  async (seed) => {
    const cluster = open();
    for (const line of fc.sample(fc.constantFrom(...commands), { seed, numRuns: 7 })) {
      await cluster.type(line, 4);
      await expectToAgreeWithKubectl(cluster);
      for (const language of ['en', 'es'] as const) expectToFit(cluster.picture(language));
    }
  },
);
