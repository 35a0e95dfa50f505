/** Kubernetes objects as plain data, with only the fields that a test names and a few usual ones. */
import { load } from 'js-yaml';
import { findKind } from '../../src/sim/k8s/api/kinds.ts';
import type { KubeObject, Pod } from '../../src/sim/k8s/api/types.ts';

export interface Parts {
  readonly metadata?: object;
  readonly spec?: object;
  readonly status?: object;
}

/** The clock of a plain world begins in 1970. */
export function timeAt(seconds: number): string {
  return new Date(seconds * 1_000).toISOString().replace('.000', '');
}

/** Its UID is its name, and its namespace is `default`. */
export function objectOf(kindName: string, name: string, { metadata, ...rest }: Parts & Record<string, unknown> = {}) {
  const { apiVersion, kind = kindName, namespaced = true } = findKind(kindName) ?? {};
  const own = {
    name,
    ...(namespaced && { namespace: 'default' }),
    uid: name,
    generation: 1,
    creationTimestamp: timeAt(10),
  };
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

/**
 * An object for a row of a table. Its UID is `pod-web`, and it has no generation and no time of creation.
 * @param line  a target, and then fields in YAML's flow style: `pod/shop/web labels: { app: web }, spec: { nodeName: node-1 }`.
 *              `labels`, `annotations` and `owner` go into the metadata, and `ready: true` gives the condition Ready.
 */
export function parseObject(line: string): KubeObject {
  const [, kindName = '', namespace, name = '', yaml] = /^(\w+)\/(?:(\S+)\/)?(\S+) ?(.*)$/s.exec(line) ?? [];
  const { labels, annotations, owner, ready, metadata, ...fields } = load(`{ ${yaml} }`) as Record<string, object>;
  const [ownerKind, ownerName] = String(owner).split('/');
  const object = objectOf(kindName, name, {
    metadata: {
      ...(namespace && { namespace }),
      uid: `${kindName}-${name}`,
      generation: undefined,
      creationTimestamp: undefined,
      labels,
      annotations,
      ownerReferences: owner && [{ kind: ownerKind, name: ownerName }],
      ...metadata,
    },
    ...({ spec: undefined, ...fields } as object),
    ...(kindName === 'pod' && { spec: { containers: [{ name: 'app', image: 'nginx' }], ...fields['spec'] } }),
    ...(ready && { status: { ...isReady(), ...fields['status'] } }),
  });
  // This drops the fields that are undefined.
  return JSON.parse(JSON.stringify(object));
}
