/** The trace's own notes in both languages. */
import { expect, test } from 'vitest';
import { messageOf, traceRowsOf } from '../../../../src/sim/cluster/observe/trace.ts';
import type { Note } from '../../../../src/sim/kernel/note.ts';

/** The one row that steps with these notes leave. */
function said(...steps: (readonly Note[])[]) {
  const row = { at: 0, from: '', to: 'n1/etcd', event: {} };
  const kernel = { trace: { rows: steps.map((notes) => ({ row, notes })) }, state: { processes: new Map() } };
  return traceRowsOf({ kernel } as never, 9).flatMap((each) => [each.what, messageOf(each, 'es')]);
}

const [container, pod] = ['c', 'a/p'];

// biome-ignore format: one case in each line
test.each<[Note, string, string]>([
  [{ kind: 'processStarted' }, 'starts', 'arranca'],
  [{ kind: 'processEnded', how: '1' }, 'ends (1)', 'termina (1)'],
  [{ kind: 'wroteAllRules' }, 'writes all of its rules', 'escribe todas sus reglas'],
  [{ kind: 'wroteRules', services: ['a/b', 'a/c'], more: 0 }, 'writes the rules of a/b, a/c', 'escribe las reglas de a/b, a/c'],
  [{ kind: 'wroteRules', services: ['a/b'], more: 2 }, 'writes the rules of a/b and 2 more', 'escribe las reglas de a/b y 2 más'],
  [{ kind: 'admitted', verb: 'create', resource: 'pods', key: pod, user: 'u' }, 'admitted: create pods a/p for u', 'admitido: create pods a/p de u'],
  [{ kind: 'deniedByAdmission', message: 'no' }, 'denied by admission: no', 'rechazado en la admisión: no'],
  [{ kind: 'nodeRegistered', node: 'n1' }, 'node n1 has registered', 'el nodo n1 se registró'],
  [{ kind: 'readinessChanged', container, pod, isReady: true }, 'container c of pod a/p is ready', 'el contenedor c del pod a/p está listo'],
  [{ kind: 'readinessChanged', container, pod, isReady: false }, 'container c of pod a/p is not ready', 'el contenedor c del pod a/p no está listo'],
  [{ kind: 'containerEnded', container, pod, how: 'Error' }, 'container c of pod a/p ended: Error', 'el contenedor c del pod a/p terminó: Error'],
  [{ kind: 'etcdBecameLeader', term: 2 }, 'Became leader at term 2', 'es el líder del mandato 2'],
  [{ kind: 'etcdLostLeadership', term: 2 }, 'Is no longer leader at term 2', 'ya no es el líder del mandato 2'],
  [{ kind: 'etcdReady', member: 'n1' }, 'Ready to serve clients as n1', 'listo para los clientes como n1'],
  ['Started container c', 'Started container c', 'Started container c'],
])('%j is "%s"', (note, english, spanish) => {
  expect(said([note])).toEqual([english, spanish]);
});

test('the notes of one step are joined, and equal steps are counted', () => {
  const notes = ['text', { kind: 'etcdStopped' }] as const;
  expect(said(notes, notes, notes)).toEqual(['text; Stopped ×3', 'text; detenido ×3']);
});
