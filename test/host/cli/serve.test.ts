import { execFileSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { CommandContext } from '../../../src/host/cli/command.ts';
import { runWords } from '../../../src/host/cli/main.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';

async function startServe(state: string, ...flags: string[]) {
  let out = '';
  let isReady = () => {};
  const ready = new Promise<void>((resolve) => {
    isReady = resolve;
  });
  const write = (text: string) => {
    out += text;
    isReady();
  };
  const context: CommandContext = {
    platform: createNodePlatform({}),
    environment: { XDG_STATE_HOME: state },
    stdin: { isTTY: false },
    stdout: { isTTY: false, write },
    stderr: { write },
  };
  const others = process.listeners('SIGHUP');
  const status = runWords(['serve', '--cluster', 'single', '--port', '0', ...flags], context);
  await ready;
  const end = () => {
    // A library that another test has loaded would end this process at the signal itself.
    for (const listener of process.listeners('SIGHUP')) if (!others.includes(listener)) listener('SIGHUP');
    return status;
  };
  return { out, end };
}

const inShell = (out: string, script: string) => {
  const lines = out.split('\n').filter((line) => line.includes('export '));
  return execFileSync('sh', ['-c', `${lines.join('\n')}\n${script}`], { encoding: 'utf8' });
};

test('the printed commands work with any path, and closing the terminal deletes the keys', async () => {
  const state = mkdtempSync(join(tmpdir(), "k8sd it's mine "));
  const { out, end } = await startServe(state, '--etcd');
  const said = ['KUBECONFIG', 'ETCDCTL_KEY']
    .map((name) => readFileSync(inShell(out, `printf %s "$${name}"`), 'utf8'))
    .join('');
  expect(said).toContain('client-key-data');
  expect(said).toContain('PRIVATE KEY');
  expect(said).toContain('current-context: k8s-descompuesto');
  expect(out.match(/^ +(kubectl|helm) .*/gm)).toEqual([
    '  kubectl --context k8s-descompuesto get nodes',
    '  helm --kube-context k8s-descompuesto list',
  ]);
  expect(await end()).toBe(0);
  const folder = join(state, 'k8s-descompuesto', 'serve', String(process.pid));
  expect(readdirSync(folder)).toEqual(['kubeconfig']);
});

test('every command in the help names the context', async () => {
  const { out } = await startServe('', '--help');
  expect(new Set(out.match(/ {2}kubectl \S+ \S+/g))).toEqual(new Set(['  kubectl --context k8s-descompuesto']));
});

test.each([
  ['a private folder', 0o700, /^k8s-descompuesto-user\d+$/],
  ['a new folder, if others can write to that one', 0o777, /^k8s-descompuesto-user\d+-\w+$/],
])('with a home that cannot be written, the keys go to %s of the temporary folder', async (_what, mode, name) => {
  const temporary = mkdtempSync(join(tmpdir(), 'k8sd-temporary-'));
  const usual = join(temporary, `k8s-descompuesto-user${process.getuid?.()}`);
  mkdirSync(usual);
  chmodSync(usual, mode);
  vi.stubEnv('TMPDIR', temporary);
  onTestFinished(() => void vi.unstubAllEnvs());
  // Even root cannot write below a file.
  const { out, end } = await startServe(join(import.meta.filename, 'state'));
  const folder = dirname(inShell(out, 'echo "$KUBECONFIG"'));
  expect(relative(temporary, dirname(folder))).toMatch(name);
  expect(readdirSync(folder)).toContain('client.key');
  expect([await end(), readdirSync(folder)]).toEqual([0, ['kubeconfig']]);
});

test('on Bun it says that it needs Node', async () => {
  process.versions['bun'] = '1.5.0';
  onTestFinished(() => void delete process.versions['bun']);
  const { out, end } = await startServe('', '--json');
  expect([out, await end()]).toEqual([expect.stringContaining('serve needs Node, and this is Bun'), 1]);
});
