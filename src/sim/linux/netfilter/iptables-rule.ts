/** An iptables rule as data. `matches` keeps the order in which they were written; all other options are printed in a fixed order. */
import type { Cidr } from '../../lib/address.ts';

export interface Rule {
  readonly source: NetMatch | undefined;
  readonly destination: NetMatch | undefined;
  readonly inInterface: NameMatch | undefined;
  readonly outInterface: NameMatch | undefined;
  readonly protocol: NameMatch | undefined;
  readonly matches: readonly Match[];
  /** Without a target the rule only counts packets, apart from side effects of its matches. */
  readonly target: Target | undefined;
}

export interface NetMatch {
  readonly cidr: Cidr;
  readonly not: boolean;
}

/** A protocol in lower case, or an interface name, where a final `+` matches any suffix. */
export interface NameMatch {
  readonly name: string;
  readonly not: boolean;
}

export interface PortMatch {
  readonly low: number;
  readonly high: number;
  readonly not: boolean;
}

export type ConntrackState = 'INVALID' | 'NEW' | 'RELATED' | 'ESTABLISHED' | 'UNTRACKED' | 'SNAT' | 'DNAT';

export type Match =
  | {
      readonly match: 'tcp' | 'udp' | 'sctp';
      readonly sourcePort: PortMatch | undefined;
      readonly destinationPort: PortMatch | undefined;
      readonly flags:
        | { readonly mask: readonly string[]; readonly set: readonly string[]; readonly not: boolean }
        | undefined;
    }
  | { readonly match: 'icmp'; readonly type: number; readonly not: boolean }
  | { readonly match: 'comment'; readonly comment: string }
  | { readonly match: 'conntrack' | 'state'; readonly states: readonly ConntrackState[]; readonly not: boolean }
  | { readonly match: 'mark'; readonly value: number; readonly mask: number; readonly not: boolean }
  | { readonly match: 'addrtype'; readonly source: TypeMatch | undefined; readonly destination: TypeMatch | undefined }
  | StatisticMatch
  | RecentMatch
  | { readonly match: 'nfacct'; readonly name: string }
  | {
      readonly match: 'multiport';
      readonly which: 'sports' | 'dports' | 'ports';
      readonly ports: readonly { readonly low: number; readonly high: number }[];
      readonly not: boolean;
    };

export interface TypeMatch {
  readonly types: readonly string[];
  readonly not: boolean;
}

export interface StatisticMatch {
  readonly match: 'statistic';
  /** The share of the packets that match, before `not`. */
  readonly probability: number;
  readonly not: boolean;
  /** `--mode nth`: of each `every` packets, the one with this number matches, counted from 0. Absent in the mode `random`. */
  readonly nth?: { readonly every: number; readonly packet: number };
}

/** `-m recent`: a named list of source addresses with the times of their last packets. */
export interface RecentMatch {
  readonly match: 'recent';
  readonly name: string;
  readonly action: 'set' | 'rcheck' | 'update' | 'remove';
  readonly not: boolean;
  /** 0 = no time limit */
  readonly seconds: number;
  /** 0 = at least once */
  readonly hits: number;
  /** Remove addresses last seen longer than `seconds` ago. */
  readonly reap: boolean;
}

export type Target =
  | { readonly target: 'ACCEPT' | 'DROP' | 'RETURN' }
  | { readonly target: 'jump'; readonly chain: string; readonly goto: boolean }
  | { readonly target: 'REJECT'; readonly with: string }
  | {
      readonly target: 'DNAT' | 'SNAT';
      readonly ip: string;
      readonly port: number | undefined;
      readonly lastPort: number | undefined;
    }
  | { readonly target: 'REDIRECT'; readonly port: number }
  | { readonly target: 'MASQUERADE'; readonly randomFully: boolean }
  /** mark = (mark & ~mask) ^ value */
  | { readonly target: 'MARK'; readonly value: number; readonly mask: number }
  | { readonly target: 'LOG'; readonly prefix: string; readonly level: number };

/** The chain that a rule jumps to, if any. */
export function chainOf(rule: Rule): string | undefined {
  return rule.target?.target === 'jump' ? rule.target.chain : undefined;
}

/** The comment of a rule, or ''. */
export function commentOf(rule: Rule): string {
  for (const match of rule.matches) if (match.match === 'comment') return match.comment;
  return '';
}

/** Well-known ports, for `-L` without `-n` and for ports given by name. */
export const PORT_NAMES: ReadonlyMap<number, string> = new Map([
  [20, 'ftp-data'],
  [21, 'ftp'],
  [22, 'ssh'],
  [23, 'telnet'],
  [25, 'smtp'],
  [53, 'domain'],
  [67, 'bootps'],
  [68, 'bootpc'],
  [69, 'tftp'],
  [80, 'http'],
  [110, 'pop3'],
  [123, 'ntp'],
  [143, 'imap2'],
  [179, 'bgp'],
  [389, 'ldap'],
  [443, 'https'],
  [2049, 'nfs'],
  [2379, 'etcd-client'],
  [2380, 'etcd-server'],
  [3306, 'mysql'],
  [5432, 'postgresql'],
  [6379, 'redis'],
  [8080, 'http-alt'],
  [10050, 'zabbix-agent'],
]);

/** Protocol numbers. */
export const PROTOCOLS: ReadonlyMap<string, number> = new Map([
  ['all', 0],
  ['icmp', 1],
  ['ipencap', 4],
  ['tcp', 6],
  ['udp', 17],
  ['ipv6-icmp', 58],
  ['sctp', 132],
]);

/** ICMP types by name. */
export const ICMP_TYPES: ReadonlyMap<string, number> = new Map([
  ['echo-reply', 0],
  ['destination-unreachable', 3],
  ['redirect', 5],
  ['echo-request', 8],
  ['time-exceeded', 11],
  ['any', 255],
]);
