/** What a beginner sees of files in a standard terminal. */
import { expect, test } from 'vitest';
import { lessons } from '../../../lessons/all-lessons.ts';
import { checkGoals } from '../../tutor/modes/lesson/watchers/check-goals.ts';
import { openTutor } from '../open-tutor.ts';

const lesson = lessons.find(({ id }) => id === 'first-manifest')!;
const pattern =
  /apiVersion: v1\s+kind: Pod\s+metadata:\s+name: cache\s+spec:\s+containers:\s+- name: cache\s+image: redis:7/;
const manifest = (indent: string) =>
  `printf 'apiVersion: v1\\nkind: Pod\\nmetadata:\\n${indent}name: web\\nspec:\\n  containers:\\n  - {name: web, image: nginx:1.27}\\n' > web.yaml`;

test('a new image is no alarm, the pattern is whole beside a refused file, and a printed file is no secret', async () => {
  const played = await openTutor(100, 'en');
  played.close();
  played.resize(80, 24);
  played.press(...`:${lesson.texts.en.title}`, 'enter');
  await played.sees(` 1/${lesson.steps.length} · `);
  await played.settled();
  const run = async (...lines: readonly string[]) => {
    for (const line of lines) {
      played.type(`${line}\r`);
      await played.settled();
      await checkGoals(played.tutor.run);
    }
  };
  const goTo = async (id: string) => {
    const index = lesson.steps.findIndex((step) => step.id === id);
    for (let count = 0; count < 20 && played.tutor.state.lesson?.stepIndex !== index; count++) await played.nextStep();
    expect(played.tutor.state.lesson?.stepIndex).toBe(index);
  };
  await goTo('apply');
  await run('kubectl apply -f cache.yaml', 'sleep 5');
  await goTo('again');
  await run('kubectl apply -f cache.yaml', 'sleep 5');
  expect(played.screen()).toContain('redis:8 (1 restart)');
  expect(played.screen()).not.toContain('▲');

  await goTo('write');
  await run(manifest(''));
  expect(played.screen()).toContain('╭ web.yaml ─');
  await run('kubectl apply -f web.yaml');
  await played.sees('name belongs inside metadata');
  expect(played.screen()).toMatch(pattern);
  await run(manifest('  '), 'kubectl apply -f web.yaml', 'sleep 10', 'sleep 3');

  await goTo('sam');
  expect(played.screen()).toContain('│ contents: ?');
  await run('grep : menu.yaml | xargs');
  expect(played.screen()).toContain('│ image: htpd:2.4');
  await run('kubectl apply -f menu.yaml', 'sed -i s/htpd/httpd/ menu.yaml');
  expect(played.screen()).toContain('image: httpd:2.4');
  expect(played.screen()).toContain('differs from the cluster');
});
