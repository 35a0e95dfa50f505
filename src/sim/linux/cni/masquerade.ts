/** The rule with which the bridge network gives packets of pods their node's address, so that a machine without a route to pods can answer. */

import { applyChange } from '../netfilter/iptables-restore.ts';
import type { HostNetwork } from '../network/host.ts';

const CHAIN = 'CNI-OUTGOING';
const RULES = ['-j MASQUERADE'];

/** Adds the rule unless it exists. @param match  which packets, as options of iptables */
export function masquerade(network: HostNetwork, match: string): void {
  applyChange(network, {
    tables: { nat: { chains: new Map([[CHAIN, RULES]]) } },
    lastRules: [{ table: 'nat', from: 'POSTROUTING', rule: `${match} -j ${CHAIN}` }],
  });
}
