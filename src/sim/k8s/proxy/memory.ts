/** The memory of kube-proxy. */

import type { EndpointSlice, Node, Service } from '../api/types.ts';
import type { ApiClient } from '../client/api-client.ts';
import { type Caches, defineInformers } from '../client/informer.ts';
import type { ProxyConfiguration } from './configuration.ts';
import type { NftState } from './nft-sync.ts';
import { generateRules, type ProxyTables, type RuleSet } from './rules.ts';

export type Watched = { nodes: Node; services: Service; endpointslices: EndpointSlice };

/** The queries leave out headless services and those with another proxy. @source cmd/kube-proxy/app/server.go */
export const informers = defineInformers<Watched>({
  nodes: { path: '/api/v1/nodes' },
  services: {
    path: '/api/v1/services',
    query: { labelSelector: '!service.kubernetes.io/service-proxy-name', fieldSelector: 'spec.clusterIP!=None' },
  },
  endpointslices: {
    path: '/apis/discovery.k8s.io/v1/endpointslices',
    query: { labelSelector: '!service.kubernetes.io/headless' },
  },
});

/** Tags of the commands that kube-proxy runs. */
export type CommandTag = 'restore' | 'nft-list' | 'canary';

/** Events that kube-proxy sends to itself: its timers, and those that it raises. */
export type OwnEvent =
  | { readonly type: 'SYNC' }
  | { readonly type: 'FULL_SYNC_DUE' }
  | { readonly type: 'CANARY_DUE' }
  | { readonly type: 'CHANGED' }
  | { readonly type: 'SPAWN_FAILED' };

export interface KubeProxy {
  readonly args: readonly string[];
  readonly imageTag: string;
  configuration: ProxyConfiguration | undefined;
  cleanup: boolean;
  nodeName: string;
  /** The node's addresses when the proxier was created; undefined before that. */
  nodeIps: readonly string[] | undefined;
  /** The node's pod ranges at that time, as JSON, if the rules depend on them. */
  podRanges?: string;
  client: ApiClient | undefined;
  readonly caches: Caches<Watched>;
  rules: RuleSet | undefined;
  /** Rules of the second address family; undefined where IPv6 is disabled. */
  ipv6Rules: RuleSet | undefined;
  /** Set in nftables mode. */
  nft: NftState | undefined;
  /** The next sync rewrites everything, including the jumps from built-in chains. */
  needFullSync: boolean;
  /** Something has changed since the last sync started. */
  dirty: boolean;
  /** Number of times it has run iptables-restore or nft. */
  restores: number;
  /** When the last sync started; -1 = never. */
  lastSyncUs: number;
  /** When the oldest unwritten change arrived; -1 = none. */
  queuedAtUs: number;
  lastUpdatedMs: number;
  /** A UDP service or its endpoints have changed, so conntrack entries may be stale. */
  udpChanged: boolean;
  /** Health check node port → `namespace/name`. */
  readonly healthPorts: Map<number, string>;
  /** For its metrics. */
  readonly counts: {
    serviceChanges: number;
    endpointChanges: number;
    failures: number;
    lastQueuedMs: number;
    /** Answered health checks, by path and status: `/healthz 200`. */
    readonly checks: Map<string, number>;
  };
}

/** The rules of each address family. */
export function ruleSets({ rules, ipv6Rules }: KubeProxy): readonly RuleSet[] {
  return [rules, ipv6Rules].filter((set) => set !== undefined);
}

export function nodeOf(me: KubeProxy): Node | undefined {
  return me.caches.nodes.objects.get(me.nodeName);
}

/**
 * The rules that must be on the node, generated from scratch from the proxy's caches; undefined in nftables mode.
 * Checked by invariant K15 in the state `idle`.
 */
export function netfilterOf(me: KubeProxy): ProxyTables | undefined {
  if (me.rules === undefined || me.nft !== undefined) return undefined;
  return generateRules(me.caches.services.objects.values(), me.caches.endpointslices.objects.values(), me.rules.config);
}
