/** A running cluster as the screens see it: its view, its history, and what the tutor may do to it. */

import { describe, expect, test } from 'vitest';
import { laptopPlace } from '../../../../src/shell/laptop/terminals/place.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../../src/sim/cluster/world.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { createClusterReader } from '../../../../src/ui/cluster/cluster-view.ts';
import type { ClusterView } from '../../../../src/ui/cluster/parts-view.ts';
import { textOfInput } from '../../../../src/ui/cluster/time/mirror.ts';
import { textFor } from '../../../../src/ui/tutor/app/text/text.ts';
import { WorldProvider } from '../../../../src/ui/tutor/live-cluster/provider.ts';
import { webCluster } from '../../cluster/web-cluster.ts';

const en = textFor('en');

const AMPLE_MS = 60_000;
const partsOf = ({ nodes }: ClusterView) => nodes.flatMap(({ parts }) => parts);
const unwell = (view: ClusterView) =>
  partsOf(view).flatMap(({ health, id, state }) => (health === 'good' ? [] : `${id} ${state}`));

describe('the view', () => {
  test('has the machines, their parts and the leaders, and stays the same object until one of them changes', () => {
    const { cluster, inject, world } = webCluster();
    const view = cluster.cluster();
    expect(view.nodes.map(({ name, parts, role, state }) => `${name} ${role} ${state} ${parts.length}`)).toEqual([
      'cp-1 control-plane Ready 7',
      ...[1, 2, 3].map((number) => `node-${number} worker Ready 3`),
    ]);
    const leaders = partsOf(view).flatMap(({ isLeader, name }) => (isLeader ? name : []));
    expect(leaders).toEqual(['etcd', 'kube-scheduler', 'kube-controller-manager']);
    expect([unwell(view), view.services, view.term, view.links]).toEqual([[], 3, 2, []]);
    expect(view.pods[0]).toMatchObject({ namespace: 'default', health: 'good', state: 'Running', ready: '1/1' });
    world.advance(SECOND);
    expect(cluster.cluster()).toBe(view);

    inject({ kind: 'pause', process: 'node-1/kubelet' });
    expect(unwell(cluster.cluster())).toEqual(['node-1/kubelet frozen']);
    expect(cluster.cluster().nodes[2]).toBe(view.nodes[2]);
    inject({ kind: 'power', host: 'cp-1' });
    expect(cluster.cluster().nodes[0]?.state).toBe('off');
    expect(partsOf(cluster.cluster()).filter(({ isLeader }) => isLeader)).toEqual([]);
  });

  test('shows a change of only a node, or only a pod', async () => {
    const { cluster, pods, type } = webCluster();
    const [{ metadata, spec }] = pods() as [ReturnType<typeof pods>[0]];
    cluster.cluster();
    await type('kubectl cordon node-1');
    expect(cluster.cluster().nodes[1]).toMatchObject({ health: 'warning', state: 'Ready,SchedulingDisabled' });
    await type(`kubectl delete pod ${metadata.name} --wait=false`);
    const shown = cluster.cluster().pods.find(({ name }) => name === metadata.name);
    expect(shown).toMatchObject({ node: spec.nodeName, state: 'Terminating' });
  });

  test.each([
    [
      'a copied control plane that is no node has no kube-proxy',
      { copy: { machines: [{ name: 'cp-1', isHidden: true }, { name: 'node-1' }] } },
      'up 6',
      'down',
    ],
    [
      'a bare machine expects no kubelet before kubeadm has configured it',
      { machines: 'bare' },
      'Ready 7',
      'notStarted',
    ],
  ])('knows that %s', async (_, spec, controlPlane, kubelet) => {
    const { type, world } = webCluster();
    await type('ssh node-1 "systemctl stop kubelet; rm /var/lib/kubelet/config.yaml"');
    const other = { kernel: world.kernel, now: world.now, spec: { ...world.spec, ...spec } };
    const [first, second] = createClusterReader(() => other as never)().nodes;
    expect([`${first?.state} ${first?.parts.length}`, second?.parts[0]?.state]).toEqual([controlPlane, kubelet]);
  });

  test('joins both directions of a link', () => {
    const { cluster, world } = webCluster();
    const { links } = world.kernel.state.network;
    cluster.cluster();
    links.set('node-1>node-2', { cut: true, extraUs: 5_000, loss: 0 });
    links.set('node-2>node-1', { cut: false, extraUs: 0, loss: 0.5 });
    links.set('node-3>node-1', { cut: false, extraUs: 0, loss: 0.1 });
    expect(cluster.cluster().links).toMatchObject([
      { isCut: true, extraMs: 5, loss: 0.5 },
      { from: 'node-3', to: 'node-1', isCut: false, extraMs: 0, loss: 0.1 },
    ]);
  });

  test('shows a stopped part as down, and an API server without etcd as refusing', async () => {
    const { cluster, inject, type } = webCluster();
    inject({ kind: 'pause', process: 'cp-1/etcd' });
    await type('ssh node-1 systemctl stop kubelet', 12);
    expect(unwell(cluster.cluster())).toEqual(
      expect.arrayContaining(['cp-1/kube-apiserver refuses', 'node-1/kubelet down']),
    );
  });

  test('reveals no cause while the task is secret', async () => {
    const task = { isSecret: true, isOpen: true };
    const { cluster, inject, type } = webCluster({ task: () => ({ ...task }) });
    await type('kubectl cordon node-2; kubectl delete pod -l app=web --wait=false');
    await type('fault inject cut node-2 node-3');
    inject({ kind: 'power', host: 'node-1' });
    const view = cluster.cluster();
    expect(new Set([...partsOf(view), ...view.pods].map(({ health }) => health))).toEqual(new Set(['unrevealed']));
    expect([view.nodes[1]?.state, view.nodes[2]?.state, view.links]).toEqual(['Ready', 'Ready,SchedulingDisabled', []]);
    expect(view.pods.map(({ state }) => state)).toEqual(expect.arrayContaining(['Terminating', 'Running']));
    expect(cluster.inspect('node-2/kubelet')?.tabs).not.toContain('closeUp');
    task.isOpen = false;
    expect(cluster.cluster().task).toEqual(task);
  });

  test.each([
    ['ha', 'lb control-plane up haproxy', 'cp-1 control-plane unregistered etcd'],
    ['pair', 'west-cp-1 worker unregistered kubelet', 'cp-1 control-plane unregistered etcd'],
  ] as const)('of the cluster %s before its boot has nothing that is down', (name, ...machines) => {
    const world = createWorld(NAMED_CLUSTERS[name], 1);
    const view = createClusterReader(() => world)();
    expect(view.nodes.map((node) => `${node.name} ${node.role} ${node.state} ${node.parts[0]?.name}`)).toEqual(
      expect.arrayContaining(machines),
    );
    expect(partsOf(view).filter(({ health }) => health === 'broken')).toEqual([]);
  });
});

/** Looks at a past moment, and waits until it is shown. */
function lookAt(cluster: WorldProvider, atUs: number): void {
  cluster.history.look(atUs);
  cluster.history.travel(Number.POSITIVE_INFINITY);
}

const marksOf = ({ history }: WorldProvider) => history.marks().map(({ kind, what }) => `${kind} ${what}`);
const linesOf = (commands: readonly { readonly line: string }[]) => commands.map(({ line }) => line);
const [CREATE, FAULT] = ['kubectl create configmap a', 'fault inject disk-full node-1'];

describe('the history', () => {
  test('marks changes, faults and goals, and `undo` takes the changes back one by one', async () => {
    const { cluster, inject, startUs, type, world } = webCluster();
    const { history } = cluster;
    expect([history.catchUp(), marksOf(cluster)]).toEqual([undefined, []]);
    for (const line of ['kubectl get pods', CREATE, 'kubectl get --no-such-flag', FAULT]) await type(line, 0.1);
    history.note('goal', 'met');
    world.advance(1);
    expect(cluster.faults.broken()).toEqual([{ number: 1, name: 'disk-full node-1' }]);
    inject({ kind: 'disk-full', host: 'node-1' }, true);
    const { eventsUs, lines } = cluster.recording();
    expect(marksOf(cluster)).toEqual([
      `command ${CREATE}`,
      'fault disk-full node-1',
      'goal met',
      'healed disk-full node-1',
    ]);
    expect([eventsUs.length, lines.map(({ end }) => end?.isMistyped)]).toEqual([3, [false, false, true, false]]);
    expect(linesOf(history.undoPoints())).toEqual([FAULT, CREATE]);

    history.note('goal', 'undone');
    expect([cluster.undo()?.line, history.catchUp(), marksOf(cluster)]).toEqual([
      FAULT,
      undefined,
      [`command ${CREATE}`],
    ]);
    const before = cluster.revision;
    expect(cluster.undo()).toMatchObject({
      line: CREATE,
      changes: [{ change: 'removed', subject: 'configmap default/a' }],
    });
    expect(cluster.revision).toBeGreaterThan(before);
    expect([cluster.undo(), linesOf(history.commands)]).toEqual([undefined, ['kubectl get pods']]);
    expect(cluster.clock()).toMatchObject({ atUs: lines[1]?.atUs, isPaused: true, earliestUs: startUs });
  });

  test.each([true, false])('can undo and leave the clock as it was (paused: %s)', async (isPaused) => {
    const { cluster, type } = webCluster();
    await type(CREATE, 0.1);
    cluster.setPaused(isPaused);
    expect([cluster.undo('asBefore')?.line, cluster.clock().isPaused]).toEqual([CREATE, isPaused]);
  });

  test('shows a past moment and its differences, but none before the lesson began', async () => {
    const { cluster, startUs, type, world } = webCluster();
    const { history } = cluster;
    world.advance(SECOND);
    await type('kubectl create service clusterip db --tcp=80', 0.1);
    const present = cluster.scene('en');
    lookAt(cluster, 0);
    expect([cluster.clock().atUs, history.shown.now, history.travelled, cluster.cluster().services]).toEqual([
      startUs,
      startUs,
      undefined,
      3,
    ]);
    expect(history.differences()).toContainEqual(
      expect.objectContaining({ change: 'added', subject: 'service default/db' }),
    );
    expect(history.differences()).toBe(history.differences());
    expect([cluster.trace(1)[0]!.atUs < startUs, cluster.scene('en') === present]).toEqual([true, false]);
    const shown = history.shown;
    history.look(startUs);
    expect([history.shown === shown, history.travel(0)]).toEqual([true, false]);
    history.look(world.now);
    expect([history.lookingAtUs, history.differences(), cluster.cluster().services]).toEqual([undefined, [], 4]);
    expect(cluster.scene('en')).toBe(present);
  });

  test('keeps the other branch after a fork, with its marks and commands', async () => {
    const { cluster, startUs, type, world } = webCluster();
    const { history } = cluster;
    history.fork();
    history.takeOther(0);
    expect(history.others).toEqual([]);
    world.advance(SECOND);
    await type(CREATE, 0.1);
    history.note('goal', 'met');
    history.catchUp();
    const endUs = world.now;
    history.look(startUs);
    history.fork();
    expect([world.now, marksOf(cluster), history.commands, cluster.clock().isPaused]).toEqual([startUs, [], [], true]);
    expect(history.others).toMatchObject([{ forkedAtUs: startUs, endUs }]);
    history.takeOther(0);
    expect([world.now, marksOf(cluster)]).toEqual([endUs, [`command ${CREATE}`, 'goal met']]);
    expect(history.others).toMatchObject([{ forkedAtUs: startUs, endUs: startUs }]);
  });

  test('keeps the last 2000 marks', () => {
    const { history } = webCluster().cluster;
    for (let count = 0; count <= 2_000; count++) history.note('goal', `${count}`);
    expect([history.catchUp()?.what, history.marks().length, history.marks()[0]?.what]).toEqual(['0', 2_000, '1']);
  });
});

test('the clock runs, goes back no further than the start, and returns to a moment', async () => {
  const { cluster, startUs, type, world } = webCluster();
  const [second, trace] = [cluster.second, cluster.trace(3)];
  expect(cluster.trace(3)).toBe(trace);
  cluster.pass(1_000, AMPLE_MS);
  expect([world.now - startUs, cluster.second - second]).toEqual([SECOND, 1]);
  const moment = cluster.moment();
  await type(`${FAULT}; ${CREATE}`);
  expect(cluster.trace(3).at(-1)?.atUs).toBeGreaterThan(moment.atUs);
  cluster.returnTo(moment);
  expect([cluster.moment(), cluster.faults.broken()]).toEqual([moment, []]);
  const { kernel } = world;
  cluster.returnTo(moment);
  expect(world.kernel === kernel).toBe(true);
  const times = [SECOND / 4, 9 * SECOND].map((byUs) => {
    cluster.rewind(byUs);
    return world.now - startUs;
  });
  expect(times).toEqual([0.75 * SECOND, 0]);
});

test('the scene has two arrangements, and `why` finds the thing in trouble', () => {
  const { cluster, inject } = webCluster();
  expect([false, true].map((isSwitched) => cluster.scene('en', isSwitched).kind)).toEqual(['byNode', 'byOwner']);
  expect(cluster.why(['node/node-1'], en.why).name).toBe('');
  inject({ kind: 'power', host: 'node-1' });
  expect(cluster.why(['node/node-2', 'node/node-1'], en.why).name).toBe('node/node-1');
  expect(cluster.faults.about('cut', 'en')).not.toBe(cluster.faults.about('power', 'en'));
});

test('a command waits for the boot, and only bare machines suggest kubeadm', async () => {
  const shellOf = (name: 'bare' | 'single', more = {}) =>
    new WorldProvider({
      ...{ world: createWorld(NAMED_CLUSTERS[name], 1), speed: 1, earliestUs: 0, ...more },
      openShell: () => ({ place: () => laptopPlace, run: async () => 0 }) as never,
    }).shell();
  const shells = [
    shellOf('single'),
    shellOf('single', { hasBooted: true }),
    shellOf('single', { earliestUs: 1 }),
    shellOf('bare'),
  ];
  expect(await Promise.all(shells.map((shell) => shell.run('true', () => {}, AbortSignal.abort())))).toEqual([
    130, 0, 0, 0,
  ]);
  expect(shells.map(({ firstCommand }) => firstCommand?.split(' ')[2])).toEqual([
    undefined,
    undefined,
    undefined,
    'kubeadm',
  ]);
});

test("a follower takes the speaker's inputs, time and pause, and reports a change of its own", async () => {
  const [speaker, { cluster, inject, world }] = [webCluster(), webCluster()];
  const calls: string[] = [];
  let isPresenting = true;
  const speakersCluster = () => ({
    moment: { ...speaker.cluster.moment(), steps: speaker.world.kernel.state.steps, isPaused: true },
    inputs: speaker.world.inputs.map(textOfInput),
  });
  const leader = {
    cluster: () => (isPresenting ? speakersCluster() : undefined),
    step: () => 0,
    onOwnChange: () => calls.push('own'),
  };
  cluster.follow(leader, (replay) => {
    calls.push('demonstrate');
    replay();
  });
  const expectToFollow = (...expected: string[]) => {
    cluster.pass(1_000, AMPLE_MS);
    expect([calls.splice(0), world.hashChain(), cluster.moment()]).toEqual([
      expected,
      speaker.world.hashChain(),
      speaker.cluster.moment(),
    ]);
  };
  await speaker.type(CREATE, 0.5);
  expectToFollow('demonstrate');
  speaker.world.advance(SECOND / 2);
  expectToFollow();
  inject({ kind: 'disk-full', host: 'node-1' });
  expectToFollow('own');
  expect(cluster.clock().isPaused).toBe(true);
  isPresenting = false;
  cluster.pass(500, AMPLE_MS);
  expect([world.now - speaker.world.now, cluster.clock().isPaused]).toEqual([SECOND / 2, false]);
});
