/** Benchmarks of saving a cluster and opening it again. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { enter } from '../../../lessons/start/prepare.ts';
import { bootedWorld } from '../../../shell/boot/booted-world.ts';
import { sessionToText } from '../../../shell/laptop/sessions/session-text.ts';
import { NAMED_CLUSTERS, worldFromSavedState } from '../../../sim/cluster/world.ts';
import { createNodePlatform } from '../../nodejs/platform.ts';
import { saveFile } from '../../nodejs/save-file.ts';
import { atMost, type Benchmark, cpuMs, median } from './benchmark.ts';

const ROUNDS = 15;

async function clusterWithPods(pods: number) {
  const world = await bootedWorld(NAMED_CLUSTERS.small, 1);
  await enter(world).shell.runScript(`kubectl create deployment web --image=nginx:1.27 --replicas=${pods}; sleep 60`);
  return world;
}

const save: Benchmark = {
  name: 'save-50-pods',
  what: 'CPU time to save a session with its saved state: cluster `small` with 50 pods; median of 15.',
  async run() {
    const world = await clusterWithPods(50);
    const folder = mkdtempSync(join(tmpdir(), 'k8s-descompuesto-bench-'));
    const times: number[] = [];
    for (let i = 0; i < ROUNDS; i++) {
      times.push(await cpuMs(() => saveFile(join(folder, 'saved.k8sd'), JSON.stringify(world.save()))));
      world.advance(1_000_000);
    }
    rmSync(folder, { recursive: true });
    return atMost('save-50-pods', median(times), 'ms CPU', 100);
  },
};

const reopen: Benchmark = {
  name: 'reopen-50-pods',
  what: 'CPU time to restore that cluster from its saved state, as with a file from another version; median of 15.',
  async run() {
    const { spec, seed, image } = JSON.parse(JSON.stringify((await clusterWithPods(50)).save()));
    const times: number[] = [];
    for (let i = 0; i < ROUNDS; i++) times.push(await cpuMs(() => worldFromSavedState(spec, seed, image)));
    return atMost('reopen-50-pods', median(times), 'ms CPU', 500);
  },
};

const share: Benchmark = {
  name: 'share-text',
  what: 'Length of the shared text of a new cluster `small`; it must fit into a chat message.',
  async run() {
    const world = await bootedWorld(NAMED_CLUSTERS.small, 1);
    return atMost(
      'share-text',
      (await sessionToText(world.save(), createNodePlatform({}).brotli)).length,
      'characters',
      20_000,
    );
  },
};

export const savingBenchmarks: readonly Benchmark[] = [save, reopen, share];
