/**
 * What the second release (commit 91dc6d9f) offers to scripts, beyond the lines of `second-commands.ts`. These tests passed with that build
 * (K8SD_PROGRAM) and must pass with every later one.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { commands, tutorCommand } from '../../src/host/cli/commands.ts';
import { parseFlags } from '../../src/host/cli/flags.ts';
import { benchmarksFor } from '../../src/host/dev/bench/benchmarks.ts';
import { parseClusterSpec } from '../../src/sim/cluster/world.ts';
import { parseLink } from '../../src/ui/web/site/link.ts';
import { program, removeTemporaryFolder, run } from './run-line.ts';

afterAll(removeTemporaryFolder);

const SCREEN = '--no-alt-screen --screen-reader';
const LESSONS = '--lang es --lang en --lessons a --lessons b';
const CLUSTER = '--cluster a --with-secrets';

test.each([
  ['', `${LESSONS} ${CLUSTER} ${SCREEN} --large --state a`],
  ['learn', `a b ${LESSONS} ${SCREEN} --large --auto --on a --present --minutes 1 --link a --room --host a --port 1`],
  ['learn', '--export html --export md --record a --speed 1 --watch'],
  ['exam', `cka ${LESSONS} ${SCREEN} --tasks 1 --minutes 1 --seed 1 --json`],
  ['web', `${LESSONS} --host a --port 1 --lesson a --out a`],
  ['notes', '--lang es'],
  ['play', 'a'],
  ['handout', `a b ${LESSONS}`],
  ['lessons', `${LESSONS} --json`],
  ['verify', 'a b --seeds 1 --jobs 1 --json --lessons a'],
  ['shell', `a ${CLUSTER} -c a --seed 1 --state a`],
  ['serve', `${CLUSTER} --etcd --kubeconfig a --port 1 --speed 1 --seed 1 --json`],
  ['check', `${CLUSTER} -f a --file b -n a --namespace a -o json --output junit`],
  ['schedule', 'a -f a --file b --cluster a --config a --no-validate -o json --output json'],
  ['replay', 'a --until 1s --json'],
  ['fuzz', '--etcd --seeds 1..2 --minutes 1 --json'],
  ['images', 'a'],
  ['bench', 'a b --json'],
  ['progress', 'import a'],
  ['new-lesson', 'a --folder a'],
  ['doctor', '--json --lang es'],
])('the command %j takes %s', (name, words) => {
  const { flags = [], operandLimit = 0 } = [tutorCommand, ...commands].find((each) => each.name === name) ?? {};
  expect(parseFlags(flags, words.split(' '), operandLimit)).toMatchObject({ ok: true });
});

test('every benchmark keeps its name', () => {
  const names = `first-frame-warm first-frame-cold frame-cpu frame-cpu-big frame-bytes idle-cpu quiet-cpu key-to-screen page-first-screen
    page-lesson-text page-lesson-open page-download page-key-to-screen page-long-tasks page-idle-cpu room-cpu boot-ha boot-lab idle-ha rewind-10min
    deploy-1000 deploy-10000 deploy-scaling pod-memory fuzz-rate save-50-pods reopen-50-pods share-text shell-lines reads writes serve-ready https-gets
    https-creates https-pods library-import library-first library-tenth library-snapshot library-restore library-memory library-100-pods etcd etcd-puts
    etcd-gets etcd-store etcd-raft etcd-watchers etcd-memory`;
  expect(names.split(/\s+/).filter((name) => benchmarksFor([name]).length === 0)).toEqual([]);
});

test('clusters and add-ons keep their names', () => {
  const addons = readFileSync(join(import.meta.dirname, 'files/second/addons.yaml'), 'utf8');
  const enabled = Object.fromEntries([...addons.matchAll(/(\w+): true/g)].map(([, name]) => [name, true]));
  expect(parseClusterSpec(addons)).toMatchObject({ spec: { network: 'none', addons: enabled } });
  expect(parseClusterSpec('machines: bare')).toMatchObject({ spec: { machines: 'bare' } });
  for (const name of ['single', 'small', 'ha', 'big', 'lab', 'bare', 'cloud', 'pair'])
    expect(parseClusterSpec(name), name).toMatchObject({ ok: true });
});

test('links into the page keep their meaning', () => {
  expect(['#lesson=first-look&lang=es', '#moment=k8sd3.0a.A-_', '#saved=monday'].map(parseLink)).toEqual([
    { lesson: 'first-look', lang: 'es' },
    { moment: 'k8sd3.0a.A-_' },
    { saved: 'monday' },
  ]);
});

test('the reports of check keep their values', async () => {
  const check = async (format: string) => (await run(`cd second; k8s-descompuesto check -f manifests ${format}`)).out;
  const [json = '', junit = '', text] = await Promise.all(['-o json', '-o junit', ''].map(check));
  const file = 'manifests/shop.yaml';
  expect(JSON.parse(json)).toMatchObject({
    ok: false,
    counts: { accepted: 1, refused: 3, skipped: 1, warnings: 1 },
    results: [
      { file, line: 1, apiVersion: 'v1', kind: 'Namespace', namespace: '', name: 'shop', verdict: 'accepted' },
      { line: 5, namespace: 'shop', verdict: 'refused', refusal: { code: 403, reason: 'Forbidden', dependent: 'Pod' } },
      { line: 12, refusal: { code: 404, reason: 'NotFound', hint: expect.stringContaining('batch/v1') } },
      { line: 16, kind: '', refusal: { code: 0, reason: 'Unreadable' } },
      { file: 'manifests/values.yaml', verdict: 'skipped' },
    ],
  });
  for (const part of [
    '<testsuites name="k8s-descompuesto check" tests="5" failures="3" errors="0" skipped="1"',
    `<testsuite name="${file}" tests="4" failures="3" errors="0" skipped="0"`,
    `<testcase name="Job shop/report" classname="${file}" file="${file}" line="5"`,
    '<failure type="Forbidden" message="',
    '<system-out>would violate PodSecurity',
    '<skipped message="',
  ])
    expect(junit).toContain(part);
  expect(text).toMatch(/^manifests\/shop.yaml:5: refused: Job shop\/report: [\s\S]*\n1 accepted, 3 refused, 1 skipped/);
});

test('serve --json prints its line, obeys control requests and ends with its input', async () => {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-released-'));
  const env = { HOME: home, XDG_STATE_HOME: home };
  const child = spawn(process.execPath, [program, 'serve', '--json', '--etcd', '--cluster', 'single'], { env });
  onTestFinished(() => {
    child.kill();
    rmSync(home, { recursive: true, force: true });
  });
  const [line] = await once(createInterface(child.stdout), 'line');
  const { control, token, server, etcd, kubeconfig, ca, certificate, key } = JSON.parse(line);
  expect([kubeconfig, ca, certificate, key].map(existsSync)).toEqual([true, true, true, true]);
  expect([server, etcd.ETCDCTL_ENDPOINTS]).toEqual(Array(2).fill(expect.stringMatching(/^https:\/\/127.0.0.1:\d+$/)));

  const ask = async (path: string, init: RequestInit = {}) => {
    const response = await fetch(control + path, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}` },
      ...init,
    });
    return { status: response.status, ...((await response.json()) as { now?: string }) };
  };
  const good = { status: 200, now: expect.any(String) };
  const fault = { kind: 'power', host: 'node-1' };
  const before = await ask('/snapshot?name=before');
  expect(before).toMatchObject({ ...good, snapshot: 'before' });
  expect(await ask('/fault', { body: JSON.stringify(fault) })).toMatchObject({ ...good, fault });
  const { now = '' } = await ask('/advance?for=1m');
  expect(Date.parse(now) - Date.parse(before.now ?? '')).toBeGreaterThanOrEqual(60_000);
  expect(await ask('/heal', { body: JSON.stringify(fault) })).toMatchObject(good);
  expect(await ask('/heal')).toMatchObject(good);
  expect(await ask('/reset')).toMatchObject({ ...good, snapshot: 'before' });
  expect(await ask('/reset?to=start')).toMatchObject({ ...good, snapshot: 'start' });
  expect(await ask('/snapshot')).toMatchObject({ ...good, snapshot: expect.any(String) });
  const refused = [
    ask('/advance?for=soon'),
    ask('/heal', { headers: {} }),
    ask('/nosuch'),
    ask('/heal', { method: 'GET' }),
  ];
  expect(await Promise.all(refused)).toMatchObject(
    [400, 401, 404, 405].map((status) => ({ status, error: expect.any(String) })),
  );

  child.stdin.end();
  expect(await once(child, 'exit')).toEqual([0, null]);
});
