/** The sandbox with the website of the first screen, and the scene that follows what is touched. */

import { expect, test, vi } from 'vitest';
import { enter } from '../../../../../src/lessons/start/prepare.ts';
import { drawScene } from '../../../../../src/ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../../../src/ui/ink/theme.ts';
import { describeScene } from '../../../../../src/ui/pictures/scene/describe-scene.ts';
import { WorldProvider } from '../../../../../src/ui/tutor/live-cluster/provider.ts';
import { openWebsite } from '../../../../../src/ui/tutor/modes/website/website.ts';
import { withoutColours } from '../../../../../src/ui/words/line.ts';
import { oneIn, sweep, VARIATION } from '../../../../support/sweep.ts';
import { openFake } from '../../../ink/open-fake.ts';
import { inOneLine } from '../../../pictures/scene/path-cluster.ts';

const theme = createTheme({ hasColour: false, isAscii: false });

async function openSandbox() {
  const { gateway, shell, world } = enter((await openWebsite()).world);
  const cluster = new WorldProvider({ world, gateway, speed: 1, earliestUs: world.now, openShell: () => shell });
  return {
    cluster,
    world,
    async type(line: string) {
      expect(await cluster.shell().run(line, () => {}, new AbortController().signal), line).toBe(0);
    },
    drawn: () =>
      drawScene(cluster.scene('en'), theme)
        .map(({ text }) => withoutColours(text))
        .join('\n'),
  };
}

const scale = 'kubectl scale deployment web --replicas=4';

test.each(
  sweep<[string, RegExp]>(
    [
      ['fault inject power node-2', /no power/],
      ['fault inject power cp-1', /no power/],
      ['kubectl drain node-1 --ignore-daemonsets', /SchedulingDisabled/],
      ['ssh node-1 systemctl stop kubelet', /kubelet not running/],
      ['ssh cp-1 pkill -STOP kube-scheduler', /frozen/],
      ['ssh cp-1 mv /etc/kubernetes/manifests/etcd.yaml /root/', /laptop ■.*etcd: not running/s],
    ],
    oneIn(3),
  ),
)('`%s` shows the machines until it is undone', async (line, mark) => {
  const { cluster, drawn, type, world } = await openSandbox();
  await type(line);
  world.advance(3_000_000);
  await type('echo note > note.txt');
  expect([cluster.scene('en').kind, drawn()]).toEqual(['machines', expect.stringMatching(mark)]);
  cluster.undo();
  cluster.undo();
  expect(cluster.scene('en').kind).toBe('path');
});

test('both scenes show the visitor and a dead machine, and a change of the workload brings the path back', async () => {
  const { cluster, drawn, type, world } = await openSandbox();
  expect(inOneLine(cluster.scene('en'))).toBe('laptop 200 OK → (web)[web 3/3]');
  await type('fault inject power node-2');
  world.advance(12_000_000);
  await type('kubectl get pods');
  expect(drawn()).toMatch(/laptop .*✗/);
  expect(describeScene(cluster.scene('en')).join(' ')).toMatch(/requests/);
  await type(scale);
  expect(inOneLine(cluster.scene('en'))).toContain('✗ node-2: no power');
  expect(cluster.scene('en')).toMatchObject({ paths: [{ visitor: { visits: expect.arrayContaining(['failed']) } }] });
});

test('the visitor is served without the control plane, and not without the nodes', VARIATION, async () => {
  const { cluster, type, world } = await openSandbox();
  const visitsAfter = async (line: string) => {
    await type(line);
    world.advance(30_000_000);
    const scene = cluster.scene('en');
    return new Set(scene.kind === 'machines' ? scene.visitor?.visits.slice(-5) : []);
  };
  expect(await visitsAfter('fault inject power cp-1')).toEqual(new Set(['ok']));
  cluster.undo();
  expect(await visitsAfter('for n in 1 2 3; do fault inject power node-$n; done')).toEqual(new Set(['failed']));
});

test('the entry Sandbox opens the website, whose scene stays as `map` has chosen it', async () => {
  const { cluster, type } = await openSandbox();
  vi.spyOn(cluster, 'pass').mockReturnValue();
  const app = openFake({ openCluster: () => cluster, openWebsite: async () => cluster });
  app.click('Sandbox');
  await app.sees('A visitor asks for this website');
  const shown = () => cluster.scene('en', app.tutor.state.overlays.includes('map')).kind;
  const afterMap = () => {
    app.tutor.give('map');
    return shown();
  };
  const afterLine = (line: string) => type(line).then(shown);
  expect([shown(), app.tutor.sandbox.isUnchangedWebsite]).toEqual(['path', true]);
  expect([afterMap(), await afterLine('kubectl cordon node-1')]).toEqual(['machines', 'machines']);
  expect([afterMap(), await afterLine('kubectl cordon node-2')]).toEqual(['path', 'path']);
  expect([afterMap(), await afterLine(scale)]).toEqual(['machines', 'path']);
  expect(app.tutor.sandbox.isUnchangedWebsite).toBe(false);
});
