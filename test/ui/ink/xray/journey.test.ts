/** The X-ray, the map and `slowly` beside the prompt. */
import { beforeAll, expect, test } from 'vitest';
import { createShell } from '../../../../src/shell/laptop/prompt/shell.ts';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../../src/sim/cluster/world.ts';
import { WorldProvider } from '../../../../src/ui/tutor/live-cluster/provider.ts';
import { fakeLesson, fakeProvider } from '../fake-cluster.ts';
import { openFake, openStep } from '../open-fake.ts';

let world: World;
beforeAll(() => {
  world = createWorld(NAMED_CLUSTERS.small, 1);
  world.advance(60_000_000);
});

/** The sandbox at 80×24, on a copy of the cluster. */
function open() {
  const options = { world: world.fork(), openShell: createShell, speed: 1, earliestUs: 0, hasBooted: true };
  const cluster = new WorldProvider(options);
  const app = openFake({ openCluster: () => cluster, isSandbox: true });
  cluster.setPaused(true);
  return app;
}

test('letters go to the prompt, and three rows of output stay below the X-ray', async () => {
  const app = open();
  await app.run('xray etcd');
  await app.run('seq 101 115');
  app.type('quit1');
  const rows = app.screen().split('\n');
  expect(rows[0]).toContain('X-ray: cp-1/etcd');
  expect(rows.slice(-5, -2).map((row) => row.trim())).toEqual(['113', '114', '115']);
  expect(rows.at(-1)).toContain('$ quit1');
  app.press('left', 'backspace');
  expect([app.tutor.state.xray.tab, app.tutor.shell?.terminal.editor.line]).toEqual([undefined, 'qui1']);
  app.press('end', 'ctrl+u', 'esc');
  expect(app.screen()).toMatch(/101[\s\S]*115/);
});

test('on an empty line, arrows switch tabs, and Tab opens the next component at the same tab', async () => {
  const app = open();
  await app.run('xray etcd');
  expect(app.screen()).toMatch(/┤ close-up ├.*\n.*cp-1 leads alone/);
  app.press('right', 'right');
  expect(app.screen()).toContain('┤ raft log ├');
  app.press('left', 'left', 'left');
  expect(app.screen()).toContain('┤ log ├');
  app.press('tab');
  expect(app.screen()).toMatch(/kube-apiserver.*\n.*┤ log ├/);
});

test('↑ recalls the last command, unless it follows another key of the X-ray', async () => {
  const app = open();
  await app.run('xray etcd');
  app.press('up');
  expect(app.tutor.shell?.terminal.editor.line).toBe('xray etcd');
  app.press('ctrl+u', 'right', 'right', 'up');
  expect([app.tutor.shell?.terminal.editor.line, app.tutor.state.xray.reading.top]).toEqual(['', expect.any(Number)]);
});

test('Enter or a click opens a link, and Esc returns step by step', async () => {
  const app = open();
  await app.run('xray node/node-1');
  app.press('down');
  expect(app.screen()).toMatch(/❯ pod\/kube-system\//);
  app.press('enter');
  expect(app.screen()).toMatch(/X-ray: pod\/|k8s.* pod\/.* ● Running/);
  app.click('→ kubelet on node-1');
  expect(app.screen()).toContain('X-ray: node-1/kubelet');
  app.press('esc', 'esc');
  expect(app.screen()).toContain('X-ray: node/node-1');
  app.press('esc');
  expect(app.tutor.model().overlay).toBeUndefined();
});

test('`filter` keeps the matching rows of the open tab until Esc', async () => {
  const app = open();
  await app.run('xray apiserver');
  app.click('config');
  await app.run('filter kubelet-client');
  expect(app.screen()).toMatch(/\/ kubelet-client[\s\S]*--kubelet-client-key/);
  expect(app.screen()).not.toContain('--advertise-address');
  app.press('esc');
  expect(app.screen()).toContain('--advertise-address');
});

test('the close-up of kube-proxy follows a request to the node that it passes', async () => {
  const app = open();
  await app.run('kubectl create deploy web --image=nginx:1.27; kubectl expose deploy web --port=80; sleep 15');
  await app.run('xray kube-proxy');
  for (const node of ['node-2', 'node-3']) {
    await app.run(`ssh ${node} curl -so /dev/null $(kubectl get service web -o jsonpath={.spec.clusterIP})`);
    expect(app.screen()).toMatch(new RegExp(`X-ray: ${node}/kube-proxy.*━▸.*from ${node}: HTTP 200`, 's'));
  }
});

test('`map` switches the scene in place and back, also from the X-ray', async () => {
  const app = open();
  await app.run('kubectl create deploy web --image=nginx:1.27; kubectl expose deploy web --port=80');
  for (const leave of [() => app.run('map'), () => app.press('esc')]) {
    expect(app.screen()).toContain('╭ node-1');
    await app.run('xray etcd');
    await app.run('map');
    await app.run('echo still here');
    expect(app.screen()).toMatch(/Deployment web · wants 1[\s\S]*\n still here/);
    expect(app.screen()).not.toContain('╭ node-1');
    await leave();
    expect(app.screen()).toContain('╭ node-1');
  }
});

test('the prompt takes a command while `slowly` plays', async () => {
  const app = open();
  await app.run('kubectl run web --image=nginx:1.27');
  await app.run('slowly');
  app.type('echo typed');
  expect([app.tutor.state.isSlowly, app.screen().split('\n').at(-1)]).toEqual([
    true,
    expect.stringContaining('$ echo typed'),
  ]);
  await app.run('');
  expect(app.screen()).toMatch(/^ typed/m);
});

test('the X-ray gives way to the next text of a lesson', async () => {
  const app = await openStep(fakeLesson);
  await app.run('xray etcd');
  expect(app.tutor.model().overlay).toBe('xray');
  app.change({ stepIndex: fakeLesson.stepIndex + 1 });
  expect(app.tutor.model().overlay).toBeUndefined();
});

test('a close-up shows the moment that the timeline has selected', () => {
  const cluster = new WorldProvider({ world, openShell: () => fakeProvider().shell(), speed: 1, earliestUs: 0 });
  const headline = () => {
    const view = cluster.inspect('cp-1/kube-controller-manager')?.view;
    return view?.kind === 'closeUp' ? view.describe('en').headline.text : '';
  };
  const now = headline();
  expect(now).toContain('nothing to do');
  cluster.history.look(100_000);
  while (cluster.history.travelled !== undefined) cluster.pass(0, 100);
  expect(headline()).toBe('There is no workload to look after');
  cluster.history.look(undefined);
  expect(headline()).toBe(now);
});
