/** The sentences that change with a number, or with a part that may be missing. */
import { expect, test } from 'vitest';
import { excerpt, localized, type Sentence } from '../../../src/lessons/goals/lack.ts';

test.each<[Sentence, string, string]>([
  [(words) => words.podsReady(0, 1), 'No pod is Ready.', 'Ningún pod está Ready.'],
  [(words) => words.podsReady(0, 1, 'web'), 'No pod of web is Ready.', 'Ningún pod de web está Ready.'],
  [(words) => words.podsReady(0, 2), '0 of 2 pods are Ready.', '0 de 2 pods están Ready.'],
  [(words) => words.podsReady(1, 2, 'web'), '1 of 2 web pods is Ready.', '1 de 2 pods de web está Ready.'],
  [(words) => words.spread(1, 3), 'They run on 1 node, not 3.', 'Están en 1 nodo, no en 3.'],
  [(words) => words.spread(2, 3), 'They run on 2 nodes, not 3.', 'Están en 2 nodos, no en 3.'],
  [(words) => words.nodesReady(2, 3), '2 of 3 nodes are Ready.', '2 de 3 nodos están Ready.'],
  [(words) => words.nodesReady(1, 3), '1 of 3 nodes is Ready.', '1 de 3 nodos está Ready.'],
  [(words) => words.replicas('web', '3', '2'), 'web has 3 pods, not 2.', 'web tiene 3 pods, no 2.'],
  [(words) => words.unreserved(2), '2 pods have no reservation of their own.', '2 pods no tienen una reserva propia.'],
  [(words) => words.leaked(2), '2 reserved addresses have no pod.', 'Hay 2 direcciones reservadas sin pod.'],
  [
    (words) => words.counted(3, 2, 'pod', 'pods'),
    'There are 3 such pods, not 2.',
    'Hay 3 pods como pide el objetivo, no 2.',
  ],
  [(words) => words.asksFor('it', 2), 'it asks for 2 pods.', 'it pide 2 pods.'],
  [(words) => words.nodesDown('a'), 'a is not.', 'a no lo está.'],
  [(words) => words.updated('1', '2'), '1 of 2 pods is of the new version.', '1 de 2 pods es de la versión nueva.'],
  [(words) => words.replicas('web', '1', '2'), 'web has 1 pod, not 2.', 'web tiene 1 pod, no 2.'],
  [
    (words) => words.stillRunning(2, 'web'),
    '2 containers of web still run.',
    '2 contenedores de web siguen en marcha.',
  ],
  [(words) => words.containers(0, 2, 'web'), 'No container of web runs.', 'No corre ningún contenedor de web.'],
  [(words) => words.containers(1, 2, 'web'), '1 container of web runs, not 2.', 'Corre 1 contenedor de web, no 2.'],
  [
    (words) => words.containersOn('web', 'a', 1, 2),
    'a runs 1 container of web, not 2.',
    'En a corre 1 contenedor de web, no 2.',
  ],
  [(words) => words.members(2, 3), 'Only 2 of 3 etcd members work.', 'Solo funcionan 2 de los 3 miembros de etcd.'],
  [(words) => words.unreserved(1), '1 pod has no reservation of its own.', '1 pod no tiene una reserva propia.'],
  [(words) => words.leaked(1), '1 reserved address has no pod.', 'Hay 1 dirección reservada sin pod.'],
  [(words) => words.fieldIs('it', 'a', '1', '2'), 'In it, a is 1, not 2.', 'En it, a es 1, no 2.'],
  [(words) => words.fieldAbsent('it', 'a'), 'it has no a.', 'it no tiene a.'],
  [(words) => words.fieldNeeds('it', 'a', 'b'), 'it has no a; it needs b.', 'it no tiene a; necesita b.'],
  [(words) => words.container('app', ''), 'container app', 'el contenedor app'],
  [(words) => words.runs('a', 'sh'), 'a runs sh.', 'a ejecuta sh.'],
  [(words) => words.probes(':80'), 'The readiness probe checks :80.', 'La readiness probe comprueba :80.'],
  [
    (words) => words.counted(0, 2, 'pod', 'pods'),
    'There is no such pod yet.',
    'Aún no hay pods como pide el objetivo.',
  ],
  [
    (words) => words.counted(1, 2, 'pod', 'pods'),
    'There is 1 such pod, not 2.',
    'Hay 1 pod como pide el objetivo, no 2.',
  ],
  [(words) => words.right('get', 'pods', ''), 'get pods in the whole cluster', 'get de pods en todo el clúster'],
  [(words) => words.noFile('/a', 'cp-1'), 'There is no /a on cp-1.', 'No existe /a en cp-1.'],
  [(words) => words.machine('laptop'), 'your laptop', 'tu laptop'],
  [(words) => words.notInFile('f', 'pod/a'), 'f describes no pod/a.', 'f no describe pod/a.'],
  [(words) => words.asksFor('it', 1, 0), 'it asks for 1 pod, not 0.', 'it pide 1 pod, no 0.'],
  [(words) => words.pageSays('a'), 'The page says “a”.', 'La página dice «a».'],
  [(words) => words.object('Pod', 'a', 'shop'), 'Pod a in shop', 'Pod a en shop'],
  [
    (words) => words.unasked('Pod', 'a'),
    'The task does not allow the Pod: it has a.',
    'La tarea no permite Pod: tiene a.',
  ],
  [(words) => words.stateBecause('it', 'Error', ''), 'it is in Error.', 'it está en Error.'],
  [(words) => words.unreadyBecause('it', 'why'), 'it is not Ready: why', 'it no está Ready: why'],
  [(words) => words.noPodOn('it', 'a', ''), 'it has no pod on a.', 'it no tiene pod en a.'],
])('sentence %# has the right form in both languages', (sentence, en, es) => {
  expect(localized(sentence)).toEqual({ en, es });
});

test('an excerpt is one line of at most its length', () => {
  expect([' ab\n\tcd ', 'abcdef', 'abc def'].map((text) => excerpt(text, 5))).toEqual(['ab cd', 'abcd…', 'abc…']);
});
