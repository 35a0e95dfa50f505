/** Planted bugs: change what a component sends or receives. */

import type { World } from '../../../../src/sim/cluster/world.ts';
import type { HttpRequest, WatchBatch } from '../../../../src/sim/k8s/api/http.ts';
import { CLOUD_FILE } from '../../../../src/sim/k8s/api/protocols/cloud.ts';
import type { EtcdRequest, PutRequest, TxnOp } from '../../../../src/sim/k8s/api/protocols/etcd.ts';
import type { NetfilterChange } from '../../../../src/sim/k8s/api/protocols/netfilter.ts';
import { POD_CGROUPS } from '../../../../src/sim/k8s/api/protocols/pod-cgroups.ts';
import type { EndpointSlice, Pod } from '../../../../src/sim/k8s/api/types.ts';
import type { RaftMessage } from '../../../../src/sim/k8s/etcd/raft/message.ts';
import type { Io } from '../../../../src/sim/kernel/io.ts';
import { IPAM_DISK, type IpamState } from '../../../../src/sim/linux/cni/host-local.ts';

export type Bug = (world: World) => void;

/** Rebinds bound pods to the first control plane whenever their status is written. */
export const bindsTwice: Bug = inRequestsOf('kube-apiserver', (body) => {
  const request = body as EtcdRequest;
  if (request.method !== 'Txn') return request;
  const move = (op: TxnOp): TxnOp => (op.method === 'Put' && isRunningPod(op) ? { ...op, value: onCp1(op) } : op);
  return { ...request, success: request.success.map(move) };
});

/** A CNI plugin that does not record assigned addresses. */
export const forgetsAddresses: Bug = ({ kernel: { io } }) => {
  const { disk } = io;
  io.disk = (path, fresh) => {
    const data = disk(path, fresh);
    if (path !== IPAM_DISK) return data;
    const state = data as IpamState;
    state.last = 0;
    state.reserved.clear();
    return data;
  };
};

/** A cloud that gives all load balancers the same address. */
export const sharesAddress: Bug = ({ kernel: { io } }) => {
  const { writeFile } = io;
  io.writeFile = (path, content, ...more) =>
    writeFile(path, path === CLOUD_FILE ? content.replace(/192\.168\.56\.20\d/g, '192.168.56.200') : content, ...more);
};

/** Omits the last endpoint of every slice. */
export const forgetsEndpoint: Bug = inRequestsOf('kube-controller-manager', (body) => {
  const request = body as HttpRequest;
  const slice = request.body as EndpointSlice | undefined;
  if (slice?.kind !== 'EndpointSlice') return request;
  return { ...request, body: { ...slice, endpoints: slice.endpoints?.slice(0, -1) } };
});

/** Takes every terminating endpoint for one that no longer serves. */
export const stopsServingAtOnce: Bug = inTextOf(
  'kube-controller-manager',
  '"serving":true,"terminating":true',
  '"serving":false,"terminating":true',
);

/** Reports a pod's address in a form that the API server refuses. */
export const reportsBadAddress: Bug = inTextOf('kubelet', '"10.244.', '"10.244.0.');

/** Reports a hundred times the CPU that it has allocated. */
export const allocatesTooMuch: Bug = inTextOf('kubelet', '"cpu":"500m"', '"cpu":"50"');

/** An OOM killer that takes its node for larger than it is. */
export const overcommits: Bug = ({ kernel: { io, state } }) => {
  for (const { linux } of state.hosts.values()) linux.delete(POD_CGROUPS);
  const { readFile } = io;
  io.readFile = (path) => (path === '/proc/meminfo' ? 'MemTotal: 99000000 kB' : readFile(path));
};

/** Sends all watch events except deletions. */
export const hidesDeletions: Bug = ({ kernel: { io, state } }) => {
  const { push } = io;
  io.push = (call, item) => {
    if (state.processes.get(io.self)?.program !== 'kube-apiserver') push(call, item);
    else
      push(
        call,
        (item as WatchBatch).filter(({ type }) => type !== 'DELETED'),
      );
  };
};

/** Stops the containers of deleted pods but never removes the pod: replaces the final delete by a read. */
export const neverRemovesPods: Bug = inRequestsOf('kubelet', (body) => {
  const request = body as HttpRequest;
  return request.method === 'DELETE' ? { method: 'GET', path: request.path } : request;
});

/** A storage driver that leaves volumes mounted, but reports that it has unmounted them. */
export const neverUnmounts: Bug = ({ kernel: { io } }) => {
  const { mount } = io;
  io.mount = (directory, what) => {
    if (what !== undefined) mount(directory, what);
  };
};

/** Leaders whose log entries arrive empty at their followers. */
export const losesEntries: Bug = ({ kernel: { io } }) => {
  const { post } = io;
  io.post = (address, event, over) => {
    const { entries = [] } = event as Partial<RaftMessage>;
    post(
      address,
      entries.length === 0 ? event : { ...event, entries: entries.map((entry) => ({ ...entry, data: undefined })) },
      over,
    );
  };
};

/** Creates the chains of Services without rules. */
export const forgetsRules: Bug = emptiesChains('nat', 'KUBE-SVC-');

/** Creates the chains of pods that policies select without rules. */
export const forgetsPolicies: Bug = emptiesChains('filter', 'KUBE-POD-FW-');

/** Uses real randomness instead of the seed. */
export const usesUnseededRandomness: Bug = ({ kernel: { io } }) => {
  io.random = Math.random;
};

export function inRequestsOf(program: string, change: (body: unknown) => unknown): Bug {
  return ({ kernel: { io, state } }) => {
    const request: Io['request'] = io.request;
    io.request = (address, body, options) =>
      request(address, state.processes.get(io.self)?.program === program ? change(body) : body, options);
  };
}

function inTextOf(program: string, right: string, wrong: string): Bug {
  return inRequestsOf(program, (body) => {
    const json = JSON.stringify(body) ?? '';
    return json.includes(right) && json.includes('"path":"/api') ? JSON.parse(json.replaceAll(right, wrong)) : body;
  });
}

function isRunningPod({ key, value }: PutRequest): boolean {
  return key.startsWith('/registry/pods/') && (value as Pod).status?.phase === 'Running';
}

function onCp1({ value }: PutRequest): Pod {
  const pod = value as Pod;
  return { ...pod, spec: { ...pod.spec, nodeName: 'cp-1' } };
}

function emptiesChains(table: 'nat' | 'filter', prefix: string): Bug {
  return ({ kernel: { io } }) => {
    const { spawn } = io;
    io.spawn = (options) => {
      if (options.program !== 'iptables-restore') return spawn(options);
      const { change } = options.config as { change: NetfilterChange };
      const given = change.tables[table];
      if (given === undefined) return spawn(options);
      const chains = new Map([...given.chains].map(([name, rules]) => [name, name.startsWith(prefix) ? [] : rules]));
      return spawn({
        ...options,
        config: { change: { ...change, tables: { ...change.tables, [table]: { ...given, chains } } } },
      });
    };
  };
}
