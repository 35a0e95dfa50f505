/** Requests to iptables on the same host; rules are lines in iptables-restore syntax. */

/** A jump from a built-in chain to a custom one; inserted as the first rule unless it exists already. */
export interface Jump {
  readonly table: NetfilterTable;
  readonly from: string;
  readonly to: string;
  /** The whole rule, without `-A CHAIN`. */
  readonly rule: string;
}

export type NetfilterTable = 'filter' | 'nat' | 'mangle';

/** Rules without `-A CHAIN`. Compared by reference: the same array means the same rules. */
export type RuleLines = readonly string[];

/** The tables of kube-proxy's nftables mode. */
export const NFT_TABLE = 'ip kube-proxy';
export const NFT_IPV6_TABLE = 'ip6 kube-proxy';

/** One atomic run of iptables-restore --noflush, with the `iptables` and `sysctl` calls that go with it. */
export interface NetfilterChange {
  readonly tables: Readonly<Partial<Record<NetfilterTable, TableChange>>>;
  /** Create missing chains and insert missing jumps. */
  readonly jumps?: readonly Jump[] | undefined;
  /** Rules to append to built-in chains, unless they exist already. */
  readonly lastRules?: readonly Omit<Jump, 'to'>[] | undefined;
  /** Jumps to delete first. */
  readonly unlink?: readonly Jump[] | undefined;
  /** Delete the tables of nftables mode, if they exist. */
  readonly withoutNftables?: boolean | undefined;
  readonly sysctls?: Readonly<Record<string, number>> | undefined;
  /** Raise `nf_conntrack_max` to this value; a higher one stays. */
  readonly minConntrackSize?: number | undefined;
  /** The same for ip6tables. */
  readonly ipv6?: Pick<NetfilterChange, 'tables' | 'jumps' | 'lastRules' | 'unlink'> | undefined;
  /** Delete conntrack entries of UDP connections to these addresses, unless they go to one of these endpoints. */
  readonly udpServices?: ReadonlyMap<string, ReadonlySet<string>> | undefined;
}

export interface TableChange {
  readonly chains: ReadonlyMap<string, RuleLines>;
  readonly deleted?: readonly string[] | undefined;
  /** Regular expression; delete chains with matching names that are not in `chains`. */
  readonly deletedUnlessGiven?: string | undefined;
}
