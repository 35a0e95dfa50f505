/** A pack with `needsRun`: what it may leave out, and what each command says about it. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { loadLessons } from '../../../src/lessons/format/load/load.ts';
import { folderWith } from '../../support/folders.ts';

const STEPS = 'steps: [{ id: one, stage: { trial: [{ run: "true", failure: It fails. }] } }]';
const SMALLEST = `id: mine\nproject: { needsRun: true }\n${STEPS}`;
const pack = folderWith({ 'lesson.yaml': SMALLEST });

async function run(folder: string, ...words: string[]) {
  const result = { out: '', errors: '' };
  const status = await runWords([...words, '--lessons', folder], {
    platform: { ...createNodePlatform({}), files: { ...nodeFiles, lessonSources: undefined } },
    environment: { XDG_STATE_HOME: folderWith() },
    stdin: { isTTY: false },
    stdout: { isTTY: false, write: (text) => (result.out += text) },
    stderr: { write: (text) => (result.errors += text) },
  });
  return { out: result.out, lines: result.errors.trimEnd().split('\n'), status };
}

test('it needs only an id and a trial, and may have a large CRD', () => {
  const files = { 'lesson.yaml': `${SMALLEST}\nworld: { files: [crd.yaml] }`, 'crd.yaml': '#'.repeat(300_000) };
  const { complaints, lessons } = loadLessons(nodeFiles, [folderWith(files)]);
  expect(complaints).toEqual([]);
  expect(lessons[0]?.project?.stages).toMatchObject([
    { title: { en: 'one', es: 'one' }, trial: [{ failure: { en: 'It fails.', es: 'It fails.' } }] },
  ]);
});

test.each([
  ['try mine', 'add --run COMMAND'],
  ['try mine --lang es', 'añade --run COMANDO'],
  ['try mine --starter python', 'add --run COMMAND'],
  ['verify mine', 'use try mine --lessons'],
  ['verify PACK', 'use try mine --lessons'],
  ['learn mine', 'use try mine --lessons'],
  ['learn mine --run true', 'use try mine --lessons'],
  ['handout mine', 'use try mine --lessons'],
  ['web --lesson mine', 'use try mine --lessons'],
])('%s gets one sentence', async (line, advice) => {
  const words = line.split(' ').map((word) => (word === 'PACK' ? pack : word));
  expect(await run(pack, ...words)).toEqual({ out: '', lines: [expect.stringContaining(advice)], status: 2 });
});

test('the list of lessons leaves it out, and says so', async () => {
  const { lines, out, status } = await run(pack, 'lessons');
  expect(out).not.toMatch(/^ +mine /m);
  expect([status, ...lines]).toEqual([0, expect.stringContaining('not listed: mine has no solution')]);
});

test('verify proves the other lessons of a folder, and names the one that it leaves out', async () => {
  const examples = fileURLToPath(new URL('../../../examples/lessons', import.meta.url));
  expect(await run(examples, 'verify', examples, '--seeds', '1', '--jobs', '1')).toEqual({
    out: expect.stringMatching(/^ok +my-page: .*\n$/),
    lines: [expect.stringContaining('not verified: my-traps has no solution')],
    status: 0,
  });
});

test('try reports all mistakes at once', async () => {
  const yaml = `id: mine
world: { files: [crd.yaml] }
project: { needsRun: true, programs: [{ file: a.sh }] }
steps: [{ id: one, stage: { wrong: [a], trial: [{ killAfterWrite: 2 }] } }]`;
  const { lines, status } = await run(folderWith({ 'lesson.yaml': yaml }), 'try', 'mine', '--run', 'true');
  expect(status).toBe(1);
  expect(lines).toEqual(
    [/did you mean .?killAfterWrites/i, /programs: has no use/, /wrong: has no use/, /crd.yaml.* is missing/].map(
      (pattern) => expect.stringMatching(pattern),
    ),
  );
});

test('an ordinary project is still asked for its track, its texts and its solution', () => {
  const folder = folderWith({ 'lesson.yaml': `id: mine\nproject: { programs: [{ file: a.sh }] }\n${STEPS}` });
  const { complaints, lessons } = loadLessons(nodeFiles, [folder]);
  expect(lessons).toEqual([]);
  expect(complaints.map(({ field, file }) => field || file)).toEqual([
    ...['track', 'level', 'mode'],
    ...['en.md', 'one/solution'].map((name) => join(folder, name)),
  ]);
});
