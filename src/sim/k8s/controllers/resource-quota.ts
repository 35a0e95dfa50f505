/**
 * Resource quota controller: counts a namespace's usage again when objects are deleted or shrink, or the quota changes. Admission only
 * adds usage; this controller releases it. Models pkg/controller/resourcequota.
 */

import { at, sortedEntries } from '../../lib/fields.ts';
import { semanticEqual } from '../api/equal.ts';
import type { Kind } from '../api/kind.ts';
import { allKinds } from '../api/kinds.ts';
import { attributeClassesOf, holdsResources, inScope, limitsKind, usageOf } from '../api/pods/quota-usage.ts';
import { addQuantities } from '../api/quantity.ts';
import type { KubeObject, Pod, ResourceQuota } from '../api/types.ts';
import { keyOf } from '../client/informer.ts';
import { defineController, NOTHING_TO_DO, type ReconcileResult, type ResourceChange, type View } from './controller.ts';
import { cacheOf, customKinds } from './custom-resources.ts';
import { type CustomName, objectPath, RARE_RESOURCES, resourceNames, resourceOfKind } from './resources.ts';

const RESYNC_MS = 300_000;

export const resourceQuotaController = defineController({
  name: 'resourcequota-controller',
  account: 'resourcequota-controller',
  watches: resourceNames,
  watchesCustom: true,
  workers: 5,
  keysOf(change, view) {
    if (change.resource === 'resourcequotas' && change.type !== 'deleted') {
      const { spec, status } = change.object;
      return change.type === 'updated' && semanticEqual(spec?.hard, status?.hard) ? [] : [change.key];
    }
    const quotas = view.byIndex('resourcequotas', 'byNamespace', change.object.metadata.namespace ?? '');
    if (quotas.length === 0 || !mayRelease(change, view.nowMs)) return [];
    const kind = kindsOf(view).find(
      (one) => one.kind === change.object.kind && one.apiVersion === change.object.apiVersion,
    );
    return quotas
      .filter(({ spec }) => Object.keys(spec?.hard ?? {}).some((name) => kind === undefined || limitsKind(name, kind)))
      .map(keyOf);
  },
  every: {
    periodMs: RESYNC_MS,
    flag: 'resource-quota-sync-period',
    keys: (view) => [...view.list('resourcequotas')].map(keyOf),
  },
  reconcile,
});

const rareKinds = allKinds.filter((kind) => RARE_RESOURCES.includes(cacheOf(kind)));

/** The caches that must start for a quota to be counted. */
export function rareResourcesOf({ spec }: ResourceQuota): CustomName[] {
  return rareKinds.filter((kind) => Object.keys(spec?.hard ?? {}).some((name) => limitsKind(name, kind))).map(cacheOf);
}

const kindsOf = (view: View): readonly Kind[] => [...allKinds, ...customKinds(view)];

/** @source pkg/quota/v1/install/update_filter.go */
function mayRelease(change: ResourceChange, nowMs: number): boolean {
  // The cache of a rare kind may start only with the quota, and so bring its objects after the first count.
  if (change.type === 'added') return RARE_RESOURCES.some((resource) => resource === change.resource);
  if (change.type !== 'updated' || change.old === undefined) return change.type === 'deleted';
  const { object, old } = change;
  const differs = (read: (one: KubeObject) => unknown) => !semanticEqual(read(object), read(old));
  if (change.resource === 'services') return differs((service) => at(service, 'spec', 'type'));
  if (change.resource === 'persistentvolumeclaims')
    return (
      differs(attributeClassesOf) ||
      differs((claim) => [at(claim, 'spec', 'resources'), at(claim, 'status', 'allocatedResources')])
    );
  if (change.resource !== 'pods') return false;
  return (
    (holdsResources(change.old, nowMs) && !holdsResources(change.object, nowMs)) ||
    differs((pod) => at(pod, 'spec', 'activeDeadlineSeconds') === undefined) ||
    wasResized(change.object, change.old)
  );
}

/** Whether the kubelet reports other resources than before. */
function wasResized(pod: Pod, old: Pod): boolean {
  const reported = ({ status }: Pod) =>
    [status, ...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])].map(
      (one) => one?.['resources'],
    );
  const now = reported(pod);
  return reported(old).some((before, i) => before !== undefined && !semanticEqual(before, now[i]));
}

function reconcile(key: string, view: View): ReconcileResult {
  const quota = view.get('resourcequotas', key);
  if (quota === undefined) return NOTHING_TO_DO;
  const hard = quota.spec?.hard ?? {};
  const used: Record<string, string> = {};
  // A name that limits no kind gets no usage.
  for (const kind of kindsOf(view)) {
    const names = Object.keys(hard).filter((name) => limitsKind(name, kind));
    if (names.length === 0) continue;
    for (const name of names) used[name] = '0';
    const cache = (kind.custom === undefined && resourceOfKind(kind.kind)) || cacheOf(kind);
    for (const object of view.byIndex(cache, 'byNamespace', quota.metadata.namespace ?? '')) {
      const usage = inScope(quota.spec, kind, object) ? usageOf(kind, object, view.nowMs) : {};
      for (const name of names) used[name] = addQuantities(used[name] ?? 0, usage[name] ?? 0);
    }
  }
  if (semanticEqual(quota.status?.hard, hard) && semanticEqual(quota.status?.used, used)) return NOTHING_TO_DO;
  const body = { ...quota, status: { hard, used: Object.fromEntries(sortedEntries(used)) } };
  return {
    writes: [
      { request: { method: 'PUT', path: `${objectPath('resourcequotas', quota)}/status`, body }, tolerate: [404] },
    ],
  };
}
