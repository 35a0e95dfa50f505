import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createWorld, NAMED_CLUSTERS, replaySession } from '../../../src/sim/cluster/world.ts';
import type { KubeObject } from '../../../src/sim/k8s/api/types.ts';
import { VARIATION } from '../../support/sweep.ts';
import { testCluster } from '../k8s/kubelet/cluster.ts';
import { type Hashes, hashesOfRun } from './stormy-run.ts';

const folder = mkdtempSync(join(tmpdir(), 'k8sd-determinism-'));
const program = join(folder, 'run-world.cjs');

beforeAll(() => {
  const entry = fileURLToPath(new URL('run-world.ts', import.meta.url));
  buildSync({
    entryPoints: [entry],
    bundle: true,
    platform: 'node',
    format: 'cjs',
    outfile: program,
    logLevel: 'error',
  });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Additional Node binaries can be listed in K8SD_NODES, separated by colons. */
const nodes = [process.execPath, ...(process.env['K8SD_NODES'] ?? '').split(':').filter((path) => path !== '')];

function live(seed: number, environment: Record<string, string>, node = process.execPath): Hashes {
  const output = execFileSync(node, [program, String(seed)], {
    env: { ...process.env, ...environment },
    encoding: 'utf8',
  });
  return JSON.parse(output) as Hashes;
}

describe('a world', () => {
  let here: Hashes;
  beforeAll(() => {
    here = hashesOfRun(7);
  });

  it('the same seed gives the same run on every platform and at any time', () => {
    expect(live(7, { TZ: 'Pacific/Chatham', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' })).toEqual(here);
    for (const node of nodes.slice(1)) expect(live(7, {}, node), node).toEqual(here);
  });

  it('replaying its session gives the same run', () => {
    expect(here.replayed).toBe(here.state);
  });

  it('replay gives the same run if requests were sent directly from a reply', VARIATION, () => {
    const world = createWorld(NAMED_CLUSTERS.single, 1);
    world.advance(20_000_000);
    const ask = () =>
      world.inject({
        type: 'request',
        host: 'laptop',
        address: '192.168.56.11:6443',
        body: { method: 'GET', path: '/' },
      });
    const { call = 0 } = ask() as { call?: number };
    let answers = 0;
    world.onAnswer(call, () => {
      answers++;
      ask();
    });
    world.advance(1_000_000);
    expect(answers).toBe(1);
    expect(replaySession(world.save()).hashChain()).toBe(world.hashChain());
  });

  it('replay gives the same run if a client sent back parts of a reply', VARIATION, () => {
    const { world, ask } = testCluster();
    ask('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name: 'notes' }, data: { first: 'one' } });
    const path = '/api/v1/namespaces/default/configmaps/notes';
    const notes = ask('GET', path).body as KubeObject;
    ask('PUT', path, { ...notes, metadata: { ...notes.metadata, labels: { seen: 'yes' } }, binaryData: undefined });
    const again = replaySession(JSON.parse(JSON.stringify(world.save())));
    expect(again.hashState()).toBe(world.hashState());
  });

  it('a different seed gives a different run', () => {
    expect(hashesOfRun(8).chain).not.toBe(here.chain);
  });
});
