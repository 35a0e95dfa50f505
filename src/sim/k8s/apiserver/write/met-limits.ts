/** Adds to the record of the simulator's limits what a write says of an object: in a warning, in an Event or in a status. */
import type { Io } from '../../../kernel/io.ts';
import type { Kind } from '../../api/kind.ts';
import type { KubeEvent, KubeObject } from '../../api/types.ts';

/** These Events of a pod repeat the output of its container, where a limit has been recorded already, and the rest is the user's. */
const REPEATS_OUTPUT = /^(NotSimulated|Unhealthy|ProbeWarning|Failed\w+Hook)$/;

export function meetLimitsOfWrite(
  io: Io,
  kind: Kind,
  object: KubeObject,
  old: KubeObject | undefined,
  warnings: readonly string[],
): void {
  if (kind.plural === 'events') {
    const { involvedObject: about, reason, message } = object as KubeEvent;
    if (about?.kind === 'Pod' && REPEATS_OUTPUT.test(reason ?? '')) return;
    io.meetLimit(message ?? '', { object: referenceTo(about?.kind, about ?? {}), isEvent: true });
    return;
  }
  const { metadata } = object;
  const wasEdited = old !== undefined && isEdited(metadata, old.metadata);
  if (wasEdited) io.endLimits(metadata.uid ?? '');
  // A controller that only adds or removes a finalizer gets warnings about what it has not written.
  const ofSpec = (old === undefined || wasEdited) && !metadata.deletionTimestamp ? warnings : [];
  // Kubernetes' own controllers also record an Event, but a failing autoscaler has soon used up those that it may send.
  const isRead = kind.custom !== undefined || kind.plural === 'horizontalpodautoscalers';
  const status = isRead && 'status' in object ? [JSON.stringify(object.status) ?? ''] : [];
  for (const text of [...ofSpec, ...status]) io.meetLimit(text, { object: referenceTo(kind.kind, metadata) });
}

function isEdited(now: KubeObject['metadata'], before: KubeObject['metadata']): boolean {
  if (now.generation !== before.generation) return true;
  return (
    now.annotations !== before.annotations && JSON.stringify(now.annotations) !== JSON.stringify(before.annotations)
  );
}

function referenceTo(
  kind: string | undefined,
  { namespace, name, uid }: Readonly<Partial<Record<'namespace' | 'name' | 'uid', string | undefined>>>,
) {
  return { kind: kind ?? '', namespace: namespace ?? '', name: name ?? '', uid: uid ?? '' };
}
