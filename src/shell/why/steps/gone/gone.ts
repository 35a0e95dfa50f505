/** Explains an object that has existed and exists no more: who deleted it, when, and its last event. */

import { deletionsOf, type ObjectName } from '../../../../sim/cluster/observe/deletions.ts';
import { clusterStore } from '../../../../sim/cluster/observe/etcd.ts';
import { currentNamespace } from '../../../../sim/cluster/observe/machines.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import { areSame, type ObjectRef, objectRef, type Ref } from '../../../../sim/diagnosis/refs.ts';
import { findKind, storageKey } from '../../../../sim/k8s/api/kinds.ts';
import type { KubeEvent } from '../../../../sim/k8s/api/types.ts';
import type { Deletion } from '../../../../sim/kernel/deletions.ts';
import { compareText } from '../../../../sim/lib/fields.ts';
import { lastChangeToObject, lastEtcdRestore, lastKeyDeletion } from '../../changes/past-inputs.ts';
import { notProven } from '../../changes/remarks.ts';
import {
  defined,
  type Finding,
  finding,
  type Investigation,
  isKind,
  nodeOfMachine,
  proven,
  refsIn,
  remark,
} from '../../core/finding.ts';
import { objectOf } from '../../core/object-refs.ts';
import { whoCompleted, whoDeleted } from './deleters.ts';

/** @returns undefined if nothing shows that such an object has gone. Of several, it tells of one in kubectl's namespace. */
export function whyGone(context: Investigation, named: ObjectName): Finding | undefined {
  const { state } = context;
  const current = currentNamespace(state);
  const events = eventsAbout(context, named);
  const kind = findKind(named.kind ?? '');
  const candidates = [
    ...deletionsOf(state, named).map(({ object }) => objectRef(object.type.kind, object.namespace, object.name)),
    ...events.map(({ involvedObject: { kind, namespace } }) => objectRef(kind ?? '', namespace ?? '', named.name)),
    ...(kind ? [objectRef(kind.kind, kind.namespaced ? (named.namespace ?? current) : undefined, named.name)] : []),
  ].filter((ref) => objectOf(state, ref) === undefined);
  const isNear = ({ namespace = current }: ObjectRef) => namespace === current;
  for (const subject of [...candidates.filter(isNear), ...candidates.filter((ref) => !isNear(ref))]) {
    const because = historyOf(context, subject);
    const namespace = isNear(subject) ? '' : (subject.namespace ?? '');
    if (because.length > 0) return finding({ kind: 'gone', subject, namespace }, ...because);
  }
  return undefined;
}

/** Below each line that names an object that has gone, adds who deleted it, unless the answer has that change already. */
export function withDeleters(context: Investigation, fault: Finding): Finding {
  const known = new Set(inputsIn(fault));
  const told: Ref[] = [];
  const asRemarks = (found: Finding): Finding[] =>
    inputsIn({ ...found, because: [] }).some((input) => known.has(input))
      ? []
      : [{ ...found, isRemark: true, because: found.because.flatMap(asRemarks) }];
  const stepsFor = (named: Ref): readonly Finding[] => {
    const ref = named.type === 'machine' ? objectRef('Node', undefined, nodeOfMachine(context, named.name)) : named;
    if (ref.type !== 'object' || told.some((each) => areSame(each, ref))) return [];
    told.push(ref);
    const [deletion] = objectOf(context.state, ref) === undefined ? deletionsOf(context.state, ref) : [];
    const steps = defined([deletion && whoDeleted(context, deletion)]).flatMap(asRemarks);
    return steps.length === 0 ? [] : [...steps, ...defined([lastEventOf(context, ref, deletion)])];
  };
  const extended = (found: Finding): Finding =>
    found.atUs === undefined
      ? { ...found, because: [...found.because.map(extended), ...refsIn(found).flatMap(stepsFor)] }
      : found;
  return extended(fault);
}

function inputsIn(found: Finding): readonly number[] {
  const { input } = isKind(found, 'notProven', 'trigger') ? found.change : found;
  return [...(input === undefined ? [] : [input]), ...found.because.flatMap(inputsIn)];
}

/** Empty if the object may never have existed. */
function historyOf(context: Investigation, subject: ObjectRef): readonly Finding[] {
  const [deletion] = deletionsOf(context.state, subject);
  const event = lastEventOf(context, subject, deletion);
  const inEtcd = removalInEtcd(context, subject, deletion, event !== undefined);
  if (inEtcd !== undefined) return defined([inEtcd, lastEventOf(context, subject, undefined)]);
  if (deletion === undefined && event === undefined) return [];
  const deleter = (deletion && whoDeleted(context, deletion)) ?? remark({ kind: 'deleterUnknown', subject });
  return defined([deleter, deletion && whoCompleted(context, deletion), event]);
}

/** No API server notices when etcdctl deletes a key, or when a restored snapshot lacks it. */
function removalInEtcd(
  context: Investigation,
  { kind: kindName, namespace = '', name }: ObjectRef,
  deletion: Deletion | undefined,
  hasEvent: boolean,
): Finding | undefined {
  const kind = findKind(kindName);
  if (kind === undefined) return undefined;
  const key = storageKey(kind, namespace, name);
  const removal = latest(proven(lastKeyDeletion(context, key)), lastEtcdRestore(context));
  if (removal?.atUs === undefined) return undefined;
  const written = lastChangeToObject(context, { resource: kind.plural, namespace, name });
  const writtenUs = isKind(written, 'deleted') ? undefined : written?.atUs;
  const wasStored = deletion !== undefined || hasEvent || clusterStore(context.state)?.keys.has(key) === true;
  const endUs = deletion?.end?.at;
  const existed = writtenUs === undefined ? endUs === undefined && wasStored : writtenUs > (endUs ?? 0);
  if (!existed || removal.atUs < (writtenUs ?? 0)) return undefined;
  return removal.isProven === true ? removal : notProven(removal);
}

function lastEventOf(context: Investigation, subject: ObjectRef, deletion: Deletion | undefined): Finding | undefined {
  const uid = deletion?.object.uid;
  const own = eventsAbout(context, subject).filter(
    (each) => (uid ?? each.involvedObject.uid) === each.involvedObject.uid,
  );
  const last = own.at(-1);
  return last && remark({ kind: 'lastEvent', subject, reason: last.reason ?? '', error: last.message ?? '' });
}

/** The API server's uids have dashes. A kubelet also reports on static pods that were never stored, under a hash. */
const STORED_UID = /^\w{8}-\w{4}-/;

/** Oldest first. */
function eventsAbout(context: Investigation, { kind, namespace, name }: ObjectName): readonly KubeEvent[] {
  const wanted = (findKind(kind ?? '')?.kind ?? kind)?.toLowerCase();
  const timeOf = ({ lastTimestamp, eventTime }: KubeEvent) => (lastTimestamp ?? eventTime ?? '').slice(0, SECONDS_END);
  return context
    .objects<KubeEvent>('events')
    .filter(({ involvedObject: about }) => about.name === name && STORED_UID.test(about.uid ?? ''))
    .filter(({ involvedObject: about }) => wanted === undefined || about.kind?.toLowerCase() === wanted)
    .filter(({ involvedObject: about }) => namespace === undefined || (about.namespace || namespace) === namespace)
    .sort((a, b) => compareText(timeOf(a), timeOf(b)));
}

/** Only some events have fractions of a second. Within a second, their names give the order. */
const SECONDS_END = '2026-01-01T09:00:00'.length;
