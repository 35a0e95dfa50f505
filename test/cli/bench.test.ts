import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { benchmarksFor } from '../../src/dev/bench/benchmarks.ts';
import { startRealApiServer } from '../../src/dev/bench/real-servers.ts';

const namesFor = (...asked: string[]) => benchmarksFor(asked).map(({ name }) => name);

it('runs the benchmark with 10,000 pods only when it is named', () => {
  expect(namesFor()).toContain('deploy-1000');
  expect(namesFor()).not.toContain('deploy-10000');
  expect(namesFor('deploy')).toEqual(['deploy-1000', 'deploy-scaling']);
  expect(namesFor('deploy-1000')).toEqual(['deploy-1000']);
  expect(namesFor('deploy-10000')).toEqual(['deploy-10000']);
});

it('says why it cannot compare with a real API server', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'k8sd-path-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  vi.stubEnv('PATH', folder);
  expect(await startRealApiServer()).toBe('it needs kube-apiserver and etcd in PATH');
  for (const name of ['etcd', 'kube-apiserver'])
    writeFileSync(join(folder, name), '#!/bin/sh\necho unknown flag >&2\nexit 1\n', { mode: 0o755 });
  expect(await startRealApiServer()).toBe('the etcd in PATH did not start: unknown flag');
});
