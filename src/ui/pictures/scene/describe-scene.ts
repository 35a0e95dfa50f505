/** The scene in sentences, for screen readers. A sentence stays the same until its fact changes, so that only news is read again. */

import { neutralise } from '../../words/line.ts';
import { describeChart } from '../charts/describe-chart.ts';
import { machineWordsIn } from './machines/words.ts';
import {
  isTrouble,
  type MachinesScene,
  type Note,
  type Path,
  type Place,
  type Pods,
  placesOf,
  placesOfTier,
  type Scene,
  type Visitor,
} from './scene.ts';
import { type SpokenWords, sceneWordsIn } from './spoken-words.ts';

export function describeScene(scene: Scene): string[] {
  const words = sceneWordsIn[scene.language];
  const sentences = [...drawingOf(scene, words), ...scene.notes.map((note) => noteOf(note, scene, words))];
  const ended = sentences.map((text) => neutralise(text.replaceAll('\n', ' ').replace(/(?<![.!?])$/, '.')));
  return [...new Set(ended)];
}

function drawingOf(scene: Scene, words: SpokenWords): string[] {
  switch (scene.kind) {
    case 'path':
      return scene.paths.flatMap((path) => pathOf(path, words));
    case 'machines':
      return [scene.controllers, scene.scheduler, ...scene.nodes]
        .filter(({ isMissing, pods }) => isMissing || pods.total > 0)
        .map((each) => `${each.name}: ${each.isMissing ? words.missing : podsOf(each.pods, words)}`)
        .concat(loadsOf(scene), scene.visitor ? visitsOf(scene.visitor, words) : []);
    case 'closeUp':
      return [scene.closeUp.headline.text, ...scene.closeUp.spoken, ...visitsOf(scene, words)];
    case 'chart':
      return [...describeChart(scene.chart), ...visitsOf(scene, words)];
    case 'empty':
      return [];
  }
}

function loadsOf({ language, nodes }: MachinesScene): string[] {
  const words = machineWordsIn[language];
  return nodes.flatMap(({ cpu, name }) =>
    cpu ? `${name}: ${words.cpu(cpu.requested / 1_000, cpu.allocatable / 1_000)}` : [],
  );
}

function titleOf(place: Place & { readonly kind?: string }): string {
  return `${place.kind ?? ''} ${place.name}`.trim();
}

function pathOf({ tiers, visitor }: Path, words: SpokenWords): string[] {
  const places = [...(visitor ? [visitor] : []), ...tiers.flatMap(placesOfTier)];
  const sentences = places.length > 1 ? [`${words.path}: ${places.map(titleOf).join(words.leadsTo)}`] : [];
  if (visitor && visitor.visits.length > 0) sentences.push(...visitsOf(visitor, words));
  else if (visitor?.result)
    sentences.push(`${isTrouble(visitor) ? `${words.problem}: ` : ''}${visitor.name}: ${visitor.result}`);
  for (const tier of tiers) {
    const { box, pill, wire } = tier;
    if (wire === 'broken') sentences.push(`${words.problem}: ${words.requestEnds((pill ?? box)?.name ?? '')}`);
    if (pill && (pill.isMissing || places.length === 1))
      sentences.push(pill.isMissing ? `${titleOf(pill)}: ${words.missing}` : titleOf(pill));
    if (box) sentences.push(`${titleOf(box)}: ${box.isMissing ? words.missing : podsOf(box.pods, words)}`);
  }
  return sentences;
}

function visitsOf({ visits }: Pick<Visitor, 'visits'>, words: SpokenWords): string[] {
  if (visits.length === 0) return [];
  const problems = [
    ...(visits.includes('failed') ? [words.requestsFail] : []),
    ...(visits.includes('slow') ? [words.requestsSlow] : []),
  ];
  return problems.length > 0 ? problems.map((problem) => `${words.problem}: ${problem}`) : [words.requestsAnswered];
}

function podsOf({ counts, listed }: Pods, words: SpokenWords): string {
  const statusOf = (lifecycle: (typeof counts)[number]['lifecycle']) =>
    words.status(listed.find((pod) => pod.lifecycle === lifecycle) ?? { lifecycle, status: '' });
  return counts.map(({ count, lifecycle }) => `${count} ${statusOf(lifecycle)}`.trim()).join(', ') || words.noPods;
}

function noteOf(note: Note, scene: Scene, words: SpokenWords): string {
  const { at, moment, text, was } = note;
  const place = placesOf(scene).find(({ key }) => key === at);
  const heading = moment === 'cause' || moment === 'mended' ? words[moment] : isTrouble(note) ? words.problem : '';
  const title = place && moment !== 'beat' && !text.includes(place.name) ? titleOf(place) : '';
  return (
    [...new Set([heading, title, text])].filter((part) => part !== '').join(': ') + (was ? ` (${words.was(was)})` : '')
  );
}
