/** Prevents words that confused readers from returning to the texts. */
import { readdirSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { words } from '../../src/ui/tutor/core/tutor-words.ts';
import { DICTIONARY, sourcePaths } from '../rules/support/dictionaries.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));

const lessonFiles = readdirSync(`${root}lessons-content`, { recursive: true, encoding: 'utf8' }).map(
  (name) => `${root}lessons-content/${name}`,
);
const dictionaries = sourcePaths.filter((path) => DICTIONARY.test(path)).map((path) => `${root}src/${path}`);
const spanishDocs = readdirSync(`${root}docs`)
  .filter((name) => name.endsWith('.es.md'))
  .map((name) => `${root}docs/${name}`)
  .concat(`${root}README.es.md`);
const english = [
  ...lessonFiles.filter((name) => name.endsWith('/en.md')),
  ...dictionaries.filter((name) => !name.endsWith('-es.ts')),
  `${root}docs/AUTHORING.md`,
];
const spanish = [
  ...lessonFiles.filter((name) => /\/(es\.md|lesson\.yaml|(exercises|exam|causes)\/.*\.yaml)$/.test(name)),
  ...dictionaries.filter((name) => !name.endsWith('-en.ts')),
  ...spanishDocs,
];

/** Matches whole words; `\b` would treat ñ and accented letters as word boundaries. */
const word = (stems: string) => new RegExp(`(?<!\\p{L})(${stems})(?!\\p{L})`, 'giu');

/** In a dictionary of both languages, each of these begins a part in one of them. */
const PART = /(?=\bconst \w*(?:[eE]nglish|[sS]panish)|\be[ns]: )/;

function withoutSpanishParts(text: string): string {
  const isSpanish = (part: string) => /^(const \w*[sS]panish|es: )/.test(part);
  return text
    .split(PART)
    .map((part) => (isSpanish(part) ? part.replace(/.+/g, '') : part))
    .join('');
}

/** @returns `file:line: what was found` */
function matchesIn(files: readonly string[], unwanted: RegExp, part = (text: string) => text): string[] {
  return files.flatMap((file) =>
    part(readFileSync(file, 'utf8'))
      .split('\n')
      .flatMap((line, index) =>
        [...line.matchAll(unwanted)].map(([found]) => `${relative(root, file)}:${index + 1}: ${found}`),
      ),
  );
}

test('Spanish texts avoid "coger", which is obscene in many countries, but not "escoger", "recoger" and "encoger"', () => {
  const coger = word('cog(?:e[rs]?|en|emos|éis|í|iste|ió|imos|ieron|iendo|ía[ns]?|id[oa]s?|er\\p{L}+)|coj[oa]\\p{L}*');
  expect('Un scheduler solo coge los pods, los cogió y los cogerá'.match(coger)).toEqual(['coge', 'cogió', 'cogerá']);
  expect('Escoge un nodo y recoge lo que encoge'.match(coger)).toBeNull();
  expect(matchesIn(spanish, coger)).toEqual([]);
});

test('Spanish texts do not translate "wanted pods" with "querer", which also means "to love"', () => {
  const loved = word('se (?:siguen? )?qu(?:iere|ieren|eriendo|ería|erían)');
  expect('Se quieren ocho, y los pods se siguen queriendo'.match(loved)).toHaveLength(2);
  expect(matchesIn(spanish, loved)).toEqual([]);
});

test('lessons do not mention a talk or slides, which their readers have not seen', () => {
  const lessons = lessonFiles.filter((name) => name.endsWith('.md'));
  expect(matchesIn(lessons, word('the (?:talk|slides?)|la charla|diapositivas?'))).toEqual([]);
});

test('English texts use English quotation marks, and "fix" instead of "mend"', () => {
  expect(matchesIn(english, /«[^»]*»/g, withoutSpanishParts)).toEqual([]);
  // With a colon, it is the name of a field.
  expect(matchesIn(english, word('mend(?:s|ed|ing)?(?!:)|anew'))).toEqual([]);
});

test('Spanish texts use the English names of API server, control plane, service accounts and static pods', () => {
  expect(
    matchesIn(spanish, word('servidor(?:es)? de API|planos? de control|cuentas? de servicio|pods? estáticos?')),
  ).toEqual([]);
});

test('Spanish texts say "la release", "la ServiceAccount", "el CRD" and, like the prompt, "la laptop"', () => {
  const masculine = '(?:el|los|un|del|al|este|otro|ningún) \\**(?:releases?|ServiceAccounts?|laptop)';
  expect(matchesIn(spanish, word(`${masculine}|(?:las?|una) CRDs?|portátil`))).toEqual([]);
});

test("Spanish texts ask for the tutor's words by the Spanish names that the screen offers", () => {
  const asked = word(`(?:escribe|escribir|con|usa) \`(?:${words.map(({ en }) => en).join('|')})\``);
  expect('Escribe `undo`, o un segundo `undo`, con `kubectl rollout undo`'.match(asked)).toEqual(['Escribe `undo`']);
  // For authors, `slowly` is also a field.
  const forLearners = spanish.filter((name) => !name.endsWith('AUTHORING.es.md'));
  expect(matchesIn(forLearners, asked)).toEqual([]);
});

test('Spanish texts say "la etiqueta", "la sonda" and "el límite", and "el tag" of an image', () => {
  // The Spanish word in front tells these from English texts and from code in the same file.
  const label = '(?:el|los|un|del|al|ese|este|sus?|cada|otros?|por|con|de|sin) \\**(?:labels?|limits?(?!\\.\\w))';
  const probe = "(?:las?|una|esa|esta|sus?|cada|otras?|de|sin) \\**(?:[\\w{}$]+ )?probes?(?![:'])";
  const unwanted = word(`${label}|${probe}|etiquetas? de (?:la |una |su )?imagen`);
  expect('el label, una liveness probe, su limit y la etiqueta de la imagen'.match(unwanted)).toHaveLength(4);
  expect('the label, a liveness probe, con `label`, la sonda de liveness, sin limits.cpu'.match(unwanted)).toBeNull();
  expect(matchesIn(spanish, unwanted)).toEqual([]);
});

test('Spanish texts say "listo", and keep `Ready` for the column and the condition', () => {
  const verbs = 'est[aáeéu]\\p{L}*|qued\\p{L}+|sig[au]\\p{L}*|segu\\p{L}+';
  const unwanted = word(`(?:${verbs}|sin|como|como no|pasa a|pierde|quitar|declaran?) \\**Ready(?!=)`);
  expect('no está Ready, sigue Ready, sin Ready'.match(unwanted)).toHaveLength(3);
  expect('is not Ready, no Ready pod, la condición `Ready`'.match(unwanted)).toBeNull();
  expect(matchesIn(spanish, unwanted)).toEqual([]);
});

test('Spanish texts call the picture "el dibujo", and the row of visits "la tira"', () => {
  expect(matchesIn(spanish, word('escenas?|franjas?'))).toEqual([]);
});
