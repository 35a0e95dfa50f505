/** What is lit in the panorama, in sentences, for screen readers. */
import { neutralise } from '../line.ts';
import { sceneWordsIn } from '../scene/spoken-words.ts';
import type { Language } from '../text/language.ts';
import { isTrouble, type Panorama, type Requests, type Thing } from './panorama.ts';
import { stationsOf } from './places.ts';
import { wordsIn } from './words.ts';

const recentRequests = 20;

export function describePanorama(panorama: Panorama): string {
  const { addons, closeUp, dns, language, nodes, plane, proxy, requests, service } = panorama;
  const words = wordsIn[language];
  const say = (thing: Thing | undefined, title = thing?.name) => {
    const start = isTrouble(thing) ? `${sceneWordsIn[language].problem}: ` : '';
    return thing?.isLit && thing.word !== '' ? [`${start}${title}: ${thing.word}.`] : [];
  };
  const sayUnlessWell = (thing: Thing, title?: string) => (thing.health === 'good' ? [] : say(thing, title));
  const sentences = [
    ...say(service, `Service ${service?.name}`),
    ...say(proxy, 'kube-proxy'),
    ...[dns, ...addons].flatMap((thing) => say(thing)),
    ...nodes.flatMap((node) => [
      ...sayUnlessWell(node),
      ...node.parts.flatMap((part) => sayUnlessWell(part, words.on(part.name, node.name))),
      ...node.pods.flatMap((pod) => say(pod, words.on(`pod ${pod.group || pod.name}`, node.name))),
    ]),
    ...stationsOf(panorama).flatMap(({ backlog, component }) => [
      ...say(component),
      ...(backlog ? [`${backlog}.`] : []),
    ]),
    ...say(plane.you),
    ...(closeUp ? [`${closeUp.headline.text}.`] : []),
    ...(requests ? [describeRequests(requests, language)] : []),
  ];
  return neutralise([...new Set(sentences)].join(' '));
}

export function describeRequests({ seconds }: Requests, language: Language): string {
  const { problem, requestsAnswered, requestsFail } = sceneWordsIn[language];
  return `${seconds.slice(-recentRequests).includes('failed') ? `${problem}: ${requestsFail}` : requestsAnswered}.`;
}
