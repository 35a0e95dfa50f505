/** Says either arrangement in the order of reading: the visitors, the things, the links between them, and what the last command has lit. */
import { isKustomization } from '../../facts/objects/kustomization.ts';
import {
  type Component,
  isFault,
  type Link,
  type Pod,
  type Thing,
  type Visit,
  type Visitor,
} from '../../facts/thing.ts';
import { partsInSight } from '../by-node/signs.ts';
import {
  type ByNodeScene,
  type ClusterScene,
  type Group,
  type Tier,
  thingsOf,
  thingsOfGroup,
  visitorsOf,
} from '../cluster-scene.ts';
import { mapThings } from '../map-things.ts';
import { unknownWordsIn } from '../secrecy/words.ts';
import {
  detailsOf,
  groupedBy,
  listOf,
  marked,
  ownerSentences,
  podsIn,
  type Speaker,
  sentencesOf,
  speakerOf,
  statesOf,
  titleOf,
  titlesOf,
  versionOf,
} from './things.ts';

/** A failure counts for this many cells of a strip. */
const recentVisits = 20;
/** A visitor that waits for a slow answer is silent for fewer cells than this. */
const silentVisits = 6;

export function clusterSentences(drawn: ClusterScene): string[] {
  const scene = withDistinctNames(drawn);
  const speaker = speakerOf(scene.language, scene.askedDetails, scene.furtherDetails);
  const things = new Map(thingsOf(scene).map((thing) => [thing.key, thing]));
  const linked = scene.links.flatMap(({ from, to }) => [from, to].flatMap((key) => things.get(key) ?? [])).map(titleOf);
  const ofThings = [
    ...visitorsOf(scene).flatMap((visitor) => visitorSentences(speaker, visitor, [...things.values()])),
    ...(scene.kind === 'byNode'
      ? byNodeSentences(speaker, scene)
      : scene.groups.flatMap((group) => groupSentences(speaker, group))),
  ];
  return [
    // A bare name says nothing that its link does not.
    ...ofThings.filter((sentence) => !linked.includes(sentence)),
    ...linkSentences(speaker, scene.links, things),
    ...scene.links.flatMap((link) => stopSentences(speaker, link, things)),
    ...attentionSentences(speaker, scene, things),
  ];
}

/** The eye tells two namesakes apart by their frames, and the ear by their namespaces: `staging/web`. */
function withDistinctNames(scene: ClusterScene): ClusterScene {
  const namespaced = thingsOf(scene).filter(({ key }) => key.split('/').length === 3);
  const namesakes = groupedBy(namespaced, titleOf).filter(
    (alike) => new Set(alike.map(({ key }) => key.split('/')[1])).size > 1,
  );
  const keys = new Set(namesakes.flat().map(({ key }) => key));
  return mapThings(scene, ({ key, name }) => {
    const [, namespace] = key.split('/');
    return keys.has(key) && namespace !== 'default' ? { name: `${namespace}/${name}` } : {};
  });
}

function visitorSentences(speaker: Speaker, visitor: Visitor, things: readonly Thing[]): string[] {
  const { words } = speaker;
  const { answer, name, request, totals, visits, word } = visitor;
  const page = answer && words.quoted(answer);
  const calling = request === '' ? name : words.calls(name, request);
  const result = [word, page].filter(Boolean).join(', ');
  if (visits.length === 0) return [calling, ...(result === '' ? [] : [marked(speaker, visitor, `${name}: ${result}`)])];
  const revisions = visits
    .slice(-recentVisits)
    .flatMap(({ revision }) => (revision?.hue === undefined ? [] : versionOf(speaker, revision)));
  const versions = [...new Set(revisions)].sort();
  const isFailing = isFault(visitor) && word !== '';
  // The pause of a visitor that is frozen or gone is no gap between two requests.
  const hasStopped = (visitor.health === 'warning' || visitor.isMissing) && visits.at(-1)?.outcome === 'silent';
  // The count is said once it stands still, so that it is not news with each request.
  const lost = visits.slice(-recentVisits).some(({ outcome }) => outcome === 'failed') ? 0 : (totals?.lost ?? 0);
  // Each request may get another page if several revisions answer, or if a page names its pod.
  const isSteady = versions.length < 2 && !things.some((each) => each.shape === 'pod' && answer.includes(each.name));
  return [
    calling,
    ...visitSentences(
      speaker,
      (hasStopped ? visits.slice(-1) : visits).map(({ outcome }) => outcome),
    ),
    ...(isFailing ? [`${name}: ${word}`] : []),
    ...(lost > 0 ? [words.hasLost(name, lost)] : []),
    ...(versions.length > 0 ? [words.answersFrom(listOf(speaker, versions))] : []),
    ...(page && isSteady && !isFailing ? [`${name}: ${page}`] : []),
  ];
}

/** @param outcomes  oldest first */
export function visitSentences(speaker: Speaker, outcomes: readonly (Visit['outcome'] | 'ok')[]): string[] {
  const { words } = speaker;
  if (outcomes.length === 0) return [];
  if (outcomes.slice(-silentVisits).every((outcome) => outcome === 'silent')) return [words.sendsNothing];
  const recent = outcomes.slice(-recentVisits);
  const problems = [
    ...(recent.includes('failed') ? [words.requestsFail] : []),
    ...(recent.includes('slow') ? [words.requestsSlow] : []),
  ];
  return problems.length > 0
    ? problems.map((problem) => marked(speaker, { health: 'broken' }, problem))
    : [words.requestsAnswered];
}

function groupSentences(speaker: Speaker, group: Group): string[] {
  const { entrance, frame, gate, tiers } = group;
  const inner = new Set<Thing>(
    tiers.flatMap(({ owners }) =>
      owners.flatMap((owner) => [...owner.owners, ...[owner, ...owner.owners].flatMap(({ pods }) => pods.listed)]),
    ),
  );
  const held = thingsOfGroup({ ...group, gate: undefined }).filter(
    (thing) => thing !== frame && thing.shape !== 'visitor' && !thing.isMissing && !inner.has(thing),
  );
  return [
    ...(frame ? sentencesOf(speaker, frame) : []),
    ...(frame && held.length > 0 ? [speaker.words.holds(titleOf(frame), listOf(speaker, held.map(titleOf)))] : []),
    ...[gate?.barrier ?? [], entrance].flat().flatMap((thing) => sentencesOf(speaker, thing)),
    ...tiers.flatMap((tier) => tierSentences(speaker, tier)),
  ];
}

function tierSentences(speaker: Speaker, { chains, owners, pods, services, sources, wall }: Tier): string[] {
  const guarded = [...owners, ...pods.listed];
  return [
    ...services.flatMap((thing) => sentencesOf(speaker, thing)),
    ...(wall && !wall.isMissing && guarded.length > 0
      ? [speaker.words.guards(titleOf(wall), titlesOf(speaker, guarded))]
      : []),
    ...[wall ?? [], sources].flat().flatMap((thing) => sentencesOf(speaker, thing)),
    ...owners.flatMap((owner) => ownerSentences(speaker, owner)),
    ...podsIn(speaker, '', pods),
    ...detailsOf(speaker, pods.listed),
    ...chains.flat().flatMap((thing) => sentencesOf(speaker, thing)),
  ];
}

function byNodeSentences(speaker: Speaker, scene: ByNodeScene): string[] {
  const { words } = speaker;
  const { dns, entrances, isClosed, nodes, objects, plane, proxy } = scene;
  const nameOf = ({ group, name }: Pod) => `${group} ${name}`.trim();
  const pods = [...nodes.flatMap((node) => node.pods.listed), ...plane.waiting.listed];
  const parts = nodes.flatMap((node) =>
    partsInSight(node, scene).map((part) => ({ ...part, name: node.name, kind: part.name })),
  );
  const components = isClosed ? [] : [plane.apiServer, plane.etcd, plane.scheduler, plane.controllers];
  const onHosts = (what: string) => (hosts: readonly Thing[]) =>
    words.on(
      what,
      listOf(
        speaker,
        hosts.map(({ name }) => name),
      ),
    );
  return [
    ...[entrances.flat(), proxy ?? [], dns ?? []].flat().flatMap((thing) => sentencesOf(speaker, thing)),
    ...statesOf(speaker, nodes),
    ...detailsOf(speaker, nodes),
    ...nodes.flatMap((node) => podsIn(speaker, node.name, node.pods, nameOf)),
    ...podsIn(speaker, words.withoutNode, plane.waiting, nameOf),
    ...(plane.missingCount > 0 ? [`${words.pods(plane.missingCount)} ${words.lifecycles.wanted}`] : []),
    ...detailsOf(speaker, pods),
    ...groupedBy(parts.filter(hasWord), ({ kind }) => kind).flatMap((alike) =>
      statesOf(speaker, alike, onHosts(alike[0].kind)),
    ),
    // A machine that is built by hand may run components, and still be no node.
    ...statesOf(
      speaker,
      plane.machines.map((each) => ({ ...each, isMissing: false })),
      onHosts(words.controlPlane),
    ),
    ...statesOf(speaker, components.filter(hasWord)),
    ...detailsOf(speaker, components),
    ...components.flatMap((component) => copySentences(speaker, component, onHosts(component.name))),
    ...statesOf(speaker, [plane.you].filter(hasWord), () => 'kubectl'),
    ...objects.flatMap((thing) => sentencesOf(speaker, thing)),
  ];
}

function hasWord({ isMissing, word }: Thing): boolean {
  return word !== '' || isMissing === true;
}

function copySentences(
  speaker: Speaker,
  { copies, name }: Component,
  title: (copies: readonly Thing[]) => string,
): string[] {
  if (copies.length < 2) return [];
  const leaders = copies.filter(({ isLeader }) => isLeader);
  return [
    ...statesOf(speaker, copies.filter(isFault), title),
    ...leaders.map((copy) => speaker.words.leader(name, copy.name)),
  ];
}

/** The links from one thing share a sentence, and so do those from several pods to the same things. */
function linkSentences(speaker: Speaker, links: readonly Link[], things: ReadonlyMap<string, Thing>): string[] {
  const { words } = speaker;
  const ended = links.flatMap((link) => {
    const [from, to] = [things.get(link.from), things.get(link.to)];
    return from && to && !link.senders ? { link, from, to } : [];
  });
  const stateOf = ({ health, kind, word }: Link) =>
    `${kind} ${health === 'broken'} ${health === 'unknown'} ${health === 'off'} ${word}`;
  const fans = groupedBy(ended, ({ from, link }) => `${from.key} ${stateOf(link)}`).map((alike) => ({
    ...alike[0],
    verb: verbOfUse(speaker, alike[0].from, alike[0].to),
    to: titlesOf(
      speaker,
      alike.map(({ to }) => to).sort((a, b) => (a.key < b.key ? -1 : 1)),
    ),
  }));
  return groupedBy(
    fans,
    ({ from, link, to }) => `${from.shape === 'pod' ? '' : from.key} ${stateOf(link)} ${to}`,
  ).flatMap((alike) => {
    const [{ link, to, verb }] = alike;
    const titles = alike.map((each) => titleOf(each.from));
    if (link.kind === 'network')
      return marked(speaker, link, `${words.between(listOf(speaker, titles), to)}: ${link.word}`);
    const isBroken = link.health === 'broken';
    const sentenceFrom = (title: string) => {
      if (link.health === 'unknown') return unknownWordsIn[speaker.language].link(title, to);
      if (link.health === 'off') return words.willLeadTo(title, to);
      if (link.kind === 'traffic') return (isBroken ? words.doesNotReach : words.leadsTo)(title, to);
      return isBroken ? words.lacks(title, to) : `${title} ${verb} ${to}`;
    };
    const title =
      titles.length > 1
        ? words.eachOf(
            titlesOf(
              speaker,
              alike.map((each) => each.from),
            ),
          )
        : titles.join('');
    return marked(
      speaker,
      isBroken ? link : { health: 'good' },
      `${sentenceFrom(title)}${link.word && ` (${link.word})`}`,
    );
  });
}

/** A wall or a gate names those whom it stops. */
function stopSentences(speaker: Speaker, link: Link, things: ReadonlyMap<string, Thing>): string[] {
  const [wall, senders] = [things.get(link.to), (link.senders ?? []).flatMap((key) => things.get(key) ?? [])];
  if (!wall || senders.length === 0) return [];
  const names = senders.map(({ name }) => name);
  return [marked(speaker, link, speaker.words.stops(titleOf(wall), listOf(speaker, names)))];
}

function verbOfUse({ words }: Speaker, from: Thing, to: Thing): string {
  if (from.shape === 'file' && to.shape === 'file') return words.isBaseOf;
  if (isKustomization(from.key)) return words.deploysTo;
  return words.uses[from.shape] ?? words.refersTo;
}

/** A command's own output has named what it has read, so that is said only if it is a choice among the things. */
function attentionSentences(
  speaker: Speaker,
  { attention }: ClusterScene,
  things: ReadonlyMap<string, Thing>,
): string[] {
  // The copy of a component has only the name of its machine.
  const lit = attention.read.flatMap((key) => things.get(key) ?? []).filter(({ shape }) => shape !== 'component');
  const isChoice = [...things.values()].some(
    (thing) =>
      !thing.isMissing &&
      !lit.includes(thing) &&
      lit.some(({ kind, shape }) => shape === thing.shape && kind === thing.kind),
  );
  const isSaid = lit.length > 0 && (isChoice || attention.caption !== '');
  return [
    ...(attention.caption === '' ? [] : [attention.caption]),
    ...(isSaid ? [speaker.words.lit(titlesOf(speaker, lit))] : []),
  ];
}
