/** The close-up of kube-proxy: the rules of one node for one address, and the way of the latest request through them. */

import { objectNamed } from '../../../../sim/cluster/observe/objects.ts';
import type { SentPacket } from '../../../../sim/cluster/observe/packets/connections.ts';
import {
  type Forwarding,
  forwardingOf,
  type ProxyState,
  proxyStateOf,
} from '../../../../sim/cluster/observe/packets/forwarding.ts';
import { machineAt, serviceCalledBy, serviceIndexOf } from '../../../../sim/cluster/observe/packets/services.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import type { Service } from '../../../../sim/k8s/api/types.ts';
import { joinHostPort } from '../../../../sim/lib/address.ts';
import { text } from '../../../../sim/lib/fields.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { formatDuration, formatTime } from '../../../words/format-time.ts';
import type { Health } from '../../../words/health.ts';
import type { Statement } from '../frame.ts';
import { branchesOf, isFailure, resultOf } from './branches.ts';
import { choose, hasPower, type PacketChoice } from './choice.ts';
import type { PacketChain, PacketCloseUp, PacketWay } from './data.ts';
import { diagnose, shortName } from './diagnosis.ts';
import { keptConnectionOf, skipsRules } from './kept-connection.ts';
import type { PacketWords } from './words.ts';
import { packetWords } from './words.ts';

const proxyHealth: Readonly<Record<ProxyState, Health>> = {
  absent: 'off',
  stopped: 'broken',
  frozen: 'broken',
  starting: 'working',
  cutOff: 'warning',
  failing: 'broken',
  due: 'working',
  writing: 'working',
  running: 'good',
};

/** A Service is shown on the node at which it was last called. */
export function serviceCloseUp(state: KernelState, { metadata }: Service, language: Language): PacketCloseUp {
  const choice = choose(state, { service: `${metadata.namespace}/${metadata.name}` });
  const { host } = choice;
  const hasProxy = host !== undefined && proxyStateOf(state, host) !== 'absent';
  const links = hasProxy ? [{ id: `${host}/kube-proxy`, label: packetWords[language].of(host) }] : [];
  return { ...closeUpOfChoice(state, choice, packetWords[language]), links };
}

export function packetCloseUp(state: KernelState, host: string, language: Language): PacketCloseUp {
  const choice = choose(state, { host });
  const id = `service/${choice.service}`;
  const service = choice.service && objectNamed(state, id);
  return {
    ...closeUpOfChoice(state, choice, packetWords[language]),
    links: service ? [{ id, label: `Service ${service.metadata.name}` }] : [],
  };
}

/** @param standIn  the learner's program that writes the rules. A kube-proxy that is out on purpose is no fault. */
export function closeUpOfChoice(
  state: KernelState,
  choice: PacketChoice,
  words: PacketWords,
  standIn?: PacketCloseUp['proxy'],
): PacketCloseUp {
  const { attempt, sent } = choice;
  if (!attempt || !hasPower(state, attempt.host)) return withoutRules(state, choice, words, standIn);
  const forwarding: Forwarding = { ...forwardingOf(state, attempt), ...(standIn && { proxy: 'running' }) };
  const { proxy, tool, written } = forwarding;
  const { headline, finding, isAboutOdds } = diagnose(state, forwarding, words);
  const lit = sent && stillHasWay(forwarding, sent) && !hasLostItsPod(forwarding, sent) ? sent : undefined;
  const age = written && formatDuration(Math.max(1_000_000, state.now - written.atUs));
  const called = state.hostByIp.get(attempt.ip) ?? attempt.ip;
  const address = attempt.protocol === 'icmp' ? `ping ${called}` : joinHostPort(called, attempt.port);
  const writer = standIn ?? proxyIn(proxy, words);
  const rows = branchesOf(state, forwarding, lit, words);
  const kept = keptConnectionOf(state, forwarding, rows.branches.items, words);
  const way: PacketWay = {
    caller: choice.caller === undefined ? words.aClient : shortName(choice.caller),
    addresses: sent?.balancer ? [sent.balancer, address] : [address],
    table: words.table(tool, attempt.host),
    age: age ? (written.isByHand ? words.edited : words.written)(age) : '',
    endpoints: endpointsOf(state, forwarding, words),
    writes: proxy === 'absent' || writer.health === 'broken' ? '' : words.writes,
    chains: chainsOf(forwarding),
    end: endOf(state, forwarding, words),
    ...rows,
    moreRules: words.moreRules,
    request: lit && { ...resultOf(lit, words), id: lit.id, ...(skipsRules(lit) && { skipsRules: true }) },
    ...(kept && { kept: { ...kept, isFinding: isAboutOdds } }),
    finding,
    ...(sent?.isOfCommand && { isOwn: true }),
  };
  const latest = sent
    ? words.latest(formatTime(sent.atUs, false), way.caller, resultOf(sent, words).text)
    : words.noRequest(attempt.host);
  const drawn = { host: { name: attempt.host, isOn: true }, proxy: writer, way };
  return {
    of: 'packet',
    headline,
    spoken: spokenOf(drawn, words),
    notes: [...notesOn(state, forwarding, words), { health: 'off', text: latest }],
    links: [],
    ...drawn,
  };
}

function proxyIn(state: ProxyState, words: PacketWords) {
  return { name: 'kube-proxy', health: proxyHealth[state], text: words.proxy[state] };
}

function withoutRules(
  state: KernelState,
  choice: PacketChoice,
  words: PacketWords,
  standIn: PacketCloseUp['proxy'],
): PacketCloseUp {
  const reason = whyNoRules(state, choice, words);
  const proxy = choice.host === undefined ? undefined : (standIn ?? proxyIn(proxyStateOf(state, choice.host), words));
  const host = choice.host === undefined ? undefined : { name: choice.host, isOn: hasPower(state, choice.host) };
  const drawn = { host, proxy, way: undefined };
  return {
    of: 'packet',
    headline: { health: 'off', text: reason },
    spoken: spokenOf(drawn, words),
    notes: [],
    links: [],
    ...drawn,
  };
}

function whyNoRules(state: KernelState, { host, service }: PacketChoice, words: PacketWords): string {
  if (host === undefined || !state.hosts.has(host)) return words.noNode;
  if (!hasPower(state, host)) return words.off(host);
  if (service === undefined) return words.noRequest(host);
  const object = objectNamed(state, `service/${service}`);
  const sentence = !object
    ? words.noService
    : text(object, 'spec', 'type') === 'ExternalName'
      ? words.external
      : words.headless;
  return sentence(shortName(service));
}

/** A success must not light the way to a pod that has gone since. */
function hasLostItsPod({ backends }: Forwarding, sent: SentPacket): boolean {
  return (
    !isFailure(sent) && backends.some(({ pod, state, target }) => target === sent.target && state === 'stale' && !pod)
  );
}

function stillHasWay({ attempt, tree }: Forwarding, { packet, target }: SentPacket): boolean {
  const stop = packet.filters.find(({ host, passes }) => !passes && host === attempt.host);
  const verdict = stop && (packet.outcome === 'rejected' ? 'REJECT' : 'DROP');
  if (target === undefined) return tree.choices.length === 0 && tree.verdict === verdict;
  return tree.choices.some(
    (rule) =>
      rule.target === target &&
      (!rule.verdict || rule.verdict === verdict) &&
      (packet.chains ?? []).every((chain, at) => chain === rule.chains[at]),
  );
}

function endpointsOf(state: KernelState, { attempt, service = '' }: Forwarding, words: PacketWords): string {
  const index = serviceIndexOf(state);
  const port = serviceCalledBy(state, index, attempt).port ?? index.ports.get(service)?.[0];
  return port ? words.endpoints(port.endpoints.filter(({ ready }) => ready).length) : words.noSlice;
}

function chainsOf({ tree: { chains, choices, service = '', verdict } }: Forwarding): PacketChain[] {
  const kinds = chains.map((name) => /^(KUBE-[A-Z]+)-[A-Z\d]{16}$|^([a-z]+)-[A-Z\d]{8}-/.exec(name)?.slice(1).join(''));
  const lastOwn = kinds.findLastIndex(Boolean);
  return chains.map((name, at) => ({
    name,
    kind: kinds[at] ?? name,
    service: at === lastOwn ? shortName(service) : '',
    isFilter: verdict !== undefined && choices.length === 0 && at === chains.length - 1,
  }));
}

function endOf(state: KernelState, { attempt, tree }: Forwarding, words: PacketWords): PacketWay['end'] {
  if (tree.choices.length > 0) return undefined;
  if (tree.verdict) return { health: 'broken', text: tree.verdict, about: words.verdicts[tree.verdict] };
  const machine = machineAt(state, attempt);
  return {
    health: machine ? 'off' : 'broken',
    text: words.noDnat,
    about: machine ? words.ownPort(machine) : words.lost,
  };
}

function notesOn(state: KernelState, { attempt, proxy, tool }: Forwarding, words: PacketWords): Statement[] {
  if (proxy !== 'stopped' && proxy !== 'frozen')
    return tool === 'nftables' ? [{ health: 'off', text: words.nftables }] : [];
  const settings = text(objectNamed(state, 'configmap/kube-system/kube-proxy'), 'data', 'config.conf');
  const isIpvs = proxy === 'stopped' && /^mode: *["']?ipvs/m.test(settings);
  return [{ health: 'broken', text: isIpvs ? words.ipvs : words.stopped(attempt.host) }];
}

export function spokenOf(
  { host, proxy, way }: Pick<PacketCloseUp, 'host' | 'proxy' | 'way'>,
  words: PacketWords,
): string[] {
  const ofProxy = host && proxy ? [`${words.of(host.name, proxy.name)}: ${proxy.text}.`] : [];
  return [...(way ? spokenWayOf(way, words) : []), ...ofProxy];
}

function spokenWayOf(way: PacketWay, words: PacketWords): string[] {
  const { addresses, branches, caller, chains, end, finding, isOwn, request, table, unreached } = way;
  const passed = [
    ...chains.map(({ isFilter, kind }) => (isFilter ? `filter ${kind}` : kind)),
    ...(end ? [end.text, end.about] : []),
  ].join(', ');
  const rows = [...branches.items, ...unreached.items].map(({ target, pod, share, remark }) =>
    [share ? words.spokenRule(share, target) : target, pod.label, remark?.text].filter(Boolean).join(', '),
  );
  const taken = branches.items.find(({ isLit }) => isLit)?.target;
  return [
    words.spokenWay(caller, addresses.join(', '), table, passed),
    ...rows,
    ...(branches.more > 0 ? [`${branches.more} ${words.moreRules}`] : []),
    ...(isOwn && request ? [words.spokenResult([taken, request.text].filter(Boolean).join(', '))] : []),
    finding.text,
    ...(way.kept ? [way.kept.text] : []),
  ].map((sentence) => `${sentence}.`);
}
