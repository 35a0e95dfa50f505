/** `kubectl edit` with the built-in editor, against the simulated API server. */
import { beforeAll, expect, test } from 'vitest';
import { createGateway } from '../../../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../../../src/shell/laptop/prompt/shell.ts';
import { withAdvice } from '../../../../../src/ui/tutor/prompt/coach/manifests.ts';
import { openDocument, type TextDocument } from '../../../../../src/ui/tutor/prompt/text-editor/document.ts';
import { openLaptop, say } from '../../../../shell/laptop/transcript.ts';
import { ctrl, keys, screenOf, type } from './editing.ts';

const laptop = openLaptop({ cluster: 'single', seed: 1, bootSeconds: 60 });
beforeAll(async () => {
  await say(laptop.shell, 'kubectl create deploy web --image=nginx --replicas=0; kubectl expose deploy web --port 80');
  await say(laptop.shell, 'kubectl create cm web --from-literal=a.b=c');
});

/** Saves a mistake, then types `input` into the editor that opens again. */
async function mistake(kind: string, from: string | RegExp, to: string, ...input: string[]) {
  const opened: TextDocument[] = [];
  const edit = async (text: string, path: string) => {
    const document = openDocument(text, path);
    return opened.push(document) === 1 ? text.replace(from, to) : type(document, ...input).closed?.text;
  };
  const output = await say(createShell(createGateway(laptop.world.fork()), { edit }), `kubectl edit ${kind} web`);
  const [first, reopened, ...more] = opened;
  expect([first?.problems, more]).toEqual([[], []]);
  if (reopened === undefined) throw new Error(`the editor did not open again: ${output}`);
  return { reopened, output };
}

test.each<[string, string | RegExp, string, string, string]>([
  ['svc', '- port: 80', '- port: 0', '- port: 0', 'spec.ports[0].port: Invalid value: 0'],
  ['svc', '- port: 80', '- port: "80"', '- port: "80"', 'unrecognized type: int32'],
  ['svc', 'targetPort', 'targtPort', 'targtPort: 80', 'unknown field "spec.ports[0].targtPort"'],
  ['svc', 'type: ClusterIP', 'type: Nodeport', 'type: Nodeport', 'spec.type: Unsupported value'],
  ['svc', '  selector:', ' selector:', 'selector:', 'YAML: did not find expected key'],
  ['svc', '  selector:', '\tselector:', 'selector:', 'YAML: found a tab'],
  ['svc', '  selector:', '  selector', 'selector', "YAML: could not find expected ':'"],
  ['svc', '    protocol', '     protocol', 'protocol: TCP', 'YAML: mapping values are not allowed'],
  ['svc', 'app: web', 'app: a b', 'app: a b', 'metadata.labels: Invalid value: "a b"'],
  ['svc', 'app: web', 'app: 1', 'app: 1', 'json: cannot unmarshal number'],
  ['deploy', 'replicas: 0', 'replicas: two', 'replicas: two', 'unrecognized type: int32'],
  ['deploy', '- image', '  image', 'image: nginx', 'cannot restore slice from map'],
  [
    'deploy',
    '- image: nginx\n        ',
    '- ',
    '- imagePullPolicy: Always',
    'spec.template.spec.containers[0].image: Req',
  ],
  [
    'deploy',
    'resources: {}',
    'resources:\n          limits:\n            cpu: 1\n            memory: 1GB',
    'memory: 1GB',
    'quantities',
  ],
  ['cm', 'a.b: c', 'a.b: 1', 'a.b: 1', 'cannot convert int64 to string'],
])(
  '%s with %j changed to %j: the error is below its line, where the cursor is',
  async (kind, from, to, line, message) => {
    const { reopened, output } = await mistake(kind, from, to, keys.esc);
    const screen = screenOf(reopened, 60, 10);
    const row = screen.findIndex((each) => each.includes('✗'));
    expect(screen[row]).toContain(`✗ ${message}`);
    expect(screen[row - 1]?.replace(/^ *\d+[ →]+/, '')).toBe(line);
    expect(type(reopened, ctrl('k')).cutLines.trim()).toBe(line);
    expect(output).toContain('Edit cancelled, no valid changes were saved.');
  },
);

test.each([
  ['deploy', 'replicas: 0', 'replicas:5', 'the colon needs a space after it: replicas: 5.'],
  ['deploy', 'replicas: 0', 'replicas: "5"', 'replicas takes a whole number, without quotes or a unit.'],
  ['svc', '  selector:', ' selector:', 'selector must begin in the same column as ports on line'],
  ['svc', '    protocol', '     protocol', 'protocol must begin in the same column as port on line'],
  ['svc', 'targetPort', 'targtPort', 'the field is targetPort, not targtPort.'],
  ['cm', 'a.b: c', 'a.b: 1', 'that field takes text, so it needs quotes: a.b: "1".'],
])('%s with %j changed to %j: the tutor says what to change', async (kind, from, to, advice) => {
  const { reopened } = await mistake(kind, from, to, keys.esc);
  expect(withAdvice(reopened, 'Tutor', 'en').problems[0]?.message).toContain(`. Tutor: ${advice}`);
});

test('a value that only the API server can judge gets no advice', async () => {
  const { reopened } = await mistake('svc', '- port: 80', '- port: 0', keys.esc);
  expect(withAdvice(reopened, 'Tutor', 'en').problems).toEqual(reopened.problems);
});

test('an error without a line is on top', async () => {
  const { reopened } = await mistake('svc', /^kind.*\n/m, '', keys.esc);
  expect(screenOf(reopened)[1]).toBe('    ✗ kind not set');
});

test('each unknown field gets its own message, which follows its line', async () => {
  const { reopened } = await mistake('svc', /sessionAffinity(.*\n) {2}type/, 'session$1  typ', keys.esc);
  const screen = screenOf(type(reopened, keys.up, keys.up, ctrl('k')), 80, 55).join('\n');
  expect(screen).toMatch(
    /session: None\n +✗ unknown field "spec.session"\n.*typ: ClusterIP\n +✗ unknown field "spec.typ"/,
  );
});

test("the mistake is corrected in place; the Enter that nano's users type after Y changes nothing", async () => {
  const { output } = await mistake('svc', '- port: 80', '- port: 0', `\r${keys.end}${keys.backspace}81${ctrl('x')}y`);
  expect(output).toContain('service/web edited');
});

test.each([
  ['- port: 80', '- port: 0'],
  ['- port: 80', '- port: "80"'],
  ['targetPort: 80', 'targtPort: 80'],
])('in a List, the error of %s → %s is shown in the item that has it', async (from, to) => {
  const { reopened } = await mistake('svc kubernetes', from, to, ctrl('x'));
  const { cursor, text } = withAdvice(reopened, 'Tutor', 'en');
  expect(text.slice(cursor).split('\n', 1)).toEqual([to]);
});

test('in a List, each invalid item gets its own error', async () => {
  const { reopened } = await mistake('svc kubernetes', /type: ClusterIP/g, 'type: Wrong', ctrl('x'));
  const places = reopened.problems.filter(({ message }) => message.startsWith('spec.type')).map(({ at }) => at);
  expect(places).toEqual([...reopened.text.matchAll(/type: Wrong/g)].map(({ index }) => index));
});
