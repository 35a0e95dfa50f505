/** The close-up of the kubelet: a node's pods on their way to Ready, and its Lease. */

import { uidOnNode } from '../../../../sim/cluster/observe/close-ups/node-pods.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { isOfSystem } from '../../subject/workloads.ts';
import type { Statement } from '../frame.ts';
import { podLink } from '../pieces.ts';
import { type KubeletCloseUp, type NodeFact, STATIONS } from './data.ts';
import { type NodeReading, type Outage, readNode } from './node.ts';
import { hasJustExited, type PlacedPod, podRow, termsOf, wordingOf } from './pod-row.ts';
import { healthOf, type SituationKind, situationOf } from './situation.ts';
import type { KubeletWords } from './words.ts';
import { kubeletWords } from './words.ts';

export interface Emphasis {
  /** The UIDs of the pods that the lesson names, or that the learner has touched. */
  readonly chosen?: ReadonlySet<string>;
  /** The UID of the pod that a replay follows. */
  readonly followed?: string | undefined;
  readonly lit?: 'lease' | 'node' | 'outage' | 'pod' | 'taint' | undefined;
}

const mostRows = 10;
const mostSpoken = 3;
const untroubled: readonly SituationKind[] = ['ready', 'unwatched', 'completed', 'off'];

/** For the X-ray. @param own  the only pod to show */
export function kubeletCloseUp(
  state: KernelState,
  host: string,
  own: Pod | undefined,
  language: Language,
): KubeletCloseUp {
  const words = kubeletWords[language];
  const node = readNode(state, host);
  if (!own) return pictureOfNode(node, {}, words);
  const pods = node.pods.filter(({ uid }) => uid === uidOnNode(own));
  const links = [{ id: `${host}/kubelet`, label: words.of(host) }];
  return { ...pictureOfNode(pods.length > 0 ? { ...node, pods } : node, {}, words), links };
}

export function pictureOfNode(node: NodeReading, emphasis: Emphasis, words: KubeletWords): KubeletCloseUp {
  const { host, outages } = node;
  const { followed, lit } = emphasis;
  const ranked = rankedPods(node, emphasis).slice(0, mostRows);
  const items = ranked.map((each) => ({
    ...podRow(node, each, words),
    order: each.order,
    isLit: lit === 'pod' && each.pod.uid === followed,
  }));
  const aboutOutages = outages.map(
    (outage): Statement => ({ health: 'broken', text: words.outageBegins[outage](host) }),
  );
  const aboutPods = ranked.slice(0, mostSpoken).map((each) => statementOn(node, each, words));
  const { health, text } = aboutOutages[0] ?? aboutPods[0] ?? { health: 'off', text: words.noPods(host) };
  const linked = ranked[0]?.pod.stored;
  return {
    of: 'kubelet',
    headline: { health, text: text.replace(/\.$/, '') },
    spoken: [
      `${words.of(host)}.`,
      ...aboutOutages.slice(1).map((each) => each.text),
      ...aboutPods.map((each) => each.spoken),
      ...spokenHeartbeat(node, words),
    ],
    notes: [],
    links: linked ? [podLink(linked)] : [],
    host,
    title: words.of(host),
    machine: outages.includes('power') ? { health: 'broken', text: words.outages.power } : { health: 'good', text: '' },
    kubelet: { name: 'kubelet', ...daemonState(outages, 'kubeletStopped', 'kubeletFrozen', words) },
    runtime: { name: 'containerd', ...daemonState(outages, 'runtimeStopped', 'runtimeFrozen', words) },
    isConnected: outages.every((outage) => outage === 'runtimeFrozen' || outage === 'runtimeStopped'),
    hasManifests: node.pods.some(({ isStatic }) => isStatic),
    stop: words.stop,
    stations: STATIONS.map((station) => words.stations[station]),
    pods: { items, more: node.pods.length - items.length },
    outages: outages.map((outage) => ({ health: 'broken', text: words.outages[outage], isLit: lit === 'outage' })),
    heartbeat: heartbeatOf(node, lit, words),
  };
}

function daemonState(outages: readonly Outage[], stopped: Outage, frozen: Outage, { daemon }: KubeletWords): Statement {
  if (outages.includes('power') || outages.includes(stopped)) return { health: 'broken', text: daemon.stopped };
  return outages.includes(frozen)
    ? { health: 'broken', text: daemon.frozen }
    : { health: 'good', text: daemon.running };
}

/** Those that matter most come first. `order` ignores their states: the learner's pods before the system's, and the newest first. */
export function rankedPods(node: NodeReading, { chosen, followed }: Emphasis) {
  const steady = node.pods.toSorted(
    (a, b) =>
      Number(isOfSystem(a.namespace)) - Number(isOfSystem(b.namespace)) ||
      Number(b.isStatic) - Number(a.isStatic) ||
      b.createdMs - a.createdMs ||
      (a.name < b.name ? -1 : 1),
  );
  return steady
    .map((pod, order) => {
      const situation = situationOf(node, pod);
      const isTroubled = !untroubled.includes(situation.kind) || pod.stored?.metadata.deletionTimestamp !== undefined;
      // Each reason outweighs all those after it.
      const reasons = [
        pod.uid === followed,
        isTroubled && chosen?.has(pod.uid),
        isTroubled && !isOfSystem(pod.namespace),
        chosen?.has(pod.uid),
        isTroubled,
        hasJustExited(node, pod),
        situation.kind !== 'completed',
      ];
      return { pod, situation, order, weight: reasons.reduce((sum, applies) => 2 * sum + (applies ? 1 : 0), 0) };
    })
    .sort((a, b) => b.weight - a.weight);
}

function statementOn(node: NodeReading, placed: PlacedPod, words: KubeletWords) {
  const {
    pod,
    situation: { kind, station },
  } = placed;
  const terms = termsOf(node, placed, words);
  const { label, sentence } = wordingOf(node, placed, terms, words);
  const state = [label, terms.cause, terms.gist].filter(Boolean).join(', ');
  const deletion = pod.stored?.metadata.deletionTimestamp === undefined ? '' : ` ${words.deleted}`;
  return {
    health: healthOf[kind],
    text: untroubled.includes(kind)
      ? sentence
      : words.standsAt(terms.pod, words.stations[station], terms.reason || label),
    spoken: `${pod.name}, ${words.stations[station]}: ${state}.${kind === 'ready' ? '' : ` ${sentence}`}${deletion}`,
  };
}

function heartbeatOf(
  { lease, isReady, isTainted, judgedMs, outages }: NodeReading,
  lit: Emphasis['lit'],
  words: KubeletWords,
): NodeFact[] {
  const ageOf = lease?.isLate || outages.length > 0 ? words.oldLease : words.lease;
  const renewal: Statement = lease
    ? { health: lease.isLate ? 'warning' : 'good', text: ageOf(lease.ageSeconds) }
    : { health: 'off', text: words.noLease };
  // A node that has recovered is Ready again before its kubelet renews the Lease.
  const isOverdue = outages.length > 0 && lease !== undefined && judgedMs <= lease.renewedMs;
  const verdict: Statement = isReady
    ? { health: 'good', text: isOverdue ? words.stillReady : words.ready }
    : { health: 'broken', text: isReady === undefined ? words.noNode : 'NotReady' };
  const taint: NodeFact = { health: 'broken', text: words.taint, isLit: lit === 'taint' };
  return [{ ...renewal, isLit: lit === 'lease' }, { ...verdict, isLit: lit === 'node' }, ...(isTainted ? [taint] : [])];
}

function spokenHeartbeat({ lease, isReady, isTainted }: NodeReading, { heartbeat }: KubeletWords): string[] {
  return [
    ...(lease?.isLate ? [heartbeat.late] : []),
    ...(isReady === undefined ? [] : [isReady ? heartbeat.ready : heartbeat.notReady]),
    ...(isTainted ? [heartbeat.tainted] : []),
  ];
}
