/** Compares a node's rules for one connection with the API, and with the pods that really listen. */
import { NFT_TABLE } from '../../../k8s/api/protocols/netfilter.ts';
import type { Pod } from '../../../k8s/api/types.ts';
import type { KernelState } from '../../../kernel/state.ts';
import { splitHostPort } from '../../../lib/address.ts';
import { memoizeLast } from '../../../lib/memoize-last.ts';
import { listenerKey, networkOf } from '../../../linux/network/connection-routing.ts';
import { isOver, objectNamed, objectsOf, untilChanged } from '../objects.ts';
import { processOf, runs } from '../processes.ts';
import { type Attempt, type RuleChoice, type RuleTree, ruleTreeOf, stickyTargetOf } from './rules.ts';
import { type ProxiedPort, serviceCalledBy, serviceIndexOf, wantedFor } from './services.ts';

export interface Forwarding {
  readonly attempt: Attempt;
  readonly tree: RuleTree;
  /** `default/web`, according to the API or else to the rules. */
  readonly service: string | undefined;
  /** What the API has at this address. */
  readonly inApi: 'port' | 'otherPorts' | 'nothing';
  readonly isLocal: boolean;
  /** A filter stops the packet, and not because the Service has no endpoints. */
  readonly isFirewalled: boolean;
  /** Those with a rule come first, in the order of the rules. */
  readonly backends: readonly Backend[];
  readonly stickyTarget: string | undefined;
  readonly proxy: ProxyState;
  readonly tool: 'iptables' | 'nftables';
  readonly written: { readonly atUs: number; readonly isByHand: boolean } | undefined;
}

export interface Backend {
  readonly target: string;
  readonly rule: RuleChoice | undefined;
  /** An `unused` one rightly has no rule. */
  readonly state: 'current' | 'missing' | 'stale' | 'unused';
  /** What the EndpointSlices say. */
  readonly listed: 'ready' | 'unready' | 'terminating' | undefined;
  readonly pod: Pod | undefined;
  readonly host: string | undefined;
}

/** `absent`: the machine is no node. `due`: it has heard of a change, and waits for minSyncPeriod. */
export type ProxyState =
  | 'absent'
  | 'stopped'
  | 'frozen'
  | 'starting'
  | 'cutOff'
  | 'failing'
  | 'due'
  | 'writing'
  | 'running';

const podsByAddress = untilChanged(['pods'], (state) => {
  const pods = (objectsOf(state, 'pods') as Pod[]).filter((pod) => pod.spec.hostNetwork !== true);
  // The address of a finished pod may have been given to another.
  const sorted = [...pods.filter(isOver), ...pods.filter((pod) => !isOver(pod))];
  return new Map(sorted.flatMap((pod) => (pod.status?.podIPs ?? []).map(({ ip }) => [ip, pod] as const)));
});

const lastComparison = memoizeLast<Pick<Forwarding, 'backends' | 'isFirewalled' | 'isLocal'>>();

/** @param attempt  on a machine that has power */
export function forwardingOf(state: KernelState, attempt: Attempt): Forwarding {
  const tree = ruleTreeOf(state, attempt);
  const { port, service } = serviceCalledBy(state, serviceIndexOf(state), attempt);
  const { netfilter, rulesWritten } = networkOf(state, attempt.host);
  const maySticky = netfilter.recent.size > 0 || tree.choices[0]?.chains.at(-1)?.startsWith('endpoint-') === true;
  return {
    attempt,
    tree,
    service: service ?? tree.service,
    inApi: port ? 'port' : service ? 'otherPorts' : 'nothing',
    ...lastComparison([tree, port, podsByAddress(state)], () => compare(state, attempt, tree, port)),
    stickyTarget: maySticky ? stickyTargetOf(state, attempt) : undefined,
    proxy: proxyStateOf(state, attempt.host),
    tool: netfilter.nftables?.tables.has(NFT_TABLE) === true ? 'nftables' : 'iptables',
    written: rulesWritten,
  };
}

function compare(state: KernelState, attempt: Attempt, tree: RuleTree, port: ProxiedPort | undefined) {
  const selection = port && wantedFor(state, port, attempt, tree.isFromOutside);
  const wanted = new Set(selection?.wanted);
  const endpoints = new Map(port?.endpoints.map((endpoint) => [endpoint.name, endpoint]));
  const pods = podsByAddress(state);
  const isRightlyRefused = tree.verdict === 'REJECT' && port !== undefined && wanted.size === 0;
  const isFirewalled = tree.verdict !== undefined && !isProxyRefusal(tree) && !isRightlyRefused;
  const backendOf = (target: string, rule?: RuleChoice): Backend => {
    const endpoint = endpoints.get(target);
    return {
      ...backendAt(state, target, pods),
      rule,
      state: rule ? (wanted.has(target) ? 'current' : 'stale') : wanted.has(target) ? 'missing' : 'unused',
      listed: endpoint && (endpoint.terminating ? 'terminating' : endpoint.ready ? 'ready' : 'unready'),
    };
  };
  const ruled = new Set(tree.choices.map(({ target }) => target));
  // A packet that a firewall has stopped tells nothing about the rules behind it.
  const others = isFirewalled ? [] : [...endpoints.keys()].filter((target) => !ruled.has(target));
  const backends = [
    ...tree.choices.map((rule) => backendOf(rule.target, rule)),
    ...others.map((each) => backendOf(each)),
  ];
  return { backends, isFirewalled, isLocal: selection?.isLocal === true };
}

/** Whether the packet ends at kube-proxy's rule for a Service without endpoints, or for an address that it does not know. */
function isProxyRefusal({ chains, verdict }: RuleTree): boolean {
  return (
    verdict !== undefined &&
    /^KUBE-(EXTERNAL-)?SERVICES$|(endpoints|ips)-check$|^reject-chain$/.test(chains.at(-1) ?? '')
  );
}

/** An address that neither a rule nor an EndpointSlice names. */
export function backendAt(state: KernelState, target: string, pods = podsByAddress(state)): Backend {
  const { host: ip } = splitHostPort(target);
  const pod = pods.get(ip);
  const host = pod?.spec.nodeName ?? state.hostByIp.get(ip);
  return { target, rule: undefined, state: 'unused', listed: undefined, pod, host };
}

/** @returns why the backend cannot take a connection, if that is known */
export function deafnessOf(state: KernelState, { target, host, pod }: Backend): 'off' | 'closed' | undefined {
  if (host === undefined || !state.hosts.has(host)) return undefined;
  if (state.hosts.get(host)?.powered !== true) return 'off';
  const { host: ip, port = 0 } = splitHostPort(target);
  return state.listeners.has(listenerKey(state, host, ip, port, pod !== undefined)) ? undefined : 'closed';
}

export function proxyStateOf(state: KernelState, host: string): ProxyState {
  const process = processOf(state, `${host}/kube-proxy`);
  if (!runs(process, 'kube-proxy')) return objectNamed(state, `node/${host}`) ? 'stopped' : 'absent';
  if (process.paused) return 'frozen';
  if (process.memory.cleanup) return 'stopped';
  if (process.state === 'syncingRules') return 'writing';
  if (process.state === 'throttled') return 'due';
  if (process.state === 'retrying') return 'failing';
  const { endpointslices, nodes } = process.memory.caches;
  if ([endpointslices, nodes].some((cache) => cache.failures > 0 && cache.state !== 'watching')) return 'cutOff';
  return process.state === 'idle' ? 'running' : 'starting';
}
