/** The way of a query through the plugins `rewrite`, `hosts` and `kubernetes` of its server block, up to the point where it must be forwarded. */
import type { DnsAnswer, DnsQuestion, DnsRecord } from '../../lib/network/dns.ts';
import {
  answerKubernetes,
  answerReverse,
  type DnsView,
  type KubernetesZone,
  MAX_ALIASES,
  NX_DOMAIN,
  SERVER_FAILURE,
} from './answer.ts';
import {
  blockFor,
  configsOf,
  fallsThrough,
  isInAnyZone,
  isInZone,
  optionOf,
  type PluginConfig,
  plainName,
  type ReadFile,
  type ServerBlock,
  upstreamsOf,
} from './corefile.ts';
import { hostsAnswer } from './hosts.ts';
import { type Replacement, reverted, rewriteName } from './rewrite.ts';

export interface Sources {
  /** The blocks of the port that the query came to. */
  readonly blocks: readonly ServerBlock[];
  readonly view: DnsView;
  readonly isSynced: boolean;
  readonly readFile: ReadFile;
}

/** What is left to ask, and how its answer becomes that of the client's question. */
export interface Progress {
  readonly question: DnsQuestion;
  /** The CNAME records of ExternalName Services that have led to `question`. */
  readonly aliases?: readonly DnsRecord[] | undefined;
  readonly reverts?: readonly Replacement[] | undefined;
}

export interface Resolution extends Progress {
  /** Undefined: the upstreams must be asked. */
  readonly answer: DnsAnswer | undefined;
  readonly upstreams: readonly string[];
}

const REFUSED: DnsAnswer = Object.freeze({ code: 'REFUSED', authoritative: false, answers: [] });

export function resolve(sources: Sources, { question: asked, aliases = [], reverts = [] }: Progress): Resolution {
  const block = blockFor(sources.blocks, asked.name);
  if (block === undefined) return { question: asked, aliases, reverts, answer: REFUSED, upstreams: [] };
  const rewrite = rewriteName(configsOf(block, 'rewrite'), asked.name);
  const question = { ...asked, name: rewrite.name };
  const progress = { question, aliases, reverts: [...rewrite.reverts, ...reverts] };
  const hosts = block.plugins.get('hosts');
  const answer = (hosts && hostsAnswer(hosts, question, sources.readFile)) ?? clusterAnswer(sources, block, question);
  if (answer === undefined)
    return { ...progress, answer, upstreams: upstreamsOf(forwarderFor(block, question.name), sources.readFile) };
  const last = answer.answers.at(-1);
  if (last?.type !== 'CNAME' || question.type === 'CNAME' || aliases.length >= MAX_ALIASES)
    return { ...progress, answer, upstreams: [] };
  // An ExternalName outside of the cluster's zone: the server asks itself for the target.
  const target = { ...question, name: last.data };
  return resolve(sources, { ...progress, question: target, aliases: [...aliases, ...answer.answers] });
}

/** The answer for the client. An alias is an answer even if its target has none. */
export function completed({ aliases = [], reverts = [] }: Progress, answer: DnsAnswer): DnsAnswer {
  const answers = [...aliases, ...answer.answers].map((record) => reverted(record, reverts));
  return aliases.length === 0 ? { ...answer, answers } : { code: 'NOERROR', authoritative: true, answers };
}

function clusterAnswer({ view, isSynced }: Sources, block: ServerBlock, question: DnsQuestion): DnsAnswer | undefined {
  const config = block.plugins.get('kubernetes');
  if (config === undefined) return undefined;
  const zones = config.args.length === 0 ? block.zones : config.args.map(plainName);
  const zone = zones.find((candidate) => isInZone(question.name, candidate));
  if (zone === undefined) return undefined;
  const answer = zone.endsWith('.arpa')
    ? (answerReverse(view, question, zoneOf(config, zones.find((other) => !other.endsWith('.arpa')) ?? zone)) ??
      NX_DOMAIN)
    : answerKubernetes(view, question, zoneOf(config, zone));
  if (answer.code !== 'NXDOMAIN') return answer;
  if (fallsThrough(config, question.name)) return undefined;
  // Before the caches are synced, the name may exist after all.
  return isSynced ? answer : SERVER_FAILURE;
}

function zoneOf(config: PluginConfig, zone: string): KubernetesZone {
  return {
    zone,
    ttlSeconds: Number(optionOf(config, 'ttl')?.[0] ?? 5),
    pods: optionOf(config, 'pods')?.[0] === 'insecure' ? 'insecure' : 'disabled',
    namespaces: optionOf(config, 'namespaces'),
    usesPodNames: optionOf(config, 'endpoint_pod_names') !== undefined,
    hasEndpoints: optionOf(config, 'noendpoints') === undefined,
    hidesEmptyServices: optionOf(config, 'ignore')?.[0] === 'empty_service',
  };
}

/** The first `forward` whose zone has the name, unless it makes an exception for it. */
function forwarderFor(block: ServerBlock, name: string): PluginConfig | undefined {
  return configsOf(block, 'forward').find(
    (config) => isInAnyZone(name, config.args.slice(0, 1)) && !isInAnyZone(name, optionOf(config, 'except') ?? []),
  );
}
