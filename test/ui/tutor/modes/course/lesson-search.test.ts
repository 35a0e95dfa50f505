import { expect, test } from 'vitest';
import { lessonsInstead } from '../../../../../src/host/cli/no-such-lesson.ts';
import { headOf } from '../../../../../src/lessons/format/lesson/lesson.ts';
import { indexLessons, relevanceIn } from '../../../../../src/lessons/format/search/search-index.ts';
import { searchLessons } from '../../../../../src/ui/tutor/modes/course/lesson-search.ts';
import { listLessons } from '../../../../../src/ui/tutor/modes/course/summaries.ts';
import { emptyProgress } from '../../../../../src/ui/tutor/saving/progress/progress-file.ts';
import { lessons } from '../../../../lessons/all-lessons.ts';

const heads = lessons.map(headOf);
const relevance = relevanceIn(() => indexLessons(lessons));
const listed = listLessons(heads, emptyProgress, 'en', relevance);
const search = (query: string) => searchLessons(listed, query).map(({ id }) => id);

test.each([
  ['CrashLoopBackOff', 'quiet-crash'],
  ['crashl', 'quiet-crash'],
  ['OOMKilled', 'exit-137'],
  ['x509: certificate has expired', 'expired-certificates'],
  ['certificado caducado', 'expired-certificates'],
  ['0/3 nodes are available: 3 Insufficient cpu', 'fits-nowhere'],
  ['The connection to the server 10.0.0.5:6443 was refused', 'port-6443'],
  ['DNAT', 'kube-proxy'],
  ['finalizer', 'terminating'],
  ['network policy', 'first-policy'],
  ['scheduler', 'scheduler'],
  ['how does the scheduler work', 'scheduler'],
  ['cómo funciona el planificador', 'scheduler'],
])('a search for "%s" finds %s first', (query, id) => {
  expect(search(query)[0]).toBe(id);
});

test.each(['operator', 'operador'])('a search for "%s" also finds the project', (query) => {
  expect(search(query).slice(0, 2)).toContain('my-operator');
});

test.each([
  ['rollback', 'rolling-update'],
  ['backup etcd', 'etcd-yesterday'],
])('a search for "%s" has %s among its first three', (query, id) => {
  expect(search(query).slice(0, 3)).toContain(id);
});

test.each(['zzzz', 'constructor', '(((', '漢字'])('a search for "%s" finds nothing', (query) => {
  expect(search(query)).toEqual([]);
});

test('the list does not read the index', () => {
  expect(listLessons(heads, emptyProgress, 'en', relevanceIn(expect.unreachable))).toHaveLength(heads.length);
});

test('the error of learn lists the lessons that match a word, and corrects a mistyped id', async () => {
  const errorFor = (words: string) => lessonsInstead(words, { heads, relevance }, 'en');
  expect(await errorFor('dns')).toMatch(/^ {2}service-names +DNS: the names of Services$/m);
  expect(await errorFor('first-lok')).toBe('there is no lesson "first-lok", did you mean first-look?');
  expect(await errorFor('schedular')).toMatch(/did you mean scheduler\?$/);
  expect(await errorFor('zzzz')).toBe('there is no lesson "zzzz"; the command lessons lists them.');
});
