/** Says things: their names, their states, their details and their pods. Things that are alike share one sentence. */
import type { Language } from '../../../../sim/lib/language.ts';
import {
  type Detail,
  type DetailKind,
  isFault,
  type Owner,
  type Pod,
  type Pods,
  type Revision,
  type State,
  type Thing,
} from '../../facts/thing.ts';
import { unknownWordsIn } from '../secrecy/words.ts';
import { sceneWordsIn } from '../spoken-words.ts';
import { withTally } from '../tally.ts';
import { type DescriptionWords, descriptionWordsIn } from './words.ts';

export interface Speaker {
  readonly language: Language;
  readonly words: DescriptionWords;
  readonly askedDetails: readonly DetailKind[];
  readonly furtherDetails: readonly DetailKind[];
}

/** More pods or things than this are counted. */
const mostNamed = 6;

export function speakerOf(
  language: Language,
  askedDetails: readonly DetailKind[] = [],
  furtherDetails: readonly DetailKind[] = [],
): Speaker {
  return { language, words: descriptionWordsIn[language], askedDetails, furtherDetails };
}

/** In the order of each group's first item. */
export function groupedBy<Item>(items: readonly Item[], keyOf: (item: Item) => string): [Item, ...Item[]][] {
  const groups = new Map<string, [Item, ...Item[]]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group) group.push(item);
    else groups.set(keyOf(item), [item]);
  }
  return [...groups.values()];
}

export function listOf({ words }: Speaker, names: readonly string[]): string {
  const said =
    names.length > mostNamed ? [...names.slice(0, mostNamed - 1), words.more(names.length - mostNamed + 1)] : names;
  return said.length < 2 ? said.join('') : `${said.slice(0, -1).join(', ')} ${words.and} ${said.at(-1)}`;
}

export function marked({ language }: Speaker, state: Pick<State, 'health'>, text: string): string {
  return isFault(state) ? `${sceneWordsIn[language].problem}: ${text}` : text;
}

export function titleOf({ kind, name, shape }: Thing): string {
  return `${shape === 'pod' ? 'pod' : shape === 'visitor' ? '' : kind} ${name}`.trim();
}

/** `pods bv8tx and qnmks`, `Service web and node-1` */
export function titlesOf(speaker: Speaker, things: readonly Thing[]): string {
  if (things.length < 2 || things.some(({ shape }) => shape !== 'pod')) return listOf(speaker, things.map(titleOf));
  return things.length > mostNamed
    ? speaker.words.pods(things.length)
    : `pods ${listOf(
        speaker,
        things.map(({ name }) => name),
      )}`;
}

/** @param title  in the place of their names */
export function statesOf(
  speaker: Speaker,
  things: readonly Thing[],
  title = (alike: readonly Thing[]) => titlesOf(speaker, alike),
): string[] {
  const wordOf = (thing: Thing) =>
    withTally(thing, speaker.language).word || (thing.isMissing ? speaker.words.missing : '');
  return groupedBy(things, (thing) => `${isFault(thing)} ${wordOf(thing)}`).map((alike) =>
    marked(speaker, alike[0], [title(alike), wordOf(alike[0])].filter(Boolean).join(': ')),
  );
}

/** Its state and its details are separate sentences, so that a change of one does not repeat the other. */
export function sentencesOf(speaker: Speaker, thing: Thing, title = titleOf(thing)): string[] {
  const details = detailsOf(speaker, [thing], () => title);
  const hasState = thing.word !== '' || thing.isMissing === true || isFault(thing);
  return [...(hasState || details.length === 0 ? statesOf(speaker, [thing], () => title) : []), ...details];
}

/** The details that only fill spare room in a pod or a box, such as an address, change too often to be read out. */
export function detailsOf(
  speaker: Speaker,
  things: readonly Thing[],
  title = (alike: readonly Thing[]) => titlesOf(speaker, alike),
): string[] {
  const { askedDetails, furtherDetails } = speaker;
  const isSaid = ({ shape }: Thing, { health, kind }: Detail) =>
    askedDetails.includes(kind) ||
    (furtherDetails.includes(kind) &&
      (!/^(node|owner|pod|service)$/.test(shape) ||
        /^(file|mount|remark|selector|value)$/.test(kind) ||
        (health === 'broken' && kind === 'probe')));
  const rows = things.flatMap((thing) =>
    groupedBy(
      thing.details.filter((detail) => isSaid(thing, detail)),
      ({ kind }) => kind,
    ).map((details) => ({
      thing,
      health: details.map(({ health = 'unrevealed' }) => ({ health })).find(isFault)?.health ?? 'unrevealed',
      text: details.map((detail) => textOf(speaker, detail)).join('; '),
    })),
  );
  return groupedBy(rows, ({ text }) => text).map((alike) =>
    marked(speaker, alike[0], `${title(alike.map(({ thing }) => thing))}: ${alike[0].text}`),
  );
}

function textOf({ language, words }: Speaker, detail: Detail): string {
  if (detail.isUnknown) {
    const unknown = unknownWordsIn[language];
    const names: Partial<Record<DetailKind, string>> = unknown.kinds;
    return unknown.detail(names[detail.kind] ?? detail.kind);
  }
  const fact = detail.name === '' && detail.value === '' ? '' : factOf(words, detail);
  return [fact, detail.bars?.summary, detail.word].filter(Boolean).join(', ');
}

function factOf(words: DescriptionWords, { kind, name, value }: Detail): string {
  const pair = (gap: string) => [name, value].filter(Boolean).join(gap);
  switch (kind) {
    case 'address':
      return words.address(pair(' '));
    case 'container':
      return `${words.container(name)}${value && ` (${value})`}`;
    case 'field':
      return pair(': ');
    case 'file':
      return `${words.file(name)}${value && ` ${words.quoted(value)}`}`;
    case 'label':
    case 'value':
      return pair('=');
    case 'mount':
      return words.mount(value, name);
    case 'node':
      return words.on('', value).trim();
    case 'probe':
      return `${words.probe(name)} ${value}`;
    case 'selector':
      return words.picks(pair('='));
    case 'nodeLabel':
    case 'load':
    case 'remark':
    case 'resource':
    case 'rule':
    case 'taint':
      return pair(' ');
  }
}

/**
 * @param box     such as `Deployment web`; empty for pods that stand alone
 * @param nameOf  what tells a pod from the others in this box
 */
export function podsIn(speaker: Speaker, box: string, pods: Pods, nameOf = (pod: Pod) => pod.name): string[] {
  const { words } = speaker;
  const inBox = (text: string) => (box === '' ? text : `${box}: ${text}`);
  const wordOf = ({ lifecycle, word }: Pick<Pod, 'lifecycle' | 'word'>) => word || words.lifecycles[lifecycle];
  const isNamed = ({ lifecycle }: Pick<Pod, 'lifecycle'>) =>
    pods.total <= mostNamed && (lifecycle !== 'wanted' || box === '');
  const named = pods.listed.filter(isNamed).map((pod) => ({ ...pod, name: nameOf(pod) }));
  // Deleted pods vanish one by one, which must not make the others news again.
  const groups = groupedBy(named, (pod) => `${pod.lifecycle === 'gone' && pod.key} ${isFault(pod)} ${wordOf(pod)}`);
  const ofNamed = groups.map((alike) => {
    const [first] = alike;
    const titles = titlesOf(speaker, alike);
    const isAlone = box === '' || first.lifecycle === 'gone';
    return marked(speaker, first, isAlone ? `${titles}: ${wordOf(first)}` : inBox(`${titles} ${wordOf(first)}`));
  });
  const ofCounted = pods.counts
    .filter((count) => !isNamed(count))
    .map((count) => {
      const sample = pods.listed.find(({ lifecycle }) => lifecycle === count.lifecycle);
      return marked(speaker, count, inBox(`${words.pods(count.count)} ${wordOf(sample ?? { ...count, word: '' })}`));
    });
  return [...ofNamed, ...ofCounted];
}

/** `version 2.0`, `version 2` */
export function versionOf({ words }: Speaker, { image, name }: Revision): string {
  return image === '' ? name : words.version(name);
}

/** A Deployment's ReplicaSets are named only while there are several. */
export function ownerSentences(speaker: Speaker, owner: Owner): string[] {
  const title = titleOf(owner);
  const boxOf = (inner: Owner) => {
    const { revision } = inner;
    if (inner.kind !== 'ReplicaSet' || !revision)
      return inner.kind === 'ReplicaSet' && owner.owners.length === 1 ? title : titleOf(inner);
    return owner.owners.length === 1 ? title : `${title}, ${versionOf(speaker, revision)}`;
  };
  const pods = [...owner.owners, owner].flatMap((each) => each.pods.listed);
  // Its pods say what is wrong with it, and have the containers that it asks for.
  const own = pods.length > 0 ? withoutContainers({ ...owner, health: 'unrevealed' }) : owner;
  return [
    ...sentencesOf(speaker, own),
    ...owner.owners.flatMap((inner) => [
      ...(inner.kind === 'ReplicaSet' ? [] : sentencesOf(speaker, withoutContainers(inner))),
      ...podsIn(speaker, boxOf(inner), inner.pods),
    ]),
    ...podsIn(speaker, title, owner.pods),
    ...detailsOf(speaker, pods),
  ];
}

function withoutContainers(thing: Thing): Thing {
  return { ...thing, details: thing.details.filter(({ kind }) => kind !== 'container') };
}
