/** The built page uses only what the browsers in WEB.md have, by MDN's data. Newer methods of the language are already type errors. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { parse } from 'acorn';
import { expect, test } from 'vitest';
import { pageWords } from '../../../src/ui/web/words/page-words.ts';
import { bin } from '../../support/built-program.ts';

interface Support {
  readonly version_added: string | false;
  readonly flags?: unknown;
}
type Feature = { readonly [name: string]: Feature | undefined } & {
  readonly __compat?: { readonly support: Readonly<Record<string, Support | Support[]>> };
};

const mdn: Feature = createRequire(import.meta.url)('@mdn/browser-compat-data');
const textOf = (path: string) => readFileSync(join(dirname(bin), '..', path), 'utf8');
const VERSIONS = /Safari (?:or iOS )?([\d.]+), Chrome or? Edge (\d+), or? Firefox (\d+)/;
const [, safari, chrome, firefox] = VERSIONS.exec(textOf('docs/WEB.md')) ?? [];

/** @returns the paths in MDN's data of the features that one of the browsers lacks. Paths that the data lacks are no features */
function tooNew(paths: readonly string[]): string[] {
  const isLacking = (path: string) => {
    const support = path.split('.').reduce<Feature | undefined>((parent, name) => parent?.[name], mdn)
      ?.__compat?.support;
    const has = ([browser, oldest]: [string, unknown]) =>
      [support?.[browser] ?? []]
        .flat()
        .some(
          ({ flags, version_added }) => !flags && parseFloat(`${version_added}`.replace('≤', '')) <= Number(oldest),
        );
    return support && !Object.entries({ safari, chrome, firefox }).every(has);
  };
  return [...new Set(paths)].filter(isLacking).sort();
}

const found = (text: string, pattern: RegExp, pathsOf: (...parts: string[]) => string[]) =>
  [...text.matchAll(pattern)].flatMap(([, ...parts]) => pathsOf(...parts));

test('the page names the versions of WEB.md', () => {
  for (const { tooOld } of Object.values(pageWords))
    expect(VERSIONS.exec(tooOld)?.slice(1)).toEqual([safari, chrome, firefox]);
});

test('the scripts use newer features only where they have checked for them', () => {
  const names: string[] = [...JSON.parse(textOf('dist/page-files.json')), 'offline.js'];
  const scripts = names.filter((name) => name.endsWith('.js')).map((name) => textOf(`dist/${name}`));
  for (const script of scripts) parse(script, { ecmaVersion: 2022, sourceType: 'module' });
  const used = found(
    scripts.join('\n'),
    /(?<![\w.$])([A-Z]\w{2,}|navigator|document)\.(\w+)/g,
    (owner = '', member) => [
      `javascript.builtins.${owner}.${member}`,
      /^[a-z]/.test(owner)
        ? `api.${owner.charAt(0).toUpperCase()}${owner.slice(1)}.${member}`
        : `api.${owner}.${member}_static`,
    ],
  );
  expect(tooNew(used)).toEqual([
    'api.Navigator.connection',
    'api.Navigator.scheduling',
    'javascript.builtins.Error.captureStackTrace',
    'javascript.builtins.Intl.Segmenter',
    'javascript.builtins.JSON.isRawJSON',
    'javascript.builtins.Uint8Array.fromBase64',
    'javascript.builtins.Uint8Array.fromHex',
  ]);
});

test('the styles use newer features only for refinements', () => {
  const styles = textOf('dist/style.css');
  const used = [
    ...found(styles, /[{;]([a-z-]+):([^;{}]+)(?=[;}])/g, (property, value = '') => [
      `css.properties.${property}`,
      ...value.split(/[^\w-]+/).map((word) => `css.properties.${property}.${word}`),
    ]),
    ...found(styles, /([a-z-]+)\(/g, (name) => ['', 'color.', 'image.'].map((type) => `css.types.${type}${name}`)),
    ...found(styles, /\d([a-z]+)/g, (unit) => [`css.types.length.${unit}`]),
    ...found(styles, /:([a-z][a-z-]+)(?=[^;{}]*\{)/g, (name) => [`css.selectors.${name}`]),
    ...found(styles, /@([a-z-]+)/g, (name) => [`css.at-rules.${name}`]),
    ...found(styles, /\(([a-z-]+)[:)]/g, (name) => [`css.at-rules.media.${name}`]),
  ];
  const refinements =
    `media.scripting (align-items|justify-content).safe contain-intrinsic-size content-visibility field-sizing
    overflow-clip-margin scrollbar-width text-size-adjust text-wrap zoom`.split(/\s+/);
  expect(tooNew(used).filter((path) => !refinements.some((each) => path.match(each)))).toEqual([]);
});
