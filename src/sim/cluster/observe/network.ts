/** What stands in the way of a packet: a cut link, or the rules that a network plugin has written for a policy. */

import type { KernelState } from '../../kernel/state.ts';
import { commentOf } from '../../linux/netfilter/iptables-rule.ts';
import { networkOf } from '../../linux/network/connection-routing.ts';

export { isCut } from '../../kernel/network/network.ts';

/** A rule's comment begins with this many letters of its policy's name. */
const longestComment = 120;

/** @param policy  `NAMESPACE/NAME` */
export function hasRulesOfPolicy(state: KernelState, node: string, policy: string): boolean {
  const chains = networkOf(state, node).netfilter.tables.get('filter')?.chains.values() ?? [];
  const comment = `${policy} `.slice(0, longestComment);
  return [...chains].some(({ rules }) => rules.some((rule) => commentOf(rule).startsWith(comment)));
}
