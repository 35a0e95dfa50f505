/** Names what a finding is about as the picture does, by kind and name: "the Deployment web". */
import { partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import { findKind } from '../../sim/k8s/api/kinds.ts';
import type { KubeObject } from '../../sim/k8s/api/types.ts';
import { record, text } from '../../sim/lib/fields.ts';
import type { ClusterView } from './cluster-view.ts';

/** An object, or a container, a file, a process or a user. The dictionaries add the article. */
export interface Named {
  /** An English word, such as `pod`, `Deployment` or `file`. */
  readonly kind: string;
  readonly name: string;
  /** Only if the sentence has to say it. */
  readonly namespace?: string | undefined;
  /** The object or file that has this container. */
  readonly of?: Named | undefined;
}

/** The kinds that the lessons do not call by their names in the API. */
const USUAL_WORDS: Readonly<Record<string, string>> = {
  Pod: 'pod',
  Node: 'node',
  Namespace: 'namespace',
  User: 'user',
  Group: 'group',
  HorizontalPodAutoscaler: 'HPA',
  PersistentVolumeClaim: 'PVC',
};

/** @param kind  in any form that kubectl accepts */
export function named(kind: string, name: string, namespace?: string): Named {
  const known = findKind(kind)?.kind ?? kind;
  return { kind: USUAL_WORDS[known] ?? known, name, namespace };
}

/** Leaves the namespace out, and the hash in the name of a Deployment's pod: `web-…x7k2p`. */
export function nameOf({ kind, metadata: { name, labels } }: KubeObject): Named {
  const hash = kind === 'Pod' ? labels?.['pod-template-hash'] : undefined;
  return named(kind, hash === undefined ? name : name.replace(`-${hash}-`, '-…'));
}

/** With the whole name and the namespace. */
export function titleOf({ kind, metadata }: KubeObject): Named {
  return named(kind, metadata.name, metadata.namespace);
}

/**
 * The namespace `default` is left out, because the first lessons come before namespaces.
 * @param target   `deployment/shop/web`
 * @param cluster  knows the custom kinds
 */
export function nameOfTarget(target: string, cluster?: ClusterView): Named {
  const { kind, namespace, name } = partsOfTarget(target);
  return named((cluster && typeIn(cluster, kind)?.kind) ?? kind, name, namespace === 'default' ? undefined : namespace);
}

/** @returns undefined if the kind is neither built in nor defined in this cluster */
export function typeIn(cluster: ClusterView, kind: string): { kind: string; namespaced: boolean } | undefined {
  const builtIn = findKind(kind);
  if (builtIn) return builtIn;
  const definition = cluster
    .all('customresourcedefinitions')
    .find((each) => [each.metadata.name, ...Object.values(record(each, 'spec', 'names'))].includes(kind));
  if (definition === undefined) return undefined;
  return {
    kind: text(definition, 'spec', 'names', 'kind'),
    namespaced: text(definition, 'spec', 'scope') === 'Namespaced',
  };
}
