import { beforeAll, describe, expect, it } from 'vitest';
import { drawCloseUp } from '../../../../src/ui/ink/big-screen/close-ups/draw-close-up.ts';
import { drawScene } from '../../../../src/ui/ink/scene/draw-scene.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import type { ByNodeScene } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { stageOf } from '../../../../src/ui/pictures/scene/scene-of.ts';
import { drawByNode } from '../../../../src/ui/web/drawing/by-node/draw-by-node.ts';
import { cells } from '../../../../src/ui/words/line.ts';
import { lessonOf, openCluster } from './path-cluster.ts';

const theme = createTheme({ hasColour: false, isPlain: true, isAscii: false });
const textOf = (picture: ByNodeScene) =>
  drawScene(picture, { width: 78, height: 15, theme, isLarge: true })
    .map(({ text }) => text)
    .join('\n');
const placesOf = (picture: ByNodeScene) =>
  drawByNode({ ...picture, notes: [] }, { width: 1_300, height: 640, isLarge: true }).frames.map(
    ({ key, x, y, width, height }) => [key, x, y, width, height],
  );
const takeOut = (program: string) => `ssh cp-1 mv /etc/kubernetes/manifests/${program}.yaml /root/`;

describe('the stage', () => {
  let scene: Awaited<ReturnType<typeof openCluster>>;
  let whole: ByNodeScene;
  const stageFor = async (entries: string[], isSecret = false) =>
    stageOf(await scene.subject(lessonOf(['stage', ...entries]), isSecret));
  const stage = (...entries: string[]) => stageFor(entries);

  beforeAll(async () => {
    scene = await openCluster('small');
    await scene.run(
      'kubectl create deployment web --image=nginx:1.27 --replicas=2',
      'kubectl expose deployment web --port=80',
    );
    whole = await stage();
  });

  it('lights only what the step names, and keeps the rest in its place', async () => {
    const picture = await stage('etcd');
    expect([picture.attention.solid, whole.attention.solid]).toEqual([['etcd', 'cp-1/etcd'], undefined]);
    expect(placesOf(picture)).toEqual(placesOf(whole));
    expect(textOf(await stage('addons'))).toContain('● Deployment coredns · wants 2, has 2');
  });

  it.each(['etcd', 'kubelet', 'pod-network', 'packet', 'scheduler', 'controller'])(
    'has the close-up %s, which fits the big screen',
    async (name) => {
      const picture = await stage(`close-up/${name}`);
      expect(picture.closeUp?.of.toLowerCase()).toBe(name.replace('-', ''));
      const drawn = (height: number) => drawCloseUp(picture.closeUp!, { width: 78, height }, theme);
      expect(drawn(14).join('\n')).toContain(picture.closeUp?.headline.text.slice(0, 30));
      for (let height = 1; height <= 20; height++) {
        const lines = drawn(height);
        expect(lines.length).toBeLessThanOrEqual(height);
        expect(Math.max(...lines.map(cells))).toBeLessThanOrEqual(78);
      }
    },
  );

  it('shows pods that wait at a removed scheduler, unless the cause is secret', async () => {
    await scene.run(takeOut('kube-scheduler'));
    await scene.run('kubectl scale deployment web --replicas=3');
    const picture = await stage('close-up/scheduler');
    expect(picture.plane.scheduler).toMatchObject({ isMissing: true, word: 'removed' });
    expect(textOf(await stage())).toMatch(/╭ scheduler ╌.*1 Pending/s);
    const secret = await stageFor(['close-up/scheduler'], true);
    expect(JSON.stringify(secret)).not.toMatch(/removed|closeUp/i);
  });

  it('tells a component that fails from one that was removed', async () => {
    await scene.run(
      "ssh cp-1 sed -i 's/--leader-elect=/--no-such-flag=/' /etc/kubernetes/manifests/kube-controller-manager.yaml",
    );
    await scene.run('kubectl scale deployment web --replicas=5');
    const picture = await stage();
    expect(picture.plane.controllers.health).toBe('broken');
    expect(textOf(picture)).toMatch(/2 pods missing.*─ not running ─/s);
  });

  it('draws the pods that still run without DNS, kubelet and control plane', async () => {
    await scene.run('kubectl -n kube-system delete pods -l k8s-app=kube-dns');
    await scene.run(
      'ssh node-1 systemctl stop kubelet',
      ...['kube-controller-manager', 'kube-apiserver', 'etcd'].map(takeOut),
    );
    const picture = await stage();
    expect(picture.nodes.flatMap(({ pods }) => pods.listed.map(({ word }) => word))).toEqual([
      'still running',
      'still running',
    ]);
    expect(textOf(picture)).toMatch(/no DNS.*no kubelet.*✗ kubectl(.*removed){4}/s);
    expect(placesOf(picture)).toEqual(placesOf(whole));
  });
});
