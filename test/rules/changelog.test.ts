import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const SECTIONS = ['New', 'Changed', 'Fixed', 'Upgrading'];
const MAX_WORDS = 25;

/** What follows each heading that `marker` matches: its title, and the text up to the next such heading. */
function partsOf(text: string, marker: RegExp) {
  const [, ...parts] = text.split(marker);
  return parts.map((part) => {
    const [title = '', ...lines] = part.trim().split('\n');
    return { title, body: lines.join('\n').trim() };
  });
}

const changelog = readFileSync(new URL('../../CHANGELOG.md', import.meta.url), 'utf8');
const releases = partsOf(changelog, /^## /m);
const published = releases.slice(releases[0]?.title === 'Unreleased' ? 1 : 0).map(({ title }) => title);

it('names each release by its version and its date; only the first may be "Unreleased"', () => {
  expect(published.at(-1)).toBe('0.1.0 (2026-12-23)');
  for (const title of published) {
    expect(title).toMatch(/^\d+\.\d+\.\d+ \(\d{4}-\d\d-\d\d\)$/);
    const date = title.slice(-11, -1);
    expect(new Date(date).toJSON(), title).toBe(`${date}T00:00:00.000Z`);
  }
});

it('lists each release once, the newest first', () => {
  const newestFirst = (texts: string[]) => texts.toSorted((a, b) => b.localeCompare(a, 'en', { numeric: true }));
  const dates = published.map((title) => title.slice(-11, -1));
  expect(published).toEqual(newestFirst([...new Set(published)]));
  expect(dates).toEqual(newestFirst(dates));
});

it.each(releases)('$title has only the sections New, Changed, Fixed and Upgrading, in this order', ({ body }) => {
  const titles = partsOf(body, /^### /m).map(({ title }) => title);
  expect(body).toMatch(/^### /);
  expect(titles).toEqual(SECTIONS.filter((title) => titles.includes(title)));
});

it.each(releases)(`$title has one line of at most ${MAX_WORDS} words for each change`, ({ body }) => {
  // An empty section has one empty line, and a change that is wrapped has a line without a dash.
  const lines = partsOf(body, /^### /m).flatMap((section) => section.body.split('\n'));
  expect(lines.filter((line) => !/^- \S.*\.$/.test(line))).toEqual([]);
  expect(lines.filter((line) => line.slice(2).split(/\s+/).length > MAX_WORDS)).toEqual([]);
});
