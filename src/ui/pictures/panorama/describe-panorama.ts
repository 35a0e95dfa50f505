/** What is lit in the panorama, in sentences, for screen readers. */
import type { Language } from '../../../sim/lib/language.ts';
import { neutralise } from '../../words/line.ts';
import { descriptionWordsIn } from '../scene/description/words.ts';
import { sceneWordsIn } from '../scene/spoken-words.ts';
import { isTrouble, type Panorama, type Requests, type Thing } from './panorama.ts';
import { captionsOfLinks, stationsOf } from './places.ts';
import { wordsIn } from './words.ts';

const recentSeconds = 20;

export function describePanorama(panorama: Panorama): string {
  const { addons, closeUp, dns, language, nodes, plane, proxy, requests, service, visitor } = panorama;
  const words = wordsIn[language];
  const { problem } = sceneWordsIn[language];
  const say = (thing: Thing | undefined, title = thing?.name) => {
    const start = isTrouble(thing) ? `${problem}: ` : '';
    return thing?.isLit && thing.word !== '' ? [`${start}${title}: ${thing.word}.`] : [];
  };
  const sayUnlessWell = (thing: Thing, title?: string) => (thing.health === 'good' ? [] : say(thing, title));
  const sentences = [
    ...say(visitor),
    ...say(service, `Service ${service?.name}`),
    ...say(proxy, 'kube-proxy'),
    ...[dns, ...addons].flatMap((thing) => say(thing)),
    ...nodes.flatMap((node) => [
      ...sayUnlessWell(node),
      ...(node.podCount > 1 ? [`${words.on(words.pods(node.podCount), node.name)}.`] : []),
      ...node.parts.flatMap((part) => sayUnlessWell(part, words.on(part.name, node.name))),
      ...node.pods.flatMap((pod) => say(pod, words.on(`pod ${pod.group || pod.name}`, node.name))),
    ]),
    ...stationsOf(panorama).flatMap(({ backlog, component }) => [
      ...say(component),
      ...(backlog ? [`${backlog}.`] : []),
    ]),
    ...captionsOfLinks(panorama).map(({ word }) => `${problem}: ${word}.`),
    ...say(plane.you),
    ...(closeUp ? [`${closeUp.headline.text}.`] : []),
    ...(requests ? [describeRequests(requests, language)] : []),
  ];
  return neutralise([...new Set(sentences)].join(' '));
}

export function describeRequests({ seconds }: Requests, language: Language): string {
  const { problem, requestsAnswered, requestsFail } = { ...sceneWordsIn[language], ...descriptionWordsIn[language] };
  if ((seconds.at(-1) ?? 'silent') === 'silent') return `${wordsIn[language].sendsNothing}.`;
  return `${seconds.slice(-recentSeconds).includes('failed') ? `${problem}: ${requestsFail}` : requestsAnswered}.`;
}
