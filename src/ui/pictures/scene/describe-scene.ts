/** The scene in sentences, for screen readers. A sentence stays the same until its fact changes, so that only news is read again. */

import { neutralise } from '../../words/line.ts';
import { describeChart } from '../charts/describe-chart.ts';
import { isFault } from '../facts/thing.ts';
import { type Note, thingsOf } from './cluster-scene.ts';
import type { Caption, Scene } from './scene.ts';
import { type SpokenWords, sceneWordsIn } from './spoken-words.ts';

export function describeScene(scene: Scene): string[] {
  const words = sceneWordsIn[scene.language];
  const sentences = [...drawingOf(scene, words), ...scene.notes.map((note) => noteOf(note, words))];
  const ended = sentences.map((text) => neutralise(text.replaceAll('\n', ' ').replace(/(?<![.!?])$/, '.')));
  return [...new Set(ended)];
}

function drawingOf(scene: Scene, words: SpokenWords): string[] {
  switch (scene.kind) {
    case 'byOwner':
    case 'byNode':
      return thingsOf(scene).map(({ kind, name, word }) => `${kind} ${name}: ${word}`.trim());
    case 'closeUp':
      return [scene.closeUp.headline.text, ...scene.closeUp.spoken, ...visitsOf(scene, words)];
    case 'chart':
      return [...describeChart(scene.chart), ...visitsOf(scene, words)];
    case 'empty':
      return [];
  }
}

function visitsOf({ visits }: Caption, words: SpokenWords): string[] {
  if (visits.length === 0) return [];
  const problems = [
    ...(visits.includes('failed') ? [words.requestsFail] : []),
    ...(visits.includes('slow') ? [words.requestsSlow] : []),
  ];
  return problems.length > 0 ? problems.map((problem) => `${words.problem}: ${problem}`) : [words.requestsAnswered];
}

function noteOf(note: Note, words: SpokenWords): string {
  const { moment, text, was } = note;
  const heading = moment === 'cause' || moment === 'mended' ? words[moment] : isFault(note) ? words.problem : '';
  return [heading, text].filter((part) => part !== '').join(': ') + (was ? ` (${words.was(was)})` : '');
}
