/** The commands `web` and `learn --export`, without a browser. */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { bin } from '../../support/built-program.ts';
import { VARIATION } from '../../support/sweep.ts';

const folder = () => mkdtempSync(join(tmpdir(), 'k8sd-web-'));
const built = (...args: string[]) => spawnSync(process.execPath, [bin, ...args], { encoding: 'utf8' });

async function run(line: string) {
  const output = { stdout: '', stderr: '' };
  const stream = (name: keyof typeof output) => ({
    isTTY: false,
    write(text: string) {
      output[name] += text;
    },
  });
  const context = { platform: createNodePlatform({}), environment: {}, stdin: { isTTY: false } };
  const status = await runWords(line.split(' '), { ...context, stdout: stream('stdout'), stderr: stream('stderr') });
  return { ...output, status };
}

test.each([
  ['web --port 70000', '--port takes a whole number'],
  ['web --host=', '--host'],
  ['web --lesson first-lok', 'did you mean first-look?'],
  ['web --out site --port 80', '--out writes files and serves nothing'],
  ['learn first-look --room', 'add --present'],
  ['learn first-look --present --host 127.0.0.1', 'add --present --room'],
  ['web --link example.org', '--link takes the address of the site'],
  ['learn first-look --browser', 'add --present'],
  ['learn examples/demo/drain.md --browser', 'or use web --lessons examples/demo/drain.md'],
  ['learn first-look --present --browser --auto', '--auto works only in a terminal'],
  ['learn --export md', 'say which lesson to export'],
  ['learn first-look --export pdf', 'html'],
])('%s is a usage error', async (line, sentence) => {
  expect(await run(line)).toEqual({ status: 2, stdout: '', stderr: expect.stringContaining(sentence) });
});

test(
  "--out writes a page with the chosen lesson, keeps a host's own 404.html, and does not overwrite another page",
  VARIATION,
  () => {
    const [out, other] = [folder(), folder()];
    writeFileSync(join(out, '404.html'), 'mine');
    expect(built('web', '--out', out, '--lesson', 'first-look').status).toBe(0);
    expect(readdirSync(out).sort()).toEqual([
      '.k8s-descompuesto.json',
      '404.html',
      expect.stringMatching(/^app-/),
      'docs',
      'en',
      'es',
      'images',
      'index.html',
      'offline.js',
    ]);
    expect(readFileSync(join(out, 'index.html'), 'utf8')).toContain('data-lesson="first-look"');
    expect(readFileSync(join(out, '404.html'), 'utf8')).toBe('mine');
    writeFileSync(join(other, 'index.html'), 'my course');
    expect(built('web', '--out', other)).toMatchObject({ status: 1, stderr: expect.stringContaining('another page') });
    expect(readdirSync(other)).toEqual(['index.html']);
  },
);

test("--out with --link replaces its own sitemap, and keeps a host's", VARIATION, () => {
  const out = folder();
  const sitemap = join(out, 'sitemap.xml');
  const demo = fileURLToPath(new URL('../../../examples/demo/drain.md', import.meta.url));
  const publish = (link: string) => {
    expect(built('web', '--lessons', demo, '--out', out, '--link', link).status).toBe(0);
    return readFileSync(sitemap, 'utf8');
  };
  expect(publish('https://example.org/old')).toContain('<loc>https://example.org/old/en/learn/drain-md.html</loc>');
  expect(publish('https://example.org/a&b/')).toMatch(/<loc>https:..example.org.a&(amp|#38);b.en.learn.drain-md.html</);
  writeFileSync(sitemap, 'mine');
  expect(publish('https://example.org/')).toBe('mine');
});

test('--export md has the text, the output, the scene, the solution and the debrief', async () => {
  const { stdout, status } = await run('learn first-look --export md');
  expect(status).toBe(0);
  expect(stdout).toMatch(/^# Nobody home\n[\s\S]*visitor ✗+[\s\S]*web +0\/0[\s\S]*- ✓ nobody asked for pods/);
  expect(stdout).toMatch(
    /~\$ kubectl scale deployment web --replicas=3\ndeployment.apps\/web scaled[\s\S]*✓ web: replicas 0 → 3[\s\S]*How it works/,
  );
});

test('--export html needs no other file, and output stays text', async () => {
  const { stdout } = await run('learn service-selector --export html --lang es');
  expect(stdout).toContain('<html lang="es">');
  expect(stdout).toContain('&#60;none&#62;');
  expect(stdout).not.toMatch(/<(script|link|img|none)/);
});
