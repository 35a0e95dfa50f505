/** The lessons teach every bullet of the talk that this program comes from, and the competences of CKA and CKAD at least twice. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CERTIFICATES, curricula } from '../../src/lessons/exam/certificates.ts';
import { lessons } from './all-lessons.ts';

const bullets = readFileSync(new URL('talk.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n');

/** Bullets without a lesson. Remove a number when its lesson exists. */
const withoutLesson: readonly number[] = [];
/** Competences with fewer than two lessons. */
const lacking: readonly string[] = [];

test('every bullet of the talk has a lesson', () => {
  const taught = new Set(
    lessons.flatMap(({ sources }) => sources.flatMap((source) => /^talk (\d+): /.exec(source)?.[1] ?? [])),
  );
  const open = bullets.map((bullet) => bullet.split(' ')[0] ?? '').filter((number) => !taught.has(number));
  expect(open.map(Number)).toEqual(withoutLesson);
});

test('sources name existing bullets', () => {
  const named = lessons.flatMap(({ sources }) => sources.filter((source) => source.startsWith('talk ')));
  const known = new Set(bullets.map((bullet) => `talk ${bullet.replace(' ', ': ')}`));
  expect(named.filter((source) => !known.has(source))).toEqual([]);
});

test('certs name existing competences', () => {
  const known = CERTIFICATES.flatMap((name) =>
    curricula[name].flatMap(({ competences }) => Object.keys(competences).map((word) => `${name}/${word}`)),
  );
  expect(
    lessons.flatMap(({ certs, id }) => certs.filter((cert) => !known.includes(cert)).map((cert) => `${id}: ${cert}`)),
  ).toEqual([]);
});

test('every competence of CKA and CKAD has two lessons', () => {
  const all = (['CKA', 'CKAD'] as const).flatMap((name) =>
    curricula[name].flatMap(({ competences }) => Object.keys(competences).map((word) => `${name}/${word}`)),
  );
  expect(all.filter((cert) => lessons.filter(({ certs }) => certs.includes(cert)).length < 2)).toEqual(lacking);
});
