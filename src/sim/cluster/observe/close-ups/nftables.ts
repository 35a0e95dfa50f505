/** Reads the table that kube-proxy writes in nftables mode, in the form in which `netfilter.ts` reads the chains of iptables. */

import type { KernelState } from '../../../kernel/state.ts';
import { memoizeLast } from '../../../lib/memoize-last.ts';
import type { Table } from '../../../linux/netfilter/nft/ruleset.ts';
import { networkOf } from '../../../linux/network/connection-routing.ts';
import { lastChangeOf } from '../changes.ts';
import { type EndpointRules, podAt, podsByIp, type ServiceRules, servicePorts } from '../netfilter.ts';

const remember = memoizeLast<readonly ServiceRules[]>();

/** @returns undefined if the machine has no such table */
export function nftablesOf(state: KernelState, host: string): readonly ServiceRules[] | undefined {
  const table = networkOf(state, host).netfilter.nftables?.tables.get('ip kube-proxy');
  // A transaction replaces the table.
  return table && remember([table, lastChangeOf(state)], () => readTable(state, table));
}

function readTable(state: KernelState, table: Table): ServiceRules[] {
  const wanted = servicePorts(state);
  const pods = podsByIp(state);
  const found = new Map<string, Pick<ServiceRules, 'address' | 'chain'>>();
  for (const [key, { value }] of table.sets.get('service-ips')?.elements ?? []) {
    const [, chain = '', service, name] = /^goto ((?:service|local)-\w+-([^/]+\/[^/]+)\/\w+\/(.*))$/.exec(value) ?? [];
    if (service) found.set(name ? `${service}:${name}` : service, { address: addressOf(key), chain });
  }
  for (const [key, { comment }] of table.sets.get('no-endpoint-services')?.elements ?? [])
    if (!found.has(comment)) found.set(comment, { address: addressOf(key), chain: '' });
  return [...new Set([...found.keys(), ...wanted.keys()])].map((port) => {
    const [rule, api] = [found.get(port), wanted.get(port)];
    const targets = targetsOf(table, rule?.chain ?? '');
    const endpoints = targets.map(
      (each): EndpointRules => ({
        ...each,
        share: 1 / targets.length,
        pod: podAt(each.target, pods),
        state: api?.targets.has(each.target) === true ? 'current' : 'stale',
      }),
    );
    const served = new Set(targets.map(({ target }) => target));
    for (const target of api?.targets ?? [])
      if (!served.has(target))
        endpoints.push({ chain: '', target, share: 0, pod: podAt(target, pods), state: 'missing' });
    const kind = !rule ? 'unknown' : !api ? 'deleted' : rule.chain === '' ? 'refused' : 'current';
    return { port, address: rule?.address ?? api?.address ?? '', chain: rule?.chain ?? '', state: kind, endpoints };
  });
}

/** `10.96.0.1 . tcp . 443` → `10.96.0.1:443/tcp` */
function addressOf(key: string): string {
  const [ip, protocol, port] = key.split(' . ');
  return `${ip}:${port}/${protocol}`;
}

/** The last rule of a Service's chain maps a random number to an address or, with session affinity, to an endpoint's chain. */
function targetsOf(table: Table, chain: string): Pick<EndpointRules, 'chain' | 'target'>[] {
  const lastRule = (name: string) => table.chains.get(name)?.rules.at(-1)?.text ?? '';
  return [...lastRule(chain).matchAll(/\d+ : (?:goto ([^\s,]+)|([\d.]+) \. (\d+))/g)].map(([, own, ip, port]) =>
    own === undefined
      ? { chain: '', target: `${ip}:${port}` }
      : { chain: own, target: lastRule(own).split(' ').at(-1) ?? '' },
  );
}
