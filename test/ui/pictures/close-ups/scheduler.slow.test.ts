import { beforeAll, expect, test } from 'vitest';
import { runAllSteps, type World } from '../../../../src/sim/cluster/world.ts';
import { resourceBaseUnits } from '../../../../src/sim/k8s/api/quantity.ts';
import { hashText } from '../../../../src/sim/kernel/hash.ts';
import { schedulerMechanism } from '../../../../src/ui/pictures/close-ups/scheduler/mechanism.ts';
import { VARIATION } from '../../../support/sweep.ts';
import { booted, drawn, expectToFit, watch } from './watched-cluster.ts';

let small: World;
beforeAll(() => {
  small = booted('small');
});

const fresh = (entries: string[] = []) =>
  watch(schedulerMechanism, runAllSteps(small.forkInPieces(small.now)), entries);
type Cluster = ReturnType<typeof fresh>;

const stop = 'ssh cp-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root';
const start = 'ssh cp-1 mv /root/kube-scheduler.yaml /etc/kubernetes/manifests/';

function run(name: string, cpu: number, spec: object = {}): string {
  const containers = [{ name: 'nginx', image: 'nginx:1.27', resources: { requests: { cpu } } }];
  return `kubectl run ${name} --image=nginx --overrides='${JSON.stringify({ spec: { containers, ...spec } })}'`;
}

function bind(name: string, node: string): string {
  const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name }, target: { name: node } };
  return `echo '${JSON.stringify(binding)}' | kubectl create -f -`;
}

function sentences(cluster: Cluster, language: 'en' | 'es' = 'en'): string {
  const stills = cluster.stills(language);
  for (const { picture, sentence } of stills) {
    expectToFit(picture);
    expect(picture.move?.label, sentence).toMatch(/^.{1,16}$/);
    expect(picture.move?.to.length, sentence).toBeGreaterThan(0);
    expect(sentence.length, sentence).toBeLessThanOrEqual(68);
  }
  return stills.map(({ sentence }) => sentence).join('\n');
}

test('a pod is filtered, scored and bound, and its decision stays beside the present load', async () => {
  const cluster = fresh(['pod/report']);
  await cluster.type(`${run('a', 3, { nodeName: 'node-1' })}; ${run('b', 2, { nodeName: 'node-2' })}`, 1);
  await cluster.type(run('report', 1.5), 1);
  expect(sentences(cluster)).toMatchInlineSnapshot(`
    "report has no node, so it enters the queue.
    A filter drops cp-1: the pod does not tolerate a taint.
    A filter drops node-1: no room. Requests count, not real use.
    2 nodes pass every filter. Several rules give each of them points.
    node-3 wins by 26 points: more room (NodeResourcesFit).
    The binding writes node-3 into the pod. The scheduler is done."
  `);
  await cluster.type('kubectl delete pod a', 10);
  expect(sentences(cluster)).toBe('');
  expect(drawn(cluster.picture())).toMatchInlineSnapshot(`
    "scheduler  [■] one pod’s CPU request          ║ last decision · 10 s ago
    cp-1   [sys]·······│                ⊘ taint   ║ ✗ untolerated taint
    node-1 ························│    0/4 CPU   ║ then: ✗ no room: 1 CPU free
    node-2 [b■■■■■■■■■]············│    2/4 CPU   ║ ✓ 416 points
    node-3 [report■]···············│    1.5/4 CPU ║ ✓ 442 ◂ bound: more room"
  `);
});

test('a pod that fits nowhere waits, and one of higher priority preempts', VARIATION, async () => {
  const cluster = fresh();
  await cluster.type(`kubectl cordon node-2 node-3; kubectl create priorityclass high --value=9; ${run('a', 3)}`, 2);
  await cluster.type(run('b', 3), 1);
  expect(drawn(cluster.picture())).toMatchInlineSnapshot(`
    "scheduler: b requests 3 CPU                   ║ Pending: no node fits
    cp-1   [sys]·······│               ⊘ taint    ║ ✗ untolerated taint
    node-1 [a■■■■■■■■■■■■■■■]╌╌╌╌╌╌│╌▸ 3/4 CPU    ║ ✗ no room: 1 CPU free
    node-2 ························│   ⊘ cordoned ║ ✗ cordoned
    node-3 ························│   ⊘ cordoned ║ ✗ cordoned"
  `);
  await cluster.type(run('urgent', 3, { priorityClassName: 'high' }), 5);
  expect(sentences(cluster)).toMatchInlineSnapshot(`
    "urgent has no node, so it enters the queue.
    A filter drops 2 nodes: a cordon keeps new pods away.
    A filter drops cp-1: the pod does not tolerate a taint.
    A filter drops node-1: no room. Requests count, not real use.
    No node fits, so pods of lower priority must leave node-1.
    After a change, urgent gets another try.
    The room on node-1 was kept for it, and now the pod fits.
    The binding writes node-1 into the pod. The scheduler is done."
  `);
  await cluster.type('kubectl uncordon node-2', 1);
  expect(sentences(cluster, 'es')).toMatchInlineSnapshot(`
    "Tras un cambio, b tiene otro intento.
    Un filtro descarta node-3: el cordon no admite pods nuevos.
    Un filtro descarta cp-1: el pod no tolera un taint.
    Un filtro descarta node-1: sin sitio. Cuenta lo pedido, no el uso.
    Solo node-2 pasa todos los filtros: no hace falta puntuar.
    El binding escribe node-2 en el pod. El scheduler terminó."
  `);
});

test('replicas wait for a stopped scheduler, and then one is told whole', VARIATION, async () => {
  const cluster = fresh();
  await cluster.type(stop, 5);
  expect(sentences(cluster)).toBe('The scheduler stops. Bound pods stay, and new ones will wait.');
  await cluster.type('kubectl create deployment web --image=nginx:1.27 --replicas=3', 1);
  expect(drawn(cluster.picture())).toMatchInlineSnapshot(`
    "scheduler ✗ stopped: web-…-d8fzh +0 CPU       ║ Pending: no active scheduler
    cp-1   [sys]·······│                  ⊘ taint ║
    node-1 ························│      0/4 CPU ║
    node-2 ························│      0/4 CPU ║
    node-3 ························│      0/4 CPU ║"
  `);
  await cluster.type(start);
  expect(sentences(cluster)).toMatchInlineSnapshot(`
    "A scheduler is at work again. It only takes pods without a node.
    web-…-b8f4f has no node, so it enters the queue.
    A filter drops cp-1: the pod does not tolerate a taint.
    3 nodes pass every filter. Several rules give each of them points.
    The best nodes are tied, so chance picks node-1.
    The binding writes node-1 into the pod. The scheduler is done.
    Next, web-…-d8fzh goes to node-2: tie, random.
    Next, web-…-dkhcs goes to node-3: spreads pods.
    Each pod is placed on its own: 3 bound, 0 Pending."
  `);
});

test('replicas are told in the order of their decisions, and fill the nodes one by one', async () => {
  const cluster = fresh(['deployment/batch']);
  await cluster.type('kubectl create deployment batch --image=nginx:1.27 --replicas=0');
  await cluster.type('kubectl set resources deployment batch --requests=cpu=3', 2);
  expect(cluster.picture().pod).toBeUndefined();
  await cluster.type('kubectl scale deployment batch --replicas=4', 2);
  const results = cluster.stills().filter(({ picture }) => !picture.step);
  const placed = results.map(({ picture }) =>
    picture.groups.flatMap(({ nodes }) => nodes.items.flatMap(({ blocks }) => blocks.filter(({ isOwn }) => isOwn))),
  );
  expect(placed.map(({ length }) => length)).toEqual([1, 2, 3, 3]);
  expect(results.at(-1)?.sentence).toContain('fits on none');
  await cluster.type('fault inject power node-3');
  expect(drawn(cluster.picture(), 66)).toMatchInlineSnapshot(`
    "scheduler: batch-…-jw5qw +3 CPU        ║ Pending: no node fits
    cp-1   [■]·····│            ⊘ taint    ║ ✗ untolerated taint
    node-1 [batch■■■■■]╌╌╌╌│╌╌▸ 3/4 CPU    ║ ✗ no room: 1 CPU free
    node-2 [batch■■■■■]╌╌╌╌│╌╌▸ 3/4 CPU    ║ ✗ no room: 1 CPU free
    node-3 [batch■■■■■]····┆    ✗ no power ║ then: ✗ 1 CPU free"
  `);
  expect(drawn(cluster.picture(), 100, 18)).toMatchInlineSnapshot(`
    "scheduler: batch-…-jw5qw requests 3 CPU
                                         ╭╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╮   ╭╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╮
                                         ┆     jw5qw      ┆   ┆     jw5qw      ┆
                                        │┆                ┆│ │┆                ┆│ ┆                  ┆
                                        │╰╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╯│ │╰╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╯│ ┆                  ┆
                                        │                  │ │                  │ ┆                  ┆
                                        │                  │ │                  │ ┆                  ┆
                   │                  │ │      batch       │ │      batch       │ ┆      batch       ┆
                   │                  │ │                  │ │                  │ ┆                  ┆
                   │      system      │ │                  │ │                  │ ┆                  ┆
                   │▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀│ │▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀│ │▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀│ ┆▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀▀┆
                   ╰────── cp-1 ──────╯ ╰───── node-1 ─────╯ ╰───── node-2 ─────╯ ╰╌╌╌╌╌ node-3 ╌╌╌╌╌╯
                         ⊘ taint              3/4 CPU              3/4 CPU             ✗ no power
    ══ Pending: no node fits ═══════════════════════════════════════════════════════════════════════════
                   ✗ untolerated taint   ✗ Insufficient cpu   ✗ Insufficient cpu    then: ✗ no room
                                             1 CPU free           1 CPU free           1 CPU free

    "
  `);
  expect(
    watch(schedulerMechanism, cluster.world, ['deployment/batch'])
      .controls()
      .map(({ kind }) => kind)
      .join(' '),
  ).toBe('replicas switch switch switch switch delete delete delete switch');
});

test('a pod that does not take the usual way says why', VARIATION, async () => {
  const cluster = fresh();
  const forbid = `kubectl get clusterrole system:kube-scheduler -o yaml | sed 's#pods/binding#none#' | kubectl replace -f -`;
  for (const [line, status] of [
    [run('named', 1, { nodeName: 'cp-1' }), 'nodeName skips the scheduler'],
    [run('gated', 1, { schedulingGates: [{ name: 'wait' }] }), 'Pending: held by a gate'],
    [run('other', 1, { schedulerName: 'mine' }), 'Pending: for another scheduler'],
    [bind('other', 'node-1'), 'no decision on record'],
    [`${forbid}; sleep 1; ${run('denied', 1)}`, 'Pending: the binding failed'],
  ] as const) {
    await cluster.type(line, 1);
    expect(drawn(cluster.picture(), 66)).toContain(status);
  }
});

async function expectToAgreeWithKubectl(cluster: Cluster): Promise<void> {
  const picture = cluster.picture();
  const { pod, choice, groups } = picture;
  const text = drawn(picture);
  const namespace = pod?.id.split('/')[1];
  const wide = await cluster.type(`kubectl -n ${namespace} get pod ${pod?.name} -o wide --no-headers`);
  expect(choice?.isBound ? choice.node : '<none>', text).toBe(wide.split(/ {2,}/)[6]);
  if (!choice && groups.every(({ verdict }) => verdict)) {
    const counts = groups.map(({ verdict, nodes }) => `${nodes.items.length} ${verdict?.reasons.join()}`);
    expect(
      await cluster.type(
        `kubectl -n ${namespace} describe pod ${pod?.name} | grep FailedScheduling; kubectl -n ${namespace} get pod ${pod?.name} -o jsonpath='{..message}'`,
      ),
      text,
    ).toContain(`available: ${counts.sort().join(', ')}.`);
  }
  for (const { nodes } of groups)
    for (const { name, load, blocks } of nodes.items) {
      const [, cpu = ''] = /^ {2}cpu +(\S+) \(/m.exec(await cluster.type(`kubectl describe node ${name}`)) ?? [];
      const sum = blocks.reduce((all, { amount }) => all + amount, 0);
      expect([load.requested, sum], text).toEqual(Array(2).fill(resourceBaseUnits('cpu', cpu)));
    }
}

test.each([1, 2, 3])(
  'the picture agrees with kubectl after random commands and faults (seed %i)',
  VARIATION,
  async (seed) => {
    const cluster = fresh();
    let draws = 0;
    const below = (limit: number) => (hashText(`${draws++} ${seed} scheduler`) >>> 8) % limit;
    await cluster.type(`kubectl create priorityclass high --value=9; ${run('first', 3)}`, 1);
    for (let turn = 0; turn < 10; turn++) {
      const [name, earlier, node, cpu] = [`p${turn}`, `p${below(turn + 1)}`, `node-${1 + below(3)}`, 1.5 + below(4)];
      const lines = [
        run(name, cpu),
        run(name, cpu, { priorityClassName: 'high' }),
        run(name, cpu, { nodeSelector: { disk: 'ssd' } }),
        run(name, 0.25, { nodeName: node }),
        `kubectl create deployment ${name}-with-a-rather-long-name --image=nginx:1.27 --replicas=2`,
        `kubectl delete pod ${earlier} --wait=false`,
        `kubectl cordon ${node}`,
        `kubectl label node ${node} disk=ssd`,
        `ssh ${node} systemctl stop kubelet`,
        bind(earlier, node),
        `${start} || ${stop}`,
      ];
      await cluster.type(lines[below(lines.length)] ?? '', 4);
      await expectToAgreeWithKubectl(cluster);
      expectToFit(cluster.picture('en'));
      expectToFit(cluster.picture('es'));
    }
  },
);

test('a retry in vain is told too', VARIATION, async () => {
  const cluster = fresh();
  await cluster.type(`${run('small', 1)}; ${run('huge', 9)}`, 3);
  await cluster.type('kubectl delete pod small', 1);
  expect(sentences(cluster)).toMatch(/^After a change, huge gets another try.*No node is left/s);
});
