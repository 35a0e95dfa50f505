import type { Frame, PodTile, Some, Statement } from '../frame.ts';

export interface PacketCloseUp extends Frame {
  readonly of: 'packet';
  /** The machine whose rules are shown. */
  readonly host: { readonly name: string; readonly isOn: boolean } | undefined;
  /** The node's kube-proxy, or the learner's program in its place, and its state; undefined without a node. */
  readonly proxy: Writer | undefined;
  /** Undefined if there are no rules to follow. The headline then says why. */
  readonly way: PacketWay | undefined;
}

export interface Writer extends Statement {
  readonly name: string;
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
  /** What the API has for this port: `3 ready in the API`. If it is empty, the EndpointSlice is not drawn. */
  readonly endpoints: string;
  /** On the arrow from kube-proxy to the rules; empty while kube-proxy cannot write any. */
  readonly writes: string;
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
  readonly request: (Statement & { readonly id: number; readonly skipsRules?: boolean }) | undefined;
  /** The latest request is the user's. Those of a steady client would be read out every second. */
  readonly isOwn?: boolean;
  /** A connection to this address that stays open, if there are several pods to choose from. */
  readonly kept?: KeptConnection | undefined;
  /** What matters most about these rules, in a few words. */
  readonly finding: Statement;
  /** Only in a replay. */
  readonly acting?: ActingPart | undefined;
}

/** conntrack sends all its requests to one pod, whatever the odds of the rules are. */
export interface KeptConnection {
  readonly caller: string;
  /** That of one of the branches. */
  readonly target: string;
  /** Says this in a few words. */
  readonly text: string;
  /** Nothing about the rules matters more. */
  readonly isFinding: boolean;
}

export function findingOf({ finding, kept }: PacketWay): Statement {
  return kept?.isFinding ? { health: 'working', text: kept.text } : finding;
}

/** @returns the caller whose open connection ends at this branch's pod; else '' */
export function keptAt({ kept }: PacketWay, { target }: Branch): string {
  return kept?.target === target ? kept.caller : '';
}

/** A number is the index of a chain. */
export type ActingPart = 'caller' | number | 'chance' | 'target' | 'pod' | 'api' | 'proxy' | 'rules';

/** Where a replay moves things. A number is the index of a chain, `kernel` is where a packet enters the chains, and a rule or a pod is named by its target. */
export type Place =
  | 'api'
  | 'caller'
  | 'end'
  | 'kernel'
  | 'proxy'
  | 'rules'
  | number
  | { readonly rule: string }
  | { readonly pod: string };

export function placeKey(place: Place): string {
  if (typeof place !== 'object') return String(place);
  return 'rule' in place ? `rule ${place.rule}` : `pod ${place.pod}`;
}

export interface PacketChain {
  /** As the tool prints it. */
  readonly name: string;
  /** Without its hash: `KUBE-SVC`. */
  readonly kind: string;
  /** The Service's name, at the last of its own chains; else empty. */
  readonly service: string;
  /** No rule jumps to it: the packet meets this filter after the chains that could have translated it. */
  readonly isFilter: boolean;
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
  readonly isNodeOff: boolean;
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

/** The rows of a large drawing. The number of the rules that are left out takes a row too. */
export function shownBranches({ branches, unreached }: Pick<PacketWay, 'branches' | 'unreached'>, rows = 6) {
  const room = rows - Math.sign(unreached.items.length);
  const rules = fewer(branches, branches.items.length + branches.more > room ? room - 1 : room);
  return { rules, others: fewer(unreached, rows - Math.max(1, rules.items.length + Math.sign(rules.more))) };
}

/** Whether the request has come as far as this part. */
export function hasReached({ acting, chains, request }: PacketWay, part: ActingPart): boolean {
  if (request?.skipsRules && (part === 'chance' || typeof part === 'number')) return false;
  const order: (ActingPart | undefined)[] = ['caller', ...chains.keys(), 'chance', 'target', 'pod'];
  return request !== undefined && (!order.includes(acting) || order.indexOf(part) <= order.indexOf(acting));
}
