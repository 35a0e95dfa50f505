/** Taints, tolerations and a node that joins, on real clusters. */
import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { drawScene } from '../../../../src/ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import type { Thing } from '../../../../src/ui/pictures/facts/thing.ts';
import { byNodeOf } from '../../../../src/ui/pictures/scene/by-node/by-node-of.ts';
import type { ByNodeScene } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { lessonOf, openCluster } from './path-cluster.ts';

const theme = createTheme({ hasColour: false, isAscii: false });
const agent = JSON.stringify({
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { name: 'agent' },
  spec: {
    selector: { matchLabels: { app: 'agent' } },
    template: {
      metadata: { labels: { app: 'agent' } },
      spec: {
        nodeSelector: { disk: 'ssd' },
        tolerations: [{ key: 'team', value: 'a' }],
        containers: [{ name: 'agent', image: 'nginx:1.27' }],
      },
    },
  },
});

const drawn = (scene: ByNodeScene, height: number) =>
  drawScene(scene, { width: 78, height, theme })
    .map(({ text }) => stripVTControlCharacters(text))
    .join('\n');

const placementOf = ({ details }: Thing) =>
  details.flatMap(({ kind, name, value, word = '' }) =>
    kind === 'taint' || kind === 'nodeLabel' ? `${name} ${value} ${word}`.trim() : [],
  );

test('nodes show their taints and the labels that a DaemonSet selects by', async () => {
  const { run, subject } = await openCluster('small');
  const scene = async (entries: string[], isSecret = false) =>
    byNodeOf(await subject(lessonOf(['daemonset/agent', 'nodes', ...entries]), isSecret));
  await run(`kubectl label node node-1 node-2 disk=ssd rack=a; echo '${agent}' | kubectl apply -f -; sleep 15`);
  await run('kubectl taint node node-2 team=b:NoSchedule; sleep 3');
  const asked = await scene(['taints']);
  expect(asked.nodes.map(placementOf)).toEqual([
    ['disk=ssd'],
    ['taint team=b NoSchedule', 'disk=ssd'],
    [],
    ['taint node-role.kubernetes.io/control-plane NoSchedule'],
  ]);
  expect(asked.objects.map(placementOf)).toEqual([['nodeSelector disk=ssd', 'tolerates team=a']]);
  expect(drawn(asked, 9)).toMatch(/│ taint: +│.*\n.*taint team=b .*│ …control-plane │.*\n.*disk=ssd/);
  expect(drawn(asked, 5)).toMatch(/taint team=b .* …control-plane/);
  expect(drawn(asked, 9)).toContain('DaemonSet agent · wants 1, has 1  1 more stays despite a taint');
  expect(drawn(asked, 9)).toMatch(/● agent-…\w{5}/);
  const [unasked, secret] = [await scene([]), await scene(['taints'], true)];
  expect([...unasked.nodes, ...unasked.objects].map(placementOf)).toEqual([[], [], [], []]);
  expect([...secret.nodes, ...secret.objects].map(placementOf)).toEqual([...Array(4).fill(['taints: ?']), []]);

  await run('kubectl delete pods --field-selector spec.nodeName=node-1 --wait=false');
  expect((await scene([])).plane.missingCount).toBe(0);
});

test('a machine that has not joined is an empty place, and no fault', async () => {
  const { run, subject } = await openCluster('small');
  const scene = async () => byNodeOf(await subject(lessonOf(['nodes'])));
  await run('ssh node-3 systemctl stop kubelet; kubectl delete node node-3');
  expect((await scene()).nodes[2]).toMatchObject({ health: 'warning', word: 'not registered' });
  await run('ssh node-3 kubeadm reset -f');
  expect(await scene()).toMatchObject({ isClosed: true, nodes: [{}, {}, { health: 'off', isMissing: true }] });
  expect(drawn(await scene(), 6)).toMatch(/node-3 ╌+ not joined/);
  await run('ssh node-3 $(ssh cp-1 kubeadm token create --print-join-command)');
  // Its kube-proxy is still on its way.
  expect((await scene()).isClosed).toBe(true);
  await run('sleep 15');
  expect((await scene()).nodes[2]).toMatchObject({ health: 'good', word: 'Ready' });
});
