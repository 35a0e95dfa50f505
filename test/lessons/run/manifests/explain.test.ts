/** What the explainer says about the errors of the simulated API server. */

import fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { explainRefusal } from '../../../../src/lessons/run/manifests/explain.ts';
import { allKinds } from '../../../../src/sim/k8s/api/kinds.ts';
import { clusterWith } from './saving.ts';

const head = (kind: string, version = 'v1') => `apiVersion: ${version}\nkind: ${kind}\nmetadata:\n  name: cafe\n`;
const selector = `${head('Deployment', 'apps/v1')}spec:\n  selector:\n    matchLabels:\n      app: cafe\n`;
const deployment = `${selector}  template:
    metadata:
      labels:
        app: cafe
    spec:
      containers:
      - name: cafe
        image: nginx
`;
const container = (fields: string, column = 8) => `${deployment}${fields.replace(/^/gm, ' '.repeat(column))}\n`;
const service = (fields: string) => `${head('Service')}spec:\n${fields.replace(/^/gm, '  ')}\n`;

let save: Awaited<ReturnType<typeof clusterWith>>;
beforeAll(async () => {
  save = await clusterWith(deployment);
});

test.each([
  ['envFrom must begin in the same column as image on line 16.', 17, container('envFrom: []', 6)],
  ['Move everything down to line 19', 17, container('envFrom:\n- secretRef:\n    name: a', 0)],
  ['containers[0].name is missing', 15, deployment.replace('name: cafe\n        ', '')],
  ['The dash begins a new item', 16, deployment.replace('  image', '- image')],
  ['The field is envFrom, not env.', 17, container('env:\n- secretRef:\n    name: a')],
  ['the manifest that has the volume data', 18, container('volumeMounts:\n- name: data\n  mountPath: /a')],
  ['it needs quotes: A: "*all"', 6, `${head('ConfigMap')}data:\n  A: *all\n  B: b\n`],
  ['YAML cannot read this line', 6, `${head('ConfigMap')}data:\n  A: a\x1b\n  B: b\n`],
  ['containers takes a list', 15, deployment.replace('- name', '  name')],
  ['unit in 256MB. Write memory: 256Mi.', 19, container('resources:\n  limits:\n    memory: 256MB')],
  ['inside resources.limits or resources.requests', 17, container('memory: 1Gi')],
  ['Delete the {}', 17, container('resources: {}\n  limits:\n    memory: 1Gi')],
  ['The field is containerPort, not port.', 18, container('ports:\n- port: 80')],
  ['readinessProbe.httpGet', 17, container('readinessProbe: {path: /, port: 80}')],
  ['httpGet.port is missing', 18, container('readinessProbe:\n  httpGet:\n    path: /')],
  ['volumes belongs inside spec.template.spec.', 17, container('volumes:\n- name: a\ntty: true')],
  ['image belongs inside spec.template.spec.containers', 9, deployment.replace('  template', '  image: a\n  template')],
  ['name belongs inside secretRef', 19, container('envFrom:\n- secretRef:\n  name: a\n- configMapRef:\n  name: a')],
  ['colour is no field at that level', 17, container('colour: red')],
  ['bracket is not closed', 17, container('args: [a, b\ntty: true')],
  ['Run kubectl delete deployment/cafe', 6, deployment.replaceAll('app: cafe', 'app: tea')],
  ['matchLabels does not belong here', 7, service('selector:\n  matchLabels:\n    app: a\nports:\n- port: 80')],
  ['There is no kind Configmap. Write kind: ConfigMap.', 2, head('Configmap')],
  ['There is no kind Deploymnet', 2, deployment.replace('Deployment', 'Deploymnet')],
  ['no matches for kind "Pool"', 2, head('Pool', 'example.com/v1')],
  ['second colon', 6, `${head('ConfigMap')}data:\n  A: Hello: you\n`],
  ['stringData', 6, `${head('Secret')}data:\n  A: secreto\n`],
  ['same column as port on line 24', 25, `${deployment}---\n${service('ports:\n- port: 80\ntargetPort: 81')}`],
])('%s', async (sentence, line, text) => {
  for (const saved of [text, `\uFEFF${text.replaceAll('\n', '\r\n')}`])
    expect((await save(saved))?.place).toMatchObject({ line, message: { en: expect.stringContaining(sentence) } });
});

test.each([
  [service('port: 80\ntargetPort: 9898'), 'spec:\n  ports:\n  - port: 80\n    targetPort: 9898'],
  [deployment.replace('matchLabels:\n      ', ''), '  selector:\n    matchLabels:\n      app: cafe'],
  [`${selector}  containers:\n  - name: a\n`, 'spec:\n  …\n  template:\n    spec:\n      containers:\n      - name: a'],
])('a field at the wrong level is shown with its missing parents (%#)', async (text, example) => {
  expect((await save(text))?.place?.example.join('\n')).toBe(example);
});

test('any jumble of lines gets advice on one of them, or none', () => {
  const odd = ['-', '- - a', '? a', 'a: &x', 'b: *x', '<<: *x', 'c: |', '{', '"', '---', 'spec: []', 'metadata: ~'];
  const line = fc.constantFrom(...deployment.split('\n'), ...odd);
  const message = fc.constantFrom('YAML: x', 'spec.a: Required value', 'kind not set');
  const changes = fc.array(fc.tuple(fc.nat(16), fc.nat(6), line), { maxLength: 3 });
  const property = fc.property(changes, message, (all, message) => {
    const rows = all.reduce((rows, [at, count, row]) => rows.toSpliced(at, count, row), deployment.split('\n'));
    expect(explainRefusal(rows.join('\n'), [{ message, at: undefined }])?.line ?? 1).toBeLessThanOrEqual(rows.length);
  });
  fc.assert(property, { seed: 1, numRuns: 150 });
});

test('an unfinished document of any kind gets advice', () => {
  for (const { apiVersion, kind } of allKinds)
    for (const rest of ['', 'metadata:\n', 'spec: {}\n', 'metadata:\n  name: a\nspec:\n  template:\n    spec:\n']) {
      const text = `apiVersion: ${apiVersion}\nkind: ${kind}\n${rest} a: b: c\n`;
      expect(explainRefusal(text, [{ message: 'YAML: x', at: undefined }]), text).toBeDefined();
    }
});
