/** The visitors: who sends requests, with the result of the last one, and with a strip if there are many. */

import { shortName } from '../../../../lessons/run/moments/target.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { processesOfPod } from '../../../../sim/cluster/observe/processes.ts';
import type { Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { neutraliseLine } from '../../../words/line.ts';
import { shortPodName } from '../../../words/pod-name.ts';
import type { Subject } from '../../subject/subject.ts';
import { podsOfEntry } from '../../subject/workloads.ts';
import { objectThingOf } from '../objects/object-of.ts';
import { isBuilding } from '../objects/status.ts';
import { podOf } from '../pods/pod-of.ts';
import { hasNoPower } from '../pods/pod-state.ts';
import { broken, emptyPlace, good, type State, type Thing, unrevealed, type Visitor, warning } from '../thing.ts';
import { lastChangeUs } from './changes.ts';
import type { Loss } from './requests.ts';
import { type Result, requestOf, resultOf } from './results.ts';
import { isName, isRoute, partsOfUrl } from './routes.ts';
import { type Sender, sendersOf } from './senders.ts';
import { keepsCalling, noStrip, type Strip, stripByRequest, stripBySecond } from './strip.ts';
import { trafficWords } from './words.ts';

export interface Caller {
  readonly visitor: Visitor;
  /** A machine, or the target of a pod. */
  readonly from: string;
  /** The node whose rules its requests take; empty if it has none. */
  readonly node: string;
  /** The targets that it calls, in the order of a request: a name in DNS, a Gateway, an Ingress, a Service or a pod. */
  readonly way: readonly string[];
  readonly otherEntrances?: Sender['otherEntrances'];
  /** Its recorded requests along that way, oldest first. */
  readonly requests: readonly Way[];
  /** Where its last request was lost. */
  readonly loss: Loss | undefined;
}

/** The callers that the entries and the goals name, and whoever else keeps calling; the most important first. */
export function callersOf(subject: Subject): Caller[] {
  return sendersOf(subject).map((sender) => callerOf(subject, sender, outageOf(subject, sender.from)));
}

/** @param outage  keeps it from sending, whatever the state of its pod */
export function callerOf(subject: Subject, sender: Sender, outage?: State): Caller {
  const { language, world } = subject;
  const { client, from, loop, requests, url, way, workload } = sender;
  const { thing, trouble: own } = placeOf(subject, from);
  const trouble = outage ?? own;
  const isSteady = client !== undefined || loop !== undefined || keepsCalling(world, from);
  const steady = isSteady ? stripBySecond(subject, from, client, loop) : noStrip;
  const latest = steady.visits.at(-1)?.outcome;
  const hasResult = !trouble && !isEarly(subject, sender);
  const result = hasResult ? resultOf(subject, sender) : undefined;
  const strip = isSteady || !result ? steady : stripOfCommands(subject, sender, result);
  const words = trafficWords[language];
  const stateOf = ({ code, isWell, word }: Result): State => {
    // A goal may give up on a request that the visitor still gets an answer to.
    if (latest === 'slow') return warning(words.slow);
    // A request that gets through although a goal forbids it is not lost.
    return isWell ? good(word) : (code === 0 ? warning : broken)(word);
  };
  const last = requests.at(-1);
  const visitor: Visitor = {
    ...thing,
    ...(workload && { key: workload, id: workload, name: shortName(workload), details: [] }),
    ...(trouble ?? (result ? stateOf(result) : unrevealed)),
    ...strip,
    shape: 'visitor',
    request: neutraliseLine(result?.request ?? url ?? (last ? requestOf(world, last) : '')),
    answer: result?.answer ?? '',
  };
  const node = nodeOf(world, sender, result?.request ?? url);
  return { visitor, from, node, way, otherEntrances: sender.otherEntrances, requests, loss: result?.loss };
}

/** A strip that ends otherwise than the result would contradict it. */
function stripOfCommands(subject: Subject, { from, requests }: Sender, { isWell }: Result): Strip {
  const strip =
    requests.length > 0
      ? stripByRequest(
          subject,
          from,
          lastChangeUs(subject, () => false),
        )
      : noStrip;
  return (strip.visits.at(-1)?.outcome === 'answered') === isWell ? strip : noStrip;
}

/** While the learner still builds the way, a goal's request has to fail, and that is no fault. */
function isEarly(subject: Subject, { requests, way }: Sender): boolean {
  const isMissing = (target: string) => !isName(target) && !objectNamed(subject.world.kernel.state, target);
  return isBuilding(subject) && requests.length === 0 && way.some(isMissing);
}

/** The machine or the pod, and why it cannot send anything now. Its last requests then say nothing about the present. */
function placeOf(subject: Subject, from: string): { readonly thing: Thing; readonly trouble?: State | undefined } {
  const own: Thing = {
    key: from,
    shape: 'visitor',
    kind: '',
    name: shortPodName(shortName(from)),
    details: [],
    ...unrevealed,
  };
  if (!from.includes('/')) return { thing: own };
  const [object] = podsOfEntry(subject.world, from);
  if (!object) {
    const { health, word } = objectThingOf(subject, from);
    return { thing: { ...own, isMissing: true }, trouble: { health, word } };
  }
  const pod = podOf(subject, object);
  const details = pod.details.filter(({ kind }) => kind === 'node' || kind === 'label');
  const thing = { ...own, id: pod.id, details };
  const canSend = ['done', 'leaving', 'ready', 'unready'].includes(pod.lifecycle);
  return { thing, trouble: canSend ? undefined : { health: pod.health, word: pod.word } };
}

function outageOf({ language, world }: Subject, from: string): State | undefined {
  const [pod] = from.includes('/') ? podsOfEntry(world, from) : [];
  if (hasNoPower(world, pod?.spec.nodeName ?? from)) return emptyPlace(trafficWords[language].noPower);
  const isFrozen = pod && processesOfPod(world.kernel.state, pod).some(({ paused }) => paused);
  return isFrozen ? warning(trafficWords[language].frozen) : undefined;
}

/** The proxy of an Ingress calls the pods itself, past all rules. From outside, the rules are those of the node that is called. */
function nodeOf(world: World, { from, requests, way }: Sender, url = ''): string {
  const { hostByIp, hosts } = world.kernel.state;
  const isNode = (name: string) => objectNamed(world.kernel.state, `node/${name}`) !== undefined;
  const { host } = partsOfUrl(url);
  const candidates = from.includes('/')
    ? [podsOfEntry(world, from)[0]?.spec.nodeName]
    : [from, hostByIp.get(requests.at(-1)?.ip ?? host), host].filter((name) => name && isNode(name));
  const [node = ''] = candidates;
  return !way.some(isRoute) && hosts.get(node)?.powered ? node : '';
}
