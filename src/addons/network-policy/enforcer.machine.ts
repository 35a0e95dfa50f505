/**
 * A program that watches pods, namespaces and NetworkPolicies, and writes the rules of its node with iptables-restore. The rules stay when
 * it ends. kube-router and Calico are defined with it.
 */
import type { AppRequest } from '../../k8s/api/http.ts';
import type { Jump, NetfilterChange } from '../../k8s/api/protocols/netfilter.ts';
import type { NetworkPolicy, Pod } from '../../k8s/api/types.ts';
import { type ApiClient, apiClientEvent } from '../../k8s/client/api-client.ts';
import { type Delta, defineInformers, type InformerSet } from '../../k8s/client/informer.ts';
import type { CallId, Io } from '../../kernel/io.ts';
import type { Program } from '../../kernel/kernel.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { Context } from '../../kernel/run-machine.ts';
import { givenByKernel, setup } from '../../kernel/statechart.ts';
import { MILLISECOND } from '../../lib/units.ts';
import { HOOKS, ownChains, type PolicyStyle, policyChains } from './policy-chains.ts';

/** Memory of a program that enforces network policies on its node. */
export interface Enforcer {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  client: ApiClient | undefined;
  /** Name of the node whose pods it protects. */
  node: string;
  syncPeriodMs: number;
  /** It writes rules for ip6tables too. Otherwise no policy applies to IPv6 traffic. */
  filtersIpv6: boolean;
  readonly caches: InformerSet<'pods' | 'namespaces' | 'policies'>;
  /** iptables-restore is running. */
  isWriting: boolean;
  /** Changes arrived after it was started. */
  isBehind: boolean;
}

export interface EnforcerDefinition {
  readonly name: string;
  readonly style: PolicyStyle;
  /** Logs an error of iptables-restore. */
  failed(io: Io, error: string): void;
  /** Reads its options. @returns the API client, or undefined after an error, or if there is nothing to enforce */
  begin(me: Enforcer, io: Io): ApiClient | undefined;
  /** Paths of its health checks. */
  readonly health: readonly string[];
}

type Ctx = Context<Enforcer, Io>;

const informers = defineInformers({
  pods: { path: '/api/v1/pods' },
  namespaces: { path: '/api/v1/namespaces' },
  policies: { path: '/apis/networking.k8s.io/v1/networkpolicies' },
});

const SYNC_DUE = 'SYNC_DUE';
const RESTORE = 'iptables-restore';

export function defineEnforcer(definition: EnforcerDefinition): Program {
  const machine = setup({
    types: {} as { context: Ctx; events: KernelEvent },
    actions: {
      start: ({ context: { me, io } }) => {
        me.client = definition.begin(me, io);
        if (me.client !== undefined) informers.start(me.caches, me.client, io);
      },
      sync: ({ context: { me, io } }) => sync(definition, me, io),
      ended: ({ context: { me, io }, event }) => ended(definition, me, io, event),
      work: ({ context: { me, io }, event }) => work(definition, me, io, event),
      end: ({ context }) => context.io.exit(0),
    },
    guards: {
      isConfigured: ({ context: { me } }) => me.client !== undefined,
      synced: ({ context: { me } }) => informers.synced(me.caches),
    },
  }).createMachine({
    id: definition.name,
    context: givenByKernel,
    initial: 'Starting',
    on: { EXITED: { actions: 'ended' }, SIGTERM: { actions: 'end' }, '*': { actions: 'work' } },
    states: {
      Starting: {
        entry: 'start',
        always: { guard: 'isConfigured', target: 'WaitingForCaches' },
      },
      /** Waits for the caches, because a policy without its known pods would block all traffic. */
      WaitingForCaches: {
        always: { guard: 'synced', target: 'Enforcing' },
      },
      Enforcing: {
        entry: 'sync',
        on: { [SYNC_DUE]: { actions: 'sync' } },
      },
    },
  });
  return {
    name: definition.name,
    cpu: { idleMillis: 1, eventUs: 500 },
    machine,
    init: ({ args, env }): Enforcer => ({
      args,
      env,
      client: undefined,
      node: '',
      syncPeriodMs: 300_000,
      filtersIpv6: false,
      caches: informers.create(),
      isWriting: false,
      isBehind: false,
    }),
  };
}

function restoreLog({ name }: EnforcerDefinition): string {
  return `${name}-iptables`;
}

/** Writes all rules; runs only one iptables-restore at a time. @source pkg/controllers/netpol/npc_iptables.go fullPolicySync */
function sync(definition: EnforcerDefinition, me: Enforcer, io: Io): void {
  if (me.isWriting) {
    me.isBehind = true;
    return;
  }
  const { name, style } = definition;
  const { pods, namespaces, policies } = me.caches;
  const tablesOf = (family: 4 | 6): NetfilterChange['tables'] => {
    const chains = policyChains(style, {
      node: me.node,
      family,
      policies: policies.objects.values() as Iterable<NetworkPolicy>,
      pods: pods.objects.values() as Iterable<Pod>,
      namespaces: namespaces.objects.values(),
    });
    return { filter: { chains, deletedUnlessGiven: ownChains(style) } };
  };
  const jumps = HOOKS.map((hook): Jump => {
    const to = `${style.hook}${hook}`;
    return { table: 'filter', from: hook, to, rule: `-m comment --comment "${name} netpol" -j ${to}` };
  });
  const ipv6 = me.filtersIpv6 ? { tables: tablesOf(6), jumps } : undefined;
  const change: NetfilterChange = { tables: tablesOf(4), jumps, ipv6 };
  const started = io.spawn({
    name: `${io.self.slice(io.host.length + 1)}/iptables-restore`,
    program: 'iptables-restore',
    args: ['--wait', '--noflush'],
    log: restoreLog(definition),
    tag: RESTORE,
    config: Object.freeze({ change }),
  });
  me.isWriting = started.ok;
  me.isBehind = false;
  io.setTimer(SYNC_DUE, me.syncPeriodMs * MILLISECOND, { type: SYNC_DUE });
}

/** Handles the end of iptables-restore, or of another part of the program, without which it ends too. */
function ended(definition: EnforcerDefinition, me: Enforcer, io: Io, event: KernelEvent): void {
  if (event['tag'] !== RESTORE) {
    io.exit(1);
    return;
  }
  me.isWriting = false;
  const log = restoreLog(definition);
  if (event['exitCode'] !== 0) definition.failed(io, io.readLog(log).at(-1)?.text ?? '');
  io.removeLog(log);
  if (me.isBehind) sync(definition, me, io);
}

function work(definition: EnforcerDefinition, me: Enforcer, io: Io, event: KernelEvent): void {
  if (event.type === 'REQUEST') {
    const isHealth = definition.health.includes((event['body'] as AppRequest).path);
    const answer = isHealth ? { status: 200, body: 'OK\n' } : { status: 404, body: '404 page not found\n' };
    io.reply(event['call'] as CallId, answer);
    return;
  }
  if (me.client === undefined || apiClientEvent(me.client, io, event)) return;
  let matters = false;
  const take = (name: string, delta: Delta) => {
    matters ||= name !== 'pods' || isRelevant(delta);
  };
  informers.event(me.caches, me.client, io, event, take);
  if (matters && informers.synced(me.caches)) sync(definition, me, io);
}

/** True if a pod change affects the rules: labels, IP or phase. @source pkg/controllers/netpol/utils.go isPodUpdateNetPolRelevant */
function isRelevant({ type, object, old }: Delta): boolean {
  if (type !== 'updated' || old === undefined) return true;
  const [now, before] = [object, old].map((pod) => {
    const { metadata, status } = pod as Pod;
    return JSON.stringify([metadata.labels, status?.podIP, status?.phase]);
  });
  return now !== before;
}
