/** What scripts read beyond the table of `commands.ts`: the values in the reports of `check`, the control port of `serve --json`, and links. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { parseLink } from '../../src/ui/web/site/link.ts';
import { bin } from '../support/built-program.ts';
import { removeTemporaryFolder, run } from '../support/run-line.ts';

afterAll(removeTemporaryFolder);

test.each([
  ['#lesson=first-look&lang=es', { lesson: 'first-look', lang: 'es' }],
  ['es/learn/first-pod.html', { lang: 'es', lesson: 'first-pod' }],
  ['en/lessons.html#path=CKA', { lang: 'en', view: 'lessons', path: 'CKA' }],
  ['#view=sandbox', { view: 'sandbox' }],
  ['#moment=k8sd3.0a.A-_', { moment: 'k8sd3.0a.A-_' }],
  ['#saved=monday', { saved: 'monday' }],
  ['#present=a,b&minutes=10&link=c&key=d', { present: 'a,b', minutes: '10', link: 'c', key: 'd' }],
])('the link %s means %j', (address, link) => {
  expect(parseLink(address)).toEqual(link);
});

test('the reports of check have their values', async () => {
  const check = async (format: string) => (await run(`k8s-descompuesto check -f manifests ${format}`)).out;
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
  const home = mkdtempSync(join(tmpdir(), 'k8sd-serve-'));
  const env = { HOME: home, XDG_STATE_HOME: home };
  const child = spawn(process.execPath, [bin, 'serve', '--json', '--etcd', '--cluster', 'single'], { env });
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
