import { expect, test } from 'vitest';
import { outlineOf } from '../../../../src/ui/pictures/slowly/outline.ts';
import { sentenceAt } from '../../../../src/ui/pictures/slowly/sentences.ts';
import { factOf, hopOf, MANAGER, SCHEDULER, storyWith } from './facts.ts';

const ofPods = (
  kind: Parameters<typeof factOf>[0],
  actorOf: (node: string) => string,
  detail: string,
  seconds: number,
) => hopOf(...['a', 'b', 'c'].map((name) => factOf(kind, `Pod ${name}`, actorOf(`node-${name}`), detail, seconds)));
const kubelet = (node: string) => `${node}/kubelet`;
const bound = ofPods('bound', () => SCHEDULER, 'node-1', 0.4);
const scaling = [
  hopOf(factOf('asked', 'Deployment web', 'laptop/kubectl', 'scale', 0)),
  hopOf(factOf('stored', 'Deployment web', 'cp-1/kube-apiserver', 'scale', 0.1)),
  hopOf(factOf('scaled', 'ReplicaSet web-1', MANAGER, '0 3', 0.2)),
  ofPods('created', () => MANAGER, 'ReplicaSet', 0.3),
  bound,
  ofPods('started', kubelet, '', 1),
  ofPods('ready', kubelet, '', 1.5),
  ofPods('joined', () => MANAGER, 'web', 1.6),
  hopOf(factOf('rules', 'Service web', 'node-1/kube-proxy', '', 2)),
];

function sentencesOf(hops: typeof scaling, language: 'en' | 'es') {
  const story = storyWith(outlineOf(hops), { isOutline: true });
  return story.hops.map((_, index) => sentenceAt(story, index, language));
}

test('the outline of scaling up has four hops, and names no component', () => {
  expect(sentencesOf(scaling, 'en')).toEqual([
    'You ask the control plane to scale Deployment web.',
    'The control plane creates 3 pods, and picks a node for each.',
    'The nodes start 3 pods.',
    'The Service web now sends requests to 3 pods.',
  ]);
  expect(sentencesOf(scaling, 'es')).toEqual([
    'Pides al control plane que escale el Deployment web.',
    'El control plane crea 3 pods y asigna un nodo a cada uno.',
    'Los nodos arrancan 3 pods.',
    'El Service web ya envía peticiones a 3 pods.',
  ]);
});

test('a hop of an outline shows the moment at which the hops that it leaves out are over, and the last one the outcome', () => {
  expect(outlineOf(scaling).map(({ atUs }) => atUs / 1e6)).toEqual([0.2, 0.4, 1.5, 5]);
});

test('pods that existed before are not said to be created when they get a node', () => {
  const created = hopOf(factOf('created', 'Pod other', MANAGER, 'ReplicaSet', 0.3));
  expect(sentencesOf([created, bound], 'en')).toEqual([
    'The control plane creates pod other.',
    'The control plane picks node-1 for 3 pods.',
  ]);
});
