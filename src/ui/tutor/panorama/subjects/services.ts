/** A Service with a wire for each rule on the caller's node. A stale rule leads to a pod that is gone. */

import { nftablesOf } from '../../../../sim/cluster/observe/close-ups/nftables.ts';
import { iptablesOf, type ServiceRules } from '../../../../sim/cluster/observe/netfilter.ts';
import { partsOfTarget } from '../../../../sim/cluster/observe/objects.ts';
import { processOf } from '../../../../sim/cluster/observe/processes.ts';
import { formatSelector, matchesSelector, selectorOfMap } from '../../../../sim/k8s/api/selector.ts';
import type { Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { contains, parseCidr, parseIp, splitHostPort } from '../../../../sim/lib/address.ts';
import type { Card, Wire } from '../panorama.ts';
import { light, podKey } from '../subject.ts';
import { broken, card, fullTarget, good, named, type PictureContext, worstOf } from './context.ts';
import { objectCard } from './objects.ts';
import { groupOf, lightGroup, lightPods } from './workloads.ts';

export function serviceOf(context: PictureContext, target: string): Service | undefined {
  const { namespace, name } = partsOfTarget(target);
  return named(context.all('Service', namespace), name);
}

export function endpointsOf(context: PictureContext, { metadata: { name, namespace } }: Service) {
  return context
    .all('EndpointSlice', namespace)
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
    .flatMap((slice) => slice.endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready !== false);
}

/** The key of the tile for an address that no pod has any more. */
export const goneKey = (ip: string): string => `gone/${ip}`;

/**
 * @param node          whose rules the caller meets; without it, the wires are the Service's endpoints
 * @param hasRulesCard  another card says whether these rules are up to date
 */
export function serviceCards(
  context: PictureContext,
  target: string,
  node: string | undefined,
  hasRulesCard: boolean,
): Card[] {
  const { words, isSecret } = context;
  const { namespace, name } = partsOfTarget(target);
  const service = serviceOf(context, target);
  const labels = service?.spec.selector ?? {};
  const hasSelector = Object.keys(labels).length > 0;
  const selected = context
    .all('Pod', namespace)
    .filter((pod) => hasSelector && matchesSelector(selectorOfMap(labels), pod.metadata.labels));
  // A Service that selects nothing is drawn with the pods that it is probably meant for.
  const entry = `pods/${namespace}/${name}-`;
  const group = selected.length > 0 ? { namespace, name, pods: selected, labels } : groupOf(context, entry);
  const notes = lightGroup(context, entry, group);
  if (isSecret) return [objectCard(context, target, { shape: 'pill' }), ...notes];
  const rules = node === undefined ? undefined : rulesFor(context, node, target);
  const ofRules = rules && !(service && isLocal(service)) ? wiresOfRules(context, rules) : undefined;
  if (!service) return [objectCard(context, target, { shape: 'pill', wires: ofRules }), ...notes];
  const endpoints = endpointsOf(context, service);
  const ofApi = endpoints.flatMap(({ targetRef }): Wire[] =>
    targetRef?.name ? [{ to: podKey({ namespace, name: targetRef.name }), health: 'good' }] : [],
  );
  const state = worstOf(
    service.spec.type === 'ExternalName' && good('ExternalName'),
    service.spec.type !== 'ExternalName' && (endpoints.length > 0 ? good : broken)(words.endpoints(endpoints.length)),
    rules &&
      !hasRulesCard &&
      isStale(rules) &&
      broken(rules.state === 'unknown' ? words.noRuleOn(node ?? '') : words.staleOn(node ?? '')),
  );
  const detail = hasSelector
    ? settingOf(context, service, group.pods, selected.length > 0)
    : (service.spec.externalName ?? endpoints.flatMap(({ addresses }) => addresses).join(', '));
  return [objectCard(context, target, { shape: 'pill', ...state, detail, wires: ofRules ?? ofApi }), ...notes];
}

/** The setting that matters most now. If it does not match the pods, their side of it is written below them. */
function settingOf(
  { isBuilding, subject, words }: PictureContext,
  service: Service,
  pods: readonly Pod[],
  isSelected: boolean,
) {
  const { ports: [port] = [], selector = {} } = service.spec;
  const writeBelowPods = (detail: (pod: Pod) => string) => {
    for (const pod of pods) light(subject.pods, podKey(pod.metadata), { detail: detail(pod) });
  };
  const declared = pods[0]?.spec.containers.flatMap((container) => container.ports ?? []) ?? [];
  const isOtherPort =
    declared.length > 0 &&
    !declared.some(({ containerPort, name }) => [containerPort, name].includes(port?.targetPort));
  if (!isSelected)
    writeBelowPods(({ metadata: { labels = {} } }) => {
      const shared = Object.keys(selector ?? {}).filter((key) => key in labels);
      const keys = shared.length > 0 ? shared : Object.keys(labels).filter((key) => !key.includes('hash'));
      return keys.map((key) => `${key}=${labels[key]}`).join(',');
    });
  else if (isOtherPort) {
    writeBelowPods(() => words.port(String(declared[0]?.containerPort)));
    return words.port(`${port?.port} → ${port?.targetPort}`);
  } else if (isLocal(service)) return 'traffic policy Local';
  else if (!isBuilding) return '';
  return `selector ${formatSelector(selectorOfMap(selector))}`;
}

/** Which pods a policy Local leaves is not read from the rules. */
function isLocal({ spec }: Service): boolean {
  return spec.externalTrafficPolicy === 'Local' || spec.internalTrafficPolicy === 'Local';
}

/** @returns undefined if the rules cannot be read: a running kube-proxy without any writes IPVS */
function rulesOn({ world }: PictureContext, node: string): readonly ServiceRules[] | undefined {
  const { state } = world.kernel;
  if (!state.hosts.has(node)) return undefined;
  const all = nftablesOf(state, node) ?? iptablesOf(state, node).services;
  const hasRules = all.some(({ endpoints }) => endpoints.some(({ chain }) => chain !== ''));
  return hasRules || !processOf(state, `${node}/kube-proxy`) ? all : undefined;
}

function rulesFor(context: PictureContext, node: string, target: string): ServiceRules | undefined {
  const own = fullTarget(target).slice('service/'.length);
  return rulesOn(context, node)?.find(({ port }) => port.split(':')[0] === own);
}

function isStale({ endpoints, state }: ServiceRules): boolean {
  return state === 'unknown' || state === 'deleted' || endpoints.some((each) => each.state !== 'current');
}

function wiresOfRules(context: PictureContext, { endpoints }: ServiceRules): Wire[] {
  const { subject, words } = context;
  return endpoints.flatMap(({ pod, state, target }): Wire[] => {
    if (state === 'missing') return [];
    const health = state === 'current' ? 'good' : 'broken';
    if (pod !== '') {
      lightPods(context, groupOf(context, `pod/${pod}`).pods);
      return [{ to: `pod/${pod}`, health }];
    }
    const { host: ip } = splitHostPort(target);
    const [node, key] = [nodeWithAddress(context, ip), goneKey(ip)];
    if (state === 'current' || node === undefined) return [];
    if (!subject.strays.some((stray) => stray.key === key))
      subject.strays.push({ key, node, name: ip, lifecycle: 'gone', ...broken(words.gone) });
    return [{ to: key, health }];
  });
}

function nodeWithAddress(context: PictureContext, address: string): string | undefined {
  const ip = parseIp(address);
  return context.all('Node').find(({ spec }) => {
    const range = parseCidr(spec?.podCIDR ?? '');
    return ip && range && contains(range, ip);
  })?.metadata.name;
}

/** The kube-proxy of the caller's node, and whether its rules for the Service agree with the API. */
export function rulesCard(context: PictureContext, node: string, target: string | undefined): Card {
  const { words, isSecret, world } = context;
  const { state } = world.kernel;
  const id = `${node}/kube-proxy`;
  const own = card('pill', 'kube-proxy', node, { key: `rules/${node}` });
  if (!state.hosts.has(node)) return { ...own, ...broken(words.missing) };
  if (isSecret) return { ...own, id };
  const rules =
    target === undefined
      ? rulesOn(context, node)?.find((each) => each.state === 'deleted')
      : rulesFor(context, node, target);
  const proxy = processOf(state, id);
  const outcome = worstOf(
    rules?.state === 'unknown' && broken(words.noRule),
    rules && isStale(rules) && broken(words.outOfDate),
    rules && good(words.upToDate),
  );
  const detail = !proxy ? words.down : proxy.paused ? words.frozen : '';
  const wires = rules && target === undefined ? wiresOfRules(context, rules) : undefined;
  return { ...own, id, detail, wires, ...outcome };
}
