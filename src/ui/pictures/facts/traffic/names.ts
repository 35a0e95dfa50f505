/** The cluster's DNS, and a name in the public DNS, each with the addresses that its names stand for. */

import { fullTarget, shortName } from '../../../../lessons/run/moments/target.ts';
import { fileOn, podsThatRun } from '../../../../sim/cluster/observe/machines.ts';
import { isOver, partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../../sim/cluster/world.ts';
import { CLOUD_FILE, readCloud } from '../../../../sim/k8s/api/protocols/cloud.ts';
import { hostsEntry } from '../../../../sim/lib/network/resolver.ts';
import { neutraliseLine } from '../../../words/line.ts';
import { targetsOfEntries } from '../../subject/entries.ts';
import { serviceNamed } from '../../subject/services.ts';
import type { Subject } from '../../subject/subject.ts';
import { podsOfEntry } from '../../subject/workloads.ts';
import { byOrdinal } from '../pods/ordinals.ts';
import { podOf } from '../pods/pod-of.ts';
import {
  broken,
  type Detail,
  emptyPlace,
  good,
  isFault,
  type Pod,
  type State,
  type Thing,
  unrevealed,
  warning,
} from '../thing.ts';
import { urlOfVariable } from './callees.ts';
import type { Caller } from './callers.ts';
import { hasName, isService, partsOfUrl, targetsOfUrl } from './routes.ts';
import { endpointsOf } from './services.ts';
import { trafficWords } from './words.ts';

const dnsService = 'service/kube-system/kube-dns';
const mostAddresses = 2;
const mostPodNames = 6;

export function nameThingOf(subject: Subject, target: string, callers: readonly Caller[]): Thing {
  const { language, world } = subject;
  const name = target === 'dns' ? '' : shortName(target);
  if (name === '') {
    const id = serviceNamed(world, dnsService) && dnsService;
    const details = recordsOf(subject, callers);
    return { key: 'dns', shape: 'name', kind: '', name: 'DNS', id, details, ...stateOfDns(subject) };
  }
  const own = { key: fullTarget(target), shape: 'name', kind: 'DNS', name: neutraliseLine(name) } as const;
  const addresses = publicAddressesOf(world, name);
  const details = (addresses ?? []).map((value): Detail => ({ kind: 'address', name: '', value }));
  return { ...own, details, ...(addresses?.length === 0 ? broken(trafficWords[language].unknownName) : unrevealed) };
}

/** In the laptop's hosts file, or else in the cloud's zone; undefined if the name belongs to no zone that we know. */
export function publicAddressesOf({ kernel: { state } }: World, name: string): readonly string[] | undefined {
  const known = hostsEntry((path) => fileOn(state, 'laptop', path), name);
  if (known !== undefined) return [known];
  const file = fileOn(state, 'cloud', CLOUD_FILE);
  const cloud = file === undefined ? undefined : readCloud(file);
  if (!cloud || !name.endsWith(`.${cloud.dnsZone}`)) return undefined;
  return cloud.records
    .filter((record) => /^(A|CNAME) /.test(record.name) && record.name.split(' ')[1] === name)
    .flatMap(({ targets }) => targets.map(neutraliseLine));
}

/** The Services whose names matter in this scene, each with the name by which it is called. */
export function namesIn({ entries, world }: Subject, callers: readonly Caller[]): ReadonlyMap<string, string> {
  const services = [...callers.flatMap(({ way }) => way), ...targetsOfEntries(entries)].filter(isService);
  const names = new Map<string, string>();
  for (const service of services) {
    const { namespace, name } = partsOfTarget(service);
    names.set(service, namespace === 'default' ? name : `${name}.${namespace}`);
  }
  for (const { from, url } of entries.flatMap((entry) => urlOfVariable(world, entry) ?? [])) {
    const { host } = partsOfUrl(url);
    const service = hasName(url) ? targetsOfUrl(world, url, from).at(-1) : undefined;
    if (service !== undefined && isService(service)) names.set(service, host);
  }
  return names;
}

/** Where a headless Service gives each of its pods a name, these names stand for it. */
function recordsOf(subject: Subject, callers: readonly Caller[]): Detail[] {
  const { language, world } = subject;
  return [...namesIn(subject, callers)].flatMap(([target, host]): Detail | Detail[] => {
    const { clusterIP, externalName } = serviceNamed(world, target)?.spec ?? {};
    const ofPods = clusterIP === 'None' ? endpointsOf(world, target).filter(({ isReady }) => isReady) : undefined;
    if (ofPods?.length && ofPods.every(({ hostname }) => hostname))
      return ofPods
        .map(({ hostname, ip }): Detail => ({ kind: 'rule', name: neutraliseLine(`${hostname}.${host}`), value: ip }))
        .sort((a, b) => byOrdinal(a.name, b.name))
        .slice(0, mostPodNames);
    const listed = ofPods?.map(({ ip }, index) => (index < mostAddresses ? ip : '…')).slice(0, mostAddresses + 1);
    const value = externalName ?? listed?.join(' ') ?? clusterIP ?? '';
    const record = { kind: 'rule', name: neutraliseLine(host), value } as const;
    return value === '' ? { ...record, word: trafficWords[language].unknownName, health: 'warning' } : record;
  });
}

/** Whether the Service of DNS has a Ready pod that really runs. */
export function answersNames(world: World): boolean {
  const running = podsThatRun(world.kernel.state);
  return endpointsOf(world, dnsService).some(({ isReady, node, pod }) => isReady && running.has(`${node} ${pod}`));
}

/** The worst status of its pods, as `kubectl get` prints it. */
export function printedStateOfDns(subject: Subject): State {
  return troubleAmong(podsOfDns(subject)) ?? unrevealed;
}

function podsOfDns(subject: Subject): Pod[] {
  return podsOfEntry(subject.world, 'pods/kube-system/k8s-app=kube-dns')
    .filter((pod) => !isOver(pod) && !pod.metadata.deletionTimestamp)
    .map((pod) => podOf(subject, pod));
}

function troubleAmong(pods: readonly Pod[]): State | undefined {
  const worst = pods.find(isFault) ?? pods.find(({ lifecycle }) => lifecycle !== 'ready');
  return worst && { health: worst.health, word: worst.word };
}

function stateOfDns(subject: Subject): State & Pick<Thing, 'isMissing'> {
  const { language, world } = subject;
  const words = trafficWords[language];
  const staying = podsOfDns(subject);
  if (staying.length === 0 || !serviceNamed(world, dnsService)) return emptyPlace(words.removed);
  const running = podsThatRun(world.kernel.state);
  const serving = staying.filter(({ key, lifecycle, node }) => lifecycle === 'ready' && running.has(`${node} ${key}`));
  if (serving.length === 0) return troubleAmong(staying) ?? broken(words.down);
  if (!endpointsOf(world, dnsService).some(({ isReady }) => isReady)) return broken(words.endpoints(0));
  return serving.length < staying.length ? warning(words.upOf(serving.length, staying.length)) : good('');
}
