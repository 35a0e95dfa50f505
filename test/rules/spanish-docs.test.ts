/** The learner's pages exist in both languages. Their words differ, but not their sections, commands, links and table rows. */
import { readFileSync } from 'node:fs';
import { marked } from 'marked';
import { expect, it } from 'vitest';
import { words } from '../../src/ui/tutor/core/tutor-words.ts';

const PAGES = [
  'README',
  'docs/README',
  'docs/FIRST-SESSION',
  'docs/COURSE',
  'docs/PRACTICE',
  'docs/EXAM',
  'docs/ON-CALL',
  'docs/PROJECTS',
  'docs/SANDBOX',
  'docs/TALKS',
  'docs/OWN-TOOLS',
  'docs/USAGE',
  'docs/LESSONS',
  'docs/KEYS',
  'docs/TERMINAL',
  'docs/FOLLOW-A-REQUEST',
];

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const englishWords = new Map<string, string>(words.map(({ en, es }) => [es, en]));

/** `velocidad 0.1` → `speed 0.1`, `palabra [TÉRMINO]` → `word []` */
function inEnglish(command: string): string {
  return (englishWords.get(command) ?? command)
    .replace(/\p{L}+/gu, (word) => englishWords.get(word) ?? word)
    .replace(/\[\p{Lu}+\]/gu, '[]');
}

/** What must be the same in both languages, in the order of the page. */
function outline(markdown: string): string[] {
  const parts: string[] = [];
  marked.walkTokens(marked.lexer(markdown), (token) => {
    if (token.type === 'heading') parts.push(`heading of level ${token.depth}`);
    if (token.type === 'table') parts.push(`table of ${token.rows.length} rows`);
    if (token.type === 'codespan') parts.push(inEnglish(token.text));
    if (token.type === 'code' && token.lang === 'markdown') parts.push(...outline(token.text));
    else if (token.type === 'code') parts.push(token.lang === 'text' ? 'screen' : token.text);
    if (token.type === 'link') parts.push(`link to ${token.href.replace(/#.*/, '').replace('.es.md', '.md')}`);
  });
  return parts;
}

it.each(PAGES)('%s.es.md has the headings, commands, links and rows of the English page', (page) => {
  expect(outline(read(`${page}.es.md`))).toEqual(outline(read(`${page}.md`)));
});

it('notices a changed command and a missing heading, but not a translated word', () => {
  const english = outline('# A\n## B\nType `hint` or `exam cka`.');
  expect(outline('# A\n## B\nEscribe `pista` o `exam cka`.')).toEqual(english);
  expect(outline('# A\n## B\nEscribe `pista` o `exam ckad`.')).not.toEqual(english);
  expect(outline('# A\nEscribe `pista` o `exam cka`.')).not.toEqual(english);
});

it.each(PAGES)('%s links to its other language', (page) => {
  const name = page.replace('docs/', '');
  expect(read(`${page}.md`)).toContain(`*[En español](${name}.es.md)*`);
  expect(read(`${page}.es.md`)).toContain(`*[In English](${name}.md)*`);
});
