/** Says what matters most about a node's rules: as a headline, and in a few words inside the drawing. */
import { deafnessOf, type Forwarding } from '../../../../sim/cluster/observe/packets/forwarding.ts';
import type { KernelState } from '../../../../sim/cluster/world.ts';
import { splitHostPort } from '../../../../sim/lib/address.ts';
import type { Health } from '../../../words/health.ts';
import { shortPodName } from '../../../words/pod-name.ts';
import type { Statement } from '../frame.ts';
import type { PacketWords } from './words.ts';

/** With `odds`, the finding only explains how the rules choose. */
type Diagnosis = readonly [health: Health, headline: string, finding: string, topic?: 'odds'];

const longestName = 16;
/** Only so many pods are checked for a listener. */
const mostChecked = 20;

/** `pod/default/web-7d4b9c6f5-jw7zc` → `web-…-jw7zc` */
export function shortName(target: string): string {
  return shortPodName(target.slice(target.lastIndexOf('/') + 1), longestName);
}

export function diagnose(
  state: KernelState,
  forwarding: Forwarding,
  words: PacketWords,
): Readonly<Record<'headline' | 'finding', Statement>> & { readonly isAboutOdds: boolean } {
  const [health, headline, finding, topic] =
    forwarding.tree.choices.length === 0
      ? withoutDnat(forwarding, words)
      : (againstApi(forwarding, words) ?? withRightRules(state, forwarding, words));
  return { headline: { health, text: headline }, finding: { health, text: finding }, isAboutOdds: topic === 'odds' };
}

function withoutDnat(forwarding: Forwarding, words: PacketWords): Diagnosis {
  const {
    attempt: { host, ip, port, protocol },
    backends,
    inApi,
    isLocal,
    proxy,
    service,
    tree,
  } = forwarding;
  const { findings } = words;
  const name = service ? shortName(service) : ip;
  const unknown = words.unknown(name, host);
  if (forwarding.isFirewalled) {
    const isOfRanges = /^(KUBE-PROXY-FIREWALL$|firewall-)/.test(tree.chains.at(-1) ?? '');
    return ['broken', words.filtered(name, host), isOfRanges ? findings.sourceRanges : findings.filtered];
  }
  if (proxy === 'absent') return ['broken', unknown, findings.noNode];
  if (protocol === 'icmp') return ['broken', words.ping(name, host), findings.ping];
  if (inApi === 'otherPorts') return ['broken', words.unknown(`${name}:${port}`, host), findings.noPort(port)];
  if (inApi === 'nothing')
    return service ? ['broken', words.deleted(name, host), findings.deleted] : ['off', unknown, findings.noService];
  const missing = missingIn(forwarding, words);
  if (missing) return ['broken', tree.verdict ? words.stillRefused(name, host) : unknown, missing];
  if (isLocal && backends.some(({ listed }) => listed === 'ready'))
    return ['broken', words.noLocal(name, host), findings.noLocal(host)];
  return ['broken', tree.verdict ? words.refused(name, host) : unknown, findings.noEndpoints(name)];
}

function againstApi(forwarding: Forwarding, words: PacketWords): Diagnosis | undefined {
  const {
    attempt: { host, ip },
    backends,
    inApi,
    service = ip,
    tree,
  } = forwarding;
  const name = shortName(service);
  if (inApi !== 'port') return ['broken', words.deleted(name, host), words.findings.deleted];
  const stale = backends.filter(({ state }) => state === 'stale').length;
  const missing = missingIn(forwarding, words);
  if (stale > 0)
    return ['broken', words.stale(name, host, stale, tree.choices.length), missing ?? words.findings.stale(stale)];
  return missing ? ['warning', words.missing(name, host), missing] : undefined;
}

function missingIn({ backends }: Forwarding, { findings }: PacketWords): string | undefined {
  const [first, ...others] = backends.filter(({ state }) => state === 'missing');
  return (
    first &&
    (others.length > 0 ? findings.missingMany(others.length + 1) : findings.missing(splitHostPort(first.target).host))
  );
}

/** kube-proxy's own rules give each endpoint the same share, and leave none over. */
function unfairnessOf(choices: Forwarding['tree']['choices'], { findings }: PacketWords): string | undefined {
  const percents = new Map<string, number>();
  for (const { share, target } of choices) percents.set(target, (percents.get(target) ?? 0) + 100 * share);
  const all = [...percents.values()];
  const unmatched = Math.round(all.reduce((left, percent) => left - percent, 100));
  if (unmatched > 0) return findings.unmatched(unmatched);
  const [least, most] = [Math.min(...all), Math.max(...all)];
  return most - least > 2 ? findings.uneven(Math.round(least), Math.round(most)) : undefined;
}

function withRightRules(state: KernelState, forwarding: Forwarding, words: PacketWords): Diagnosis {
  const {
    attempt: { host },
    backends,
    isLocal,
    proxy,
    service = '',
    stickyTarget,
    tree: { choices },
  } = forwarding;
  const { findings } = words;
  const name = shortName(service);
  if (choices.some(({ verdict }) => verdict)) return ['broken', words.filtered(name, host), findings.filtered];
  const headline = words.spreads(name, host, choices.length);
  const deaf = backends.slice(0, mostChecked).find((backend) => backend.rule && deafnessOf(state, backend));
  if (deaf) return ['warning', headline, findings.deaf(deaf.target)];
  const unfair = stickyTarget ? undefined : unfairnessOf(choices, words);
  if (unfair) return ['warning', words.uneven(name, host), unfair];
  if (proxy === 'stopped' || proxy === 'frozen' || proxy === 'cutOff') return ['good', headline, findings.unattended];
  if (stickyTarget) return ['good', headline, findings.sticky];
  if (isLocal || choices.length <= 1) return ['good', headline, isLocal ? findings.local(host) : findings.single];
  const [percent = 0, other] = new Set(choices.map(({ share }) => Math.round(share * 100)));
  return ['good', headline, other === undefined && percent > 0 ? findings.even(percent) : findings.random, 'odds'];
}
