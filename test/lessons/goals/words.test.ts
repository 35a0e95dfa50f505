/** The sentences that change with a number, or with a part that may be missing. */
import { expect, test } from 'vitest';
import { excerpt, localized, type Sentence } from '../../../src/lessons/goals/lack.ts';
import { named } from '../../../src/lessons/goals/names.ts';

const web = named('deploy', 'web');
const pod = named('pod', 'a');
const robot = named('sa', 'robot');

test.each<[Sentence, string, string]>([
  [(words) => words.podsReady(0, 1), 'No pod is ready.', 'Ningún pod está listo.'],
  [(words) => words.podsReady(0, 2, 'web'), 'No pod of web is ready.', 'Ningún pod de web está listo.'],
  [
    (words) => words.podsReady(1, 2, 'web'),
    'Only 1 of the 2 pods of web is ready.',
    'Solo 1 de los 2 pods de web está listo.',
  ],
  [
    (words) => words.readyCount(3, 5, 'web'),
    'Only 3 pods of web are ready, not 5.',
    'Solo hay 3 pods listos de web, no 5.',
  ],
  [(words) => words.spread(1, 3), 'The pods run on 1 node, not on 3.', 'Los pods están en 1 nodo, no en 3.'],
  [(words) => words.nodesReady(0, 3), 'No node is ready.', 'Ningún nodo está listo.'],
  [(words) => words.nodesReady(2, 3), 'Only 2 of the 3 nodes are ready.', 'Solo 2 de los 3 nodos están listos.'],
  [(words) => words.nodesDown(1, 'a'), 'The node a is not ready.', 'El nodo a no está listo.'],
  [(words) => words.nodesDown(2, 'a, b'), 'The nodes a, b are not ready.', 'Los nodos a, b no están listos.'],
  [
    (words) => words.replicas(web, 1, 2),
    'The Deployment web has 1 pod, not 2.',
    'El Deployment web tiene 1 pod, no 2.',
  ],
  [(words) => words.asksFor(web, 2), 'The Deployment web wants 2 pods.', 'El Deployment web pide 2 pods.'],
  [
    (words) => words.asksFor(web, 1, 0),
    'The Deployment web wants 1 pod, not 0.',
    'El Deployment web pide 1 pod, no 0.',
  ],
  [
    (words) => words.updated(1, 2, 'web'),
    'Only 1 of the 2 pods of web is up to date.',
    'Solo 1 de los 2 pods de web está actualizado.',
  ],
  [
    (words) => words.absent(named('deploy', 'booking', 'shop')),
    'There is no Deployment booking in the namespace shop.',
    'No existe el Deployment booking en el namespace shop.',
  ],
  [(words) => words.absent(named('horizontalpodautoscaler', 'web')), 'There is no HPA web.', 'No existe el HPA web.'],
  [(words) => words.absent(named('netpol', '')), 'There is no NetworkPolicy.', 'No existe ninguna NetworkPolicy.'],
  [
    (words) => words.unreserved(1),
    'The node has 1 pod without a reserved address.',
    'El nodo tiene 1 pod sin dirección reservada.',
  ],
  [
    (words) => words.leaked(2),
    'The node has 2 reserved addresses without a pod.',
    'El nodo tiene 2 direcciones reservadas sin pod.',
  ],
  [
    (words) => words.counted(0, 2, 'pod', 'pods'),
    'No pod is as the goal asks.',
    'No hay ningún pod como pide el objetivo.',
  ],
  [
    (words) => words.counted(1, 2, 'pod', 'pods'),
    'There is 1 pod as the goal asks, not 2.',
    'Hay 1 pod como pide el objetivo, no 2.',
  ],
  [
    (words) => words.counted(3, 2, 'pod', 'pods'),
    'There are 3 pods as the goal asks, not 2.',
    'Hay 3 pods como pide el objetivo, no 2.',
  ],
  [
    (words) => words.stillRunning(2, 'web'),
    'The nodes still run 2 containers of web.',
    'Los nodos todavía ejecutan 2 contenedores de web.',
  ],
  [
    (words) => words.containers(0, 2, 'web'),
    'No container of web is running.',
    'No hay ningún contenedor de web en marcha.',
  ],
  [
    (words) => words.containersOn('web', 'a', 1, 2),
    'The node a runs 1 container of web, not 2.',
    'El nodo a ejecuta 1 contenedor de web, no 2.',
  ],
  [(words) => words.members(2, 3), 'Only 2 of 3 etcd members work.', 'Solo funcionan 2 de los 3 miembros de etcd.'],
  [
    (words) => words.fieldIs(pod, words.field('a'), '1', '2'),
    'In the pod a, the field a is 1, not 2.',
    'En el pod a, el campo a es 1, no 2.',
  ],
  [
    (words) => words.fieldAbsent(robot, words.field('a')),
    'The ServiceAccount robot lacks the field a.',
    'A la ServiceAccount robot le falta el campo a.',
  ],
  [
    (words) => words.fieldNeeds(pod, words.field('a'), 'b'),
    'The pod a lacks the field a, which needs b.',
    'Al pod a le falta el campo a, que necesita b.',
  ],
  [
    (words) => words.changed({ ...named('container', 'app'), of: web }),
    'The container app of the Deployment web was changed, and had to stay as it was.',
    'El contenedor app del Deployment web se modificó, y tenía que quedar como estaba.',
  ],
  [
    (words) => words.present({ ...named('container', 'app'), of: named('file', 'a.yaml') }),
    'The container app in a.yaml still exists.',
    'El contenedor app de a.yaml todavía existe.',
  ],
  [(words) => words.runs(pod, 'sh'), 'The pod a runs sh.', 'El pod a ejecuta sh.'],
  [(words) => words.probes(':80'), 'The readiness probe checks :80.', 'La sonda de readiness comprueba :80.'],
  [
    (words) => words.noPods('a=1,b=2', 'shop'),
    'No pod in the namespace shop has the labels a=1,b=2.',
    'Ningún pod en el namespace shop tiene las etiquetas a=1,b=2.',
  ],
  [
    (words) => words.right('get', 'pods', ''),
    'get pods in the whole cluster',
    'el permiso get sobre pods en todo el clúster',
  ],
  [(words) => words.noFile('/a', 'cp-1'), 'There is no /a on cp-1.', 'No existe /a en cp-1.'],
  [(words) => words.noFile('/a', 'laptop'), 'There is no /a on your laptop.', 'No existe /a en tu laptop.'],
  [(words) => words.notInFile('f', pod), 'The file f describes no pod a.', 'El archivo f no describe el pod a.'],
  [
    (words) => words.frozen('cp-1/etcd'),
    'The process etcd on cp-1 is frozen.',
    'El proceso etcd de cp-1 está congelado.',
  ],
  [(words) => words.pageSays('a'), 'The page says “a”.', 'La página dice «a».'],
  [
    (words) => words.unasked(pod, 'b'),
    'The task does not allow the pod a: it has b.',
    'La tarea no permite el pod a: tiene b.',
  ],
  [(words) => words.status(pod, 'Error'), 'The pod a has the status Error.', 'El pod a está en estado Error.'],
  [(words) => words.notReady(pod, 'why'), 'The pod a is not ready: why', 'El pod a no está listo: why'],
  [
    (words) => words.noPodOn(web, 'a', ''),
    'The Deployment web has no pod on a.',
    'El Deployment web no tiene pod en a.',
  ],
])('sentence %# has the right form in both languages', (sentence, en, es) => {
  expect(localized(sentence)).toEqual({ en, es });
});

test('an excerpt is one line of at most its length', () => {
  expect([' ab\n\tcd ', 'abcdef', 'abc def'].map((text) => excerpt(text, 5))).toEqual(['ab cd', 'abcd…', 'abc…']);
});
