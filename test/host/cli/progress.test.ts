import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';

function machine(progress?: object) {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-'));
  const file = join(home, 'k8s-descompuesto', 'progress.json');
  mkdirSync(join(home, 'k8s-descompuesto'));
  if (progress) writeFileSync(file, JSON.stringify(progress));
  return {
    file,
    read: () => JSON.parse(readFileSync(file, 'utf8')),
    async type(...words: string[]) {
      let out = '';
      let errors = '';
      const status = await runWords(words, {
        platform: createNodePlatform({}),
        environment: { XDG_STATE_HOME: home },
        stdin: { isTTY: true },
        stdout: { isTTY: false, write: (text) => (out += text) },
        stderr: { write: (text) => (errors += text) },
      });
      return { status, out, errors };
    },
  };
}

const laptop = {
  version: 1,
  lessons: {
    'first-look': { step: 0, done: true, unaided: [1], streak: 1, finishedAt: '2026-03-01T10:00:00.000Z' },
    'etcd-quorum': { step: 3, done: false, unaided: [] },
  },
  placed: ['fits-nowhere'],
};
const desktop = {
  version: 1,
  lessons: {
    'first-look': { step: 0, done: true, unaided: [2], streak: 2, finishedAt: '2026-03-05T10:00:00.000Z' },
    'etcd-quorum': { step: 1, done: false, unaided: [] },
    'service-selector': { step: 0, done: true, unaided: [7], finishedAt: '2026-03-02T10:00:00.000Z' },
  },
  theme: 'something a later version keeps',
};

test('exported progress is merged on another machine without loss', async () => {
  const { out } = await machine(laptop).type('progress', 'export');
  expect(out).toMatch(/^k8sd-progress-1\.[\w-]+\n$/);
  const there = machine(desktop);
  expect(await there.type('progress', 'import', out.trim())).toMatchObject({ status: 0, errors: '' });
  expect(there.read()).toEqual({
    ...desktop,
    lessons: {
      'first-look': { step: 0, done: true, unaided: [2, 1], streak: 2, finishedAt: '2026-03-05T10:00:00.000Z' },
      'etcd-quorum': { step: 3, done: false, unaided: [] },
      'service-selector': desktop.lessons['service-selector'],
    },
    placed: ['fits-nowhere'],
  });
});

test('importing damaged or newer progress gives an error and changes nothing', async () => {
  const { out } = await machine(laptop).type('progress', 'export');
  const there = machine(desktop);
  const damaged = await there.type('progress', 'import', out.trim().slice(0, -9));
  expect(damaged).toMatchObject({ status: 1, out: '' });
  expect(damaged.errors).toMatch(/is damaged or incomplete.*Nothing was changed\.\n$/);
  const newer = await there.type('progress', 'import', out.replace('progress-1', 'progress-2'));
  expect(newer.errors).toContain('newer version');
  expect((await there.type('progress', 'import', '/no/such/file')).errors).toContain('there is no file /no/such/file');
  expect((await there.type('progress')).status).toBe(2);
  expect(there.read()).toEqual(desktop);
});

test('every command that reads a cut file says so on stderr, uses its whole entries and leaves it alone', async () => {
  const here = machine();
  const cut = JSON.stringify(laptop).slice(0, -60);
  writeFileSync(here.file, cut);
  for (const words of [['skills'], ['skills', '--json'], ['lessons', '--json'], ['practice'], ['progress', 'export']]) {
    const { errors, out } = await here.type(...words);
    expect(errors).toMatch(/^[^\n]+progress\.json is damaged; 1 lesson and 0 attempts could be recovered\.[^\n]+\n$/);
    if (words.includes('--json')) expect(JSON.parse(out)).toBeInstanceOf(Array);
  }
  expect((await here.type('skills', '--lang', 'es')).errors).toContain('está dañado');
  expect(readFileSync(here.file, 'utf8')).toBe(cut);
  expect((await here.type('progress', 'import', JSON.stringify(desktop))).errors).toContain('progress.json.damaged-1');
  expect(here.read().lessons['first-look'].unaided).toEqual([1, 2]);
}, 60_000);

test('years of incidents are exported and imported, and are not counted as lessons', async () => {
  const ids = Array.from({ length: 9_000 }, (_, index) => `incident-${(index * 7_919_311) % 1_000_000_007}-1`);
  const at = (index: number) => new Date(Date.UTC(2020, 0) + index * 9_876_543).toISOString();
  const incidents = ids.map((id, index) => [id, { step: 0, done: true, unaided: [1], finishedAt: at(index) }]);
  const attempts = ids.map((id, index) => ({ id, kind: 'incident', skills: ['dns'], at: at(index), outcome: 'hint' }));
  const lessons = { ...laptop.lessons, ...Object.fromEntries(incidents) };
  const { errors, out } = await machine({ version: 1, lessons, learner: { attempts } }).type('progress', 'export');
  expect(errors).toContain('too long for a command line: save it in a file');
  const there = machine();
  writeFileSync(`${there.file}.txt`, out);
  expect((await there.type('progress', 'import', `${there.file}.txt`)).out).toBe(
    'Joined with what was here: 1 lesson and 9000 incidents are solved now.\n',
  );
  expect(there.read().learner.attempts).toEqual(attempts);
}, 60_000);
