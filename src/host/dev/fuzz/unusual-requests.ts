/** Requests that should be rejected or are rare: stale updates, unauthorized access, reads of compacted revisions. */

import { clusterStore } from '../../../sim/cluster/observe/etcd.ts';
import { objectsOf } from '../../../sim/cluster/observe/objects.ts';
import type { World } from '../../../sim/cluster/world.ts';
import type { HttpRequest } from '../../../sim/k8s/api/http.ts';
import { allKinds, findKind } from '../../../sim/k8s/api/kinds.ts';
import { formatApiPath } from '../../../sim/k8s/api/path.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { formatContinue } from '../../../sim/k8s/apiserver/read/list-options.ts';
import { loadKubeconfig } from '../../../sim/k8s/client/api-client.ts';
import type { ClientTls } from '../../../sim/kernel/io.ts';
import { nextInt, type RandomStream } from '../../../sim/kernel/random.ts';

export const UNUSUAL_KINDS = ['stale update', 'read on', 'compact', 'intrude'] as const;
export type UnusualKind = (typeof UNUSUAL_KINDS)[number];

export interface UnusualRequest {
  readonly request: HttpRequest;
  /** Client certificate; default: the administrator's. */
  readonly tls?: ClientTls | undefined;
}

const CHANGED = ['deployments', 'statefulsets', 'services', 'nodes', 'replicasets', 'configmaps'] as const;
const LISTED = ['pods', 'nodes', 'leases', 'replicasets', 'clusterroles'] as const;

/** @returns undefined if nothing suitable exists or the action is done already */
export function unusualRequest(world: World, random: RandomStream, kind: UnusualKind): UnusualRequest | undefined {
  const { state } = world.kernel;
  const store = clusterStore(state);
  const pick = <T>(items: readonly T[]): T | undefined => items[nextInt(random, 0, Math.max(1, items.length))];
  if (store === undefined) return undefined;
  switch (kind) {
    case 'stale update': {
      const type = findKind(pick(CHANGED)!)!;
      const histories = [...store.keys.values()].filter(({ key }) => key.startsWith(`${type.storagePrefix}/`));
      const old = pick(
        pick(histories)
          ?.revisions.slice(-5)
          .filter(({ version }) => version > 0) ?? [],
      );
      if (old === undefined) return undefined;
      const object = old.value as unknown as KubeObject;
      const annotations = { ...object.metadata.annotations, round: String(nextInt(random, 0, 9)) };
      const metadata = { ...object.metadata, annotations, resourceVersion: String(old.modRevision) };
      const { namespace, name } = metadata;
      const path = formatApiPath({ ...type, resource: type.plural, namespace, name });
      return { request: { method: 'PUT', path, body: { ...object, metadata } } };
    }
    case 'read on': {
      const type = findKind(pick(LISTED)!)!;
      const oldest = Math.max(2, store.compactRevision - 20);
      const token = formatContinue(nextInt(random, oldest, store.revision + 1), '/');
      const query = nextInt(random, 0, 3) === 0 ? { limit: '3' } : { limit: '3', continue: token };
      return { request: { method: 'GET', path: formatApiPath({ ...type, resource: type.plural }), query } };
    }
    case 'compact': {
      const host = pick([...state.hosts.values()].filter(({ files }) => files.has(`${ETCD}healthcheck-client.crt`)));
      const file = (name: string) => host?.files.get(ETCD + name)?.content;
      const tls = {
        ca: file('ca.crt'),
        certificate: file('healthcheck-client.crt'),
        key: file('healthcheck-client.key'),
      };
      const body = { method: 'Compact', revision: store.revision - nextInt(random, 0, 40) } as const;
      if (host !== undefined) world.inject({ type: 'request', host: host.name, address: '127.0.0.1:2379', body, tls });
      return undefined;
    }
    case 'intrude':
      return intrusion(world, random);
  }
}

const ETCD = '/etc/kubernetes/pki/etcd/';

/** An anonymous client, or some node's kubelet, accesses objects it must not. */
function intrusion(world: World, random: RandomStream): UnusualRequest | undefined {
  const { state } = world.kernel;
  const kubelets = [...state.hosts.values()].flatMap(({ files }) => {
    const found = loadKubeconfig({ readFile: (path) => files.get(path)?.content }, '/etc/kubernetes/kubelet.conf', '');
    return found.ok ? [found.config.tls] : [];
  });
  const known = kubelets[nextInt(random, 0, kubelets.length + 1)];
  const kind = allKinds.filter(({ stored }) => stored)[nextInt(random, 0, 40)]!;
  const object = objectsOf(state, kind.plural)[0];
  if (object === undefined) return undefined;
  const { namespace, name } = object.metadata;
  const path = formatApiPath({ ...kind, resource: kind.plural, namespace, name });
  const tls: ClientTls = { insecureSkipVerify: true, ...known };
  if (nextInt(random, 0, 2) === 0) return { request: { method: 'DELETE', path }, tls };
  const body = { metadata: { annotations: { intruder: 'yes' } } };
  return { request: { method: 'PATCH', path, body, contentType: 'application/merge-patch+json' }, tls };
}
