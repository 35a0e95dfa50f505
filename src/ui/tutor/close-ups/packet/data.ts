import type { Frame, PodTile, Some, Statement } from '../frame.ts';

export interface PacketCloseUp extends Frame {
  readonly of: 'packet';
  /** The node's kube-proxy, or the learner's program in its place, and its state; undefined without a node. */
  readonly proxy: (Statement & { readonly name: string }) | undefined;
  /** Undefined if there are no rules to follow. The headline then says why. */
  readonly way: PacketWay | undefined;
}

/** What the present rules of one node do with a connection from one caller to one address. */
export interface PacketWay {
  readonly caller: string;
  /** The address that it called. Behind a load balancer, a node's address follows. */
  readonly addresses: readonly string[];
  /** `iptables of node-1` */
  readonly table: string;
  /** `written 4 s ago`; may be empty. */
  readonly age: string;
  readonly chains: readonly PacketChain[];
  /** Where the packet ends if no rule translates it. */
  readonly end: (Statement & { readonly about: string }) | undefined;
  /** One for each DNAT rule. */
  readonly branches: Some<Branch>;
  /** Follows the number of the branches that have no room. */
  readonly moreRules: string;
  /** Endpoints to which no rule leads. */
  readonly unreached: Some<Branch>;
  /** The latest request, if the rules still have the way that it took. Its text is empty while it is under way. */
  readonly request: (Statement & { readonly id: number }) | undefined;
  /** What matters most about these rules, in a few words. */
  readonly finding: Statement;
  /** Only in a replay. */
  readonly acting?: ActingPart | undefined;
}

/** A number is the index of a chain. */
export type ActingPart = 'caller' | number | 'chance' | 'target' | 'pod' | 'api' | 'proxy' | 'rules';

export interface PacketChain {
  /** As the tool prints it. */
  readonly name: string;
  /** Without its hash: `KUBE-SVC`. */
  readonly kind: string;
  /** The Service's name, at the last of its own chains; else empty. */
  readonly service: string;
}

export interface Branch {
  /** The probability in its rule: `1/3`. */
  readonly chance: string;
  /** This branch's share of the caller's connections: `33 %`. */
  readonly share: string;
  /** `KUBE-SEP-…`; empty if it has no chain of its own. */
  readonly chain: string;
  /** `10.244.1.2:80` */
  readonly target: string;
  readonly pod: PodTile;
  readonly node: string;
  readonly state: 'current' | 'missing' | 'stale' | 'unused';
  readonly remark: Statement | undefined;
  /** The latest requests that this node has sent there, oldest first. */
  readonly visits: readonly ('ok' | 'failed')[];
  readonly isLit: boolean;
  /** Where room is short, the highest stay. */
  readonly importance: number;
}

/** The most important branches, in their order. */
export function fewer<Item extends Pick<Branch, 'importance'>>({ items, more }: Some<Item>, most: number): Some<Item> {
  const kept = new Set(items.toSorted((a, b) => b.importance - a.importance).slice(0, Math.max(0, most)));
  return { items: items.filter((item) => kept.has(item)), more: more + items.length - kept.size };
}

/** Whether the request has come as far as this part. */
export function hasReached({ acting, chains, request }: PacketWay, part: ActingPart): boolean {
  const order: (ActingPart | undefined)[] = ['caller', ...chains.keys(), 'chance', 'target', 'pod'];
  return request !== undefined && (!order.includes(acting) || order.indexOf(part) <= order.indexOf(acting));
}
