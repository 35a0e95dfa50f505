/** The route offers a project's stage when the lessons have taught it. */
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openTutor } from '../open-tutor.ts';

test("Enter leads to the stage of a pack's project and back, and a word declines each turn", async () => {
  const pack = mkdtempSync(join(tmpdir(), 'k8sd-route-'));
  cpSync(new URL('../../../../examples/lessons/my-page', import.meta.url), pack, { recursive: true });
  const teachers = ['first-look', 'first-labels'];
  const file = join(pack, 'lesson.yaml');
  writeFileSync(
    file,
    readFileSync(file, 'utf8').replaceAll('    stage:\n', (line) => `${line}      taughtBy: [${teachers.shift()}]\n`),
  );
  const app = await openTutor(50, 'en', { lessonId: 'first-look' }, {}, {}, [pack]);
  onTestFinished(app.close);
  const finishFirstLook = async () => {
    await app.sees('1/6 · help');
    await app.run('kubectl scale deployment web --replicas=3');
    await app.sees('Your experiment meets the goals');
    await app.run('next');
    await expect.poll(() => app.tutor.state.lesson?.isSolved, { timeout: 60_000 }).toBe(true);
    while (app.tutor.state.step !== 'finished') await app.run('next');
    await app.sees(/Enter ▸ .*, stage 1: Two pods run +skip/);
  };
  const opens = async (line: string) => {
    await app.run(line);
    return app.tutor.state.lesson?.id;
  };
  await finishFirstLook();
  expect(await opens('skip')).toBe('first-pod');
  app.tutor.begin('first-look');
  await finishFirstLook();
  expect(await opens('')).toBe('my-page');
  for (const line of ['solution use', 'try']) await app.run(line);
  await app.sees(/Stage passed +Enter ▸ next lesson: .* +next/);
  await app.run('next');
  expect(app.screen()).toContain('stage 2: A visitor is served');
  await app.run('back');
  expect(await opens('')).toBe('first-pod');
  expect(app.bug()).toBeUndefined();
}, 180_000);
