/** There is one way to say a thing in two languages: `src/sim/lib/language.ts`, and dictionaries in files with these names. */
import { expect, test } from 'vitest';
import { DICTIONARY, sourcePaths, sourceText } from './support/dictionaries.ts';

/** The text of each file by its path below `src`. */
type Sources = ReadonlyMap<string, string>;

const HOME = 'sim/lib/language.ts';
/** It is published as it is, and so imports nothing. */
const PUBLIC_TYPES = 'host/library/api.ts';
/** These print what the real programs print, with their rules for plurals. */
const IMITATIONS = /^(sim\/(k8s|sh|linux|apps|addons)|shell\/laptop\/commands\/(helm|minikube))\//;

/** `'en' | 'es'`, `['en', 'es']`, or another type with the name `Language`. */
const UNION = /'(en|es)'\s*[|,]\s*'(en|es)'|\btype Language =/;
const PLURALS = [
  /\bIntl\.PluralRules\b/,
  // A function of a count with one of the two names.
  /\b(function |const )(plural|counted)\b( = )?\(\w+: number\b/,
  // count === 1 ? '' : 's'
  /(=== 1 \? '' : |(!==|>) 1 \? )'e?s'/,
  // count === 1 ? word : `${word}s`
  /=== 1 \? (\w+) : `\$\{\1\}e?s`/,
  // count === 1 ? one : many
  /=== 1 \? (one|singular) : /,
];
const LANGUAGE_IN_NAME = /(^|[-./])(en|es|english|spanish)[-./]/;
/** An exported constant that has the type `Bilingual`, that type written out, or a value whose `en` is a text or a name. */
const EXPORTED_DICTIONARY = /^export const \w+(: (Bilingual<|(Readonly<)?Record<Language,)| = \{\s*en: (?!\w+\())/m;

function pathsWhere(sources: Sources, isWrong: (path: string, text: string) => boolean): string[] {
  return [...sources].flatMap(([path, text]) => (isWrong(path, text) ? path : []));
}

function twinOf(path: string): string {
  return path.replace(/e[ns]\.ts$/, (end) => (end === 'en.ts' ? 'es.ts' : 'en.ts'));
}

/** Each returns the files that break it. */
const rules = {
  'the union of languages is declared once': (sources) =>
    pathsWhere(sources, (path, text) => path !== HOME && path !== PUBLIC_TYPES && UNION.test(text)),
  'there is one plural function': (sources) =>
    pathsWhere(sources, (path, text) => {
      const isOwn = path !== HOME && (!IMITATIONS.test(path) || DICTIONARY.test(path));
      return isOwn && PLURALS.some((pattern) => pattern.test(text));
    }),
  'a file with a language in its name is words-en.ts or words-es.ts': (sources) =>
    pathsWhere(sources, (path) => LANGUAGE_IN_NAME.test(path) && !DICTIONARY.test(path)),
  'a dictionary of one language has its twin': (sources) =>
    pathsWhere(sources, (path) => /words-e[ns]\.ts$/.test(path) && !sources.has(twinOf(path))),
  'an exported dictionary of both languages is in words.ts or NAME-words.ts': (sources) =>
    pathsWhere(sources, (path, text) => EXPORTED_DICTIONARY.test(text) && !/(^|[/-])words\.ts$/.test(path)),
} satisfies Record<string, (sources: Sources) => string[]>;

const project: Sources = new Map(sourcePaths.map((path) => [path, sourceText(path)]));

test.each(Object.entries(rules))('%s', (_name, rule) => {
  expect(rule(project)).toEqual([]);
});

test.each([
  ['ui/a.ts', "type Lang = 'es' | 'en';", 'the union'],
  ['ui/a.ts', "const all = ['en', 'es'];", 'the union'],
  ['sim/apps/a.ts', "type Language = 'json';", 'the union'],
  ['ui/a.ts', 'function plural(count: number) {}', 'there is one plural'],
  ['ui/a.ts', 'new Intl.PluralRules(language)', 'there is one plural'],
  ['ui/a.ts', `count === 1 ? word : \`\${word}s\``, 'there is one plural'],
  ['ui/a.ts', 'count === 1 ? one : many', 'there is one plural'],
  ['sim/addons/a/words.ts', "count === 1 ? '' : 's'", 'there is one plural'],
  ['ui/exam-es.ts', '', 'a file with a language'],
  ['ui/words.es.ts', '', 'a file with a language'],
  ['ui/words/en.ts', '', 'a file with a language'],
  ['ui/exam-words-en.ts', '', 'a dictionary of one language'],
  ['ui/words-es.ts', '', 'a dictionary of one language'],
  ['ui/a.ts', 'export const words: Bilingual<Words> = both;', 'an exported dictionary'],
  ['ui/passwords.ts', 'export const words = {\n  en: english,', 'an exported dictionary'],
])('the file %s with %j breaks only the rule "%s …"', (path, text, name) => {
  const broken = Object.entries(rules).filter(([, rule]) => rule(new Map([[path, text]])).length > 0);
  expect(broken.map(([each]) => each.slice(0, name.length))).toEqual([name]);
});
