/**
 * Namespace controller: deletes the content of a terminating namespace, pods first, then removes its finalizer. Models
 * pkg/controller/namespace/deletion.
 */

import { formatTime } from '../../lib/time/time.ts';
import { hasEnded } from '../api/pods/pod-phase.ts';
import { isConditionTrue } from '../api/table.ts';
import type { Condition, KubeObject, Namespace, Pod } from '../api/types.ts';
import { defineController, NOTHING_TO_DO, type ReconcileResult, type View, type Write } from './controller.ts';
import { namespacedCollections } from './namespaced-collections.ts';
import { objectPath } from './resources.ts';

const KUBERNETES = 'kubernetes';
/** Gives other API servers time to see the deletion. */
const GRACE_MS = 5_000;
/** Time for our caches to show the deletions. */
const SETTLE_MS = 100;
/** Estimated time for other finalizers to finish. */
const FINALIZERS_SECONDS = 15;

/** Without a policy, Jobs and ReplicationControllers would wait for the garbage collector. */
const BACKGROUND = { propagationPolicy: 'Background' };

/** Uids of namespaces whose content has been requested to be deleted. */
type Own = Set<string>;

export const namespaceController = defineController({
  name: 'namespace-controller',
  account: 'namespace-controller',
  watches: ['namespaces', 'apiservices'],
  workers: 10,
  workersFlag: 'concurrent-namespace-syncs',
  throughput: { qps: 20, burst: 100 },
  createOwn: (): Own => new Set(),
  delayMs: () => GRACE_MS,
  keysOf: ({ resource, type, key, object, old }, view) => {
    if (resource !== 'namespaces') return [];
    if (type === 'deleted') view.own.delete(object.metadata.uid ?? '');
    const begins = object.metadata.deletionTimestamp !== undefined && old?.metadata.deletionTimestamp === undefined;
    return type !== 'deleted' && begins ? [key] : [];
  },
  reconcile,
});

function reconcile(name: string, view: View<Own>): ReconcileResult {
  const own = view.own;
  const namespace = view.get('namespaces', name);
  if (namespace?.metadata.deletionTimestamp === undefined) return NOTHING_TO_DO;
  const finalizers = namespace.spec?.finalizers ?? [];
  if (!finalizers.includes(KUBERNETES)) return NOTHING_TO_DO;
  const pods = view.byIndex('pods', 'byNamespace', name);
  if (pods.length > 0) return waitForPods(namespace, pods, view);
  const { uid = '' } = namespace.metadata;
  if (!own.has(uid)) {
    own.add(uid);
    return { writes: deletions(name, view), requeueAfterMs: SETTLE_MS };
  }
  const remaining = remainingIn(name, view);
  const conditionWrites = updateConditions(namespace, remaining, view);
  if (remaining.length > 0) {
    // Objects with finalizers need time; delete the others again.
    own.delete(uid);
    const waits = remaining.some(({ metadata }) => (metadata.finalizers ?? []).length > 0);
    return { writes: conditionWrites, requeueAfterMs: waits ? retryMs(FINALIZERS_SECONDS) : 1_000 };
  }
  // A group whose API server does not respond may still have objects in this namespace.
  if (unavailableGroups(view).length > 0)
    return { writes: conditionWrites, requeueAfterMs: retryMs(FINALIZERS_SECONDS) };
  if (conditionWrites.length > 0) return { writes: conditionWrites, requeueAfterMs: 0 };
  const checks = namespacedCollections(view).map(({ pathIn }): Write => {
    return {
      request: { method: 'GET', path: pathIn(name), query: { limit: '1' } },
      continueIf: 'empty',
      tolerate: [404, 405],
    };
  });
  const left = finalizers.filter((finalizer) => finalizer !== KUBERNETES);
  const body = { ...namespace, spec: { ...namespace.spec, finalizers: left } };
  const path = `${objectPath('namespaces', namespace)}/finalize`;
  const finalize: Write = { request: { method: 'PUT', path, body }, tolerate: [404, 409] };
  return { writes: [...checks, finalize], requeueAfterMs: retryMs(FINALIZERS_SECONDS) };
}

/** Deletes the pods, then waits half of their longest grace period before checking again. */
function waitForPods(namespace: Namespace, pods: readonly Pod[], view: View): ReconcileResult {
  const { name } = namespace.metadata;
  const writes: Write[] = [];
  if (pods.some(({ metadata }) => metadata.deletionTimestamp === undefined)) {
    const path = `/api/v1/namespaces/${name}/pods`;
    writes.push({ request: { method: 'DELETE', path }, tolerate: [404], continueOnError: true });
  }
  const live = pods.filter((pod) => !hasEnded(pod));
  const longest = Math.max(0, ...live.map(({ spec }) => spec.terminationGracePeriodSeconds ?? 30));
  const seconds = longest > 0 ? longest : FINALIZERS_SECONDS;
  return { writes: [...writes, ...updateConditions(namespace, [], view)], requeueAfterMs: retryMs(seconds) };
}

function retryMs(seconds: number): number {
  return (Math.floor(seconds / 2) + 1) * 1_000;
}

function deletions(name: string, view: View): Write[] {
  return namespacedCollections(view)
    .filter(({ plural, group }) => plural !== 'pods' || group !== '')
    .map(({ pathIn }) => ({
      request: { method: 'DELETE', path: pathIn(name), body: BACKGROUND },
      tolerate: [404, 405],
      continueOnError: true,
    }));
}

interface Remaining extends KubeObject {
  readonly from: string;
}

function remainingIn(name: string, view: View): Remaining[] {
  return namespacedCollections(view).flatMap(({ plural, group, resource }) => {
    if (resource === undefined) return [];
    return view.byIndex(resource, 'byNamespace', name).map((object) => ({ ...object, from: `${plural}.${group}` }));
  });
}

/** Group versions, such as `metrics.k8s.io/v1beta1`, of APIServices that are unavailable. */
function unavailableGroups(view: View): string[] {
  const services = [...view.list('apiservices')];
  return services
    .filter(({ spec, status }) => spec?.service !== undefined && !isConditionTrue(status?.conditions, 'Available'))
    .map(({ spec }) => `${spec?.group}/${spec?.version}`)
    .sort();
}

function discoveryFailure(groups: readonly string[]): string {
  const each = groups.map((group) => `${group}: stale GroupVersion discovery: ${group}`).join(', ');
  return `Discovery failed for some groups, ${groups.length} failing: unable to retrieve the complete list of server APIs: ${each}`;
}

/** Updates the five deletion conditions if one has changed. */
function updateConditions(namespace: Namespace, remaining: readonly Remaining[], view: View): Write[] {
  const byResource = new Map<string, number>();
  const byFinalizer = new Map<string, number>();
  for (const { from, metadata } of remaining) {
    byResource.set(from, (byResource.get(from) ?? 0) + 1);
    for (const finalizer of metadata.finalizers ?? [])
      byFinalizer.set(finalizer, (byFinalizer.get(finalizer) ?? 0) + 1);
  }
  const list = (counts: ReadonlyMap<string, number>, verb: string) =>
    [...counts]
      .map(([what, count]) => `${what} ${verb} ${count} resource instances`)
      .sort()
      .join(', ');
  const content = `Some resources are remaining: ${list(byResource, 'has')}`;
  const finalizers = `Some content in the namespace has finalizers remaining: ${list(byFinalizer, 'in')}`;
  const unanswered = unavailableGroups(view);
  const wanted: readonly (readonly [type: string, isTrue: boolean, reason: string, message: string])[] = [
    unanswered.length > 0
      ? ['NamespaceDeletionDiscoveryFailure', true, 'DiscoveryFailed', discoveryFailure(unanswered)]
      : ['NamespaceDeletionDiscoveryFailure', false, 'ResourcesDiscovered', 'All resources successfully discovered'],
    [
      'NamespaceDeletionGroupVersionParsingFailure',
      false,
      'ParsedGroupVersions',
      'All legacy kube types successfully parsed',
    ],
    view.failure?.method === 'DELETE'
      ? [
          'NamespaceDeletionContentFailure',
          true,
          'ContentDeletionFailed',
          `Failed to delete all resource types, 1 remaining: ${view.failure.message}`,
        ]
      : [
          'NamespaceDeletionContentFailure',
          false,
          'ContentDeleted',
          'All content successfully deleted, may be waiting on finalization',
        ],
    byResource.size > 0
      ? ['NamespaceContentRemaining', true, 'SomeResourcesRemain', content]
      : ['NamespaceContentRemaining', false, 'ContentRemoved', 'All content successfully removed'],
    byFinalizer.size > 0
      ? ['NamespaceFinalizersRemaining', true, 'SomeFinalizersRemain', finalizers]
      : ['NamespaceFinalizersRemaining', false, 'ContentHasNoFinalizers', 'All content-preserving finalizers finished'],
  ];
  const known = namespace.status?.conditions ?? [];
  const conditions = wanted.map(([type, isTrue, reason, message]): Condition => {
    const status = isTrue ? 'True' : 'False';
    const before = known.find((condition) => condition.type === type);
    if (before?.status === status && before.reason === reason && before.message === message) return before;
    return { type, status, lastTransitionTime: formatTime(view.nowMs), reason, message };
  });
  if (conditions.every((condition) => known.includes(condition))) return [];
  const body = { ...namespace, status: { ...namespace.status, conditions } };
  const path = `${objectPath('namespaces', namespace)}/status`;
  return [{ request: { method: 'PUT', path, body }, tolerate: [404, 409] }];
}
