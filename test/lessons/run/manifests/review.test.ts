/** The parts with which the explainer reads, judges and edits a document. */
import { expect, test } from 'vitest';
import { editsOf } from '../../../../src/lessons/run/manifests/edits.ts';
import { explainRefusal, rowsOf, secondObjectIn } from '../../../../src/lessons/run/manifests/explain.ts';
import { emptyLines, headerLine, keysOf, linesIn } from '../../../../src/lessons/run/manifests/lines.ts';
import { isFlawless, kindIn, review } from '../../../../src/lessons/run/manifests/review.ts';
import { dotted, rootOf, waysTo } from '../../../../src/lessons/run/manifests/shape.ts';
import { findKind } from '../../../../src/sim/k8s/api/kinds.ts';

/** In these texts, | ends a line. */
const rows = (text: string) => text.split('|');

test('lines have their keys and parents, without comments and the content of block scalars', () => {
  const lines = linesIn(rows('---|a: # no|  # no|  - b: >|     text: no|    c: 1 |  - >|   text|  - d|e:'));
  expect(lines.map((line) => [line.number, line.column, line.dash, keysOf(line).join('.'), line.value])).toEqual([
    [2, 0, undefined, 'a', ''],
    [4, 4, 2, 'a.b', '>'],
    [6, 4, undefined, 'a.c', '1'],
    [7, 4, 2, 'a', '>'],
    [9, 4, 2, 'a', 'd'],
    [10, 0, undefined, 'e', ''],
  ]);
  expect(emptyLines(lines).map(({ key }) => key)).toEqual(['e']);
  expect(headerLine(linesIn(rows('roleRef:|  kind: Role|a: b|  Kind: Pod')), 'kind')?.value).toBe('Pod');
});

test.each([
  ['apiVersion: v1|kind: Pod', 'Pod'],
  ['kind: "Pod"|a: b: c', 'Pod'],
  ['{kind: Pod}', 'Pod'],
  ['apiVersion: networking.k8s.io/v1|kind: Ingress', 'Ingress'],
  ['apiVersion: example.com/v1|kind: Pod', undefined],
])('the kind of %s is %s', (text, kind) => {
  expect(kindIn(rows(text))?.kind).toBe(kind);
});

test.each<[string, string, string, string[] | undefined]>([
  ['ConfigMap', 'metadata: {name: a}', '', []],
  ['Namespace', 'metadata: {name: a}', '', []],
  ['ConfigMap', 'metadata: {name: A}|data: a: b|more: 1', 'syntax 2', ['metadata.name']],
  ['ConfigMap', 'data:|  a: 1|  a: b|more: 1', 'value 2,repeated 3,unknown 4', ['metadata.name']],
  ['ConfigMap', 'metadata: {name: a}|data:|  - a', 'shape 3', undefined],
  ['ConfigMap', 'metadata: &m {name: a}|data: {<<: *m}', '', []],
  ['ConfigMap', 'metadata:|  name: a|data:|  a: *none|  b: c', 'syntax 4', []],
  ['ConfigMap', '# Note|  metadata: {name: a}|data: {}', 'syntax 3', []],
  ['Secret', 'metadata: {name: a}|data: {a: YQ}', 'value 2', undefined],
  ['ControllerRevision', 'metadata: {name: a}|revision: 1|data: {a: [1]}', '', []],
])('the %s %s has the flaws "%s" and the errors %j', (kind, text, flaws, errors) => {
  const found = review(rows(text), findKind(kind));
  expect([
    found.flaws.map((flaw) => `${flaw.kind} ${flaw.line}`).join(),
    found.errors?.map(({ field }) => field),
  ]).toEqual([flaws, errors]);
});

test('a custom resource is flawless if it can be parsed', () => {
  const cases = [
    ['a: b', undefined],
    ['a: b: c', undefined],
    ['a: b', findKind('Pod')],
    ['spec: {}', findKind('Pod')],
  ] as const;
  expect(cases.map(([text, kind]) => isFlawless([text], kind))).toEqual([true, false, false, true]);
});

test.each([
  ['cpu', 4, 'spec.containers.resources.limits spec.containers.resources.requests'],
  ['cpu', 3, ''],
  ['image', 2, 'spec.volumes spec.containers'],
  ['kind', 0, '.'],
])('the ways to %s in a pod, with at most %d parents', (key, most, ways) => {
  expect(
    waysTo(key, rootOf(findKind('Pod')!), most)
      .map((way) => dotted(way) || '.')
      .sort(),
  ).toEqual(ways.split(' ').filter(Boolean).sort());
});

test.each<[string, number, string, string[]]>([
  ['spec:|  - a: 1|    b: 2', 2, 'removeDash', ['    a: 1', '  a: 1', '    a: 1|    b: 2', '  a: 1|  b: 2']],
  ['spec:|  a: 1|c: 2', 2, 'addDash', ['- a: 1', '  - a: 1', ' - a: 1']],
  [
    'spec:|  a:|   b: 1|       c: 1|      d: 1',
    4,
    'move',
    ['   c: 1', '  c: 1', 'c: 1', '     c: 1', '      c: 1', '    c: 1'],
  ],
  ['spec:|  - a: 1', 2, 'move', ['- a: 1']],
  ['spec:|  a:|    b: 1', 2, 'needless', ['  b: 1']],
  ['spec:|  a: 1|    b: 1', 2, 'needless', []],
  ['spec:|- a:|    b: 1', 2, 'needless', []],
  ['spec:|  a:|  b: 1', 2, 'needless', []],
  ['spec:|  port: 1', 2, 'parents', ['  ports:|  - port: 1', 'spec:|  ports:|  - port: 1']],
  ['spec:|  type: a|  app: b', 3, 'parents', ['  selector:|    app: b']],
  ['spec:|  externalIPs:', 2, 'spelling', ['  externalName: ', '  externalTrafficPolicy: ']],
  ['spec:|  externalIPs: a', 2, 'spelling', []],
])('in the Service %s, line %d has these edits of the kind %s: %j', (text, number, kind, expected) => {
  const lines = linesIn(rows(text));
  const edits = editsOf(lines[number - 1]!, { rows: rows(text), lines, root: rootOf(findKind('Service')!) });
  expect(edits.flatMap((edit) => (edit.kind === kind ? edit.rows.join('|') : [])).sort()).toEqual(expected.toSorted());
});

test.each([
  ['apiVersion: v1|kind: A|spec:|  a: 1|apiVersion: v1|kind: B', 5],
  ['kind: A|spec: 1|spec: 2', undefined],
  ['kind: A|roleRef:|kind: Role|  name: a', undefined],
])('in %s, a second object begins on line %s', (text, line) => {
  expect(secondObjectIn(rows(text))?.line).toBe(line);
});

test('the advice is about the document of the problem, with the lines of the file', () => {
  const document = 'apiVersion: v1\nkind: Pod\ncolour: red\n';
  const text = `${document}---\n${document}`;
  const lineFor = (at: number) => explainRefusal(text, [{ message: 'unknown field', at }])?.line;
  expect([0, document.length, text.length].map(lineFor)).toEqual([3, 7, undefined]);
  expect(rowsOf('---\na: b\n\n', 2)).toEqual(['', '', 'a: b']);
});
