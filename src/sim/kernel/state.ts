/** The data of a world: plain and mutable, cloned for keyframes and hashed. Frozen objects in it are shared, not cloned. */

import type { Echo } from '../lib/network/icmp.ts';
import type { Us } from '../lib/units.ts';
import type { ProcessCpu } from './cpu.ts';
import type { Address, CallId, ClientTls, Mount, RequestOptions, ServerTls } from './io.ts';
import type { MetLimit } from './met-limit.ts';
import type { KernelEvent, Queue, QueueRow } from './queue.ts';
import type { RandomStream } from './random.ts';
import type { Recording, ResolvedName, Trail } from './recorded-calls.ts';

export interface KernelState {
  /** Wall-clock time at virtual time 0, epoch milliseconds. Grows when all machines were suspended. */
  startMs: number;
  now: Us;
  /** Next row's sequence number; the first is 1. */
  nextSeq: number;
  /** Rows executed so far. */
  steps: number;
  /** Running hash over all executed rows: two 32-bit words. */
  hashLow: number;
  hashHigh: number;
  nextCall: CallId;
  nextLife: number;
  readonly seed: number;
  readonly queue: Queue;
  /** The kernel's own random stream, for latency and packet loss. */
  readonly random: RandomStream;
  readonly hosts: Map<string, Host>;
  /** Host name by IP, for hosts only. */
  readonly hostByIp: Map<string, string>;
  readonly processes: Map<string, Process>;
  /** `ip:port` of a host, `host/podIP:port`, or `host@127.0.0.1:port` / `host/podIP@127.0.0.1:port` for loopbacks → listener. */
  readonly listeners: Map<string, Listener>;
  readonly calls: Map<CallId, Call>;
  /** Deadlines of calls by timeout in milliseconds: a flat list [time, call id, time, call id, …], earliest first. */
  readonly deadlines: Map<number, number[]>;
  readonly network: NetworkState;
  readonly recording: Recording;
  /** In the order in which they were first met. */
  readonly limits: Map<string, MetLimit>;
}

/** Bytes in the largest messages that arrive, where large packets are lost on the way. Undefined: messages of any size arrive. */
export interface LargestMessages {
  readonly request: number | undefined;
  readonly reply: number | undefined;
}

export interface Flow {
  readonly host: string;
  /** Undefined when nothing listens there. */
  readonly listener: Listener | undefined;
  readonly ip: string;
  readonly port: number;
  readonly fromIp: string;
  /** The listener's port, after DNAT. */
  readonly listenerPort: number;
  /** Set when packet filters examine the connection: its next packet must pass them again. */
  readonly sourcePort?: number | undefined;
  readonly largest?: LargestMessages | undefined;
  /** Set for a ping. */
  readonly echo?: Echo | undefined;
  /** When this cached route expires. */
  until: Us;
  /** `NetworkState.revision` when it was routed. */
  readonly revision: number;
  /** Its TCP connection, as a list that calls share. */
  readonly sockets?: readonly [Socket] | undefined;
}

/** An open TCP connection. Several calls may share it. */
export interface Socket {
  readonly from: Process;
  /** The server's host. */
  readonly to: string;
  /** The address that was dialed, before DNAT. */
  readonly ip: string;
  readonly port: number;
  /** Of the listener that accepted it. */
  readonly key: string;
  /** Absent until packet filters examine the connection. */
  sourcePort?: number;
  /** Its conntrack entries, which only `linux/network` reads. */
  tracked?: readonly { readonly host: string }[];
  /** It is stalled or broken, so no new call uses it. */
  isBlocked: boolean;
}

/** What happens to the packets of an open connection. */
export type Passage = 'passes' | 'lost' | 'reset';

/** A connection whose packets do not arrive. */
export interface Stall {
  readonly id: number;
  readonly socket: Socket;
  readonly calls: readonly Call[];
  /** When both ends give up. */
  readonly endsAt: Us;
}

export interface Host {
  readonly name: string;
  readonly ip: string;
  /** Failure domain, as in the label topology.kubernetes.io/zone. */
  readonly zone: string;
  /** The second cluster to which it belongs; absent for machines of the first one and those that both share. */
  readonly cluster?: string;
  powered: boolean;
  clockSkewMs: number;
  fsyncUs: Us;
  /** Writes to the host's own disk fail with "no space left on device". */
  diskFull: boolean;
  /** Mounted disks: directory → size in bytes. Everything else is on the host's own disk. */
  readonly smallDisks: Map<string, number>;
  readonly files: ReadonlyMap<string, HostFile>;
  /** Type, mode and owner by path. Plain files of root, and directories that contain files, have no entry. Links are set with `putNode`. */
  readonly nodes: Map<string, FileNode>;
  /** Durable data by path, see Io.disk. */
  readonly disks: Map<string, unknown>;
  /** Log lines by file name; only the newest are kept. */
  readonly logs: Map<string, LogLine[]>;
  readonly fileWatches: { path: string; process: string }[];
  /** State of its Linux kernel (network, cgroups) by name; lost at power-off. */
  readonly linux: Map<string, unknown>;
  /** CPU time of processes that have ended, in microseconds of one core. */
  endedCpuUs: number;
  /** The processes that keep cores busy, in the order of their start; absent until there is one. */
  spinning?: readonly Process[];
}

/** Frozen. */
export interface FileNode {
  /** `removed`: hides a file of the container image (a whiteout). */
  readonly kind: 'file' | 'directory' | 'link' | 'fifo' | 'removed';
  readonly mode: number;
  readonly uid: number;
  readonly gid: number;
  /** Target of a symbolic link; for a hard link, the host path of the name that holds the content. */
  readonly target: string;
  readonly modifiedMs: number;
  /** Link count, set on the name that holds the content, when more than 1. */
  readonly links?: number;
}

export interface HostFile {
  readonly content: string;
  /** Bytes used on disk, when more than the content (`fallocate`). */
  readonly size?: number;
  readonly modifiedMs: number;
}

export interface LogLine {
  readonly at: Us;
  readonly wallMs: number;
  readonly text: string;
  /** No newline follows: the output of its process ended here. */
  readonly isPartial?: true;
  /** It was written to standard error. */
  readonly isError?: true;
}

export interface Process {
  readonly id: string;
  readonly name: string;
  readonly host: string;
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** Pod IP, or the host's. */
  readonly ip: string;
  readonly ownNetwork: boolean;
  readonly mounts: readonly Mount[] | undefined;
  /** Where relative paths begin. Absent: the program resolves them itself. */
  readonly directory?: string;
  readonly log: string;
  readonly parent: string;
  readonly tag: unknown;
  readonly life: number;
  readonly startedAt: Us;
  readonly random: RandomStream;
  readonly config: unknown;
  /** The statechart's current state. */
  state: string;
  memory: unknown;
  paused: boolean;
  /** Its open streams are stalled: their items wait in `inbox`. */
  isStalled: boolean;
  /** Rows that arrived while it was paused or stalled. */
  readonly inbox: QueueRow[];
  /** Active timers: key → seq of the row. */
  readonly timers: Map<string, number>;
  /** Has ever been caller, server or load balancer of a call; if not, ending it need not search `calls`. */
  hasCalls: boolean;
  /** The process has ended; nothing sent to it arrives. */
  hasEnded: boolean;
  readonly ports: Set<string>;
  /** Open TLS connections that can be reused, by address. */
  readonly connections: Map<string, PooledConnection>;
  /** Open connections to hosts by address. */
  readonly flows: Map<string, Flow>;
  /** DNS cache; undefined until the first look-up. */
  names: Map<string, KnownName> | undefined;
  /** By IP: the names that it has resolved in recorded queries. */
  resolved?: Map<string, ResolvedName>;
  exitCode: number | undefined;
  readonly cpu: ProcessCpu;
}

export interface KnownName {
  readonly ip: string;
  /** When the TTL ends: new connections look the name up again. */
  readonly until: Us;
}

/** An open connection of an HTTP client. It is reused without a new TLS handshake while both processes live and it is not idle too long. */
export interface PooledConnection {
  readonly serverLife: number;
  readonly client: ClientTls | undefined;
  readonly server: ServerTls;
  usedAt: Us;
}

export interface Listener {
  readonly process: Process;
  isOpen: boolean;
  /** Absent: it accepts both protocols. */
  readonly only?: 'tcp' | 'udp' | undefined;
  readonly tls: ServerTls | undefined;
  /** See `ListenOptions`. */
  readonly maySpeakFirst?: true | undefined;
  readonly isIpv4Only?: true | undefined;
  /** Set for a TCP load balancer: connections are forwarded instead of served. */
  readonly forward: Forward | undefined;
}

export interface Forward {
  addresses: readonly Address[];
  next: number;
  /** When a backend refuses, try the next one and tell the load balancer. */
  readonly tellsRefusals: boolean;
}

export interface Call {
  readonly id: CallId;
  readonly caller: Process;
  /** Undefined until the connection is established. */
  server: Process | undefined;
  /** The load balancer in between. */
  via: Process | undefined;
  /** The connections that carry it: one more for each load balancer. Undefined if no packet filter can see it. */
  sockets: readonly Socket[] | undefined;
  /** Set while one of them is stalled: the messages sent since. */
  waiting: { readonly toServer: boolean; readonly message: KernelEvent }[] | undefined;
  /** The server has sent its reply or error. */
  isAnswered: boolean;
  readonly address: Address;
  readonly tag: unknown;
  readonly tls: ClientTls | undefined;
  /** What was asked; a saved cluster sends it again when it is opened. */
  readonly body: unknown;
  readonly options: RequestOptions;
  /** The request has reached the server. */
  connected: boolean;
  /** Earliest time the next message in this direction may arrive, so that messages never overtake each other. */
  toServerAt: Us;
  toCallerAt: Us;
  /** Where data sent after the request goes: to the server (`own`) or on to another call. Buffered in `heldInput` until `takeInput` decides. */
  inputTo: 'own' | CallId | undefined;
  heldInput: readonly unknown[];
  largest?: LargestMessages | undefined;
  /** The host name, while the call waits for its address. */
  resolving?: string | undefined;
  /** Set on a DNS query that the kernel makes for another call; the process does not see its reply. */
  readonly lookup: Lookup | undefined;
  /** Set if it is recorded, or is made for a call that is. */
  trail: Trail | undefined;
}

export interface Lookup {
  /** The call that waits for the address. */
  readonly call: CallId;
  readonly name: string;
  readonly server: string;
  /** Names still to query (search list), the current one first. */
  readonly names: readonly string[];
  /** The current name has no A record, so the query is for AAAA. */
  readonly isIpv6?: boolean;
  /** Queries for the current name that got no answer. */
  readonly unanswered: number;
}

/** A SYN that was dropped. It is sent again with the same addresses, so conntrack and load balancers choose the same backend. */
export interface Syn {
  /** `ip:port` */
  readonly address: Address;
  readonly sourcePort: number | undefined;
  /** The SYN from a load balancer to its backend, if it was that one. */
  readonly behind?: Syn;
}

export interface NetworkState {
  /** One-way latency between two different hosts. */
  latencyUs: Us;
  /** Maximum random extra latency. */
  jitterUs: Us;
  /** Latency inside a host. */
  loopbackUs: Us;
  /** Impaired links: `from>to` with host names. */
  readonly links: Map<string, Link>;
  /** Messages of connections that wait for a cut link to heal, as TCP keeps retransmitting. */
  readonly held: Map<string, QueueRow[]>;
  /** Counts the calls of `Io.networkChanged`, each of which outdates all cached routes. */
  revision: number;
  readonly stalls: Map<number, Stall>;
  nextStall: number;
  /** Addresses that belong to no machine → processes that answer ARP requests for them, the newest last. */
  readonly arp: Map<string, readonly Process[]>;
  /** The last result of `nextLot` by address; absent until a sample meets a balancer. */
  lots?: Map<Address, number>;
}

export interface Link {
  cut: boolean;
  extraUs: Us;
  /** Share of packets lost, 0…1. */
  loss: number;
}
