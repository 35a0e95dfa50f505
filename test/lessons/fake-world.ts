/** A world of plain data: stored objects, files, processes and a log of inputs. No component runs in it, so it takes a millisecond to build. */
import { load } from 'js-yaml';
import type { LoggedInput, World } from '../../src/sim/cluster/world.ts';
import { findKind, storageKey } from '../../src/sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../src/sim/k8s/api/types.ts';
import { beginWrite, createMvcc, deleteRange, endWrite, put } from '../../src/sim/k8s/etcd/store/mvcc.ts';
import { SECOND } from '../../src/sim/lib/units.ts';

/**
 * @param line  a target, and then fields in YAML's flow style: `pod/shop/web labels: { app: web }, spec: { nodeName: node-1 }`.
 *              `labels`, `annotations` and `owner` go into the metadata, and `ready: true` gives the condition Ready.
 */
export function objectOf(line: string): KubeObject {
  const [, kindName = '', namespace = 'default', name, yaml] = /^(\w+)\/(?:(\S+)\/)?(\S+) ?(.*)$/s.exec(line) ?? [];
  const kind = findKind(kindName);
  const { labels, annotations, owner, ready, metadata, ...fields } = load(`{ ${yaml} }`) as Record<string, object>;
  const [ownerKind, ownerName] = String(owner).split('/');
  const object = {
    apiVersion: kind?.apiVersion,
    kind: kind?.kind ?? kindName,
    metadata: {
      name,
      namespace: kind?.namespaced === false ? undefined : namespace,
      uid: `${kindName}-${name}`,
      labels,
      annotations,
      ownerReferences: owner && [{ kind: ownerKind, name: ownerName }],
      ...metadata,
    },
    ...fields,
    ...(kindName === 'pod' && { spec: { containers: [{ name: 'app', image: 'nginx' }], ...fields['spec'] } }),
    ...(ready && { status: { conditions: [{ type: 'Ready', status: 'True' }], ...fields['status'] } }),
  };
  return JSON.parse(JSON.stringify(object));
}

export interface Contents {
  /** Lines for `objectOf`. */
  readonly objects?: readonly string[];
  /** By `HOST:PATH`. */
  readonly files?: Readonly<Record<string, string>>;
  /** The modes and owners of files and folders, by `HOST:PATH`. */
  readonly modes?: Readonly<Record<string, object>>;
  /** The lines of a log with their times in seconds, by `HOST:PATH`. */
  readonly logs?: Readonly<Record<string, readonly (readonly [number, string])[]>>;
  /** The fields of each process, by `HOST/PROGRAM`. */
  readonly processes?: Readonly<Record<string, object>>;
}

function entriesOn<Value, Entry>(host: string, all: Readonly<Record<string, Value>>, entryOf: (value: Value) => Entry) {
  const own = Object.entries(all).filter(([id]) => id.startsWith(`${host}:`));
  return new Map(own.map(([id, value]) => [id.slice(host.length + 1), entryOf(value)]));
}

/** Its machines are laptop, cp-1 and node-1, and its time begins at 100 s. */
export function fakeWorld({ objects = [], files = {}, modes = {}, logs = {}, processes = {} }: Contents = {}) {
  const mvcc = createMvcc();
  const hosts = ['laptop', 'cp-1', 'node-1'].map((name) => ({
    name,
    files: entriesOn(name, files, (content) => ({ content })),
    nodes: entriesOn(name, modes, (mode) => ({ kind: 'file', uid: 0, ...mode })),
    logs: entriesOn(name, logs, (lines) => lines.map(([seconds, text]) => ({ at: seconds * SECOND, text }))),
    disks: new Map(name === 'cp-1' ? [['/var/lib/etcd', { wal: [], store: { mvcc } }]] : []),
  }));
  const running = Object.entries(processes).map(([id, fields]) => {
    const [host, program] = id.split('/');
    return [id, { id, host, program, name: program, log: '', ports: [], memory: {}, ...fields }] as const;
  });
  const state = {
    startMs: 0,
    now: 100 * SECOND,
    hosts: new Map(hosts.map((host) => [host.name, host])),
    processes: new Map(running),
  };
  const fake = {
    kernel: { state },
    inputs: [] as LoggedInput[],
    get now() {
      return state.now;
    },
    get inputCount() {
      return fake.inputs.length;
    },
    inputsSince: (from: number, to?: number) => fake.inputs.slice(from, to),
    advance(us: number) {
      state.now += us;
    },
  };

  /** @param value  undefined deletes the key */
  function writeKey(key: string, value: KubeObject | string | undefined): void {
    const txn = beginWrite(mvcc);
    if (value === undefined) deleteRange(mvcc, txn, key, undefined);
    else put(mvcc, txn, key, value, '0');
    endWrite(mvcc, txn);
  }
  const keyOf = ({ kind, metadata }: KubeObject) => storageKey(findKind(kind)!, metadata.namespace, metadata.name);
  for (const object of objects.map(objectOf)) writeKey(keyOf(object), object);

  /** Adds an input to the log, as a command with this line does. */
  function log(input: object, line = '', more: object = {}): void {
    const logged = { step: fake.inputs.length, at: state.now, input, command: { line }, revision: mvcc.revision };
    fake.inputs.push({ ...logged, ...more } as LoggedInput);
  }

  /** Logs a request about this object, and stores or deletes the object. */
  function request(method: string, written: string, line = '', subresource = ''): void {
    const object = objectOf(written);
    const { apiVersion, kind, metadata } = object;
    const group = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
    const scope = metadata.namespace ? `/namespaces/${metadata.namespace}` : '';
    const path = `${group}${scope}/${findKind(kind)?.plural}/${metadata.name}${subresource}`;
    log({ type: 'request', host: 'laptop', body: { method, path } }, line);
    if (method !== 'GET') writeKey(keyOf(object), method === 'DELETE' ? undefined : object);
  }

  /** @param content  undefined removes the file */
  function writeFile(id: string, content: string | undefined, line = ''): void {
    const [name = '', path = ''] = id.split(':');
    const host = state.hosts.get(name)!;
    // The index of a machine's folders is kept for each map.
    host.files = new Map(host.files);
    if (content === undefined) host.files.delete(path);
    else host.files.set(path, { content });
    log({ type: content === undefined ? 'remove-file' : 'write-file', host: name, path }, line);
  }

  /** Takes back the time and the inputs, but no object and no file. */
  function rewind(atUs: number, inputs: number): void {
    state.now = atUs;
    fake.kernel = { state };
    fake.inputs = fake.inputs.slice(0, inputs);
  }

  const world = fake as unknown as World;
  return { world, state: world.kernel.state, writeKey, log, request, writeFile, rewind };
}
