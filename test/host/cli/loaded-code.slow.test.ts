/** What the built program loads, and that it does not matter when. */

import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, onTestFinished, test, vi } from 'vitest';
import { firstFrameVariable } from '../../../src/host/dev/bench/first-frame-variable.ts';
import { bin, dist } from '../../support/built-program.ts';
import { VARIATION } from '../../support/sweep.ts';

const root = join(import.meta.dirname, '../../..');
const sources = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' }).filter((path) =>
  path.endsWith('.lazy.ts'),
);
const lazyNames = sources.map((path) => path.replace(/[\\/]/g, '.').replace('.lazy.ts', '.js'));

/** V8's coverage lists every script that has run. */
function run(...args: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'k8sd-loaded-'));
  const env = { ...process.env, NODE_V8_COVERAGE: folder };
  const stdout = execFileSync(process.execPath, args, { env, encoding: 'utf8' });
  const urls: string[] = readdirSync(folder).flatMap((name) =>
    JSON.parse(readFileSync(join(folder, name), 'utf8')).result.map(({ url }: { url: string }) => url),
  );
  rmSync(folder, { recursive: true });
  return { stdout, urls, lazy: lazyNames.filter((name) => urls.some((url) => basename(url) === name)).sort() };
}

test('a lazy file exports only functions, because the build wraps each export in one', async () => {
  expect(sources.length).toBeGreaterThan(10);
  for (const path of sources) {
    const others = Object.entries(await import(join(root, 'src', path))).filter(
      ([, value]) => typeof value !== 'function' || String(value).startsWith('class'),
    );
    expect(others, path).toEqual([]);
  }
});

test('no import() of the bundle can be under way on Node when a lazy file is needed', () => {
  const codeOf = (name: string) => readFileSync(join(dist, name), 'utf8');
  // The page's main thread and the renderer of its static pages are bundles of their own, without lazy files.
  const names = readdirSync(dist).filter((name) => name.endsWith('.js') && !/^(page|render)\./.test(name));
  expect(names).toEqual(expect.arrayContaining(['main.js', ...lazyNames]));
  expect(names.filter((name) => /\bimport\(["'`]\.\//.test(codeOf(name)))).toEqual([]);
});

test('the version and the first frame are written without loading the simulation', () => {
  // By content, because one import too many moves the simulation into a file of another name.
  const loadsKubelet = (...args: string[]) =>
    run(bin, ...args).urls.some(
      (url) => url.startsWith('file:') && readFileSync(fileURLToPath(url), 'utf8').includes('Back-off pulling image'),
    );
  expect(loadsKubelet('shell', '-c', 'true')).toBe(true);
  expect(loadsKubelet('--version')).toBe(false);
  expect(loadsKubelet('learn', 'first-pod')).toBe(false);
  vi.stubEnv(firstFrameVariable, '80x24');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(loadsKubelet()).toBe(false);
});

test('a plain cluster boots and runs nginx behind a Service with no lazy file but the shell', () => {
  const script = `kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80
    kubectl rollout status deployment/web; ssh node-1 ps aux; kubectl get pods`;
  const { stdout, lazy, urls } = run(bin, 'shell', '--cluster', 'ha', '-c', script);
  expect(stdout).toMatch(/web-\S+ +1\/1 +Running/);
  expect(lazy).toEqual(['shell.laptop.prompt.shell.js']);
  const files = urls.map((url) => /dist\/([a-z]+)-/.exec(url)?.[1]);
  expect(files).toEqual(expect.arrayContaining(['cluster', 'sh']));
  for (const name of ['apps', 'addons', 'tutor']) expect(files).not.toContain(name);
});

test('an application does not load the add-ons', () => {
  const script = 'kubectl run db --image=redis; kubectl wait --for=condition=Ready pod/db';
  expect(run(bin, 'shell', '-c', script).lazy).toEqual(['shell.laptop.prompt.shell.js', 'sim.apps.apps.js']);
});

test('no command of the shell loads the tutor', () => {
  const { lazy, urls } = run(
    bin,
    'shell',
    '-c',
    'helm version; why; promtool --help; ssh cp-1 "kubeadm version; etcdctl version; crictl ps"',
  );
  expect(lazy).toContain('shell.laptop.commands.kubeadm.command.js');
  expect(urls.filter((url) => /dist\/(tutor|frame|mount)-/.test(url))).toEqual([]);
});

test('the library loads neither the shell nor a server until they are used', () => {
  const script = `const { createCluster } = await import('${pathToFileURL(join(dist, 'library.js'))}');
    await (await createCluster()).advance('1m');
    await createCluster({ cluster: 'single' });`;
  const { lazy, urls } = run('--input-type=module', '-e', script);
  expect(lazy).toEqual(['host.library.create-cluster.js']);
  expect(urls).not.toContain('node:http2');
  expect(urls.filter((url) => /dist\/(sh|shell|sessions|apps|addons|tutor)-/.test(url))).toEqual([]);
});

test('a run is the same whether code is loaded at its start or in the middle of a step', VARIATION, () => {
  const folder = mkdtempSync(join(tmpdir(), 'k8sd-loaded-'));
  const script = `kubectl run db --image=redis
    kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.15.3/config/manifests/metallb-native.yaml
    sleep 60; kubectl get pods -A; why`;
  const [late, early] = [[], ['--no-experimental-require-module']].map((flags, index) => {
    const file = join(folder, `${index}.json`);
    const { stdout, lazy } = run(...flags, bin, 'shell', '--state', file, '-c', script);
    return { stdout, lazy, hash: JSON.parse(readFileSync(file, 'utf8')).hash };
  });
  rmSync(folder, { recursive: true });
  expect(late!.stdout).toMatch(/speaker-\S+ +1\/1 +Running/);
  expect(late!.lazy.length).toBeLessThan(early!.lazy.length);
  expect(late!.hash).toMatch(/^[0-9a-f]{16}$/);
  expect({ ...late, lazy: [] }).toEqual({ ...early, lazy: [] });
});
