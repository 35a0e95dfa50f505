/** Finds out whether a command has changed something that packets of open connections depend on. */

import { HOOK_CHAINS, type Netfilter } from '../netfilter/iptables.ts';
import { hasEffect } from '../netfilter/rule-evaluation.ts';
import { type HostNetwork, SYSCTLS } from './host.ts';

const FORWARDING_SYSCTLS = Object.values(SYSCTLS).flatMap((names) => Object.values(names));

/** @returns a function that tells whether rules, routes, addresses or forwarding have changed since this call */
export function watchPathSettings(network: HostNetwork): () => boolean {
  const before = pathSettings(network);
  return () => {
    const after = pathSettings(network);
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
