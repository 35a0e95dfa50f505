/** The words on offer after a half-composed line. `composing.test.ts` tries them on real lessons. */
import { expect, test } from 'vitest';
import { laptopPlace } from '../../../../../src/shell/laptop/terminals/place.ts';
import { choicesAfter, withWord } from '../../../../../src/ui/tutor/prompt/shell/composing.ts';

const commands = [
  'kubectl -n shop scale deployment web --replicas=3',
  'kubectl get pods | grep web',
  'kubectl logs $(cat name)',
  "ssh cp-1 'crictl stop ID'",
];
const many = ['pods', ...'abcdefghij'];

test.each([
  ['', [], 'kubectl ssh'],
  ['kubectl ', [], 'get logs scale'],
  ['kubectl get ', ['nodes', 'pods'], 'nodes pods'],
  ['kubectl get ', ['a.yaml'], 'pods'],
  ['kubectl get ', many, 'pods'],
  ['kubectl get ', many.slice(0, 10), 'a b c d e f g h i pods'],
  ['kubectl get pods ', ['web'], ''],
  ['kubectl top ', ['pod', 'node'], 'node pod'],
  ['kubectl scale deployment db ', [], '--replicas='],
  ['kubectl scale job db ', [], ''],
  ['kubectl scale job ', [], 'web'],
  ['kubectl scale deployment web --replicas=', [], '0 1 2 3 4 5 6 7 8 9'],
  ['kubectl scale deployment web --replicas=3 ', [], '-n'],
  ['kubectl logs ', ['web'], 'web'],
  ['kubectl logs ', [], '12ab'],
  ['ssh ', ['cp-1', 'node-1'], 'cp-1 node-1'],
  ['ssh node-1 ', [], 'crictl'],
  ['ssh cp-1 crictl stop ', ['a.yaml'], '12ab'],
])('after %j, with the completions %j, the choices are %j', (line, completions, choices) => {
  expect(choicesAfter(line, { commands, completions, lastOutput: 'ID  NAME\n12ab  web\n' }).join(' ')).toBe(choices);
});

test.each([
  ['a container', { kind: 'container' }, '', 'exit ls'],
  ['a container', { kind: 'container' }, 'ls ', '/data'],
  ['a node', { ...laptopPlace, host: 'cp-1', isNested: true }, '', 'crictl exit kubectl'],
] as const)('in %s, the choices are the commands that work there, and the way out', (_, place, line, choices) => {
  const all = [...commands, 'kubectl exec -it POD -- sh', 'kubectl exec web -- ls /data'];
  expect(choicesAfter(line, { commands: all, completions: [], lastOutput: '', place }).join(' ')).toBe(choices);
});

test.each([
  ['kubectl set image deployment/menu ', 'CONTENEDOR=IMAGEN', 'menu=cafe/menu:2.0', 'menu='],
  ['kubectl create configmap hours ', '--from-literal=KEY=VALUE', '--from-literal=OPEN=8:00', '--from-literal=OPEN='],
  ['kubectl create ingress web ', "--rule='HOST/*=SERVICE:PORT'", '--class=nginx', '--class='],
  ['kubectl taint node node-1 ', 'KEY:EFFECT', 'gpu:NoSchedule', 'gpu:NoSchedule'],
])('after %j, no part of the placeholder %s is offered', (line, placeholder, real, choice) => {
  const sources = { commands: [line + placeholder, line + real], completions: [], lastOutput: '' };
  expect(choicesAfter(line, sources)).toEqual([choice]);
});

test('a space follows a chosen word, unless its value is still to come', () => {
  expect(['pods', '--replicas=', 'pod/'].map((word) => withWord('x ', word))).toEqual([
    'x pods ',
    'x --replicas=',
    'x pod/',
  ]);
});
