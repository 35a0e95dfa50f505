/** The sentences, captions, notes and messages of a story's hops. */

import { expect, test } from 'vitest';
import type { Fact, FactKind } from '../../../../src/sim/cluster/observe/consequences/fact.ts';
import { FAULTS } from '../../../../src/sim/cluster/world.ts';
import { allNotes } from '../../../../src/ui/pictures/slowly/notes.ts';
import { captionAt, sentenceAt } from '../../../../src/ui/pictures/slowly/sentences.ts';
import { trafficAt } from '../../../../src/ui/pictures/slowly/traffic.ts';
import { slowlyWords } from '../../../../src/ui/pictures/slowly/words.ts';
import { withOutcomeOf } from '../../../../src/ui/tutor/modes/lesson/view/held-outcome.ts';
import { fakeLesson } from '../../ink/fake-cluster.ts';
import { remarked } from '../../tutor/modes/lesson/remarks.ts';
import { factOf, hopOf, MANAGER, SCHEDULER, storyWith } from './facts.ts';

/** The kubelet of n1 acts on the pod p1, and so on. */
const kubelets = (kind: FactKind, count: number, detail = '') =>
  Array.from({ length: count }, (_, index) => factOf(kind, `Pod p${index + 1}`, `n${index + 1}/kubelet`, detail));
const bound = (...nodes: string[]) => nodes.map((node, index) => factOf('bound', `Pod p${index + 1}`, SCHEDULER, node));
const user = (kind: FactKind, detail: string, ...objects: string[]) =>
  objects.map((object) => factOf(kind, object, 'laptop/kubectl', detail));
const program = (kind: FactKind, host: string, detail: string) => [
  { ...factOf(kind, 'Pod p1', `${host}/mine.sh`, detail), isProgram: true },
];
const one = (...parts: Parameters<typeof factOf>) => [factOf(...parts)];
const storyOf = (facts: readonly Fact[]) => storyWith([hopOf(...facts)]);

// biome-ignore format: one line for each case
test.each<[Fact[], string, string]>([
  [user('asked', 'scale', 'Deployment web'), 'You ask the API server to scale Deployment web.', 'Pides al API server que escale el Deployment web.'],
  [user('asked', 'other', 'Node a', 'Node b'), 'You ask the API server to change nodes a and b.', 'Pides al API server que cambie los nodos a y b.'],
  [user('stored', 'create', 'Ingress a', 'Ingress b', 'Job c'), 'The API server stores Ingresses a and b and Job c in etcd, and answers you.', 'El API server guarda los Ingress a y b y el Job c en etcd y te responde.'],
  [user('stored', 'delete', 'Pod a'), 'The API server stores the deletion in etcd, and answers you.', 'El API server guarda el borrado en etcd y te responde.'],
  [user('stored', 'evict', 'Pod a'), 'The API server stores the deletion in etcd, and answers you.', 'El API server guarda el borrado en etcd y te responde.'],
  [user('stored', 'scale', 'Pod a'), 'The API server stores the change in etcd, and answers you.', 'El API server guarda el cambio en etcd y te responde.'],
  [user('refused', 'it\n  exists.', 'Pod a'), 'The API server refuses: “it exists”.', 'El API server se niega: «it exists».'],
  [user('unanswered', 'timeout', 'Pod a'), 'You get no answer: “timeout”.', 'No recibes respuesta: «timeout».'],
  [one('created', 'Pod web-7d4b9c6f5-jw7zc', MANAGER, 'ReplicaSet'), 'The ReplicaSet controller creates pod web-…-jw7zc.', 'El controlador de ReplicaSet crea el pod web-…-jw7zc.'],
  [one('created', 'Job web-7d4b9c6f5-jw7zc'), 'The controller manager creates Job web-7d4b9c6f5-jw7zc.', 'El controller manager crea el Job web-7d4b9c6f5-jw7zc.'],
  [kubelets('created', 2, 'Node'), 'The kubelets of n1 and n2 create pods p1 and p2.', 'Los kubelets de n1 y n2 crean los pods p1 y p2.'],
  [[...one('deleted', 'Pod a', 'cp-1/kube-apiserver'), ...one('deleted', 'Pod b', 'cp-2/kube-apiserver')], 'The API server deletes pods a and b.', 'El API server borra los pods a y b.'],
  [kubelets('deleted', 2), 'The kubelets of n1 and n2 delete pods p1 and p2.', 'Los kubelets de n1 y n2 borran los pods p1 y p2.'],
  [kubelets('removed', 1), 'The kubelet of n1 removes pod p1 from the API for good.', 'El kubelet de n1 quita el pod p1 de la API para siempre.'],
  [kubelets('removed', 2), 'The kubelets of n1 and n2 remove pods p1 and p2 from the API for good.', 'Los kubelets de n1 y n2 quitan los pods p1 y p2 de la API para siempre.'],
  [one('scaled', 'ReplicaSet web', MANAGER, '2 3'), 'The Deployment controller scales ReplicaSet web from 2 to 3.', 'El controlador de Deployment escala el ReplicaSet web de 2 a 3.'],
  [one('scaled', 'Deployment web', MANAGER, '2 3'), 'The controller manager scales Deployment web from 2 to 3.', 'El controller manager escala el Deployment web de 2 a 3.'],
  [one('phase', 'Namespace a', MANAGER, 'Active'), 'The controller manager marks Namespace a as Active.', 'El controller manager marca el Namespace a como Active.'],
  [bound('n2', 'n1', 'n3'), 'The scheduler chooses n2 for p1, n1 for p2 and n3 for p3.', 'El scheduler elige n2 para p1, n1 para p2 y n3 para p3.'],
  [bound('n2', 'n1', 'n1'), 'The scheduler chooses n1 and n2 for p1, p2 and p3.', 'El scheduler elige n1 y n2 para p1, p2 y p3.'],
  [bound('n1', 'n2', 'n3', 'n4'), 'The scheduler chooses n1, n2 and 2 more for p1, p2 and 2 more.', 'El scheduler elige n1, n2 y 2 más para p1, p2 y 2 más.'],
  [program('bound', 'laptop', 'n1'), 'mine.sh binds pod p1 to n1.', 'mine.sh asigna el pod p1 a n1.'],
  [program('ran', 'n1', 'iptables'), 'mine.sh on n1 runs iptables.', 'mine.sh en n1 ejecuta iptables.'],
  [one('deleted', 'Pod a', 'laptop/helm'), 'helm on laptop deletes pod a.', 'helm en laptop borra el pod a.'],
  [kubelets('pulling', 1, 'redis'), 'The kubelet of n1 has to pull redis first.', 'El kubelet de n1 tiene que descargar primero redis.'],
  [[...one('pulling', 'Pod a', 'n2/kubelet', 'redis'), ...kubelets('pulling', 1, 'nginx')], 'The kubelets of n1 and n2 have to pull nginx and redis first.', 'Los kubelets de n1 y n2 tienen que descargar primero nginx y redis.'],
  [kubelets('started', 1), 'The kubelet of n1 starts pod p1.', 'El kubelet de n1 arranca el pod p1.'],
  [kubelets('started', 3), 'The kubelets of n1, n2 and n3 start pods p1, p2 and p3.', 'Los kubelets de n1, n2 y n3 arrancan los pods p1, p2 y p3.'],
  [kubelets('stopping', 1), 'The kubelet of n1 stops pod p1.', 'El kubelet de n1 detiene el pod p1.'],
  [kubelets('stopping', 4), 'The kubelets of 4 nodes stop pods p1, p2 and 2 more.', 'Los kubelets de 4 nodos detienen los pods p1, p2 y 2 más.'],
  [kubelets('ended', 1, 'OOMKilled'), 'A container of pod p1 ends: OOMKilled.', 'Termina un contenedor en el pod p1: OOMKilled.'],
  [kubelets('ready', 1), 'The kubelet of n1 reports pod p1 as Ready.', 'El kubelet de n1 marca el pod p1 como listo.'],
  [kubelets('ready', 2), 'The kubelets of n1 and n2 report pods p1 and p2 as Ready.', 'Los kubelets de n1 y n2 marcan los pods p1 y p2 como listos.'],
  [kubelets('unready', 2), 'The kubelets of n1 and n2 mark pods p1 and p2 as not Ready.', 'Los kubelets de n1 y n2 marcan los pods p1 y p2 como no listos.'],
  [one('unready', 'Pod a'), 'The controller manager marks pod a as not Ready.', 'El controller manager marca el pod a como no listo.'],
  [one('unready', 'Node n1', 'n1/kubelet'), 'The kubelet of n1 marks node n1 as not Ready.', 'El kubelet de n1 marca el nodo n1 como no listo.'],
  [one('unready', 'Node n1'), 'The controller manager has heard nothing from n1: NotReady.', 'El controller manager no sabe nada de n1: NotReady.'],
  [one('joined', 'Pod a', MANAGER, 'web'), 'The EndpointSlice controller adds pod a to Service web.', 'El controlador de EndpointSlice añade el pod a al Service web.'],
  [one('left', 'Pod a', MANAGER, 'web'), 'The EndpointSlice controller takes pod a out of Service web.', 'El controlador de EndpointSlice saca el pod a del Service web.'],
  [one('rules', 'Service web', 'n1/kube-proxy'), 'kube-proxy rewrites the rules for Service web on n1.', 'kube-proxy reescribe en n1 las reglas para el Service web.'],
  [one('warning', 'Pod a', SCHEDULER, 'no cpu. preemption: none.'), 'The scheduler finds no node for pod a: “no cpu”.', 'El scheduler no encuentra nodo para el pod a: «no cpu».'],
  [kubelets('warning', 1, 'bad'), 'The kubelet of n1 reports a problem with pod p1: “bad”.', 'El kubelet de n1 avisa de un problema con el pod p1: «bad».'],
  [kubelets('warning', 2, 'bad'), 'The kubelets of n1 and n2 report a problem with pods p1 and p2: “bad”.', 'Los kubelets de n1 y n2 avisan de un problema con los pods p1 y p2: «bad».'],
  [one('leader', ' etcd', 'cp-2/etcd'), 'etcd on cp-2 becomes the leader.', 'etcd en cp-2 pasa a ser el líder.'],
  [one('programEnded', ' etcd', 'cp-2/etcd'), 'The process of etcd on cp-2 ends.', 'Termina el proceso de etcd en cp-2.'],
  [one('programStarted', ' etcd', 'cp-2/etcd'), 'A new process of etcd on cp-2 starts.', 'Arranca un proceso nuevo de etcd en cp-2.'],
  [one('balanced', ' cp-1', 'lb/haproxy', 'up'), 'The load balancer sends requests to cp-1 again.', 'El balanceador vuelve a enviar peticiones a cp-1.'],
  [one('balanced', ' cp-1', 'lb/haproxy', 'down'), 'The load balancer stops sending requests to cp-1.', 'El balanceador deja de enviar peticiones a cp-1.'],
])('a hop is told in both languages (%#)', (facts, english, spanish) => {
  expect([sentenceAt(storyOf(facts), 0, 'en'), sentenceAt(storyOf(facts), 0, 'es')]).toEqual([english, spanish]);
});

// biome-ignore format: one line for each case
test.each<[Fact[], string, string, string]>([
  [kubelets('started', 1), 'The kubelet starts pod p1.', 'The kubelet starts the pod.', 'El kubelet arranca el pod.'],
  [kubelets('started', 2), 'The kubelets start 2 pods.', 'The kubelets start 2 pods.', 'Los kubelets arrancan 2 pods.'],
  [bound('n1', 'n2'), 'The scheduler chooses n1 and n2 for 2 pods.', 'The scheduler chooses a node for 2 pods.', 'El scheduler elige un nodo para 2 pods.'],
  [program('bound', 'n1', 'n2'), 'mine.sh on n1 binds pod p1 to n2.', 'mine.sh binds the pod to a node.', 'mine.sh asigna el pod a un nodo.'],
  [[...one('deleted', 'Pod a', 'n1/agent'), ...one('deleted', 'Pod a', 'n2/agent')], 'agent on 2 nodes deletes pod a.', 'agent on 2 nodes deletes the pod.', 'agent en 2 nodos borra el pod.'],
])('a shorter sentence has only counts, or only kinds (%#)', (facts, counts, kinds, spanish) => {
  const story = storyOf(facts);
  const told = [sentenceAt(story, 0, 'en', 'counts'), sentenceAt(story, 0, 'en', 'kinds'), sentenceAt(story, 0, 'es', 'kinds')];
  expect(told).toEqual([counts, kinds, spanish]);
});

const fault = { kind: 'power', host: 'n1' };
const power = FAULTS.find(({ kind }) => kind === 'power')!.words.en.what;
test.each([
  [{ type: 'fault', fault, heal: false }, `You inject the fault “power n1”: ${power}.`],
  [{ type: 'fault', fault, heal: true }, 'You heal the fault “power n1”.'],
  [{ type: 'unit', verb: 'stop', unit: 'kubelet' }, 'You ask systemd on n1 to stop kubelet.'],
  [{ type: 'signal', signal: 'SIGKILL', process: 'n1/pod/etcd' }, 'You send SIGKILL to etcd on n1.'],
  [{ type: 'write-file', path: '/etc/hosts' }, 'You change /etc/hosts on n1.'],
  [{ type: 'run' }, 'You change something on n1, without the API server.'],
])('the change %j on a machine is told', (direct, sentence) => {
  const story = storyWith([{ kind: 'direct', facts: [], atUs: 0 }], { change: { direct, hosts: ['n1'] } });
  expect([sentenceAt(story, 0, 'en'), sentenceAt(story, 1, 'en')]).toEqual([sentence, '']);
});

const startAt = (seconds: number) => hopOf(factOf('started', 'Pod a', 'n1/kubelet', '', seconds));

test.each([
  [1.9, 'The'],
  [2, 'After 2 s, the'],
  [119, 'After 119 s, the'],
  [120, 'After 2 min, the'],
])('a hop that comes %d s later begins with “%s”', (seconds, start) => {
  const story = storyWith([startAt(10), startAt(10 + seconds)]);
  expect(sentenceAt(story, 1, 'en')).toBe(`${start} kubelet of n1 starts pod a.`);
  expect(sentenceAt(story, 1, 'en', 'kinds')).toBe('The kubelet starts the pod.');
});

test('neither the first hop nor the repetition mentions a wait', () => {
  const story = storyWith([startAt(10), { ...startAt(60), kind: 'again' }]);
  const told = [0, 1].map((index) => sentenceAt(story, index, 'en'));
  expect(told).toEqual(['The kubelet of n1 starts pod a.', 'The same steps follow for pod a.']);
});

const long = 'x'.repeat(70);
test.each([
  [one('started', `Pod ${'a'.repeat(32)}`, 'n1/kubelet'), `The kubelet of n1 starts pod ${'a'.repeat(32)}.`],
  [one('started', `Pod ${'a'.repeat(33)}`, 'n1/kubelet'), `The kubelet starts pod ${'a'.repeat(33)}.`],
  [one('started', `Pod ${long}`, 'n1/kubelet'), 'The kubelet starts the pod.'],
  [one('warning', 'Pod a', 'n1/kubelet', long), 'It reports a problem in an event.'],
  [one('warning', 'Pod a', SCHEDULER, long), 'The scheduler finds no node, so the pods wait.'],
])('a caption is the fullest sentence that fits into 66 cells (%#)', (facts, sentence) => {
  expect(captionAt(storyOf(facts), 0, 'en')).toBe(`1/1 ${sentence}`);
});

test('the notes have a title, and say once that the rest has not happened yet', () => {
  const { ahead, nothing, partial } = slowlyWords.en;
  const hops = [14, 15, 16, 17].map(startAt);
  const [first, second, third, fourth] = [1, 2, 3, 4].map(
    (number) => `**${number}/4** The kubelet of n1 starts pod a.`,
  );
  const story = storyWith(hops, { change: { line: 'kubectl  run\na' }, nowUs: 5e6 });
  const notes = ['**Slowly:** kubectl run a', first, second, `*${ahead}*`, third, fourth];
  expect(allNotes(story, 'en')).toEqual(notes);
  expect(allNotes({ ...story, isPartial: true }, 'en')).toEqual([...notes, `*${partial}*`]);
  expect(allNotes(undefined, 'en')).toEqual([nothing]);
  const film = { ...story, kind: 'film', hops: [{ atUs: 16e6, sentence: 'One.' }] } as never;
  expect(allNotes(film, 'en')).toEqual([notes[0], `*${ahead}*`, '**1/1** One.']);
});

test("a hop's messages fly for 1.2 s, one on each connection", () => {
  const hop = { from: 'api', to: 'n1/kubelet', act: 'isNew', object: '' } as const;
  const [fact] = kubelets('started', 1);
  const told = hopOf({ ...fact!, hop }, { ...fact!, hop }, fact!);
  const story = storyWith([told, { ...told, kind: 'again' }]);
  const at = (index: number, shownMs: number) => trafficAt(story, { index, shownMs } as never, 'en');
  expect(at(0, 300)).toMatchObject({ flying: [hop], progress: 0.25, arrived: [], replayed: { index: 0, count: 2 } });
  expect(at(0, 300)?.replayed?.targets[0]).toBe('pod/default/p1');
  expect(at(1, 5_000)).toMatchObject({ flying: [], progress: 1 });
  expect(at(2, 0)).toBeUndefined();
});

test('until a replay has shown it, the view keeps the earlier outcome, without what an open goal had found', () => {
  const solved = {
    ...fakeLesson,
    text: 'New.',
    isSolved: true,
    isStepDone: true,
    goals: [],
    ...remarked('shortCut', 'No.'),
  };
  const [open, holding] = fakeLesson.goals;
  const goals = [{ ...open, detail: '' }, holding];
  expect(withOutcomeOf(fakeLesson, solved)).toEqual({ ...fakeLesson, text: 'New.', goals });
  const refused = {
    ...fakeLesson,
    goals: fakeLesson.goals.slice(0, 1).map((goal) => ({ ...goal, reason: 'It runs.' })),
  };
  expect(withOutcomeOf(refused, solved).goals).toEqual([goals[0]]);
});
