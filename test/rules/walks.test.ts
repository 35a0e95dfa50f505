/** The walks of docs/ARCHITECTURE.md write "`name` (`file`)" for code that a reader is to open. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

/** Finds a function, a class, a constant, a method or a getter, but not a mere call or import. */
function declares(source: string, name: string): boolean {
  const member = String.raw`^  (?:(?:protected|async|get) )*${name}\(`;
  return new RegExp(String.raw`(?:function\*?|class|interface|const) ${name}\b|${member}`, 'm').test(source);
}

it('each name in the walks is declared in the file beside it', () => {
  const mentions = [...read('docs/ARCHITECTURE.md').matchAll(/`([\w.]+)` \(`([^`]+\.tsx?)`\)/g)];
  expect(mentions.length).toBeGreaterThan(30);
  const wrong = mentions.filter(
    ([, names = '', file]) => !names.split('.').every((name) => declares(read(`src/${file}`), name)),
  );
  expect(wrong.map(([mention]) => mention)).toEqual([]);
});
