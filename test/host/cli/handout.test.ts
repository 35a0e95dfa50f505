import { expect, test } from 'vitest';
import { handoutPage } from '../../../src/host/cli/commands/handout.ts';
import { exportLessons } from '../../../src/host/cli/export/export.ts';
import { nodeFiles } from '../../../src/host/nodejs/files.ts';
import { readDemo } from '../../../src/lessons/format/demo/load-demo.ts';
import { loadLibrary } from '../../../src/lessons/format/load/library.ts';

const lesson = loadLibrary(nodeFiles).lessons.find(({ id }) => id === 'press-enter')!;

test('the page contains every command and answer in both languages, and loads no other files', () => {
  const page = handoutPage([lesson], 'en');
  expect(page).toContain('$ kubectl apply -f web.yaml');
  expect(page).toContain('$ kubectl uncordon node-2');
  expect(page).toMatch(/<li class="answer">✓ none, only the Deployment<\/li>/);
  expect(page).toContain('<small>✗ There were none.');
  expect(page).not.toMatch(/src=|<link|<script/);
  expect(handoutPage([lesson], 'es')).toMatch(
    /<html lang="es">[\s\S]*<li class="answer">✓ ninguno, solo el Deployment<\/li>/,
  );
});

test('HTML and script links in lesson texts are escaped', () => {
  const texts = { ...lesson.texts.en, summary: '<img src=x onerror=alert(1)> [here](javascript:alert(1)) <b>x</b>' };
  const page = handoutPage([{ ...lesson, texts: { ...lesson.texts, en: texts } }], 'en');
  expect(page).not.toMatch(/<img|<b>|href="javascript/);
  expect(page).toContain('here');
});

const block = (command: string) => `\`\`\`sh\n${command}\n\`\`\``;
const talk = [
  '# Talk\n## First\nSome text.',
  `<!-- offstage -->\n${block('echo hidden')}`,
  block('echo shown'),
  '## Second\n- [x] yes\n- [ ] no',
  block('echo yes'),
];
const demo = readDemo('talk.md', talk.join('\n\n'), [])!;

test('a printed demo has each heading once, and counts its steps as the talk does', async () => {
  for (const page of [handoutPage([demo], 'en'), (await exportLessons([demo], 'en', 'html')).text])
    expect(page.match(/(?<=<h[23]>)(step.*?|First|Second)(?=<)/g)).toEqual([
      'step 1 of 2',
      'First',
      'step 2 of 2',
      'Second',
    ]);
});

test('the handout of a demo folds the commands that the audience has not seen', () => {
  const page = handoutPage([demo], 'en');
  expect(page).toContain('<p>Some text.</p>');
  expect(page.match(/<details>.*<\/details>/gs)).toEqual([
    '<details><summary>Preparation</summary><pre><code>$ echo hidden</code></pre></details>',
  ]);
});
