/** Finds the manifests among a project's files, and shows a message with its line. */
import { expect, test } from 'vitest';
import type { ProjectFiles } from '../../../src/lessons/format/lesson/project.ts';
import { isManifest, readManifests, targetOf } from '../../../src/lessons/projects/manifests.ts';
import { objectNamesIn } from '../../../src/lessons/projects/object-names.ts';
import { onLine, refused } from '../../../src/lessons/projects/places.ts';

const manifest = (kind: string, name: string, rest = '') =>
  `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n${rest}`;
const replicas = (count: number) => manifest('Deployment', 'web', `spec:\n  replicas: ${count}\n`);

test.each<[ProjectFiles, boolean, unknown]>([
  [
    {
      'b.yaml': `---\n${manifest('Pod', 'b')}--- # next\n${manifest('Pod', 'c', '  namespace: shop')}`,
      'a.yaml': manifest('Pod', 'a'),
    },
    false,
    ['a.yaml:1 pod/default/a', 'b.yaml:2 pod/default/b', 'b.yaml:7 pod/shop/c'],
  ],
  [{ 'a.yaml': replicas(100) }, false, ['a.yaml:1 deployment/default/web']],
  [
    { 'a.yaml': replicas(101) },
    false,
    'a.yaml:6:   replicas: 101\ndeployment/web asks for 101 pods. A few are enough.',
  ],
  [{}, true, []],
  [{ 'a.txt': '' }, true, []],
  [{}, false, expect.stringMatching(/^There are no files yet/)],
  [{ b: '', a: '' }, false, expect.stringMatching(/^There is no manifest in a, b\./)],
])('reading the files %#', (files, mayBeNone, expected) => {
  const read = readManifests(files, mayBeNone);
  const found = read.ok
    ? read.manifests.map(({ file, firstLine, objects }) => `${file}:${firstLine} ${objects.map(targetOf)}`)
    : read.problem.en;
  expect(found).toEqual(expected);
});

test.each([
  ['a.yaml', 'kind: Pod\nspec: {}', true],
  ['a.yaml', 'a: 1\n---\nkind: Pod\nspec: {}', true],
  ['a.yaml', 'kind: Pod', false],
  ['a.txt', 'kind: Pod\nspec: {}', false],
  ['Chart.yaml', 'kind: Pod\nspec: {}', false],
  ['a.yaml', 'apiVersion: v1\nkind: Config', false],
])('%s with %j is a manifest: %s', (file, text, expected) => {
  expect(isManifest(file, text)).toBe(expected);
});

test('objects have names also in a List, and in a document that cannot be parsed', () => {
  const list = 'kind: List\nitems:\n- {kind: Pod, metadata: {name: c}}';
  const documents = [
    manifest('Pod', 'a'),
    manifest('Service', 'b', 'a: b: c\n'),
    'kind: Pod\na: b: c\n',
    'text\n',
    list,
  ];
  expect(objectNamesIn({ 'a.yaml': documents.join('---\n') })).toEqual(['pod/a', 'service/b', 'pod/c']);
});

const document = { file: 'a.yaml', firstLine: 10, text: manifest('Pod', 'a', 'spec:\n  nodeName: b\n') };

test.each([
  ['error: no room', 'a.yaml:11: kind: Pod\nkubectl apply refuses pod/a: no room'],
  [
    'The Pod "a" is invalid: spec.nodeName: Invalid value: core.Name{A:1}: field is immutable',
    'a.yaml:15:   nodeName: b\nkubectl apply refuses pod/a: spec.nodeName: field is immutable\nAn object that exists cannot change that field. Run kubectl delete pod/a, and then kubectl apply -f a.yaml.',
  ],
])('the error %j is shown on its line of the file', (error, expected) => {
  expect(refused(document, error, 'pod/a').en).toBe(expected);
});

test.each([
  ['\ta\x1b ', '→a?'],
  ['x'.repeat(100), 'x'.repeat(100)],
  ['x'.repeat(101), `${'x'.repeat(99)}…`],
])('the line %j is shown as %j', (text, shown) => {
  expect(onLine({ ...document, text }, 0, () => 'Look.').en).toBe(`a.yaml:10: ${shown}\nLook.`);
});
