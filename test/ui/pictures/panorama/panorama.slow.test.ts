import { beforeAll, describe, expect, it } from 'vitest';
import { createClusterReader } from '../../../../src/ui/cluster/cluster-view.ts';
import { drawCloseUp } from '../../../../src/ui/ink/big-screen/close-ups/draw-close-up.ts';
import { drawPanorama } from '../../../../src/ui/ink/panorama/draw-panorama.ts';
import { createTheme } from '../../../../src/ui/ink/theme.ts';
import type { Panorama } from '../../../../src/ui/pictures/panorama/panorama.ts';
import { panoramaOf } from '../../../../src/ui/pictures/panorama/panorama-of.ts';
import { drawPanorama as drawSvg } from '../../../../src/ui/web/drawing/draw-panorama.ts';
import { cells } from '../../../../src/ui/words/line.ts';
import { focusOn, lessonOf, openCluster } from '../scene/path-cluster.ts';

const theme = createTheme({ hasColour: false, isPlain: true, isAscii: false });
const linesOf = (picture: Panorama, height = 15) => drawPanorama(picture, { width: 78, height, theme });
const textOf = (picture: Panorama, height?: number) => linesOf(picture, height).join('\n');
const placesOf = (picture: Panorama) =>
  drawSvg(picture, { width: 800, isBigScreen: true }).frames.map(({ key, x, y, width, height }) => [
    key,
    x,
    y,
    width,
    height,
  ]);
const takeOut = (program: string) => `ssh cp-1 mv /etc/kubernetes/manifests/${program}.yaml /root/`;

describe('the panorama', () => {
  let scene: Awaited<ReturnType<typeof openCluster>>;
  let whole: Panorama;
  const panoramaFor = async (entries: string[], isSecret = false) => {
    const { world } = scene;
    const view = createClusterReader(
      () => world,
      () => ({ isSecret, isOpen: true }),
    )();
    return panoramaOf(world, view, await focusOn(world, lessonOf(['stage', ...entries]), isSecret), 'en');
  };
  const panorama = (...entries: string[]) => panoramaFor(entries);

  beforeAll(async () => {
    scene = await openCluster('small');
    await scene.run(
      'kubectl create deployment web --image=nginx:1.27 --replicas=2',
      'kubectl expose deployment web --port=80',
    );
    whole = await panorama();
  });

  it('lights only what the step names, and keeps the rest in its place', async () => {
    const picture = await panorama('etcd');
    expect([picture.plane.etcd.isLit, picture.plane.scheduler.isLit, whole.plane.scheduler.isLit]).toEqual([
      true,
      false,
      true,
    ]);
    expect(placesOf(picture)).toEqual(placesOf(whole));
    expect(textOf(await panorama('addons'))).toContain('● coredns · 2 pods');
  });

  it.each(['etcd', 'kubelet', 'pod-network', 'packet', 'scheduler', 'controller'])(
    'has the close-up %s, which fits the big screen',
    async (name) => {
      const picture = await panorama(`close-up/${name}`);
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
    const picture = await panorama('close-up/scheduler');
    expect(picture.plane.scheduler).toMatchObject({ isRemoved: true, word: 'removed' });
    expect(textOf(await panorama())).toMatch(/╭ scheduler ╌.*1 Pending/s);
    const secret = await panoramaFor(['close-up/scheduler'], true);
    expect(JSON.stringify(secret)).not.toMatch(/removed|closeUp/i);
  });

  it('tells a component that fails from one that was removed', async () => {
    await scene.run(
      "ssh cp-1 sed -i 's/--leader-elect=/--no-such-flag=/' /etc/kubernetes/manifests/kube-controller-manager.yaml",
    );
    await scene.run('kubectl scale deployment web --replicas=5');
    const picture = await panorama();
    expect(picture.plane.controllers.health).toBe('broken');
    expect(textOf(picture)).toMatch(/2 pods missing.*─ down ─/s);
  });

  it('draws the pods that still run without DNS, kubelet and control plane', async () => {
    await scene.run('kubectl -n kube-system delete pods -l k8s-app=kube-dns');
    await scene.run(
      'ssh node-1 systemctl stop kubelet',
      ...['kube-controller-manager', 'kube-apiserver', 'etcd'].map(takeOut),
    );
    const picture = await panorama();
    expect(picture.nodes.flatMap(({ pods }) => pods.map(({ word }) => word))).toEqual([
      'still running',
      'still running',
    ]);
    expect(textOf(picture)).toMatch(/no DNS.*no kubelet.*✗ kubectl(.*removed){4}/s);
    expect(placesOf(picture)).toEqual(placesOf(whole));
  });
});
