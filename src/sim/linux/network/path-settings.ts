/** Finds out whether a command has changed something that packets of open connections depend on. */

import { HOOK_CHAINS, type Netfilter } from '../netfilter/iptables.ts';
import { hasEffect } from '../netfilter/rule-evaluation.ts';
import { type HostNetwork, SYSCTLS } from './host.ts';

const FORWARDING_SYSCTLS = Object.values(SYSCTLS).flatMap((names) => Object.values(names));

/** @returns a function that tells whether rules, routes, addresses or forwarding have changed since this call */
export function watchPathSettings(network: HostNetwork): () => boolean {
  return watch(() => pathSettings(network));
}

/** @returns a function that tells whether any rule has changed since this call */
export function watchRules(network: HostNetwork): () => boolean {
  return watch(() => allRulesOf(network));
}

/** The chains of iptables and the tables of nftables, which can be compared by identity. */
export function allRulesOf({ netfilter, ipv6Netfilter }: HostNetwork): readonly unknown[] {
  const all: unknown[] = [...(netfilter.nftables?.tables.values() ?? [])];
  for (const { chains } of [...netfilter.tables.values(), ...ipv6Netfilter.tables.values()])
    for (const chain of chains.values()) if (hasEffect(chain)) all.push(chain);
  return all;
}

function watch(read: () => readonly unknown[]): () => boolean {
  const before = read();
  return () => {
    const after = read();
    return after.length !== before.length || after.some((setting, i) => setting !== before[i]);
  };
}

/** Commands replace these values instead of changing them, so they can be compared by identity. */
function pathSettings(network: HostNetwork): readonly unknown[] {
  const { netfilter, ipv6Netfilter, routes, interfaces, ipv6Interfaces, sysctls } = network;
  return [
    routes,
    netfilter.nftables,
    ...chainsOf(netfilter),
    ...chainsOf(ipv6Netfilter),
    ...interfaces.values(),
    ...ipv6Interfaces.values(),
    ...FORWARDING_SYSCTLS.map((name) => sysctls.get(name)),
  ];
}

/** Without the empty built-in chains, which listing a table creates, and without the many nat chains of Services. */
function chainsOf({ tables }: Netfilter): readonly unknown[] {
  return [...tables]
    .flatMap(([name, { chains }]) =>
      name === 'nat' ? HOOK_CHAINS.nat.map((hook) => chains.get(hook)) : [...chains.values()],
    )
    .filter(hasEffect);
}
