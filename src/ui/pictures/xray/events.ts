/** Reads the Events about an object. */
import { entriesBelow } from '../../../sim/cluster/observe/etcd.ts';
import type { StoredObject } from '../../../sim/cluster/observe/revisions.ts';
import { findKind, storageRange } from '../../../sim/k8s/api/kinds.ts';
import type { KubeEvent } from '../../../sim/k8s/api/types.ts';
import { parseTime } from '../../../sim/lib/time/time.ts';
import { EPOCH_MS } from '../../../sim/lib/units.ts';

export interface EventsTab {
  readonly kind: 'events';
  /** Newest first. */
  readonly events: readonly EventView[];
}

export interface EventView {
  /** By the clock of the reporting component. */
  readonly atUs: number;
  readonly isWarning: boolean;
  readonly reason: string;
  readonly message: string;
  readonly source: string;
  readonly count: number;
}

export function eventsTabOf({ store, kind, object }: StoredObject): EventsTab {
  const events: EventView[] = [];
  const { uid, name, namespace } = object.metadata;
  const prefix = storageRange(findKind('events')!, namespace ?? 'default');
  for (const { value } of entriesBelow(store, prefix)) {
    const event = value as KubeEvent;
    const about = event.involvedObject;
    // Kubelets use the node's name as its UID.
    if (about.kind === kind.kind && about.name === name && (about.uid === uid || about.uid === name))
      events.push(viewOf(event));
  }
  return { kind: 'events', events: events.sort((a, b) => b.atUs - a.atUs) };
}

function viewOf(event: KubeEvent): EventView {
  const at = parseTime(
    event.series?.lastObservedTime ?? event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp,
  );
  return {
    atUs: ((at ?? EPOCH_MS) - EPOCH_MS) * 1_000,
    isWarning: event.type === 'Warning',
    reason: event.reason ?? '',
    message: event.message ?? '',
    source: event.reportingComponent || event.source?.component || '',
    count: event.series?.count ?? event.count ?? 1,
  };
}
