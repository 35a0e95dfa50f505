/**
 * The simulation kernel: takes the earliest due row from the event queue, runs the statechart it is addressed to, and queues what that sends.
 * It keeps virtual time only. Processes, calls and files are here because all components interact through them.
 */

import type { AnyStateMachine } from 'xstate';
import type { Echo } from '../lib/network/icmp.ts';
import { isWithin, resolvePath } from '../lib/paths.ts';
import { EPOCH_MS, type Us } from '../lib/units.ts';
import { keepProgramCall, updateUserCall } from './call-history.ts';
import { type Calls, createCalls } from './calls.ts';
import { type CpuNeed, countEvent, cpuIo } from './cpu.ts';
import { keepDeletion } from './deletions.ts';
import type { InternalEvent } from './events.ts';
import { fsyncLatency, USUAL_FSYNC_US } from './files/disks.ts';
import { createFiles, type Files } from './files/files.ts';
import { mountsOf } from './files/mounts.ts';
import { hashText, mix } from './hash.ts';
import { EXTERNAL, hostnameOf, hostOf, linuxData, wallMs } from './hosts.ts';
import type { ClientTls, Io, MachineChange, ProcessPart, Protocol, ServerTls, SpawnOptions } from './io.ts';
import { KERNEL_LOG } from './kernel-log.ts';
import { endLimits, meetLimit } from './limits.ts';
import { createNetwork } from './network/network.ts';
import { openPortsAt } from './network/ports.ts';
import { standsForOf } from './network/samples.ts';
import type { Note } from './note.ts';
import type { OutsideCall } from './outside-calls.ts';
import { begin, belongsToStream, createProcesses, type Processes } from './processes.ts';
import { createQueue, type KernelEvent, peek, pop, push, type QueueRow } from './queue.ts';
import { nextFloat, randomStream } from './random.ts';
import { createRecorder, type Recorder, recordOf } from './recorder.ts';
import { type Chart, chartOf, dispatch, type Timers } from './run-machine.ts';
import type { Call, FileNode, Host, KernelState, LargestMessages, LogLine, Passage, Process, Socket } from './state.ts';
import { createTrace, NO_NOTES, record, type Trace } from './trace.ts';

/** An executable: a statechart and the initial memory of its processes. */
export interface Program {
  readonly name: string;
  readonly machine: AnyStateMachine;
  /** Statecharts that it runs for each thing that it manages, such as the kubelet's for a pod. */
  readonly innerMachines?: readonly AnyStateMachine[];
  /** Default: very little CPU. */
  readonly cpu?: CpuNeed;
  /** Initial memory of a process; the initial state's entry actions run right after. */
  init(process: ProcessStart): object;
  /** The text of `--help`, unless the statechart prints it. */
  readonly help?: () => string;
  /** The processes of which it consists, its main process first, if there are several. */
  parts?(memory: unknown): readonly ProcessPart[];
  /** Its ports have no TLS where the real program may have it, so they answer a client that asks for TLS all the same. */
  readonly omitsTls?: true;
  /** The real program serves only HTTPS, so a client without TLS fails although the ports have none. */
  readonly needsTls?: true;
  /** It is a tunnel that leaves the handshake to the server behind it, so its requests carry their client's TLS settings. */
  readonly passesTls?: true;
  /** Set if its processes continue where they were when a saved cluster is opened. Other programs start again. */
  readonly saving?: Saving;
}

/** The memory, events and states of such a program are a file format: see "change the memory of a program" in README.md. */
export interface Saving {
  /** Version of that format. A process that was saved with another one starts again. */
  readonly version: number;
  /** Whether users lose something if it starts again: data, or the progress of a script. They are then told. */
  readonly holdsData: boolean;
}

export interface ProcessStart {
  readonly id: string;
  readonly host: string;
  readonly ip: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly config: unknown;
}

/** Where a connection goes, decided by `linux/network` (routes, netfilter). */
export type RouteResult =
  | {
      readonly kind: 'listener';
      readonly host: string;
      readonly key: string;
      /** Source address that the server sees; differs from the caller's after SNAT (masquerade). */
      readonly fromIp: string;
      /** The caller's port, if packet filters on the way examine the connection. */
      readonly sourcePort?: number | undefined;
      readonly largest?: LargestMessages | undefined;
      /** Set for a ping. */
      readonly echo?: Echo | undefined;
      /** Set for TCP. */
      readonly socket?: Socket | undefined;
    }
  | { readonly kind: 'refused' }
  | { readonly kind: 'dropped'; readonly sourcePort?: number | undefined }
  /** `isUnsent`: the caller has no route, so it fails at once. */
  | { readonly kind: 'unreachable'; readonly isUnsent: boolean };

export interface Programs {
  get(name: string): Program | undefined;
  /** Whether a subcommand, such as `etcd gateway`, has a program of its own. */
  has(subcommand: string): boolean;
}

export interface KernelHooks {
  /**
   * Routes a connection from this process to ip:port. Without this hook only hosts' own addresses are reachable.
   * @param source  an open connection to reuse, or the port of a datagram or a repeated SYN
   */
  route?(
    kernel: Kernel,
    from: Process,
    ip: string,
    port: number,
    protocol: Protocol,
    source?: Socket | number,
  ): RouteResult;
  /** Sends a packet of an open connection, and its acknowledgement. */
  examine?(kernel: Kernel, socket: Socket): Passage;
  /** Notes that the caller keeps this connection open between its requests. */
  keepOpen?(kernel: Kernel, socket: Socket): void;
  /** Whether the ways of its own requests are recorded. Default: of no process. */
  isRecorded?(process: Process): boolean;
  /** Whether it resolves names as musl does. Default: as glibc does. */
  hasMusl?(process: Process): boolean;
  /** The limit of the simulator, if Linux would not let the process read this file. */
  uncheckedRead?(process: Process, path: string, node: FileNode): string | undefined;
  /** The limit of the simulator, if Linux would not let the process listen on this port. */
  uncheckedPort?(process: Process, port: number): string | undefined;
  /** Checks a TLS handshake; an error text as the client would print it, or undefined. Wall clocks in epoch ms. */
  handshake?(
    client: ClientTls,
    server: ServerTls,
    serverName: string,
    clientMs: number,
    serverMs: number,
  ): string | undefined;
  /** Implements `Io.changeMachine`. */
  changeMachine?(kernel: Kernel, host: string, change: MachineChange): void;
  /** Called before a new process enters its initial state. @returns true if it has put a saved state in place instead */
  resume?(process: Process): boolean;
  /** Implements `Io.published`. */
  readonly published?: (state: KernelState) => unknown;
  /** Receives the events for processes of program `external`: they leave the simulation here. */
  external?(process: Process, event: KernelEvent): void;
  /** Is offered the calls that may leave the simulation. */
  offer?(call: OutsideCall): void;
  offerToShell?(call: Call): void;
  /**
   * A component's code threw an exception, which is a bug in this program: only that process ends. Without this hook the exception is
   * rethrown, so that unit tests see it.
   */
  crashed?(process: Process, error: unknown): void;
}

export interface Kernel {
  readonly state: KernelState;
  readonly programs: Programs;
  readonly hooks: KernelHooks;
  readonly trace: Trace;
  readonly io: Io;
  readonly calls: Calls;
  readonly recorder: Recorder;
  readonly processes: Processes;
  readonly files: Files;
  /** Queues a row; `cause` is the row being executed. */
  enqueue(delayUs: Us, to: string, event: KernelEvent, from?: string, life?: number, timer?: string): QueueRow;
  /** Executes the earliest row. False when the queue is empty. */
  step(): boolean;
  /** Executes everything due up to and including this time, then sets the clock to it. */
  runUntil(time: Us): void;
  nextAt(): Us | undefined;
  /** Runs `action` as this process, for callers that need its Io from outside a step, such as tests and inputs. */
  as(process: Process, action: (io: Io) => void): void;
}

const NO_LINES: readonly LogLine[] = Object.freeze([]);

export function createKernelState(seed: number, network = createNetwork(300, 200), startMs = EPOCH_MS): KernelState {
  return {
    startMs,
    now: 0,
    nextSeq: 1,
    steps: 0,
    hashLow: 0x811c9dc5,
    hashHigh: 0x01000193,
    nextCall: 1,
    nextLife: 1,
    seed,
    queue: createQueue(),
    random: randomStream(seed, 'kernel'),
    hosts: new Map(),
    hostByIp: new Map(),
    processes: new Map(),
    listeners: new Map(),
    calls: new Map(),
    deadlines: new Map(),
    network,
    recording: { roots: [], causes: new Map() },
    limits: new Map(),
  };
}

export function addHost(state: KernelState, name: string, ip: string, zone = '', cluster?: string): Host {
  const host: Host = {
    name,
    ip,
    zone,
    ...(cluster !== undefined && { cluster }),
    powered: true,
    clockSkewMs: 0,
    fsyncUs: USUAL_FSYNC_US,
    diskFull: false,
    smallDisks: new Map(),
    files: new Map(),
    nodes: new Map(),
    disks: new Map(),
    logs: new Map(),
    fileWatches: [],
    linux: new Map(),
    endedCpuUs: 0,
  };
  state.hosts.set(name, host);
  state.hostByIp.set(ip, name);
  return host;
}

/** Exit codes of a process that does not handle a signal. */
const DEADLY: Readonly<Record<string, number>> = { SIGTERM: 143, SIGINT: 130, SIGQUIT: 131 };

export function createKernel(
  state: KernelState,
  programs: Programs,
  hooks: KernelHooks = {},
  trace: Trace = createTrace(20_000),
): Kernel {
  let current: Process | undefined;
  let currentSeq = 0;
  let standsFor = 1;
  let notes: Note[] | undefined;
  const raised: KernelEvent[] = [];
  const typeHashes = new Map<string, number>();
  const charts = new Map<string, Chart>();

  const running = (): Process => {
    if (current === undefined) throw new Error('io used outside of a step');
    return current;
  };

  const timers: Timers = {
    arm: (key, delayUs, event) => kernel.io.setTimer(key, delayUs, event),
    disarm: (key) => kernel.io.clearTimer(key),
  };

  function run(process: Process, action: () => void): void {
    const previous = current;
    current = process;
    try {
      action();
      handleRaised(process);
    } finally {
      current = previous;
      if (raised.length > 0) raised.length = 0;
    }
    endWhenDone(process);
  }

  /** Runs one event from the queue to completion. */
  function handle(process: Process, event: KernelEvent): void {
    const previous = current;
    current = process;
    try {
      const isKnown = dispatch(chartFor(process), process, { me: process.memory, io }, event, timers);
      if (!isKnown) process.exitCode ??= DEADLY[event.type];
      handleRaised(process);
    } finally {
      current = previous;
      if (raised.length > 0) raised.length = 0;
    }
    endWhenDone(process);
  }

  function handleRaised(process: Process): void {
    if (raised.length === 0) return;
    for (let i = 0; i < raised.length; i++) {
      if (i > 1_000) throw new Error(`${process.id}: raised events never end (${raised[i]?.type})`);
      dispatch(chartFor(process), process, { me: process.memory, io }, raised[i]!, timers);
    }
  }

  function endWhenDone(process: Process): void {
    if (process.exitCode !== undefined && !process.hasEnded)
      kernel.processes.end(process, process.exitCode, undefined, false);
  }

  function chartFor({ program }: Process): Chart {
    let chart = charts.get(program);
    if (chart === undefined) {
      chart = chartOf(programs.get(program)!.machine);
      charts.set(program, chart);
    }
    return chart;
  }

  function execute(row: QueueRow): void {
    state.now = row.at;
    state.steps++;
    currentSeq = row.seq;
    standsFor = standsForOf(row.event);
    notes = undefined;
    kernel.recorder.enter(row);
    if (row.to === '') {
      hashRow(row);
      kernelRow(row);
      return;
    }
    const process = state.processes.get(row.to);
    if (process === undefined || (row.life !== 0 && row.life !== process.life)) return;
    if (row.timer !== undefined && process.timers.get(row.timer) !== row.seq) return;
    if (process.paused || (process.isStalled && belongsToStream(process, row.event))) {
      process.inbox.push(row);
      return;
    }
    hashRow(row);
    if (process.program === EXTERNAL) {
      kernel.calls.arrived(row);
      endStep(); // Inputs made by the hook have no cause in the simulation.
      hooks.external?.(process, row.event);
      record(trace, { row, before: '', after: '', notes: NO_NOTES });
      return;
    }
    const before = process.state;
    countEvent(process.cpu, state.now, standsFor);
    try {
      if (kernel.calls.arrived(row)) handle(process, row.event);
    } catch (error) {
      kernel.processes.crash(process, error);
    }
    // Deleted only now: most handlers have re-armed their timer, and replacing a key is cheaper than deleting and adding it.
    if (row.timer !== undefined && process.timers.get(row.timer) === row.seq) process.timers.delete(row.timer);
    record(trace, { row, before, after: process.state, notes: notes ?? NO_NOTES });
  }

  function endStep(): void {
    currentSeq = 0;
    standsFor = 1;
    kernel.recorder.leave();
  }

  function kernelRow(row: QueueRow): void {
    // Only the kernel sends rows to itself.
    const event = row.event as InternalEvent;
    if (event.type !== 'SPAWNED') {
      if (event.type === 'OFFER') endStep(); // Inputs made by the hook have no cause in the simulation.
      kernel.calls.kernelEvent(event);
      return;
    }
    const process = state.processes.get(event.process);
    if (process === undefined || process.life !== event.life) return;
    try {
      if (hooks.resume?.(process) !== true) begin(kernel, process);
    } catch (error) {
      kernel.processes.crash(process, error);
    }
    record(trace, { row, before: '', after: process.state, notes: notes ?? NO_NOTES });
  }

  function hashRow(row: QueueRow): void {
    let type = typeHashes.get(row.event.type);
    if (type === undefined) {
      type = hashText(row.event.type);
      typeHashes.set(row.event.type, type);
    }
    state.hashLow = mix(mix(state.hashLow, row.seq), type);
    state.hashHigh = mix(mix(state.hashHigh, row.at | 0), row.to.length + row.cause);
  }

  /** A path of the running process, from its working directory. */
  function at(path: string): string {
    const { directory } = running();
    return directory === undefined || path === '' ? path : resolvePath(directory, path);
  }

  const fsyncUsOf = (path: string) =>
    fsyncLatency(hostOf(state, running().host), () => kernel.files.hostPath(running(), at(path)));
  const io: Io = {
    get now() {
      return state.now;
    },
    get self() {
      return running().id;
    },
    get host() {
      return running().host;
    },
    get hostname() {
      const { env, host } = running();
      return env['HOSTNAME'] ?? hostnameOf(hostOf(state, host));
    },
    get ip() {
      return running().ip;
    },
    get standsFor() {
      return standsFor;
    },
    wallMs: () => wallMs(state, running().host),
    random: () => nextFloat(running().random),
    log: (line, marks) => {
      io.logForUser(line, marks);
      io.meetLimit(line);
    },
    logForUser: (line, marks) => kernel.files.log(running().host, running().log, line, marks),
    logAs: (process, line, marks) => {
      const other = state.processes.get(process);
      if (other?.host === running().host) kernel.files.log(other.host, other.log, line, marks);
    },
    meetLimit: (text, details) => meetLimit(state, running(), text, details),
    endLimits: (uid) => endLimits(state, running(), uid),
    kernelLog: (text) => kernel.files.log(running().host, KERNEL_LOG, text),
    note: (note) => {
      if (notes === undefined) notes = [note];
      else notes.push(note);
    },
    raise: (event) => {
      raised.push(event);
    },
    setTimer: (key, delayUs, event) => {
      const process = running();
      const row = kernel.enqueue(delayUs, process.id, event, '', process.life, key);
      process.timers.set(key, row.seq);
    },
    clearTimer: (key) => {
      running().timers.delete(key);
    },
    send: (to, event) => kernel.calls.send(running(), to, event),
    post: (address, event, over) => kernel.calls.post(running(), address, event, over),
    networkChanged: () => kernel.calls.networkChanged(running().host),
    request: (address, body, options = {}) =>
      kernel.calls.request(running(), address, body, standsFor === 1 ? options : { standsFor, ...options }),
    reply: (call, body) => kernel.calls.reply(running(), call, body),
    noteHandling: (id, handling, topic) => {
      const call = state.calls.get(id);
      if (call?.caller.program === EXTERNAL) updateUserCall(state, id, { handling });
      else if (call !== undefined && topic !== undefined) keepProgramCall(state, call, handling, topic);
    },
    noteDeletion: (id, news) => {
      const isExternal = state.calls.get(id)?.caller.program === EXTERNAL;
      const step = { ...news.request, at: state.now, isExternal };
      state.recording.deletions ??= new Map();
      keepDeletion(state.recording.deletions, state.hosts.get(running().host)?.cluster, news, step);
    },
    noteRoute: (id, route) => {
      const call = state.calls.get(id);
      const record = call && recordOf(call);
      if (record !== undefined) record.route = route;
    },
    push: (call, item) => kernel.calls.push(running(), call, item),
    feed: (call, item) => kernel.calls.feed(running(), call, item),
    takeInput: (call, to) => kernel.calls.takeInput(running(), call, to ?? 'own'),
    cancel: (call, error) => kernel.calls.cancel(running(), call, error),
    isOpen: (call) => kernel.calls.isOpen(running(), call),
    listen: (port, options) => {
      const limit = kernel.hooks.uncheckedPort?.(running(), port);
      if (limit !== undefined) io.meetLimit(limit);
      return kernel.calls.listen(running(), port, options ?? {});
    },
    answerArp: (ip, isOn) => {
      const { arp } = state.network;
      const others = (arp.get(ip) ?? []).filter((process) => process !== running() && !process.hasEnded);
      const all = isOn ? [...others, running()] : others;
      if (all.length > 0) arp.set(ip, all);
      else arp.delete(ip);
    },
    unlisten: (port, ip) => kernel.calls.unlisten(running(), port, ip),
    listenAt: (path) => kernel.calls.listenAt(running(), path),
    forwardTo: (port, addresses, ip) => kernel.calls.forwardTo(running(), port, addresses, ip),
    published: <T>() => kernel.hooks.published?.(kernel.state) as T | undefined,
    changeMachine: (host, change) => kernel.hooks.changeMachine?.(kernel, host, change),
    lookUp: (name, tag) => io.request(name, undefined, { tag, timeoutMs: 0, stopsAfter: 'lookup' }),
    connect: (address, options) => kernel.calls.connect(running(), address, options ?? {}),
    spawn: (options: SpawnOptions) => kernel.processes.spawn(running().host, options, running()),
    kill: (process, signal) => kernel.processes.signal(process, signal),
    processes: () => kernel.processes.list(running().host),
    openPorts: () => openPortsAt(state, running().host, running().ip),
    exit: (code) => {
      running().exitCode = code;
    },
    readFile: (path) => kernel.files.read(running(), at(path)),
    writeFile: (path, content, size) => kernel.files.write(running(), at(path), content, size),
    fileSize: (path) => kernel.files.size(running(), at(path)),
    diskSpace: (path) => kernel.files.space(running(), at(path)),
    removeFile: (path) => kernel.files.remove(running(), at(path)),
    removeTree: (directory) => kernel.files.removeTree(running(), at(directory)),
    renameFile: (from, to) => kernel.files.rename(running(), at(from), at(to)),
    linkFile: (path, name) => kernel.files.link(running(), at(path), at(name)),
    inodeOf: (path) => kernel.files.inode(running(), at(path)),
    touchFile: (path, modifiedMs) => kernel.files.touch(running(), at(path), modifiedMs),
    listFiles: (directory) => kernel.files.list(running(), at(directory)),
    readNode: (path) => kernel.files.node(running(), at(path)),
    writeNode: (path, node) => kernel.files.setNode(running(), at(path), node),
    listNames: (directory) => kernel.files.names(running(), at(directory)),
    sourceOf: (path) => kernel.files.hostPath(running(), at(path)),
    isDirectory: (path) => kernel.files.isDirectory(running(), at(path)),
    modifiedMs: (path) => kernel.files.modifiedMs(running(), at(path)),
    watchFiles: (path) => kernel.files.watch(running(), at(path)),
    unwatchFiles: (path) => kernel.files.unwatch(running(), at(path)),
    logNames: () => [...hostOf(state, running().host).logs.keys()],
    readLog: (name) => hostOf(state, running().host).logs.get(name) ?? NO_LINES,
    removeLog: (name) => {
      hostOf(state, running().host).logs.delete(name);
    },
    disk: (path, fresh) => {
      // Saved clusters may have data under a relative path.
      const isOld = !path.startsWith('/') && hostOf(state, running().host).disks.has(path);
      return kernel.files.disk(running().host, isOld ? path : kernel.files.hostPath(running(), at(path)), fresh);
    },
    machineDisk: <T>(path: string) => hostOf(state, running().host).disks.get(path) as T | undefined,
    linux: (name, fresh) => linuxData(hostOf(state, running().host), name, fresh),
    dropDisk: (path) => {
      const { disks, nodes } = hostOf(state, running().host);
      const directory = kernel.files.hostPath(running(), at(path));
      for (const known of disks.keys()) if (isWithin(known, directory)) disks.delete(known);
      for (const known of nodes.keys()) if (isWithin(known, directory)) nodes.delete(known);
    },
    fsync: (path, tag) => {
      const process = running();
      kernel.enqueue(fsyncUsOf(path), process.id, { type: 'FSYNCED', tag }, '', process.life);
    },
    fsyncLatency: fsyncUsOf,
    ...cpuIo(state, running),
    diskIsFull: () => hostOf(state, running().host).diskFull,
    mountTmpfs: (directory, bytes) => kernel.files.mountTmpfs(running().host, directory, bytes),
    tmpfsOf: (path) => kernel.files.tmpfsOf(running(), path),
    squashesRoot: (path) => kernel.files.squashesRoot(running(), path),
    mount: (directory, mount) => kernel.files.mount(running(), directory, mount),
    mounts: () => mountsOf(hostOf(state, running().host)),
  };

  const kernel: Kernel = {
    state,
    programs,
    hooks,
    trace,
    io,
    recorder: createRecorder(state, (process) => hooks.isRecorded?.(process) === true),
    calls: undefined as unknown as Calls,
    processes: undefined as unknown as Processes,
    files: undefined as unknown as Files,
    enqueue(delayUs, to, event, from = '', life = 0, timer = undefined) {
      // A row without a valid time would break the order of the whole queue.
      if (!Number.isFinite(delayUs)) throw new Error(`${event.type} after ${delayUs} µs`);
      const row: QueueRow = {
        at: state.now + Math.max(0, Math.round(delayUs)),
        seq: state.nextSeq++,
        to,
        event,
        from,
        cause: currentSeq,
        life,
        timer,
      };
      push(state.queue, row);
      if (timer !== undefined || event.type === 'SPAWNED') kernel.recorder.passOn(row);
      return row;
    },
    step() {
      const row = pop(state.queue);
      if (row === undefined) return false;
      execute(row);
      endStep();
      return true;
    },
    runUntil(time) {
      for (let row = peek(state.queue); row !== undefined && row.at <= time; row = peek(state.queue)) {
        pop(state.queue);
        execute(row);
      }
      endStep();
      if (time > state.now) state.now = time;
    },
    nextAt: () => peek(state.queue)?.at,
    as: (process, action) => run(process, () => action(io)),
  };
  Object.assign(kernel, { calls: createCalls(kernel), processes: createProcesses(kernel), files: createFiles(kernel) });
  return kernel;
}

export { EXTERNAL, hostOf, linuxData, wallMs } from './hosts.ts';
