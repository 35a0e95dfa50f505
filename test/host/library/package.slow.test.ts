/** The built package, as another program loads it. */
import { execFile, execSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { parseSync } from 'rolldown/utils';
import { expect, it } from 'vitest';
import { relativeLinks } from '../../support/markdown-links.ts';

const root = join(import.meta.dirname, '../../..');
const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const node = (...args: string[]) => promisify(execFile)(process.execPath, args, { cwd: root, timeout: 60_000 });

it('can be required, changes nothing global, prints nothing, and lets the process end without close', async () => {
  const { stdout, stderr } = await node(
    '--eval',
    // Node 24 adds a symbol of its own when node:http is imported.
    `const keys = () => Reflect.ownKeys(globalThis).map(String).filter((key) => !key.includes('undici'));
    const globals = () => JSON.stringify([keys(), process.eventNames()]);
    const before = globals();
    require('k8s-descompuesto').createCluster().then(async (cluster) => {
      await cluster.run('kubectl get nodes');
      const other = cluster.fork();
      cluster.kubeconfig;
      await cluster.close();
      process.stdout.write(JSON.stringify([globals() === before, other.kubeconfig]));
    });`,
  );
  const [isUnchanged, kubeconfig] = JSON.parse(stdout);
  expect([isUnchanged, existsSync(kubeconfig), stderr]).toEqual([true, false, '']);
});

it("lets the process end while a client's pool keeps an idle connection", async () => {
  const { stdout } = await node(
    '--eval',
    `require('k8s-descompuesto').createCluster().then((cluster) => {
      const port = /127.0.0.1:(\\d+)/.exec(require('node:fs').readFileSync(cluster.kubeconfig, 'utf8'))[1];
      const session = require('node:http2').connect('https://127.0.0.1:' + port, { rejectUnauthorized: false });
      session.request({ ':path': '/healthz' }).on('end', () => session.unref()).pipe(process.stdout);
    });`,
  );
  expect(stdout).toBe('ok');
});

it('can be required where Node cannot require an ES module, as before 22.12', async () => {
  const { stdout } = await node(
    '--no-experimental-require-module',
    '--eval',
    `require('k8s-descompuesto').createCluster().then((cluster) => process.stdout.write(cluster.list('nodes')[0].kind))`,
  );
  expect(stdout).toBe('Node');
});

it('can be imported, and keeps its package.json reachable', async () => {
  const { stdout } = await node(
    '--input-type=module',
    '--eval',
    `console.log(Object.keys(await import('k8s-descompuesto')), import.meta.resolve('k8s-descompuesto/package.json'))`,
  );
  expect(stdout).toMatch(/^\[ 'createCluster', 'createIncident' \] file:.*\/package.json\n$/);
});

it("imports only its own files and Node's modules", () => {
  const names = readdirSync(join(root, 'dist'))
    .filter((name) => name.endsWith('.js'))
    .flatMap((name) => parseSync(name, readFileSync(join(root, 'dist', name), 'utf8')).module.staticImports)
    .map(({ moduleRequest }) => moduleRequest.value);
  expect(names).toContain('node:fs');
  expect(names.filter((name) => !name.startsWith('./') && !isBuiltin(name))).toEqual([]);
});

it('has types that import nothing', () => {
  for (const name of ['library.d.ts', 'library.d.cts']) {
    const types = readFileSync(join(root, 'dist', name), 'utf8');
    expect(types).toContain('export declare function createCluster');
    expect(types).not.toMatch(/^import|import\(|<reference/m);
  }
});

it('contains the docs and every file that they link to, in less than 15 MB', () => {
  const report = execSync('npm pack --dry-run --json --ignore-scripts --silent', { cwd: root, encoding: 'utf8' });
  const [{ files, size }]: [{ files: { path: string }[]; size: number }] = JSON.parse(report);
  const packed = files.map(({ path }) => path);
  const links = packed.filter((path) => path.endsWith('.md')).flatMap((page) => relativeLinks(root, page));
  expect(links.map(({ path }) => path)).toContain('docs/fidelity/etcd.md');
  expect(links.filter(({ path }) => !packed.includes(path))).toEqual([]);
  expect(size).toBeLessThan(15_000_000);
}, 60_000);

it('has no script that npm would run, or ask about, when it installs the tarball', () => {
  for (const name of ['preinstall', 'install', 'postinstall', 'prepare'])
    expect(manifest.scripts).not.toHaveProperty(name);
  // npm runs this one only in a clone: after `npm ci`, and before it packs a package from a git URL.
  expect(manifest.scripts.postprepare).toContain('build');
});

it('has the version of the newest release in the changelog, and prints it', async () => {
  const [, newest] = /^## (\d\S*)/m.exec(readFileSync(join(root, 'CHANGELOG.md'), 'utf8')) ?? [];
  const { stdout } = await node(manifest.bin['k8s-descompuesto'], '--version');
  expect([manifest.version, stdout.trim()]).toEqual([newest, newest]);
});
