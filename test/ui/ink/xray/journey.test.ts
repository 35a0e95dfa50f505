/** Navigating in the X-ray with the keys of the footer. */
import { beforeAll, expect, test } from 'vitest';
import { createWorld, NAMED_CLUSTERS, type World } from '../../../../src/sim/cluster/world.ts';
import { closeUpsEnglish } from '../../../../src/ui/tutor/close-ups/words-en.ts';
import { WorldProvider } from '../../../../src/ui/tutor/cluster/provider.ts';
import { fakeProvider } from '../fake-cluster.ts';
import { openFake } from '../open-fake.ts';

let world: World;
beforeAll(() => {
  world = createWorld(NAMED_CLUSTERS.single, 1);
  world.advance(60_000_000);
});

function open() {
  const app = openFake({
    openCluster: () => new WorldProvider({ world, openShell: () => fakeProvider().shell(), speed: 1, earliestUs: 0 }),
  });
  app.resize(100, 30);
  return app;
}
const [left, right] = ['\x1b[D', '\x1b[C'];

test('digits and arrows switch tabs; the key Tab opens the next component at the same tab', () => {
  const app = open();
  app.type(':cp-1/etcd\r');
  expect(app.screen()).toContain('┤ 1 close-up ├');
  expect(app.screen()).toContain('cp-1 leads alone');
  app.type('3');
  expect(app.screen()).toContain('┤ 3 raft log ├');
  app.type(right);
  expect(app.screen()).toContain('┤ 4 config ├');
  app.type(left + left + left + left);
  expect(app.screen()).toContain('┤ 5 log ├');
  app.type('\t');
  expect(app.screen()).toMatch(/kube-apiserver.*\n.*┤ \d log ├/);
});

test('Enter opens the selected row, and back returns step by step', () => {
  const app = open();
  app.type('m:node/node-1\r');
  expect(app.screen()).toContain('X-ray: node/node-1');
  expect(app.screen()).toMatch(/❯ pod\/kube-system\/kube-proxy-/);
  app.type('\r');
  expect(app.screen()).toMatch(/pod\/kube-system\/kube-proxy-\S+ {2}● Running/);
  app.type('7');
  expect(app.screen()).toContain('DaemonSet kube-proxy');
  app.type('q');
  expect(app.screen()).toContain('X-ray: node/node-1');
  app.type('q');
  expect(app.screen()).toContain('● well');
});

test('/ filters the rows of the open tab', () => {
  const app = open();
  app.type(':cp-1/kube-apiserver\r5/kubelet-client\r');
  const rows = app.screen().split('\n');
  expect(rows.some((row) => row.includes('--kubelet-client-key'))).toBe(true);
  expect(rows.some((row) => row.includes('--secure-port'))).toBe(false);
});

test('a close-up shows the moment that the timeline has selected', () => {
  const cluster = new WorldProvider({ world, openShell: () => fakeProvider().shell(), speed: 1, earliestUs: 0 });
  const headline = () => {
    const view = cluster.inspect('cp-1/kube-controller-manager')?.view;
    return view?.kind === 'closeUp' ? view.describe(closeUpsEnglish).headline.text : '';
  };
  const now = headline();
  expect(now).toContain('nothing to do');
  cluster.history.look(100_000);
  while (cluster.history.travelled !== undefined) cluster.pass(0, 100);
  expect(headline()).toBe('There is no workload to look after');
  cluster.history.look(undefined);
  expect(headline()).toBe(now);
});
