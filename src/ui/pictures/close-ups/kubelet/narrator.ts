/** Replays a command on one node: what stops or starts there, what becomes of its Lease, and the first pod that the command moves. */

import { uidOnNode } from '../../../../sim/cluster/observe/close-ups/node-pods.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { SECOND } from '../../../../sim/lib/units.ts';
import type { Change } from '../../mechanism/change.ts';
import type { Narrator, Still, TracedEvent } from '../../mechanism/mechanism.ts';
import { storedPods } from '../../subject/pods.ts';
import type { Subject } from '../../subject/subject.ts';
import { addressedPods, candidateHosts, choiceOf, touchedHosts } from './choice.ts';
import type { KubeletCloseUp } from './data.ts';
import { type Emphasis, pictureOfNode, rankedPods } from './kubelet.ts';
import { type Message, messageAcross, moveOf } from './moves.ts';
import { type NodeReading, readNode } from './node.ts';
import { PodNarrator } from './pod-narrator.ts';
import type { SituationKind } from './situation.ts';
import type { KubeletWords } from './words.ts';
import { kubeletWords } from './words.ts';

/** The Lease ages without an event on the node. */
const lookUs = SECOND / 4;
/** A pod leaves these only for a reason, whereas one in a crash loop moves by itself. */
const resting: readonly SituationKind[] = ['ready', 'unready', 'unwatched', 'unseen', 'dead', 'halted', 'off'];

export class KubeletNarrator implements Narrator<KubeletCloseUp> {
  readonly #state: KernelState;
  readonly #words: KubeletWords;
  readonly #hosts: readonly string[];
  readonly #chosen: ReadonlySet<string>;
  /** The pods in the API before the command, by UID, and the list that was last compared with them. */
  readonly #stored: ReadonlyMap<string, Pod>;
  #compared: readonly Pod[];
  /** The node at the last look, and its pods at the first. */
  #node: NodeReading | undefined;
  #before: ReturnType<typeof rankedPods> = [];
  #restless = new Set<string>();
  #lookedUs = 0;
  #podNarrator: PodNarrator | undefined;
  readonly #told = new Set<string>();
  /** The command was aimed at the node itself. */
  readonly #tellsNode: boolean;
  /** Only a probe or the Lease would show what the command has done. */
  readonly #showsLate: boolean;

  constructor(subject: Subject, { inputs, direct }: Change) {
    this.#state = subject.world.kernel.state;
    this.#words = kubeletWords[subject.language];
    this.#hosts = candidateHosts(subject);
    this.#compared = storedPods(this.#state);
    this.#stored = new Map(this.#compared.map((pod) => [uidOnNode(pod), pod]));
    const [host] = inputs.flatMap(({ input }) => touchedHosts(input, this.#hosts));
    const pod = inputs
      .flatMap(({ input }) => addressedPods(input, this.#compared))
      .find(({ spec }) => this.#hosts.includes(spec.nodeName ?? ''));
    this.#chosen = pod ? new Set([uidOnNode(pod)]) : choiceOf(subject).chosen;
    this.#tellsNode = host !== undefined;
    const isExec = inputs.some(({ input }) => /\/exec\b/.test(text(input, 'body', 'path')));
    this.#showsLate = isExec || (this.#tellsNode && (direct?.type === 'fault' || direct?.type === 'run'));
    const shown = host ?? pod?.spec.nodeName;
    if (shown !== undefined) this.#turnTo(shown);
  }

  after(event: TracedEvent | undefined): Still<KubeletCloseUp>[] {
    const isFound = !this.#podNarrator && event?.row.to.includes('etcd') && this.#findInApi();
    const last = this.#node;
    if (!last) return [];
    const isHere = !event || event.row.to === `${last.host}/kubelet` || event.row.to === `${last.host}/containerd`;
    if (!isFound && !isHere && this.#state.now < this.#lookedUs + lookUs) return [];
    this.#lookedUs = this.#state.now;
    const node = readNode(this.#state, last.host);
    this.#node = node;
    this.#podNarrator ??= this.#findOn(node);
    return [...(this.#tellsNode ? this.#nodeSteps(last, node) : []), ...(this.#podNarrator?.stepsAt(node) ?? [])];
  }

  patienceUs(): number {
    const { outages = [], lease, isReady, isTainted } = this.#node ?? {};
    const isFailing = outages.length > 0 || lease?.isLate === true;
    const isSettled = isFailing ? isTainted : isReady && !isTainted;
    const forNode = this.#told.size > 0 && !isSettled ? 50 : 2;
    return SECOND * Math.max(forNode, this.#podNarrator?.patienceSeconds ?? (this.#showsLate ? 15 : 0));
  }

  #turnTo(host: string): void {
    const node = readNode(this.#state, host);
    this.#node = node;
    this.#before = rankedPods(node, { chosen: this.#chosen });
    const restless = this.#before.filter(
      ({ pod, situation }) => !resting.includes(situation.kind) || (!this.#tellsNode && !this.#chosen.has(pod.uid)),
    );
    this.#restless = new Set(restless.map(({ pod }) => pod.uid));
  }

  /** Looks for a pod that has been bound, deleted or changed. */
  #findInApi(): boolean {
    const pods = storedPods(this.#state);
    if (pods === this.#compared) return false;
    this.#compared = pods;
    const hosts = this.#node && this.#tellsNode ? [this.#node.host] : this.#hosts;
    const found = pods.find(
      (pod) => isMoved(this.#stored.get(uidOnNode(pod)), pod) && hosts.includes(pod.spec.nodeName ?? ''),
    );
    if (!found?.spec.nodeName) return false;
    if (found.spec.nodeName !== this.#node?.host) this.#turnTo(found.spec.nodeName);
    const uid = uidOnNode(found);
    const stored = this.#stored.get(uid);
    const before = stored?.spec.nodeName ? this.#before.find(({ pod }) => pod.uid === uid) : undefined;
    this.#podNarrator = new PodNarrator(uid, before && { ...before, pod: { ...before.pod, stored } }, this.#words);
    return true;
  }

  /** Looks for a pod that is new on the node, or has left its rest. When a daemon stops or starts, all do, so the first is taken. */
  #findOn(node: NodeReading): PodNarrator | undefined {
    for (const { pod, situation } of rankedPods(node, { chosen: this.#chosen })) {
      const before = this.#before.find((each) => each.pod.uid === pod.uid);
      const hasMoved = before?.situation.kind !== situation.kind && !this.#restless.has(pod.uid);
      if (hasMoved || this.#told.size > 0) return new PodNarrator(pod.uid, before, this.#words);
    }
    return undefined;
  }

  #nodeSteps(last: NodeReading, node: NodeReading): Still<KubeletCloseUp>[] {
    // A change of the heartbeat may be the late result of an earlier command.
    const isOwn = this.#told.size > 0 || this.#showsLate || last.outages.length === 0;
    const steps = [...outageSteps(last, node, this.#words), ...(isOwn ? heartbeatSteps(last, node, this.#words) : [])];
    return steps.flatMap(([lit, sentence, message]) => {
      if (this.#told.has(sentence)) return [];
      this.#told.add(sentence);
      const picture = pictureOfNode(node, { chosen: this.#chosen, followed: this.#podNarrator?.uid, lit }, this.#words);
      return { sentence, picture: { ...picture, move: moveOf(message, node) } };
    });
  }
}

type NodeStep = readonly [lit: Emphasis['lit'], sentence: string, message: Message];

function isMoved(before: Pod | undefined, { metadata, spec }: Pod): boolean {
  if (!before || before.spec.nodeName !== spec.nodeName) return true;
  return (
    before.metadata.generation !== metadata.generation ||
    before.metadata.deletionTimestamp !== metadata.deletionTimestamp
  );
}

function outageSteps(last: NodeReading, { outages, host }: NodeReading, words: KubeletWords): NodeStep[] {
  const begun = outages.find((outage) => !last.outages.includes(outage));
  const ended = last.outages.find((outage) => !outages.includes(outage));
  // One outage can hide another, which has not ended then.
  if (begun && ended !== 'power') return [['outage', words.outageBegins[begun](host), messageAcross(begun, words)]];
  return ended ? [[undefined, words.outageEnds[ended], messageAcross(ended, words)]] : [];
}

function heartbeatSteps(
  last: NodeReading,
  { lease, isReady, isTainted }: NodeReading,
  { heartbeat, messages }: KubeletWords,
): NodeStep[] {
  const steps: NodeStep[] = [];
  if (lease && lease.isLate !== last.lease?.isLate)
    steps.push(
      lease.isLate
        ? ['lease', heartbeat.late, ['kubelet', 'api', 'Lease', 'lost']]
        : ['lease', heartbeat.renewed, ['kubelet', 'api', 'Lease']],
    );
  if (isReady !== undefined && isReady !== last.isReady) {
    if (isReady) steps.push(['node', heartbeat.ready, ['kubelet', 'api', 'Ready']]);
    else if (lease?.isLate) steps.push(['node', heartbeat.silent, ['manager', 'node', 'NotReady']]);
    else steps.push(['node', heartbeat.notReady, ['kubelet', 'api', 'NotReady']]);
  }
  if (isTainted !== last.isTainted)
    steps.push(
      isTainted
        ? ['taint', heartbeat.tainted, ['api', 'node', 'NoExecute']]
        : ['taint', heartbeat.untainted, ['api', 'node', messages.untainted]],
    );
  return steps;
}
