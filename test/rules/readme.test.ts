/** The README's pictures and its example of code. `scripts/record-film.mjs` and `scripts/record-page.mjs` record the pictures again. */
import { execFileSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { dist } from '../support/built-program.ts';

const root = dirname(dist);
const read = (path: string) => readFileSync(join(root, path), 'utf8');

describe.each([
  { readme: 'README.md', path: 'docs/film.svg', language: 'en' },
  { readme: 'README.es.md', path: 'docs/film.es.svg', language: 'es' },
])('the film of $readme', ({ language, path, readme }) => {
  const film = read(path);
  /** The words of a text, without its tags and its Markdown. */
  const wordsOf = (text: string) => (text.replace(/<[^>]*>/g, ' ').match(/[\p{L}\d]+/gu) ?? []).join(' ');

  it('has a description, and comes before the first command', () => {
    const [opening = ''] = read(readme).split('```sh');
    expect(/^!\[.{40,}\]\((.*)\)$/m.exec(opening)?.[1]).toBe(path);
  });

  it('is small, and needs no script and no other file', () => {
    expect(Buffer.byteLength(film)).toBeLessThan(100_000);
    expect(film).not.toMatch(/<script|<foreignObject|href=|url\(|@import/);
  });

  it('shows the words that the lesson `rolling-update` has today', () => {
    const [title = '', ...sections] = read(`lessons-content/basics/06-rolling-update/${language}.md`).split(/^## /m);
    const steps = sections.filter((section) => /^(see|update|crash|broken)\n/.test(section));
    expect(steps).toHaveLength(4);
    // The ids of steps and options are not shown, and a `sleep` is shown as a wait.
    const texts = steps.map((step) => step.replace(/^.*\n/, '').replace(/^- \S+|^```.*|sleep \d+/gm, ''));
    const shown = new Set(wordsOf(film).split(' '));
    const words = wordsOf([title.split('\n')[0], ...texts].join(' ')).split(' ');
    expect(words.filter((word) => !shown.has(word))).toEqual([]);
  });

  it('without motion, stands still at the stuck rollout', () => {
    const still = film.match(/<g [^>]*opacity="1">.*/g)?.join() ?? '';
    expect(still).toContain('CrashLoopBackOff');
    expect(still.match(/\d\/10/g)).toEqual(['5/10']);
  });
});

it.each(['', '.es'])('README%s.md shows a small picture of the page in its language', (language) => {
  const path = `docs/first-page${language}.png`;
  expect(/^!\[.{40,}\]\((.*\.png)\)$/m.exec(read(`README${language}.md`))?.[1]).toBe(path);
  expect(statSync(join(root, path)).size).toBeLessThan(200_000);
});

it('the example of code prints what both READMEs show', () => {
  const blockOf = (readme: string, language: string) =>
    read(readme).split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? '';
  /** Leaves out the random names of the pods, which also decide the order of the rows, and their exact ages. */
  const rowsOf = (table: string) =>
    table
      .trim()
      .replace(/^web-\S+|\S+$/gm, '')
      .split('\n')
      .sort();
  // In the project's root, the package's name leads to `dist`.
  const args = ['--input-type=module', '--eval', blockOf('README.md', 'js')];
  const printed = execFileSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  expect(printed).toContain('Terminating');
  for (const readme of ['README.md', 'README.es.md']) expect(rowsOf(blockOf(readme, 'text'))).toEqual(rowsOf(printed));
});
