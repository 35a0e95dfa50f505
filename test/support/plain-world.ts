/** A world of plain data: machines, objects in etcd, processes and a log of inputs. Nothing runs in it, so a test makes each change itself. */
import { type KernelState, type LoggedInput, NAMED_CLUSTERS, type World } from '../../src/sim/cluster/world.ts';
import { findKind, storageKey } from '../../src/sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../src/sim/k8s/api/types.ts';
import { beginWrite, deleteRange, endWrite, put } from '../../src/sim/k8s/etcd/store/mvcc.ts';
import { createStore } from '../../src/sim/k8s/etcd/store/store.ts';
import { SECOND } from '../../src/sim/lib/units.ts';
import { parseObject } from './plain-objects.ts';

export interface Contents {
  /** A string is a line for `parseObject`. */
  readonly objects?: readonly (KubeObject | string)[];
  /** By `HOST:PATH`. */
  readonly files?: Readonly<Record<string, string>>;
  /** The modes and owners of files and folders, by `HOST:PATH`. */
  readonly modes?: Readonly<Record<string, object>>;
  /** The lines of a log with their times in seconds, by `HOST:PATH`. */
  readonly logs?: Readonly<Record<string, readonly (readonly [number, string])[]>>;
  /** The fields of each process, by `HOST/PROGRAM`. */
  readonly processes?: Readonly<Record<string, object>>;
}

/** The machines, with the last numbers of their addresses. */
const ADDRESSES = { laptop: 1, 'cp-1': 11, 'cp-2': 12, 'node-1': 21, 'node-2': 22, 'node-3': 23 };
let writes = 0;

/** Its clock stands at 100 seconds, and its etcd is on cp-1. */
export function plainWorld(contents: Contents = {}) {
  const store = createStore();
  const { mvcc } = store;
  const hosts = new Map(Object.entries(ADDRESSES).map(([name, end]) => [name, hostOf(name, end, contents)]));
  const host = (name: string) => hosts.get(name)!;
  host('cp-1').disks.set('/var/lib/etcd', { wal: [], store });
  const state = stateOf(hosts);
  const world = {
    spec: NAMED_CLUSTERS.small,
    kernel: { state, programs: new Map() },
    inputs: [] as LoggedInput[],
    get now() {
      return state.now;
    },
    get inputCount() {
      return world.inputs.length;
    },
    inputsSince: (from: number, to?: number): LoggedInput[] => world.inputs.slice(from, to),
    advance(us: number) {
      state.now += us;
    },
  };

  function commit(key: string, value: KubeObject | string | undefined): void {
    const txn = beginWrite(mvcc);
    if (value === undefined) deleteRange(mvcc, txn, key, undefined);
    else put(mvcc, txn, key, value, '0');
    endWrite(mvcc, txn);
  }

  /** @param value  undefined deletes the key */
  function writeKey(key: string, value: KubeObject | string | undefined): void {
    commit(key, value);
    // Caches recognise a world by its store, so each store must differ from all others.
    commit('/registry/leases/last', String(writes++));
    state.steps++;
  }

  function putObjects(...objects: readonly KubeObject[]): void {
    for (const object of objects) writeKey(keyOf(object), object);
  }

  const remove = (object: KubeObject) => writeKey(keyOf(object), undefined);

  /** Starts or replaces a process. @param id  `cp-1/etcd` */
  function run(id: string, memory: object = {}, fields: object = {}) {
    const [host, program] = id.split('/');
    const usual = { name: program, state: 'running', paused: false, log: '', ports: [], timers: new Map() };
    state.processes.set(id, { id, host, program, memory, ...usual, ...fields } as never);
    state.nextLife++;
    return state.processes.get(id)!;
  }

  /** Adds an input to the log, as a command with this line does. */
  function log(input: object, line = '', more: object = {}): LoggedInput {
    const logged = { step: world.inputs.length, at: state.now, input, command: { line }, revision: mvcc.revision };
    world.inputs.push({ ...logged, ...more } as LoggedInput);
    return world.inputs.at(-1)!;
  }

  /** Logs a request about an object, and stores or deletes the object. @param written  see `parseObject` */
  function request(method: string, written: string, line = '', subresource = ''): void {
    const object = parseObject(written);
    log({ type: 'request', host: 'laptop', body: { method, path: `${pathOf(object)}${subresource}` } }, line);
    if (method === 'DELETE') remove(object);
    else if (method !== 'GET') putObjects(object);
  }

  /** Logs the change too. @param content  undefined removes the file */
  function writeFile(id: string, content: string | undefined, line = ''): void {
    const [name = '', path = ''] = id.split(':');
    // The index of a machine's folders is kept for each map.
    const files = new Map(host(name).files);
    if (content === undefined) files.delete(path);
    else files.set(path, { content });
    host(name).files = files;
    log({ type: content === undefined ? 'remove-file' : 'write-file', host: name, path }, line);
  }

  /** Takes back the time and the inputs, but no object and no file. */
  function rewind(atUs: number, inputs: number): void {
    state.now = atUs;
    world.kernel = { ...world.kernel };
    world.inputs = world.inputs.slice(0, inputs);
  }

  for (const each of contents.objects ?? []) putObjects(typeof each === 'string' ? parseObject(each) : each);
  for (const [id, fields] of Object.entries(contents.processes ?? {})) run(id, {}, fields);
  const changes = { put: putObjects, remove, writeKey, run, log, request, writeFile, rewind };
  return { world: world as unknown as World, state, host, ...changes };
}

/** The object's path in the API. */
export function pathOf({ apiVersion, kind, metadata: { name, namespace } }: KubeObject): string {
  const group = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
  return `${group}${namespace ? `/namespaces/${namespace}` : ''}/${findKind(kind)?.plural}/${name}`;
}

function keyOf({ kind, metadata }: KubeObject): string {
  return storageKey(findKind(kind)!, metadata.namespace, metadata.name);
}

function hostOf(name: string, end: number, { files = {}, modes = {}, logs = {} }: Contents) {
  function own<Value>(all: Readonly<Record<string, Value>>, entryOf: (value: Value) => unknown) {
    const entries = Object.entries(all).filter(([id]) => id.startsWith(`${name}:`));
    return new Map(entries.map(([id, value]) => [id.slice(name.length + 1), entryOf(value)]));
  }
  return {
    name,
    ip: `192.168.56.${end}`,
    powered: true,
    cluster: undefined as string | undefined,
    files: own(files, (content) => ({ content })),
    nodes: own(modes, (mode) => ({ kind: 'file', uid: 0, ...mode })),
    logs: own(logs, (lines) => lines.map(([seconds, text]) => ({ at: seconds * SECOND, text }))),
    disks: new Map<string, unknown>(),
    linux: new Map(),
  };
}

function stateOf(hosts: ReadonlyMap<string, ReturnType<typeof hostOf>>): KernelState {
  return {
    seed: 1,
    startMs: 0,
    now: 100 * SECOND,
    steps: 0,
    nextLife: 0,
    hosts,
    hostByIp: new Map([...hosts.values()].map(({ ip, name }) => [ip, name])),
    processes: new Map(),
    listeners: new Map(),
    calls: new Map(),
    limits: new Map(),
    queue: { heap: [] },
    network: { arp: new Map(), links: new Map() },
    recording: { roots: [] },
  } as unknown as KernelState;
}
