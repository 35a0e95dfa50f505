/** Chooses the node to show, and the pods that come first on it. */
import { uidOnNode } from '../../../../sim/cluster/observe/close-ups/node-pods.ts';
import { objectSince } from '../../../../sim/cluster/observe/objects.ts';
import { type Input, isChange, type LoggedInput, type World } from '../../../../sim/cluster/world.ts';
import { CRI_PORT } from '../../../../sim/k8s/api/protocols/cri.ts';
import type { Pod } from '../../../../sim/k8s/api/types.ts';
import { text } from '../../../../sim/lib/fields.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { hostsOf as hostsOfInput } from '../../mechanism/change.ts';
import { namesOfEntries, targetsOfEntries } from '../../subject/entries.ts';
import { hostsOf } from '../../subject/hosts.ts';
import { byAge, storedPods } from '../../subject/pods.ts';
import type { Subject } from '../../subject/subject.ts';
import { isOfSystem, podsOfEntry } from '../../subject/workloads.ts';
import { outagesOn } from './node.ts';

interface Choice {
  readonly host: string | undefined;
  readonly chosen: ReadonlySet<string>;
}

const mostInputs = 100;
/** A pod that is created or deleted this close to a request counts as its consequence. Timestamps have only seconds. */
const consequenceMs = 2_000;
/** A daemon can stop without an input or a change of a pod. */
const refreshUs = 5_000_000;
const lastChoice = memoizeLast<Choice>();

/** The nodes that the entries name, or else all, workers first. */
export function candidateHosts({ entries, world }: Subject): string[] {
  const asked = namesOfEntries(entries, 'node', 'machine');
  return asked.length > 0 ? asked : [...hostsOf(world, 'worker'), ...hostsOf(world, 'controlPlane')];
}

export function choiceOf(subject: Subject): Choice {
  const { entries, world } = subject;
  const pods = storedPods(world.kernel.state);
  return lastChoice([world, world.inputCount, Math.floor(world.now / refreshUs), pods, ...entries], () =>
    choose(subject, pods),
  );
}

/** What the learner touched last; or else a node with an outage; or else that of the pod in trouble, or of the newest. */
function choose(subject: Subject, stored: readonly Pod[]): Choice {
  const { entries, world } = subject;
  const hosts = candidateHosts(subject);
  const isPlaced = ({ spec }: Pod) => hosts.includes(spec.nodeName ?? '');
  const named = targetsOfEntries(entries)
    .flatMap((target) => podsOfEntry(world, target))
    .filter(isPlaced);
  const pods = named.length > 0 ? named : stored.filter(isPlaced);
  const own = named.length > 0 ? named : pods.filter(({ metadata }) => !isOfSystem(metadata.namespace));
  const down = hosts.filter((host) => outagesOn(world.kernel.state, host).some((outage) => outage !== 'api'));
  const choice = (host: string | undefined, first = named) => ({ host, chosen: new Set(first.map(uidOnNode)) });
  for (const logged of world.inputs.slice(-mostInputs).reverse()) {
    const host = touchedHosts(logged.input, hosts).find(
      (each) => named.length === 0 || down.includes(each) || named.some(({ spec }) => spec.nodeName === each),
    );
    if (host !== undefined) return choice(host);
    if (logged.input.type !== 'request' || !isChange(logged.input)) continue;
    const touched = [...addressedPods(logged.input, pods), ...own.filter((pod) => follows(world, logged, pod))];
    if (touched.length > 0) return choice(hostAmong(world, touched, down), touched);
    const former = named.length === 0 ? formerHost(world, logged) : '';
    if (hosts.includes(former)) return choice(former);
  }
  return choice(down[0] ?? hostAmong(world, own, down) ?? hosts[0]);
}

function hostAmong(world: World, pods: readonly Pod[], down: readonly string[]): string | undefined {
  const workers = hostsOf(world, 'worker');
  const preferences: ((pod: Pod) => boolean | undefined)[] = [
    ({ spec }) => down.includes(spec.nodeName ?? ''),
    ({ metadata }) => metadata.deletionTimestamp !== undefined,
    ({ status }) =>
      status?.containerStatuses?.some(({ restartCount, state }) => restartCount > 0 || state?.waiting?.message),
    ({ spec }) => workers.includes(spec.nodeName ?? ''),
  ];
  const preferred = preferences.reduce(
    (left, isPreferred) => (left.some(isPreferred) ? left.filter(isPreferred) : left),
    pods,
  );
  return preferred.toSorted(byAge).at(-1)?.spec.nodeName;
}

function follows({ kernel }: World, { at }: LoggedInput, { metadata }: Pod): boolean {
  const { creationTimestamp = '', deletionTimestamp, deletionGracePeriodSeconds = 0 } = metadata;
  const changedMs = deletionTimestamp
    ? Date.parse(deletionTimestamp) - deletionGracePeriodSeconds * 1_000
    : Date.parse(creationTimestamp);
  return Math.abs(changedMs - kernel.state.startMs - at / 1_000) < consequenceMs;
}

/** The machines that an input changes, whose runtime it calls, or whose Node it changes. */
export function touchedHosts(input: Input, hosts: readonly string[]): string[] {
  if (input.type === 'request' && input.address.endsWith(`:${CRI_PORT}`))
    return hosts.filter((host) => host === input.host);
  if (!isChange(input)) return [];
  if (input.type !== 'request') return hostsOfInput(input, hosts);
  const node = /\/nodes\/([^/?]+)/.exec(text(input.body, 'path'))?.[1];
  return hosts.filter((host) => host === node);
}

/** The pod in the path of a request. */
export function addressedPods(input: Input, pods: readonly Pod[]): Pod[] {
  const { namespace, name } = podInPath(input);
  return name ? pods.filter(({ metadata }) => metadata.name === name && metadata.namespace === namespace) : [];
}

/** The picture stays on the node of a pod that has been deleted. */
function formerHost({ kernel }: World, { input, revision = 0 }: LoggedInput): string {
  return text(objectSince(kernel.state, podInPath(input), revision).before, 'spec', 'nodeName');
}

function podInPath(input: Input) {
  const [, namespace = '', name = ''] = /\/namespaces\/([^/]+)\/pods\/([^/?]+)/.exec(text(input, 'body', 'path')) ?? [];
  return { group: '', version: 'v1', resource: 'pods', subresource: '', namespace, name, rest: '', watch: false };
}
