/**
 * One kubelet, whose peers are played by the test: the API server, the runtime, and whatever else listens. It starts in a few milliseconds, and each
 * peer can fail on demand. The node has 2 CPUs, 4 GiB of memory and a disk of 10 GiB.
 */
import { type HttpRequest, readQuery } from '../../../../src/sim/k8s/api/http.ts';
import { applyMergePatch } from '../../../../src/sim/k8s/api/patch/patch.ts';
import {
  CRI_PORT,
  type CriContainer,
  type CriMethod,
  type CriRequest,
} from '../../../../src/sim/k8s/api/protocols/cri.ts';
import type { Condition, ContainerStatus, KubeObject, Node, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { kubeletProgram } from '../../../../src/sim/k8s/kubelet/kubelet.machine.ts';
import type { CallId, Io, RequestOptions } from '../../../../src/sim/kernel/io.ts';
import { addHost, createKernel, createKernelState, type Kernel } from '../../../../src/sim/kernel/kernel.ts';
import type { KernelEvent } from '../../../../src/sim/kernel/queue.ts';
import { handshake } from '../../../../src/sim/lib/certificates/certificate.ts';
import { text } from '../../../../src/sim/lib/fields.ts';
import { formatTime } from '../../../../src/sim/lib/time/time.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { FakeApi } from './fake-api.ts';
import { FakeRuntime, POD_IP } from './fake-runtime.ts';

export const NODE_IP = '10.0.0.2';
export const [MI, GI] = [2 ** 20, 2 ** 30];

export const kubeconfig = (user: object): string =>
  JSON.stringify({
    'current-context': 'c',
    contexts: [{ name: 'c', context: { cluster: 'k', user: 'u' } }],
    clusters: [{ name: 'k', cluster: { server: `https://${NODE_IP}:6443` } }],
    users: [{ name: 'u', user }],
  });

const FILES = {
  '/proc/meminfo': 'MemTotal: 4194304 kB\n',
  '/proc/cpuinfo': 'processor\nprocessor\n',
  '/proc/partitions': '252 0 10485760 vda\n',
  '/etc/resolv.conf': 'nameserver 192.0.2.1\n',
  '/kubelet.conf': kubeconfig({ token: 'kubelet' }),
};

/** A configuration with which the kubelet's server answers everybody. */
export const OPEN = {
  authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
  authorization: { mode: 'AlwaysAllow' },
};

export function objectOf(kind: string, name: string, fields: object = {}, metadata: object = {}): KubeObject {
  return { apiVersion: 'v1', kind, metadata: { name, namespace: 'default', uid: name, ...metadata }, ...fields };
}

export const containerOf = (name: string, fields: object = {}) => ({ name, image: 'app:1', ...fields });

/** Its UID and the name of its container are the pod's name. */
export function podOf(name: string, container: object = {}, spec: object = {}, metadata: object = {}): Pod {
  const fields = { spec: { containers: [containerOf(name, container)], ...spec }, status: { phase: 'Pending' } };
  return objectOf('Pod', name, fields, metadata) as Pod;
}

export interface KubeletOptions {
  /** Fields of the KubeletConfiguration. */
  readonly config?: object;
  readonly flags?: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
  /** Runs before the kubelet starts. */
  readonly prepare?: (node: LoneKubelet) => void;
}

export class LoneKubelet {
  readonly api = new FakeApi();
  readonly runtime = new FakeRuntime((seconds, action) => this.later(seconds, action));
  readonly kernel: Kernel;
  /** By port; 0 for all Unix sockets. A server that returns undefined does not answer. */
  private readonly servers = new Map<number, (body: never, io: Io, call: CallId) => unknown>();
  private readonly timers: ((io: Io) => void)[] = [];
  private readonly received = new Map<CallId, unknown[]>();
  private readonly flags: readonly string[];

  constructor({ config = {}, flags = [], files = {}, prepare }: KubeletOptions = {}) {
    const state = createKernelState(3);
    this.flags = ['--config=/config.yaml', '--kubeconfig=/kubelet.conf', ...flags];
    this.kernel = createKernel(state, new Map([['kubelet', kubeletProgram]]), {
      handshake,
      external: (process, event) => this.kernel.as(process, (io) => this.receive(io, event)),
    });
    for (const [host, ip] of Object.entries({ node: NODE_IP, pods: POD_IP })) {
      addHost(state, host, ip);
      this.kernel.processes.spawn(host, { name: 'test', program: 'external', args: [], log: 'test' });
    }
    const head = {
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      kind: 'KubeletConfiguration',
      clusterDNS: ['10.96.0.10'],
    };
    const all = { ...FILES, '/config.yaml': JSON.stringify({ ...head, ...config }), ...files };
    for (const [path, content] of Object.entries(all)) this.write(path, content);
    this.listen(6443, (body: HttpRequest, io, call) => this.api.serve(io, call, body), 'node');
    this.listen(CRI_PORT, (body: CriRequest, io, call) => this.runtime.serve(io, call, body), 'node');
    prepare?.(this);
    this.startKubelet();
  }

  /** Seconds since the machine has started. */
  get now(): number {
    return this.kernel.state.now / SECOND;
  }

  run(seconds: number): this {
    this.act((io) => this.runtime.chargeMemory(io));
    this.kernel.runUntil(this.kernel.state.now + Math.round(seconds * SECOND));
    return this;
  }

  /** Acts on the node, as another process. */
  act<T>(action: (io: Io) => T, process = 'node/test'): T {
    let result: T | undefined;
    this.kernel.as(this.kernel.state.processes.get(process)!, (io) => {
      result = action(io);
    });
    return result as T;
  }

  listen<Body>(port: number, serve: (body: Body, io: Io, call: CallId) => unknown, host = 'pods'): void {
    this.servers.set(port, serve);
    if (port > 0) this.act((io) => io.listen(port), `${host}/test`);
  }

  /** Sends a request to a port of the node. The list grows with the streamed items, and ends with the response or an error. */
  send(port: number, request: unknown, options: RequestOptions = {}, ip = '127.0.0.1'): unknown[] {
    const items: unknown[] = [];
    const call = this.act((io) => io.request(`${ip}:${port}`, request, { timeoutMs: 0, ...options }));
    this.received.set(call, items);
    this.run(0.1);
    return items;
  }

  /** Sends `GET /pods?x=y` to the kubelet's server. @returns as `send` */
  ask(line: string, more: Partial<HttpRequest> = {}, tls: RequestOptions['tls'] = {}): unknown[] {
    const [method, path, query = ''] = line.split(/[ ?]/);
    const request = { method, path, query: readQuery(query), ...more };
    return this.send(10_250, request, { tls: { insecureSkipVerify: true, ...tls } });
  }

  /** The client gives up all its requests. */
  disconnect(): void {
    for (const call of this.received.keys()) this.act((io) => io.cancel(call));
    this.run(0.1);
  }

  /** @param meanwhile  runs while there is no kubelet */
  restart(meanwhile?: () => void): this {
    this.kernel.processes.signal('node/kubelet', 'SIGTERM');
    this.run(0.1);
    meanwhile?.();
    this.startKubelet();
    return this.run(2);
  }

  write(path: string, content: string, sizeBytes?: number): void {
    this.act((io) => io.writeFile(path, content, sizeBytes));
  }

  read(path: string): string | undefined {
    return this.act((io) => io.readFile(path));
  }

  put(...objects: readonly KubeObject[]): this {
    for (const object of objects) this.act((io) => this.api.put(io, object));
    return this;
  }

  /** Creates the pod `web`, and gives it three seconds. */
  start(container: object = {}, spec: object = {}, metadata: object = {}): this {
    return this.put(podOf('web', container, spec, metadata)).run(3);
  }

  /** @param key  `pods/web` */
  patch(key: string, mergePatch: object): this {
    return this.put(applyMergePatch(this.api.objects.get(key), mergePatch) as KubeObject);
  }

  remove(key: string): this {
    this.act((io) => this.api.remove(io, key));
    return this;
  }

  /** Deletes a pod gracefully. */
  terminate(deletionGracePeriodSeconds = 30, name = 'web'): this {
    const deletionTimestamp = formatTime(this.act((io) => io.wallMs()));
    return this.patch(`pods/${name}`, { metadata: { deletionTimestamp, deletionGracePeriodSeconds } });
  }

  /** The container exits, and the kubelet gets time to restart it. */
  exit(name: string, exitCode: number): this {
    this.act((io) => this.runtime.exit(io, this.container(name).id, exitCode));
    return this.run(2.5);
  }

  /** The container's newest instance prints these lines. */
  print(name: string, lines: readonly string[], marks: Parameters<Io['log']>[1] = {}): void {
    const { id, sandboxId, config } = this.container(name);
    const log = `${this.runtime.sandboxes.get(sandboxId)!.config.logDirectory}/${config.logPath}`;
    if (!this.kernel.state.processes.has(`node/${id}`))
      this.kernel.processes.spawn('node', { name: id, program: 'external', args: [], log });
    for (const line of lines) this.act((io) => io.log(line, marks), `node/${id}`);
  }

  /** The newest instance in the runtime. */
  container(name = 'web'): CriContainer {
    return [...this.runtime.containers.values()].findLast(({ config }) => config.name === name)!;
  }

  running(): string[] {
    const all = [...this.runtime.containers.values()];
    return all.flatMap(({ state, config }) => (state === 'CONTAINER_RUNNING' ? config.name : []));
  }

  calls<M extends CriMethod>(method: M) {
    type Call = Extract<FakeRuntime['requests'][number], { method: M }>;
    return this.runtime.requests.filter((request): request is Call => request.method === method);
  }

  requests(what: string): FakeApi['requests'] {
    return this.api.requests.filter((request) => request.what === what);
  }

  get node(): Node {
    return this.api.objects.get('nodes/node') as Node;
  }

  has(key: string): boolean {
    return this.api.objects.has(key);
  }

  status(name = 'web'): NonNullable<Pod['status']> {
    return (this.api.objects.get(`pods/${name}`) as Pod).status!;
  }

  containerStatus(name = 'web', pod = 'web'): ContainerStatus {
    const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = this.status(pod);
    const all = [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses];
    return all.find((status) => status.name === name)!;
  }

  /** As `Running web=running`, with the reason of each container that waits or has terminated. */
  summary(pod = 'web'): string {
    const { phase, initContainerStatuses = [], containerStatuses = [] } = this.status(pod);
    const states = [...initContainerStatuses, ...containerStatuses].map(
      ({ name, state }) => `${name}=${state?.waiting?.reason ?? state?.terminated?.reason ?? 'running'}`,
    );
    return [phase, ...states].join(' ');
  }

  condition(type: string, pod = 'web'): Condition | undefined {
    return this.status(pod).conditions?.find((condition) => condition.type === type);
  }

  /** Messages of the events with this reason, oldest first. */
  events(reason: string): string[] {
    return this.api.events.flatMap((event) => (event['reason'] === reason ? text(event, 'message') : []));
  }

  /** `Reason: message` of all warnings. */
  warnings(): string[] {
    const all = this.api.events.filter((event) => event['type'] === 'Warning');
    return all.map((event) => `${text(event, 'reason')}: ${text(event, 'message')}`);
  }

  /** The kubelet's log lines that contain this text. */
  logged(part: string): string[] {
    return this.act((io) => io.readLog('kubelet')).flatMap((line) => (line.text.includes(part) ? line.text : []));
  }

  private startKubelet(): void {
    this.kernel.processes.spawn('node', { name: 'kubelet', program: 'kubelet', args: this.flags, log: 'kubelet' });
    this.run(1);
  }

  private later(seconds: number, action: (io: Io) => void): void {
    this.kernel.enqueue(seconds * SECOND, 'node/test', { type: 'LATER', index: this.timers.push(action) - 1 });
  }

  private receive(io: Io, event: KernelEvent): void {
    const call = event['call'] as CallId;
    if (event.type === 'LATER') this.timers[Number(event['index'])]!(io);
    else if (event.type === 'STREAM') this.received.get(call)?.push(event['item']);
    else if (event.type === 'REPLY') this.received.get(call)?.push(event['body'] ?? event['error']);
    else if (event.type === 'REQUEST') {
      const serve = this.servers.get(Number(event['port'])) ?? this.servers.get(0)!;
      const response = serve(event['body'] as never, io, call);
      if (response !== undefined) io.reply(call, response);
    }
  }
}

/** Seconds between these calls or requests, rounded to tenths. */
export function gaps(calls: readonly { readonly second: number }[]): number[] {
  return calls.slice(1).map(({ second }, index) => Math.round(10 * (second - calls[index]!.second)) / 10);
}
