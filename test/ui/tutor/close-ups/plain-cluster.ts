/** A cluster as plain data: machines, objects in etcd, and processes with a memory. Nothing runs in it, so a test makes each change itself. */
import { type KernelState, type LoggedInput, NAMED_CLUSTERS, type World } from '../../../../src/sim/cluster/world.ts';
import { findKind, storageKey } from '../../../../src/sim/k8s/api/kinds.ts';
import type { KubeObject, Pod } from '../../../../src/sim/k8s/api/types.ts';
import { createStore } from '../../../../src/sim/k8s/etcd/store/store.ts';
import { SECOND } from '../../../../src/sim/lib/units.ts';
import { CONTAINERD_DISK } from '../../../../src/sim/linux/containerd/containerd-state.ts';
import type { Subject } from '../../../../src/ui/tutor/scene/subject.ts';
import type { Change } from '../../../../src/ui/tutor/slowly/change.ts';
import type { TracedEvent } from '../../../../src/ui/tutor/slowly/narrator.ts';
import { apply } from '../../../sim/k8s/etcd/applied.ts';

export type PlainCluster = ReturnType<typeof plainCluster>;

const ADDRESSES = { laptop: 1, 'cp-1': 11, 'cp-2': 12, 'node-1': 21, 'node-2': 22, 'node-3': 23 };
let writes = 0;

/** Its clock began in 1970, and stands at 100 seconds. */
export function plainCluster() {
  const store = createStore();
  const hosts = new Map(Object.entries(ADDRESSES).map(([name, end]) => [name, newHost(name, `192.168.56.${end}`)]));
  const host = (name: string) => hosts.get(name)!;
  host('cp-1').disks.set('/var/lib/etcd', { wal: {}, store });
  const state = {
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
    queue: { heap: [] },
    network: { arp: new Map(), links: new Map() },
    recording: { roots: [] },
  } as unknown as KernelState;
  const inputs: LoggedInput[] = [];
  const world = {
    spec: NAMED_CLUSTERS.small,
    kernel: { state },
    inputs,
    get inputCount() {
      return inputs.length;
    },
    get now() {
      return state.now;
    },
  } as unknown as World;
  const keyOf = ({ kind, metadata }: KubeObject) =>
    storageKey(findKind(kind)!, metadata.namespace ?? '', metadata.name);
  const write = (mutation: object) => {
    apply(store, mutation as never);
    // Readers recognise a store by its last write, so that must differ from those of all other stores.
    apply(store, { method: 'Put', key: '/registry/leases/last', value: String(writes++) } as never);
    state.steps++;
  };
  return {
    state,
    world,
    host,
    put(...objects: readonly KubeObject[]) {
      for (const value of objects) write({ method: 'Put', key: keyOf(value), value });
    },
    remove: (object: KubeObject) => write({ method: 'DeleteRange', key: keyOf(object) }),
    /** Starts or replaces a process. @param id  `cp-1/etcd` */
    run(id: string, memory: object = {}, fields: object = {}) {
      const [host, program] = id.split('/');
      const process = { id, host, program, memory, state: 'running', paused: false, timers: new Map(), ...fields };
      state.processes.set(id, process as never);
      state.nextLife++;
      return state.processes.get(id)!;
    },
    /** Gives a pod a live sandbox on its node. */
    addSandbox({ metadata, spec }: Pod, ip: string) {
      const { disks } = host(spec.nodeName!);
      if (!disks.has(CONTAINERD_DISK))
        disks.set(CONTAINERD_DISK, {
          byPod: new Map(),
          sandboxes: new Map(),
          bySandbox: new Map(),
          containers: new Map(),
        });
      const disk = disks.get(CONTAINERD_DISK) as Record<
        'byPod' | 'bySandbox' | 'containers' | 'sandboxes',
        Map<unknown, unknown>
      >;
      const sandbox = {
        id: `sandbox-of-${metadata.name}`,
        shim: `shim ${metadata.name}`,
        ready: true,
        ip,
        config: metadata,
      };
      disk.byPod.set(metadata.uid, [sandbox.id]);
      disk.sandboxes.set(sandbox.id, sandbox);
      state.processes.set(sandbox.shim, { program: 'containerd-shim', memory: { tasks: new Map() } } as never);
      state.steps++;
      return { disk, sandbox };
    },
    /** Logs an input of the user. */
    input(input: object, seconds = state.now / SECOND) {
      inputs.push({ at: seconds * SECOND, input, command: {}, revision: store.mvcc.revision } as never);
      return inputs.at(-1)!;
    },
    subject: (...entries: string[]): Subject => ({ world, language: 'en', focus: undefined, entries }),
  };
}

function newHost(name: string, ip: string) {
  const maps = {
    disks: new Map<string, unknown>(),
    files: new Map<string, string>(),
    linux: new Map(),
    logs: new Map(),
  };
  return { name, ip, powered: true, cluster: undefined as string | undefined, ...maps };
}

export function timeAt(seconds: number): string {
  return new Date(seconds * 1_000).toISOString().replace('.000', '');
}

export interface Parts {
  readonly metadata?: object;
  readonly spec?: object;
  readonly status?: object;
}

/** Its UID is its name. */
export function objectOf(kind: string, name: string, { metadata, ...rest }: Parts & Record<string, unknown> = {}) {
  const { apiVersion, namespaced } = findKind(kind)!;
  const own = { name, uid: name, creationTimestamp: timeAt(10), ...(namespaced && { namespace: 'default' }) };
  return { apiVersion, kind, metadata: { ...own, ...metadata }, spec: {}, ...rest } as KubeObject;
}

export const isReady = (status = 'True') => ({ conditions: [{ type: 'Ready', status }] });

export const ownedBy = (kind: string, name: string) => ({
  ownerReferences: [{ kind, name, uid: name, controller: true }],
});

/** It is Ready if it has a node. */
export function podOf(name: string, nodeName?: string, { metadata = {}, spec, status }: Parts = {}): Pod {
  const containerStatuses = [{ name: 'app', ready: true, restartCount: 0, state: { running: {} } }];
  return objectOf('Pod', name, {
    metadata,
    spec: { nodeName, containers: [{ name: 'app', image: 'docker.io/library/nginx:1.27' }], ...spec },
    status: { ...(nodeName ? { phase: 'Running', containerStatuses, ...isReady() } : { phase: 'Pending' }), ...status },
  }) as Pod;
}

export function changeOf(fields: object = {}): Change {
  return { line: '', atUs: 100 * SECOND, endUs: 100 * SECOND, inputs: [], direct: undefined, hosts: [], ...fields };
}

export function eventFor(to: string, event: object = { type: 'TIMER' }, from = ''): TracedEvent {
  return { row: { to, from, event, at: 100 * SECOND }, before: 'idle', after: 'idle', notes: [] } as never;
}
