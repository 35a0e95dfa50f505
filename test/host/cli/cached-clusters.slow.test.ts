/** The cache of booted clusters, through the built program. */

import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { bin, dist } from '../../support/built-program.ts';
import { VARIATION } from '../../support/sweep.ts';

const script = 'kubectl create deployment web --image=nginx; sleep 20; kubectl get pods -A -o yaml';
// The package has no snapshot of this cluster.
const shell = [bin, 'shell', '--cluster', 'ha', '-c', script];

function newCache(more: Record<string, string> = {}) {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-cache-'));
  const folder = join(home, 'k8s-descompuesto/images');
  const env = { ...process.env, XDG_CACHE_HOME: home, XDG_STATE_HOME: home, K8SD_NO_CACHE: '', ...more };
  const names = () => (existsSync(folder) ? readdirSync(folder) : []);
  return {
    home,
    folder,
    names,
    run: async (...args: string[]) => (await promisify(execFile)(process.execPath, args, { env })).stdout,
    /** @returns the path of the only image */
    image() {
      expect(names()).toEqual([expect.stringMatching(/\.image$/)]);
      return join(folder, names().join());
    },
  };
}

test('a cluster is cached once, read by commands and the library, and made again when damaged', async () => {
  const cache = newCache();
  const [booted, atOnce] = await Promise.all([cache.run(...shell), cache.run(...shell)]);
  expect(atOnce).toBe(booted);
  const path = cache.image();
  const { ino } = statSync(path);
  const isReadBy = async (run: () => Promise<unknown>) => {
    utimesSync(path, 1, 1);
    await run();
    return statSync(cache.image()).ino === ino && statSync(path).mtimeMs > 1_000;
  };
  expect(await isReadBy(async () => expect(await cache.run(...shell)).toBe(booted))).toBe(true);
  const library = `require(${JSON.stringify(join(dist, 'library.cjs'))}).createCluster({ cluster: 'ha' })`;
  expect(await isReadBy(() => cache.run('-e', library))).toBe(true);

  const whole = readFileSync(path);
  const report = JSON.parse(await cache.run(bin, 'doctor', '--json'));
  expect(report.cache).toEqual({ folder: cache.folder, images: 1, bytes: whole.length });
  expect(await cache.run(bin, 'doctor', '--lang', 'es')).toContain(`caché      ${cache.folder} (1 clúster, `);

  writeFileSync(path, whole.subarray(0, -100));
  expect(await cache.run(...shell)).toBe(booted);
  expect(readFileSync(cache.image()).equals(whole)).toBe(true);
});

test(
  'the library caches a cluster without waiting for the exit, which a killed worker never reaches',
  VARIATION,
  async () => {
    const cache = newCache();
    const library = `require(${JSON.stringify(join(dist, 'library.cjs'))}).createCluster({ cluster: 'ha' })`;
    // Turns of the event loop, because on a busy machine any time can pass within one.
    const kill =
      '(function wait(turns) { turns > 0 ? setTimeout(wait, 1, turns - 1) : process.kill(process.pid); })(20)';
    await expect(cache.run('-e', `${library}.then(() => ${kill})`)).rejects.toThrow();
    expect(statSync(cache.image()).mode & 0o777).toBe(0o600);
  },
);

test('with K8SD_NO_CACHE nothing is written', VARIATION, async () => {
  const cache = newCache({ K8SD_NO_CACHE: '1' });
  await cache.run(...shell);
  expect(readdirSync(cache.home)).toEqual([]);
  expect(JSON.parse(await cache.run(bin, 'doctor', '--json'))).toMatchObject({ ok: true, cache: null });
});

test('the copy of a real cluster is not cached', VARIATION, async () => {
  const cache = newCache();
  const dump = join(cache.home, 'dump.json');
  writeFileSync(dump, await cache.run(bin, 'shell', '-c', 'kubectl get nodes,namespaces -o json'));
  expect(await cache.run(bin, 'shell', '--cluster', dump, '--seed', '2', '-c', 'kubectl get nodes')).toContain('cp-1');
  expect(cache.names()).toEqual([]);
});

test('lab comes from the package, with its add-ons ready', async () => {
  const cache = newCache();
  expect(await cache.run(bin, 'shell', '--cluster', 'lab', '-c', 'kubectl top nodes')).toContain('node-1');
  expect(cache.names()).toEqual([]);
});
