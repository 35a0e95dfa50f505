/**
 * Everything a component can do to the world, like system calls. There is one Io per kernel; it acts for the process whose event is running.
 * Nothing here blocks: results arrive as events in the statechart; `events.ts` lists them.
 */

import type { Us } from '../lib/units.ts';
import type { CpuShare } from './cpu.ts';
import type { DeletionNews } from './deletions.ts';
import type { DiskSpace } from './files/disks.ts';
import type { HostMount, HostMounts } from './files/mounts.ts';
import type { LimitDetails } from './met-limit.ts';
import type { Address, CallId, ClientTls, Protocol } from './network/call-types.ts';
import type { Note } from './note.ts';
import type { KernelEvent } from './queue.ts';
import type { ChosenRoute } from './recorded-calls.ts';
import type { FileNode, LogLine } from './state.ts';
import type { Throttling } from './throttling.ts';

export type { Address, CallId, ClientTls, Protocol };

/** TLS settings of a server. `clientAuth: 'require'` refuses clients without a certificate signed by `clientCa`. */
export interface ServerTls {
  readonly certificate: string;
  readonly key?: string | undefined;
  readonly clientCa?: string | undefined;
  readonly clientAuth: 'none' | 'request' | 'require';
  /** Serves clients without TLS as well, by looking at their first bytes. */
  readonly acceptsPlain?: true;
  /** Other certificates for clients that ask for these names (SNI): `shop.example`, `*.shop.example`. */
  readonly byName?: Readonly<Record<string, { readonly certificate: string; readonly key: string }>> | undefined;
}

/** How long a client waits. An error with 'i/o timeout' means that it never connected; else it is 'context deadline exceeded'. */
export interface Timeouts {
  /** For the whole call. Default 30 s. 0 = none (a watch). */
  readonly timeoutMs?: number | undefined;
  /** For the look-up of the name and the TCP handshake. 0 = until Linux gives up, after 131 s. Default: 30 s for a watch, as in Go; else 0. */
  readonly connectTimeoutMs?: number | undefined;
  /** From the TCP handshake to the reply. Default 0 = none. */
  readonly readTimeoutMs?: number | undefined;
}

export interface RequestOptions extends Timeouts {
  /** Returned in REPLY and STREAM; plain data. */
  readonly tag?: unknown;
  readonly tls?: ClientTls | undefined;
  /** Timeout of the handshake with a frozen server: that of TLS, or the login to a database. */
  readonly handshakeMs?: number | undefined;
  /** Default tcp. */
  readonly protocol?: Protocol | undefined;
  /** Of a datagram; default: a new one. Conntrack sends datagrams from the same port the same way. */
  readonly sourcePort?: number | undefined;
  /** The caller does not close the connection after the reply, and will send more from `sourcePort`. */
  readonly keepsOpen?: boolean | undefined;
  /** It has a connection of its own, as a probe has. */
  readonly isNewConnection?: boolean | undefined;
  /** If the address is a loopback address on which no process listens, the user's own machine may answer (`outside-calls.ts`). */
  readonly mayLeave?: boolean | undefined;
  /** The address is that of a pod on this host, and the connection is made inside the pod, to its loopback, as after `setns`. */
  readonly entersPod?: boolean | undefined;
  /** Sends no request: this is how `lookUp` and `connect` are made. */
  readonly stopsAfter?: 'lookup' | 'connect' | undefined;
  /** Makes it a sample of this many requests (`network/samples.ts`). Default: `Io.standsFor`. */
  readonly standsFor?: number | undefined;
}

export interface ListenOptions {
  /** Default: every address of this process. */
  readonly ip?: string | undefined;
  /** The real socket is bound to 0.0.0.0, so connections over IPv6 are refused. Go's sockets accept them even then. */
  readonly isIpv4Only?: boolean | undefined;
  /** Default tcp. One process has a port for both protocols. */
  readonly protocol?: 'tcp' | 'udp' | 'both' | undefined;
  readonly tls?: ServerTls | undefined;
  /** The protocol is not HTTP, and a real client may wait for the server's greeting. */
  readonly maySpeakFirst?: boolean | undefined;
  /** Makes this a TCP load balancer: connections are forwarded to these addresses round-robin. */
  readonly forward?: readonly Address[] | undefined;
  /** When a backend refuses the connection, try the next one and send this process REFUSED {address, error}. */
  readonly tellsRefusals?: boolean | undefined;
}

export interface SpawnOptions {
  /** The process id becomes `<host>/<name>`; it must not be running already. */
  readonly name: string;
  /** The binary: a key of `Kernel.programs`. */
  readonly program: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** The pod's IP, for a network namespace of its own; absent: the host's network. */
  readonly ip?: string | undefined;
  /** Absent: the process sees the host's files. */
  readonly mounts?: readonly Mount[] | undefined;
  /** The working directory, where relative paths begin. */
  readonly directory?: string | undefined;
  /** With `isInside`: a directory of the parent that becomes the root directory, as after chroot. */
  readonly root?: string | undefined;
  /** Runs in its parent's network namespace, mounts and cgroup, and is killed when the parent ends. */
  readonly isInside?: true;
  /** With `isInside`: runs in the network namespace of the host. */
  readonly hasHostNetwork?: true;
  /** Log file name on the host: a systemd unit or /var/log/pods/…; empty with `isInside`: the parent's log. */
  readonly log: string;
  readonly tag?: unknown;
  /** CPU limit and weight of its cgroup; default: those of a systemd unit. */
  readonly cpu?: CpuShare | undefined;
  /** Plain data passed to the program's `init`. */
  readonly config?: unknown;
}

/** A directory or file mounted into a container: from the host (`source`) or from data (`files`: relative path → content; '' = the mount itself). */
export interface Mount {
  readonly path: string;
  readonly source?: string | undefined;
  readonly files?: Readonly<Record<string, string>> | undefined;
  readonly readOnly?: boolean | undefined;
  /** The host's mount points that a private mount shows: those that existed when it was made. Absent: all. */
  readonly shows?: readonly string[];
  /** Stands for a symbolic link of the image, so /proc/mounts leaves it out. */
  readonly isLink?: true;
  /** On the root: /proc/mounts shows /proc without its masks, or also a writable /sys. */
  readonly kernelFiles?: 'unmasked' | 'writable' | undefined;
}

/** A process as others on its host see it. */
export interface ProcessInfo {
  readonly id: string;
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** As given to `spawn`. */
  readonly config: unknown;
  /** Pid in the host's PID namespace. */
  readonly pid: number;
  readonly startedAt: Us;
  /** Address of its network namespace. */
  readonly ip: string;
  readonly ports: ReadonlySet<string>;
  /** CPU time that it has used alone. */
  readonly cpuUs: number;
  readonly isBusy: boolean;
  /** The processes of which the program consists, if there are several. */
  readonly parts: readonly ProcessPart[] | undefined;
}

export interface OpenPort {
  readonly protocol: 'tcp' | 'udp';
  /** `*` stands for all addresses of IPv4 and IPv6. */
  readonly address: string;
  readonly port: number;
  /** Empty for a socket of Linux itself. */
  readonly process: string;
}

/** A process that its program simulates itself, such as a shell's `sleep`. */
export interface ProcessPart {
  /** In the PID namespace of its container. */
  readonly pid: number;
  /** The file to which it has written its pid. */
  readonly pidFile?: string | undefined;
  readonly parent: number;
  readonly command: string;
  readonly startedAt: Us;
  /** Absent: the container's user. */
  readonly uid?: number;
  /** It keeps a core busy. */
  readonly isBusy?: boolean;
}

/** `create` boots a machine with a fresh disk, `delete` removes it with its disk, `start` and `stop` change its power only. */
export type MachineChange = 'create' | 'delete' | 'start' | 'stop';

export interface Io {
  /** Virtual time. Real components cannot see it; use `wallMs` for anything they would read from their clock. */
  readonly now: Us;
  readonly self: string;
  readonly host: string;
  /** Output of `hostname`: the pod's name in a pod's network namespace, else the host's. */
  readonly hostname: string;
  /** This process's own IP: the pod's, or the host's. */
  readonly ip: string;
  /** How many requests the running event stands for, over the next `SAMPLE_SPAN_US`; 1 unless it belongs to a sample. */
  readonly standsFor: number;
  /** The host's wall clock in epoch milliseconds, including its clock skew. */
  wallMs(): number;
  /** A random number in [0, 1) from this process's own generator. */
  random(): number;
  /** Writes a line to the process's log. */
  log(line: string, marks?: Pick<LogLine, 'isPartial' | 'isError'>): void;
  /** Like `log`, for the output of a user's script: what it says is no limit of the simulator. */
  logForUser(line: string, marks?: Pick<LogLine, 'isPartial' | 'isError'>): void;
  /** Like `logForUser`, but to the log of another process of this host, if that still runs. */
  logAs(process: string, line: string, marks?: Pick<LogLine, 'isPartial' | 'isError'>): void;
  /** Records the sentence `not simulated: …`, if the text has one. Log lines, errors in a pipe and refusals of requests need no such call. */
  meetLimit(text: string, details?: LimitDetails): void;
  /** The limits of this process, or those about an object, no longer apply: its configuration has been replaced. */
  endLimits(uid?: string): void;
  /** Writes to the log of the machine's kernel, which `dmesg` prints. */
  kernelLog(text: string): void;
  /** Adds a sentence about this step to the event trace that people read: "Scheduled default/web to node-1". */
  note(note: Note): void;

  /** Sends this machine an event that it handles right after the current one, within the same step. */
  raise(event: KernelEvent): void;
  /** Sends this process an event after a delay; a new timer with the same key replaces the old one. */
  setTimer(key: string, delayUs: Us, event: KernelEvent): void;
  clearTimer(key: string): void;

  /** One-way message to a process by id, usually on the same host (a local socket). Lost when the link is cut. */
  send(to: string, event: KernelEvent): void;
  /**
   * One-way message over the connection of an open request; lost while that is cut or stalled. If the request's server has ended or has another
   * address, the message needs a connection of its own.
   */
  post(address: Address, event: KernelEvent, over: CallId | undefined): void;

  /** Sends a request to an address. The result is a REPLY, possibly after STREAM items. */
  request(address: Address, body: unknown, options?: RequestOptions): CallId;
  /** Adds to the record of a REQUEST which Ingress or route this proxy has chosen for it. */
  noteRoute(call: CallId, route: ChosenRoute): void;
  /** Notes in `call-history.ts` how a REQUEST is handled. A program's request is kept only with a topic. `handling` must not change afterwards. */
  noteHandling(call: CallId, handling: object, topic: string | undefined): void;
  /** Notes in `deletions.ts` that a REQUEST has deleted an object. `news` must not change afterwards. */
  noteDeletion(call: CallId, news: DeletionNews): void;
  /** Answers a REQUEST and ends the call. */
  reply(call: CallId, body: unknown): void;
  /** Sends one item of a streaming response. */
  push(call: CallId, item: unknown): void;
  /** Sends more data on an open request of ours, as over an upgraded connection. */
  feed(call: CallId, item: unknown): void;
  /** Reads that data of a request we serve: as INPUT events, or forwarded to a request of ours, as a proxy does. It is buffered until then. */
  takeInput(call: CallId, to?: CallId): void;
  /** Cancels a request of ours, or aborts one we serve (the client sees the error). */
  cancel(call: CallId, error?: string): void;
  /** Whether a call is still open, as far as this end knows. */
  isOpen(call: CallId): boolean;
  /** Accepts requests on a port of our IP and loopback. False when the port is taken ("address already in use"). */
  listen(port: number, options?: ListenOptions): boolean;
  /** @param ip  only on this address */
  unlisten(port: number, ip?: string): void;
  /** Creates a Unix socket, replacing the file, and accepts requests on it. Its file stays when the process ends. */
  listenAt(path: string): void;
  /** Answers ARP requests for an address that no machine has, so that its packets come to this host; or stops. Ends with the process. */
  answerArp(ip: string, isOn: boolean): void;
  /** Sets the backends of a forwarding port for new connections. `ip`: only on this address. */
  forwardTo(port: number, addresses: readonly Address[], ip?: string): void;
  /** Resolves a host name as getaddrinfo does, without a cache. The body of the REPLY is a `DnsAnswer` with at least one A record. */
  lookUp(name: string, tag: unknown): CallId;
  /** Opens a TCP connection and closes it at once, like a TCP probe: CONNECTED {tag, ok, error?, certificate?}. */
  connect(
    address: Address,
    options?: {
      readonly tag?: unknown;
      readonly timeoutMs?: number | undefined;
      readonly isNewConnection?: boolean | undefined;
      /** The name in the TLS handshake, for servers with several certificates. */
      readonly serverName?: string | undefined;
    },
  ): void;

  /** Starts a process on this host. Error when the program does not exist ("executable file not found in $PATH"). */
  spawn(
    options: SpawnOptions,
  ): { readonly ok: true; readonly process: string } | { readonly ok: false; readonly error: string };
  /** Signals can be handled, except SIGKILL, which ends the process at once (exit code 137). */
  kill(process: string, signal: `SIG${string}`): void;
  /** Ends this process after the current step; its parent gets EXITED. */
  exit(code: number): void;

  /** A text file as this process sees it (through its mounts); undefined = no such file. */
  readFile(path: string): string | undefined;
  /** Error text ("no space left on device", "read-only file system") or undefined. */
  writeFile(path: string, content: string, size?: number): string | undefined;
  /** Bytes that a file uses on disk, which may be more than its content; 0 when there is no such file. */
  fileSize(path: string): number;
  /** Size and usage of the disk that holds a path. */
  diskSpace(path: string): DiskSpace;
  /** Removes a file or a symbolic link. */
  removeFile(path: string): void;
  /** Removes a directory and everything below it. */
  removeTree(directory: string): void;
  /** Needs no free space. False when there is no such file or the target is on another disk. */
  renameFile(from: string, to: string): boolean;
  /** Type, mode and owner of a path, without following a symbolic link; undefined for plain files and directories of root. */
  readNode(path: string): FileNode | undefined;
  /** Sets them; undefined removes the entry. Error text ("read-only file system") or undefined. */
  writeNode(path: string, node: FileNode | undefined): string | undefined;
  /** Makes a hard link. Error text or undefined. */
  linkFile(path: string, name: string): string | undefined;
  /** Sets the modification time of a file or directory. Error text or undefined. */
  touchFile(path: string, modifiedMs: number): string | undefined;
  /** Inode number, the same for all hard links of a file. */
  inodeOf(path: string): number;
  /** Names in a directory, sorted, as this process sees them: files, directories, links, mount points. */
  listNames(directory: string): string[];
  /** Translates a path of this process to the path on the host's disk. */
  sourceOf(path: string): string;
  /** True for a created directory, one that has files, and a mount point. */
  isDirectory(path: string): boolean;
  /** Modification time of a file; 0 when unknown. */
  modifiedMs(path: string): number;
  /** Paths of all files below a directory, sorted, as this process sees them; includes links to files. */
  listFiles(directory: string): string[];
  /** Sends FILE_CHANGED for files and logs at or below this path from now on. */
  watchFiles(path: string): void;
  unwatchFiles(path: string): void;
  /** Lines of a log on this host, oldest first; empty when there is none. Only the newest lines are kept. */
  readLog(name: string): readonly LogLine[];
  /** Names of all logs on this host; those of containers are paths. */
  logNames(): readonly string[];
  removeLog(name: string): void;
  /**
   * Durable data at a path on this host's disk (etcd's data directory, containerd's state): survives the process, but not the disk.
   * Created by `fresh` when absent. Its owner changes it in place.
   */
  disk<T>(path: string, fresh: () => T): T;
  /** The same by host path, ignoring this process's mounts. */
  machineDisk<T>(path: string): T | undefined;
  /** Deletes all such data at or below a path. */
  dropDisk(path: string): void;
  /**
   * State of this host's Linux kernel (network, cgroups), shared by all its processes and lost at power-off.
   * Created by `fresh` when absent.
   */
  linux<T>(name: string, fresh: () => T): T;
  /** Examines the open connections of this host again. Call it after a change of rules or routes that may stop their packets. */
  networkChanged(): void;
  /** Sends FSYNCED {tag} after the fsync latency of the disk that holds the path. */
  fsync(path: string, tag: unknown): void;
  fsyncLatency(path: string): Us;
  diskIsFull(): boolean;
  /** Mounts a tmpfs of this size. Removing the directory unmounts it. */
  mountTmpfs(directory: string, bytes: number): void;
  /** The host's directory of the tmpfs that holds a path, if any. */
  tmpfsOf(path: string): string | undefined;
  /** Mounts a file system on this host, or with undefined unmounts it. Containers see it if they start later, or mount the directory above. */
  mount(directory: string, mount: HostMount | undefined): void;
  /** Whether files at this path are on an NFS server that treats root as the user nobody. */
  squashesRoot(path: string): boolean;
  /** File systems mounted on this host, by its own paths. */
  mounts(): HostMounts;

  /** Uses this much CPU time. Returns how long that takes, given the CPU limit and the work already queued. */
  compute(us: Us): Us;
  /** Keeps this many cores busy from now on; 0 stops. Returns how many it gets for now, given its limit and the other processes. */
  spin(cores: number): number;
  /** Changes the CPU limit and weight of a process's cgroup. */
  limitCpu(process: string, limits: CpuShare): void;
  /** CPU time used by a process, in microseconds of one core. */
  cpuTime(process: string): number;
  /** How often the CPU limit of a process's cgroup has held it back. */
  cpuThrottling(process: string): Throttling;
  /** Changes another machine from outside, as the hypervisor of a cloud does. */
  changeMachine(host: string, change: MachineChange): void;
  /** The image registries outside the cluster: constant, and the same for all hosts. */
  published<T>(): T | undefined;
  /** All processes of this host, in the order of their start. */
  processes(): readonly ProcessInfo[];
  /** The ports on which processes listen in this process's network namespace. */
  openPorts(): readonly OpenPort[];
  /** CPU time used by all processes of this host, including those that have ended. */
  machineCpuTime(): number;
  /** This host's load over 1, 5 and 15 minutes, with two decimals. */
  loadAverages(): readonly string[];
}
