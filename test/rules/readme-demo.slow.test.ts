/** The demo that the README shows as Markdown. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { bin, dist } from '../support/built-program.ts';

it.each([
  { readme: 'README.md', answer: 'Another starts' },
  { readme: 'README.es.md', answer: 'Arranca otro' },
])('the demo of $readme runs without a warning, and its ticked answer comes true', ({ answer, readme }) => {
  const [, demo = ''] = /^````markdown\n(.*?)^````$/ms.exec(readFileSync(join(dist, '..', readme), 'utf8')) ?? [];
  const cwd = mkdtempSync(join(tmpdir(), 'k8sd-readme-'));
  writeFileSync(join(cwd, 'talk.md'), demo);
  const run = (...words: string[]) => execFileSync(process.execPath, [bin, ...words], { cwd, encoding: 'utf8' });
  expect(run('verify', 'talk.md')).toContain('3 commands ran, 0 warnings');

  const transcript = run('learn', 'talk.md', '--export', 'md');
  const [, deleted, running] = /^pod "(\S+)" deleted.*^(web-\S+) +1\/1 +Running/ms.exec(transcript) ?? [];
  expect(running).not.toBe(deleted);
  expect(transcript).toContain(`✓ ${answer}`);
});
