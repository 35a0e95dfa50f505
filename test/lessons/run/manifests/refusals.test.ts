/** Splits kubectl's errors into causes, and finds their lines. */
import { expect, test } from 'vitest';
import { lineOfField, reachField } from '../../../../src/lessons/run/manifests/field-lines.ts';
import { applyProblems, editProblems } from '../../../../src/lessons/run/manifests/refusals.ts';
import { lineNumberAt, type Problem, syntaxProblems } from '../../../../src/lessons/run/manifests/syntax.ts';

const placed = (text: string, problems: Problem[]) =>
  problems.map(({ at, message }) => `${at === undefined ? '-' : lineNumberAt(text, at)} ${message}`);
const head = (kind: string, name: string) => `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n`;

/** The documents begin on the lines 1, 9 and 17. */
const FILE = [
  `${head('Service', 'a')}spec:\n  ports:\n  - port: 1\n`,
  `${head('Service', 'b')}spec:\n  ports:\n  - port: x\n`,
  `${head('Pod', 'a')}  labels:\n    a: b\n    c: d!\nspec:\n  containers:\n  - image: a\n`,
].join('---\n');

test.each<[string, string[]]>([
  ['Warning: old\nservice/a created\n', []],
  ['The Service "b" is invalid: spec.ports[0].port: No', ['15 spec.ports[0].port: No']],
  ['service/a created\nerror: spec.ports: No', ['- error: spec.ports: No']],
  [
    'service/a unchanged\nService in version "v1" cannot be handled as a Service: strict decoding error: unknown field "spec.ports", unknown field "spec"',
    ['14 unknown field "spec.ports"', '13 unknown field "spec"'],
  ],
  [
    'The Pod "a" is invalid: \n* metadata.name: One\n* spec.containers: Two\n  a difference',
    ['20 metadata.name: One', '25 spec.containers: Two'],
  ],
  ['Error from server: Pod "a" is invalid: [metadata.name: One, spec: Two]', ['20 metadata.name: One', '24 spec: Two']],
  ['The Pod "a" is invalid: metadata.labels: Invalid value: "d!": no', ['23 metadata.labels: Invalid value: "d!": no']],
  [
    'error: quantities must match\nError from server: namespaces "x" not found',
    ['- error: quantities must match', '3 namespaces "x" not found'],
  ],
  ['Service in version "v1" cannot be handled as a Service: json: cannot unmarshal', ['15 json: cannot unmarshal']],
  ['Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal', ['- json: cannot unmarshal']],
  ['error: map does not contain declared merge key: name', ['26 spec.containers[0].name: Required value']],
  ['error: map does not contain declared merge key: ip', ['- an item of a list has no value for ip']],
  ['error: error parsing a.yaml: odd', ['- error: error parsing a.yaml: odd']],
])('the output %j has the causes %j', (output, expected) => {
  expect(placed(FILE, applyProblems(FILE, output))).toEqual(expected);
});

test.each([
  ['a: b\n---\na: b\nc: d: e\n', '4 YAML: mapping values are not allowed in this context'],
  ['a: b\nc\nd: e\n', "2 YAML: could not find expected ':'"],
  ['a:\n  b: c\n d: e', '3 YAML: did not find expected key'],
])('the syntax error of %j is %s', (text, expected) => {
  expect(placed(text, syntaxProblems(text))).toEqual([expected]);
  expect(placed(text, applyProblems(text, 'error: error parsing a.yaml'))).toEqual([expected]);
  expect(syntaxProblems(text)).toMatchObject([{ isSyntax: true }]);
  expect(applyProblems(text, 'error: no room').map(({ isSyntax }) => isSyntax)).toEqual([undefined]);
});

const item = (name: string) => `- kind: Pod\n  metadata:\n    name: ${name}\n  spec: {}\n`;

test.each<[string, string, string[]]>([
  ['', head('Pod', 'a'), []],
  [
    '# pods "a" was not valid:\n# * kind: One\n# * kind: One\n# * metadata.name: Two\n',
    head('Pod', 'a'),
    ['8 kind: One', '10 metadata.name: Two'],
  ],
  [
    '# pods "b" was not valid:\n# * spec: One\n#\n# pods "a" was not valid:\n# * spec: Two\n',
    `kind: List\nitems:\n${item('a')}${item('b')}`,
    ['17 spec: One', '13 spec: Two'],
  ],
  ['# The edited file had a syntax error: yaml: line 2: odd\n', 'a: b\nc: d: e\n', ['5 YAML: odd']],
])('the comment %j of kubectl edit has its causes', (reasons, body, expected) => {
  const text = `# reopened with the relevant failures.\n#\n${reasons}${body}`;
  expect(placed(text, editProblems(text))).toEqual(expected);
});

const FIELDS = '# A comment\na: 1\nkind: b\nlist:\n- x: 1\n- x: 2\n  y: 3\na: 2\n';

test.each([
  ['a', 7, 1],
  ['a.b', 7, 1],
  ['list[1].x', 5, 3],
  ['list[0].y', 4, 2],
  ['list.x', 4, 3],
  ['list.y', 6, 3],
  ['list[2]', 3, 1],
  ['lists', 1, 0],
])('the field %s is reached at the index %d, after %d parts', (path, index, depth) => {
  expect([reachField(FIELDS, path), lineOfField(FIELDS, path)]).toEqual([{ index, depth }, depth === 0 ? 2 : index]);
});
