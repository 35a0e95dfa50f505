/** The errors of `kubectl apply`, from the simulated API server, and the lines at which the page's editor shows them. */
import { beforeAll, expect, test } from 'vitest';
import { applyProblems } from '../../../../../src/lessons/run/manifests/refusals.ts';
import { type Problem, syntaxProblems } from '../../../../../src/lessons/run/manifests/syntax.ts';
import { createGateway } from '../../../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../../../src/shell/laptop/prompt/shell.ts';
import { isManifest } from '../../../../../src/ui/tutor/prompt/text-editor/manifest-files.ts';
import { openLaptop, say } from '../../../../shell/laptop/transcript.ts';

const pod =
  'apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n  containers:\n  - name: main\n    image: nginx\n';
const service = (name: string, port: number) =>
  `---\napiVersion: v1\nkind: Service\nmetadata:\n  name: ${name}\nspec:\n  ports:\n  - port: ${port}\n    targetPort: 80\n`;

const laptop = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
beforeAll(() => say(laptop.shell, 'kubectl run old --image=nginx'));

function byLine(text: string, problems: readonly Problem[]): string[] {
  return problems.map(
    ({ at, message }) => `${at === undefined ? '-' : text.slice(0, at).split('\n').length} ${message}`,
  );
}

async function refusalsOf(text: string): Promise<string[]> {
  const shell = createShell(createGateway(laptop.world.fork()));
  const output = await say(shell, `cat > web.yaml <<'END'\n${text}END\nkubectl apply -f web.yaml`);
  return byLine(text, applyProblems(text, output.replace(/\[exit \d+\]/, '')));
}

test.each([
  ['image:', 'imge:', '8 unknown field "spec.containers[0].imge"'],
  ['    image', '  image', '8 unknown field "spec.image"'],
  ['    image', '   image', '8 YAML: did not find expected key'],
  ['image:', 'image', "8 YAML: could not find expected ':'"],
  ['    image: nginx\n', '', '7 spec.containers[0].image: Required value'],
  ['nginx', '5', '8 json: cannot unmarshal number'],
  ['  - name', '    name', '7 json: cannot unmarshal object'],
  ['Pod', 'Pood', '2 no matches for kind "Pood"'],
  ['  name: web', '  name: web\n  namespace: none', '5 namespaces "none" not found'],
  ['  name: web\n', '', '3 resource name may not be empty'],
  ['nginx', 'nginx\n    resources:\n      limits:\n        cpu: lots', '11 quantities must match'],
  ['kind: Pod\n', '', '- error: error validating "web.yaml"'],
  ['web\nspec:', 'old\nspec:\n  nodName: a', '6 unknown field "spec.nodName"'],
])('replacing %j with %j is reported as %s', async (from, to, start) => {
  const refusals = await refusalsOf(pod.replace(from, to));
  expect(refusals.map((refusal) => refusal.slice(0, start.length))).toEqual([start]);
});

test('each cause is shown at its own line', async () => {
  expect(await refusalsOf(pod.replace('web', 'Web').replace('main', 'Main'))).toEqual([
    expect.stringMatching(/^4 metadata.name: Invalid value/),
    expect.stringMatching(/^7 spec.containers\[0\].name: Invalid value/),
  ]);
});

test('in a file with several objects, the error is shown at the refused one', async () => {
  const text = pod + service('good', 80) + service('bad', 99_999) + service('typo', 80).replace('targetPort', 'target');
  expect(await refusalsOf(text)).toEqual([
    expect.stringMatching(/^25 spec.ports\[0\].port: Invalid value: 99999/),
    '35 unknown field "spec.ports[0].target"',
  ]);
});

test('an accepted file has no problems, also with a warning', async () => {
  expect(await refusalsOf(pod + service('web', 80))).toEqual([]);
  expect(await refusalsOf(pod.replace('web', 'old').replace('main', 'old'))).toEqual([]);
});

test('a syntax error is found in any document, and on the first line', () => {
  const text = `a: b: c\n---\n${pod}---\n# comment\nd: e\n f: g`;
  expect(byLine(text, syntaxProblems(text))).toEqual([
    '1 YAML: mapping values are not allowed in this context',
    '14 YAML: mapping values are not allowed in this context',
  ]);
});

test.each([
  ['/root/web.yaml', '', true],
  ['/root/web.yml', pod, true],
  ['/root/notes.txt', '', false],
  ['/root/settings.yaml', 'colour: red\n', false],
  ['/root/pool/kustomization.yaml', 'kind: Kustomization\n', false],
  ['/root/chart/templates/pod.yaml', pod, false],
  ['/etc/kubernetes/manifests/etcd.yaml', pod, false],
])('whether %s is for kubectl apply', (path, text, expected) => {
  expect(isManifest(text, path)).toBe(expected);
});
