/**
 * Prints the tables of iptables as `nft list` does: iptables-nft stores its rules in nftables. Extensions without a counterpart, such as
 * comments, leave an empty place.
 */
import { formatCidr } from '../../../lib/address.ts';
import { HOOK_CHAINS, type Netfilter, packetsOf, type TableName } from '../iptables.ts';
import { ICMP_TYPES, type Match, type NameMatch, type NetMatch, type PortMatch, type Rule } from '../iptables-rule.ts';

const PRIORITIES: Readonly<Record<TableName, string>> = {
  raw: 'raw',
  mangle: 'mangle',
  nat: 'dstnat',
  filter: 'filter',
  security: 'security',
};
const OTHER_PRIORITIES: Readonly<Record<string, string>> = { INPUT: '100', OUTPUT: '-100', POSTROUTING: 'srcnat' };

/** `ip filter` → its text. */
export function iptablesTables(netfilter: Netfilter): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  for (const name of ['mangle', 'raw', 'security', 'filter', 'nat'] as const) {
    const table = netfilter.tables.get(name);
    if (table === undefined) continue;
    const own = HOOK_CHAINS[name];
    const names = [...own, ...[...table.chains.keys()].filter((chain) => !own.includes(chain)).sort()];
    const chains = names.map((chain) => chainText(netfilter, name, chain));
    const isUsed = [...table.chains.values()].some(({ rules }) => rules.length > 0);
    const warning = isUsed ? `# Warning: table ip ${name} is managed by iptables-nft, do not touch!\n` : '';
    texts.set(`ip ${name}`, `${warning}table ip ${name} {\n${chains.join('\n')}}\n`);
  }
  return texts;
}

function chainText(netfilter: Netfilter, table: TableName, name: string): string {
  const { rules, policy } = netfilter.tables.get(table)!.chains.get(name)!;
  const lines = rules.map((rule, i) => ruleText(rule, packetsOf(netfilter, table, name, i)));
  if (policy !== undefined) {
    const type = table === 'nat' ? 'nat' : table === 'mangle' && name === 'OUTPUT' ? 'route' : 'filter';
    const priority = (table === 'nat' ? OTHER_PRIORITIES[name] : undefined) ?? PRIORITIES[table];
    lines.unshift(`type ${type} hook ${name.toLowerCase()} priority ${priority}; policy ${policy.toLowerCase()};`);
  }
  return `\tchain ${name} {\n${lines.map((line) => `\t\t${line}\n`).join('')}\t}\n`;
}

function ruleText(rule: Rule, packets: number): string {
  const { source, destination, inInterface, outInterface, protocol, matches } = rule;
  const [first] = matches;
  // nft omits a protocol that the next match implies.
  const isImplied = first !== undefined && protocol?.not === false && portsText(first) !== '';
  const parts = [
    nameText('iifname', inInterface),
    nameText('oifname', outInterface),
    protocol === undefined || isImplied ? undefined : `meta l4proto ${protocol.not ? '!= ' : ''}${protocol.name}`,
    netText('ip saddr', source),
    netText('ip daddr', destination),
    ...matches.map((match) => matchText(match, protocol?.name ?? 'tcp')),
    `counter packets ${packets} bytes ${packets * 60}`,
    targetText(rule),
  ];
  return parts.filter((part) => part !== undefined).join(' ');
}

function nameText(selector: string, match: NameMatch | undefined): string | undefined {
  return match === undefined ? undefined : `${selector} ${match.not ? '!= ' : ''}"${match.name.replace(/\+$/, '*')}"`;
}

function netText(selector: string, match: NetMatch | undefined): string | undefined {
  return match === undefined
    ? undefined
    : `${selector} ${match.not ? '!= ' : ''}${formatCidr(match.cidr).replace(/\/32$/, '')}`;
}

function portsText(match: Match): string {
  if (match.match !== 'tcp' && match.match !== 'udp' && match.match !== 'sctp') return '';
  const text = (which: string, port: PortMatch | undefined) =>
    port === undefined
      ? []
      : [`${match.match} ${which} ${port.not ? '!= ' : ''}${port.low}${port.high === port.low ? '' : `-${port.high}`}`];
  return [...text('sport', match.sourcePort), ...text('dport', match.destinationPort)].join(' ');
}

function matchText(match: Match, protocol: string): string {
  switch (match.match) {
    case 'comment':
      return '';
    case 'tcp':
    case 'udp':
    case 'sctp':
      return portsText(match);
    case 'conntrack':
    case 'state': {
      const status = match.states.find((state) => state === 'DNAT' || state === 'SNAT');
      if (status !== undefined) return `ct status ${status.toLowerCase()}`;
      return `ct state ${match.not ? '! ' : ''}${match.states.join(',').toLowerCase()}`;
    }
    case 'mark': {
      const hex = (value: number) => `0x${value.toString(16).padStart(8, '0')}`;
      return `meta mark & ${hex(match.mask)} ${match.not ? '!=' : '=='} ${hex(match.value)}`;
    }
    case 'addrtype': {
      const text = (which: string, types: readonly string[] | undefined) =>
        types === undefined ? [] : [`fib ${which} type ${types.join(',').toLowerCase()}`];
      return [...text('saddr', match.source?.types), ...text('daddr', match.destination?.types)].join(' ');
    }
    case 'statistic':
      if (match.nth) return `numgen inc mod ${match.nth.every} ${match.not ? '!= ' : ''}${match.nth.packet}`;
      return `meta random & 2147483647 < ${Math.round(match.probability * 2 ** 31)}`;
    case 'multiport': {
      const ports = match.ports.map(({ low, high }) => (low === high ? String(low) : `${low}-${high}`));
      return `${protocol} ${match.which === 'sports' ? 'sport' : 'dport'} { ${ports.join(', ')} }`;
    }
    case 'icmp':
      return `icmp type ${[...ICMP_TYPES].find(([, type]) => type === match.type)?.[0] ?? match.type}`;
    default:
      return `xt match ${match.match}`;
  }
}

function targetText({ target }: Rule): string | undefined {
  switch (target?.target) {
    case undefined:
      return undefined;
    case 'jump':
      return `${target.goto ? 'goto' : 'jump'} ${target.chain}`;
    case 'REJECT':
      return `reject${target.with === 'tcp-reset' ? ' with tcp reset' : ''}`;
    case 'DNAT':
    case 'SNAT':
      return `${target.target.toLowerCase()} to ${target.ip}${target.port === undefined ? '' : `:${target.port}`}`;
    case 'REDIRECT':
      return `redirect${target.port === 0 ? '' : ` to :${target.port}`}`;
    case 'MASQUERADE':
      return `masquerade${target.randomFully ? ' fully-random' : ''}`;
    case 'MARK': {
      const value = `0x${target.value.toString(16)}`;
      if (target.mask === 0) return `meta mark set mark xor ${value}`;
      return target.mask === target.value ? `meta mark set mark or ${value}` : `meta mark set ${value}`;
    }
    case 'LOG':
      return `log${target.prefix === '' ? '' : ` prefix "${target.prefix}"`}`;
    case 'ACCEPT':
    case 'DROP':
    case 'RETURN':
      return target.target.toLowerCase();
  }
}
