/** The scene in sentences, for screen readers. A sentence stays the same until its fact changes, so that only news is read again. */

import type { Language } from '../../../sim/lib/language.ts';
import { neutralise } from '../../words/line.ts';
import { describeChart } from '../charts/describe-chart.ts';
import { isFault, type Owner, type Visitor } from '../facts/thing.ts';
import { type Note, thingsOf } from './cluster-scene.ts';
import { clusterSentences, visitSentences } from './description/cluster.ts';
import { speakerOf, titleOf } from './description/things.ts';
import { isOfCluster, type Scene } from './scene.ts';
import { sceneWordsIn } from './spoken-words.ts';

export function describeScene(scene: Scene): string[] {
  return asSentences([
    ...drawingOf(scene),
    ...scene.notes.filter((note) => !isSaidOfPods(note, scene)).map((note) => noteOf(note, scene)),
  ]);
}

/** Whether the requests of a visitor that keeps sending are answered. These sentences are among those of its scene. */
export function describeRequests({ visits }: Pick<Visitor, 'visits'>, language: Language): string[] {
  return asSentences(
    visitSentences(
      speakerOf(language),
      visits.map(({ outcome }) => outcome),
    ),
  );
}

function asSentences(texts: readonly string[]): string[] {
  const ended = texts.map((text) => text.replaceAll('\n', ' ').replace(/(?<![.!?])$/, '.'));
  return [...new Set(ended.map((text) => neutralise(text)))];
}

function drawingOf(scene: Scene): string[] {
  switch (scene.kind) {
    case 'byOwner':
    case 'byNode':
      return clusterSentences(scene);
    case 'closeUp':
      return [
        scene.closeUp.headline.text,
        ...scene.closeUp.spoken,
        ...visitSentences(speakerOf(scene.language), scene.visits),
      ];
    case 'chart':
      return [...describeChart(scene.chart), ...visitSentences(speakerOf(scene.language), scene.visits)];
    case 'empty':
      return [];
  }
}

/** The symptom of a box with a pod in trouble is that pod's state, which has a sentence of its own. */
function isSaidOfPods({ at, moment }: Note, scene: Scene): boolean {
  if (moment !== 'symptom' || scene.kind !== 'byOwner') return false;
  const hasFault = ({ owners, pods }: Owner): boolean => pods.counts.some(isFault) || owners.some(hasFault);
  return scene.groups
    .flatMap(({ tiers }) => tiers)
    .some(
      ({ owners, pods }) =>
        pods.listed.some((pod) => pod.key === at && isFault(pod)) ||
        owners.some((owner) => owner.key === at && hasFault(owner)),
    );
}

function noteOf(note: Note, scene: Scene): string {
  const { at, moment, text } = note;
  const words = sceneWordsIn[scene.language];
  const thing = isOfCluster(scene) ? thingsOf(scene).find(({ key }) => key === at) : undefined;
  const heading = moment === 'cause' || moment === 'mended' ? words[moment] : isFault(note) ? words.problem : '';
  const title = thing && moment !== 'beat' && !text.includes(thing.name) ? titleOf(thing) : '';
  return [...new Set([heading, title, text])].filter((part) => part !== '').join(': ');
}
