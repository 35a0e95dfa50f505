import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { attach } from '../../../src/host/serve/attach.ts';
import { bootedWorld } from '../../../src/shell/boot/booted-world.ts';
import { laptopPlace } from '../../../src/shell/laptop/terminals/place.ts';
import { NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { WorldProvider } from '../../../src/ui/tutor/live-cluster/provider.ts';
import { runReal } from './real-tools.ts';
import { wordsOf } from './served-cluster.ts';

const directory = mkdtempSync(join(tmpdir(), 'k8sd-attach-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

it("lets the learner's own kubectl use the tutor's cluster, even while it is paused and after a rewind", async () => {
  const world = await bootedWorld(NAMED_CLUSTERS.single, 1);
  const openShell = () => ({
    prompt: () => '',
    place: () => laptopPlace,
    run: async () => 0,
    complete: async () => ({ from: 0, candidates: [] }),
  });
  const tutor = new WorldProvider({ world, openShell, speed: 10, earliestUs: 0, hasBooted: true });
  let isShown = true;
  const attached = await attach(tutor.gateway, directory, () => isShown);
  if (typeof attached === 'string') throw new Error(attached);
  const kubectl = async (line: string) => {
    const { stdout, stderr } = await runReal('kubectl', wordsOf(line), attached.kubeconfig);
    return stdout + stderr;
  };
  tutor.setPaused(true);
  const before = world.now;
  expect(await kubectl('create configmap mine --from-literal=a=1')).toBe('configmap/mine created\n');
  expect(await kubectl('get configmap mine -o name')).toBe('configmap/mine\n');
  world.rewind(before);
  expect(await kubectl('get configmap mine -o name')).toContain('"mine" not found');
  isShown = false;
  await new Promise((resolve) => setTimeout(resolve, 200));
  expect(await kubectl('get nodes')).toContain('was refused');
  attached.close();
});
