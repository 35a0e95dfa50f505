/** What `slowly` says about real commands. */

import { beforeEach, expect, test } from 'vitest';
import { createRun } from '../../../../src/lessons/run/run.ts';
import { prepare } from '../../../../src/lessons/start/prepare.ts';
import { followInPieces, runAllSteps } from '../../../../src/sim/cluster/world.ts';
import type { Typed } from '../../../../src/ui/pictures/mechanism/change.ts';
import { thingsOf } from '../../../../src/ui/pictures/scene/cluster-scene.ts';
import { allNotes } from '../../../../src/ui/pictures/slowly/notes.ts';
import { findReplay } from '../../../../src/ui/pictures/slowly/replay.ts';
import { sceneAtHop } from '../../../../src/ui/pictures/slowly/scene-at-hop.ts';
import { captionAt, sentenceAt } from '../../../../src/ui/pictures/slowly/sentences.ts';
import { subjectOf } from '../../../../src/ui/pictures/subject/subject.ts';
import { createDemonstrator } from '../../../../src/ui/tutor/modes/lesson/view/demonstrator.ts';
import { lessons } from '../../../lessons/all-lessons.ts';
import { oneIn, sweep, VARIATION } from '../../../support/sweep.ts';

const SECOND = 1_000_000;
const open = (id: string) => prepare(lessons.find((lesson) => lesson.id === id)!);
let prepared: Awaited<ReturnType<typeof open>>;
let typed: Typed[];

async function type(line: string, seconds = 20) {
  typed.push({ line, inputs: prepared.world.inputs.length });
  await prepared.shell.run(line, () => {}, new AbortController().signal);
  prepared.world.advance(seconds * SECOND);
}
function story(isSecret = false) {
  const replay = runAllSteps(findReplay(subjectOf(prepared.world, undefined, 'en'), typed, isSecret));
  return replay?.kind === 'story' ? replay : undefined;
}
const kinds = (isSecret = false) =>
  story(isSecret)
    ?.hops.map(({ kind }) => kind)
    .join(' ');
function sentences(language: 'en' | 'es' = 'en') {
  const found = story()!;
  for (const index of found.hops.keys()) expect(captionAt(found, index, language).length).toBeLessThanOrEqual(66);
  return found.hops.map((_, index) => sentenceAt(found, index, language));
}

beforeEach(async () => {
  prepared = await open('press-enter');
  typed = [];
});
const withWeb = () =>
  type('kubectl uncordon node-1 node-2 node-3; kubectl apply -f web.yaml; kubectl expose deploy web');

test('a container that a command has ended is restarted, and a command that ends nothing has no story', async () => {
  await type('kubectl uncordon node-1; kubectl run site --image=nginx:1.27');
  await type('kubectl exec site -- ls');
  expect(kinds()).toMatch(/^asked/);
  await type('kubectl exec site -- nginx -s stop');
  expect(kinds()).toMatch(/^ended .*started/);
});

test('no pod stands on a node before the hop in which the scheduler chooses', async () => {
  await withWeb();
  await type('kubectl scale deployment web --replicas=0');
  await type('kubectl scale deployment web --replicas=3');
  const found = story()!;
  const chosenAt = found.hops.findIndex(({ kind }) => kind === 'bound');
  const world = found.start.fork();
  const countsAt = (index: number) => {
    runAllSteps(followInPieces(world, found.inputs, found.hops[index]!.atUs));
    const { nodes, plane } = sceneAtHop(subjectOf(world, undefined, 'en'), found, index);
    return { placed: nodes.flatMap(({ pods }) => pods.listed).length, waiting: plane.waiting.total };
  };
  expect([countsAt(chosenAt - 1), countsAt(chosenAt)]).toEqual([
    { placed: 0, waiting: 3 },
    { placed: 3, waiting: 0 },
  ]);
});

test(
  'a new replica goes from the user to kube-proxy, also when the trace has long forgotten it',
  VARIATION,
  async () => {
    await withWeb();
    await type('kubectl scale deployment web --replicas=4', 900);
    await type('kubectl get pods; kubectl exec deploy/web -- ls; echo note > note.txt', 0);
    const hash = prepared.world.hashState();
    expect(
      sentences().map((line) =>
        line
          .replace(/web-…-\w+/, 'POD')
          .replace(/web-\w+/, 'SET')
          .replace(/node-\d/, 'NODE'),
      ),
    ).toEqual([
      'You ask the API server to scale Deployment web.',
      'The API server stores the change in etcd, and answers you.',
      'The Deployment controller scales ReplicaSet SET from 3 to 4.',
      'The ReplicaSet controller creates pod POD.',
      'The scheduler chooses NODE for POD.',
      'The kubelet of NODE starts pod POD.',
      'The kubelet of NODE reports pod POD as Ready.',
      'The EndpointSlice controller adds pod POD to Service web.',
      'kube-proxy rewrites the rules for Service web on the nodes.',
    ]);
    const [, node, end] = /elige (\S+) para web-…-(\w+)/.exec(sentences('es').join()) ?? [];
    expect(story()?.hops.map(({ facts }) => facts[0]?.hop?.to.replace('cp-1/', ''))).toEqual([
      ...['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-controller-manager', 'kube-scheduler'],
      ...[`${node}/kubelet`, 'kube-apiserver', 'kube-controller-manager', expect.stringContaining('kube-proxy')],
    ]);
    expect(prepared.world.hashState()).toBe(hash);
    const pods: string[] = [];
    await prepared.shell.run('kubectl get pods -o wide', (text) => pods.push(text), new AbortController().signal);
    expect(pods.join('')).toMatch(new RegExp(`-${end} .* ${node} `));
  },
);

test.each(
  sweep<[string, RegExp]>(
    [
      ['kubectl run one --image=redis:7', /^asked stored bound pulling started ready$/],
      ['kubectl delete pod -l app=web', /^asked stored .*created .*bound .*ready joined/],
      ['kubectl set image deploy/web web=nginx:1.28', /^asked stored created created bound .*deleted.* again$/],
      ['kubectl drain node-1 --ignore-daemonsets', /^asked stored asked stored .*created .*bound .*ready/],
      [
        'fault inject power node-2',
        /^direct unready unready left rules deleted created bound started ready joined rules$/,
      ],
    ],
    oneIn(5),
  ),
)('%s has between 6 and 15 hops', async (line, expected) => {
  await withWeb();
  await type(line, 0);
  expect(kinds()).toMatch(expected);
  expect(story()?.hops.length).toBeLessThanOrEqual(15);
  expect(story()?.hops.length).toBeGreaterThanOrEqual(6);
});

test('in the scene, each hop lights the place that acts, with a sentence that fits its row', async () => {
  await withWeb();
  await type('kubectl scale deployment web --replicas=9');
  const found = story()!;
  const hops = found.hops.map(({ atUs }, index) => {
    runAllSteps(followInPieces(found.start, found.inputs, atUs));
    const scene = sceneAtHop({ world: found.start, language: 'es', focus: undefined }, found, index);
    const [{ at, text } = { at: '', text: '' }] = scene.notes;
    const place = thingsOf(scene).find(({ key }) => key === at);
    return `${place?.name.replace(/-\d/, '')}: ${text}`;
  });
  expect(hops).toMatchInlineSnapshot(`
    [
      "kubectl: 1/9 Pides al API server que escale el Deployment web.",
      "etcd: 2/9 El API server guarda el cambio en etcd y te responde.",
      "controllers: 3/9 El controlador de Deployment escala el ReplicaSet de 3 a 9.",
      "controllers: 4/9 El controlador de ReplicaSet crea 6 pods.",
      "scheduler: 5/9 El scheduler elige node-1, node-2 y node-3 para 6 pods.",
      "kubelet: 6/9 Los kubelets arrancan 6 pods.",
      "kubelet: 7/9 Los kubelets marcan 6 pods como listos.",
      "controllers: 8/9 El controlador de EndpointSlice añade 6 pods al Service web.",
      "kube-proxy: 9/9 kube-proxy reescribe en los nodos las reglas para el Service.",
    ]
  `);
});

test('it says where it runs ahead of the cluster', VARIATION, async () => {
  await withWeb();
  await type('fault inject power node-2', 100);
  const notes = allNotes(story(), 'en');
  expect(notes[notes.findIndex((note) => note.includes('has not happened yet')) + 1]).toContain('After 5 min');
});

test('a pod that crashes all the time is no consequence of another change', VARIATION, async () => {
  await withWeb();
  await type('kubectl run crash --image=busybox -- false', 5);
  expect(kinds()).toContain('ended');
  await type('kubectl create configmap settings', 60);
  expect(kinds()).toBe('asked stored');
});

test('a refusal is the whole story', async () => {
  await type('kubectl create namespace default');
  expect(sentences()[1]).toBe('The API server refuses: “namespaces "default" already exists”.');
});

test("it neither plays a lesson's setup nor names the cause of a secret task", async () => {
  await type('kubectl get nodes');
  expect(story()).toBeUndefined();
  await type('kubectl apply -f web.yaml');
  expect(sentences().at(-1)).toMatch(/^The scheduler finds no node .* unschedulable/);
  expect(kinds(true)).toBe('asked stored created created');
});

test('a handout has the sentences below the word', async () => {
  const demonstrate = createDemonstrator(createRun(lessons.find(({ id }) => id === 'press-enter')!, prepared), 'es');
  const text: string[] = [];
  for (const line of ['kubectl apply -f web.yaml', 'despacio']) await demonstrate(line, (more) => text.push(more));
  expect(text.join('')).toMatch(/\$ despacio\n1\. Pides al API server que cree el Deployment web\.\n2\. /);
});

test('a hop in which the scheduler finds no node is shown before any pod has one', VARIATION, async () => {
  await type('kubectl apply -f web.yaml');
  await type('kubectl uncordon node-1');
  const found = story()!;
  const index = found.hops.findIndex(({ kind }) => kind === 'warning');
  const firstBinding = found.hops.find(({ kind }) => kind === 'bound')?.facts[0];
  expect(found.hops[index]?.atUs).toBeLessThan(firstBinding?.atUs ?? 0);
  expect(captionAt(found, index, 'en')).toContain('finds no node');
});
