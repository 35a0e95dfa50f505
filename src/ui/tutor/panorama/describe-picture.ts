/** What is lit in a picture, in sentences, for screen readers. */
import { describeChart } from '../charts/describe-chart.ts';
import { neutralise } from '../line.ts';
import { type Card, isTrouble, type Panorama, type PodTile, type Requests, type Thing } from './panorama.ts';
import { type Words, wordsIn } from './words.ts';

const recentRequests = 20;

/** @returns one sentence for each thing; the pods of a group that are in the same state share one */
export function describePicture(picture: Panorama): string[] {
  const { access, chains, chart, closeUp, language, nodes, plane, requests } = picture;
  const words = wordsIn[language];
  const stream = requests ? [describeRequests(requests, words)] : [];
  if (chart) return [...describeChart(chart), ...stream];
  const say = (thing: Thing, title = thing.name) =>
    thing.isLit && thing.word + thing.detail !== '' ? [sentence(words, title, thing)] : [];
  const sayCard = (each: Card) => sentence(words, `${each.kind} ${each.name}`.trim(), each);
  const { apiServer, controllers, etcd, machines, scheduler, waiting, workloads, you } = plane;
  const isNews = ({ detail, health }: Thing) => health !== 'good' || detail !== '';
  return [
    ...chains.flat().map(sayCard),
    ...podSentences(words, [...nodes.flatMap(({ pods }) => pods), ...waiting]),
    ...workloads.flatMap((each) => say(each, `${each.kind} ${each.name}`)),
    ...[...nodes, ...machines].filter(isNews).flatMap((each) => say(each)),
    ...nodes.flatMap(({ name, parts }) =>
      parts.filter(isNews).flatMap((part) => say(part, `${part.name} ${words.on(name)}`)),
    ),
    ...[apiServer, etcd, scheduler, controllers].flatMap((component) => [
      ...say(component),
      ...(component.copies.length < 2 ? [] : component.copies)
        .filter((copy) => isNews(copy) || copy.isLeader)
        .flatMap((copy) => say({ ...copy, isLit: component.isLit }, `${component.name} ${words.on(copy.name)}`)),
    ]),
    ...say(you, 'kubectl'),
    ...access.flat().map(sayCard),
    ...(closeUp ? [`${neutralise(closeUp.headline.text)}.`] : []),
    ...stream,
  ];
}

export function describeRequests({ answered }: Requests, words: Words): string {
  const hasFailures = answered.slice(-recentRequests).includes(false);
  return `${hasFailures ? `${words.problem}: ${words.requestsFail}` : words.requestsAnswered}.`;
}

function sentence(words: Words, title: string, { detail, health, word }: Thing): string {
  const facts = [word, detail].filter((fact) => fact !== '').join(', ');
  const text = `${isTrouble({ health }) ? `${words.problem}: ` : ''}${title}${facts === '' ? '' : `: ${facts}`}.`;
  return neutralise(text.replaceAll('\n', ' '));
}

function podSentences(words: Words, pods: readonly PodTile[]): string[] {
  const alike = new Map<string, PodTile[]>();
  for (const pod of pods.filter(({ isLit }) => isLit)) {
    const key = [pod.group || pod.name, pod.word, pod.detail].join('\n');
    alike.set(key, [...(alike.get(key) ?? []), pod]);
  }
  return [...alike.values()].flatMap(([pod, ...others]) =>
    pod
      ? sentence(
          words,
          pod.group === '' ? `pod ${pod.name}` : words.podsOf(words.pods(others.length + 1), pod.group),
          pod,
        )
      : [],
  );
}
