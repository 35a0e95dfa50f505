/** The controls of the packet's close-up: a request, the switch of kube-proxy, and the workload, the pods and the machines behind the Service. */

import { lastChangeIn } from '../../../../sim/cluster/observe/changes.ts';
import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import { forwardingOf, proxyStateOf } from '../../../../sim/cluster/observe/packets/forwarding.ts';
import type { Attempt } from '../../../../sim/cluster/observe/packets/rules.ts';
import { serviceCalledBy, serviceIndexOf } from '../../../../sim/cluster/observe/packets/services.ts';
import type { KernelState, World } from '../../../../sim/cluster/world.ts';
import { joinHostPort } from '../../../../sim/lib/address.ts';
import { at } from '../../../../sim/lib/fields.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { memoizeLast } from '../../../../sim/lib/memoize-last.ts';
import { asVerb, type PictureControl, type Press, type Switch } from '../../controls/control.ts';
import { deletionOf, replicasOf } from '../../controls/objects.ts';
import { switchOf, switchVerb } from '../../controls/switches.ts';
import { all } from '../../subject/objects.ts';
import { laterPartsOf, type Subject } from '../../subject/subject.ts';
import { templateOf, type WorkloadObject } from '../../subject/workloads.ts';
import { branchesOf } from './branches.ts';
import { hasPower, type PacketChoice } from './choice.ts';
import { shownBranches } from './data.ts';
import type { PacketWords } from './words.ts';

const lastWorkload = memoizeLast<WorkloadObject | undefined>();

export function controlsOfChoice(
  subject: Subject,
  { attempt, host, sent }: PacketChoice,
  words: PacketWords,
): PictureControl[] {
  const { language, world } = subject;
  const { state } = world.kernel;
  if (!attempt || !hasPower(state, attempt.host))
    return host === undefined || hasPower(state, host) ? [] : switchOf(state, host, language);
  const forwarding = forwardingOf(state, attempt);
  const { rules, others } = shownBranches(branchesOf(state, forwarding, sent, words));
  const shown = new Set([...rules.items, ...others.items].map(({ target }) => target));
  const backends = forwarding.backends.filter(({ target }) => shown.has(target));
  // The replicas stand at the EndpointSlice.
  const workload = laterPartsOf(subject).includes('endpoint-slice')
    ? undefined
    : workloadBehind(world, forwarding.service);
  return [
    ...requestOf(state, attempt, forwarding.service, words),
    ...(workload ? replicasOf(workload, language) : []),
    ...proxySwitchOf(state, attempt.host, language, words),
    ...backends.flatMap(({ pod }) => (pod ? deletionOf(pod, language) : [])),
    ...[...new Set(backends.flatMap((each) => each.host ?? []))].flatMap((each) => switchOf(state, each, language)),
  ];
}

/** The request leaves from the caller's machine, because a pod's image may have no HTTP client. */
function requestOf(state: KernelState, attempt: Attempt, service: string | undefined, words: PacketWords): Press[] {
  const index = serviceIndexOf(state);
  const called = serviceCalledBy(state, index, attempt).port;
  const port = called ?? index.ports.get(service ?? '')?.[0];
  if (port?.protocol !== 'tcp') return [];
  const [ip, number] = called ? [attempt.ip, attempt.port] : [port.clusterIP, port.port];
  const address = joinHostPort(state.hostByIp.get(ip) ?? ip, number).replace(/:80$/, '');
  const from = hasPower(state, attempt.fromHost) ? attempt.fromHost : attempt.host;
  const line = `${from === 'laptop' ? '' : `ssh ${from} `}curl -sSI -m 2 ${address} | head -1`;
  return [
    {
      kind: 'send',
      at: 'request',
      name: words.send,
      label: words.sendFrom(from, address),
      verb: asVerb(words.send),
      line,
    },
  ];
}

/** The switch changes the DaemonSet's `nodeSelector`, so it acts on all nodes. A frozen kube-proxy, or one without a DaemonSet, has its own switch. */
function proxySwitchOf(state: KernelState, host: string, language: Language, words: PacketWords): Switch[] {
  const id = `${host}/kube-proxy`;
  const daemonSet = objectNamed(state, 'daemonset/kube-system/kube-proxy');
  const node = objectNamed(state, `node/${host}`);
  if (!daemonSet || !node || proxyStateOf(state, host) === 'frozen') return switchOf(state, id, language);
  const unmatched = unmatchedKeys(at(daemonSet, 'spec', 'template', 'spec', 'nodeSelector'), node.metadata.labels);
  const isOn = unmatched.length === 0;
  const nodeSelector = isOn ? { run: 'nowhere' } : Object.fromEntries(unmatched.map((key) => [key, null]));
  const line = `kubectl -n kube-system patch ds kube-proxy -p '${JSON.stringify({ spec: { template: { spec: { nodeSelector } } } })}'`;
  const verb = switchVerb('program', 'kube-proxy', isOn, language);
  return [{ kind: 'switch', at: id, name: 'kube-proxy', label: words.everywhere, verb, isOn, line }];
}

/** @param service  `default/web` */
function workloadBehind(world: World, service = ''): WorkloadObject | undefined {
  const { state } = world.kernel;
  const changes = ['services', 'deployments', 'statefulsets'].map((kind) => lastChangeIn(state, `/registry/${kind}`));
  return lastWorkload([state, service, ...changes], () => {
    const object = objectNamed(state, `service/${service}`);
    const selector = at(object, 'spec', 'selector');
    if (!object || Object.keys(selector ?? {}).length === 0) return undefined;
    const { namespace } = object.metadata;
    return [...all(world, 'Deployment', namespace), ...all(world, 'StatefulSet', namespace)].find(
      (workload) => unmatchedKeys(selector, templateOf(workload).metadata?.labels).length === 0,
    );
  });
}

function unmatchedKeys(selector: unknown, labels: Readonly<Record<string, string>> = {}): string[] {
  return Object.entries(selector ?? {}).flatMap(([key, value]) => (labels[key] === value ? [] : key));
}
