/** The sandbox with the website of the first screen: its scene, its controls, and the way to the close-ups. */

import { expect, test, vi } from 'vitest';
import { enter } from '../../../../../src/lessons/start/prepare.ts';
import { LANGUAGES } from '../../../../../src/sim/lib/language.ts';
import { buttonsOf, controlsAt } from '../../../../../src/ui/pictures/controls/control.ts';
import { isFault } from '../../../../../src/ui/pictures/facts/thing.ts';
import { thingsOf, visitorsOf } from '../../../../../src/ui/pictures/scene/cluster-scene.ts';
import { isOfCluster } from '../../../../../src/ui/pictures/scene/scene.ts';
import { subjectNamed } from '../../../../../src/ui/tutor/app/commands/views.ts';
import { readWord } from '../../../../../src/ui/tutor/core/tutor-words.ts';
import { WorldProvider } from '../../../../../src/ui/tutor/live-cluster/provider.ts';
import { sandboxWords } from '../../../../../src/ui/tutor/modes/sandbox/words.ts';
import { openWebsite } from '../../../../../src/ui/tutor/modes/website/website.ts';
import { oneIn, sweep, VARIATION } from '../../../../support/sweep.ts';
import { openFake } from '../../../ink/open-fake.ts';

async function openSandbox() {
  const { gateway, shell, world } = enter((await openWebsite()).world);
  const cluster = new WorldProvider({ world, gateway, speed: 1, earliestUs: world.now, openShell: () => shell });
  return {
    cluster,
    world,
    async type(line: string) {
      expect(await cluster.shell().run(line, () => {}, new AbortController().signal), line).toBe(0);
    },
    scene(isSwitched = false) {
      const scene = cluster.scene('en', isSwitched);
      if (!isOfCluster(scene)) throw new Error(`the scene is ${scene.kind}`);
      return scene;
    },
  };
}

test.each(
  sweep<[string, string, RegExp]>(
    [
      ['fault inject power node-2', 'node/default/node-2', /no power/],
      ['fault inject power cp-1', 'node/default/cp-1', /no power/],
      ['kubectl cordon node-1', 'node/default/node-1', /cordoned/],
      ['ssh node-1 systemctl stop kubelet', 'node-1/kubelet', /not running/],
      ['ssh cp-1 pkill -STOP kube-scheduler', 'cp-1/kube-scheduler', /frozen/],
      ['ssh cp-1 mv /etc/kubernetes/manifests/etcd.yaml /root/', 'cp-1/etcd', /removed/],
    ],
    oneIn(3),
  ),
)('`%s` shows at %s until it is undone', async (line, key, word) => {
  const { cluster, scene, type, world } = await openSandbox();
  const thing = () => thingsOf(scene()).find((each) => each.key === key);
  await type(line);
  expect(scene().attention.changed.concat(scene().attention.read)).toContain(key);
  world.advance(3_000_000);
  await type('echo note > note.txt');
  expect([scene().kind, thing()?.word]).toEqual(['byNode', expect.stringMatching(word)]);
  cluster.undo();
  cluster.undo();
  expect([scene().kind, thing()?.health, scene().attention.changed]).toEqual(['byNode', 'good', []]);
});

test('both arrangements show the requests that a dead machine loses', async () => {
  const { scene, type, world } = await openSandbox();
  const outcomes = (isSwitched: boolean) => visitorsOf(scene(isSwitched))[0]?.visits.map(({ outcome }) => outcome);
  expect(visitorsOf(scene()).map(({ name }) => name)).toEqual(['laptop']);
  expect(visitorsOf(scene(true)).map(({ name }) => name)).toEqual(['laptop']);
  expect(outcomes(false)?.slice(-50)).toEqual(Array(50).fill('answered'));
  await type('fault inject power node-2');
  world.advance(12_000_000);
  expect(outcomes(false)).toContain('failed');
  expect(outcomes(true)).toContain('failed');
});

test('the visitor is served without the control plane, and not without the nodes', VARIATION, async () => {
  const { cluster, scene, type, world } = await openSandbox();
  const outcomesAfter = async (line: string) => {
    await type(line);
    world.advance(30_000_000);
    const [visitor] = visitorsOf(scene());
    return new Set(visitor?.visits.slice(-5).map(({ outcome }) => outcome));
  };
  expect(await outcomesAfter('fault inject power cp-1')).toEqual(new Set(['answered']));
  cluster.undo();
  expect(await outcomesAfter('for n in 1 2 3; do fault inject power node-$n; done')).toEqual(new Set(['failed']));
});

test('both arrangements add what the learner makes, and light what a command reads', async () => {
  const { scene, type, world } = await openSandbox();
  await type('kubectl create deployment shop --image=nginx:1.27; kubectl expose deployment shop --port=80');
  await type('kubectl create configmap hours --from-literal=OPEN=9');
  await type('kubectl set env deployment/shop --from=configmap/hours');
  world.advance(20_000_000);
  await type('kubectl get configmap/hours deployment/shop service/shop');
  const keys = ['configmap/default/hours', 'deployment/default/shop', 'service/default/shop'];
  for (const each of [scene(), scene(true)]) {
    expect(each.attention.read.toSorted()).toEqual(keys);
    expect(thingsOf(each).filter(isFault)).toEqual([]);
  }
});

test('each control sits on a drawn thing, and each pod has one', async () => {
  const { cluster, scene } = await openSandbox();
  const placesOf = (isSwitched: boolean) => {
    const controls = cluster.controls('en', isSwitched);
    const seated = thingsOf(scene(isSwitched)).flatMap((thing) => controlsAt(controls, thing));
    expect(new Set(seated)).toEqual(new Set(controls));
    expect(new Set(controls.flatMap(buttonsOf).map(({ key }) => key)).size).toBe(controls.flatMap(buttonsOf).length);
    return controls.map(({ at, kind }) => (kind === 'delete' ? '×' : at)).sort();
  };
  const ofWorkload = ['deployment/default/web', '×', '×', '×'];
  expect(placesOf(true)).toEqual(ofWorkload);
  expect(placesOf(false)).toEqual(
    [
      ...ofWorkload,
      ...['', '/etcd', '/kube-apiserver', '/kube-controller-manager', '/kube-scheduler'].map((part) => `cp-1${part}`),
      ...['node-1', 'node-2', 'node-3'].flatMap((node) => [node, `${node}/kube-proxy`, `${node}/kubelet`]),
    ].sort(),
  );
});

test.each(LANGUAGES)('the greeting in %s leads to seven different close-ups', async (language) => {
  const { cluster } = await openSandbox();
  const closeUps = [...sandboxWords[language].closeUps.matchAll(/`(.+?)`/g)].map(([, line = '']) => {
    const { argument = '', word } = readWord(line) ?? {};
    const view = cluster.inspect(subjectNamed(cluster, argument) ?? '', 'closeUp')?.view;
    return word?.command === 'xray' && view?.kind === 'closeUp' ? view.describe(language).of : line;
  });
  expect(closeUps).toEqual(['apiServer', 'etcd', 'scheduler', 'controller', 'kubelet', 'packet', 'podNetwork']);
});

test('the entry Sandbox opens the website by node, and only `map` changes the arrangement', async () => {
  const { cluster, type } = await openSandbox();
  vi.spyOn(cluster, 'pass').mockReturnValue();
  const app = openFake({ openCluster: () => cluster, openWebsite: async () => cluster });
  app.click('Sandbox');
  await app.sees('A visitor asks for this website');
  await app.sees('xray scheduler');
  const shown = () => cluster.scene('en', app.tutor.state.overlays.includes('map')).kind;
  const afterMap = () => {
    app.tutor.give('map');
    return shown();
  };
  const afterLine = (line: string) => type(line).then(shown);
  expect([shown(), app.tutor.sandbox.isChanged]).toEqual(['byNode', false]);
  expect(await afterLine('kubectl scale deployment web --replicas=4')).toBe('byNode');
  expect([afterMap(), await afterLine('kubectl cordon node-1')]).toEqual(['byOwner', 'byOwner']);
  expect([afterMap(), app.tutor.sandbox.isChanged]).toEqual(['byNode', true]);
});
