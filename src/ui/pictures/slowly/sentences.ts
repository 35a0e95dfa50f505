/** Puts the hops of a story into words. */

import { type Fact, VERBS } from '../../../sim/cluster/observe/consequences/fact.ts';
import { describeFault, FAULTS } from '../../../sim/cluster/world.ts';
import { text } from '../../../sim/lib/fields.ts';
import type { Language } from '../../../sim/lib/language.ts';
import { cells, clip, neutralise } from '../../words/line.ts';
import { shortPodName } from '../../words/pod-name.ts';
import type { Change } from '../mechanism/change.ts';
import { type Hop, isUnschedulable } from './hops.ts';
import type { Story } from './story.ts';
import { outlineWords, type SlowlyWords, slowlyWords } from './words.ts';

const mostNames = 3;
const longestQuote = 110;
/** A shorter wait is not mentioned. */
const noticeableUs = 2_000_000;

/** The width of the scene's row of notes. */
const longestCaption = 66;

/** How much a sentence says: all `names`; of several objects and machines only their `counts`; or only the `kinds` of objects. */
type Detail = 'counts' | 'kinds' | 'names';

/** @returns the hop's number, and the fullest sentence that fits into the scene */
export function captionAt(story: Story, index: number, language: Language): string {
  const { hops } = story;
  const numbered = (sentence: string) => `${index + 1}/${hops.length} ${sentence}`;
  const fitting = ([undefined, 'counts', 'kinds'] as const)
    .map((detail) => numbered(sentenceAt(story, index, language, detail)))
    .find((caption) => cells(caption) <= longestCaption);
  const hop = hops[index];
  const kind = hop?.facts.some(isUnschedulable) ? 'unschedulable' : (hop?.kind ?? 'again');
  return fitting ?? numbered(slowlyWords[language].brief[kind]);
}

/** @returns plain text */
export function sentenceAt(
  { hops, change, isOutline }: Story,
  index: number,
  language: Language,
  level: Detail = isOutline ? 'counts' : 'names',
): string {
  const [before, hop] = [hops[index - 1], hops[index]];
  if (!hop) return '';
  const words = (isOutline ? outlineWords : slowlyWords)[language];
  const sentence = hop.kind === 'direct' ? directSentence(change, language) : factSentence(hop, words, level);
  const waitUs = before && hop.kind !== 'again' ? (hop.facts[0]?.atUs ?? 0) - before.atUs : 0;
  if (waitUs < noticeableUs || level === 'kinds') return neutralise(sentence);
  const seconds = Math.round(waitUs / 1_000_000);
  const wait = words.later(seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`);
  return neutralise(`${wait} ${sentence.charAt(0).toLowerCase()}${sentence.slice(1)}`);
}

function directSentence({ direct, hosts: touched }: Change, language: Language): string {
  const words = slowlyWords[language];
  const hosts = listOf(touched, words);
  if (direct?.type === 'fault') {
    const what = FAULTS.find(({ kind }) => kind === direct.fault.kind)?.words[language].what ?? '';
    const fault = clip(describeFault(direct.fault), longestQuote);
    return direct.heal ? words.heal(fault) : words.fault(fault, what);
  }
  if (direct?.type === 'unit') return words.unit(direct.verb, direct.unit, hosts);
  if (direct?.type === 'signal') return words.signal(direct.signal, direct.process.split('/').at(-1) ?? '', hosts);
  const path = text(direct, 'path');
  return path === '' ? words.machine(hosts) : words.file(path, hosts);
}

function factSentence({ kind, facts }: Hop, words: SlowlyWords, level: Detail): string {
  const [first] = facts;
  if (!first) return '';
  const { detail } = first;
  const what = objectsOf(facts, words, level);
  const hostNames = unique(facts.map(({ actor }) => actor.split('/', 1).join()));
  const mostHosts = level === 'names' ? mostNames : 1;
  const hosts = hostNames.length > mostHosts ? words.nodes(hostNames.length) : listOf(hostNames.sort(), words);
  const program = first.actor.slice(first.actor.indexOf('/') + 1);
  const actors = program === 'kubelet' ? hostNames.length : 1;
  const usual: Readonly<Record<string, string>> = {
    kubelet: words.kubelets(level === 'names' ? hosts : '', actors),
    'kube-apiserver': words.server,
    'kube-controller-manager': words.manager,
    'kube-scheduler': words.scheduler,
  };
  const isOnLaptop = first.isProgram && hosts === 'laptop';
  const who =
    usual[program] ?? (isOnLaptop || (first.isProgram && level === 'kinds') ? program : words.program(program, hosts));
  const isManager = program === 'kube-controller-manager';
  const controller = (owner: string) => (isManager && owner !== '' ? words.controller(owner) : who);
  const details = listOf(unique(facts.map((fact) => fact.detail)).sort(), words);
  const quote = clip(
    detail.replace(/\s+/g, ' ').replace(/\. (no new claims|preemption:).*|\.$/, ''),
    longestQuote,
  ).trimEnd();
  const count = unique(facts.map(shortName)).length;
  switch (kind) {
    case 'asked':
      return words.asked(VERBS.find((verb) => verb === detail) ?? 'change', what);
    case 'stored':
      if (detail === 'delete' || detail === 'evict') return words.stored(words.theDeletion);
      return words.stored(detail === 'create' ? what : words.theChange);
    case 'refused':
    case 'unanswered':
      return words[kind](quote);
    case 'created':
      return words.created(controller(detail), what, actors);
    case 'scaled': {
      const [from = '', to = ''] = detail.split(' ');
      return words.scaled(
        controller(first.subject.kind === 'ReplicaSet' ? 'Deployment' : ''),
        objectsOf([first], words, level),
        from,
        to,
      );
    }
    case 'phase':
      return words.phase(who, what, detail);
    case 'ran':
      return words.ran(who, detail);
    case 'bound':
      if (first.kind === 'created') return words.placed(what, count);
      if (first.isProgram) return words.binds(who, what, level === 'kinds' ? words.aNode : details);
      return words.bound(
        level === 'names' ? choicesOf(facts, words) : words.choice(level === 'counts' ? details : words.aNode, what),
      );
    case 'pulling':
      return words.pulling(who, details, actors);
    case 'unready':
      return first.subject.kind === 'Node' && isManager
        ? words.nodeLost(listOf(unique(facts.map(shortName)), words))
        : words.unready(who, what, actors, count);
    case 'deleted':
    case 'removed':
    case 'started':
    case 'stopping':
      return words[kind](who, what, actors);
    case 'ready':
      return words.ready(who, what, actors, count);
    case 'ended':
      return words.ended(what, detail);
    case 'joined':
    case 'left':
      return words[kind](what, details);
    case 'rules':
      // A count would include the machines of the control plane, which the picture does not draw as nodes.
      return words.rules(hostNames.length > mostHosts ? words.theNodes : hosts, what);
    case 'warning':
      return program === 'kube-scheduler' ? words.unschedulable(what, quote) : words.warning(who, what, quote, actors);
    case 'leader':
    case 'programEnded':
    case 'programStarted':
      return words[kind](words.program(program, hosts));
    case 'balanced':
      return words.balanced(listOf(unique(facts.map(shortName)), words), detail === 'up');
    default:
      return words.again(what);
  }
}

/** `node-1 for a and node-2 for b`, or the nodes and then the pods if that would be long. */
function choicesOf(facts: readonly Fact[], words: SlowlyWords): string {
  const nodes = unique(facts.map(({ detail }) => detail)).sort();
  if (nodes.length < facts.length || facts.length > mostNames)
    return words.choice(listOf(nodes, words), listOf(facts.map(shortName), words));
  return listOf(
    facts.map((fact) => words.choice(fact.detail, shortName(fact))),
    words,
  );
}

/** `Deployment web and Services a and b` */
function objectsOf(facts: readonly Fact[], words: SlowlyWords, level: Detail): string {
  const groups = unique(facts.map(({ subject }) => subject.kind)).map((kind) => {
    const names = unique(facts.filter(({ subject }) => subject.kind === kind).map(shortName));
    const noun = /^(Pod|Node)$/.test(kind) ? kind.toLowerCase() : kind;
    const isNamed = level === 'names' || (level === 'counts' && names.length === 1);
    return isNamed ? words.objects(noun, listOf(names, words), names.length) : words.counted(noun, names.length);
  });
  return listOf(groups, words);
}

function shortName({ subject: { kind, name } }: Fact): string {
  return kind === 'Pod' ? shortPodName(name) : name;
}

function listOf(all: readonly string[], words: SlowlyWords): string {
  const items = all.length > mostNames ? [...all.slice(0, mostNames - 1), words.more(all.length - mostNames + 1)] : all;
  return items.length < 2 ? items.join() : `${items.slice(0, -1).join(', ')} ${words.and} ${items.at(-1)}`;
}

function unique(all: readonly string[]): string[] {
  return [...new Set(all)];
}
