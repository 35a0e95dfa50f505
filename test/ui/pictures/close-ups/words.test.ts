/** The words that depend on a number or a flag. The tests of the pictures show most of the English ones. */

import { expect, test } from 'vitest';
import { controllerWords } from '../../../../src/ui/pictures/close-ups/controller/words.ts';
import { etcdWords } from '../../../../src/ui/pictures/close-ups/etcd/words.ts';
import { kubeletWords } from '../../../../src/ui/pictures/close-ups/kubelet/words.ts';
import { packetWords } from '../../../../src/ui/pictures/close-ups/packet/words.ts';
import { schedulerWords } from '../../../../src/ui/pictures/close-ups/scheduler/words.ts';

test('the words of etcd follow their numbers', () => {
  const { leads, revisions, steps, writtenOn } = etcdWords.es;
  expect([
    leads('a', 2, 1, 1),
    leads('a', 2, 2, 3),
    writtenOn(1, 3, 2),
    writtenOn(2, 3, 2),
    revisions.clientsAhead(1),
    ...[0, 1, 2].map((behind) => steps.starts('a', behind)),
    steps.works(2, 3, 0),
    steps.works(3, 3, 1),
    etcdWords.en.leads('a', 2, 1, 1),
    etcdWords.en.steps.starts('a', 0),
    etcdWords.en.revisions.clientsAhead(1),
    ...[9_999, 10_000].map(etcdWords.en.remarks.behind),
  ]).toEqual([
    'a lidera en solitario el mandato 2',
    'a lidera el mandato 2, con 2 de 3 miembros',
    'en 1 de 3, necesita 2',
    'en 2 de 3, sin confirmar',
    '1 cliente ha visto revisiones a las que etcd no ha llegado',
    'a arranca con el log de su disco.',
    'a arranca con el log de su disco: le falta 1 entrada.',
    'a arranca con el log de su disco: le faltan 2 entradas.',
    '2 de 3 es mayoría: se puede escribir, ya sin margen.',
    '3 de 3 es mayoría: se puede escribir, con 1 miembro de margen.',
    'a leads alone in term 2',
    'a starts with the log on its disk.',
    '1 client has seen revisions that etcd has not reached',
    '9999 entries behind',
    '10000 behind',
  ]);
});

test('the words of a controller follow its numbers and actions', () => {
  const { ago, corrected, created, deleted, differs, loop, narration } = controllerWords.es;
  const wrote = (verb: string, fields: object = {}) =>
    narration.wrote({ verb, kind: 'Pod', count: 2, ...fields } as never);
  expect([
    differs(1),
    differs(-2),
    corrected('web', 3, 1),
    corrected('web', 1, 3),
    [1, 2].map(created).join(),
    [1, 2].map(deleted).join(),
    ago(119),
    ago(120),
    loop.absent('web', 0),
    loop.absent('web', 2),
    narration.absent(0),
    narration.absent(1),
    narration.refused(0),
    narration.refused(403),
    ...['listed', 'deleted'].map((type) => narration.heard({ type, kind: 'Pod' } as never)),
    narration.compared(3, 1),
    narration.compared(2, 3),
    narration.compared(2, 2),
    narration.rolled(1, 2),
    narration.rolled(2, 1),
    wrote('scale', { replicas: { from: 1, to: 2 } }),
    wrote('release'),
    wrote('adopt'),
    wrote('create'),
    controllerWords.en.ago(119),
    controllerWords.en.ago(120),
    controllerWords.en.narration.compared(2, 2),
    controllerWords.en.narration.rolled(2, 1),
    controllerWords.en.narration.absent(0),
  ]).toEqual([
    '1 por crear',
    '2 por borrar',
    'web pedía 3 pods y tenía 1: creó 2',
    'web pedía 1 pod y tenía 3: borró 2',
    'creado,creados',
    'borrado,borrados',
    'hace 119 s',
    'hace 2 min',
    'no hay web',
    'no hay web, quedan 2 pods',
    'La carga de trabajo ya no existe, y sus pods tampoco.',
    'La carga de trabajo ya no existe, y aún queda 1 pod.',
    'La escritura no recibe respuesta.',
    'El API server rechaza la escritura con 403.',
    'No oyó nada mientras no estaba: lista lo que existe ahora.',
    'El watch avisa a este controlador: un pod se borró.',
    'Cuenta de nuevo: pide 3 y tiene 1, así que faltan 2.',
    'Cuenta de nuevo: pide 2 y tiene 3, así que sobra 1.',
    'Cuenta de nuevo: pide 2 y tiene 2, pero un pod debe cambiar.',
    'Hay margen, así que el ReplicaSet nuevo crece de 1 a 2.',
    'Ya puede quitar pods antiguos: su ReplicaSet baja de 2 a 1.',
    'Escala un ReplicaSet de 1 a 2, sin tocar ningún pod.',
    'Quita la ownerReference de 2 pods, y no detiene nada.',
    'Adopta 2 pods escribiendo una ownerReference.',
    'Pide al API server crear 2 pods.',
    '119 s ago',
    '2 min ago',
    'It counts afresh: 2 wanted, 2 found, but a pod must change.',
    'It can spare old pods now: their ReplicaSet goes from 2 to 1.',
    'The workload is gone, and so are its pods.',
  ]);
});

test('the words of the scheduler follow their numbers', () => {
  const { fitsNowhere, free, preempts, steps } = schedulerWords.es;
  expect([
    fitsNowhere('a', 1),
    fitsNowhere('a', 2),
    free('1 CPU'),
    free('1.5 CPU'),
    preempts('node-1', ''),
    preempts('node-1', 'b'),
    steps.sum(0, 2),
    steps.sum(1, 2),
    schedulerWords.en.fitsNowhere('a', 1),
  ]).toEqual([
    'a no cabe en ningún nodo',
    'a no cabe en ninguno de los 2 nodos',
    '1 CPU libre',
    '1.5 CPU libres',
    'Se está haciendo sitio en node-1.',
    'Se está haciendo sitio en node-1: se desaloja a b.',
    'En total, 2 pods siguen en Pending.',
    'Cada pod se asigna por separado: 1 tiene nodo, 2 en Pending.',
    'a fits on no node',
  ]);
});

test('the words of the kubelet follow its terms', () => {
  const { inApi, overLimit, situations } = kubeletWords.es;
  const say = (kind: keyof typeof situations, fields: object) => {
    const {
      label,
      why = [],
      sentence,
    } = situations[kind]({
      pod: 'web',
      image: 'nginx',
      exit: 'exit 1',
      wait: 10,
      left: 0,
      failures: 1,
      threshold: 3,
      ...fields,
    } as never);
    return [label, ...why, sentence].filter(Boolean).join(' | ');
  };
  expect([
    kubeletWords.en.oldLease(599),
    kubeletWords.en.oldLease(600),
    inApi('absent', true),
    inApi('evicted', false),
    overLimit(''),
    overLimit('1Gi'),
    say('network', { ip: '10.0.0.2' }),
    say('network', {}),
    say('crashBackOff', {}),
    say('crashBackOff', { left: 1 }),
    say('probeFails', { probe: 'readiness' }),
    say('probeFails', { probe: 'liveness' }),
    say('exited', {}),
    say('exited', { isOomKilled: true }),
    say('sigterm', {}),
    say('sigterm', { cause: 'falló liveness' }),
    say('stopped', {}),
    say('stopped', { isKilled: true }),
    say('failed', {}),
    say('failed', { reason: 'Evicted' }),
  ]).toEqual([
    'Lease 599 s old',
    'Lease 10 min old',
    'no está en la API, pero aquí sigue corriendo',
    'desalojado en la API',
    'sin memoria',
    'límite de 1Gi',
    '10.0.0.2 | El plugin CNI da al sandbox su dirección, 10.0.0.2.',
    'hostNetwork | Con hostNetwork, el sandbox usa la dirección del nodo.',
    'exit 1 | CrashLoopBackOff 10 s: otra vez pronto | Termina una y otra vez; el kubelet espera 10 s: CrashLoopBackOff.',
    'exit 1 | CrashLoopBackOff 10 s: otra vez en 1 s | Termina una y otra vez; el kubelet espera 10 s: CrashLoopBackOff.',
    'falla | la sonda de readiness falló 1 de 3 veces | luego no estará listo | Falla la sonda de readiness. Con 3 fallos, deja de estar listo.',
    'falla | la sonda de liveness falló 1 de 3 veces | luego se reinicia | Falla la sonda de liveness. Con 3 fallos, se mata el contenedor.',
    'exit 1 | El proceso del contenedor termina (exit 1).',
    'exit 1 | El contenedor usa demasiada memoria, así que el kernel lo mata.',
    'SIGTERM | debe terminar: SIGKILL en 0 s | El proceso recibe SIGTERM y tiene el resto del periodo de gracia.',
    'SIGTERM | falló liveness | debe terminar: SIGKILL en 0 s | Como falló liveness, el contenedor recibe SIGTERM.',
    'exit 1 | el pod se está quitando | Ya no corre nada. El kubelet quita el sandbox y los volúmenes.',
    'exit 1 | terminado con SIGKILL | el pod se está quitando | El proceso no terminó por sí solo: SIGKILL lo mata (exit 137).',
    'exit 1 | no se reinicia | web falló definitivamente: exit 1.',
    'Failed | Evicted | no se reinicia | web falló definitivamente: Evicted.',
  ]);
});

test('the words of kube-proxy follow their numbers', () => {
  const { changes, spreads, stale } = packetWords.es;
  const inBothNumbers = (number: number) => [
    spreads('web', 'node-1', number),
    stale('web', 'node-1', number, 2),
    changes.writes(number),
    changes.inStepAfterLoss(number),
  ];
  expect([...inBothNumbers(1), ...inBothNumbers(2), packetWords.en.stale('web', 'node-1', 2, 2)]).toEqual([
    'node-1 envía todas las conexiones de web a 1 endpoint',
    '1 de 2 reglas de web en node-1 está desactualizada',
    'kube-proxy reescribe las reglas: todo va a un endpoint.',
    'Las reglas ya coinciden con la API, pero falló 1 petición.',
    'node-1 reparte las conexiones de web entre 2 endpoints',
    '2 de 2 reglas de web en node-1 están desactualizadas',
    'kube-proxy reescribe las reglas: 1 de cada 2 por endpoint.',
    'Las reglas ya coinciden con la API, pero fallaron 2 peticiones.',
    '2 of 2 rules for web on node-1 are out of date',
  ]);
});
