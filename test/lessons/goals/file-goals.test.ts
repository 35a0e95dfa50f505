import { expect, test } from 'vitest';
import { viewOfObjects } from '../../../src/lessons/goals/cluster-view.ts';
import { readManifest } from '../../../src/lessons/goals/manifest-file.ts';
import { parseObject } from '../../support/plain-objects.ts';
import { lacksOf } from './lack-of.ts';

const wrong = (seen: string, explanation: string) => [
  `The file /a says “${seen}”, which is not the answer.`,
  '=',
  '=',
  explanation,
];

test.each<[string, string, string[]]>([
  ['is: one two', ' one\n two\n', []],
  ['names: [b, a]', 'deployment.apps/b, pod/a', []],
  ['is: /var/lib', '/var//lib/', []],
  ['is: 1Gi', '1024Mi', []],
  ['is: "nginx:1.27"', 'docker.io/library/nginx:1.27', []],
  ['is: nginx', 'nginx:latest', wrong('nginx:latest', 'The file /a says “nginx:latest”, not “nginx”.')],
  ['is: "nginx:1"', 'nginx:2', wrong('nginx:2', 'The file /a says “nginx:2”, not “nginx:1”.')],
  ['is: /var', '/etc', wrong('/etc', 'The file /a says “/etc”, not “/var”.')],
  ['is: /var', 'var', wrong('var', 'The file /a says “var”, not “/var”.')],
  ['is: one two', 'two\none', wrong('two one', 'The file /a says “two\\none”, not “one two”.')],
  ['is: one', 'one one', wrong('one one', 'The file /a has more than the answer: “one”.')],
  ['is: one two', 'one', wrong('one', 'The file /a does not have “two”.')],
  ['is: one', '\n', ['The file /a is empty.', '=', '=', 'The file /a is empty. The answer is “one”.']],
  [
    `is: ${'x'.repeat(50)} one`,
    `${'x'.repeat(50)} two`,
    wrong(`${'x'.repeat(39)}…`, 'The file /a says “two”, not “one”.'),
  ],
])('the answer %s, with %j in the file', (fields, content, texts) => {
  expect(lacksOf(`answer: { path: /a, ${fields} }`, { files: { 'laptop:/a': content } })).toEqual(texts);
});

test.each([
  ['cp-1:/opt/answer', ', but there is one on cp-1.'],
  ['laptop:/root/answer.txt', ', but there is /root/answer.txt.'],
  ['node-1:/tmp/answr', ', but there is node-1:/tmp/answr.'],
  ['laptop:/root/.cache/answer', '.'],
  ['laptop:/opt/bin/answer', '.'],
])('a missing answer is looked for at %s', (file, ending) => {
  expect(lacksOf('answer: { is: a }', { files: { [file]: 'a' } }).at(-1)).toBe(
    `There is no /opt/answer on your laptop${ending}`,
  );
});

test.each<[string, string, string, string[]]>([
  ['/a', 'has: --port=80', '--port 80', []],
  ['/a', 'has: "port: 80"', 'port:"80"', []],
  ['/a', 'has: "# note"', '# note', []],
  ['/a.yaml', 'has: "dir: /a/b"', 'dir:   "/a//b"', []],
  ['/a.yaml', 'has: --port=80', '- --port="80"', ['', '=', 'The file cp-1:/a.yaml does not have “--port=80”.']],
  ['/a', 'has: swap', 'x # swap', ['', 'In cp-1:/a, “swap” is only a comment.']],
  ['/a', 'has: "[a]"', '', ['']],
  ['/a', 'lacks: luna', 'sol', []],
  ['/a', 'lacks: luna', 'a\n# bHVuYQ==\nb', ['', 'Line 2 of cp-1:/a still has “bHVuYQ==”.']],
])('the file %s with %s and the content %j', (path, fields, content, texts) => {
  const files = { [`cp-1:${path}`]: content };
  expect(lacksOf(`file: { host: cp-1, path: ${path}, ${fields} }`, { files })).toEqual(texts);
});

const manifest = (name: string, more = '', kind = 'ConfigMap') =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: { name: ${name} }\n${more}\n`;
const PEA = manifest('menu', 'data: { soup: pea }');
const NOT_APPLIED = 'The cluster does not have what m.yaml says.';
const ONLY_IN_CLUSTER = 'The cluster has the change, but m.yaml does not.';
const live = (data: string, last = '') =>
  `configmap/menu data: { ${data} }, annotations: { kubectl.kubernetes.io/last-applied-configuration: ${JSON.stringify(last)} }`;
const WITH_CAKE = manifest('menu', 'data: { soup: pea, cake: lime }');

test.each<[string, string | undefined, string[], string[]]>([
  ['', undefined, [], ['There is no /m.yaml on your laptop.']],
  ['', PEA, [], []],
  ['', '', [], ['The file m.yaml describes no ConfigMap menu.']],
  ['', 'kind: ConfigMap', [], ['The file m.yaml cannot be applied: apiVersion not set']],
  [
    '',
    `${manifest('menu', '', 'Secret')}---\n${manifest('a')}`,
    [],
    ['The file m.yaml describes the ConfigMap a, not the ConfigMap menu.'],
  ],
  [
    '',
    `${manifest('a')}---\n${manifest('menu, namespace: shop')}`,
    [],
    ['The file m.yaml describes the ConfigMap menu in the namespace shop, not the ConfigMap menu.'],
  ],
  ['has: { data: { soup: pea } }', `${manifest('menu')}---\n${PEA}`, [], []],
  [
    'has: { data: { soup: leek } }',
    PEA,
    [],
    ['In the file m.yaml, the key soup is pea.', 'In the file m.yaml, the key soup is pea, not leek.'],
  ],
  ['lacks: pea', PEA, [], ['Line 4 of m.yaml still has “pea”.']],
  ['applied: true', PEA, [], [NOT_APPLIED]],
  ['applied: true', PEA, [live('soup: pea, cake: lime')], []],
  ['applied: true', PEA, [live('soup: leek')], [NOT_APPLIED]],
  ['applied: true', PEA, [live('soup: pea', PEA)], []],
  ['applied: true', PEA, [live('soup: pea, cake: lime', WITH_CAKE)], [NOT_APPLIED]],
  ['applied: true', PEA, [live('soup: pea', WITH_CAKE)], []],
  ['applied: true, has: { data: { cake: null } }', PEA, [live('soup: pea, cake: lime')], [NOT_APPLIED]],
  [
    'applied: true, has: { $not: { data: { soup: pea } } }',
    PEA,
    [live('soup: leek')],
    [ONLY_IN_CLUSTER, '=', expect.stringContaining('soup: pea')],
  ],
])('a manifest with { %s }, the content %j and the objects %j', (fields, content, objects, texts) => {
  const files = content === undefined ? {} : { 'laptop:/m.yaml': content };
  const goal = `manifest: { path: /m.yaml, target: configmap/menu, ${fields} }`;
  expect(lacksOf(goal, { files, objects })).toEqual(texts.length === 0 ? [] : ['', ...texts]);
});

test.each([
  ['args: [a], env: []', 'args: [a], env: [{ name: N }]', true],
  ['args: [a]', 'args: [a, b]', false],
  ['env: [{ name: N }]', 'env: [{ name: M }]', false],
  ['', 'imagePullPolicy: Never', true],
])('a container with { %s } is applied if the live one has { %s }: %s', (written, stored, isApplied) => {
  const spec = (fields: string) => `spec: { containers: [{ name: a, image: a, ${fields} }] }`;
  const contents = { files: { 'laptop:/m': manifest('a', spec(written), 'Pod') }, objects: [`pod/a ${spec(stored)}`] };
  expect(lacksOf('manifest: { path: /m, target: pod/a, applied: true }', contents).length === 0).toBe(isApplied);
});

test.each([
  ['apiVersion: v1\nkind: Pod', 'resource name may not be empty'],
  [manifest('a', '', 'Hive'), 'no matches for kind "Hive" in version "v1"'],
  [manifest('a', '', 'Wasp').replace('v1', 'bees/v1'), 'no matches for kind "Wasp" in version "bees/v1"'],
  [manifest('a', '', 'Hive').replace('v1', 'bees/v1'), [{ object: { kind: 'Hive', metadata: { name: 'a' } } }]],
  [manifest('a', 'date: {}'), 'unknown field "date"'],
  [manifest('a', 'data: 1'), expect.stringContaining('cannot unmarshal number')],
  [manifest('A'), expect.stringContaining('metadata.name: Invalid value: "A"')],
  ['a: [', expect.stringMatching(/^line 1: /)],
])('kubectl reads %j', (content, result) => {
  const cluster = viewOfObjects([parseObject('crd/hives.bees spec: { group: bees, names: { kind: Hive } }')]);
  expect({ read: readManifest(content, cluster) }).toMatchObject({ read: result });
});
