import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runWords } from '../../../src/host/cli/main.ts';
import { createNodePlatform } from '../../../src/host/nodejs/platform.ts';
import { lessonAssets } from '../../../src/lessons/format/load/build-output.ts';
import { SKILLS_ASSET } from '../../../src/lessons/skills/load-skills.ts';
import { readSkills } from '../../../src/lessons/skills/read-skills.ts';
import { cells } from '../../../src/ui/words/line.ts';
import { lessons } from '../../lessons/all-lessons.ts';

const onNode = createNodePlatform({});
const skills = readSkills(onNode.files, lessons, []);
const assets: Record<string, string> = { ...lessonAssets(lessons), [SKILLS_ASSET]: JSON.stringify(skills) };
const solved = { step: 0, done: true, unaided: [1], finishedAt: '2026-03-01T10:00:00.000Z' };

async function print(
  words: readonly string[],
  more: Record<string, string> = {},
  exams: object[] = [],
): Promise<string> {
  const home = mkdtempSync(join(tmpdir(), 'k8sd-'));
  mkdirSync(join(home, 'k8s-descompuesto'));
  const progress = { version: 1, lessons: { 'first-look': solved }, exams };
  writeFileSync(join(home, 'k8s-descompuesto', 'progress.json'), JSON.stringify(progress));
  let out = '';
  const write = (text: string) => {
    out += text;
  };
  const status = await runWords(['skills', ...words], {
    platform: { ...onNode, files: { ...onNode.files, asset: (name) => assets[name] } },
    environment: { XDG_STATE_HOME: home, ...more },
    stdin: { isTTY: false },
    stdout: { isTTY: false, write },
    stderr: { write },
  });
  expect(status, out).toBe(0);
  return out;
}

test.each(['en', 'es'])('skills names every skill and what to do next, within 80×24 (%s)', async (language) => {
  const out = await print(['--lang', language]);
  const lines = out.split('\n');
  expect(lines.length).toBeLessThanOrEqual(24);
  for (const line of lines) expect(cells(line), line).toBeLessThanOrEqual(80);
  for (const { id } of skills) expect(out).toMatch(new RegExp(`[○◐▲] ${id}\\s`));
  expect(out).toMatch(/CKA .*CKAD [\s\S]* practice look-around\n.* learn first-pod\n/);
});

test('skills prints only ASCII where the terminal has nothing else', async () => {
  expect(await print(['--lang', 'es'], { K8SD_ASCII: '1' })).toMatch(/^[\n -~]+$/);
});

test('skills --json has a due date for a skill that was met, and none for a new one', async () => {
  const rows = JSON.parse(await print(['--json']));
  expect(rows).toHaveLength(skills.length);
  expect(rows[0]).toEqual({
    id: 'look-around',
    area: 'workloads',
    title: { en: expect.any(String), es: expect.any(String) },
    state: expect.stringMatching(/^(learning|due)$/),
    due: expect.stringMatching(/^2026-03-0\dT/),
    lessons: expect.arrayContaining(['first-look']),
    exercises: skills[0]?.exercises.map(({ id }) => id),
  });
  expect(rows.at(-1)).toMatchObject({ state: 'new', due: null });
});

test('skills shows the last exam, and the scores by domain', async () => {
  const domains = [{ name: 'Storage', percent: 50 }];
  const exam = { at: '2026-03-02T10:00:00.000Z', certificate: 'CKA', seed: 1, tasks: 16, minutes: 120, needed: 66 };
  expect(await print([], {}, [{ ...exam, percent: 81, domains }])).toMatch(
    /CKA, 16 tasks · 81 % · passed\n[\s\S]*Storage +50 %\n +Troubleshooting +-\n/,
  );
});
