/** A world that has only objects in its etcd, and in which nothing runs. It is enough for code that only reads a cluster. */
import type { World } from '../../../src/sim/cluster/world.ts';
import { findKind, storageKey } from '../../../src/sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../../src/sim/k8s/api/types.ts';
import { beginWrite, createMvcc, put } from '../../../src/sim/k8s/etcd/store/mvcc.ts';

/** @param metadata  adds to the name, the namespace `default` and the uid, which is `KIND/NAME` */
export function object(kind: string, name: string, fields: object = {}, metadata: object = {}): KubeObject {
  const { apiVersion, namespaced } = findKind(kind)!;
  const own = { name, ...(namespaced && { namespace: 'default' }), uid: `${kind}/${name}`, generation: 1 };
  return { apiVersion, kind, metadata: { ...own, ...metadata }, ...fields };
}

export function ownedBy(kind: string, name: string) {
  return { ownerReferences: [{ kind, name, uid: `${kind}/${name}` }] };
}

/** A pod on node-1 with the container `main`. Without a status of that container, it is Ready. */
export function pod(name: string, metadata: object = {}, container?: object, spec: object = {}): KubeObject {
  const containerStatuses = [{ name: 'main', ...(container ?? { ready: true, state: { running: {} } }) }];
  const conditions = [{ type: 'Ready', status: container ? 'False' : 'True' }];
  const phase = container && JSON.stringify(container).includes('waiting') ? 'Pending' : 'Running';
  const fields = {
    spec: { nodeName: 'node-1', restartPolicy: 'Always', containers: [{ name: 'main', image: 'nginx' }], ...spec },
    status: { phase, podIP: '10.244.1.2', conditions, containerStatuses },
  };
  return object('Pod', name, fields, metadata);
}

export const waiting = (reason: string, message = '') => ({ state: { waiting: { reason, message } } });
export const CRASHED = { state: { terminated: { reason: 'Error', exitCode: 3 } } };

interface Around {
  /** The laptop's files, by their paths. */
  readonly files?: Record<string, string>;
  /** The last line of the log of each pod, by its name. */
  readonly logs?: Record<string, string>;
  /** The port on which each pod listens, by its name. */
  readonly ports?: Record<string, number>;
  readonly limits?: readonly object[];
}

export function worldWith(objects: readonly KubeObject[], around: Around = {}): World {
  const { files = {}, limits = [], logs = {}, ports = {} } = around;
  const mvcc = createMvcc();
  for (const each of objects) {
    const { name, namespace } = each.metadata;
    put(mvcc, beginWrite(mvcc), storageKey(findKind(each.kind)!, namespace, name), each as never, '0' as never);
  }
  const node = {
    disks: new Map([['/var/lib/etcd', { wal: [], store: { mvcc } }]]),
    files: new Map(),
    logs: new Map(Object.entries(logs).map(([name, text]) => [logOf(name), [{ text }]])),
  };
  const contents = Object.entries(files).map(([path, content]) => [path, { content }] as const);
  const hosts = new Map<string, object>([
    ['node-1', node],
    ['laptop', { disks: new Map(), files: new Map(contents), logs: new Map() }],
  ]);
  const processes = Object.entries(ports).map(
    ([name, port]) => [name, { id: `node-1/default/${name}/main`, ports: [`10.244.1.2:${port}`] }] as const,
  );
  const state = { hosts, processes: new Map(processes), limits: new Map(limits.entries()) };
  return { now: 0, inputs: [], kernel: { state, programs: new Map() } } as unknown as World;
}

export const logOf = (name: string) => `/var/log/pods/default_${name}_uid/main/0.log`;
