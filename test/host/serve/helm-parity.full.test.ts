/** Runs the real helm 4 and ours with the same charts, each on its own cluster, and compares the output. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { attach } from '../../../src/host/serve/attach.ts';
import { enter } from '../../../src/lessons/start/prepare.ts';
import { bootedWorld, bootUntilReady } from '../../../src/shell/boot/booted-world.ts';
import type { Gateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { COMMANDS, OFFLINE } from './helm-commands.ts';
import { type Ran, runReal } from './real-tools.ts';
import { serveCluster, wordsOf } from './served-cluster.ts';

const CHARTS = fileURLToPath(new URL('./charts/', import.meta.url));

/** Masks what differs between runs. The real helm lists object kinds in the random order of a Go map. */
function masked(text: string): string {
  return (
    text
      // The real helm sometimes reports that it has ended its own watch.
      .replace(/^[IWE]\d{4} .*reflector\.go.*\n/gm, '')
      .replace(/(^==> .*\n(.+\n)+\n)+/gm, (blocks) =>
        blocks
          .split(/^(?===> )/m)
          .sort()
          .join(''),
      )
      .replace(/(?<=uid: )[0-9a-f-]{36}/g, 'UID')
      .replace(/\w{3} \w{3} [ \d]\d [\d:]{8} \d{4}/g, 'TIME')
      .replace(/\d{4}-\d\d-\d\d[ T][\d:.]+( \+0000 UTC|Z)/g, 'TIME')
      .replace(/,?"modtime":"TIME"|(?<=resourceVersion: ")\d+|(?<=modifiedAt\W{1,3})\d+/g, '')
      .replace(/-[bcdfghjklmnpqrstvwxz2456789]{8,10}-[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, '-RANDOM')
      .replace(/\b(10|192)(\.\d+){3}(:\d+)?\b/g, 'ADDRESS')
      .replace(/\b(\d+[smh]){1,2}\b/g, 'AGE')
      .replace(/ {2,}/g, '  ')
      .replace(/ +$/gm, '')
  );
}

function layCharts(gateway: Gateway): void {
  for (const entry of readdirSync(CHARTS, { recursive: true, withFileTypes: true })) {
    if (!entry.isFile()) continue;
    const path = join(entry.parentPath, entry.name);
    const content = readFileSync(path, 'utf8');
    gateway.inject({ type: 'write-file', host: 'laptop', path: `/root/${path.slice(CHARTS.length)}`, content });
  }
}

it('prints the same as the real helm', async () => {
  const cluster = await serveCluster('small', { speed: 20 });
  const world = createWorld({ ...NAMED_CLUSTERS.small, startMs: Date.now() - 60_000 }, 1);
  await bootUntilReady(world);
  const { shell, gateway } = enter(world);
  cpSync(CHARTS, cluster.directory, { recursive: true });
  layCharts(gateway);
  const different: string[] = [];
  for (const line of [...OFFLINE, ...COMMANDS]) {
    const [tool, ...args] = wordsOf(line);
    const real =
      tool === 'cat'
        ? { stdout: readFileSync(join(cluster.directory, args[0] ?? ''), 'utf8'), stderr: '', exitCode: 0 }
        : await runReal(tool === 'kubectl' ? 'kubectl' : 'helm', args, cluster.kubeconfig, cluster);
    const ours = await shell.runScript(line);
    const show = ({ stdout, stderr, exitCode }: Ran) => `${masked(stdout)}${masked(stderr)}exit ${exitCode}`;
    if (show(real) !== show(ours)) different.push(`$ ${line}\n--- real\n${show(real)}\n--- ours\n${show(ours)}\n`);
  }
  cluster.end();
  expect(different.join('\n')).toBe('');
}, 300_000);

it('shares releases with the real helm', async () => {
  const world = await bootedWorld(NAMED_CLUSTERS.single, 1);
  const { shell, gateway } = enter(world);
  layCharts(gateway);
  const directory = mkdtempSync(join(tmpdir(), 'k8sd-helm-'));
  const attached = await attach(gateway, directory, () => true);
  if (typeof attached === 'string') throw new Error(attached);
  const real = async (line: string) =>
    (await runReal('helm', wordsOf(line), attached.kubeconfig, { directory: CHARTS })).stdout;
  const ours = async (line: string) => (await shell.runScript(`helm ${line}`)).stdout;
  expect(await ours('install q queue --no-hooks --set message=ours')).toContain('STATUS: deployed');
  expect(await real('get values q')).toContain('message: ours');
  expect(await real('get manifest q')).toBe(await ours('get manifest q'));
  expect(await real('upgrade q queue --no-hooks --set message=theirs')).toContain('Happy Helming!');
  expect(await ours('get notes q')).toContain('1 workers say theirs.');
  expect(await ours('rollback q --no-hooks')).toContain('Rollback was a success!');
  expect(await real('history q -o json')).toBe(await ours('history q -o json'));
  expect(await real('uninstall q --no-hooks')).toBe('release "q" uninstalled\n');
  expect(await ours('list -q')).toBe('');
  attached.close();
  rmSync(directory, { recursive: true, force: true });
});
