import { expect, test } from 'vitest';
import { lessonsInstead } from '../../../../../src/host/cli/no-such-lesson.ts';
import { headOf } from '../../../../../src/lessons/format/lesson/lesson.ts';
import { indexLessons, relevanceIn } from '../../../../../src/lessons/format/search/search-index.ts';
import { createState } from '../../../../../src/ui/tutor/app/statechart/state.ts';
import { isGap, searchLessons } from '../../../../../src/ui/tutor/modes/course/lesson-search.ts';
import { listLessons } from '../../../../../src/ui/tutor/modes/course/summaries.ts';
import { listViewOf } from '../../../../../src/ui/tutor/modes/home/lists/list.ts';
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
  ['0/3 nodes are available: 3 Insufficient cpu', 'fits-nowhere'],
])('a search for "%s" has %s among its first three', (query, id) => {
  expect(search(query).slice(0, 3)).toContain(id);
});

test.each([
  ['etiquetas', 'labels', 'first-labels'],
  ['sondas', 'probes', 'first-probes'],
])('a search for "%s" and one for "%s" both have %s among their first three', (spanish, english, id) => {
  for (const query of [spanish, english]) expect(search(query).slice(0, 3), query).toContain(id);
});

test.each(['zzzz', 'constructor', '(((', '漢字'])('a search for "%s" finds nothing', (query) => {
  expect(search(query)).toEqual([]);
});

const LACKING = `Argo CD|argocd|Istio|Terraform|KEDA|Windows nodes|nodos Windows|service mesh|malla de servicios|Linkerd|Vault|Velero|Kyverno
|Knative|Karpenter|vertical pod autoscaler|GPU scheduling|Rook Ceph|Falco|serverless|how do I install Istio on my cluster|escalar con KEDA`;

test.each(LACKING.split(/\s*\|/))('no lesson covers "%s"', (query) => {
  expect(isGap(listed, query)).toBe(true);
  expect(search(query).length).toBeLessThanOrEqual(5);
  expect(search(query)).not.toContain('grand-opening');
});

const COVERED = `config map|HPA|pvc|permisos|afinidad|políticas de red|drenar un nodo|copia de seguridad de etcd|tutorial de ingress|Evicted
|deploymnet|netwrok policy|hlem|kustomise|sevice|CrashLoopBackof|crashl|my pod is stuck in Pending|mi pod no arranca
|checkout-7d9f8b-qwz4x 0/1 ImagePullBackOff 0 3m|Back-off restarting failed container shop in pod shop-5d8f7c-xk2lp_default
|dial tcp: lookup payments on 10.96.0.10:53: no such host|pods is forbidden: User "jane" cannot list resource "pods"`;

test.each(COVERED.split(/\s*\|/))('a lesson covers "%s"', (query) => {
  expect(isGap(listed, query)).toBe(false);
  expect(search(query)).not.toEqual([]);
});

test.each([
  'pod has unbound immediate PersistentVolumeClaims',
  'untolerated taint',
  'ProgressDeadlineExceeded',
  'violates PodSecurity "restricted:latest"',
])('the message "%s" first finds a lesson whose cluster prints it', (query) => {
  const first = lessons.find(({ id }) => id === search(query)[0]);
  expect(isGap(listed, query)).toBe(false);
  expect(first?.messages?.join('\n')).toContain(query.split(' "')[0]);
});

test('every message that a lesson prints finds such a lesson', () => {
  const all = [...new Set(lessons.flatMap(({ messages = [] }) => messages))];
  const prints = (id: string, message: string) => lessons.find((each) => each.id === id)?.messages?.includes(message);
  const misses = all.filter((each) => isGap(listed, each) || !search(each).some((id) => prints(id, each)));
  expect(misses).toEqual([]);
});

test('every lesson is found by its title and its subject, in both languages', () => {
  const names = heads.flatMap(({ texts }) => [texts.en, texts.es]).flatMap(({ subject, title }) => [subject, title]);
  expect(names.filter((name) => isGap(listed, name))).toEqual([]);
});

test('the list and learn admit a gap before they offer the nearest lessons', async () => {
  const state = { ...createState('es'), find: { ...createState('es').find, filters: { lessons: 'service mesh' } } };
  const view = listViewOf({
    allLessons: listed,
    overview: () => ({ today: [] }),
    state,
    found: () => searchLessons(listed, 'service mesh'),
  });
  expect(view.about).toBe('Ninguna lección trata este tema. Estas son las más cercanas:');
  expect(await lessonsInstead('service mesh', { heads, relevance }, 'es')).toMatch(
    /^no existe la lección "service mesh", y ninguna lección trata este tema\. Estas son las más cercanas:\n {2}first-service /,
  );
});

test('the list does not read the index', () => {
  expect(listLessons(heads, emptyProgress, 'en', relevanceIn(expect.unreachable))).toHaveLength(heads.length);
});

test('the error of learn lists the lessons that match a word, and corrects a mistyped id', async () => {
  const errorFor = (words: string) => lessonsInstead(words, { heads, relevance }, 'en');
  expect(await errorFor('dns')).toMatch(/^ {2}service-names +DNS: the names of Services$/m);
  expect(await errorFor('first-lok')).toBe('there is no lesson "first-lok", did you mean first-look?');
  expect(await errorFor('schedular')).toMatch(/did you mean scheduler\?$/);
  expect(await errorFor('zzzz')).toBe(
    'there is no lesson "zzzz", and no lesson covers this subject; the command lessons lists them.',
  );
});
