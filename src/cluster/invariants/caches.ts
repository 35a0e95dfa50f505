/** Invariant K3: an informer's cache matches etcd for the objects it watches. */
import { matchesFields, parseFieldSelector } from '../../k8s/api/field-selector.ts';
import type { Kind } from '../../k8s/api/kind.ts';
import { allKinds, storageRange } from '../../k8s/api/kinds.ts';
import { matchesSelector, parseSelector } from '../../k8s/api/selector.ts';
import type { KubeObject } from '../../k8s/api/types.ts';
import { type Informer, keyOf } from '../../k8s/client/informer.ts';
import { currentValue, type Mvcc, visitKeys } from '../../k8s/etcd/store/mvcc.ts';
import type { KernelState, Process } from '../../kernel/state.ts';
import { truth } from '../observe/objects.ts';

interface Finding {
  readonly law: string;
  readonly detail: string;
}

/** An object whose version differs between a cache and etcd; 0 = missing there. */
export interface CacheDifference {
  /** `namespace/name` or `name`. */
  readonly key: string;
  readonly seen: number;
  readonly stored: number;
}

/** The objects in etcd that an informer watches, by UID. */
type Stored = ReadonlyMap<string, { readonly key: string; readonly revision: number }>;

/** When the cluster is idle, every cache matches etcd. Skips paused processes and informers without their initial list. */
export function checkCaches(state: KernelState): Finding[] {
  const store = truth(state);
  const findings: Finding[] = [];
  if (store === undefined) return findings;
  const wanted = new Map<string, Stored>();
  for (const [process, name, informer] of informersOf(state)) {
    // Custom resources are not compared, because their kinds are data of the cluster.
    if (process.paused || !informer.synced || watchedBy(informer.path) === undefined) continue;
    const id = `${informer.path} ${JSON.stringify([informer.query, informer.extraQuery])}`;
    let stored = wanted.get(id);
    if (stored === undefined) {
      stored = selected(store, informer);
      wanted.set(id, stored);
    }
    for (const difference of differencesTo(stored, informer)) {
      findings.push({ law: 'K3', detail: `${process.id}, watching ${name}: ${inWords(difference)}` });
      break;
    }
  }
  return findings;
}

function* informersOf(state: KernelState): Generator<readonly [Process, string, Informer]> {
  for (const process of state.processes.values()) {
    const memory = process.memory as { caches?: Record<string, Informer>; informers?: Record<string, Informer> };
    for (const [name, informer] of Object.entries(memory.caches ?? memory.informers ?? {})) {
      if (informer?.objects instanceof Map) yield [process, name, informer];
    }
  }
}

/** All differences between an informer's cache and etcd now. */
export function differences(store: Mvcc, informer: Informer): Generator<CacheDifference> {
  return watchedBy(informer.path) === undefined ? none() : differencesTo(selected(store, informer), informer);
}

function* none(): Generator<CacheDifference> {}

function* differencesTo(stored: Stored, informer: Informer): Generator<CacheDifference> {
  const unseen = new Map(stored);
  for (const [key, { metadata }] of informer.objects) {
    const there = stored.get(`${metadata.uid}`);
    unseen.delete(`${metadata.uid}`);
    const seen = Number(metadata.resourceVersion);
    if (there?.revision !== seen) yield { key, seen, stored: there?.revision ?? 0 };
  }
  for (const { key, revision } of unseen.values()) yield { key, seen: 0, stored: revision };
}

function inWords({ key, seen, stored }: CacheDifference): string {
  if (stored === 0) return `still sees ${key}, which is gone`;
  if (seen === 0) return `does not see ${key}, which the store has`;
  return `sees ${key} at ${seen}, the store has ${stored}`;
}

/** Versions by UID of the objects that a list with this informer's query would return. */
function selected(store: Mvcc, { path, query, extraQuery }: Informer): Stored {
  const versions = new Map<string, { key: string; revision: number }>();
  const target = watchedBy(path);
  if (target === undefined) return versions;
  const { kind, namespace } = target;
  const labels = parseSelector(query['labelSelector'] ?? '');
  const fields = parseFieldSelector(extraQuery['fieldSelector'] ?? query['fieldSelector'] ?? '');
  const prefix = storageRange(kind, namespace);
  const end = prefix.slice(0, -1) + String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1);
  visitKeys(store, prefix, end, (history) => {
    const found = currentValue(store, history.key);
    const object = found?.value as unknown as KubeObject | undefined;
    if (found === undefined || typeof object !== 'object' || object === null) return true;
    if (labels.ok && !matchesSelector(labels.selector, object.metadata.labels)) return true;
    if (fields.ok && !matchesFields(fields.selector, kind.selectableFields(object))) return true;
    versions.set(`${object.metadata.uid}`, { key: keyOf(object), revision: found.modRevision });
    return true;
  });
  return versions;
}

/** `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases` → Lease, kube-node-lease. */
export function watchedBy(path: string): { readonly kind: Kind; readonly namespace: string | undefined } | undefined {
  const [, root = '', ...rest] = path.split('/');
  const apiVersion = root === 'api' ? rest.shift() : `${rest.shift()}/${rest.shift()}`;
  const namespace = rest[0] === 'namespaces' && rest.length > 2 ? rest[1] : undefined;
  const kind = allKinds.find((known) => known.apiVersion === apiVersion && known.plural === rest.at(-1));
  return kind === undefined ? undefined : { kind, namespace };
}
