/** What an audience gets of files that have the values of Secrets. */
import { expect, test } from 'vitest';
import { valuesOfSecret } from '../../../src/lessons/demo/secret-values.ts';
import { withoutSecrets } from '../../../src/lessons/demo/without-secrets.ts';
import { fileOfText } from '../../../src/platform/shared-folder.ts';

const handed = (text: string, stringData = {}, shown = '') =>
  withoutSecrets([['a', fileOfText(text)]], valuesOfSecret({ stringData }), shown)[0]?.[1].text;
const HEAD = 'apiVersion: v1\nkind: Secret\n';
const LEFT_OUT = btoa('left-out');

test.each([
  [
    `# kept\nkind: Pod\n---\n${HEAD}stringData:\n  pw: hunter # was: other\n---\nkind: Service\n`,
    `# kept\nkind: Pod\n---\n${HEAD}stringData:\n  pw: left-out\n---\nkind: Service\n`,
  ],
  [
    `{kind: Secret, data: {pw: ${btoa('a')}}}`,
    `{\n  "kind": "Secret",\n  "data": {\n    "pw": "${LEFT_OUT}"\n  }\n}\n`,
  ],
  [
    'kind: List\nitems:\n- kind: Secret\n  metadata: {annotations: {a: b, copy: "{pw: 1234}"}}\n  stringData: {pw: 1234}\n',
    'items:\n- kind: Secret\n  metadata:\n    annotations:\n      a: b\n  stringData:\n    pw: left-out\nkind: List\n',
  ],
  [
    `${HEAD}stringData:\n  a: {{ .Values.a }}\n  b: hunter\n  c: |\n    hunter\ntype: Opaque\n`,
    `${HEAD}stringData:\n  a: {{ .Values.a }}\n  b: left-out\n  c: |\n    left-out\ntype: Opaque\n`,
  ],
  [
    `${HEAD}stringData: {pw: Hunter-22}\n---\nurl: db?pw=Hunter-22\n`,
    `${HEAD}stringData:\n  pw: left-out\n---\nurl: db?pw=left-out\n`,
  ],
])('the manifest %j becomes %j', (text, expected) => expect(handed(text)).toBe(expected));

test.each([
  ['postgres\n', 'left-out'],
  ['DB=postgres\nHOST=postgres\n', 'DB=left-out\nHOST=postgres\n'],
  ['image: postgres\nrootPassword: "postgres"\n', 'image: postgres\nrootPassword: "left-out"\n'],
  [
    'kubectl create secret generic a --from-literal=DB=postgres',
    'kubectl create secret generic a --from-literal=DB=left-out',
  ],
  ['url: postgres://app:postgres@db\n', 'url: postgres://app:left-out@db\n'],
  [`copy: ${btoa('postgres')}\n`, `copy: ${LEFT_OUT}\n`],
])('%j, from which the demo makes a Secret, becomes %j', (text, expected) => {
  expect(handed(text, { DB: 'postgres' })).toBe(expected);
});

test.each([
  'certificateRefs: # kept\n- kind: Secret\n  name: postgres\n',
  'secretName: postgres\nkey: postgres\n',
  `${HEAD}stringData: {pw: "$PASSWORD"} # kept\n`,
  `${HEAD}stringData: {pw: on-a-slide} # kept\n`,
])('%j stays as it is', (text) => expect(handed(text, { DB: 'postgres' }, 'Type on-a-slide')).toBe(text));
